"""Compares two finished runs by asking both the same questions, and lists the answers that differ. Nothing is rerun."""

from collections.abc import Iterator, Mapping
from typing import Annotated, Final

from msgspec import Meta, Struct
from msgspec.structs import replace

from ipchain.report.answers.model import Asked, QuestionReply, Rerun
from ipchain.report.answers.replies import localize_reply, reply_to
from ipchain.report.answers.standard_questions import (
    QUESTION_KINDS_ON_RIGHTS,
    list_named_rights,
    list_standard_questions,
    match_steps,
)
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.sections.questions import Question, QuestionKind
from ipchain.sentences.catalogue import ENGLISH, Language, parse_language
from ipchain.sentences.sentence import Section
from ipchain.sentences.visible_text import escape_controls
from ipchain.simulator.facts.run_facts import RunFacts

_change_clause: Final = Section("what-changed")
_KINDS_BY_IMPORTANCE: Final[tuple[QuestionKind, ...]] = (
    *("always", *QUESTION_KINDS_ON_RIGHTS, "holder_name", "licensees", "portfolio", "settles", "owed", "legal_effect"),
    *("confidential", "decision", "power", "outcome", "noticed"),
)


class Changed(Struct, frozen=True):
    """One question with two answers. A step may have another id in each run."""

    before: Asked
    """The question with its answer in the first run."""
    now: Asked
    """The question with its answer in the second run."""


class WhatChanged(Struct, frozen=True, kw_only=True):
    """How the answers of a run differ from those of an earlier one."""

    changed: Annotated[tuple[Changed, ...], Meta(description="the most important first")]
    """The questions whose answers differ, the most important first."""
    new: Annotated[tuple[Asked, ...], Meta(description="how the steps ended that only the second run has")]
    """The outcomes of the steps that only the second run has."""
    gone: Annotated[tuple[Asked, ...], Meta(description="how the steps ended that only the first run has")]
    """The outcomes of the steps that only the first run has."""
    same: Annotated[int, Meta(description="how many answers are the same")]
    """The number of answers that are the same."""
    reruns: Annotated[tuple[Rerun, ...], Meta(description="stored runs that a new run stands in for")] = ()
    """A notice for each saved run that was repeated and came out differently, because another build made it."""

    def __str__(self) -> str:
        return self.text()

    def text(self, language: Language = ENGLISH) -> str:
        """Format all differences as one text.

        Args:
            language: `"en"` for English or `"zh"` for Chinese.
        """
        return "\n".join(map(escape_controls, self.lines(parse_language(language))))

    def lines(self, language: Language = ENGLISH, most: int | None = None) -> Iterator[str]:
        """Yield lines for the changed answers, the new steps and the removed steps, and then a count of the rest.

        Args:
            language: `"en"` for English or `"zh"` for Chinese.
            most: The maximum number of items in each of the three groups; `None` for all.
        """
        for rerun in self.reruns:
            yield from rerun.lines(language)

        for change in self.changed[:most]:
            # The wording of a question can differ between the runs: it names a date, and what a step does.
            is_same_question = change.before.question == change.now.question
            yield change.now.question.in_language(language)
            yield "  " + _change_clause("now", answer=change.now.answer).text(language)
            earlier_answer = change.before.answer if is_same_question else change.before.text(language)
            yield "  " + _change_clause("before", answer=earlier_answer).text(language)
        for key, outcomes in (("new", self.new), ("gone", self.gone)):
            for outcome in outcomes[:most]:
                yield _change_clause(key, answer=outcome.text(language)).text(language)

        groups = (self.changed, self.new, self.gone)
        if hidden_count := sum(len(group) - len(group[:most]) for group in groups):
            yield _change_clause("more", count=hidden_count).text(language)
        yield _change_clause("others-same" if any(groups) else "all-same", count=self.same).text(language)


