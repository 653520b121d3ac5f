"""Format the answer of a run for the terminal: each question with its answer, grounds and causes, and the steps."""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from msgspec.structs import replace

from ipchain.answers.layout import QuestionLayout, lay_out_answer, lay_out_question
from ipchain.answers.model import Answer, Asked, LawQuestion, StepLine, join_sentences, list_reported_answers
from ipchain.report.document.blocks import Block, Content, HangingLine, Paragraph, StyledText
from ipchain.report.document.terminal import count_columns
from ipchain.report.terminal.printable import PrintableRun
from ipchain.report.timeline.layout import STEP_TONES
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.clauses import answer_clause, as_sentence, join_with_and, make_literal_clause, question_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls

_MAX_ID_WIDTH: Final = 36
_LABEL_WIDTH: Final = 8


def format_explained_question(question: Asked, language: Language = ENGLISH, *, verbose: int = 0) -> Iterator[Block]:
    """Format a question, its answer, its grounds (all if `verbose`) and its causes."""
    explanation = lay_out_question(question)
    yield from _format_question(explanation, language)
    yield from _format_reasons(question, explanation, language, verbose=verbose)


def format_answers(answer: Answer | None, language: Language, *, verbose: int = 0) -> Iterator[Block]:
    """Format any failure of the register, then each answer with its question and grounds, then the notes."""
    if answer is None:
        return
    layout = lay_out_answer(answer, with_minor_notes=bool(verbose))
    for sentence in layout.failure_texts:
        yield HangingLine("", StyledText(sentence.in_language(language), "bad"))
    for question, explanation in zip(list_reported_answers(answer), layout.questions, strict=True):
        yield from _format_question(explanation, language)
        yield from _format_reasons(question, explanation, language, verbose=verbose)
    yield from format_remarks(layout.omissions + layout.remarks, language)


def _format_reasons(
    question: Asked, explanation: QuestionLayout, language: Language, *, verbose: int
) -> Iterator[Block]:
    """Format the grounds (all if `verbose`), the causes and the missing facts of one answer."""
    yield from _format_explanation(_expand_grounds(explanation, question) if verbose else explanation, language)
    yield from _format_law_questions(question, language)


def _format_law_questions(answered: Asked, language: Language) -> Iterator[Block]:
    """Format each missing fact as a question with its replies, once for all offices, and then the YAML to add."""
    questions_by_path: dict[str, list[LawQuestion]] = {}
    for question in answered.law_questions:
        questions_by_path.setdefault(question.path, []).append(question)

    label = question_clause("label-missing").text(language)
    for questions in questions_by_path.values():
        first = questions[0]
        offices = join_with_and(make_literal_clause(question.office_name) for question in questions)
        heading = question_clause("law-question", offices=offices, question=first.question)
        yield format_labelled_text(label, heading.text(language))
        yield from (format_labelled_text("", text) for text in _format_replies(first, language))
        label = ""

    if answered.assume_yaml:
        yield format_labelled_text("", question_clause("state-the-law").text(language))
        # Not indented and not wrapped, so that it can be pasted.
        yield from map(Paragraph, answered.assume_yaml.splitlines())


def _format_replies(question: LawQuestion, language: Language) -> Iterator[str]:
    if question.is_open:
        yield f"  {question_clause('such-as', values=tuple(reply.value for reply in question.replies)).text(language)}"
        return
    width = max(len(reply.value) for reply in question.replies)
    for reply in question.replies:
        yield f"  {reply.value:<{width}}  {reply.text.in_language(language)}"


def format_remarks(remarks: Iterable[LocalizedText], language: Language) -> Iterator[Block]:
    """Format each remark as a note."""
    for remark in remarks:
        label = answer_clause("label-note").text(language)
        yield format_labelled_text(label, StyledText(remark.in_language(language), "doubt"))


def format_steps(steps: Sequence[StepLine], language: Language) -> Iterator[Block]:
    """List the steps by id, with their outcomes and reason codes."""
    time_width = max((len(step.when.en) for step in steps), default=0)
    id_width = compute_id_width(step.step for step in steps)
    for step in steps:
        time = StyledText(f"  {step.when.in_language(language):>{time_width}}  ", "faint")
        outcome = StyledText(step.became.in_language(language), STEP_TONES[step.tone])
        origin = Section("recordal")("added-for", step=step.repeats).text(language) if step.repeats else ""
        yield HangingLine((time, f"{escape_controls(step.step):<{id_width}}  "), (outcome, StyledText(origin, "faint")))


def format_labelled_text(label: str, text: Content, label_width: int = _LABEL_WIDTH) -> HangingLine:
    """Format a text with a faint label in the left margin."""
    padding = " " * (label_width - count_columns(label))
    return HangingLine(StyledText(f"  {label}{padding}  ", "faint"), text)


def compute_id_width(ids: Iterable[str]) -> int:
    """Compute the width of a column of ids: that of the longest, up to a limit."""
    max_length = max((len(escape_controls(identifier)) for identifier in ids), default=0)
    return min(_MAX_ID_WIDTH, max_length)


def _format_question(explanation: QuestionLayout, language: Language) -> Iterator[Block]:
    if explanation.question.en:
        yield HangingLine("", explanation.question.in_language(language))
    for part in explanation.parts:
        yield HangingLine("- ", StyledText(part.in_language(language), "strong"))
    if sentences := explanation.running_text:
        yield HangingLine("", StyledText(join_sentences(sentences, language), "strong"))


def _format_explanation(explanation: QuestionLayout, language: Language) -> Iterator[Block]:
    """Format the grounds and causes. Only the first line of each group carries the group's label."""
    for group_label, texts in explanation.lines():
        for index, text in enumerate(texts):
            label = group_label.in_language(language).lower() if index == 0 else ""
            yield format_labelled_text(label, text.in_language(language))


def _expand_grounds(explanation: QuestionLayout, answered: Asked) -> QuestionLayout:
    """Include all grounds, followed by the ids of the steps on which the answer rests."""
    grounds = (*explanation.main_grounds, *explanation.further)
    if answered.steps:
        step_ids = join_with_and(map(make_literal_clause, answered.steps))
        grounds += (as_sentence(question_clause("rests-on", steps=step_ids)),)
    return replace(explanation, main_grounds=grounds)


def format_answer_section(run: PrintableRun, *, verbose: int) -> Iterator[Block]:
    """Format the answers to the scenario's questions."""
    yield from format_answers(run.summary.answer, run.language, verbose=verbose)
