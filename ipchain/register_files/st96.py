"""Write registers as WIPO ST.96 V6.0: one file for each office and kind of right.

Marks are a `TrademarkTransaction`, designs a `DesignTransaction`, and patents and utility models are
`PatentLegalStatusData`, with events of ST.27. A right without a number has its name in that place.
"""

import re
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date
from typing import Final, NamedTuple

from ipchain.register_files.cells import number_key
from ipchain.rights.extracts import UNKNOWN_OFFICE, Earlier, Extract
from ipchain.rights.lifecycle import Phase

NOT_CARRIED: Final[Mapping[str, str]] = {
    "shares": "unequal shares of co-owners",
    "seizure": "seizures",
    "insolvency": "insolvencies",
    "frozen": "orders that stop dealings",
    "unrecorded": "that this register lacks a sale: the ledger's owner is written",
    "title-elsewhere": "that the title is on another ledger: the owners that this one was shown last are written",
    "challenge": "who challenges a right, and on what ground; a registered mark has one ground as its status",
    "unknown-ground": "that the ground of a challenge to a mark is not on record: invalidity is written",
    "partial-priority": "the classes of a partial priority",
    "transformation": "the rank of a transformed designation",
    "licensor": "which co-owner, earlier owner or licensee gave a licence",
    "design-state": "that a design is published, opposed, challenged or surrendered: the nearest status is written",
    "invented-office": f"the code of an invented office: {UNKNOWN_OFFICE} is written",
    "characters": "control characters in words and names",
    "kind": "geographical indications and plant varieties",
}
"""What a right may have that ST.96 has no place for."""
NEVER_CARRIED: Final = "entries and their proofs, recorded uses, documents, and designations without an answer"

_NAMESPACES: Final = {"com": "Common", "tmk": "Trademark", "dgn": "Design", "pat": "Patent"}
_VERSION: Final = ' com:st96Version="V6_0"'
_NOT_XML: Final = re.compile("[\0-\x08\x0b\x0c\x0e-\x1f\ud800-\udfff\ufffe\uffff]")
_INVENTED: Final = re.compile("Q[M-Y]|X[A-MO-TWYZ]|AA|ZZ")

_MARK_STATUS: Final = {
    "filed": "Application Filed", "published": "Application published", "opposed": "Opposition pending",
    "registered": "Registration published", "in-grace": "Registration published",
    "refused": "Application refused", "withdrawn": "Application withdrawn", "cancelled": "Registration cancelled",
    "surrendered": "Registration surrendered", "expired": "Expired", "challenged": "Invalidity proceeding pending",
}  # fmt: skip
"""The schema lists no word for an expired mark, but allows any. It has none for a challenge on an unknown ground."""
_CHALLENGED_MARK_STATUS: Final = {
    "invalidity": "Invalidity proceeding pending",
    "non-use": "Revocation proceeding pending",
    "opposition": "Opposition pending",
}
"""By ground. Of several challenges, the first in this table counts."""
_DESIGN_STATUS: Final = {
    "filed": "Filed", "registered": "Registered", "in-grace": "Registered", "rejected": "Rejected",
    "withdrawn": "Withdrawn", "invalidated": "Cancelled", "expired": "Expired",
}  # fmt: skip
_NEAREST_DESIGN_STATUS: Final = {
    "published": "Filed", "opposed": "Filed", "challenged": "Registered", "surrendered": "Cancelled",
}  # fmt: skip
_LAST_EVENT: Final = {
    "examination": ("A", 1, 2, "D10"), "pre-grant-challenge": ("A", 2, 3, "E10"),
    "post-grant-challenge": ("A", 4, 5, "L10"), "discontinued": ("N", 2, 6, "B10"), "ceased": ("N", 4, 6, "H10"),
}  # fmt: skip
"""For the states that neither filing nor grant leads to: state, stage before, stage after, and key event of ST.27."""


class St96File(NamedTuple):
    """A file with its name, and the number of rights in it."""

    name: str
    content: bytes
    rights: int


class St96Export(NamedTuple):
    """`not_carried` counts the rights by the keys of `NOT_CARRIED`."""

    files: tuple[St96File, ...]
    not_carried: Counter[str]


