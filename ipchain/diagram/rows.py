"""Words a selection as the rows of a diagram, and keeps it within two screens.

If there are too many, equal messages of several offices share a row. Then the rows of the lowest rank go, those first
that are farthest from the violation.
"""

from bisect import bisect
from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import accumulate
from typing import Final

from msgspec import Struct

from ipchain.adversary.lies import Lie, changes
from ipchain.adversary.message_parts import walk
from ipchain.diagram.fields import Writer, fields_of, is_signature, own_words
from ipchain.diagram.model import (
    ACTS,
    DOWN,
    LATE,
    LOST,
    READS,
    REFUSES,
    SENDS,
    UP,
    Diagram,
    Row,
    Tone,
    diagram_sentence,
)
from ipchain.diagram.recording import Copy, DiagramEvent, Recording, Send, Step, body_of
from ipchain.diagram.selection import Chosen, Rank, Selection
from ipchain.encoding import encode
from ipchain.names import Micros, OfficeId
from ipchain.problems import printable, truncate
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import translate
from ipchain.trace import (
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
    StoreOpened,
    VoteCast,
)
from ipchain.trace.events import CopyAsked, CopyConfirmed, PeersAwaited, RuleBroken

MOST_LINES: Final = 64
"""Of the rows, if each has so many letters."""
_LETTERS: Final = 80

MOST_LANES: Final = 10

_LINES_WITH_ASIDES: Final = 32
_LONGEST_TEXT: Final = 4 * _LETTERS
_MOST_CHANGES: Final = 3
_OTHERS: Final = "..."
_LATE_AFTER_DELAYS: Final = 3
_STRENGTH: Final = (DOWN, UP, LATE, LOST, REFUSES, READS, ACTS, SENDS)
"""Where marks share a lane, the last of these is drawn."""


