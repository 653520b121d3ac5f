"""The registry of right holders: which of the offices' records refer to the same holder.

An office enrols a holder under its own spelling. The record gets the identifier of the holder that it matches best,
or else a new one. Mistakes are corrected by merging two holders or splitting records off, which takes effect only
when a second office requests the same correction. An identifier is never reused for another holder, and a split
restores an identifier that a merge removed.

Not here: comparing spellings (`holder_names`), and notifying other ledgers (`ipchain.interop.registry`).
"""

from collections.abc import Sequence
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.identity.holder_names import (
    NameSimilarity,
    NormalisedSpelling,
    Spelling,
    compare_spellings,
    normalise_spelling,
)

MAX_CHARACTERS: Final = 200
"""The maximum length of a name, an address, or the name of a record."""

MAX_CANDIDATES_PER_KEY: Final = 64
"""A spelling is compared with only this many of the newest records per index key, to bound the cost of an entry."""


class EnrolHolder(Struct, frozen=True, array_like=True, tag=252):
    """Add a record. `party` is the holder's name in the office's own register; it is not used for matching."""

    record: str
    party: PartyId
    spelling: Spelling


class MergeHolders(Struct, frozen=True, array_like=True, tag=253):
    """Merge the holders of these two records. The older identifier is kept."""

    first: str
    second: str


class SplitHolder(Struct, frozen=True, array_like=True, tag=254):
    """Separate these records from their holder; together they become a new holder."""

    records: tuple[str, ...]


HolderAct = EnrolHolder | MergeHolders | SplitHolder


class HolderRecord(Struct, frozen=True, array_like=True):
    """Maps an office's `party` to the identifier `holder` (from 1). `version` counts changes of the identifier."""

    record: str
    office: OfficeId
    party: PartyId
    holder: int
    version: int = 0


HolderActResult = tuple[HolderRecord, ...] | str
"""The records that an act changed, or the reason code of a refusal. Empty if the act awaits a second office."""