def what_changed(before: RunFacts, after: RunFacts) -> WhatChanged:
    """Compare the values of all answers that both runs can give. Metrics are left out, because they always differ."""
    new_ids = match_steps(before.scenario.steps, after.scenario.steps)
    old_ids = {new_id: old_id for old_id, new_id in new_ids.items()}

    old_questions: dict[Question, Question] = {}  # maps a question on the second run to the same one on the first
    carried_over = (_map_step_ids(question, new_ids) for question in _list_questions(before))
    for question in filter(None, (*_list_questions(after), *carried_over)):
        if old_question := _map_step_ids(question, old_ids):
            old_questions[question] = old_question

    skipped_rights = _find_rights_to_skip(before, after)
    shared_deals = {step.deal for step in before.steps.values()} & {step.deal for step in after.steps.values()}
    changes = []
    same_count = 0
    for question in sorted(old_questions, key=lambda question: _KINDS_BY_IMPORTANCE.index(question.kind)):
        if question.right in skipped_rights or (question.deal and question.deal not in shared_deals):
            continue
        old_reply = reply_to(before, old_questions[question])
        new_reply = reply_to(after, question)
        if not _is_worth_comparing(question, old_reply, new_reply):
            continue
        if _is_same_answer(question, old_reply, new_reply):
            same_count += 1
            continue

        if question.right and new_reply.value is None:  # a run that lacks a right does not know its name
            new_reply = replace(new_reply, question=old_reply.question)
        changes.append(Changed(localize_reply(old_questions[question], old_reply), localize_reply(question, new_reply)))

    return WhatChanged(
        changed=tuple(changes),
        new=_describe_unmatched_steps(after, old_ids),
        gone=_describe_unmatched_steps(before, new_ids),
        same=same_count,
    )


def _is_same_answer(question: Question, old_reply: QuestionReply, new_reply: QuestionReply) -> bool:
    if old_reply.value == new_reply.value:
        return True
    # These values name each office and division, so they may differ although the answer does not.
    return question.kind in {"owner", "status", "licensees", "holder_name"} and old_reply.answer == new_reply.answer


def _list_questions(run: RunFacts) -> Iterator[Question]:
    """Yield the standard questions, then those of the scenario file that ask something else."""
    yield from list_standard_questions(run)
    for question in list_questions(run.scenario):
        is_special_kind = question.kind in {"licensees", "portfolio", "settles", "confidential", "power", "noticed"}
        if is_special_kind or question.deal or question.as_of or _names_an_office(question):
            yield replace(question, but_for=())


def _names_an_office(question: Question) -> bool:
    return question.kind != "metric" and bool(question.at_office)


def _map_step_ids(question: Question, other_ids: Mapping[str, str]) -> Question | None:
    """Rewrite the question with the other run's step ids. Return None if that run lacks one of its steps."""
    mapped_slots = {}
    for slot in ("of", "step", "proposal"):
        if step_id := getattr(question, slot):
            if step_id not in other_ids:
                return None
            mapped_slots[slot] = other_ids[step_id]
    return replace(question, **mapped_slots)


def _find_rights_to_skip(before: RunFacts, after: RunFacts) -> set[str]:
    """Find the rights on which no answers are compared.

    They are:

    - rights that only the second run names: the outcomes of their filing steps report them;
    - rights in the second run's initial `holdings` that are not among its named rights (`list_named_rights`).
    """
    old_rights = set(list_named_rights(before))
    new_rights = set(list_named_rights(after))
    holdings = {right.right for holding in after.scenario.holdings for right in holding.rights}
    return (new_rights - old_rights) | (holdings - new_rights)


def _is_worth_comparing(question: Question, old_reply: QuestionReply, new_reply: QuestionReply) -> bool:
    """Return whether a difference between these replies would mean anything.

    It would not in two cases:

    - A guarantee (`always`) was violated in neither run, and one run did not test it.
    - One run lacks the right. The question on its `status` reports that, and the other questions add nothing.
    """
    values = (old_reply.value, new_reply.value)
    if question.kind == "always":
        return "no" in values or "unknown" not in values
    return question.kind == "status" or not question.right or None not in values


def _describe_unmatched_steps(run: RunFacts, shared_ids: Mapping[str, str]) -> tuple[Asked, ...]:
    """Ask for the outcome of each step that only this run has."""
    outcomes = []
    for step in run.steps.values():
        if step.id in shared_ids or step.verb == "jump":
            continue
        is_proposal = step.verb == "propose"
        question = Question("decision", proposal=step.id) if is_proposal else Question("outcome", step=step.id)
        outcomes.append(localize_reply(question, reply_to(run, question)))
    return tuple(outcomes)
