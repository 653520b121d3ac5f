"""Predicts the refusals of dealings in a right: assignments, licences, pledges, surrenders, and orders against it.

Each `check_` function yields reasons for refusal: with True if the entry must be refused for that reason, with None if
it may be, and with False if the reason does not apply. `refusals` adds the reasons that all acts share.

An act's `part_of` lists the Nice classes that it concerns, and is empty for all. `ordered` means by order of a court.
"""

from collections.abc import Callable, Collection
from fractions import Fraction

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading import european_patent
from ipchain.analysis.checkers.second_reading.contract_history import are_batches_tracked, list_descendants
from ipchain.analysis.checkers.second_reading.designations import is_route_closed_to
from ipchain.analysis.checkers.second_reading.legal_days import NEVER
from ipchain.analysis.checkers.second_reading.licences import GrantedLicence, build_licence, classes_overlap
from ipchain.analysis.checkers.second_reading.office_facts import get_fact_value
from ipchain.analysis.checkers.second_reading.owner_changes import is_within, list_entered_changes
from ipchain.analysis.checkers.second_reading.payments import find_end_of_protection
from ipchain.analysis.checkers.second_reading.proceedings import list_non_use_challenges
from ipchain.analysis.checkers.second_reading.record import (
    CONTESTED_STATES,
    PENDING_STATES,
    WIPO,
    EntryContext,
    Interest,
    Reasons,
    RightState,
    TrackedChallenge,
)
from ipchain.analysis.checkers.second_reading.scope_table import Disposal
from ipchain.analysis.checkers.second_reading.territory import (
    build_licence_scope,
    find_covered_offices,
    find_unsold_classes,
    list_regional_offices,
)
from ipchain.foundation.names import OfficeId
from ipchain.rights import actions as acts
from ipchain.rights.office_law.legal_profile import OppositionMode

# ---- assignments --------------------------------------------------------------------------------


def check_assignment(act: acts.Assign, case: EntryContext) -> Reasons:
    """Check an assignment of a share in the right, possibly limited to some classes or offices."""
    record = case.record
    goods = set(act.part_of)
    if not 0 < act.share_numerator <= act.share_denominator:
        yield "share-impossible", True
        return

    share = Fraction(act.share_numerator, act.share_denominator)
    yield "not-owner", record.get_share(act.assignor) < share or bool(case.reading.barring_owners)
    if share.denominator > 10**12:
        yield "share-too-fine", True
    else:
        yield "share-too-fine", None if share < 1 else False
    is_concerned = not act.territory or bool(list_own_parts((), act.territory, case))
    if case.kept_offices is not None:
        yield "territory-outside-right", WIPO in act.territory
        yield "office-not-concerned", not is_concerned
    is_own_part = case.kept_offices is not None and is_concerned and WIPO not in act.territory
    for state in () if is_own_part else set(act.territory) - case.live_offices:
        regional_offices = list_regional_offices(state, case, case.live_offices)
        yield "whole-region-only", any(case.get_fact("unitary", office) for office in regional_offices)
    if case.kept_offices is None:
        yield "territory-outside-right", not set(act.territory) <= case.live_offices - {WIPO}
    yield from _check_recordal_period("assign", case)

    # The law of every register in which the right is assigned applies, unless the office looks only at its own.
    assigned_offices = case.live_offices.intersection(act.territory or case.live_offices)
    offices = assigned_offices & case.checked_offices
    if case.kept_offices is None:
        yield "goods-outside-right", not goods <= find_live_classes(case, offices)
    elif goods:
        yield "goods-outside-right", not goods <= record.nice_classes or not list_own_parts(goods, offices, case)
    routes = {record.parts[office].route for office in offices}
    if not act.territory:
        routes |= {designation.route for designation in record.pending_designations.values()}
    yield "not-entitled", any(is_route_closed_to(route, act.homes, {act.assignee}, case) for route in routes)
    yield from check_orders_and_consents(act, case, "assign", (act.assignor, act.assignee), offices)

    # Apart from WIPO and the courts, an office enters designations only together with its own national right.
    assigns_designations = not case.designated_offices.isdisjoint(assigned_offices)
    assigns_own_right = case.office in assigned_offices - case.designated_offices
    changes_own_title = case.kept_offices is None or not assigned_offices.isdisjoint(case.kept_offices)
    is_competent = case.office == WIPO or (act.ordered and changes_own_title) or assigns_own_right
    if not case.first_slice:
        yield "only-at-wipo", case.is_register_at_wipo and assigns_designations and not is_competent

    dividing_offices: tuple[OfficeId, ...] = ()  # those that must divide their part by classes
    if case.kept_offices is not None:
        own_parts = list_own_parts(goods, offices, case)
        if goods and any(record.find_remaining_classes(office) - goods for office in own_parts):
            dividing_offices = tuple(own_parts) if is_territorial_assignment(act, case) else (case.office,)
    elif splits_each_part(act, case) and not act.territory and record.pending_designations.keys() - case.live_offices:
        dividing_offices = tuple(office for office in offices - {WIPO} if goods & record.find_remaining_classes(office))
    elif splits_each_part(act, case):
        if goods and any(record.find_remaining_classes(office) - goods for office in offices):
            dividing_offices = tuple(offices)
        yield "goods-outside-right", any(goods - record.find_remaining_classes(office) for office in dividing_offices)
    elif goods and find_live_classes(case, case.live_offices) - goods:
        dividing_offices = (case.office, *list_following_offices(goods, case))
    permissions = (
        case.book.profiles[office].fact("transfer.partial_goods", record.kind) for office in dividing_offices
    )
    yield "partial-not-allowed", not all(map(get_fact_value, permissions))

    if not act.ordered and case.office in offices:
        yield from _check_identical_marks(
            case,
            goods,
            is_left_behind=lambda mark: (
                act.assignor in mark.get_owner_names_at(case.office) and mark.name not in act.together
            ),
        )


