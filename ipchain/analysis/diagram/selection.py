"""Selects the messages and events that a violation depends on.

1. They are in its causal past: a chain of delivered messages leads from their office to the violation.
2. They are about the height at stake (see `relevance`).
3. They have an effect: they carry a digest, or their sender or a receiver voted, wrote a record or committed. This
   omits heartbeats and the like, without knowing any protocol.
4. They do not belong to an earlier round that left no value behind.

The direct causes of the violation are always selected, and so are the votes that were counted with them. A repeated
message is kept only for a new receiver. Of several forgeries of one proposal, only those with an effect are kept.
"""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Final

from ipchain.analysis.diagram.fields import NIL
from ipchain.analysis.diagram.model import diagram_sentence
from ipchain.analysis.diagram.recording import DiagramEvent, HandledInput, MessageDelivery, SentMessage, unwrap_message
from ipchain.analysis.diagram.relevance import (
    HeightAtStake,
    RowRank,
    find_faults_with_rows,
    find_named_heights,
    find_round,
    rank_background_event,
)
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    LeaderChosen,
    OfficeStarted,
    OfficeStopped,
    SteppedDown,
    VoteCast,
)
from ipchain.foundation.trace.events import CopyAsked, CopyConfirmed, PeersAwaited
from ipchain.office.adversary.forger import find_claimed_batch
from ipchain.office.messages import RELAY_MESSAGES

_MAX_CHAIN_OF_CAUSES: Final = 8

Entries = Sequence[SentMessage | DiagramEvent]
CausalPast = dict[OfficeId | None, int]
"""For each office, the last position in the recording on which the violation can depend."""

_MessageKey = tuple[OfficeId, bool, type, bytes]


@dataclass(slots=True, eq=False)
class SelectedEntry:
    """An entry of the recording that gets a row. For a message, `deliveries` are those to draw."""

    entry: SentMessage | DiagramEvent
    rank: RowRank
    deliveries: list[MessageDelivery]


@dataclass(frozen=True, slots=True)
class LeaderWait:
    """The period in which a check waited for a leader: until one was in place or, if none came, until it gave up.

    `deadline_us` is None if the check has no time limit.
    """

    start_us: Micros
    end_us: Micros
    deadline_us: Micros | None


@dataclass(frozen=True, slots=True)
class DiagramSelection:
    """The selected entries, the violation's causal past, and the height at stake if it is known."""

    selected_entries: list[SelectedEntry]
    causal_past: CausalPast
    height: Height | None
    lagging_offices: tuple[OfficeId, ...] = ()
    """In a standstill, the offices that lack the block at `height`."""
    leader_wait: LeaderWait | None = None
    """The period that is shown, if the check waited for a leader."""


def select_causes(entries: Entries, violation: Sequence[DiagramEvent]) -> DiagramSelection:
    """Select what the events of a violation depend on. If all are one office's, its own messages rank first."""
    stale_reads = [event.content for event in violation if isinstance(event.content, CopyConfirmed)]
    violation = [*_find_first_missed_commit(entries, stale_reads), *violation]
    read_requests = {(read.office, read.reference) for read in stale_reads}
    past = _find_causal_past(entries, violation)
    direct_causes = {copy for event in violation for copy in _follow_direct_causes(event.step)}
    # What a step sends after the event is evidence of it: a vote, or a message against the rules.
    violating_steps = {
        event.step for event in violation if not isinstance(event.content, BlockCommitted | OfficeStarted)
    }
    height = _find_height_of_violation(entries, violation, violating_steps)

    def rank_entry(
        entry: SentMessage | DiagramEvent, stake: HeightAtStake, counted_votes: Collection[SentMessage]
    ) -> RowRank | None:
        if entry in violation:
            return RowRank.VIOLATION
        if isinstance(entry, SentMessage) and entry.step in violating_steps:
            return None if type(entry.message) in RELAY_MESSAGES else RowRank.CAUSE

        end_of_past = past.get(entry.office, 0) if entry.office else violation[-1].position
        if entry.position > end_of_past:
            return None
        if isinstance(entry, DiagramEvent):
            is_request = (
                isinstance(entry.content, CopyAsked) and (entry.office, entry.content.reference) in read_requests
            )
            return RowRank.CAUSE if is_request else stake.rank_event(entry)

        is_direct_cause = not direct_causes.isdisjoint(entry.deliveries) and stake.may_cause(entry)
        if is_direct_cause or entry in counted_votes:
            return RowRank.CAUSE
        reading_steps = [copy.handled_in for copy in entry.deliveries if copy.handled_in and _is_read_in(copy, past)]
        return stake.rank_message(entry, reading_steps)

    def select_for(stake: HeightAtStake) -> list[SelectedEntry]:
        counted_votes = {send for event in violation for send in _find_counted_votes(entries, event, stake)}
        selected = []
        for entry in entries:
            rank = rank_entry(entry, stake, counted_votes)
            if rank is not None:
                selected.append(_choose(entry, rank))
        return _drop_idle_rounds(selected, violation, stake)

    # Without a height, all from the office's next block on is at stake; or from its last, if nothing came after it.
    ledger_height = _find_ledger_height(entries, violation[0].office, violation[0].position)
    selected = select_for(HeightAtStake(entries, height or ledger_height + 1, is_exact=bool(height)))
    has_messages = any(chosen.deliveries for chosen in selected)
    if ledger_height and not height and not has_messages:
        selected = select_for(HeightAtStake(entries, ledger_height, is_exact=False))

    offices = {event.office for event in violation}
    if len(offices) == 1:
        _focus_on(selected, offices)
    return DiagramSelection(_drop_repeats(_drop_ineffective_forgeries(selected), past), past, height)