class HolderRegistry:
    """One office's replica of the registry of holders. `records` is read-only."""

    __slots__ = ("_by_key", "_former_identifiers", "_last_identifier", "_records_by_holder", "_requested_by", "records")

    def __init__(self) -> None:
        self.records: Final[dict[str, HolderRecord]] = {}
        self._records_by_holder: dict[int, list[str]] = {}
        self._by_key: dict[tuple[str, ...], list[tuple[str, NormalisedSpelling]]] = {}
        """The index for matching: each record and its normalised spelling, under each of the spelling's keys."""
        self._former_identifiers: dict[str, list[int]] = {}
        """The identifiers that each record lost in merges."""
        self._requested_by: dict[tuple[object, ...], OfficeId] = {}
        """The office that first requested each correction."""
        self._last_identifier = 0

    def execute(self, office: OfficeId, act: HolderAct) -> HolderActResult:
        """Execute an act of this office."""
        match act:
            case EnrolHolder():
                return self._enrol(office, act)
            case MergeHolders():
                return self._merge(office, act)
            case SplitHolder():
                return self._split(office, act)

    def _enrol(self, office: OfficeId, act: EnrolHolder) -> HolderActResult:
        spelling = act.spelling
        required_texts = (act.record, act.party, spelling.name.strip(), spelling.country)
        if not all(required_texts):
            return "spelling-impossible"
        if max(map(len, (*required_texts, spelling.name, spelling.address))) > MAX_CHARACTERS:
            return "spelling-impossible"
        if not (spelling.name + spelling.address).isascii():
            return "spelling-impossible"
        if act.record in self.records:
            return "record-exists"

        normalised = normalise_spelling(spelling)
        holder = self._find_best_match(normalised) or self._allocate_identifier()
        for key in normalised.iter_index_keys():
            self._by_key.setdefault(key, []).append((act.record, normalised))
        self._records_by_holder.setdefault(holder, []).append(act.record)
        self.records[act.record] = HolderRecord(act.record, office, act.party, holder)
        return (self.records[act.record],)

    def _find_best_match(self, normalised: NormalisedSpelling) -> int:
        """Return the oldest of the holders that match best, or 0 if none matches."""
        candidates: dict[str, NormalisedSpelling] = {}
        for key in normalised.iter_index_keys():
            candidates.update(self._by_key.get(key, [])[-MAX_CANDIDATES_PER_KEY:])
        scored_holders = {
            (compare_spellings(normalised, candidate), self.records[record].holder)
            for record, candidate in candidates.items()
        }
        best_score = max((score for score, _ in scored_holders), default=NameSimilarity.NONE)
        if best_score > NameSimilarity.NAME_ONLY:
            return min(holder for score, holder in scored_holders if score == best_score)

        # A match by name alone counts only if it fits a single holder and there is no namesake.
        holders_with_same_name = [holder for score, holder in scored_holders if score != NameSimilarity.NONE]
        if best_score == NameSimilarity.NAME_ONLY and len(holders_with_same_name) == 1:
            return holders_with_same_name[0]
        return 0

    def _merge(self, office: OfficeId, act: MergeHolders) -> HolderActResult:
        if act.first not in self.records or act.second not in self.records:
            return "record-unknown"
        older_holder, newer_holder = sorted((self.records[act.first].holder, self.records[act.second].holder))
        if older_holder == newer_holder:
            return "one-holder-already"
        records = (act.first, act.second)
        pending_result = self._waits(office, ("merge", *sorted(records)), records)
        if pending_result is not None:
            return pending_result

        moved_records = tuple(self._records_by_holder[newer_holder])
        for record in moved_records:
            self._former_identifiers.setdefault(record, []).append(newer_holder)
        return self._move(moved_records, newer_holder, older_holder)

    def _split(self, office: OfficeId, act: SplitHolder) -> HolderActResult:
        records = sorted(set(act.records))
        if not records or any(record not in self.records for record in records):
            return "record-unknown"
        holder, *other_holders = {self.records[record].holder for record in records}
        if other_holders or len(records) == len(self._records_by_holder[holder]):
            return "nothing-to-split"
        pending_result = self._waits(office, ("split", *records), records)
        if pending_result is not None:
            return pending_result

        new_holder = self._find_former_identifier(records) or self._allocate_identifier()
        return self._move(records, holder, new_holder)

    def _find_former_identifier(self, records: Sequence[str]) -> int:
        """Return the latest identifier that all these records lost in a merge and that is not in use, or 0."""
        for identifier in reversed(self._former_identifiers.get(records[0], ())):
            if identifier in self._records_by_holder:
                continue
            if all(identifier in self._former_identifiers.get(record, ()) for record in records):
                return identifier
        return 0

    def _waits(
        self, office: OfficeId, correction: tuple[object, ...], records: Sequence[str]
    ) -> HolderActResult | None:
        """Register a request for a correction. Return the act's result while it must wait, or None to go ahead.

        The correction goes ahead when a second office requests it. A request lapses when one of its records changes.
        """
        versions = sorted((record, self.records[record].version) for record in records)
        request = (*correction, *versions)
        if request not in self._requested_by:
            self._requested_by[request] = office
            return ()
        return "second-office-needed" if self._requested_by[request] == office else None

    def _move(self, records: Sequence[str], source: int, target: int) -> tuple[HolderRecord, ...]:
        """Move the records from the holder `source` to `target`, and return their new versions."""
        moved_records = set(records)
        remaining_records = [record for record in self._records_by_holder.pop(source) if record not in moved_records]
        if remaining_records:
            self._records_by_holder[source] = remaining_records
        self._records_by_holder.setdefault(target, []).extend(records)

        for record in records:
            previous = self.records[record]
            self.records[record] = replace(previous, holder=target, version=previous.version + 1)
        return tuple(self.records[record] for record in records)

    def _allocate_identifier(self) -> int:
        self._last_identifier += 1
        return self._last_identifier
