"""Forgery attacks on the built-in protocols: false accusations, batches, entries, certificates and message fields.

Certificates are found by their signers and signatures anywhere in a message, so one function serves every protocol.

Random bytes fail the first check; a small change with a valid signature reaches the protocol. Source: Winter and
others, "Randomized Testing of Byzantine Fault Tolerant Algorithms", OOPSLA 2023 (small-scope mutations).
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import astuple, replace

from ipchain.consensus.core import Message
from ipchain.consensus.evidence import Evidence
from ipchain.consensus.message_table import MessageKind, Path, Role, field_of, with_field
from ipchain.foundation.encoding import digest, encode
from ipchain.foundation.names import MINUTE, Micros, OfficeId, Signature
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction, Transaction
from ipchain.office.adversary.attack_context import AttackContext, OnSend, OutgoingMessage, make_invalid_signature
from ipchain.office.adversary.timing import pick_victim
from ipchain.office.messages import Relay

# False accusations. The accused office never signed both statements, so none may count.


def accuse(context: AttackContext, _now: Micros) -> Sequence[OutgoingMessage]:
    """Send two conflicting votes in the name of an honest office, both signed with the attacker's key."""
    message_table = context.message_table
    statement_kind, question = next(iter(message_table.questions.items()))
    position = (context.honest_office.height,) * max(question.fields)
    first = encode((statement_kind, *position, b"one"))
    second = encode((statement_kind, *position, b"other"))

    first_signature = context.signer.sign(message_table.purpose, first)
    second_signature = context.signer.sign(message_table.purpose, second)
    evidence = Evidence(pick_victim(context), message_table.purpose, first, first_signature, second, second_signature)
    return [OutgoingMessage(receiver, evidence, is_forged=True) for receiver in context.other_offices]


# Invalid batches. Each must be refused, or do no harm.


TEN_YEARS_US: Micros = 10 * 365 * 24 * 60 * MINUTE

OVERSIZE_ENTRY_COUNT = 4_096
"""More entries than a block may have, unless a scenario says otherwise."""

FORGED_ENTRY_NUMBER = 900_000_001
"""The number of a forged entry: higher than any that the named office will use, and the first of a sequence."""


def make_forged_entry(context: AttackContext) -> SignedTransaction:
    """Make an entry in the name of another office, signed with the attacker's key."""
    named_office = pick_victim(context)
    body = encode(Transaction(named_office, FORGED_ENTRY_NUMBER, 1, "forged", "surrender", b""))
    return SignedTransaction(body, context.signer.sign("transaction", body))


