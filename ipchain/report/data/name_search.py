"""Searches the bytes of an entry for many names at once."""

import re
from collections.abc import Iterable


class NameSearch:
    """Tells whether a text contains any of the names, none of which may be empty.

    A pattern finds the positions at which a name could begin, and only those are looked up. An alternation of the names
    would try every name at every position.
    """

    def __init__(self, names: Iterable[bytes]) -> None:
        self._names = frozenset(names)
        self._lengths = {len(name) for name in self._names}

        # One character class for each position, up to the length of the shortest name.
        columns = (bytes(sorted(set(column))) for column in zip(*self._names, strict=False))
        self._possible_start = re.compile(b"".join(b"[" + re.escape(column) + b"]" for column in columns))

    def matches(self, text: bytes) -> bool:
        """Return whether a name occurs anywhere in the text."""
        if not self._names:
            return False

        position = 0
        while candidate := self._possible_start.search(text, position):
            start = candidate.start()
            if any(text[start : start + length] in self._names for length in self._lengths):
                return True
            position = start + 1
        return False
