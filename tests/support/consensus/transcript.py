"""Formats each effect as one line of a transcript.

`PHRASES` selects the fields that matter to a reader of the paper, so a new field changes no transcript; other kinds
show all fields. Signatures and idle traffic (heartbeats, status) are omitted, and digests are replaced by names.
"""

import re
from string import Formatter

from ipchain.consensus.authority.replica import BEFORE_ALL as BEFORE_ALL_TURNS
from ipchain.consensus.core import Broadcast, Commit, Observe, Persist, Send
from ipchain.consensus.hotstuff.certificates import BEFORE_ALL
from ipchain.consensus.pbft.request_bodies import null_request
from ipchain.consensus.raft.messages import AppendEntries
from ipchain.errors import EncodingError
from ipchain.foundation.trace import (
    Contradicted,
    CopyConfirmed,
    LeaderChosen,
    OfficeHalted,
    Rejected,
    RoundEntered,
    SteppedDown,
    VotersChanged,
)
from ipchain.ledger.block import Batch

AT_REST = {"Heartbeat", "HeartbeatReply", "HubHeartbeat"}

UNSAID = {"signature", "signatures", "office", "proposer"}
"""What a kind without a phrase does not show: proof, or what the line says already."""

MAYBE = re.compile(r"\[([^]]*{(\w+)}[^]]*)]")
"""A part of a phrase in brackets is said only when its field has something to say."""

PHRASES = {
    "ipchain.consensus.raft": {
        "PreVote": "PreVote for term {term}, log ends at {last_index} of term {last_term}",
        "PreVoteReply": "PreVoteReply {granted}",
        "RequestVote": "RequestVote in term {term}, log ends at {last_index} of term {last_term}",
        "RequestVoteReply": "RequestVoteReply {granted}, term {term}",
        "NewStoreVote": "NewStoreVote in term {term}",
        "AppendEntries": "AppendEntries in term {term} after {previous_index} of term {previous_term}: {entries}",
        "AppendAccepted": "AppendAccepted up to {match}",
        "AppendRefused": "AppendRefused after {previous_index}, try {hint_index} of term {hint_term}",
        "Entry": "{batch}@{term}",
        "ChangeEntry": "members {voters}[ beside {outgoing}]@{term}",
        "TimeoutNow": "TimeoutNow in term {term}",
        "TransferRequestVote": "TransferRequestVote in term {term}, log ends at {last_index} of term {last_term}",
        "ReadIndex": "ReadIndex in term {term}",
        "ReadIndexReply": "ReadIndexReply {index}",
        "EntriesRequest": "EntriesRequest behind {height}",
        "HardState": "term {term}, vote for {voted_for}",
        "LogRecord": "log after {previous_index}: {entries}",
    },
    "ipchain.consensus.pbft": {
        "PrePrepare": "PrePrepare {sequence} = {batch} in view {view}",
        "Prepare": "Prepare {sequence} = {digest} in view {view}",
        "Commit": "Commit {sequence} = {digest} in view {view}",
        "PreparedCertificate": "{sequence} = {digest} in view {view}",
        "ReissuedPrePrepare": "{sequence} = {digest}",
        "Checkpoint": "Checkpoint {sequence}",
        "CheckpointCertificate": "checkpoint {sequence}",
        "ViewChange": "ViewChange to view {view}, from {stable}, prepared {prepared}",
        "NewView": "NewView {view}, carried over {carried}",
        "Status": "Status in view {view}, decided up to {executed}: what did I miss?",
        "CatchUp": "CatchUp from {first} on",
        "BatchRequest": "BatchRequest {sequence} = {digest}",
        "ReadRequest": "ReadRequest {number}",
        "ReadReply": "ReadReply {number}: up to {sequence}",
        "BatchResponse": "BatchResponse {sequence} = {batch}",
        "Decided": "Decided {sequence} = {batch}",
        "PrePrepareRecord": "accepted {pre_prepare.sequence} = {pre_prepare.batch} in view {pre_prepare.view}",
        "BatchRecord": "body of {sequence} = {batch}",
        "PreparedRecord": "prepared {certificate}",
        "ViewChangeRecord": "no more votes below view {view_change.view}",
        "NewViewRecord": "view {new_view.view} begins",
        "CheckpointRecord": "stable {certificate}",
    },
    "ipchain.consensus.hotstuff": {
        "Proposal": "Proposal {node} on {justify}[, after {timeouts}]",
        "Node": "{batch}@{view}",
        "Vote": "Vote {node}",
        "QuorumCertificate": "QC {node}",
        "TimeoutCertificate": "TC {view} with {high}",
        "Timeout": "Timeout up to view {view}, highest {high}",
        "Status": "Status in view {view}, certified view {certified}, decided up to {committed}: what did I miss?",
        "CatchUp": "CatchUp from {first} on",
        "Decided": "Decided {height} = {batch}",
        "VoteRecord": "vote for {proposal.node}, locked on {locked}",
        "TimeoutRecord": "no more votes up to view {timeout.view}",
    },
    "ipchain.consensus.tendermint": {
        "Proposal": "Proposal {batch} in round {round}[, with {shown}]",
        "Prevote": "Prevote {digest} in round {round}",
        "Precommit": "Precommit {digest} in round {round}",
        "Polka": "polka for {digest} of round {round}",
        "Status": "Status at height {height}, round {round}: what did I miss?",
        "CatchUp": "CatchUp from {first} on",
        "Decided": "Decided {height} = {batch}",
        "BlockRequest": "BlockRequest {digest}",
        "BlockResponse": "BlockResponse {batch}",
        "ProposalRecord": "proposed {proposal.batch} in round {proposal.round}",
        "PrevoteRecord": "prevote {vote.digest} in round {vote.round}",
        "NilPrecommitRecord": "precommit {vote.digest} in round {vote.round}",
        "LockRecord": "locked on {vote.digest} in round {vote.round}",
    },
    "ipchain.consensus.authority": {
        "SignedBlock": "{header} on {header.parent}",
        "Header": "{batch}@{turn}",
        "TurnTimeout": "TurnTimeout up to turn {turn}, holds {head}",
        "Status": "Status at turn {turn}, decided up to {committed}: what did I miss?",
        "CatchUp": "CatchUp from {first} on",
        "Decided": "Decided {height} = {batch}",
        "TurnRecord": "{blocks}[; {gave_up}]",
    },
    "ipchain.consensus.hub": {
        "OrderedBatch": "OrderedBatch {seal.height} = {batch}",
        "Ack": "Ack up to {height}",
        "Fetch": "Fetch from {first} on",
        "SequenceRecord": "{height} = {digest}",
    },
}


