"""Rules for the treaty routes (Madrid, PCT, Hague) by which a filing or a designation rests on an earlier right.

`ROUTES` says for each route which kinds of right can use it, how long it is open, and what is inherited: rank, term or
dependency. Routes exist since the edition 2027-01 of the simulated law.
Sources: Madrid Protocol Art. 4 to 7 and 9quinquies; PCT Art. 11(3), 22 and 24; Geneva Act of the Hague Agreement
Art. 12, 14 and 17.

Where WIPO is not on the ledger, the office of origin accepts the renewal. Before the edition 2027-04, the international
term then runs from the first filing.

Not here: priority claims (`priority`), transformations (`transformation`), and the status of a designation on a given
date (`right.Right.part`).
"""

from collections.abc import Collection, Mapping
from datetime import date
from operator import attrgetter
from typing import Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights.actions import Extend, Homes, Register
from ipchain.rights.dealings.split_by_offices import follow_basic_mark
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import Phase, State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import LAST_DAY, add_term, day_after, day_before, find_last_day
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import KindLaw, OfficeLaw, build_office_law
from ipchain.rights.office_law.legal_profile import Kind, LegalProfile, OppositionMode, Term, TermStart
from ipchain.rights.office_law.treaty_states import EPO, TIME_TO_VALIDATE, VALIDATION
from ipchain.rights.prosecution import priority
from ipchain.rights.prosecution.class_losses import derive_class_losses
from ipchain.rights.prosecution.former_parts import note_former_part
from ipchain.rights.prosecution.priority import get_priority_date
from ipchain.rights.prosecution.transformation import judge_transformation
from ipchain.rights.records import periods
from ipchain.rights.records.items import MissingFact
from ipchain.rights.records.parts import (
    ADVERTISE,
    REFUSE,
    RegisterPart,
    StatusChange,
    compute_first_renewal_day,
    compute_grace_end,
    compute_next_expiry,
    get_protected_state,
    has_international_start,
    open_part,
    start_first_term,
)
from ipchain.rights.records.right import Designation, EarlierRightClaim, InternationalRegistration, Right
from ipchain.rights.records.ruling import Refused, RuleContext


class TreatyRoute(Struct, frozen=True):
    """What one treaty route requires and what it passes on.

    `time_limits_by_kinds` maps each permitted pair (kind of the earlier right, kind of the later one) to its time
    limit; None means as long as the earlier right lives. `inherits_rank` is true if the later right takes the earlier
    right's rank. `term` is the part's own, or runs from the filing of the earlier right, or is an international term of
    the given length. `dependency_period` is how long the designations depend on the basic mark. `refusal_months` is the
    longest refusal period that an office may declare.
    """

    time_limits_by_kinds: Mapping[tuple[Kind, Kind], Term | None]
    inherits_rank: bool = False
    term: Literal["own", "from-basis"] | Term = "own"
    dependency_period: Term | None = None
    refusal_months: int = 0


_MARK: Final = (Kind.TRADE_MARK, Kind.TRADE_MARK)
_INVENTIONS: Final = (Kind.PATENT, Kind.UTILITY_MODEL)

ROUTES: Final[Mapping[str, TreatyRoute]] = {
    "transformation": TreatyRoute({_MARK: Term(months=3)}, inherits_rank=True),
    "madrid": TreatyRoute({_MARK: None}, term=Term(years=10), dependency_period=Term(years=5), refusal_months=18),
    "pct": TreatyRoute({(kind, kind): Term(months=30) for kind in _INVENTIONS}, inherits_rank=True, term="from-basis"),
    "hague": TreatyRoute({(Kind.DESIGN, Kind.DESIGN): None}, term=Term(years=5), refusal_months=12),
    VALIDATION: TreatyRoute({(Kind.PATENT, Kind.PATENT): None}, inherits_rank=True),
}

DIRECT: Final = "direct"
"""An extension outside any treaty: each office treats it as a filing of that day."""

DEFAULT_ROUTE_BY_KIND: Final = {Kind.TRADE_MARK: "madrid", Kind.PATENT: "pct", Kind.DESIGN: "hague"}
"""The default route of an extension, by kind of right."""

_INTERNATIONAL_GRACE: Final = Term(months=6)


# ---- filings ------------------------------------------------------------------------------------


