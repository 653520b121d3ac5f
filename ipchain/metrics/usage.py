"""What each office pays: storage, traffic and processor time, in a part of the run and at that pace in a year.

Each office is one sample. Traffic is what crosses its line to the broker: a message once when the office sends it, also
a broadcast, and each copy that reaches it while it runs. Its echoes and its exchanges with relayers count too.
An office that sits on several ledgers pays for all of them.

Not here: a year at another load (`yearly`), and the sizes of frames and rows (`ipchain.office.footprint`).
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import Final

from ipchain.metrics.entries import Entries, traffic_of
from ipchain.metrics.metric import Folds, MakeRule, SampleFilter, ValueAndCount, Window, length, of_samples
from ipchain.metrics.processors import Work
from ipchain.names import SECOND, YEAR, Micros, OfficeId
from ipchain.office.footprint import ECHO_EVERY_S, PACKET_BYTES
from ipchain.scenario.sections.metric_words import PER_YEAR
from ipchain.trace import Event, Trace
from ipchain.trace.meter import Meter

Used = Callable[[OfficeId, SampleFilter], int | None]
"""What an office used inside the windows; None if the run does not tell."""


class _Meters:
    """The meters of the run's trace. A stored trace has none."""

    __slots__ = ("neighbours", "relayed", "stored")
    watches: Final[tuple[type[Event], ...]] = ()

    def __init__(self) -> None:
        self.stored: Meter | None = None
        self.relayed = Meter()
        self.neighbours: Sequence[tuple[Folds, Trace]] = ()

    def observe(self, now: Micros, event: Event) -> None:
        """Nothing is watched."""


def metered(folds: Folds, trace: Trace) -> Folds:
    """The folds, with the readings of the trace that are no events."""
    meters = folds.of(_Meters)
    meters.stored, meters.relayed = trace.stored, trace.relayed
    return folds


def share_offices(folds: Folds, neighbours: Sequence[tuple[Folds, Trace]]) -> None:
    """Add to each office of these folds what it pays on the other ledgers of the run."""
    folds.of(_Meters).neighbours = neighbours


def _storage(folds: Folds) -> Used:
    meters = folds.of(_Meters)
    return lambda office, cut: None if meters.stored is None else meters.stored.inside(office, cut.windows)


def _traffic(folds: Folds) -> Used:
    traffic, entries, meters = traffic_of(folds), folds.of(Entries), folds.of(_Meters)

    def used(office: OfficeId, cut: SampleFilter) -> int | None:
        is_relayed = folds.scenario is not None and folds.scenario.whole.links
        if not traffic.has_messages or (is_relayed and meters.stored is None):
            return None
        running = tuple(_common(entries.up_spans(office, cut.end), cut.windows))
        echoes = 2 * (PACKET_BYTES + traffic.more_frame_bytes) * length(running) // (ECHO_EVERY_S * SECOND)
        return traffic.at_office(office, running) + echoes + meters.relayed.inside(office, cut.windows)

    return used


def _processor_time(folds: Folds) -> Used:
    work = folds.of(Work)
    return lambda office, cut: round(work.inside(office, cut.windows)[0]) if office in work.reports else None


def _common(first: Sequence[Window], second: Sequence[Window]) -> Iterator[Window]:
    """The parts that lie in both. Each has its windows in order."""
    one = other = 0
    while one < len(first) and other < len(second):
        since, until = max(first[one][0], second[other][0]), min(first[one][1], second[other][1])
        if since < until:
            yield since, until
        one, other = (one + 1, other) if first[one][1] == until else (one, other + 1)


def _rule(
    make: Callable[[Folds], Used], folds: Folds, *, is_yearly: bool
) -> Callable[[str, SampleFilter], ValueAndCount]:
    own, entries, meters = make(folds), folds.of(Entries), folds.of(_Meters)

    def used(office: OfficeId, cut: SampleFilter) -> int | None:
        amount = own(office, cut)
        for theirs, trace in meters.neighbours:
            there, seated = make(metered(theirs, trace)), theirs.filled(Entries, trace.compact).at
            if amount is not None and office in seated:
                amount += there(office, cut) or 0
        return amount

    def figure(stat: str, cut: SampleFilter) -> ValueAndCount:
        if not (lasts_us := length(cut.spans)):
            return None, 0
        scale = Fraction(YEAR, lasts_us) if is_yearly else 1
        amounts = (used(office, cut) for office in entries.at if cut.office in {None, office})
        return of_samples(stat, [round(amount * scale) for amount in amounts if amount is not None])

    return figure


_USED: Final = {"office_storage": _storage, "office_traffic": _traffic, "office_processor_time": _processor_time}

RULES: Final[Mapping[str, MakeRule]] = {
    **{name: partial(_rule, make, is_yearly=False) for name, make in _USED.items()},
    **{PER_YEAR[name]: partial(_rule, make, is_yearly=True) for name, make in _USED.items()},
}
