"""Removes the footnotes of a timeline that would repeat what the report's answer, printed above it, already says.

An answer replies to a question of the scenario, such as who owns a mark, and lists its grounds. A footnote gives the
legal effect of a step, or the rule behind its refusal. `summary.json` stores both only as text, so texts are compared.
"""

from msgspec.structs import replace

from ipchain.report.answers.layout import lay_out_answer
from ipchain.report.answers.model import Answer, Asked, list_reported_answers
from ipchain.report.timeline.model import Timeline, TimelineRow
from ipchain.sentences.catalogue import ENGLISH, get_template
from ipchain.sentences.clauses import answer_clause
from ipchain.sentences.localized import LocalizedText


def drop_repeated_footnotes(timeline: Timeline, answer: Answer | None) -> Timeline:
    """Remove the footnotes that repeat the answer.

    They are:

    - all footnotes of a step whose legal effect the answer explains, unless the step was refused;
    - any footnote whose text is one of the answer's main grounds.
    """
    if answer is None:
        return timeline
    explained_steps = {step for question in list_reported_answers(answer) for step in _list_explained_steps(question)}
    grounds = [ground.en.lower() for question in lay_out_answer(answer).questions for ground in question.main_grounds]
    for question in list_reported_answers(answer):
        if question.kind == "outcome":  # its first ground may be collapsed because the answer contains it
            grounds += (ground.en.lower() for ground in question.because[:1])

    def repeats_ground(footnote: LocalizedText) -> bool:
        statement = _strip_opening(footnote.en.lower())
        return any(ground.endswith(statement) for ground in grounds)

    def select_notes(row: TimelineRow) -> tuple[LocalizedText, ...]:
        if row.subject in explained_steps and row.tone != "refused":
            return ()
        return tuple(note for note in row.notes if not repeats_ground(note))

    return replace(timeline, rows=tuple(replace(row, notes=select_notes(row)) for row in timeline.rows))


def _strip_opening(footnote: str) -> str:
    """Remove the opening words that a footnote has and a ground lacks: the label of a rule, or an "as of" date."""
    rule_label, _, _ = get_template(ENGLISH, answer_clause.name, "rule").partition("{")
    date_label, _, _ = get_template(ENGLISH, answer_clause.name, "as-of").partition("{")
    if footnote.startswith(date_label):
        return footnote.partition(", ")[2]
    return footnote.removeprefix(rule_label)


def _list_explained_steps(question: Asked) -> tuple[str, ...]:
    """List the steps whose legal effect on the last day of the run this answer and its grounds explain."""
    if "as_of" in question.slots or not question.because:
        return ()
    if question.kind == "legal_effect":
        return (question.slots["of"],)
    return question.steps if question.kind in {"owner", "priority_date"} else ()
