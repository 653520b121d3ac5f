"""One connection to a broker: the client, its topics and its send queues.

A callback receives each publish; reading the client library's queue would cost a task per message. The callback
verifies and queues frames, and never calls the office.

Not here: signing, verifying and reconnecting (`port`).
"""

import asyncio
import logging
import socket
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from math import inf
from typing import Any, Final, Self

from aiomqtt import Client, Message, Will

from ipchain.foundation.names import OfficeId
from ipchain.node.broker.address import BrokerAddress, Credentials
from ipchain.node.broker.plan import OPERATOR
from ipchain.node.wire.limits import MAX_FRAME_BYTES, MAX_QUEUED, MIB

MAX_OUTBOX_FRAMES: Final = MAX_QUEUED
MAX_OUTBOX_BYTES: Final = 2 * MIB
"""For each topic."""


class Outbox:
    """The send queue of one QoS level, served round-robin by topic.

    A full topic drops and counts its oldest frames: protocols retransmit, and newer frames matter more.
    """

    __slots__ = ("_batches_frames", "_bytes_by_topic", "_frames_by_topic", "_not_empty", "dropped_count")

    def __init__(self, *, joins: bool = True) -> None:
        self._batches_frames = joins
        """Whether several frames may share a publish."""
        self._frames_by_topic: dict[str, deque[bytes]] = {}
        self._bytes_by_topic: dict[str, int] = {}
        self._not_empty = asyncio.Event()
        self.dropped_count = 0
        """Frames dropped from a full queue."""

    def put(self, topic: str, frame: bytes) -> None:
        """Queue a frame for this topic."""
        frames = self._frames_by_topic.get(topic)
        if frames is None:
            frames = self._frames_by_topic[topic] = deque()
            self._bytes_by_topic[topic] = 0
        frames.append(frame)
        self._bytes_by_topic[topic] += len(frame)
        while len(frames) > MAX_OUTBOX_FRAMES or self._bytes_by_topic[topic] > MAX_OUTBOX_BYTES:
            self._bytes_by_topic[topic] -= len(frames.popleft())
            self.dropped_count += 1
        self._not_empty.set()

    async def take(self) -> tuple[str, bytes]:
        """Wait for frames, and return a topic with as many of them as fit in one publish.

        The caller wakes in the next loop iteration, so frames queued in one iteration leave together.
        """
        while not self._frames_by_topic:
            self._not_empty.clear()
            await self._not_empty.wait()
        topic = next(iter(self._frames_by_topic))
        frames = self._frames_by_topic.pop(topic)
        size = self._bytes_by_topic.pop(topic)
        if size <= MAX_FRAME_BYTES and self._batches_frames:
            return topic, b"".join(frames)
        batch: list[bytes] = []
        free_bytes = MAX_FRAME_BYTES
        while frames and len(frames[0]) <= free_bytes and (self._batches_frames or not batch):
            free_bytes -= len(frames[0])
            batch.append(frames.popleft())
        if frames:
            # The rest goes last, so that a long queue does not starve other topics.
            self._frames_by_topic[topic] = frames
            self._bytes_by_topic[topic] = size - (MAX_FRAME_BYTES - free_bytes)
        return topic, b"".join(batch)


TIMEOUT_S: Final = 5
"""The timeout for every reply of the broker."""

_KEEP_ALIVE_S: Final = 15
_NO_DELAY: Final = ((socket.IPPROTO_TCP, socket.TCP_NODELAY, 1),)
"""Without it every second small message waits 40 ms."""

_LOG: Final = logging.getLogger("ipchain.mqtt")
"""Discards the library's log; `port` logs the same failures with their causes."""
_LOG.addHandler(logging.NullHandler())
_LOG.propagate = False

PublishCallback = Callable[[str, bytes, bool], None]
"""Called with the topic, payload and retain flag of a publish."""


@dataclass(frozen=True, slots=True)
class BrokerLogin:
    """The broker's address and this office's TLS credentials; None for a broker without TLS."""

    address: BrokerAddress
    credentials: Credentials | None = None
    reconnect_after_s: float | None = None
    """A fixed delay before reconnecting; None for a random, growing one."""


