"""Tendermint's entry in the catalogue, its learner and its message table. Counts assume one vote per office.

Source: arXiv 1807.04938, Algorithm 1.
"""

from typing import Final

from msgspec.structs import replace

from ipchain.consensus.core import Core, CoreContext, Message
from ipchain.consensus.learner import Decision, LearnerMessages, ProofLearner
from ipchain.consensus.message_table import NOT_NAMED, MessageKind, MessageTable, Question, with_field
from ipchain.consensus.model import Certificate, Model
from ipchain.consensus.quorum import faulty_at_most, weak_certificate
from ipchain.consensus.tendermint.certificates import verify_decision
from ipchain.consensus.tendermint.messages import (
    NIL,
    BlockResponse,
    CatchUp,
    CommitCertificate,
    Decided,
    Polka,
    Precommit,
    Prevote,
    Proposal,
)
from ipchain.consensus.tendermint.proposer_rotation import ERA_TURNS
from ipchain.consensus.tendermint.records import LockRecord, NilPrecommitRecord, PrevoteRecord, ProposalRecord
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.consensus.tendermint.statements import (
    PRECOMMIT,
    PREVOTE,
    PROPOSAL,
    PURPOSE,
    proposal_statement,
    vote_statement,
)
from ipchain.consensus.tendermint.validators import quorum_power
from ipchain.foundation.names import Height, OfficeId, Signature


def _first_of(message: Message) -> Height | None:
    return message.first if isinstance(message, CatchUp) else None


def _decision_of(message: Message) -> Decision | None:
    return (message.height, message.batch, message.certificate) if isinstance(message, Decided) else None


LEARNER_MESSAGES: Final = LearnerMessages(CatchUp, _first_of, Decided, _decision_of, verify_decision)


class TendermintLearner(ProofLearner):
    """A learner (`consensus.learner`) that uses Tendermint's messages."""

    def __init__(self, context: CoreContext) -> None:
        super().__init__(context, LEARNER_MESSAGES)


_HEIGHT: Final = ("height",)
_ROUND: Final = ("round",)
_DIGEST: Final = ("digest",)
_SIGNATURE: Final = ("signature",)


def _vote(kind: str) -> MessageKind:
    return MessageKind(
        "vote", _ROUND, _HEIGHT, _DIGEST, _SIGNATURE, lambda m, _: vote_statement(kind, m.height, m.round, m.digest)
    )


MESSAGE_TABLE: Final = MessageTable(
    purpose=PURPOSE,
    kinds={
        Proposal: MessageKind(
            "proposal", _ROUND, _HEIGHT, _DIGEST, _SIGNATURE,
            lambda m, _: proposal_statement(m.height, m.round, m.valid_round, m.digest),
            lambda m: m.batch,
            lambda m, batch: replace(m, digest=batch.digest, batch=batch),
            lambda m: replace(m, shown=()),
        ),
        Prevote: _vote(PREVOTE),
        Precommit: _vote(PRECOMMIT),
        Polka: MessageKind("certificate", _ROUND, _HEIGHT, _DIGEST),
        Decided: MessageKind(
            "repair", (), _HEIGHT, batch=lambda m: m.batch,
            with_batch=lambda m, batch: Decided(m.height, batch, with_field(m.certificate, _DIGEST, batch.digest)),
        ),
        BlockResponse: MessageKind(
            "repair", (), _HEIGHT, batch=lambda m: m.batch, with_batch=lambda m, batch: BlockResponse(m.height, batch)
        ),
    },
    questions={
        PROPOSAL: Question((1, 2), "equivocation"),
        PREVOTE: Question((1, 2), "double-vote"),
        PRECOMMIT: Question((1, 2), "double-vote"),
    },
    members_digest=lambda _settings, _members: NOT_NAMED,
    # A nil vote in the second round; enough of them move all validators there.
    campaign=lambda status, _me, _: Precommit(status.committed + 1, 1, NIL, Signature(bytes(64))),
    leader_timeout_us=lambda settings: settings.propose_timeout_us,
)  # fmt: skip


def _signers(proof: CommitCertificate) -> tuple[OfficeId, ...]:
    return proof.signers


def _next_epoch(_settings: TendermintSettings, height: Height) -> Height:
    """Start the next epoch two blocks later: a validator may begin a height before its office has executed the last."""
    return height + 2


def _core(context: CoreContext, settings: TendermintSettings) -> Core:
    from ipchain.consensus.tendermint.core import TendermintCore  # noqa: PLC0415 - only a run of this model needs it

    return TendermintCore(context, settings)


TENDERMINT: Final = Model(
    name="tendermint",
    paper="Buchman, Kwon and Milosevic, The latest gossip on BFT consensus, arXiv 1807.04938, 2018",
    trust="may lie",
    smallest=4,
    quorum=quorum_power,
    quorum_rule="more than two thirds of the voting power",
    tolerated=faulty_at_most,
    messages=lambda members: (members - 1) + 2 * members * (members - 1),
    messages_rule="(n-1) + 2n(n-1)",
    delays=3,
    busy_delays=3,  # a height begins when the last one is decided
    epoch_stride=ERA_TURNS,
    round_word="turn",
    settings=TendermintSettings,
    seat=_core,
    certificate=Certificate(CommitCertificate, verify_decision, _signers),
    heartbeat_interval_us=lambda settings: settings.status_interval_us,
    restart_quorum=lambda members: min(members - 1, weak_certificate(members)),
    learner=TendermintLearner,
    learner_messages=(CatchUp, Decided),
    safety_records=(
        ProposalRecord,  # the only proposal for its height and round
        PrevoteRecord,  # the only prevote for its height and round
        NilPrecommitRecord,  # the only precommit for its height and round
        LockRecord,  # the same for a value, with the lock that later votes heed
    ),
    next_epoch=_next_epoch,
    message_table=MESSAGE_TABLE,
)
