"""Faults that hit offices: they stop, freeze, have no room on their disk, or read the time off a wrong clock.

Faults may overlap: an office that several of them hold starts, or goes on, when the last one lets it.

Not here: what that does to an office (each host).
"""

from collections.abc import Sequence
from typing import Protocol, assert_never, runtime_checkable

from ipchain.names import Micros, OfficeId
from ipchain.scenario.faults import Busy, Byzantine, Crash, DiskFault, DiskTrouble, Fault, FullDisk, Pause, Skew
from ipchain.scenario_driver.host import FaultInjector, FaultTarget
from ipchain.scenario_driver.office_clock import ClockError
from ipchain.trace import Event, FaultHit
from ipchain.trace.events import Lied

OfficeFault = Crash | Busy | Pause | FullDisk | DiskFault | Skew


class OfficeFaults:
    """How many faults hold each office at the moment."""

    def __init__(self, world: FaultTarget, offices: tuple[OfficeId, ...]) -> None:
        self._world = world
        self._crashes: dict[OfficeId, int] = dict.fromkeys(offices, 0)
        self._pauses: dict[OfficeId, int] = dict.fromkeys(offices, 0)
        self._full: dict[OfficeId, int] = dict.fromkeys(offices, 0)
        self._disk_faults: dict[str, tuple[DiskTrouble, tuple[OfficeId, ...]]] = {}
        self._busy: dict[str, tuple[Micros, tuple[OfficeId, ...]]] = {}
        self._crash_points: dict[str, tuple[OfficeId, ...]] = {}
        """Who is to stop at a point of its own, by fault."""
        self._skews: dict[str, tuple[ClockError, tuple[OfficeId, ...]]] = {}

    def begin(self, now: Micros, fault: Fault, what: OfficeFault, targets: tuple[OfficeId, ...]) -> None:
        """From now on it holds them."""
        match what:
            case Crash(_, at):
                if at is not None:
                    self._crash_points[fault.id] = targets
                for office in targets:
                    self._crashes[office] += 1
                    if at is None:
                        self._world.crash(now, office)
                    else:
                        self._injector().set_crash_point(office, at)
            case Busy(_, each_us):
                self._busy[fault.id] = (each_us, targets)
                self._slow_down(targets)
            case Pause():
                for office in targets:
                    self._pauses[office] += 1
                    if self._pauses[office] == 1:
                        self._world.pause(now, office)
            case FullDisk():
                for office in targets:
                    self._full[office] += 1
                    if self._full[office] == 1:
                        self._world.fill_disk(now, office)
            case DiskFault(_, how):
                self._disk_faults[fault.id] = (how, targets)
                for office in targets:
                    self._injector().break_disk(now, office, how)
            case Skew(_, by_us, drift_ppm, is_frozen, coarse_us):
                self._skews[fault.id] = (ClockError(now, by_us, drift_ppm, is_frozen, coarse_us), targets)
                self._set_clocks(now, targets)
            case _:
                assert_never(what)

    def end(self, now: Micros, fault: Fault, what: OfficeFault, targets: tuple[OfficeId, ...]) -> None:
        """It lets them go."""
        match what:
            case Crash(_, at):
                struck = 0
                for office in targets:
                    self._crashes[office] -= 1
                    if at is not None:
                        struck += self._injector().clear_crash_point(office)
                    self.restart_if_free(now, office)
                if at is not None:
                    del self._crash_points[fault.id]
                    self._world.record(now, FaultHit(fault.id, struck))
            case Busy():
                del self._busy[fault.id]
                self._world.record(now, FaultHit(fault.id, self._slow_down(targets)))
            case Pause():
                for office in targets:
                    self._pauses[office] -= 1
                    if self._pauses[office] == 0:
                        self._world.resume(now, office)
            case FullDisk():
                for office in targets:
                    self._full[office] -= 1
                    if self._full[office] == 0:
                        self._world.make_room(now, office)
                        self.restart_if_free(now, office)
            case DiskFault(_, how):
                del self._disk_faults[fault.id]
                times = 0
                for office in targets:
                    times += self._injector().repair_disk(now, office, how)
                    self.restart_if_free(now, office)
                self._world.record(now, FaultHit(fault.id, times))
            case Skew():
                del self._skews[fault.id]
                self._set_clocks(now, targets)
            case _:
                assert_never(what)

    def close(self, now: Micros) -> None:
        """The run is over: say how often those struck that are still in force."""
        for name, targets in self._crash_points.items():
            self._world.record(
                now, FaultHit(name, sum(self._injector().clear_crash_point(office) for office in targets))
            )
        for name, (_, targets) in self._busy.items():
            self._world.record(now, FaultHit(name, self._slow_down(targets)))
        for name, (how, targets) in self._disk_faults.items():
            self._world.record(
                now, FaultHit(name, sum(self._injector().disk_struck(office, how) for office in targets))
            )

    def _slow_down(self, offices: Sequence[OfficeId]) -> int:
        """Let each be as slow as all that is in force makes it; returns how many messages were held up until now."""
        return sum(
            self._injector().slow_down(office, sum(each_us for each_us, slow in self._busy.values() if office in slow))
            for office in offices
        )

    def _injector(self) -> FaultInjector:
        fault_injector = self._world.fault_injector
        assert fault_injector is not None, "a host without them refuses the scenario (scenario.simulated_only)"
        return fault_injector

    def restart_if_free(self, now: Micros, office: OfficeId) -> None:
        """Whoever is down starts again, once nothing keeps it down: without room it would stop at once."""
        if not self._crashes[office] and not self._full[office] and self._world.status(office) is None:
            self._world.restart(now, office)

    def _set_clocks(self, now: Micros, offices: Sequence[OfficeId]) -> None:
        for office in offices:
            errors = [error for error, targets in self._skews.values() if office in targets]
            self._world.set_clock(now, office, errors)


