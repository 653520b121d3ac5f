"""Ranks a message or event by how much it has to do with the block height at which a violation happened.

No protocol is known here. A message's height is taken from the batch that it carries, from a field such as `height`,
or from the batch in the message that it answers.
"""

from collections.abc import Collection, Iterable, Sequence
from enum import IntEnum
from itertools import chain
from typing import Final

from msgspec import Struct

from ipchain.analysis.diagram.fields import DIGEST_BYTES, iter_fields
from ipchain.analysis.diagram.recording import DiagramEvent, HandledInput, SentMessage, unwrap_message
from ipchain.foundation.names import Height
from ipchain.foundation.trace import (
    BlockCommitted,
    FaultBegan,
    FaultEnded,
    LeaderChosen,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    QuorumReached,
    StoreOpened,
    VotersChanged,
)
from ipchain.foundation.trace.events import PeersAwaited
from ipchain.ledger.block import Batch
from ipchain.office.adversary.message_parts import walk
from ipchain.office.messages import RELAY_MESSAGES

_ROUND_FIELDS: Final = frozenset({"round", "view", "term", "ballot"})
_HEIGHT_FIELDS: Final = frozenset({"height", "sequence", "seq", "slot", "index", "instance"})
_DISRUPTIONS: Final = (OfficeStopped, OfficeHalted, StoreOpened, VotersChanged, PeersAwaited)
_FAULTS_WITH_ROWS: Final = frozenset({"partition", "byzantine"})
"""Other faults show only in their effects."""


class RowRank(IntEnum):
    """How important a row is. When there are too many, those with the highest number are dropped first."""

    VIOLATION = 0
    CAUSE = 1
    AT_STAKE = 2
    CONTEXT = 3
    ASIDE = 4


def find_round(send: SentMessage) -> int | None:
    """Return the round, view, term or ballot that a message names, if any."""
    fields = iter_fields(unwrap_message(send.message))
    return next((value for name, value in fields if name in _ROUND_FIELDS and type(value) is int), None)


def find_named_heights(send: SentMessage) -> set[int]:
    """Return the heights in a message's fields; failing that, those in its header, if it carries a batch."""
    body = unwrap_message(send.message)
    if heights := _collect_height_fields([body]):
        return heights
    parts = [value for _, value in iter_fields(body) if isinstance(value, Struct)]
    carries_batch = any(isinstance(part, Batch) for part in parts)
    return _collect_height_fields(parts) if carries_batch else set()


def _collect_height_fields(structs: Sequence[Struct]) -> set[int]:
    fields = chain.from_iterable(map(iter_fields, structs))
    return {value for name, value in fields if name in _HEIGHT_FIELDS and type(value) is int}


