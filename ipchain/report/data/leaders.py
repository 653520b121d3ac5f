"""The data of the leaders chart: who led in which term or view, and the time without a leader."""

from collections.abc import Iterable
from typing import Final

from msgspec import Struct, field

from ipchain.analysis.metrics.concentration import sum_time_led_us
from ipchain.analysis.metrics.idle_tail import get_measured_end
from ipchain.analysis.metrics.leadership import LeaderTenure
from ipchain.analysis.metrics.metric import Window
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.model import RoundWord
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import LeaderChosen, RoundEntered
from ipchain.report.data.series import FaultBand, Point, TimeSeries, downsample, list_fault_bands
from ipchain.simulator.facts.run_facts import RunFacts

MAX_PERIODS: Final = 400
"""The most periods of leadership to draw and list. Later ones are only counted."""

ROUND_SLOTS: Final = 600
"""The number of time slots to which the series of rounds is downsampled."""


class LeaderPeriod(Struct, frozen=True):
    """A period in which one office led one round, which the protocol may call a term or a view."""

    office: OfficeId
    round: int
    since_us: Micros
    until_us: Micros


class LeadershipData(Struct, frozen=True, kw_only=True):
    """The leadership of a run.

    - `periods`, `vacancies`: the periods with and without a leader, at most `MAX_PERIODS` of each.
    - `period_count`, `vacancy_count`: their full counts.
    - `led_us`: how long each office led, in the order of `offices`. It counts up to `idle_since_us` if that is set.
    - `rounds`: the highest round that any office had entered, over time. PBFT counts from 0 again in each epoch.
    - `with_leader`: the number of rounds that had a leader.
    """

    ended_us: Micros
    round_word: RoundWord
    offices: tuple[OfficeId, ...]
    periods: tuple[LeaderPeriod, ...] = field(name="reigns")
    period_count: int = field(name="reigns_of")
    vacancies: tuple[Window, ...]
    vacancy_count: int = field(name="vacancies_of")
    led_us: tuple[Micros, ...]
    vacant_us: Micros
    longest_vacant: Window | None
    rounds: TimeSeries
    with_leader: int
    bands: tuple[FaultBand, ...]
    idle_since_us: Micros | None = None


def list_leader_periods(run: RunFacts, tenures: Iterable[LeaderTenure]) -> list[LeaderPeriod]:
    """Convert tenures to periods. One that has not ended lasts to the end of the run."""
    model = MODELS[run.scenario.consensus.protocol]
    periods = []
    for tenure in tenures:
        if tenure.cause == "resumption" and tenure.until == tenure.since:
            continue  # a paused leader resumed, read its waiting messages, and stepped down at once
        until_us = run.end_us if tenure.until is None else tenure.until
        periods.append(LeaderPeriod(tenure.office, model.strip_epoch(tenure.round), tenure.since, until_us))
    return periods


def gather_leaders(run: RunFacts) -> LeadershipData:
    """Collect the leaders of a run from its trace."""
    model = MODELS[run.scenario.consensus.protocol]
    highest_rounds: list[Point] = []
    for now, event in run.trace.only(LeaderChosen, RoundEntered):
        if not isinstance(event, LeaderChosen | RoundEntered):
            continue
        if not highest_rounds or event.round > highest_rounds[-1][1]:
            highest_rounds.append((now, event.round))

    rounds = [(at_us, model.strip_epoch(number)) for at_us, number in highest_rounds]

    end_us = run.end_us
    periods = list_leader_periods(run, run.faults.leadership.tenures)
    vacancies = run.faults.leadership.list_vacancies(end_us)
    idle_since_us = get_measured_end(run.result.measurements)
    times_led = sum_time_led_us(tuple(run.profiles), run.faults.leadership, idle_since_us or end_us)
    return LeadershipData(
        ended_us=end_us,
        round_word=model.round_word,
        offices=tuple(run.profiles),
        periods=tuple(periods[:MAX_PERIODS]),
        period_count=len(periods),
        vacancies=vacancies[:MAX_PERIODS],
        vacancy_count=len(vacancies),
        led_us=tuple(led_us for _, led_us in times_led),
        vacant_us=sum(stop - start for start, stop in vacancies),
        longest_vacant=max(vacancies, key=lambda vacancy: vacancy[1] - vacancy[0], default=None),
        rounds=downsample(rounds, ROUND_SLOTS, end_us),
        with_leader=len({event.round for _, event in run.trace.only(LeaderChosen) if type(event) is LeaderChosen}),
        bands=list_fault_bands(run),
        idle_since_us=idle_since_us,
    )
