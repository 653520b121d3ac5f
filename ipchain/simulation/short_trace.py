"""Shortens what the offices of one simulation report of a block (`trace: short`).

An office that executed a block exactly as the trace already shows it reports in full only the entries that concern it,
and those that the story is about. `EntriesRepeated` stands for the others. Any difference is reported in full.

Not here: reading such a trace (`ipchain.trace.copies`).
"""

from collections import defaultdict
from collections.abc import Iterator
from typing import Final

from msgspec import Struct

from ipchain.names import Height, OfficeId
from ipchain.office.executed_block import BlockExecuted
from ipchain.rights.actions import Extend
from ipchain.rights.entry_reader import read
from ipchain.scenario.model import Scenario
from ipchain.trace import EntriesRepeated, EntryExecuted, Event, Trace
from ipchain.trace.copies import FirstReports

_OF_A_LOAD: Final = frozenset({"register", "extend", "answer", "assign", "license", "renew"})
_REMEMBERED_BLOCKS: Final = 16


class _Shown(Struct, frozen=True):
    """A block as the trace shows it, with the places that every office reports in full, and those that one does."""

    block: BlockExecuted
    for_all: list[int]
    for_one: defaultdict[OfficeId, list[int]]


class ShortTrace:
    """Makes `trace` a short one."""

    def __init__(self, scenario: Scenario, trace: Trace) -> None:
        named = (*(step.right for step in scenario.steps), *(right for one in scenario.holdings for right in one.named))
        self._named = {right.partition("/")[0] for right in named}
        self._first = FirstReports()
        self._shown: dict[Height, _Shown] = {}
        trace.listen({EntryExecuted: (self._first.observe,)})
        trace.is_short = True

    def events(self, block: BlockExecuted) -> Iterator[Event]:
        """The events for the entries of a block, in their order."""
        shown, count, start = self._as_shown(block), len(block.receipts), 0
        for index in range(count) if shown is None else sorted({*shown.for_all, *shown.for_one[block.office]}):
            if start < index:
                yield EntriesRepeated(block.office, block.height, start, index - start)
            yield block.report(index)
            start = index + 1
        if start < count:
            yield EntriesRepeated(block.office, block.height, start, count - start)

    def _as_shown(self, block: BlockExecuted) -> _Shown | None:
        """None unless the first reports at this height tell exactly these entries and receipts."""
        shown, first = self._shown.get(block.height), self._first.blocks[block.height]
        if shown is not None and (shown.block.receipts, shown.block.entries) == (block.receipts, block.entries):
            return shown
        if len(first) != len(block.receipts) or any(one != block.report(one.index, one.office) for one in first):
            return None
        shown = self._shown[block.height] = _Shown(block, [], defaultdict(list))
        if len(self._shown) > _REMEMBERED_BLOCKS:
            del self._shown[next(iter(self._shown))]
        for one in first:
            if one.verb not in _OF_A_LOAD or one.right.partition("/")[0] in self._named:
                shown.for_all.append(one.index)
            action = read(block.entries[one.index]).action if one.verb == "extend" else None
            for office in (one.signer, *(action.to if type(action) is Extend else ())):
                shown.for_one[office].append(one.index)
        return shown
