"""The items in which a right's record is sent to other ledgers: their types, their encoding and their validation.

An item is validated like an entry, because enough Byzantine members of the sending ledger can sign anything.

Not here: versions, which ledger may write an item, and assembling a right from its items (`shared_record`).
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from functools import lru_cache
from typing import Any, Final, get_args, get_type_hints

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode, encode, trim_empty_fields
from ipchain.foundation.names import Digest, OfficeId, RightId
from ipchain.rights.actions import Answer, Assign, Challenge, Correct, Extend, License, Pledge, Record
from ipchain.rights.linked_ledgers.crossing import FlatTitle, parse_title
from ipchain.rights.office_law.calendar import is_term
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.prosecution.routes import DEFAULT_ROUTE_BY_KIND, ROUTES
from ipchain.rights.records.contract_terms import Recordal
from ipchain.rights.records.items import LARGEST_AMOUNT, Deposited, Duty, Payment, RightItems, Royalty
from ipchain.rights.records.licences import Licence
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.recordal_days import RecordalDays
from ipchain.rights.records.right import (
    Correction,
    Designation,
    EarlierRightClaim,
    FormerPart,
    GoodsBatch,
    InternationalRegistration,
    NameChange,
    Right,
)
from ipchain.rights.replica.packed_store import LATER_FIELDS, unpack_part
from ipchain.rights.view import Owners

Key = tuple[str, int, str]
"""(sort, position, name).

