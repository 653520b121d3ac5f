"""Builds the data that the workbench's page shows for a run, a comparison or advice."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import count, pairwise
from typing import Final

from msgspec import Struct, structs

from ipchain.api.result import Result, reading_of
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace.events import RegisterShown
from ipchain.problems import MAX_PROBLEMS_SHOWN
from ipchain.report.answers.layout import Texts, lay_out_answer
from ipchain.report.answers.model import Asked, QuestionReply, RegisterState, StepLine, split_sentences
from ipchain.report.answers.owned_parts import list_owned_parts
from ipchain.report.answers.replies import reply_to
from ipchain.report.answers.rows import Row, expand_reason_codes, list_rows_of_run, list_rows_without_run
from ipchain.report.answers.short import format_heading, list_reason_parts
from ipchain.report.answers.statements import split_by_place, state_without_question
from ipchain.report.comparison.answer import build_comparison_answer
from ipchain.report.comparison.summary import AnswerTable, ComparisonSummary
from ipchain.report.measure_tiles import MeasureTile, build_measure_tiles
from ipchain.report.page.alone import render_standalone_picture
from ipchain.scenario.completing.questions import has_written_question, list_questions
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.holdings import Holdings
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.catalogue import Language
from ipchain.sentences.clauses import as_clause, as_sentence
from ipchain.sentences.localized import LocalizedText, with_translations
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.tools.advice.model import Advice
from ipchain.tools.advice.needs.model import Needs
from ipchain.tools.advice.report.wording import describe_recommendation, describe_run_count, list_key_facts
from ipchain.tools.workbench import expectations
from ipchain.tools.workbench.expectations import Expectations
from ipchain.tools.workbench.hints import (
    list_cell_values,
    list_written_changes,
    order_switches,
    serialise_value,
    shorten_reply,
    shorten_without_mark,
)
from ipchain.tools.workbench.law import LawView, build_law_view
from ipchain.tools.workbench.loading import LoadedText, WarningView
from ipchain.tools.workbench.slot_errors import translate_or_keep_english

_MAX_RIGHTS: Final = 200
"""How many rights of each register file a drop-down offers."""

say: Final = Section("workbench")


class RightOption(Struct, frozen=True, rename="camel"):
    """A right for the drop-downs. A new dealing starts from its `owner`, at its `office`; both may be empty."""

    id: str
    words: str
    owner: str
    office: str
    is_imported: bool


class ImportSummary(Struct, frozen=True):
    """The import of one office's register files: how many records were taken and how many refused.

    `remarks` describe the first refused records, and the assumptions that were made.
    """

    office: str
    taken: int
    refused: int
    remarks: tuple[LocalizedText, ...]


class StepReference(Struct, frozen=True):
    """A step on which an answer rests: the id of its switch on the page, and its number."""

    switch: str
    number: int


class QuestionView(Struct, frozen=True, kw_only=True, rename="camel"):
    """A question with its full `answer`, and with the same answer split into a `short` form and its `reason`."""

    question: LocalizedText
    answer: Texts
    kind: str
    slots: Mapping[str, str]
    short: LocalizedText
    reason: LocalizedText | None = None
    parts: Texts = ()
    """An answer that differs between jurisdictions, as a list that replaces `reason`, or `short` if there is none."""
    unmarked_short: LocalizedText | None = None
    """Under assumed law: `short` without that mark, which the page shows as a badge."""
    value: str
    """The answer in a form that is equal for equal answers."""
    grounds: Texts = ()
    main_grounds: tuple[int, ...] = (0, 1)
    """The positions of the grounds that are shown first."""
    ground_rows: tuple[tuple[str, ...], ...] = ()
    """For each ground, the steps that it names."""
    rests_on: tuple[StepReference, ...] = ()
    unknown: Texts = ()
    """What the run leaves open, and what the model lacks."""


class AnswerView(Struct, frozen=True, kw_only=True, rename="camel"):
    """The answer of a run, a comparison or advice."""

    title: LocalizedText
    description: LocalizedText = with_translations("")
    sentences: tuple[LocalizedText, ...]
    """The sentences before the `questions`, such as a failure of the register."""
    register: RegisterState
    questions: tuple[QuestionView, ...] = ()
    is_question_guessed: bool = False
    """Whether the file has no `ask`. The page then shows no question, and its answer is a statement."""
    statements: Texts = ()
    """Without `ask`: what the run shows on the other subjects of the expectations."""
    table: AnswerTable | None = None
    """The options of a comparison, side by side."""
    table_notes: Texts = ()
    facts: tuple[tuple[LocalizedText, LocalizedText], ...] = ()
    """Pairs of a label and a text, such as the key facts of advice."""
    basis: LocalizedText | None = None
    """How many seeds or runs it rests on."""
    has_more_seeds: bool = False
    """Whether a comparison was run with only some of its seeds."""
    remarks: tuple[LocalizedText, ...] = ()
    warnings: tuple[WarningView, ...] = ()
    minor_notes: Texts = ()
    """Those of the `remarks`, and of what a question leaves `unknown`, that are collapsed."""
    steps: tuple[StepLine, ...] = ()
    rows: tuple[Row, ...] = ()
    switches: tuple[str, ...] = ()
    """The switches of the rows, in the order in which they are tried as causes of the answer."""
    listed_changes: tuple[str, ...] = ()
    """The changes under the first question's `but_for`. One that amounts to a switch has the name of that switch."""
    law: LawView = LawView()
    expectations: Expectations = Expectations()
    picture: Mapping[Language, str] | None = None
    rights: tuple[RightOption, ...] = ()
    owners: Mapping[str, str] = {}
    """The names of the imported owners that are no parties, by provisional ids."""
    registers: tuple[ImportSummary, ...] = ()
    duration_s: int = 0
    trace_hash: str = ""
    replays: Mapping[str, str] = {}
    """The text of each scenario that the page links to, by its path."""
    tiles: tuple[MeasureTile, ...] = ()
    """The measures of a single run."""


