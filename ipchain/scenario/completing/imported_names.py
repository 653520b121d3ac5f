"""The names that imported rights and their parties have on the ledger.

A right is named after its office and number: `GB-UK00003171385`, `CH-70001-2022`, `AU-patent-2019100001`. A party keeps
the name that the file gives it, unless the scenario has a party of that name.
"""

from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from datetime import date

from ipchain.names import OfficeId, PartyId, RightId
from ipchain.register_files.cells import number_key
from ipchain.register_files.records import EarlierFiling, Licence, ParsedRight
from ipchain.rights.actions import HeldLicence, HeldPledge, Holding, Particulars
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.extracts import UNKNOWN_OFFICE
from ipchain.rights.legal_profile import Kind
from ipchain.scenario.data.offices import Party


def right_name(office: str, taken: ParsedRight, number: str = "") -> RightId:
    """The name of a right of this office's register, or what it would be under another `number`."""
    kind = "" if taken.kind == Kind.TRADE_MARK.value else f"{taken.kind}-"
    return RightId(f"{office}-{kind}{number_key(number or taken.number)}")


def party_names(parties: Iterable[Party]) -> Callable[[str], PartyId]:
    """A function from a name in a file to the party. Case, spacing and the remark `(invented)` do not count."""
    by_name = {_plain(party.name): party.id for party in parties}
    ids = {party.id for party in parties}

    def party(name: str) -> PartyId:
        # A stranger whose name is the id of a party must not become that party.
        return by_name.get(_plain(name)) or PartyId(f"{name} (imported)" if name in ids else name)

    return party if ids else PartyId


def holding_of(
    taken: ParsedRight, right: RightId, party: Callable[[str], PartyId], office: str, further: Collection[OfficeId]
) -> Holding:
    """The right as its office enters it. Of its territory and its licences, only what concerns `further` stays."""
    territory = tuple(OfficeId(code) for code in taken.territory if code in further)
    licences = (
        HeldLicence(party(one.licensee), one.exclusive, _day(one.start), _day(one.end), covered)
        for one, covered in _licences(taken, (office, *territory))
    )
    return Holding(
        right, taken.kind, taken.number, taken.state, tuple(dict.fromkeys(map(party, taken.owners))), taken.words,
        taken.classes, _day(taken.filed or taken.registered), _day(taken.published), _day(taken.registered),
        _day(taken.expires), territory, tuple(licences),
    )  # fmt: skip


def particulars_of(
    taken: ParsedRight,
    holding: Holding,
    party: Callable[[str], PartyId],
    office: str,
    spellings: Mapping[RightId, RightId],
) -> Particulars | None:
    """None if the right has none. Of several priorities, the earliest counts."""
    if not (taken.priorities or taken.basic_marks or taken.pledges or taken.licences):
        return None
    claims = (one for one in taken.priorities if 0 < _day(one.filed) <= holding.filed_on)
    priority = min(claims, key=lambda one: _day(one.filed), default=None)
    basic = next((one for one in taken.basic_marks if one.office != office and taken.kind == "trade-mark"), None)
    goods = tuple(one.classes for one, _ in _licences(taken, (office, *holding.territory)))

    def name(earlier: EarlierFiling | None) -> RightId:
        full = RightId(f"{earlier.office or UNKNOWN_OFFICE}-{number_key(earlier.number)}" if earlier else "")
        return spellings.get(full, full)

    found = Particulars(
        holding.right, name(priority), _day(priority.filed) if priority else 0, name(basic),
        (basic.office or UNKNOWN_OFFICE) if basic else "",
        tuple(HeldPledge(party(one.pledgee), _day(one.entered), one.classes) for one in taken.pledges),
        goods if any(goods) else (),
    )  # fmt: skip
    return None if found == Particulars(holding.right) else found


def _licences(taken: ParsedRight, offices: Collection[str]) -> Iterator[tuple[Licence, tuple[OfficeId, ...]]]:
    """The licences that concern these offices, each with those that it names."""
    for one in taken.licences:
        covered = tuple(OfficeId(code) for code in one.territory if code in offices)
        if covered or not one.territory:
            yield one, covered


def _day(day: date | None) -> int:
    return day.toordinal() if day else 0


def _plain(name: str) -> str:
    return normalise_mark(name.removesuffix("(invented)"))
