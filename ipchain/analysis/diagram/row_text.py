"""Writes the text of a diagram's rows: each message with its fields, each event, and what a Byzantine office forged."""

from bisect import bisect
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Final

from msgspec import Struct

from ipchain.analysis.diagram.fields import (
    DIGEST_BYTES,
    MessageFormatter,
    get_opaque_description,
    is_signature,
    iter_fields,
)
from ipchain.analysis.diagram.model import (
    ACTS,
    DOWN,
    LATE,
    LOST,
    READS,
    REFUSES,
    SENDS,
    UP,
    Tone,
    diagram_sentence,
)
from ipchain.analysis.diagram.recording import (
    DiagramEvent,
    HandledInput,
    MessageDelivery,
    MessageRecording,
    SentMessage,
    unwrap_message,
)
from ipchain.analysis.diagram.relevance import RowRank
from ipchain.analysis.diagram.selection import DiagramSelection, SelectedEntry
from ipchain.consensus.model import RoundWord
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    Event,
    FaultBegan,
    FaultEnded,
    LeaderChosen,
    LedgerShown,
    OfficeHalted,
    OfficePaused,
    OfficeResumed,
    OfficeStarted,
    OfficeStopped,
    QuorumReached,
    SteppedDown,
    StoreOpened,
    VoteCast,
)
from ipchain.foundation.trace.events import CopyAsked, CopyConfirmed, PeersAwaited, RuleBroken
from ipchain.office.adversary.lies import ByzantineDeviation, diff_messages
from ipchain.office.adversary.message_parts import walk
from ipchain.problems import truncate

FaultDescriber = Callable[[FaultBegan], str]
"""Describes a fault from its scenario, which diagrams do not see. An empty result stands for its kind and targets."""

_LINE_WIDTH: Final = 80
_MAX_TEXT_LENGTH: Final = 4 * _LINE_WIDTH
_MAX_CHANGES: Final = 3
_TIMEOUT_PHASE: Final = "timeout"
"""In HotStuff, the choice of such a vote is a view."""
_LATE_AFTER_MEDIAN_DELAYS: Final = 3
_MARKS_BY_STRENGTH: Final = (DOWN, UP, LATE, LOST, REFUSES, READS, ACTS, SENDS)
_FAULT_EVENTS: Final = (FaultBegan, FaultEnded, OfficeStopped, OfficePaused, StoreOpened, PeersAwaited)
_EVENT_KEYS: Final[dict[type[Event], str]] = {
    QuorumReached: "counts-quorum",
    VoteCast: "votes",
    LeaderChosen: "leads",
    SteppedDown: "steps-down",
    OfficeStarted: "starts-at",
    PeersAwaited: "awaits-peers",
    CopyAsked: "asked-latest",
    CopyConfirmed: "confirms-copy",
    OfficePaused: "pauses",
    OfficeResumed: "resumes",
    OfficeHalted: "halts",
    RuleBroken: "breaks-rule",
    FaultEnded: "fault-ends",
}