def find_basis(act: Register, kind: Kind, case: RuleContext) -> tuple[EarlierRightClaim, Grounds | None] | Refused:
    """Judge a filing's claim to an earlier right, and return its basis with the period for the claim.

    A failed priority claim loses only the priority, whereas a failed transformation has the whole filing refused.
    """
    earlier_right = case.ledger.right(act.transforms or act.priority_of)
    if act.transforms and act.priority_of:
        return Refused("route-not-offered")
    if earlier_right is None:
        return Refused("basis-unknown" if act.transforms else "priority-unknown")
    if not act.transforms:
        return priority.judge_priority_claim(act, kind, earlier_right, case)

    time_limit = ROUTES["transformation"].time_limits_by_kinds.get((earlier_right.kind, kind))
    if time_limit is None:
        return Refused("route-not-offered")
    return judge_transformation(act, kind, earlier_right, time_limit, case)


# ---- membership ---------------------------------------------------------------------------------


def find_membership(profile: LegalProfile, route: str) -> bool | None:
    """Return whether the office can be designated by this route, or None if that is not known.

    Its own file decides, or else WIPO's list of non-members. Editions before 2027-05 presume membership and accept
    even a listed state, which is therefore not known.
    """
    if fact := profile.fact(f"{route}.member"):
        return bool(fact.value)
    if profile.office == INTERNATIONAL_BUREAU or route == VALIDATION:  # `check_validation` asks for each state's fact
        return True
    non_members = profile.fact(f"{route}.non_members")
    is_listed = non_members is not None and profile.office in non_members.value
    if profile.has(clauses.TREATY_MEMBERSHIP):
        return False if is_listed else None
    return None if is_listed else True


def _is_barred_as_origin(law: OfficeLaw, route: str) -> bool:
    """Return whether the route cannot start here. Only Madrid needs a basic mark at a member (Protocol Art. 2(1))."""
    return route == "madrid" and law.has(clauses.TREATY_MEMBERSHIP) and find_membership(law.profile, route) is False


def _check_membership(act: Extend, kind: Kind, case: RuleContext) -> Refused | None:
    """Refuse a named route if the office of origin, or every designated office, is known to be outside it.

    Before the edition 2027-05, one designated office is enough. Since then, it refuses only its own designation.
    """
    laws = [case.laws[office] for office in act.to]
    refusals = (check_member(law, act.route, kind) for law in laws if law.office != INTERNATIONAL_BUREAU)
    if case.law.has(clauses.TREATY_MEMBERSHIP) and not all(refusals):
        laws = []
    if _is_barred_as_origin(case.law, act.route):
        laws.insert(0, case.law)
    return next(filter(None, (check_member(law, act.route, kind) for law in laws)), None)


def check_member(law: OfficeLaw, route: str, kind: Kind) -> Refused | None:
    """Refuse a route at an office that is known to be outside its treaty."""
    if not route or find_membership(law.profile, route) is not False:
        return None
    key = "member" if law.value(f"{route}.member") is False else "non_members"
    return Refused("route-not-offered", law.build_grounds(clauses.ROUTES, kind, f"{route}.{key}"))


def _note_unknown_origin(right: Right, route: str, case: RuleContext) -> Right:
    """Note that this office's membership is not known: every designation by the route then rests on that fact."""
    if not case.law.has(clauses.TREATY_MEMBERSHIP) or find_membership(case.law.profile, route) is not None:
        return right
    note = MissingFact(case.office, case.reference, f"{route}.member")
    return right.with_items(missing_facts=(*right.items.missing_facts, note))


# ---- designations -------------------------------------------------------------------------------


