"""The checks of an incoming frame, in a fixed order with the cheap ones first.

Nothing is decoded or trusted before the signature is verified, and no decoder sees a payload before it is scanned. Each
check returns a reason to reject the frame, or None, and may store results in `IncomingFrame` for later checks.

Not here: running the checks (`opener`).
"""

from collections import deque
from collections.abc import Callable, Mapping
from typing import Final

from ipchain.consensus.core import Message
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Micros, OfficeId
from ipchain.identity.keys import SIGNATURE_BYTES
from ipchain.node.wire import prescan
from ipchain.node.wire.fields import is_in_range
from ipchain.node.wire.frame import (
    EVERYONE,
    HEADER_BYTES,
    MAGIC,
    MIN_FRAME_BYTES,
    PURPOSE,
    VERSION,
    Header,
    build_frame_statement,
    network_tag,
    unpack,
)
from ipchain.node.wire.kinds import Kind, build_decoders, index_kinds_by_code, list_consortium_kinds
from ipchain.node.wire.last_heard import build_frame_proof
from ipchain.node.wire.limits import (
    BAD_SIGNATURES,
    BAD_SIGNATURES_WITHIN_US,
    MAX_FRAME_BYTES,
    MAX_ITEMS,
    MAX_VIEWS_AHEAD,
    MUTE_US,
)
from ipchain.node.wire.members import Consortium, EpochMembers
from ipchain.node.wire.node_messages import Gone
from ipchain.node.wire.rate_limit import Budgets, PeerBuckets
from ipchain.node.wire.reasons import Reason
from ipchain.node.wire.replay_window import ReplayWindow


class SignatureFailures:
    """Mutes a peer for a while after too many invalid signatures.

    An invalid signature costs as much to check as a valid one, and an honest process makes none. Frames under another
    office's topic are rejected earlier, so they cannot mute that office. Muting is no evidence against a peer, because
    only the broker ties it to its topic.
    """

    __slots__ = ("_failure_times", "muted_until")

    def __init__(self) -> None:
        self._failure_times: deque[Micros] = deque(maxlen=BAD_SIGNATURES)
        self.muted_until: Micros | None = None
        """The first moment at which the peer is heard again; None when it is not muted."""

    def is_muted(self, now_us: Micros) -> bool:
        """True while the peer is ignored."""
        if self.muted_until is not None and now_us >= self.muted_until:
            self.muted_until = None
        return self.muted_until is not None

    def record_failure(self, now_us: Micros) -> None:
        """Count an invalid signature. BAD_SIGNATURES of them within BAD_SIGNATURES_WITHIN_US mute the peer."""
        self._failure_times.append(now_us)
        if len(self._failure_times) == BAD_SIGNATURES and now_us - self._failure_times[0] < BAD_SIGNATURES_WITHIN_US:
            self.muted_until = now_us + MUTE_US
            self._failure_times.clear()


class PeerState:
    """The receiver's state for one peer."""

    __slots__ = (
        "buckets",
        "highest_epoch_and_records",
        "latest_proof",
        "newest_instance_and_proof",
        "replay_window",
        "signature_failures",
        "voting_instance",
    )

    def __init__(self, budgets: Budgets) -> None:
        self.buckets = PeerBuckets(budgets)
        self.replay_window = ReplayWindow()
        self.signature_failures = SignatureFailures()
        self.highest_epoch_and_records = (0, -1)
        """The latest epoch of its frames, and their highest record count in it."""
        self.latest_proof = b""
        """The proof of the first frame with those values."""
        self.newest_instance_and_proof = ((-1, False), b"")
        """Its highest instance number, whether that instance was seen voting, and the proof of both."""
        self.voting_instance = 0
        """Its highest instance that was seen voting."""

    def remember_frame(self, header: Header, frame: bytes) -> None:
        """Keep a validly signed frame if it has a higher record count or instance number than all before."""
        if (header.epoch, header.records) > self.highest_epoch_and_records:
            self.highest_epoch_and_records, self.latest_proof = (header.epoch, header.records), build_frame_proof(frame)
        if (rank := (header.instance, header.records > 0)) > self.newest_instance_and_proof[0]:
            self.newest_instance_and_proof = rank, build_frame_proof(frame)
            self.voting_instance = header.instance if header.records else self.voting_instance


class ReceiverState:
    """The state of the receiving office. Frames can change only `peers`."""

    __slots__ = ("consortium", "current_view", "decoders", "instance", "kinds", "me", "network_tag", "peers")

    def __init__(
        self,
        consortium: Consortium,
        me: OfficeId,
        instance: int,
        current_view: int,
        peers: Mapping[OfficeId, PeerState],
    ) -> None:
        self.consortium = consortium
        self.me = me
        self.instance = instance
        self.current_view = current_view
        self.peers = peers
        self.network_tag = network_tag(consortium.network)
        self.kinds = index_kinds_by_code(consortium)
        self.decoders = build_decoders(list_consortium_kinds(consortium))


class IncomingFrame:
    """One frame during the checks. Each field below the line is set by its check."""

    __slots__ = (
        "data", "epoch_members", "header", "kind", "message", "now_us", "payload", "peer", "sender", "topic"
    )  # fmt: skip

    def __init__(self, topic: str, data: bytes, now_us: Micros) -> None:
        self.topic = topic
        self.data = data
        self.now_us = now_us
        # ----
        self.header: Header
        self.kind: Kind
        self.epoch_members: EpochMembers
        self.sender: OfficeId
        self.peer: PeerState
        self.payload: bytes
        self.message: Message


# ---- until the signature is verified ------------------------------------------------------------