@dataclass(slots=True, eq=False)
class DraftRow:
    """A row before the lanes are chosen.

    `position` is its index in the recording, `marks` has the mark of each office that takes part, and `deliveries` are
    those of its message.
    """

    position: int
    at_us: Micros
    rank: RowRank
    marks: dict[OfficeId, str]
    text: str
    remarks: list[str] = field(default_factory=list)
    tone: Tone = ""
    senders: list[OfficeId] = field(default_factory=list)
    deliveries: list[MessageDelivery] = field(default_factory=list)

    @property
    def line_count(self) -> int:
        """The estimated number of lines of its text and remarks."""
        texts = (f"{' '.join(self.senders)} {self.text}", *self.remarks)
        return sum(1 + len(text) // _LINE_WIDTH for text in texts)


def choose_stronger_mark(first: str, second: str) -> str:
    """Return the mark that is drawn where two share a lane."""
    return max(first, second, key=_MARKS_BY_STRENGTH.index)


class RowWriter:
    """Writes a draft row for each entry of one selection."""

    def __init__(
        self,
        recording: MessageRecording,
        selection: DiagramSelection,
        offices: Sequence[OfficeId],
        describe_fault: FaultDescriber | None,
        *,
        has_clock: bool,
        round_word: RoundWord,
        epoch_stride: int,
    ) -> None:
        self._round_word = round_word
        self._selection = selection
        self._describe_fault = describe_fault
        self._formatter = MessageFormatter(frozenset(offices), epoch_stride)
        sends = [entry for entry in recording.entries if isinstance(entry, SentMessage)]

        delays = sorted(
            copy.handled_in.at_us - send.at_us for send in sends for copy in send.deliveries if copy.handled_in
        )
        self._late_after_us = 0
        if delays and has_clock:
            self._late_after_us = _LATE_AFTER_MEDIAN_DELAYS * delays[len(delays) // 2]

        self._byzantine = {send.office for send in sends if send.lie or send.is_from_twin}
        # A forgery can be proved only if no message was dropped from the recording.
        self._genuine_parts = self._index_genuine_parts(sends) if self._byzantine and recording.is_complete else None

        self._row_positions: dict[OfficeId | None, list[int]] = {}
        for chosen in selection.selected_entries:
            self._row_positions.setdefault(chosen.entry.office, []).append(chosen.entry.position)

    def write_rows(self) -> Iterator[DraftRow]:
        """Yield the rows of all selected entries."""
        # Of two events that contradict each other, either may be the right one.
        violating_events = sum(chosen.rank is RowRank.VIOLATION for chosen in self._selection.selected_entries)
        violation_key = "conflict" if violating_events > 1 else "violation"
        for chosen in self._selection.selected_entries:
            if isinstance(chosen.entry, SentMessage):
                yield from self._write_message_rows(chosen, chosen.entry)
            else:
                yield self._write_event_row(chosen.entry, chosen.rank, violation_key)

    def _write_event_row(self, event: DiagramEvent, rank: RowRank, violation_key: str) -> DraftRow:
        content = event.content
        text = content if isinstance(content, str) else self._describe_event(content, is_from_twin=event.is_from_twin)
        marks = {event.office: ACTS} if event.office else {}
        row = DraftRow(event.position, event.at_us, rank, marks, text)
        if rank is RowRank.VIOLATION:
            row.tone = "violation"
            row.remarks.append(_describe_violation(event, violation_key))
        elif isinstance(event.content, _FAULT_EVENTS):
            row.tone = "fault"
        return row

    def _write_message_rows(self, chosen: SelectedEntry, send: SentMessage) -> Iterator[DraftRow]:
        """Yield the row of a message, and one more for each copy that is read late."""
        text = truncate(self._formatter.format_message(unwrap_message(send.message), send.office), _MAX_TEXT_LENGTH)
        if send.is_from_twin:
            text = diagram_sentence("second-copy", message=text)
        row = DraftRow(
            send.position, send.at_us, chosen.rank, {}, text, senders=[send.office], deliveries=list(chosen.deliveries)
        )

        refusers_by_reason: dict[str, list[OfficeId]] = {}
        for copy in chosen.deliveries:
            mark = _choose_receiver_mark(copy)
            if copy.handled_in is not None and self._is_late(copy, copy.handled_in):
                if copy.handled_in.position <= self._selection.causal_past.get(copy.receiver, 0):
                    yield self._write_late_read_row(copy, copy.handled_in, chosen.rank, text)
                mark = LATE
            if copy.refusal_reason:
                refusers_by_reason.setdefault(copy.refusal_reason, []).append(copy.receiver)
            row.marks[copy.receiver] = choose_stronger_mark(mark, row.marks.get(copy.receiver, UP))

        row.marks[send.office] = SENDS
        if send.is_from_twin:
            row.tone = "lie"
        elif send.lie is not None:
            row.tone = "lie"
            row.remarks.append(self._describe_lie(send, send.lie))
            row.remarks += self._describe_forgery(send)
        for reason, refusers in refusers_by_reason.items():
            row.remarks.append(diagram_sentence("refused", offices=tuple(refusers), reason=reason))
        yield row

    def _write_late_read_row(
        self, copy: MessageDelivery, read: HandledInput, rank: RowRank, message_text: str
    ) -> DraftRow:
        text = diagram_sentence(
            "reads-late", office=copy.receiver, sender=copy.send.office, message=truncate(message_text)
        )
        waiting = self._selection.lagging_offices
        if waiting and copy.receiver not in waiting:
            rank = RowRank.ASIDE
        return DraftRow(read.position, read.at_us, rank, {copy.receiver: _choose_receiver_mark(copy)}, text)

    def _is_late(self, copy: MessageDelivery, read: HandledInput) -> bool:
        """Return True if the delivery took unusually long, and the receiver has a row in between."""
        places = self._row_positions.get(copy.receiver, [])
        is_slow = read.at_us - copy.send.at_us >= self._late_after_us
        return is_slow and bisect(places, copy.send.position) < bisect(places, read.position)

    def _walk_signed_parts(self, message: Struct) -> Iterator[Struct]:
        return (part for _, part in walk(unwrap_message(message)) if self._formatter.find_signer(part))

    def _index_genuine_parts(self, sends: Sequence[SentMessage]) -> dict[bytes, set[type]]:
        """Map the bytes of each signed part that its signer sent to the types as which it was sent.

        Parts sent by others do not count, because an honest office may forward a forged one.
        """
        types_by_bytes: dict[bytes, set[type]] = {}
        for send in sends:
            for part in self._walk_signed_parts(send.message):
                if self._formatter.find_signer(part) == send.office:
                    types_by_bytes.setdefault(encode(part), set()).add(type(part))
        return types_by_bytes

    def _describe_lie(self, send: SentMessage, lie: ByzantineDeviation) -> str:
        if lie.sent_message is None:
            return diagram_sentence("lie-kept-back", office=send.office, how=lie.behaviour)
        if lie.honest_message is None:
            return diagram_sentence("lie-added", office=send.office, how=lie.behaviour)

        all_changes = list(diff_messages(unwrap_message(lie.honest_message), unwrap_message(lie.sent_message)))
        # A Byzantine office signs again what it has changed, which is not worth a remark.
        content_changes = [(path, old, new) for path, old, new in all_changes if not is_signature(new)]
        descriptions = [self._describe_change(*change) for change in content_changes or all_changes]
        if len(descriptions) > _MAX_CHANGES:
            descriptions[_MAX_CHANGES:] = ["..."]
        key = "lie-changed" if descriptions else "lie-added"
        return diagram_sentence(key, office=send.office, how=lie.behaviour, changes=tuple(descriptions))

    def _describe_forgery(self, send: SentMessage) -> list[str]:
        """Return a remark if the message has a part in an honest office's name which that office never sent as such."""
        if self._genuine_parts is None:
            return []
        forged = [
            part
            for part in self._walk_signed_parts(send.message)
            if self._formatter.find_signer(part) not in self._byzantine
            and type(part) not in self._genuine_parts.get(encode(part), ())
        ]
        if not forged:
            return []

        victims = tuple(dict.fromkeys(map(self._formatter.find_signer, forged)))
        genuine_types = self._genuine_parts.get(encode(forged[0]))
        if not genuine_types:
            return [diagram_sentence("forged", offices=victims)]
        genuine_kind = min(genuine_type.__name__ for genuine_type in genuine_types)
        return [diagram_sentence("relabelled", offices=victims, kind=genuine_kind)]

    def _describe_change(self, path: str, old: object, new: object) -> str:
        """Describe one changed field. An empty `path` means that the message is of another type."""
        if is_signature(old) or is_signature(new):
            return diagram_sentence("other-signature", field=path)
        formatter = self._formatter
        field_name = path.rpartition(".")[2]
        before = formatter.value(formatter.format_rounds(field_name, old)) if path else type(old).__name__
        after = formatter.value(formatter.format_rounds(field_name, new)) if path else type(new).__name__
        if before == after:
            return diagram_sentence("other-contents", field=path)
        return diagram_sentence(
            "changed", field=path or "kind", old=truncate(before, _LINE_WIDTH), new=truncate(after, _LINE_WIDTH)
        )

    def _describe_event(self, event: Event, *, is_from_twin: bool) -> str:
        format_rounds = self._formatter.format_rounds
        facts = {name: self._format_event_field(format_rounds(name, value)) for name, value in iter_fields(event)}
        if isinstance(event, VoteCast) and event.phase == _TIMEOUT_PHASE and event.choice.isdecimal():
            facts["choice"] = str(format_rounds("view", int(event.choice)))
        if is_from_twin:
            facts["office"] = diagram_sentence("second-copy-of", office=facts["office"])
        facts["round_word"] = self._choose_round_word(event)
        match event:
            case BlockCommitted():
                return diagram_sentence("commits-certified" if event.certified_by else "commits", **facts)
            case OfficeStopped(why="crash"):
                return diagram_sentence("crashes-unsynced" if event.unsynced > 0 else "crashes", **facts)
            case OfficeStopped():
                return diagram_sentence("stops-unsynced" if event.unsynced > 0 else "stops", **facts)
            case StoreOpened():
                return diagram_sentence("store-damaged" if event.may_vote else "store-damaged-no-vote", **facts)
            case FaultBegan():
                if self._describe_fault and (description := self._describe_fault(event)):
                    return diagram_sentence("fault-begins", fault=facts["fault"], kind=description)
                return diagram_sentence("fault-begins-at" if event.targets else "fault-begins", **facts)
            case _ if type(event) in _EVENT_KEYS:
                return diagram_sentence(_EVENT_KEYS[type(event)], **facts)
            case _:
                return self._formatter.format_message(event)

    def _choose_round_word(self, event: Event) -> RoundWord:
        """Choose the protocol's word for the event's `round`. Leaders may take turns, but votes belong to rounds."""
        if self._round_word == "turn" and isinstance(event, VoteCast | QuorumReached):
            return "round"
        return self._round_word

    def _format_event_field(self, value: object) -> str:
        if isinstance(value, tuple):
            return " ".join(map(self._format_event_field, value))
        is_text = isinstance(value, str) and len(value) != 2 * DIGEST_BYTES
        return truncate(str(value), _MAX_TEXT_LENGTH) if is_text else self._formatter.value(value)


def _choose_receiver_mark(copy: MessageDelivery) -> str:
    if copy.is_lost:
        return LOST
    if copy.handled_in is None:
        return LATE
    return REFUSES if copy.refusal_reason else READS


def _describe_violation(event: DiagramEvent, key: str) -> str:
    """Mark an event as part of the violation, naming the message that its office had just read."""
    if event.step.cause is None or isinstance(event.content, OfficeStarted | LedgerShown):
        return diagram_sentence(key)
    send = event.step.cause.send
    kind = get_opaque_description(unwrap_message(send.message)).partition(" ")[0] or type(send.message).__name__
    return diagram_sentence(f"{key}-after", kind=kind, sender=send.office)
