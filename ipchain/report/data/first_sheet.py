"""Collects the overview at the top of a run's page, which is its first sheet when printed.

It has a row for each setting, step, fault and load of the scenario, such as "A assigns the mark to B", with its date
and outcome. It also lists the legal sources that the run's answers cite.
"""

from collections.abc import Iterator
from typing import Annotated, Final

from msgspec import Meta, Struct, field

from ipchain.report.answers.expected_subjects import reply_on_expected_subjects
from ipchain.report.answers.layout import lay_out_answer
from ipchain.report.answers.model import (
    Answer,
    QuestionReply,
    Tone,
    join_sentences,
    list_reported_answers,
    split_sentences,
)
from ipchain.report.answers.replies import reply_to
from ipchain.report.answers.rows import Row, RowKind, list_rows_of_run
from ipchain.report.answers.tags import collect_arguments
from ipchain.report.captions import caption_fault, caption_step
from ipchain.report.data.localized import wrap_author_text
from ipchain.scenario.completing.questions import list_questions
from ipchain.sentences.catalogue import ENGLISH
from ipchain.sentences.clauses import as_sentence, join_clauses
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

MAX_FIRST_SHEET_ROWS: Final = 20
"""The limit for the visible rows, and also for the rows in the collapsed section below them."""


class FirstSheetRow(Struct, frozen=True, kw_only=True):
    """One setting, step, fault or load of the scenario. `name` is a noun phrase for it.

    `tone` is the colour of its outcome, and `is_off` means that it was switched off for this run.
    """

    id: str
    kind: RowKind
    number: Annotated[int, Meta(description="of a step: its place in the file; else 0")]
    when: LocalizedText | None
    caption: LocalizedText = field(name="said")
    name: LocalizedText
    outcome: Annotated[LocalizedText | None, Meta(description="null: plain success")]
    tone: Tone
    is_off: bool


class FirstSheet(Struct, frozen=True, kw_only=True):
    """The data of the first sheet.

    - `rows`: the visible rows, which concern the first question.
    - `collapsed_rows`: further rows, in a collapsed section below.
    - `left_out`: the number of rows that fit into neither.
    """

    description: LocalizedText | None
    setting: LocalizedText
    rows: tuple[FirstSheetRow, ...]
    collapsed_rows: tuple[FirstSheetRow, ...] = field(name="others")
    left_out: int
    sources: Annotated[LocalizedText | None, Meta(description="what the main grounds of the answers cite")] = None


def gather_first_sheet(run: RunFacts, answer: Answer | None) -> FirstSheet:
    """Collect the first sheet's data. If there are too many rows, prefer those that decide the answer, then faults."""
    scenario = run.scenario
    all_rows = list_rows_of_run(run, with_paths=False)
    decisive_ids = _find_decisive_ids(answer)

    # `switch` is a row's id, and `touches` means that a step concerns the first question.
    relevant_rows = [row for row in all_rows if row.kind != "step" or row.touches or row.switch in decisive_ids]
    # False sorts first: decisive rows precede the rest, and within each group the steps come last.
    relevant_rows.sort(key=lambda row: (row.switch not in decisive_ids, row.kind == "step"))
    visible_rows = relevant_rows[:MAX_FIRST_SHEET_ROWS]
    visible_keys = {(row.kind, row.switch) for row in visible_rows}
    collapsed_rows = [row for row in all_rows if (row.kind, row.switch) not in visible_keys][:MAX_FIRST_SHEET_ROWS]
    has_model_row = any(row.switch == "consensus.protocol" for row in visible_rows)

    return FirstSheet(
        description=wrap_author_text(scenario.description) if scenario.description else None,
        setting=as_sentence(_describe_setting(run, has_model_row=has_model_row)),
        rows=tuple(_convert_row(run, row) for row in all_rows if (row.kind, row.switch) in visible_keys),
        collapsed_rows=tuple(_convert_row(run, row) for row in collapsed_rows),
        left_out=len(all_rows) - len(visible_rows) - len(collapsed_rows),
        sources=_list_sources(run, answer),
    )


def _list_sources(run: RunFacts, answer: Answer | None) -> LocalizedText | None:
    """List the citations in the main grounds of the answers, each once. None if they cite nothing."""
    if answer is None:
        return None
    main_text = " ".join(ground.en for question in lay_out_answer(answer).questions for ground in question.main_grounds)
    grounds = tuple(reply.grounds for reply in _list_reported_replies(run, answer))
    citations = dict.fromkeys(citation for citation in _find_citations(grounds) if citation in main_text)
    return as_sentence(join_clauses(citations)) if citations else None


def _list_reported_replies(run: RunFacts, answer: Answer) -> list[QuestionReply]:
    """Answer the reported questions again. The stored answer is plain text, but a reply marks its citations."""
    if not answer.statements:
        return [reply_to(run, question) for question in list_questions(run.scenario)]
    failure, _ = split_sentences(answer)
    return list(reply_on_expected_subjects(run, answer.questions[0], join_sentences(failure, ENGLISH)).values())


def _find_citations(argument: object) -> Iterator[Sentence]:
    """Yield the citations in a clause, with their qualifications, such as "inferred from"."""
    if isinstance(argument, Sentence) and argument.section == "citation" and not argument.arguments.get("is_list"):
        if any(collect_arguments(argument, "is_authority")):
            yield argument
    elif isinstance(argument, Sentence):
        yield from _find_citations(tuple(argument.arguments.values()))
    elif isinstance(argument, tuple):
        for element in argument:
            yield from _find_citations(element)


def _find_decisive_ids(answer: Answer | None) -> set[str]:
    """Find the ids of the rows on which an answer rests.

    These are the steps that the answer cites, and its but-for causes: the rows whose change did not give the same
    answer. A cause that changes several rows joins their ids with `+`.
    """
    if answer is None:
        return set()
    row_ids: set[str] = set()
    for question in list_reported_answers(answer):
        row_ids.update(question.steps)
        for cause in question.but_for:
            if cause.finding != "same":
                row_ids.update(cause.change.split("+"))
    return row_ids


def _describe_setting(run: RunFacts, *, has_model_row: bool) -> Sentence:
    """Describe the ledgers and their offices. Name a shared ledger's consensus model unless a row already does."""
    say = Section("first-sheet")
    scenario = run.scenario
    if scenario.ledgers:
        return join_clauses(
            say("ledger", name=ledger.name, offices=run.names.offices(ledger.offices)) for ledger in scenario.ledgers
        )

    shared_ledger = say("one-ledger", count=len(scenario.offices))
    if has_model_row:
        return shared_ledger
    return say("under", what=shared_ledger, model=scenario.consensus.name)


def _find_caption(run: RunFacts, row: Row) -> LocalizedText:
    """Caption a step or fault from the scenario itself, so that the author's own text stays marked as the author's."""
    if row.kind == "step" and row.switch in run.steps:
        return caption_step(run.steps[row.switch], run.scenario, run.names)
    if row.kind == "fault":
        for fault in run.scenario.faults:
            if fault.id == row.switch:
                return caption_fault(fault, run.scenario, run.names)
    return row.said


def _convert_row(run: RunFacts, row: Row) -> FirstSheetRow:
    return FirstSheetRow(
        id=row.switch,
        kind=row.kind,
        number=row.number,
        when=row.day,
        caption=_find_caption(run, row),
        name=row.name,
        outcome=row.outcome,
        tone=row.tone,
        is_off=row.state != "on",
    )
