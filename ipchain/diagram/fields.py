"""Writes a message by its declared fields, briefly: `Proposal height=3 round=1 batch=9f2c changes=[QM QN QO]`.

A digest or batch is its first four hexadecimal digits. Signatures are left out. A part of a message leaves out what the
whole has said, and equal parts of several offices are written once, after their codes.
"""

from collections.abc import Collection, Iterator, Mapping
from typing import Any, Final

from msgspec import Struct

from ipchain.ledger.block import Batch
from ipchain.problems import truncate

DIGEST_BYTES: Final = 32
SIGNATURE_BYTES: Final = 64
NIL: Final = bytes(DIGEST_BYTES)
"""The digest that stands for no value."""

_DIGITS: Final = 4
_MOST_ITEMS: Final = 8
_DEEPEST: Final = 6
_LONGEST_WORDS: Final = 160

Said = Mapping[str, object]
"""The plain fields of the structs around a part, by name."""


def fields_of(value: Struct) -> Iterator[tuple[str, Any]]:
    """The name and value of each field."""
    return ((name, getattr(value, name)) for name in value.__struct_fields__)


def is_signature(value: object) -> bool:
    """True for a signature, or a list of them."""
    if isinstance(value, tuple | list):
        return bool(value) and all(map(is_signature, value))
    return isinstance(value, bytes) and len(value) == SIGNATURE_BYTES


def own_words(message: Struct) -> str:
    """What a message of opaque bytes `says` of itself; empty for any other."""
    is_opaque = isinstance(getattr(message, "data", None), bytes)
    return truncate(str(getattr(message, "says", "")).strip(), _LONGEST_WORDS) if is_opaque else ""


class Writer:
    """Writes the values of one diagram. Digests that begin alike get different names."""

    def __init__(self, offices: Collection[str]) -> None:
        self._offices = offices
        self._digests: dict[str, list[bytes]] = {}

    def message(self, message: Struct, sender: str = "") -> str:
        """Its kind and fields. A field that names the sender as the signer is left out."""
        hidden = self._signer_field(message) if self.signer(message) == sender else ""
        return own_words(message) or f"{type(message).__name__} {self._fields(message, {}, 0, hidden)}".rstrip()

    def signer(self, value: object) -> str:
        """The office that a signed struct names; empty for any other value."""
        return getattr(value, self._signer_field(value), "")

    def digest(self, digest: bytes) -> str:
        """The short name of a digest."""
        if digest == NIL:
            return "nil"
        start = digest.hex()[:_DIGITS]
        alike = self._digests.setdefault(start, [])
        if digest not in alike:
            alike.append(digest)
        return start if digest == alike[0] else f"{start}/{alike.index(digest) + 1}"

    def value(self, value: object, said: Said | None = None, depth: int = 0) -> str:
        """Any value of a field."""
        said = said or {}
        match value:
            case None:
                return "none"
            case bool():
                return "yes" if value else "no"
            case bytes():
                return self.digest(value) or "''"
            case Batch():
                return self.digest(value.digest)
            case str() if len(value) == 2 * DIGEST_BYTES and not value.strip("0123456789abcdef"):
                return self.digest(bytes.fromhex(value))
            case Struct() | tuple() | list() | set() | frozenset() | dict() if depth >= _DEEPEST:
                return "..."
            case Struct():
                return f"({self._fields(value, said, depth + 1)})"
            case dict():
                return self._list(
                    [f"{self.value(key)}: {self.value(one, said, depth + 1)}" for key, one in value.items()]
                )
            case set() | frozenset():
                return self._list(sorted(self.value(one, said, depth + 1) for one in value))
            case tuple() | list():
                return self._list(self._items(value, said, depth + 1))
            case _:
                return truncate(repr(value)[1:-1] if type(value) is str else str(value))

    def _signer_field(self, value: object) -> str:
        if not isinstance(value, Struct) or not any(is_signature(one) for _, one in fields_of(value)):
            return ""
        named = [name for name, one in fields_of(value) if isinstance(one, str) and one in self._offices]
        return named[0] if len(named) == 1 else next((name for name in named if name in _SIGNER_NAMES), "")

    def _fields(self, value: Struct, said: Said, depth: int, hidden: str = "") -> str:
        own = {
            name: one for name, one in fields_of(value) if name not in {hidden, "signatures"} and not is_signature(one)
        }
        plain = {name: one for name, one in own.items() if isinstance(one, int | bytes)}
        if batches := [one for one in own.values() if isinstance(one, Batch)]:
            plain.setdefault("digest", batches[0].digest)
        return " ".join(
            f"{name}={self.value(one, {**said, **plain}, depth)}"
            for name, one in own.items()
            if not (name in said and said[name] == one)
            and not (isinstance(one, Batch) and one.digest == own.get("digest"))
        )

    def _items(self, items: Collection[object], said: Said, depth: int) -> list[str]:
        if items and all(isinstance(one, str) and one in self._offices for one in items):
            return [" ".join(map(str, items))]
        if not all(map(self.signer, items)):
            return [self.value(one, said, depth) for one in items]
        signers: dict[str, list[str]] = {}
        for one in items:
            assert isinstance(one, Struct)
            signers.setdefault(self._fields(one, said, depth, self._signer_field(one)), []).append(self.signer(one))
        return [" ".join(offices) + (f": {text}" if text else "") for text, offices in signers.items()]

    def _list(self, items: list[str]) -> str:
        more = [f"+{len(items) - _MOST_ITEMS}"] if len(items) > _MOST_ITEMS else []
        return f"[{'; '.join(items[:_MOST_ITEMS] + more)}]"


_SIGNER_NAMES: Final = frozenset({"signer", "sender", "office", "voter", "author"})
"""Of several fields that name an office, these name the signer."""
