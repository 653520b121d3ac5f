"""Rules for terms, renewal, surrender, correction and freezing in one register.

A right has one `RegisterPart` in each register that holds it. The rules change nothing in place: they return `Entered`
with the updated right, or `Refused` with a reason. The first failed check gives the reason and the state root covers
it, so reordering the checks changes the law.
"""

from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import PartyId, RightId
from ipchain.rights.actions import Correct, Death, Freeze, Surrender, Unfreeze
from ipchain.rights.dealings.interests import Disposal, check_consent, is_frozen
from ipchain.rights.life_cycles.lifecycle import OPPOSED_STATES, Event
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import is_ordinal
from ipchain.rights.office_law.legal_profile import TermStart
from ipchain.rights.office_law.treaty_states import EPO, VALIDATION
from ipchain.rights.prosecution import routes
from ipchain.rights.prosecution.class_losses import end_with_classes
from ipchain.rights.prosecution.earlier_marks import EXAMINED
from ipchain.rights.prosecution.validation import is_granted_here
from ipchain.rights.records import periods
from ipchain.rights.records.family import walk_family
from ipchain.rights.records.items import Challenge
from ipchain.rights.records.licences import goods_overlap
from ipchain.rights.records.parts import (
    FreezingOrder,
    RegisterPart,
    apply_event,
    compute_first_renewal_day,
    renew_term,
    start_first_term,
    strike_classes,
)
from ipchain.rights.records.right import Correction, Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.separate_registers.unrecorded_changes import list_recorded_contracts, list_unrecorded_changes
from ipchain.rights.view import EntryAt

_STAYS_SURRENDER = "registers.trade-mark.challenges.non-use.stays_surrender"
_ALL_CLASSES = ()  # in `Challenge.surrendered`, where None means that nothing was surrendered


def renew(case: RuleContext, right: Right) -> Ruling:
    """Renew the right for one term, counted from the end of the paid term.

    The office that keeps an international registration renews that too, and its own part only if it is due.
    """
    part = right.find_part(case.office, case.today)
    part_ruling = _renew_part(case, right, part)
    if right.international is None or right.international.renewing_office != case.office:
        return part_ruling

    if isinstance(part_ruling, Entered):
        international_renewal = routes.renew_international_registration(part_ruling.right, case, with_own_part=True)
        grounds = part_ruling.grounds
    else:
        international_renewal = routes.renew_international_registration(right, case, with_own_part=False)
        grounds = None

    if isinstance(international_renewal, Refused):
        has_own_term = part is not None and not part.has_international_term
        return part_ruling if has_own_term else international_renewal
    return Entered(international_renewal, grounds=grounds)


def _renew_part(case: RuleContext, right: Right, part: RegisterPart | None) -> Ruling:
    """Renew the part in this office's register, under the office's own law."""
    if part is None:
        return Refused("no-part-here")
    law = case.law.kinds.get(right.kind)
    if law is None:
        return Refused("life-cycle")

    renewal_period = None if part.has_international_term else periods.find_renewal_period(right.kind, part, case.law)
    if not part.allows(Event.RENEW):
        has_expired = not part.is_live and right.find_ending(part).cause is clauses.TERM
        missed_renewal = has_expired and part.expires_on != part.ends_on
        return Refused("life-cycle", renewal_period if missed_renewal else None)
    if renewal_period is None:
        return Refused("renewed-centrally")
    if not law.is_known or (law.renewable and part.expires_on is None and part.missing_dates.term):
        # Without the length or the start of a term, the renewal can be recorded but the next expiry cannot be computed.
        part = apply_event(part, law, Event.RENEW, case.today)
        return Entered(right.with_part(replace(part, expires_on=None)))
    if not law.renewable or part.expires_on is None:
        return Refused("not-renewable", renewal_period)
    if part.ends_on is not None and part.expires_on >= part.ends_on:
        return Refused("longest-term-reached", periods.cite_longest_term(right.kind, part, case.law))

    first_day = compute_first_renewal_day(law, part.expires_on)
    if case.today < first_day:
        return Refused("too-early", periods.cite_renewal_opening(right.kind, first_day, case.law))
    if case.law.has(clauses.LAST_DAY_COUNTS) and renewal_period.is_over(case.today):
        # An opposed part keeps its state until the decision, but gains no time to renew.
        return Refused("life-cycle", renewal_period)

    part = apply_event(part, law, Event.RENEW, case.today)
    return Entered(right.with_part(renew_term(part, law)), grounds=renewal_period)


