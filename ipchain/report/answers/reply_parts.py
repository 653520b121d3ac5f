"""Builds what the replies to questions on a right share: the question, refusals, and the steps behind an answer.

`at_office` is the office that a question is limited to. It is empty if the question covers all offices.
"""

from collections.abc import Callable, Iterable, Iterator
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.report.answers import (
    rights,
)
from ipchain.report.answers.legal_names import (
    ground_clause,
)
from ipchain.report.answers.model import QuestionReply
from ipchain.report.answers.register_parts import group_parts_by_office
from ipchain.report.answers.statements import state_unknown
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import (
    answer_clause,
    format_date,
    question_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

REASONS_OF_LOST_TITLE = frozenset({"not-owner", "goods-outside-right"})
"""The reasons for which a register refuses the second of two assignments of the same right or goods."""


_TERRITORIAL_KINDS = frozenset({"owner", "licensees", "status", "priority_date"})
"""The questions about the law of an office's country. The others are about the office's own register."""


def get_owners(right: Right, _day: date) -> object:
    """Return the owners in all registers, so that `find_steps_that_changed` can compare two versions of a right."""
    return right.title.list_owners(), [(office, title.list_owners()) for office, title in right.other_titles]


def format_question(run: RunFacts, question: Question, office: str = "") -> Sentence:
    """Word the question. `office` overrides the office that it names."""
    office = office or question.at_office
    if office:
        right_name = run.names.right(question.right)
        where: str = question_clause("at", office=run.names.office(office))
    else:
        right_name = run.names.right_without_office(question.right)
        where = ""
    arguments = {"right": right_name, "where": where, "day": format_date(run.end_date)}
    return question_clause(question.kind, is_territorial=question.kind in _TERRITORIAL_KINDS, **arguments)


def reply_without_right(run: RunFacts, question: Question, question_text: Sentence) -> QuestionReply:
    """Reply that the right does not exist, citing any refused filing, or that the run cannot tell."""
    if not run.law.state.is_known:
        return QuestionReply(question_text, "unknown", state_unknown(), (answer_clause("law-not-known"),))

    filings = [step for step in run.requests.list_steps_on(question.right) if step.verb == "register"]
    grounds = tuple(clause for step in filings for clause in _explain_failed_filing(run, step))
    return QuestionReply(
        question_text, None, question_clause("no-such-right"), grounds, tuple(step.id for step in filings)
    )


def _explain_failed_filing(run: RunFacts, filing: Step) -> Iterator[Sentence]:
    """Say why a filing has created no right: it was not submitted yet, still waits, or was refused."""
    result = run.requests.step_results[filing.id]
    arguments = {"right": run.names.right(filing.right), "day": format_date(run.end_date)}
    if result.due_us is None:
        yield ground_clause("not-filed", **arguments)
    elif not run.requests.get_step_or_entry_outcome(filing.id):
        yield ground_clause("filing-waits", office=run.names.office(filing.office), **arguments)
    else:
        yield from explain_refusal(run, filing)


def explain_refusal(run: RunFacts, step: Step, at_office: str = "") -> Iterator[Sentence]:
    """Yield who refused a step, and under which rule. Yield nothing if `at_office` is given and did not refuse it."""
    is_refused = run.requests.get_step_outcome(step.id) in {"refused", "partly"}
    if is_refused and (not at_office or at_office in rights.find_refusing_offices(run, step)):
        yield rights.describe_refusal(run, step)
        yield from rights.describe_refusal_grounds(run, step)


def explain_refused_requests(run: RunFacts, step: Step, at_office: str) -> Iterator[Sentence]:
    """Yield which offices refused to record a contract, and why, if each office keeps its own record of the owners.

    With `at_office`, only the refusals of that office and of WIPO are relevant.
    """
    for request in run.law.list_contract_requests(step.id):
        is_relevant = not at_office or request.office in {at_office, INTERNATIONAL_BUREAU}
        if is_relevant and run.requests.get_step_outcome(request.id) in {"refused", "partly"}:
            yield rights.describe_refusal(run, request)
            yield from rights.describe_refusal_grounds(run, request, only_law=request.verb == "assign")


def add_refused_extensions(run: RunFacts, question: Question, reply: QuestionReply) -> QuestionReply:
    """If the right never reached the office in question because an extension was refused, make that the ground."""
    office = OfficeId(question.at_office)
    if not office or group_parts_by_office(run, question.right, office):
        return reply
    extensions = rights.list_refused_extensions(run, question.right, office)
    if not extensions:
        return reply

    grounds = [clause for step in extensions for clause in rights.explain_refused_extension(run, step, office)]
    all_grounds = tuple(dict.fromkeys((*grounds, *reply.grounds)))
    return replace(reply, grounds=all_grounds, step_ids=tuple(step.id for step in extensions))


def filter_effects(office_effects: Iterable[EffectShown], at_office: str) -> list[EffectShown]:
    """Select the effects that answer a question about `at_office`.

    - If `at_office` is empty, select all.
    - Otherwise select the effects at that office.
    - If there are none, select those at regional offices that cover its state.
    """
    all_effects = list(office_effects)
    own_effects = [effect for effect in all_effects if at_office in {"", effect.office}]
    return own_effects or [effect for effect in all_effects if at_office in effect.states]


def find_steps_that_changed(
    run: RunFacts, right_id: str, get_aspect: Callable[[Right, date], object]
) -> tuple[str, ...]:
    """Find the ids of the steps whose entries created the right, or changed what `get_aspect` returns for it."""
    step_ids = []
    for change in run.law.state.changes.get(right_id, ()):
        if change.entry.reference not in run.steps:
            continue
        if change.before is None or get_aspect(change.before, change.day) != get_aspect(change.after, change.day):
            step_ids.append(change.entry.reference)
    return tuple(dict.fromkeys(step_ids))


def drop_empty(clauses: Iterable[Sentence | None]) -> tuple[Sentence, ...]:
    """Leave out the clauses that do not apply, which are None."""
    return tuple(filter(None, clauses))
