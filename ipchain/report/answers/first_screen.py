"""Chooses the grounds and notes of an answer that a first screen shows. The others appear with `-v`, or in a fold.

A first screen has the facts that decide the answer, and the notes that bear on the question or warn of a failure.
Notes on other rights or acts are minor, and so are the simulator's workings. A note of any other kind is shown.
"""

from collections.abc import Iterator, Mapping, Sequence
from itertools import islice
from typing import Final, cast

from ipchain.report.answers.later_assignees import list_assignee_clauses
from ipchain.report.answers.model import AnswerDraft, Cause, QuestionReply
from ipchain.report.answers.suspects import find_cutoff_us, find_related_steps
from ipchain.scenario.completing.assumption_names import assumed_clause
from ipchain.scenario.completing.change_names import name_step
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Step, Vote
from ipchain.sentences.clauses import join_with_and
from ipchain.sentences.sentence import Section, Sentence, iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts

_MAX_MAIN_GROUNDS: Final = 2

_WORKINGS: Final = frozenset(
    {
        "closed-reopened",
        "endorsed-blocks",
        "false-lists-refused",
        "follows-no-remedy",
        "follows-remedy",
        "holders-corrected",
        "holders-right",
        "late-caught-up",
        "still-waited",
        "witness",
    }
)
"""Clauses on blocks, links and the like, and on troubles that passed without harm."""

_WARNINGS: Final = frozenset(
    {
        "law-two-owners",
        "ledgers-differ-in",
        "ledgers-disagree",
        "move-danger",
        "move-dealt-meanwhile",
        "refounded-lost",
        "thief-entered",
    }
)
"""Notes on a breach or a loss. They are shown whichever right they concern."""

_ON_ONE_ACT: Final = frozenset({"crossed-entered", "crossed-refused", "link-gap"})
"""Notes on an act that two ledgers treated differently. They say nothing about any other act."""

_REFUSALS_BY_DESIGN: Final = ("refused-by-one-title", "refused-by-cross-checked")

_REPEATED_GROUNDS: Final = {
    "effective-date-missing": "counts-from-unknown",
    "thief-entered": "signed-by-thief",
    **{key: key for key in _REFUSALS_BY_DESIGN},
}
"""For a note on acts, the clause by which a ground says the same of one act."""

_LEGAL_OWNERS: Final = frozenset({"in-law", "in-law-unknown"})
_ON_OWNERSHIP: Final = _LEGAL_OWNERS | {"in-place-of-wipo"}


def choose_main_grounds(question: Question, reply: QuestionReply) -> tuple[int, ...]:
    """Choose the positions of the grounds that are shown first.

    A refused rival dealing is among them for an owner. So are a licence's recordal by another step, whether a
    licence or pledge binds a later assignee, a date of receipt that met a time limit or was too old to, and that the
    right is still an application. Assumed notice and a refusal that only the design causes are always shown.
    """
    positions = [
        position
        for position, ground in enumerate(reply.grounds[:_MAX_MAIN_GROUNDS])
        if position == 0 or _WORKINGS.isdisjoint(_collect_keys(ground))
    ]
    if "consent-missing" in _collect_keys(reply.answer):  # the answer names whose consent it is
        positions = [position for position in positions if reply.grounds[position].key != "consent-lacking"]
    if question.kind == "owner":
        refusals = (position for position, ground in enumerate(reply.grounds) if _is_refused_assignment(ground))
        positions += islice(refusals, 1)
    pointers = (position for position, ground in enumerate(reply.grounds) if ground.key == "recorded-by-other-step")
    positions += islice(pointers, _MAX_MAIN_GROUNDS)
    on_assignees = (position for position, ground in enumerate(reply.grounds) if list_assignee_clauses((ground,)))
    positions += islice(on_assignees, _MAX_MAIN_GROUNDS)
    positions += (position for position, ground in enumerate(reply.grounds) if _rests_on_assumption(ground))
    for key in ("dated-by-receipt", "decided-by-limit", "still-application"):
        matches = (position for position, ground in enumerate(reply.grounds) if ground.key == key)
        positions += islice(matches, 1)
    return tuple(sorted(set(positions)))


def repeats_main_grounds(remark: Sentence, replies: Mapping[Question, QuestionReply]) -> bool:
    """Return whether the main grounds of these replies say the same as a remark, of as many acts."""
    ground_keys = {_REPEATED_GROUNDS[key] for key in _collect_keys(remark) & _REPEATED_GROUNDS.keys()}
    if not ground_keys:
        return False
    ground_count = 0
    for question, reply in replies.items():
        main_grounds = (reply.grounds[position] for position in choose_main_grounds(question, reply))
        ground_count += sum(not ground_keys.isdisjoint(_collect_keys(ground)) for ground in main_grounds)
    return ground_count >= max(1, len(_list_names(remark, "step")))


def is_minor_cause(run: RunFacts, question: Question, cause: Cause) -> bool:
    """Return whether a result is obvious, or would mislead without an explanation.

    It is obvious that a motion fails without its ballots. If the ledger is re-established, a central database is
    replaced too, so an equal answer says nothing about it.
    """
    acts = [run.steps[name].act if name in run.steps else None for name in cause.change.split("+")]
    removes_only_ballots = all(isinstance(act, Vote) and act.proposal == question.proposal for act in acts)
    if question.kind == "decision" and removes_only_ballots and cause.value == "lapsed":
        return True
    is_same_with_database = cause.finding == "same" and cause.change.startswith("central=")
    return is_same_with_database and not run.ledgers and bool(run.history.refounding_history.refoundings)


