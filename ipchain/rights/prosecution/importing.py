"""Rules for importing rights that existed before the ledger.

An import is not a filing: the office states each right's status and dates, and nothing is examined again. An entry
imports all its rights or none. A right with a wider territory waits for the other offices, and each adds its part with
an import of its own.

An existing right can be in a state that a right filed on the ledger passes through at once, such as an application
that is not yet examined. It therefore follows an extended life-cycle table (`law.get_import_table`).

Not here: reading an office's files (`ipchain.scenario.holdings`).
"""

from collections.abc import Collection, Sequence
from datetime import date
from fractions import Fraction
from itertools import chain, repeat
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights.actions import HeldLicence, Holding, Import, Particulars
from ipchain.rights.life_cycles.lifecycle import ENDS_WITHOUT_CAUSE, Phase, State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import LAST_DAY
from ipchain.rights.office_law.law import KindLaw, OfficeLaw, get_import_table
from ipchain.rights.office_law.legal_profile import Kind, TermStart
from ipchain.rights.prosecution.routes import link_to_basic_mark
from ipchain.rights.prosecution.validation import mark_imported_part
from ipchain.rights.records.items import Interest
from ipchain.rights.records.licences import Licence, Regions, find_conflicting_licences
from ipchain.rights.records.parts import (
    MissingDates,
    RegisterPart,
    StatusChange,
    advance_part,
    complete_imported_part,
    get_protected_state,
)
from ipchain.rights.records.right import Designation, EarlierRightClaim, Right
from ipchain.rights.records.ruling import AcceptedWithoutRight, Refused, RuleContext
from ipchain.rights.records.title import ShareToken, Title, build_sole_title

_KINDS: Final = {kind.value: kind for kind in Kind}
_STATES: Final = {state.value: state for state in State}
_NICE_CLASSES: Final = frozenset(range(1, 46))
_LAST_ORDINAL: Final = LAST_DAY.toordinal()
_INTERGOVERNMENTAL_OFFICES: Final = frozenset({"AP", "BX", "EA", "EM", "EP", "GC", "IB", "OA", "QZ", "WO"})
"""The offices of WIPO ST.3 whose rights reach several states."""


def import_rights(act: Import, case: RuleContext) -> Refused | AcceptedWithoutRight:
    """Enter existing rights in the signing office's register."""
    if not act.holdings:
        return Refused("nothing-asked")
    if len({holding.right for holding in act.holdings}) < len(act.holdings):
        return Refused("right-exists")
    numbers = [(holding.kind, holding.number) for holding in act.holdings if holding.number]
    if len(set(numbers)) < len(numbers):
        return Refused("number-taken")

    particulars_by_right = {particulars.right: particulars for particulars in act.particulars}
    rights = []
    for holding in act.holdings:
        existing_right = case.ledger.right(holding.right)
        particulars = particulars_by_right.get(holding.right)
        reason = _check_holding(holding, existing_right, case)
        if particulars and not reason:
            reason = _check_particulars(particulars, holding)
        if reason:
            return Refused(reason)

        law = case.law.kinds[_KINDS[holding.kind]]
        part = build_imported_part(holding, case.office, law, case.today)
        if case.law.has(clauses.IMPORT_AS_STATED):
            part = _add_stated_dates(part, holding, law, case.today)
        if law.leaves_undated_term_open:
            part = _mark_missing_dates(part, holding, law, case.today)
        if existing_right is not None:
            right = _add_part(existing_right, mark_imported_part(part, existing_right, case), case)
        elif particulars:
            right = _build_right(holding, part, particulars.licence_goods, case)
            right = _add_particulars(right, particulars, case)
        else:
            right = _build_right(holding, part, (), case)
        rights.append(right)
    return AcceptedWithoutRight(tuple(rights))


def build_imported_part(holding: Holding, office: OfficeId, law: KindLaw, today: date) -> RegisterPart:
    """Build the part of a valid holding in an office's register, before any date-driven change such as expiry."""
    days = (holding.filed_on, holding.published_on, holding.registered_on, holding.expires_on)
    filed_on, published_on, registered_on, expires_on = (date.fromordinal(day) if day else None for day in days)
    if law.leaves_undated_term_open:
        filed_on = filed_on or registered_on
    cycle = get_import_table(law.life_cycle)
    part = RegisterPart(office, cycle, _STATES[holding.state], holding.number, filed_on or today)
    return complete_imported_part(
        part, law, today, published_on=published_on, registered_on=registered_on, expires_on=expires_on
    )


