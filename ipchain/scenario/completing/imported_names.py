"""Convert the records of a register file into ledger entries, and name their rights and parties.

A right is named after its office and number: `GB-UK00003171385`, `CH-70001-2022`, `AU-patent-2019100001`. A party keeps
the name that the file gives it, unless the scenario has a party of that name.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import truncate
from ipchain.register_files.cells import name_right
from ipchain.register_files.records import EarlierFiling, ParsedRight
from ipchain.rights.actions import HeldLicence, HeldPledge, Holding, Particulars
from ipchain.rights.legal_effects.extracts import UNKNOWN_OFFICE
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import day_after, day_before
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind, collect_regions
from ipchain.rights.prosecution.importing import find_covered_parts


def name_imported_right(office: str, record: ParsedRight, number: str = "") -> RightId:
    """Return the full name of a right in this office's register, or the name it would have under another `number`."""
    return RightId(f"{office}-{name_right(record.kind, number or record.number)}")


def convert_records(
    office: OfficeId,
    records: Mapping[RightId, ParsedRight],
    spellings: Mapping[RightId, RightId],
    resolve_party: Callable[[str], PartyId],
    laws: Mapping[OfficeId, OfficeLaw],
    peers: Collection[OfficeId],
) -> tuple[tuple[Holding, ...], tuple[Particulars, ...]]:
    """Convert an office's records into the rights and particulars that it enters. `peers` share its ledger."""
    fitted_records = dict(zip(records, _fit_to_ledger(office, records.values(), laws, peers), strict=True))
    rights = tuple(build_holding(record, name, resolve_party) for name, record in fitted_records.items())
    if not laws[office].has(clauses.PARTICULARS):
        return rights, ()

    particulars = (build_particulars(record, name, resolve_party, spellings) for name, record in fitted_records.items())
    return rights, tuple(filter(None, particulars))


def describe_omissions(
    office: OfficeId, records: Collection[ParsedRight], laws: Mapping[OfficeId, OfficeLaw], peers: Collection[OfficeId]
) -> list[str]:
    """Describe what the records state and `convert_records` cannot enter: one note for each cause.

    Parts at offices on other ledgers are left to the scenario's own warning.
    """
    outside_offices = laws.keys() - set(peers)
    examples_by_cause: dict[str, list[str]] = {}
    for record, fitted in zip(records, _fit_to_ledger(office, records, laws, peers), strict=True):
        for cause, value in _list_omissions(record, fitted, laws[office], outside_offices):
            examples_by_cause.setdefault(cause, []).append(f"{name_imported_right(office, record)} ({value})")
    return [f"not entered: {cause}: {format_short_list(examples)}" for cause, examples in examples_by_cause.items()]


def _list_omissions(
    record: ParsedRight, fitted: ParsedRight, law: OfficeLaw, outside_offices: Collection[str]
) -> Iterator[tuple[str, str]]:
    """Yield the cause and the value of everything that the ledger will lack."""
    if offices := [code for code in record.territory if code not in fitted.territory and code not in outside_offices]:
        yield "a part at an office that keeps no such register on this ledger", " ".join(offices)
    for licence in record.licences:
        if licence not in fitted.licences:
            value = f"{truncate(licence.licensee)}, {' '.join(licence.territory)}"
            yield "a licence, as far as the right does not reach its territory on this ledger", value
    for claim in record.priorities:
        if claim not in fitted.priorities:
            yield "a priority claim other than the earliest dated one up to the filing", truncate(claim.number)
    for mark in record.basic_marks:
        if mark not in fitted.basic_marks:
            yield "a basic mark other than a trade mark's first at another office", truncate(mark.number)

    if record.fee_due and record.fee_due != record.expires:
        yield "a fee date, because fees follow from the law", str(record.fee_due)
    if record.registered and PHASE[State(record.state)] is Phase.PENDING:
        yield "the date of registration of a pending application", str(record.registered)

    if record.published and record.state != State.PUBLISHED.value and not law.has(clauses.IMPORT_AS_STATED):
        yield f"under the law {law.profile.edition}, the date of publication", str(record.published)
    entered_days = {fitted.state_since, fitted.filed, fitted.published, fitted.registered, fitted.expires}
    if record.state_since not in entered_days:
        yield f"under the law {law.profile.edition}, the date of a status", str(record.state_since)
    has_licensed_classes = any(licence.classes for licence in fitted.licences)
    has_particulars = fitted.priorities or fitted.basic_marks or fitted.pledges or has_licensed_classes
    if has_particulars and not law.has(clauses.PARTICULARS):
        yield f"under the law {law.profile.edition}, the particulars", "priority, basic mark, pledges, licensed classes"


