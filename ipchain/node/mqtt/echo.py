"""Self-echo: checks that the broker forwards this office's messages.

Mosquitto reports no error for a publish or subscription that its ACL forbids. So after connecting, an office sends
itself an empty signed frame on both kinds of topic, and repeats it periodically on the direct one. The same frame tells
an older process with this office's key that a newer one runs.

Echoes also measure the link: it is slow if a large echo takes much longer than a small one.
"""

import asyncio
import time
from contextlib import suppress
from math import inf
from typing import Final, Protocol

from aiomqtt import Client
from nacl.bindings import randombytes

from ipchain.errors import ComputerError
from ipchain.foundation.names import MILLISECOND, Micros, OfficeId
from ipchain.ledger.transaction import SignedTransaction
from ipchain.node.mqtt.connection import Topics
from ipchain.node.wire.frame import Header
from ipchain.node.wire.inbox import Envelope
from ipchain.node.wire.node_messages import NodeMessage
from ipchain.node.wire.sealing import FrameSealer
from ipchain.office.footprint import ECHO_EVERY_S


class PortOwner(Protocol):
    """The node as its port sees it. The port calls these methods on its loop; they must not block."""

    def wake(self) -> None:
        """The inbox has a message."""
        ...

    def now(self) -> Micros:
        """Return the time of the office's host."""
        ...

    def is_committed(self, entry: SignedTransaction) -> bool:
        """Return whether the office has committed this entry, which it then need not relay."""
        ...

    def get_current_view(self) -> int:
        """Return the core's current round; votes far beyond it are refused."""
        ...

    def get_encoded_record_count(self) -> int:
        """Return the number of durable records, encoded by `encode_record_count`; 0 unless the office votes."""
        ...

    def get_height(self) -> int:
        """Return the height of the office's ledger."""
        ...

    def on_connected(self) -> None:
        """The port has connected."""
        ...

    def on_message_sent(self, kind: str, header: Header, receivers: tuple[OfficeId, ...]) -> None:
        """A message was signed and queued."""
        ...

    def on_message_received(self, envelope: Envelope) -> None:
        """A message was received and verified."""
        ...

    def handle_node_message(self, peer: OfficeId, message: NodeMessage) -> None:
        """Handle a peer's message that is for the node, not the core. The port has already answered a `Recall`."""
        ...

    def note(self, reason: str, /, **facts: str | int) -> None:
        """Log a reason code with its fields."""
        ...


ECHO_INTERVAL_S: Final = ECHO_EVERY_S
"""The pause between two echoes."""

TIMEOUT_S: Final = 1
"""The timeout for one echo, before the next is sent."""

WARN_AFTER_ECHOES: Final = 3
FAIL_AFTER_ECHOES: Final = 30
"""Unanswered echoes. Counted, not timed, because a suspended process receives nothing."""

SAMPLE_BYTES: Final = 8 * 1024
SAMPLES: Final = 3
SLOW_US: Final = 25 * MILLISECOND
"""A link is slow if every sample takes this much longer than the fastest echo: below about 5 Mbit/s."""

LATE_US: Final = 250 * MILLISECOND
"""If an echo is this late, the link is measured again."""


class NotAuthorised(ComputerError):
    """The broker drops this office's messages on a topic."""

    def __init__(self, topic: str) -> None:
        super().__init__(
            f"the broker does not forward the topic {topic}; let this office write and read there "
            "(nodes/broker/mosquitto.acl shows how)"
        )
        self.topic = topic


class EchoMonitor:
    """Sends and recognises one office's echoes. `round_trip_us` is that of the latest echo."""

    __slots__ = (
        "_echo_received",
        "_fastest_us",
        "_outstanding_echoes",
        "_owner",
        "_sealer",
        "_topics",
        "_working_topics",
        "is_slow",
        "round_trip_us",
    )

    def __init__(self, topics: Topics, direct_topic: str, sealer: FrameSealer, owner: PortOwner) -> None:
        self._topics = (topics.broadcast_topic, direct_topic)
        self._sealer = sealer
        self._owner = owner
        self._outstanding_echoes: dict[bytes, tuple[str, int]] = {}
        """Outstanding echoes, with topic and send time."""
        self._echo_received = asyncio.Event()
        self._working_topics: set[str] = set()
        self.round_trip_us: Micros = 0
        self._fastest_us: float = inf
        self.is_slow = False
        """Whether this connection was found slow."""

    def matches(self, frame: bytes) -> bool:
        """Whether the frame is an outstanding echo. Late ones count, because a busy office reads slowly."""
        sent = self._outstanding_echoes.get(frame)
        if sent is None:
            return False
        topic, sent_ns = sent
        self.round_trip_us = (time.monotonic_ns() - sent_ns) // 1000
        self._fastest_us = min(self._fastest_us, self.round_trip_us)
        self._working_topics.add(topic)
        self._outstanding_echoes = {
            echo: outstanding for echo, outstanding in self._outstanding_echoes.items() if outstanding[0] != topic
        }
        self._echo_received.set()
        return True

    async def measure_link(self, client: Client) -> None:
        """Set `is_slow` for a new connection."""
        self._fastest_us = inf
        self.is_slow = not await self._is_echoed(client, self._topics[1]) or await self._samples_are_slow(client)

    async def _samples_are_slow(self, client: Client) -> bool:
        for _ in range(SAMPLES):
            if not await self._is_echoed(client, self._topics[1], randombytes(SAMPLE_BYTES)):
                break
            if self.round_trip_us - self._fastest_us < SLOW_US:
                return False
        return True

    async def run(self, client: Client, *, measures: bool = False) -> None:
        """Send echoes while the connection lasts. Raises NotAuthorised if a topic has never worked."""
        to_all, direct_topic = self._topics
        self._outstanding_echoes.clear()  # echoes of an earlier connection are lost
        # Subscribe only for this check, or every own broadcast would come back.
        await client.subscribe(to_all)
        await self._send(client, to_all)
        await client.unsubscribe(to_all)
        while True:
            await self._send(client, direct_topic)
            if measures and not self.is_slow and self.round_trip_us - self._fastest_us > LATE_US:
                self.is_slow = await self._samples_are_slow(client)
            await asyncio.sleep(ECHO_INTERVAL_S)

    async def _send(self, client: Client, topic: str) -> None:
        unanswered = 0
        while not await self._is_echoed(client, topic):
            unanswered += 1
            if unanswered == WARN_AFTER_ECHOES:
                # Permissions are to blame only if the topic has never worked.
                reason = "connection-silent" if topic in self._working_topics else "not-authorised"
                self._owner.note(reason, topic=topic)
            if unanswered >= FAIL_AFTER_ECHOES and topic not in self._working_topics:
                raise NotAuthorised(topic)

    async def _is_echoed(self, client: Client, topic: str, sample: bytes = b"") -> bool:
        self._echo_received.clear()
        frame = sample or self._sealer.seal_to_self()
        self._outstanding_echoes[frame] = topic, time.monotonic_ns()
        await client.publish(topic, frame, timeout=inf)
        with suppress(TimeoutError):
            async with asyncio.timeout(TIMEOUT_S):
                await self._echo_received.wait()
        return self._echo_received.is_set()
