"""The routes by which a filing or a designation rests on an earlier right, since the edition 2027-01.

The table says for each route what must match, how long it is open, and what is inherited: rank, term or fate.
Sources: Madrid Protocol Art. 4 to 7 and 9quinquies; PCT Art. 11(3), 22 and 24; Geneva Act of
the Hague Agreement Art. 12, 14 and 17.

Where WIPO is not on the ledger, the first filing also stands for the international one: the international term runs
from it, and the office of origin takes the renewal.

Not here: a claim of priority (`priority`), reading a designation's term and fate (`right.Right.part`).
"""

from collections.abc import Collection, Container, Mapping
from datetime import date
from operator import attrgetter
from typing import Final, Literal

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import OfficeId, PartyId, RightId
from ipchain.rights import clauses, periods, priority
from ipchain.rights.actions import Extend, Homes, Register
from ipchain.rights.calendar import LAST_DAY, add_term, day_after, day_before
from ipchain.rights.grounds import Grounds
from ipchain.rights.law import KindLaw, OfficeLaw
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_profile import Kind, OppositionMode, Term, TermStart
from ipchain.rights.lifecycle import Phase, State
from ipchain.rights.parts import (
    ADVERTISE,
    RegisterPart,
    Stay,
    first_day_to_renew,
    grace_end,
    new_office_record,
    next_expiry,
    protected_state,
    with_term_from,
)
from ipchain.rights.priority import differ, priority_date
from ipchain.rights.right import Basis, Designation, International, Right
from ipchain.rights.ruling import Refused, RuleContext
from ipchain.rights.split_by_offices import following


class Route(Struct, frozen=True):
    """One route.

    `open_for` has the permitted pairs (kind of the basis, kind that rests on it), each with its period; None: as long
    as the basis lives. `term` is the part's own, or runs from the filing of the basis, or is an international one of
    this length. `fate` is how long the basis takes the designations along. `refusal_months` is the longest time to
    refuse that an office may declare.
    """

    open_for: Mapping[tuple[Kind, Kind], Term | None]
    rank: bool = False
    term: Literal["own", "from-basis"] | Term = "own"
    fate: Term | None = None
    refusal_months: int = 0


_MARK: Final = (Kind.TRADE_MARK, Kind.TRADE_MARK)
_INVENTIONS: Final = (Kind.PATENT, Kind.UTILITY_MODEL)

ROUTES: Final[Mapping[str, Route]] = {
    "transformation": Route({_MARK: Term(months=3)}, rank=True),
    "madrid": Route({_MARK: None}, term=Term(years=10), fate=Term(years=5), refusal_months=18),
    "pct": Route({(kind, kind): Term(months=30) for kind in _INVENTIONS}, rank=True, term="from-basis"),
    "hague": Route({(Kind.DESIGN, Kind.DESIGN): None}, term=Term(years=5), refusal_months=12),
}

DIRECT: Final = "direct"
"""An extension that rests on nothing: each office treats it as a filing of that day."""

USUAL_ROUTE: Final = {Kind.TRADE_MARK: "madrid", Kind.PATENT: "pct", Kind.DESIGN: "hague"}
"""The route of an extension that names none."""

_INTERNATIONAL_GRACE: Final = Term(months=6)


# ---- filings ------------------------------------------------------------------------------------


def basis_of(act: Register, kind: Kind, case: RuleContext) -> tuple[Basis, Grounds | None] | Refused:
    """The basis that a filing names, and its period. A failed priority costs only itself, a transformation all."""
    earlier = case.ledger.right(act.transforms or act.priority_of)
    if act.transforms and act.priority_of:
        return Refused("route-not-offered")
    if earlier is None:
        return Refused("basis-unknown" if act.transforms else "priority-unknown")
    return (_transformation if act.transforms else priority.claimed)(act, kind, earlier, case)


