"""`ipchain shrink`: the smallest scenario that still breaks the same check, as a file to keep.

Not here: how it gets smaller (`ipchain.experiment.shrinking`).
"""

from contextlib import suppress
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.jobs import Deadline, time_budget_us
from ipchain.cli.options import PLAIN, Output, flag
from ipchain.errors import UsageError
from ipchain.experiment.fuzz.campaign import play
from ipchain.experiment.runner import Signatures
from ipchain.experiment.shrinking.shrink import Shrunk, shrink
from ipchain.experiment.workers import WorkerPool
from ipchain.report.folder import ready, write_whole
from ipchain.report.visible_text import visible_text
from ipchain.scenario.guarantees import built_in_guarantees
from ipchain.scenario.loader import cells_of, load
from ipchain.scenario.yaml.problems import ScenarioError, shortened
from ipchain.scenario.yaml.suggestions import did_you_mean, listed

REGRESSIONS: Final = Path("regressions")
_ELSEWHERE: Final = "another folder with --folder DIR"


def shrink_scenario(
    file: Annotated[str, Parameter(help="A scenario that breaks a check, by its name or file.")],
    /,
    *,
    seed: Annotated[int | None, flag("--seed", help="Play it with this seed instead of its own.", whole=True)] = None,
    check: Annotated[str, flag("--check", help="Keep this check broken; the first that breaks by default.")] = "",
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
    if jobs is not None and jobs < 1:
        raise UsageError(f"--jobs {jobs} is too few; write --jobs 1 or more")
    if seed is not None and seed < 0:
        raise UsageError(f"a seed is a whole number from 0; {seed} is not")
    scenarios = tuple(cells_of(load(file, seed=seed)))
    known = {*(one.id for one in scenarios[0].expect), *built_in_guarantees(scenarios[0])}
    if check and check not in known:
        hint = did_you_mean(check, known) or f"checks: {listed(sorted(known))}"
        raise UsageError(f"{file} has no check '{shortened(check)}'; {hint}")
    ready(folder, _ELSEWHERE)
    deadline = Deadline.after(budget_us * 9 // 10)  # the rest is for tidying and verifying the result
    for scenario in scenarios:
        small = shrink(scenario, check, left=deadline.left_us, where=WorkerPool(jobs), signatures=signatures)
        if small is not None:
            path = kept(small, folder)
            if not output.quiet:
                print(told(small, path))
            return Exit.HELD
    with suppress(OSError):
        folder.rmdir()  # only if it is empty
    what = f"'{check}' does not break" if check else "no check breaks"
    print(visible_text(f"{file}: {what}, so there is nothing to shrink"))
    return Exit.NOT_TESTED


def kept(small: Shrunk, folder: Path) -> Path:
    """Save the small scenario and return its path. An existing file with the same failure is reused.

    An existing file that passes is the regression test of a fixed bug. It stays, and the new file gets a longer name.
    """
    short, long = folder / small.name, folder / small.longer_name
    for path in (short, long):
        if path.exists() and _breaks(path, small.check):
            return path
    # Only a damaged copy of this file can have the longer name, so it may be overwritten.
    path = long if short.exists() else short
    write_whole(path, small.text(str(path)), _ELSEWHERE)
    return path


def _breaks(path: Path, check: str) -> bool:
    try:
        return check in play(load(path)).broken
    except ScenarioError:
        return False


def told(small: Shrunk, path: Path) -> str:
    """The result, and the command that reproduces it."""
    late = "" if small.is_whole else ", then the time was over"
    lines = (
        f"{small.check}: {small.observed}",
        f"  {small.changes}; {small.played:,} runs{late}",
        f"  Reproduce: ipchain run {path}",
    )
    return "\n".join(map(visible_text, lines))
