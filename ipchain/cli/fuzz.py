"""`ipchain fuzz`: run random fault schedules, and write each failing one as a scenario file."""

import json
import re
import shlex
import sys
import traceback
from collections.abc import Callable, Iterator, Mapping
from contextlib import nullcontext, redirect_stdout, suppress
from dataclasses import dataclass, replace
from functools import partial
from hashlib import sha256
from itertools import chain, combinations
from pathlib import Path
from time import monotonic_ns
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.deadline import Deadline, terminated_like_interrupted, time_budget_us
from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import PLAIN, Output, check_jobs, flag
from ipchain.consensus.catalogue import MODELS
from ipchain.errors import ComputerError, UsageError
from ipchain.experiment.comparisons.workers import WorkerPool
from ipchain.experiment.plan import cells_where
from ipchain.experiment.processes import Processes
from ipchain.experiment.runner import Signatures
from ipchain.names import MINUTE
from ipchain.plugins.mistakes import BrokenProgram, PluginError, not_repeatable
from ipchain.problems import truncate
from ipchain.report.build import commit
from ipchain.report.folder import ready, writable, write_whole
from ipchain.scenario.describing.writer import dump_resolved_yaml, files_beside
from ipchain.scenario.files import SUFFIX
from ipchain.scenario.loader import load
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.comparison import CellCoordinates
from ipchain.search.fuzz.campaign import Breach, Campaign, Played, is_model, play_for, schedule_of, variant_of
from ipchain.search.fuzz.guidance import Corpus, Lineage
from ipchain.search.fuzz.hash_seeds import SAME_TRACE, Process, begin, differing, started
from ipchain.search.fuzz.law import LAW, smallest
from ipchain.search.fuzz.ledgers import LEDGERS
from ipchain.search.fuzz.overlay import not_judged
from ipchain.search.fuzz.schedule import NEWEST, Draw, is_at_least, preload
from ipchain.search.shrinking.reproduction import CRASH, PLUGIN_CRASH

_RANGE: Final = re.compile(r"(\d{1,18})(?:-(\d{1,18}))?", re.ASCII)
_SHARD: Final = re.compile(r"(\d{1,6})/(\d{1,6})", re.ASCII)
_MOST_SEEDS: Final = 10_000_000
_AS_MANY_AS_THERE_IS_TIME_FOR: Final = "0-999999"
_SHRUNK_WITHIN_US: Final = MINUTE
_TOLD_EVERY_NS: Final = 10_000_000_000
_WITHOUT_WORKERS: Final = 25
"""So many schedules of a model are played in this process. More go out in small parts, so that workers end together."""
_GENERATION: Final = 100
"""A guided search chooses this many schedules at a time, so its choices do not depend on the number of processes."""
_REPEATED_ONE_IN: Final = 100
"""The share of schedules that are played again under other hash seeds, at most `_MOST_REPEATED`."""
_MOST_REPEATED: Final = 50


@Parameter(name="*")
@dataclass(frozen=True, slots=True, kw_only=True)
class Search:
    """Which schedules, and for how long."""

    seeds: Annotated[
        str | None,
        flag("--seeds", help="Which schedules: 0-9999, or one. By default 0-999, or as many as the time allows."),
    ] = None
    where: Annotated[
        tuple[str, ...], flag("--where", help="Only these cells of a comparison: --where consensus=raft. Repeatable.")
    ] = ()
    liars: Annotated[
        bool, flag("--liars", help="Add liars to every schedule, not to a third. Byzantine models only.")
    ] = False
    guided: Annotated[
        bool, flag("--guided", help="Replace half of the schedules by variants of those that reached something rare.")
    ] = False
    draw: Annotated[
        Draw,
        flag("--draw", help="The version of the generator. Only a numbered one keeps its schedules in later releases."),
    ] = NEWEST
    shard: Annotated[str, flag("--shard", help="Only this part of them: 1/4, 2/4, ... on four computers.")] = ""
    time_budget: Annotated[str, flag("--time-budget", help="Start no more schedules after this real time: 8min.")] = ""
    jobs: Annotated[int | None, flag("--jobs", help="Processes; one for each processor by default.", whole=True)] = None
    signatures: Annotated[
        Signatures, flag("--signatures", help="Unforgeable by construction (ideal), or real ones (ed25519).")
    ] = "ideal"
    fail_fast: Annotated[bool, flag("--fail-fast", help="Stop at the first schedule in which something breaks.")] = (
        False
    )
    found: Annotated[Path, flag("--found", help="The folder for scenarios that broke something.")] = Path("found")
    shrink: Annotated[
        bool, flag("--shrink", help="Also keep the smallest case of each finding in 'regressions'; a minute for each.")
    ] = False
    record: Annotated[Path | None, flag("--record", help="Also write the results to this JSON file.")] = None
    digests: Annotated[Path | None, flag("--digests", help="Also write the hash of every trace here.")] = None
    coverage: Annotated[
        Path | None, flag("--coverage", help="Also write every pair of state and event that was reached here.")
    ] = None