def designate(
    right: Right, act: Extend, case: RuleContext, validating_states: Collection[OfficeId] = ()
) -> Right | Refused:
    """Designate the offices that the act names. Its route applies to those that do not validate a European patent."""
    requested_route = act.route
    route = "" if requested_route == DIRECT else (requested_route or DEFAULT_ROUTE_BY_KIND.get(right.kind, ""))
    if route and (
        route not in DEFAULT_ROUTE_BY_KIND.values()
        or (right.kind, right.kind) not in ROUTES[route].time_limits_by_kinds
    ):
        return Refused("route-not-offered")
    if requested_route and (refusal := _check_membership(act, right.kind, case)):
        return refusal

    owners = {token.owner for token in right.title.tokens}
    if refusal := check_entitlement(route, right.kind, owners, act.homes, case.law):
        if requested_route or INTERNATIONAL_BUREAU in act.to:
            return refusal
        requested_route = DIRECT  # an owner who may not use the default route can still file directly
    if INTERNATIONAL_BUREAU in act.to and right.find_renunciation():
        return Refused("route-closed", case.law.build_grounds(clauses.SURRENDER, right.kind))

    routes_by_office = {office: choose_route_to(case.laws[office], right.kind, requested_route) for office in act.to}
    non_members = [office for office in act.to if check_member(case.laws[office], requested_route, right.kind)]
    routes_by_office |= dict.fromkeys(non_members, route)  # not a direct filing: each refuses its designation
    routes_by_office |= dict.fromkeys(validating_states, VALIDATION)
    designations = []
    entry_periods = []
    for office, office_route in routes_by_office.items():
        designation = Designation(
            office,
            case.today,
            route=office_route,
            priority_date=_priority_of_designation(right, office, office_route, act, case),
            awaits=tuple(verb for awaited_office, verb in act.awaits if awaited_office == office),
        )
        designations.append(designation)
        if entry_period := find_entry_period(right, designation, case.laws[office]):
            entry_periods.append(entry_period)

    all_have_time_limits = len(entry_periods) == len(designations)
    if all_have_time_limits and all(period.is_over(case.today) for period in entry_periods):
        return Refused("route-closed", max(entry_periods, key=lambda period: period.last_day or LAST_DAY))

    for office in routes_by_office:
        right = note_former_part(right, office, case)
    right = replace(right, pending_designations=(*right.pending_designations, *designations))
    if not any(routes_by_office.values()):
        return right
    if right.international is None:
        right = _note_unknown_origin(right, route, case)
    has_international_registration = isinstance(ROUTES[route].term, Term)
    if not has_international_registration:
        return right

    international = right.international
    if international is None:
        international = _register_internationally(right, route, case)
        if case.law.has(clauses.LAST_CLASS):  # it lacks what the basic mark and WIPO's register have already lost
            right = derive_class_losses(replace(right, international=international), case.ledger.right)
    if end_grounds := _find_end_grounds(international, right, case):
        return Refused("route-closed", end_grounds)
    right = replace(right, international=international)

    tacit_parts = []
    for designation in designations:
        law = case.laws[designation.office]
        if designation.route and not law.check_kind(right.kind) and law.office not in non_members:
            tacit_parts.append(_build_tacit_part(right, designation, law))
    return replace(right, tacit=(*right.tacit, *tacit_parts))


def _priority_of_designation(right: Right, office: OfficeId, route: str, act: Extend, case: RuleContext) -> date | None:
    """Return a designation's priority date, if any. A national phase inherits it; any other needs a claim."""
    if not route and not case.law.has(clauses.PRIORITY_OF_DIRECT_FILING):
        return None
    if route == VALIDATION:
        return right.find_rank_date(next(part for part in right.parts if part.office == EPO))
    if route and ROUTES[route].inherits_rank:
        return get_priority_date(right)
    return priority.find_designation_priority(right, office, route, case) if act.claims_priority else None


def check_entitlement(
    route: str, kind: Kind, parties: Collection[PartyId], homes: Homes, law: OfficeLaw
) -> Refused | None:
    """Refuse parties whose home is outside the treaty, since they cannot hold an international registration."""
    path = f"{route}.non_members"
    non_member_homes = (home for party, home in homes if party in parties and home in (law.value(path) or ()))
    if any(non_member_homes):
        return Refused("not-entitled", law.build_grounds(clauses.ENTITLEMENT, kind, path))
    return None


def choose_route_from(origin: OfficeLaw, kind: Kind, requested_route: str) -> str:
    """Return the route that an extension from this office requests: `DIRECT`, a treaty's, or empty for the default.

    An office whose treaties are unknown has no default route, nor has a mark at an office outside the Madrid system.
    """
    default_route = DEFAULT_ROUTE_BY_KIND.get(kind, "")
    has_default = origin.profile.knows_route(kind, default_route) and not _is_barred_as_origin(origin, default_route)
    if origin.has(clauses.ROUTES) and (requested_route or has_default):
        return requested_route
    return DIRECT


def choose_route_to(law: OfficeLaw, kind: Kind, requested_route: str) -> str:
    """Return the route by which an extension reaches this office, or an empty string if it does so directly.

    An office outside the Madrid or Hague system is reached directly, and so is one whose law is unknown. An office
    without a PCT national phase is reached through a regional phase, within the same time limit.
    """
    route = requested_route or DEFAULT_ROUTE_BY_KIND.get(kind, "")
    # A direct filing in place of a named route would hide that the membership is not known.
    keeps_named_route = requested_route and law.has(clauses.TREATY_MEMBERSHIP) and law.profile.knows(kind)
    if route == DIRECT or not (keeps_named_route or law.profile.knows_route(kind, route)):
        return ""
    if route != "pct" and find_membership(law.profile, route) is False:
        return ""
    return route


