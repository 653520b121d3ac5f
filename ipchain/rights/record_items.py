"""The items of a right's record as they cross a link: their sorts, their bytes, and what a valid one is.

An item is validated like an entry, because enough dishonest members can sign anything.

Not here: versions, keepers, and making a right of its items (`shared_record`).
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from functools import lru_cache
from typing import Any, Final, get_args, get_type_hints

from msgspec import Struct
from msgspec.structs import replace

from ipchain.encoding import decode, encode, without_empty
from ipchain.errors import EncodingError
from ipchain.names import Digest, OfficeId, RightId
from ipchain.rights.actions import Answer, Assign, Extend, License, Pledge, Record
from ipchain.rights.calendar import is_term
from ipchain.rights.crossing import Tokens, title_of
from ipchain.rights.items import LARGEST_AMOUNT, Deposited, Duty, Items, Payment, Royalty
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_profile import Kind, Term
from ipchain.rights.licences import Licence
from ipchain.rights.packed_store import LATER_FIELDS, unpacked_part
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Basis, Correction, Designation, Goods, International, Right
from ipchain.rights.routes import ROUTES, USUAL_ROUTE
from ipchain.rights.view import Owners

Key = tuple[str, int, str]
"""(sort, place, name). A part is named by its office. An item of a list has a place in it, and its ledger's name."""

FILING: Final[Key] = ("filing", 0, "")
TITLE: Final[Key] = ("title", 0, "")
INTERNATIONAL: Final[Key] = ("international", 0, "")

_LARGEST: Final = 2**62


class RecordItem(Struct, frozen=True, array_like=True):
    """One version of one item, as the ledger `keeper` wrote it. An empty `value` takes an item off its list."""

    key: Key
    version: int
    keeper: str
    value: bytes

    @property
    def sort(self) -> str:
        """A key of `SORTS`."""
        return self.key[0]

    @property
    def rank(self) -> tuple[int, str]:
        """The higher one is kept. Two ledgers write the same version only if both made the item at once."""
        return self.version, self.keeper

    @property
    def content(self) -> Any:
        """The value as the type of its sort; None if it is empty. Raises EncodingError."""
        return _decoded(self.sort, self.value) if self.value else None


class Filing(Struct, frozen=True, array_like=True):
    """Only a restored priority changes it. `entry` names the right on every ledger. A division `inherits` entries."""

    entry: Digest
    kind: Kind
    origin: OfficeId
    filed_on: date
    ipc: tuple[str, ...]
    documents: tuple[str, ...]
    priority_of: RightId
    divided_from: RightId
    basis: Basis | None
    inherits: tuple[Digest, ...]


class Ownership(Struct, frozen=True, array_like=True):
    """The item of the title. `owed` has, for each office that is to record a sale, the version of that sale."""

    tokens: Tokens
    scope: tuple[int, ...]
    words: str
    owed: tuple[tuple[OfficeId, int], ...]


class HeldPart(Struct, frozen=True, array_like=True):
    """One register: its packed part if any, the place of the designation it answered, and the title it recorded."""

    packed: bytes = b""
    answered: int = 0
    recorded: int = 0

    @property
    def part(self) -> RegisterPart | None:
        """Raises EncodingError."""
        return _part(self.packed)


class Asked(Struct, frozen=True, array_like=True):
    """A designation, and the packed part that silence brings about, if it does."""

    designation: Designation
    packed: bytes

    @property
    def tacit(self) -> RegisterPart | None:
        """Raises EncodingError."""
        return _part(self.packed)


class Granted(Struct, frozen=True, array_like=True):
    """A licence. Numbers differ from ledger to ledger, so it names others by their keys."""

    licence: Licence
    parent: Key | None
    conflicts: tuple[Key, ...]


class Dealt(Struct, frozen=True, array_like=True):
    """The fields of a `recorded_dealings.Act`."""

    reference: str
    register: OfficeId
    entry: Digest
    action: Assign | Record | License | Extend | Answer | Pledge
    asked_on: date
    executed_on: date
    refusal: str
    owners: Owners
    divided: str


_OF_ITEMS: Final = {name: get_args(hint)[0] for name, hint in get_type_hints(Items).items()}

LISTS: Final[Mapping[str, type]] = {"licences": Granted, "corrections": Correction, "goods": Goods, **_OF_ITEMS}
"""The lists of a right, by their field. A new list in `Items` crosses without a line here."""

SORTS: Final[Mapping[str, type]] = {
    "filing": Filing,
    "title": Ownership,
    "international": International,
    "part": HeldPart,
    "designation": Asked,
    "dealing": Dealt,
    **LISTS,
}

_SHARED_AS: Final = {
    "title": "title",
    "licences": "licences",
    "interests": "interests",
    "deposits": "deposits",
    **dict.fromkeys(("part", "designation", "international", "challenges", "uses", "duties", "payments"), "parts"),
}


def shared_as(sort: str) -> str:
    """The word of `shares` that covers a sort."""
    return _SHARED_AS.get(sort, "dealings")


