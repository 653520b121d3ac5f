"""Indexes the recordals of a right, so that matching a request to its contract need not read them all."""

from typing import Final

from msgspec import Struct

from ipchain.foundation.names import Digest, OfficeId
from ipchain.rights.contract_terms import Recordal
from ipchain.rights.licences import Licence
from ipchain.rights.right import Right

_MAX_INDEXED_RIGHTS: Final = 256


class EqualRecordals(Struct):
    """The recordals with one digest of terms. `by_request` has the contract of each original request."""

    by_contract: dict[str, list[Recordal]] = {}
    by_request: dict[tuple[OfficeId, str], str] = {}
    first_offices: set[OfficeId] = set()
    stated_days: set[int] = set()


class RecordalIndex(Struct):
    """The `recordals` of a right by contract and by terms, and its `licences` by entry, each in their order."""

    recordals: tuple[Recordal, ...] = ()
    by_contract: dict[str, list[Recordal]] = {}
    by_terms: dict[Digest, EqualRecordals] = {}
    licences: tuple[Licence, ...] = ()
    licences_by_entry: dict[Digest, list[Licence]] = {}


class RecordalIndexCache:
    """The indexes of the most recently used rights."""

    def __init__(self) -> None:
        self._indexes: dict[str, RecordalIndex] = {}

    def index(self, right: Right) -> RecordalIndex:
        """Return the right's index. It is only to be read, and valid until the next call."""
        index = self._indexes.pop(right.id, None) or RecordalIndex()
        has_same_recordals = right.recordals[: len(index.recordals)] == index.recordals
        if not has_same_recordals or right.licences[: len(index.licences)] != index.licences:
            index = RecordalIndex()
        for recordal in right.recordals[len(index.recordals) :]:
            index.by_contract.setdefault(recordal.contract, []).append(recordal)
            equals = index.by_terms.setdefault(recordal.terms, EqualRecordals())
            equals.by_contract.setdefault(recordal.contract, []).append(recordal)
            equals.by_request.setdefault((recordal.first_office, recordal.first_reference), recordal.contract)
            equals.first_offices.add(recordal.first_office)
            equals.stated_days.add(recordal.signed_on)
        index.recordals = right.recordals
        for licence in right.licences[len(index.licences) :]:
            index.licences_by_entry.setdefault(licence.entry, []).append(licence)
        index.licences = right.licences

        if len(self._indexes) >= _MAX_INDEXED_RIGHTS:
            del self._indexes[next(iter(self._indexes))]
        self._indexes[right.id] = index
        return index
