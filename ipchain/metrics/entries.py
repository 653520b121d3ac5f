"""Entries that became final: how many, how fast, and how far an office is behind the most advanced.

An entry counts at an office when it took effect there (`final` or `pending`), and for the whole network when it
first did anywhere. Refused and repeated entries do not count.

Not here: how long single requests took (`requests`).
"""

from bisect import bisect_left, bisect_right
from collections import Counter, defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from functools import partial
from operator import itemgetter, sub
from typing import Final

from msgspec import Struct

from ipchain.metrics.metric import (
    BulkFold,
    Folded,
    Folds,
    MakeRule,
    SampleFilter,
    ValueAndCount,
    Window,
    bind_to_fold,
    length,
    of_weighted,
    overlap,
    statistic,
)
from ipchain.metrics.requests import TAKES_EFFECT
from ipchain.names import DAY, SECOND, Height, Micros, OfficeId
from ipchain.office.footprint import FRAME_BYTES, PACKET_BYTES
from ipchain.trace import EntryExecuted, Event, OfficeHalted, OfficeStarted, OfficeStopped, QuietSkipped, Sent
from ipchain.trace.copies import Copies
from ipchain.trace.packed_messages import PackedMessages, by_office

_MOMENT: Final = itemgetter(0)

Weight = tuple[int, int, int]
"""What a message counts, and what each byte of its payload and of its frame does."""

MESSAGES: Final[Weight] = (1, 0, 0)
PAYLOADS: Final[Weight] = (0, 1, 0)
WIRE_BYTES: Final[Weight] = (0, 1, 1)