@dataclass(slots=True, eq=False)
class _Line:
    """A row before it has lanes. `marks` are those of the offices that take part; `copies` counts messages."""

    place: int
    at_us: Micros
    rank: Rank
    marks: dict[OfficeId, str]
    text: str
    remarks: list[str] = field(default_factory=list)
    tone: Tone = ""
    senders: list[OfficeId] = field(default_factory=list)
    copies: list[Copy] = field(default_factory=list)

    @property
    def height(self) -> int:
        texts = (f"{' '.join(self.senders)} {self.text}", *self.remarks)
        return sum(1 + len(text) // _LETTERS for text in texts)


def diagram_of(
    recording: Recording, selection: Selection, offices: Sequence[OfficeId], check: str, title: str, *, has_clock: bool
) -> Diagram:
    """The diagram of this selection. Without a clock it is a whole story: no row is dropped, and none has a time."""
    entries = recording.entries
    lines = sorted(_Wording(recording, selection, offices, has_clock=has_clock).lines(), key=lambda line: line.place)
    notes: list[str] = []
    if has_clock:
        if sum(line.height for line in lines) > _LINES_WITH_ASIDES:
            lines = [line for line in lines if line.rank < Rank.ASIDE]
        if sum(line.height for line in lines) > MOST_LINES:
            lines = _merged(lines)
        wanted, lines = len(lines), _most_important(lines)
        notes += [diagram_sentence("merged")] * any(len(line.senders) > 1 for line in lines)
        notes += [diagram_sentence("too-many", count=wanted - len(lines))] * (wanted > len(lines))
        shown = {copy for line in lines for copy in line.copies if not _is_kept_back(copy.send)}
        notes.insert(0, diagram_sentence("left-out", shown=len(shown), sent=recording.copies_sent))
        notes += [diagram_sentence("long-run")] * (not recording.is_whole)
    lanes = _lanes(lines, offices, selection.waiting)
    if others := len(offices) - len(lanes):
        notes.append(diagram_sentence("other-lanes", count=others))
    stops = [
        one for one in entries if isinstance(one, DiagramEvent) and isinstance(one.what, OfficeStopped | OfficeStarted)
    ]
    return Diagram(
        check=check,
        title=stored(title),
        lanes=(*lanes, *[_OTHERS] * bool(others)),
        rows=tuple(_row(line, lanes, stops, has_others=bool(others), has_clock=has_clock) for line in lines),
        notes=tuple(map(stored, notes)),
    )


def stored(sentence: str) -> LocalizedText:
    """A sentence or a plain text in every language, safe to print."""
    return in_every_language(lambda language: printable(translate(sentence, language)))


def _is_kept_back(send: Send) -> bool:
    return send.lie is not None and send.lie.told is None


def _cause(fact: DiagramEvent, key: str) -> str:
    """Marks an event of the violation, with the message that its office had just read."""
    if fact.step.cause is None or isinstance(fact.what, OfficeStarted | LedgerShown):
        return diagram_sentence(key)
    send = fact.step.cause.send
    kind = own_words(body_of(send.message)).partition(" ")[0] or type(send.message).__name__
    return diagram_sentence(f"{key}-after", kind=kind, sender=send.office)


def _merged(lines: Sequence[_Line]) -> list[_Line]:
    first: dict[object, _Line] = {}
    for line in lines:
        into = first.setdefault(line.text if line.senders and not line.tone else line, line)
        if into is not line:
            into.rank = min(into.rank, line.rank)
            into.senders += [one for one in line.senders if one not in into.senders]
            into.copies += line.copies
            into.remarks = []
            for office, mark in line.marks.items():
                into.marks[office] = max(mark, into.marks.get(office, UP), key=_STRENGTH.index)
    return list(first.values())


def _most_important(lines: Sequence[_Line]) -> list[_Line]:
    ends = [number for number, line in enumerate(lines) if line.rank is Rank.VIOLATION] or [0, len(lines)]
    order = sorted(range(len(lines)), key=lambda at: (lines[at].rank, min(abs(end - at) for end in ends)))
    fitting = sum(total <= MOST_LINES for total in accumulate(lines[number].height for number in order))
    return [lines[number] for number in sorted(order[:fitting])]


def _lanes(lines: Sequence[_Line], offices: Sequence[OfficeId], waiting: Sequence[OfficeId]) -> list[OfficeId]:
    """All offices; of many, those that broke the rule, lied or wait, and then the busiest."""
    if len(offices) <= MOST_LANES:
        return list(offices)
    actors = [(line, office) for line in lines for office, mark in line.marks.items() if mark in {SENDS, ACTS}]
    busy = Counter(office for _, office in actors)
    named = {office for line, office in actors if line.tone in {"violation", "lie"}}.union(waiting)
    wanted = sorted(offices, key=lambda office: (office not in named, -busy[office]))[: MOST_LANES - 1]
    return [office for office in offices if office in wanted]


def _row(
    line: _Line, lanes: Sequence[OfficeId], stops: Sequence[DiagramEvent], *, has_others: bool, has_clock: bool
) -> Row:
    is_down = {one.office: isinstance(one.what, OfficeStopped) for one in stops if one.place < line.place}
    marks = [line.marks.get(office, DOWN if is_down.get(office) else UP) for office in lanes]
    if has_others:
        marks.append(max([UP, *(mark for one, mark in line.marks.items() if one not in lanes)], key=_STRENGTH.index))
    text, remarks = line.text, line.remarks
    if line.senders:
        text = f"{' '.join(sorted(line.senders))} {text}"
    if len(line.senders) > 1 or has_others:
        missed = sorted({f"{copy.send.office}>{copy.receiver}" for copy in line.copies if copy.is_lost})
        some = " ".join(missed[:MOST_LANES]) + " ..." * (len(missed) > MOST_LANES)
        remarks = [*remarks, *[diagram_sentence("lost-between", count=len(missed), pairs=some)] * bool(missed)]
    return Row(line.at_us if has_clock else None, "".join(marks), stored(text), tuple(map(stored, remarks)), line.tone)


class _Wording:
    """Words the entries of one selection."""

    def __init__(
        self, recording: Recording, selection: Selection, offices: Sequence[OfficeId], *, has_clock: bool
    ) -> None:
        self._selection = selection
        self._write = Writer(frozenset(offices))
        sends = [one for one in recording.entries if isinstance(one, Send)]
        delays = sorted(copy.read.at_us - one.at_us for one in sends for copy in one.copies if copy.read)
        self._usual_us = _LATE_AFTER_DELAYS * delays[len(delays) // 2] if delays and has_clock else 0
        self._liars = {one.office for one in sends if one.lie}
        self._genuine = self._sent_by_signers(sends) if self._liars and recording.is_whole else None
        self._own_places: dict[OfficeId | None, list[int]] = {}
        for one in selection.chosen:
            self._own_places.setdefault(one.entry.office, []).append(one.entry.place)

    def lines(self) -> Iterator[_Line]:
        # Of two events that contradict each other, either may be the right one.
        key = "conflict" if sum(one.rank is Rank.VIOLATION for one in self._selection.chosen) > 1 else "violation"
        for one in self._selection.chosen:
            if isinstance(one.entry, Send):
                yield from self._message(one, one.entry)
                continue
            fact, what = one.entry, one.entry.what
            is_fault = isinstance(
                what, FaultBegan | FaultEnded | OfficeStopped | OfficePaused | StoreOpened | PeersAwaited
            )
            tone: Tone = "violation" if one.rank is Rank.VIOLATION else "fault" if is_fault else ""
            text = what if isinstance(what, str) else self._event(what)
            marks = {fact.office: ACTS} if fact.office else {}
            remarks = [_cause(fact, key)] if one.rank is Rank.VIOLATION else []
            yield _Line(fact.place, fact.at_us, one.rank, marks, text, remarks, tone)

    def _message(self, chosen: Chosen, send: Send) -> Iterator[_Line]:
        """The row of a message, and one for each copy that is read late."""
        text = self._write.message(body_of(send.message), send.office)
        text = truncate(text, _LONGEST_TEXT)
        line = _Line(send.place, send.at_us, chosen.rank, {}, text, senders=[send.office], copies=list(chosen.copies))
        refusals: dict[str, list[OfficeId]] = {}
        for copy in chosen.copies:
            mark = LOST if copy.is_lost else LATE if copy.read is None else REFUSES if copy.refusal else READS
            if copy.read is not None and self._is_late(copy, copy.read):
                if copy.read.place <= self._selection.last.get(copy.receiver, 0):
                    said = diagram_sentence(
                        "reads-late", office=copy.receiver, sender=send.office, message=truncate(text)
                    )
                    waiting = self._selection.waiting
                    rank = Rank.ASIDE if waiting and copy.receiver not in waiting else chosen.rank
                    yield _Line(copy.read.place, copy.read.at_us, rank, {copy.receiver: mark}, said)
                mark = LATE
            if copy.refusal:
                refusals.setdefault(copy.refusal, []).append(copy.receiver)
            line.marks[copy.receiver] = max(mark, line.marks.get(copy.receiver, UP), key=_STRENGTH.index)
        line.marks[send.office] = SENDS
        if send.lie is not None:
            line.tone = "lie"
            line.remarks += self._lie(send, send.lie)
        line.remarks += [
            diagram_sentence("refused", offices=tuple(by), reason=reason) for reason, by in refusals.items()
        ]
        yield line

    def _is_late(self, copy: Copy, read: Step) -> bool:
        """True if it took unusually long, and the receiver has a row in between."""
        send, own = copy.send, self._own_places.get(copy.receiver, [])
        return read.at_us - send.at_us >= self._usual_us and bisect(own, send.place) < bisect(own, read.place)

    def _signed_parts(self, message: Struct) -> Iterator[Struct]:
        return (part for _, part in walk(body_of(message)) if self._write.signer(part))

    def _sent_by_signers(self, sends: Sequence[Send]) -> dict[bytes, set[type]]:
        """The kinds of these signed parts, by their bytes. An honest office may pass on a forged one."""
        kinds: dict[bytes, set[type]] = {}
        for send in sends:
            for part in self._signed_parts(send.message):
                if self._write.signer(part) == send.office:
                    kinds.setdefault(encode(part), set()).add(type(part))
        return kinds

    def _lie(self, send: Send, lie: Lie) -> Iterator[str]:
        if lie.told is None or lie.truth is None:
            yield diagram_sentence(
                "lie-kept-back" if lie.told is None else "lie-added", office=send.office, how=lie.how
            )
        else:
            every = list(changes(body_of(lie.truth), body_of(lie.told)))
            # A liar signs what it has changed; that needs no word.
            changed = [self._change(*one) for one in [one for one in every if not is_signature(one[2])] or every]
            some = (*changed[:_MOST_CHANGES], *["..."] * (len(changed) > _MOST_CHANGES))
            yield diagram_sentence(
                "lie-changed" if changed else "lie-added", office=send.office, how=lie.how, changes=some
            )
        if self._genuine is not None:
            signed = (part for part in self._signed_parts(send.message) if self._write.signer(part) not in self._liars)
            if forged := [part for part in signed if type(part) not in self._genuine.get(encode(part), ())]:
                offices = tuple(dict.fromkeys(map(self._write.signer, forged)))
                kind = min((one.__name__ for one in self._genuine.get(encode(forged[0]), ())), default="")
                yield (
                    diagram_sentence("relabelled", offices=offices, kind=kind)
                    if kind
                    else diagram_sentence("forged", offices=offices)
                )

    def _change(self, path: str, old: object, new: object) -> str:
        if is_signature(old) or is_signature(new):
            return diagram_sentence("other-signature", field=path)
        before, after = (self._write.value(one) if path else type(one).__name__ for one in (old, new))
        if before == after:
            return diagram_sentence("other-contents", field=path)
        return diagram_sentence(
            "changed", field=path or "kind", old=truncate(before, _LETTERS), new=truncate(after, _LETTERS)
        )

    def _event(self, event: Event) -> str:
        facts = {name: self._fact(one) for name, one in fields_of(event)}
        match event:
            case BlockCommitted():
                return diagram_sentence("commits-certified" if event.certified_by else "commits", **facts)
            case OfficeStopped():
                return diagram_sentence("crashes-unsynced" if event.unsynced > 0 else "crashes", **facts)
            case StoreOpened():
                return diagram_sentence("store-damaged" if event.may_vote else "store-damaged-no-vote", **facts)
            case FaultBegan():
                return diagram_sentence("fault-begins-at" if event.targets else "fault-begins", **facts)
            case _ if type(event) in _EVENT_KEYS:
                return diagram_sentence(_EVENT_KEYS[type(event)], **facts)
            case _:
                return self._write.message(event)

    def _fact(self, value: object) -> str:
        if isinstance(value, tuple):
            return " ".join(map(self._fact, value))
        is_word = isinstance(value, str) and len(value) != 64
        return truncate(str(value), _LONGEST_TEXT) if is_word else self._write.value(value)


_EVENT_KEYS: Final[dict[type[Event], str]] = {
    QuorumReached: "counts-quorum",
    VoteCast: "votes",
    LeaderChosen: "leads",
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
