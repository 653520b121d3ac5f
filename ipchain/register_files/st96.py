"""Export registers as WIPO ST.96 V6.0: one XML file for each office and kind of right.

Marks become a `TrademarkTransaction`, designs a `DesignTransaction`, and patents and utility models
`PatentLegalStatusData` with ST.27 events. A right without a number is given its name as the number.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date
from itertools import chain
from typing import Final, NamedTuple

from ipchain.register_files.cells import normalise_number_for_name
from ipchain.register_files.xml_codes import UNKNOWN_START
from ipchain.rights.legal_effects.extracts import UNKNOWN_OFFICE, ReferencedFiling, RegisterExtract
from ipchain.rights.life_cycles.lifecycle import Phase
from ipchain.rights.office_law.calendar import to_last_day

NOT_CARRIED: Final[Mapping[str, str]] = {
    "shares": "unequal shares of co-owners",
    "seizure": "seizures",
    "insolvency": "insolvencies",
    "frozen": "orders that stop dealings",
    "unrecorded": "that this register lacks a sale: the ledger's owner is written",
    "title-elsewhere": "that the title is on another ledger: the owners that this one was shown last are written",
    "unknown-status": "that it is not known whether a right is in force: the ledger's last status is written",
    "challenge": "who challenges a right, and on what ground; a registered mark has one ground as its status",
    "unknown-ground": "that the ground of a challenge to a mark is not on record: invalidity is written",
    "partial-priority": "the classes of a partial priority",
    "transformation": "the rank of a transformed designation",
    "licensor": "which co-owner, earlier owner or licensee gave a licence",
    "design-state": "a state of a design for which the standard has no status: the nearest is written",
    "invented-office": f"the code of an invented office: {UNKNOWN_OFFICE} is written",
    "characters": "control characters in words and names",
    "kind": "geographical indications and plant varieties",
}
"""The facts about a right that ST.96 cannot express, each with its description for the user."""
NEVER_CARRIED: Final = "entries and their proofs, recorded uses, documents, and designations without an answer"

_NAMESPACES: Final = {"com": "Common", "tmk": "Trademark", "dgn": "Design", "pat": "Patent"}
_VERSION: Final = ' com:st96Version="V6_0"'
_NOT_XML: Final = re.compile("[\0-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
_INVENTED_OFFICE: Final = re.compile("Q[M-Y]|X[A-MO-TWYZ]|AA|ZZ")

_MARK_STATUS: Final = {
    "filed": "Application Filed", "published": "Application published", "opposed": "Opposition pending",
    "registered": "Registration published", "in-grace": "Registration published",
    "refused": "Application refused", "withdrawn": "Application withdrawn", "cancelled": "Registration cancelled",
    "surrendered": "Registration surrendered", "expired": "Expired", "challenged": "Invalidity proceeding pending",
    "discontinued": "Application ended", "ceased": "Registration ended",
}  # fmt: skip
"""The schema allows any status, but lists none for an expiry, or for an end or challenge of unknown cause."""
_CHALLENGED_MARK_STATUS: Final = {
    "invalidity": "Invalidity proceeding pending",
    "non-use": "Revocation proceeding pending",
    "opposition": "Opposition pending",
}
"""By the ground of the challenge. Of several challenges, the first in this table counts."""
_DESIGN_STATUS: Final = {
    "filed": "Filed", "registered": "Registered", "in-grace": "Registered", "rejected": "Rejected",
    "withdrawn": "Withdrawn", "invalidated": "Cancelled", "expired": "Expired",
}  # fmt: skip
_NEAREST_DESIGN_STATUS: Final = {
    "published": "Filed", "opposed": "Filed", "challenged": "Registered", "surrendered": "Cancelled",
    "discontinued": "Withdrawn", "ceased": "Cancelled",
}  # fmt: skip
_MARK_END_CATEGORY: Final = {
    "refused": "Total refusal", "withdrawn": "Renunciation", "surrendered": "Renunciation",
    "cancelled": "Total cancellation", "expired": "Non Renewal",
}  # fmt: skip
_DESIGN_END_CATEGORY: Final = {
    "rejected": "Total refusal", "withdrawn": "Renunciation", "surrendered": "Renunciation",
    "invalidated": "Total invalidation", "expired": "Non renewal",
}  # fmt: skip
_LICENCE_CATEGORY: Final[Mapping[bool | None, str]] = {True: "Exclusive", False: "NonExclusive"}
_LAST_EVENT: Final = {
    "examination": ("A", 1, 2, "D10"), "pre-grant-challenge": ("A", 2, 3, "E10"),
    "post-grant-challenge": ("A", 4, 5, "L10"), "discontinued": ("N", 2, 6, "B10"), "ceased": ("N", 4, 6, "H10"),
}  # fmt: skip
"""The ST.27 codes for states that follow from neither filing nor grant: state, previous stage, new stage, key event."""


class St96File(NamedTuple):
    """One exported file, with the number of rights in it."""

    name: str
    content: bytes
    right_count: int


class St96Export(NamedTuple):
    """The exported files. `loss_counts` counts the rights that lost a fact, by the keys of `NOT_CARRIED`."""

    files: tuple[St96File, ...]
    loss_counts: Counter[str]


def export_st96(
    extracts: Iterable[RegisterExtract], on: date, names: Mapping[str, str], *, is_assumed: bool = False
) -> St96Export:
    """Export the rights as of the day `on`. `names` has the name of each party whose name is not its id."""
    registers: dict[tuple[str, str], list[RegisterExtract]] = {}
    for extract in extracts:
        registers.setdefault((extract.office, extract.kind), []).append(extract)

    notice = "simulated under assumed law" if is_assumed else "simulated"
    files = []
    losses: Counter[str] = Counter()
    for (office, kind), rights in sorted(registers.items()):
        losses.update(code for extract in rights for code in find_export_losses(extract, names))
        if kind not in _WRITE_BY_KIND:
            continue
        numbered_rights = list(zip(rights, assign_export_numbers(rights), strict=True))
        header = f'<?xml version="1.0" encoding="UTF-8"?>\n<!-- {office} on {on}; {notice}, no legal effect -->\n'
        body = _WRITE_BY_KIND[kind](_Writer(on, names), numbered_rights)
        content = b"".join(piece.encode() for piece in chain((header,), body))
        files.append(St96File(f"{office}-{kind}.xml", content, len(rights)))
    return St96Export(tuple(files), losses)


def find_export_losses(extract: RegisterExtract, names: Mapping[str, str]) -> set[str]:
    """Return the keys of `NOT_CARRIED` that apply to this right."""
    owners = [owner for owner, _, _ in extract.owners]
    sole_owner = owners[0] if len(owners) == 1 else None
    licensees = (licence.licensee for licence, _ in extract.licences)
    texts = (extract.words, *extract.list_owner_names(names), *(names.get(party, party) for party in licensees))
    offices = (extract.office, *(earlier.office for earlier in (extract.priority, extract.basic_mark) if earlier))
    shares = {owner[1:] for owner in extract.owners}
    is_challenged_mark = (extract.kind, extract.state) == ("trade-mark", "challenged")

    is_lost_by_code = {
        "shares": len(shares) > 1,
        "unknown-status": bool(extract.unknown_reason),
        "licensor": any(licence.licensor != sole_owner for licence, _ in extract.licences),
        "design-state": extract.kind == "design" and extract.state in _NEAREST_DESIGN_STATUS,
        "unknown-ground": is_challenged_mark and not _find_challenged_status(extract),
        "invented-office": any(map(_INVENTED_OFFICE.fullmatch, offices)),
        "characters": any(map(_NOT_XML.search, texts)),
        "kind": extract.kind not in _WRITE_BY_KIND,
    }
    lost_interests = (interest.sort for interest in extract.interests if interest.sort != "pledge")
    return {*extract.remarks, *lost_interests, *(code for code, is_lost in is_lost_by_code.items() if is_lost)}


def assign_export_numbers(rights: Sequence[RegisterExtract]) -> Iterator[str]:
    """Yield a distinct number for each right in one file. A name that would collide with another number gets a suffix.

    A right whose number an earlier one has, as a division in an own register does, is given its name too.
    """
    unassigned_keys = {normalise_number_for_name(extract.number) for extract in rights if extract.number}
    used_keys = set(unassigned_keys)
    for extract in rights:
        key = normalise_number_for_name(extract.number)
        if extract.number and key in unassigned_keys:
            unassigned_keys.remove(key)
            yield extract.number
            continue

        number: str = extract.right
        suffix = 1
        while normalise_number_for_name(number) in used_keys:
            suffix += 1
            number = f"{extract.right}.{suffix}"
        used_keys.add(normalise_number_for_name(number))
        yield number


def _leaf(tag: str, value: object) -> str:
    """Format an element with escaped text. None or an empty string gives no element."""
    if value is None or value == "":
        return ""
    text = str(value).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    if not text.isprintable():
        text = _NOT_XML.sub(" ", text).replace("\r", "&#13;")
    return f"<{tag}>{text}</{tag}>"


def _format_name(tag: str, name: str) -> str:
    return _nest(f"{tag}/com:Contact/com:Name", _leaf("com:EntityName", name))


def _nest(path: str, *contents: str, attributes: str = "") -> str:
    """Wrap the contents in the elements of a path, with the attributes on the innermost. No contents give nothing."""
    text = "".join(contents)
    if not text:
        return ""
    for tag in reversed(path.split("/")):
        text = f"<{tag}{attributes}>{text}</{tag}>"
        attributes = ""
    return text


def _format_office(tag: str, code: str) -> str:
    return _leaf(tag, UNKNOWN_OFFICE if _INVENTED_OFFICE.fullmatch(code) else code)


def _format_number(number: str, tag: str = "com:ApplicationNumber") -> str:
    return _nest(tag, _leaf("com:ApplicationNumberText", number))


def _open_root(tag: str, attributes: str = "") -> str:
    namespaces = "".join(
        f' xmlns:{prefix}="http://www.wipo.int/standards/XMLSchema/ST96/{_NAMESPACES[prefix]}"'
        for prefix in ("com", tag[:3])
    )
    return f"<{tag}{namespaces}{attributes}{_VERSION}>\n"


def _format_body(prefix: str, category: str, bag: str, items: Iterable[str], identifier: int = 1) -> Iterator[str]:
    """Yield one body of a transaction, with a line for each item. `prefix` is that of the XML namespace."""
    body = f"{prefix}:{_NAMESPACES[prefix]}TransactionBody"
    bag_attributes = _VERSION if bag == "dgn:DesignApplicationBag" else ""
    yield (
        f"<{body}{_VERSION}><{prefix}:TransactionContentBag{_VERSION}>{_leaf('com:TransactionIdentifier', identifier)}"
        f"{_leaf('com:TransactionCategory', category)}{_leaf('com:TransactionSubCode', 'Normal')}"
        f"<{prefix}:TransactionData{_VERSION}><{bag}{bag_attributes}>\n"
    )
    yield from (f"{item}\n" for item in items)
    yield f"</{bag}></{prefix}:TransactionData></{prefix}:TransactionContentBag></{body}>\n"


_NumberedRights = Sequence[tuple[RegisterExtract, str]]


class _Writer:
    """Formats the rights of one file, with the elements in the order that the schema requires."""

    def __init__(self, export_day: date, names: Mapping[str, str]) -> None:
        self._export_day = export_day
        self._names = names

    def write_marks(self, rights: _NumberedRights) -> Iterator[str]:
        yield _open_root("tmk:TrademarkTransaction")
        marks = (self._format_mark(extract, number) for extract, number in rights)
        yield from _format_body("tmk", "Trademark list", "tmk:TrademarkBag", marks)
        yield "</tmk:TrademarkTransaction>\n"

    def write_designs(self, rights: _NumberedRights) -> Iterator[str]:
        yield _open_root("dgn:DesignTransaction")
        designs = (self._format_design(extract, number) for extract, number in rights)
        yield from _format_body("dgn", "Design list", "dgn:DesignApplicationBag", designs)
        recordals = [
            element for extract, number in rights for element in self._format_recordals("dgn", extract, number)
        ]
        if recordals:
            yield from _format_body("dgn", "Record licence", "dgn:DesignRecordBag", recordals, 2)
        ends = [_format_design_end(extract, number) for extract, number in rights if extract.ended_on]
        if ends:
            yield from _format_body("dgn", "Design information", "dgn:DesignRecordBag", ends, 3)
        yield "</dgn:DesignTransaction>\n"

    def write_patents(self, rights: _NumberedRights) -> Iterator[str]:
        yield _open_root("pat:PatentLegalStatusData", f' com:creationDate="{self._export_day}"')
        yield from (f"{self._format_patent(extract, number)}\n" for extract, number in rights)
        yield "</pat:PatentLegalStatusData>\n"

    def _format_mark(self, extract: RegisterExtract, number: str) -> str:
        words = (_leaf(f"tmk:Mark{variant}VerbalElementText", extract.words) for variant in ("", "Significant"))
        classes = (
            _nest("tmk:GoodsServicesClassification", _NICE, _leaf("tmk:ClassNumber", nice_class))
            for nice_class in extract.classes
        )
        goods = _nest(
            "tmk:GoodsServicesBag/tmk:GoodsServices",
            _nest("tmk:GoodsServicesClassificationBag", *classes),
            _nest("tmk:ClassDescriptionBag", *map(_format_class_description, extract.classes)),
        )
        status, status_date = _find_challenged_status(extract) or (_MARK_STATUS[extract.state], extract.state_since)
        terminated_on = extract.state_since if extract.phase is Phase.ENDED else None
        basic_mark = _format_basic_mark(extract.basic_mark) if extract.basic_mark else ""
        return _nest(
            "tmk:Trademark",
            _format_office("com:RegistrationOfficeCode", extract.office),
            _format_number(number),
            _leaf("com:ApplicationDate", extract.filed_on),
            _leaf("com:RegistrationDate", extract.registered_on),
            _format_file_reference(extract, number),
            _leaf("com:ExpiryDate", extract.expiry_date),
            _leaf("tmk:TerminationDate", terminated_on),
            _leaf("tmk:MarkCurrentStatusCode", status),
            _leaf("tmk:MarkCurrentStatusDate", status_date),
            basic_mark,
            _nest("tmk:MarkRepresentation/tmk:MarkReproduction/tmk:WordMarkSpecification", *words),
            goods,
            _format_priority("tmk", extract),
            _format_publication("tmk", extract),
            self._format_owners("tmk:Applicant", extract),
            _nest("tmk:MarkRecordBag", *self._format_recordals("tmk", extract, number), _format_mark_end(extract)),
        )

    def _format_design(self, extract: RegisterExtract, number: str) -> str:
        owners = self._format_owners("dgn:Applicant", extract)
        status = _DESIGN_STATUS.get(extract.state) or _NEAREST_DESIGN_STATUS[extract.state]
        office = _format_office("com:IPOfficeCode", extract.office)
        design = _nest(
            "dgn:DesignBag/dgn:Design",
            _leaf("dgn:DesignIdentifier", number),
            _leaf("com:RegistrationDate", extract.registered_on),
            _leaf("dgn:DesignTitleText", extract.words),
            _leaf("com:ExpiryDate", extract.expiry_date),
            _leaf("dgn:DesignCurrentStatusCategory", status),
            _leaf("dgn:DesignCurrentStatusDate", extract.state_since),
            # The schema demands a class, and the ledger has none for designs.
            _nest("com:DesignClassificationBag/com:NationalDesignClassificationBag", office, _NO_CLASS),
            _format_priority("dgn", extract),
            _format_publication("dgn", extract),
            owners,
        )
        return _nest(
            "dgn:DesignApplication",
            _format_office("com:RegistrationOfficeCode", extract.office),
            _format_number(number),
            _format_file_reference(extract, number),
            design,
            owners,
            _leaf("com:ApplicationDate", extract.filed_on),
            attributes=_VERSION,
        )

    def _format_patent(self, extract: RegisterExtract, number: str) -> str:
        return _nest(
            "pat:PatentLegalStatus",
            _nest(
                "pat:ApplicationIdentification",
                _format_office("com:IPOfficeCode", extract.office),
                _format_number(number),
                _format_file_reference(extract, number),
                _leaf("pat:FilingDate", extract.filed_on),
            ),
            _format_patent_publication(extract, number),
            _leaf("com:IPRightKindCategory", "Patent for invention" if extract.kind == "patent" else "Utility model"),
            _nest("pat:StatusEventDataBag", *self._format_patent_events(extract)),
        )

    def _format_patent_events(self, extract: RegisterExtract) -> list[str]:
        """Format the ST.27 events: filing, grant, the event behind the present state, and what is on record today."""
        priority_claim = ""
        if extract.priority:
            priority_claim = _nest(
                "pat:PriorityApplicationIdentification",
                _format_office("com:IPOfficeCode", extract.priority.office),
                _format_number(extract.priority.number or "unknown"),
                _leaf("pat:FilingDate", extract.priority.filed_on),
                attributes=' com:sequenceNumber="1"',
            )
        filing = _nest("pat:ApplicationFilingEventData", priority_claim, _leaf("pat:InventionTitle", extract.words))

        codes: tuple[str, int, int, str] = ("A", 0, 1, "A10")
        # An event needs a date, so the title of an undated filing stands in an event on the day of export.
        events = [
            _format_event(
                codes if extract.filed_on else ("A", 0, 1, "A00"), extract.filed_on or self._export_day, filing
            )
        ]
        if extract.phase is Phase.PROTECTED or extract.state == "ceased":
            codes = ("A", 2, 4, "F10")
        if extract.registered_on:
            events.append(_format_event(("A", 2, 4, "F10"), extract.registered_on))
        if extract.state in _LAST_EVENT:
            codes = _LAST_EVENT[extract.state]
            if extract.state_since:
                events.append(_format_event(codes, extract.state_since))

        # No event states the present owner, so owners, licences and term each become an event on the day of export.
        state_code, previous_stage, stage, _ = codes
        # An undated end has no event of its own, so these must show whether it followed a grant.
        if extract.state_since or extract.phase is not Phase.ENDED:
            previous_stage = stage
        renewal_due = _leaf("pat:RenewalDueDate", extract.expiry_date)
        renewal_blocked = _leaf("pat:RenewalBlockedIndicator", _format_boolean(extract.is_last_term))
        # Offices give the next annual fee as the date of renewal, so only the last one states the expiry.
        has_last_renewal = extract.is_last_term and extract.phase is Phase.PROTECTED
        expiry = "" if has_last_renewal else _leaf("com:ExpiryDate", extract.expiry_date)
        # As the `EffectiveDate` of its own event, a retroactive end would sort before the grant that it undoes.
        end = _leaf("com:NotInForceDate", extract.ended_on)
        if extract.state == "discontinued":
            end_event = ("B00", _nest("pat:ApplicationDiscontinuationEventData", end))
        else:
            end_event = ("H00", _nest("pat:IPRightCessationEventData", end, expiry))
        for key_event, event_data in (
            ("R00", _nest("pat:PartyChangeEventData/pat:NewPartyBag", self._format_owners("pat:Owner", extract))),
            ("S00", _nest("pat:LicensingInformationEventData/pat:LicenceBag", *self._format_licences("pat", extract))),
            ("U00", _nest("pat:PaymentEventData", renewal_due, renewal_blocked) if extract.last_day else ""),
            end_event,
        ):
            if event_data:
                events.append(
                    _format_event((state_code, previous_stage, stage, key_event), self._export_day, event_data)
                )
        return events

    def _format_owners(self, tag: str, extract: RegisterExtract) -> str:
        return _nest(f"{tag}Bag", *(_format_name(tag, name) for name in extract.list_owner_names(self._names)))

    def _format_party(self, tag: str, party: str) -> str:
        return _format_name(tag, self._names.get(party, party))

    def _format_recordals(self, prefix: str, extract: RegisterExtract, number: str) -> Iterator[str]:
        """Yield a recordal for each licence and pledge of a mark or design."""
        days = [licence.entered_on or licence.known_start for licence, _ in extract.licences]
        days += (interest.entered_on for interest in extract.interests if interest.sort == "pledge")
        if not days:
            return

        record_tag = "MarkRecord" if prefix == "tmk" else "DesignRecord"
        design_id = _nest("dgn:DesignIdentifierBag", _leaf("dgn:DesignIdentifier", number)) if prefix == "dgn" else ""
        for day, licence_element in zip(days, self._format_licences(prefix, extract), strict=True):
            yield _nest(
                f"{prefix}:{record_tag}/{prefix}:RecordLicence",
                _leaf("com:RecordEffectiveDate", day or self._export_day),  # the schema demands a day
                _leaf("com:RecordLicenceCategory", "Licence"),
                design_id,
                _nest(f"{prefix}:LicenceBag", licence_element),
            )

    def _format_licences(self, prefix: str, extract: RegisterExtract) -> Iterator[str]:
        """Yield the licences and then the pledges, which ST.96 treats as a category of licence."""
        for licence, ended_on in extract.licences:
            is_sublicence = licence.parent_number and prefix != "pat"
            yield _nest(
                f"{prefix}:Licence",
                _leaf("com:LicenceIdentifier", licence.number),
                _leaf("com:LicenceCategory", _LICENCE_CATEGORY.get(licence.exclusive)),
                _leaf("com:SublicenceIndicator", "true" if is_sublicence else None),
                _leaf("com:RelatedLicenceIdentifier", licence.parent_number or None),
                _format_limitation(prefix, licence.goods),
                _leaf("com:TerritoryLimitationText", " ".join(licence.named_territory)),
                _format_start(licence.known_start),
                _leaf("com:PeriodLimitationEndDate", to_last_day(ended_on) or licence.last_day),
                _leaf("com:LicenceStatusCategory", "Expired" if ended_on else "Valid"),
                _nest(f"{prefix}:LicenseeBag", self._format_party(f"{prefix}:Licensee", licence.licensee)),
            )
        pledges = (interest for interest in extract.interests if interest.sort == "pledge")
        for position, pledge in enumerate(pledges, 1):
            yield _nest(
                f"{prefix}:Licence",
                _leaf("com:LicenceIdentifier", f"pledge-{position}"),
                _leaf("com:LicenceCategory", "Security interest"),
                _format_limitation(prefix, pledge.goods),
                _format_start(pledge.entered_on),
                _nest(f"{prefix}:LicenseeBag", self._format_party(f"{prefix}:Licensee", pledge.holder)),
            )


_NICE: Final = _leaf("tmk:ClassificationKindCode", "Nice")
_GAZETTE: Final = _leaf("com:PublicationIdentifier", "ledger")
_END_IDENTIFIER: Final = _leaf("com:RecordIdentifier", "end")
_NO_CLASS: Final = _leaf("com:NationalDesignClassification", "unknown")
_WRITE_BY_KIND: Final[Mapping[str, Callable[[_Writer, _NumberedRights], Iterator[str]]]] = {
    "trade-mark": _Writer.write_marks,
    "design": _Writer.write_designs,
    "patent": _Writer.write_patents,
    "utility-model": _Writer.write_patents,
}


def _format_boolean(value: object) -> str:
    return "true" if value else "false"


def _format_start(day: date | None) -> str:
    return _leaf("com:PeriodLimitationStartDate", day) or _leaf("com:PeriodLimitationText", UNKNOWN_START)


def _format_file_reference(extract: RegisterExtract, number: str) -> str:
    return _leaf("com:ApplicantFileReference", extract.right if number == extract.number else number)


def _format_mark_end(extract: RegisterExtract) -> str:
    """Format the record with the day on which a mark lost its effect, which may be before its status date."""
    if extract.ended_on is None:
        return ""
    return _nest(
        "tmk:MarkRecord/tmk:BasicRecord",
        _END_IDENTIFIER,
        _leaf("com:RecordEffectiveDate", extract.ended_on),
        _leaf("tmk:BasicRecordCategory", _MARK_END_CATEGORY.get(extract.state)),
    )


def _format_design_end(extract: RegisterExtract, number: str) -> str:
    return _nest(
        "dgn:DesignRecord/dgn:DesignBasicRecord",
        _END_IDENTIFIER,
        _leaf("com:RecordEffectiveDate", extract.ended_on),
        _leaf("dgn:DesignBasicRecordCategory", _DESIGN_END_CATEGORY.get(extract.state)),
        _nest("dgn:DesignIdentifierBag", _leaf("dgn:DesignIdentifier", number)),
    )


def _format_publication(prefix: str, extract: RegisterExtract) -> str:
    publication_date = _leaf("com:PublicationDate", extract.published_on)
    if not publication_date:
        return ""
    return _nest(f"{prefix}:PublicationBag/{prefix}:Publication", _GAZETTE, publication_date)


def _format_patent_publication(extract: RegisterExtract, number: str) -> str:
    """Format the date of publication. The schema demands a number, and the ledger has only the application's."""
    if not extract.published_on:
        return ""
    return _nest(
        "pat:PatentPublicationIdentification",
        _format_office("com:IPOfficeCode", extract.office),
        _leaf("pat:PublicationNumber", number),
        _leaf("com:PublicationDate", extract.published_on),
    )


