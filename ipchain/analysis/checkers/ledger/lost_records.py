"""Which offices may have forgotten what they signed, and since when."""

from typing import Final

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import Event, FaultBegan, OfficeStarted, StoreOpened
from ipchain.scenario.model import Scenario


class LostRecords:
    """An office forgets only when it starts from a new or damaged store. Feed it the events in `watches`."""

    watches: Final[tuple[type[Event], ...]] = (FaultBegan, StoreOpened, OfficeStarted)

    def __init__(self, scenario: Scenario) -> None:
        self._damaging_faults = {fault.id for fault in scenario.faults if fault.may_lose_records}
        self._damaged: set[OfficeId] = set()
        self._lost_at: dict[OfficeId, Micros] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Note a damaged or replaced store, or a start from one."""
        match event:
            case FaultBegan() if event.fault in self._damaging_faults:
                self._damaged.update(event.targets)
            case StoreOpened() if not event.records:
                self._damaged.add(event.office)
            case OfficeStarted(again=True) if event.office in self._damaged:
                self._lost_at[event.office] = now
            case _:
                pass

    def may_have_forgotten(self, office: OfficeId, since: Micros = 0) -> bool:
        """Return whether the office may have lost what it stored at this time. By default, at any time so far."""
        return office in self._lost_at and since <= self._lost_at[office]
