"""Remarks on the examination of applications that name the key which a scenario may have meant to write."""

from collections.abc import Iterator
from datetime import date
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.rights import has_ended
from ipchain.report.answers.states import list_territorial_parts
from ipchain.report.answers.tags import Tag
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.clauses import STATED_DAYS
from ipchain.rights.office_law.legal_profile import Term, TermStart
from ipchain.rights.records.parts import GRANT
from ipchain.rights.records.settling import find_first_protected_day
from ipchain.scenario.completing.examination import SELF_REGISTERING_KINDS
from ipchain.scenario.completing.questions import has_written_question
from ipchain.scenario.sections.steps import Step
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_USUAL_EXAMINATION: Final = Term(years=1)
"""Later than this after its filing, an application has usually been decided, so its registration needs no remark."""


def describe_automatic_registrations(run: RunFacts) -> Iterator[Sentence]:
    """Say in one remark which answers rest on a registration that no step states, and that may not have come yet."""
    if not STATED_DAYS.is_in_version(run.scenario.law):
        return

    registrations = []
    for right_id in run.names.filings:
        parts = list_territorial_parts(run, right_id)
        offices = [part.office for part in parts if _is_assumed(run, right_id, part.office)]
        if offices:
            names = {"right": run.names.right(right_id), "offices": run.names.offices(offices)}
            registrations.append(answer_clause("right-at-offices", **names))
    if registrations:
        yield answer_clause("registered-automatically", rights=join_with_and(registrations), tags=Tag.WARNING)


def _is_assumed(run: RunFacts, right_id: str, office: OfficeId) -> bool:
    """Return whether the office registered the right by itself, and that matters soon after or for its term."""
    right = run.law.state.rights[right_id]
    verbs = {step.verb for step in run.requests.list_steps_on(right_id) if step.office == office}
    if right.kind not in SELF_REGISTERING_KINDS or not verbs.isdisjoint({GRANT, "decide"}):
        return False

    days = _list_days_in_question(run, right_id, office)
    part = right.find_part(office, max([run.end_date, *days]))
    registered_on = find_first_protected_day(part) if part else None
    if part is None or registered_on is None:
        return False

    term_from = run.all_profiles[office].legal.fact("registers.KIND.protection.term_from", right.kind)
    runs_from_registration = term_from and term_from.value is TermStart.REGISTRATION and not part.route
    if runs_from_registration and any(day >= (part.expires_on or date.max) for day in days):
        return True
    if not run.scenario.clock.is_dated:
        return False
    if runs_from_registration and days and has_written_question(run.scenario):
        return True
    if not part.is_live:
        ended_on = part.status_history[-1].since
        days = [day for day in days if day < ended_on]
        if "surrender" in verbs:
            days.append(ended_on)
    return any(registered_on <= day <= add_term(part.filed_on, _USUAL_EXAMINATION) for day in days)


def _list_days_in_question(run: RunFacts, right_id: str, office: OfficeId) -> list[date]:
    """List the days for which the output gives the status. Without questions, the closing table gives the last."""
    if not has_written_question(run.scenario):
        return [run.end_date]
    return [
        question.as_of or run.end_date
        for question in run.scenario.ask
        if question.kind == "status" and question.right == right_id and question.at_office in {"", office}
    ]


def describe_steps_after_final_refusal(run: RunFacts) -> Iterator[Sentence]:
    """Name the key `provisional` if a step tried to go on with an application that its office had refused."""
    refused_parts: set[tuple[str, str]] = set()
    names = []
    for step in run.steps.values():
        part = (step.right, step.office)
        if _ends_application(run, step):
            refused_parts.add(part)
        elif part in refused_parts and _needs_application(run, step):
            refused_parts.remove(part)
            office = run.names.office(step.office)
            names.append(answer_clause("right-at-offices", right=run.names.right(step.right), offices=office))
    if names:
        yield answer_clause("refusal-was-final", rights=join_with_and(names), tags=Tag.WARNING)


def _ends_application(run: RunFacts, step: Step) -> bool:
    request = run.requests.by_id.get(step.id)
    if step.verb != "refuse" or request is None or request.entry is None:
        return False
    return request.entry.outcome == "committed" and has_ended(request.entry.status_after)


def _needs_application(run: RunFacts, step: Step) -> bool:
    """Return whether an office's step on an application was refused because that had ended."""
    reason = run.requests.step_results[step.id].reason
    return step.verb in {GRANT, "advertise", "refuse", "restore"} and reason in {"life-cycle", "nothing-to-restore"}
