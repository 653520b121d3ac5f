"""What the first sheet has besides answer and picture: the story as rows, and the short form of each answer."""

from typing import Annotated, Final

from msgspec import Meta, Struct

from ipchain.answers.model import Answer, Tone
from ipchain.answers.replies import reply_to
from ipchain.answers.rows import Kind, Row, rows_of
from ipchain.answers.short import short_of
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.report.captions import caption_fault, caption_step
from ipchain.report.data.localized import authors_text
from ipchain.scenario.completing.questions import questions_of
from ipchain.sentences.clauses import as_sentence, join_clauses
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section, Sentence

MOST_ROWS: Final = 20
"""So many are shown, and so many more unfold."""


class RowShown(Struct, frozen=True, kw_only=True):
    """One setting, step, fault or load."""

    id: str
    kind: Kind
    number: Annotated[int, Meta(description="of a step: its place in the file; else 0")]
    when: LocalizedText | None
    said: LocalizedText
    name: LocalizedText
    outcome: Annotated[LocalizedText | None, Meta(description="null: plain success")]
    tone: Tone
    is_off: bool


class FirstSheet(Struct, frozen=True, kw_only=True):
    """`rows` concern the first question, and `others` are the remaining steps."""

    description: LocalizedText | None
    setting: LocalizedText
    rows: tuple[RowShown, ...]
    others: tuple[RowShown, ...]
    left_out: int
    shorts: Annotated[tuple[LocalizedText, ...], Meta(description="the word, name or day that each answer comes to")]


def gather_first_sheet(run: RunFacts, answer: Answer | None) -> FirstSheet:
    """Of too many rows, those on which the answer rests are kept first, then the faults."""
    scenario, every = run.scenario, rows_of(run, with_paths=False)
    asked = () if answer is None else answer.questions
    changes = (cause.change for one in asked for cause in one.but_for if cause.finding != "same")
    deciding = {*(step for one in asked for step in one.steps), *(name for one in changes for name in one.split("+"))}
    near = [row for row in every if row.kind != "step" or row.touches or row.switch in deciding]
    kept = sorted(near, key=lambda row: (row.switch not in deciding, row.kind == "step"))[:MOST_ROWS]
    names = {(row.kind, row.switch) for row in kept}
    others = [row for row in every if (row.kind, row.switch) not in names][:MOST_ROWS]
    return FirstSheet(
        description=authors_text(scenario.description) if scenario.description else None,
        setting=as_sentence(_setting(run, is_model_said=any(row.switch == "consensus.model" for row in kept))),
        rows=tuple(_shown(run, row) for row in every if (row.kind, row.switch) in names),
        others=tuple(_shown(run, row) for row in others),
        left_out=len(every) - len(kept) - len(others),
        shorts=tuple(short_of(reply_to(run, one).answer).answer for one in questions_of(scenario)),
    )


def _setting(run: RunFacts, *, is_model_said: bool) -> Sentence:
    say, scenario = Section("first-sheet"), run.scenario
    if scenario.ledgers:
        return join_clauses(
            say("ledger", name=one.name, offices=run.names.offices(one.offices)) for one in scenario.ledgers
        )
    shared = say("one-ledger", count=len(scenario.offices))
    return shared if is_model_said else say("under", what=shared, model=scenario.consensus.name)


def _shown(run: RunFacts, row: Row) -> RowShown:
    """The author's own caption stays marked as the author's."""
    said = row.said
    if row.kind == "step" and row.switch in run.steps:
        said = caption_step(run.steps[row.switch], run.scenario, run.names)
    elif fault := next((one for one in run.scenario.faults if (row.kind, row.switch) == ("fault", one.id)), None):
        said = caption_fault(fault, run.scenario, run.names)
    return RowShown(
        id=row.switch,
        kind=row.kind,
        number=row.number,
        when=row.day,
        said=said,
        name=row.name,
        outcome=row.outcome,
        tone=row.tone,
        is_off=row.state != "on",
    )
