"""Finds the legal time limits that steps had to meet, and writes the grounds and remarks on them.

They cover a request that was in time only by its day of receipt or thanks to a weekend, an application that still
awaits its grant, and a term that ended without a renewal. `Grounds` holds the rule that an office applied, with its
last day. The ledger's setting `dated_by` says whether an act counts from its receipt or from its entry.
"""

from collections.abc import Collection, Iterator, Sequence
from datetime import date
from functools import partial
from typing import Final

from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.ledger.transaction import decode_transaction
from ipchain.report.answers.grounds import find_grounds_by_office, is_time_limit
from ipchain.report.answers.legal_names import ground_clause
from ipchain.report.answers.states import list_territorial_parts
from ipchain.report.answers.tags import Tag, collect_tags
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import DEFAULT_RECEIPT_LIMIT, Confidence, DatedBy, Term
from ipchain.rights.records import periods
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.status import find_status
from ipchain.scenario.reading.figures import format_legal_term
from ipchain.scenario.sections.steps import Challenge, License, Step
from ipchain.sentences.amounts import translate_units
from ipchain.sentences.clauses import answer_clause, format_date, join_with_and, legal_clause
from ipchain.sentences.localized import in_every_language
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_STATES_AFTER_TERM: Final = frozenset({State.IN_GRACE, State.EXPIRED})
_SUCCESSFUL_OUTCOMES: Final = frozenset({*EFFECTIVE_OUTCOMES, "accepted", "partly"})


def list_time_limits(run: RunFacts, step: Step) -> list[Grounds]:
    """List the time limits that the step had to meet, as each office computed them."""
    reason_code = run.requests.step_results[step.id].reason
    all_grounds = find_grounds_by_office(run, step).values()
    return [grounds for grounds in all_grounds if grounds.last_day and is_time_limit(grounds, reason_code)]


def describe_open_absolute_grounds(run: RunFacts) -> Iterator[Sentence]:
    """Point out each invalidity request that was refused as late, where absolute grounds have no time limit."""
    for step in run.steps.values():
        act = step.act
        right = run.law.state.rights.get(step.right)
        if not isinstance(act, Challenge) or not right:
            continue
        if run.requests.step_results[step.id].reason != "challenge-too-late":
            continue

        fact_path = f"registers.KIND.challenges.{act.ground}.absolute_within"
        limit = run.all_profiles[act.at_office].legal.fact(fact_path, right.kind)
        if limit is not None and not isinstance(limit.value, Term):
            yield answer_clause("absolute-open", office=run.names.office(act.at_office), act=run.names.act(step))


def count_days_late(run: RunFacts) -> Iterator[tuple[str, int]]:
    """Yield (step id, days late) for each step that had a time limit. Zero or less means that it was in time.

    If offices had different time limits, the latest one counts.
    """
    for step in run.steps.values():
        if last_days := [limit.last_day for limit in list_time_limits(run, step) if limit.last_day]:
            decided_on = run.requests.step_results[step.id].decided_on or run.end_date
            yield step.id, (decided_on - max(last_days)).days


def describe_unverified_weekends(run: RunFacts) -> Iterator[Sentence]:
    """Point out the steps that were in time only thanks to a weekend for which the legal profile has no source."""
    for step in run.steps.values():
        result = run.requests.step_results[step.id]
        if result.outcome not in _SUCCESSFUL_OUTCOMES:
            continue

        for limit in list_time_limits(run, step):
            weekend = dict(limit.facts).get("calendar.weekend")
            if weekend is None or weekend.confidence is not Confidence.UNVERIFIED:
                continue
            decided_on = result.decided_on or run.end_date
            if not limit.office or not limit.nominal_last_day or not limit.last_day:
                continue
            # The nominal last day is the one before the limit was extended to a working day.
            if limit.nominal_last_day < decided_on <= limit.last_day:
                office = run.names.office_with_caveat(limit.office, unverified=True)
                last_day = format_date(limit.last_day)
                yield answer_clause("moved-by-weekend", act=run.names.act(step), office=office, day=last_day)


