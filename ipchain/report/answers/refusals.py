"""Words the reason for a refusal with the party, the right and the day, where the run knows them.

The section `law-refusals` of the language files has a sentence for each reason code. Some codes have more specific
variants, such as `not-owner-former`. The most specific sentence whose placeholders can all be filled is used. If there
is none, the code's general text is used, which is also what the gateway, a node and a stored run show.

The `_collect_` functions gather the values for the placeholders. The `_classify_` functions yield names of variants.
"""

from collections.abc import Iterator
from fractions import Fraction
from typing import Final, NamedTuple

from ipchain.analysis.metrics.flaws import find_grantor_and_grantee
from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.report.answers.corrections import apply_corrected_assignee
from ipchain.report.answers.deposits import find_deposit
from ipchain.report.answers.grounds import explain_refusal, find_refusal_grounds, is_time_limit
from ipchain.report.answers.legal_names import ground_clause, name_acts, name_all, name_place, name_right_or_division
from ipchain.report.answers.tags import Tag
from ipchain.report.answers.unsupported_requests import add_unsupported_request
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law.clauses import REVOCATION_REQUEST
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import DEFAULT_RECEIPT_LIMIT, UnrecordableLicence
from ipchain.rights.office_law.treaty_states import TIME_TO_VALIDATE
from ipchain.rights.records.receipt import Receipt
from ipchain.scenario.reading.figures import format_legal_term
from ipchain.scenario.sections.steps import Assign, Disclose, OnDeposit, Recognise, Step, Verify
from ipchain.sentences.catalogue import ENGLISH, get_template
from ipchain.sentences.clauses import format_date, join_with_and
from ipchain.sentences.sentence import PLACEHOLDER, Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.facts.run_law import RightChange

_REFUSALS: Final = Section("law-refusals")


class _RefusedEntry(NamedTuple):
    """The receipt of a step's refused entry, and the changes that its ledger had made to the right before."""

    receipt: Receipt
    earlier_changes: list[RightChange]


def describe_refusal_reason(run: RunFacts, step: Step, code: str, office: OfficeId | None = None) -> Sentence:
    """Say why an office refused a step. Without `office`, it is the one at which the step was submitted."""
    reason = _describe_ledger_reason(run, step, code, office or OfficeId(step.office))
    return add_unsupported_request(run, step, code, reason)


def _describe_ledger_reason(run: RunFacts, step: Step, code: str, office: OfficeId) -> Sentence:
    """Choose the most specific sentence for this reason code whose placeholders can all be filled, and fill it."""
    grounds = find_refusal_grounds(run, step, office, code)
    entry = _find_refused_entry(run, step, code)
    facts = _collect_names(run, step, office) | _collect_dates(grounds, code) | _collect_document_details(run, step)
    if entry is not None:
        facts |= _collect_entry_details(run, step, entry)

    if grounds is not None and grounds.office:
        facts["cited_office"] = run.names.office(grounds.office)
    if code == "receipt-too-old" and office in run.all_profiles:
        facts["limit"] = format_legal_term(run.all_profiles[office].legal.dated_by.at_most or DEFAULT_RECEIPT_LIMIT)

    variants = [step.verb]  # the most specific first
    if grounds is not None and grounds.clause == REVOCATION_REQUEST:
        variants.append(grounds.clause.name)
    elif code == "not-owner" and entry is not None:
        variants = [*_classify_lack_of_title(run, step, entry), *variants]
    elif code == "life-cycle" and entry is not None:
        variants += ("late", *_classify_state(entry))
    elif (
        code == "territory-outside-right"
        and isinstance(step.act, Assign)
        and INTERNATIONAL_BUREAU in step.act.territory
    ):
        variants.append("wipo")
    elif code in {"goods-outside-right", "no-part-here", "territory-outside-right"}:
        variants.append("assigned")
    elif code == "nothing-to-restore" and _is_end_undated(run, step, office):
        variants.append("undated")
    elif code == "not-depositor" and step.verb == "publish":
        variants.insert(0, "deferred")
    elif code == "not-transferable" and grounds is not None and grounds.kind is not None:
        variants.append(grounds.kind.value)
    elif code == "licence-not-recordable" and grounds is not None:
        variants += _classify_unrecordable_licence(grounds)
    elif code == "route-not-offered" and grounds is not None and TIME_TO_VALIDATE in grounds.missing_paths:
        variants.append("validation-unknown")
    elif grounds is not None:
        variants.append(grounds.clause.name)

    for key in (*(f"{code}-{variant}" for variant in variants), code):
        if key in _REFUSALS and _list_placeholders(key) <= facts.keys():
            reason = _REFUSALS(key, refusal_code=code, **{name: facts[name] for name in _list_placeholders(key)})
            # The sentence names the last day of a time limit, so the request may have been late only at the ledger.
            if entry is not None and grounds is not None and "last" in reason.arguments:
                return _add_delay(run, step, reason, grounds)
            return reason
    return explain_refusal(code, step.verb, grounds)


