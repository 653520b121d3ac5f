"""Decides which messages and events a violation depends on.

1. They are in its causal past: a chain of messages that were read leads from their office to it.
2. They are about the height at stake. A message says its height by the batch that it carries, by a field such as
   `height`, or by the batch that it answers. One that says none counts from the block before.
3. They matter: they carry a digest, or their sender or a reader voted, wrote a record or decided. That leaves out
   heartbeats and the like, without knowing them.
4. They are not of an earlier round that left no value behind.

The direct causes of the violation stay, whatever they are about, and so do the votes that were counted with them.
A repetition stays only for a new reader.
Of several forgeries of one proposal, those stay that somebody acted on.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from enum import IntEnum
from itertools import chain
from typing import Final

from msgspec import Struct

from ipchain.adversary.forger import batch_of
from ipchain.adversary.message_parts import walk
from ipchain.diagram.fields import DIGEST_BYTES, NIL, fields_of
from ipchain.diagram.recording import Copy, DiagramEvent, Send, Step, body_of
from ipchain.encoding import encode
from ipchain.ledger.block import Batch
from ipchain.names import Height, OfficeId
from ipchain.office.messages import Relay
from ipchain.trace import (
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
    VoteCast,
    VotersChanged,
)
from ipchain.trace.events import CopyAsked, CopyConfirmed, PeersAwaited

_ROUND_NAMES: Final = frozenset({"round", "view", "term", "ballot"})
_HEIGHT_NAMES: Final = frozenset({"height", "sequence", "seq", "slot", "index", "instance"})
_LONGEST_CHAIN: Final = 8
_TROUBLES: Final = (OfficeStopped, OfficeHalted, StoreOpened, VotersChanged, PeersAwaited)
_TELLING_FAULTS: Final = frozenset({"partition", "byzantine"})
"""Other faults show only in their effects."""


class Rank(IntEnum):
    """What goes first when there are too many rows: the highest."""

    VIOLATION = 0
    CAUSE = 1
    AT_STAKE = 2
    CONTEXT = 3
    ASIDE = 4


@dataclass(slots=True, eq=False)
class Chosen:
    """An entry of the recording that is shown; of a message, these copies."""

    entry: Send | DiagramEvent
    rank: Rank
    copies: list[Copy]


@dataclass(frozen=True, slots=True)
class Selection:
    """`last` has, for each office, the place up to which the violation can depend on it."""

    chosen: list[Chosen]
    last: dict[OfficeId | None, int]
    height: Height | None
    waiting: tuple[OfficeId, ...] = ()
    """In a standstill, the offices that lack the block at `height`."""


def leading_to(entries: Sequence[Send | DiagramEvent], violation: Sequence[DiagramEvent]) -> Selection:
    """What these events depend on. If they are one office's, what that office sent and read goes first."""
    reads = [fact.what for fact in violation if isinstance(fact.what, CopyConfirmed)]
    violation = [*_first_missed(entries, reads), *violation]
    asked = {(read.office, read.reference) for read in reads}
    last = _causal_past(entries, violation)
    causes = {copy for fact in violation for copy in _direct_causes(fact.step)}
    # What a step sends after the event shows the event: a vote, or a message against the rules.
    steps = {fact.step for fact in violation if not isinstance(fact.what, BlockCommitted | OfficeStarted)}
    results = [one for one in entries if isinstance(one, Send) and one.step in steps]
    cause = violation[-1].step.cause
    named = (max(_named(send), default=0) for send in (*([cause.send] if cause else ()), *results))
    height = next(filter(None, chain(map(_height_of_event, reversed(violation)), named)), None)

    def choose(stake: "_Stake") -> list[Chosen]:
        chosen = []
        counted = {send for fact in violation for send in _counted(entries, fact, stake)}
        for entry in entries:
            rank: Rank | None = None
            if entry in violation:
                rank = Rank.VIOLATION
            elif isinstance(entry, Send) and entry.step in steps:
                rank = None if isinstance(entry.message, Relay) else Rank.CAUSE
            elif entry.place > (last.get(entry.office, 0) if entry.office else violation[-1].place):
                continue
            elif isinstance(entry, DiagramEvent):
                is_asked = isinstance(entry.what, CopyAsked) and (entry.office, entry.what.reference) in asked
                rank = Rank.CAUSE if is_asked else stake.rank_of_fact(entry)
            elif entry in counted or (not causes.isdisjoint(entry.copies) and stake.may_cause(entry)):
                rank = Rank.CAUSE
            else:
                rank = stake.rank_of_send(
                    entry, [copy.read for copy in entry.copies if copy.read and _is_past(copy, last)]
                )
            if rank is not None:
                chosen.append(Chosen(entry, rank, list(entry.copies) if isinstance(entry, Send) else []))
        return _without_idle_rounds(chosen, violation, stake)

    # Without a height, all from the office's next block on is at stake; or from its last, if nothing came after it.
    reached = _reached(entries, violation[0].office, violation[0].place)
    chosen = choose(_Stake(entries, height or reached + 1, is_exact=bool(height)))
    if reached and not height and not any(one.copies for one in chosen):
        chosen = choose(_Stake(entries, reached, is_exact=False))
    if len(offices := {fact.office for fact in violation}) == 1:
        _focus(chosen, offices)
    return Selection(_without_repeats(_without_vain_lies(chosen), last), last, height)


