"""Simulate the links between offices and the clients of the load, so that requests and replies take time.

The clients of an office share one link, which carries one message at a time in each direction and loses none. If a
single server replaces the offices, the clients also cross the distance from their home office to that server.
"""

from collections.abc import Callable
from functools import partial

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import Replied
from ipchain.foundation.trace.events import Resource
from ipchain.office.state import Request
from ipchain.rights.actions import request_bytes
from ipchain.scenario.driver.host import DriverHost
from ipchain.scenario.driver.load_acts import pad_filing
from ipchain.scenario.driver.saturation import SaturationMonitor
from ipchain.scenario.sections.costs import ClientLine
from ipchain.scenario.sections.network import compute_delays


class ClientLinks:
    """All links between clients and offices in one run."""

    def __init__(self, world: DriverHost, saturation: SaturationMonitor) -> None:
        scenario = world.scenario
        self._world = world
        self._settings = scenario.clients or ClientLine()
        self._distances_us = compute_delays(scenario.listed_offices, scenario.network) if scenario.is_lone else {}
        self._saturation = saturation

    def send_request(
        self, now: Micros, home: OfficeId, server: OfficeId, action: Request, deliver: Callable[[Request, Micros], None]
    ) -> None:
        """Send a request from a client at `home`. A filing is padded, so that the offices carry its size too."""
        size_bytes = max(request_bytes(action), self._settings.request_bytes)
        padded_action = pad_filing(action, self._settings.request_bytes)
        arrival = self._compute_arrival(now, home, server, "client-requests", size_bytes)
        self._world.at(arrival, partial(deliver, padded_action))

    def send_reply(
        self, home: OfficeId, server: OfficeId, reference: str, on_reply: Callable[[Micros], None] | None, now: Micros
    ) -> None:
        """Send the reply to an executed request, and call `on_reply` when it reaches the client."""

        def arrive(then: Micros) -> None:
            self._world.record(then, Replied(reference, server))
            if on_reply is not None:
                on_reply(then)

        arrival = self._compute_arrival(now, server, home, "client-replies", self._settings.reply_bytes)
        self._world.at(arrival, arrive)

    def _compute_arrival(
        self, now: Micros, sender: OfficeId, receiver: OfficeId, direction: Resource, size_bytes: int
    ) -> Micros:
        """Queue a message on its link, and return when it arrives."""
        sent_at = now
        bandwidth_bps = self._settings.bandwidth_bps
        if bandwidth_bps is not None:
            home = sender if direction == "client-requests" else receiver
            link = self._saturation.track(direction, home, bandwidth_bps=bandwidth_bps)
            transmission_us = -(-size_bytes * 8_000_000 // bandwidth_bps)  # rounded up
            sent_at = link.occupy(now, transmission_us)
        return sent_at + self._settings.delay_us + self._distances_us.get((sender, receiver), 0)