def with_forged_entry(context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Add an entry in the name of another office."""
    return _with_entries(kind, message, lambda entries: (*entries, make_forged_entry(context)))


def with_unreadable_entry(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Add an entry that cannot be decoded."""
    unreadable_entry = SignedTransaction(make_invalid_signature(message), Signature(make_invalid_signature(message)))
    return _with_entries(kind, message, lambda entries: (*entries, unreadable_entry))


def with_oversize_batch(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Repeat the entries until they no longer fit into a block."""
    return _with_entries(kind, message, lambda entries: (entries * OVERSIZE_ENTRY_COUNT)[:OVERSIZE_ENTRY_COUNT])


def with_future_time(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Date the batch ten years ahead."""
    batch = kind.batch(message)
    if batch is None:
        return None
    return kind.with_batch(message, Batch(batch.proposer, batch.proposed_at + TEN_YEARS_US, batch.entries))


Entries = tuple[SignedTransaction, ...]


def _with_entries(kind: MessageKind, message: Message, change: Callable[[Entries], Entries]) -> Message | None:
    batch = kind.batch(message)
    if batch is None or not batch.entries:
        return None
    return kind.with_batch(message, Batch(batch.proposer, batch.proposed_at, change(batch.entries)))


# Forged entries, sent without a proposal.


def spread_forged_entry(context: AttackContext, _now: Micros) -> Sequence[OutgoingMessage]:
    """Relay an entry that the office named in it never made."""
    message = Relay((make_forged_entry(context),))
    return [OutgoingMessage(receiver, message, is_forged=True) for receiver in context.other_offices]


Tampering = Callable[[AttackContext, Any], Any]
"""Changes a certificate."""

SIGNERS: Final[Path] = ("signers",)
VIEW_CHANGES: Final[Path] = ("view_changes",)


def forge_all_signers(context: AttackContext, certificate: Any) -> Any:
    """Name every member as a signer, and make each signature with the attacker's key."""
    signature = context.signer.sign(context.message_table.purpose, encode(certificate))
    members = context.honest_office.roster.at(context.honest_office.height).offices
    new_fields = {"signers": members, "signatures": (signature,) * len(members)}
    if "certified" in certificate.__struct_fields__:
        new_fields["certified"] = (certificate.view,) * len(members)
    return replace(certificate, **new_fields)


def repeat_first_signer(_context: AttackContext, certificate: Any) -> Any:
    """Repeat one vote until the quorum seems reached."""
    count = len(certificate.signers)
    return replace(certificate, signers=certificate.signers[:1] * count, signatures=certificate.signatures[:1] * count)


def drop_last_signer(_context: AttackContext, certificate: Any) -> Any:
    """Keep one vote less than the quorum."""
    new_fields = {
        name: getattr(certificate, name)[:-1]
        for name in ("signers", "signatures", "certified")
        if name in certificate.__struct_fields__
    }
    return replace(certificate, **new_fields)


def change_certified_digest(_context: AttackContext, certificate: Any) -> Any:
    """Change the certified digest, so that the signatures are valid only for another statement."""
    for name in ("digest", "node"):
        if name in certificate.__struct_fields__:
            return replace(certificate, **{name: digest(getattr(certificate, name))})
    return certificate


def tamper_with_certificates(tampering: Tampering) -> Callable[[AttackContext, MessageKind, Message], Message | None]:
    """Build a change that tampers with every certificate in a message, and returns None if it alters nothing."""

    def change(context: AttackContext, _kind: MessageKind, message: Message) -> Message | None:
        altered = _tamper_recursively(context, tampering, message)
        return None if altered is message else altered

    return change


def without_proof(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Leave out the sender's proof of what it prepared, although others may rely on it."""
    if kind.bare is None:
        return None
    stripped = kind.bare(message)
    return None if stripped == message else stripped


def with_thin_quorum(context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Drop one view change from a new view's quorum, or one vote from each certificate of any other message."""
    if "view_changes" in message.__struct_fields__:
        return with_field(message, VIEW_CHANGES, field_of(message, VIEW_CHANGES)[:-1])
    return tamper_with_certificates(drop_last_signer)(context, kind, message)


def _tamper_recursively(context: AttackContext, tampering: Tampering, value: Any) -> Any:
    """Apply the tampering to each signed certificate in the value. Return the value itself if nothing changes."""
    if isinstance(value, tuple):
        items = tuple(_tamper_recursively(context, tampering, item) for item in value)
        has_changed = any(new_item is not old_item for new_item, old_item in zip(items, value, strict=True))
        return items if has_changed else value
    if not isinstance(value, Struct):
        return value
    if {"signers", "signatures"} <= set(value.__struct_fields__):
        return tampering(context, value) if field_of(value, SIGNERS) else value

    new_fields = {}
    for name in value.__struct_fields__:
        old_field = getattr(value, name)
        if isinstance(old_field, Struct | tuple) and name != "batch":
            new_field = _tamper_recursively(context, tampering, old_field)
            if new_field is not old_field:
                new_fields[name] = new_field
    return replace(value, **new_fields) if new_fields else value


# Well-formed messages with one wrong field and a valid signature.


FAR_ROUND_OFFSET = 1_000_000
MAX_FORGED_NUMBER = 2**53

Change = Callable[[AttackContext, MessageKind, Message], Message | None]
"""Returns the changed message, still unsigned; None if this kind of message has no such field."""


def replace_messages(change: Change, *roles: Role, sign: bool = True) -> OnSend:
    """Build an attack that applies the change to the office's own messages in these roles.

    All receivers get the same result. It is signed again unless `sign` is false.
    """

    def forge(context: AttackContext, message: Message) -> Message | None:
        if not context.is_own(message):
            return None
        altered = change(context, context.get_message_kind(message), message)
        return context.sign(altered) if altered is not None and sign else altered

    def on_send(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
        new_outbox: list[OutgoingMessage] = []
        original: Message | None = None
        forgery: Message | None = None
        for outgoing in outbox:
            if not context.has_role(outgoing.message, *roles):
                new_outbox.append(outgoing)
                continue

            if outgoing.message is not original:
                original = outgoing.message
                forgery = forge(context, original)
            if forgery is None:
                new_outbox.append(outgoing)
            else:
                new_outbox.append(OutgoingMessage(outgoing.to, forgery, outgoing.delay_us, is_forged=True))
        return new_outbox

    return on_send


def with_wrong_digest(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Give a digest that does not match the content."""
    if not kind.choice or isinstance(field_of(message, kind.choice), bool):
        return None
    return with_field(message, kind.choice, digest(field_of(message, kind.choice)))


def with_skipped_height(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Skip one height."""
    return with_field(message, kind.height, field_of(message, kind.height) + 1) if kind.height else None


def with_far_round(context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Name a round far in the future, sometimes the highest possible one."""
    path = kind.round or kind.height
    if not path:
        return None
    return with_field(
        message, path, context.rng.choose((field_of(message, path) + FAR_ROUND_OFFSET, MAX_FORGED_NUMBER))
    )


def with_nudged_number(context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Change the round or the height by one."""
    paths = [path for path in (kind.round, kind.height) if path]
    if not paths:
        return None
    path = context.rng.choose(paths)
    offset = context.rng.choose((1, -1))
    return with_field(message, path, max(0, min(MAX_FORGED_NUMBER, field_of(message, path) + offset)))


def nudge_certificates(
    context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]
) -> Sequence[OutgoingMessage]:
    """Before a message that forwards what others signed, send copies that each differ in one number or signer.

    An office that rejects them carries on with the original, so the attacker stays in the protocol and can try again.
    """
    new_outbox: list[OutgoingMessage] = []
    message_kinds = context.message_table.kinds
    for outgoing in outbox:
        message = outgoing.message
        mutations = []
        if type(message) in message_kinds:
            mutations = list(_enumerate_mutations(context, message, in_proof=context.has_role(message, "certificate")))

        # Proposals are frequent, and the other messages with proofs are rare.
        max_copies = 2 if context.has_role(message, "proposal") else 6
        for mutate in context.rng.sample(mutations, min(len(mutations), max_copies)):
            forgery = mutate()
            if context.is_own(message):
                forgery = context.sign(forgery)
            new_outbox.append(OutgoingMessage(outgoing.to, forgery, outgoing.delay_us, is_forged=True))
        new_outbox.append(outgoing)
    return outbox if len(new_outbox) == len(outbox) else new_outbox


def reflect_certificates(context: AttackContext, sender: OfficeId, message: Message) -> Sequence[OutgoingMessage]:
    """Forward a certificate that has just arrived, with one number or signer changed, if it is a message by itself."""
    if sender in context.byzantine_offices:
        return ()
    certificates = list(_find_standalone_certificates(context, message))
    if not certificates:
        return ()

    mutations = list(_enumerate_mutations(context, context.rng.choose(certificates), in_proof=True))
    outbox = []
    for receiver in context.other_offices:
        mutate = context.rng.choose(mutations)
        outbox.append(OutgoingMessage(receiver, mutate(), is_forged=True))
    return outbox


def _find_standalone_certificates(context: AttackContext, value: Any) -> Iterator[Message]:
    if isinstance(value, Struct) and not isinstance(value, Batch):
        if context.has_role(value, "certificate") and getattr(value, "signers", None):
            yield value
        value = astuple(value)
    if isinstance(value, tuple):
        for item in value:
            yield from _find_standalone_certificates(context, item)


def _enumerate_mutations(context: AttackContext, value: Any, *, in_proof: bool) -> Iterator[Callable[[], Any]]:
    """Yield functions that each build a copy of the value with one number or office changed.

    Only nested structures are changed, unless `in_proof` says that the value itself is a proof or part of one.
    """
    if isinstance(value, Batch | bool):
        return
    if isinstance(value, Struct):
        for name in value.__struct_fields__:
            field = getattr(value, name)
            for mutate in _enumerate_mutations(context, field, in_proof=in_proof or isinstance(field, Struct | tuple)):
                yield partial(_replace_part, value, name, mutate)
    elif isinstance(value, tuple) and value:
        # One item stands for all, or the signers would outnumber the other fields.
        index = context.rng.below(len(value))
        for mutate in _enumerate_mutations(context, value[index], in_proof=in_proof):
            yield partial(_replace_part, value, index, mutate)
    elif in_proof and isinstance(value, int):
        yield from (
            partial(int, neighbour) for neighbour in (value - 1, value + 1) if 0 <= neighbour <= MAX_FORGED_NUMBER
        )
    elif in_proof and value in context.other_offices:
        yield partial(
            context.rng.choose, [office for office in (context.me, *context.other_offices) if office != value]
        )


def _replace_part(value: Any, key: str | int, make_part: Callable[[], Any]) -> Any:
    """Copy a struct with the field named `key` replaced, or a tuple with the item at that index replaced."""
    if isinstance(key, str):
        return replace(value, **{key: make_part()})
    return (*value[:key], make_part(), *value[key + 1 :])


def with_invalid_signature(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Replace the signature with invalid bytes."""
    return with_field(message, kind.signature, make_invalid_signature(message)) if kind.signature else None


def with_zero_height(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Report an empty ledger when asked for its height."""
    return with_field(message, kind.height, 0) if kind.height else None
