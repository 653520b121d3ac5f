"""The way of each packet between ledgers, and the measures of the links. They read the trace of the ecosystem."""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import Final

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.interop.layers import Family, Handed, Layer, Passed, layer_of, pass_rates
from ipchain.interop.packets import OF_THE_BORDER
from ipchain.metrics.crossed import WATCHED, NewsWindow
from ipchain.metrics.identities import measure_registry
from ipchain.metrics.metric import (
    Measurement,
    MetricFold,
    Sample,
    SampleFilter,
    ValueAndCount,
    chosen,
    measured,
    of_samples,
)
from ipchain.names import Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.ledgers import Ledger, LedgerLink
from ipchain.scenario.sections.metric_words import LINK_METRICS
from ipchain.trace import (
    Event,
    OnLedger,
    PacketHeld,
    PacketSent,
    PacketSettled,
    PacketTaken,
    ProofCarried,
    RunEnded,
)


class Journey(Struct):
    """One packet. Each time is that of the first office to execute the entry; None if it never came to that.

    `carried_at` and `carried_back_at` are when the proofs that counted were handed in. `reason` is the receiver's.
    """

    sender: str
    sent: PacketSent
    sent_at: Micros
    carried_at: Micros | None = None
    taken_at: Micros | None = None
    carried_back_at: Micros | None = None
    settled_at: Micros | None = None
    reason: str = ""
    signers: tuple[OfficeId, ...] = ()
    settled_as: str = ""
    """The reason that the sender entered. It differs from `reason` after a lapse, a release or a lie."""

    @property
    def arrived_at(self) -> Micros | None:
        """When a title was on a ledger again, there or at home; None while it is on its way."""
        moments = (self.taken_at if self.has_effect else None, self.settled_at if self.settled_as else None)
        return min((moment for moment in moments if moment is not None), default=None)

    @property
    def step(self) -> str:
        """The id of the step that sent it."""
        return self.sent.reference.partition("/")[0]

    @property
    def has_effect(self) -> bool:
        """True if the receiver entered it."""
        return self.taken_at is not None and not self.reason

    @property
    def is_legal_gap(self) -> bool:
        """True for a licence on record at the sender that the office of its territory refused and does not have."""
        return self.sent.kind == "licence" and self.reason not in {"", "already-recognised"}

    @property
    def parts_us(self) -> tuple[Micros, ...] | None:
        """The times of `PARTS`, which sum to its crossing time; None until it is settled."""
        moments = [self.sent_at, self.carried_at, self.taken_at, self.carried_back_at, self.settled_at]
        known = [moment for moment in moments if moment is not None]
        return tuple(known[n + 1] - known[n] for n in range(len(PARTS))) if known == moments else None


PARTS: Final = ("carrying", "ordering there", "way back", "ordering here")


class Journeys:
    """The fold of all packets, in the order of sending."""

    __slots__ = ("_carried_at", "by_packet", "end")

    watches: Final[tuple[type[Event], ...]] = (OnLedger, ProofCarried, RunEnded)

    def __init__(self, records: Iterable[tuple[Micros, Event]] = ()) -> None:
        self.by_packet: dict[str, Journey] = {}
        self.end: Micros = 0
        self._carried_at: dict[tuple[str, str], Micros] = {}
        for now, event in records:
            self.observe(now, event)

    def __iter__(self) -> Iterator[Journey]:
        return iter(self.by_packet.values())

    def observe(self, now: Micros, event: Event) -> None:
        """Follow a packet one stage further."""
        if type(event) is RunEnded:
            self.end = now
        elif type(event) is ProofCarried:
            self._carried_at[event.ledger, event.reference] = now
        elif type(event) is OnLedger:
            seen = event.seen
            if type(seen) is PacketSent and seen.kind not in {"heartbeat", *OF_THE_BORDER}:
                self.by_packet.setdefault(seen.packet, Journey(event.ledger, seen, now))
            elif isinstance(seen, PacketHeld | PacketTaken | PacketSettled) and (
                one := self.by_packet.get(seen.packet)
            ):
                carried_at = self._carried_at.get((event.ledger, seen.reference))
                if type(seen) is not PacketSettled and not one.signers:
                    one.carried_at, one.signers = carried_at, seen.signers
                if type(seen) is PacketTaken and one.taken_at is None:
                    one.taken_at, one.reason = now, seen.reason
                elif type(seen) is PacketSettled and one.settled_at is None:
                    one.carried_back_at, one.settled_at, one.settled_as = carried_at, now, seen.reason


def _recognised(one: Journey, _end: Micros) -> int | None:
    return None if one.taken_at is None else int(one.has_effect)


def _crossing_time(one: Journey, _end: Micros) -> int | None:
    return None if one.settled_at is None else one.settled_at - one.sent_at


def _transit_time(one: Journey, end: Micros) -> int | None:
    return (one.arrived_at or end) - one.sent_at if one.sent.kind == "title" else None


def _legal_gap(one: Journey, _end: Micros) -> int | None:
    return None if one.taken_at is None or one.sent.kind != "licence" else int(one.is_legal_gap)


def _followed(one: Journey, end: Micros) -> int | None:
    return _recognised(one, end) if one.sent.kind == "decision" else None


RULES: Final[Mapping[str, Callable[[Journey, Micros], int | None]]] = {
    "recognised": _recognised,
    "crossing_time": _crossing_time,
    "followed": _followed,
    "transit_time": _transit_time,
    "legal_gap": _legal_gap,
}
"""What one packet adds to each metric; None for no sample."""