class Entries(BulkFold):
    """When entries became final, at each office and anywhere; and when each office was up."""

    __slots__ = ("_counted", "_heights", "_lags", "_up_since", "_with_void", "anywhere", "at", "up")
    watches: Final[tuple[type[Event], ...]] = (Copies, EntryExecuted, OfficeHalted, OfficeStarted, OfficeStopped)

    def __init__(self) -> None:
        self._counted: set[str] = set()
        self._heights: list[Height] = []
        """Heights of the entries in `anywhere`, in the same order."""
        self._lags: dict[tuple[OfficeId, Micros], tuple[list[Micros], list[int]]] = {}
        """Cached since the last event, because tables ask for many statistics of them."""
        self._up_since: dict[OfficeId, Micros] = {}
        self._with_void: set[Height] = set()
        """The heights at which some entry took no effect."""
        self.anywhere: list[Micros] = []
        self.at: dict[OfficeId, list[Micros]] = {}
        self.up: dict[OfficeId, list[Window]] = {}

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Note executed entries, and the starts and stops of offices."""
        self._lags.clear()
        for now, event in records:
            if type(event) is EntryExecuted:
                if event.outcome in TAKES_EFFECT:
                    self.at.setdefault(event.office, []).append(now)
                    if event.entry not in self._counted:
                        self._counted.add(event.entry)
                        self.anywhere.append(now)
                        self._heights.append(event.height)
                else:
                    self._with_void.add(event.height)
            elif type(event) is Copies:
                effective = event.originals
                if effective[0].height in self._with_void:
                    effective = [one for one in effective if one.outcome in TAKES_EFFECT]
                self.at.setdefault(event.office, []).extend([now] * len(effective))
            elif type(event) is OfficeStarted:
                self._up_since.setdefault(event.office, now)
                own = self.at.setdefault(event.office, [])
                # Count the entries that it had stored but not reported before its crash.
                own += [now] * (bisect_right(self._heights, event.height) - len(own))
            elif isinstance(event, OfficeStopped | OfficeHalted):
                since = self._up_since.pop(event.office, None)
                if since is not None:
                    self.up.setdefault(event.office, []).append((since, now))

    def moments(self, office: OfficeId | None) -> list[Micros]:
        """When entries became final at the office, or anywhere for the first time; in order."""
        return self.anywhere if office is None else self.at.get(office, [])

    def lags(self, office: OfficeId, end: Micros) -> tuple[list[Micros], list[int]]:
        """Moments from 0 to after the end, and how many entries the office was behind from each to the next."""
        if (office, end) not in self._lags:
            front, own = self.anywhere, self.moments(office)
            moments = sorted({0, *front, *own, end + 1})
            behind = [max(bisect_left(front, last) - bisect_left(own, last), 0) for last in moments[1:]]
            self._lags[office, end] = moments, behind
        return self._lags[office, end]

    def was_up(self, cut: SampleFilter) -> bool:
        """True when the office, or any office, ran for some of the time inside the windows."""
        offices = self.at if cut.office is None else (cut.office,)
        spans = [span for name in offices for span in self.up_spans(name, cut.end)]
        return any(overlap(first, last, cut.windows) for first, last in spans)

    def up_spans(self, office: OfficeId, end: Micros) -> list[Window]:
        """When the office ran, in order."""
        since = self._up_since.get(office)
        return [*self.up.get(office, ()), *(() if since is None else ((since, end + 1),))]


def final_entries(entries: Entries, _stat: str, cut: SampleFilter) -> ValueAndCount:
    """How many entries became final inside the windows, at one office or anywhere; only the total.

    None, not 0, when the office did not run inside the windows at all; the samples are the windows.
    """
    if not entries.was_up(cut):
        return None, 0
    return Fraction(sum(count_inside(entries.moments(cut.office), cut.windows))), len(cut.windows)


def throughput(entries: Entries, stat: str, cut: SampleFilter) -> ValueAndCount:
    """Entries that become final per second.

    The mean is the exact quotient of entries and time; the other statistics are over whole seconds, counted from
    the beginning of each window.
    """
    spans = cut.spans
    if not spans or not entries.was_up(cut):
        return None, 0
    moments = entries.moments(cut.office)
    seconds = sum((last - first) // SECOND for first, last in spans)
    if stat == "mean":
        return Fraction(sum(count_inside(moments, spans)) * SECOND, length(spans)), max(1, seconds)
    busy = [(count, 1) for span in spans for count in count_per_second(moments, span).values()]
    return statistic(stat, [*busy, (0, seconds - len(busy))]), seconds


def count_per_second(moments: Sequence[Micros], window: Window) -> Counter[int]:
    """How many of the sorted moments lie in each whole second of the window. Empty seconds are left out."""
    first, last = window
    inside = moments[bisect_left(moments, first) : bisect_left(moments, last - (last - first) % SECOND)]
    return Counter((moment - first) // SECOND for moment in inside)


def office_lag(entries: Entries, stat: str, cut: SampleFilter) -> ValueAndCount:
    """How many final entries an office is behind the most advanced, each lag weighed by how long it lasted.

    `max` is the largest that lasted at all. Without an office, the lags of all offices together.
    """
    offices = tuple(sorted(entries.at)) if cut.office is None else (cut.office,)
    lags: list[int] = []
    durations: list[Micros] = []
    for name in offices:
        for some, lasted in _lags_inside(*entries.lags(name, cut.end), cut.windows):
            lags += some
            durations += lasted
    return of_weighted(stat, lags, durations), len(lags)


def _lags_inside(
    moments: Sequence[Micros], lags: Sequence[int], windows: Sequence[Window]
) -> Iterator[tuple[Iterable[int], Iterable[Micros]]]:
    """The lags that lasted inside the windows, and how long each did; several at a time."""
    at_edges: set[int] = set()
    for first, last in windows:
        low, high = max(0, bisect_right(moments, first) - 1), min(len(lags), bisect_left(moments, last)) - 1
        if low <= high:
            at_edges |= {low, high}
            yield lags[low + 1 : high], map(sub, moments[low + 2 : high + 1], moments[low + 1 : high])
    for at in sorted(at_edges):
        if lasted := overlap(moments[at], moments[at + 1], windows):
            yield (lags[at],), (lasted,)


def longest_lag_us(entries: Entries, office: OfficeId, end: Micros) -> Micros:
    """The longest time without a break in which the office was behind."""
    moments, lags = entries.lags(office, end)
    longest = since = 0
    for lag, last in zip(lags, moments[1:], strict=True):
        if not lag:
            since = last
        elif last - since > longest:
            longest = last - since
    return longest


def count_inside(moments: Sequence[Micros], windows: Sequence[Window]) -> list[int]:
    """How many of the moments, which are in order, lie in each window."""
    return [bisect_left(moments, last) - bisect_left(moments, first) for first, last in windows]


class _Part(Struct, frozen=True):
    """Messages that were read together, with their totals, like `PackedMessages`."""

    first_us: Micros
    last_us: Micros
    by_kind: Sequence[tuple[str, int, int]]
    by_office: Sequence[tuple[OfficeId, int, int]]
    unpack: Callable[[], Sequence[tuple[Micros, Event]]]


class _Totals(Struct, frozen=True):
    """The messages of one window: rows of kind, copies and bytes; and the bytes on each office's line."""

    by_kind: Sequence[tuple[str, int, int]]
    at_offices: Counter[OfficeId]


