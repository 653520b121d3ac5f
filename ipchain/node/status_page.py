"""`/metrics` for Prometheus and `/health`, on a loopback port.

The server answers only GET requests with a local Host header, so that web pages cannot read it through a browser. It
never shows the contents of the ledger.
"""

import asyncio
import json
from collections import Counter
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Final, Literal, NamedTuple

from ipchain.errors import ComputerError
from ipchain.identity.purposes import KeyRole
from ipchain.node.broker.expiry import RENEW, Expiry
from ipchain.node.control_messages import NodeStatus
from ipchain.node.listening import ACCEPTS_A_TURN, Connections, let_many_wait, stop_listening
from ipchain.node.mqtt.port import MqttPort
from ipchain.recovery.restart import State

Labels = Mapping[str, str]


class Figure(NamedTuple):
    """A metric with its values by label."""

    name: str
    kind: Literal["gauge", "counter"]
    help: str
    values: Iterable[tuple[Labels, int]]


_KEYLESS: Final[Mapping[str, str]] = {
    KeyRole.CONSENSUS.value: "its consensus key was revoked: its votes do not count until it has a new one",
    KeyRole.EVENT.value: "its event key was revoked: its entries do not count until it has a new one",
}
"""By the role of a key that was revoked and not replaced."""

_NONE: Final[Labels] = {}
_ESCAPES: Final = str.maketrans({"\\": r"\\", '"': r"\"", "\n": r"\n"})


def figures_of(status: NodeStatus, port: MqttPort, events: Counter[str], *, has_room: bool) -> tuple[Figure, ...]:
    """All metrics of a node."""

    def one(value: int) -> tuple[tuple[Labels, int]]:
        return ((_NONE, value),)

    refused = [({"reason": reason, "peer": peer or ""}, count) for (reason, peer), count in port.refused.items()]
    dropped = [({"peer": peer, "class": traffic.value}, count) for (peer, traffic), count in port.dropped.items()]
    happened = [({"event": kind}, count) for kind, count in events.items()]
    unsendable = [({"kind": kind}, count) for kind, count in port.unsendable.items()]
    return (
        Figure("height", "gauge", "Blocks on the ledger of this office.", one(status.height)),
        Figure("round", "gauge", "Term or view of its core.", one(status.round)),
        Figure("waiting_entries", "gauge", "Entries that are not on the ledger.", one(status.waiting)),
        Figure("may_vote", "gauge", "0 in quarantine.", one(status.may_vote)),
        Figure("connected", "gauge", "1 while connected to the broker.", one(port.is_connected)),
        Figure("heard", "gauge", "1 while enough peers accept its messages.", one(status.is_heard)),
        Figure("certificate_expiry_seconds", "gauge", "Unix time; 0 without TLS.", one(status.certificate_expires_s)),
        Figure("has_room", "gauge", "0 when the disk has little room left.", one(has_room)),
        Figure("deposits_whole", "gauge", "0 while a deposit is missing or damaged.", one(not status.deposits)),
        Figure("keeps_up", "gauge", "0 while overloaded.", one(port.keeps_up)),
        Figure("echo_us", "gauge", "Round trip to the broker in microseconds.", one(port.round_us)),
        Figure("waiting_messages", "gauge", "Messages that wait to be dealt with.", one(port.waiting)),
        Figure("connections_total", "counter", "How often it connected.", one(port.connections)),
        Figure("events_total", "counter", "What happened, by kind of event.", happened),
        Figure("refused_frames_total", "counter", "Rejected frames, by reason and sender.", refused),
        Figure("dropped_messages_total", "counter", "Messages dropped from a full inbox.", dropped),
        Figure("unsaid_frames_total", "counter", "Frames dropped from a full outbox.", one(port.unsaid)),
        Figure("unsendable_messages_total", "counter", "Messages beyond the limits of the wire.", unsendable),
    )


def exposition(figures: Iterable[Figure]) -> str:
    """The text format of Prometheus, version 0.0.4."""
    return "".join(f"{line}\n" for figure in figures for line in _lines(figure))


def ailment(status: NodeStatus) -> str:
    """Why the office is unhealthy; empty if it is healthy."""
    if status.certificate_expires_s and (expiry := Expiry.at_second(status.certificate_expires_s)).has_passed:
        return f"its TLS certificate {expiry}; {RENEW}, and copy the new one to the office"
    if status.disagreement:
        return status.disagreement
    if not status.has_room:
        return "its disk is nearly full, so it refuses requests; free some space"
    if not status.role:
        return "it waits to begin"
    if status.hears and not status.is_heard and not status.keyless:
        peers = ", ".join(status.unheard_by)
        return f"it is connected, but not heard by {peers}: they are down or cut off, or reject its messages"
    if status.role == State.ASKING:
        return "it waits for its peers to confirm that its store is up to date"
    if not status.may_vote:
        return f"it is in quarantine: its store was found {status.found}"
    if not status.hears:
        return "it is not connected to its broker"
    if status.height < status.needed_height:
        return f"it is catching up, and requests wait until it has block {status.needed_height}"
    if status.leader is None:
        return "it knows of no leader"
    if status.keyless:
        return _KEYLESS[status.keyless]
    return status.deposits


