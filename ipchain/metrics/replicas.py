"""How far the offices' copies of the registers are apart: divergence after a bound, and staleness.

Divergence: rights whose status differs between two offices for longer than the bound, by the rights that had a status.
An office is compared with the newest position of the ledger that changed the status; while it is stopped or paused it
shows nothing and is not compared. Equal status words are equal, however they came about.

Staleness: for each reader and each other office that entered something, how long ago the newest of those entries that
the reader has applied became final anywhere. It is taken at every moment from the first such entry on, while the
reader is up, and grows also while the source is silent; the percentile is over time, exact.

Not here: entries an office is behind (`entries`), and which of two copies is right.
"""

from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from operator import itemgetter
from typing import Final

from msgspec import Struct, field

from ipchain.metrics.requests import TAKES_EFFECT
from ipchain.names import SECOND, Height, Micros, OfficeId
from ipchain.trace import (
    BlockCommitted,
    EntryExecuted,
    Event,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
)
from ipchain.trace.copies import Copies, in_full, with_originals

BOUND_US: Final[Micros] = 10 * SECOND
"""How long two copies may differ before that counts. Source: docs/interoperability.md."""

Place = tuple[str, OfficeId]
"""A right and the register in which it has the status."""

Ramp = tuple[Micros, Micros]
"""An age that grew from the first value to the second, one microsecond each microsecond."""


class Divergence(Struct, frozen=True):
    """Of `rights`, those in `diverged` differed for longer than `bound_us`; with the offices that were behind."""

    bound_us: Micros
    rights: int
    diverged: Mapping[str, tuple[OfficeId, ...]]

    @property
    def share(self) -> Fraction | None:
        """The share of rights that diverged; None if no right had a status."""
        return Fraction(len(self.diverged), self.rights) if self.rights else None


class Staleness(Struct, frozen=True):
    """The 95th percentile of the age, in microseconds: over all pairs, and by reader; None where nothing was read."""

    p95_us: Fraction | None
    by_reader: Mapping[OfficeId, Fraction]


def divergence(
    records: Iterable[tuple[Micros, Event]], offices: Sequence[OfficeId], bound_us: Micros = BOUND_US
) -> Divergence:
    """Which rights' status differed between two offices for longer than the bound."""
    records = list(records)
    behind = _long_behind(records, offices, bound_us)
    copies = _Copies(behind, bound_us)
    end: Micros = 0
    for end, event in in_full(records, behind):
        copies.observe(end, event)
    copies.close(end)
    rights = {right for right, _ in copies.statuses}
    return Divergence(
        bound_us, len(rights), {right: tuple(sorted(copies.apart[right])) for right in sorted(copies.apart)}
    )


def _long_behind(
    records: Sequence[tuple[Micros, Event]], offices: Sequence[OfficeId], bound_us: Micros
) -> tuple[OfficeId, ...]:
    """The offices that can have diverged: all but those that always had the newest block again within the bound."""
    blocks: dict[Height, str] = {}
    since: dict[OfficeId, Micros] = {}
    found: set[OfficeId] = set()
    for now, event in records:
        if type(event) is BlockCommitted:
            if event.height not in blocks:
                since = dict.fromkeys(offices, now) | since
            if blocks.setdefault(event.height, event.block) != event.block:
                return tuple(offices)
            if event.height + 1 not in blocks and now - since.pop(event.office, now) > bound_us:
                found.add(event.office)
        elif type(event) is OfficeStarted and event.again:
            found.add(event.office)
    return tuple(office for office in offices if office in found or office in since or not blocks)


def staleness(records: Iterable[tuple[Micros, Event]], offices: Sequence[OfficeId]) -> Staleness:
    """The age of each office's newest entry from each other office."""
    ages = _Ages()
    end: Micros = 0
    for end, event in with_originals(records):
        ages.observe(end, event)
    ages.close(end)
    by_reader = {reader: _percentile(turns, 95) for reader, turns in sorted(ages.turns.items()) if reader in offices}
    together: Counter[Micros] = Counter()
    for turns in ages.turns.values():
        together.update(turns)
    whole = _percentile(together, 95)
    return Staleness(whole, {reader: value for reader, value in by_reader.items() if value is not None})


def percentile_of(ramps: Sequence[Ramp], per_cent: int) -> Fraction | None:
    """The smallest age such that, for so many per cent of the time, the age was not above it; exact.

    None when no time passed. Each ramp spends one microsecond at each of its ages.
    """
    turns = Counter(map(itemgetter(0), ramps))
    turns.subtract(map(itemgetter(1), ramps))
    return _percentile(turns, per_cent)


def _percentile(turns: Mapping[Micros, int], per_cent: int) -> Fraction | None:
    """`turns` has, for each age, how many ramps begin there less how many end."""
    whole = -sum(age * count for age, count in turns.items())
    if not whole:
        return None
    gone, growing, age = 0, 0, 0
    for turn in sorted(turns):
        reached = gone + growing * (turn - age)
        if growing and 100 * reached >= per_cent * whole:
            return age + (Fraction(per_cent * whole, 100) - gone) / growing
        gone, growing, age = reached, growing + turns[turn], turn
    raise AssertionError((whole, per_cent))


