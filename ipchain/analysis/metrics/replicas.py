"""Measures how far the offices' replicas of the registers differ: divergence and staleness.

Divergence is the share of rights whose status differs between two offices for longer than a bound, among the rights
that had a status. An office is compared with the newest ledger position that changed the status, except while it is
stopped or paused. Only the status is compared, not the entries that led to it.

Staleness is measured for each pair of a reader and a source, another office that made entries. It is the time since the
source's newest entry that the reader has applied became final anywhere. It is taken at every moment from the first such
entry on, while the reader is up, and also grows while the source is silent. The percentile is over time, and exact.

The number of entries that an office lags is in `entries`. Nothing here decides which replica is correct.
"""

from bisect import bisect_right
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping, Sequence
from fractions import Fraction
from typing import Final

from msgspec import Struct, field

from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.foundation.names import SECOND, Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    EntryExecuted,
    Event,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
)
from ipchain.foundation.trace.copies import Copies, expand_copies, with_originals

DIVERGENCE_BOUND_US: Final[Micros] = 10 * SECOND
"""How long two replicas may differ before they count as diverged. Source: docs/concepts/interoperability.md."""

_NO_SOURCE: Final = OfficeId("")

StatusKey = tuple[str, OfficeId]
"""A right and the register in which it has the status."""


class Divergence(Struct, frozen=True):
    """How many rights have a status, and those that differed for too long, each with the offices that lagged."""

    bound_us: Micros
    right_count: int
    lagging_offices_by_right: Mapping[str, tuple[OfficeId, ...]]

    @property
    def share(self) -> Fraction | None:
        """The share of rights that diverged; None if no right had a status."""
        return Fraction(len(self.lagging_offices_by_right), self.right_count) if self.right_count else None


class Staleness(Struct, frozen=True):
    """The 95th percentile of the age, in microseconds: over all pairs, and by reader; None where nothing was read."""

    p95_us: Fraction | None
    by_reader: Mapping[OfficeId, Fraction]


def measure_divergence(
    records: Iterable[tuple[Micros, Event]], offices: Sequence[OfficeId], bound_us: Micros = DIVERGENCE_BOUND_US
) -> Divergence:
    """Find the rights whose status differed between two offices for longer than the bound."""
    records = list(records)
    lagging_offices = _find_lagging_offices(records, offices, bound_us)
    tracker = _DivergenceTracker(lagging_offices, bound_us)
    end: Micros = 0
    for end, event in expand_copies(records, lagging_offices):
        tracker.observe(end, event)
    tracker.close(end)
    rights = {right for right, _ in tracker.statuses}
    return Divergence(
        bound_us,
        len(rights),
        {
            right: tuple(sorted(tracker.lagging_offices_by_right[right]))
            for right in sorted(tracker.lagging_offices_by_right)
        },
    )


def _find_lagging_offices(
    records: Sequence[tuple[Micros, Event]], offices: Sequence[OfficeId], bound_us: Micros
) -> tuple[OfficeId, ...]:
    """Find the offices that may have diverged: all but those that always got the newest block within the bound."""
    blocks: dict[Height, str] = {}
    behind_since: dict[OfficeId, Micros] = {}
    lagging: set[OfficeId] = set()
    for now, event in records:
        if type(event) is BlockCommitted:
            if event.height not in blocks:
                behind_since = dict.fromkeys(offices, now) | behind_since
            if blocks.setdefault(event.height, event.block) != event.block:
                return tuple(offices)
            if event.height + 1 not in blocks and now - behind_since.pop(event.office, now) > bound_us:
                lagging.add(event.office)
        elif type(event) is OfficeStarted and event.again:
            lagging.add(event.office)
    return tuple(office for office in offices if office in lagging or office in behind_since or not blocks)


