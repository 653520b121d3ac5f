"""Describes the requests for recordal under the keys `recordal` and `recordal_time`.

A request precedes its entry by the office's processing time, which the scenario assumes. An added step is a request at
a further office, which `recordal` derives from a written step; the user never wrote its id. `Step.repeats` is the id of
that written step, and `Step.wait` is the processing time. A step's `due_us` is the time at which it went to the ledger,
or None if it never did.
"""

from collections.abc import Iterator
from datetime import date
from functools import partial
from itertools import islice
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import Micros, OfficeId
from ipchain.report.answers.model import QuestionReply, Tone
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.legal_profile import Term
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_legal_term
from ipchain.scenario.recordal_times import follows_first_entry, name_unsent_outcome
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.amounts import translate_units
from ipchain.sentences.clauses import format_date, join_clauses, join_with_and
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.sentence import Section, Sentence, iter_clauses
from ipchain.simulator.facts.run_facts import RunFacts

_recordal_clause: Final = Section("recordal")
_MAX_PENDING_GROUNDS: Final = 3


def is_unsent(run: RunFacts, step: Step) -> bool:
    """Return whether this is an added step that never went to the ledger, because the first office made no entry."""
    if not follows_first_entry(step) or run.requests.step_results[step.id].due_us is not None:
        return False
    return run.requests.get_step_outcome(step.repeats) != "committed"


def find_request_time(run: RunFacts, step: Step) -> Micros | None:
    """Find when the office received the request for a step that it submitted to the ledger afterwards.

    Return None unless the step is a delayed or an added one, in a scenario whose steps have calendar dates.
    """
    return run.requests.step_results[step.id].received_us if run.clock.is_dated else None


def find_earlier_request_day(run: RunFacts, step: Step) -> date | None:
    """Find the day of the request, if the step reached the ledger only on a later day."""
    request_us = find_request_time(run, step)
    due_us = run.requests.step_results[step.id].due_us
    if request_us is None or due_us is None:
        return None
    request_day = run.calendar.date_at(request_us)
    return request_day if request_day < run.calendar.date_at(due_us) else None


def describe_unsent(scenario: Scenario, first_office: Sentence, first_outcome: str) -> Sentence:
    """Say why an added step was not sent: the written one was refused or repeated, or is undecided."""
    key = {"refused": "first-refused", "repeated": "first-repeated"}.get(first_outcome, "first-undecided")
    reason = _recordal_clause(key, office=first_office)
    return _recordal_clause(name_unsent_outcome(scenario), reason=reason, detail_argument="reason")


def summarise_added_steps(run: RunFacts, step: Step) -> tuple[Sentence, Tone] | None:
    """Say what became of a written step at the other offices. None if `recordal` adds nothing to it."""
    added_steps = [other for other in run.requests.list_steps_referring_to(step.id) if other.repeats == step.id]
    if not added_steps:
        return None
    if all(is_unsent(run, added) for added in added_steps):
        offices = run.names.offices(added.office for added in added_steps)
        key = "not-forwarded-to" if run.scenario.recordal == "forwarded" else "not-entered-at"
        return _recordal_clause(key, offices=offices), "done"

    offices_by_result: dict[tuple[str, date | None], list[OfficeId]] = {}
    for added in sorted(added_steps, key=lambda added: run.requests.step_results[added.id].decided_on or date.max):
        result = run.requests.step_results[added.id]
        offices_by_result.setdefault((result.outcome, result.decided_on), []).append(added.office)

    results = []
    for (outcome, day), codes in offices_by_result.items():
        offices = run.names.offices(codes)
        if day is None:
            results.append(_recordal_clause("undecided-at", offices=offices))
        elif outcome == "repeated":
            results.append(_recordal_clause("repeated-at", offices=offices))
        else:
            key = "recorded-at" if outcome == "committed" else "refused-at"
            results.append(_recordal_clause(key, offices=offices, day=format_date(day)))

    key = "after-forwarding" if run.scenario.recordal == "forwarded" else "after-own-requests"
    is_complete = all(outcome in {"committed", "repeated"} for outcome, _ in offices_by_result)
    return _recordal_clause(key, results=join_clauses(results)), "done" if is_complete else "doubt"