def list_own_parts(goods: Collection[int], offices: Collection[OfficeId], case: EntryContext) -> list[OfficeId]:
    """List the live parts at these offices whose title the entry changes, and that have these goods to assign."""
    record = case.record
    kept_offices = case.live_offices.intersection(offices, case.kept_offices or ()) - {WIPO}
    return [
        office
        for office in sorted(kept_offices)
        if not goods
        or (
            record.find_sold_classes(office).isdisjoint(goods)
            and not record.find_remaining_classes(office).isdisjoint(goods)
        )
    ]


def list_following_offices(goods: Collection[int], case: EntryContext) -> list[OfficeId]:
    """List the offices whose own law must allow a division of these classes that this office enters for all."""
    record = case.record
    if case.kept_offices is not None:
        return []
    offices = [office for office in case.live_offices if record.find_remaining_classes(office).intersection(goods)]
    if case.office != WIPO or not record.treaty_route:
        return offices

    # WIPO's division binds an office whose law is silent (Madrid Protocol Art. 9).
    facts = {office: case.book.profiles[office].fact("transfer.partial_goods", record.kind) for office in offices}
    return [office for office, fact in facts.items() if get_fact_value(fact) is not None]


def find_live_classes(case: EntryContext, offices: Collection[OfficeId]) -> frozenset[int]:
    """Return the classes that are live at any of these offices, or in a designation that is unanswered."""
    record = case.record
    routes = {designation.route for designation in record.pending_designations.values()}
    if routes - {record.treaty_route or None}:
        return record.nice_classes
    lost_classes = record.find_classes_lost_with_basis() | record.find_classes_lost_at_wipo()
    designated_classes = record.nice_classes.difference(lost_classes) if routes else frozenset()
    return designated_classes.union(*map(record.find_remaining_classes, offices))


def is_territorial_assignment(act: acts.Assign, case: EntryContext) -> bool:
    """Return whether the assignment is limited to a territory, so that the assignor keeps the right elsewhere."""
    if not act.territory:
        return False
    remaining_offices = case.live_offices - {WIPO, *act.territory}
    return bool(remaining_offices or case.record.pending_designations)


def splits_each_part(act: acts.Assign, case: EntryContext) -> bool:
    """Return whether the entry itself splits each office's part, and does not leave that to the office's answer."""
    cannot_ask_offices = case.first_slice is not None or case.is_slice_abroad
    if case.slice is not None and case.record.pending_designations:
        live_parts = (case.record.parts[office] for office in case.live_offices)
        cannot_ask_offices |= any(part.sold_classes.intersection(act.part_of) for part in live_parts)
    return is_territorial_assignment(act, case) or (bool(act.part_of) and cannot_ask_offices)


