"""Describes confidential deposits, and rights that need no registration, such as a work or a trade secret.

A deposit proves that a text existed on some day without showing it on the ledger. Later steps can disclose, verify,
publish or erase it.
"""

from collections.abc import Iterator

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import DecisionEnacted
from ipchain.report.answers.legal_names import name_law, name_with_caveat
from ipchain.report.answers.model import TopicStatement
from ipchain.report.answers.states import list_territorial_parts
from ipchain.rights.office_law.legal_profile import Confidence
from ipchain.rights.records.items import Deposited
from ipchain.rights.records.status import find_status
from ipchain.scenario.sections.steps import Disclose, OnDeposit, Prove, Step
from ipchain.sentences.clauses import answer_clause, format_date, join_clauses, legal_clause, round_duration
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def find_deposit(run: RunFacts, step: Step) -> Deposited | None:
    """Find the deposit that a step made, or return None if it made none."""
    return run.law.state.deposits.get((step.office, step.id)) if step.is_deposit else None


def describe_deposit(run: RunFacts, step: Step) -> TopicStatement | None:
    """Say whether the step's deposit is erased, published or still held, and who had access. None if it has none."""
    deposit = find_deposit(run, step)
    if deposit is None:
        return None

    read_attempts = run.requests.read_attempts.get(step.id, ())
    checked_offices = {attempt.office for attempt in read_attempts}
    readers = list(dict.fromkeys(attempt.office for attempt in read_attempts if attempt.came_of_it == "read"))
    arguments = {"contents": step.id, "count": len(readers), "total": len(checked_offices)}
    holders = run.names.offices(deposit.holders)
    access = legal_clause("deposit-access", contents=step.id, offices=holders)

    if deposit.erased_on is not None and deposit.is_erased(run.end_date):
        key = "deposit-erased-but" if readers else "deposit-erased"
        summary = legal_clause(key, day=format_date(deposit.erased_on), offices=run.names.offices(readers), **arguments)
        clauses = [legal_clause("deposit-was-public", contents=step.id) if deposit.published_on else access]
        unchecked = [
            office for office in run.all_profiles if deposit.is_open_to(office) and office not in checked_offices
        ]
        if unchecked:
            clauses.append(legal_clause("deposit-unknown", contents=step.id, offices=run.names.offices(unchecked)))
        clauses.append(answer_clause("deposit-remains"))
        detail = join_clauses(clauses)
    elif deposit.published_on is not None:
        published_on = format_date(deposit.published_on)
        summary = legal_clause("deposit-published", day=published_on, since=format_date(deposit.day), **arguments)
        detail = legal_clause("deposit-access-before", contents=step.id, offices=holders)
    else:
        summary = legal_clause("deposit-dated", contents=step.id, day=format_date(deposit.day))
        detail = access

    without_copy = [office for office in deposit.holders if office in checked_offices and office not in readers]
    if without_copy and not deposit.is_erased(run.end_date):
        not_held = legal_clause("deposit-not-held", contents=step.id, offices=run.names.offices(without_copy))
        detail = join_clauses((detail, not_held))

    decided_us = run.requests.step_results[step.id].decided_us
    return TopicStatement("secret", summary, detail, f"EntryExecuted and ContentsTried {step.id}", step.id, decided_us)


def describe_deposit_step(run: RunFacts, step: Step) -> TopicStatement | None:
    """Give the result of a step that makes, verifies, publishes or erases a deposit.

    Return None for any other step, and for one that is refused or undecided.
    """
    act = step.act
    result = run.requests.step_results[step.id]
    if not isinstance(act, Disclose | Prove | OnDeposit):
        return describe_deposit(run, step) if step.verb == "deposit" else None

    depositing_step = run.steps[act.contents_of]
    deposit = find_deposit(run, depositing_step)
    if deposit is None or result.outcome in {"", "refused"} or result.decided_us is None:
        return None
    if isinstance(act, OnDeposit):
        return describe_deposit(run, depositing_step)

    verifiers = run.names.offices(act.to if isinstance(act, Disclose) else (act.at_office,))
    arguments = {"offices": verifiers, "contents": act.contents_of, "day": format_date(deposit.day)}
    if result.outcome == "valid":
        summary = legal_clause("asked-unchanged", **arguments)
    elif result.reason == "another-text":
        summary = legal_clause("asked-replaced", **arguments)
    else:
        return None

    detail = None
    if isinstance(act, Disclose):
        waited_us = round_duration(run.clock.measure(result.due_us or 0, result.decided_us))
        handover = answer_clause("deposit-handed", office=run.names.office(act.at_office), waited=waited_us)
        summary = join_clauses((summary, handover))
    elif _was_expelled(run.find_ledger(step), deposit.office, result.decided_us):
        detail = answer_clause("deposit-office-left", office=run.names.office(deposit.office))
    return TopicStatement("secret", summary, detail, f"StepDecided {step.id}", step.id, result.decided_us)


def _was_expelled(run: RunFacts, office: OfficeId, until_us: Micros) -> bool:
    for at_us, decision in run.events.select(DecisionEnacted):
        is_expulsion = decision.kind == "expel-office" and decision.concerns == office
        if is_expulsion and not decision.obstacle and at_us <= until_us:
            return True
    return False


def describe_erasures(run: RunFacts) -> Iterator[Sentence]:
    """Say of each erased deposit that it is erased, and who had access to it."""
    for step in run.scenario.steps:
        deposit = find_deposit(run, step)
        if deposit is None or not deposit.is_erased(run.end_date):
            continue
        statement = describe_deposit(run, step)
        if statement and statement.extra_clause:
            yield statement.main_clause
            yield statement.extra_clause


def describe_unregistered_protection(run: RunFacts) -> Iterator[Sentence]:
    """Say where a right differs from an ordinary registered right, and until when it lasts there.

    It may be protected without registration, like a work, or give no claim against an independent creator.
    """
    for right_id, right in run.law.state.rights.items():
        for part in list_territorial_parts(run, right_id):
            legal_profile = run.all_profiles[part.office].legal
            clauses = []
            for fact_name in ("needs_entry", "excludes_others"):
                fact = legal_profile.fact(f"registers.KIND.{fact_name}", right.kind)
                if fact is not None and not fact.value and part.is_live:
                    is_unverified = fact.confidence is Confidence.UNVERIFIED
                    law = name_with_caveat(run, name_law, part.office, unverified=is_unverified)
                    key = f"not-{fact_name.replace('_', '-')}"
                    clauses.append(legal_clause(key, right=run.names.right(right_id), kind=right.kind.value, laws=law))
            if not clauses:
                continue

            if last_day := find_status(right, part).last_day:
                arguments = {"right": run.names.right(right_id), "offices": run.names.office(part.office)}
                clauses.append(legal_clause("term-until", day=format_date(last_day), **arguments))
            yield join_clauses(clauses)
