"""Write `runs.tar.xz` of a release, with its code: run folders of scenarios that a later release plays differently.

    PYTHONPATH=CHECKOUT python -P tests/support/other_checkout.py tests.released.make_runs COMMIT FOLDER

FOLDER has the scenarios and their inputs. To add other commands' files, write them to FOLDER/runs and repeat this.
`stored_runs.py` describes the archive.
"""

import json
import sys
from contextlib import chdir
from pathlib import Path
from unittest import mock

from ipchain.cli.app import main
from tests.support.released.releases import RELEASED, SUFFIX, pack
from tests.support.released.stored_runs import list_questions, read_results

RUNS = Path("runs")
RESULTS = Path("results")


def write_runs():
    for file in sorted(Path().glob(f"*{SUFFIX}")):
        sys.argv = ["ipchain", "run", file.name, "--jobs", "1", "--allow-code", "--quiet"]  # runs record it
        assert main() != 2, file


def write_results():
    RESULTS.mkdir(exist_ok=True)
    for run in RUNS.iterdir():
        if (run / "summary.json").exists() and not run.is_symlink():
            questions = list_questions(run) if (run / "data/events.jsonl").exists() else []
            (RESULTS / f"{run.name}.json").write_text(json.dumps(read_results(run, questions), indent=1))


if __name__ == "__main__":
    release, folder = sys.argv[1:]
    with chdir(folder), mock.patch("platform.platform", return_value="Linux"):
        if not RUNS.exists():
            write_runs()
        write_results()
        pack(RELEASED / release / "runs.tar.xz", [RUNS, RESULTS], ("latest", ".finished", "report.html", "README.md"))