def _mark_missing_dates(part: RegisterPart, holding: Holding, law: KindLaw, today: date) -> RegisterPart:
    """Note which of the part's days are stand-ins, and drop the periods by which those would end or register it."""
    stated_days = {holding.published_on, holding.registered_on, holding.expires_on, holding.state_since}
    stays = tuple(
        stay
        for stay in part.status_history
        if stay.since in {part.filed_on, today}
        and stay.since.toordinal() not in stated_days
        and not (stay.state is State.FILED and holding.filed_on)
    )
    missing_dates = MissingDates(today, not holding.filed_on, _is_term_undated(part, holding, law), stays)
    if not missing_dates:
        return part

    part = replace(part, missing_dates=missing_dates)
    if part.phase is Phase.PENDING and not holding.published_on:
        part = replace(part, opposable_until=None)
    # A longest term that is over when counted from a stand-in is certainly over.
    if missing_dates.term and today < (part.ends_on or date.max):
        part = replace(part, expires_on=None, grace_until=None, ends_on=None)
    return part


def _is_term_undated(part: RegisterPart, holding: Holding, law: KindLaw) -> bool:
    """Return whether a live part's term was computed, although neither its end nor its start is stated."""
    if holding.expires_on or part.expires_on is None or not part.is_live:
        return False
    if part.state is State.IN_GRACE:
        return True
    if law.apply_transitional_law(part.filing_date, part.registered_on).term_from is TermStart.REGISTRATION:
        return part.phase is Phase.PROTECTED and not holding.registered_on
    return not holding.filed_on


def _add_stated_dates(part: RegisterPart, holding: Holding, law: KindLaw, today: date) -> RegisterPart:
    """Add the date of publication, and the status history up to the day on which the right entered its state."""
    state_since = min(date.fromordinal(holding.state_since), today) if holding.state_since else None
    if _has_run_out(holding, state_since or today):
        # Its grace period and longest term decide whether it can be restored.
        in_force = replace(holding, state=get_protected_state(part.cycle).value)
        part = _end_after_term(build_imported_part(in_force, part.office, law, today), part.state, state_since, today)
    elif part.state is State.CEASED and holding.state_since == holding.expires_on > 0:
        part = replace(part, expires_on=None)  # the day of an early end, and not that of a term
    elif state_since:
        part = _date_state(part, state_since)
    return replace(part, published_on=date.fromordinal(holding.published_on) if holding.published_on else None)


def _has_run_out(holding: Holding, ended_by: date) -> bool:
    """Return whether a right ended with its term. A patent ceases for other causes too, so only its dates can tell."""
    if not 0 < holding.expires_on <= ended_by.toordinal():
        return False
    state = _STATES[holding.state]
    return state is State.EXPIRED or (state is State.CEASED and holding.state_since > holding.expires_on)


def _end_after_term(part: RegisterPart, state: State, since: date | None, today: date) -> RegisterPart:
    """End a part that was not renewed: on the stated day, or else after its grace period, but today at the latest.

    Its effect ends with its term. A mark or design may have had a grace period under a treaty, but a patent has none.
    """
    assert part.expires_on is not None, part
    if since is None or (state is State.CEASED and part.grace_until is None):
        since = min(part.grace_until or part.expires_on, since or today)
    grace_stays = (StatusChange(State.IN_GRACE, part.expires_on),) if part.expires_on < since else ()
    return replace(part, state=state, status_history=(*part.status_history, *grace_stays, StatusChange(state, since)))