_SEARCH: Final = Search()


def fuzz(
    target: Annotated[str, Parameter(help="A model (raft, my.py:Class), 'ledgers', 'law', or a scenario.")],
    *,
    search: Search = _SEARCH,
    output: Output = PLAIN,
) -> Exit:
    """Run random fault schedules and look for violations."""
    only_time = bool(search.time_budget) and search.seeds is None
    usual = _AS_MANY_AS_THERE_IS_TIME_FOR if only_time else "0-999"
    seeds = _seeds(usual if search.seeds is None else search.seeds, search.shard, target)
    check_jobs(search.jobs)
    if not seeds:
        print(f"no seed of {search.seeds or 'these'} is in the shard {search.shard}", file=sys.stderr)
        return Exit.NOTHING
    if target == LAW and (search.guided or not is_at_least(search.draw, 3)):
        option = "--guided varies faults" if search.guided else f"--draw {search.draw} has no legal stories"
        raise UsageError(f"{option}, and '{LAW}' plays stories without faults; take it away")
    cells = _cells(target, search.where)
    # Report an invalid scenario before the first run.
    first = schedule_of(target, seeds[0], cells, draw=search.draw)
    if search.liars and (not is_model(target) or first.ledgers or MODELS[first.consensus.model].trust != "may lie"):
        able = ", ".join(name for name, model in MODELS.items() if model.trust == "may lie")
        raise UsageError(f"--liars is for a model that tolerates them ({able}), not for '{truncate(target)}'")
    budget_us = time_budget_us(search.time_budget) if search.time_budget else None
    if budget_us == 0:
        raise UsageError(f"--time-budget {search.time_budget} leaves no time to search; write --time-budget 8min")
    _room_for_results(search)
    campaign, deadline, began_ns = Campaign(target, search.draw), Deadline.after(budget_us), monotonic_ns()
    played_by = commit() if search.record or output.json else None  # the checkout may change during a long campaign
    told_ns = began_ns
    digests: list[str] = []
    findings: dict[tuple[str, tuple[str, ...]], Lineage] = {}
    novel: list[tuple[Lineage, str]] = []
    repeats = first.has_code or (target in {*MODELS, LEDGERS} and len(seeds) >= _REPEATED_ONE_IN)
    is_stopped, failure = False, None
    try:
        with (
            terminated_like_interrupted(),
            redirect_stdout(sys.stderr if output.json else sys.stdout),
            started() if repeats else nullcontext() as other,
        ):
            for lineage, played in _played(target, cells, seeds, search, deadline):
                campaign.add(played)
                if campaign.last_new == len(campaign.seeds) and not played.breaches:
                    novel.append((lineage, played.digest))
                    if other is not None and len(novel) == 1:
                        begin(other, _schedule(target, cells, search, lineage))
                digests.append(f"{played.seed} {played.digest}\n")
                if played.breaches:
                    has_file = _tell(target, cells, lineage, played, search)
                    for breach in played.breaches if has_file else ():
                        findings.setdefault((breach.check, breach.kind), lineage)
                elif not (output.quiet or output.json) and monotonic_ns() - told_ns > _TOLD_EVERY_NS:
                    told_ns = monotonic_ns()
                    of = "" if only_time else f" of {len(seeds):,}"
                    print(f"  {len(campaign.seeds):,}{of} schedules, {len(campaign.violating)} broke", flush=True)
                if played.breaches and search.fail_fast:
                    break
            if other is not None:
                _repeat(campaign, cells, novel, search, other, at_least=int(first.has_code))
            if search.shrink:
                _shrink(target, cells, findings, search)
    except KeyboardInterrupt:
        is_stopped = True
    except Exception as error:  # noqa: BLE001 - raised again, once the results so far are written
        failure = error
    how = {"commit": played_by, "liars": search.liars, "guided": search.guided, "draw": search.draw}
    record = {**how, **campaign.record((monotonic_ns() - began_ns) // 1000)}
    pairs = (f"{state}\t{event}\t{count}\n" for (state, event), count in sorted(campaign.pairs.items()))
    for path, text in (
        (search.record, json.dumps(record, indent=1) + "\n"),
        (search.digests, "".join(digests)),
        (search.coverage, "".join(("state\tevent\tschedules\n", *pairs))),
    ):
        if path is not None:
            write_whole(path, text, "another place")
    if failure is not None:
        raise failure
    if output.json:
        print(json.dumps(record, indent=1))
    elif not output.quiet:
        _conclude(campaign, record, None if only_time else len(seeds))
        if not is_model(target) and (left := not_judged(load(target))):
            print(f"{left} of the file's own expectations were not judged: drawn faults may delay any single step.")
    if is_stopped:
        print(f"interrupted after {len(campaign.seeds):,} of {len(seeds):,} schedules", file=sys.stderr)
        return Exit.INTERRUPTED
    if campaign.broken[CRASH]:
        return Exit.OUR_FAULT
    if campaign.violating:
        return Exit.NOT_HELD
    missing = [f"{name} was never reached" for name in campaign.unreached] if not campaign.is_tested else []
    if campaign.seeds and not campaign.tested:
        missing.append("no check was put to the test")
    if not only_time and len(campaign.seeds) < len(seeds):
        missing.append(f"the time was over after {len(campaign.seeds):,} of {len(seeds):,} schedules")
    if missing:
        print(f"NOT TESTED  {'; '.join(missing)}", file=sys.stderr if output.json else sys.stdout)
    return Exit.NOT_TESTED if missing else Exit.HELD


def _cells(target: str, where: tuple[str, ...]) -> tuple[CellCoordinates, ...]:
    """The cells of a comparison that `--where` leaves; none where the target has no cells."""
    try:
        comparing = None if is_model(target) else load(target).compare
    except UsageError as error:
        raise UsageError(f"{error}; models: {', '.join(MODELS)}; or {LEDGERS}, or {LAW}") from None
    if comparing is not None:
        return tuple(cell.choice for cell in cells_where(comparing, where))
    if where:
        raise UsageError(f"--where {where[0]} chooses cells of a comparison, and '{truncate(target)}' is none")
    return ()


def _room_for_results(search: Search) -> None:
    """Check the output paths before the campaign starts. Raises UsageError and ComputerError."""
    options = (("--record", search.record), ("--digests", search.digests), ("--coverage", search.coverage))
    files = [(option, path) for option, path in options if path is not None]
    for (first, one), (second, other) in combinations(files, 2):
        if _is_same(one, other):
            raise UsageError(f"{first} and {second} both write {one}; write {second} with another file")
    for option, path in files:
        writable(path, f"another file with {option} FILE")
    ready(search.found, "another folder with --found DIR")
    with suppress(OSError):
        search.found.rmdir()  # it is made again for the first finding


def _is_same(one: Path, other: Path) -> bool:
    """True for one file under two names; two results may well go to one pipe or device."""
    return one.resolve() == other.resolve() and (one.is_file() or not one.exists())


def _played(
    target: str, cells: tuple[CellCoordinates, ...], seeds: list[int], search: Search, deadline: Deadline
) -> Iterator[tuple[Lineage, Played]]:
    """In the order of seeds, a few at a time, until the deadline is over."""
    pool = WorkerPool(search.jobs)
    is_shared = pool.processes > 1 and len(seeds) > _WITHOUT_WORKERS
    size = 10 if target == LAW else 2 if target not in MODELS else 4 if is_shared else _WITHOUT_WORKERS
    if is_shared and target in MODELS:
        preload(target)
    corpus, together = Corpus(), _GENERATION if search.guided else len(seeds)
    work = partial(_play, target, cells, search)
    with Processes(work, pool.processes) as workers:
        for first in range(0, len(seeds), together):
            some = seeds[first : first + together]
            plan = corpus.planned(some) if search.guided else [(seed,) for seed in some]
            parts = [plan[start : start + size] for start in range(0, len(plan), size)]
            # Workers inherit the modules and sentences that the first two parts load.
            here = 2 if first == 0 and target in MODELS else 0
            for part in chain(map(work, parts[:here]), workers.map(parts[here:])):
                for lineage, played in part:
                    if search.guided:
                        corpus.add(lineage, played.pairs)
                    yield lineage, played
                if deadline.is_over:
                    return


def _play(
    target: str, cells: tuple[CellCoordinates, ...], search: Search, plan: list[Lineage]
) -> list[tuple[Lineage, Played]]:
    return [(one, _one(target, partial(_schedule, target, cells, search, one), one[-1], search)) for one in plan]


def _schedule(target: str, cells: tuple[CellCoordinates, ...], search: Search, lineage: Lineage) -> Scenario:
    return variant_of(target, lineage, cells, liars=search.liars, draw=search.draw)


def _one(target: str, drawn: Callable[[], Scenario], seed: int, search: Search) -> Played:
    """Draw and run one schedule. A bug in ipchain becomes a finding with its traceback, and the campaign continues."""
    try:
        played = play_for(target, drawn(), search.signatures)
    except (MemoryError, ComputerError):
        raise
    except BrokenProgram as error:
        raise BrokenProgram(f"seed {seed}: {error}") from None
    except PluginError as error:
        return Played(seed, "", 0, 0, (PLUGIN_CRASH,), (), (Breach(PLUGIN_CRASH, str(error), (error.place,)),))
    except Exception:  # noqa: BLE001 - the seed and all schedules before it are kept
        said = traceback.format_exc().rstrip()
        return Played(seed, "", 0, 0, (CRASH,), (), (Breach(CRASH, said, (said.rpartition("\n")[2],)),))
    return replace(played, seed=seed)


def _repeat(
    campaign: Campaign,
    cells: tuple[CellCoordinates, ...],
    novel: list[tuple[Lineage, str]],
    search: Search,
    other: Process,
    at_least: int,
) -> None:
    """Play some of the schedules that reached a new pair again, under other hash seeds."""
    count = min(max(at_least, len(campaign.seeds) // _REPEATED_ONE_IN), _MOST_REPEATED, len(novel))
    chosen = [novel[number * len(novel) // count] for number in range(count)]
    if not chosen:
        return
    schedules = [_schedule(campaign.target, cells, search, lineage) for lineage, _ in chosen]
    campaign.tested[SAME_TRACE] = count
    for place in differing(schedules, other, [digest for _, digest in chosen], begun=1):
        seed, file = chosen[place][0][-1], search.found / f"{schedules[place].name}{SUFFIX}"
        campaign.broken[SAME_TRACE] += 1
        campaign.violating.append(seed)
        has_code = schedules[place].has_code
        why = not_repeatable(seed) if has_code else "the trace depends on the order of a set"
        print(f"seed {seed}: {SAME_TRACE}: {why}", flush=True)
        _keep(campaign.target, schedules[place], seed, (SAME_TRACE,), file, search)
        again = f"ipchain run {shlex.quote(str(file))}{' --allow-code' * has_code}"
        print(f"  Reproduce: PYTHONHASHSEED=1 {again}, and again with 2", flush=True)


def _keep(target: str, schedule: Scenario, seed: int, broken: tuple[str, ...], file: Path, search: Search) -> None:
    options = f" --draw {search.draw}" if is_model(target) else ""
    if search.liars:
        options += " --liars"
    head = f"# Written by ipchain fuzz {target}{options}, seed {seed}. Breaks {', '.join(broken)}.\n"
    write_whole(file, head + dump_resolved_yaml(replace(schedule, ask=())), "another folder with --found DIR")
    for name, raw in files_beside(schedule):
        write_whole(file.parent / name, raw, "another folder with --found DIR")


def _tell(target: str, cells: tuple[CellCoordinates, ...], lineage: Lineage, played: Played, search: Search) -> bool:
    """Report the violations, check that they reproduce, and write the schedule as a file. False if there is none."""
    for breach in played.breaches:
        print(f"seed {played.seed}: {breach.check}: {breach.observed}", flush=True)
    has_crashed = CRASH in played.broken or PLUGIN_CRASH in played.broken
    try:
        schedule = _schedule(target, cells, search, lineage)
    except Exception:
        if not has_crashed:
            raise
        print("  No file: the crash came while the schedule was drawn.", flush=True)
        return False
    if not has_crashed and (again := play_for(target, schedule, search.signatures)).digest != played.digest:
        if schedule.plugins:
            raise not_repeatable(played.seed)
        raise AssertionError(f"seed {played.seed} left two different traces: {played.digest}, {again.digest}")
    if target == LAW and not has_crashed:
        schedule = smallest(schedule, partial(_fails_alike, played, search))
    file = search.found / f"{schedule.name}{SUFFIX}"
    _keep(target, schedule, played.seed, played.broken, file, search)
    allowed = " --allow-code" * schedule.has_code
    print(f"  Reproduce: ipchain run {shlex.quote(str(file))}{allowed}", flush=True)
    print(f"  Keep the smallest case for pytest: ipchain shrink {shlex.quote(str(file))}{allowed}", flush=True)
    return True


def _fails_alike(played: Played, search: Search, story: Scenario) -> bool:
    """True if a shorter story raises the same alarms. One that crashes does not."""
    again = _one(LAW, lambda: story, played.seed, search)
    return [one.kind for one in again.breaches] == [one.kind for one in played.breaches]


def _shrink(
    target: str,
    cells: tuple[CellCoordinates, ...],
    findings: Mapping[tuple[str, tuple[str, ...]], Lineage],
    search: Search,
) -> None:
    """The smallest case of every kind of finding, from the first schedule that showed it."""
    from ipchain.cli.shrink import REGRESSIONS, describe, save  # noqa: PLC0415 - few campaigns shrink
    from ipchain.search.shrinking.shrink import shrink  # noqa: PLC0415 - the same

    for (check, _), lineage in findings.items():
        left = Deadline.after(_SHRUNK_WITHIN_US).left_us
        schedule = _schedule(target, cells, search, lineage)
        small = shrink(schedule, check, left=left, where=WorkerPool(search.jobs), signatures=search.signatures)
        if small is not None:
            print(describe(*save(small, REGRESSIONS, search.signatures)), flush=True)


def _conclude(campaign: Campaign, record: dict[str, object], planned: int | None) -> None:
    for name, count in campaign.tested.items():
        broke = f", broke in {campaign.broken[name]:,}" if campaign.broken[name] else ""
        if campaign.uncounted[name]:
            broke += f", broke in {campaign.uncounted[name]:,} (not guaranteed)"
        print(f"  {name:<32} tested in {count:,}{broke}")
        for why, times in campaign.excuses.get(name, {}).items():
            print(f"    no alarm in {times:,}: {why}")
    for name, count in campaign.reached.items():
        print(f"  reached in {count:>7,}  {name}")
    for name in campaign.unreached:
        print(f"  never reached       {name}")
    print(f"  {len(campaign.pairs):,} pairs of state and event; the last new one in schedule {campaign.last_new:,}")
    for what, names in (("never sent", campaign.never_sent), ("never refused as", campaign.never_refused)):
        if names:
            print(f"  {what:<19} {', '.join(names)}")
    played = len(campaign.seeds)
    less = "" if planned is None or played == planned else f" of {planned:,}"
    noun, work = "schedules", f"{campaign.messages:,} messages, {record['simulated_s']:,} s simulated"
    if campaign.target == LAW:
        noun, work = (
            "stories",
            ", ".join(f"{count:,} {name.replace('_', ' ')}" for name, count in campaign.counts.items()),
        )
    broken = f"{len(campaign.violating)} broke something"
    print(f"{campaign.target}: {played:,}{less} {noun}, {broken}; {work} in {record['wall_s']:,} s")


def _seeds(text: str, shard: str, target: str) -> list[int]:
    """The seeds of this shard. Which shard a seed is in depends on nothing but target and seed."""
    read = _RANGE.fullmatch(text)
    first, last = (int(read[1]), int(read[2] or read[1])) if read else (0, _MOST_SEEDS)
    if last < first:
        raise UsageError(f"--seeds {truncate(text)} runs backwards; write --seeds {last}-{first}")
    if last - first >= _MOST_SEEDS:
        raise UsageError(f"--seeds '{truncate(text)}' is no range of at most {_MOST_SEEDS:,}; write --seeds 0-9999")
    if not shard:
        return list(range(first, last + 1))
    part = _SHARD.fullmatch(shard)
    if part is None or not 1 <= int(part[1]) <= int(part[2]):
        raise UsageError(f"--shard {truncate(shard)} is no part of a whole; write --shard 1/4")
    number, count = int(part[1]), int(part[2])

    def shard_of(seed: int) -> int:
        return int.from_bytes(sha256(f"{target}/{seed}".encode()).digest()[:8]) % count + 1

    return [seed for seed in range(first, last + 1) if shard_of(seed) == number]