def figure_of(metric: str, journeys: Iterable[Journey], stat: str, cut: SampleFilter) -> ValueAndCount:
    """A statistic of a metric over these packets. A packet belongs to the window in which it was sent."""
    samples = [
        Sample(one.sent_at, one.settled_at or cut.end, value, office=one.sent.to_office)
        for one in journeys
        if (value := RULES[metric](one, cut.end)) is not None
    ]
    return of_samples(stat, chosen(samples, cut))


def _crossed(window: NewsWindow, _end: Micros) -> list[Sample]:
    judged = (Sample(at, at, 0, office=office) for at, office in window.judged)
    return [*judged, *(Sample(one.at, one.at, 1, office=one.office) for one in window.crossed)]


def _news_time(window: NewsWindow, end: Micros) -> list[Sample]:
    return [Sample(change.at, at, at - change.at) for change, at in window.spread.last_copies(end)]


WINDOW_RULES: Final[Mapping[str, Callable[[NewsWindow, Micros], list[Sample]]]] = {
    "crossed": _crossed,
    "news_time": _news_time,
}
"""The samples of each metric on the time in which ledgers have not heard of each other."""


def _window_figure(metric: str, window: NewsWindow, stat: str, cut: SampleFilter) -> ValueAndCount:
    return of_samples(stat, chosen(WINDOW_RULES[metric](window, cut.end), cut))


class _Records:
    """The fold that keeps what a `NewsWindow` reads."""

    watches: Final[tuple[type[Event], ...]] = WATCHED

    def __init__(self) -> None:
        self.records: list[tuple[Micros, Event]] = []

    def observe(self, now: Micros, event: Event) -> None:
        """Keep the event."""
        self.records.append((now, event))


def gauge_of(metric: str, scenario: Scenario) -> MetricFold:
    """The metric with its own fold, for the checker of a limit."""
    if metric in WINDOW_RULES:
        kept = _Records()
        return MetricFold(lambda stat, cut: _window_figure(metric, NewsWindow(scenario, kept.records), stat, cut), kept)
    journeys = Journeys()
    return MetricFold(lambda stat, cut: figure_of(metric, journeys, stat, cut), journeys)


def measure_links(scenario: Scenario, records: Sequence[tuple[Micros, Event]]) -> tuple[Measurement, ...]:
    """The metrics of all links together. `detail` has each metric's own statistic for each direction."""
    journeys = Journeys(records)
    cut = SampleFilter(((scenario.warm_up_us, journeys.end + 1),), journeys.end)
    found = []
    for name in RULES:
        metric = LINK_METRICS[name]
        detail = {
            f"{one.sender.name} to {one.receiver.name}": value
            for one in directions(scenario, journeys)
            if (value := figure_of(name, one.journeys, metric.stat, cut)[0]) is not None
        }
        found.append(measured(metric, partial(figure_of, name, journeys, cut=cut), detail))
    window = NewsWindow(scenario, records)
    of_window = (
        measured(LINK_METRICS[name], partial(_window_figure, name, window, cut=cut), {}) for name in WINDOW_RULES
    )
    return (*found, *measure_registry(scenario, records), *of_window)


class Direction(Struct, frozen=True):
    """One ordered pair of linked ledgers, with the packets that were sent this way after the warm-up."""

    link: LedgerLink
    sender: Ledger
    receiver: Ledger
    journeys: Sequence[Journey] = ()

    @property
    def layers(self) -> tuple[Passed, ...]:
        """How many packets passed each layer. One that never arrived stopped at the technical layer."""
        return pass_rates([Handed(_stopped_at(one)) for one in self.journeys])

    @property
    def mean_parts_us(self) -> tuple[Fraction, ...]:
        """The mean of each of `PARTS` over the settled packets; empty if there is none."""
        settled = [parts for one in self.journeys if (parts := one.parts_us)]
        return tuple(Fraction(sum(part), len(settled)) for part in zip(*settled, strict=True))

    @property
    def fewest_to_lie(self) -> int:
        """The fewest members of the sender whose common lie the receiver would enter, by the first members."""
        return self.link.needed(self.sender.consensus.model, len(self.link.signers_of(self.sender)))

    @property
    def fewest_to_stop(self) -> int:
        """The fewest offices of one ledger whose silence stops the link: it needs blocks and signatures of both."""
        counts = []
        for one in (self.sender, self.receiver):
            model, members, signers = one.consensus.model, len(one.consensus.members), len(self.link.signers_of(one))
            counts.append(members + 1 - one.quorum if MODELS[model].tolerated(members) else 1)
            counts.append(signers + 1 - self.link.needed(model, signers))
        return min(counts)


def directions(scenario: Scenario, journeys: Iterable[Journey] = ()) -> tuple[Direction, ...]:
    """Both directions of every link, in file order."""
    ledgers = {ledger.name: ledger for ledger in scenario.ledgers}
    sent: dict[tuple[str, str], list[Journey]] = {}
    for one in journeys:
        if one.sent_at >= scenario.warm_up_us:
            sent.setdefault((one.sent.link, one.sender), []).append(one)
    return tuple(
        Direction(link, ledgers[name], ledgers[link.peer_of(name)], sent.get((link.id, name), ()))
        for link in scenario.links
        for name in link.between
    )


def _stopped_at(one: Journey) -> Layer | None:
    if one.taken_at is None:
        return Layer.TECHNICAL
    return layer_of(one.reason, Family.RIGHTS) if one.reason else None