def _check_identical_marks(
    case: EntryContext, goods: set[int], is_left_behind: Callable[[RightState], bool]
) -> Reasons:
    """Check that identical marks for the same classes are assigned together (China: Trademark Law Art. 46)."""
    if case.get_fact("rank.move_together") is not True:
        return
    assigned_classes = _find_own_classes(case).intersection(goods or case.record.nice_classes)
    for identical_mark in case.book.find_identical_marks(case.record, case.office):
        if identical_mark is None:
            yield "must-move-together", None
        else:
            mark, classes, _ = identical_mark
            yield "must-move-together", bool(classes & assigned_classes) and is_left_behind(mark)


def _find_own_classes(case: EntryContext) -> frozenset[int]:
    """Find the classes in the entry's register. A division has all of its own there while it awaits the answer."""
    return case.record.nice_classes if case.is_slice_abroad else case.remaining_classes


def check_recordal(_act: acts.Record, case: EntryContext) -> Reasons:
    """Check this office's recordal of a change of owner that another office has entered."""
    is_unrecorded = case.record.pending_recordals.get(case.office, False)
    yield "frozen", bool(case.state_before and case.part.frozen_by) and not case.is_slice_abroad
    yield "only-at-wipo", case.is_register_at_wipo and case.office in case.designated_offices
    yield from _check_recordal_period("assign", case)
    if case.kept_offices is not None:
        return  # `own_transfers` judges each change
    is_for_contract = case.identity.first_reference or case.event.verb == "assign"
    reason = "already-recorded" if is_for_contract else "nothing-to-record"
    yield reason, None if is_unrecorded is None else not is_unrecorded
    yield from _check_identical_marks(
        case, set(), is_left_behind=lambda mark: mark.owner_names != case.record.owner_names
    )


def _check_recordal_period(verb: str, case: EntryContext) -> Reasons:
    yield "recordal-too-late", is_register_closed(verb, case)


def is_register_closed(verb: str, case: EntryContext) -> bool | None:
    """Return whether it is too late to record this dealing (EPC Rules 22, 23 and 85). None if that is unknown."""
    limit = case.get_fact(f"records_until.{verb}")
    if limit is None or case.state_before in PENDING_STATES:
        return False
    if case.is_slice_abroad:
        return None  # the part of another division decides
    if limit == "grant" or case.get_fact("opposition.mode") is not OppositionMode.POST:
        return True
    if case.state_before in CONTESTED_STATES:
        return False
    return None if case.dates is None else case.day >= case.dates.opposition_end_day


# ---- licences -----------------------------------------------------------------------------------


