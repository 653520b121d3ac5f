"""Finds the final blocks that offices roll back, and what an outside witness detects of that.

The witness polls offices at intervals and keeps a fingerprint: the newest block that it has seen. It sends nothing, so
its polls are computed from the trace. It raises an alarm at an office whose ledger has other blocks, or is shorter
while nobody can show the fingerprint's block. An office that merely lags raises no alarm.
Source of the rule: docs/concepts/byzantine-faults.md.
"""

from collections.abc import Iterable, Iterator, Mapping
from itertools import takewhile
from typing import Final, NamedTuple

from ipchain.analysis.metrics.metric import Folds, Reading, RuleFactory, Sample, SampleFilter, StatisticRule
from ipchain.analysis.metrics.requests import get_request_tracker
from ipchain.analysis.metrics.waits import Waits, read_waits
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import (
    LOST_UNHEARD,
    BlockCommitted,
    EntrySkipped,
    Event,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    RunEnded,
    StoreOpened,
)
from ipchain.foundation.trace.events import NEW_STORE
from ipchain.foundation.trace.skips import SkippedPositions
from ipchain.scenario.sections.witness import TIME_TO_WITNESSED, Witness


class WitnessAlarm(NamedTuple):
    """In the poll at time `at`, the ledger of `office` lacked the witness's `fingerprint_block`."""

    at: Micros
    office: OfficeId
    fingerprint_block: BlockCommitted


class LedgerHistory:
    """Follows the ledgers of all offices. Blocks are identified by their hashes. Do not modify the attributes."""

    watches: Final[tuple[type[Event], ...]] = (
        BlockCommitted, OfficeHalted, OfficePaused, OfficeResumed, OfficeStarted, OfficeStopped, RunEnded,
        StoreOpened, EntrySkipped,
    )  # fmt: skip

    def __init__(self, witness: Witness | None = None) -> None:
        self.witness = witness
        self.blocks: dict[str, tuple[Micros, BlockCommitted]] = {}
        """Each block, with the time when it first became final."""
        self.skips: Final = SkippedPositions()
        self.rolled_back_at: dict[str, Micros] = {}
        """The rolled-back blocks, which no office has after a restart, with the time when the last holder stopped."""
        self.witnessed_at: dict[str, Micros] = {}
        """By block, the time of the first poll whose fingerprint covered it."""
        self.alarm_by_block: dict[str, WitnessAlarm] = {}
        """By block, the first poll that no longer found it."""
        self.comparison_count = 0
        """The number of polls in which the witness had a fingerprint and an office answered."""
        self.last_poll_at: Micros = 0
        self._heads: dict[OfficeId, str] = {}
        self._last_stop_at: Micros = 0
        self._offices_reporting_loss: set[OfficeId] = set()
        """The offices that report at their next start that their store has lost records."""
        self._silently_dropped_blocks: dict[OfficeId, set[str]] = {}
        """By office, the blocks that it lost in a restart without reporting the loss."""
        self._dropped_blocks: dict[OfficeId, set[str]] = {}
        """By office, the blocks that it lost in any restart, even if it has fetched them again."""
        self._running_offices: set[OfficeId] = set()
        self._witnessed_chain: list[str] = []
        """The witness's chain of blocks, oldest first. The last is its fingerprint."""

    @property
    def block_by_entry(self) -> dict[str, str]:
        """The first block that executed each entry."""
        newest_first = reversed(self.blocks.values())
        return {entry: block.block for _, block in newest_first for entry in self.skips.list_executed_entries(block)}

    def observe(self, now: Micros, event: Event) -> None:
        """Perform the polls that were due, then record the event."""
        self._poll_until(now)
        self.skips.observe(now, event)
        match event:
            case BlockCommitted(office=office, block=block):
                if block not in self.blocks:
                    self.blocks[block] = (now, event)
                self._set_head(office, block)
            case OfficeStarted(office=office, height=height, head=head):
                self._running_offices.add(office)
                if head in self.blocks or not height:  # else it has yet to report its newest blocks
                    self._restart(office, head)
            case StoreOpened(office=office, row=row, may_vote=may_vote) if not may_vote or row in {
                LOST_UNHEARD,
                NEW_STORE,
            }:
                self._offices_reporting_loss.add(office)
            case OfficeResumed(office=office):
                self._running_offices.add(office)
            case OfficeHalted(office=office) | OfficePaused(office=office) | OfficeStopped(office=office):
                self._running_offices.discard(office)
                self._last_stop_at = now
            case RunEnded():
                self.close(now)
            case _:
                pass

    def close(self, end: Micros) -> None:
        """Poll twice more after the run: once to take the fingerprint of the final ledgers, once to compare it."""
        self._poll_until(end + 2 * self.witness.every_us if self.witness else end)

    def iter_surviving_records(
        self, records: Iterable[tuple[Micros, Event]], until: Micros
    ) -> Iterator[tuple[Micros, Event]]:
        """Yield the records before `until`, except those of blocks that were rolled back before it."""
        heads: dict[OfficeId | None, str] = {}
        for time_us, event in takewhile(lambda record: record[0] < until, records):
            if type(event) is BlockCommitted:
                heads[event.office] = event.block
            head = heads.get(getattr(event, "office", None), "")
            if self.rolled_back_at.get(head, until) >= until:
                yield time_us, event

    def is_removed_anywhere(self, block: str) -> bool:
        """Return whether an office that once had the block lacks it now."""
        return any(
            block in dropped and block not in self._collect_blocks([self._heads[office]])
            for office, dropped in self._dropped_blocks.items()
        )

    def _set_head(self, office: OfficeId, head: str) -> None:
        self._heads[office] = head
        while self.rolled_back_at.pop(head, None) is not None:
            head = self.blocks[head][1].previous

    def _restart(self, office: OfficeId, head: str) -> None:
        previous_head = self._heads.get(office, head)
        self._set_head(office, head)
        if office in self._offices_reporting_loss:
            self._silently_dropped_blocks.pop(office, None)
        if previous_head != head:
            dropped = self._collect_blocks([previous_head]) - self._collect_blocks([head])
            self._dropped_blocks.setdefault(office, set()).update(dropped)
            lost = dropped - self._collect_blocks(self._heads.values())
            self.rolled_back_at |= {block: self._last_stop_at for block in self.blocks if block in lost}
            if office not in self._offices_reporting_loss:
                self._silently_dropped_blocks[office] = dropped
        self._offices_reporting_loss.discard(office)

    def _poll_until(self, now: Micros) -> None:
        """Perform the polls due by now. No ledger changed since the last event, so the first stands for all."""
        if self.witness is None:
            return
        poll_count = (now - self.last_poll_at) // self.witness.every_us
        if not poll_count:
            return
        first_poll_at = self.last_poll_at + self.witness.every_us
        self.last_poll_at += poll_count * self.witness.every_us
        answering = [office for office in self.witness.reads if office in self._running_offices]
        had_fingerprint = bool(self._witnessed_chain)
        for office in answering:
            self._poll_office(first_poll_at, office)
        if answering:
            self.comparison_count += had_fingerprint + (poll_count - 1) * bool(self._witnessed_chain)

    def _poll_office(self, now: Micros, office: OfficeId) -> None:
        witnessed = self._witnessed_chain
        head = self._heads.get(office, "")
        new_commits = []
        for commit in self._walk_chain(head):
            if witnessed[commit.height - 1 : commit.height] == [commit.block]:
                break
            new_commits.append(commit)
        common_height = self.blocks[head][1].height - len(new_commits) if head in self.blocks else 0

        missing = witnessed[common_height:]
        if not new_commits:  # the office may merely lag
            missing = self._find_unavailable(office, missing)
        if missing:
            for block in missing:
                self.alarm_by_block.setdefault(block, WitnessAlarm(now, office, self.blocks[witnessed[-1]][1]))
            del witnessed[common_height:]

        for commit in reversed(new_commits):
            witnessed.append(commit.block)
            self.witnessed_at.setdefault(commit.block, now)

    def _find_unavailable(self, office: OfficeId, blocks: list[str]) -> list[str]:
        """Find the blocks that no office has, or that this office dropped silently and only stopped offices have."""
        dropped = self._silently_dropped_blocks.get(office, set()).intersection(blocks)
        if dropped:
            dropped -= self._collect_blocks(head for peer, head in self._heads.items() if peer in self._running_offices)
        return [block for block in blocks if block in self.rolled_back_at or block in dropped]

    def _collect_blocks(self, heads: Iterable[str]) -> set[str]:
        return {commit.block for head in set(heads) for commit in self._walk_chain(head)}

    def _walk_chain(self, head: str) -> Iterator[BlockCommitted]:
        while head in self.blocks:
            commit = self.blocks[head][1]
            yield commit
            head = commit.previous