def measure_staleness(
    records: Iterable[tuple[Micros, Event]], offices: Sequence[OfficeId], until: Micros | None = None
) -> Staleness:
    """Measure the age of each office's newest entry from each other office, until this time or the last record."""
    tracker = _StalenessTracker()
    end: Micros = 0
    for now, event in with_originals(records):
        end = now if until is None else min(now, until)
        if end == until:
            break
        tracker.observe(end, event)
    tracker.close(end)

    by_reader = {
        reader: _compute_percentile(deltas, 95)
        for reader, deltas in sorted(tracker.ramp_deltas.items())
        if reader in offices
    }
    all_deltas: Counter[Micros] = Counter()
    for deltas in tracker.ramp_deltas.values():
        all_deltas.update(deltas)
    overall_p95 = _compute_percentile(all_deltas, 95)
    return Staleness(overall_p95, {reader: value for reader, value in by_reader.items() if value is not None})


def _compute_percentile(deltas: Mapping[Micros, int], per_cent: int) -> Fraction | None:
    """Sweep the ages upwards. `deltas` has, for each age, the number of ramps that begin there minus those that end."""
    total_us = -sum(age * count for age, count in deltas.items())
    if not total_us:
        return None

    covered_us = 0
    open_ramps = 0
    age = 0
    for next_age in sorted(deltas):
        next_covered_us = covered_us + open_ramps * (next_age - age)
        if open_ramps and 100 * next_covered_us >= per_cent * total_us:
            return age + (Fraction(per_cent * total_us, 100) - covered_us) / open_ramps
        covered_us = next_covered_us
        open_ramps += deltas[next_age]
        age = next_age
    raise AssertionError((total_us, per_cent))


class _StatusHistory(Struct):
    """One status over the run: its `values` by ledger position.

    `value_by_office` is the current value at each office, and `outdated_since` the time since which an office has had
    an outdated one.
    """

    positions: list[tuple[Height, int]] = field(default_factory=list)
    values: list[str] = field(default_factory=list)
    value_by_office: dict[OfficeId, str] = field(default_factory=dict)
    outdated_since: dict[OfficeId, Micros] = field(default_factory=dict)