def select_standstill(entries: Entries, offices: Sequence[OfficeId]) -> DiagramSelection:
    """Select what explains a stall: all that concerns the next block of the shortest ledger of these offices.

    A standstill has no cause to follow. Of the waiting offices' other messages, the last of each kind is kept.
    """
    end = entries[-1].position
    ledger_heights = {office: _find_ledger_height(entries, office, end) for office in offices}
    height = min(ledger_heights.values()) + 1
    waiting = tuple(office for office in offices if ledger_heights[office] < height)
    stake = HeightAtStake(entries, height, is_exact=True)
    last_state_event = {
        entry.office: entry
        for entry in entries
        if isinstance(entry, DiagramEvent) and isinstance(entry.content, PeersAwaited | OfficeStarted | OfficeStopped)
    }

    selected = []
    last_of_kind = {}
    for entry in entries:
        if isinstance(entry, DiagramEvent):
            still_awaits_peers = isinstance(entry.content, PeersAwaited) and last_state_event[entry.office] is entry
            rank = RowRank.CAUSE if still_awaits_peers else stake.rank_event(entry)
        else:
            rank = stake.rank_message(entry, [copy.handled_in for copy in entry.deliveries if copy.handled_in])

        if rank is not None:
            selected.append(_choose(entry, rank))
        elif (
            isinstance(entry, SentMessage)
            and entry.position >= stake.start_position
            and _may_explain_waiting(entry, waiting)
        ):
            last_of_kind[type(entry.message), _list_participants(entry)] = _choose(entry, RowRank.AT_STAKE)

    selected = sorted((*selected, *last_of_kind.values()), key=lambda chosen: chosen.entry.position)
    _focus_on(selected, waiting)
    past = _include_everything(entries)
    return DiagramSelection(_drop_repeats(_drop_ineffective_forgeries(selected), past), past, height, waiting)


def select_election(entries: Entries, wait: LeaderWait) -> DiagramSelection:
    """Select what explains a wait for a leader, from entries that end with it.

    These are the messages that directly caused an election, and of the others the first of each kind in each round.
    """
    period = [entry for entry in entries if entry.at_us >= wait.start_us]
    start_position = period[0].position if period else entries[-1].position + 1
    events = [entry for entry in entries if isinstance(entry, DiagramEvent)]
    faults = find_faults_with_rows(events, start_position)

    selected = []
    direct_causes: set[MessageDelivery] = set()
    for event in events:
        if event.position >= start_position and isinstance(event.content, LeaderChosen | SteppedDown):
            selected.append(_choose(event, RowRank.AT_STAKE))
            direct_causes.update(_follow_direct_causes(event.step))
        elif (rank := rank_background_event(event, faults, start_position)) is not None:
            selected.append(_choose(event, rank))

    seen_kinds = set()
    for send in period:
        if not isinstance(send, SentMessage) or type(send.message) in RELAY_MESSAGES:
            continue
        losses = tuple(copy.is_lost for copy in send.deliveries)
        kind = (type(unwrap_message(send.message)), find_round(send), _list_participants(send), losses)
        if kind not in seen_kinds or not direct_causes.isdisjoint(send.deliveries):
            selected.append(_choose(send, RowRank.AT_STAKE))
        seen_kinds.add(kind)

    if wait.deadline_us is not None:
        selected.append(_choose(_build_deadline_event(entries, wait.deadline_us), RowRank.VIOLATION))
    selected.sort(key=lambda chosen: chosen.entry.position)
    past = _include_everything(entries)
    return DiagramSelection(_drop_repeats(selected, past), past, None, leader_wait=wait)


