"""Canonical bytes and digests.

Everything that is signed, hashed, stored or sent has exactly one encoding: MessagePack of structs in
array form with integer tags, without floats. `decode` refuses bytes that are not that one encoding,
so two byte strings never mean the same message.
Source of the format: the MessagePack specification.
"""

import hashlib
from collections.abc import Callable, Container, Mapping
from functools import lru_cache
from typing import Any, TypeVar

import msgspec

from ipchain.errors import EncodingError
from ipchain.names import Digest

Value = TypeVar("Value")

_ENCODER = msgspec.msgpack.Encoder(order="deterministic")


def encode(value: Any) -> bytes:
    """The canonical bytes of a struct, or of a tuple of plain values."""
    return _ENCODER.encode(value)


def encode_trimmed(value: Any) -> bytes:
    """Like `encode`, but a struct with `omit_defaults` leaves out its last fields while they have their defaults.

    So a struct can gain fields and keep the bytes of its older values. msgspec does not do this for arrays.
    """
    tag, defaults = _trimming(type(value))
    if not defaults:
        return _ENCODER.encode(value)
    fields = [tag, *msgspec.structs.astuple(value)]
    for default in defaults:
        if fields[-1] != default:
            break
        fields.pop()
    return _ENCODER.encode(fields)


def without_empty(value: Any, later: Container[str]) -> tuple[Any, ...]:
    """The tag and the fields of an array-like struct, without the last ones while they are empty and among `later`.

    So a struct that stands inside another can gain fields too.
    """
    names, fields = list(value.__struct_fields__), list(msgspec.structs.astuple(value))
    while names.pop() in later and not fields[-1]:
        fields.pop()
    tag = value.__struct_config__.tag
    return tuple(fields) if tag is None else (tag, *fields)


def _tag_and_defaults(kind: type[msgspec.Struct]) -> tuple[object, tuple[object, ...]]:
    config = kind.__struct_config__
    return config.tag, kind.__struct_defaults__[::-1] if config.omit_defaults else ()


_trimming: Callable[[Any], tuple[object, tuple[object, ...]]] = lru_cache(maxsize=256)(_tag_and_defaults)
_decoder: Callable[[Any], msgspec.msgpack.Decoder[Any]] = lru_cache(maxsize=256)(msgspec.msgpack.Decoder)


def decode(raw: bytes, kind: type[Value], encoding: Callable[[Any], bytes] = _ENCODER.encode) -> Value:
    """Decode canonical bytes. Raises EncodingError for any other bytes."""
    try:
        value: Value = _decoder(kind).decode(raw)
    except (msgspec.DecodeError, UnicodeDecodeError, RecursionError) as error:
        raise EncodingError(str(error)) from error
    if encoding(value) != raw:
        raise EncodingError("not the canonical encoding of this value")
    return value


def decode_under(verb: str, raw: bytes, kinds: Mapping[str, type[Value]]) -> Value:
    """Decode the bytes as the type that belongs to this verb. Raises EncodingError."""
    wanted = kinds.get(verb)
    if wanted is None:
        raise EncodingError(f"no such verb: {verb}")
    return decode(raw, wanted, encode_trimmed)


def size_bytes(message: Any) -> int:
    """How many bytes the message takes on the wire. Hosts call it once per message, not per receiver."""
    return len(_ENCODER.encode(message))


def digest(raw: bytes) -> Digest:
    """SHA-256 of the bytes."""
    return Digest(hashlib.sha256(raw).digest())


@lru_cache(maxsize=1024)
def hexadecimal(raw: bytes) -> str:
    """A digest as events show it. The events of all offices share the text, which saves memory and hashing."""
    return raw.hex()


def digest_of(value: Any) -> Digest:
    """SHA-256 of the canonical bytes of a value."""
    return Digest(hashlib.sha256(_ENCODER.encode(value)).digest())
