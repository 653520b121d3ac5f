"""A `host.Port` over MQTT: signs outgoing messages, verifies incoming ones, and reconnects.

The port does not trust the broker. It detects forbidden topics by `echo` and ignores retained messages. A lost
connection loses messages, which protocols retransmit.
"""

import asyncio
import time
from collections import Counter, deque
from collections.abc import Callable
from contextlib import suppress
from enum import Enum
from math import inf
from random import Random
from typing import Final

from aiomqtt import Client, MqttError

from ipchain.consensus.core import Message
from ipchain.consensus.raft.messages import AppendEntries, Heartbeat
from ipchain.errors import ComputerError
from ipchain.foundation.encoding import size_bytes
from ipchain.foundation.names import SECOND, Micros, OfficeId
from ipchain.identity.keys import Signer
from ipchain.ledger.transaction import SignedTransaction
from ipchain.node.broker.errors import BrokerProblem
from ipchain.node.broker.expiry import RENEWAL_ADVICE, CertificateExpiry, read_expiry
from ipchain.node.broker.probe import probe
from ipchain.node.mqtt import pacing
from ipchain.node.mqtt.connection import (
    BrokerLogin,
    Outbox,
    build_topics,
    create_mqtt_client,
    format_status_topic,
    publish_queued,
    subscribe,
    wait_until_lost,
)
from ipchain.node.mqtt.echo import EchoMonitor, PortOwner
from ipchain.node.task_group import run_until_one_ends
from ipchain.node.wire.frame import Header, split_frames, unpack
from ipchain.node.wire.inbox import Envelope, Inbox
from ipchain.node.wire.kinds import Kind, map_newest_kinds
from ipchain.node.wire.last_heard import Recall, Recalled
from ipchain.node.wire.limits import MAX_ENTRIES
from ipchain.node.wire.members import Consortium
from ipchain.node.wire.node_messages import NODE_MESSAGES, Gone, NodeMessage, StartHints
from ipchain.node.wire.opener import FrameOpener
from ipchain.node.wire.reasons import Reason, WireError
from ipchain.node.wire.sealing import FrameSealer, Unsendable
from ipchain.office.messages import Relay
from ipchain.office.send_queue import Traffic, may_overtake, prepare_outgoing

OVERLOAD_STEP_US: Final[Micros] = 2 * SECOND
"""How long the inbox may stay over half full before the next step of load shedding."""


class LoadShedding(Enum):
    """The steps of load shedding."""

    NONE = "it takes everything"
    REFUSE_REQUESTS = "nothing new is taken in"
    DROP_INBOX = "and what waits is dropped, once"


class OverloadDetector:
    """Decides when to shed load. `shedding` is the lasting state: NONE or REFUSE_REQUESTS.

    After OVERLOAD_STEP_US with an inbox over half full, the office refuses requests and relayed entries; their senders
    retry. After as long again it drops the whole inbox, and its protocol fetches the decided blocks instead.
    """

    __slots__ = ("_full_since", "shedding")

    def __init__(self) -> None:
        self._full_since: Micros | None = None
        self.shedding = LoadShedding.NONE

    def update(self, now_us: Micros, *, is_half_full: bool) -> LoadShedding:
        """Return the step for this monotonic time. DROP_INBOX is returned once, then the interval restarts."""
        if not is_half_full:
            self._full_since, self.shedding = None, LoadShedding.NONE
            return self.shedding
        if self._full_since is None:
            self._full_since = now_us
        elif now_us - self._full_since >= OVERLOAD_STEP_US:
            self._full_since = now_us
            if self.shedding is LoadShedding.REFUSE_REQUESTS:
                return LoadShedding.DROP_INBOX
            self.shedding = LoadShedding.REFUSE_REQUESTS
        return self.shedding


SHORTEST_WAIT_S: Final = 0.2
LONGEST_WAIT_S: Final = 5.0
"""Bounds of the random, growing delay before reconnecting."""

NON_VOTER_DELAY_S: Final = 3
"""Extra delay for a non-voting process: a voting one with the same certificate needs the connection more."""

PROBE_EVERY_ATTEMPTS: Final = 8
"""The second attempt in each series of this many failures is followed by a probe for the cause."""

REPORT_EVERY_S: Final = 2
CERTIFICATE_WARNING_EVERY_S: Final = 24 * 3600