class _ClosingClient(Client):
    """A client that always closes its socket. The library's stays open after a timeout or a cancellation."""

    _is_connecting = False
    _has_exited = False

    async def __aenter__(self) -> Self:
        try:
            return await super().__aenter__()
        except BaseException:
            self._mark_exited()
            raise

    async def __aexit__(self, *error: Any) -> None:  # noqa: PYI036 - passed on
        try:
            await super().__aexit__(*error)
        finally:
            self._mark_exited()

    def _client_connect(self) -> None:
        """Runs in a thread, which a cancellation does not stop."""
        self._is_connecting = True
        try:
            super()._client_connect()
        finally:
            self._loop.call_soon_threadsafe(self._on_connect_finished)

    def _on_connect_finished(self) -> None:
        self._is_connecting = False
        self._close_if_exited()

    def _mark_exited(self) -> None:
        self._has_exited = True
        self._loop.call_soon(self._close_if_exited)  # after the calls by which the library registers the socket

    def _close_if_exited(self) -> None:
        if self._has_exited and not self._is_connecting:
            self._client._sock_close()  # noqa: SLF001 - the public way sends a packet first


def create_mqtt_client(login: BrokerLogin, arrived: PublishCallback, will: tuple[str, bytes] | None = None) -> Client:
    """Create a client for one connection; call it on the loop that will use it. Raises BrokerProblem.

    It sets no client id, because a second client with a known id would disconnect this one. `will` is the topic and
    payload that the broker publishes when the connection breaks.
    """

    class CallbackQueue(asyncio.Queue[Message]):
        """Passes each message to the callback instead of storing it."""

        def put_nowait(self, item: Message) -> None:
            payload: Any = item.payload
            arrived(item.topic.value, payload, item.retain)

    return _ClosingClient(
        login.address.host,
        login.address.port,
        queue_type=CallbackQueue,
        will=None if will is None else Will(*will, qos=1),
        tls_context=login.credentials.context() if login.credentials else None,
        socket_options=_NO_DELAY,
        keepalive=_KEEP_ALIVE_S,
        timeout=TIMEOUT_S,
        logger=_LOG,
    )


async def subscribe(client: Client, topics: Sequence[str]) -> None:
    """Subscribe with QoS 1, so that every message arrives with the QoS it was sent with."""
    await client.subscribe([(topic, 1) for topic in topics])


async def publish_queued(outbox: Outbox, client: Client, qos: int) -> None:
    """Publish queued frames until the connection is lost, then raise MqttError."""
    while True:
        topic, payload = await outbox.take()
        # A slow link is no reason to disconnect; the keep-alive detects a dead one.
        await client.publish(topic, payload, qos=qos, timeout=inf)


async def wait_until_lost(client: Client) -> None:
    """Wait until the connection is lost, then raise MqttError."""
    async for _ in client.messages:
        pass


@dataclass(frozen=True, slots=True)
class Topics:
    """The topics of one office: `<network>/from/<sender>/all` and `<network>/to/<receiver>/<sender>`.

    The broker's ACL binds each topic to its sender. `sender_by_topic` covers the incoming topics, this office's
    included.
    """

    broadcast_topic: str
    direct_topics: Mapping[OfficeId, str]
    sender_by_topic: Mapping[str, OfficeId]
    subscriptions: Sequence[str]
    """Every peer's broadcasts and all direct messages, but not its own broadcasts."""


def build_topics(network: str, me: OfficeId, offices: Sequence[OfficeId]) -> Topics:
    """Build the topics of `me` in a network of these offices."""
    from_all = {f"{network}/from/{office}/all": office for office in offices}
    to_me = {f"{network}/to/{me}/{office}": office for office in offices}
    return Topics(
        broadcast_topic=f"{network}/from/{me}/all",
        direct_topics={office: f"{network}/to/{office}/{me}" for office in offices},
        sender_by_topic=from_all | to_me,
        subscriptions=(*(topic for topic, office in from_all.items() if office != me), f"{network}/to/{me}/+"),
    )


def format_status_topic(network: str, office: str) -> str:
    """Return the topic on which an office reports its status to `ipchain network status`."""
    return f"{network}/to/{OPERATOR}/{office}"
