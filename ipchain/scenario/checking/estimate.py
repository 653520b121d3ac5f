"""A rough estimate of the time, memory and disk that a simulated run needs, and the warning if its budget is less.

It counts entries and messages from the scenario alone, and gives each a measured price. `tests/bench/bench_estimate.py`
compares the result with real runs.

Not here: faults that cause elections or backlogs, the work of plugins, and replays for a question's `but_for`.
"""

from collections.abc import Iterable
from dataclasses import replace
from typing import Final, NamedTuple

from ipchain.consensus.catalogue import MODELS
from ipchain.names import DAY, HOUR, MINUTE, SECOND, Micros
from ipchain.problems import has_errors
from ipchain.scenario.checking.limits import requests_until
from ipchain.scenario.completing.guarantees import has_short_trace
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of
from ipchain.scenario.reading.figures import format_duration
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport


class Estimate(NamedTuple):
    """Processor time, the most memory, and the size of the folder with every event."""

    time_us: int
    memory_bytes: int
    disk_bytes: int

    def __str__(self) -> str:
        memory, disk = (_rounded(size, _SIZES) for size in (self.memory_bytes, self.disk_bytes))
        return f"{rough_time(self.time_us)}, {memory} of memory and {disk} of disk"


class Work(NamedTuple):
    """What a run does. `copies` are entries times offices; a message is sent once and has one or more deliveries."""

    runs: float
    entries: float
    copies: float
    block_copies: float
    messages: float
    deliveries: float
    imported: float


PRICES: Final = {
    "runs": Estimate(1_300_000, 85_000_000, 300_000),
    "entries": Estimate(600, 3_000, 1_000),
    "copies": Estimate(50, 500, 1_000),
    "block_copies": Estimate(200, 1_200, 2_000),
    "messages": Estimate(7, 0, 60),
    "deliveries": Estimate(4, 0, 15),
    "imported": Estimate(150, 10_000, 2_000),
}
"""What one of each field of `Work` costs, on the computer of docs/performance.md."""

_HEARTBEATS_PER_BLOCK: Final = 4
"""How many are played around a block when quiet time is skipped."""

_TIMES: Final = ((DAY, "days"), (HOUR, "h"), (MINUTE, "min"), (SECOND, "s"))
_SIZES: Final = ((10**12, "TB"), (10**9, "GB"), (10**6, "MB"))


def estimate(scenario: Scenario, until_us: Micros | None = None) -> Estimate:
    """What one run costs with its report; with `until_us`, a run that ends then."""
    work = work_of(scenario, scenario.duration_us if until_us is None else until_us)
    costs = ([count * price for price in PRICES[name]] for name, count in work._asdict().items())
    return Estimate(*(int(sum(column)) for column in zip(*costs, strict=True)))


def in_turn(estimates: Iterable[Estimate]) -> Estimate:
    """What runs cost one after the other."""
    time_us, memory_bytes, disk_bytes = zip(*estimates, strict=True)
    return Estimate(sum(time_us), max(memory_bytes), sum(disk_bytes))


def share_done(scenario: Scenario, now: Micros) -> float:
    """The share of a run's time that is spent when its clock shows `now`."""
    start, so_far, whole = (estimate(scenario, until_us).time_us for until_us in (0, now, scenario.duration_us))
    return (so_far - start) / (whole - start) if whole > start else now / max(1, scenario.duration_us)


def work_of(scenario: Scenario, until_us: Micros) -> Work:
    """The work on all ledgers up to a moment."""
    each = (_work_on(ledger, until_us) for ledger in ledgers_of(scenario))
    return Work(*map(sum, zip(*each, strict=True)))._replace(runs=1)


def _work_on(ledger: Scenario, until_us: Micros) -> Work:
    consensus, offices, gone = ledger.consensus, len(ledger.offices), until_us / max(1, ledger.duration_us)
    model, settings, validators = MODELS[consensus.model], consensus.settings, len(consensus.members)
    entries = blocks = (len(ledger.steps) + (ledger.voting.requests if ledger.voting else 0)) * gone
    for load in ledger.load:
        mix = dict(load.mix) or {"register": 1}
        # The designated office answers each extension with an entry of its own.
        count = requests_until(load, until_us) * (1 + mix.get("extend", 0) / sum(mix.values()))
        count *= gone if load.acts or load.renewals else 1
        lasts_us = max(1, min(load.until_us, until_us) - load.from_us)
        entries += count
        blocks += count / (1 + count * settings.block_interval_us / lasts_us)
    blocks = max(blocks, entries / settings.block_size)
    beat_us = model.heartbeat_us(settings) if model.heartbeat_us else SECOND
    beats = until_us / beat_us
    if ledger.skip_quiet:
        disturbed_us = gone * sum(fault.for_us for fault in ledger.faults if fault.kind != "crash")
        beats = min(beats, disturbed_us / beat_us + _HEARTBEATS_PER_BLOCK * (blocks + 1))
    # Raft's leader hears from each office, and a hub is silent. Under the other models every office tells all.
    messages, deliveries = {"raft": (2 * offices, 2 * offices), "hub": (0, 0)}.get(model.name, (offices, offices**2))
    for_block = model.messages(validators) + offices - validators
    # A chain needs further blocks to make one final.
    chained = {"hotstuff": 4, "authority": model.quorum(validators)}.get(model.name, 1)
    return Work(
        runs=0,
        entries=entries,
        copies=entries * (min(offices, 3 + offices / 10) if has_short_trace(ledger) else offices),
        block_copies=blocks * chained * offices,
        messages=beats * messages,
        deliveries=beats * deliveries + blocks * for_block,
        imported=sum(len(holdings.rights) for holdings in ledger.holdings),
    )


def advise_on_budget(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about a run that its budget will probably stop (W660)."""
    budget_us = scenario.budget.wall_time_us
    if has_errors(report.problems) or budget_us is None:
        return
    needs = estimate(scenario)
    if needs.time_us - PRICES["runs"].time_us <= budget_us:
        return
    enough = _rounded(2 * needs.time_us, _TIMES[1:])
    # Under `compare`, `wall_time` is the time of all runs, and each run has the default.
    more_time = "" if scenario.cell else f"'budget: {{wall_time: {enough}}}', "
    remedies = [f"Write {more_time}a shorter 'duration' or less 'load'."]
    skipping = estimate(replace(scenario, skip_quiet=True))
    if 2 * skipping.time_us < needs.time_us and not scenario.consensus.plugin:
        remedies.insert(0, f"It is mostly idle. With 'skip_quiet: yes' it needs roughly {skipping}.")
    said = f"this run needs roughly {needs}, and its budget stops it within {format_duration(budget_us)}"
    report.add("W660", top.position_of("budget" if "budget" in top.fields else "duration"), said, "", *remedies)


def rough_time(time_us: Micros) -> str:
    """A length of time with two digits at most: `40 s`, `13 min`."""
    return _rounded(time_us, _TIMES)


def _rounded(amount: int, units: Iterable[tuple[int, str]]) -> str:
    """Two digits at most, in the largest unit of which it has two; at least one of the smallest."""
    *larger, smallest = units
    size, unit = next((one for one in larger if amount >= 2 * one[0]), smallest)
    return f"{max(1, round(float(f'{amount / size:.2g}')))} {unit}"
