"""Reads a short trace, in which one `EntriesRepeated` stands for an office's copies of several `EntryExecuted`.

In its digest and journal, only the first `BlockCommitted` of a block lists the entries.
Nothing is lost: `expand_copies` and `restore_entries` give the records of the full trace.

Not here: which reports are left out (`ipchain.simulator.virtual.short_trace`).
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence

from msgspec.structs import replace

from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace.events import BlockCommitted, EntriesRepeated, EntryExecuted, Event

EntriesByBlock = dict[str, tuple[str, ...]]
"""The entries of blocks, by the hash of the block."""


class Copies(Event, frozen=True):
    """An `EntriesRepeated` with the reports that it repeats. It never reaches digest or journal.

    A reader that watches this kind gets it in place of the single copies, which is faster.
    """

    office: OfficeId
    originals: Sequence[EntryExecuted]

    def expand(self, now: Micros) -> list[tuple[Micros, Event]]:
        """Return the reports as this office's own."""
        return [(now, replace(report, office=self.office)) for report in self.originals]


class FirstReports:
    """Collects, for each height, the first report of each entry."""

    def __init__(self) -> None:
        self.reports_by_height: defaultdict[Height, list[EntryExecuted]] = defaultdict(list)

    def observe(self, _now: Micros, event: Event) -> None:
        """Keep a report if it is the first of its entry."""
        if type(event) is EntryExecuted and event.index == len(self.reports_by_height[event.height]):
            self.reports_by_height[event.height].append(event)

    def resolve(self, event: EntriesRepeated) -> Copies:
        """Return the reports for which this event stands."""
        return Copies(event.office, self.reports_by_height[event.height][event.index : event.index + event.count])


def with_originals(records: Iterable[tuple[Micros, Event]]) -> Iterator[tuple[Micros, Event]]:
    """Yield the records, with `Copies` in place of each `EntriesRepeated`."""
    first = FirstReports()
    for record in records:
        now, event = record
        if type(event) is EntryExecuted:
            first.observe(now, event)
        elif type(event) is EntriesRepeated:
            yield now, first.resolve(event)
            continue
        yield record


def expand_copies(
    records: Iterable[tuple[Micros, Event]], offices: Sequence[OfficeId] | None = None
) -> Iterator[tuple[Micros, Event]]:
    """Yield the records, with the repeated reports of these offices, or of all, written out."""
    for now, event in with_originals(records):
        if type(event) is not Copies:
            yield now, event
        elif offices is None or event.office in offices:
            yield from event.expand(now)


def omit_repeated_entries(
    records: Iterable[tuple[Micros, Event]], listed: EntriesByBlock
) -> list[tuple[Micros, Event]]:
    """Return the records without the entries of blocks that are `listed` already. Add the other blocks to `listed`."""
    written = []
    for now, event in records:
        is_listed = type(event) is BlockCommitted and listed.get(event.block) == event.entries
        written.append((now, replace(event, entries=()) if is_listed else event))
        if type(event) is BlockCommitted:
            listed.setdefault(event.block, event.entries)
    return written


def restore_entries(records: Iterable[tuple[Micros, Event]]) -> Iterator[tuple[Micros, Event]]:
    """Undo `omit_repeated_entries`."""
    listed: EntriesByBlock = {}
    for now, event in records:
        if type(event) is BlockCommitted and (entries := listed.setdefault(event.block, event.entries)):
            yield now, replace(event, entries=event.entries or entries)
        else:
            yield now, event
