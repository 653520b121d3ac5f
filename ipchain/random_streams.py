"""Named random streams of one seed, with the same bits on every platform and Python version.

A stream is the output of SHAKE-128 over `seed/name/counter`, read as 16-bit numbers. Streams with different names are
independent, so a new draw in one place never shifts the draws of another. Nothing here uses `math.log`, `random` or
floats: a trace must not depend on a platform's rounding.

Not here: distributions (`ipchain.scenario_driver.distributions`).
"""

import hashlib
from array import array
from collections.abc import Iterator, Sequence
from itertools import chain, islice, repeat
from sys import byteorder
from typing import TypeVar

Item = TypeVar("Item")

_BLOCK_NUMBERS = 4096

_FEW_NUMBERS = 64
"""The size of a stream's first draw; most streams never need more."""


class RandomStream:
    """An endless row of numbers drawn from one seed under one name.

    `seed` is any whole number; `name` says what the stream is for, such as `network` or `election:EM`.
    """

    __slots__ = ("_block", "_counter", "_label", "_next")

    def __init__(self, seed: int, name: str) -> None:
        self._label = f"ipchain/{seed}/{name}/"
        self._counter = 0
        self._block: array[int] = array("H")
        self._next = 0

    def take16(self, count: int) -> Sequence[int]:
        """`count` numbers, each 0 <= number < 65536. Cheap in bulk: one slice of a drawn block."""
        start = self._next
        end = start + count
        if end <= len(self._block):
            self._next = end
            return self._block[start:end]
        if len(self._block) < _BLOCK_NUMBERS:
            is_enough = not self._block and count <= _FEW_NUMBERS
            self._block = self._drawn(_FEW_NUMBERS if is_enough else _BLOCK_NUMBERS)
            return self.take16(count)
        taken = self._block[start:]
        while len(taken) < count:
            self._counter += 1
            self._block = self._drawn(_BLOCK_NUMBERS)
            self._next = min(count - len(taken), _BLOCK_NUMBERS)
            taken.extend(self._block[: self._next])
        return taken

    def one16(self) -> int:
        """One number, 0 <= number < 65536."""
        try:
            number = self._block[self._next]
        except IndexError:
            return self.take16(1)[0]
        self._next += 1
        return number

    def one32(self) -> int:
        """One number, 0 <= number < 2**32; the same as `below(2**32)` gives."""
        start = self._next
        try:
            number = self._block[start] << 16 | self._block[start + 1]
        except IndexError:
            high, low = self.take16(2)
            return high << 16 | low
        self._next = start + 2
        return number

    def numbers(self) -> Iterator[int]:
        """An endless iterator that draws like `one16`."""
        return iter(self.one16, -1)

    def below(self, limit: int) -> int:
        """One whole number, 0 <= number < limit, all equally likely; 1 <= limit <= 2**48."""
        assert 1 <= limit <= 1 << 48, limit
        if limit == 1:
            return 0
        while True:
            if limit <= 1 << 16:
                span, number = 1 << 16, self.one16()
            elif limit <= 1 << 32:
                span, number = 1 << 32, self.one32()
            else:
                span, number = 1 << 48, self.one32() << 16 | self.one16()
            if number < span - span % limit:
                return number % limit

    def between(self, lowest: int, highest: int) -> int:
        """One whole number, lowest <= number <= highest, all equally likely."""
        return lowest + self.below(highest - lowest + 1)

    def happens(self, numerator: int, denominator: int) -> bool:
        """True in `numerator` of `denominator` draws."""
        return self.below(denominator) < numerator

    def choose(self, items: Sequence[Item]) -> Item:
        """One of the items, all equally likely; `items` is not empty."""
        return items[self.below(len(items))]

    def sample(self, items: Sequence[Item], count: int) -> tuple[Item, ...]:
        """`count` different items in drawn order; 0 <= count <= len(items)."""
        pool = list(items)
        return tuple(pool.pop(self.below(len(pool))) for _ in range(count))

    def _drawn(self, count: int) -> "array[int]":
        """The first numbers of the current block. The counter is part of the label, so blocks do not repeat."""
        raw = hashlib.shake_128(f"{self._label}{self._counter}".encode()).digest(2 * count)
        block = array("H")
        block.frombytes(raw)
        if byteorder == "big":
            block.byteswap()
        return block


class ReadAhead(RandomStream):
    """The remaining numbers of a stream, which nobody else may use afterwards.

    Its `numbers` cost no Python call. A shallow copy draws from the same numbers, so plugins never get one of these.
    """

    __slots__ = ("_numbers",)

    def __init__(self, stream: RandomStream) -> None:
        self._numbers: Iterator[int] = chain.from_iterable(map(stream.take16, repeat(_BLOCK_NUMBERS)))

    def numbers(self) -> Iterator[int]:
        """As `RandomStream.numbers`."""
        return self._numbers

    def take16(self, count: int) -> Sequence[int]:
        """As `RandomStream.take16`."""
        return array("H", islice(self._numbers, count))

    def one16(self) -> int:
        """As `RandomStream.one16`."""
        return next(self._numbers)

    def one32(self) -> int:
        """As `RandomStream.one32`."""
        return next(self._numbers) << 16 | next(self._numbers)
