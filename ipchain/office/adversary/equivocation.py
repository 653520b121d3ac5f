"""Equivocation attacks: a Byzantine office sends conflicting proposals or votes, to different offices or to all."""

from collections.abc import Sequence

from ipchain.consensus.core import Message
from ipchain.consensus.message_table import field_of, with_field
from ipchain.foundation.names import Micros, OfficeId
from ipchain.office.adversary.attack_context import AttackContext, OutgoingMessage

ECHOED_VOTES_KEY = "two-faces"
"""The key in `AttackContext.memory` of the votes that `agree_with_all` has sent."""


def equivocate(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Send half of the honest offices a conflicting proposal for the same height."""
    new_outbox: list[OutgoingMessage] = []
    for outgoing in outbox:
        is_target = context.receives_conflicting(outgoing.to) and context.has_role(outgoing.message, "proposal")
        conflicting_proposal = context.make_conflicting_message(outgoing.message) if is_target else None
        if conflicting_proposal is None:
            new_outbox.append(outgoing)
        else:
            new_outbox.append(OutgoingMessage(outgoing.to, conflicting_proposal, outgoing.delay_us, is_forged=True))
    return new_outbox


def vote_twice(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
    """Follow every vote with a conflicting one. Where a vote is a yes or a no, send only a yes."""
    new_outbox: list[OutgoingMessage] = []
    for outgoing in outbox:
        conflicting_vote = (
            context.make_conflicting_message(outgoing.message) if context.has_role(outgoing.message, "vote") else None
        )
        if conflicting_vote is None:
            new_outbox.append(outgoing)
            continue

        forgery = OutgoingMessage(outgoing.to, conflicting_vote, outgoing.delay_us, is_forged=True)
        choice = field_of(outgoing.message, context.get_message_kind(outgoing.message).choice)
        if isinstance(choice, bool):
            new_outbox.append(outgoing if choice else forgery)
        else:
            new_outbox += (outgoing, forgery)
    return new_outbox


def drop_own_votes(
    context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]
) -> Sequence[OutgoingMessage]:
    """Drop the votes of the wrapped honest office."""
    return [outgoing for outgoing in outbox if not context.has_role(outgoing.message, "vote")]


def agree_with_all(context: AttackContext, sender: OfficeId, message: Message) -> Sequence[OutgoingMessage]:
    """Answer each office's vote with the same vote. Enough offices that do so split any ledger."""
    if (
        sender in context.byzantine_offices
        or not context.has_role(message, "vote")
        or not context.get_message_kind(message).choice
    ):
        return ()

    kind = context.get_message_kind(message)
    vote = context.sign(with_field(message, kind.signature, bytes(64)) if kind.signature else message)
    # With the sender's name in place of the signature, each office gets each signed vote once.
    echo_key = with_field(vote, kind.signature, sender.encode()) if kind.signature else vote
    echoed_votes = context.remembered_messages.setdefault(ECHOED_VOTES_KEY, [])
    if echo_key in echoed_votes:
        return ()

    echoed_votes.append(echo_key)
    del echoed_votes[:-256]
    return (OutgoingMessage(sender, vote, is_forged=True),)