def _build_deadline_event(entries: Entries, deadline_us: Micros) -> DiagramEvent:
    """Build an event for a check's deadline, which the trace lacks. It follows all that happened until then."""
    sends = [entry for entry in entries if isinstance(entry, SentMessage)]
    reads = [copy.handled_in for send in sends for copy in send.deliveries if copy.handled_in]
    history: list[SentMessage | DiagramEvent | HandledInput] = [*entries, *reads]
    position = max((item.position for item in history if item.at_us <= deadline_us), default=0)
    text = diagram_sentence("leader-deadline")
    return DiagramEvent(position, deadline_us, None, text, HandledInput(position, deadline_us))


def select_all_steps(entries: Entries, *, is_broken: bool) -> DiagramSelection:
    """Select every step of a minimal counterexample. If it `is_broken`, its last step is the violation."""
    last_step = entries[-1].step
    last_events = [entry for entry in entries if isinstance(entry, DiagramEvent) and entry.step is last_step]
    violating_event = last_events[-1] if last_events and is_broken else None

    selected = []
    for entry in entries:
        if isinstance(entry, SentMessage):
            has_arrived_or_is_lost = any(copy.handled_in or copy.is_lost for copy in entry.deliveries)
            if not (has_arrived_or_is_lost or entry.step is last_step or entry.step.has_changed):
                continue
        selected.append(_choose(entry, RowRank.VIOLATION if entry is violating_event else RowRank.CAUSE))
    return DiagramSelection(selected, _include_everything(entries), None)


def _choose(entry: SentMessage | DiagramEvent, rank: RowRank) -> SelectedEntry:
    return SelectedEntry(entry, rank, list(entry.deliveries) if isinstance(entry, SentMessage) else [])


def _include_everything(entries: Entries) -> CausalPast:
    return dict.fromkeys((entry.office for entry in entries), entries[-1].position)


def _find_first_missed_commit(entries: Entries, stale_reads: Sequence[CopyConfirmed]) -> list[DiagramEvent]:
    """Return the first commit of a block that a stale read lacks. No message leads from it to the read."""
    for entry in entries:
        if not isinstance(entry, DiagramEvent) or not isinstance(entry.content, BlockCommitted):
            continue
        if any(entry.content.height > read.height for read in stale_reads):
            return [entry]
    return []


def _find_height_of_violation(
    entries: Entries, violation: Sequence[DiagramEvent], violating_steps: Collection[HandledInput]
) -> Height | None:
    """Return the height that the events name; failing that, the message just read, or one that was then sent."""
    for event in reversed(violation):
        if height := _get_height_of_event(event):
            return height

    sends = [entry for entry in entries if isinstance(entry, SentMessage) and entry.step in violating_steps]
    if cause := violation[-1].step.cause:
        sends.insert(0, cause.send)
    for send in sends:
        if height := max(find_named_heights(send), default=0):
            return height
    return None


def _get_height_of_event(event: DiagramEvent) -> Height | None:
    if isinstance(event.content, CopyConfirmed):
        return event.content.height + 1
    return event.content.sequence if isinstance(event.content, VoteCast) else getattr(event.content, "height", None)


def _find_counted_votes(entries: Entries, event: DiagramEvent, stake: HeightAtStake) -> Collection[SentMessage]:
    """Return the votes that the office held at this event, from the round of the message that it had just read.

    A vote is a message without a batch that has a digest, or is of the same kind as the one just read. Of equal votes
    with a digest the first counts, and of those without one the last.
    """
    cause = event.step.cause
    first_round = find_round(cause.send) if cause else None
    if cause is None or first_round is None:
        return ()

    votes: dict[object, SentMessage] = {}
    for send in (entry for entry in entries if isinstance(entry, SentMessage)):
        round_number = find_round(send)
        if round_number is None or round_number < first_round:
            continue
        if not any(
            _is_read_in(copy, {event.office: event.position}) and not copy.refusal_reason for copy in send.deliveries
        ):
            continue
        batches, digests = stake.find_digests(send)
        is_vote = not batches and (digests or type(send.message) is type(cause.send.message))
        if is_vote and stake.may_concern(send):
            key = (send.office, type(send.message), round_number, frozenset(digests))
            votes[key] = votes.get(key, send) if digests else send
    return votes.values()