def length(_: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The length is within the limits."""
    return None if MIN_FRAME_BYTES <= len(frame.data) <= MAX_FRAME_BYTES else Reason.LENGTH


def magic(_: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The frame starts with `MAGIC`."""
    return None if frame.data.startswith(MAGIC) else Reason.MAGIC


def version(receiver: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """Layout, kind and kind version are known, and the frame is complete."""
    frame.header = header = unpack(frame.data)
    if header.version != VERSION:
        return Reason.VERSION
    if header.payload_bytes != len(frame.data) - HEADER_BYTES - SIGNATURE_BYTES:
        return Reason.PAYLOAD_LENGTH
    versions = receiver.kinds.get(header.kind)
    if versions is None:
        return Reason.KIND
    kind = versions.get(header.kind_version)
    if kind is None:
        return Reason.KIND_VERSION
    frame.kind = kind
    return None


def network(receiver: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The tag is that of this network; the signature confirms it later."""
    return None if frame.header.network_tag == receiver.network_tag else Reason.NETWORK


def sender_known(receiver: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The sender's index is that of a member in the frame's epoch."""
    epoch_members = receiver.consortium.epochs.get(frame.header.epoch)
    if epoch_members is None:
        return Reason.EPOCH_UNKNOWN
    offices = epoch_members.membership.offices
    if frame.header.sender >= len(offices):
        return Reason.SENDER
    frame.epoch_members = epoch_members
    frame.sender = offices[frame.header.sender]
    frame.peer = receiver.peers[frame.sender]
    return None


def topic_matches_sender(receiver: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The frame came under its sender's topic, and is addressed to this office or to everyone."""
    if frame.topic != frame.sender:
        return Reason.TOPIC
    recipient = frame.header.recipient
    if recipient not in {EVERYONE, frame.epoch_members.membership.index_of.get(receiver.me)}:
        return Reason.RECIPIENT
    return None


def budget(_: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The sender is not muted and within its rate limits."""
    if frame.peer.signature_failures.is_muted(frame.now_us):
        return Reason.MUTED
    return None if frame.peer.buckets.try_charge(frame.kind.traffic, len(frame.data), frame.now_us) else Reason.BUDGET


def duplicate_cache(_: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The frame was not seen before."""
    return frame.peer.replay_window.check_replay(frame.header, frame.data, is_will=frame.kind.message is Gone)


def signature(receiver: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The sender signed exactly these bytes."""
    data = frame.data
    frame.payload = data[HEADER_BYTES:-SIGNATURE_BYTES]
    signed_bytes = build_frame_statement(receiver.consortium.protocol, frame.header, data[:HEADER_BYTES], frame.payload)
    if not frame.epoch_members.verifier.verify(frame.sender, PURPOSE, signed_bytes, data[-SIGNATURE_BYTES:]):
        frame.peer.signature_failures.record_failure(frame.now_us)
        return Reason.SIGNATURE
    if frame.header.epoch != receiver.consortium.epoch:
        return None  # `epoch` rejects it; a replaced key must not shut out its successor with a high instance number
    frame.peer.remember_frame(frame.header, data)
    # Only after the signature check: otherwise forgeries could use up the numbers of honest frames.
    frame.peer.replay_window.mark_used(frame.header, is_will=frame.kind.message is Gone)
    return _reject_own_frame(receiver, frame)


def _reject_own_frame(receiver: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """Reject frames signed by this office, with a reason that depends on their instance number."""
    if frame.sender != receiver.me:
        return None
    if frame.header.instance > receiver.instance:
        return Reason.OWN_KEY_ELSEWHERE
    # A lower instance is a replay, or a process that will see our frames and stop.
    return Reason.OWN_FRAME if frame.header.instance == receiver.instance else Reason.OLD_SESSION


# ---- the sender is authentic, the payload is not yet checked ------------------------------------


def scan(_: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The payload is safe to decode. The scan is charged to the sender."""
    values = prescan.count_payload_values(frame.payload)
    if isinstance(values, Reason):
        frame.peer.buckets.charge_scan(MAX_ITEMS)
        return values
    frame.peer.buckets.charge_scan(values)
    return None


def decode(receiver: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The payload decodes to the kind that the header names, with the right field types."""
    try:
        frame.message = receiver.decoders[frame.kind.message].decode(frame.payload)
    except Exception:  # noqa: BLE001 - a third-party decoder reads a peer's bytes, so any error is the peer's
        return Reason.SHAPE
    return None


def canonical(_: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The payload is the canonical encoding: a decoder skips unknown fields, a digest does not."""
    return None if encode(frame.message) == frame.payload else Reason.NOT_CANONICAL


def ranges(receiver: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """Every field is within its range, and no vote is too many views ahead."""
    kind, message = frame.kind, frame.message
    if not is_in_range(message):
        return Reason.RANGE
    if kind.view_of is not None and kind.view_of(message) > receiver.current_view + MAX_VIEWS_AHEAD:
        return Reason.VIEW_AHEAD
    return None


def epoch(receiver: ReceiverState, frame: IncomingFrame) -> Reason | None:
    """The frame belongs to the current epoch."""
    return None if frame.header.epoch == receiver.consortium.epoch else Reason.EPOCH


Check = Callable[[ReceiverState, IncomingFrame], Reason | None]

CHECKS: Final[tuple[Check, ...]] = (
    length,
    magic,
    version,
    network,
    sender_known,
    topic_matches_sender,
    budget,
    duplicate_cache,
    signature,
    scan,
    decode,
    canonical,
    ranges,
    epoch,
)
"""docs/reference/wire.md explains the order of the checks."""
