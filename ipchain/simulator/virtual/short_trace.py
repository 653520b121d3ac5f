"""Shortens what the offices of one simulation report of a block (`trace: short`).

An office that executed a block exactly as the trace already shows it reports in full only the entries that concern it,
and those that the story is about. `EntriesRepeated` stands for the others. Any difference is reported in full.

Not here: reading such a trace (`ipchain.foundation.trace.copies`).
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import Final

from msgspec import Struct

from ipchain.foundation.names import Height, OfficeId
from ipchain.foundation.trace import EntriesRepeated, EntryExecuted, Event, Trace
from ipchain.foundation.trace.copies import FirstReports
from ipchain.office.executed_block import BlockExecuted
from ipchain.rights.actions import Extend
from ipchain.rights.records.entry_reader import parse_entry
from ipchain.scenario.model import Scenario

_LOAD_VERBS: Final = frozenset({"register", "extend", "answer", "assign", "license", "renew"})
_REMEMBERED_BLOCKS: Final = 16


class _ReportedBlock(Struct, frozen=True):
    """A block that the trace already has, with the indexes that all offices, or single ones, report in full."""

    block: BlockExecuted
    indexes_for_all: list[int]
    indexes_by_office: defaultdict[OfficeId, list[int]]


class ShortTrace:
    """Shortens a trace: `EntriesRepeated` replaces an office's repeated reports of a block's entries."""

    def __init__(self, scenario: Scenario, trace: Trace) -> None:
        named = (
            *(step.right for step in scenario.steps),
            *(right for holding in scenario.holdings for right in holding.named),
        )
        self._named_rights = {right.partition("/")[0] for right in named}
        self._first_reports = FirstReports()
        self._reported_blocks: dict[Height, _ReportedBlock] = {}
        trace.listen({EntryExecuted: (self._first_reports.observe,)})
        trace.is_short = True

    def iter_entry_events(self, block: BlockExecuted) -> Iterator[Event]:
        """Yield the events for the entries of a block, in their order."""
        reported = self._match_first_reports(block)
        count = len(block.receipts)
        in_full = (
            range(count)
            if reported is None
            else sorted({*reported.indexes_for_all, *reported.indexes_by_office[block.office]})
        )

        start = 0
        for index in in_full:
            if start < index:
                yield EntriesRepeated(block.office, block.height, start, index - start)
            yield block.build_entry_event(index)
            start = index + 1
        if start < count:
            yield EntriesRepeated(block.office, block.height, start, count - start)

    def _match_first_reports(self, block: BlockExecuted) -> _ReportedBlock | None:
        """Return None unless the first reports at this height have exactly these entries and receipts."""
        reported, first_reports = (
            self._reported_blocks.get(block.height),
            self._first_reports.reports_by_height[block.height],
        )
        if reported is not None and (reported.block.receipts, reported.block.entries) == (
            block.receipts,
            block.entries,
        ):
            return reported
        if len(first_reports) != len(block.receipts):
            return None
        if any(earlier != block.build_entry_event(earlier.index, earlier.office) for earlier in first_reports):
            return None
        reported = self._reported_blocks[block.height] = _ReportedBlock(block, [], defaultdict(list))
        if len(self._reported_blocks) > _REMEMBERED_BLOCKS:
            del self._reported_blocks[next(iter(self._reported_blocks))]
        for report in first_reports:
            if report.verb not in _LOAD_VERBS or report.right.partition("/")[0] in self._named_rights:
                reported.indexes_for_all.append(report.index)
            action = parse_entry(block.entries[report.index]).action if report.verb == "extend" else None
            for office in (report.signer, *(action.to if type(action) is Extend else ())):
                reported.indexes_by_office[office].append(report.index)
        return reported