def _drop_idle_rounds(
    selected: list[SelectedEntry], violation: Sequence[DiagramEvent], stake: HeightAtStake
) -> list[SelectedEntry]:
    """Drop the rounds before those of the violation, unless one had a value that may bind the violating offices.

    Such a value was committed, or one of these offices sent it or stored its batch. A message also stays if they read
    it after they had left its round.
    """
    offices = {event.office for event in violation}
    first_round = min(_find_round_of_event(event) for event in violation)
    messages = [(chosen, chosen.entry) for chosen in selected if isinstance(chosen.entry, SentMessage)]
    round_entered_at = next(
        (send.position for _, send in messages if send.office in offices and find_round(send) == first_round), None
    )

    def list_reading_steps(send: SentMessage) -> list[HandledInput]:
        return [
            copy.handled_in
            for copy in send.deliveries
            if copy.handled_in and copy.receiver in offices and not copy.refusal_reason
        ]

    def may_bind(send: SentMessage) -> bool:
        batches, other_digests = stake.find_digests(send)
        digests = batches | other_digests
        if not stake.batch_digests.isdisjoint(digests):
            return True
        is_stored = bool(batches) and any(step.has_changed for step in list_reading_steps(send))
        return (send.office in offices or is_stored) and bool(digests - {NIL})

    def is_read_after_its_round(send: SentMessage) -> bool:
        if round_entered_at is None:
            return False
        return any(step.position >= round_entered_at for step in list_reading_steps(send))

    earlier_rounds: dict[int, list[tuple[SelectedEntry, SentMessage]]] = {}
    for chosen, send in messages:
        round_number = find_round(send)
        if round_number is not None and round_number < first_round:
            earlier_rounds.setdefault(round_number, []).append((chosen, send))

    idle: set[SelectedEntry] = set()
    for round_messages in earlier_rounds.values():
        if any(may_bind(send) for _, send in round_messages):
            continue
        for chosen, send in round_messages:
            if chosen.rank > RowRank.CAUSE and not is_read_after_its_round(send):
                idle.add(chosen)
    if not idle:
        return selected

    # The elections of those rounds are dropped with them.
    first_remaining = min((send.step.position for chosen, send in messages if chosen not in idle), default=0)
    for chosen in selected:
        is_election = isinstance(chosen.entry, DiagramEvent) and isinstance(chosen.entry.content, LeaderChosen)
        if is_election and chosen.rank > RowRank.CAUSE and chosen.entry.position < first_remaining:
            idle.add(chosen)
    return [chosen for chosen in selected if chosen not in idle]


def _find_round_of_event(event: DiagramEvent) -> int:
    """Return the round of the message that the office had just read; 0 if there is none."""
    if event.step.cause is None:
        return 0
    return find_round(event.step.cause.send) or 0


def _focus_on(selected: Sequence[SelectedEntry], offices: Collection[OfficeId | None]) -> None:
    """Demote to an aside whatever these offices took no part in, unless it is a direct cause."""
    for chosen in selected:
        entry = chosen.entry
        participants = _list_participants(entry) if isinstance(entry, SentMessage) else (entry.office,)
        concerns_offices = any(office is None or office in offices for office in participants)
        if chosen.rank > RowRank.CAUSE and not concerns_offices:
            chosen.rank = RowRank.ASIDE


def _is_read_in(copy: MessageDelivery, past: Mapping[OfficeId | None, int]) -> bool:
    return copy.handled_in is not None and copy.handled_in.position <= past.get(copy.receiver, 0)


def _may_explain_waiting(send: SentMessage, waiting: Collection[OfficeId]) -> bool:
    """Return True for a message from or to a waiting office. An entry for the mempools counts only if nobody got it."""
    if not any(office in waiting for office in _list_participants(send)):
        return False
    return type(send.message) not in RELAY_MESSAGES or not any(copy.handled_in for copy in send.deliveries)


def _list_participants(send: SentMessage) -> tuple[OfficeId, ...]:
    return send.office, *(copy.receiver for copy in send.deliveries)


