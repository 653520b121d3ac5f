"""What faults can break inside simulated offices: `staging.breakable.Innards`.

Not here: disks (`reopening`), where exactly an office stops (`fuse`), messages that wait (`doorway`).
"""

from collections.abc import Mapping

from ipchain.names import Micros, OfficeId
from ipchain.scenario.faults import Boundary, DiskTrouble
from ipchain.simulation.office_host import OfficeHost
from ipchain.simulation.recovery import Recovery
from ipchain.simulation.service_queue import ServiceQueue


class SimulatedFaultInjector:
    """Those of every office of one world."""

    def __init__(
        self, hosts: Mapping[OfficeId, OfficeHost], queues: Mapping[OfficeId, ServiceQueue], recovery: Recovery | None
    ) -> None:
        self._hosts = hosts
        self._queues = queues
        self._recovery = recovery

    def break_disk(self, now: Micros, office: OfficeId, how: DiskTrouble) -> None:
        """Its disk falls ill."""
        self._disks().break_disk(now, office, how)

    def repair_disk(self, now: Micros, office: OfficeId, how: DiskTrouble) -> int:
        """Its disk is well again."""
        return self._disks().repair_disk(now, office, how)

    def disk_struck(self, office: OfficeId, how: DiskTrouble) -> int:
        """How often the illness has struck so far."""
        return self._disks().struck(office, how)

    def set_crash_point(self, office: OfficeId, at: Boundary) -> None:
        """It stops the next time that it comes to this point."""
        self._hosts[office].crash_point = at

    def clear_crash_point(self, office: OfficeId) -> bool:
        """It stops there no more."""
        host = self._hosts[office]
        struck, host.crash_point = host.crash_point is None, None
        return struck

    def slow_down(self, office: OfficeId, each_us: Micros) -> int:
        """Its doorway lets messages through one by one."""
        return self._queues[office].slow_down(each_us)

    def _disks(self) -> Recovery:
        assert self._recovery is not None  # there is one wherever the scenario has such a fault
        return self._recovery
