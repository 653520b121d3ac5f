"""What changed between two runs: the standard questions are put to both. Nothing is played again."""

from collections.abc import Iterator, Mapping
from typing import Annotated, Final

from msgspec import Meta, Struct
from msgspec.structs import replace

from ipchain.answers.model import Asked, Reply, Rerun
from ipchain.answers.replies import asked, reply_to
from ipchain.answers.standard_questions import ON_RIGHTS, rights_of, same_steps, standard_questions
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.sections.questions import Question, QuestionKind
from ipchain.sentences.catalogue import ENGLISH, Language, language_of
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls

_say: Final = Section("what-changed")
_ORDER: Final[tuple[QuestionKind, ...]] = (
    *("always", *ON_RIGHTS, "settles", "owed", "legal_effect"),
    *("confidential", "decision", "power", "outcome", "noticed"),
)


class Changed(Struct, frozen=True):
    """One question with two answers. A step may have another id in each run."""

    before: Asked
    now: Asked


class WhatChanged(Struct, frozen=True, kw_only=True):
    """How the answers of a run differ from those of an earlier one."""

    changed: Annotated[tuple[Changed, ...], Meta(description="the most important first")]
    new: Annotated[tuple[Asked, ...], Meta(description="how the steps ended that only the second run has")]
    gone: Annotated[tuple[Asked, ...], Meta(description="how the steps ended that only the first run has")]
    same: Annotated[int, Meta(description="how many answers are the same")]
    reruns: Annotated[tuple[Rerun, ...], Meta(description="stored runs that a new run stands in for")] = ()

    def __str__(self) -> str:
        return self.text()

    def text(self, language: Language = ENGLISH) -> str:
        """All lines as one text. Raises UsageError for an unknown language."""
        return "\n".join(map(escape_controls, self.lines(language_of(language))))

    def lines(self, language: Language = ENGLISH, most: int | None = None) -> Iterator[str]:
        """The changed answers, the new steps and those that are gone, at `most` so many of each; then the count."""
        for rerun in self.reruns:
            yield from rerun.lines(language)
        for one in self.changed[:most]:
            is_alike = one.before.question == one.now.question  # it names a day, and what a step does
            yield one.now.question.in_language(language)
            yield "  " + _say("now", answer=one.now.answer).text(language)
            before = one.before.answer if is_alike else one.before.text(language)
            yield "  " + _say("before", answer=before).text(language)
        for key, some in (("new", self.new), ("gone", self.gone)):
            yield from (_say(key, answer=one.text(language)).text(language) for one in some[:most])
        if hidden := sum(len(some) - len(some[:most]) for some in (self.changed, self.new, self.gone)):
            yield _say("more", count=hidden).text(language)
        yield _say("others-same" if self.changed or self.new or self.gone else "all-same", count=self.same).text(
            language
        )


def what_changed(before: RunFacts, after: RunFacts) -> WhatChanged:
    """Compare the values of all answers that both runs can give. Figures are left out: they always differ."""
    forth = same_steps(before.scenario.steps, after.scenario.steps)
    back = {new: old for old, new in forth.items()}
    kept = (_renamed(one, forth) for one in _questions(before))
    pairs = {now: old for now in (*_questions(after), *kept) if now and (old := _renamed(now, back))}
    untold = _untold(before, after)
    deals = {step.deal for step in before.steps.values()} & {step.deal for step in after.steps.values()} | {""}
    changed, same = [], 0
    for question in sorted(pairs, key=lambda one: _ORDER.index(one.kind)):
        if question.right in untold or question.deal not in deals:
            continue
        was, now = reply_to(before, pairs[question]), reply_to(after, question)
        if not _is_telling(question, was, now):
            continue
        # A right that reaches another office has another value of `owner`, and may have the same owner.
        if was.value == now.value or (question.kind == "owner" and was.answer == now.answer):
            same += 1
        else:
            # A run that lacks a right does not know what it is called.
            now = replace(now, question=was.question) if question.right and now.value is None else now
            changed.append(Changed(asked(pairs[question], was), asked(question, now)))
    return WhatChanged(changed=tuple(changed), new=_others(after, back), gone=_others(before, forth), same=same)


def _questions(run: RunFacts) -> Iterator[Question]:
    """The standard questions, and those of the file that ask something else."""
    yield from standard_questions(run)
    for one in questions_of(run.scenario):
        if one.kind in {"settles", "confidential", "power", "noticed"} or one.deal or one.as_of or _is_at_office(one):
            yield replace(one, but_for=())


def _is_at_office(question: Question) -> bool:
    return question.kind != "metric" and bool(question.at_office)


def _renamed(question: Question, ids: Mapping[str, str]) -> Question | None:
    """The question for the other run; None if that lacks its step."""
    slots = {slot: step for slot in ("of", "step", "proposal") if (step := getattr(question, slot))}
    if not all(step in ids for step in slots.values()):
        return None
    return replace(question, **{slot: ids[step] for slot, step in slots.items()})


def _untold(before: RunFacts, after: RunFacts) -> set[str]:
    """New rights, of which their filings tell; and existing rights that the second run has and does not follow."""
    old, new = set(rights_of(before)), set(rights_of(after))
    return (new - old) | ({right.right for one in after.scenario.holdings for right in one.rights} - new)


def _is_telling(question: Question, was: Reply, now: Reply) -> bool:
    """False for a guarantee that broke in neither run and was not tested in one; and once `status` says it all."""
    values = (was.value, now.value)
    if question.kind == "always":
        return "no" in values or "unknown" not in values
    return question.kind == "status" or not question.right or None not in values


def _others(run: RunFacts, shared: Mapping[str, str]) -> tuple[Asked, ...]:
    """How the steps ended that only this run has."""
    steps = (step for step in run.steps.values() if step.id not in shared and step.verb != "jump")
    questions = (
        Question("decision", proposal=step.id) if step.verb == "propose" else Question("outcome", step=step.id)
        for step in steps
    )
    return tuple(asked(one, reply_to(run, one)) for one in questions)