def _transformation(act: Register, kind: Kind, earlier: Right, case: RuleContext) -> tuple[Basis, Grounds] | Refused:
    period = ROUTES["transformation"].open_for.get((earlier.kind, kind))
    if period is None:
        return Refused("route-not-offered")
    part, asked = earlier.part(case.office, case.today), earlier.designation(case.office)
    if asked is not None and asked.route == "madrid" and not (part and part.is_live):
        filed_on, inherited, cancelled = asked.asked_on, asked.ranks_from, _cancelled(earlier, (), case.today)
    elif part is not None and part.route == "madrid":
        is_affected = part.is_live or part.stays[-1] == earlier.fall(case.today)
        lived_until = case.today if is_affected else day_before(part.stays[-1].since)
        filed_on, inherited, cancelled = (
            part.filed_on,
            part.ranks_from,
            _cancelled(earlier, dict(part.struck), lived_until),
        )
    else:
        filed_on, inherited, cancelled = case.today, None, {}
    # A class that the basic mark lost earlier was never designated.
    cancelled = {number: day for number, day in cancelled.items() if day >= filed_on}
    if not cancelled:
        return Refused("nothing-to-transform")
    if not earlier.title.share_of(act.owner):
        return Refused("not-owner")
    if differ(act.words, earlier.words):
        return Refused("other-mark")
    classes = tuple(sorted(act.nice_classes or cancelled.keys() - {0}))
    if not cancelled.keys() >= set(classes):
        return Refused("goods-outside-right")
    window = case.law.period(clauses.TRANSFORMATION, kind, min(cancelled[one] for one in classes or cancelled), period)
    if window.is_over(case.today):
        return Refused("route-closed", window)
    ranks_from = max(earlier.inherited_rank(inherited, number) or filed_on for number in classes or (None,))
    return Basis("transformation", earlier.id, ranks_from, classes), window


def _cancelled(right: Right, lost_before: Container[int], on: date) -> dict[int, date]:
    """The classes that a designation has lost with its basis by this date, each with the day of the loss.

    The class 0 stands for a mark without classes.
    """
    international, fall = right.international, right.fall(on)
    basis = right.part(international.basis, on) if international else None
    if international is None or basis is None:
        return {}
    days = dict.fromkeys(right.scope or (0,), fall.since) if fall and fall.state is State.CANCELLED else {}
    decided = {one: it.decided_on for it in right.items.challenges if it.office == basis.office for one in it.lost}
    for number, began in basis.struck:
        if number in decided if basis.office == INTERNATIONAL_BUREAU else began < international.independent_from:
            days[number] = decided.get(number) or began
        elif basis.office == INTERNATIONAL_BUREAU:
            days.pop(number, None)  # its holder gave it up
    return {number: day for number, day in days.items() if number not in lost_before and day <= on}


# ---- designations -------------------------------------------------------------------------------


def designate(right: Right, act: Extend, case: RuleContext) -> Right | Refused:
    """The right with these offices designated. A named route must lead to all of them."""
    offices, named = act.to, act.route
    route = "" if named == DIRECT else named or USUAL_ROUTE.get(right.kind, "")
    if route and (route not in USUAL_ROUTE.values() or (right.kind, right.kind) not in ROUTES[route].open_for):
        return Refused("route-not-offered")
    for law in (case.laws[office] for office in offices if named):
        if law.value(f"{route}.member") is False:
            return Refused("route-not-offered", law.grounds(clauses.ROUTES, right.kind, f"{route}.member"))
    owners = {token.owner for token in right.title.tokens}
    if refusal := refusal_of_holder(route, right.kind, owners, act.homes, case.law):
        if named or INTERNATIONAL_BUREAU in offices:
            return refusal
        named = DIRECT
    if INTERNATIONAL_BUREAU in offices and right.renunciation():
        return Refused("route-closed", case.law.grounds(clauses.SURRENDER, right.kind))
    ways = {office: route_to(case.laws[office], right.kind, named) for office in offices}
    asked = tuple(
        Designation(
            office,
            case.today,
            route=way,
            ranks_from=_priority_of_designation(right, way, act, case),
            awaits=tuple(verb for at, verb in act.awaits if at == office),
        )
        for office, way in ways.items()
    )
    over = [period for one in asked if (period := to_enter(right, one, case.laws[one.office]))]
    if len(over) == len(asked) and all(period.is_over(case.today) for period in over):
        return Refused("route-closed", max(over, key=lambda period: period.last_day or LAST_DAY))
    right = replace(right, awaiting=(*right.awaiting, *asked))
    if not any(one.route for one in asked) or not isinstance(ROUTES[route].term, Term):
        return right
    international = right.international or _registered(right, route, case)
    if ended := _end_of(international, right, case):
        return Refused("route-closed", ended)
    right = replace(right, international=international)
    silent = (
        _tacit_part(right, one, case.laws[one.office])
        for one in asked
        if one.route and not case.laws[one.office].refusal_of(right.kind)
    )
    return replace(right, tacit=(*right.tacit, *silent))


def _priority_of_designation(right: Right, route: str, act: Extend, case: RuleContext) -> date | None:
    """A national phase has the priority date. A Madrid or Hague designation must claim it."""
    if route and ROUTES[route].rank:
        return priority_date(right)
    return priority.of_designation(right, case) if route and act.claims_priority else None