def _find_ledger_height(entries: Entries, office: OfficeId | None, place: int) -> Height:
    """Return the height of an office's ledger at a position in the recording."""
    for entry in reversed(entries):
        if entry.office != office or entry.position > place:
            continue
        if isinstance(entry, DiagramEvent) and isinstance(entry.content, BlockCommitted | OfficeStarted):
            return entry.content.height
    return 0


def _find_causal_past(entries: Entries, violation: Sequence[DiagramEvent]) -> CausalPast:
    past = {event.office: event.position for event in violation}
    for entry in reversed(entries):
        if isinstance(entry, SentMessage) and any(_is_read_in(copy, past) for copy in entry.deliveries):
            past[entry.office] = max(entry.position, past.get(entry.office, 0))
    return past


def _follow_direct_causes(step: HandledInput) -> Iterator[MessageDelivery]:
    """Yield the message that this step read, the one that made its sender send it, and so on."""
    for _ in range(_MAX_CHAIN_OF_CAUSES):
        if step.cause is None:
            return
        yield step.cause
        step = step.cause.send.step


def _drop_ineffective_forgeries(selected: Sequence[SelectedEntry]) -> list[SelectedEntry]:
    """Of the forged proposals that one step sends, keep those that had an effect; if none had, keep the first."""
    forgeries_by_step: dict[tuple[HandledInput, type], dict[SelectedEntry, bytes]] = {}
    for chosen in selected:
        send = chosen.entry
        if not isinstance(send, SentMessage) or send.lie is None:
            continue
        if send.lie.sent_message and find_claimed_batch(send.message):
            forgeries_by_step.setdefault((send.step, type(send.message)), {})[chosen] = encode(send.message)

    ineffective: set[SelectedEntry] = set()
    for forgeries in forgeries_by_step.values():
        to_keep = [encoded for chosen, encoded in forgeries.items() if chosen.rank <= RowRank.CAUSE]
        if not to_keep:
            to_keep = [next(iter(forgeries.values()))]
        ineffective.update(chosen for chosen, encoded in forgeries.items() if encoded not in to_keep)
    return [chosen for chosen in selected if chosen not in ineffective]


def _drop_repeats(selected: Sequence[SelectedEntry], past: CausalPast) -> list[SelectedEntry]:
    """Merge the equal messages of one step. Keep a later repeat only for receivers to which it is new since a start."""
    remaining: list[SelectedEntry] = []
    latest_rows: dict[_MessageKey, SelectedEntry] = {}
    was_read_by_office: dict[OfficeId | None, dict[_MessageKey, bool]] = {}
    for chosen in selected:
        entry = chosen.entry
        if isinstance(entry, DiagramEvent):
            if isinstance(entry.content, OfficeStopped):
                was_read_by_office.pop(entry.office, None)
            remaining.append(chosen)
            continue

        key = (entry.office, entry.is_from_twin, type(entry.message), encode(entry.message))
        new_copies = []
        for copy in sorted(chosen.deliveries, key=lambda copy: copy.handled_in is None):
            was_read = was_read_by_office.setdefault(copy.receiver, {})
            if _is_new_to_receiver(copy, past, was_read=was_read.get(key)):
                was_read[key] = _is_read_in(copy, past)
                new_copies.append(copy)

        earlier = latest_rows.get(key)
        if earlier is not None and _is_same_broadcast(earlier.entry, entry):
            earlier.deliveries += new_copies
            earlier.rank = min(earlier.rank, chosen.rank)
        elif new_copies:
            chosen.deliveries = new_copies
            remaining.append(chosen)
            latest_rows[key] = chosen
    return remaining


def _is_new_to_receiver(copy: MessageDelivery, past: CausalPast, *, was_read: bool | None) -> bool:
    """Return True for the first copy, the first that is read, and any that causes a commit.

    `was_read` tells whether an earlier copy was read; it is None if there was no earlier copy.
    """
    if was_read is None:
        return True
    if copy.handled_in is None or not _is_read_in(copy, past):
        return False
    return not was_read or bool(copy.handled_in.committed_heights)


def _is_same_broadcast(first: SentMessage | DiagramEvent, second: SentMessage) -> bool:
    return first.step is second.step and _classify_lie(first) == _classify_lie(second)


def _classify_lie(entry: SentMessage | DiagramEvent) -> tuple[str, bool] | None:
    """Return the Byzantine behaviour behind a message, and whether it was withheld; None for an honest one."""
    if not isinstance(entry, SentMessage) or not entry.lie:
        return None
    return entry.lie.behaviour, entry.lie.sent_message is None
