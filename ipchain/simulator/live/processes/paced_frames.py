"""Flow control for office processes on limited links: the simulation's `FlowControl`, between the proxies.

Only the run knows the state of the emulated links. So the offices publish every frame at once, and their send queues
are kept here. Each office is told the state of its transfers, which decides whether its timers wait.

A queued message is delivered with the header and signature that its sender gave it. The queues regroup relayed entries,
so no signed frame exists for those. They reach the receiver over its control socket, with their own signatures.
"""

from collections import defaultdict
from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Final

from msgspec import MsgspecError

from ipchain.consensus.core import Message
from ipchain.foundation.encoding import digest, digest_of, encode
from ipchain.foundation.names import Digest, Micros, OfficeId
from ipchain.foundation.trace import EntryExecuted, Event, Listeners, OfficeStopped
from ipchain.ledger.transaction import SignedTransaction
from ipchain.node.mqtt.connection import build_topics
from ipchain.node.reported_transfers import TransferState
from ipchain.node.wire.frame import HEADER_BYTES, unpack
from ipchain.node.wire.kinds import Kind, build_decoders
from ipchain.office.messages import Relay
from ipchain.office.timer_holding import RECHECK_US
from ipchain.scenario.driver.flow_control import FlowControl
from ipchain.scenario.model import Scenario
from ipchain.simulator.live.processes.link_emulator import LinkEmulator
from ipchain.simulator.live.processes.remote_office import RemoteOffice
from ipchain.simulator.live.processes.run import NETWORK, ProcessRun

_REPORT_EVERY_US: Final[Micros] = RECHECK_US // 2


class PacedFrames:
    """The send queues of all offices of one ledger. `listeners` must get events as they arrive."""

    def __init__(
        self,
        scenario: Scenario,
        kinds: Sequence[Kind],
        run: ProcessRun,
        emulator: LinkEmulator,
        remotes: Mapping[OfficeId, RemoteOffice],
    ) -> None:
        self._run = run
        self._emulator = emulator
        self._remotes = remotes
        self._topics = {office: build_topics(NETWORK, office, tuple(remotes)).direct_topics for office in remotes}
        decoders = build_decoders(kinds)
        self._decoders = {kind.code: decoders[kind.message] for kind in kinds}
        self._committed_entries: dict[OfficeId, set[str]] = {office: set() for office in remotes}
        self._seals: dict[OfficeId, defaultdict[tuple[OfficeId, Digest], list[tuple[bytes, bytes]]]] = {
            office: defaultdict(list) for office in remotes
        }
        """By sender, then by receiver and payload: the header and signature of each frame that was not sent yet."""
        self._reported_states = dict.fromkeys(remotes, TransferState())

        self.listeners: Final[Listeners] = {EntryExecuted: (self._handle_event,), OfficeStopped: (self._handle_event,)}
        self.flow_control: Final = FlowControl(scenario, emulator.network, run.at)
        for office in remotes:
            self.flow_control.add_sender(office, partial(self._transmit, office), partial(self._is_committed, office))
        run.at(_REPORT_EVERY_US, self._report_transfers)

    def try_queue(self, now: Micros, sender: OfficeId, receivers: tuple[OfficeId, ...], frame: bytes) -> bool:
        """Take over a frame that needs pacing. Return False if the emulator should send it at once."""
        header = unpack(frame)
        payload_end = HEADER_BYTES + header.payload_bytes
        payload = frame[HEADER_BYTES:payload_end]
        try:
            message = self._decoders[header.kind].decode(payload)
        except MsgspecError:
            return False  # a malformed message, which its receivers will reject

        # The queue may transmit before it returns, so the seals must be there already.
        payload_digest = digest_of(message)
        keys = [] if type(message) is Relay else [(receiver, payload_digest) for receiver in receivers]
        for key in keys:
            self._seals[sender][key].append((frame[:HEADER_BYTES], frame[payload_end:]))
        if self.flow_control.senders[sender].try_queue(now, receivers, message):
            return True
        for key in keys:
            self._take_seal(sender, key)
        return False

    def disconnect(self, office: OfficeId) -> None:
        """Drop the queues from and to an office that stops or starts."""
        self.flow_control.disconnect(office)
        self._seals[office].clear()
        self._reported_states[office] = TransferState()

    def _handle_event(self, _now: Micros, event: Event) -> None:
        if isinstance(event, EntryExecuted):
            self._committed_entries[event.office].add(event.entry)
        elif isinstance(event, OfficeStopped):
            self.disconnect(event.office)

    def _is_committed(self, office: OfficeId, entry: SignedTransaction) -> bool:
        return entry.name in self._committed_entries[office]

    def _take_seal(self, sender: OfficeId, key: tuple[OfficeId, Digest]) -> tuple[bytes, bytes]:
        """Remove and return the newest seal, because a receiver refuses sequence numbers that are too old."""
        seals = self._seals[sender]
        seal = seals[key].pop()
        if not seals[key]:
            del seals[key]
        return seal

    def _transmit(self, sender: OfficeId, now: Micros, receiver: OfficeId, message: Message) -> bool:
        payload = encode(message)
        deliver: Callable[[], object]
        if type(message) is Relay:
            deliver = partial(self._deliver_entries, receiver, message)
        else:
            header, signature = self._take_seal(sender, (receiver, digest(payload)))
            topic = self._topics[sender][receiver]
            deliver = partial(self._emulator.receivers[receiver].receive, topic, header + payload + signature)
        return self._emulator.send_queued(now, sender, receiver, type(message).__name__, len(payload), deliver)

    def _deliver_entries(self, receiver: OfficeId, relay: Relay) -> None:
        for entry in relay.entries:
            self._run.spawn(self._remotes[receiver].relay_entry(entry))

    def _report_transfers(self, now: Micros) -> None:
        """Periodically tell each running office the state of its transfers, if that has changed."""
        for office, sender in self.flow_control.senders.items():
            remote = self._remotes[office]
            if remote.status is None:
                continue
            state = TransferState(sender.has_backlog(now), sender.is_transferring(now), sender.transfer_count)
            if state != self._reported_states[office]:
                self._reported_states[office] = state
                self._run.spawn(remote.set_transfers(state))
        self._run.at(now + _REPORT_EVERY_US, self._report_transfers)
