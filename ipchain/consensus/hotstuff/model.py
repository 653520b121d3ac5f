"""HotStuff's entry in the catalogue, its learner and its message table.

Source: HotStuff paper, section 4.2; Jolteon for timeouts. A proposal also counts as its leader's vote.
"""

from typing import Final

from msgspec.structs import replace

from ipchain.consensus.core import Core, CoreContext, Message
from ipchain.consensus.hotstuff.certificates import BEFORE_ALL, beginning_of, verify_commit_proof
from ipchain.consensus.hotstuff.committee import EPOCH_STRIDE, committee_name
from ipchain.consensus.hotstuff.messages import (
    LARGEST,
    CatchUp,
    CommitProof,
    Decided,
    Proposal,
    QuorumCertificate,
    Timeout,
    TimeoutCertificate,
    Vote,
)
from ipchain.consensus.hotstuff.records import TimeoutRecord, VoteRecord
from ipchain.consensus.hotstuff.rules import RULES
from ipchain.consensus.hotstuff.settings import HotStuffSettings
from ipchain.consensus.hotstuff.statements import PURPOSE, TIMEOUT, VOTE, timeout_statement, vote_statement
from ipchain.consensus.learner import Decision, LearnerMessages, ProofLearner
from ipchain.consensus.message_table import MessageKind, MessageTable, Question
from ipchain.consensus.model import Certificate, Model
from ipchain.consensus.quorum import byzantine_quorum, faulty_at_most, weak_certificate
from ipchain.foundation.names import Height, OfficeId, Signature


def _question(first: Height) -> Message:
    # The maximum view and certificate request decisions only.
    return CatchUp(LARGEST, LARGEST, first)


def _first_of(message: Message) -> Height | None:
    return message.first if isinstance(message, CatchUp) else None


def _decision_of(message: Message) -> Decision | None:
    return (message.height, message.batch, message.proof) if isinstance(message, Decided) else None


LEARNER_MESSAGES: Final = LearnerMessages(_question, _first_of, Decided, _decision_of, verify_commit_proof)


class HotStuffLearner(ProofLearner):
    """A learner (`consensus.learner`) that uses HotStuff's messages."""

    def __init__(self, context: CoreContext) -> None:
        super().__init__(context, LEARNER_MESSAGES)


_VIEW: Final = ("view",)
_NODE: Final = ("node",)
_SIGNATURE: Final = ("signature",)

MESSAGE_TABLE: Final = MessageTable(
    purpose=PURPOSE,
    kinds={
        Proposal: MessageKind(
            "proposal", ("node", "view"), ("node", "height"), ("node", "batch"), _SIGNATURE,
            lambda message, members: vote_statement(members.name, message.node.view, message.node.name),
            lambda message: message.batch,
            lambda message, batch: replace(message, node=replace(message.node, batch=batch.digest), batch=batch),
        ),
        Vote: MessageKind(
            "vote", _VIEW, (), _NODE, _SIGNATURE,
            lambda message, members: vote_statement(members.name, message.view, message.node),
        ),
        Timeout: MessageKind(
            "change", _VIEW, (), (), _SIGNATURE,
            lambda message, members: timeout_statement(members.name, message.view, message.high.view),
            bare=lambda message: Timeout(
                message.epoch, message.view, beginning_of(message.epoch, 0, BEFORE_ALL), message.signature
            ),
        ),
        QuorumCertificate: MessageKind("certificate", _VIEW, (), _NODE),
        TimeoutCertificate: MessageKind("certificate", _VIEW),
        Decided: MessageKind(
            "repair", (), ("height",), batch=lambda message: message.batch,
            with_batch=lambda message, batch: Decided(message.height, batch, message.proof),
        ),
    },
    questions={VOTE: Question((1, 2), "double-vote"), TIMEOUT: Question((1, 2), "double-vote")},
    members_digest=lambda settings, members: committee_name(members, RULES[settings.variant].chain),
    # Claim no certificate, like a new replica.
    campaign=lambda status, _me, members: Timeout(
        members.epoch, status.round, beginning_of(members.epoch, 0, BEFORE_ALL), Signature(bytes(64))
    ),
    leader_timeout_us=lambda settings: settings.pacemaker_timeout_us,
)  # fmt: skip


def _signers(proof: CommitProof) -> tuple[OfficeId, ...]:
    return proof.certificate.signers


def _next_epoch(_settings: HotStuffSettings, height: Height) -> Height:
    """New members decide the next block. Later proposals of the old members are dropped and made again."""
    return height + 1


def _core(context: CoreContext, settings: HotStuffSettings) -> Core:
    from ipchain.consensus.hotstuff.core import HotStuffCore  # noqa: PLC0415 - only a run of this model needs it

    return HotStuffCore(context, settings)


HOTSTUFF: Final = Model(
    name="hotstuff",
    paper="Yin, Malkhi, Reiter, Golan Gueta and Abraham, HotStuff: BFT Consensus with Linearity and Responsiveness, "
    "PODC 2019",
    trust="may lie",
    smallest=4,
    quorum=byzantine_quorum,
    quorum_rule="two thirds of the offices and one more: ceil((n+f+1)/2) with f = floor((n-1)/3)",
    tolerated=faulty_at_most,
    messages=lambda members: 7 * (members - 1),
    messages_rule="7(n-1)",
    delays=7,
    busy_delays=2,  # a proposal depends on the votes for the last one
    epoch_stride=EPOCH_STRIDE,
    round_word="view",
    settings=HotStuffSettings,
    seat=_core,
    certificate=Certificate(CommitProof, verify_commit_proof, _signers),
    heartbeat_interval_us=lambda settings: settings.status_interval_us,
    restart_quorum=lambda members: min(members - 1, weak_certificate(members)),
    learner=HotStuffLearner,
    learner_messages=(CatchUp, Decided),
    safety_records=(
        VoteRecord,  # the only node it votes for in its view
        TimeoutRecord,  # no vote up to its view any more
    ),
    next_epoch=_next_epoch,
    renewal_begins_epoch=True,
    message_table=MESSAGE_TABLE,
)
