"""Raft as the catalogue tells of it."""

from typing import Final

from msgspec.structs import replace

from ipchain.consensus.message_table import NOT_NAMED, MessageKind, MessageTable
from ipchain.consensus.model import Model
from ipchain.consensus.quorum import majority
from ipchain.consensus.raft.core import RaftCore
from ipchain.consensus.raft.learner import RaftLearner
from ipchain.consensus.raft.messages import (
    AppendAccepted,
    AppendEntries,
    HardState,
    Heartbeat,
    HeartbeatReply,
    LedgerWanted,
    LogRecord,
    PreVote,
    PreVoteReply,
    ReadIndexReply,
    RequestVote,
    RequestVoteReply,
    StandNow,
)
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.ledger.block import Batch

# What the messages of Raft say, for those who forge them. Nothing is signed, so nobody can prove who said what.
#
# Whence: Raft paper, sections 5.2 and 5.3.


_TERM: Final = ("term",)


def _last_batch(message: AppendEntries) -> Batch | None:
    return message.entries[-1].batch if message.entries else None


def _with_last_batch(message: AppendEntries, batch: Batch) -> AppendEntries:
    return replace(message, entries=(*message.entries[:-1], replace(message.entries[-1], batch=batch)))


SPEECH: Final = MessageTable(
    purpose="raft",
    words={
        AppendEntries: MessageKind(
            "proposal", _TERM, ("previous_index",), batch=_last_batch, with_batch=_with_last_batch
        ),
        Heartbeat: MessageKind("certificate", _TERM),
        RequestVoteReply: MessageKind("vote", _TERM, choice=("granted",)),
        PreVoteReply: MessageKind("vote", _TERM, choice=("granted",)),
        AppendAccepted: MessageKind("vote", _TERM, ("match",)),
        HeartbeatReply: MessageKind("vote", _TERM),
        RequestVote: MessageKind("change", _TERM),
        PreVote: MessageKind("change", _TERM),
        ReadIndexReply: MessageKind("reply", _TERM, ("index",)),
    },
    questions={},
    among=lambda _settings, _members: NOT_NAMED,
    # Its log is longer than anybody's, it says.
    campaign=lambda status, _me, _: RequestVote(status.round + 1, status.committed + 1_000, status.round),
    patience_us=lambda settings: settings.election_timeout_us[0],
)  # fmt: skip

RAFT: Final = Model(
    name="raft",
    paper="Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, USENIX ATC 2014",
    trust="may stop, never lie",
    smallest=1,
    quorum=majority,
    quorum_rule="more than half of the offices",
    tolerated=lambda members: (members - 1) // 2,
    messages=lambda members: 3 * (members - 1),  # append, acknowledgement, commit notice
    messages_rule="3(n-1)",
    delays=2,
    round_word="term",
    settings=RaftSettings,
    seat=RaftCore,
    certificate=None,
    restart_quorum=lambda members: majority(members) - 1,
    learner=RaftLearner,
    learner_messages=(LedgerWanted,),
    safety_records=(HardState, LogRecord),  # term and vote; an acceptance says: I hold the log up to here
    message_table=SPEECH,
    caution="Raft trusts its members not to lie: an office that does can break the register unnoticed.",
    next_epoch=lambda _settings, height: height + 1,  # from there on the leader may hand over, by joint consensus
    leadership_transfer=StandNow,
    confirms=True,
)
