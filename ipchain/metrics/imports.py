"""The import of existing rights: how long each office took, and how many records were left out."""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from typing import Final

from msgspec import Struct, field

from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.metrics.metric import BulkFold, MakeRule, SampleFilter, ValueAndCount, bind_to_fold, of_samples
from ipchain.names import Height, Micros, OfficeId
from ipchain.rights.actions import IMPORT
from ipchain.trace import EntryExecuted, Event, ImportBegan, OfficeStarted
from ipchain.trace.copies import Copies


class OfficeImport(Struct):
    """One office's import, in records. `waiting` has the size of each entry that no office has executed yet.

    `unreadable` were left out when the files were read, `refused` by the ledger for the reasons `reasons`. `done` is
    when the office itself had executed its last entry.
    """

    office: OfficeId
    began: Micros
    records: int
    unreadable: int
    waiting: dict[str, int]
    entered: int = 0
    refused: int = 0
    reasons: dict[str, None] = field(default_factory=dict)
    height: Height = 0
    done: Micros | None = None

    @property
    def catch_up_us(self) -> Micros | None:
        """None unless all that could be read is entered."""
        return None if self.done is None or self.refused else self.done - self.began


class Imports(BulkFold):
    """Follows the import of each office."""

    __slots__ = ("by_office",)
    watches: Final[tuple[type[Event], ...]] = (EntryExecuted, Copies, ImportBegan, OfficeStarted)
    """`Copies` never stands for an import."""

    def __init__(self) -> None:
        self.by_office: dict[OfficeId, OfficeImport] = {}

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Imports begin, and offices execute their entries."""
        for now, event in records:
            if type(event) is EntryExecuted:
                if event.verb == IMPORT and event.reason not in KEY_FAULTS and event.signer in self.by_office:
                    _count(self.by_office[event.signer], event)
                    self._note_end(now, event)
            elif type(event) is OfficeStarted:
                self._note_end(now, event)
            elif type(event) is ImportBegan:
                total = event.unreadable + sum(size for _, size in event.entries)
                self.by_office[event.office] = OfficeImport(
                    event.office, now, total, event.unreadable, dict(event.entries)
                )

    def _note_end(self, now: Micros, event: EntryExecuted | OfficeStarted) -> None:
        one = self.by_office.get(event.office)
        if one is not None and one.done is None and not one.waiting and event.height >= one.height:
            one.done = now


def _count(one: OfficeImport, event: EntryExecuted) -> None:
    size = one.waiting.pop(event.reference, 0)
    if size:
        one.height = max(one.height, event.height)
    if size and event.outcome == "refused":
        one.refused += size
        one.reasons[event.reason] = None
    else:
        one.entered += size


def catch_up_time(imports: Imports, stat: str, cut: SampleFilter) -> ValueAndCount:
    """One sample for each office; no figure while one of them is incomplete."""
    times = [one.catch_up_us for one in _chosen(imports, cut)]
    return (None, 0) if None in times else of_samples(stat, [time or 0 for time in times])


def refused_records(imports: Imports, _stat: str, cut: SampleFilter) -> ValueAndCount:
    """The share of all records; no figure while entries wait for the ledger."""
    chosen = _chosen(imports, cut)
    records = sum(one.records for one in chosen)
    if not records or any(one.waiting for one in chosen):
        return None, 0
    return Fraction(sum(one.unreadable + one.refused for one in chosen), records), records


def _chosen(imports: Imports, cut: SampleFilter) -> list[OfficeImport]:
    """The imports that were under way inside the windows, or over before them all: a warm-up does not hide them."""
    return [
        one
        for one in imports.by_office.values()
        if cut.office in {None, one.office}
        and any(
            one.began < last and (last > cut.end or one.done is None or one.done >= first)
            for first, last in cut.windows
        )
    ]


RULES: Final[Mapping[str, MakeRule]] = {
    "catch_up_time": bind_to_fold(Imports, catch_up_time),
    "refused_records": bind_to_fold(Imports, refused_records),
}
