"""Turns received bytes into an `Envelope` or a `WireError`.

The checks run in order. The first failure rejects the frame, and the sender gets no answer. No input from a peer makes
`open` raise.

Not here: the checks (`checks`), topics and brokers (`node.mqtt`).
"""

from collections import Counter

from ipchain.errors import invariant
from ipchain.foundation.names import Micros, OfficeId
from ipchain.node.wire import checks
from ipchain.node.wire.frame import EVERYONE, unpack
from ipchain.node.wire.inbox import Envelope
from ipchain.node.wire.members import Consortium
from ipchain.node.wire.rate_limit import DEFAULT_BUDGETS, Budgets
from ipchain.node.wire.reasons import Reason, WireError


class FrameOpener:
    """Verifies and decodes frames for one office.

    `instance` is the number that this process puts into its own frames (`sealing.next_instance`).
    """

    __slots__ = ("_budgets", "_peers", "_receiver", "rejected_counts")

    def __init__(
        self, consortium: Consortium, me: OfficeId, instance: int, *, budgets: Budgets = DEFAULT_BUDGETS
    ) -> None:
        self.rejected_counts: Counter[tuple[Reason, OfficeId | None]] = Counter()
        """How often each reason was given, by the member under whose topic the frame came."""
        self._budgets = budgets
        self._peers: dict[OfficeId, checks.PeerState] = {}
        self._receiver = self._receiver_for(consortium, me, instance, 0)

    def open(self, topic_sender: str, data: bytes, now_us: Micros) -> Envelope | WireError:
        """Verify and decode one frame. It came under the topic of `topic_sender`, at the monotonic time `now_us`."""
        frame = checks.IncomingFrame(topic_sender, data, now_us)
        receiver = self._receiver
        for check in checks.CHECKS:
            reason = check(receiver, frame)
            if reason is not None:
                return self._refuse(reason, topic_sender)
        header, kind = frame.header, frame.kind
        return Envelope(
            sender=frame.sender,
            is_broadcast=header.recipient == EVERYONE,
            kind=kind.name,
            traffic=kind.traffic,
            message=frame.message,
            instance=header.instance,
            sequence=header.sequence,
            size_bytes=len(data),
        )

    def _refuse(self, reason: Reason, topic_sender: str) -> WireError:
        peer = OfficeId(topic_sender) if topic_sender in self._peers else None
        self.rejected_counts[reason, peer] += 1
        return WireError(reason, peer)

    # ---- what the host tells it ------------------------------------------------------------------

    @property
    def current_view(self) -> int:
        """The core's view, which the host sets when it changes; votes too far beyond it are refused."""
        return self._receiver.current_view

    @current_view.setter
    def current_view(self, view: int) -> None:
        self._receiver.current_view = view

    def set_instance(self, instance: int) -> None:
        """Use the higher instance number that this process has taken."""
        self._receiver.instance = instance

    def switch_epoch(self, consortium: Consortium) -> None:
        """Switch to another epoch. The state of remaining members is kept."""
        receiver = self._receiver
        self._receiver = self._receiver_for(consortium, receiver.me, receiver.instance, receiver.current_view)

    def _receiver_for(self, consortium: Consortium, me: OfficeId, instance: int, view: int) -> checks.ReceiverState:
        invariant(me in consortium.current_members.membership, "wire.office-sits-in-its-consortium", me=me)
        self._peers = {
            office: self._peers.get(office) or checks.PeerState(self._budgets) for office in consortium.offices
        }
        return checks.ReceiverState(consortium, me, instance, view, self._peers)

    # ---- what the host may ask -------------------------------------------------------------------

    def get_latest_proof(self, peer: OfficeId) -> bytes:
        """Return the proof of this peer's frame with the highest record count; empty if none was received."""
        return self._peers[peer].latest_proof

    def restore_latest_proof(self, peer: OfficeId, proof: bytes) -> None:
        """Begin with a verified result of `get_latest_proof` from before this start."""
        header, peer_state = unpack(proof), self._peers[peer]
        peer_state.highest_epoch_and_records, peer_state.latest_proof = (header.epoch, header.records), proof

    def get_voting_instance(self, peer: OfficeId) -> int:
        """Return the highest instance of this peer that was seen voting; 0 for none."""
        return self._peers[peer].voting_instance

    def find_later_instance_proof(self, peer: OfficeId, instance: int) -> bytes:
        """Return the proof of a frame from a higher instance of this peer, preferably the latest; empty if none."""
        peer_state = self._peers[peer]
        return next(
            (
                proof
                for proof in (peer_state.latest_proof, peer_state.newest_instance_and_proof[1])
                if proof and unpack(proof).instance > instance
            ),
            b"",
        )
