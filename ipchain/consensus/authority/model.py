"""Authority rotation's entry in the catalogue, its learner and its message table.

Source: EIP-225. Blocks are signed; TurnTimeout is not.
"""

from typing import Final

from msgspec.structs import replace

from ipchain.consensus.authority.finality import builders_of, built_holds
from ipchain.consensus.authority.messages import CatchUp, Decided, FinalityProof, SignedBlock, TurnRecord, TurnTimeout
from ipchain.consensus.authority.rotation import EPOCH_LAPS, LAP, committee_name
from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.authority.statements import PURPOSE, SIGN, statement_of
from ipchain.consensus.core import Core, CoreContext, Message
from ipchain.consensus.learner import Decision, LearnerMessages, ProofLearner
from ipchain.consensus.message_table import NOT_NAMED, MessageKind, MessageTable, Question
from ipchain.consensus.model import Certificate, Model
from ipchain.consensus.quorum import majority
from ipchain.foundation.names import Height


def _first_of(message: Message) -> Height | None:
    return message.first if isinstance(message, CatchUp) else None


def _decision_of(message: Message) -> Decision | None:
    return (message.height, message.batch, message.proof) if isinstance(message, Decided) else None


LEARNER_MESSAGES: Final = LearnerMessages(CatchUp, _first_of, Decided, _decision_of, built_holds)


class AuthorityLearner(ProofLearner):
    """A learner (`consensus.learner`) that uses the messages of authority rotation."""

    def __init__(self, context: CoreContext) -> None:
        super().__init__(context, LEARNER_MESSAGES)


MESSAGE_TABLE: Final = MessageTable(
    purpose=PURPOSE,
    kinds={
        SignedBlock: MessageKind(
            "proposal", ("header", "turn"), ("header", "height"), ("header", "batch"), ("header", "signature"),
            lambda message, members: statement_of(members.name, message.header),
            lambda message: message.batch,
            lambda message, batch: SignedBlock(replace(message.header, batch=batch.digest), batch),
        ),
        TurnTimeout: MessageKind("change", ("turn",)),
        Decided: MessageKind(
            "repair", (), ("height",), batch=lambda message: message.batch,
            with_batch=lambda message, batch: Decided(message.height, batch, message.proof),
        ),
    },
    questions={SIGN: Question((1, 4), "equivocation")},
    members_digest=lambda _settings, members: committee_name(members),
    campaign=lambda status, _me, members: TurnTimeout(members.epoch, status.round, 0, NOT_NAMED),
    leader_timeout_us=lambda settings: settings.turn_timeout_us,
)  # fmt: skip


def _next_epoch(_settings: AuthoritySettings, height: Height) -> Height:
    """New members sign the next block. Later blocks of the old members are dropped and signed again."""
    return height + 1


def _core(context: CoreContext, settings: AuthoritySettings) -> Core:
    from ipchain.consensus.authority.core import AuthorityCore  # noqa: PLC0415 - only a run of this model needs it

    return AuthorityCore(context, settings)


AUTHORITY: Final = Model(
    name="authority",
    paper="Greenspan, MultiChain Private Blockchain, white paper, 2015; finality after Aura, Parity Ethereum",
    trust="may stop, never lie",
    smallest=1,
    quorum=majority,
    quorum_rule="more than half of the offices, each by a block of its own",
    tolerated=lambda members: (members - 1) // 2,
    messages=lambda members: majority(members) * (members - 1),
    messages_rule="(floor(n/2)+1)(n-1)",
    delays=lambda members: majority(members) - 1,
    busy_delays=1,  # a block builds on the last one
    epoch_stride=EPOCH_LAPS * LAP,
    round_word="turn",
    settings=AuthoritySettings,
    seat=_core,
    certificate=Certificate(FinalityProof, built_holds, builders_of),
    heartbeat_interval_us=lambda settings: settings.status_interval_us,
    restart_quorum=lambda members: majority(members) - 1,
    learner=AuthorityLearner,
    learner_messages=(CatchUp, Decided),
    safety_records=(TurnRecord,),  # the only block it signs in its turn, or no signature up to a turn any more
    next_epoch=_next_epoch,
    renewal_begins_epoch=True,
    message_table=MESSAGE_TABLE,
)
