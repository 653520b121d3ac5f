"""`ipchain explore`: model-check a protocol among a few offices."""

import shlex
import sys
from collections.abc import Callable
from pathlib import Path
from time import monotonic_ns
from typing import Annotated, Final

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import flag
from ipchain.consensus.catalogue import MODELS
from ipchain.errors import UsageError
from ipchain.plugins.plugin import Plugin
from ipchain.problems import truncate
from ipchain.report.folder import writable
from ipchain.search.exploration.diagram import story_diagram
from ipchain.search.exploration.explore import Exploration, exploration
from ipchain.search.exploration.global_state import Allowed, Step
from ipchain.search.exploration.search import Found, NoLongerApplies, Progress
from ipchain.search.exploration.story_file import replay, save
from ipchain.sentences.amounts import format_count

USUAL: Final = Allowed()


def explore(
    what: str,
    /,
    *,
    offices: Annotated[
        int | None, flag("--offices", help="How many; by default as few as possible.", whole=True)
    ] = None,
    surprises: Annotated[
        int,
        flag("--surprises", help="How often one story may deviate from the default order of events.", whole=True),
    ] = 3,
    rings: Annotated[
        int,
        flag(
            "--rings",
            help="A story ends after this many timeouts; fewer leave time for more surprises.",
            whole=True,
        ),
    ] = USUAL.rings,
    reads: Annotated[
        int, flag("--reads", help="Reads of the latest copy in one story, at any office and moment.", whole=True)
    ] = USUAL.reads,
    worlds: Annotated[int, flag("--worlds", help="Stop after this many distinct states.", whole=True)] = 1_000_000,
    to: Annotated[Path | None, flag("--save", help="Write the story of what broke into this file.")] = None,
) -> Exit:
    """Check every order of events of a MODEL (raft, my.py:Class) among a few offices, or replay a story (FILE)."""
    plugin = _plugin_of(what)
    if what not in MODELS and plugin is None:
        if not Path(what).is_file():
            raise UsageError(f"'{truncate(what)}' is neither a model ({', '.join(MODELS)}) nor a file with a story")
        return _again(Path(what))
    if min(surprises, rings, reads) < 0 or worlds < 1:
        raise UsageError("--surprises, --rings and --reads are 0 or more, --worlds 1 or more")
    if to is not None:
        writable(to, "another file with --save FILE")
    allowed = Allowed(rings=rings, reads=reads)
    explored = exploration(what, offices, allowed, plugin)
    found = explored.run(surprises, worlds, _watch())
    _clear()
    for line in _summary(explored, allowed, found, surprises):
        print(line)
    if not found.broken:
        return Exit.HELD if explored.has_decided else Exit.NOT_TESTED
    _tell(explored, found.story, found.broken)
    if to is not None:
        save(to, explored, allowed, found.broken, found.story)
        print(f"\nAgain: ipchain explore {shlex.quote(str(to))}{' --allow-code' * bool(plugin and plugin.files)}")
    return Exit.NOT_HELD


def _plugin_of(model: str) -> Plugin | None:
    if model in MODELS:
        return None
    from ipchain.scenario.plugins.reference import names_plugin, scenario_under  # noqa: PLC0415 - slow to load

    return scenario_under(model).consensus.plugin if names_plugin(model) else None


def _summary(explored: Exploration, most: Allowed, found: Found, surprises: int) -> tuple[str, ...]:
    progress = found.progress
    among = f"{explored.model}, {len(explored.offices)} offices, {most.entries} entries"
    seen = f"{progress.worlds:,} worlds, the longest story has {progress.longest} steps"
    limits = (
        f"  in one story at most: {most.rings} rings of timers, {most.crashes} crash, {most.losses} lost message, "
        f"{most.splits} cut{f', {most.reads} read' if most.reads else ''}{'s' * (most.reads > 1)}"
    )
    if found.broken:
        return (
            f"BROKEN   {found.broken}",
            f"  {among}: found after {seen}",
            f"  it takes {_surprises(progress.surprises)}; the shortest story has {len(found.story)} steps:",
            "",
        )
    if not explored.has_decided:
        return (f"NOT TESTED  nothing was ever decided: {seen}", limits)
    if found.whole:
        return (f"HOLDS    in every order of events with up to {_surprises(surprises)}", f"  {among}: {seen}", limits)
    return (
        f"HOLDS    in the first {progress.worlds:,} worlds",
        f"  {among}: {seen}; all with up to {_surprises(progress.surprises - 1)} are among them",
        limits,
    )


def _surprises(count: int) -> str:
    return format_count(count, "surprise")


def _again(path: Path) -> Exit:
    try:
        explored, story, broken = replay(path, _plugin_of)
    except NoLongerApplies as changed:
        print(f"NOT TESTED  {path}: {changed}; the offices now send other messages")
        return Exit.NOT_TESTED
    print(f"BROKEN   {broken}\n" if broken else "HOLDS    the story breaks nothing any more\n")
    _tell(explored, story, broken)
    return Exit.NOT_HELD if broken else Exit.HELD


def _tell(explored: Exploration, story: tuple[Step, ...], broken: str) -> None:
    for line, _ in story_diagram(explored.next_steps, explored.offices, story, broken).lines():
        print(f"  {line}")


def _watch() -> Callable[[Progress], bool]:
    shown_ns = monotonic_ns()

    def watch(progress: Progress) -> bool:
        nonlocal shown_ns
        if sys.stderr.isatty() and monotonic_ns() - shown_ns > 500_000_000:
            shown_ns = monotonic_ns()
            sys.stderr.write(f"\r{progress.worlds:,} worlds, {progress.surprises} surprises ")
            sys.stderr.flush()
        return True

    return watch


def _clear() -> None:
    if sys.stderr.isatty():
        sys.stderr.write("\r\x1b[K")
