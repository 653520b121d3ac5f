"""Names variants, and sets of cells by the fewest axes that tell them from the others.

A variant is called by its label, else by its protocol if it has that name, else by its axis and its name.
"""

from collections.abc import Collection, Iterator, Sequence
from typing import Final

from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.page.words import Localizer
from ipchain.sentences.catalogue import find
from ipchain.sentences.sentence import format_fact
from ipchain.sentences.translation import translated

MOST_NAMED: Final = 4

_Taken = dict[str, list[str]]
"""Variants by axis. They select every cell that combines them."""


class Variants:
    """The variants of one comparison in one language."""

    def __init__(self, summary: ComparisonSummary, words: Localizer) -> None:
        self._words, self._say = words, words.say
        self._choices = {cell.name: cell.choice for cell in summary.cells}
        self._labels = {axis.key: axis.labels for axis in summary.axes}
        self._protocols = {cell.model for cell in summary.cells if cell.choice.get("consensus") == cell.model}

    def name(self, axis: str, variant: str) -> str:
        """For a table, whose heading has the axis."""
        if label := self._labels[axis].get(variant):
            return translated(label, self._words.language)
        is_protocol = self._are_protocols(axis, [variant])
        return (is_protocol and find(self._words.language, "terms", f"{variant}.term")) or variant

    def of_axis(self, axis: str, variants: Sequence[str]) -> str:
        """`Raft and PBFT`, `members or notaries`, `offices = 4 or 7`."""
        if self._are_protocols(axis, variants):
            return self.some([self.name(axis, one) for one in variants])
        if not any(one in self._labels[axis] for one in variants):
            return self._say("compared.variant", axis=axis, variants=self.either(variants))
        if len(variants) == 1:
            return self.name(axis, variants[0])
        return self.either([self.of_axis(axis, [one]) for one in variants])

    def of_cell(self, cell: str, unlike: str = "") -> str:
        """By all its variants, but those that it shares with the cell that it is `unlike`."""
        own, other = self._choices[cell], self._choices.get(unlike, {})
        return self.some([self.of_axis(axis, [one]) for axis, one in own.items() if one != other.get(axis)])

    def where(self, cells: Collection[str], among: Collection[str] = ()) -> str:
        """`under Raft with equal votes`: these cells, and no other of `among` (all cells)."""
        among = among or self._choices
        own = [name for name in self._choices if name in cells]
        return self.either(
            [self._under(self._telling(some, among)) for some in self._parts(own, among)], "compared.or-else"
        )

    def beside(self, cells: Collection[str], told: Collection[str]) -> str:
        """As `where`; but cells without a common name are the others, if all the rest were `told`."""
        if {*cells, *told} == set(self._choices) and not self.have_one_name(cells):
            return self._say("compared.other-cells", count=len(cells))
        return self.where(cells)

    def have_one_name(self, cells: Collection[str], among: Collection[str] = ()) -> bool:
        """True if their variants combine to no further cell."""
        return self._selected(self._taken(cells), among or self._choices) == len(cells)

    def some(self, names: Sequence[str]) -> str:
        """`a, b and c`; of many, the first."""
        return format_fact(self._first(names), "and", self._words.language)

    def either(self, names: Sequence[str], key: str = "compared.or") -> str:
        """`a, b or c`; of many, the first."""
        *first, last = self._first(names)
        return self._say(key, first=self._words.list(first), last=last) if first else last

    def _first(self, names: Sequence[str]) -> tuple[str, ...]:
        if len(names) > MOST_NAMED + 1:
            return (*names[:MOST_NAMED], self._say("compared.more", count=len(names) - MOST_NAMED))
        return tuple(names)

    def _under(self, taken: _Taken) -> str:
        protocols = [self.of_axis(*one) for one in taken.items() if self._are_protocols(*one)]
        others = [self.of_axis(*one) for one in taken.items() if not self._are_protocols(*one)]
        has_lists = any(len(some) > 1 for some in taken.values())
        rest = format_fact(tuple(others), "and", self._words.language)
        if has_lists and others[1:]:
            rest = self._say("compared.together", first=self._words.list(others[:-1]), last=others[-1])
        if protocols and rest:
            return self._say("compared.under-with", protocols=protocols[0], variants=rest)
        if protocols:
            return self._say("compared.under", protocols=protocols[0])
        return self._say("compared.with", variants=rest) if rest else self._say("compared.everywhere")

    def _are_protocols(self, axis: str, variants: Sequence[str]) -> bool:
        return axis == "consensus" and all(one in self._protocols and one not in self._labels[axis] for one in variants)

    def _parts(self, cells: Sequence[str], among: Collection[str]) -> Iterator[Sequence[str]]:
        """Sets that have one name each. Variants of the first axis stay together if the same others go with them."""
        if self.have_one_name(cells, among):
            yield cells
            return
        axis, variants = next(one for one in self._taken(cells).items() if len(one[1]) > 1)
        alike: dict[object, list[str]] = {}
        for variant in variants:
            own = [cell for cell in cells if self._choices[cell][axis] == variant]
            rest = frozenset(tuple({**self._choices[cell], axis: ""}.values()) for cell in own)
            alike.setdefault(rest, []).extend(own)
        if len(alike) == 1:
            alike = {one: [cell for cell in cells if self._choices[cell][axis] == one] for one in variants}
        for some in alike.values():
            yield from self._parts(some, among)

    def _telling(self, cells: Sequence[str], among: Collection[str]) -> _Taken:
        """Without the axes that exclude no further cell; the later ones go first."""
        taken = self._taken(cells)
        for axis in reversed(self._labels) if len(self._choices) > 1 else ():
            fewer = {key: some for key, some in taken.items() if key != axis}
            taken = fewer if self._selected(fewer, among) == len(cells) else taken
        return taken

    def _taken(self, cells: Collection[str]) -> _Taken:
        return {axis: list(dict.fromkeys(self._choices[cell][axis] for cell in cells)) for axis in self._labels}

    def _selected(self, taken: _Taken, among: Collection[str]) -> int:
        return sum(all(self._choices[cell][axis] in some for axis, some in taken.items()) for cell in among)