def describe_earlier_receipts(run: RunFacts, right: str = "") -> Iterator[Sentence]:
    """Point out the acts whose stated date of receipt precedes their submission. An empty `right` means all rights."""
    steps = run.requests.list_steps_on(right) if right else run.steps.values()
    for step in steps:
        request = run.requests.by_id.get(step.id)
        if not step.received_on or not request:
            continue

        submitted_on = run.calendar.date_at(request.due_us)
        if step.received_on < submitted_on:
            names = {"office": run.names.office(request.office), "act": run.names.act(step)}
            days = {"stated": format_date(step.received_on), "day": format_date(submitted_on)}
            yield answer_clause("received-earlier", tags=Tag.EARLIER_RECEIPT, **names, **days)


def explain_dating_rule(run: RunFacts, step: Step, grounds: Sequence[Sentence] = ()) -> Iterator[Sentence]:
    """Name the ledger's rule `dated_by`, if the step met or missed its time limit only because of that rule.

    This concerns a step that was received within its time limit but entered after it. The step is in time if the ledger
    counts it from its receipt, and late if from its entry. The days of a missed limit are left out if the other
    `grounds` give them.
    """
    request = run.requests.by_id.get(step.id)
    entered_on = run.requests.find_day_of_entry(step.id)
    if request is None or entered_on is None or not run.law.state.is_known:
        return
    dated_by = run.all_profiles[request.office].legal.dated_by
    has_rule = run.all_profiles[request.office].legal.has(clauses.RECEIPT)

    for entry, receipt in run.law.get_step_receipts(step.right, step.id):
        limit = receipt.grounds
        if entry.verb != step.verb or limit is None:
            continue
        if not is_time_limit(limit, entry.reason) or not limit.is_over(entered_on):
            continue

        counted_on = receipt.effective_on or date.fromordinal(decode_transaction(entry.body).legal_date)
        received_on = step.received_on or date.fromordinal(decode_transaction(entry.body).legal_date)
        arguments = {
            "office": run.names.office(request.office),
            "act": run.names.act(step),
            "day": format_date(entered_on),
        }
        if not limit.is_over(counted_on):
            if dated_by.model == "receipt":
                received = format_date(counted_on)
                yield ground_clause("dated-by-receipt", received=received, tags=Tag.IN_TIME_BY_RECEIPT, **arguments)
        elif has_rule and not limit.is_over(received_on):
            if any(Tag.RECEIPT_AND_ENTRY in collect_tags(ground) for ground in grounds):
                yield name_dating_rule(dated_by, ground_clause("counts-from-entry"))
            else:
                clause = ground_clause("dated-by-entry", received=format_date(received_on), **arguments)
                yield name_dating_rule(dated_by, clause)


def name_dating_rule(dated_by: DatedBy, clause: Sentence) -> Sentence:
    """Add to a clause on an act that counts from its entry which rule of the ledger makes it so."""
    if dated_by.model == "order":
        return ground_clause("decided-by-order", clause=clause)
    limit = in_every_language(partial(translate_units, format_legal_term(dated_by.at_most or DEFAULT_RECEIPT_LIMIT)))
    return ground_clause("decided-by-limit", clause=clause, limit=limit, tags=Tag.RECEIPT_TOO_OLD)


def describe_applications_awaiting_grant(run: RunFacts) -> Iterator[Sentence]:
    """Point out the applications that are licensed for a royalty, and stay pending until a step decides them."""
    for right_id in _list_rights_with_royalty(run):
        for office in _list_offices_awaiting_grant(run, right_id):
            yield describe_awaited_grant(run, right_id, run.names.office(office))


def describe_awaited_grant(run: RunFacts, right_id: str, offices: Sentence) -> Sentence:
    """Say that a right stays an application at these offices until a step decides it."""
    return answer_clause("awaits-grant", right=run.names.right(right_id), office=offices, tags=Tag.SHOWN_IN_ROWS)