def as_st96(extracts: Iterable[Extract], on: date, names: Mapping[str, str]) -> St96Export:
    """The files of these registers as of a day. `names` has the parties whose name is not their id."""
    registers: dict[tuple[str, str], list[Extract]] = {}
    for one in extracts:
        registers.setdefault((one.office, one.kind), []).append(one)
    files, left_out = [], Counter[str]()
    for (office, kind), rights in sorted(registers.items()):
        left_out.update(code for one in rights for code in not_carried(one, names))
        if kind in _DOCUMENTS:
            pieces = _DOCUMENTS[kind](_Writer(on, names), list(zip(rights, numbers_of(rights), strict=True)))
            head = f'<?xml version="1.0" encoding="UTF-8"?>\n<!-- {office} on {on}; simulated, no legal effect -->\n'
            content = b"".join(piece.encode() for group in ((head,), pieces) for piece in group)
            files.append(St96File(f"{office}-{kind}.xml", content, len(rights)))
    return St96Export(tuple(files), left_out)


def not_carried(one: Extract, names: Mapping[str, str]) -> set[str]:
    """The keys of `NOT_CARRIED` that apply to this right."""
    sole_owner = one.owners[0][0] if len(one.owners) == 1 else None
    parties = (*(owner[0] for owner in one.owners), *(licence.licensee for licence, _ in one.licences))
    offices = (one.office, *(earlier.office for earlier in (one.priority, one.basic_mark) if earlier))
    applies = {
        "shares": len({owner[1:] for owner in one.owners}) > 1,
        "licensor": any(licence.licensor != sole_owner for licence, _ in one.licences),
        "design-state": one.kind == "design" and one.state in _NEAREST_DESIGN_STATUS,
        "unknown-ground": (one.kind, one.state) == ("trade-mark", "challenged") and not _challenged_status(one),
        "invented-office": any(map(_INVENTED.fullmatch, offices)),
        "characters": any(map(_NOT_XML.search, (one.words, *(names.get(party, party) for party in parties)))),
        "kind": one.kind not in _DOCUMENTS,
    }
    sorts = (interest.sort for interest in one.interests if interest.sort != "pledge")
    return {*one.remarks, *sorts, *(code for code, is_so in applies.items() if is_so)}


def numbers_of(rights: Sequence[Extract]) -> Iterator[str]:
    """The number of each right of one file. A name that reads like another's number gets a further digit."""
    taken = {number_key(one.number) for one in rights if one.number}
    for one in rights:
        number, further = one.number or one.right, 1
        while not one.number and number_key(number) in taken:
            further += 1
            number = f"{one.right}.{further}"
        taken.add(number_key(number))
        yield number


def _leaf(tag: str, value: object) -> str:
    """An element with a text; nothing for None or an empty text."""
    if value is None or value == "":
        return ""
    text = str(value).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
    return f"<{tag}>{text if text.isprintable() else _NOT_XML.sub(' ', text).replace(chr(13), '&#13;')}</{tag}>"


def _in(path: str, *contents: str, attributes: str = "") -> str:
    """The contents in the elements of a path, the innermost with the attributes; nothing without contents."""
    text = "".join(contents)
    for tag in reversed(path.split("/")) if text else ():
        text, attributes = f"<{tag}{attributes}>{text}</{tag}>", ""
    return text


def _office(tag: str, code: str) -> str:
    return _leaf(tag, UNKNOWN_OFFICE if _INVENTED.fullmatch(code) else code)


def _number(number: str, tag: str = "com:ApplicationNumber") -> str:
    return _in(tag, _leaf("com:ApplicationNumberText", number))


def _root(tag: str, attributes: str = "") -> str:
    spaces = (
        f' xmlns:{key}="http://www.wipo.int/standards/XMLSchema/ST96/{_NAMESPACES[key]}"' for key in ("com", tag[:3])
    )
    return f"<{tag}{''.join(spaces)}{attributes}{_VERSION}>\n"


