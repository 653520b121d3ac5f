"""The periods of leadership with their terms or views, and the time without a leader."""

from typing import Final

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.model import RoundWord
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.metric import Window
from ipchain.names import Micros, OfficeId
from ipchain.report.data.series import Band, Point, Series, bands_of, thinned
from ipchain.trace import LeaderChosen, RoundEntered

MOST_PERIODS: Final = 400
"""The most periods of leadership to draw and list. Later ones are only counted."""

ROUND_SLOTS: Final = 600


class Led(Struct, frozen=True):
    """One office led one round from `since_us` until `until_us`."""

    office: OfficeId
    round: int
    since_us: Micros
    until_us: Micros


class Leaders(Struct, frozen=True, kw_only=True):
    """`led_us` is how long each office led, in the order of `offices`; with `vacant_us` it sums up to the run.

    `rounds` is the highest round any office had entered by then. `with_leader` counts rounds that somebody led.
    """

    ended_us: Micros
    round_word: RoundWord
    offices: tuple[OfficeId, ...]
    reigns: tuple[Led, ...]
    reigns_of: int
    vacancies: tuple[Window, ...]
    vacancies_of: int
    led_us: tuple[Micros, ...]
    vacant_us: Micros
    longest_vacant: Window | None
    rounds: Series
    with_leader: int
    bands: tuple[Band, ...]


def gather_leaders(run: RunFacts) -> Leaders:
    """The leaders of a run, from its trace."""
    rounds: list[Point] = []
    for now, event in run.trace.only(LeaderChosen, RoundEntered):
        if isinstance(event, LeaderChosen | RoundEntered) and (not rounds or event.round > rounds[-1][1]):
            rounds.append((now, event.round))
    end, leadership = run.end_us, run.leadership
    reigns = [
        Led(reign.office, reign.round, reign.since, end if reign.until is None else reign.until)
        for reign in leadership.reigns
    ]
    vacancies = leadership.vacancies(end)
    return Leaders(
        ended_us=end,
        round_word=MODELS[run.scenario.consensus.model].round_word,
        offices=tuple(run.profiles),
        reigns=tuple(reigns[:MOST_PERIODS]),
        reigns_of=len(reigns),
        vacancies=vacancies[:MOST_PERIODS],
        vacancies_of=len(vacancies),
        led_us=tuple(run.led_us.values()),
        vacant_us=sum(last - first for first, last in vacancies),
        longest_vacant=max(vacancies, key=lambda gap: gap[1] - gap[0], default=None),
        rounds=thinned(rounds, ROUND_SLOTS, end),
        with_leader=len({event.round for _, event in run.trace.only(LeaderChosen) if type(event) is LeaderChosen}),
        bands=bands_of(run),
    )