def build_time_to_witnessed_rule(folds: Folds) -> StatisticRule:
    """Build the rule for the time from final until witnessed.

    The wait of an entry that no poll has covered is open, unless the entry was rolled back.
    """
    witness = folds.scenario.witness if folds.scenario else None
    if witness is None:
        return lambda _stat, _filter: (None, 0)
    history = folds.get_or_create(LedgerHistory)
    history.witness = witness
    classifier = get_request_tracker(folds).classifier

    def compute(stat: str, sample_filter: SampleFilter) -> Reading:
        finished = []
        unfinished = []
        in_flight = []
        # An entry that was committed shortly before the last poll may not have reached the offices that it read.
        missed_before = history.last_poll_at - classifier.find_ordinary_latency(())
        for block_hash, (final_at, commit) in history.blocks.items():
            until = history.witnessed_at.get(block_hash, sample_filter.end) + witness.settles_after_us
            samples = [Sample(final_at, until, until - final_at)] * len(history.skips.list_executed_entries(commit))
            if block_hash in history.witnessed_at:
                finished += samples
            elif block_hash in history.rolled_back_at:
                continue
            elif final_at < missed_before:
                unfinished += samples
            else:
                in_flight += samples
        return read_waits(stat, Waits(finished, unfinished, in_flight), sample_filter)

    return compute


RULES: Final[Mapping[str, RuleFactory]] = {TIME_TO_WITNESSED: build_time_to_witnessed_rule}