def check_licence(act: acts.License, case: EntryContext) -> Reasons:
    """Check a licence granted by an owner, or a sub-licence granted by a licensee."""
    record = case.record
    law = case.law
    unrecordable_types = {(fact.value.kind, fact.value.exclusive) for fact in law.licence.unrecordable}
    records_licences = get_fact_value(law.fact("licence.recordable", record.kind))
    yield "licence-not-recordable", not records_licences or (record.kind, act.exclusive) in unrecordable_types
    yield "nothing-asked", not act.territory

    term = (act.term_years, act.term_months, act.term_days)
    if min(term) < 0:
        yield "term-impossible", True
    else:
        yield "term-impossible", None if max(term) > 100 else False
    if royalty := act.royalty:
        lengths = (*royalty.every, *royalty.beyond)
        if min(lengths) < 0 or not any(royalty.every):
            yield "term-impossible", True
        else:
            yield "term-impossible", None if max(lengths) > 100 else False
        yield "amount-impossible", not 0 < royalty.amount <= 10**12 or not royalty.currency

    covered_offices = find_covered_offices(act, case, case.live_offices)
    checked_offices = frozenset(office for office in covered_offices if checks_licence_for(office, case))
    is_all_checked = checked_offices == covered_offices
    yield (
        "territory-outside-right",
        is_all_checked and bool(covered_offices) and covered_offices.isdisjoint(case.live_offices),
    )
    for office in sorted(checked_offices - case.live_offices):
        yield "territory-outside-right", _does_loss_bar_licence(act, office, covered_offices, case)
    offices = case.live_offices & checked_offices
    for office, ended_on, refiled_on in record.refilings:
        if office in checked_offices and 0 < act.signed_on < refiled_on:
            # The contract is for the earlier right, unless it was signed after that had ended.
            is_for_earlier_right = ended_on and act.signed_on < ended_on
            is_essential = office == case.office or offices == {office}
            yield "territory-outside-right", True if is_for_earlier_right and is_essential else None
            if is_for_earlier_right:
                offices -= {office}
    for office in offices.difference(act.territory):
        permission = case.book.profiles[office].fact("licence.partial_territory", record.kind)
        yield "whole-region-only", get_fact_value(permission) is False
    yield from _check_recordal_period("license", case)

    goods = set(act.part_of)
    yield "goods-outside-right", bool(goods - record.nice_classes)
    intact_offices = set(offices)
    for office in () if case.slice else sorted(offices):  # another division may have a slice's classes there
        classes = record.find_remaining_classes(office)
        if goods - classes or (record.nice_classes and not classes):
            intact_offices.remove(office)
            yield "goods-outside-right", _does_loss_bar_licence(act, office, covered_offices, case)
    if offices and not intact_offices:
        yield "goods-outside-right", True
        yield "territory-outside-right", offices != covered_offices
    is_partial = bool(goods) and goods < record.nice_classes
    yield "partial-not-allowed", is_partial and get_fact_value(law.fact("licence.partial_goods", record.kind)) is False
    yield "frozen", _is_frozen(act, case, offices if case.is_slice_abroad else {case.office, *offices})

    if act.licensor in case.owner_names:
        yield from check_orders_and_consents(act, case, "license", (act.licensor, act.licensee), offices)
        return

    parent_licences = [licence for licence in case.head_licences if licence.act.licensee == act.licensor]
    yield "not-owner", not parent_licences
    yield "sublicence-not-recordable", get_fact_value(law.fact("licence.sublicence", record.kind)) is False
    yield "no-power-to-sublicense", not any(licence.act.sublicence for licence in parent_licences)
    scope = build_licence_scope(covered_offices, case)
    yield (
        "beyond-parent-licence",
        build_licence(record.licences, act, case.law, case.day, scope, by_owner=False) is None,
    )


def checks_licence_for(office: OfficeId, case: EntryContext) -> bool:
    """Return whether the entry's register checks a licence against this right's part at an office."""
    if case.slice and case.kept_offices is not None and office not in case.kept_offices:
        return False  # `coverage` checks the other registers, in whichever division
    return case.is_checked(office)


def _does_loss_bar_licence(
    act: acts.License, office: OfficeId, covered_offices: Collection[OfficeId], case: EntryContext
) -> bool | None:
    """Return whether a loss at this office bars the recordal. One abroad after the contract does not.

    National rights are independent of each other. Return None if the day of the loss is not tracked.
    """
    if office == case.office or len(covered_offices) == 1:
        return True
    contract = (act.licensor, act.licensee, act.signed_on or case.day)
    for licence in case.record.licences:
        is_of_same_day = (licence.act.licensor, licence.act.licensee, licence.start_day) == contract
        has_same_goods = set(act.part_of) <= set(licence.act.part_of) or set(act.part_of) >= case.record.nice_classes
        if is_of_same_day and has_same_goods and licence.office != case.office and office in licence.covered_offices:
            # Another contract of that day shows only that the loss may have come later.
            return False if licence.contract == case.contract_key else None
    if not act.signed_on:
        return True
    ended_on = find_end_of_protection(case.record, office, case.day)
    return None if ended_on is None or ended_on > case.day else ended_on <= act.signed_on


def ends_licence_abroad(act: acts.Action, case: EntryContext) -> bool:
    """Return whether the act ends a licence that this office has recorded for another territory too."""
    if not isinstance(act, acts.EndLicence):
        return False
    return any(
        licence.office == case.office and set(licence.offices) - {case.office}
        for licence in case.list_held_licences(act.licensee)
    )


def check_licence_end(act: acts.EndLicence, case: EntryContext) -> Reasons:
    """Check that the licensee has a licence in force in this register."""
    licences = [licence for licence in case.list_held_licences(act.licensee) if is_ended_by(act, licence, case)]
    yield "no-such-licence", not licences
    yield from _check_released_classes(act, [(licence.act.part_of, licence.offices) for licence in licences], case)