A part is named by its office. An item of a list has a position from 1, and the name of the ledger that added it.
"""

FILING: Final[Key] = ("filing", 0, "")
TITLE: Final[Key] = ("title", 0, "")
INTERNATIONAL: Final[Key] = ("international", 0, "")

_NUMBER_LIMIT: Final = 2**62


class RecordItem(Struct, frozen=True, array_like=True):
    """One version of one item, as `writing_ledger` wrote it. An empty `value` removes the item from its list."""

    key: Key
    version: int
    writing_ledger: str
    value: bytes

    @property
    def item_type(self) -> str:
        """A key of `ITEM_TYPES`."""
        return self.key[0]

    @property
    def precedence(self) -> tuple[int, str]:
        """The higher of two versions wins. Two ledgers write the same version only if both created it at once."""
        return self.version, self.writing_ledger

    @property
    def content(self) -> Any:
        """The decoded value; None if it is empty. Raises EncodingError."""
        return _decode_value(self.item_type, self.value) if self.value else None


class FilingItem(Struct, frozen=True, array_like=True):
    """The item for the filing. Only a restored priority changes it.

    `entry` identifies the right on every ledger. `inherited_entries` are those that a division takes from its parent.
    """

    entry: Digest
    kind: Kind
    origin: OfficeId
    filed_on: date
    ipc: tuple[str, ...]
    documents: tuple[str, ...]
    priority_of: RightId
    divided_from: RightId
    basis: EarlierRightClaim | None
    inherited_entries: tuple[Digest, ...]


class TitleItem(Struct, frozen=True, array_like=True):
    """The item for the title.

    `unrecorded_sales` has, for each office that has yet to record a sale, the version of that sale.
    """

    tokens: FlatTitle
    scope: tuple[int, ...]
    words: str
    unrecorded_sales: tuple[tuple[OfficeId, int], ...]


class PartItem(Struct, frozen=True, array_like=True):
    """The item for one register.

    `packed_part` is empty if it has no part. `answered_position` is the position of the designation that it has
    answered, and `recorded_title_version` the version of the title that it has recorded.
    """

    packed_part: bytes = b""
    answered_position: int = 0
    recorded_title_version: int = 0

    @property
    def part(self) -> RegisterPart | None:
        """The decoded part, if any. Raises EncodingError."""
        return _decode_part(self.packed_part)


class Asked(Struct, frozen=True, array_like=True):
    """The item for a designation. `packed_part` is the part that arises by tacit acceptance, if the route has that."""

    designation: Designation
    packed_part: bytes

    @property
    def tacit_part(self) -> RegisterPart | None:
        """The decoded part that arises by tacit acceptance, if any. Raises EncodingError."""
        return _decode_part(self.packed_part)


class LicenceItem(Struct, frozen=True, array_like=True):
    """The item for a licence. It refers to other licences by key, because their numbers differ between ledgers."""

    licence: Licence
    parent: Key | None
    conflicts: tuple[Key, ...]


class DealingItem(Struct, frozen=True, array_like=True):
    """The item for a dealing, with the stored fields of a `RecordedAct`."""

    reference: str
    register: OfficeId
    entry: Digest
    action: Assign | Record | License | Extend | Answer | Pledge | Correct | Challenge
    requested_on: date
    executed_on: date
    refusal: str
    owners: Owners
    divided_right: str
    licensed_offices: tuple[OfficeId, ...] = ()
    days: RecordalDays | None = None
    contract: str = ""
    recorded_sales: tuple[Digest, ...] = ()
    awards_designation: bool = False


_ITEMS_FIELD_TYPES: Final = {name: get_args(hint)[0] for name, hint in get_type_hints(RightItems).items()}

LIST_TYPES: Final[Mapping[str, type]] = {
    "licences": LicenceItem,
    "corrections": Correction,
    "goods": GoodsBatch,
    **_ITEMS_FIELD_TYPES,
    "name_changes": NameChange,
    "recordals": Recordal,
    "former_parts": FormerPart,
}
"""The item type of each list of a right, by field name. A new list in `RightItems` is included automatically."""

ITEM_TYPES: Final[Mapping[str, type]] = {
    "filing": FilingItem,
    "title": TitleItem,
    "international": InternationalRegistration,
    "part": PartItem,
    "designation": Asked,
    "dealing": DealingItem,
    **LIST_TYPES,
}

_SHARE_GROUPS: Final = {
    "title": "title",
    "name_changes": "title",
    "recordals": "title",
    "licences": "licences",
    "former_parts": "parts",
    "interests": "interests",
    "deposits": "deposits",
    **dict.fromkeys(("part", "designation", "international", "challenges", "uses", "duties", "payments"), "parts"),
}


def get_share_group(sort: str) -> str:
    """Return the group that a link must share to publish items of this type (`Neighbours.shared_groups_by_link`)."""
    return _SHARE_GROUPS.get(sort, "dealings")


def is_shared(sort: str, shares: Collection[str]) -> bool:
    """Return whether a link that shares these groups publishes items of this type."""
    if sort == "recordals":  # they identify the contracts of all three groups
        return not {"title", "licences", "interests"}.isdisjoint(shares)
    return sort == "filing" or get_share_group(sort) in shares


def get_item_list(right: Right, sort: str) -> tuple[Any, ...]:
    """Return the right's list of items of this type, which must be a key of `LIST_TYPES`."""
    elements: tuple[Any, ...] = getattr(right.items if sort in _ITEMS_FIELD_TYPES else right, sort)
    return elements


def list_deposits_in(name: RightId, items: Iterable[RecordItem]) -> list[Deposited]:
    """List the deposits among these items of a record. Those that a division has inherited belong to its parent."""
    return [item.content for item in items if isinstance(item.content, Deposited) and item.content.record == name]


def encode_value(value: object) -> bytes:
    """Encode the value of an item."""
    if isinstance(value, Asked):
        return encode(replace(value, designation=trim_empty_fields(value.designation, LATER_FIELDS)))
    if isinstance(value, DealingItem):
        dealing = replace(value, action=trim_empty_fields(value.action, LATER_FIELDS))
        return encode(trim_empty_fields(dealing, LATER_FIELDS))
    if isinstance(value, LicenceItem):
        return encode(replace(value, licence=trim_empty_fields(value.licence, LATER_FIELDS)))
    return encode(value)


def encode_items(items: Collection[RecordItem]) -> bytes:
    """Encode these items. No items give no bytes."""
    return encode(tuple(items)) if items else b""


def decode_items(raw: bytes) -> tuple[RecordItem, ...]:
    """Decode what `encode_items` encoded. Raise EncodingError if it is malformed, or a value has the wrong type."""
    items = decode(raw, tuple[RecordItem, ...]) if raw else ()
    for item in items:
        content = item.content
        if isinstance(content, PartItem | Asked):
            _decode_part(content.packed_part)
    return items


