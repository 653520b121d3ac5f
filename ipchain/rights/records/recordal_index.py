"""Indexes the recordals of a right, so that matching a request to its contract need not read them all."""

from typing import Final

from msgspec import Struct, field

from ipchain.foundation.names import Digest, OfficeId
from ipchain.rights.records.contract_terms import Recordal
from ipchain.rights.records.licence_index import LicenceIndex
from ipchain.rights.records.right import Right

_MAX_INDEXED_RIGHTS: Final = 256


class EqualRecordals(Struct):
    """The recordals with one digest of terms. `by_request` has the contract of each original request.

    `places` has the place of each contract in `by_contract`. `by_day` has the contracts by each day that one of their
    recordals states, or 0.
    """

    by_contract: dict[str, list[Recordal]] = {}
    by_request: dict[tuple[OfficeId, str], str] = {}
    first_offices: set[OfficeId] = set()
    places: dict[str, int] = {}
    by_day: dict[int, set[str]] = {}


class RecordalIndex(Struct):
    """The `recordals` of a right by contract and by terms, each in their order, and the index of its licences."""

    recordals: tuple[Recordal, ...] = ()
    by_contract: dict[str, list[Recordal]] = {}
    by_terms: dict[Digest, EqualRecordals] = {}
    licences: LicenceIndex = field(default_factory=LicenceIndex)


class RecordalIndexCache:
    """The indexes of the most recently used rights."""

    def __init__(self) -> None:
        self._indexes: dict[str, RecordalIndex] = {}

    def index(self, right: Right) -> RecordalIndex:
        """Return the right's index. It is only to be read, and valid until the next call."""
        index = self._indexes.pop(right.id, None) or RecordalIndex()
        if right.recordals[: len(index.recordals)] != index.recordals:
            index = RecordalIndex(licences=index.licences)
        for recordal in right.recordals[len(index.recordals) :]:
            index.by_contract.setdefault(recordal.contract, []).append(recordal)
            equals = index.by_terms.setdefault(recordal.terms, EqualRecordals())
            equals.by_contract.setdefault(recordal.contract, []).append(recordal)
            equals.by_request.setdefault((recordal.first_office, recordal.first_reference), recordal.contract)
            equals.first_offices.add(recordal.first_office)
            equals.places.setdefault(recordal.contract, len(equals.places))
            equals.by_day.setdefault(recordal.signed_on, set()).add(recordal.contract)
        index.recordals = right.recordals
        index.licences.update(right.licences)

        if len(self._indexes) >= _MAX_INDEXED_RIGHTS:
            del self._indexes[next(iter(self._indexes))]
        self._indexes[right.id] = index
        return index
