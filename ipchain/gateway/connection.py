"""One connection of a client: uvicorn's protocol on httptools, with the limits that it lacks."""

import asyncio
from typing import ClassVar, Final, cast

from httptools import HttpParserError, HttpParserUpgrade, HttpRequestParser
from uvicorn.protocols.http.httptools_impl import HttpToolsProtocol, RequestResponseCycle

from ipchain.gateway.refusals import Refusal
from ipchain.node.control_messages import FrameWriter
from ipchain.node.listening import Connections

MOST_CONNECTIONS: Final = 512
MOST_HEAD_BYTES: Final = 16 * 1024
MOST_PIPELINED: Final = 100
"""Requests that a client sends ahead of their answers. One more closes its connection."""

LONG_HEAD: Final = Refusal(
    431, "too-long", f"address and headers have at most {MOST_HEAD_BYTES:,} bytes", "shorten them"
)
_NOT_HTTP: Final = Refusal(
    400, "not-http", "the request cannot be read as HTTP/1.1", "percent-encode blanks and other letters in the address"
)


class Connection(HttpToolsProtocol):
    """A connection beyond the limit closes a quiet one, if possible one that never sent a request."""

    _places: ClassVar = Connections(MOST_CONNECTIONS)
    _unanswered: tuple[RequestResponseCycle, ...] = ()
    """The open requests before the newest one."""
    _unfinished_bytes = 0
    """Received since the parser last gave a head or a piece of a body."""

    def connection_made(self, transport: asyncio.Transport) -> None:  # type: ignore[override]
        """Take a place."""
        super().connection_made(transport)
        self._places.use(transport)
        self._outgoing = FrameWriter(transport)

    def connection_lost(self, exc: Exception | None) -> None:
        """Free the place, and end all its requests; uvicorn ends only the last."""
        self._places.forget(self.transport)
        for cycle in self._unanswered:
            cycle.disconnected = True
            cycle.message_event.set()
        super().connection_lost(exc)

    def data_received(self, data: bytes) -> None:
        """Parse the bytes, and answer what cannot be parsed in the form of every other error."""
        self._unset_keepalive_if_required()
        self._unfinished_bytes += len(data)
        try:
            while data:
                data = self._parse(data)
        except HttpParserError:
            self._end_with(_NOT_HTTP)
        else:
            if self._unfinished_bytes > MOST_HEAD_BYTES:
                self._end_with(LONG_HEAD)
        self._places.use(self.transport, rank=int(bool(self.cycle)))

    def on_headers_complete(self) -> None:
        """Start or queue the request."""
        earlier: tuple[RequestResponseCycle | None, ...] = (*self._unanswered, self.cycle)
        self._unanswered = tuple(one for one in earlier if one and not one.response_complete)
        if len(self._unanswered) > MOST_PIPELINED or self.parser.get_method() == b"CONNECT":
            raise HttpParserError
        self._unfinished_bytes = 0
        if not self.parser.should_upgrade():
            super().on_headers_complete()
            self.cycle.transport = cast("asyncio.Transport", self._outgoing)  # one write for head and body

    def on_body(self, body: bytes) -> None:
        """Pass it to the request, which has its own limit."""
        self._unfinished_bytes = 0
        super().on_body(body)

    def _parse(self, data: bytes) -> bytes:
        """Returns what has to be parsed again.

        `curl --http2` and Java offer an upgrade with their first request, and httptools then skips its body. So such a
        request is parsed again without the offer.
        """
        try:
            self.parser.feed_data(data)
        except HttpParserUpgrade as upgrade:
            line = b"%b %b HTTP/1.1\r\n" % (self.parser.get_method(), self.url)
            self.parser = HttpRequestParser(self)
            return line + _lines([one for one in self.headers if one[0] != b"upgrade"]) + data[upgrade.args[0] :]
        return b""

    def _should_upgrade(self) -> bool:
        """Keeps uvicorn from ending a request that is parsed again."""
        return True

    def _end_with(self, refusal: Refusal) -> None:
        cycle: RequestResponseCycle | None = self.cycle
        # Otherwise the client would take it for the answer to an earlier request.
        if (
            cycle is None
            or cycle.response_complete
            or (cycle.more_body and not (cycle.response_started or self.pipeline))
        ):
            answer, problem = refusal.response(), refusal.problem
            line = f"HTTP/1.1 {problem.status} {problem.title}\r\n".encode()
            self._outgoing.write(line + _lines([(b"connection", b"close"), *answer.raw_headers]) + answer.body)
        self._outgoing.close()


def _lines(headers: list[tuple[bytes, bytes]]) -> bytes:
    return b"".join(b"%b: %b\r\n" % one for one in headers) + b"\r\n"
