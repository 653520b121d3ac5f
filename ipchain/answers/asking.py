"""Puts a user's question to a finished run, or lists those that it can answer: `ipchain ask` and `Result.ask`."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Annotated, Final

from msgspec import Meta, Struct
from msgspec.structs import replace

from ipchain.answers import causes
from ipchain.answers.model import Asked, Cause, Rerun
from ipchain.answers.replays import can_replay
from ipchain.answers.replies import asked, reply_to
from ipchain.answers.standard_questions import further_questions, standard_questions
from ipchain.errors import UsageError
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.problems import ScenarioError, truncate
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.loader import question_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.questions import SLOTS, Question, QuestionKind
from ipchain.sentences.catalogue import ENGLISH, Language, language_of
from ipchain.sentences.clauses import as_sentence
from ipchain.sentences.localized import LocalizedText
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls
from ipchain.suggestions import did_you_mean

Spelling = Callable[[str, str, dict[str, str], tuple[str, ...]], str]
"""Writes the command or call for a kind, the value of its first slot, its other slots and its changes."""

_say: Final = Section("asking")


class Offer(Struct, frozen=True, kw_only=True):
    """A question that a run can answer."""

    kind: str
    slots: dict[str, str]
    but_for: tuple[str, ...]
    question: LocalizedText
    how: Annotated[str, Meta(description="the command or the call that asks it")]


class Offers(Struct, frozen=True):
    """The questions that a run can answer: those of its file, then the others by kind."""

    questions: tuple[Offer, ...]
    rerun: Rerun | None = None

    def __iter__(self) -> Iterator[Offer]:
        return iter(self.questions)

    def __repr__(self) -> str:
        return self.text()

    def text(self, language: Language = ENGLISH) -> str:
        """Each question, and below it how it is asked. Raises UsageError for an unknown language."""
        lines = (line for one in self for line in (one.question.in_language(language_of(language)), f"  {one.how}"))
        return "\n".join(map(escape_controls, lines))


def offers_of(run: RunFacts, spell: Spelling, kind: str = "") -> Offers:
    """The questions whose subject the run has, of one kind or of all."""
    others = sorted((*standard_questions(run), *further_questions(run)), key=lambda one: [*SLOTS].index(one.kind))
    found: dict[Question, Offer] = {}
    for question in (*(replace(one, like=None) for one in questions_of(run.scenario)), *others):
        if kind not in {"", question.kind} or (bare := replace(question, but_for=())) in found:
            continue
        told = asked(question, reply_to(run, question))
        if told.value is None or (told.value == "unknown" and question.kind in {"always", "metric"}):
            continue
        rest = dict(told.slots)
        how = spell(told.kind, rest.pop(SLOTS[question.kind][0], ""), rest, question.but_for)
        found[bare] = Offer(kind=told.kind, slots=told.slots, but_for=question.but_for, question=told.question, how=how)
    return Offers(tuple(found.values()))


def kind_of(word: str) -> QuestionKind:
    """The kind with this name, which may have a hyphen. Raises UsageError."""
    for kind in SLOTS:
        if kind == word.replace("-", "_"):
            return kind
    hint = did_you_mean(word, SLOTS) or f"write one of {', '.join(SLOTS)}"
    raise UsageError(f"there is no kind of question '{truncate(word)}'; {hint}")


def question_from(
    scenario: Scenario, kind: QuestionKind, value: object, slots: Mapping[str, object], but_for: Sequence[str]
) -> Question:
    """The question with this value in its first slot. None stands for no value. Raises UsageError."""
    first = SLOTS[kind][0]
    if value is not None and slots.get(first) is not None:
        raise UsageError(f"the question names its {first} twice; name it once")
    try:
        data = {kind: {**slots, **({} if value is None else {first: value})}, "but_for": [*but_for] or None}
        return question_of(data, scenario)
    except ScenarioError as error:
        problem = next(one for one in error.problems if one.severity == "error")
        said = "; ".join(filter(None, (problem.message, problem.note)))
        stop = "." if problem.advice and not said.endswith("?") else ""
        raise UsageError(" ".join((said + stop, *problem.advice))) from None


def answer_to(run: RunFacts, question: Question, *, searches: bool = False) -> Asked:
    """The answer with its grounds and the changes that the question lists; if it `searches`, also with others.

    Raises UsageError if changes are asked for and the run cannot be played again.
    """
    reply = reply_to(run, question)
    if not (question.but_for or searches):
        return asked(question, reply)
    if not can_replay(run):
        why = "it is one variant of a comparison" if run.scenario.cell else "it was live, or stopped before its end"
        remedy = "ask without changes, or run this story by itself, simulated and to its end"
        raise UsageError(f"this run cannot be played again with a change: {why}; {remedy}")
    found = (causes.why if searches else causes.but_for)(run, question, reply)
    idle = (
        Cause(change=text, finding="same", value=reply.value, said=as_sentence(_say("no-change", change=text)))
        for text in question.but_for
        if all(one.change != text for one in found)
    )
    return asked(question, reply, (*found, *idle))