def _fit_to_ledger(
    office: OfficeId, records: Iterable[ParsedRight], laws: Mapping[OfficeId, OfficeLaw], peers: Collection[OfficeId]
) -> Iterator[ParsedRight]:
    """Yield each record with only the territory, licences and earlier filings that the ledger can take."""
    law = laws[office]
    regions = collect_regions(known_law.profile for known_law in laws.values())
    peers_by_kind = {kind.value: {peer for peer in peers if kind in laws[peer].kinds} for kind in Kind}
    keeps_state_dates = law.has(clauses.IMPORT_AS_STATED)
    for stated_record in records:
        record = stated_record if keeps_state_dates else replace(stated_record, state_since=None)
        if not record.filed and not law.has(clauses.UNDATED_TERM):
            record = replace(record, filed=record.registered)
        if not (record.territory or record.licences or record.priorities or record.basic_marks):
            yield record
            continue

        territory = tuple(OfficeId(code) for code in record.territory if code in peers_by_kind[record.kind])
        licences = []
        for licence in record.licences:
            covered_offices = find_covered_parts(licence.territory, (office, *territory), law, regions)
            if covered_offices and law.has(clauses.IMPORT_AS_STATED):
                licences.append(licence)
            elif covered_offices:
                codes = tuple(code for code in licence.territory if code in covered_offices)
                licences.append(replace(licence, territory=codes))

        filed_on = _to_ordinal(record.filed or record.registered or date.max)
        claims = [claim for claim in record.priorities if 0 < _to_ordinal(claim.filed) <= filed_on]
        claims.sort(key=lambda claim: _to_ordinal(claim.filed))
        marks = [mark for mark in record.basic_marks if mark.office != office and record.kind == Kind.TRADE_MARK.value]
        yield replace(
            record,
            territory=territory,
            licences=tuple(licences),
            priorities=tuple(claims[:1]),
            basic_marks=tuple(marks[:1]),
        )


def build_holding(record: ParsedRight, right: RightId, resolve_party: Callable[[str], PartyId]) -> Holding:
    """Build the right as its office enters it."""
    owners = tuple(dict.fromkeys(map(resolve_party, record.owners)))

    licences = []
    for licence in record.licences:
        licensee = resolve_party(licence.licensee)
        start = _to_ordinal(licence.start)
        # A file gives the last day of a licence, and the ledger stores the first day without it.
        end = _to_ordinal(licence.end and day_after(licence.end))
        licences.append(HeldLicence(licensee, licence.exclusive, start, end, tuple(map(OfficeId, licence.territory))))

    expires = record.expires
    if record.state == State.IN_GRACE.value and record.state_since and not expires:
        expires = day_before(record.state_since)

    return Holding(
        right,
        record.kind,
        record.number,
        record.state,
        owners,
        record.words,
        record.classes,
        _to_ordinal(record.filed),
        _to_ordinal(record.published),
        _to_ordinal(record.registered),
        _to_ordinal(expires),
        tuple(map(OfficeId, record.territory)),
        tuple(licences),
        _to_ordinal(record.state_since),
    )


def build_particulars(
    record: ParsedRight,
    right: RightId,
    resolve_party: Callable[[str], PartyId],
    spellings: Mapping[RightId, RightId],
) -> Particulars | None:
    """Collect a right's priority claim, basic mark, pledges and licensed classes. None if it has none of them."""
    if not (record.priorities or record.basic_marks or record.pledges or record.licences):
        return None

    priority = next(iter(record.priorities), None)
    priority_day = _to_ordinal(priority.filed) if priority else 0

    basic_mark = next(iter(record.basic_marks), None)
    office_of_origin = (basic_mark.office or UNKNOWN_OFFICE) if basic_mark else ""

    pledges = tuple(
        HeldPledge(resolve_party(pledge.pledgee), _to_ordinal(pledge.entered), pledge.classes)
        for pledge in record.pledges
    )
    licensed_classes = tuple(licence.classes for licence in record.licences)

    particulars = Particulars(
        right,
        _name_earlier_filing(priority, record, spellings),
        priority_day,
        _name_earlier_filing(basic_mark, record, spellings),
        office_of_origin,
        pledges,
        licensed_classes if any(licensed_classes) else (),
    )
    return None if particulars == Particulars(right) else particulars


def _name_earlier_filing(
    filing: EarlierFiling | None, record: ParsedRight, spellings: Mapping[RightId, RightId]
) -> RightId:
    """Name an earlier filing as a right of the record's kind, because a mark and a patent may share a number."""
    if filing is None:
        return RightId("")
    full_name = name_imported_right(filing.office or UNKNOWN_OFFICE, replace(record, number=filing.number))
    return spellings.get(full_name, full_name)


def _to_ordinal(day: date | None) -> int:
    return day.toordinal() if day else 0
