"""Builds the clauses on refusals, priority, opposition, confidential texts and identical marks.

The `on_*` modules and `steps` use them as grounds. An extension asks further offices to protect a right; each of
them is a "designation", and answers with a ledger entry of its own.
"""

from collections.abc import Iterator

from ipchain.analysis.metrics.priority import PriorityClaim
from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EntryExecuted, LifeShown
from ipchain.ledger.transaction import decode_transaction
from ipchain.report.answers.deposits import describe_deposit
from ipchain.report.answers.grounds import (
    cite_sources,
    describe_grounds,
    find_cited_refusal_grounds,
    find_grounds_by_office,
    find_refusal_grounds,
    is_time_limit,
)
from ipchain.report.answers.model import TopicStatement
from ipchain.report.answers.refusals import describe_refusal_reason
from ipchain.report.answers.tags import Tag
from ipchain.report.answers.unverified import refusal_is_unverified
from ipchain.rights.actions import Answer, decode_action
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law.clauses import NATIONAL_PHASE, PRIORITY
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.prosecution.routes import find_entry_period
from ipchain.rights.records.right import Designation, Right
from ipchain.scenario.sections.steps import Disclose, Extend, Step
from ipchain.sentences.clauses import (
    answer_clause,
    describe_reason_code,
    format_date,
    join_clauses,
    join_with_and,
    legal_clause,
)
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def has_ended(state: str) -> bool:
    """Return whether a right in this state is refused, cancelled or otherwise ended."""
    return bool(state) and PHASE[State(state)] is Phase.ENDED


# ---- refusals --------------------------------------------------------------------------------------


def describe_late_refusals(run: RunFacts, step: Step) -> Sentence | None:
    """Name the offices that refused an extension after their time limit, and cite the limit. None if there are none."""
    late_offices = [
        entry.register for entry in _find_designation_answers(run, step) if entry.reason == "refusal-too-late"
    ]
    if not late_offices:
        return None

    clause = answer_clause(
        "refusal-late",
        right=run.names.right(step.right),
        offices=run.names.offices(late_offices),
        count=len(late_offices),
    )
    grounds = find_grounds_by_office(run, step).get(late_offices[0])
    rule = None if grounds is None else describe_grounds(run, grounds)
    return join_clauses((clause, rule))


def _find_designation_answers(run: RunFacts, step: Step) -> Iterator[EntryExecuted]:
    """Yield the entry with which each designated office first answered this extension."""
    if not isinstance(step.act, Extend):
        return
    awaited_offices: set[str] = set()
    for entry in run.requests.entries_by_right.get(step.right, ()):
        if entry.reference == step.id:
            awaited_offices = set(step.act.to)
        elif entry.verb == "answer" and entry.register in awaited_offices:
            awaited_offices.remove(entry.register)
            yield entry


def _read_refusal_code(answer: EntryExecuted) -> str:
    """Read why an office declined a designation."""
    transaction = decode_transaction(answer.body)
    act = decode_action(transaction.kind, transaction.payload)
    if answer.reason:
        return answer.reason
    if isinstance(act, Answer) and not act.accept:
        return act.reason
    return "earlier-mark"  # nothing else turns an acceptance into a refusal


def find_refusing_offices(run: RunFacts, step: Step) -> dict[OfficeId, str]:
    """Map each office that refused a step, or its own designation in an extension, to the code of its reason."""
    result = run.requests.step_results[step.id]
    codes_from_other_ledgers = {
        journey.sent.to_office: journey.reason
        for journey in run.requests.packet_journeys
        if journey.reason and journey.step_id == step.id
    }

    if step.verb == "extend" and result.by_office:
        # An extension has a result for each designated office.
        codes = {effect.office: dict(effect.facts).get("refusal") for effect in run.law.effects.get(step.id, ())}
        codes |= codes_from_other_ledgers
        # The effects show only an office's latest designation, so the code for an earlier one comes from its answer.
        answer_codes = {entry.register: _read_refusal_code(entry) for entry in _find_designation_answers(run, step)}
        declining_offices = (office for office, outcome in result.by_office if outcome != "accepted")
        default_code = result.reason or "refused"
        return {office: codes.get(office) or answer_codes.get(office) or default_code for office in declining_offices}

    if result.reason in codes_from_other_ledgers.values():
        return codes_from_other_ledgers
    if hasattr(step.act, "at_office"):
        return {step.act.at_office: result.reason}
    return {}