def _date_state(part: RegisterPart, since: date) -> RegisterPart:
    """Let an imported part's state begin on this day: not before its filing or grant, and no end after its term."""
    *earlier_stays, stay = part.status_history
    if part.phase is Phase.ENDED:
        earliest = earlier_stays[-1].since if earlier_stays else part.filed_on
        since = max(earliest, min(since, part.expires_on or since))
        return replace(part, status_history=(*earlier_stays, StatusChange(part.state, since)))
    if advance_part(part, since).state is not part.state:  # the law has ended that state by then
        return part

    if part.state is State.PUBLISHED:
        first_stay = stay
    elif part.phase is Phase.PENDING:
        first_stay = StatusChange(State.FILED, part.filed_on)
    else:
        first_stay = StatusChange(get_protected_state(part.cycle), stay.since)
    if since <= first_stay.since:
        return replace(part, status_history=(StatusChange(part.state, first_stay.since),))
    return replace(part, status_history=(first_stay, StatusChange(part.state, since)))


def find_covered_parts(
    territory: Collection[str], offices: Collection[OfficeId], law: OfficeLaw, regions: Regions
) -> set[OfficeId]:
    """Find at which of a right's `offices` an imported licence for this territory applies. No territory means all.

    `law` is that of the importing office. A member state stands for a regional part as in `regional_territory`.
    """
    if not territory:
        return set(offices)
    covered_offices = {office for office in offices if office in territory}
    if not law.has(clauses.IMPORT_AS_STATED):
        return covered_offices

    for code in territory:
        regional_offices = {office for office in offices if code in regions.get(office, ())}
        covered_offices |= regional_offices & {law.office} if code in offices else regional_offices

    # Such an office has recorded the licence on its own right, and no list of its states contradicts that.
    has_unlisted_states = law.office in _INTERGOVERNMENTAL_OFFICES and law.office not in regions
    if has_unlisted_states and not covered_offices:
        return {law.office}
    return covered_offices


def _check_holding(holding: Holding, existing_right: Right | None, case: RuleContext) -> str:
    """Return the reason code for which a holding cannot be imported, or "" if it can."""
    kind = _KINDS.get(holding.kind)
    if kind is None:
        return "kind-not-kept"
    if reason := case.law.check_kind(kind):
        return reason
    if existing_right is not None:
        awaits_this_office = existing_right.kind is kind and existing_right.find_designation(case.office) is not None
        if not awaits_this_office:
            return "right-exists"
    states = get_import_table(case.law.kinds[kind].life_cycle).importable_states
    if case.law.has(clauses.UNDATED_TERM):
        states |= ENDS_WITHOUT_CAUSE
    if _STATES.get(holding.state) not in states:
        return "life-cycle"
    if holding.number and not case.ledger.is_number_free(case.office, kind, holding.number):
        return "number-taken"
    if not holding.right or not holding.owners or not all(holding.owners):
        return "name-missing"
    if len(_NICE_CLASSES.intersection(holding.nice_classes)) < len(holding.nice_classes):  # unknown, or named twice
        return "class-unknown"

    days = [holding.filed_on, holding.published_on, holding.registered_on, holding.expires_on, holding.state_since]
    for licence in holding.licences:
        days += (licence.begins_on, licence.until)
    if min(days) < 0 or max(days) > _LAST_ORDINAL:
        return "date-impossible"
    if holding.territory or holding.licences:
        return _check_territory_and_licences(holding, case)
    return ""


def _check_territory_and_licences(holding: Holding, case: RuleContext) -> str:
    offices = {case.office, *holding.territory}
    if len(offices) <= len(holding.territory):  # the territory names this office, or another one twice
        return "already-extended"
    if not offices <= case.laws.keys():
        return "unknown-office"
    if not all(licence.licensee for licence in holding.licences):
        return "name-missing"
    for licence in holding.licences:
        if case.law.has(clauses.IMPORT_AS_STATED):
            is_covered = bool(find_covered_parts(licence.territory, offices, case.law, case.ledger.regions))
        else:
            is_covered = offices.issuperset(licence.territory)
        if not is_covered:
            return "territory-outside-right"
    return ""


def _check_particulars(particulars: Particulars, holding: Holding) -> str:
    days = (particulars.priority_date, *(pledge.entered_on for pledge in particulars.pledges))
    if not all(0 <= day <= _LAST_ORDINAL for day in days):
        return "date-impossible"
    if not all(pledge.pledgee for pledge in particulars.pledges):
        return "name-missing"
    if particulars.basic_mark and (holding.kind != Kind.TRADE_MARK.value or particulars.basic_mark == holding.right):
        return "route-not-offered"
    class_lists = (*particulars.licence_goods, *(pledge.goods for pledge in particulars.pledges))
    return "" if all(map(_NICE_CLASSES.issuperset, class_lists)) else "class-unknown"


