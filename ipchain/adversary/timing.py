"""Timing attacks: messages that are late, repeated, withheld or out of turn."""

from collections.abc import Sequence

from ipchain.adversary.attack_context import AttackContext, OnSend, OutgoingMessage, other_batch
from ipchain.consensus.core import Message
from ipchain.consensus.message_table import Role, field_of, with_field
from ipchain.names import MILLISECOND, Micros, OfficeId
from ipchain.office.messages import Relay

OLD = "old words"
VOTES = "last votes"
PAUSE_US: Micros = 300 * MILLISECOND


def just_in_time(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Proposals and votes leave so late that they arrive about when the others give up."""
    wait_us = context.message_table.leader_timeout_us(context.settings) * 9 // 10
    return [
        outgoing._replace(after_us=outgoing.after_us + wait_us, is_false=True)
        if context.is_for(outgoing.message, "proposal", "vote")
        else outgoing
        for outgoing in outbox
    ]


def trickle(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Votes go to one office after the other, with a pause between."""
    return [
        outgoing._replace(after_us=outgoing.after_us + number * PAUSE_US, is_false=number > 0 or outgoing.is_false)
        if context.is_for(outgoing.message, "vote")
        else outgoing
        for number, outgoing in enumerate(outbox)
    ]


def stale(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Send an old message along with every new one."""
    if not outbox or not context.is_for(outbox[0].message, "proposal", "vote", "change", "certificate", "checkpoint"):
        return outbox
    old = context.memory.setdefault(OLD, [])
    repeated = context.random.choose(old) if old else None
    old.append(outbox[0].message)
    del old[1:-200]
    if repeated is None:
        return outbox
    return [*outbox, *(OutgoingMessage(outgoing.to, repeated, outgoing.after_us, is_false=True) for outgoing in outbox)]


def vote_after_timeout(
    context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]
) -> Sequence[OutgoingMessage]:
    """Keep voting for a leader's proposals after timing out on it."""
    votes = context.memory.setdefault(VOTES, [])
    told = list(outbox)
    for outgoing in outbox:
        if context.is_for(outgoing.message, "vote") and outgoing.message not in votes[-3:]:
            votes.append(outgoing.message)
            del votes[:-3]
        elif context.is_for(outgoing.message, "change"):
            told += (OutgoingMessage(outgoing.to, vote, outgoing.after_us, is_false=True) for vote in votes)
    return told


# Omissions. They cannot be proven, because a link may have been down.


def withhold(*roles: Role) -> OnSend:
    """Drop every message with one of these uses."""

    def says(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
        return [outgoing for outgoing in outbox if not context.is_for(outgoing.message, *roles)]

    return says


def silent(_context: AttackContext, _now: Micros, _sequence: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Drop every outgoing message."""
    return ()


def selective(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Drop the messages to half of the honest offices."""
    return [outgoing for outgoing in outbox if not context.gets_conflicting(outgoing.to)]


def victim(context: AttackContext) -> OfficeId:
    """The office whose entries are censored: the first honest one."""
    return next((office for office in context.others if office not in context.liars), context.others[0])


def censor(context: AttackContext, _sender: OfficeId, message: Message) -> Message | None:
    """Drop incoming entries of one office, so that they are never proposed."""
    if type(message) is not Relay:
        return message
    whose = victim(context)
    kept = tuple(entry for entry in message.entries if entry.content.office != whose)
    if len(kept) == len(message.entries):
        return message
    return Relay(kept) if kept else None


# Attempts to replace a working leader.


LAST = "last proposal"


def campaign_early(context: AttackContext, _now: Micros) -> Sequence[OutgoingMessage]:
    """Once a second, time out on a working leader or start an election against it."""
    status, campaign = context.honest.status, context.message_table.campaign
    if campaign is None or status.leader in {None, context.me}:
        return ()
    message = context.signed(campaign(status, context.me, context.among))
    return [OutgoingMessage(other, message, is_false=True) for other in context.others]


def remember_proposal(context: AttackContext, _sender: OfficeId, message: Message) -> Message | None:
    """Keep the leader's proposal for `propose_out_of_turn`."""
    if context.is_for(message, "proposal"):
        context.memory[LAST] = [message]
    return message


def propose_out_of_turn(context: AttackContext, _now: Micros) -> Sequence[OutgoingMessage]:
    """Claim to lead the next round, and send a proposal that conflicts with the leader's."""
    proposals = context.memory.pop(LAST, [])
    if not proposals:
        return ()
    (heard,) = proposals
    kind = context.kind_of(heard)
    batch = kind.batch(heard)
    path = kind.round or kind.height
    if batch is None:
        return ()
    usurped = kind.with_batch(with_field(heard, path, field_of(heard, path) + 1), other_batch(batch))
    message = context.signed(usurped)
    return [OutgoingMessage(other, message, is_false=True) for other in context.others]
