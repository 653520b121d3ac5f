"""Supervises the broker of one ledger: kills it for an outage, and fails the run if it exits by itself.

A killed broker is replaced at once, like a crashed office. The offices reconnect while the outage keeps their links
closed, so its length does not include start-up time, which `--speed` would multiply.
"""

import asyncio
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Final

from ipchain.node.broker.server import RunningBroker
from ipchain.simulator.live.processes.broker_proxy import BrokerProxy
from ipchain.simulator.live.processes.fork_client import ProcessFailed

_CHECK_EVERY_S: Final = 0.25


class SupervisedBroker:
    """A broker and the proxies in front of it. `ledger` is empty in a run of one ledger."""

    def __init__(self, broker: RunningBroker, proxies: Sequence[BrokerProxy], ledger: str) -> None:
        self._broker = broker
        self._proxies = proxies
        self._description = f"the broker of the ledger '{ledger}'" if ledger else "the broker"
        self._is_restarting = False

    def check(self) -> None:
        """Raise ProcessFailed if the broker has exited by itself."""
        if not (self._is_restarting or self._broker.runs):
            raise ProcessFailed(self._description, None, self._broker.log)

    async def watch(self) -> None:
        """Check the broker until cancelled."""
        while True:
            self.check()
            await asyncio.sleep(_CHECK_EVERY_S)

    async def restart(self) -> None:
        """Kill the broker, and start another. Do nothing if the one of an earlier outage is still starting."""
        self.check()
        if self._is_restarting:
            return

        self._is_restarting = True
        self._broker.kill()
        for proxy in self._proxies:
            proxy.disconnect_all()

        # Unlike `to_thread`, this waits even if it is cancelled, so that the run stops the new broker too.
        with ThreadPoolExecutor(1) as thread:
            await asyncio.wrap_future(thread.submit(self._broker.start))
        for proxy in self._proxies:
            await proxy.open()
        self._is_restarting = False