class NoteSelector:
    """Decides which notes bear on the questions of a run."""

    def __init__(self, run: RunFacts, questions: Sequence[Question], draft: AnswerDraft) -> None:
        replies = draft.replies
        self._run = run
        self._questions = questions
        self._is_explained = draft.failure is not None or all(reply.grounds for reply in replies)
        self._asked_steps = [run.steps[step_id] for question in questions if (step_id := question.step or question.of)]

        steps = [step for pair in zip(questions, replies, strict=True) for step in _list_relevant_steps(run, *pair)]
        self._rights = {*(question.right for question in questions), *(step.right for step in steps)}
        self._rights = {right.partition("/")[0] for right in self._rights if right}
        # A note names acts that read alike only once, so they are compared by their names.
        self._act_names = {run.names.act(step) for step in steps}
        self._act_names |= {name_step(step, run.names) for step in steps}
        # The table of rivals has the days of their receipt and of their entry.
        rivals = (rival for reply in replies if reply.table for rival in reply.table.rivals if rival.entered_on)
        self._rival_names_with_two_days = {run.names.act(run.steps[rival.step]) for rival in rivals}

    def is_relevant(self, remark: Sentence) -> bool:
        """Return whether a first screen shows this remark."""
        keys = _collect_keys(remark)
        if keys & _WARNINGS or remark.section == assumed_clause.name:
            return True
        if keys & _WORKINGS:
            return not self._is_explained
        if "fewer-liars" in keys:
            return not self._rights and not all(question.of for question in self._questions)
        if keys & {"entitlement-unknown", "origin-unconnected"}:
            return bool(self._rights)
        if keys & _ON_OWNERSHIP and not self._is_ownership_open(keys):
            return False

        acts = _list_names(remark, "step")
        if "received-earlier" in keys and self._rival_names_with_two_days.issuperset(acts):
            return False
        if keys & _ON_ONE_ACT:
            return self._is_about_asked_act(acts)
        if acts:
            return "list-and-more" in keys or not self._act_names.isdisjoint(acts)
        rights = {str(name.arguments["right"]).partition("/")[0] for name in _list_names(remark, "right")}
        return not rights or not self._rights.isdisjoint(rights)

    def split_simplification(self, note: Sentence) -> Iterator[tuple[Sentence, bool]]:
        """Yield a note on a simplification of the law once for the relevant steps, with True, and once for the rest."""
        steps = cast("Sentence", note.arguments["steps"])
        may_affect_metric = any(question.kind == "metric" for question in self._questions)
        if may_affect_metric or steps.key == "list-and-more":
            yield note, True
            return

        all_names = cast("tuple[Sentence, ...]", steps.arguments["items"])
        for is_relevant in (True, False):
            if names := [name for name in all_names if (name in self._act_names) == is_relevant]:
                yield Section(note.section)(note.key, **{**note.arguments, "steps": join_with_and(names)}), is_relevant

    def _is_about_asked_act(self, acts: Sequence[Sentence]) -> bool:
        """Return False only if every question is about an act, and none of them is among these."""
        if len(self._asked_steps) < len(self._questions):
            return True
        return any(self._run.names.act(step) in acts for step in self._asked_steps)

    def _is_ownership_open(self, keys: set[str]) -> bool:
        """Return whether a note on ownership adds to an answer: on a right, or on an assignment that went through."""
        for question in self._questions:
            step = self._run.steps.get(question.step or question.of)
            if step is None:
                return True
            is_assignment = step.verb == "assign" and self._run.requests.get_step_outcome(step.id) != "refused"
            is_answered = question.kind == "legal_effect" and not question.at_office and keys & _LEGAL_OWNERS
            if is_assignment and not is_answered:
                return True
        return False


def _list_relevant_steps(run: RunFacts, question: Question, reply: QuestionReply) -> Iterator[Step]:
    """Yield the steps on the question's subject that came in time to affect the answer."""
    cutoff_us = find_cutoff_us(run, question)
    for step in find_related_steps(run, question):
        due_us = run.requests.step_results[step.id].due_us
        if step.id in reply.step_ids or (due_us is not None and (due_us < cutoff_us or cutoff_us == run.end_us)):
            yield step


def _collect_keys(sentence: Sentence) -> set[str]:
    return {clause.key for clause in iter_clauses(sentence)}


def _list_names(sentence: Sentence, tag: str) -> list[Sentence]:
    """List the names of rights or of steps in a sentence."""
    return [name for name in iter_clauses(sentence) if name.key == "plain" and tag in name.arguments]


def _rests_on_assumption(ground: Sentence) -> bool:
    return not _collect_keys(ground).isdisjoint(("had-assumed-notice", *_REFUSALS_BY_DESIGN))


def _is_refused_assignment(ground: Sentence) -> bool:
    return ground.key == "step-refused-at" and not _collect_keys(ground).isdisjoint({"act-sale", "act-share-sale"})
