"""Finds the links, processors and disks that are saturated, and reports each as `Saturated` when the run ends.

A resource is saturated during a period of at least 2 s in which it is busy for at least 90 % of the time. The length
of its queue does not matter, so the definition also holds for senders that limit their backlog.
"""

from array import array
from bisect import bisect_left
from collections import defaultdict
from collections.abc import Sequence
from typing import Final

from ipchain.names import SECOND, Micros, OfficeId
from ipchain.scenario_driver.host import DriverHost
from ipchain.trace import NEVER, Event, Saturated, Sent
from ipchain.trace.events import Resource

MIN_SATURATION_US: Final[Micros] = 2 * SECOND

IDLE_WEIGHT: Final = 9
"""Idle time cancels nine times as much busy time, so the balance is positive exactly above 90 % utilisation."""

Period = tuple[Micros, Micros, Micros]
"""The start, end and busy time of a saturated period."""


class BusyTime:
    """Finds the saturated periods of one resource from the intervals in which it is busy.

    A period ends where its balance of busy and weighted idle time peaks. So the sparse traffic after a burst does not
    lengthen it.
    """

    __slots__ = ("_balance", "_busy_us", "_peak", "_periods", "_since", "free_at")

    def __init__(self) -> None:
        self.free_at: Micros = 0
        self._periods: list[Period] = []
        self._since: Micros = 0
        self._busy_us: Micros = 0
        self._balance = 0
        self._peak = (0, 0, 0)
        """The highest balance of the current period, its time, and the busy time until then."""

    def occupy(self, now: Micros, duration_us: Micros) -> Micros:
        """Queue work behind the earlier work, and return when it ends."""
        if now > self.free_at:
            self._balance -= IDLE_WEIGHT * (now - self.free_at)
            self.free_at = now
            if self._balance < 0 or self._balance < self._peak[0] - MIN_SATURATION_US:
                self._begin_period(now)

        self.free_at += duration_us
        self._busy_us += duration_us
        self._balance += duration_us
        if self._balance >= self._peak[0]:
            self._peak = (self._balance, self.free_at, self._busy_us)
        return self.free_at

    def abort(self, now: Micros) -> None:
        """Drop the work that remains, because the office has crashed."""
        self._periods = self.list_periods(now)
        self._peak = (0, self._since, 0)
        self._begin_period(now)
        self.free_at = now

    def _begin_period(self, now: Micros) -> None:
        _, until, busy_us = self._peak
        if until - self._since >= MIN_SATURATION_US:
            self._periods.append((self._since, until, busy_us))
        self._since = now
        self._busy_us = self._balance = 0
        self._peak = (0, now, 0)

    def list_periods(self, end: Micros) -> list[Period]:
        """List the saturated periods, without the backlog that remains at `end`."""
        _, peak_at, peak_busy_us = self._peak
        periods = []
        for since, until, busy_us in (*self._periods, (self._since, peak_at, peak_busy_us)):
            clipped_until = min(until, end)
            if clipped_until - since >= MIN_SATURATION_US:
                periods.append((since, clipped_until, busy_us * (clipped_until - since) // (until - since)))
        return periods


class OfficeBusyTime(BusyTime):
    """The busy time of a processor that does nothing while its disk syncs, as under `costs`.

    The two can saturate the office together although neither is 90 % busy, so their time is added up.
    """

    __slots__ = ("_sync_lengths_us", "_sync_starts")

    def __init__(self) -> None:
        super().__init__()
        self._sync_starts = array("q")
        self._sync_lengths_us = array("q")

    def wait_for_disk(self, now: Micros, duration_us: Micros) -> Micros:
        """Count a sync as busy time, and return when it ends."""
        self._sync_starts.append(now)
        self._sync_lengths_us.append(duration_us)
        return self.occupy(now, duration_us)

    def find_main_resource(self, period: Period) -> Resource:
        """Return which of the two took the larger part of the busy time in this period."""
        since, until, busy_us = period
        first_index = bisect_left(self._sync_starts, since)
        end_index = bisect_left(self._sync_starts, until)
        disk_us = sum(self._sync_lengths_us[first_index:end_index])
        return "disk" if 2 * disk_us > busy_us else "processor"


class SaturationMonitor:
    """The busy time of all limited resources of one ledger.

    Processors, disks and the links of clients report their own work. That of the network comes from the `Sent` events.
    """

    def __init__(self, world: DriverHost) -> None:
        self._world = world
        self._resources: dict[tuple[Resource, OfficeId, OfficeId | None, int | None], BusyTime] = defaultdict(BusyTime)

    def track(
        self, resource: Resource, office: OfficeId, peer: OfficeId | None = None, bandwidth_bps: int | None = None
    ) -> BusyTime:
        """Return the busy time of a resource. The arguments are those of `Saturated`."""
        return self._resources[resource, office, peer, bandwidth_bps]

    def track_office(self, office: OfficeId) -> OfficeBusyTime:
        """Begin to track the processor and the disk of an office as one resource."""
        busy_time = self._resources["processor", office, None, None] = OfficeBusyTime()
        return busy_time

    def begin(self) -> None:
        """Begin to read the messages, if any bandwidth is limited."""
        network = self._world.scenario.network
        if not (network.uplink_bps or network.bandwidth_bps or any(link.bandwidth_bps for link in network.links)):
            return
        self._world.trace.add_tap(self._read_messages)

    def _read_messages(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Occupy uplinks and links as the network model does: a lost message occupies only the uplink."""
        resources = self._resources
        get_link = self._world.get_link
        uplink_bps = self._world.scenario.network.uplink_bps
        for now, event in records:
            if type(event) is not Sent:
                continue
            sender = event.sender
            scaled_bits = event.size_bytes * 8 * SECOND
            previous_receiver = None
            for receiver, arrival in zip(event.receivers, event.arrivals, strict=True):
                if receiver == previous_receiver:  # the network made this duplicate
                    continue
                previous_receiver = receiver

                start = now
                if uplink_bps:
                    start = resources["uplink", sender, None, uplink_bps].occupy(now, -(-scaled_bits // uplink_bps))
                link_bps = get_link(sender, receiver).bandwidth_bps
                if link_bps and arrival != NEVER:
                    resources["link", sender, receiver, link_bps].occupy(start, -(-scaled_bits // link_bps))

    def close(self, now: Micros) -> None:
        """Record each resource that was saturated. The trace must have been flushed."""
        for (resource, office, peer, bandwidth_bps), busy_time in self._resources.items():
            periods_by_resource: dict[Resource, list[Period]] = defaultdict(list)
            for period in busy_time.list_periods(now):
                cause = busy_time.find_main_resource(period) if isinstance(busy_time, OfficeBusyTime) else resource
                periods_by_resource[cause].append(period)

            for cause, periods in periods_by_resource.items():
                windows = tuple((since, until) for since, until, _ in periods)
                busy_us = sum(period_busy_us for _, _, period_busy_us in periods)
                self._world.record(now, Saturated(cause, office, peer, bandwidth_bps, windows, busy_us))