def find_entry_period(right: Right, designation: Designation, law: OfficeLaw) -> Grounds | None:
    """Return the period for entering the national phase at this office, or None if the route has no time limit."""
    if not designation.route:
        return None
    if designation.route == VALIDATION:
        european_part = right.find_part(EPO, designation.asked_on)
        time_limit = law.value(TIME_TO_VALIDATE)
        if european_part is None or not isinstance(time_limit, Term):
            return None
        granted_on = european_part.registered_on
        return law.build_period(clauses.VALIDATION, right.kind, granted_on, time_limit, TIME_TO_VALIDATE)
    treaty_limit = ROUTES[designation.route].time_limits_by_kinds[right.kind, right.kind]
    if treaty_limit is None:
        return None

    # The period runs from the priority date, and an office may allow a longer one.
    path = f"{designation.route}.national_phase"
    time_limit = law.value(path) or treaty_limit
    return law.build_period(clauses.NATIONAL_PHASE, right.kind, get_priority_date(right), time_limit, path)


def open_designated_part(right: Right, designation: Designation, law: OfficeLaw, today: date) -> RegisterPart:
    """Build the part that an office opens when it accepts a designation and publishes it today."""
    kind_law = law.kinds[right.kind]
    part = open_part(law.office, kind_law.for_route(designation.route), "", designation.asked_on, today)
    part = replace(part, route=designation.route, priority_date=designation.priority_date)
    if not designation.route:
        return part

    if ROUTES[designation.route].term == "from-basis":
        if law.has(clauses.TRANSITIONAL_LAW):
            part = replace(part, international_filing=right.filed_on)
        if kind_law.term_from is TermStart.FILING:
            return start_first_term(part, kind_law, right.filed_on)

    international = right.international
    if international is None:
        return part
    if _takes_international_term(kind_law, designation.route, law):
        part = replace(part, has_international_term=True)
    if has_international_start(part, kind_law):
        part = start_first_term(part, kind_law, international.term_from)
    return limit_opposition_to_refusal_period(part, right.kind, law)


def _takes_international_term(kind_law: KindLaw, route: str, law: OfficeLaw) -> bool:
    """Return whether a designation lasts only while the international registration is renewed (Geneva Act Art. 17(3)).

    The office's own term is then its limit. Before the edition 2027-06, a single national term applied instead.
    """
    if not law.has(clauses.GOVERNING_REGISTRATION) or not kind_law.is_known:
        return kind_law.renewable
    return law.value(f"{route}.needs_renewal") is not False


def limit_opposition_to_refusal_period(part: RegisterPart, kind: Kind, law: OfficeLaw) -> RegisterPart:
    """End a designation's opposition period with the refusal period at the latest.

    A later opposition can lead to a refusal only at an office that has declared so.
    """
    mode = law.kinds[kind].opposition_mode
    awaits_publication = mode is OppositionMode.POST and ADVERTISE in part.awaits and part.phase is Phase.PROTECTED
    is_opposable = mode is OppositionMode.PRE or part.opposable_until is not None or awaits_publication
    if not is_opposable or law.value(f"{part.route}.opposition_after_18"):
        return part

    refusal_over_on = _find_end_of_refusal_period(Designation(part.office, part.filed_on, route=part.route), law)
    return replace(part, opposable_until=min(part.opposable_until or refusal_over_on, refusal_over_on))


def schedule_tacit_grant(part: RegisterPart, kind: Kind, law: OfficeLaw) -> RegisterPart:
    """Let the end of the refusal period protect a designation that awaits its office (Madrid Protocol Art. 4(1)(a))."""
    if not law.has(clauses.TACIT_GRANT) or not law.knows(kind) or part.phase is not Phase.PENDING:
        return part
    last_day = find_last_day_to_refuse(Designation(part.office, part.filed_on, route=part.route), law)
    if last_day is None or not part.awaits:
        return replace(part, tacit_grant_on=None)
    if part.expires_on is None:
        part = start_first_term(part, law.kinds[kind], day_after(last_day))
    return replace(part, tacit_grant_on=day_after(last_day))


