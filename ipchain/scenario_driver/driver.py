"""Plays the steps, load and faults of a scenario on any world, and keeps the legal calendar."""

from collections.abc import Collection
from typing import Final

from ipchain.names import Micros, OfficeId
from ipchain.scenario_driver.clients import Clients
from ipchain.scenario_driver.end_state import OfficeAtEnd, record_end_state
from ipchain.scenario_driver.faults import Faults
from ipchain.scenario_driver.host import DriverHost
from ipchain.scenario_driver.run_calendar import RunCalendar
from ipchain.scenario_driver.topology import Topology
from ipchain.trace import Listeners


class ScenarioDriver:
    """Drives one run. Drivers that are given the same `calendar` see each other's jumps."""

    def __init__(self, world: DriverHost, topology: Topology, calendar: RunCalendar | None = None) -> None:
        self.calendar: Final = calendar or RunCalendar(world.scenario.calendar)
        self._world = world
        self._clients = Clients(world, self.calendar, self.restart_if_free)
        self._faults = Faults(world, topology)

    @property
    def listeners(self) -> Listeners:
        """The events that the world must pass to the driver as they happen."""
        return {**self._clients.listeners, **self._faults.listeners}

    def begin(self) -> None:
        """Schedule the faults, then steps and load: at the same moment a fault comes first."""
        self._faults.plan()
        self._clients.plan()

    def restart_if_free(self, now: Micros, office: OfficeId) -> None:
        """Restart an office that is down, unless an active fault keeps it down."""
        self._faults.restart_if_free(now, office)

    def close(self, now: Micros) -> None:
        """Record the hit counts of the faults that are still active at the end of the run."""
        self._faults.close(now)
        self._clients.close(now)

    def record_end_state(self, now: Micros, offices: Collection[OfficeAtEnd]) -> None:
        """Record the ledger and the registers of every office."""
        scenario = self._world.scenario
        held = (right for holdings in scenario.holdings for right in holdings.named)
        record_end_state(now, self.calendar.legal_date(now), offices, scenario.steps, self._world.record, held)
