"""A gateway's one connection to its office, which it opens again when the office has restarted."""

import asyncio
from contextlib import AsyncExitStack
from pathlib import Path

from ipchain.errors import ComputerError
from ipchain.names import OfficeId
from ipchain.node.control_client import ControlClient, connect


class OfficeLink:
    """`data` is the data folder of the office `code`. `registers` are known after the first connection."""

    def __init__(self, code: OfficeId, data: Path) -> None:
        self.code = code
        self.data = data
        self.registers: tuple[OfficeId, ...] = ()
        self._client: ControlClient | None = None
        self._open = AsyncExitStack()
        self._connecting = asyncio.Lock()

    async def client(self) -> ControlClient:
        """The connection. Raises OfficeGone, RequestRefused beside an older release, and ComputerError."""
        async with self._connecting:
            if self._client is None or self._client.gone.is_set():
                await self.close()
                client = await self._open.enter_async_context(connect(self.data))
                status = await client.standing()
                if status.office != self.code:
                    raise ComputerError(f"the office in {self.data} is {status.office}, not {self.code}")
                await client.members()  # an office of an older release lacks it, and must get no filing
                self._client, self.registers = client, status.registers
            return self._client

    async def close(self) -> None:
        """End the connection."""
        await self._open.aclose()
