"""Reads the law on corrected owners and changed names: when such an entry must be refused, and what it changes.

A correction rewrites one entry of an owner. The owners are then traced through all those entries, and no seller passes
more than it has. A change of name at WIPO is copied to every designation (Madrid Regulations Rule 27(1)(a)).
"""

from collections import defaultdict
from collections.abc import Iterator
from fractions import Fraction

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.record import (
    LIVE_STATES,
    VALIDATION_ROUTE,
    WIPO,
    Deal,
    EntryContext,
    OwnerEntry,
    Reasons,
    RecordBook,
    RegisterTitle,
    RightState,
)
from ipchain.analysis.checkers.second_reading.shares import Owners, are_same_owners
from ipchain.foundation.names import OfficeId, PartyId
from ipchain.rights import actions as acts

_TREATY_ROUTES = ("madrid", "hague")


def is_owner_correction(act: acts.Action | None) -> bool:
    """Return whether the act asks to correct an owner."""
    return isinstance(act, acts.Correct) and act.field == "owner"


def is_name_change(act: acts.Action | None) -> bool:
    """Return whether the act asks to enter a new name."""
    return isinstance(act, acts.Record) and bool(act.new_name or act.holder)


# ---- corrections --------------------------------------------------------------------------------


def check_owner_correction(act: acts.Correct, case: EntryContext) -> Reasons:
    """Check the correction of an owner. It needs neither a live part nor anybody's consent."""
    record = case.record
    yield "name-missing", not act.value
    frozen_offices = {office for office in case.checked_offices if record.parts[office].frozen_by}
    yield "frozen", bool(frozen_offices - ({case.office} if case.is_signed_by_court else set()))
    yield "share-too-fine", None
    if record.titles:
        yield "no-part-here", not _is_in_own_register(record, case)
        yield "only-at-wipo", case.is_register_at_wipo and case.office in case.designated_offices

    indexes = _list_matching_entries(act, record)
    own_indexes = [index for index in indexes if _is_own_entry(record.owner_entries[index], case)]
    if record.is_settlement_uncertain:
        yield from ((reason, None) for reason in ("title-settled", "entry-of-another-office", "owner-not-named"))
        yield from ((reason, None) for reason in ("owner-not-entered", "owner-unchanged", "division-not-corrected"))
    if not indexes:
        is_unknown = bool(act.entry) and all(entry != act.entry for entry, _ in record.entries)
        yield "entry-unknown", is_unknown
        yield "title-settled" if record.is_title_settled else "owner-not-entered", not is_unknown
        return
    if not own_indexes:
        yield "entry-of-another-office", True
        return

    wrong_entry = record.owner_entries[own_indexes[-1]]
    parties = {record.owner_entries[index].party for index in own_indexes if not record.owner_entries[index].seller}
    yield "owner-not-named", not wrong_entry.seller and len(parties) > 1
    yield "owner-unchanged", wrong_entry.party == act.value
    for division in _list_divisions_of_part(record, case):
        if record.titles:
            if not _is_in_own_register(division, case):
                continue
            own_title = None if division.contents_untracked_reason else record.titles.get(case.office)
            if own_title and own_title.opening_entry != division.titles[case.office].opening_entry:
                continue  # the two parts are different filings
            division.load_title(case.office)
        if division.contents_untracked_reason or division.is_settlement_uncertain:
            yield "division-not-corrected", None
        else:
            request = acts.Correct(act.right, wrong_entry.entry, "owner", "", "", PartyId(wrong_entry.party))
            copies = (division.owner_entries[index] for index in _list_matching_entries(request, division))
            # A sale that was entered in an older division too is corrected there by a request of its own.
            is_inherited = [copy.right == wrong_entry.right for copy in copies]
            yield "division-not-corrected", any(is_inherited)


def _list_divisions_of_part(record: RightState, case: EntryContext) -> Iterator[RightState]:
    """Yield the right's divisions, and those that an own register split off the same part under an earlier name."""
    title = record.titles.get(case.office)
    for name in (*(title.former_rights if title else ()), record.name):
        divisions = _list_nearest_divisions(case.book.records[name], case)
        yield from (division for division in divisions if division is not record)


def _list_nearest_divisions(record: RightState, case: EntryContext) -> Iterator[RightState]:
    """Yield the right's divisions. In place of one that this office's own register has left, yield those of that."""
    follows_part = bool(case.record.titles) and case.office != WIPO
    for division in list_divisions(record, case.book):
        if follows_part and case.office not in division.titles:
            yield from _list_nearest_divisions(division, case)
        else:
            yield division


