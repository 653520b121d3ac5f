"""Indexes the licences of a right, so that a rule need not read those that have expired or do not concern it."""

from bisect import bisect_left, insort
from collections import defaultdict
from collections.abc import Iterable
from datetime import date
from itertools import compress, count
from operator import ne
from typing import Final, Literal, get_args

from ipchain.rights.records.licences import Licence

IndexedField = Literal["number", "entry", "exclusive", "licensee", "parent_number"]

_INDEXED_FIELDS: Final = get_args(IndexedField)
_NO_END: Final = date.max.toordinal() + 1


class LicenceIndex:
    """Groups the places in `licences` by the value of each indexed field, and sorts each group by the end of term."""

    def __init__(self) -> None:
        self.licences: tuple[Licence, ...] = ()
        self._groups: defaultdict[tuple[str, object], list[tuple[int, int]]] = defaultdict(list)

    def update(self, licences: tuple[Licence, ...]) -> None:
        """Make this the index of these licences. Only those that differ from the last ones are read."""
        has_only_grown = licences[: len(self.licences)] == self.licences
        changed_places = (
            [] if has_only_grown else list(compress(count(), map(ne, self.licences, licences, strict=False)))
        )
        for place in (*changed_places, *range(len(licences), len(self.licences))):
            licence = self.licences[place]
            for field in _INDEXED_FIELDS:
                group = self._groups[field, getattr(licence, field)]
                del group[bisect_left(group, (_get_end(licence), place))]
        for place in (*changed_places, *range(len(self.licences), len(licences))):
            licence = licences[place]
            for field in _INDEXED_FIELDS:
                insort(self._groups[field, getattr(licence, field)], (_get_end(licence), place))
        self.licences = licences

    def find_places(self, field: IndexedField, value: object, unexpired_on: date | None = None) -> list[int]:
        """Find the places of the licences with this value, in order. With a day, only those that end after it."""
        group = self._groups.get((field, value), [])
        start = bisect_left(group, (unexpired_on.toordinal() + 1, 0)) if unexpired_on else 0
        return sorted(place for _, place in group[start:])

    def list_with_heads(self, places: Iterable[int]) -> list[Licence]:
        """List the licences at these places and all that they were granted under, in order, for `clip_sublicences`."""
        all_places: set[int] = set()
        new_places = set(places)
        while new_places:
            all_places |= new_places
            numbers = {self.licences[place].parent_number for place in new_places}
            new_places = {place for number in numbers for place in self.find_places("number", number)} - all_places
        return [self.licences[place] for place in sorted(all_places)]


def _get_end(licence: Licence) -> int:
    return licence.until.toordinal() if licence.until else _NO_END