class _Skips:
    """Successive skips of quiet time with the same traffic."""

    __slots__ = ("_ends", "_pace", "_totals_us")

    def __init__(self, pace: QuietSkipped) -> None:
        self._pace = pace
        self._ends: list[Micros] = []
        self._totals_us: list[Micros] = [0]

    def has_pace_of(self, skip: QuietSkipped) -> bool:
        return (skip.sent, skip.by_office) == (self._pace.sent, self._pace.by_office)

    def add(self, since: Micros, until: Micros) -> None:
        self._ends.append(until)
        self._totals_us.append(self._totals_us[-1] + until - since)

    def inside(self, first: Micros, last: Micros) -> _Part | None:
        if not (skipped_us := self._before(last) - self._before(first)):
            return None
        share = Fraction(skipped_us, DAY)
        kinds = [(kind, round(copies * share), round(size * share)) for _, kind, copies, size in self._pace.sent]
        offices = [(code, round(count * share), round(size * share)) for code, count, size in self._pace.by_office]
        return _Part(first, last, kinds, offices, tuple)

    def _before(self, moment: Micros) -> Micros:
        """The time that was skipped before this moment."""
        over, totals_us = bisect_left(self._ends, moment), self._totals_us
        if over == len(self._ends):
            return totals_us[over]
        return max(totals_us[over], totals_us[over + 1] - (self._ends[over] - moment))


def _part_of(sent: Sequence[tuple[Micros, Event]]) -> _Part:
    return _Part(sent[0][0], sent[-1][0], _by_kind(sent), by_office(sent), lambda: sent)


