"""Chooses the grounds and notes that a report shows at first. The others appear with `-v`, or in a collapsed section.

This "first screen" has the grounds that decide the answer, and the notes that bear on the question or warn of a
failure. Notes on other rights or acts are minor, and so are technical ones. A note of any other kind is shown.
A note is a remark on the run, or a point that the simulated law omits.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, cast

from ipchain.report.answers.later_assignees import list_assignee_clauses
from ipchain.report.answers.model import AnswerDraft, Cause, QuestionReply
from ipchain.report.answers.suspects import find_cutoff_us, find_related_steps
from ipchain.report.answers.tags import Tag, collect_arguments, collect_tags, get_tags, is_abbreviated, list_names
from ipchain.scenario.completing.assumption_names import assumed_clause
from ipchain.scenario.completing.change_names import name_step
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Step, Vote
from ipchain.sentences.clauses import join_with_and
from ipchain.sentences.sentence import Section, Sentence, iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts

_MAX_MAIN_GROUNDS: Final = 2
"""How many of a reply's leading grounds are shown first. It also limits the grounds on later assignees."""

_MAX_GROUNDS_BY_TAG: Final = {
    Tag.OTHER_RECORDAL: _MAX_MAIN_GROUNDS,
    Tag.IN_TIME_BY_RECEIPT: 1,
    Tag.RECEIPT_TOO_OLD: 1,
    Tag.STILL_APPLICATION: 1,
}
"""The grounds that are shown first wherever they stand, and how many of each."""


def choose_main_grounds(question: Question, reply: QuestionReply) -> tuple[int, ...]:
    """Choose the grounds that are shown first, and return their indexes in `reply.grounds`.

    They are the leading grounds, without a technical one in second place or one that repeats the answer, and:

    - for a question on the owner, the first refused assignment;
    - whether a licence or pledge binds a later assignee;
    - every ground that rests on an assumption;
    - a licence's recordal by another step;
    - a date of receipt that met a time limit, or was too old to count;
    - that the right is still an application.
    """
    grounds = reply.grounds
    if question.kind == "portfolio":  # each explains one of its lists
        return tuple(range(len(grounds)))

    def find_positions(condition: Callable[[Sentence], object]) -> list[int]:
        return [position for position, ground in enumerate(grounds) if condition(ground)]

    positions = [
        position
        for position, ground in enumerate(grounds[:_MAX_MAIN_GROUNDS])
        if position == 0 or Tag.TECHNICAL not in collect_tags(ground)
    ]
    if "consent-missing" in collect_arguments(reply.answer, "refusal_code"):  # the answer names whose consent it is
        positions = [position for position in positions if Tag.MISSING_CONSENT not in get_tags(grounds[position])]

    if question.kind == "owner":
        positions += find_positions(_is_refused_assignment)[:1]
    positions += find_positions(lambda ground: list_assignee_clauses((ground,)))[:_MAX_MAIN_GROUNDS]
    positions += find_positions(lambda ground: Tag.ASSUMPTION in collect_tags(ground))
    for tag, max_count in _MAX_GROUNDS_BY_TAG.items():
        positions += [position for position, ground in enumerate(grounds) if tag in get_tags(ground)][:max_count]
    return tuple(sorted(set(positions)))


def repeats_main_grounds(remark: Sentence, replies: Mapping[Question, QuestionReply]) -> bool:
    """Return whether the main grounds of these replies already say all that a remark says.

    A remark can sum up for several acts what a ground says of one. Its argument `summarises` then equals the ground's
    `reason_code`. It is redundant if there are at least as many such grounds as it names acts.
    """
    reason_codes = set(collect_arguments(remark, "summarises"))
    if not reason_codes:
        return False
    ground_count = 0
    for question, reply in replies.items():
        main_grounds = (reply.grounds[position] for position in choose_main_grounds(question, reply))
        ground_count += sum(
            not reason_codes.isdisjoint(collect_arguments(ground, "reason_code")) for ground in main_grounds
        )
    return ground_count >= max(1, len(list_names(remark, "step")))