def standing_still(entries: Sequence[Send | DiagramEvent], offices: Sequence[OfficeId]) -> Selection:
    """A standstill has no cause to follow: all that concerns the next block of the shortest ledger of these offices.

    Of the other messages of the offices that wait for it, the last of each kind is kept.
    """
    end = entries[-1].place
    reached = {office: _reached(entries, office, end) for office in offices}
    height = min(reached.values()) + 1
    waiting = tuple(office for office in offices if reached[office] < height)
    stake = _Stake(entries, height, is_exact=True)
    last: dict[OfficeId | None, int] = dict.fromkeys((entry.office for entry in entries), end)
    chosen, latest = [], {}
    lives = (PeersAwaited, OfficeStarted, OfficeStopped)
    states = {one.office: one for one in entries if isinstance(one, DiagramEvent) and isinstance(one.what, lives)}
    for entry in entries:
        if isinstance(entry, DiagramEvent):
            if isinstance(entry.what, PeersAwaited) and states[entry.office] is entry:
                chosen.append(Chosen(entry, Rank.CAUSE, []))
            elif (rank := stake.rank_of_fact(entry)) is not None:
                chosen.append(Chosen(entry, rank, []))
        elif (rank := stake.rank_of_send(entry, [copy.read for copy in entry.copies if copy.read])) is not None:
            chosen.append(Chosen(entry, rank, list(entry.copies)))
        elif entry.place >= stake.since and any(one in waiting for one in _ends(entry)) and _says_much(entry):
            latest[type(entry.message), _ends(entry)] = Chosen(entry, Rank.AT_STAKE, list(entry.copies))
    chosen = sorted((*chosen, *latest.values()), key=lambda one: one.entry.place)
    _focus(chosen, waiting)
    return Selection(_without_repeats(_without_vain_lies(chosen), last), last, height, waiting)


def whole_story(entries: Sequence[Send | DiagramEvent], *, is_broken: bool) -> Selection:
    """Every step of a story that is as short as can be. If it `is_broken`, its last step is the violation."""
    end = entries[-1].place
    facts = [one for one in entries if isinstance(one, DiagramEvent) and one.step is entries[-1].step]
    breaking = facts[-1] if facts and is_broken else None
    chosen = [
        Chosen(entry, Rank.VIOLATION if entry is breaking else Rank.CAUSE, [])
        if isinstance(entry, DiagramEvent)
        else Chosen(entry, Rank.CAUSE, list(entry.copies))
        for entry in entries
        if isinstance(entry, DiagramEvent)
        or entry.step is entries[-1].step
        or entry.step.has_changed
        or any(copy.read or copy.is_lost for copy in entry.copies)
    ]
    return Selection(chosen, dict.fromkeys((entry.office for entry in entries), end), None)


def _first_missed(entries: Sequence[Send | DiagramEvent], reads: Sequence[CopyConfirmed]) -> list[DiagramEvent]:
    """The first commit of a block that a stale read lacks. No message leads from it to the read."""
    commits = (
        (one, one.what) for one in entries if isinstance(one, DiagramEvent) and isinstance(one.what, BlockCommitted)
    )
    return [fact for fact, block in commits if any(block.height > read.height for read in reads)][:1]


def _round(send: Send) -> int | None:
    fields = fields_of(body_of(send.message))
    return next((one for name, one in fields if name in _ROUND_NAMES and type(one) is int), None)