class _Status(Struct):
    """One status over the run: its values by position, what each office has, and since when it is behind."""

    positions: list[tuple[Height, int]] = field(default_factory=list)
    values: list[str] = field(default_factory=list)
    held: dict[OfficeId, str] = field(default_factory=dict)
    behind: dict[OfficeId, Micros] = field(default_factory=dict)


class _Copies:
    """What each office's copy shows of every status, fed with all events."""

    def __init__(self, offices: tuple[OfficeId, ...], bound_us: Micros) -> None:
        self._offices = offices
        self._bound_us = bound_us
        self._up: set[OfficeId] = set()
        self.statuses: dict[Place, _Status] = {}
        self.apart: dict[str, set[OfficeId]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        if type(event) is EntryExecuted:
            if event.outcome in TAKES_EFFECT and event.status_after != event.status_before:
                self._changed(now, event)
        elif getattr(event, "office", None) not in self._offices:
            return
        elif type(event) is OfficeStarted:
            self._up.add(event.office)
            for place, status in self.statuses.items():
                # Count the entries that it had stored but not reported before its crash.
                at = bisect_right(status.positions, event.height, key=lambda position: position[0])
                status.held[event.office] = status.values[at - 1] if at else ""
                self._compare(now, place, event.office)
        elif type(event) is OfficeResumed:
            self._up.add(event.office)
            for place in self.statuses:
                self._compare(now, place, event.office)
        elif isinstance(event, OfficeStopped | OfficeHalted | OfficePaused):
            self._up.discard(event.office)
            for place in self.statuses:
                self._compare(now, place, event.office)

    def close(self, end: Micros) -> None:
        """Close the open intervals at the end of the run."""
        for place, status in self.statuses.items():
            for office in tuple(status.behind):
                self._settle(end, place, office)

    def _changed(self, now: Micros, event: EntryExecuted) -> None:
        place = (event.right, event.register)
        status = self.statuses.get(place) or self.statuses.setdefault(place, _Status())
        position = (event.height, event.index)
        status.held[event.office] = event.status_after
        if not status.positions or position > status.positions[-1]:
            status.positions.append(position)
            status.values.append(event.status_after)
            for office in self._offices:
                self._compare(now, place, office)
        else:
            self._compare(now, place, event.office)

    def _compare(self, now: Micros, place: Place, office: OfficeId) -> None:
        status = self.statuses[place]
        if office not in self._up or status.held.get(office, "") == status.values[-1]:
            self._settle(now, place, office)
        else:
            status.behind.setdefault(office, now)

    def _settle(self, now: Micros, place: Place, office: OfficeId) -> None:
        since = self.statuses[place].behind.pop(office, None)
        if since is not None and now - since > self._bound_us:
            self.apart.setdefault(place[0], set()).add(office)


class _Ages:
    """The ages of what each reader has of each source, as ramps, fed with all events."""

    def __init__(self) -> None:
        self._final_since: dict[str, Micros] = {}
        self._heights: dict[OfficeId, list[tuple[Height, Micros]]] = {}
        """By source, the heights of its entries and when they became final anywhere."""
        self._newest: defaultdict[OfficeId, dict[OfficeId, Micros]] = defaultdict(dict)
        """By reader and source, when the newest entry it has became final anywhere."""
        self._since: defaultdict[OfficeId, dict[OfficeId, Micros]] = defaultdict(dict)
        """By reader and source, where the open ramp began."""
        self.turns: defaultdict[OfficeId, defaultdict[Micros, int]] = defaultdict(lambda: defaultdict(int))

    def observe(self, now: Micros, event: Event) -> None:
        if type(event) is EntryExecuted:
            if event.outcome in TAKES_EFFECT:
                final = self._final_since.get(event.entry)
                if final is None:
                    final = self._final_since[event.entry] = now
                    self._heights.setdefault(event.signer, []).append((event.height, now))
                self._read(now, event.office, {event.signer: final})
        elif type(event) is Copies:
            since = self._final_since
            finals = {one.signer: since[one.entry] for one in event.originals if one.outcome in TAKES_EFFECT}
            self._read(now, event.office, finals)
        elif type(event) is OfficeStarted:
            for source, entries in self._heights.items():
                if at := bisect_right(entries, event.height, key=lambda entry: entry[0]):
                    self._read(now, event.office, {source: entries[at - 1][1]})
        elif type(event) is OfficeResumed:
            self._since[event.office] = dict.fromkeys(self._newest[event.office], now)
        elif isinstance(event, OfficeStopped | OfficeHalted | OfficePaused):
            self._stop(now, event.office)

    def close(self, end: Micros) -> None:
        """The run is over."""
        for reader in self._since:
            self._stop(end, reader)

    def _stop(self, now: Micros, reader: OfficeId) -> None:
        self._read(now, reader, dict(self._newest[reader]))
        self._since[reader].clear()

    def _read(self, now: Micros, reader: OfficeId, finals: Mapping[OfficeId, Micros]) -> None:
        """End the reader's ramp for each of these sources, and begin the next."""
        newest, since, turns = self._newest[reader], self._since[reader], self.turns[reader]
        for source, final in finals.items():
            if source == reader:
                continue
            before = newest.get(source, final)
            if (began := since.get(source, now)) < now:
                turns[began - before] += 1
                turns[now - before] -= 1
            newest[source], since[source] = max(before, final), now
