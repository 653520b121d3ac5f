"""Find the stored run that a user names. Every command and API function that takes a run uses this rule.

A path that exists is taken as it is. Otherwise the argument is a name below the folder of all runs, such as `latest`
or `cable-cut-42`.
"""

import os
from pathlib import Path
from typing import Final

from ipchain.errors import UsageError
from ipchain.foundation.folder_search import is_stored_run
from ipchain.foundation.suggestions import format_short_list
from ipchain.report.folder import resolve_latest
from ipchain.scenario.files import find_scenario

DEFAULT_RUNS: Final = Path("runs")


def find_run_folder(run: str | Path, runs: Path = DEFAULT_RUNS) -> Path:
    """Find the folder with this path, or with this name below `runs`. Return `run` unchanged if there is none.

    The bare name of a scenario raises a UsageError that lists the folders of its runs.
    """
    if path := _locate(str(run), runs):
        return path

    prefix = f"{Path(run).name}-"
    candidates = [str(path) for path in sorted(runs.glob("*-*")) if path.name.startswith(prefix)]
    if candidates:
        raise UsageError(f"there is no run folder {run}; name one with its seed: {format_short_list(candidates)}")
    return Path(run)


def resolve_run_name(scenario_or_run: str, runs: Path = DEFAULT_RUNS) -> str:
    """Replace the name of a stored run with its path, in an argument that may also name a scenario.

    A scenario takes precedence, because the folder of a comparison has the name of its scenario.
    """
    path = _locate(scenario_or_run, runs)
    if path is None or path == Path(scenario_or_run) or not is_stored_run(path):
        return scenario_or_run
    try:
        find_scenario(scenario_or_run)
    except UsageError:
        return str(path)
    return scenario_or_run


def _locate(name: str, runs: Path) -> Path | None:
    # `os.path` is used because the methods of `Path` fail on text that is too long for a path, such as YAML.
    path = resolve_latest(name)
    if os.path.exists(path):  # noqa: PTH110
        return Path(path)
    below_runs = resolve_latest(str(runs / name))
    return Path(below_runs) if os.path.isdir(below_runs) else None  # noqa: PTH112
