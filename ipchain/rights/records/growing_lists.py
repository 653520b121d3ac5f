"""Encodes the long lists of a right, such as its licences, without encoding their earlier items again.

The state root covers the whole right after each entry, so a growing list would otherwise be encoded again and again.
"""

from collections.abc import Callable, Hashable
from itertools import compress
from operator import ne
from typing import Any, Final

from msgspec import Raw

from ipchain.foundation.encoding import encode

LONG: Final = 16
"""From this length on, MessagePack writes the length of an array in two or four bytes."""

_MAX_CACHED_LISTS: Final = 256


class ListEncodingCache:
    """A cache of the most recently used long lists, each with the encoding of its items."""

    __slots__ = ("_cache",)

    def __init__(self) -> None:
        self._cache: dict[Hashable, tuple[tuple[Any, ...], list[bytes]]] = {}

    def to_encodable(
        self, key: Hashable, items: tuple[Any, ...], convert: Callable[[Any], Any] = lambda item: item
    ) -> Any:
        """Return a value with the same encoding as `tuple(map(convert, items))`. `key` identifies the list."""
        count = len(items)
        if count < LONG:
            return tuple(map(convert, items))

        cached_items, encoded_items = self._cache.pop(key, ((), []))
        del encoded_items[count:]
        if items[: len(cached_items)] != cached_items:
            for place in compress(range(count), map(ne, items, cached_items, strict=False)):
                encoded_items[place] = encode(convert(items[place]))
        encoded_items += (encode(convert(item)) for item in items[len(cached_items) :])

        if len(self._cache) >= _MAX_CACHED_LISTS:
            del self._cache[next(iter(self._cache))]
        self._cache[key] = items, encoded_items

        # The header of MessagePack's "array 16" or "array 32".
        header = b"\xdc" + count.to_bytes(2) if count < 1 << 16 else b"\xdd" + count.to_bytes(4)
        return Raw(header + b"".join(encoded_items))