# Faults that make offices lie. They may overlap: an office then lies in the ways of all that are in force.
#
# A lie needs an occasion: who never leads cannot lie about what it proposes. So each fault says at its end how many it
# led to.
#
# Not here: what lies with it (`dishonesty`), and the ways to lie (`ipchain.adversary`).


@runtime_checkable
class SupportsByzantine(Protocol):
    """A host whose offices can be dishonest. Others are not asked to play such a scenario."""

    def behave(self, now: Micros, office: OfficeId, behaviours: tuple[str, ...]) -> None:
        """From now on the office lies in these ways, in their order; none: it is honest again."""
        ...


class ActiveByzantineFaults:
    """What is in force at the moment, by fault."""

    def __init__(self, world: FaultTarget) -> None:
        self._world = world
        self._lies: dict[str, Byzantine] = {}
        self._lie_counts: dict[str, int] = {}
        """How many lies each fault in force has led to."""

    def begin(self, now: Micros, fault: str, what: Byzantine) -> None:
        """From now on it lies in these ways too."""
        self._lies[fault] = what
        self._lie_counts[fault] = 0
        self._apply(now, what.office)

    def end(self, now: Micros, fault: str) -> None:
        """It lies in these ways no more."""
        self._apply(now, self._lies.pop(fault).office)
        self._world.record(now, FaultHit(fault, self._lie_counts.pop(fault)))

    def observe(self, _now: Micros, event: Event) -> None:
        """Somebody lied."""
        assert isinstance(event, Lied)
        for fault, what in self._lies.items():
            if event.office == what.office and event.how in what.behaviours:
                self._lie_counts[fault] += 1

    def close(self, now: Micros) -> None:
        """The run is over: say how many lies those led to that are still in force."""
        for fault, count in self._lie_counts.items():
            self._world.record(now, FaultHit(fault, count))

    def _apply(self, now: Micros, office: OfficeId) -> None:
        ways = dict.fromkeys(way for lie in self._lies.values() if lie.office == office for way in lie.behaviours)
        assert isinstance(self._world, SupportsByzantine), self._world
        self._world.behave(now, office, tuple(ways))
