"""`ipchain shrink`: the smallest scenario that still breaks the same check, as a file to keep.

Not here: how it gets smaller (`ipchain.search.shrinking`).
"""

import shlex
import sys
from contextlib import suppress
from dataclasses import replace
from pathlib import Path
from typing import Annotated, Final

import msgspec
from cyclopts import Parameter

from ipchain.cli.deadline import Deadline, time_budget_us
from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import PLAIN, Output, check_jobs, check_seed, flag
from ipchain.diagram.model import Diagram
from ipchain.errors import UsageError
from ipchain.experiment.comparisons.workers import WorkerPool
from ipchain.experiment.explanation import explanation, explanation_of_error
from ipchain.experiment.runner import Signatures, run_through
from ipchain.problems import ScenarioError, truncate
from ipchain.report.folder import ready, write_whole
from ipchain.scenario.completing.guarantees import built_in_guarantees
from ipchain.scenario.files import SUFFIX
from ipchain.scenario.loader import cells_of, load
from ipchain.scenario.parts import ledgers_of, link_guarantees
from ipchain.search.shrinking.reproduction import CRASH, PLUGIN_CRASH, failure
from ipchain.search.shrinking.shrink import Shrunk, shrink
from ipchain.sentences.visible_text import escape_controls
from ipchain.suggestions import did_you_mean, format_short_list

REGRESSIONS: Final = Path("regressions")
_ELSEWHERE: Final = "another folder with --folder DIR"


def shrink_scenario(
    file: Annotated[str, Parameter(help="A scenario that breaks a check, by its name or file.")],
    /,
    *,
    seed: Annotated[int | None, flag("--seed", help="Play it with this seed instead of its own.", whole=True)] = None,
    check: Annotated[str, flag("--check", help="Keep this check broken; by default the earliest to break.")] = "",
    time_budget: Annotated[str, flag("--time-budget", help="Stop after this real time: 2min.")] = "2min",
    jobs: Annotated[
        int | None, flag("--jobs", help="Processes; one for each processor by default.", whole=True)
    ] = None,
    signatures: Annotated[
        Signatures, flag("--signatures", help="Unforgeable by construction (ideal), or real ones (ed25519).")
    ] = "ideal",
    folder: Annotated[Path, flag("--folder", help="Where the small scenario is kept.")] = REGRESSIONS,
    output: Output = PLAIN,
) -> Exit:
    """Reduce a failing scenario to the smallest file that breaks the same check."""
    budget_us = time_budget_us(time_budget)
    check_jobs(jobs)
    check_seed(seed)
    scenarios = tuple(cells_of(load(file, seed=seed)))
    known = {CRASH, PLUGIN_CRASH, *(one.id for one in scenarios[0].expect), *link_guarantees(scenarios[0])}
    known.update(*map(built_in_guarantees, ledgers_of(scenarios[0])))
    if check and check not in known:
        hint = did_you_mean(check, known) or f"checks: {format_short_list(sorted(known))}"
        raise UsageError(f"{file} has no check '{truncate(check)}'; {hint}")
    ready(folder, _ELSEWHERE)
    deadline = Deadline.after(budget_us * 9 // 10)  # the rest is for tidying and verifying the result
    stream = sys.stderr if output.json else sys.stdout
    for scenario in scenarios:
        small = shrink(scenario, check, left=deadline.left_us, where=WorkerPool(jobs), signatures=signatures)
        if small is not None:
            small, path = save(small, folder, signatures)
            if not output.quiet:
                print(describe(small, path, _diagram(path, small.check, signatures)), file=stream)
            if output.json:
                facts = {"check": small.check, "observed": small.observed, "before": small.before, "after": small.after}
                print_json(msgspec.json.encode({"file": str(path), **facts, "complete": small.is_whole}))
            return Exit.HELD
    with suppress(OSError):
        folder.rmdir()  # only if it is empty
    what = f"'{check}' does not break" if check else "no check breaks"
    print(escape_controls(f"{file}: {what}, so there is nothing to shrink"), file=stream)
    if output.json:
        print_json(msgspec.json.encode({"file": None}))
    return Exit.NOT_TESTED


def save(small: Shrunk, folder: Path, signatures: Signatures) -> tuple[Shrunk, Path]:
    """Save the scenario, or reuse a file with the same failure. Returns its observation and its path.

    An existing file that passes is the regression test of a fixed bug. It stays, and the new file gets a longer name.
    """
    if any((folder / name).exists() and (folder / name).read_bytes() != raw for name, raw in small.inputs):
        folder /= small.longer_name.removesuffix(SUFFIX)  # another scenario needs the files that are there
    short, long = folder / small.name, folder / small.longer_name
    for path in (short, long):
        if path.exists() and (observed := _observed(path, small.check, signatures)):
            return replace(small, observed=observed), path
    # Only a damaged copy of this file can have the longer name, so it may be overwritten.
    path = long if short.exists() else short
    for name, raw in small.inputs:
        write_whole(folder / name, raw, _ELSEWHERE)
    write_whole(path, small.text(str(path)), _ELSEWHERE)
    # The file's name is the network's name, and so changes the digests that an observation may quote.
    return replace(small, observed=_observed(path, small.check, signatures) or small.observed), path


def _observed(path: Path, check: str, signatures: Signatures) -> str:
    """How this file fails the check; empty if it does not."""
    try:
        found = failure(load(path), check, signatures)
    except ScenarioError:
        return ""
    return found.observed if found is not None and found.check == check else ""


def _diagram(path: Path, check: str, signatures: Signatures) -> Diagram | None:
    if check in {CRASH, PLUGIN_CRASH}:
        return explanation_of_error(load(path), signatures, check)
    return explanation(run_through(load(path), signatures=signatures), check)


def describe(small: Shrunk, path: Path, diagram: Diagram | None = None) -> str:
    """The result, its diagram, and the command that reproduces it."""
    late = "" if small.is_whole else ", then the time was over"
    allowed = " --allow-code" * any(name.endswith(".py") for name, _ in small.inputs)
    lines = (
        f"{small.check}: {small.observed}",
        f"  {small.changes}; {small.played:,} runs{late}",
        *(("", *(f"  {line}" for line, _ in diagram.lines()), "") if diagram else ()),
        f"  Reproduce: ipchain run {shlex.quote(str(path))}{allowed}",
    )
    return "\n".join(map(escape_controls, lines))
