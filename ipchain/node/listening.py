"""Limits the connections of an office's listening sockets, and closes these sockets cleanly.

Every connection takes a file descriptor, and an office without one cannot write to its disk. So a socket keeps a
limited number. A new client is always served, at the cost of an old one, since clients that leak connections never
free a slot.
"""

import asyncio
import os
from collections.abc import Callable
from itertools import islice
from typing import Final

ACCEPTS_PER_TURN: Final = 4
"""The `backlog` for asyncio, which opens so many connections before any of them is counted."""

_USUAL_OPEN_FILES: Final = 1024

_BACKLOG: Final = 4096
"""Linux's default limit. `socket.SOMAXCONN` is fixed when Python is built, and is 128 in conda's builds."""


class ConnectionLimiter:
    """Keeps at most `limit` connections, and proportionally fewer if the process may open under 1,024 files."""

    def __init__(self, limit: int, on_drop: Callable[[], None] = lambda: None) -> None:
        self._limit = max(2, min(limit, limit * os.sysconf("SC_OPEN_MAX") // _USUAL_OPEN_FILES))
        self._on_drop = on_drop
        self._ranks: dict[asyncio.WriteTransport, int] = {}
        """The least recently used first."""

    def mark_active(self, transport: asyncio.WriteTransport, rank: int = 0) -> None:
        """Note a new or active connection. Above the limit, close the lowest in rank of the less active half."""
        self.release(transport)
        self._ranks[transport] = rank
        if len(self._ranks) > self._limit:
            dropped = min(islice(self._ranks, self._limit // 2), key=self._ranks.__getitem__)
            self.release(dropped)
            dropped.abort()
            self._on_drop()

    def release(self, transport: asyncio.WriteTransport) -> None:
        """Free the slot of a connection that has ended."""
        self._ranks.pop(transport, None)


def raise_open_file_limit() -> None:
    """Allow as many open files as Linux does by default, unless the hard limit is lower. macOS allows only 256."""
    import resource  # noqa: PLC0415 - absent on Windows

    soft_limit, hard_limit = resource.getrlimit(resource.RLIMIT_NOFILE)
    if soft_limit < _USUAL_OPEN_FILES <= hard_limit:
        resource.setrlimit(resource.RLIMIT_NOFILE, (_USUAL_OPEN_FILES, hard_limit))


def extend_backlog(server: asyncio.Server) -> None:
    """Lengthen the kernel's accept queue, which asyncio keeps very short. A queued client costs nothing."""
    for listener in server.sockets:
        with listener.dup() as duplicate:
            duplicate.listen(_BACKLOG)


def stop_listening(server: asyncio.Server) -> None:
    """Accept no more, and close the server in the next turn. One turn later, all protocols have their connection.

    asyncio makes a connection's transport one turn after accepting it. If the server is closed by then, the connection
    stays open until it is collected, and its client waits.
    """
    loop = server.get_loop()
    for listener in server.sockets:
        loop.remove_reader(listener.fileno())
    loop.call_soon(server.close)