class Wording(Formatter):
    """Puts effects into words. It learns the names of batches and nodes as they go by."""

    def __init__(self, round_word, offices):
        self.round_word = round_word
        self.names = {BEFORE_ALL: "root", BEFORE_ALL_TURNS: "root"} | {
            null_request(office).digest: "empty" for office in offices
        }

    def line(self, effect):
        """The line for an effect; None for what is not worth one."""
        match effect:
            case Send(to, message):
                return None if at_rest(message) else f"-> {to}: {self.say(message)}"
            case Broadcast(message):
                return None if at_rest(message) else f"-> all: {self.say(message)}"
            case Persist(record):
                return f"writes: {self.say(record)}"
            case Commit(height, batch, _):
                return f"decides {height}: {self.say(batch)}"
            case Observe(event):
                return self.event(event)
        return None

    def event(self, event):
        """The line for an event, unless another effect already shows it."""
        match event:
            case RoundEntered(_, number, leader, why):
                led = f", led by {leader}" if leader else ""
                return f"enters {self.round_word} {number}{led} ({why})"
            case LeaderChosen(_, number):
                return f"leads {self.round_word} {number}"
            case SteppedDown(_, number, why):
                return f"leads {self.round_word} {number} no more ({why})"
            case Rejected(_, sender, kind, reason):
                return f"refuses {kind} of {sender}: {reason}"
            case Contradicted(_, against, phase, number):
                return f"holds evidence against {against}: two answers to one {phase} in {self.round_word} {number}"
            case VotersChanged(_, _, voters, outgoing):
                return f"counts {self.say(voters)}" + (f", and also {self.say(outgoing)}" if outgoing else "")
            case CopyConfirmed(_, reference, height):
                return f"has everything final for {reference}: {height} blocks"
            case OfficeHalted(_, why):
                return f"halts: {why}"
        return None

    def say(self, value):
        """Anything in a message: names for digests, brackets around what has several parts."""
        match value:
            case bool():
                return "yes" if value else "no"
            case None:
                return "nobody"
            case bytes():
                return self.names.get(value, "nil" if not any(value) else "unknown")
            case Batch():
                return self.names.setdefault(value.digest, "+".join(map(named, value.entries)) or "empty")
            case AppendEntries(entries=()):
                return f"AppendEntries in term {value.term}: committed up to {value.commit}"
            case tuple():
                return ", ".join(map(self.say, value)) or "nothing"
            case _ if hasattr(value, "__struct_fields__"):
                return self.struct(value)
        return str(value)

    def struct(self, thing):
        """A message, record or certificate, by its phrase; or its kind, then what it says."""
        kind = type(thing).__name__
        self.learn(thing)
        for place, phrases in PHRASES.items():
            if type(thing).__module__.startswith(place) and kind in phrases:
                phrase = MAYBE.sub(lambda part: part[1] if getattr(thing, part[2]) else "", phrases[kind])
                said = self.vformat(phrase, (), {name: getattr(thing, name) for name in thing.__struct_fields__})
                if kind in {"Node", "Header"}:
                    self.names[thing.name] = said
                return said
        shown = ((name, getattr(thing, name)) for name in thing.__struct_fields__ if name not in UNSAID)
        return " ".join([kind, *(f"{name}={self.say(value)}" for name, value in shown)])

    def learn(self, thing):
        """Register batch names first, because a digest often precedes its batch."""
        if isinstance(thing, Batch):
            self.say(thing)
        for name in getattr(thing, "__struct_fields__", ()):
            self.learn(getattr(thing, name))

    def format_field(self, value, _):
        return self.say(value)


def at_rest(message):
    """True for periodic messages."""
    label = type(message).__name__
    return label in AT_REST or (label == "Status" and not message.asks)


def named(entry):
    """An entry is called what its request is called."""
    try:
        return entry.content.reference
    except EncodingError:
        return "unreadable"