CONTESTED_DISCONNECTS: Final = 3
CONTESTED_WITHIN_S: Final = 60
"""This many lost connections in this time suggest that another client uses this office's certificate."""


class KeyElsewhere(ComputerError):
    """Another process signs with this office's key, and has a higher instance number."""

    def __init__(self, office: OfficeId, unshared: range = range(0)) -> None:
        """`unshared` are the blocks that this process decided as the hub, and that no peer is known to have."""
        advice = "Find out which copy of the office's folder is the right one, and start only that one"
        if unshared:
            advice += (
                f". As the hub it decided the blocks from {unshared[0]} to {unshared[-1]}, which the others may lack; "
                "if you keep the other copy, repeat their filings there, with their --reference"
            )
        super().__init__(f"another process runs as {office} with the same key, so this one stops. {advice}")


class MqttPort:
    """One office's connection to its peers. Messages are queued until `run` has connected."""

    def __init__(
        self,
        login: BrokerLogin,
        consortium: Consortium,
        signer: Signer,
        instance: int,
        owner: PortOwner,
        status: Callable[[], bytes] | None = None,
    ) -> None:
        """With `status`, the port reports it to the broker's administrator and measures its link.

        A live run passes None, because it emulates the links and asks its offices directly.
        """
        self._encode_status = status
        me = signer.office
        offices = consortium.current_members.membership.offices
        self._me = me
        self._peers = consortium.current_members.membership.peers_of(me)
        self._network = consortium.network
        self._login = login
        self._owner = owner
        self._topics = build_topics(consortium.network, me, offices)
        self._kinds: dict[type[Message], Kind] = dict(map_newest_kinds(consortium))
        self._sealer = FrameSealer(consortium, signer, instance, owner.get_encoded_record_count)
        self.opener = FrameOpener(consortium, me, instance)
        self._inbox = Inbox()
        self._overload = OverloadDetector()
        self._priority_outbox, self._bulk_outbox = Outbox(), Outbox()
        self._paced_outbox = Outbox(joins=False)
        self.pacer: Final = pacing.Pacer(len(self._peers), self._send_packet, self._seal_paced, owner.is_committed)
        self._echo = EchoMonitor(self._topics, self._topics.direct_topics[me], self._sealer, owner)
        self._entries_to_relay: dict[SignedTransaction, None] = {}
        """Entries to relay at the end of this loop iteration."""
        self._failed = asyncio.Event()
        self._error: BaseException | None = None
        self.is_connected = False
        self.connection_count = 0
        """How often it connected."""
        self.unsendable_counts: Counter[str] = Counter()
        """Messages that every peer would have refused, by kind."""
        self.ignored_publish_counts: Counter[str] = Counter()
        """Ignored publishes: retained (`kept`), or on an unknown `topic`."""
        self.may_vote_by_peer: dict[OfficeId, bool] = {}
        """What the header of each peer's last node message said. Every release sets it."""

    # ---- host.Port -------------------------------------------------------------------------------

    def send(self, to: OfficeId, message: Message) -> None:
        """Send to one peer."""
        self._send(message, to)

    def broadcast(self, message: Message) -> None:
        """Send to all peers. Entries relayed in one loop iteration share a message.

        Under load this saves a third of all signatures. Entries that a Raft leader appends in the same iteration are
        not relayed, because its followers receive them with the log.
        """
        if not isinstance(message, Relay):
            if self._entries_to_relay and isinstance(message, AppendEntries):
                for ordered in message.entries:
                    for entry in ordered.batch.entries:
                        self._entries_to_relay.pop(entry, None)
            self._send(message, None)
            return
        if not self._entries_to_relay:
            asyncio.get_running_loop().call_soon(self._relay)
        self._entries_to_relay |= dict.fromkeys(message.entries)

    def _relay(self) -> None:
        entries, self._entries_to_relay = tuple(self._entries_to_relay), {}
        for start in range(0, len(entries), MAX_ENTRIES):
            self._send(Relay(entries[start : start + MAX_ENTRIES]), None)

    def inject_message(self, sender: OfficeId, message: Message) -> None:
        """Deliver a message to the office as if this stopped peer had sent it."""
        kind = self._kinds[type(message)]
        self._inbox.put(Envelope(sender, False, kind.name, kind.traffic, message, 0, 0, 0))
        self._owner.wake()

    def take_message(self) -> tuple[OfficeId, Message] | None:
        """Return the next queued message, consensus first; None if the inbox is empty."""
        envelope = self._inbox.take()
        return None if envelope is None else (envelope.sender, envelope.message)

    @property
    def has_heartbeats(self) -> bool:
        """Whether the protocol has heartbeats, which overtake its blocks."""
        return Heartbeat in self._kinds

    # ---- metrics ---------------------------------------------------------------------------------

    @property
    def rejected_frame_counts(self) -> Counter[tuple[Reason, OfficeId | None]]:
        """Refused frames, by reason and sender."""
        return self.opener.rejected_counts

    @property
    def inbox_drop_counts(self) -> Counter[tuple[OfficeId, Traffic]]:
        """Verified messages dropped from a full inbox."""
        return self._inbox.drop_counts

    @property
    def outbox_drop_count(self) -> int:
        """Frames dropped from a full outbox."""
        return self._priority_outbox.dropped_count + self._bulk_outbox.dropped_count + self.pacer.dropped_count

    @property
    def inbox_size(self) -> int:
        """Messages in the inbox."""
        return len(self._inbox)

    @property
    def is_keeping_up(self) -> bool:
        """False while the office is overloaded and refuses client traffic."""
        return self._overload.shedding is LoadShedding.NONE

    def check_backlog(self) -> None:
        """Shed load if necessary. Call it periodically while the office runs."""
        kept_up = self.is_keeping_up
        relief = self._overload.update(time.monotonic_ns() // 1000, is_half_full=self._inbox.is_half_full)
        if relief is LoadShedding.DROP_INBOX:
            self._owner.note("let-go", messages=self._inbox.drop_all())
        elif kept_up and not self.is_keeping_up:
            self._owner.note("overloaded", waiting=len(self._inbox))

    @property
    def round_trip_us(self) -> int:
        """Round-trip time of the latest echo."""
        return self._echo.round_trip_us

    def read_certificate_expiry(self) -> CertificateExpiry | None:
        """Return the expiry of the certificate that the next connection will use; None without a readable one."""
        if self._login.credentials is not None:
            with suppress(BrokerProblem):
                return read_expiry(self._login.credentials.folder)
        return None

    # ---- connection ------------------------------------------------------------------------------

    def set_instance(self, instance: int) -> None:
        """Use a higher instance number from now on.

        Queued messages are dropped: they may come from an outdated store, and the new number would make them valid.
        """
        for peer in self._peers:
            self.pacer.drop_queued(peer)
        self._sealer.instance = instance
        self.opener.set_instance(instance)

    async def run(self) -> None:
        """Stay connected until cancelled. Raises KeyElsewhere, NotAuthorised."""
        jitter = Random()  # noqa: S311 - spreads out offices that lost the same broker
        lost_at: deque[float] = deque(maxlen=CONTESTED_DISCONNECTS)
        attempts = 0
        while True:
            connections_before = self.connection_count
            try:
                await self._run_connection()
            except MqttError as error:
                if self.is_connected:
                    self._owner.note("connection-lost", why=str(error))
                else:
                    should_probe = attempts % PROBE_EVERY_ATTEMPTS == 1
                    self._owner.note(
                        "no-connection", why=await self._diagnose_refusal(error) if should_probe else str(error)
                    )
            except BrokerProblem as error:
                # The credentials were readable at the start, so they are probably being replaced.
                self._owner.note("no-connection", why=str(error))
            finally:
                self.is_connected = False
            attempts = 1 if self.connection_count > connections_before else attempts + 1
            if self._login.reconnect_after_s is not None:
                await asyncio.sleep(self._login.reconnect_after_s)
                continue

            if self.connection_count > connections_before:
                lost_at.append(time.monotonic())
                if len(lost_at) == CONTESTED_DISCONNECTS and lost_at[-1] - lost_at[0] < CONTESTED_WITHIN_S:
                    self._owner.note("connection-contested", lost=CONTESTED_DISCONNECTS, within_s=CONTESTED_WITHIN_S)
                if not self._owner.get_encoded_record_count():
                    await asyncio.sleep(NON_VOTER_DELAY_S)
            max_wait_s = min(LONGEST_WAIT_S, SHORTEST_WAIT_S * 2 ** min(attempts, PROBE_EVERY_ATTEMPTS))
            await asyncio.sleep(jitter.uniform(SHORTEST_WAIT_S, max_wait_s))

    async def _diagnose_refusal(self, error: MqttError) -> str:
        """Probe why the connection fails; the client library does not report it."""
        address, credentials = self._login.address, self._login.credentials
        try:
            await asyncio.to_thread(probe, address.host, address.port, self._network, self._me, credentials)
        except BrokerProblem as refused:
            return str(refused)
        return str(error)

    async def _run_connection(self) -> None:
        """Run one connection until it is lost."""
        will = self._topics.broadcast_topic, self._sealer.seal(Gone())
        async with create_mqtt_client(self._login, self._on_publish, will) as client:
            await subscribe(client, self._topics.subscriptions)
            self.is_connected = True
            self.connection_count += 1
            self._owner.note("connected", broker=str(self._login.address))
            self._owner.on_connected()
            try:
                await run_until_one_ends(wait_until_lost(client), self._publish(client), self._wait_for_failure())
            finally:
                # The broker publishes no will after a clean disconnect, so publish it here.
                with suppress(MqttError):
                    await client.publish(*will)

    async def _publish(self, client: Client) -> None:
        if self._encode_status is not None:
            # Before any message: peers must know of a slow link before they answer with large frames.
            await self._echo.measure_link(client)
        await run_until_one_ends(
            self._report(client),
            publish_queued(self._paced_outbox, client, 0),
            publish_queued(self._priority_outbox, client, 0),
            publish_queued(self._bulk_outbox, client, 1),
            self._echo.run(client, measures=self._encode_status is not None),
        )

    async def _report(self, client: Client) -> None:
        """Periodically announce a slow link, log an expiring certificate, and publish the office's status."""
        was_slow = False
        warned_at = -inf
        while True:
            now = time.monotonic()
            self.pacer.tick(self._owner.now(), is_slow=self._echo.is_slow)
            if self._echo.is_slow and not was_slow:
                was_slow = True
                self._owner.note("slow-line")
            if self._encode_status is not None:
                expiry = self.read_certificate_expiry()
                if expiry is not None and expiry.is_near and now - warned_at > CERTIFICATE_WARNING_EVERY_S:
                    warned_at = now
                    self._owner.note("certificate-expires", why=f"the TLS certificate {expiry}; {RENEWAL_ADVICE}")
                await client.publish(format_status_topic(self._network, self._me), self._encode_status(), timeout=inf)
            await asyncio.sleep(REPORT_EVERY_S)

    async def _wait_for_failure(self) -> None:
        await self._failed.wait()
        if self._error is not None:
            raise self._error

    def _end(self, error: BaseException) -> None:
        """Make `run` raise this error; a callback must not raise into the client library."""
        self._error = self._error or error
        self._failed.set()

    # ---- out -------------------------------------------------------------------------------------

    def _send(self, message: Message, to: OfficeId | None) -> None:
        receivers = self._peers if to is None else (to,)
        paced_peers = tuple(filter(self.pacer.is_paced, receivers))
        if not paced_peers or may_overtake(message, size_bytes(message)):
            self._send_whole(message, to, receivers)
            return

        outgoing = prepare_outgoing(message, self._kinds[type(message)].traffic)
        for peer in paced_peers:
            self.pacer.put(self._owner.now(), peer, outgoing)
        if other_peers := tuple(peer for peer in receivers if peer not in paced_peers):
            self._send_whole(message, to, other_peers)

    def _send_whole(self, message: Message, to: OfficeId | None, receivers: tuple[OfficeId, ...]) -> None:
        """Seal one frame and queue it for the receivers, which may be only some of those of a broadcast."""
        try:
            frame = self._seal(message, to, receivers)
        except Unsendable as error:
            if isinstance(message, Relay) and len(message.entries) > 1:
                middle = len(message.entries) // 2
                self._send_whole(Relay(message.entries[:middle]), to, receivers)
                self._send_whole(Relay(message.entries[middle:]), to, receivers)
            else:
                self._note_unsendable(error)
            return

        is_sync = self._kinds[type(message)].traffic is Traffic.SYNC
        outbox = self._bulk_outbox if is_sync else self._priority_outbox
        if len(receivers) == len(self._peers):
            outbox.put(self._topic_of(to), frame)
        else:
            for peer in receivers:
                outbox.put(self._topic_of(peer), frame)

    def _seal_paced(self, message: Message, to: OfficeId) -> bytes:
        """Seal a message that leaves a send queue. The frame is empty if the message cannot be sent."""
        try:
            return self._seal(message, to, (to,))
        except Unsendable as error:
            self._note_unsendable(error)
            return b""

    def _seal(self, message: Message, to: OfficeId | None, receivers: tuple[OfficeId, ...]) -> bytes:
        frame = self._sealer.seal(message, to)
        self._owner.on_message_sent(type(message).__name__, unpack(frame), receivers)
        return frame

    def _note_unsendable(self, error: Unsendable) -> None:
        """Report a setting that does not fit the limits of the wire, such as the size of a batch."""
        self.unsendable_counts[error.kind] += 1
        self._owner.note("unsendable", kind=error.kind, why=error.reason.value, size_bytes=error.size_bytes)

    def _send_packet(self, to: OfficeId | None, packet: bytes) -> None:
        self._paced_outbox.put(self._topic_of(to), packet)

    def _topic_of(self, to: OfficeId | None) -> str:
        return self._topics.broadcast_topic if to is None else self._topics.direct_topics[to]

    # ---- in --------------------------------------------------------------------------------------

    def _on_publish(self, topic: str, publish: bytes, retained: bool) -> None:  # noqa: FBT001 - as the broker says it
        try:
            self._open(topic, publish, retained=retained)
        except Exception as error:  # noqa: BLE001 - whatever it is, it is our bug
            self._end(error)

    def _open(self, topic: str, publish: bytes, *, retained: bool) -> None:
        sender = self._topics.sender_by_topic.get(topic)
        if sender is None or retained:
            self.ignored_publish_counts["kept" if retained else "topic"] += 1
            return
        if publish.startswith(pacing.MAGIC):
            publish = b"" if sender == self._me else self.pacer.receive(self._owner.now(), sender, publish)
            if not publish:
                return
        now_us = self._owner.now()  # rate limits and muting follow the speed of a run
        self.opener.current_view = self._owner.get_current_view()
        for frame in split_frames(publish):
            if sender == self._me and self._echo.matches(frame):
                continue
            opened = self.opener.open(sender, frame, now_us)
            if isinstance(opened, WireError):
                if opened.reason is Reason.OWN_KEY_ELSEWHERE and unpack(frame).records:
                    # A process that is not voting gives way itself (`recovery.restart`).
                    self._end(KeyElsewhere(self._me))
                elif opened.reason is Reason.OLD_SESSION and sender != self._me:
                    self._answer_stale_instance(sender, unpack(frame))
                continue
            if isinstance(opened.message, NODE_MESSAGES):
                self._owner.on_message_received(opened)
                self._handle_node_message(opened.sender, unpack(frame), opened.message)
                continue
            if opened.traffic is Traffic.CLIENT and not self.is_keeping_up:
                self._inbox.drop_counts[opened.sender, opened.traffic] += 1
                continue
            # A full queue drops the oldest client message, but the newest of any other class.
            if self._inbox.put(opened) or opened.traffic is Traffic.CLIENT:
                self._owner.on_message_received(opened)
                self._owner.wake()

    def _answer_stale_instance(self, peer: OfficeId, header: Header) -> None:
        """Tell a peer whose `Recall` has an outdated instance number that a later one exists.

        The request need not be verified: the reply contains only the peer's own signed header, and goes only to it.
        """
        if header.kind == self._kinds[Recall].code:
            proof = self.opener.find_later_instance_proof(peer, header.instance)
            if proof:
                self._send(Recalled(header.instance, proof), peer)

    def _handle_node_message(self, peer: OfficeId, header: Header, message: NodeMessage) -> None:
        """The port answers `Recall` itself, so that waiting and quarantined offices answer too."""
        if isinstance(message, Gone):
            self.pacer.drop_queued(peer)
        else:
            self.may_vote_by_peer[peer] = header.records > 0
        if isinstance(message, Recall):
            if not header.records:
                self._send(StartHints(self._owner.get_height(), self.opener.get_voting_instance(peer)), peer)
            self._send(Recalled(header.instance, self.opener.get_latest_proof(peer)), peer)
        self._owner.handle_node_message(peer, message)