def awaits_late_opposition(designation: Designation, kind: Kind, law: OfficeLaw) -> bool:
    """Return whether a stated publication can open an opposition period even after the refusal period.

    The office is taken to have reserved that right in time (Madrid Protocol Art. 5(2)(c)).
    """
    is_stated = ADVERTISE in designation.awaits and REFUSE not in designation.awaits
    is_pre_grant = law.kinds[kind].opposition_mode is OppositionMode.PRE
    return is_stated and is_pre_grant and bool(law.value(f"{designation.route}.opposition_after_18"))


def list_unopposed_classes(right: Right, part: RegisterPart, profile: LegalProfile, on: date) -> tuple[int, ...]:
    """List the classes of an opposed designation that the end of the refusal period has protected by this day."""
    objected_classes = right.collect_objected_classes(part) if part.state is State.OPPOSED else None
    if not objected_classes:  # an import does not say which classes are opposed
        return ()
    designation = Designation(part.office, part.filed_on, route=part.route)
    if on < max(_find_end_of_refusal_period(designation, build_office_law(profile)), part.opposable_until or LAST_DAY):
        return ()
    return tuple(sorted(set(right.list_remaining_classes(part)) - objected_classes))


def _build_tacit_part(right: Right, designation: Designation, law: OfficeLaw) -> RegisterPart:
    """Build the protected part that a designated office gets if it does not refuse in time."""
    protected_from = _find_end_of_refusal_period(designation, law)
    part = open_designated_part(right, designation, law, protected_from)
    state = get_protected_state(part.cycle)
    history = (StatusChange(state, protected_from),)
    return replace(part, state=state, status_history=history, opposable_until=protected_from, opposable_from=None)


def find_refusal_period(designation: Designation, law: OfficeLaw, kind: Kind | None = None) -> Grounds | None:
    """Return the period in which the office can refuse a designation, or None if the route sets none.

    An office whose period is unknown gets the longest that the treaty allows.
    """
    max_months = ROUTES[designation.route].refusal_months if designation.route else 0
    if not max_months:
        return None
    path = f"{designation.route}.refusal_months"
    length = Term(months=law.value(path) or max_months)
    return law.build_period(clauses.TIME_TO_REFUSE, kind, designation.asked_on, length, path)


def find_last_day_to_refuse(designation: Designation, law: OfficeLaw) -> date | None:
    """Return the last day on which the office can refuse a designation, or None if there is no limit."""
    period = find_refusal_period(designation, law)
    return period.last_day if period else None


def _find_end_of_refusal_period(designation: Designation, law: OfficeLaw) -> date:
    """Find the first day on which a refusal is too late."""
    return day_after(find_last_day_to_refuse(designation, law) or LAST_DAY)


# ---- the international registration -------------------------------------------------------------


def _register_internationally(right: Right, route: str, case: RuleContext) -> InternationalRegistration:
    """Create the international registration that comes about with the right's first designation."""
    wipo_keeps_kind = INTERNATIONAL_BUREAU in case.laws and right.kind in case.laws[INTERNATIONAL_BUREAU].kinds
    if wipo_keeps_kind and case.ledger.neighbours.can_reach(INTERNATIONAL_BUREAU):
        keeper = INTERNATIONAL_BUREAU
    else:
        keeper = right.origin
    keeper_law = case.laws[keeper].kinds[right.kind]
    law = _build_international_law(route, keeper_law)
    # The term runs from the international registration (Madrid Protocol Art. 6(1); Geneva Act Art. 17(1)).
    starts_with_extension = case.law.has(clauses.INTERNATIONAL_TERM_START)
    runs_from_filing = keeper == right.origin and (keeper == INTERNATIONAL_BUREAU or not starts_with_extension)
    term_from = right.filed_on if runs_from_filing else case.today

    # Past renewals of the first filing count for both, although its terms may begin on another day.
    paid_until = None
    keeper_part = right.find_part(keeper, case.today)
    if keeper_part and runs_from_filing:
        national_term = keeper_law.apply_transitional_law(keeper_part.filed_on, keeper_part.registered_on).term
        if national_term == law.term:
            paid_until = keeper_part.expires_on

    # Take the expiry nearest to that of the first filing. It may lie in the past only if the first filing's does.
    has_national_term_ended = paid_until is not None and paid_until <= case.today
    expires_on = law.compute_day_after_term(term_from, law.term)
    while expires_on < LAST_DAY:
        next_expires_on = compute_next_expiry(law, expires_on, term_from)
        is_nearest = paid_until is None or paid_until - expires_on < next_expires_on - paid_until
        if is_nearest and (expires_on > case.today or has_national_term_ended):
            break
        expires_on = next_expires_on

    dependency = ROUTES[route].dependency_period
    independent_from = case.today if dependency is None else day_after(add_term(case.today, dependency))
    # A registration that was filed at WIPO is itself the basis of its designations.
    has_basis = dependency or right.origin == INTERNATIONAL_BUREAU or not case.law.has(clauses.NO_BASIC_DESIGN)
    basic_office = right.origin if has_basis else OfficeId("")
    grace_until = compute_grace_end(law, expires_on, None)
    return InternationalRegistration(route, keeper, basic_office, independent_from, term_from, expires_on, grace_until)