class _DivergenceTracker:
    """Tracks every status at each office, and for each right the offices that lagged beyond the bound."""

    def __init__(self, offices: tuple[OfficeId, ...], bound_us: Micros) -> None:
        self._offices = offices
        self._bound_us = bound_us
        self._up: set[OfficeId] = set()
        self.statuses: dict[StatusKey, _StatusHistory] = {}
        self.lagging_offices_by_right: dict[str, set[OfficeId]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        if type(event) is EntryExecuted:
            if event.outcome in EFFECTIVE_OUTCOMES and event.status_after != event.status_before:
                self._record_change(now, event)
        elif getattr(event, "office", None) not in self._offices:
            return
        elif type(event) is OfficeStarted:
            self._up.add(event.office)
            for status_key, status in self.statuses.items():
                # Count the entries that it had stored but not reported before its crash.
                applied_count = bisect_right(status.positions, event.height, key=lambda position: position[0])
                status.value_by_office[event.office] = status.values[applied_count - 1] if applied_count else ""
                self._compare(now, status_key, event.office)
        elif type(event) is OfficeResumed:
            self._up.add(event.office)
            for status_key in self.statuses:
                self._compare(now, status_key, event.office)
        elif isinstance(event, OfficeStopped | OfficeHalted | OfficePaused):
            self._up.discard(event.office)
            for status_key in self.statuses:
                self._compare(now, status_key, event.office)

    def close(self, end: Micros) -> None:
        """Close the open intervals at the end of the run."""
        for status_key, status in self.statuses.items():
            for office in tuple(status.outdated_since):
                self._end_lag(end, status_key, office)

    def _record_change(self, now: Micros, event: EntryExecuted) -> None:
        status_key = (event.right, event.register)
        status = self.statuses.get(status_key) or self.statuses.setdefault(status_key, _StatusHistory())
        position = (event.height, event.index)
        status.value_by_office[event.office] = event.status_after
        if not status.positions or position > status.positions[-1]:
            status.positions.append(position)
            status.values.append(event.status_after)
            for office in self._offices:
                self._compare(now, status_key, office)
        else:
            self._compare(now, status_key, event.office)

    def _compare(self, now: Micros, status_key: StatusKey, office: OfficeId) -> None:
        status = self.statuses[status_key]
        if office not in self._up or status.value_by_office.get(office, "") == status.values[-1]:
            self._end_lag(now, status_key, office)
        else:
            status.outdated_since.setdefault(office, now)

    def _end_lag(self, now: Micros, status_key: StatusKey, office: OfficeId) -> None:
        since = self.statuses[status_key].outdated_since.pop(office, None)
        if since is not None and now - since > self._bound_us:
            self.lagging_offices_by_right.setdefault(status_key[0], set()).add(office)


class _StalenessTracker:
    """Tracks the age of each reader's newest entry from each source, as ramps: periods in which it grows."""

    def __init__(self) -> None:
        self._final_since: dict[str, Micros] = {}
        self._heights: dict[OfficeId, list[tuple[Height, Micros]]] = {}
        """By source, the heights of its entries and when they became final anywhere."""
        self._first_reports: defaultdict[Height, list[tuple[OfficeId, Micros]]] = defaultdict(list)
        """By height, the source of each entry and when it became final anywhere; `_NO_SOURCE` if it took no effect."""
        self._newest: defaultdict[OfficeId, dict[OfficeId, Micros]] = defaultdict(dict)
        """By reader and source, when the newest applied entry became final anywhere."""
        self._since: defaultdict[OfficeId, dict[OfficeId, Micros]] = defaultdict(dict)
        """By reader and source, when the open ramp began."""
        self.ramp_deltas: defaultdict[OfficeId, defaultdict[Micros, int]] = defaultdict(lambda: defaultdict(int))
        """By reader and age, the number of ramps that begin at this age minus those that end."""

    def observe(self, now: Micros, event: Event) -> None:
        if type(event) is EntryExecuted:
            self._on_entry(now, event)
        elif type(event) is Copies:
            first = event.originals[0]
            final_times = dict(self._first_reports[first.height][first.index : first.index + len(event.originals)])
            final_times.pop(_NO_SOURCE, None)
            self._advance_ramps(now, event.office, final_times)
        elif type(event) is OfficeStarted:
            for source, entries in self._heights.items():
                if applied_count := bisect_right(entries, event.height, key=lambda entry: entry[0]):
                    self._advance_ramps(now, event.office, {source: entries[applied_count - 1][1]})
        elif type(event) is OfficeResumed:
            self._since[event.office] = dict.fromkeys(self._newest[event.office], now)
        elif isinstance(event, OfficeStopped | OfficeHalted | OfficePaused):
            self._close_ramps(now, event.office)

    def close(self, end: Micros) -> None:
        """Close the open ramps at the end of the run."""
        for reader in self._since:
            self._close_ramps(end, reader)

    def _on_entry(self, now: Micros, event: EntryExecuted) -> None:
        report = (_NO_SOURCE, now)
        if event.outcome in EFFECTIVE_OUTCOMES:
            final_at = self._final_since.get(event.entry)
            if final_at is None:
                final_at = self._final_since[event.entry] = now
                self._heights.setdefault(event.signer, []).append((event.height, now))
            self._advance_ramps(now, event.office, {event.signer: final_at})
            report = (event.signer, final_at)

        first_reports = self._first_reports[event.height]
        if event.index == len(first_reports):
            first_reports.append(report)

    def _close_ramps(self, now: Micros, reader: OfficeId) -> None:
        self._advance_ramps(now, reader, dict(self._newest[reader]))
        self._since[reader].clear()

    def _advance_ramps(self, now: Micros, reader: OfficeId, final_times: Mapping[OfficeId, Micros]) -> None:
        """End the reader's ramp for each of these sources, and begin the next."""
        newest = self._newest[reader]
        ramp_starts = self._since[reader]
        deltas = self.ramp_deltas[reader]
        for source, final_at in final_times.items():
            if source == reader:
                continue
            previous_final_at = newest.get(source, final_at)
            ramp_start = ramp_starts.get(source, now)
            if ramp_start < now:
                deltas[ramp_start - previous_final_at] += 1
                deltas[now - previous_final_at] -= 1
            if final_at >= previous_final_at:
                newest[source] = final_at
            ramp_starts[source] = now
