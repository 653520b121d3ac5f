"""Rules for filing a right, for extending it to further offices, and for those offices' answers.

Each office writes only its own register. An extension records the request at the office of origin, and each designated
office accepts or refuses with an entry of its own. When one office divides a right, the others divide their parts the
same way.
"""

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.ledger.interned import interned
from ipchain.rights.actions import Answer, Extend, Register
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import Event, Phase
from ipchain.rights.maintenance.duties import start_tracking_duty
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES, OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind, OppositionMode
from ipchain.rights.office_law.reasons import LINK_REASONS, REASONS
from ipchain.rights.office_law.treaty_states import VALIDATION
from ipchain.rights.prosecution import priority, routes, validation
from ipchain.rights.prosecution.earlier_marks import EXAMINED
from ipchain.rights.records.family import list_family
from ipchain.rights.records.items import FEES
from ipchain.rights.records.parts import RegisterPart, build_declined_part, defer_office_steps, strike_classes
from ipchain.rights.records.right import Designation, EarlierRightClaim, Right, mark_as_shared
from ipchain.rights.records.ruling import Entered, Refused, RegisterQueries, RuleContext, Ruling
from ipchain.rights.records.title import build_sole_title

_KINDS = {kind.value: kind for kind in Kind}
_NICE_CLASSES = frozenset(range(1, 46))


def register(act: Register, case: RuleContext) -> Ruling:
    """File a right at the signing office, which becomes its office of origin."""
    kind = _KINDS.get(act.kind)
    if kind is None:
        return Refused("kind-not-kept")
    if reason := case.law.check_kind(kind) or _check_formalities(act, kind, case):
        return Refused(reason)

    # Where the law is unknown, a claim of priority or transformation is recorded without examination.
    basis: EarlierRightClaim | None = None
    claim_period: Grounds | None = None
    if (act.priority_of or act.transforms) and case.law.knows(kind):
        if case.law.has(clauses.ROUTES):
            claim = routes.find_basis(act, kind, case)
            if isinstance(claim, Refused):
                return claim
            basis, claim_period = claim
        elif refusal := priority.check_priority_before_2027(act, kind, case):
            return refusal

    claim_failure = ""
    if basis is not None:
        claim_failure = basis.failure_reason
        transformed_right = case.ledger.right(act.transforms)
        if transformed_right is not None:
            act = replace(act, words=act.words or transformed_right.words, nice_classes=basis.classes)

    right = Right(
        id=interned(act.right),
        kind=kind,
        origin=case.office,
        filed_on=case.today,
        words=act.words,
        nice_classes=tuple(sorted(act.nice_classes)),
        ipc=act.ipc,
        documents=act.documents,
        priority_of=RightId("") if claim_failure else act.priority_of,
        title=build_sole_title(act.owner),
        parts=case.ledger.get_filed_parts(case.office, kind, act.number),
        history=(case.at,),
        basis=basis,
    )
    if claim_period is not None:
        right = priority.note_missing_rule_on_co_owners(right, claim_period, case)
    if act.awaits:
        awaited_verbs = [verb for office, verb in act.awaits if office == case.office]
        right = right.with_part(defer_office_steps(right.parts[0], case.law.kinds[kind], awaited_verbs))

    if case.ledger.has_earlier_mark(right, case.office):
        part = remove_conflicting_classes(right.parts[0], case, right)
        if part is None:
            return Refused("earlier-mark", case.law.build_grounds(clauses.EARLIER_MARKS, kind, EXAMINED))
        right = right.with_part(part)

    for office, duty_name in act.duties:
        if office in case.laws and duty_name in FEES:
            right = start_tracking_duty(right, duty_name, case, office)
    return Entered(right, reason=claim_failure, grounds=claim_period)


def _check_formalities(act: Register, kind: Kind, case: RuleContext) -> str:
    """Check the names, Nice classes and number of an application. Return a reason code, or "" if they are valid."""
    if not act.right or not act.owner:
        return "name-missing"
    if case.ledger.right(act.right) is not None:
        return "right-exists"
    if len(_NICE_CLASSES.intersection(act.nice_classes)) < len(act.nice_classes):  # unknown, or named twice
        return "class-unknown"
    if act.number and not case.ledger.is_number_free(case.office, kind, act.number):
        return "number-taken"
    return ""


