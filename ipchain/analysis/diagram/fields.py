"""Formats any protocol's message from its declared fields: `Proposal height=3 round=1 batch=9f2c changes=[QM QN QO]`.

A digest or batch is shortened to four hexadecimal digits, and signatures are omitted. A nested struct omits the fields
that repeat those of the structs around it. Equal structs signed by several offices are written once, after their codes.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import Any, Final

from msgspec import Struct

from ipchain.ledger.block import Batch
from ipchain.problems import truncate
from ipchain.sentences.rounds import format_round

DIGEST_BYTES: Final = 32
SIGNATURE_BYTES: Final = 64
NIL: Final = bytes(DIGEST_BYTES)
"""The digest that stands for no value."""

_DIGEST_DIGITS: Final = 4
_LARGEST_COUNT: Final = 2**53
"""The largest number in a message. An office that only follows decisions sends it as its view."""
_MAX_ITEMS: Final = 8
_MAX_DEPTH: Final = 6
_MAX_DESCRIPTION_LENGTH: Final = 160
_SIGNER_FIELDS: Final = frozenset({"signer", "sender", "office", "voter", "author"})
"""If several fields name an office, the one with such a name is the signer."""

_ROUND_FIELDS: Final = frozenset({"view", "turn", "round", "certified", "awaited", "gave_up", "held"})
"""The fields in which messages and events carry the number of a view or turn."""

OuterFields = Mapping[str, object]
"""The integer and bytes fields of the enclosing structs, by name."""


def iter_fields(struct: Struct) -> Iterator[tuple[str, Any]]:
    """Yield the name and value of each field."""
    return ((name, getattr(struct, name)) for name in struct.__struct_fields__)


def is_signature(value: object) -> bool:
    """Return True for a signature, or a list of signatures."""
    if isinstance(value, tuple | list):
        return bool(value) and all(map(is_signature, value))
    return isinstance(value, bytes) and len(value) == SIGNATURE_BYTES


def get_opaque_description(message: Struct) -> str:
    """Return the description (`says`) of a message whose `data` is opaque bytes; empty for any other message."""
    is_opaque = isinstance(getattr(message, "data", None), bytes)
    if not is_opaque:
        return ""
    return truncate(str(getattr(message, "says", "")).strip(), _MAX_DESCRIPTION_LENGTH)


class MessageFormatter:
    """Formats the values of one diagram. Different digests with the same first digits get different names."""

    def __init__(self, offices: Collection[str], epoch_stride: int = 0) -> None:
        self._offices = offices
        self._epoch_stride = epoch_stride
        self._digests_by_prefix: dict[str, list[bytes]] = {}

    def format_message(self, message: Struct, sender: str = "") -> str:
        """Format a message's kind and fields, omitting a field that names the sender as the signer."""
        if description := get_opaque_description(message):
            return description
        hidden_field = self._find_signer_field(message) if self.find_signer(message) == sender else ""
        return f"{type(message).__name__} {self._format_fields(message, {}, 0, hidden_field)}".rstrip()

    def find_signer(self, value: object) -> str:
        """Return the office that signed a struct; empty for any other value."""
        return getattr(value, self._find_signer_field(value), "")

    def format_digest(self, digest: bytes) -> str:
        """Return the short name of a digest, such as `9f2c`, or `9f2c/2` for the second with these digits."""
        if digest == NIL:
            return "nil"
        prefix = digest.hex()[:_DIGEST_DIGITS]
        with_same_prefix = self._digests_by_prefix.setdefault(prefix, [])
        if digest not in with_same_prefix:
            with_same_prefix.append(digest)
        return prefix if digest == with_same_prefix[0] else f"{prefix}/{with_same_prefix.index(digest) + 1}"

    def format_rounds(self, field: str, value: object) -> object:
        """Write the round numbers in a field as users see them. Return the value of any other field unchanged."""
        if field not in _ROUND_FIELDS or value == _LARGEST_COUNT:
            return value
        if isinstance(value, tuple):
            return tuple(self.format_rounds(field, item) for item in value)
        return format_round(value, self._epoch_stride) if type(value) is int else value

    def value(self, value: object, outer: OuterFields | None = None, depth: int = 0) -> str:
        """Format the value of a field."""
        outer = outer or {}
        match value:
            case None:
                return "none"
            case bool():
                return "yes" if value else "no"
            case int() if value == _LARGEST_COUNT:
                return "max"
            case bytes():
                return self.format_digest(value) or "''"
            case Batch():
                return self.format_digest(value.digest)
            case str() if len(value) == 2 * DIGEST_BYTES and not value.strip("0123456789abcdef"):
                return self.format_digest(bytes.fromhex(value))
            case Struct() | tuple() | list() | set() | frozenset() | dict() if depth >= _MAX_DEPTH:
                return "..."
            case Struct():
                return f"({self._format_fields(value, outer, depth + 1)})"
            case dict():
                pairs = [f"{self.value(key)}: {self.value(item, outer, depth + 1)}" for key, item in value.items()]
                return _join_items(pairs)
            case set() | frozenset():
                return _join_items(sorted(self.value(member, outer, depth + 1) for member in value))
            case tuple() | list():
                return _join_items(self._format_items(value, outer, depth + 1))
            case _:
                return truncate(repr(value)[1:-1] if type(value) is str else str(value))

    def _is_office(self, value: object) -> bool:
        return isinstance(value, str) and value in self._offices

    def _find_signer_field(self, struct: object) -> str:
        """Return the name of the field that holds the signer; empty if the value is not a signed struct."""
        if not isinstance(struct, Struct):
            return ""
        if not any(is_signature(value) for _, value in iter_fields(struct)):
            return ""
        office_fields = [name for name, value in iter_fields(struct) if self._is_office(value)]
        if len(office_fields) == 1:
            return office_fields[0]
        return next((name for name in office_fields if name in _SIGNER_FIELDS), "")

    def _format_fields(self, struct: Struct, outer: OuterFields, depth: int, hidden_field: str = "") -> str:
        fields = {
            name: value
            for name, value in iter_fields(struct)
            if name not in {hidden_field, "signatures"} and not is_signature(value)
        }
        scalars = {name: value for name, value in fields.items() if isinstance(value, int | bytes)}
        batches = [value for value in fields.values() if isinstance(value, Batch)]
        if batches:
            scalars.setdefault("digest", batches[0].digest)

        texts = []
        for name, value in fields.items():
            repeats_outer_field = name in outer and outer[name] == value
            repeats_digest = isinstance(value, Batch) and value.digest == fields.get("digest")
            if not repeats_outer_field and not repeats_digest:
                text = self.value(self.format_rounds(name, value), {**outer, **scalars}, depth)
                texts.append(f"{name}={text}")
        return " ".join(texts)

    def _format_items(self, items: Collection[object], outer: OuterFields, depth: int) -> list[str]:
        """Format a list. Signed structs that differ only in their signer are grouped: `QM QN: height=3`."""
        if items and all(map(self._is_office, items)):
            return [" ".join(map(str, items))]
        if not all(map(self.find_signer, items)):
            return [self.value(item, outer, depth) for item in items]

        signers_by_text: dict[str, list[str]] = {}
        for struct in items:
            assert isinstance(struct, Struct)
            text = self._format_fields(struct, outer, depth, self._find_signer_field(struct))
            signers_by_text.setdefault(text, []).append(self.find_signer(struct))
        return [" ".join(offices) + (f": {text}" if text else "") for text, offices in signers_by_text.items()]


def _join_items(items: list[str]) -> str:
    if len(items) > _MAX_ITEMS:
        items = [*items[:_MAX_ITEMS], f"+{len(items) - _MAX_ITEMS}"]
    return f"[{'; '.join(items)}]"