def is_ended_by(act: acts.EndLicence, licence: GrantedLicence, case: EntryContext) -> bool:
    """Return whether the act names this licence."""
    if act.part_of and find_unsold_classes(licence.act.part_of, licence.offices, case).isdisjoint(act.part_of):
        return False
    is_named = (licence.office, licence.act.licensee) == (case.office, act.licensee)
    return is_named and case.reading.can_end(licence.contract)


def _check_released_classes(
    act: acts.Discharge | acts.EndLicence,
    scopes: Collection[tuple[tuple[int, ...], Collection[OfficeId]]],
    case: EntryContext,
) -> Reasons:
    """Check that a release for some classes names all that each encumbrance has. Another division may fail this."""
    if not act.part_of:
        return
    yield "partial-release", any(find_unsold_classes(*scope, case).difference(act.part_of) for scope in scopes)
    if case.record.is_divided:
        yield "partial-release", None


# ---- pledges and surrenders ---------------------------------------------------------------------


def check_pledge(act: acts.Pledge, case: EntryContext) -> Reasons:
    """Check a pledge of the right in this register."""
    yield "not-owner", act.by not in case.owner_names
    yield "goods-outside-right", not _find_own_classes(case).issuperset(act.part_of)
    yield from check_orders_and_consents(act, case, "pledge", (act.by, act.to), (case.office,))
    yield from _check_recordal_period("pledge", case)
    may_be_cured = case.get_fact("application.pledge") not in {None, "allowed"}
    if case.get_fact("consent.pledge.pledgees") == "barred":
        for pledge in case.standing_interests:
            if (pledge.kind, pledge.office) == ("pledge", case.office) and classes_overlap(pledge.goods, act.part_of):
                is_valid = not may_be_cured or (case.dates and case.dates.registration_day <= pledge.entry_day < NEVER)
                yield "already-pledged", True if is_valid else None
    # Where an application cannot be pledged, a pledge from before the grant does not stand in the way of a later one.
    is_repeated = _is_already_entered(case, "pledge", holder=act.to, debtor=act.by, goods=act.part_of)
    if case.identity.contract:
        return  # two names are two pledges
    yield "already-entered", None if is_repeated and may_be_cured else is_repeated


def check_surrender(act: acts.Surrender, case: EntryContext) -> Reasons:
    """Check a surrender in this register. One that names no party is a joint request of all owners."""
    is_request = european_patent.is_revocation_request(act, case)
    yield "challenge-pending", is_request and case.state_before in CONTESTED_STATES  # EPC Art. 105a(2)
    owners = european_patent.find_proprietors(case) if is_request else case.record.owner_names
    reason = "consent-missing" if act.consent else "not-owner"
    if owners is None:
        yield from ((reason, None), ("not-owner", None), ("consent-by-stranger", None))
        return
    yield reason, bool(act.by) and not act.ordered and not owners <= {act.by, *act.consent}
    yield "not-owner", bool(act.by) and act.by not in owners
    if is_request:
        act = replace(act, consent=tuple(set(act.consent) - owners))
    yield "goods-outside-right", not case.remaining_classes.issuperset(act.part_of)
    yield from check_orders_and_consents(act, case, "surrender", (), (case.office,))

    goods = act.part_of or case.record.nice_classes
    stayed_classes = [challenge.stayed_surrender_classes for challenge in list_staying_challenges(act, case)]
    is_already_stayed = stayed_classes and all(
        classes is not None and classes.issuperset(goods) for classes in stayed_classes
    )
    yield "challenge-pending", None if is_already_stayed else False


def list_staying_challenges(act: acts.Surrender, case: EntryContext) -> list[TrackedChallenge]:
    """List the pending requests for revocation that stay this surrender (EUTMR Art. 57(2))."""
    return list_non_use_challenges(act, case) if case.get_fact("challenges.non-use.stays_surrender") else []


# ---- what blocks any disposal -------------------------------------------------------------------


def _is_frozen(act: Disposal, case: EntryContext, offices: Collection[OfficeId]) -> bool:
    """Return whether a freeze at one of these offices blocks the act.

    A court order overrides the freeze in its own register, but in no other.
    """
    frozen_offices = {
        office for office, part in case.record.parts.items() if part.frozen_by and case.is_checked(office)
    }
    return any(office in frozen_offices for office in offices if not (act.ordered and office == case.office))