def describe_refusal(run: RunFacts, step: Step) -> Sentence:
    """Describe who refused a step, in whole or in part, and why."""
    act = run.names.act(step)
    code_by_office = find_refusing_offices(run, step)
    if not code_by_office:
        return answer_clause(
            "step-refused", act=act, reason=describe_reason_code(run.requests.step_results[step.id].reason, step.verb)
        )

    office_names = []
    for office, code in code_by_office.items():
        office_names.append(
            run.names.office_with_caveat(office, unverified=refusal_is_unverified(run, step, office, code))
        )

    reasons = (describe_refusal_reason(run, step, code, office) for office, code in code_by_office.items())
    reason = join_clauses(dict.fromkeys(reasons))
    return answer_clause(
        "step-refused-at", act=act, offices=join_with_and(office_names), reason=reason, tags=Tag.REFUSED
    )


def describe_refusal_grounds(run: RunFacts, step: Step, *, only_law: bool = False) -> Iterator[Sentence]:
    """Cite the rule under which each office refused a step.

    `only_law` leaves out the rule on rank, and any rule that has dates but no source. A rule with neither a source nor
    a date would only repeat the reason for the refusal, and is always left out.
    """
    if run.requests.get_step_outcome(step.id) not in {"refused", "partly"}:
        return
    for office, code in find_refusing_offices(run, step).items():
        grounds = (find_refusal_grounds if only_law else find_cited_refusal_grounds)(run, step, office, code)
        if grounds is None:
            continue
        has_date = grounds.first_day or grounds.last_day
        if grounds.article or grounds.facts or (has_date and not only_law):
            yield describe_grounds(run, grounds, is_of_act=is_time_limit(grounds, code))


def list_refused_extensions(run: RunFacts, right_id: str, office: OfficeId) -> list[Step]:
    """List the extensions to this office that the office of origin refused, unless a later one is pending."""
    if run.law.state.rights[right_id].find_designation(office):
        return []
    extensions = (
        step for step in run.requests.list_steps_on(right_id) if isinstance(step.act, Extend) and office in step.act.to
    )
    return [step for step in extensions if run.requests.get_step_outcome(step.id) == "refused"]


def explain_refused_extension(run: RunFacts, step: Step, office: OfficeId) -> Iterator[Sentence]:
    """Yield the refusal of an extension and its rule. For a missed national phase, give this office's own last day."""
    yield describe_refusal(run, step)
    grounds = find_grounds_by_office(run, step).get(step.office)
    own_period = None
    if grounds is not None and grounds.clause == NATIONAL_PHASE:
        designation = Designation(office, run.end_date, route="pct")
        law = build_office_law(run.all_profiles[office].legal)
        own_period = find_entry_period(run.law.state.rights[step.right], designation, law)

    if own_period is None:
        yield from describe_refusal_grounds(run, step)
    else:
        yield describe_grounds(run, own_period)


# ---- priority and opposition -----------------------------------------------------------------------


def describe_priority_dates(run: RunFacts, claim: PriorityClaim) -> Sentence:
    """Give the last day for a priority claim, the day it was submitted, and the day that the ledger gives it."""
    days = {
        "last": format_date(claim.last_day),
        "asked": format_date(claim.submitted_on),
        "judged": format_date(claim.judged_on),
    }
    if claim.submitted_on == claim.judged_on:
        clause = legal_clause("law-priority-same-day", right=run.names.right(claim.right), **days)
    else:
        clause = legal_clause("law-priority", right=run.names.right(claim.right), tags=Tag.RECEIPT_AND_ENTRY, **days)
    return answer_clause("by-sources", clause=clause, sources=cite_sources(_find_priority_grounds(run, claim)))