def is_minor_cause(run: RunFacts, question: Question, cause: Cause) -> bool:
    """Return whether the result of a but-for test is obvious, or would mislead without an explanation.

    - Obvious: a motion lapses if its ballots are removed.
    - Misleading: the answer is the same with a central database, in a run whose offices re-established ("refounded")
      the ledger. That step replaces the database too, so the comparison says nothing about it.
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
        step_ids = filter(None, (question.step or question.of for question in questions))
        self._steps_in_question = [run.steps[step_id] for step_id in step_ids]

        steps = [step for pair in zip(questions, replies, strict=True) for step in _list_relevant_steps(run, *pair)]
        right_ids = {*(question.right for question in questions), *(step.right for step in steps)}
        # A right that was split off, such as "mark/1", counts as its original, "mark".
        self._rights = {right_id.partition("/")[0] for right_id in right_ids if right_id}
        # A note names acts that read alike only once, so they are compared by their names.
        self._act_names = {run.names.act(step) for step in steps}
        self._act_names |= {name_step(step, run.names) for step in steps}
        # A reply's table of rival assignments gives their days of receipt and of entry, so no note need repeat them.
        rivals = (rival for reply in replies if reply.table for rival in reply.table.rivals if rival.entered_on)
        self._rival_names_with_two_days = {run.names.act(run.steps[rival.step]) for rival in rivals}

    def is_relevant(self, remark: Sentence) -> bool:
        """Return whether a first screen shows this remark.

        Warnings and assumptions are always shown, and technical remarks only if some answer is left unexplained. Most
        other remarks are shown if they name an act or a right that the questions concern, or name none at all.
        """
        tags = collect_tags(remark)
        if Tag.WARNING in tags or remark.section == assumed_clause.name:
            return True
        if Tag.TECHNICAL in tags:
            return not self._is_explained
        if Tag.FAULT_TOLERANCE in tags:
            return not self._rights and not all(question.of for question in self._questions)
        if Tag.ENTITLEMENT in tags:
            return bool(self._rights)
        if tags & (Tag.LEGAL_OWNER | Tag.IN_PLACE_OF_WIPO) and not self._is_ownership_open(tags):
            return False

        acts = list_names(remark, "step")
        if Tag.EARLIER_RECEIPT in tags and self._rival_names_with_two_days.issuperset(acts):
            return False
        if Tag.LEDGER_CONFLICT in tags:
            return self._is_about_act_in_question(acts)
        if acts:
            may_omit_acts = any(map(is_abbreviated, iter_clauses(remark)))
            return may_omit_acts or not self._act_names.isdisjoint(acts)
        rights = {str(name.arguments["right"]).partition("/")[0] for name in list_names(remark, "right")}
        return not rights or not self._rights.isdisjoint(rights)

    def split_simplification(self, note: Sentence) -> Iterator[tuple[Sentence, bool]]:
        """Split a note on a simplification of the law by the steps that it names, and yield (note, is relevant).

        The note stays whole and relevant if a question asks for a metric, or if its list of steps is abbreviated.
        """
        steps = cast("Sentence", note.arguments["steps"])
        may_affect_metric = any(question.kind == "metric" for question in self._questions)
        if may_affect_metric or is_abbreviated(steps):
            yield note, True
            return

        all_names = cast("tuple[Sentence, ...]", steps.arguments["items"])
        for is_relevant in (True, False):
            if names := [name for name in all_names if (name in self._act_names) == is_relevant]:
                yield Section(note.section)(note.key, **{**note.arguments, "steps": join_with_and(names)}), is_relevant

    def _is_about_act_in_question(self, acts: Sequence[Sentence]) -> bool:
        """Return False only if every question is about an act, and none of them is among these."""
        if len(self._steps_in_question) < len(self._questions):
            return True
        return any(self._run.names.act(step) in acts for step in self._steps_in_question)

    def _is_ownership_open(self, tags: Tag) -> bool:
        """Return whether a note on ownership would add to some answer.

        It does if a question is not about a step, or is about an assignment that was not refused. An answer on an
        assignment's legal effect at all offices already covers a note on the owner in law.
        """
        for question in self._questions:
            step = self._run.steps.get(question.step or question.of)
            if step is None:
                return True
            is_assignment = step.verb == "assign" and self._run.requests.get_step_outcome(step.id) != "refused"
            is_answered = question.kind == "legal_effect" and not question.at_office and Tag.LEGAL_OWNER in tags
            if is_assignment and not is_answered:
                return True
        return False


def _list_relevant_steps(run: RunFacts, question: Question, reply: QuestionReply) -> Iterator[Step]:
    """Yield the steps on the question's subject that came in time to affect the answer."""
    cutoff_us = find_cutoff_us(run, question)
    for step in find_related_steps(run, question):
        due_us = run.requests.step_results[step.id].due_us
        came_in_time = due_us is not None and (due_us < cutoff_us or cutoff_us == run.end_us)
        if step.id in reply.step_ids or came_in_time:
            yield step


def _is_refused_assignment(ground: Sentence) -> bool:
    return Tag.REFUSED in get_tags(ground) and any(collect_arguments(ground, "is_sale"))
