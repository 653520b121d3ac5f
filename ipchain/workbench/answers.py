"""Builds the data that the workbench's page shows for a run, a comparison or advice."""

from collections.abc import Iterator, Mapping, Sequence
from itertools import pairwise
from typing import Final

from msgspec import Struct, structs

from ipchain.answers.layout import Explained, Texts, layout_of
from ipchain.answers.model import Asked, RegisterState, StepLine
from ipchain.answers.replies import reply_to
from ipchain.answers.rows import Row, rows_of, with_reasons, written_rows
from ipchain.answers.short import heading, short_of
from ipchain.api.result import Result, reading_of
from ipchain.experiment.advice.advice import Advice
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.problems import MOST_PROBLEMS
from ipchain.report.advice.wording import facts, headline, runs_made
from ipchain.report.comparison.answer import answer_of
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.page.alone import picture_alone
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.needs.model import Needs
from ipchain.scenario.sections.holdings import Holdings
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.catalogue import Language
from ipchain.sentences.clauses import as_clause, as_sentence
from ipchain.sentences.localized import LocalizedText, with_translations
from ipchain.sentences.sentence import Section, Sentence
from ipchain.trace.events import RegisterShown
from ipchain.workbench import expectations
from ipchain.workbench.expectations import Expectations
from ipchain.workbench.hints import compared_value, in_order, value_text
from ipchain.workbench.loading import Loaded
from ipchain.workbench.slot_errors import with_original

_MAX_RIGHTS: Final = 200
"""How many rights of each register file a drop-down offers."""

say: Final = Section("workbench")


class RightShown(Struct, frozen=True):
    """A right for the drop-downs. A new dealing starts from its `owner`, at its `office`; both may be empty."""

    id: str
    words: str
    owner: str
    office: str


class RegisterRead(Struct, frozen=True):
    """The import of one office's register files: how many records were taken and how many refused.

    `remarks` describe the first refused records, and the assumptions that were made.
    """

    office: str
    taken: int
    refused: int
    remarks: tuple[LocalizedText, ...]


class StepNamed(Struct, frozen=True):
    """A step on which an answer rests: the id of its switch on the page, its number, and its name (`said`)."""

    switch: str
    number: int
    said: LocalizedText


class QuestionShown(Struct, frozen=True, kw_only=True, rename="camel"):
    """A question with its full `answer`, and with the same answer split into a `short` form and its `reason`."""

    question: LocalizedText
    answer: Texts
    kind: str
    slots: Mapping[str, str]
    short: LocalizedText
    reason: LocalizedText | None = None
    value: str
    """The answer in a form that is equal for equal answers."""
    grounds: Texts = ()
    ground_rows: tuple[tuple[str, ...], ...] = ()
    """For each ground, the steps that it names."""
    rests_on: tuple[StepNamed, ...] = ()
    unknown: Texts = ()
    """What the run leaves open, and what the model lacks."""


class Answered(Struct, frozen=True, kw_only=True, rename="camel"):
    """The answer of a run, a comparison or advice."""

    title: LocalizedText
    description: LocalizedText = with_translations("")
    sentences: tuple[LocalizedText, ...]
    """The sentences before the `questions`, such as a failure of the register."""
    register: RegisterState
    questions: tuple[QuestionShown, ...] = ()
    facts: tuple[tuple[LocalizedText, LocalizedText], ...] = ()
    """Pairs of a label and a text, such as what the law makes of the run."""
    basis: LocalizedText | None = None
    """How many seeds or runs it rests on."""
    remarks: tuple[LocalizedText, ...] = ()
    steps: tuple[StepLine, ...] = ()
    rows: tuple[Row, ...] = ()
    switches: tuple[str, ...] = ()
    """The switches of the rows, in the order in which they are tried as causes of the answer."""
    expectations: Expectations = Expectations()
    picture: Mapping[Language, str] | None = None
    rights: tuple[RightShown, ...] = ()
    registers: tuple[RegisterRead, ...] = ()
    duration_s: int = 0
    trace_hash: str = ""
    replays: Mapping[str, str] = {}
    """The text of each scenario that the page links to, by its path."""


def of_run(result: Result, story: Scenario, loaded: Loaded) -> Answered:
    """Build the view of a finished run. `story` is the scenario as it was loaded, before the run changed anything."""
    answer = result.answer
    summary, run = reading_of(result)
    layout = layout_of(answer)
    rows = rows_of(run, story)

    questions = zip(questions_of(run.scenario), answer.questions, layout.questions, strict=True)
    first, *others = (_build_question_view(run, rows, *forms) for forms in questions)
    unknown = (*layout.questions[-1].answer[1:], *answer.left_out)
    return Answered(
        title=_title(story),
        description=with_translations(story.description),
        sentences=layout.opening,
        register=answer.register,
        questions=(structs.replace(first, unknown=unknown), *others),
        remarks=(*loaded.remarks, *layout.remarks),
        steps=tuple(structs.replace(line, became=with_reasons(line.became)) for line in answer.steps),
        rows=rows,
        switches=in_order(rows),
        expectations=expectations.of_run(run, loaded.set_aside),
        picture=picture_alone(summary, run),
        rights=_list_right_options(run),
        registers=tuple(map(_summarise_import, story.holdings)),
        duration_s=story.duration_us // 1_000_000,
        trace_hash=result.trace_hash,
    )