def _add_particulars(right: Right, particulars: Particulars, case: RuleContext) -> Right:
    """Add the priority, the pledges and the basic mark to a newly imported right."""
    if particulars.priority_date:
        basis = EarlierRightClaim(
            "priority", particulars.priority_of, date.fromordinal(particulars.priority_date), right.nice_classes
        )
        right = replace(right, priority_of=particulars.priority_of, basis=basis)

    default_day = None if case.law.has(clauses.UNDATED_TERM) else case.today
    pledges = (
        Interest(
            office=case.office,
            reference=f"{case.reference}/{right.id}/{number}",
            sort="pledge",
            holder=pledge.pledgee,
            debtor=right.title.tokens[0].owner,
            goods=pledge.goods,
            entered_on=date.fromordinal(pledge.entered_on) if pledge.entered_on else default_day,
        )
        for number, pledge in enumerate(particulars.pledges, 1)
    )
    right = right.with_items(interests=tuple(pledges))

    if particulars.basic_mark:
        return link_to_basic_mark(right, particulars.basic_mark, OfficeId(particulars.basic_at), case)
    return right


def _build_right(
    holding: Holding, part: RegisterPart, licence_goods: Sequence[tuple[int, ...]], case: RuleContext
) -> Right:
    """Build a right that is new to the ledger. A licence without an element in `licence_goods` covers all goods."""
    licences: list[Licence] = []
    for imported_licence, classes in zip(holding.licences, chain(licence_goods, repeat(())), strict=False):
        licence = replace(_build_licence(imported_licence, len(licences) + 1, holding, part, case), goods=classes)
        conflicts = find_conflicting_licences(licence, licences, case.ledger.regions)
        licences.append(replace(licence, conflicting_numbers=conflicts))
    return Right(
        id=holding.right,
        kind=_KINDS[holding.kind],
        origin=case.office,
        filed_on=part.filed_on,
        words=holding.words,
        nice_classes=tuple(sorted(holding.nice_classes)),
        ipc=(),
        documents=(),
        priority_of=RightId(""),
        title=_build_title(holding.owners),
        parts=(part,),
        history=(case.at,),
        pending_designations=tuple(Designation(office, part.filed_on) for office in holding.territory),
        licences=tuple(licences),
    )


def _add_part(right: Right, part: RegisterPart, case: RuleContext) -> Right:
    """Add a further office's part to the right. Title and licences stay as the first office imported them."""
    awaiting = tuple(designation for designation in right.pending_designations if designation.office != case.office)
    return replace(right, pending_designations=awaiting).with_part(part).with_history_entry(case.at)


def _build_title(owners: tuple[PartyId, ...]) -> Title:
    """Give all owners equal shares, because registers name co-owners without their shares."""
    if len(owners) == 1:
        return build_sole_title(owners[0])
    share = Fraction(1, len(owners))
    return Title(tuple(ShareToken(number, 1, owner, share) for number, owner in enumerate(owners, 1)), len(owners))


def _build_licence(terms: HeldLicence, number: int, holding: Holding, part: RegisterPart, case: RuleContext) -> Licence:
    offices = (case.office, *holding.territory)
    territory = tuple(sorted(find_covered_parts(terms.territory, offices, case.law, case.ledger.regions)))
    named_territory = tuple(sorted(set(terms.territory)))
    default_start = date.min if case.law.has(clauses.UNDATED_TERM) else part.filed_on
    return Licence(
        number=number,
        office=case.office,
        licensor=holding.owners[0],
        licensee=terms.licensee,
        territory=territory,
        exclusive=terms.exclusive,
        begins_on=date.fromordinal(terms.begins_on) if terms.begins_on else default_start,
        until=date.fromordinal(terms.until) if terms.until else None,
        may_sublicense=False,
        parent_number=0,
        entry=case.at.entry,
        contract_territory=() if named_territory == territory else named_territory,
    )