def check_orders_and_consents(
    act: Disposal, case: EntryContext, verb: str, parties: tuple[str, ...], offices: Collection[OfficeId]
) -> Reasons:
    """Check a disposal against the freezes, seizures, insolvencies and consent rules of these registers.

    `parties` are the parties to the act, the disposing owner first. If it is empty, all owners act together.
    """
    owners = case.owner_names
    yield "frozen", _is_frozen(act, case, offices)

    if case.looks_abroad and not case.first_slice:
        yield "consent-by-stranger", _has_stranger(set[str](act.consent).difference(parties), case)

    consenting = {*act.consent, *(parties or owners)}
    acting_owners = set(parties[:1] or owners)
    consent_rules = (verb, "exclusive_license") if getattr(act, "exclusive", False) else (verb,)
    is_abroad = case.slice is not None and not case.slice.status_before and not is_in_register(case)
    for office in offices:
        if act.ordered and office == case.office:
            continue
        interests = [
            interest
            for interest in case.standing_interests
            if interest.office == office and interest.holder not in consenting
        ]
        yield "seized", any(interest.kind == "seizure" for interest in interests)
        debtors = (interest.debtor for interest in interests if interest.kind == "insolvency")
        yield "insolvent", not acting_owners.isdisjoint(debtors)

        # Nobody consents to a death.
        if getattr(act, "inherited", False):
            continue

        groups_without_consent = []
        # For an assignment, only the register that enters it decides whether the co-owners must consent. In a
        # division without a part there, the laws of its own offices do.
        asks_co_owners = not act.ordered and (verb != "assign" or office == case.office or is_abroad)
        if asks_co_owners and owners - consenting:
            groups_without_consent.append("co_owners")

        # A pledge by one of the other co-owners is not affected.
        pledges = (
            interest
            for interest in interests
            if interest.kind == "pledge" and classes_overlap(interest.goods, act.part_of)
        )
        if any(pledge.debtor not in owners - acting_owners for pledge in pledges):
            groups_without_consent.append("pledgees")

        # The law is read first, because a right can have thousands of licences.
        if any(case.get_fact(f"consent.{rule}.licensees", office) for rule in consent_rules):
            visible_licences = [
                licence for licence in case.licences_in_force if case.looks_abroad or case.has_recorded(licence)
            ]
            licences = (licence.act for licence in visible_licences if office in licence.offices)
            if any(
                licence.licensee not in consenting and classes_overlap(licence.part_of, act.part_of)
                for licence in licences
            ):
                groups_without_consent.append("licensees")

        fact_paths = (f"consent.{rule}.{group}" for rule in consent_rules for group in groups_without_consent)
        yield "consent-missing", any(case.get_fact(path, office) for path in fact_paths)


def is_in_register(case: EntryContext) -> bool:
    """Return whether the right has, had or awaits a part in the entry's register, or designations that WIPO keeps."""
    record = case.record
    routes = {part.route for part in record.parts.values()}
    routes |= {designation.route for designation in record.pending_designations.values()}
    if case.office == WIPO and record.treaty_route and record.treaty_route in routes:
        return True
    return case.office in record.parts or case.office in record.pending_designations


def _has_stranger(parties: set[str], case: EntryContext) -> bool | None:
    """Return whether one of these parties has no part in the right. For a slice, a part in any division counts."""
    record = case.record
    strangers = parties - case.owner_names - {interest.holder for interest in case.standing_interests}
    if not strangers:
        return False

    strangers -= {
        licence.act.licensee for licence in record.licences if licence.start_day <= case.day < licence.end_day
    }
    if case.kept_offices is not None:
        strangers -= {interest.holder for interest in record.interests if interest.kind == "insolvency"}
    if not strangers or case.slice is None:
        return bool(strangers)

    # These may have a part that has ended, or that only another register shows.
    possible_parties: set[str] = {change.act.assignee for change in list_entered_changes(case)}
    for division in list_descendants(case.original_record, case.book):
        if division.contents_untracked_reason:
            return None
        is_named = case.submitted_act is not None and is_within(division.name, case.submitted_act.right)
        if is_named and (case.book.has_one_title or case.office in division.titles):
            strangers -= division.get_owner_names_at(case.office)
        possible_parties.update(division.owner_names, *map(division.get_owner_names_at, division.titles))
        possible_parties.update(licence.act.licensee for licence in division.licences)
        possible_parties.update(interest.holder for interest in division.interests)
    if strangers - possible_parties:
        return True
    return None if strangers else False