def build_run_view(result: Result, story: Scenario, loaded: LoadedText) -> AnswerView:
    """Build the view of a finished run. `story` is the scenario as it was loaded, before the run changed anything."""
    answer = result.answer
    summary, run = reading_of(result)
    layout = lay_out_answer(answer, with_minor_notes=True)
    rows = list_rows_of_run(run, story)

    questions = zip(list_questions(run.scenario), answer.questions, strict=True)
    views = [_build_question_view(run, story, rows, *forms) for forms in questions]
    _, caveat = split_sentences(answer)
    views[-1] = structs.replace(views[-1], answer=(*views[-1].answer, *caveat))
    first, *others = views
    unknown = (*caveat, *answer.left_out)
    owner_ids = _choose_owner_ids(run.scenario)
    return AnswerView(
        title=_get_title(story),
        description=with_translations(story.description),
        sentences=layout.failure_texts,
        register=answer.register,
        questions=(structs.replace(first, unknown=unknown), *others),
        is_question_guessed=not has_written_question(story),
        statements=tuple(_list_statements(answer.statements, answer.questions[0])),
        remarks=layout.remarks,
        warnings=loaded.warnings,
        minor_notes=answer.minor_notes,
        steps=tuple(_expand_reasons(line, run) for line in answer.steps),
        rows=rows,
        switches=order_switches(rows, story),
        listed_changes=list_written_changes(story),
        law=build_law_view(run, story, reply_to(run, list_questions(run.scenario)[0])),
        expectations=expectations.summarise_run(run, loaded.ignored_expectations),
        picture=render_standalone_picture(summary, run),
        rights=_list_right_options(run, owner_ids),
        owners={party_id: name for name, party_id in owner_ids.items()},
        registers=tuple(map(_summarise_import, story.holdings)),
        duration_s=story.duration_us // 1_000_000,
        trace_hash=result.trace_hash,
        tiles=build_measure_tiles(run),
    )


def _list_statements(statements: Sequence[Asked], guess: Asked) -> Iterator[LocalizedText]:
    """Yield the sentences of the statements, except the one that the page shows as the answer to `guess`."""
    for statement in statements:
        if (statement.kind, statement.slots) != (guess.kind, guess.slots):
            yield from (text for text in (statement.question, *(statement.parts or (statement.answer,))) if text.en)


def _build_question_view(
    run: RunFacts, story: Scenario, rows: Sequence[Row], question: Question, answered: Asked
) -> QuestionView:
    reply = reply_to(run, question)
    short = shorten_reply(reply, story)
    step_rows = {row.switch: row for row in rows if row.kind == "step"}

    steps_by_ground = {}
    for ground in reply.grounds:
        steps_by_ground[as_sentence(ground)] = [step for step in _list_named_steps(ground) if step in step_rows]
    deciding_rows = [step_rows[step] for step in answered.steps if step in step_rows]

    return QuestionView(
        question=answered.question,
        answer=(answered.answer,),
        kind=answered.kind,
        slots=answered.slots,
        short=short.headline,
        reason=short.reason,
        parts=_list_parts(reply, answered, story),
        unmarked_short=shorten_without_mark(reply.answer) if has_written_question(story) else None,
        value=serialise_value(reply.value),
        grounds=answered.because,
        main_grounds=answered.main_grounds,
        ground_rows=tuple(tuple(dict.fromkeys(steps_by_ground.get(ground, ()))) for ground in answered.because),
        rests_on=tuple(StepReference(row.switch, row.number) for row in deciding_rows),
    )


def _list_parts(reply: QuestionReply, answered: Asked, story: Scenario) -> Texts:
    """List an answer by jurisdiction. Empty if that would give a single item."""
    if not answered.parts:
        return ()
    if has_written_question(story):
        parts = list_reason_parts(reply.answer)
    else:
        statement = state_without_question(reply)
        parts = tuple(map(as_sentence, split_by_place(statement))) if statement else ()
    return parts if len(parts) > 1 else ()