def describe_processing_times(run: RunFacts) -> Iterator[Sentence]:
    """Remark that the processing times which delay any step are assumptions."""
    terms = {step.office: step.wait for step in run.scenario.steps if step.wait}
    if terms:
        times = (
            _recordal_clause("time-at", term=_format_term(term), office=run.names.office(code))
            for code, term in terms.items()
        )
        yield _recordal_clause("assumed-times", times=join_with_and(times))


def add_processing_time(run: RunFacts, step: Step, clause: Sentence) -> Sentence:
    """Add the office's processing time to a clause on a late entry.

    Otherwise a reader would blame the ledger for the whole delay. If the entry came even later than the processing time
    explains, the clause also mentions the wait for the ledger.
    """
    if not step.wait:
        return clause
    whole_run = run.uncut_run
    request_us = find_request_time(whole_run, step)
    entry_day = whole_run.requests.step_results[step.id].decided_on
    is_later = False
    if request_us is not None and entry_day is not None:
        is_later = entry_day > add_term(whole_run.calendar.date_at(request_us), step.wait)

    key = "with-time-and-wait" if is_later else "with-time"
    arguments = {"office": run.names.office(step.office), "term": _format_term(step.wait)}
    return _recordal_clause(key, clause=clause, request=step.id, days_assumed_at=step.office, **arguments)


def explain_recordal_requests(run: RunFacts, question: Question, reply: QuestionReply) -> QuestionReply:
    """Add the requests that an office is still processing to the grounds, and cite only steps that the user wrote."""
    has_recordal_time = any(office.recordal_time for office in run.scenario.offices)
    if run.scenario.recordal == "one-office" and not has_recordal_time:
        return reply

    clauses = (clause for ground in reply.grounds for clause in iter_clauses(ground))
    explained_ids = {clause.arguments.get("request") for clause in clauses if clause.section == _recordal_clause.name}
    requests = (step for step in _list_requests_in_question(run, question) if step.id not in explained_ids)
    pending = filter(None, (_describe_if_pending(run, step) for step in requests))
    # The deciding ground stays first.
    grounds = (*reply.grounds[:1], *islice(pending, _MAX_PENDING_GROUNDS), *reply.grounds[1:])

    step_ids = dict.fromkeys(map(run.requests.get_written_step_id, reply.step_ids))
    return replace(reply, grounds=grounds, step_ids=tuple(step_ids))


def _list_requests_in_question(run: RunFacts, question: Question) -> Iterator[Step]:
    """Yield the written and added steps whose entry the answer may await."""
    if question.kind == "owner":
        steps = run.requests.list_steps_on(question.right)
        written_ids = {step.id for step in steps if step.verb in {"assign", "record"}}
    elif question.kind == "licensees":
        steps = run.requests.list_steps_on(question.right)
        written_ids = {step.id for step in steps if step.verb == "license"}
    elif question.kind == "legal_effect":
        steps = run.requests.list_steps_on(run.steps[question.of].right)
        contract_step_id = run.law.get_contract_step_id(question.of)
        written_ids = {step.id for step in steps if run.law.get_contract_step_id(step.id) == contract_step_id}
        if run.steps[question.of].verb == "assign":
            written_ids |= {step.id for step in steps if step.verb == "record" and not step.repeats}
    else:
        return

    requests = [step for step in steps if (step.repeats or step.id) in written_ids]
    # An added step at the office in question may wait for a step at another office, which then matters too.
    awaited_ids = {step.after for step in requests if step.repeats and question.at_office == step.office}
    yield from (step for step in requests if question.at_office in {"", step.office} or step.id in awaited_ids)


def _describe_if_pending(run: RunFacts, step: Step) -> Sentence | None:
    """Describe a request that the office is still processing on the day in question.

    Return None after the processing time is over: any further wait has another cause.
    """
    request_us = find_request_time(run.uncut_run, step)
    if request_us is None or not step.wait:
        return None
    request_day = run.uncut_run.calendar.date_at(request_us)
    if not request_day <= run.end_date < add_term(request_day, step.wait):
        return None

    is_written_recordal = step.verb == "record" and not step.repeats
    return _recordal_clause(
        "pending-recordal" if is_written_recordal else "pending",
        office=run.names.office(step.office),
        act=run.names.written_act(step),
        day=format_date(request_day),
        term=_format_term(step.wait),
        days_assumed_at=step.office,
    )


def _format_term(term: Term) -> LocalizedText:
    return in_every_language(partial(translate_units, format_legal_term(term)))
