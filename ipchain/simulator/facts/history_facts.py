"""Derives what became of a ledger's blocks: forks, refoundings and rollbacks."""

from collections.abc import Collection, Iterable, Mapping, Sequence
from functools import cached_property

from ipchain.analysis.checkers.governance.each_ledger import select_ledger_events
from ipchain.analysis.checkers.governance.held_blocks import BlockTree
from ipchain.analysis.metrics.forks import (
    HEAD_EVENTS,
    ForkBranch,
    LedgerFork,
    find_branches,
    find_ledger_fork,
    find_sides,
)
from ipchain.analysis.metrics.replayed_registers import REPLAY_EVENT_TYPES
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.analysis.metrics.witness import LedgerHistory
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    EntryExecuted,
    EntrySkipped,
    Event,
    LedgerShown,
    OfficeStarted,
    Refounded,
    RegisterShown,
)
from ipchain.foundation.trace.skips import SkippedPositions
from ipchain.rights.records.family import is_within
from ipchain.rights.view import Owners
from ipchain.scenario.tolerance import ValidatorHistory
from ipchain.simulator.facts.trusted_events import TrustedEvents


class HistoryFacts:
    """`RunFacts.history`: the history of a single ledger, and the copy of it that counts.

    `ledgers` is empty unless the run has several. What a fork leaves in dispute covers them all.
    """

    def __init__(self, events: TrustedEvents, ledgers: Sequence[HistoryFacts] = ()) -> None:
        self._ledgers = ledgers
        self._events = events
        self._scenario = events.scenario

    @cached_property
    def fork(self) -> LedgerFork | None:
        """The fork between honest offices; None if they all held the same ledger, or all rewrote it together."""
        if self._events.select(Refounded):
            return _find_fork_after_refounding(self.refounding_history, self._events, self.skips)

        split = find_ledger_fork(self._events.trace.only(*HEAD_EVENTS, EntrySkipped), self._events.honest_offices)
        is_joint_rewrite = split is not None and len(split.branches) <= 1 and bool(self.rolled_back_entries)
        return None if is_joint_rewrite else split

    @cached_property
    def refounding_history(self) -> BlockTree:
        """The refoundings of the ledger under the emergency clause, and the blocks that they dropped."""
        records = self._events.list_trusted(*BlockTree.watches) if self._events.select(Refounded) else ()
        return BlockTree(records)

    @cached_property
    def dropped_by_refounding(self) -> Mapping[str, str]:
        """The references of the final entries that a refounding dropped, each with the step of that refounding."""
        return {
            entry.reference: step
            for step in self.refounding_history.refoundings
            for entry in self.refounding_history.list_lost_entries(step)
        }

    @cached_property
    def stranded_offices(self) -> frozenset[OfficeId]:
        """The offices that stayed on a ledger that a refounding abandoned. No decision is owed to them there."""
        # A ledger is identified by the step that refounded it; the original ledger by "".
        last_ledgers = {event.office: event.step for _, event in self._events.select(Refounded)}
        abandoned_ledgers = {event.continues for _, event in self._events.select(Refounded)}
        return frozenset(office for office in self._events.offices if last_ledgers.get(office, "") in abandoned_ledgers)

    @cached_property
    def skips(self) -> SkippedPositions:
        """The entries that each block of this single ledger contains, but did not execute."""
        return self._events.apply_fold(SkippedPositions())

    @cached_property
    def ledger_history(self) -> LedgerHistory:
        """The blocks of this single ledger that were rolled back, and what its witness observed."""
        return self._events.apply_fold(LedgerHistory(self._scenario.witness))

    @cached_property
    def rolled_back_entries(self) -> Mapping[str, Micros]:
        """The final entries that no office has at the end, each with the time at which it was rolled back.

        Only a disk fault can roll back a final entry.
        """
        if not any(fault.affects_store for fault in self._scenario.faults):
            return {}

        rollback_times = self.ledger_history.rolled_back_at
        blocks = self.ledger_history.blocks
        surviving_entries: set[str] = set()
        for block_hash, (_, block) in blocks.items():
            if block_hash not in rollback_times:
                surviving_entries.update(self.skips.list_executed_entries(block))

        lost_entries: dict[str, Micros] = {}
        for block_hash, at_us in rollback_times.items():
            _, block = blocks[block_hash]
            entries = self.skips.list_executed_entries(block)
            lost_entries |= {entry: at_us for entry in entries if entry not in surviving_entries}
        return lost_entries

    @cached_property
    def validator_history(self) -> ValidatorHistory:
        """The validators of this single ledger at each time, with the faults that they tolerate."""
        return ValidatorHistory(self._scenario, self._events.trace)

    def is_future_height(self, height: Height) -> bool:
        """Return whether the ledger has not yet reached the block before this height."""
        return height > 1 and all(block.height + 1 < height for _, block in self._events.select(BlockCommitted))

    def find_branch(self, office: str) -> ForkBranch | None:
        """Find the branch of a fork that this office holds. None without a fork, or if it is on no single branch."""
        branches = self.fork.branches if self.fork else ()
        return next((branch for branch in branches if office in branch.offices), None)

    def select_copy(
        self, until_us: Micros | None = None, branch: ForkBranch | None = None
    ) -> list[tuple[Micros, Event]]:
        """Select the events from which the registers are replayed.

        After a refounding, these are the events of the newest ledger. Otherwise, blocks that were rolled back before
        `until_us` are left out, and after a fork only one branch counts: by default, that with the most entries.
        """
        if refoundings := self.refounding_history.refoundings:
            last_refounding = list(refoundings)[-1]
            all_records = self._events.list_trusted(*REPLAY_EVENT_TYPES, OfficeStarted, Refounded)
            return [
                record
                for record in select_ledger_events(all_records, last_refounding)
                if type(record[1]) in REPLAY_EVENT_TYPES
            ]

        records = self._events.list_trusted(*REPLAY_EVENT_TYPES)
        if self.rolled_back_entries:
            cutoff_us = self._events.end_us + 1 if until_us is None else until_us
            records = list(self.ledger_history.iter_surviving_records(records, cutoff_us))
        if self.fork is None:
            return records

        return _select_branch(records, branch or max(self.fork.branches, key=lambda side: len(side.entries)))

    def list_shorter_copies(self) -> list[list[tuple[Micros, Event]]]:
        """List the events of each branch of a fork that `select_copy` leaves out by default."""
        if self.fork is None or self.refounding_history.refoundings:
            return []
        records = self._events.list_trusted(*REPLAY_EVENT_TYPES)
        _, *shorter_branches = sorted(self.fork.branches, key=lambda side: -len(side.entries))
        return [_select_branch(records, branch) for branch in shorter_branches]

    @cached_property
    def owners_by_copy(self) -> Mapping[str, Mapping[OfficeId, Owners]]:
        """For each named right, its final owners on each branch of a fork, keyed by one of the branch's offices.

        A branch that lacks the right has no owners. This is empty unless two branches have shown their registers,
        which they do only at the end of the run.
        """
        if self._ledgers:
            copies = [ledger.owners_by_copy for ledger in self._ledgers]
            copies += (ledger.disputed_owners for ledger in self._ledgers)
            return {right: owners for rights in copies for right, owners in rights.items()}
        if self.fork is None:
            return {}

        running_offices = [ledger.office for _, ledger in self._events.select(LedgerShown) if ledger.up]
        branch_offices = (
            [office for office in running_offices if office in side.offices] for side in self.fork.branches
        )
        offices = [candidates[0] for candidates in branch_offices if candidates]
        if len(offices) < 2:
            return {}

        owners: dict[str, dict[OfficeId, Owners]] = {}
        for _, record in self._events.select(RegisterShown):
            if record.office in offices:
                owners.setdefault(record.right, dict.fromkeys(offices, ()))[record.office] = record.owners
        return owners

    @cached_property
    def disputed_owners(self) -> Mapping[str, Mapping[OfficeId, Owners]]:
        """Those of `owners_by_copy` on which the branches differ, or on one of whose divisions they do."""
        rights = self.owners_by_copy.items()
        differing = [right for right, owners in rights if len(set(map(frozenset, owners.values()))) > 1]
        return {right: owners for right, owners in rights if any(is_within(other, right) for other in differing)}

    @cached_property
    def disputed_rights(self) -> Collection[str]:
        """The named rights on which the branches of a fork differ in any way."""
        return [
            right for right in self.owners_by_copy if right in self.disputed_owners or self.get_disputed_verbs(right)
        ]

    def get_disputed_verbs(self, right_id: str) -> Collection[str]:
        """Return the verbs of the entries on a right's family that took effect on only some branches of a fork."""
        return self._disputed_verbs.get(right_id.partition("/")[0], ())

    @cached_property
    def _disputed_verbs(self) -> Mapping[str, Collection[str]]:
        verbs: dict[str, set[str]] = {}
        for entry in (entry for ledger in self._ledgers or (self,) for entry in ledger.list_disputed_entries()):
            verbs.setdefault(entry.right.partition("/")[0], set()).add(entry.verb)
        return verbs

    def list_disputed_entries(self) -> list[EntryExecuted]:
        """List the entries of this single ledger that took effect on some branches of a fork, but not on all."""
        if self.fork is None:
            return []
        offices = {branch.representative for branch in self.fork.branches}
        entries = [entry for _, entry in self._events.select(EntryExecuted) if entry.office in offices]
        effective = {(entry.entry, entry.office): entry for entry in entries if entry.outcome in EFFECTIVE_OUTCOMES}
        return [
            entry for entry in effective.values() if any((entry.entry, office) not in effective for office in offices)
        ]


def _select_branch(records: Iterable[tuple[Micros, Event]], branch: ForkBranch) -> list[tuple[Micros, Event]]:
    return [record for record in records if getattr(record[1], "office", None) == branch.representative]


def _find_fork_after_refounding(
    held_blocks: BlockTree, events: TrustedEvents, skips: SkippedPositions
) -> LedgerFork | None:
    """Find the fork in a run with refoundings, or None. Offices that stayed on an abandoned ledger are no fork."""
    fork = held_blocks.fork
    if fork is None:
        return None

    heads = {}
    for office in events.honest_offices:
        head = held_blocks.heads.get(office, "")
        if head in held_blocks.blocks:
            heads[office] = head

    # An abandoned ledger may have a third block at this height.
    height = fork.blocks[0].height
    conflicting_hashes = {commit.block for commit in fork.blocks}
    commits = (commit for _, commit in events.select(BlockCommitted) if commit.block in conflicting_hashes)
    sides = find_sides(commits, height, events.honest_offices)
    return LedgerFork(fork.at_us, height, fork.offices, find_branches(heads, held_blocks.blocks, skips), sides)
