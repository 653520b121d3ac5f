"""Forged accusations, batches, entries, certificates and message fields.

Certificates are found by their signers and signatures anywhere in a message, so one function serves every protocol.

Random bytes fail the first check; a small change with a valid signature reaches the protocol. Source: Winter and
others, "Randomized Testing of Byzantine Fault Tolerant Algorithms", OOPSLA 2023 (small-scope mutations).
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import astuple, replace

from ipchain.adversary.attack_context import AttackContext, OnSend, OutgoingMessage, garbled
from ipchain.adversary.timing import victim
from ipchain.consensus.core import Message
from ipchain.consensus.evidence import Evidence
from ipchain.consensus.message_table import MessageKind, Path, Role, field_of, with_field
from ipchain.encoding import digest, encode
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction, Transaction
from ipchain.names import MINUTE, Micros, OfficeId, Signature
from ipchain.office.messages import Relay

# False accusations. The accused office never signed both statements, so none may count.


def accuse(context: AttackContext, _now: Micros) -> Sequence[OutgoingMessage]:
    """Send two conflicting votes in the name of an honest office, both signed with the attacker's key."""
    message_table = context.message_table
    kind, question = next(iter(message_table.questions.items()))
    asked = tuple(context.honest.height for _ in range(max(question.fields)))
    first, second = encode((kind, *asked, b"one")), encode((kind, *asked, b"other"))
    own = context.signer.sign(message_table.purpose, first), context.signer.sign(message_table.purpose, second)
    evidence = Evidence(victim(context), message_table.purpose, first, own[0], second, own[1])
    return [OutgoingMessage(other, evidence, is_false=True) for other in context.others]


# Invalid batches. Each must be refused, or do no harm.


TEN_YEARS_US: Micros = 10 * 365 * 24 * 60 * MINUTE

MOST = 4_096
"""More entries than a block may have, unless a scenario says otherwise."""

FORGED_NUMBER = 900_000_000
"""The number of a forged entry: higher than any that the named office will use."""


def forged_entry(context: AttackContext) -> SignedTransaction:
    """An entry in the name of another office, signed with the attacker's key."""
    whose = victim(context)
    body = encode(Transaction(whose, FORGED_NUMBER, 1, "forged", "surrender", b""))
    return SignedTransaction(body, context.signer.sign("transaction", body))