def describe_dealing_in_application(run: RunFacts, effects: Sequence[EffectShown]) -> Iterator[Sentence]:
    """Say where an effective dealing concerns an application that awaits its grant, unless a remark says so."""
    remarked_rights = _list_rights_with_royalty(run)
    offices_by_right: dict[str, list[OfficeId]] = {}
    for effect in effects:
        if effect.has_effect != "yes" or effect.right in remarked_rights:
            continue
        if effect.office in _list_offices_awaiting_grant(run, effect.right):
            offices_by_right.setdefault(effect.right, []).append(effect.office)

    for right_id, offices in offices_by_right.items():
        names = {"right": run.names.right(right_id), "offices": run.names.offices(offices)}
        yield answer_clause("still-application", tags=Tag.STILL_APPLICATION, **names)


def list_offices_without_decision(run: RunFacts, right_id: str) -> list[OfficeId]:
    """List the offices at which the right stays an application because the scenario has no step that decides it."""
    steps = (step for step in run.uncut_run.requests.list_steps_on(right_id) if step.verb in {"grant", "refuse"})
    deciding_offices = {step.office for step in steps}
    offices = (office for office in _list_offices_awaiting_grant(run, right_id) if office not in deciding_offices)
    return [office for office in offices if not has_later_step(run, right_id, office, {"advertise"})]


def has_later_step(run: RunFacts, right_id: str, office: OfficeId, verbs: Collection[str]) -> bool:
    """Return whether the office has a step on the right, with one of these verbs, that was not decided by the end."""
    steps = run.uncut_run.requests.list_steps_on(right_id)
    matches = (step for step in steps if step.verb in verbs and step.office == office)
    return any(not run.requests.get_step_or_entry_outcome(step.id) for step in matches)


def _list_rights_with_royalty(run: RunFacts) -> list[str]:
    rights = (step.right for step in run.steps.values() if isinstance(step.act, License) and step.act.royalty)
    return list(dict.fromkeys(rights))


def _list_offices_awaiting_grant(run: RunFacts, right_id: str) -> list[OfficeId]:
    """List the offices at which the right stays an application until a step decides it."""
    return [
        part.office
        for part in list_territorial_parts(run, right_id)
        if part.awaits_decision
        and not run.law.find_scope_limit(right_id, part.office)
        and run.all_profiles[part.office].legal.knows(run.law.state.rights[right_id].kind)
    ]


def describe_expired_terms(run: RunFacts) -> Iterator[Sentence]:
    """Describe the terms that ended without a renewal, with the last day of their grace period."""
    for right_id, right in run.law.state.rights.items():
        if right_id.partition("/")[0] not in run.names.filings:
            continue

        offices_by_expiry: dict[tuple[str, date, date], list[Sentence]] = {}
        for part in list_territorial_parts(run, right_id):
            if run.law.find_standing(right, part).reason:
                continue
            status = find_status(right, part)
            if not status.last_day_of_term or not status.last_day_of_grace or part.state not in _STATES_AFTER_TERM:
                continue
            if status.last_day_of_term >= status.since:  # the part reached this state before its term ended
                continue
            key = "term-in-grace" if part.is_live else "term-not-renewed"
            expiry = (key, status.last_day_of_term, status.last_day_of_grace)
            offices_by_expiry.setdefault(expiry, []).append(_name_office(run, right_id, part))

        for (key, last_day_of_term, last_day_of_grace), offices in offices_by_expiry.items():
            yield legal_clause(
                key,
                right=run.names.right(right_id),
                offices=join_with_and(offices),
                day=format_date(last_day_of_term),
                last=format_date(last_day_of_grace),
            )


def _name_office(run: RunFacts, right_id: str, part: RegisterPart) -> Sentence:
    """Name the office of this part, with a mark if its dates rest on an unverified legal fact."""
    kind = run.law.state.rights[right_id].kind
    law = build_office_law(run.all_profiles[part.office].legal)
    has_grace = part.state in _STATES_AFTER_TERM and not part.has_international_term and kind in law.kinds
    grounds = periods.find_renewal_period(kind, part, law) if has_grace else periods.cite_paid_term(kind, part, law)
    is_unverified = any(fact.confidence is Confidence.UNVERIFIED for fact in grounds.stated_facts)
    return run.names.office_with_caveat(part.office, unverified=is_unverified)