def _find_challenged_status(extract: RegisterExtract) -> tuple[str, date] | None:
    """Return the status of a registered mark with a pending challenge, and the day it began. None if there is none."""
    for ground, status in _CHALLENGED_MARK_STATUS.items():
        days = [day for challenge_ground, day in extract.challenges if challenge_ground == ground]
        if days and extract.phase is Phase.PROTECTED:
            return status, min(days)
    return None


def _format_class_description(nice_class: int) -> str:
    """Format a class with an empty description: the schema requires one, but the ledger has no goods and services."""
    return _nest("tmk:ClassDescription", _leaf("tmk:ClassNumber", nice_class), "<tmk:GoodsServicesDescriptionText/>")


def _format_limitation(prefix: str, classes: Sequence[int]) -> str:
    """Format the limitation of a licence to some classes, which only marks have."""
    if prefix == "dgn":
        return _leaf("dgn:LimitationIndicator", "false")
    if prefix != "tmk":
        return ""

    indicator = _leaf("tmk:GoodsServicesLimitationIndicator", _format_boolean(classes))
    descriptions = _nest("tmk:LimitationClassDescriptionBag", *map(_format_class_description, classes))
    if not descriptions:
        return indicator
    category = _leaf("tmk:GoodsServicesLimitationCategory", "List limited to")
    return indicator + _nest("tmk:GoodsServicesLimitation", category, descriptions)