# ---- seizures, insolvencies, hand-overs and freezes ---------------------------------------------


def check_seizure(act: acts.Seize, case: EntryContext) -> Reasons:
    """Check a seizure. A sole owner cannot seize their own right."""
    yield "same-party", case.record.owner_names == {act.by}
    yield from _check_recordal_period("seize", case)
    yield "already-entered", _is_already_entered(case, "seizure", holder=act.by, debtor="", goods=())


def check_insolvency(act: acts.Insolvency, case: EntryContext) -> Reasons:
    """Check the recordal of an owner's insolvency."""
    yield "not-owner", act.of not in case.record.owner_names
    yield "already-entered", _is_already_entered(case, "insolvency", holder=act.administrator, debtor=act.of, goods=())


def _is_already_entered(case: EntryContext, sort: str, holder: str, debtor: str, goods: tuple[int, ...]) -> bool:
    """Return whether this register already has an interest with the same terms."""
    terms = (case.office, sort, holder, debtor, tuple(sorted(set(goods))))
    return any(
        (interest.office, interest.kind, interest.holder, interest.debtor, interest.goods) == terms
        for interest in case.record.interests
    )


def check_discharge(act: acts.Discharge, case: EntryContext) -> Reasons:
    """Check that the discharging party holds an interest in this register."""
    interests = [interest for interest in case.record.interests if is_discharged_by(act, interest, case)]
    yield "no-such-interest", not interests
    yield from _check_released_classes(act, [(interest.goods, (case.office,)) for interest in interests], case)


def is_discharged_by(act: acts.Discharge, interest: Interest, case: EntryContext) -> bool:
    """Return whether the discharge ends this interest."""
    if act.part_of and find_unsold_classes(interest.goods, (case.office,), case).isdisjoint(act.part_of):
        return False
    return (interest.office, interest.holder) == (case.office, act.by) and case.reading.can_end(interest.contract)


def check_hand_over(act: acts.HandOver, case: EntryContext) -> Reasons:
    """Check that a batch of goods is handed over by its current holder, or for the first time by an owner."""
    if not are_batches_tracked(case.record, case.book):
        yield from (("not-holder", None), ("not-owner", None), ("same-party", None))
        return
    holder, _ = case.record.goods_batches.get(act.goods, ("", ""))
    if holder:
        yield "not-holder", act.by not in {"", holder}
    else:
        yield "not-owner", act.by not in {"", *case.record.owner_names}
    yield "same-party", bool(holder) and act.to == holder


def check_freeze(act: acts.Freeze, case: EntryContext) -> Reasons:
    """Check a freezing order. A court's order replaces the office's own, and only the court can enter it."""
    frozen_by = case.part.frozen_by
    courts = case.book.courts
    has_court_order = any(authority in courts for authority in frozen_by)
    authority = find_freezing_authority(act, case)
    yield "already-frozen", authority in frozen_by or (authority == case.office and has_court_order)
    yield "order-of-court", not case.is_signed_by_court and courts.get(OfficeId(act.by)) == case.office


def find_freezing_authority(act: acts.Freeze, case: EntryContext) -> str:
    """Return whose order this is: the signing court's, the named party's, or else the office's."""
    return case.event.signer if case.is_signed_by_court else act.by or case.office


def list_orders_meant(act: acts.Unfreeze, case: EntryContext) -> list[str]:
    """List the authorities whose standing order the request may mean."""
    authorities = list(case.part.frozen_by)
    if act.by in authorities:
        return [act.by]
    if case.is_signed_by_court and case.event.signer in authorities:
        return [case.event.signer]
    return [] if act.by else authorities


def check_unfreeze(act: acts.Unfreeze, case: EntryContext) -> Reasons:
    """Check the lifting of one freezing order. A court's order can be lifted only by that court."""
    if not case.part.frozen_by:
        yield "not-frozen", True
        return
    authorities = list_orders_meant(act, case)
    yield "no-such-order", not authorities
    yield "order-not-named", len(authorities) > 1
    other_courts = {court for court, office in case.book.courts.items() if office == case.office} - {case.event.signer}
    yield "order-of-court", other_courts.issuperset(authorities or case.part.frozen_by)