class Traffic(BulkFold):
    """The messages sent. They may be observed after all other events.

    A message counts once per receiver, even if it is lost. Its payload is its canonical encoding.
    """

    __slots__ = ("_parts", "_skips", "_totals", "more_frame_bytes")
    watches: Final[tuple[type[Event], ...]] = (Sent, PackedMessages, QuietSkipped)

    def __init__(self) -> None:
        self.more_frame_bytes = 0
        self._parts: list[_Part | PackedMessages] = []
        self._skips: list[_Skips] = []
        self._totals: dict[Window, _Totals] = {}
        """Cached since the last event."""

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Add up messages once, so that a window costs only the parts at its edges."""
        self._totals.clear()
        sent = [record for record in records if type(record[1]) is Sent]
        if sent:
            self._parts.append(_part_of(sent))
        if len(sent) < len(records):
            self._parts += [event for _, event in records if type(event) is PackedMessages]
            for now, event in records:
                if type(event) is QuietSkipped:
                    if not self._skips or not self._skips[-1].has_pace_of(event):
                        self._skips.append(_Skips(event))
                    self._skips[-1].add(now, event.until)

    @property
    def has_messages(self) -> bool:
        """False if the run sent or kept none."""
        return bool(self._parts)

    def at_office(self, office: OfficeId, windows: Sequence[Window]) -> int:
        """The bytes of the MQTT packets that the office sent, or that were sent to it, inside the windows."""
        return sum(self._inside(window).at_offices[office] for window in windows)

    def per(self, moments: Sequence[Micros], cut: SampleFilter, weight: Weight) -> ValueAndCount:
        """Messages or bytes for each of the moments inside the windows. None if the run sent or kept no message."""
        count = sum(count_inside(moments, cut.windows))
        if not count or not self._parts:
            return None, 0
        return Fraction(self.sent_by_kind(cut.windows, weight).total(), count), count

    def sent_by_kind(self, windows: Sequence[Window], weight: Weight) -> Counter[str]:
        """Messages or bytes sent inside the windows, for each kind of message."""
        total: Counter[str] = Counter()
        per_message, per_byte, per_frame_byte = weight
        per_copy = per_message + per_frame_byte * (FRAME_BYTES + self.more_frame_bytes)
        for window in windows:
            for kind, copies, size in self._inside(window).by_kind:
                total[kind] += copies * per_copy + size * per_byte
        return total

    def _inside(self, window: Window) -> _Totals:
        if window not in self._totals:
            parts = (*self._parts_inside(*window), *filter(None, (one.inside(*window) for one in self._skips)))
            at_offices: Counter[OfficeId] = Counter()
            for part in parts:
                for office, packets, size in part.by_office:
                    at_offices[office] += packets * (PACKET_BYTES + self.more_frame_bytes) + size
            self._totals[window] = _Totals([row for part in parts for row in part.by_kind], at_offices)
        return self._totals[window]

    def _parts_inside(self, first: Micros, last: Micros) -> Iterator[_Part | PackedMessages]:
        """Only parts that cross the edge of the window are unpacked."""
        for part in self._parts:
            if first <= part.first_us and part.last_us < last:
                yield part
            elif first <= part.last_us and part.first_us < last:
                edge = part.unpack()
                if sent := edge[bisect_left(edge, first, key=_MOMENT) : bisect_left(edge, last, key=_MOMENT)]:
                    yield _part_of(sent)


def _by_kind(records: Iterable[tuple[Micros, Event]]) -> list[tuple[str, int, int]]:
    """Rows of kind, copies and bytes of the messages sent."""
    copies: dict[str, int] = defaultdict(int)
    sizes: dict[str, int] = defaultdict(int)
    for _, event in records:
        if type(event) is Sent:
            kind, count = event.kind, len(event.receivers)
            copies[kind] += count
            sizes[kind] += count * event.size_bytes
    return [(kind, count, sizes[kind]) for kind, count in copies.items()]


def per_final(traffic: Traffic, entries: Entries, cut: SampleFilter, weight: Weight) -> ValueAndCount:
    """Messages or bytes sent inside the windows for each entry that became final there; only the mean."""
    return traffic.per(entries.anywhere, cut, weight)


def traffic_of(folds: Folds) -> Traffic:
    """The fold of the messages, with the frames that the scenario gives them."""
    traffic = folds.of(Traffic)
    traffic.more_frame_bytes = folds.scenario.more_frame_bytes if folds.scenario else 0
    return traffic


def traffic_per(kind: type[Folded], rule: Callable[[Traffic, Folded, SampleFilter], ValueAndCount]) -> MakeRule:
    """A rule that divides the traffic by what another fold counts."""

    def make(folds: Folds) -> Callable[[str, SampleFilter], ValueAndCount]:
        traffic, fold = traffic_of(folds), folds.of(kind)
        return lambda _stat, cut: rule(traffic, fold, cut)

    return make


RULES: Final[Mapping[str, MakeRule]] = {
    "throughput": bind_to_fold(Entries, throughput),
    "office_lag": bind_to_fold(Entries, office_lag),
    "final_entries": bind_to_fold(Entries, final_entries),
    "messages_per_final": traffic_per(Entries, partial(per_final, weight=MESSAGES)),
    "bytes_per_final": traffic_per(Entries, partial(per_final, weight=PAYLOADS)),
    "wire_bytes_per_final": traffic_per(Entries, partial(per_final, weight=WIRE_BYTES)),
}