def _counted(entries: Sequence[Send | DiagramEvent], fact: DiagramEvent, stake: "_Stake") -> Collection[Send]:
    """The votes that the office held at this event, from the round of the message that it had just read.

    A vote has no batch, and has a digest or is of that message's kind. Of those without a digest, the last counts.
    """
    cause = fact.step.cause
    if cause is None or (least := _round(cause.send)) is None:
        return ()
    votes: dict[object, Send] = {}
    for send in entries:
        if not isinstance(send, Send) or (number := _round(send)) is None or number < least:
            continue
        if not any(_is_past(copy, {fact.office: fact.place}) and not copy.refusal for copy in send.copies):
            continue
        batches, digests = stake.carried(send)
        if not batches and stake.may_concern(send) and (digests or type(send.message) is type(cause.send.message)):
            key = (send.office, type(send.message), number, frozenset(digests))
            votes[key] = votes.get(key, send) if digests else send
    return votes.values()


def _without_idle_rounds(chosen: list[Chosen], violation: Sequence[DiagramEvent], stake: "_Stake") -> list[Chosen]:
    """Drop the rounds before those of the violation, unless one had a value that may bind its offices.

    That is a value that was decided, or that one of them sent, or a batch that it stored. A message also stays if they
    read it after they had left its round.
    """
    own = [_round(fact.step.cause.send) if fact.step.cause else None for fact in violation]
    first, offices = min(number or 0 for number in own), {fact.office for fact in violation}
    sends = [(one, one.entry, _round(one.entry)) for one in chosen if isinstance(one.entry, Send)]
    left = next((send.place for _, send, number in sends if send.office in offices and number == first), None)
    earlier = [(one, send, number) for one, send, number in sends if number is not None and number < first]

    def readings(send: Send) -> list[Step]:
        return [copy.read for copy in send.copies if copy.read and copy.receiver in offices and not copy.refusal]

    def binds(send: Send) -> bool:
        batches, digests = stake.carried(send)
        is_theirs = send.office in offices or (bool(batches) and any(step.has_changed for step in readings(send)))
        return not stake.batches.isdisjoint(batches | digests) or (is_theirs and bool((batches | digests) - {NIL}))

    binding = {number for _, send, number in earlier if binds(send)}
    idle = {
        one
        for one, send, number in earlier
        if one.rank > Rank.CAUSE and number not in binding
        if left is None or all(step.place < left for step in readings(send))
    }
    # The leaders of those rounds go with them.
    shown = min((send.step.place for one, send, _ in sends if one not in idle), default=0) if idle else 0
    leaders = (
        one for one in chosen if isinstance(one.entry, DiagramEvent) and isinstance(one.entry.what, LeaderChosen)
    )
    idle.update(one for one in leaders if one.rank > Rank.CAUSE and one.entry.place < shown)
    return [one for one in chosen if one not in idle]


def _focus(chosen: Sequence[Chosen], offices: Collection[OfficeId | None]) -> None:
    """What these offices took no part in becomes an aside, unless it is a direct cause."""
    for one in chosen:
        ends = _ends(one.entry) if isinstance(one.entry, Send) else (one.entry.office,)
        if one.rank > Rank.CAUSE and not any(office is None or office in offices for office in ends):
            one.rank = Rank.ASIDE


def _is_past(copy: Copy, last: Mapping[OfficeId | None, int]) -> bool:
    return copy.read is not None and copy.read.place <= last.get(copy.receiver, 0)


def _named(send: Send) -> set[int]:
    """The heights in a message's fields; also those in its header, if it carries a batch."""
    body = body_of(send.message)
    parts = [one for _, one in fields_of(body) if isinstance(one, Struct)]
    for structs in ([body], parts if any(isinstance(one, Batch) for one in parts) else []):
        named = {one for part in structs for name, one in fields_of(part) if name in _HEIGHT_NAMES and type(one) is int}
        if named:
            return named
    return set()


def _says_much(send: Send) -> bool:
    """False for entries on their way to the mempools, unless none of their copies was read."""
    return not isinstance(send.message, Relay) or not any(copy.read for copy in send.copies)


def _ends(send: Send) -> tuple[OfficeId, ...]:
    return send.office, *(copy.receiver for copy in send.copies)