def refusal_of_holder(
    route: str, kind: Kind, parties: Collection[PartyId], homes: Homes, law: OfficeLaw
) -> Refused | None:
    """Only a party with a link to a member of the treaty can hold an international registration."""
    path = f"{route}.non_members"
    outside = (home for party, home in homes if party in parties and home in (law.value(path) or ()))
    return Refused("not-entitled", law.grounds(clauses.ENTITLEMENT, kind, path)) if any(outside) else None


def route_from(origin: OfficeLaw, named: str) -> str:
    """The route that an extension names. From an office whose treaties are unknown, there is no usual one."""
    return named if origin.has(clauses.ROUTES) and (named or origin.is_known) else DIRECT


def route_to(law: OfficeLaw, kind: Kind, named: str) -> str:
    """The route by which an extension reaches this office; empty for a direct one.

    An office outside the Madrid or Hague system is asked directly. One that takes no national phase is reached through
    a regional one, in the same time. No treaty is known to lead to an office without a file.
    """
    route = "" if named == DIRECT or not law.is_known else named or USUAL_ROUTE.get(kind, "")
    return "" if route != "pct" and law.value(f"{route}.member") is False else route


def to_enter(right: Right, asked: Designation, law: OfficeLaw) -> Grounds | None:
    """The period in which a route leads to this office; None if it does so as long as the right lives."""
    usual = ROUTES[asked.route].open_for[right.kind, right.kind] if asked.route else None
    if usual is None:
        return None
    # The period runs from the priority date, and an office may allow a longer one.
    path = f"{asked.route}.national_phase"
    return law.period(clauses.NATIONAL_PHASE, right.kind, priority_date(right), law.value(path) or usual, path)


def designated_part(right: Right, asked: Designation, law: OfficeLaw, today: date) -> RegisterPart:
    """The part that an office opens when it accepts a designation, and publishes it today."""
    kind_law = law.kinds[right.kind]
    part = new_office_record(law.office, kind_law, "", asked.asked_on, today)
    if not asked.route:
        return part
    route, international = ROUTES[asked.route], right.international
    part = replace(part, route=asked.route, ranks_from=asked.ranks_from)
    if route.term == "from-basis" and law.has(clauses.TRANSITIONAL_LAW):
        part = replace(part, international_filing=right.filed_on)
    if route.term == "from-basis" and kind_law.term_from is TermStart.FILING:
        return with_term_from(part, kind_law, right.filed_on)
    if international is None:
        return part
    if kind_law.renewable:
        part = replace(with_term_from(part, kind_law, international.term_from), shares_term=True)
    return within_time_to_refuse(part, right.kind, law)


def within_time_to_refuse(part: RegisterPart, kind: Kind, law: OfficeLaw) -> RegisterPart:
    """No opposition to a designation leads to a refusal after the time to refuse, unless the office has declared so."""
    mode = law.kinds[kind].mode
    is_unpublished = mode is OppositionMode.POST and ADVERTISE in part.awaits and part.phase is Phase.PROTECTED
    has_window = mode is OppositionMode.PRE or part.opposable_until is not None or is_unpublished
    if not has_window or law.value(f"{part.route}.opposition_after_18"):
        return part
    over = _refusal_over(Designation(part.office, part.filed_on, route=part.route), law)
    return replace(part, opposable_until=min(part.opposable_until or over, over))


def _tacit_part(right: Right, asked: Designation, law: OfficeLaw) -> RegisterPart:
    """An office that has not refused in time protects the right."""
    over = _refusal_over(asked, law)
    part = designated_part(right, asked, law, over)
    state = protected_state(part.cycle)
    return replace(part, state=state, stays=(Stay(state, over),), opposable_until=over)


def to_refuse(asked: Designation, law: OfficeLaw, kind: Kind | None = None) -> Grounds | None:
    """The time in which the office can refuse a designation; None if its route sets none.

    An office whose time is unknown gets the longest one.
    """
    longest, path = ROUTES[asked.route].refusal_months if asked.route else 0, f"{asked.route}.refusal_months"
    length = Term(months=law.value(path) or longest)
    return law.period(clauses.TIME_TO_REFUSE, kind, asked.asked_on, length, path) if longest else None


def last_day_to_refuse(asked: Designation, law: OfficeLaw) -> date | None:
    """The last day of that time."""
    period = to_refuse(asked, law)
    return period.last_day if period else None


def _refusal_over(asked: Designation, law: OfficeLaw) -> date:
    return day_after(last_day_to_refuse(asked, law) or LAST_DAY)


# ---- the international registration -------------------------------------------------------------