def _build_question_view(
    run: RunFacts, rows: Sequence[Row], question: Question, answered: Asked, explained: Explained
) -> QuestionShown:
    reply = reply_to(run, question)
    short = short_of(reply.answer)
    step_rows = {row.switch: row for row in rows if row.kind == "step"}

    steps_by_ground = {}
    for ground in reply.because:
        steps_by_ground[as_sentence(ground)] = [step for step in _list_named_steps(ground) if step in step_rows]
    deciding_rows = [step_rows[step] for step in answered.steps if step in step_rows]

    return QuestionShown(
        question=explained.question,
        answer=explained.answer,
        kind=answered.kind,
        slots=answered.slots,
        short=short.answer,
        reason=short.reason,
        value=value_text(reply.value),
        grounds=answered.because,
        ground_rows=tuple(tuple(dict.fromkeys(steps_by_ground.get(ground, ()))) for ground in answered.because),
        rests_on=tuple(StepNamed(row.switch, row.number, row.name) for row in deciding_rows),
    )


def _list_named_steps(fact: object) -> Iterator[str]:
    """Yield the ids of the steps that a sentence names, at any depth. The name of an act keeps its step as a fact."""
    if isinstance(fact, Sentence):
        if isinstance(step := fact.facts.get("step"), str):
            yield step
        for inner_fact in fact.facts.values():
            yield from _list_named_steps(inner_fact)
    elif isinstance(fact, tuple):
        for part in fact:
            yield from _list_named_steps(part)


def of_comparison(summary: ComparisonSummary, story: Scenario, loaded: Loaded, seeds: tuple[int, int]) -> Answered:
    """Build the view of a comparison. `seeds` is the number of seeds that were run, and the number in the file."""
    answer = answer_of(summary)
    rows = written_rows(story)
    sentences = answer.sentences

    # The answer is a flat list of sentences, in which each question is followed by the sentences that answer it.
    questions_by_text = {question.question.en: question for question in summary.questions}
    starts = [index for index, sentence in enumerate(sentences) if sentence.en in questions_by_text]
    starts.append(len(sentences))

    def build_question_view(question: LocalizedText, replies: Texts) -> QuestionShown:
        compared = questions_by_text[question.en]
        return QuestionShown(
            question=question,
            answer=replies,
            kind=compared.kind,
            slots=compared.slots,
            short=heading(as_clause(replies[0])),
            value=value_text(compared_value(compared)),
            grounds=replies[1:],
            ground_rows=((),) * len(replies[1:]),
        )

    return Answered(
        title=_title(story),
        description=with_translations(story.description),
        sentences=sentences[: starts[0]],
        register=answer.register,
        questions=tuple(
            build_question_view(sentences[start], sentences[start + 1 : end]) for start, end in pairwise(starts)
        ),
        basis=say("seeds-played", count=seeds[0], total=seeds[1]).stored(),
        remarks=(*loaded.remarks, *answer.differences, *answer.unknown),
        rows=rows,
        switches=in_order(rows),
        expectations=expectations.of_comparison(story, summary, loaded.set_aside),
        duration_s=story.duration_us // 1_000_000,
    )


def of_advice(needs: Needs, advice: Advice) -> Answered:
    """Build the view of advice. It has no rows: the page makes one for each need from the text of the file."""
    return Answered(
        title=_title(needs),
        sentences=(headline(advice).stored(),),
        register="whole",
        facts=tuple((label.stored(), text.stored()) for label, text in facts(advice)),
        basis=runs_made(advice).stored(),
        replays=advice.replays,
    )


def _title(source: Scenario | Needs) -> LocalizedText:
    return with_translations(source.title or source.name)


def _summarise_import(holdings: Holdings) -> RegisterRead:
    remarks = tuple(
        with_original(say("file-remark"), str(remark))
        for remark in (*holdings.refused[:MOST_PROBLEMS], *holdings.notes)
    )
    return RegisterRead(holdings.office, len(holdings.rights), len(holdings.refused), remarks)


def _list_right_options(run: RunFacts) -> tuple[RightShown, ...]:
    scenario = run.scenario
    parties = {party.id for party in scenario.parties}
    final_owners = {event.right: event.owners[0][0] for _, event in run.events(RegisterShown) if event.owners}

    def build_option(right: str, words: str, first_owner: str, office: str) -> RightShown:
        owner = final_owners.get(right, first_owner)
        return RightShown(right, words, owner if owner in parties else "", office)

    options = [build_option(right, act.words, act.owner, act.at_office) for right, act in run.names.filings.items()]
    for holdings in scenario.holdings:
        for imported in holdings.rights[:_MAX_RIGHTS]:
            first_owner = next(iter(imported.owners), "")
            options.append(build_option(imported.right, imported.words, first_owner, holdings.office))
    return tuple(options)