def _lines(figure: Figure) -> Iterator[str]:
    yield f"# HELP ipchain_{figure.name} {figure.help}"
    yield f"# TYPE ipchain_{figure.name} {figure.kind}"
    for labels, value in figure.values:
        inside = ",".join(f'{name}="{text.translate(_ESCAPES)}"' for name, text in labels.items())
        yield f"ipchain_{figure.name}{{{inside}}} {value:d}" if inside else f"ipchain_{figure.name} {value:d}"


ADDRESS: Final = "127.0.0.1"
HOSTS: Final = frozenset({"127.0.0.1", "localhost"})

_MOST_BYTES: Final = 8192
_MOST_CLIENTS: Final = 64
_PATIENCE_S: Final = 5
_TEXT: Final = "text/plain; version=0.0.4; charset=utf-8"
_REASONS: Final = {
    200: "OK",
    400: "Bad Request",
    403: "Forbidden",
    404: "Not Found",
    405: "Method Not Allowed",
    503: "Service Unavailable",
}


class StatusPage:
    """`figures` returns the metrics as text, `ailment` why the office is unhealthy; `fail` receives any bug."""

    def __init__(
        self, figures: Callable[[], str], ailment: Callable[[], str], fail: Callable[[BaseException], None]
    ) -> None:
        self._figures = figures
        self._ailment = ailment
        self._fail = fail
        self._connections = Connections(_MOST_CLIENTS)
        self._server: asyncio.Server | None = None

    async def open(self, port: int) -> int:
        """Listen there; 0 lets the system choose. Returns the port. Raises ComputerError."""
        try:
            self._server = await asyncio.start_server(
                self._serve, ADDRESS, port, limit=_MOST_BYTES, backlog=ACCEPTS_A_TURN
            )
            let_many_wait(self._server)
        except (OSError, OverflowError) as error:
            why = getattr(error, "strerror", "") or error
            raise ComputerError(f"cannot open the status page on port {port}: {why}") from error
        number: int = self._server.sockets[0].getsockname()[1]
        return number

    def close(self) -> None:
        """Stop listening."""
        if self._server is not None:
            stop_listening(self._server)

    async def _serve(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        """Answer one request and close the connection."""
        self._connections.use(writer.transport)
        try:
            async with asyncio.timeout(_PATIENCE_S):
                asked = await reader.readuntil(b"\r\n\r\n")
                status, kind, body = self.answer(asked.decode("latin-1"))
                content = body.encode()
                head = (
                    f"HTTP/1.1 {status} {_REASONS[status]}\r\nContent-Type: {kind}\r\n"
                    f"Content-Length: {len(content)}\r\n"
                    "X-Content-Type-Options: nosniff\r\nCache-Control: no-store\r\nConnection: close\r\n\r\n"
                )
                writer.write(head.encode() + content)
                await writer.drain()
        except (OSError, asyncio.IncompleteReadError, asyncio.LimitOverrunError):
            pass  # malformed or slow requests get no answer
        except Exception as error:  # noqa: BLE001 - whatever else it is, it is our bug
            self._fail(error)
        finally:
            self._connections.forget(writer.transport)
            writer.close()

    def answer(self, asked: str) -> tuple[int, str, str]:
        """Status, content type and content for the head of a request."""
        first, *rest = asked.split("\r\n")
        words = first.split(" ")
        headers = {name.strip().lower(): value.strip() for name, _, value in (line.partition(":") for line in rest)}
        if len(words) != 3:
            return 400, _TEXT, "this is no request\n"
        if headers.get("host", "").rpartition(":")[0] not in HOSTS and headers.get("host") not in HOSTS:
            return 403, _TEXT, "ask for this page by the name localhost\n"
        if words[0] != "GET":
            return 405, _TEXT, "this page can only be read\n"
        if words[1] == "/metrics":
            return 200, _TEXT, self._figures()
        if words[1] == "/health":
            ailment = self._ailment()
            return (
                (503 if ailment else 200),
                "application/json",
                json.dumps({"well": not ailment, "why": ailment}) + "\n",
            )
        return 404, _TEXT, "there are /metrics and /health\n"
