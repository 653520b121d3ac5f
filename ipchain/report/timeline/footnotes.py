"""Removes the footnotes of a timeline that repeat the answer above it, or its grounds."""

from msgspec.structs import replace

from ipchain.report.answers.layout import lay_out_answer
from ipchain.report.answers.model import Answer, Asked, list_reported_answers
from ipchain.report.timeline.model import Timeline, TimelineRow
from ipchain.sentences.catalogue import ENGLISH, get_template
from ipchain.sentences.clauses import answer_clause
from ipchain.sentences.localized import LocalizedText


def drop_repeated_footnotes(timeline: Timeline, answer: Answer | None) -> Timeline:
    """Remove the footnotes of the steps whose legal effect an answer explains, and those that are main grounds."""
    if answer is None:
        return timeline
    explained_steps = {step for answered in list_reported_answers(answer) for step in _list_explained_steps(answered)}
    grounds = [ground.en.lower() for question in lay_out_answer(answer).questions for ground in question.main_grounds]
    for answered in list_reported_answers(answer):
        if answered.kind == "outcome":  # its first ground may be collapsed because the answer contains it
            grounds += (ground.en.lower() for ground in answered.because[:1])

    def is_ground(footnote: LocalizedText) -> bool:
        fact = _strip_opening(footnote.en.lower())
        return any(ground.endswith(fact) for ground in grounds)

    def select_notes(row: TimelineRow) -> tuple[LocalizedText, ...]:
        if row.subject in explained_steps and row.tone != "refused":
            return ()
        return tuple(note for note in row.notes if not is_ground(note))

    return replace(timeline, rows=tuple(replace(row, notes=select_notes(row)) for row in timeline.rows))


def _strip_opening(footnote: str) -> str:
    """Remove the label of a rule, or the date of a legal effect. A ground has neither."""
    rule_label, _, _ = get_template(ENGLISH, answer_clause.name, "rule").partition("{")
    date_label, _, _ = get_template(ENGLISH, answer_clause.name, "as-of").partition("{")
    if footnote.startswith(date_label):
        return footnote.partition(", ")[2]
    return footnote.removeprefix(rule_label)


def _list_explained_steps(answered: Asked) -> tuple[str, ...]:
    """List the steps whose legal effect on the last day of the run this answer and its grounds explain."""
    if "as_of" in answered.slots or not answered.because:
        return ()
    if answered.kind == "legal_effect":
        return (answered.slots["of"],)
    return answered.steps if answered.kind in {"owner", "ranks_from"} else ()