@lru_cache(maxsize=4096)
def _decode_value(sort: str, value: bytes) -> Any:
    if sort not in ITEM_TYPES:
        raise EncodingError(f"no such sort of item: {sort}")
    return decode(value, ITEM_TYPES[sort], encode_value)


@lru_cache(maxsize=1024)
def _decode_part(packed: bytes) -> RegisterPart | None:
    return unpack_part(packed) if packed else None


def is_valid_item(item: RecordItem, name: RightId, kind: Kind | None, laws: Mapping[OfficeId, OfficeLaw]) -> bool:
    """Return whether the rules could have written this item of the right `name`, and so can safely read it.

    `kind` is None for a record without a right, which can only contain a deposit.
    """
    sort, position, key_name = item.key
    is_list_item = sort in LIST_TYPES or sort in {"designation", "dealing"}
    if not 0 < item.version < _NUMBER_LIMIT or not 0 <= position < _NUMBER_LIMIT or is_list_item != bool(position):
        return False
    if not is_list_item and bool(key_name) != (sort == "part"):
        return False
    if kind is None:
        return any(not deposit.right and deposit.office in laws for deposit in list_deposits_in(name, (item,)))

    def registers_kind(office: OfficeId) -> bool:
        return office in laws and kind in laws[office].kinds

    def is_valid_part(part: RegisterPart | None, office: str) -> bool:
        if part is None:
            return True
        has_valid_state = (
            bool(part.status_history)
            and part.status_history[-1].state is part.state
            and part.state in part.cycle.list_states()
        )
        if not has_valid_state or part.office != office or office not in laws:
            return False
        return not part.is_live or (registers_kind(part.office) and is_valid_route(part.route))

    def is_valid_route(route: str) -> bool:
        return not route or (
            route in DEFAULT_ROUTE_BY_KIND.values() and (kind, kind) in ROUTES[route].time_limits_by_kinds
        )

    match item.content:
        case None:
            return is_list_item and sort != "dealing"
        case FilingItem() as filing:
            return bool(name) and filing.kind is kind and registers_kind(filing.origin)
        case TitleItem(tokens, scope):
            return parse_title(tokens) is not None and list(scope) == sorted(set(scope) & set(range(1, 46)))
        case InternationalRegistration(route=route, renewing_office=keeper, basic_right_id=basis_in):
            is_treaty = bool(route) and is_valid_route(route) and isinstance(ROUTES[route].term, Term)
            return is_treaty and (keeper not in laws or registers_kind(keeper)) and basis_in != name
        case PartItem() as part_item:
            are_numbers_valid = max(part_item.answered_position, part_item.recorded_title_version) < _NUMBER_LIMIT
            return is_valid_part(part_item.part, key_name) and are_numbers_valid
        case Asked(designation) as designation_item:
            if designation.office not in laws or not is_valid_route(designation.route):
                return False
            return is_valid_part(designation_item.tacit_part, designation.office)
        case LicenceItem(licence, parent):
            return licence.office in laws and (parent is None or parent < item.key)
        case DealingItem() as dealing:
            return dealing.action.right == name and _has_valid_shares(dealing)
        case Duty(office, royalty=Royalty() as royalty):
            has_terms = any(royalty.period) and is_term(*royalty.period) and is_term(*royalty.period_after_end)
            has_shares = all(0 < numerator <= denominator for _, numerator, denominator in royalty.creditors)
            return office in laws and has_terms and has_shares and 0 < royalty.amount <= LARGEST_AMOUNT
        case Payment(office, amount=amount):
            return office in laws and 0 <= (amount or 0) <= LARGEST_AMOUNT
        case content:
            return not hasattr(content, "office") or content.office in laws


def _has_valid_shares(dealing: DealingItem) -> bool:
    """Check the owners' shares, and the share sold. A refused sale may state any share, unless kept as a claim."""
    action = dealing.action
    shares = [(numerator, denominator) for _, numerator, denominator in dealing.owners]
    if isinstance(action, Assign) and dealing.refusal in {"", "not-owner"}:
        shares.append((action.share_numerator, action.share_denominator))
    return bool(dealing.owners) and all(0 < numerator <= denominator for numerator, denominator in shares)