def _is_end_undated(run: RunFacts, step: Step, office: OfficeId) -> bool:
    """Return whether the step's right was imported as expired or ceased, without the day of its end."""
    right = run.law.state.rights.get(RightId(step.right))
    part = right.find_part(office, run.end_date) if right else None
    if part is None or part.state not in {State.EXPIRED, State.CEASED} or part.expires_on:
        return False
    return part.get_known_day(part.status_history[-1]) is None


def _add_delay(run: RunFacts, step: Step, reason: Sentence, grounds: Grounds) -> Sentence:
    """Add both dates of a request that was submitted within its time limit, but reached the ledger after it."""
    request = run.requests.by_id.get(step.id)
    entered_on = run.requests.find_day_of_entry(step.id)
    if request is None or entered_on is None:
        return reason
    submitted_on = run.calendar.date_at(request.due_us)
    if grounds.is_over(submitted_on) or not grounds.has_begun(submitted_on) or not grounds.is_over(entered_on):
        return reason
    days = {"submitted": format_date(submitted_on), "day": format_date(entered_on)}
    return ground_clause("submitted-in-time", reason=reason, tags=Tag.RECEIPT_AND_ENTRY, **days)


def _list_placeholders(key: str) -> set[str]:
    return {name for name, _ in PLACEHOLDER.findall(get_template(ENGLISH, _REFUSALS.name, key))}


def _find_refused_entry(run: RunFacts, step: Step, code: str) -> _RefusedEntry | None:
    """Find the step's own entry, if that was refused for this reason. None if the replay does not reproduce the run."""
    ledger = run.find_ledger(step)
    if not ledger.law.state.is_known:
        return None
    for entry, receipt in ledger.law.get_step_receipts(step.right, step.id):
        if entry.reason == code:
            return _RefusedEntry(receipt, ledger.law.ledger_state.list_changes_before(step.right, entry))
    return None


def _find_acting_party(step: Step) -> PartyId:
    """Find the party whose title or interest the step presupposes. Empty if it names none."""
    grantor, _ = find_grantor_and_grantee(step)
    parties = (getattr(step.act, field, None) for field in ("by", "of", "holder"))
    return PartyId(grantor or next(filter(None, parties), ""))


def _collect_names(run: RunFacts, step: Step, office: OfficeId) -> dict[str, object]:
    """Name the right, the party and any conflicting licences.

    A `recognise` step asks another ledger to enter an earlier step, so the names are taken from that earlier step.
    """
    is_recognition = isinstance(step.act, Recognise) and step.act.entry_of
    subject = run.steps.get(getattr(step.act, "entry_of", ""), step) if is_recognition else step

    arguments: dict[str, object] = {}
    if subject.right:
        arguments["right"] = name_right_or_division(run, subject.right)
    if party := _find_acting_party(subject):
        arguments["party"] = run.names.party(party)
    effects = (effect for effect in run.law.effects.get(subject.id, ()) if effect.office == office)
    if rivals := [rival for effect in effects for rival in effect.conflicts if rival in run.steps]:
        arguments["rivals"] = name_acts(run, rivals)
    return arguments


def _collect_document_details(run: RunFacts, step: Step) -> dict[str, object]:
    """Name the issuer of the certificate that a step verifies, or the keeper of its deposit and any deferment."""
    act = step.act
    # The earlier step may belong to another ledger.
    if isinstance(act, Verify) and act.certificate_of in run.steps:
        certification = run.steps[act.certificate_of]
        return {"right": run.names.right(certification.right), "issuer": run.names.office(certification.office)}

    source = run.steps.get(act.contents_of) if isinstance(act, Disclose | OnDeposit) else None
    deposit = find_deposit(run, source) if source else None
    if deposit is None:
        return {}
    arguments: dict[str, object] = {"keeper": run.names.office(deposit.office)}
    decided_on = run.requests.step_results[step.id].decided_on or run.end_date
    was_public = deposit.published_on is not None and deposit.published_on <= decided_on
    if deposit.release_on is not None and decided_on < deposit.release_on and not was_public:
        arguments["release"] = format_date(deposit.release_on)
    return arguments


def _collect_dates(grounds: Grounds | None, code: str) -> dict[str, object]:
    """Collect the first and last day on which the act was admissible."""
    arguments: dict[str, object] = {}
    if grounds is not None and grounds.first_day is not None:
        arguments["first"] = format_date(grounds.first_day)
    if grounds is not None and grounds.last_day is not None and is_time_limit(grounds, code):
        arguments["last"] = format_date(grounds.last_day)
    return arguments


def _collect_entry_details(run: RunFacts, step: Step, entry: _RefusedEntry) -> dict[str, object]:
    """Collect what the register held when it refused: the state, the party's share, and lacking consents or classes."""
    arguments: dict[str, object] = {}
    if entry.receipt.status_before:
        arguments["state"] = entry.receipt.status_before
    if entry.receipt.lacking_consent:
        arguments["parties"] = join_with_and(map(run.names.party, sorted(entry.receipt.lacking_consent)))
    if not entry.earlier_changes:
        return arguments

    right = entry.earlier_changes[-1].after
    arguments["share"] = str(right.get_title_at(step.office).share_of(_find_acting_party(step)))
    if uncovered_classes := tuple(sorted(set(getattr(step.act, "part_of", ())) - set(right.nice_classes))):
        arguments |= {"classes": uncovered_classes, "count": len(uncovered_classes)}
        arguments |= _collect_assignees(run, entry, set(uncovered_classes))
    return arguments | _collect_sold_territory(run, step, entry)


