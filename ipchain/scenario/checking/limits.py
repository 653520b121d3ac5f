"""The size limits of a scenario, and the throughput that its settings allow.

The limits keep a valid file from exhausting the machine; `--allow-large` lifts them.

A block holds at most `block_size` entries. Two full blocks are at least `block_interval` and `Model.busy_delays`
message delays apart. Bandwidth and processor time can lower the throughput further.

Not here: limits on the text (`yaml.guard`), and the budget of a run (`Budget`).
"""

from collections import defaultdict
from collections.abc import Iterable
from fractions import Fraction
from itertools import accumulate
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.names import DAY, SECOND, Micros
from ipchain.scenario.data.offices import MOST_OFFICES
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.consensus import Consensus
from ipchain.scenario.sections.network import delays_between
from ipchain.scenario.sections.steps import Load


def entry_takes_us(consensus: Consensus, delay_us: Micros) -> Fraction:
    """Microseconds per entry when all blocks are full and a message takes `delay_us`."""
    settings = consensus.settings
    apart_us = max(settings.block_interval_us, MODELS[consensus.model].busy_delays * delay_us)
    return Fraction(apart_us, settings.block_size)


def at_most_a_second(scenario: Scenario) -> Fraction | None:
    """An upper bound on entries per second, using the fastest link; None if there is no bound."""
    taken_us = entry_takes_us(scenario.consensus, min(_delays(scenario), default=0))
    return SECOND / taken_us if taken_us else None


def backlog_entry_us(scenario: Scenario) -> Fraction:
    """Microseconds per queued entry when every message takes the slowest link and a disk write."""
    jitter, disk_us = scenario.network.jitter, scenario.network.disk_us
    slowest = max(_delays(scenario), default=0)
    return entry_takes_us(
        scenario.consensus, slowest + int(slowest * jitter.share) + (jitter.absolute_us or 0) + disk_us
    )


def most_a_second(loads: Iterable[Load]) -> tuple[Fraction, Load | None]:
    """The highest rate of all loads together, and the load with which it begins."""
    every = tuple(loads)
    changes: defaultdict[Micros, Fraction] = defaultdict(Fraction)
    for load in every:
        rate = load.peak_rate * (1 if load.shared else len(load.at_offices))
        changes[load.from_us] += rate
        changes[load.until_us] -= rate
    moments = sorted(changes)
    total = dict(zip(moments, accumulate(changes[moment] for moment in moments), strict=True))
    peak = max(every, key=lambda load: total[load.from_us], default=None)
    return Fraction(0) if peak is None else total[peak.from_us], peak


def _delays(scenario: Scenario) -> Iterable[Micros]:
    members = [office for office in scenario.offices if office.code in scenario.consensus.members]
    return delays_between(members, scenario.network).values()


MOST_STEPS: Final = 2_000
MOST_FAULTS: Final = 2_000
MOST_REQUESTS: Final = 200_000
LONGEST_RUN_US: Final[Micros] = 30 * DAY


def check_caps(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Report a scenario that needs `--allow-large` (E604)."""
    counted = (
        ("offices", len(scenario.offices), MOST_OFFICES, "offices"),
        ("steps", len(scenario.steps), MOST_STEPS, "steps"),
        ("faults", len(scenario.faults) + sum(one.count for one in scenario.chaos), MOST_FAULTS, "faults"),
        ("load", requests_of(scenario), MOST_REQUESTS, "requests of background load"),
        ("motions", scenario.voting.requests if scenario.voting else 0, MOST_REQUESTS, "motions and ballots"),
    )
    for key, count, most, noun in counted:
        if count > most:
            _too_much(top, key, f"{count:,} {noun} are more than {most:,}", report)
    if scenario.duration_us > LONGEST_RUN_US:
        said = f"{scenario.duration_us // DAY:,} days of simulated time are more than {LONGEST_RUN_US // DAY}"
        _too_much(top, "duration", said, report)


def requests_of(scenario: Scenario) -> int:
    """How many requests the background load makes in all, on average."""
    return sum(requests_until(load, scenario.duration_us) for load in scenario.load)


def requests_until(load: Load, until_us: Micros) -> int:
    """How many requests one load makes up to a moment, on average. Listed acts and renewals count at any moment."""
    if load.acts or load.renewals:
        return 2 * load.renewals.count if load.renewals else len(load.acts)
    offices = 1 if load.shared else len(load.at_offices)
    return sum(
        int((first + last) / 2 * offices * max(0, min(end_us, until_us) - start_us) / SECOND)
        for start_us, end_us, first, last in load.phases()
    )


def _too_much(top: ParsedMapping, key: str, said: str, report: ProblemReport) -> None:
    found = top.fields.get(key)
    spot = found.spot if key == "duration" and found is not None else top.position_of(key)
    report.add("E604", spot, said, "write less, or run it with '--allow-large'")