def apply_owner_correction(act: acts.Correct, case: EntryContext) -> Owners | None:
    """Correct the entry that the act means, and return the owners that follow. None if there is no such entry."""
    record = case.record
    indexes = [
        index for index in _list_matching_entries(act, record) if _is_own_entry(record.owner_entries[index], case)
    ]
    if not indexes:
        return None
    wrong_entry = record.owner_entries[indexes[-1]]
    # A filing may name a party twice. Of the assignments that one `record` entered, only the last is meant.
    for index in indexes[-1:] if wrong_entry.seller else indexes:
        if record.owner_entries[index][:3] == wrong_entry[:3]:
            record.owner_entries[index] = record.owner_entries[index]._replace(party=act.value)

    record.corrected_owners |= {act.value}
    owners, void_indexes = _trace_shares(record.owner_entries)
    if void_indexes:  # the change of owner that another office has yet to record may be void
        record.pending_recordals |= {office: None for office, pending in record.pending_recordals.items() if pending}

    sales = [deal for deal in record.deals if deal.is_assignment]
    if wrong_entry.seller not in {"", act.value} and len(sales) == 1:
        record.deals = [
            _correct_buyer(deal, act.value, record) if deal.is_assignment else deal for deal in record.deals
        ]
    elif sales:
        record.are_deals_rankable = False
    return owners


def _correct_buyer(sale: Deal, buyer: str, record: RightState) -> Deal:
    """Give a sale its true buyer. The party named by mistake has not consented, as a pledgee or as a co-owner."""
    pledges = (deal for deal in record.deals if not deal.is_assignment and deal.grantee == sale.grantee)
    return sale._replace(
        grantee=buyer,
        silent_pledgees_at=sale.silent_pledgees_at.union(pledge.office for pledge in pledges),
        lacks_co_owners=sale.lacks_co_owners or any(entry.party == sale.grantee for entry in record.owner_entries),
    )


def _is_in_own_register(record: RightState, case: EntryContext) -> bool:
    """Return whether this office has the right. WIPO has not, if only another office has split it off."""
    if case.office != WIPO or not record.parent_name:
        return case.office in record.titles
    changes = case.book.owner_changes.get(record.name.partition("/")[0], ())
    return any(record.name in change.divisions_at_wipo for change in changes)


def _is_own_entry(owner_entry: OwnerEntry, case: EntryContext) -> bool:
    """Return whether this office made the entry. Each separate register has entered the applicant itself."""
    return owner_entry.office == case.office or (case.book.registers == "separate" and not owner_entry.seller)


def follow_correction(
    title: RegisterTitle, wrong_entry: OwnerEntry, party: str, corrected: RegisterTitle
) -> RegisterTitle:
    """Correct a follower's own entry of the same contract, or else its last between the same parties.

    Without one, it is unknown what the follower can still correct.
    """
    entries = list(title.owner_entries)
    indexes = [
        index
        for index, entry in enumerate(entries)
        if (entry.seller, entry.party) == (wrong_entry.seller, wrong_entry.party)
    ]
    indexes = [index for index in indexes if entries[index].contract == wrong_entry.contract] or indexes
    if indexes:
        entries[indexes[-1]] = entries[indexes[-1]]._replace(party=party)
    owners, _ = _trace_shares(entries)
    if not are_same_owners(owners, corrected.owners):
        return replace(corrected, is_settlement_uncertain=True)
    return replace(
        corrected,
        owner_entries=tuple(entries),
        is_title_settled=title.is_title_settled,
        is_settlement_uncertain=title.is_settlement_uncertain or corrected.is_settlement_uncertain,
    )


def note_first_owners(record: RightState, entry: str, office: OfficeId) -> None:
    """Note the entry by which a filing or an import names the right's present owners."""
    record.owner_entries = [
        OwnerEntry(entry, office, party, Fraction(numerator, denominator))
        for party, numerator, denominator in record.owners
    ]


def note_change_of_owner(record: RightState, case: EntryContext, contract: str = "") -> None:
    """Note the assignment or decision that has given the right its present owners."""
    act = case.act
    if not isinstance(act, acts.Assign) or act.ordered:
        note_first_owners(record, "", WIPO)
        record.is_title_settled = True
    else:
        share = Fraction(act.share_numerator, act.share_denominator)
        owner_entry = OwnerEntry(
            case.event.entry, case.office, act.assignee, share, act.assignor, record.name, contract
        )
        record.owner_entries.append(owner_entry)