def _list_named_steps(fact: object) -> Iterator[str]:
    """Yield the ids of the steps that a sentence names, at any depth. The name of an act keeps its step as a fact."""
    if isinstance(fact, Sentence):
        if isinstance(step := fact.arguments.get("step"), str):
            yield step
        for inner_fact in fact.arguments.values():
            yield from _list_named_steps(inner_fact)
    elif isinstance(fact, tuple):
        for part in fact:
            yield from _list_named_steps(part)


def build_comparison_view(
    summary: ComparisonSummary, story: Scenario, loaded: LoadedText, seeds: tuple[int, int]
) -> AnswerView:
    """Build the view of a comparison. `seeds` is the number of seeds that were run, and the number in the file."""
    answer = build_comparison_answer(summary)
    rows = list_rows_without_run(story)
    sentences = answer.sentences

    # The answer is a flat list of sentences, in which each question is followed by the sentences that answer it.
    questions_by_text = {question.question.en: question for question in summary.questions}
    starts = [index for index, sentence in enumerate(sentences) if sentence.en in questions_by_text]
    starts.append(len(sentences))

    def build_question_view(question: LocalizedText, replies: Texts) -> QuestionView:
        compared = questions_by_text[question.en]
        return QuestionView(
            question=question,
            answer=replies,
            kind=compared.kind,
            slots=compared.slots,
            short=format_heading(as_clause(replies[0])),
            value=serialise_value(list_cell_values(compared)),
            grounds=replies[1:],
            ground_rows=((),) * len(replies[1:]),
        )

    return AnswerView(
        title=_get_title(story),
        description=with_translations(story.description),
        sentences=sentences[: starts[0]],
        register=answer.register,
        questions=tuple(
            build_question_view(sentences[start], sentences[start + 1 : end]) for start, end in pairwise(starts)
        ),
        table=answer.table,
        table_notes=answer.list_table_notes(),
        basis=say("seeds-played", count=seeds[0], total=seeds[1]).localize(),
        has_more_seeds=seeds[0] < seeds[1],
        remarks=tuple(answer.list_further_caveats()),
        warnings=loaded.warnings,
        rows=rows,
        switches=order_switches(rows, story),
        expectations=expectations.summarise_comparison(story, summary, loaded.ignored_expectations),
        duration_s=story.duration_us // 1_000_000,
    )


def build_advice_view(needs: Needs, advice: Advice) -> AnswerView:
    """Build the view of advice. It has no rows: the page makes one for each need from the text of the file."""
    return AnswerView(
        title=_get_title(needs),
        sentences=(describe_recommendation(advice).localize(),),
        register="whole",
        facts=tuple((label.localize(), text.localize()) for label, text in list_key_facts(advice)),
        basis=describe_run_count(advice).localize(),
        replays=advice.replays,
    )


def _expand_reasons(line: StepLine, run: RunFacts) -> StepLine:
    return structs.replace(line, became=expand_reason_codes(line.became, run.steps[line.step].verb))


def _get_title(source: Scenario | Needs) -> LocalizedText:
    return with_translations(source.title or source.name)


def _summarise_import(holdings: Holdings) -> ImportSummary:
    remarks = tuple(
        translate_or_keep_english(say("file-remark"), str(remark))
        for remark in (*holdings.refused[:MAX_PROBLEMS_SHOWN], *holdings.notes)
    )
    return ImportSummary(holdings.office, len(holdings.rights), len(holdings.refused), remarks)


def _choose_owner_ids(scenario: Scenario) -> dict[str, str]:
    """Choose a free party id for each owner of an offered right that is no party, by its name."""
    parties = {party.id for party in scenario.parties}
    rights = (right for holdings in scenario.holdings for right in holdings.rights[:_MAX_RIGHTS])
    names = dict.fromkeys(owner for right in rights for owner in right.owners if owner not in parties)
    numbered_ids = (f"owner-{number}" for number in count(1))
    return dict(zip(names, (free for free in numbered_ids if free not in parties), strict=False))


def _list_right_options(run: RunFacts, owner_ids: Mapping[str, str]) -> tuple[RightOption, ...]:
    scenario = run.scenario
    parties = {party.id for party in scenario.parties}
    final_owners = {event.right: event.owners[0][0] for _, event in run.events.select(RegisterShown) if event.owners}

    def build_option(right: str, words: str, first_owner: str, office: str) -> RightOption:
        owner = final_owners.get(right, first_owner)
        if family := run.law.list_with_divisions(right):
            own_part, *_ = list_owned_parts(family, OfficeId(office), run.end_date)
            owner, _, _ = own_part.owners[0]
        party = owner if owner in parties else owner_ids.get(owner, "")
        return RightOption(right, words, party, office, is_imported=right not in run.names.filings)

    options = [build_option(right, act.words, act.owner, act.at_office) for right, act in run.names.filings.items()]
    for holdings in scenario.holdings:
        for imported in holdings.rights[:_MAX_RIGHTS]:
            first_owner = next(iter(imported.owners), "")
            options.append(build_option(imported.right, imported.words, first_owner, holdings.office))
    return tuple(options)