def _height_of_event(fact: DiagramEvent) -> Height | None:
    if isinstance(fact.what, CopyConfirmed):
        return fact.what.height + 1
    return fact.what.sequence if isinstance(fact.what, VoteCast) else getattr(fact.what, "height", None)


def _reached(entries: Sequence[Send | DiagramEvent], office: OfficeId | None, place: int) -> Height:
    """The height of the office's ledger at this place."""
    for entry in reversed(entries):
        is_its = isinstance(entry, DiagramEvent) and entry.office == office and entry.place <= place
        if is_its and isinstance(what := getattr(entry, "what", None), BlockCommitted | OfficeStarted):
            return what.height
    return 0


def _causal_past(
    entries: Sequence[Send | DiagramEvent], violation: Sequence[DiagramEvent]
) -> dict[OfficeId | None, int]:
    last = {fact.office: fact.place for fact in violation}
    for entry in reversed(entries):
        if isinstance(entry, Send) and any(_is_past(copy, last) for copy in entry.copies):
            last[entry.office] = max(entry.place, last.get(entry.office, 0))
    return last


def _direct_causes(step: Step) -> Iterator[Copy]:
    """The message that this step read, the one that made its sender send it, and so on."""
    for _ in range(_LONGEST_CHAIN):
        if step.cause is None:
            return
        yield step.cause
        step = step.cause.send.step


def _without_vain_lies(chosen: Sequence[Chosen]) -> list[Chosen]:
    """Of the false messages with a batch that one step sends, keep those that had an effect; else the first."""
    tries: dict[tuple[Step, type], dict[Chosen, bytes]] = {}
    for one in chosen:
        send = one.entry
        if isinstance(send, Send) and send.lie and send.lie.told and batch_of(send.message):
            tries.setdefault((send.step, type(send.message)), {})[one] = encode(send.message)
    vain: set[Chosen] = set()
    for lies in tries.values():
        kept = [told for one, told in lies.items() if one.rank <= Rank.CAUSE] or [*lies.values()][:1]
        vain.update(one for one, told in lies.items() if told not in kept)
    return [one for one in chosen if one not in vain]


def _without_repeats(chosen: Sequence[Chosen], last: dict[OfficeId | None, int]) -> list[Chosen]:
    """Equal messages of one step become one. A later one stays for those who read it first, or first since a start."""
    kept: list[Chosen] = []
    first: dict[tuple[OfficeId, type, bytes], Chosen] = {}
    known: dict[OfficeId | None, dict[tuple[OfficeId, type, bytes], bool]] = {}
    for one in chosen:
        entry = one.entry
        if isinstance(entry, DiagramEvent):
            if isinstance(entry.what, OfficeStopped):
                known.pop(entry.office, None)
            kept.append(one)
            continue
        key, copies = (entry.office, type(entry.message), encode(entry.message)), []
        for copy in sorted(one.copies, key=lambda copy: copy.read is None):
            is_read = _is_past(copy, last)
            had = known.setdefault(copy.receiver, {}).get(key)
            if had is None or (is_read and not had) or (is_read and copy.read and copy.read.committed):
                known[copy.receiver][key] = is_read
                copies.append(copy)
        before = first.get(key)
        if before is not None and before.entry.step is entry.step and _how(before.entry) == _how(entry):
            before.copies += copies
            before.rank = min(before.rank, one.rank)
        elif copies:
            one.copies = copies
            kept.append(one)
            first[key] = one
    return kept


def _how(entry: Send | DiagramEvent) -> tuple[str, bool] | None:
    return (entry.lie.how, entry.lie.told is None) if isinstance(entry, Send) and entry.lie else None


