"""The central hub's entry in the catalogue, and its message table (RFC 3161)."""

from typing import Final

from msgspec.structs import replace

from ipchain.consensus.hub.core import core_for, learner_core
from ipchain.consensus.hub.messages import Ack, Fetch, HubHeartbeat, OrderedBatch, Seal, SequenceRecord
from ipchain.consensus.hub.seals import PURPOSE, seal_holds, sealed_by, statement
from ipchain.consensus.hub.settings import HubSettings
from ipchain.consensus.message_table import NOT_NAMED, MessageKind, MessageTable, Question
from ipchain.consensus.model import Certificate, Model

_ORDERED: Final = "ordered"

MESSAGE_TABLE: Final = MessageTable(
    purpose=PURPOSE,
    kinds={
        OrderedBatch: MessageKind(
            "proposal", (), ("seal", "height"), ("seal", "digest"), ("seal", "signature"),
            lambda message, _: statement(message.seal.height, message.seal.digest),
            lambda message: message.batch,
            lambda message, batch: OrderedBatch(batch, replace(message.seal, digest=batch.digest)),
        ),
        Ack: MessageKind("vote", (), ("height",)),
        HubHeartbeat: MessageKind("certificate", (), ("height",)),
    },
    questions={_ORDERED: Question((1,), "equivocation")},
    members_digest=lambda _settings, _members: NOT_NAMED,
    campaign=None,
    leader_timeout_us=lambda settings: settings.reminder_us,
)  # fmt: skip

HUB: Final = Model(
    name="hub",
    paper="Adams, Cain, Pinkas and Zuccherato, Internet X.509 PKI Time-Stamp Protocol, RFC 3161, 2001",
    trust="may stop, never lie",
    smallest=1,
    quorum=lambda _members: 1,
    quorum_rule="the hub alone",
    tolerated=lambda _members: 0,
    messages=lambda members: 2 * (members - 1),
    messages_rule="2(n-1)",
    delays=0,
    round_word="term",
    settings=HubSettings,
    seat=core_for,
    certificate=Certificate(Seal, seal_holds, sealed_by),
    # Every decision is broadcast, so one peer's answer is enough.
    heartbeat_interval_us=lambda settings: settings.reminder_us,
    restart_quorum=lambda members: min(1, members - 1),
    learner=learner_core,
    learner_messages=(Fetch, OrderedBatch),
    safety_records=(SequenceRecord,),  # a height is assigned once
    message_table=MESSAGE_TABLE,
)