def _collect_sold_territory(run: RunFacts, step: Step, entry: _RefusedEntry) -> dict[str, object]:
    """Name the step's offices whose part an assignment had taken from the right, and the buyers. Empty if none."""
    step_offices = {step.office, *(getattr(step.act, "territory", None) or ())}
    missing_offices = step_offices.difference(entry.earlier_changes[-1].after.list_registers())
    if not missing_offices:
        return {}

    buyer_by_office: dict[OfficeId, PartyId] = {}
    for change in entry.earlier_changes:
        sale = run.steps.get(run.law.get_contract_step_id(change.entry.reference))
        if sale is None or change.before is None:
            continue
        act = apply_corrected_assignee(run, sale).act
        if isinstance(act, Assign):
            lost_offices = set(change.before.list_registers()).difference(change.after.list_registers())
            buyer_by_office |= dict.fromkeys(sorted(missing_offices & lost_offices), act.assignee)
    if not buyer_by_office:
        return {}
    buyers = join_with_and(map(run.names.party, dict.fromkeys(buyer_by_office.values())))
    return {"buyers": buyers, "places": name_all(run, name_place, buyer_by_office)}


def _collect_assignees(run: RunFacts, entry: _RefusedEntry, classes: set[int]) -> dict[str, object]:
    """Name to whom, and through which offices, these classes had been assigned.

    Return nothing unless every class was transferred by an assignment that has no flaw, such as a forgery.
    """
    assigned_classes: set[int] = set()
    assignments = []
    for change in entry.earlier_changes:
        step = run.steps.get(change.entry.reference)
        if step is None or change.before is None or step.id in run.law.step_flaws:
            continue
        act = apply_corrected_assignee(run, step).act
        lost_classes = classes.intersection(change.before.nice_classes).difference(change.after.nice_classes)
        if lost_classes and isinstance(act, Assign):
            assigned_classes |= lost_classes
            assignments.append(act)
    if assigned_classes != classes:
        return {}
    assignees = dict.fromkeys(run.names.party(act.assignee) for act in assignments)
    return {"assignees": join_with_and(assignees), "offices": run.names.offices(act.at_office for act in assignments)}


def _classify_lack_of_title(run: RunFacts, step: Step, entry: _RefusedEntry) -> Iterator[str]:
    """Yield the variant of `not-owner` that says why the acting party lacks the title, if one applies.

    - "share": the party owns a smaller share than the act needs.
    - "elsewhere": this register shows a large enough share, but the office has cross-checked it with other registers.
    - "former": the party has assigned the right by an entry without a flaw, and this step is no competing claim.
    """
    party = _find_acting_party(step)
    changes = entry.earlier_changes
    legal_state = run.find_ledger(step).law.ledger_state
    last_as_owner = legal_state.find_last_ownership(step.right, party, step.office, len(changes))
    if last_as_owner is None:
        return
    if share := changes[-1].after.get_title_at(step.office).share_of(party):
        needed_share = step.act.share if isinstance(step.act, Assign) else Fraction(1)
        is_share_enough = share >= needed_share or step.verb in {"license", "pledge"}
        if is_share_enough and run.scenario.registers == "cross-checked":
            yield "elsewhere"
        elif share < needed_share:
            yield "share"
        return

    loss = changes[last_as_owner + 1].entry
    items = run.law.registered_items.get(step.right)
    request_ids = {request.id for request in run.law.list_contract_requests(step.id)}
    rival_deals = items.rival_deals if items else ()
    is_competing_claim = any(reference in request_ids for _, reference, *_ in rival_deals)
    if loss.verb == "assign" and loss.reference not in run.law.step_flaws and not is_competing_claim:
        yield "former"


def _classify_unrecordable_licence(grounds: Grounds) -> Iterator[str]:
    """Yield the type of licence that the office does not record. Yield nothing if it records no licence at all."""
    for fact in grounds.stated_facts:
        if isinstance(fact.value, UnrecordableLicence):
            yield "exclusive" if fact.value.exclusive else "non-exclusive"


def _classify_state(entry: _RefusedEntry) -> Iterator[str]:
    """Yield the variants for the right's state in the refusing register, the most specific first.

    The suffix "-there" limits the sentence to this register, since the right may still be in force in the others.
    """
    state = entry.receipt.status_before
    if not state:
        return
    if PHASE[State(state)] is not Phase.ENDED:
        yield "live"
        return

    has_other_registers = any(len(change.after.parts) > 1 for change in entry.earlier_changes)
    suffix = "-there" if has_other_registers else ""
    yield f"{state}{suffix}"
    yield f"ended{suffix}"
