"""What the page shows of a run, a comparison or advice."""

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

_MOST_RIGHTS: Final = 200
"""How many rights of each register file a drop-down offers."""

say: Final = Section("workbench")


class RightShown(Struct, frozen=True):
    """A right for the drop-downs. A new dealing starts from its `owner`, at its `office`; both may be empty."""

    id: str
    words: str
    owner: str
    office: str


class RegisterRead(Struct, frozen=True):
    """How the files of an office were read. `remarks` are the first records that were left out, and assumptions."""

    office: str
    taken: int
    refused: int
    remarks: tuple[LocalizedText, ...]


class StepNamed(Struct, frozen=True):
    """A step on which an answer rests."""

    switch: str
    number: int
    said: LocalizedText


class QuestionShown(Struct, frozen=True, kw_only=True, rename="camel"):
    """A question with its whole `answer`, and with that answer as `short` and `reason`."""

    question: LocalizedText
    answer: Texts
    kind: str
    slots: Mapping[str, str]
    short: LocalizedText
    reason: LocalizedText | None = None
    value: str
    """Equal for equal answers."""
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
    """Those before the `questions`, such as a failure of the register."""
    register: RegisterState
    questions: tuple[QuestionShown, ...] = ()
    facts: tuple[tuple[LocalizedText, LocalizedText], ...] = ()
    """Each with its label, such as what the law makes of the run."""
    basis: LocalizedText | None = None
    """How many seeds or runs it rests on."""
    remarks: tuple[LocalizedText, ...] = ()
    steps: tuple[StepLine, ...] = ()
    rows: tuple[Row, ...] = ()
    switches: tuple[str, ...] = ()
    """Those of the rows, in the order in which they may be causes."""
    expectations: Expectations = Expectations()
    picture: Mapping[Language, str] | None = None
    rights: tuple[RightShown, ...] = ()
    registers: tuple[RegisterRead, ...] = ()
    duration_s: int = 0
    trace_hash: str = ""
    replays: Mapping[str, str] = {}
    """The text of each scenario that the page links to, by its path."""


def of_run(result: Result, story: Scenario, loaded: Loaded) -> Answered:
    """`story` is the scenario as it was loaded."""
    answer, (summary, run) = result.answer, reading_of(result)
    layout, rows = layout_of(answer), rows_of(run, story)
    asked = zip(questions_of(run.scenario), answer.questions, layout.questions, strict=True)
    first, *others = (_question(run, rows, *one) for one in asked)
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
        rights=_rights(run),
        registers=tuple(map(_register_read, story.holdings)),
        duration_s=story.duration_us // 1_000_000,
        trace_hash=result.trace_hash,
    )


def _question(run: RunFacts, rows: Sequence[Row], question: Question, asked: Asked, shown: Explained) -> QuestionShown:
    reply, steps = reply_to(run, question), {row.switch: row for row in rows if row.kind == "step"}
    short = short_of(reply.answer)
    named = {as_sentence(one): [name for name in _steps_in(one) if name in steps] for one in reply.because}
    return QuestionShown(
        question=shown.question,
        answer=shown.answer,
        kind=asked.kind,
        slots=asked.slots,
        short=short.answer,
        reason=short.reason,
        value=value_text(reply.value),
        grounds=asked.because,
        ground_rows=tuple(tuple(dict.fromkeys(named.get(one, ()))) for one in asked.because),
        rests_on=tuple(StepNamed(name, steps[name].number, steps[name].name) for name in asked.steps if name in steps),
    )


def _steps_in(fact: object) -> Iterator[str]:
    """The name of an act keeps its step as a fact."""
    if isinstance(fact, Sentence) and isinstance(step := fact.facts.get("step"), str):
        yield step
    for one in fact.facts.values() if isinstance(fact, Sentence) else fact if isinstance(fact, tuple) else ():
        yield from _steps_in(one)


def of_comparison(summary: ComparisonSummary, story: Scenario, loaded: Loaded, seeds: tuple[int, int]) -> Answered:
    """`seeds` says how many were played, and how many the file has."""
    answer, rows = answer_of(summary), written_rows(story)
    asked = {one.question.en: one for one in summary.questions}
    starts = [*(place for place, one in enumerate(answer.sentences) if one.en in asked), len(answer.sentences)]

    def shown(question: LocalizedText, said: Texts) -> QuestionShown:
        told = asked[question.en]
        return QuestionShown(
            question=question,
            answer=said,
            kind=told.kind,
            slots=told.slots,
            short=heading(as_clause(said[0])),
            value=value_text(compared_value(told)),
            grounds=said[1:],
            ground_rows=((),) * len(said[1:]),
        )

    return Answered(
        title=_title(story),
        description=with_translations(story.description),
        sentences=answer.sentences[: starts[0]],
        register=answer.register,
        questions=tuple(shown(answer.sentences[at], answer.sentences[at + 1 : end]) for at, end in pairwise(starts)),
        basis=say("seeds-played", count=seeds[0], total=seeds[1]).stored(),
        remarks=(*loaded.remarks, *answer.differences, *answer.unknown),
        rows=rows,
        switches=in_order(rows),
        expectations=expectations.of_comparison(story, summary, loaded.set_aside),
        duration_s=story.duration_us // 1_000_000,
    )


def of_advice(needs: Needs, advice: Advice) -> Answered:
    """Its rows are the needs, which the page makes from the text."""
    return Answered(
        title=_title(needs),
        sentences=(headline(advice).stored(),),
        register="whole",
        facts=tuple((label.stored(), said.stored()) for label, said in facts(advice)),
        basis=runs_made(advice).stored(),
        replays=advice.replays,
    )


def _title(asked: Scenario | Needs) -> LocalizedText:
    return with_translations(asked.title or asked.name)


def _register_read(held: Holdings) -> RegisterRead:
    remarks = tuple(with_original(say("file-remark"), str(one)) for one in (*held.refused[:MOST_PROBLEMS], *held.notes))
    return RegisterRead(held.office, len(held.rights), len(held.refused), remarks)


def _rights(run: RunFacts) -> tuple[RightShown, ...]:
    scenario = run.scenario
    parties = {party.id for party in scenario.parties}
    owners = {one.right: one.owners[0][0] for _, one in run.events(RegisterShown) if one.owners}

    def shown(right: str, words: str, first_owner: str, office: str) -> RightShown:
        owner = owners.get(right, first_owner)
        return RightShown(right, words, owner if owner in parties else "", office)

    return (
        *(shown(right, act.words, act.owner, act.at_office) for right, act in run.names.filings.items()),
        *(
            shown(one.right, one.words, next(iter(one.owners), ""), held.office)
            for held in scenario.holdings
            for one in held.rights[:_MOST_RIGHTS]
        ),
    )