class _Stake:
    """The height at stake; if not `is_exact`, also all above it. `since` is the place from which anything counts."""

    def __init__(self, entries: Sequence[Send | DiagramEvent], height: Height, *, is_exact: bool) -> None:
        self._height, self._is_exact = height, is_exact
        self._decided: dict[bytes, set[Height]] = {}
        self._contents: dict[int, tuple[set[bytes], set[bytes]]] = {}
        blocks = [
            (one.place, one.what)
            for one in entries
            if isinstance(one, DiagramEvent) and isinstance(one.what, BlockCommitted)
        ]
        for _, block in blocks:
            self._decided.setdefault(bytes.fromhex(block.batch), set()).add(block.height)
        self.batches = {batch for batch, heights in self._decided.items() if any(map(self._has, heights))}
        self.since = next((place for place, block in blocks if block.height == height - 1), 0)
        carriers = [
            one for one in entries if isinstance(one, Send) and not one.lie and self.carried(one)[0] & self.batches
        ]
        self.since = min([self.since, *(one.step.place for one in carriers[:1])])
        # A protocol may count its heights from 0, or anew after a refounding.
        named = next(filter(None, map(_named, carriers)), {height})
        self._offset = 0 if any(map(self._has, named)) else max(named) - height
        facts = [one for one in entries if isinstance(one, DiagramEvent)]
        self._faults = {
            one.what.fault for one in facts if isinstance(one.what, FaultBegan) and one.what.kind in _TELLING_FAULTS
        } - {one.what.fault for one in facts if isinstance(one.what, FaultEnded) and one.place < self.since}

    def may_cause(self, send: Send) -> bool:
        """False for a message of earlier heights, and for an entry on its way to the mempool."""
        heights = self._heights(send)
        return not isinstance(send.message, Relay) and (not heights or max(heights) >= self._height)

    def may_concern(self, send: Send) -> bool:
        """False for a message that says that it is about other heights."""
        heights = self._heights(send)
        return not heights or any(map(self._has, heights))

    def rank_of_send(self, send: Send, read: Sequence[Step]) -> Rank | None:
        """None if it is left out. `read` are the steps that read it in time."""
        heights = self._heights(send)
        if isinstance(send.message, Relay) or not (
            any(map(self._has, heights)) if heights else send.place >= self.since
        ):
            return None
        batches, digests = self.carried(send)
        has_effect = any(map(self._matters, read))
        is_at_stake = not self.batches.isdisjoint(batches | digests)
        if send.lie is not None:
            if has_effect:
                return Rank.CAUSE
            is_felt = send.lie.told is None or any(step.cause and not step.cause.refusal for step in read)
            return Rank.AT_STAKE if is_at_stake and is_felt else Rank.ASIDE if batches or digests else None
        if has_effect or is_at_stake:
            return Rank.AT_STAKE
        return Rank.CONTEXT if batches or digests or (self._matters(send.step) and not send.step.committed) else None

    def rank_of_fact(self, fact: DiagramEvent) -> Rank | None:
        """None if it is left out."""
        match fact.what:
            case BlockCommitted() | QuorumReached() if self._has(fact.what.height):
                return Rank.AT_STAKE if isinstance(fact.what, BlockCommitted) else Rank.CONTEXT
            case FaultBegan() | FaultEnded() if fact.what.fault in self._faults:
                return Rank.CONTEXT
            case _ if fact.place < self.since:
                return None
            case OfficeStarted() if fact.what.again:
                return Rank.AT_STAKE
            case LeaderChosen() | OfficePaused() | OfficeResumed():
                return Rank.CONTEXT
            case _:
                return Rank.AT_STAKE if isinstance(fact.what, _TROUBLES) else None

    def _has(self, height: Height) -> bool:
        return height == self._height or (height > self._height and not self._is_exact)

    def _matters(self, step: Step) -> bool:
        return any(map(self._has, step.committed)) if step.committed else step.has_changed

    def _heights(self, send: Send) -> set[Height]:
        """The heights that a message is about; none if it does not say."""
        heights = self._own_heights(send)
        cause = send.step.cause
        if not heights and cause is not None and not self.carried(send)[0] and self.carried(cause.send)[0]:
            return self._own_heights(cause.send)
        return heights

    def _own_heights(self, send: Send) -> set[Height]:
        named = {number - self._offset for number in _named(send)}
        batches = self.carried(send)[0]
        if named or not batches <= self._decided.keys():
            return named | ({self._height} if batches & self.batches and not named else set())
        return {height for batch in batches for height in self._decided[batch]}

    def carried(self, send: Send) -> tuple[set[bytes], set[bytes]]:
        """The digests of the batches in a message, and its other digests."""
        if id(send.message) not in self._contents:
            parts = () if isinstance(send.message, Relay) else [one for _, one in walk(send.message)]
            self._contents[id(send.message)] = (
                {one.digest for one in parts if isinstance(one, Batch)},
                {one for one in parts if isinstance(one, bytes) and len(one) == DIGEST_BYTES},
            )
        return self._contents[id(send.message)]
