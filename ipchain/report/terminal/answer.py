"""Formats the answers to a scenario's questions for the terminal, and the list of its steps.

Each question (`Asked`) is printed with its value or table, then its grounds (`because`), then any facts of law that
are missing. Last come its reruns (`but_for`): how the answer changes if the run is repeated with one change.
The summary stores grounds and notes only as text, so repetitions among them are found by comparing texts.
"""

from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from msgspec.structs import replace

from ipchain.report.answers.bottlenecks import describe_bottlenecks
from ipchain.report.answers.layout import lay_out_answer, lay_out_question
from ipchain.report.answers.model import (
    Answer,
    Asked,
    LawQuestion,
    PortfolioRow,
    StepLine,
    has_asked_question,
    list_reported_answers,
)
from ipchain.report.document.blocks import (
    Block,
    Content,
    HangingLine,
    Paragraph,
    StyledText,
    TerminalColumn,
    TerminalTable,
)
from ipchain.report.document.terminal import BLANK, count_columns, pad_left, pad_right
from ipchain.report.portfolio_table import build_portfolio_table
from ipchain.report.terminal.jurisdictions import format_jurisdiction_table
from ipchain.report.terminal.printable import PrintableRun
from ipchain.report.terminal.reruns import format_reruns
from ipchain.report.terminal.values import format_value_answer
from ipchain.report.timeline.layout import STEP_TONES
from ipchain.scenario.completing.assumption_names import assumed_clause
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.clauses import answer_clause, as_sentence, join_with_and, make_literal_clause, question_clause
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls

_MAX_ID_WIDTH: Final = 36
_LABEL_WIDTH: Final = 8
_MAX_RIGHTS_PER_GROUP: Final = 20


def format_answer_section(run: PrintableRun, *, verbose: int) -> list[Block]:
    """Format the answers to the scenario's questions, followed by a blank line. Without `ask`, only the remarks."""
    answer = run.summary.answer
    if answer is None:
        return []
    if run.summary.bottlenecks:  # they are among the notices of the run
        saturation = as_sentence(describe_bottlenecks(run.summary.bottlenecks))
        answer = replace(answer, remarks=tuple(remark for remark in answer.remarks if remark != saturation))

    if verbose or has_asked_question(answer):
        blocks = list(format_answers(answer, run.language, verbose=verbose))
    else:
        blocks = list(_format_notes(lay_out_answer(answer).remarks, run.language))
    return [*blocks, BLANK] if blocks else []


def format_explained_question(question: Asked, language: Language = ENGLISH, *, verbose: int = 0) -> Iterator[Block]:
    """Format a question, its answer, its grounds (all if `verbose`) and its reruns."""
    yield from _format_answered_question(question, language, verbose=verbose)
    yield from format_reruns(question.but_for, language)


def format_answers(answer: Answer, language: Language, *, verbose: int = 0) -> Iterator[Block]:
    """Format each answer with its question, grounds and reruns, and then the notes."""
    minor_notes = () if verbose else answer.minor_notes
    questions = list_reported_answers(answer)
    step_labels = {line.step: line.label for line in answer.steps}
    causes = []
    for index, question in enumerate(questions):
        if index:
            yield BLANK
        causes = [cause for cause in question.but_for if cause.said not in minor_notes]
        steps = tuple(step_labels.get(step_id, step_id) for step_id in question.steps)
        labelled_question = replace(question, but_for=tuple(causes), steps=steps)
        yield from format_explained_question(labelled_question, language, verbose=verbose)

    # Drop the notes that repeat a printed ground. Compare their endings, because the note may begin with a date.
    grounds = tuple(
        ground.en.lower() for question in questions for ground in _select_grounds(question, verbose=verbose)
    )
    main_notes = (note for note in (*answer.left_out, *answer.remarks) if note not in minor_notes)
    notes = [note for note in main_notes if not note.en.lower().endswith(grounds)]
    if notes and (causes or len(questions) > 1):
        yield BLANK
    yield from _format_notes(notes, language)


def _format_answered_question(question: Asked, language: Language, *, verbose: int) -> Iterator[Block]:
    """Format the question in bold, then its table or its values, or else its sentence, and then the grounds."""
    values: Sequence[Block] = ()
    if question.question.en:  # a statement has no question that would explain values
        yield _format_question(question, language)
        if question.table:
            values = list(format_jurisdiction_table(question.table, language))
        elif question.portfolio:
            values = [_format_portfolio(question.portfolio, language, verbose=verbose)]
        else:
            values = format_value_answer(question, language, with_grounds=not verbose)
    yield from values
    if verbose or not values:
        yield from _format_sentence(question, language)

    if verbose or not values or question.table or question.portfolio:
        if values and not verbose:
            label = answer_clause("label-note").text(language)
        else:
            label = question_clause(lay_out_question(question).grounds_label).text(language)
        for index, ground in enumerate(_select_grounds(question, verbose=verbose)):
            yield _format_labelled_text("" if index else label, ground.in_language(language))
    yield from _format_law_questions(question, language)
    if question.holdings_yaml:
        yield _format_labelled_text("", Section("portfolio")("unite").text(language))
        yield from map(Paragraph, question.holdings_yaml.split("\n"))  # ends with a blank line