def extend(act: Extend, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Record, at the office of origin, the designation of further offices.

    A Madrid registration that has outlived its basic mark can still be extended to the offices that the treaty opens
    to its holder.
    """
    international = right.international
    has_madrid_registration = (
        international is not None and international.route == "madrid" and not right.find_cessation(case.today)
    )
    can_extend_via_madrid = has_madrid_registration and act.route in {"", "madrid"}
    if not part.allows(Event.EXTEND) and not can_extend_via_madrid:
        return Refused("life-cycle")
    if (act.route or act.claims_priority) and not case.law.has(clauses.ROUTES):
        return Refused("unreadable")

    neighbours = case.ledger.neighbours
    # Any office here may relay a right that came from another ledger to the offices of other ledgers.
    is_relayed = bool(act.to) and neighbours.laws.keys() >= {right.origin, *act.to}
    is_origin = case.office in {right.origin, international and international.renewing_office}
    validating_states = validation.list_validating_states(act, case, part)
    only_validates = bool(act.to) and validating_states == act.to
    if not (is_origin or is_relayed or only_validates):
        return Refused("not-office-of-origin")
    if not act.to:
        return Refused("nothing-asked")

    # Since the edition 2027-01, an office whose part has ended can be designated again.
    existing_parts = right.list_live_parts(case.today) if case.law.has(clauses.ROUTES) else right.parts
    covered_offices = {
        right.origin,
        *(existing_part.office for existing_part in existing_parts),
        *(designation.office for designation in right.pending_designations),
    }
    if right.cross_ledger is not None:
        covered_offices.update(right.cross_ledger.awaited_offices, right.cross_ledger.remote_offices)
    for office in act.to:
        if office not in case.laws or not neighbours.can_reach(office):
            return Refused("unknown-office")
        if office in validating_states and (refusal := validation.check_validation(office, case, right, part)):
            return refusal
        if office in covered_offices:
            return Refused("already-extended")
        covered_offices.add(office)

    route = routes.choose_route_from(case.law, right.kind, "" if validating_states else act.route)
    extended_right = routes.designate(right, replace(act, route=route), case, validating_states)
    if isinstance(extended_right, Refused):
        return extended_right
    is_direct = any(
        not designation.route for designation in extended_right.pending_designations if designation.office in act.to
    )
    if is_direct and not part.allows(Event.EXTEND) and case.law.has(clauses.ENTITLEMENT):
        return Refused("life-cycle")

    involved_offices = act.to
    if extended_right.international:
        involved_offices = (*act.to, extended_right.international.renewing_office)
    stays_on_this_ledger = neighbours.laws.keys().isdisjoint(involved_offices)
    return Entered(extended_right if stays_on_this_ledger else mark_as_shared(extended_right))


def answer(act: Answer, case: RuleContext, right: Right) -> Ruling:
    """Record a designated office's acceptance or refusal of the right. Either opens a part in its register."""
    designation = right.find_designation(case.office)
    if designation is None:
        return Refused("not-designated")
    if not act.accept and (act.reason not in REASONS or act.reason in LINK_REASONS):
        return Refused("reason-unknown")
    if right.is_tacitly_protected(case.office, case.today):
        part = right.find_part(case.office, case.today)
        if act.accept and part:
            return Entered(right.with_part(part))
        return Refused("refusal-too-late", routes.find_refusal_period(designation, case.law, right.kind))
    refusal = obstacle(case.law, right, designation)
    if act.accept and refusal:
        return refusal

    still_awaiting = tuple(pending for pending in right.pending_designations if pending is not designation)
    updated_right = replace(right, pending_designations=still_awaiting)
    part = _open_designated_part(act, case, right, designation)
    if part.route == VALIDATION and case.has_one_title and validation.list_sales_since_grant(right, case):
        updated_right = replace(updated_right, unrecorded_at=tuple(sorted({*right.unrecorded_at, case.office})))

    grounds: Grounds | None = None
    if refusal:
        grounds = refusal.grounds
    elif part.is_live:
        grounds = routes.find_entry_period(right, designation, case.law)
    elif not designation.inherits and act.reason in {"", "earlier-mark"}:
        grounds = case.law.build_grounds(clauses.EARLIER_MARKS, right.kind, EXAMINED)
    return Entered(_end_earlier_items(updated_right, designation, case).with_part(part), grounds=grounds)


def obstacle(law: OfficeLaw, right: Right, designation: Designation) -> Refused | None:
    """Return the refusal that the office's law requires for a designation, or None. Earlier marks are not examined."""
    if reason := law.check_kind(right.kind):
        return Refused(reason)
    if designation.inherits and (refusal := check_division(law, right)):
        return refusal
    if law.has(clauses.TREATY_MEMBERSHIP) and (refusal := routes.check_member(law, designation.route, right.kind)):
        return refusal
    entry_period = routes.find_entry_period(right, designation, law)
    if entry_period and entry_period.is_over(designation.asked_on):
        return Refused("route-closed", entry_period)
    return None


def check_division(law: OfficeLaw, division: Right) -> Refused | None:
    """Refuse unless the office divides its part. What WIPO has divided binds it, unless its law is known to object.

    Source: Madrid Protocol Art. 9; Regulations Rule 27(4).
    """
    is_allowed = law.value("transfer.partial_goods", division.kind)
    if is_allowed is None and law.has(clauses.GOVERNING_REGISTRATION):
        is_allowed = division.origin == INTERNATIONAL_BUREAU and division.international is not None
    if is_allowed:
        return None
    grounds = law.build_grounds(clauses.ASSIGNMENT, division.kind, "transfer.partial_goods")
    return Refused("partial-not-allowed", grounds)


def _open_designated_part(act: Answer, case: RuleContext, right: Right, designation: Designation) -> RegisterPart:
    """Build the part that an answer opens: a new one, a copy of the divided parent's, or a refused one."""
    if act.accept and designation.inherits:
        parent = case.ledger.right(right.divided_from)
        parent_part = parent.find_part(case.office, case.today) if parent else None
        if parent and parent_part and case.law.has(clauses.RESOLVED_SCOPE):
            # The division has a basic mark and an international term of its own, which may outlive the parent's.
            parent_part = parent.find_stored_part(case.office, case.today)
        if parent_part is not None:
            return replace(parent_part, number="")
    elif act.accept and designation.route == VALIDATION:
        return validation.open_validated_part(list_family(right, case.ledger.right), designation, case.law)
    elif act.accept:
        part = routes.open_designated_part(right, designation, case.law, case.today)
        part = defer_office_steps(part, case.law.kinds[right.kind], designation.awaits)
        if part.route and right.international and part.phase is Phase.PROTECTED:
            part = routes.limit_opposition_to_refusal_period(part, right.kind, case.law)
        if not routes.awaits_late_opposition(designation, right.kind, case.law):
            part = routes.schedule_tacit_grant(part, right.kind, case.law)
        # An earlier mark may have reached the register after the office signed its acceptance.
        examined_part = remove_conflicting_classes(part, case, right)
        if examined_part is not None:
            return examined_part

    law = case.law.kinds.get(right.kind)
    cycle = law.life_cycle if law else LIFE_CYCLE_TABLES[right.kind][OppositionMode.NONE]
    return build_declined_part(case.office, cycle, case.today)


def find_conflicting_classes(right: Right, office: OfficeId, ledger: RegisterQueries) -> tuple[int, ...]:
    """Find the Nice classes in which a mark conflicts with an earlier mark at this office."""
    return tuple(
        nice_class
        for nice_class in right.nice_classes
        if ledger.has_earlier_mark(replace(right, nice_classes=(nice_class,)), office)
    )


def remove_conflicting_classes(part: RegisterPart, case: RuleContext, right: Right) -> RegisterPart | None:
    """Remove from a new part the classes that conflict with earlier marks. Return None if it is refused entirely.

    Before the edition 2027-01 there is no partial refusal: a conflict in one class defeats the whole application.
    """
    if not case.ledger.has_earlier_mark(right, case.office):
        return part
    conflicting_classes = find_conflicting_classes(right, case.office, case.ledger)
    if case.law.has(clauses.PARTIAL_REFUSAL) and conflicting_classes != right.nice_classes:
        return strike_classes(part, conflicting_classes, case.today)
    return None


def _end_earlier_items(right: Right, designation: Designation, case: RuleContext) -> Right:
    """End the pending challenges and the interests of this office's earlier part, so that its new part is free of them.

    The earlier part may be that of a right from which this one was divided.
    """
    starts_afresh = case.law.has(clauses.FRESH_PART) and not designation.inherits
    if not starts_afresh and all(part.office != case.office for part in right.parts):
        return right

    challenges = []
    for challenge in right.items.challenges:
        is_pending_here = challenge.office == case.office and challenge.result == "pending"
        challenges.append(replace(challenge, result="lapsed") if is_pending_here else challenge)
    interests = []
    for interest in right.items.interests:
        is_standing_here = interest.office == case.office and interest.ended_on is None
        interests.append(replace(interest, ended_on=case.today) if is_standing_here else interest)
    return right.with_items(challenges=tuple(challenges), interests=tuple(interests))