class HeightAtStake:
    """The height that a diagram is about; unless `is_exact`, all heights above it too.

    `batch_digests` are those of the batches that were committed there. `start_position` is the position in the
    recording from which entries that name no height count: the commit of the block before, or the first proposal of
    such a batch if that is earlier.
    """

    def __init__(self, entries: Sequence[SentMessage | DiagramEvent], height: Height, *, is_exact: bool) -> None:
        self._height = height
        self._is_exact = is_exact
        self._digests_by_message: dict[int, tuple[set[bytes], set[bytes]]] = {}
        events = [entry for entry in entries if isinstance(entry, DiagramEvent)]

        commits = [(event.position, event.content) for event in events if isinstance(event.content, BlockCommitted)]
        self._heights_by_batch: dict[bytes, set[Height]] = {}
        for _, block in commits:
            self._heights_by_batch.setdefault(bytes.fromhex(block.batch), set()).add(block.height)
        self.batch_digests = {batch for batch, heights in self._heights_by_batch.items() if self._includes_any(heights)}

        honest_sends = [entry for entry in entries if isinstance(entry, SentMessage) and not entry.lie]
        carriers = [send for send in honest_sends if self.find_digests(send)[0] & self.batch_digests]
        self.start_position = next((place for place, block in commits if block.height == height - 1), 0)
        if carriers:
            self.start_position = min(self.start_position, carriers[0].step.position)

        # A protocol may count its heights from 0, or anew after a refounding.
        named_heights = next(filter(None, map(find_named_heights, carriers)), {height})
        self._offset = 0 if self._includes_any(named_heights) else max(named_heights) - height

        self._faults = find_faults_with_rows(events, self.start_position)

    def may_cause(self, send: SentMessage) -> bool:
        """Return False for a message of earlier heights, and for an entry on its way to the mempool."""
        if type(send.message) in RELAY_MESSAGES:
            return False
        heights = self._find_heights(send)
        return not heights or max(heights) >= self._height

    def may_concern(self, send: SentMessage) -> bool:
        """Return False for a message that is about other heights."""
        heights = self._find_heights(send)
        return not heights or self._includes_any(heights)

    def rank_message(self, send: SentMessage, reading_steps: Sequence[HandledInput]) -> RowRank | None:
        """Rank a message, given the steps that read it in time. None means that it is omitted."""
        heights = self._find_heights(send)
        is_in_scope = self._includes_any(heights) if heights else send.position >= self.start_position
        if type(send.message) in RELAY_MESSAGES or not is_in_scope:
            return None

        batches, other_digests = self.find_digests(send)
        digests = batches | other_digests
        has_effect = any(map(self._has_effect, reading_steps))
        is_at_stake = not self.batch_digests.isdisjoint(digests)
        if send.lie is not None:
            if has_effect:
                return RowRank.CAUSE
            is_accepted = any(step.cause and not step.cause.refusal_reason for step in reading_steps)
            is_withheld = send.lie.sent_message is None
            if is_at_stake and (is_accepted or is_withheld):
                return RowRank.AT_STAKE
            return RowRank.ASIDE if digests else None

        if has_effect or is_at_stake:
            return RowRank.AT_STAKE
        follows_state_change = self._has_effect(send.step) and not send.step.committed_heights
        return RowRank.CONTEXT if digests or follows_state_change else None

    def rank_event(self, event: DiagramEvent) -> RowRank | None:
        """Rank an event. None means that it is omitted."""
        if isinstance(event.content, BlockCommitted | QuorumReached) and self._includes(event.content.height):
            return RowRank.AT_STAKE if isinstance(event.content, BlockCommitted) else RowRank.CONTEXT
        return rank_background_event(event, self._faults, self.start_position)

    def find_digests(self, send: SentMessage) -> tuple[set[bytes], set[bytes]]:
        """Return the digests of the batches that a message carries, and the other digests in it."""
        key = id(send.message)
        if key not in self._digests_by_message:
            parts = () if type(send.message) in RELAY_MESSAGES else [part for _, part in walk(send.message)]
            batches: set[bytes] = {part.digest for part in parts if isinstance(part, Batch)}
            other_digests = {part for part in parts if isinstance(part, bytes) and len(part) == DIGEST_BYTES}
            self._digests_by_message[key] = batches, other_digests
        return self._digests_by_message[key]

    def _includes(self, height: Height) -> bool:
        return height == self._height or (height > self._height and not self._is_exact)

    def _includes_any(self, heights: Iterable[Height]) -> bool:
        return any(map(self._includes, heights))

    def _has_effect(self, step: HandledInput) -> bool:
        return self._includes_any(step.committed_heights) if step.committed_heights else step.has_changed

    def _find_heights(self, send: SentMessage) -> set[Height]:
        """Return the heights that a message is about. A bare response has those of the proposal that it answers."""
        heights = self._find_own_heights(send)
        cause = send.step.cause
        if heights or cause is None:
            return heights
        answers_proposal = not self.find_digests(send)[0] and self.find_digests(cause.send)[0]
        return self._find_own_heights(cause.send) if answers_proposal else heights

    def _find_own_heights(self, send: SentMessage) -> set[Height]:
        if named_heights := find_named_heights(send):
            return {height - self._offset for height in named_heights}
        batches = self.find_digests(send)[0]
        are_all_committed = batches <= self._heights_by_batch.keys()
        if are_all_committed:
            return {height for batch in batches for height in self._heights_by_batch[batch]}
        return {self._height} if batches & self.batch_digests else set()


def rank_background_event(event: DiagramEvent, faults: Collection[str], since: int) -> RowRank | None:
    """Rank the start or end of these faults, or a change in an office's state from the position `since` on.

    None means that the event is omitted.
    """
    match event.content:
        case FaultBegan() | FaultEnded() if event.content.fault in faults:
            return RowRank.CONTEXT
        case _ if event.position < since:
            return None
        case OfficeStarted() if event.content.again:
            return RowRank.AT_STAKE
        case LeaderChosen() | OfficePaused() | OfficeResumed():
            return RowRank.CONTEXT
        case _:
            return RowRank.AT_STAKE if isinstance(event.content, _DISRUPTIONS) else None


def find_faults_with_rows(events: Sequence[DiagramEvent], since: int) -> set[str]:
    """Return the partitions and Byzantine faults that had not ended before the position `since`."""
    begun, ended = set(), set()
    for event in events:
        if isinstance(event.content, FaultBegan) and event.content.kind in _FAULTS_WITH_ROWS:
            begun.add(event.content.fault)
        elif isinstance(event.content, FaultEnded) and event.position < since:
            ended.add(event.content.fault)
    return begun - ended
