"""PBFT's entry in the catalogue, and its message table (paper, sections 4.2 to 4.4)."""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.core import Core, CoreContext, Record
from ipchain.consensus.message_table import NOT_NAMED, MessageKind, MessageTable, Question, with_field
from ipchain.consensus.model import Certificate, Model
from ipchain.consensus.pbft.certificates import proves_decision
from ipchain.consensus.pbft.committee import NO_CHECKPOINT
from ipchain.consensus.pbft.epochs import EPOCH_STRIDE, next_epoch
from ipchain.consensus.pbft.learner import PbftLearner
from ipchain.consensus.pbft.messages import (
    BatchResponse,
    CatchUp,
    Checkpoint,
    CheckpointCertificate,
    Commit,
    CommitCertificate,
    Decided,
    NewView,
    Prepare,
    PrePrepare,
    ReadReply,
    ViewChange,
)
from ipchain.consensus.pbft.records import (
    BatchRecord,
    CheckpointRecord,
    NewViewRecord,
    PreparedRecord,
    PrePrepareRecord,
    ViewChangeRecord,
)
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.pbft.statements import (
    CHECKPOINT,
    COMMIT,
    PRE_PREPARE,
    PREPARE,
    PURPOSE,
    VIEW_CHANGE,
    checkpoint_statement,
    new_view_statement,
    view_change_content,
    view_change_statement,
    vote_statement,
)
from ipchain.consensus.quorum import byzantine_quorum, faulty_at_most, weak_certificate
from ipchain.foundation.names import Height, OfficeId, Signature

_VIEW: Final = ("view",)
_SEQUENCE: Final = ("sequence",)
_DIGEST: Final = ("digest",)
_SIGNATURE: Final = ("signature",)


def _vote(kind: str) -> MessageKind:
    return MessageKind(
        "vote", _VIEW, _SEQUENCE, _DIGEST, _SIGNATURE, lambda m, _: vote_statement(kind, m.view, m.sequence, m.digest)
    )


MESSAGE_TABLE: Final = MessageTable(
    purpose=PURPOSE,
    kinds={
        PrePrepare: _vote(PRE_PREPARE)._replace(
            role="proposal",
            batch=lambda m: m.batch,
            with_batch=lambda m, batch: PrePrepare(m.view, m.sequence, batch.digest, m.signature, batch),
        ),
        Prepare: _vote(PREPARE),
        Commit: _vote(COMMIT),
        Checkpoint: MessageKind(
            "checkpoint", (), _SEQUENCE, _DIGEST, _SIGNATURE,
            lambda m, among: checkpoint_statement(among.epoch, m.sequence, m.digest),
        ),
        ViewChange: MessageKind(
            "change", _VIEW, (), (), _SIGNATURE,
            lambda m, _: view_change_statement(m.view, m.office, view_change_content(m.stable, m.prepared)),
            bare=lambda m: ViewChange(m.view, m.office, NO_CHECKPOINT, (), m.signature),
        ),
        NewView: MessageKind(
            "certificate", _VIEW, (), (), _SIGNATURE,
            lambda m, _: new_view_statement(m.view, m.view_changes, m.carried),
        ),
        CheckpointCertificate: MessageKind("certificate", (), _SEQUENCE, _DIGEST),
        Decided: MessageKind(
            "repair", (), _SEQUENCE, batch=lambda m: m.batch,
            with_batch=lambda m, batch: Decided(m.sequence, batch, with_field(m.certificate, _DIGEST, batch.digest)),
        ),
        BatchResponse: MessageKind(
            "repair", (), _SEQUENCE, batch=lambda m: m.batch,
            with_batch=lambda m, batch: BatchResponse(m.sequence, batch),
        ),
        ReadReply: MessageKind("reply", (), _SEQUENCE),
    },
    questions={
        PRE_PREPARE: Question((1, 2), "equivocation"),
        PREPARE: Question((1, 2), "double-vote"),
        COMMIT: Question((1, 2), "double-vote"),
        VIEW_CHANGE: Question((1, 2), "double-vote"),
        CHECKPOINT: Question((1, 2), "double-vote"),
    },
    members_digest=lambda _settings, _members: NOT_NAMED,
    # Claim no prepared request and no stable checkpoint, like a new replica.
    campaign=lambda status, me, _: ViewChange(status.round + 1, me, NO_CHECKPOINT, (), Signature(bytes(64))),
    leader_timeout_us=lambda settings: settings.view_change_timeout_us,
)  # fmt: skip


def _signers(proof: CommitCertificate) -> tuple[OfficeId, ...]:
    return proof.signers


def _core(context: CoreContext, settings: PbftSettings) -> Core:
    from ipchain.consensus.pbft.core import PbftCore  # noqa: PLC0415 - only a run of this model needs it

    return PbftCore(context, settings)


def _select_stable_checkpoint(records: Sequence[Record], height: Height) -> Sequence[Record]:
    """Keep the newest stable checkpoint within the ledger. Without it, the window would begin at block 1."""
    checkpoints = [
        record for record in records if isinstance(record, CheckpointRecord) and record.certificate.sequence <= height
    ]
    return checkpoints[-1:]


PBFT: Final = Model(
    name="pbft",
    paper="Castro and Liskov, Practical Byzantine Fault Tolerance, OSDI 1999",
    trust="may lie",
    smallest=4,
    quorum=byzantine_quorum,
    quorum_rule="two thirds of the offices and one more: ceil((n+f+1)/2) with f = floor((n-1)/3)",
    tolerated=faulty_at_most,
    messages=lambda members: 2 * members * (members - 1),
    messages_rule="2n(n-1)",
    delays=3,
    epoch_stride=EPOCH_STRIDE,
    round_word="view",
    settings=PbftSettings,
    seat=_core,
    certificate=Certificate(CommitCertificate, proves_decision, _signers),
    heartbeat_interval_us=lambda settings: settings.status_interval_us,
    restart_quorum=lambda members: min(members - 1, weak_certificate(members)),
    learner=PbftLearner,
    learner_messages=(CatchUp, Decided),
    safety_records=(
        PrePrepareRecord,  # the only proposal for its view and sequence
        BatchRecord,  # a PREPARE for a carried proposal depends on it
        PreparedRecord,  # a COMMIT depends on it
        ViewChangeRecord,  # no vote in a lower view any more
        NewViewRecord,  # votes in the new view depend on it
        CheckpointRecord,  # the log below it was dropped
    ),
    next_epoch=next_epoch,
    confirms=True,
    select_settled_records=_select_stable_checkpoint,
    message_table=MESSAGE_TABLE,
)