def _find_priority_grounds(run: RunFacts, claim: PriorityClaim) -> Grounds:
    """Find the grounds of the claim's priority period, which cite the office's weekend if that extended it."""
    step = run.steps.get(claim.reference)
    for grounds in find_grounds_by_office(run, step).values() if step else ():
        if grounds.clause == PRIORITY:
            return grounds
    filing = run.names.filings.get(claim.right)
    return Grounds(PRIORITY, kind=filing.kind if filing else None)


def explain_lost_priority(run: RunFacts, right: Right) -> Sentence | None:
    """Explain why a filing's priority claim failed.

    Return None if the claim did not fail, or if it was late: `describe_priority_dates` explains that case.
    """
    failure_code = right.basis.failure_reason if right.basis else ""
    is_late = any(claim.right == right.id and not claim.is_accepted for claim in run.law.priority_claims)
    if not failure_code or is_late:
        return None
    return legal_clause("priority-failed", right=run.names.right(right.id), reason=describe_reason_code(failure_code))


def list_life_cycles_by_register(run: RunFacts, right: str) -> list[LifeShown]:
    """List the right's life cycle in each register. Include the International Bureau's only if there is no other."""
    life_cycles = run.law.state.list_life_cycles(right)
    return [life_cycle for life_cycle in life_cycles if life_cycle.office != INTERNATIONAL_BUREAU] or life_cycles


def describe_opposition_modes(run: RunFacts, right: str) -> Sentence:
    """Describe which offices allow opposition before registration, which after it, and which not at all."""
    names_by_mode: dict[str, list[Sentence]] = {}
    for life_cycle in list_life_cycles_by_register(run, right):
        if run.law.state.rights[life_cycle.right].find_validated_part(life_cycle.office):
            continue  # it is opposed at the EPO
        office_name = run.names.office_with_caveat(life_cycle.office, unverified=life_cycle.confidence == "unverified")
        names_by_mode.setdefault(life_cycle.mode, []).append(office_name)

    clauses = tuple(
        legal_clause(f"oppose-{mode}", offices=join_with_and(names_by_mode[mode]))
        for mode in ("pre", "post", "none")
        if mode in names_by_mode
    )
    return legal_clause("law-opposition", modes=clauses)


# ---- confidential texts and identical marks --------------------------------------------------------


def describe_confidentiality(run: RunFacts, step: Step) -> TopicStatement | None:
    """Describe who holds an entry with a confidential text, who can read the text, and to whom it was disclosed.

    Return None if no office tried to read it.
    """
    if step.is_deposit:
        return describe_deposit(run, step)
    attempts = run.requests.read_attempts.get(step.id)
    if not attempts:
        return None

    readers = [attempt.office for attempt in attempts if attempt.came_of_it == "read"]
    if not readers:
        key = "secret-unread"
    elif len(readers) == len(attempts):
        key = "secret-open"
    else:
        key = "secret"
    summary = answer_clause(
        key, act=run.names.act(step), count=len(attempts), total=len(run.profiles), readers=run.names.offices(readers)
    )

    disclosures = list(_describe_disclosures(run, step))
    detail = join_clauses(disclosures[:2]) if disclosures else None
    return TopicStatement(
        "secret", summary, detail, f"ContentsTried {step.id}", step.id, run.requests.step_results[step.id].decided_us
    )


def _describe_disclosures(run: RunFacts, confidential_step: Step) -> Iterator[Sentence]:
    for step in run.steps.values():
        act = step.act
        if (
            isinstance(act, Disclose)
            and act.contents_of == confidential_step.id
            and run.requests.get_step_outcome(step.id) == "valid"
        ):
            office_name = run.names.office(act.at_office)
            yield answer_clause("secret-shown", office=office_name, offices=run.names.offices(act.to))


def describe_identical_marks(run: RunFacts) -> Iterator[Sentence]:
    """Yield a clause for each office where two owners hold marks with the same words and a class in common."""
    for office in run.profiles:
        pairs = [pair for pair in run.law.identical_marks if pair.office == office]
        if not pairs:
            continue

        pair, *further_pairs = pairs
        words = " ".join(pair.words.split())
        example = answer_clause(
            "identical", office=run.names.office(office), classes=pair.classes, count=len(pair.classes), words=words
        )
        remainder = answer_clause("identical-more", count=len(further_pairs)) if further_pairs else None
        yield join_clauses((example, remainder))