def _body(space: str, category: str, bag: str, items: Iterable[str], identifier: int = 1) -> Iterator[str]:
    """One body of a transaction, with a line for each item."""
    body = f"{space}:{_NAMESPACES[space]}TransactionBody"
    yield (
        f"<{body}{_VERSION}><{space}:TransactionContentBag{_VERSION}>{_leaf('com:TransactionIdentifier', identifier)}"
        f"{_leaf('com:TransactionCategory', category)}{_leaf('com:TransactionSubCode', 'Normal')}"
        f"<{space}:TransactionData{_VERSION}><{bag}{_VERSION * (bag == 'dgn:DesignApplicationBag')}>\n"
    )
    yield from (f"{item}\n" for item in items)
    yield f"</{bag}></{space}:TransactionData></{space}:TransactionContentBag></{body}>\n"


_Numbered = Sequence[tuple[Extract, str]]


class _Writer:
    """Writes elements in the order of the schema."""

    def __init__(self, on: date, names: Mapping[str, str]) -> None:
        self._on, self._names = on, names

    def marks(self, rights: _Numbered) -> Iterator[str]:
        yield _root("tmk:TrademarkTransaction")
        yield from _body("tmk", "Trademark list", "tmk:TrademarkBag", (self._mark(*one) for one in rights))
        yield "</tmk:TrademarkTransaction>\n"

    def designs(self, rights: _Numbered) -> Iterator[str]:
        yield _root("dgn:DesignTransaction")
        yield from _body("dgn", "Design list", "dgn:DesignApplicationBag", (self._design(*one) for one in rights))
        records = [record for one, number in rights for record in self._records("dgn", one, number)]
        if records:
            yield from _body("dgn", "Record licence", "dgn:DesignRecordBag", records, 2)
        yield "</dgn:DesignTransaction>\n"

    def patents(self, rights: _Numbered) -> Iterator[str]:
        yield _root("pat:PatentLegalStatusData", f' com:creationDate="{self._on}"')
        yield from (f"{self._patent(*one)}\n" for one in rights)
        yield "</pat:PatentLegalStatusData>\n"

    def _mark(self, one: Extract, number: str) -> str:
        words = (_leaf(f"tmk:Mark{sort}VerbalElementText", one.words) for sort in ("", "Significant"))
        classes = (
            _in("tmk:GoodsServicesClassification", _NICE, _leaf("tmk:ClassNumber", nice)) for nice in one.classes
        )
        published = _leaf("com:PublicationDate", one.published_on)
        status, since = _challenged_status(one) or (_MARK_STATUS[one.state], one.since)
        return _in(
            "tmk:Trademark",
            _office("com:RegistrationOfficeCode", one.office),
            _number(number),
            _leaf("com:ApplicationDate", one.filed_on),
            _leaf("com:RegistrationDate", one.registered_on),
            _leaf("com:ApplicantFileReference", one.right if one.number else number),
            _leaf("com:ExpiryDate", one.last_day),
            _leaf("tmk:TerminationDate", one.since if one.phase is Phase.ENDED else None),
            _leaf("tmk:MarkCurrentStatusCode", status),
            _leaf("tmk:MarkCurrentStatusDate", since),
            _basic_mark(one.basic_mark) if one.basic_mark else "",
            _in("tmk:MarkRepresentation/tmk:MarkReproduction/tmk:WordMarkSpecification", *words),
            _in(
                "tmk:GoodsServicesBag/tmk:GoodsServices",
                _in("tmk:GoodsServicesClassificationBag", *classes),
                _in("tmk:ClassDescriptionBag", *map(_class_description, one.classes)),
            ),
            _priority("tmk", one),
            published and _in("tmk:PublicationBag/tmk:Publication", _GAZETTE, published),
            self._owners("tmk:Applicant", one),
            _in("tmk:MarkRecordBag", *self._records("tmk", one, number)),
        )

    def _design(self, one: Extract, number: str) -> str:
        owners, published = self._owners("dgn:Applicant", one), _leaf("com:PublicationDate", one.published_on)
        office = _office("com:IPOfficeCode", one.office)
        design = _in(
            "dgn:DesignBag/dgn:Design",
            _leaf("dgn:DesignIdentifier", number),
            _leaf("com:RegistrationDate", one.registered_on),
            _leaf("dgn:DesignTitleText", one.words),
            _leaf("com:ExpiryDate", one.last_day),
            _leaf(
                "dgn:DesignCurrentStatusCategory", _DESIGN_STATUS.get(one.state) or _NEAREST_DESIGN_STATUS[one.state]
            ),
            _leaf("dgn:DesignCurrentStatusDate", one.since),
            # The schema demands a class, and the ledger has none for designs.
            _in("com:DesignClassificationBag/com:NationalDesignClassificationBag", office, _NO_CLASS),
            _priority("dgn", one),
            published and _in("dgn:PublicationBag/dgn:Publication", _GAZETTE, published),
            owners,
        )
        return _in(
            "dgn:DesignApplication",
            _office("com:RegistrationOfficeCode", one.office),
            _number(number),
            _leaf("com:ApplicantFileReference", one.right if one.number else number),
            design,
            owners,
            _leaf("com:ApplicationDate", one.filed_on),
            attributes=_VERSION,
        )

    def _patent(self, one: Extract, number: str) -> str:
        claim = one.priority and _in(
            "pat:PriorityApplicationIdentification",
            _office("com:IPOfficeCode", one.priority.office),
            _number(one.priority.number or "unknown"),
            _leaf("pat:FilingDate", one.priority.filed_on),
            attributes=' com:sequenceNumber="1"',
        )
        filing = _in("pat:ApplicationFilingEventData", claim or "", _leaf("pat:InventionTitle", one.words))
        codes: tuple[str, int, int, str] = ("A", 0, 1, "A10")
        events = [_event(codes, one.filed_on, filing)]
        if one.registered_on:
            events.append(_event(codes := ("A", 2, 4, "F10"), one.registered_on))
        if one.state in _LAST_EVENT:
            events.append(_event(codes := _LAST_EVENT[one.state], one.since))
        # No event says who owns a right today, so what stands on record is one event of each category on this day.
        term = _leaf("pat:RenewalDueDate", one.last_day) + _leaf("pat:RenewalBlockedIndicator", _yes(one.is_last_term))
        for key, data in (
            ("R00", _in("pat:PartyChangeEventData/pat:NewPartyBag", self._owners("pat:Owner", one))),
            ("S00", _in("pat:LicensingInformationEventData/pat:LicenceBag", *self._licences("pat", one))),
            ("U00", _in("pat:PaymentEventData", term) if one.last_day else ""),
        ):
            events += [_event((codes[0], codes[2], codes[2], key), self._on, data)] if data else []
        return _in(
            "pat:PatentLegalStatus",
            _in(
                "pat:ApplicationIdentification",
                _office("com:IPOfficeCode", one.office),
                _number(number),
                _leaf("com:ApplicantFileReference", one.right if one.number else number),
                _leaf("pat:FilingDate", one.filed_on),
            ),
            _leaf("com:IPRightKindCategory", "Patent for invention" if one.kind == "patent" else "Utility model"),
            _in("pat:StatusEventDataBag", *events),
        )

    def _owners(self, tag: str, one: Extract) -> str:
        return _in(f"{tag}Bag", *(self._party(tag, party) for party, _, _ in one.owners))

    def _party(self, tag: str, party: str) -> str:
        return _in(f"{tag}/com:Contact/com:Name", _leaf("com:EntityName", self._names.get(party, party)))

    def _records(self, space: str, one: Extract, number: str) -> Iterator[str]:
        """A record for each licence and pledge of a mark or design."""
        days = [licence.begins for licence, _ in one.licences]
        days += (interest.entered_on for interest in one.interests if interest.sort == "pledge")
        for day, licence in zip(days, self._licences(space, one), strict=True) if days else ():
            yield _in(
                f"{space}:{'Mark' if space == 'tmk' else 'Design'}Record/{space}:RecordLicence",
                _leaf("com:RecordEffectiveDate", day),
                _leaf("com:RecordLicenceCategory", "Licence"),
                _in("dgn:DesignIdentifierBag", _leaf("dgn:DesignIdentifier", number)) if space == "dgn" else "",
                _in(f"{space}:LicenceBag", licence),
            )

    def _licences(self, space: str, one: Extract) -> Iterator[str]:
        """The licences, and then the pledges, which ST.96 has as a category of licence."""
        for licence, ended_on in one.licences:
            yield _in(
                f"{space}:Licence",
                _leaf("com:LicenceIdentifier", licence.number),
                _leaf("com:LicenceCategory", "Exclusive" if licence.exclusive else "NonExclusive"),
                _leaf("com:SublicenceIndicator", "true" if licence.parent and space != "pat" else None),
                _leaf("com:RelatedLicenceIdentifier", licence.parent or None),
                _goods(space, licence.goods),
                _leaf("com:TerritoryLimitationText", " ".join(licence.territory)),
                _leaf("com:PeriodLimitationStartDate", licence.begins),
                _leaf("com:PeriodLimitationEndDate", ended_on or licence.until),
                _leaf("com:LicenceStatusCategory", "Expired" if ended_on else "Valid"),
                _in(f"{space}:LicenseeBag", self._party(f"{space}:Licensee", licence.licensee)),
            )
        for pledge in (interest for interest in one.interests if interest.sort == "pledge"):
            yield _in(
                f"{space}:Licence",
                _leaf("com:LicenceCategory", "Security interest"),
                _goods(space, pledge.goods),
                _leaf("com:PeriodLimitationStartDate", pledge.entered_on),
                _in(f"{space}:LicenseeBag", self._party(f"{space}:Licensee", pledge.holder)),
            )


