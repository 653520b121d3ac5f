"""Equivocation: conflicting messages to different offices, or both to all."""

from collections.abc import Sequence

from ipchain.adversary.attack_context import AttackContext, OutgoingMessage
from ipchain.consensus.core import Message
from ipchain.consensus.message_table import field_of, with_field
from ipchain.names import Micros, OfficeId

TOLD = "two-faces"


def equivocate(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Send half of the honest offices a conflicting proposal for the same height."""
    return [
        OutgoingMessage(outgoing.to, other, outgoing.after_us, is_false=True)
        if context.gets_conflicting(outgoing.to)
        and context.is_for(outgoing.message, "proposal")
        and (other := context.contrary(outgoing.message)) is not None
        else outgoing
        for outgoing in outbox
    ]


def vote_twice(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Follow every vote with a conflicting one. A yes-or-no vote is always yes."""
    told: list[OutgoingMessage] = []
    for outgoing in outbox:
        other = context.contrary(outgoing.message) if context.is_for(outgoing.message, "vote") else None
        choice = context.kind_of(outgoing.message).choice
        if other is None:
            told.append(outgoing)
        elif isinstance(field_of(outgoing.message, choice), bool):
            says_yes = field_of(outgoing.message, choice)
            told.append(outgoing if says_yes else OutgoingMessage(outgoing.to, other, outgoing.after_us, is_false=True))
        else:
            told += (outgoing, OutgoingMessage(outgoing.to, other, outgoing.after_us, is_false=True))
    return told


def keep_own_votes(
    context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]
) -> Sequence[OutgoingMessage]:
    """Drop the votes of the honest office inside."""
    return [outgoing for outgoing in outbox if not context.is_for(outgoing.message, "vote")]


def agree_with_all(context: AttackContext, sender: OfficeId, message: Message) -> Sequence[OutgoingMessage]:
    """Answer each office's vote with the same vote. Enough offices that do so split any ledger."""
    if sender in context.liars or not context.is_for(message, "vote") or not context.kind_of(message).choice:
        return ()
    told = context.memory.setdefault(TOLD, [])
    kind = context.kind_of(message)
    vote = context.signed(with_field(message, kind.signature, bytes(64)) if kind.signature else message)
    key = with_field(vote, kind.signature, sender.encode()) if kind.signature else vote
    if key in told:
        return ()
    told.append(key)
    del told[:-256]
    return (OutgoingMessage(sender, vote, is_false=True),)