def _format_portfolio(rows: Sequence[PortfolioRow], language: Language, *, verbose: int) -> Block:
    table = build_portfolio_table(rows, language, len(rows) if verbose else _MAX_RIGHTS_PER_GROUP)
    return TerminalTable([TerminalColumn(heading.upper()) for heading in table.headings], table.rows, key_columns=2)


def _format_question(question: Asked, language: Language) -> Block:
    """Format the question in bold.

    An answer that rests on assumed law is marked in its sentence. A table has no sentence, so the mark goes here.
    """
    is_marked = question.table is not None and question.table.is_law_assumed
    mark = assumed_clause("marked", what="").text(language) if is_marked else ""
    return HangingLine("", (StyledText(question.question.in_language(language), "strong"), StyledText(mark, "doubt")))


def _format_sentence(question: Asked, language: Language) -> Iterator[Block]:
    if question.parts:
        yield from (HangingLine("  - ", part.in_language(language)) for part in question.parts)
    else:
        yield HangingLine("  ", question.answer.in_language(language))


def _select_grounds(question: Asked, *, verbose: int) -> Sequence[LocalizedText]:
    """Select the grounds to print below an answer.

    - With `verbose`: all grounds, and the ids of the steps that the answer rests on.
    - Below a table: only the table's notes that are grounds.
    - Otherwise: the main grounds.
    """
    explanation = lay_out_question(question)
    if not verbose and question.table and question.question.en:
        return [note for note in question.table.notes if note in question.because]
    if not verbose:
        return explanation.main_grounds

    grounds = [*explanation.main_grounds, *explanation.further]
    if question.steps:
        step_ids = join_with_and(map(make_literal_clause, question.steps))
        grounds.append(as_sentence(question_clause("rests-on", steps=step_ids)))
    return grounds


def _format_law_questions(answered: Asked, language: Language) -> Iterator[Block]:
    """Ask for each fact of law that the answer lacks, with its possible replies. Then give the YAML that states it."""
    questions_by_path: dict[str, list[LawQuestion]] = {}
    for question in answered.law_questions:
        questions_by_path.setdefault(question.path, []).append(question)

    label = question_clause("label-missing").text(language)
    for questions in questions_by_path.values():
        first = questions[0]
        offices = join_with_and(make_literal_clause(question.office_name) for question in questions)
        heading = question_clause("law-question", offices=offices, question=first.question)
        yield _format_labelled_text(label, heading.text(language))
        yield from _format_replies(first, language)
        label = ""

    if answered.assume_yaml:
        yield _format_labelled_text("", question_clause("state-the-law").text(language))
        # Not indented and not wrapped, so that it can be pasted.
        yield from map(Paragraph, answered.assume_yaml.splitlines())


def _format_replies(question: LawQuestion, language: Language) -> Iterator[Block]:
    indent = " " * (_LABEL_WIDTH + 6)
    if question.is_open:
        examples = question_clause("such-as", values=tuple(reply.value for reply in question.replies))
        yield HangingLine(indent, examples.text(language))
        return
    width = max(len(reply.value) for reply in question.replies)
    for reply in question.replies:
        yield HangingLine(f"{indent}{reply.value:<{width}}  ", reply.text.in_language(language))


def _format_notes(remarks: Iterable[LocalizedText], language: Language) -> Iterator[Block]:
    """Format each remark as a note."""
    for remark in remarks:
        label = answer_clause("label-note").text(language)
        yield _format_labelled_text(label, StyledText(remark.in_language(language), "doubt"))


def format_steps(steps: Sequence[StepLine], language: Language) -> Iterator[Block]:
    """List the steps by id, with their outcomes and reason codes."""
    time_width = max((count_columns(step.when.in_language(language)) for step in steps), default=0)
    id_width = _compute_id_width(step.label for step in steps)
    for step in steps:
        time = StyledText(f"  {pad_left(step.when.in_language(language), time_width)}  ", "faint")
        outcome = StyledText(step.became.in_language(language), STEP_TONES[step.tone])
        origin = Section("recordal")("added-for", step=step.repeats).text(language) if step.repeats else ""
        step_id = pad_right(escape_controls(step.label), id_width)
        yield HangingLine((time, f"{step_id}  "), (outcome, StyledText(origin, "faint")))


def _format_labelled_text(label: str, text: Content) -> HangingLine:
    """Format a text with a faint label in the left margin."""
    return HangingLine(StyledText(f"  {pad_right(label, _LABEL_WIDTH)}  ", "faint"), text)


def _compute_id_width(ids: Iterable[str]) -> int:
    """Compute the width of a column of ids: that of the longest, up to a limit."""
    max_length = max((count_columns(escape_controls(identifier)) for identifier in ids), default=0)
    return min(_MAX_ID_WIDTH, max_length)
