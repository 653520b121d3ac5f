"""A mutation attack: copies of any message with one number, digest, signature, office or list changed, at any depth.

The other forgeries each aim at one check. Mutations need no knowledge of the protocol, so they also find the check that
nobody thought of. The original follows its copy, so the Byzantine office stays in the protocol.
Source: Winter and others, "Randomized Testing of Byzantine Fault Tolerant Algorithms", OOPSLA 2023.
"""

from collections.abc import Sequence
from typing import Any

from msgspec import Struct
from msgspec.structs import replace

from ipchain.consensus.core import Message
from ipchain.consensus.message_table import field_of
from ipchain.foundation.names import Micros, OfficeId, Signature
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.adversary.attack_context import AttackContext, OutgoingMessage
from ipchain.office.adversary.forgery import MAX_FORGED_NUMBER, TEN_YEARS_US, make_forged_entry
from ipchain.office.messages import RELAY_MESSAGES


def mutate_own_messages(
    context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]
) -> Sequence[OutgoingMessage]:
    """Send mutated copies before each message, different ones to each receiver. Rarer messages get more copies."""
    message = outbox[0].message
    if type(message) in RELAY_MESSAGES or (context.has_role(message, "vote") and context.rng.happens(1, 2)):
        return outbox

    if context.has_role(message, "change"):
        copy_count = 6
    elif context.has_role(message, "proposal", "certificate"):
        copy_count = 2
    else:
        copy_count = 1
    copies = [
        outgoing._replace(message=_mutate_message(context, outgoing.message), is_forged=True)
        for _ in range(copy_count)
        for outgoing in outbox
    ]
    return [*copies, *outbox]


def forward_mutated_messages(context: AttackContext, sender: OfficeId, message: Message) -> Sequence[OutgoingMessage]:
    """Sometimes forward an honest office's message: unchanged, with this office's signature, or mutated."""
    rng = context.rng
    is_rare = context.has_role(message, "change")
    if (
        sender in context.byzantine_offices
        or type(message) in RELAY_MESSAGES
        or not rng.happens(1, 2 if is_rare else 8)
    ):
        return ()

    variant = rng.below(4)
    if variant == 0:
        copy = message
    elif variant == 1:
        copy = context.sign(message)
    else:
        copy = _mutate_message(context, message)
    receivers = context.other_offices if is_rare else (rng.choose(context.other_offices),)
    return [OutgoingMessage(receiver, copy, is_forged=True) for receiver in receivers]


def _mutate_message(context: AttackContext, message: Message) -> Message:
    """Make a mutated copy. Sign this office's own message again, unless the signature is what changed."""
    kind = context.get_message_kind(message)
    batch = kind.batch(message)
    if batch is not None and context.rng.happens(1, 3):
        copy = kind.with_batch(message, _mutate(context, batch))
    else:
        copy = _mutate(context, message)
    keeps_signature = kind.signature and field_of(copy, kind.signature) == field_of(message, kind.signature)
    return context.sign(copy) if keeps_signature and context.is_own(message) else copy


def _mutate(context: AttackContext, value: Any) -> Any:
    rng = context.rng
    match value:
        case bool():
            return not value
        case int():
            return min(MAX_FORGED_NUMBER, abs(value + rng.choose((-1, 1))))
        case bytes():
            return value[::-1]
        case str():
            return rng.choose([office for office in (context.me, *context.other_offices) if office != value])
        case Batch():
            return _mutate_batch(context, value)
        case Struct():
            return _mutate_struct(context, value)
        case tuple() if value:
            return _mutate_tuple(context, value)
        case _:
            return value


def _mutate_struct(context: AttackContext, struct: Struct) -> Struct:
    weighted_names: list[str] = []
    for name in struct.__struct_fields__:
        weighted_names += [name] * _weigh_field(getattr(struct, name))
    chosen_name = context.rng.choose(weighted_names)
    return replace(struct, **{chosen_name: _mutate(context, getattr(struct, chosen_name))})


def _weigh_field(value: object) -> int:
    """Weigh a field by its possible mutations: a nested struct has several fields, and a number two neighbours."""
    sample = value[0] if isinstance(value, tuple) and value else value
    if isinstance(sample, Struct) and not isinstance(sample, Batch):
        return 5
    return 2 if isinstance(sample, int) else 1


def _mutate_tuple(context: AttackContext, items: tuple[Any, ...]) -> tuple[Any, ...]:
    """Drop one item, replace it with the item before it, or mutate it. The last item is chosen most often."""
    rng = context.rng
    index = rng.choose((rng.below(len(items)), len(items) - 1))
    before = items[:index]
    after = items[index + 1 :]

    variant = rng.below(6)
    if variant == 0:
        return (*before, *after)
    if variant == 1:
        return (*before, items[index - 1], *after)
    return (*before, _mutate(context, items[index]), *after)


def _mutate_batch(context: AttackContext, batch: Batch) -> Batch:
    """Change the proposer or the time, add a forged entry, or break a signature, which the digest does not cover."""
    proposer = batch.proposer
    proposed_at = batch.proposed_at
    entries = batch.entries

    variant = context.rng.below(4)
    if variant == 0:
        proposer = _mutate(context, proposer)
    elif variant == 1:
        proposed_at = context.rng.choose((0, proposed_at + TEN_YEARS_US))
    elif variant == 2 or not entries:
        entries = (*entries, make_forged_entry(context))
    else:
        entries = (*entries[:-1], SignedTransaction(entries[-1].body, Signature(entries[-1].signature[::-1])))
    return Batch(proposer, proposed_at, entries)
