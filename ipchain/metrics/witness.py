"""Which final blocks the offices take back, and what an outside witness sees of that.

The witness sends nothing, so its looks are computed from the trace. It misses its fingerprint at an office whose ledger
has other blocks, or is shorter while nobody can show that block. An office that is only behind raises no alarm.
Source of the rule: docs/dishonest-offices.md.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from itertools import takewhile
from typing import Final, NamedTuple

from ipchain.metrics.metric import Folds, MakeRule, Sample, SampleFilter, ValueAndCount, chosen, of_samples
from ipchain.names import Micros, OfficeId
from ipchain.scenario.sections.witness import TIME_TO_WITNESSED, Witness
from ipchain.trace import (
    LOST_UNHEARD,
    BlockCommitted,
    Event,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    RunEnded,
    StoreOpened,
)
from ipchain.trace.events import NEW_STORE


class Miss(NamedTuple):
    """At the look at `at`, the ledger of `office` lacked the block that the witness had kept."""

    at: Micros
    office: OfficeId
    kept: BlockCommitted


class History:
    """A fold over the ledgers of all offices. Blocks go by their hashes; the attributes are read-only."""

    watches: Final[tuple[type[Event], ...]] = (
        BlockCommitted, OfficeHalted, OfficePaused, OfficeResumed, OfficeStarted, OfficeStopped, RunEnded,
        StoreOpened,
    )  # fmt: skip

    def __init__(self, witness: Witness | None = None) -> None:
        self.witness = witness
        self.blocks: dict[str, tuple[Micros, BlockCommitted]] = {}
        """When each first became final."""
        self.block_of: dict[str, str] = {}
        """The first block of each entry."""
        self.taken_back: dict[str, Micros] = {}
        """For one that no office has after its restart: when the last of them stopped."""
        self.seen: dict[str, Micros] = {}
        """The first look whose fingerprint covered it."""
        self.missed: dict[str, Miss] = {}
        """The first look that no longer found it."""
        self.comparisons = 0
        """The looks at which the witness had a fingerprint, and an office answered."""
        self.last_look: Micros = 0
        self._heads: dict[OfficeId, str] = {}
        self._last_stop: Micros = 0
        self._reporting: set[OfficeId] = set()
        """The offices that say at their next start that their store has lost records."""
        self._dropped: dict[OfficeId, set[str]] = {}
        """The blocks without which an office has come back, if it did not say so."""
        self._running: set[OfficeId] = set()
        self._kept: list[str] = []
        """The block of the fingerprint, after all blocks before it."""

    def observe(self, now: Micros, event: Event) -> None:
        """Take the looks that were due, then note the event."""
        self._look_until(now)
        match event:
            case BlockCommitted(office=office, block=block):
                if block not in self.blocks:
                    self.blocks[block] = (now, event)
                    self.block_of |= {entry: block for entry in event.entries if entry not in self.block_of}
                self._hold(office, block)
            case OfficeStarted(office=office, height=height, head=head):
                self._running.add(office)
                if head in self.blocks or not height:  # else it has yet to report its newest blocks
                    self._restart(office, head)
            case StoreOpened(office=office, row=row, may_vote=may_vote) if not may_vote or row in {
                LOST_UNHEARD,
                NEW_STORE,
            }:
                self._reporting.add(office)
            case OfficeResumed(office=office):
                self._running.add(office)
            case OfficeHalted(office=office) | OfficePaused(office=office) | OfficeStopped(office=office):
                self._running.discard(office)
                self._last_stop = now
            case RunEnded():
                self.close(now)
            case _:
                pass

    def close(self, end: Micros) -> None:
        """The ledgers stay as they are after the run: one more look takes their fingerprint, the next compares it."""
        self._look_until(end + 2 * self.witness.every_us if self.witness else end)

    def standing(self, records: Iterable[tuple[Micros, Event]], until: Micros) -> Iterator[tuple[Micros, Event]]:
        """The records before this moment, without those of blocks that were taken back before it."""
        heads: dict[OfficeId | None, str] = {}
        for at, event in takewhile(lambda record: record[0] < until, records):
            if type(event) is BlockCommitted:
                heads[event.office] = event.block
            if self.taken_back.get(heads.get(getattr(event, "office", None), ""), until) >= until:
                yield at, event

    def _hold(self, office: OfficeId, head: str) -> None:
        self._heads[office] = head
        while self.taken_back.pop(head, None) is not None:
            head = self.blocks[head][1].previous

    def _restart(self, office: OfficeId, head: str) -> None:
        before = self._heads.get(office, head)
        self._hold(office, head)
        if office in self._reporting:
            self._dropped.pop(office, None)
        if before != head:
            dropped = self._blocks_under([before]) - self._blocks_under([head])
            lost = dropped - self._blocks_under(self._heads.values())
            self.taken_back |= {block: self._last_stop for block in self.blocks if block in lost}
            if office not in self._reporting:
                self._dropped[office] = dropped
        self._reporting.discard(office)

    def _look_until(self, now: Micros) -> None:
        """No ledger has changed since the last event, so the later of these looks see what the first sees."""
        if self.witness is None or not (looks := (now - self.last_look) // self.witness.every_us):
            return
        at = self.last_look + self.witness.every_us
        self.last_look += looks * self.witness.every_us
        answering = [office for office in self.witness.reads if office in self._running]
        had_fingerprint = bool(self._kept)
        for office in answering:
            self._look(at, office)
        if answering:
            self.comparisons += had_fingerprint + (looks - 1) * bool(self._kept)

    def _look(self, at: Micros, office: OfficeId) -> None:
        kept, head = self._kept, self._heads.get(office, "")
        new = list(takewhile(lambda one: kept[one.height - 1 : one.height] != [one.block], self._chain(head)))
        common = self.blocks[head][1].height - len(new) if head in self.blocks else 0
        if missing := kept[common:] if new else self._shown_by_nobody(office, kept[common:]):
            for block in missing:
                self.missed.setdefault(block, Miss(at, office, self.blocks[kept[-1]][1]))
            del kept[common:]
        for one in reversed(new):
            kept.append(one.block)
            self.seen.setdefault(one.block, at)

    def _shown_by_nobody(self, office: OfficeId, blocks: list[str]) -> list[str]:
        """Those that no office has; and those that this one has dropped silently, if only stopped offices have them."""
        dropped = self._dropped.get(office, set()).intersection(blocks)
        if dropped:
            dropped -= self._blocks_under(head for other, head in self._heads.items() if other in self._running)
        return [block for block in blocks if block in self.taken_back or block in dropped]

    def _blocks_under(self, heads: Iterable[str]) -> set[str]:
        return {one.block for head in set(heads) for one in self._chain(head)}

    def _chain(self, head: str) -> Iterator[BlockCommitted]:
        while head in self.blocks:
            yield (block := self.blocks[head][1])
            head = block.previous


def time_to_witnessed(folds: Folds) -> Callable[[str, SampleFilter], ValueAndCount]:
    """An entry that no look has covered counts until the last look, unless it was taken back."""
    witness = folds.scenario.witness if folds.scenario else None
    if witness is None:
        return lambda _stat, _cut: (None, 0)
    history = folds.of(History)
    history.witness = witness

    def figure(stat: str, cut: SampleFilter) -> ValueAndCount:
        samples = []
        for name, (final, block) in history.blocks.items():
            if name in history.seen or name not in history.taken_back:
                until = history.seen.get(name, max(final, history.last_look)) + witness.settles_after_us
                samples += [Sample(final, until, until - final)] * len(block.entries)
        return of_samples(stat, chosen(samples, cut))

    return figure


RULES: Final[Mapping[str, MakeRule]] = {TIME_TO_WITNESSED: time_to_witnessed}