def _list_matching_entries(act: acts.Correct, record: RightState) -> list[int]:
    """List the indexes of the entries of an owner that fit the request, without assignments that passed nothing."""
    _, void_indexes = _trace_shares(record.owner_entries)
    return [
        index
        for index, owner_entry in enumerate(record.owner_entries)
        if owner_entry.entry
        and index not in void_indexes
        and act.entry in {"", owner_entry.entry}
        and act.in_place_of in {"", owner_entry.party}
    ]


def _trace_shares(owner_entries: list[OwnerEntry]) -> tuple[Owners, set[int]]:
    """Return the owners after these entries, and the indexes of the assignments that passed nothing."""
    shares: defaultdict[str, Fraction] = defaultdict(Fraction)
    void_indexes = set()
    for index, (_, _, party, share, seller, *_) in enumerate(owner_entries):
        if not seller:
            shares[party] += share
        elif seller == party or not shares[seller]:
            void_indexes.add(index)
        else:
            shortfall = max(share - shares[seller], Fraction(0))
            shares[seller] -= share - shortfall
            shares[party] += share - shortfall
    return tuple((party, *share.as_integer_ratio()) for party, share in shares.items() if share), void_indexes


def list_divisions(record: RightState, book: RecordBook) -> Iterator[RightState]:
    """Yield the rights that were split off this one directly."""
    number = 2
    while division := book.records.get(f"{record.name}/{number}"):
        if division.parent_name == record.name:
            yield division
        number += 1


# ---- names --------------------------------------------------------------------------------------


def check_name_change(act: acts.Record, case: EntryContext) -> Reasons:
    """Check a change of name. Where WIPO keeps the international registration, only WIPO enters it for designations."""
    record = case.record
    designated_offices = _list_designated_offices(record)
    is_at_wipo = _is_kept_at_wipo(case) and case.office == WIPO
    yield "name-missing", not act.new_name.strip()
    if is_at_wipo:
        may_be_live = designated_offices & {*case.live_offices, *record.pending_designations}
        yield "life-cycle", None if record.pending_designations else not may_be_live and WIPO not in case.live_offices
    else:
        yield "no-part-here", not case.state_before
        yield "life-cycle", case.state_before not in LIVE_STATES
    own_part = record.parts.get(case.office)
    is_designated_here = own_part is not None and own_part.route in _TREATY_ROUTES
    yield "renamed-centrally", _is_kept_at_wipo(case) and not is_at_wipo and is_designated_here

    holders = {act.holder} if act.holder else record.owner_names
    yield "owner-not-named", len(holders) > 1
    yield "not-owner", not holders <= record.owner_names
    present_names = {find_name(record, holder, case.office) for holder in holders}
    yield "name-unchanged", None if None in present_names else present_names == {act.new_name}


def apply_name_change(act: acts.Record, case: EntryContext) -> None:
    """Enter the name here and for the registers that the right has not reached. The others keep what they have."""
    record = case.record
    holder = act.holder or min(record.owner_names)
    registers = {*record.parts, *record.pending_designations, *((WIPO,) if record.treaty_route else ())}
    names: dict[str, str | None] = {office: find_name(record, holder, office) for office in registers}
    if case.office == WIPO:
        names |= dict.fromkeys(_list_designated_offices(record), act.new_name)
        names |= {office: None for office, asked in record.pending_designations.items() if asked.is_inherited}
    record.holder_names[holder] = (
        record.holder_names.get(holder, {}) | names | {case.office: act.new_name, "": act.new_name}
    )


def note_designation(record: RightState, office: OfficeId, route: str) -> None:
    """Give a newly designated office the names of the international register."""
    for names in record.holder_names.values():
        if office in names and office != WIPO:
            names[office] = None  # an earlier part at this office may have had a name of its own
        elif route in _TREATY_ROUTES:
            names[office] = names.setdefault(WIPO, names[""])
        elif route == VALIDATION_ROUTE:
            names[office] = None  # it has the names of the European grant, which are not tracked


def find_name(record: RightState, party: str, office: OfficeId) -> str | None:
    """Return the party's new name in this register: "" if it has none, and None if that is unknown."""
    names = record.holder_names.get(party, {})
    return names.get(office, names.get("", ""))


def _list_designated_offices(record: RightState) -> set[OfficeId]:
    routes = {office: part.route for office, part in record.parts.items()}
    routes |= {office: designation.route for office, designation in record.pending_designations.items()}
    return {office for office, route in routes.items() if route in _TREATY_ROUTES}


def _is_kept_at_wipo(case: EntryContext) -> bool:
    wipo = case.book.profiles.get(WIPO)
    return case.record.treaty_route in _TREATY_ROUTES and wipo is not None and case.record.kind in wipo.kinds
