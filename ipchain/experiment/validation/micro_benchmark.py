"""V18: what requests and replies of 4 kB cost under PBFT (Castro and Liskov, OSDI 1999, section 7.2, table 1).

One client calls an operation that does nothing. The time per message and the speed of the lines are fitted on the
paper's unreplicated server alone. Four PBFT replicas then run on that network: the client sends its request to the
primary, and waits for two replies, of which one has the result (section 5.1).

Not here: the time for cryptography, which the lone server does not show; tentative execution; read-only operations.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, cast

from msgspec import Struct

from ipchain.consensus.core import NOTHING, Broadcast, Commit, Core, Effect, Message, Send
from ipchain.experiment.validation.core_simulation import CoreWorld
from ipchain.experiment.validation.decisions import quiet
from ipchain.experiment.validation.rows import Extent, Measurement, Row, equal, near
from ipchain.experiment.validation.seats import Lines, Papers, Seats, entry
from ipchain.names import MILLISECOND, SECOND, Micros, OfficeId

SIZES: Final = {"0/0": (0, 0), "4/0": (4096, 0), "0/4": (0, 4096)}
"""Bytes of argument and result."""
ALONE_MS: Final = {"0/0": 0.82, "4/0": 4.62, "0/4": 4.66}
REPLICATED_MS: Final = {"0/0": 3.35, "4/0": 14.19, "0/4": 8.01}


class _Request(Struct, frozen=True, array_like=True):
    argument: bytes


class _Reply(Struct, frozen=True, array_like=True):
    result: bytes
    has_result: bool


class _Client:
    """Sends one request, and notes when it has the result and enough replies."""

    def __init__(self, server: OfficeId, argument_bytes: int, replies: int) -> None:
        self._request = Send(server, cast("Message", _Request(bytes(argument_bytes))))
        self._missing, self._has_result = replies, False
        self.took_us: Micros | None = None

    def start(self, now: Micros) -> Sequence[Effect]:
        return [self._request]

    def receive(self, now: Micros, sender: OfficeId, reply: _Reply) -> Sequence[Effect]:
        self._missing -= 1
        self._has_result |= reply.has_result
        if self._missing <= 0 and self._has_result and self.took_us is None:
            self.took_us = now
        return NOTHING


class _Server:
    """Replies at once, or with a `core` when that has committed the request."""

    def __init__(self, reply: Send, core: Core | None, papers: Papers, peers: Sequence[OfficeId]) -> None:
        self._reply, self._core, self._papers, self._peers = reply, core, papers, peers

    def start(self, now: Micros) -> Sequence[Effect]:
        return NOTHING if self._core is None else list(self._outward(self._core.start(now)))

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        return NOTHING if self._core is None else list(self._outward(self._core.timeout(now, timer)))

    def receive(self, now: Micros, sender: OfficeId, message: object) -> Sequence[Effect]:
        if self._core is None:
            return [self._reply]
        if not isinstance(message, _Request):
            return list(self._outward(self._core.receive(now, sender, cast("Message", message))))
        self._papers.file(now, entry(1, max(8, len(message.argument))))
        return list(self._outward(self._core.request(now)))

    def _outward(self, effects: Sequence[Effect]) -> Iterator[Effect]:
        for effect in effects:
            if isinstance(effect, Broadcast):
                # The client does not hear the replicas.
                yield from (Send(peer, effect.message) for peer in self._peers)
            elif isinstance(effect, Commit):
                self._papers.enter(effect)
                yield self._reply
            else:
                yield effect


def fitted(alone_ms: Mapping[str, float]) -> Lines:
    """An empty call is two messages, each of which occupies its receiver. What 4 kB add gives the speed of a line."""
    extra_ms = (alone_ms["4/0"] + alone_ms["0/4"]) / 2 - alone_ms["0/0"]
    return Lines(1, bandwidth_bps=round(8 * 4096 * 1000 / extra_ms), processing_us=round(alone_ms["0/0"] * 500))


def response_ms(servers: int, lines: Lines, argument_bytes: int, result_bytes: int) -> float:
    """The client's time for one call to a lone server, or to so many PBFT replicas."""
    seats, everybody = Seats(servers, 1), Seats(servers + 1, 1)
    (place,) = set(everybody.places) - set(seats.offices)
    client = _Client(seats.offices[0], argument_bytes, (servers - 1) // 3 + 1)
    machines: dict[OfficeId, object] = {place: client}
    for office in seats.offices:
        papers, has_result = Papers(office), office == seats.offices[-1]
        core = seats.core(office, quiet("pbft", seats.offices[0]), papers=papers) if servers > 1 else None
        reply = Send(place, cast("Message", _Reply(bytes(result_bytes * has_result), has_result)))
        machines[office] = _Server(reply, core, papers, [peer for peer in seats.offices if peer != office])
    cores = cast("dict[OfficeId, Core]", machines)
    world = CoreWorld(
        everybody.places, cores, everybody.network(lines), lambda *_: None, processing_us=lines.processing_us
    )
    world.run(SECOND)
    assert client.took_us is not None, servers
    return client.took_us / MILLISECOND


def rerun(_extent: Extent) -> Iterator[Row]:
    """The fit, then the times with replication, then their shape."""
    lines = fitted(ALONE_MS)
    alone, ours = ({name: response_ms(servers, lines, *sizes) for name, sizes in SIZES.items()} for servers in (1, 4))
    yield from (near(f"{name}, lone server (fitted)", ALONE_MS[name], alone[name], "ms", 5) for name in SIZES)
    yield from (near(f"{name}, PBFT", REPLICATED_MS[name], ours[name], "ms", 25) for name in SIZES)
    yield equal("by time", _order(REPLICATED_MS.__getitem__), _order(ours.__getitem__))
    yield equal(
        "by overhead",
        _order(lambda name: REPLICATED_MS[name] / ALONE_MS[name]),
        _order(lambda name: ours[name] / alone[name]),
    )
    yield near(
        "cost of 4 kB, request over reply", _request_over_reply(REPLICATED_MS), _request_over_reply(ours), "", 25
    )


def _order(value: Callable[[str], float]) -> str:
    return " < ".join(sorted(SIZES, key=value))


def _request_over_reply(times_ms: Mapping[str, float]) -> float:
    return (times_ms["4/0"] - times_ms["0/0"]) / (times_ms["0/4"] - times_ms["0/0"])


MICRO_BENCHMARK: Final = Measurement(
    "V18",
    "PBFT: requests and replies of 4 kB",
    "Castro and Liskov, Practical Byzantine Fault Tolerance, 1999, table 1",
    "one client, four replicas, argument/result in kB; costs fitted on the paper's unreplicated server alone",
    rerun,
)