def _registered(right: Right, route: str, case: RuleContext) -> International:
    """The international registration that the first designation makes."""
    has_bureau = INTERNATIONAL_BUREAU in case.laws and right.kind in case.laws[INTERNATIONAL_BUREAU].kinds
    keeper = (
        INTERNATIONAL_BUREAU if has_bureau and case.ledger.neighbours.reaches(INTERNATIONAL_BUREAU) else right.origin
    )
    law = _international_law(route, case.laws[keeper].kinds[right.kind])
    term_from = right.filed_on if keeper == right.origin else case.today
    expires_on = law.term_over(term_from, law.term)
    # The renewals of the first filing so far count for both, although its terms may begin on another day.
    # The international term is not over while the first filing's is not.
    own, national = right.part(keeper, case.today), case.laws[keeper].kinds[right.kind]
    counts = own and keeper == right.origin and national.for_right(own.filed_on, own.registered_on).term == law.term
    paid_until = own.expires_on if own and counts else None
    while expires_on < LAST_DAY:
        following = next_expiry(law, expires_on, term_from)
        is_nearest = paid_until is None or paid_until - expires_on < following - paid_until
        if is_nearest and (expires_on > case.today or (paid_until is not None and paid_until <= case.today)):
            break
        expires_on = following
    fate = ROUTES[route].fate
    independent_from = case.today if fate is None else day_after(add_term(case.today, fate))
    # A registration that was filed at WIPO is itself what its designations rest on.
    has_basis = fate or right.origin == INTERNATIONAL_BUREAU or not case.law.has(clauses.NO_BASIC_DESIGN)
    basis = right.origin if has_basis else OfficeId("")
    return International(
        route, keeper, basis, independent_from, term_from, expires_on, grace_end(law, expires_on, None)
    )


def resting_on(right: Right, basic_mark: RightId, office: OfficeId, case: RuleContext) -> Right:
    """An imported Madrid designation. It has the filing date of its international registration, and is renewed here."""
    part, fate = right.parts[0], ROUTES["madrid"].fate
    assert fate is not None
    independent_from, expires_on = day_after(add_term(part.filed_on, fate)), part.expires_on or part.filed_on
    international = International(
        "madrid", case.office, office, independent_from, part.filed_on, expires_on, part.grace_until, basic_mark
    )
    right = replace(right, parts=(replace(part, route="madrid"),), international=international)
    holder = case.ledger.right(basic_mark)
    return right if holder is None else following(holder, right)


def renewed(right: Right, case: RuleContext, *, with_own_part: bool = False) -> Right | Refused:
    """The right with its international registration, and so all its designations, renewed for one term.

    Along with the keeper's own part it is renewed even if no designation gains by that, since more can follow.
    """
    international = right.international
    assert international is not None, right.id
    law = _international_law(international.route, case.law.kinds[right.kind])
    if ended := _end_of(international, right, case):
        return Refused("life-cycle", ended)
    limits = [part.ends_on for part in (*right.parts, *right.tacit) if part.shares_term]
    is_spent = limits and all(limit is not None and limit <= international.expires_on for limit in limits)
    if is_spent and not (with_own_part and case.law.has(clauses.JOINT_RENEWAL)):
        longest = max((part for part in (*right.parts, *right.tacit) if part.shares_term), key=attrgetter("ends_on"))
        return Refused("longest-term-reached", periods.of_longest_term(right.kind, longest, case.laws[longest.office]))
    if case.today < (opens := first_day_to_renew(law, international.expires_on)):
        return Refused("too-early", periods.to_renew_from(right.kind, opens, case.law))
    expires_on = next_expiry(law, international.expires_on, international.term_from)
    dates = {"expires_on": expires_on, "grace_until": grace_end(law, expires_on, None)}
    return replace(right, international=replace(international, **dates))


def _end_of(international: International, right: Right, case: RuleContext) -> Grounds | None:
    """Why an international registration can no longer be renewed or extended; None if it can."""
    over = international.grace_until or international.expires_on
    fall = right.fall(case.today)
    if fall is not None and fall.since < over:
        cause = clauses.SURRENDER if right.renunciation() else clauses.DEPENDENCY
        return case.law.grounds(cause, right.kind, last_day=day_before(fall.since))
    period = case.law.grounds(clauses.INTERNATIONAL_TERM, right.kind, last_day=day_before(over))
    return period if case.today >= over else None


def _international_law(route: str, keeper: KindLaw) -> KindLaw:
    """The treaty's term and grace, with the closing days and the window for renewal of the office that renews."""
    term = ROUTES[route].term
    return replace(keeper, term=term, renewable=True, grace=_INTERNATIONAL_GRACE, most=None, ends="anniversary")
