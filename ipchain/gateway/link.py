"""A gateway's single connection to its office, which is reopened when the office has restarted."""

import asyncio
from contextlib import AsyncExitStack
from pathlib import Path

from ipchain.errors import ComputerError
from ipchain.names import OfficeId
from ipchain.node.control_client import ControlClient, connect


class OfficeConnection:
    """The gateway's connection to its office.

    `registers` are the offices of the network. They are empty until the first connection.
    """

    def __init__(self, office_code: OfficeId, data_folder: Path) -> None:
        self.office_code = office_code
        self.data_folder = data_folder
        self.registers: tuple[OfficeId, ...] = ()
        self._client: ControlClient | None = None
        self._exit_stack = AsyncExitStack()
        self._connect_lock = asyncio.Lock()

    async def get_client(self) -> ControlClient:
        """Return the connection, and open it first if necessary.

        Raises OfficeGone, ComputerError, and RequestRefused if the office runs an older release.
        """
        async with self._connect_lock:
            if self._client is None or self._client.gone.is_set():
                await self.close()
                client = await self._exit_stack.enter_async_context(connect(self.data_folder))
                status = await client.standing()
                if status.office != self.office_code:
                    raise ComputerError(f"the office in {self.data_folder} is {status.office}, not {self.office_code}")
                await client.members()  # fails on an office of an older release, which must not get any filing
                self._client = client
                self.registers = status.registers
            return self._client

    async def close(self) -> None:
        """Close the connection."""
        await self._exit_stack.aclose()