def link_to_basic_mark(right: Right, basic_mark: RightId, office: OfficeId, case: RuleContext) -> Right:
    """Make an imported right a Madrid designation that depends on `basic_mark` at `office`.

    Its filing date is that of its international registration, and it is renewed at the importing office.
    """
    part = right.parts[0]
    dependency = ROUTES["madrid"].dependency_period
    assert dependency is not None
    international = InternationalRegistration(
        route="madrid",
        renewing_office=case.office,
        basic_mark_office=office,
        independent_from=day_after(add_term(part.filed_on, dependency)),
        term_from=part.filed_on,
        expires_on=part.expires_on or part.filed_on,
        grace_until=part.grace_until,
        basic_right_id=basic_mark,
    )
    right = replace(right, parts=(replace(part, route="madrid"),), international=international)

    basic_right = case.ledger.right(basic_mark)
    return right if basic_right is None else follow_basic_mark(basic_right, right)


def renew_international_registration(
    right: Right, case: RuleContext, *, with_own_part: bool = False
) -> Right | Refused:
    """Renew the international registration, and with it all its designations, for one term.

    `with_own_part` means that the renewing office's own part is renewed too. The registration is then renewed even if
    no designation gains by that, since more designations can follow.
    """
    international = right.international
    assert international is not None, right.id
    law = _build_international_law(international.route, case.law.kinds[right.kind])
    if end_grounds := _find_end_grounds(international, right, case):
        return Refused("life-cycle", end_grounds)

    designated_parts = [part for part in (*right.parts, *right.tacit) if part.has_international_term]
    are_all_at_longest_term = designated_parts and all(
        part.ends_on is not None and part.ends_on <= international.expires_on for part in designated_parts
    )
    if are_all_at_longest_term and not (with_own_part and case.law.has(clauses.JOINT_RENEWAL)):
        last_part = max(designated_parts, key=attrgetter("ends_on"))
        grounds = periods.cite_longest_term(right.kind, last_part, case.laws[last_part.office])
        return Refused("longest-term-reached", grounds)

    first_day = compute_first_renewal_day(law, international.expires_on)
    if case.today < first_day:
        return Refused("too-early", periods.cite_renewal_opening(right.kind, first_day, case.law))

    expires_on = compute_next_expiry(law, international.expires_on, international.term_from)
    grace_until = compute_grace_end(law, expires_on, None)
    return replace(right, international=replace(international, expires_on=expires_on, grace_until=grace_until))


def _find_end_grounds(international: InternationalRegistration, right: Right, case: RuleContext) -> Grounds | None:
    """Find why an international registration can no longer be renewed or extended. Return None if it still can."""
    over_on = international.grace_until or international.expires_on
    cessation = right.find_cessation(case.today)
    if cessation is not None and cessation.since < over_on:
        cause = clauses.SURRENDER if right.find_renunciation() else clauses.DEPENDENCY
        return case.law.build_grounds(
            cause, right.kind, last_day=find_last_day(international.term_from, cessation.since)
        )

    lost_classes = {*right.list_classes_lost_with_basic_mark(), *dict(right.cancelled_classes)}
    if right.nice_classes and lost_classes.issuperset(right.nice_classes) and case.law.has(clauses.LAST_CLASS):
        return case.law.build_grounds(clauses.GOVERNING_REGISTRATION, right.kind)

    period = case.law.build_grounds(clauses.INTERNATIONAL_TERM, right.kind, last_day=day_before(over_on))
    return period if case.today >= over_on else None


def _build_international_law(route: str, keeper_law: KindLaw) -> KindLaw:
    """Combine the treaty's term and grace period with the renewing office's closing days and renewal window."""
    term = ROUTES[route].term
    return replace(keeper_law, term=term, renewable=True, grace=_INTERNATIONAL_GRACE, most=None, ends="anniversary")
