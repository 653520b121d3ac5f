"""The table of the page's sections, in order.

A section has a template `templates/<id>.html.j2`, a catalogue section `[<id>]` with at least `title`, and a function
that builds its view from the run data. If the function returns None, the section is omitted.

The template gets `it` (the view), `words` and `say` (= `words.say`). The page adds the heading and frame.
"""

from collections.abc import Callable
from dataclasses import dataclass
from typing import Final, Literal

from markupsafe import Markup

from ipchain.report.charts.lag import lag_in_entries, lag_in_time
from ipchain.report.charts.latency import latency_by_cut, latency_distribution, latency_over_time
from ipchain.report.charts.leaders import leaders_over_time, leading_shares
from ipchain.report.charts.plot import Figure
from ipchain.report.charts.space_time import space_time as diagram
from ipchain.report.charts.space_time_data import space_time_data
from ipchain.report.charts.throughput import throughput_over_time
from ipchain.report.data.run import RunData
from ipchain.report.page import (
    governance,
    interop,
    legal,
    measured,
    must_hold,
    power,
    reproduce,
    rights,
    scorecard,
    story,
    verdict,
)
from ipchain.report.page.words import Words


@dataclass(frozen=True, slots=True)
class SpaceTime:
    """The diagram, and the events around it as JSON for the script of the page."""

    figure: Figure
    events: Markup


def lag(dossier: RunData, words: Words) -> tuple[Figure, ...] | None:
    """How far each office was behind, in entries and in time."""
    if dossier.lag is None:
        return None
    return lag_in_entries(dossier.lag, words), lag_in_time(dossier.lag, words)


def latency(dossier: RunData, words: Words) -> tuple[Figure, ...] | None:
    """How long requests took: distribution, cuts, one by one."""
    if dossier.latency is None:
        return None
    return (
        latency_distribution(dossier.latency, words),
        latency_by_cut(dossier.latency, words),
        latency_over_time(dossier.latency, words),
    )


def throughput(dossier: RunData, words: Words) -> tuple[Figure, ...] | None:
    """Requests per second, and how many waited."""
    return None if dossier.throughput is None else (throughput_over_time(dossier.throughput, words),)


def space_time(dossier: RunData, words: Words) -> SpaceTime | None:
    """Messages as arrows between the lanes of the offices."""
    if dossier.messages is None:
        return None
    return SpaceTime(diagram(dossier.messages, words), space_time_data(dossier.messages, words))


def leaders(dossier: RunData, words: Words) -> tuple[Figure, ...] | None:
    """Who led when, and how the time was shared."""
    if dossier.leaders is None:
        return None
    return leaders_over_time(dossier.leaders, words), leading_shares(dossier.leaders, words)


Reader = Literal["member", "researcher", "engineer"]
"""Who reads: a member of a working group, a researcher, an engineer."""


@dataclass(frozen=True, slots=True)
class Section:
    """One section. `open_for` says for which readers it starts open; one that does not fold is always open."""

    id: str
    shows: Callable[[RunData, Words], object | None]
    open_for: tuple[Reader, ...] = ("member", "researcher", "engineer")
    folds: bool = True

    @property
    def template(self) -> str:
        """The name of its template."""
        return f"{self.id}.html.j2"

    @property
    def title(self) -> str:
        """The key of its heading."""
        return f"{self.id}.title"


SECTIONS: Final = (
    Section("verdict", verdict.shows, folds=False),
    Section("must-hold", must_hold.shows, folds=False),
    Section("story", story.shows, ("member", "researcher")),
    Section("rights", rights.shows, ("member",)),
    Section("legal", legal.shows, ("member", "researcher")),
    Section("governance", governance.shows, ("member", "researcher")),
    Section("power", power.shows, ("member", "researcher")),
    Section("scorecard", scorecard.shows, ("member", "researcher")),
    Section("interop", interop.shows, ("researcher",)),
    Section("lag", lag, ("member", "researcher", "engineer")),
    Section("latency", latency, ("researcher", "engineer")),
    Section("throughput", throughput, ("researcher", "engineer")),
    Section("space-time", space_time, ("researcher", "engineer")),
    Section("leaders", leaders, ("researcher", "engineer")),
    Section("measured", measured.shows, ("researcher",)),
    Section("reproduce", reproduce.shows, ("researcher", "engineer")),
)
