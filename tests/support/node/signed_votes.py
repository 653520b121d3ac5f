"""Detect conflicting votes and proposals in signed frames.

Only the traffic is used, because an office that forgot a vote does not know that it contradicts itself.
"""

from msgspec import msgpack

from ipchain.consensus.authority.messages import SignedBlock
from ipchain.consensus.pbft.messages import Commit, Prepare, PrePrepare
from ipchain.consensus.raft.messages import AppendEntries, RequestVote, RequestVoteReply, TransferRequestVote
from ipchain.foundation.encoding import digest_of
from ipchain.node.wire.frame import HEADER_BYTES, unpack
from ipchain.node.wire.kinds import KINDS

_MESSAGES = {kind.code: kind.message for kind in KINDS}


class SignedVotes:
    """Give `on_frame` to a `ProcessWorld`."""

    def __init__(self):
        self.choices = {}
        self.contradictions = []
        self.frames = 0

    def on_frame(self, sender, to, frame):
        header = unpack(frame)
        self.frames += 1
        payload = frame[HEADER_BYTES : HEADER_BYTES + header.payload_bytes]
        for question, choice in bound_by(msgpack.decode(payload, type=_MESSAGES[header.kind]), sender, to):
            before = self.choices.setdefault((sender, *question), choice)
            if before != choice:
                self.contradictions.append((sender, question, before, choice))


def bound_by(message, sender, to):
    """Pairs of a question and the sender's answer, which must be the same for ever."""
    match message:
        case RequestVote(term) | TransferRequestVote(term):
            return [(("vote", term), sender)]
        case RequestVoteReply(term, True):
            return [(("vote", term), to)]
        case AppendEntries(term, previous, _, entries):
            # A leader adds to its log and never changes it (Raft paper, 5.3), and a term has one leader.
            return [(("log", term, previous + place), digest_of(entry)) for place, entry in enumerate(entries, 1)]
        case PrePrepare(view, sequence, digest) | Prepare(view, sequence, digest) | Commit(view, sequence, digest):
            return [((type(message).__name__, view, sequence), digest)]
        case SignedBlock(header) if header.signer == sender:
            return [(("turn", header.turn), header.name)]
        case _:
            return []
