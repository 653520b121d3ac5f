"""Lays out the selected messages and events as the rows of a diagram that fits on two screens.

If there are too many rows, equal messages of several offices share one. Then the least important rows are dropped,
starting with those farthest from the violation.
"""

from collections import Counter
from collections.abc import Sequence
from functools import reduce
from itertools import accumulate
from typing import Final

from ipchain.analysis.diagram.model import (
    ACTS,
    DOWN,
    SENDS,
    UP,
    Diagram,
    Row,
    diagram_sentence,
)
from ipchain.analysis.diagram.recording import DiagramEvent, MessageRecording, SentMessage
from ipchain.analysis.diagram.relevance import RowRank
from ipchain.analysis.diagram.row_text import DraftRow, FaultDescriber, RowWriter, choose_stronger_mark
from ipchain.analysis.diagram.selection import DiagramSelection
from ipchain.consensus.model import RoundWord
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import (
    OfficeStarted,
    OfficeStopped,
)
from ipchain.problems import printable
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import translate

MAX_LINES: Final = 64
"""The most lines of text that the rows may take, at `DraftRow.height` each."""

MAX_LANES: Final = 10

_MAX_LINES_WITH_ASIDES: Final = 32
_OTHER_OFFICES_LANE: Final = "..."


def build_diagram(
    recording: MessageRecording,
    selection: DiagramSelection,
    offices: Sequence[OfficeId],
    check: str,
    title: str,
    *,
    has_clock: bool,
    round_word: RoundWord,
    describe_fault: FaultDescriber | None = None,
    epoch_stride: int = 0,
) -> Diagram:
    """Build the diagram of a selection.

    Without a clock, as for a counterexample of the model checker, no row is dropped and none has a time.
    """
    writer = RowWriter(
        recording,
        selection,
        offices,
        describe_fault,
        has_clock=has_clock,
        round_word=round_word,
        epoch_stride=epoch_stride,
    )
    drafts = sorted(writer.write_rows(), key=lambda draft: draft.position)
    notes: list[str] = []
    if has_clock:
        drafts, notes = _fit_on_two_screens(drafts, recording, selection, round_word)

    if any(copy.send.is_from_twin for draft in drafts for copy in draft.deliveries):
        notes.insert(0, diagram_sentence("second-copies"))

    lanes = _choose_lanes(drafts, offices, selection.lagging_offices)
    offices_without_lane = len(offices) - len(lanes)
    has_others = offices_without_lane > 0
    if has_others:
        notes.append(diagram_sentence("other-lanes", count=offices_without_lane))

    starts_and_stops = [
        entry
        for entry in recording.entries
        if isinstance(entry, DiagramEvent) and isinstance(entry.content, OfficeStopped | OfficeStarted)
    ]
    rows = [_build_row(draft, lanes, starts_and_stops, has_others=has_others, has_clock=has_clock) for draft in drafts]
    return Diagram(
        check=check,
        title=localize_printable(title),
        lanes=(*lanes, _OTHER_OFFICES_LANE) if has_others else tuple(lanes),
        rows=tuple(rows),
        notes=tuple(map(localize_printable, notes)),
    )


def localize_printable(sentence: str) -> LocalizedText:
    """Return a sentence or a plain text in every language, safe to print."""
    return in_every_language(lambda language: printable(translate(sentence, language)))


def _fit_on_two_screens(
    drafts: list[DraftRow], recording: MessageRecording, selection: DiagramSelection, round_word: RoundWord
) -> tuple[list[DraftRow], list[str]]:
    """Return the rows that fit, and the notes that tell the reader what was omitted."""
    if sum(draft.line_count for draft in drafts) > _MAX_LINES_WITH_ASIDES:
        drafts = [draft for draft in drafts if draft.rank < RowRank.ASIDE]
    if sum(draft.line_count for draft in drafts) > MAX_LINES:
        drafts = _merge_equal_messages(drafts)
    fitting = _keep_most_important(drafts)

    drawn_copies = {copy for draft in fitting for copy in draft.deliveries if not _is_withheld(copy.send)}
    omissions_key = "left-out-election" if selection.leader_wait else "left-out"
    omissions = diagram_sentence(
        omissions_key, shown=len(drawn_copies), sent=recording.delivery_count, round_word=round_word
    )
    notes: list[str] = [omissions]
    if any(len(draft.senders) > 1 for draft in fitting):
        notes.append(diagram_sentence("merged"))
    if len(fitting) < len(drafts):
        notes.append(diagram_sentence("too-many", count=len(drafts) - len(fitting)))
    if not recording.is_complete:
        notes.append(diagram_sentence("long-run"))
    return fitting, notes