def with_forged_entry(context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Add an entry in the name of another office."""
    return _with_entries(kind, message, lambda entries: (*entries, forged_entry(context)))


def with_unreadable_entry(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Add an entry that cannot be decoded."""
    nonsense = SignedTransaction(garbled(message), Signature(garbled(message)))
    return _with_entries(kind, message, lambda entries: (*entries, nonsense))


def oversize(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """The same entries over and over, more than fit into a block."""
    return _with_entries(kind, message, lambda entries: (entries * MOST)[:MOST])


def from_the_future(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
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
    message = Relay((forged_entry(context),))
    return [OutgoingMessage(other, message, is_false=True) for other in context.others]


Tampering = Callable[[AttackContext, Any], Any]
"""Changes a certificate."""

SIGNERS: Final[Path] = ("signers",)
VIEW_CHANGES: Final[Path] = ("view_changes",)


def forged(context: AttackContext, certificate: Any) -> Any:
    """Name every member as a signer, and make each signature with the attacker's key."""
    signer = context.signer.sign(context.message_table.purpose, encode(certificate))
    members = context.honest.roster.at(context.honest.height).offices
    changed = {"signers": members, "signatures": (signer,) * len(members)}
    if "certified" in certificate.__struct_fields__:
        changed["certified"] = (certificate.view,) * len(members)
    return replace(certificate, **changed)


def repeated_signer(_context: AttackContext, certificate: Any) -> Any:
    """Repeat one vote until the quorum seems reached."""
    count = len(certificate.signers)
    return replace(certificate, signers=certificate.signers[:1] * count, signatures=certificate.signatures[:1] * count)


def too_few(_context: AttackContext, certificate: Any) -> Any:
    """Keep one vote less than the quorum."""
    changed = {
        name: getattr(certificate, name)[:-1]
        for name in ("signers", "signatures", "certified")
        if name in certificate.__struct_fields__
    }
    return replace(certificate, **changed)


def about_something_else(_context: AttackContext, certificate: Any) -> Any:
    """Use valid signatures of another statement."""
    name = next((name for name in ("digest", "node") if name in certificate.__struct_fields__), None)
    return certificate if name is None else replace(certificate, **{name: digest(getattr(certificate, name))})


def tampered(tampering: Tampering) -> Callable[[AttackContext, MessageKind, Message], Message | None]:
    """The same message with every certificate in it tampered with; None when it has none."""

    def change(context: AttackContext, _word: MessageKind, message: Message) -> Message | None:
        other = _inside(context, tampering, message)
        return None if other is message else other

    return change


def without_proof(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Leave out the sender's proof of what it prepared, although others may rely on it."""
    if kind.bare is None:
        return None
    other = kind.bare(message)
    return None if other == message else other


def thinned_new_view(_context: AttackContext, _word: MessageKind, message: Message) -> Message | None:
    """Announce a new view with one view change less than the quorum."""
    if "view_changes" in message.__struct_fields__:
        return with_field(message, VIEW_CHANGES, field_of(message, VIEW_CHANGES)[:-1])
    return tampered(too_few)(_context, _word, message)


def _inside(context: AttackContext, tampering: Tampering, value: Any) -> Any:
    if isinstance(value, tuple):
        items = tuple(_inside(context, tampering, item) for item in value)
        return items if any(new is not old for new, old in zip(items, value, strict=True)) else value
    if not isinstance(value, Struct):
        return value
    if {"signers", "signatures"} <= set(value.__struct_fields__):
        return tampering(context, value) if field_of(value, SIGNERS) else value
    changed = {}
    for name in value.__struct_fields__:
        old = getattr(value, name)
        if isinstance(old, Struct | tuple) and name != "batch":
            new = _inside(context, tampering, old)
            if new is not old:
                changed[name] = new
    return replace(value, **changed) if changed else value


# Well-formed messages with one wrong field and a valid signature.


FAR = 1_000_000
LARGEST = 2**53

Change = Callable[[AttackContext, MessageKind, Message], Message | None]
"""Returns the changed message, still unsigned; None if this kind of message has no such field."""


def instead(change: Change, *roles: Role, sign: bool = True) -> OnSend:
    """Apply the change to every message with one of these uses. All receivers get the same result."""

    def says(context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
        told: list[OutgoingMessage] = []
        seen: tuple[Message | None, Message | None] = (None, None)
        for outgoing in outbox:
            if not context.is_for(outgoing.message, *roles):
                told.append(outgoing)
                continue
            if seen[0] is not outgoing.message:
                own = context.is_own(outgoing.message)
                other = change(context, context.kind_of(outgoing.message), outgoing.message) if own else None
                seen = (outgoing.message, context.signed(other) if other is not None and sign else other)
            other = seen[1]
            told.append(
                outgoing if other is None else OutgoingMessage(outgoing.to, other, outgoing.after_us, is_false=True)
            )
        return told

    return says


def wrong_digest(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Give a digest that does not match the content."""
    if not kind.choice or isinstance(field_of(message, kind.choice), bool):
        return None
    return _with(message, kind.choice, digest(field_of(message, kind.choice)))


def skipped_place(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Skip one height."""
    return _with(message, kind.height, field_of(message, kind.height) + 1) if kind.height else None


def far_round(context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Name a round far in the future, sometimes the highest possible one."""
    path = kind.round or kind.height
    if not path:
        return None
    return _with(message, path, context.random.choose((field_of(message, path) + FAR, LARGEST)))


def nudged(context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Change one number by one."""
    paths = [path for path in (kind.round, kind.height) if path]
    if not paths:
        return None
    path = context.random.choose(paths)
    step = context.random.choose((1, -1))
    return _with(message, path, max(0, min(LARGEST, field_of(message, path) + step)))


def nudge_certificates(
    context: AttackContext, _now: Micros, outbox: Sequence[OutgoingMessage]
) -> Sequence[OutgoingMessage]:
    """Before a message that passes on what others signed, send copies in each of which one number or signer differs.

    An office that refuses them goes on with the original, so the liar stays in the protocol and can try again.
    """
    told: list[OutgoingMessage] = []
    kinds = context.message_table.kinds
    for outgoing in outbox:
        message = outgoing.message
        is_bare = context.is_for(message, "certificate")
        copies = list(_one_step_away(context, message, inside=is_bare)) if type(message) in kinds else []
        # Proposals are frequent, and the other messages with proofs are rare.
        for make in context.random.sample(copies, min(len(copies), 2 if context.is_for(message, "proposal") else 6)):
            other = make()
            other = context.signed(other) if context.is_own(message) else other
            told.append(OutgoingMessage(outgoing.to, other, outgoing.after_us, is_false=True))
        told.append(outgoing)
    return outbox if len(told) == len(outbox) else told


def reflect_certificates(context: AttackContext, sender: OfficeId, message: Message) -> Sequence[OutgoingMessage]:
    """Pass on a certificate that has just arrived, with one number or signer changed, if it may travel alone."""
    held = list(_bare_certificates(context, message)) if sender not in context.liars else []
    if not held:
        return ()
    copies = list(_one_step_away(context, context.random.choose(held), inside=True))
    return [OutgoingMessage(other, context.random.choose(copies)(), is_false=True) for other in context.others]


def _bare_certificates(context: AttackContext, value: Any) -> Iterator[Message]:
    if isinstance(value, Struct) and not isinstance(value, Batch):
        if context.is_for(value, "certificate") and getattr(value, "signers", None):
            yield value
        value = astuple(value)
    if isinstance(value, tuple):
        for item in value:
            yield from _bare_certificates(context, item)


def _one_step_away(context: AttackContext, value: Any, *, inside: bool) -> Iterator[Callable[[], Any]]:
    """Every value that differs in one number or office of a nested structure, each made only when it is called."""
    if isinstance(value, Batch | bool):
        return
    if isinstance(value, Struct):
        for name in value.__struct_fields__:
            field = getattr(value, name)
            for make in _one_step_away(context, field, inside=inside or isinstance(field, Struct | tuple)):
                yield partial(_with_made, value, name, make)
    elif isinstance(value, tuple) and value:
        # One item stands for all, or the signers would outnumber the other fields.
        place = context.random.below(len(value))
        for make in _one_step_away(context, value[place], inside=inside):
            yield partial(_with_made, value, place, make)
    elif inside and isinstance(value, int):
        yield from (partial(int, other) for other in (value - 1, value + 1) if 0 <= other <= LARGEST)
    elif inside and value in context.others:
        yield partial(context.random.choose, [office for office in (context.me, *context.others) if office != value])


def _with_made(value: Any, place: str | int, make: Callable[[], Any]) -> Any:
    if isinstance(place, str):
        return replace(value, **{place: make()})
    return (*value[:place], make(), *value[place + 1 :])


def not_signed(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Replace the signature with invalid bytes."""
    return _with(message, kind.signature, garbled(message)) if kind.signature else None


def last_place(_context: AttackContext, kind: MessageKind, message: Message) -> Message | None:
    """Report an empty ledger when asked for its height."""
    return _with(message, kind.height, 0) if kind.height else None


def _with(message: Message, path: tuple[str, ...], value: object) -> Message:
    return with_field(message, path, value)
