"""Encodes the long lists of a right, such as its licences, without encoding their earlier items again.

The root of the registers covers a whole right after each entry, so a list that grows is hashed again and again.
"""

from collections.abc import Callable, Hashable
from typing import Any, Final

from msgspec import Raw

from ipchain.encoding import encode

LONG: Final = 16
"""From this length on, MessagePack writes the length of an array in two or four bytes."""

_MOST_KEPT: Final = 256


class GrowingLists:
    """Keeps the last long lists with the bytes of their items."""

    __slots__ = ("_last",)

    def __init__(self) -> None:
        self._last: dict[Hashable, tuple[tuple[Any, ...], bytes]] = {}

    def plain(self, key: Hashable, items: tuple[Any, ...], plain: Callable[[Any], Any] = lambda item: item) -> Any:
        """A value that is encoded as `tuple(map(plain, items))` is. `key` names the list."""
        count = len(items)
        if count < LONG:
            return tuple(map(plain, items))
        before, raw = self._last.pop(key, ((), b""))
        if items[: len(before)] != before:
            before, raw = (), b""
        raw += b"".join(encode(plain(item)) for item in items[len(before) :])
        if len(self._last) >= _MOST_KEPT:
            del self._last[next(iter(self._last))]
        self._last[key] = items, raw
        return Raw((b"\xdc" + count.to_bytes(2) if count < 1 << 16 else b"\xdd" + count.to_bytes(4)) + raw)
