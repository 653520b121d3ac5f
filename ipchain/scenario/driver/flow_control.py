"""Flow control over the network model's links: what `node.mqtt.pacing` does for a deployed office.

A large message goes to a link only while that link's backlog is at most `TARGET_DELAY_US`. Otherwise it waits in the
peer's `SendQueue`, where blocks go before relayed entries and retransmissions are dropped. Small messages overtake.
A link that keeps up never sees the queue.

A deployed office sends a large message in acknowledged pieces, so both ends see how far it has got. Here the network
model supplies the same knowledge, and the pieces themselves are not simulated.

Flow control lies below the protocols, because only the connection can tell a lost message from a slow one.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import Message
from ipchain.consensus.raft.messages import Heartbeat
from ipchain.foundation.encoding import size_bytes
from ipchain.foundation.names import MILLISECOND, Micros, OfficeId
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.mempool import BATCH_BYTES
from ipchain.office.messages import RELAY_MESSAGES
from ipchain.office.send_queue import TARGET_DELAY_US, Outgoing, SendQueue, Traffic, may_overtake, prepare_outgoing
from ipchain.office.timer_holding import HOLD_AFTER_TRANSFER_US, TimerHolder
from ipchain.scenario.driver.network import Network
from ipchain.scenario.model import Scenario

_RELAY_DURATION_US: Final[Micros] = 10 * MILLISECOND
"""The longest that a relay of several entries occupies a link. Under overload, every vote waits for one relay."""

Transmit = Callable[[Micros, OfficeId, Message], bool]
"""Puts a message for one receiver on the network. Returns whether it arrives, which the acknowledgement would tell."""

Schedule = Callable[[Micros, Callable[[Micros], None]], None]
"""Runs an action at the given time."""


@dataclass(slots=True)
class _SlowPeer:
    """A peer whose link was congested recently.

    `transfer` is the latest protocol message that took long to send, and `transfer_ends_at` the end of that. `turn`
    orders peers of equal priority: the one that was served longest ago goes first.
    """

    office: OfficeId
    queue: SendQueue
    transfer: Outgoing | None = None
    transfer_ends_at: Micros = -HOLD_AFTER_TRANSFER_US
    turn: int = 0


class FlowControl:
    """The paced senders of one network, by office."""

    def __init__(self, scenario: Scenario, network: Network, schedule: Schedule) -> None:
        self.network: Final = network
        self.schedule: Final = schedule
        self.peer_count: Final = len(scenario.offices) - 1
        self.senders: Final[dict[OfficeId, PacedSender]] = {}
        message_kinds = MODELS[scenario.consensus.protocol].message_table.kinds
        self.has_heartbeats: Final = Heartbeat in message_kinds
        self._catch_up_types = {message_type for message_type, kind in message_kinds.items() if kind.role == "repair"}

    def add_sender(
        self, office: OfficeId, transmit: Transmit, is_committed: Callable[[SignedTransaction], bool]
    ) -> PacedSender:
        """Create the sender of an office, or replace it."""
        sender = self.senders[office] = PacedSender(self, office, transmit, is_committed)
        return sender

    def disconnect(self, office: OfficeId) -> None:
        """Drop the queues from and to an office that stops or starts, because its connections end."""
        for peer, sender in self.senders.items():
            sender.drop_queue(office)
            self.senders[office].drop_queue(peer)

    def drop_on_closed_links(self) -> None:
        """Drop the queues of links that a partition has just closed, together with the messages in transit."""
        for office, sender in self.senders.items():
            for peer in self.senders:
                if peer != office and not self.network.get_link(office, peer).is_open:
                    sender.drop_queue(peer)

    def classify(self, message: Message) -> Traffic:
        """Return the priority class of a message."""
        if type(message) in RELAY_MESSAGES:
            return Traffic.CLIENT
        return Traffic.SYNC if type(message) in self._catch_up_types else Traffic.CONSENSUS


class PacedSender:
    """One office's send queues. It implements `timer_holding.Transfers`."""

    def __init__(
        self,
        flow_control: FlowControl,
        office: OfficeId,
        transmit: Transmit,
        is_committed: Callable[[SignedTransaction], bool],
    ) -> None:
        self._flow_control = flow_control
        self._network = flow_control.network
        self._office = office
        self._transmit = transmit
        self._is_committed = is_committed
        self._peers: dict[OfficeId, _SlowPeer] = {}
        self._turn_count = 0
        self._wakes_at: Micros | None = None
        self._latest_transfer: Outgoing | None = None
        self.transfer_count = 0
        self.timer_holder: Final = TimerHolder(self, has_heartbeats=flow_control.has_heartbeats)

    def try_queue(self, now: Micros, receivers: Sequence[OfficeId], message: Message) -> bool:
        """Take over a message that needs pacing. Return False if the caller should send it at once."""
        message_bytes = size_bytes(message)
        if may_overtake(message, message_bytes):
            return False
        if self._peers:
            self._peers = {office: peer for office, peer in self._peers.items() if not peer.queue.is_idle(now)}
        if not any(self._is_congested(now, receiver, message_bytes, len(receivers)) for receiver in receivers):
            return False

        outgoing = prepare_outgoing(message, self._flow_control.classify(message))
        for receiver in receivers:
            if receiver not in self._peers:
                self._peers[receiver] = _SlowPeer(receiver, SendQueue(self._is_committed))
            self._peers[receiver].queue.put(now, outgoing)
        self._send_queued(now)
        return True

    def drop_queue(self, receiver: OfficeId) -> None:
        """Drop the queued messages for a peer, and forget what it has acknowledged."""
        self._peers.pop(receiver, None)

    def has_backlog(self, now: Micros) -> bool:
        """Return whether consensus messages wait in the queues for most peers."""
        backlog_count = sum(peer.queue.has_waiting(Traffic.CONSENSUS) for peer in self._peers.values())
        return 2 * backlog_count > self._flow_control.peer_count

    def is_transferring(self, now: Micros) -> bool:
        """Return whether a large protocol message is arriving, or leaving for most peers, or was a moment ago."""
        receiver_count = sum(self.is_sending_to(now, receiver) for receiver in self._peers)
        if 2 * receiver_count > self._flow_control.peer_count:
            return True
        return any(sender.is_sending_to(now, self._office) for sender in self._flow_control.senders.values())

    def is_sending_to(self, now: Micros, receiver: OfficeId) -> bool:
        """Return whether pieces of a large protocol message are reaching this peer, or were a moment ago."""
        peer = self._peers.get(receiver)
        if peer is None or not self._network.get_link(self._office, receiver).is_open:
            return False
        return peer.queue.has_waiting(Traffic.SYNC) or now < peer.transfer_ends_at + HOLD_AFTER_TRANSFER_US

    def _is_congested(self, now: Micros, receiver: OfficeId, message_bytes: int, copy_count: int) -> bool:
        if receiver in self._peers:
            return True
        backlog_us = max(0, self._network.find_free_time(self._office, receiver) - now)
        transmission_us = self._network.compute_transmission_us(self._office, receiver, message_bytes, copy_count)
        return backlog_us + transmission_us > TARGET_DELAY_US

    def _send_queued(self, now: Micros) -> None:
        """Send queued messages while their links have room, and wake up when the next link has."""
        while (peer := self._choose_peer(now)) is not None:
            self._send_next(now, peer)

        waiting_peers = [peer for peer in self._peers.values() if peer.queue.next_priority is not None]
        if not waiting_peers:
            return
        ready_at = min(map(self._find_ready_time, waiting_peers))
        if self._wakes_at is None or ready_at < self._wakes_at:
            self._wakes_at = ready_at
            self._flow_control.schedule(ready_at, self._wake)

    def _wake(self, now: Micros) -> None:
        if self._wakes_at is not None and self._wakes_at <= now:
            self._wakes_at = None
            self._send_queued(now)

    def _find_ready_time(self, peer: _SlowPeer) -> Micros:
        """Find when the link can take the peer's next message. Relayed entries use only an idle link."""
        free_at = self._network.find_free_time(self._office, peer.office)
        return free_at - TARGET_DELAY_US if peer.queue.has_waiting(Traffic.SYNC) else free_at

    def _choose_peer(self, now: Micros) -> _SlowPeer | None:
        """Choose the peer with the most urgent message among those whose link has room; None if there is none."""
        ready_peers = [
            peer
            for peer in self._peers.values()
            if peer.queue.next_priority is not None and self._find_ready_time(peer) <= now
        ]
        return min(ready_peers, key=lambda peer: (peer.queue.next_priority, peer.turn), default=None)

    def _send_next(self, now: Micros, peer: _SlowPeer) -> None:
        batch_us = self._network.compute_transmission_us(self._office, peer.office, BATCH_BYTES)
        outgoing = peer.queue.take(BATCH_BYTES * _RELAY_DURATION_US // max(batch_us, _RELAY_DURATION_US))
        if outgoing is None:
            return
        self._turn_count += 1
        peer.turn = self._turn_count
        is_acknowledged = self._transmit(now, peer.office, outgoing.message)

        ends_at = max(now, self._network.find_free_time(self._office, peer.office))
        if ends_at - now <= TARGET_DELAY_US and peer.queue.next_priority is None:
            peer.queue.forget(outgoing)
            return
        peer.queue.start_timeout(outgoing, ends_at, is_acknowledged=is_acknowledged)
        if outgoing.traffic is not Traffic.CLIENT:
            self._record_transfer(peer, outgoing, ends_at)

    def _record_transfer(self, peer: _SlowPeer, outgoing: Outgoing, ends_at: Micros) -> None:
        self._flow_control.senders[peer.office].transfer_count += 1
        if outgoing is not self._latest_transfer:
            self._latest_transfer = outgoing
            self.transfer_count += 1

        peer.transfer = outgoing
        peer.transfer_ends_at = ends_at
        if self._network.get_uplink_bps(self._office) is None:
            return
        # On a shared uplink, a deployed office interleaves the pieces of a broadcast, so all copies end together.
        for other_peer in self._peers.values():
            if other_peer.transfer is outgoing:
                other_peer.transfer_ends_at = ends_at