_NICE: Final = _leaf("tmk:ClassificationKindCode", "Nice")
_GAZETTE: Final = _leaf("com:PublicationIdentifier", "ledger")
_NO_CLASS: Final = _leaf("com:NationalDesignClassification", "unknown")
_DOCUMENTS: Final[Mapping[str, Callable[[_Writer, _Numbered], Iterator[str]]]] = {
    "trade-mark": _Writer.marks,
    "design": _Writer.designs,
    "patent": _Writer.patents,
    "utility-model": _Writer.patents,
}


def _yes(value: object) -> str:
    return "true" if value else "false"


def _challenged_status(one: Extract) -> tuple[str, date] | None:
    """The status of a registered mark with a pending challenge, and since when it has it."""
    for ground, status in _CHALLENGED_MARK_STATUS.items():
        days = [day for asked, day in one.challenges if asked == ground]
        if days and one.phase is Phase.PROTECTED:
            return status, min(days)
    return None


def _class_description(nice: int) -> str:
    """The schema demands a text, and the ledger has no goods and services."""
    return _in("tmk:ClassDescription", _leaf("tmk:ClassNumber", nice), "<tmk:GoodsServicesDescriptionText/>")


def _goods(space: str, classes: Sequence[int]) -> str:
    """The limits of a licence. Only marks have classes."""
    if space != "tmk":
        return _leaf("dgn:LimitationIndicator", "false") if space == "dgn" else ""
    limited = _in("tmk:LimitationClassDescriptionBag", *map(_class_description, classes))
    return _leaf("tmk:GoodsServicesLimitationIndicator", _yes(classes)) + (
        limited
        and _in("tmk:GoodsServicesLimitation", _leaf("tmk:GoodsServicesLimitationCategory", "List limited to"), limited)
    )


