"""Shortens the answers of a comparison that are words rather than numbers, so that they fit into a grid.

Each cell (one combination of variants) gets a short value, such as `no`. Reasons and legal grounds become footnotes.
"""

from collections import Counter
from collections.abc import Iterator
from typing import Final, NamedTuple

from ipchain.report.comparison.questions import split_off_reason
from ipchain.report.comparison.summary import QuestionSummary, ReplyInCell
from ipchain.report.comparison.wording import describe_run_share
from ipchain.report.page.words import Localizer

_MAX_ANSWERS_PER_CELL: Final = 3


class ShortAnswers(NamedTuple):
    """The lines of each cell, and the cells that each footnote concerns. `heading` says what the values are."""

    lines_by_cell: dict[str, list[str]]
    cells_by_note: dict[str, set[str]]
    heading: str = ""


def shorten_answers(question: QuestionSummary, words: Localizer) -> ShortAnswers:
    """Give each cell's answer, or count its answers if the runs disagree."""
    counts_by_cell: dict[str, Counter[str]] = {}
    for reply in question.replies:
        value, _ = _split_reply(reply, words)
        counts_by_cell.setdefault(reply.cell, Counter())[value] += len(reply.seeds)

    cells_by_note: dict[str, set[str]] = {}
    for reply in question.replies:
        for note in _list_notes(reply, words, names_value=len(counts_by_cell[reply.cell]) > 1):
            cells_by_note.setdefault(note, set()).add(reply.cell)

    lines_by_cell = {cell: _list_answers(counts, words) for cell, counts in counts_by_cell.items()}
    is_in_law = any(reply.brief and reply.brief.is_in_law for reply in question.replies)
    return ShortAnswers(lines_by_cell, cells_by_note, words.say("comparison-view.head-in-law") if is_in_law else "")


def count_cells_by_answer(question: QuestionSummary, words: Localizer) -> str:
    """Say in one sentence how many cells give each short answer. With many answers, refer to the table."""
    answers = shorten_answers(question, words)
    varies = words.say("comparison-view.varies-by-seed")
    counts = Counter(lines[0] if len(lines) == 1 else varies for lines in answers.lines_by_cell.values())
    if not 0 < len(counts) <= _MAX_ANSWERS_PER_CELL:
        return words.say("compared.many-answers")

    clauses = (
        words.say("comparison-view.answer-count", answer=answer, count=count, total=counts.total())
        for answer, count in counts.most_common()
    )
    text = words.say("comparison-view.separator").join(clauses)
    if answers.heading:
        text = words.say("compared.colon").join((answers.heading.lower(), text))

    assumed_mark = words.say("assumed.marked", what="")
    are_assumed = [assumed_mark in words.localize(reply.answer) for reply in question.replies]
    if any(are_assumed) and assumed_mark not in text:
        text = words.say("assumed.marked" if all(are_assumed) else "comparison-view.partly-assumed", what=text)
    return words.say("compared.sentence", what=text)


def _split_reply(reply: ReplyInCell, words: Localizer) -> tuple[str, str]:
    return split_off_reason(words.localize(reply.brief.value if reply.brief else reply.answer), words)


def _list_notes(reply: ReplyInCell, words: Localizer, *, names_value: bool) -> Iterator[str]:
    """Yield the reason, the grounds and the assumptions. With `names_value`, each says which answer it concerns."""
    value, reason = _split_reply(reply, words)
    notes = [reason, *map(words.localize, reply.brief.notes if reply.brief else ())]
    for note in filter(None, notes):
        text = words.say("compared.colon").join((value, note)) if names_value else note
        yield words.say("compared.sentence", what=text)


def _list_answers(counts: Counter[str], words: Localizer) -> list[str]:
    if len(counts) == 1:
        return list(counts)
    lines = [
        words.say("compared.so-often", answer=answer, runs=describe_run_share(count, counts.total(), words))
        for answer, count in counts.most_common(_MAX_ANSWERS_PER_CELL)
    ]
    if omitted_count := len(counts) - len(lines):
        lines.append(words.say("compared.more", count=omitted_count))
    return lines
