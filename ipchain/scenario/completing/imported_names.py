"""Convert the records of a register file into ledger entries, and name their rights and parties.

A right is named after its office and number: `GB-UK00003171385`, `CH-70001-2022`, `AU-patent-2019100001`. A party keeps
the name that the file gives it, unless the scenario has a party of that name.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.rights import clauses
from ipchain.rights.actions import HeldLicence, HeldPledge, Holding, Particulars
from ipchain.rights.calendar import day_after
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.extracts import UNKNOWN_OFFICE
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_profile import Kind
from ipchain.rights.register_files.cells import name_right, normalise_number_for_name
from ipchain.rights.register_files.records import EarlierFiling, Licence, ParsedRight
from ipchain.scenario.data.offices import Party


def name_imported_right(office: str, record: ParsedRight, number: str = "") -> RightId:
    """Return the full name of a right in this office's register, or the name it would have under another `number`."""
    return RightId(f"{office}-{name_right(record.kind, number or record.number)}")


def build_party_resolver(parties: Iterable[Party]) -> Callable[[str], PartyId]:
    """Build a function from a name in a file to a party id. It ignores case, spacing and the suffix `(invented)`."""
    ids_by_name = {_normalise_name(party.name): party.id for party in parties}
    ids = {party.id for party in parties}

    def resolve_party(name: str) -> PartyId:
        if party_id := ids_by_name.get(_normalise_name(name)):
            return party_id
        # A stranger whose name is the id of a party must not become that party.
        return PartyId(f"{name} (imported)" if name in ids else name)

    return resolve_party if ids else PartyId


def convert_records(
    office: OfficeId,
    records: Mapping[RightId, ParsedRight],
    spellings: Mapping[RightId, RightId],
    resolve_party: Callable[[str], PartyId],
    laws: Mapping[OfficeId, OfficeLaw],
    peers: Collection[OfficeId],
) -> tuple[tuple[Holding, ...], tuple[Particulars, ...]]:
    """Convert an office's records into the rights and particulars that it enters. `peers` share its ledger."""
    peers_by_kind = {kind.value: {peer for peer in peers if kind in laws[peer].kinds} for kind in Kind}
    rights = tuple(
        build_holding(record, name, resolve_party, office, peers_by_kind[record.kind])
        for name, record in records.items()
    )
    if not laws[office].has(clauses.PARTICULARS):
        return rights, ()

    particulars = (
        build_particulars(records[holding.right], holding, resolve_party, office, spellings) for holding in rights
    )
    return rights, tuple(filter(None, particulars))


def build_holding(
    record: ParsedRight,
    right: RightId,
    resolve_party: Callable[[str], PartyId],
    office: str,
    peers: Collection[OfficeId],
) -> Holding:
    """Build the right as its office enters it. Its territory and licences are restricted to `office` and `peers`."""
    territory = tuple(OfficeId(code) for code in record.territory if code in peers)
    owners = tuple(dict.fromkeys(map(resolve_party, record.owners)))

    licences = []
    for licence, covered_offices in _select_licences(record, (office, *territory)):
        licensee = resolve_party(licence.licensee)
        start = _to_ordinal(licence.start)
        # A file gives the last day of a licence, and the ledger stores the first day without it.
        end = _to_ordinal(licence.end and day_after(licence.end))
        licences.append(HeldLicence(licensee, licence.exclusive, start, end, covered_offices))

    return Holding(
        right,
        record.kind,
        record.number,
        record.state,
        owners,
        record.words,
        record.classes,
        _to_ordinal(record.filed or record.registered),
        _to_ordinal(record.published),
        _to_ordinal(record.registered),
        _to_ordinal(record.expires),
        territory,
        tuple(licences),
    )


def build_particulars(
    record: ParsedRight,
    holding: Holding,
    resolve_party: Callable[[str], PartyId],
    office: str,
    spellings: Mapping[RightId, RightId],
) -> Particulars | None:
    """Collect a right's priority claim, basic mark, pledges and licensed classes. None if it has none of them.

    Of several priority claims, the earliest counts.
    """
    if not (record.priorities or record.basic_marks or record.pledges or record.licences):
        return None

    valid_claims = (claim for claim in record.priorities if 0 < _to_ordinal(claim.filed) <= holding.filed_on)
    priority = min(valid_claims, key=lambda claim: _to_ordinal(claim.filed), default=None)
    priority_day = _to_ordinal(priority.filed) if priority else 0

    basic_mark = None
    if record.kind == "trade-mark":
        basic_mark = next((mark for mark in record.basic_marks if mark.office != office), None)
    office_of_origin = (basic_mark.office or UNKNOWN_OFFICE) if basic_mark else ""

    pledges = tuple(
        HeldPledge(resolve_party(pledge.pledgee), _to_ordinal(pledge.entered), pledge.classes)
        for pledge in record.pledges
    )
    licensed_classes = tuple(licence.classes for licence, _ in _select_licences(record, (office, *holding.territory)))

    particulars = Particulars(
        holding.right,
        _name_earlier_filing(priority, spellings),
        priority_day,
        _name_earlier_filing(basic_mark, spellings),
        office_of_origin,
        pledges,
        licensed_classes if any(licensed_classes) else (),
    )
    return None if particulars == Particulars(holding.right) else particulars


def _name_earlier_filing(filing: EarlierFiling | None, spellings: Mapping[RightId, RightId]) -> RightId:
    full_name = RightId(
        f"{filing.office or UNKNOWN_OFFICE}-{normalise_number_for_name(filing.number)}" if filing else ""
    )
    return spellings.get(full_name, full_name)


def _select_licences(record: ParsedRight, offices: Collection[str]) -> Iterator[tuple[Licence, tuple[OfficeId, ...]]]:
    """Yield the licences that cover any of these offices or name no territory, each with the offices that it covers."""
    for licence in record.licences:
        covered_offices = tuple(OfficeId(code) for code in licence.territory if code in offices)
        if covered_offices or not licence.territory:
            yield licence, covered_offices


def _to_ordinal(day: date | None) -> int:
    return day.toordinal() if day else 0


def _normalise_name(name: str) -> str:
    return normalise_mark(name.removesuffix("(invented)"))