def _priority(space: str, one: Extract) -> str:
    if one.priority is None:
        return ""
    return _in(
        f"{space}:PriorityBag/{space}:Priority",
        _office("com:PriorityCountryCode", one.priority.office),
        _number(one.priority.number),
        _leaf("com:PriorityApplicationFilingDate", one.priority.filed_on),
        _leaf("tmk:PriorityPartialIndicator", "true") if space == "tmk" and "partial-priority" in one.remarks else "",
    )


def _basic_mark(basic: Earlier) -> str:
    return _in(
        "tmk:BasicRegistrationApplicationBag/tmk:BasicRegistrationApplication",
        _office("com:RegistrationOfficeCode", basic.office),
        _in(
            "tmk:BasicApplicationBag/tmk:BasicApplication",
            _number(basic.number, "tmk:BasicApplicationNumber"),
            _leaf("tmk:BasicApplicationDate", basic.filed_on),
        ),
    )


def _event(codes: tuple[str, int, int, str], day: date, data: str = "") -> str:
    tags = ("com:StateCode", "com:PreviousStageCode", "com:CurrentStageCode", "pat:KeyEventCode")
    detail = _leaf("pat:DetailedEventCode", f"{codes[3][0]}00")
    code = _in("pat:StatusEventCode", *map(_leaf, tags, codes), detail)
    return _in("pat:StatusEventData", code, _leaf("com:EventDate", day), data)