def record_death(act: Death, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Record the author's death, which starts the term of a work in this register."""
    if act.day and not is_ordinal(act.day):
        return Refused("date-impossible")
    died_on = date.fromordinal(act.day) if act.day else case.today
    if died_on > case.today:
        return Refused("day-later")

    updated_right = start_term(TermStart.DEATH, died_on, case, right, part)
    if updated_right is not None:
        return Entered(updated_right)
    if case.law.knows(right.kind) or not part.is_live:
        return Refused("no-term-to-start")
    return Entered(right)


def start_term(event: TermStart, day: date, case: RuleContext, right: Right, part: RegisterPart) -> Right | None:
    """Return the right with the part's term counted from `day`, or None if the part is not waiting for `event`."""
    law = case.law.kinds.get(right.kind)
    if law is None or law.term_from is not event:
        return None
    if part.expires_on is not None or not part.is_live:
        return None
    return right.with_part(start_first_term(part, law, day))


def surrender(act: Surrender, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Surrender the right, or some of its classes, in this register only.

    Where a request for revocation stays the surrender, it is entered as pending until that request is decided.
    """
    if is_frozen(act, case, (part,)):
        return Refused("frozen")
    if case.law.has(clauses.REVOCATION_REQUEST) and is_granted_here(case, part):
        proprietors = _collect_proprietors(right, case)
        is_opposed = part.state in OPPOSED_STATES  # only the opposition division can then revoke it
        if refusal := Refused("challenge-pending") if is_opposed else _check_owners(act, proprietors):
            return replace(refusal, grounds=case.law.build_grounds(clauses.REVOCATION_REQUEST, right.kind))
        # They are no strangers, although the EPO's own title may lack them.
        act = replace(act, consent=tuple(party for party in act.consent if party not in proprietors))
    elif refusal := _check_owners(act, {token.owner for token in right.title.tokens}):
        return refusal
    classes = act.part_of
    if not set(classes).issubset(right.list_remaining_classes(part)):
        return Refused("goods-outside-right")
    consent = check_consent(act, Disposal("surrender", (), (case.office,)), case, right)
    if isinstance(consent, Refused):
        return consent
    updated_right = consent

    challenges = updated_right.items.challenges
    if any(_stays_surrender(challenge, classes, case) for challenge in challenges):
        updated_challenges = tuple(_defer_surrender(challenge, classes, case) for challenge in challenges)
        is_already_deferred = updated_challenges == challenges
        if is_already_deferred:
            return Refused("challenge-pending", case.law.build_grounds(clauses.SURRENDER, right.kind, _STAYS_SURRENDER))
        return Entered(updated_right.with_items(challenges=updated_challenges), outcome="pending")

    updated_part = surrender_classes(classes, case, right, part)
    if challenges and not updated_part.is_live:
        updated_challenges = tuple(_note_full_surrender(challenge, case) for challenge in challenges)
        updated_right = updated_right.with_items(challenges=updated_challenges)
    return Entered(updated_right.with_part(updated_part))


def surrender_classes(classes: tuple[int, ...], case: RuleContext, right: Right, part: RegisterPart) -> RegisterPart:
    """Remove these Nice classes from the part. End the part if none are named or none would remain."""
    current_classes = set(right.list_remaining_classes(part))
    remaining_classes = current_classes.difference(classes)
    if classes and remaining_classes:
        return strike_classes(part, current_classes.intersection(classes), case.today)
    # A stayed surrender takes effect on the day of the decision.
    is_stayed = any(challenge.decision == case.at.entry for challenge in right.items.challenges)
    return end_with_classes(right, part, () if is_stayed else classes, Event.SURRENDER, case)


def _collect_proprietors(right: Right, case: RuleContext) -> set[PartyId]:
    """Collect who must ask the EPO for a revocation: the owners in all validated states, even where it has ended.

    The EPO relies on its own register before a validation, and for a sale that it has recorded before a state has.
    """
    acts = case.ledger.list_family_dealings(right.id)
    european_contracts = list_recorded_contracts(acts, EPO)
    titles = []
    for member in walk_family(RightId(right.id.partition("/")[0]), case.find_stored or case.ledger.right):
        for state in (office for office in member.list_registers() if member.find_route_to(office) == VALIDATION):
            is_behind = any(sale.contract_key in european_contracts for sale in list_unrecorded_changes(acts, state))
            titles.append(right.title if is_behind else member.get_title_at(state))
    return {token.owner for title in titles or [right.title] for token in title.tokens}


def _check_owners(act: Surrender, owners: set[PartyId]) -> Refused | None:
    """Refuse a surrender by a stranger, or by a co-owner who has neither the others' consent nor a court order."""
    if not act.by:  # a joint request of all owners of record
        return None
    if act.by not in owners:
        return Refused("not-owner")
    missing_owners = owners - {act.by, *act.consent}
    if missing_owners and not act.ordered:
        reason = "consent-missing" if act.consent else "not-owner"
        return Refused(reason, non_consenting_parties=frozenset(missing_owners))
    return None


def _is_pending_here(challenge: Challenge, case: RuleContext) -> bool:
    return challenge.office == case.office and challenge.result == "pending"


def _stays_surrender(challenge: Challenge, classes: tuple[int, ...], case: RuleContext) -> bool:
    """Return whether a surrender of these classes must wait until the challenge is decided.

    The owner could otherwise escape a revocation for non-use by surrendering first (EUTMR Art. 57(2)).
    """
    if challenge.ground != "non-use" or not _is_pending_here(challenge, case):
        return False
    return goods_overlap(challenge.goods, classes) and bool(case.law.value(_STAYS_SURRENDER))


def _defer_surrender(challenge: Challenge, classes: tuple[int, ...], case: RuleContext) -> Challenge:
    """Add the classes to those awaiting the challenge's decision, if it stays their surrender."""
    if not _stays_surrender(challenge, classes, case):
        return challenge
    if not classes or challenge.surrendered == _ALL_CLASSES:
        return replace(challenge, surrendered=_ALL_CLASSES)
    earlier_classes = challenge.surrendered or ()
    return replace(challenge, surrendered=tuple(sorted({*earlier_classes, *classes})))


def _note_full_surrender(challenge: Challenge, case: RuleContext) -> Challenge:
    """Note on a challenge pending at this office that the whole part was surrendered before its decision."""
    if _is_pending_here(challenge, case):
        return replace(challenge, surrendered=_ALL_CLASSES)
    return challenge


def correct(act: Correct, case: RuleContext, right: Right) -> Ruling:
    """Correct an entry of this office. Both entries stay in the right's history."""
    original = _find_entry_to_correct(act, case, right)
    if original is None:
        return Refused("entry-unknown")
    if original.office != case.office:
        return Refused("entry-of-another-office")

    words = right.words
    if act.field or act.in_place_of:  # without a field, a correction is only a remark
        is_filing = original == right.history[0]
        if act.field != "words" or not act.value or not is_filing or act.in_place_of:
            return Refused("field-not-correctable")
        words = act.value

    correction = Correction(case.at, original.entry, act.field, act.value, act.grounds)
    updated_right = replace(right, words=words, corrections=(*right.corrections, correction))
    if words != right.words and case.ledger.has_earlier_mark(updated_right, case.office):
        return Refused("earlier-mark", case.law.build_grounds(clauses.EARLIER_MARKS, right.kind, EXAMINED))
    return Entered(updated_right)


def _find_entry_to_correct(act: Correct, case: RuleContext, right: Right) -> EntryAt | None:
    """Find the entry that the act names, or this office's latest entry if it names none."""
    for entry in reversed(right.history):
        if entry.entry.hex() == act.entry or (not act.entry and entry.office == case.office):
            return entry
    return None


def freeze(act: Freeze, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Enter an order that blocks assignments in every register, and licences and surrenders in this one.

    An order that names no authority is the office's own, and a court's order replaces it. Any other order stands
    until it is lifted. Before the edition 2027-05 a part has only one order, and a court's replaces any but a court's.
    """
    is_by_court = case.at.office in case.courts
    authority = case.at.office if is_by_court else act.by or part.office
    authorities = {order.authority for order in part.list_orders()}
    has_court_order = not authorities.isdisjoint(case.courts)
    has_separate_orders = case.law.has(clauses.SEPARATE_FREEZES)

    if has_separate_orders:
        is_redundant = authority in authorities or (authority == part.office and has_court_order)
    else:
        is_redundant = has_court_order if is_by_court else bool(authorities)
    if is_redundant:
        return Refused("already-frozen")
    if not is_by_court and authority in case.courts:
        return Refused("order-of-court")
    if not has_separate_orders:
        return Entered(right.with_part(replace(part, frozen_by=authority, freezing_orders=())))

    standing_orders = [order for order in part.list_orders() if not (is_by_court and order.authority == part.office)]
    return Entered(right.with_part(part.with_orders((*standing_orders, FreezingOrder(authority, case.at.entry)))))


def unfreeze(act: Unfreeze, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Lift one freezing order. A court's order can be lifted only by that court."""
    order = find_order_to_lift(act, case, part)
    if isinstance(order, Refused):
        return order
    if order.authority in case.courts and order.authority != case.at.office:
        return Refused("order-of-court")
    return lift_order(order, case, right)


def find_order_to_lift(act: Unfreeze, case: RuleContext, part: RegisterPart) -> FreezingOrder | Refused:
    """Find the order of the authority that the act names, else that of the signing court, else the only one."""
    orders = {order.authority: order for order in part.list_orders()}
    if not orders:
        return Refused("not-frozen")
    if act.by in orders:
        return orders[act.by]
    if case.at.office in case.courts and case.at.office in orders:
        return orders[case.at.office]

    has_only_court_orders = orders.keys() <= set(case.courts)
    if case.law.has(clauses.SEPARATE_FREEZES) and not has_only_court_orders:
        if act.by:
            return Refused("no-such-order")
        if len(orders) > 1:
            return Refused("order-not-named")
    return part.list_orders()[0]


def lift_order(order: FreezingOrder, case: RuleContext, right: Right) -> Ruling:
    """Remove a freezing order from the right's part in this register."""
    part = right.find_part(case.office, case.today)
    if part is None or order not in part.list_orders():
        return Refused("not-frozen")
    return Entered(right.with_part(part.with_orders(other for other in part.list_orders() if other != order)))