def is_shared(sort: str, shares: Collection[str]) -> bool:
    """True if a link with these `shares` publishes the sort."""
    return sort == "filing" or shared_as(sort) in shares


def listed(right: Right, sort: str) -> tuple[Any, ...]:
    """One of the `LISTS` of a right."""
    found: tuple[Any, ...] = getattr(right.items if sort in _OF_ITEMS else right, sort)
    return found


def deposits_in(name: RightId, items: Iterable[RecordItem]) -> list[Deposited]:
    """The deposits among these items of a record. Those that a division has inherited are its parent's."""
    return [item.content for item in items if isinstance(item.content, Deposited) and item.content.record == name]


def encode_value(value: object) -> bytes:
    """The bytes of the value of an item."""
    if isinstance(value, Asked):
        return encode(replace(value, designation=without_empty(value.designation, LATER_FIELDS)))
    if isinstance(value, Dealt):
        return encode(replace(value, action=without_empty(value.action, LATER_FIELDS)))
    return encode(value)


def encode_items(items: Collection[RecordItem]) -> bytes:
    """The bytes of some items; empty for none."""
    return encode(tuple(items)) if items else b""


def decode_items(raw: bytes) -> tuple[RecordItem, ...]:
    """The inverse of `encode_items`. Raises EncodingError, also for a value that is not of its sort."""
    items = decode(raw, tuple[RecordItem, ...]) if raw else ()
    for item in items:
        content = item.content
        if isinstance(content, HeldPart | Asked):
            _part(content.packed)
    return items


@lru_cache(maxsize=4096)
def _decoded(sort: str, value: bytes) -> Any:
    if sort not in SORTS:
        raise EncodingError(f"no such sort of item: {sort}")
    return decode(value, SORTS[sort], encode_value)


@lru_cache(maxsize=1024)
def _part(packed: bytes) -> RegisterPart | None:
    return unpacked_part(packed) if packed else None


def is_valid(item: RecordItem, name: RightId, kind: Kind | None, laws: Mapping[OfficeId, OfficeLaw]) -> bool:
    """True if the rules could have written this item of a right, and so can read it. No `kind`: there is no right."""
    sort, place, named = item.key
    is_listed = sort in LISTS or sort in {"designation", "dealing"}
    if not 0 < item.version < _LARGEST or not 0 <= place < _LARGEST or is_listed != bool(place):
        return False
    if not is_listed and bool(named) != (sort == "part"):
        return False
    if kind is None:
        return any(not one.right and one.office in laws for one in deposits_in(name, (item,)))

    def keeps(office: OfficeId) -> bool:
        return office in laws and kind in laws[office].kinds

    def fits(part: RegisterPart | None, office: str) -> bool:
        if part is None:
            return True
        is_whole = bool(part.stays) and part.stays[-1].state is part.state and part.state in part.cycle.states()
        can_live = keeps(part.office) and is_route(part.route)
        return is_whole and part.office == office and office in laws and (can_live or not part.is_live)

    def is_route(route: str) -> bool:
        return not route or (route in USUAL_ROUTE.values() and (kind, kind) in ROUTES[route].open_for)

    match item.content:
        case None:
            return is_listed and sort != "dealing"
        case Filing() as filing:
            return bool(name) and filing.kind is kind and keeps(filing.origin)
        case Ownership(tokens, scope):
            return title_of(tokens) is not None and list(scope) == sorted(set(scope) & set(range(1, 46)))
        case International() as one:
            is_treaty = bool(one.route) and is_route(one.route) and isinstance(ROUTES[one.route].term, Term)
            return is_treaty and (one.keeper not in laws or keeps(one.keeper)) and one.basis_in != name
        case HeldPart() as held:
            return fits(held.part, named) and max(held.answered, held.recorded) < _LARGEST
        case Asked(asked) as one:
            return asked.office in laws and is_route(asked.route) and fits(one.tacit, asked.office)
        case Granted(licence, parent):
            return licence.office in laws and (parent is None or parent < item.key)
        case Dealt() as dealt:
            return dealt.action.right == name and _is_sound(dealt)
        case Duty(office, royalty=Royalty() as royalty):
            has_terms = any(royalty.every) and is_term(*royalty.every) and is_term(*royalty.beyond)
            has_shares = all(0 < share <= whole for _, share, whole in royalty.creditors)
            return office in laws and has_terms and has_shares and 0 < royalty.amount <= LARGEST_AMOUNT
        case Payment(office, amount=amount):
            return office in laws and 0 <= (amount or 0) <= LARGEST_AMOUNT
        case other:
            return not hasattr(other, "office") or other.office in laws


def _is_sound(dealt: Dealt) -> bool:
    """A refused action may say anything, unless it is kept as a claim."""
    action = dealt.action
    shares = [(share, whole) for _, share, whole in dealt.owners]
    if isinstance(action, Assign) and dealt.refusal in {"", "not-owner"}:
        shares.append((action.share_numerator, action.share_denominator))
    return bool(dealt.owners) and all(0 < share <= whole for share, whole in shares)
