"""Check that `ipchain run --save failures` agrees with a plain run.

    python -m tests.campaigns.unsaved_runs [NAME ...]

Each shipped single run outside `large/` is run plainly, and with `--save failures`. The exit code, the trace hash
and the warnings must be equal, and only a run that does not pass may leave a folder.
The output must be that of the plain run but for the report's path. It may be the verdict alone if the plain run's
summary has no unmet check or remark.
"""

import re
import sys
import tempfile
from pathlib import Path
from unittest import mock

import msgspec

from ipchain.report.summary import ASSUMED_LAW_NOTE, Summary
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import load
from tests.support.cli.commands import ipchain

LOCATION = re.compile(r" · (runs/\S+|not saved, trace \w+)$", re.MULTILINE)


def list_single_runs():
    return [name for name, _ in list_shipped_scenarios() if load(name).compare is None]


def list_findings(summary):
    yield from (check.id for check in summary.checks if check.needs_attention or check.gave_up)
    yield from (*summary.setup.missed_faults, *summary.setup.expectation_remarks)
    yield from (*summary.lost_votes, *summary.bottlenecks)
    if summary.has_failed:
        yield summary.answer.register


@mock.patch("ipchain.cli.running.printer._UNATTENDED_PROGRESS_DELAY_US", 10**12)  # progress lines depend on the load
def find_differences(*arguments):
    """List what `--save failures` gets wrong about the run with these arguments."""
    with tempfile.TemporaryDirectory() as first, tempfile.TemporaryDirectory() as second:
        plain = ipchain("run", *arguments, cwd=first)
        stored = Path(first, "runs/latest/summary.json").read_text(encoding="utf-8")
        unsaved = ipchain("run", *arguments, "--save", "failures", cwd=second)
        has_folder = any(Path(second).iterdir())

    summary = msgspec.json.decode(stored, type=Summary)
    is_verdict_only = "Reproduce:" not in unsaved.out
    comparisons = {
        "exit code": plain.code == unsaved.code,
        "warnings": plain.err == unsaved.err,
        "folder": has_folder == (plain.code != 0),
        "path": ("report.html" in unsaved.out) == has_folder,
        "trace hash": has_folder or f"trace {summary.trace_sha256[:12]}" in unsaved.out,
    }
    if is_verdict_only:
        comparisons["findings"] = not list(list_findings(summary))
        comparisons["assumed law"] = (ASSUMED_LAW_NOTE in summary.note) == ("assumed" in unsaved.out.lower())
    else:
        comparisons["output"] = LOCATION.sub("", plain.out) == LOCATION.sub("", unsaved.out)
    return [name for name, is_right in comparisons.items() if not is_right]


def main(names):
    wrong_count = 0
    for name in names:
        differences = find_differences(name)
        wrong_count += bool(differences)
        print(f"{name}: {', '.join(differences) or 'equal'}", flush=True)
    print(f"{len(names) - wrong_count} of {len(names)} runs agree")
    return 1 if wrong_count else 0


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:] or list_single_runs()))