def _format_priority(prefix: str, extract: RegisterExtract) -> str:
    if extract.priority is None:
        return ""
    is_partial = prefix == "tmk" and "partial-priority" in extract.remarks
    return _nest(
        f"{prefix}:PriorityBag/{prefix}:Priority",
        _format_office("com:PriorityCountryCode", extract.priority.office),
        _format_number(extract.priority.number),
        _leaf("com:PriorityApplicationFilingDate", extract.priority.filed_on),
        _leaf("tmk:PriorityPartialIndicator", "true") if is_partial else "",
    )


def _format_basic_mark(basic: ReferencedFiling) -> str:
    return _nest(
        "tmk:BasicRegistrationApplicationBag/tmk:BasicRegistrationApplication",
        _format_office("com:RegistrationOfficeCode", basic.office),
        _nest(
            "tmk:BasicApplicationBag/tmk:BasicApplication",
            _format_number(basic.number, "tmk:BasicApplicationNumber"),
            _leaf("tmk:BasicApplicationDate", basic.filed_on),
        ),
    )


def _format_event(codes: tuple[str, int, int, str], day: date, event_data: str = "") -> str:
    tags = ("com:StateCode", "com:PreviousStageCode", "com:CurrentStageCode", "pat:KeyEventCode")
    detail = _leaf("pat:DetailedEventCode", f"{codes[3][0]}00")
    code = _nest("pat:StatusEventCode", *map(_leaf, tags, codes, strict=False), detail)
    return _nest("pat:StatusEventData", code, _leaf("com:EventDate", day), event_data)
