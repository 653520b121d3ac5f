"""What faults can break inside simulated offices: `staging.breakable.Innards`.

Not here: disks (`reopening`), where exactly an office stops (`fuse`), messages that wait (`doorway`).
"""

from typing import TYPE_CHECKING

from ipchain.names import Micros, OfficeId
from ipchain.scenario.faults import Boundary, DiskTrouble
from ipchain.simulation.recovery import Recovery

if TYPE_CHECKING:
    from ipchain.simulation.world import SimulatedWorld


class SimulatedFaultInjector:
    """Those of every office of one world."""

    __slots__ = ("_world",)

    def __init__(self, world: "SimulatedWorld") -> None:
        self._world = world

    def break_disk(self, now: Micros, office: OfficeId, how: DiskTrouble) -> None:
        """Its disk falls ill."""
        self._reopening().spoil(now, office, how)

    def repair_disk(self, now: Micros, office: OfficeId, how: DiskTrouble) -> int:
        """Its disk is well again."""
        return self._reopening().spare(now, office, how)

    def disk_struck(self, office: OfficeId, how: DiskTrouble) -> int:
        """How often the illness has struck so far."""
        return self._reopening().struck(office, how)

    def set_crash_point(self, office: OfficeId, at: Boundary) -> None:
        """It stops the next time that it comes to this point."""
        self._world.hosts[office].fuse = at

    def clear_crash_point(self, office: OfficeId) -> bool:
        """It stops there no more."""
        host = self._world.hosts[office]
        struck, host.fuse = host.fuse is None, None
        return struck

    def burden(self, office: OfficeId, each_us: Micros) -> int:
        """Its doorway lets messages through one by one."""
        return self._world.doorways[office].burden(each_us)

    def _reopening(self) -> Recovery:
        assert self._world.reopening is not None  # there is one wherever the scenario has such a fault
        return self._world.reopening