def _is_withheld(send: SentMessage) -> bool:
    """Return True for a message that a Byzantine office should have sent, and did not."""
    return send.lie is not None and send.lie.sent_message is None


def _merge_equal_messages(drafts: Sequence[DraftRow]) -> list[DraftRow]:
    """Merge each message that no attack altered into the first row with the same text."""
    first_by_key: dict[object, DraftRow] = {}
    for draft in drafts:
        is_unaltered_message = draft.senders and not any(copy.send.lie for copy in draft.deliveries)
        first = first_by_key.setdefault(draft.text if is_unaltered_message else draft, draft)
        if first is draft:
            continue
        first.rank = min(first.rank, draft.rank)
        first.senders += [sender for sender in draft.senders if sender not in first.senders]
        first.deliveries += draft.deliveries
        first.remarks = []
        for office, mark in draft.marks.items():
            first.marks[office] = choose_stronger_mark(mark, first.marks.get(office, UP))
    return list(first_by_key.values())


def _keep_most_important(drafts: Sequence[DraftRow]) -> list[DraftRow]:
    """Keep as many rows as fit: by rank, then by distance from the violation, or from either end if there is none."""
    anchors = [index for index, draft in enumerate(drafts) if draft.rank is RowRank.VIOLATION] or [0, len(drafts)]

    def rate_importance(index: int) -> tuple[RowRank, int]:
        return drafts[index].rank, min(abs(anchor - index) for anchor in anchors)

    by_importance = sorted(range(len(drafts)), key=rate_importance)
    running_heights = accumulate(drafts[index].line_count for index in by_importance)
    fitting_count = sum(height <= MAX_LINES for height in running_heights)
    return [drafts[index] for index in sorted(by_importance[:fitting_count])]


def _choose_lanes(
    drafts: Sequence[DraftRow], offices: Sequence[OfficeId], waiting: Sequence[OfficeId]
) -> list[OfficeId]:
    """Return the offices that get a lane. Of many: those that broke the rule, lied or wait, and then the busiest."""
    if len(offices) <= MAX_LANES:
        return list(offices)

    activity: Counter[OfficeId] = Counter()
    involved = set(waiting)
    for draft in drafts:
        actors = [office for office, mark in draft.marks.items() if mark in {SENDS, ACTS}]
        activity.update(actors)
        if draft.tone in {"violation", "lie"}:
            involved.update(actors)

    with_lane = sorted(offices, key=lambda office: (office not in involved, -activity[office]))[: MAX_LANES - 1]
    return [office for office in offices if office in with_lane]


def _build_row(
    draft: DraftRow,
    lanes: Sequence[OfficeId],
    starts_and_stops: Sequence[DiagramEvent],
    *,
    has_others: bool,
    has_clock: bool,
) -> Row:
    is_down = {
        event.office: isinstance(event.content, OfficeStopped)
        for event in starts_and_stops
        if event.position < draft.position
    }
    marks = [draft.marks.get(office, DOWN if is_down.get(office) else UP) for office in lanes]
    if has_others:
        other_marks = (mark for office, mark in draft.marks.items() if office not in lanes)
        marks.append(reduce(choose_stronger_mark, other_marks, UP))

    text = draft.text
    if draft.senders:
        text = diagram_sentence("sent-by", senders=" ".join(sorted(draft.senders)), message=text)

    remarks = list(draft.remarks)
    lost_links = sorted({f"{copy.send.office}>{copy.receiver}" for copy in draft.deliveries if copy.is_lost})
    are_marks_ambiguous = len(draft.senders) > 1 or has_others
    if lost_links and are_marks_ambiguous:
        ellipsis = " ..." if len(lost_links) > MAX_LANES else ""
        pairs = " ".join(lost_links[:MAX_LANES]) + ellipsis
        remarks.append(diagram_sentence("lost-between", count=len(lost_links), pairs=pairs))

    at_us = draft.at_us if has_clock else None
    return Row(at_us, "".join(marks), localize_printable(text), tuple(map(localize_printable, remarks)), draft.tone)
