"""Proofs that prove nothing: certificates with signatures nobody gave, with one vote counted twice, or with too few.

A certificate is whatever names its signers and their signatures, wherever it stands inside a message; so the same few
lines serve every protocol.
"""

from collections.abc import Callable, Sequence
from typing import Any, Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.adversary.attack_context import AttackContext, OutgoingMessage, Says, garbled
from ipchain.adversary.timing import victim
from ipchain.consensus.core import Message
from ipchain.consensus.evidence import Evidence
from ipchain.consensus.message_table import MessageKind, Path, Role, field_of, with_field
from ipchain.encoding import digest, encode
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction, Transaction
from ipchain.names import MINUTE, Micros, Signature
from ipchain.office.messages import Relay

# Accusing honest offices: evidence that is none, again and again.
#
# The liar can show what the other office really said, and what it never signed; so nothing it shows may count.


def accuse(mind: AttackContext, _now: Micros) -> Sequence[OutgoingMessage]:
    """Once a second it shows two answers of an honest office to one question; both signatures are the liar's."""
    message_table = mind.message_table
    kind, question = next(iter(message_table.questions.items()))
    asked = tuple(mind.honest.height for _ in range(max(question.fields)))
    first, second = encode((kind, *asked, b"one")), encode((kind, *asked, b"other"))
    own = mind.hand.sign(message_table.purpose, first), mind.hand.sign(message_table.purpose, second)
    evidence = Evidence(victim(mind), message_table.purpose, first, own[0], second, own[1])
    return [OutgoingMessage(other, evidence, is_false=True) for other in mind.others]


# Proposals whose content no honest office would have put together.
#
# A quorum that never looked would decide anything; so each of these must be refused, or do no harm.


TEN_YEARS_US: Micros = 10 * 365 * 24 * 60 * MINUTE

MOST = 4_096
"""More entries than a block may have, unless a scenario says otherwise."""

FORGED_NUMBER = 900_000_000
"""Which of its office's entries a forged one claims to be: none that the office will ever write."""


def forged_entry(mind: AttackContext) -> SignedTransaction:
    """An entry in the name of another office, signed by the liar: nobody can sign for somebody else."""
    whose = victim(mind)
    body = encode(Transaction(whose, FORGED_NUMBER, 1, "forged", "surrender", b""))
    return SignedTransaction(body, mind.hand.sign("transaction", body))


def with_forged_entry(mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """One entry more, in the name of another office."""
    return _with_entries(word, message, lambda entries: (*entries, forged_entry(mind)))


def with_unreadable_entry(_mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """One entry more, which is no entry at all."""
    nonsense = SignedTransaction(garbled(message), Signature(garbled(message)))
    return _with_entries(word, message, lambda entries: (*entries, nonsense))


def oversize(_mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """The same entries over and over, more than fit into a block."""
    return _with_entries(word, message, lambda entries: (entries * MOST)[:MOST])


def from_the_future(_mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """It was put together in ten years."""
    batch = word.batch(message)
    if batch is None:
        return None
    return word.with_batch(message, Batch(batch.proposer, batch.proposed_at + TEN_YEARS_US, batch.entries))


Entries = tuple[SignedTransaction, ...]


def _with_entries(word: MessageKind, message: Message, change: Callable[[Entries], Entries]) -> Message | None:
    batch = word.batch(message)
    if batch is None or not batch.entries:
        return None
    return word.with_batch(message, Batch(batch.proposer, batch.proposed_at, change(batch.entries)))


# Entries in the name of others, spread without a leader's help.


def spread_forged_entry(mind: AttackContext, _now: Micros) -> Sequence[OutgoingMessage]:
    """Once a second it hands on a request that the office named in it never made."""
    message = Relay((forged_entry(mind),))
    return [OutgoingMessage(other, message, is_false=True) for other in mind.others]


Tampering = Callable[[AttackContext, Any], Any]
"""What is shown in place of a certificate."""

SIGNERS: Final[Path] = ("signers",)
VIEW_CHANGES: Final[Path] = ("view_changes",)


def forged(mind: AttackContext, certificate: Any) -> Any:
    """Everybody has signed, it says; and each signature is the liar's own."""
    hand = mind.hand.sign(mind.message_table.purpose, encode(certificate))
    members = mind.honest.roster.at(mind.honest.height).offices
    changed = {"signers": members, "signatures": (hand,) * len(members)}
    if "certified" in certificate.__struct_fields__:
        changed["certified"] = (certificate.view,) * len(members)
    return replace(certificate, **changed)


def repeated_signer(_mind: AttackContext, certificate: Any) -> Any:
    """One vote stands there as often as votes are needed."""
    count = len(certificate.signers)
    return replace(certificate, signers=certificate.signers[:1] * count, signatures=certificate.signatures[:1] * count)


def too_few(_mind: AttackContext, certificate: Any) -> Any:
    """One vote less than needed, and nobody has counted."""
    changed = {
        name: getattr(certificate, name)[:-1]
        for name in ("signers", "signatures", "certified")
        if name in certificate.__struct_fields__
    }
    return replace(certificate, **changed)


def about_something_else(_mind: AttackContext, certificate: Any) -> Any:
    """The signatures are good, and of another statement."""
    name = next((name for name in ("digest", "node") if name in certificate.__struct_fields__), None)
    return certificate if name is None else replace(certificate, **{name: digest(getattr(certificate, name))})


def tampered(tampering: Tampering) -> Callable[[AttackContext, MessageKind, Message], Message | None]:
    """The same message with every certificate in it tampered with; None when it has none."""

    def change(mind: AttackContext, _word: MessageKind, message: Message) -> Message | None:
        other = _inside(mind, tampering, message)
        return None if other is message else other

    return change


def without_proof(_mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """The sender has nothing to show, it says, though others may rely on what it prepared."""
    if word.bare is None:
        return None
    other = word.bare(message)
    return None if other == message else other


def thinned_new_view(_mind: AttackContext, _word: MessageKind, message: Message) -> Message | None:
    """A new leader shows one word less than it needs, from those who want it."""
    if "view_changes" in message.__struct_fields__:
        return with_field(message, VIEW_CHANGES, field_of(message, VIEW_CHANGES)[:-1])
    return tampered(too_few)(_mind, _word, message)


def _inside(mind: AttackContext, tampering: Tampering, value: Any) -> Any:
    if isinstance(value, tuple):
        items = tuple(_inside(mind, tampering, item) for item in value)
        return items if any(new is not old for new, old in zip(items, value, strict=True)) else value
    if not isinstance(value, Struct):
        return value
    if {"signers", "signatures"} <= set(value.__struct_fields__):
        return tampering(mind, value) if field_of(value, SIGNERS) else value
    changed = {}
    for name in value.__struct_fields__:
        old = getattr(value, name)
        if isinstance(old, Struct | tuple) and name != "batch":
            new = _inside(mind, tampering, old)
            if new is not old:
                changed[name] = new
    return replace(value, **changed) if changed else value


# Well-formed messages that say what is not so: one field is wrong, and the signature is right.
#
# Arbitrary bytes die at the first check; a small change, properly signed, gets as far as a liar can get.
# Whence: Winter and others, "Randomized Testing of Byzantine Fault Tolerant Algorithms", OOPSLA 2023 (small-scope
# mutations).


FAR = 1_000_000
LARGEST = 2**53

Change = Callable[[AttackContext, MessageKind, Message], Message | None]
"""The message that is said instead, not signed yet; None where this kind leaves nothing to change."""


def instead(change: Change, *roles: Role, sign: bool = True) -> Says:
    """In place of every message with one of these uses, this one. Everybody gets the same."""

    def says(mind: AttackContext, _now: Micros, letters: Sequence[OutgoingMessage]) -> Sequence[OutgoingMessage]:
        told: list[OutgoingMessage] = []
        seen: tuple[Message | None, Message | None] = (None, None)
        for letter in letters:
            if not mind.is_for(letter.message, *roles):
                told.append(letter)
                continue
            if seen[0] is not letter.message:
                own = mind.is_own(letter.message)
                other = change(mind, mind.word(letter.message), letter.message) if own else None
                seen = (letter.message, mind.signed(other) if other is not None and sign else other)
            other = seen[1]
            told.append(letter if other is None else OutgoingMessage(letter.to, other, letter.after_us, is_false=True))
        return told

    return says


def wrong_digest(_mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """The name is not that of the content."""
    if not word.choice or isinstance(field_of(message, word.choice), bool):
        return None
    return _with(message, word.choice, digest(field_of(message, word.choice)))


def skipped_place(_mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """One place in the order is left out."""
    return _with(message, word.height, field_of(message, word.height) + 1) if word.height else None


def far_round(mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """It speaks of a round that nobody will ever see, now and then the last one that there is."""
    path = word.round or word.height
    if not path:
        return None
    return _with(message, path, mind.dice.choose((field_of(message, path) + FAR, LARGEST)))


def nudged(mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """One number is one more or one less than it should be."""
    paths = [path for path in (word.round, word.height) if path]
    if not paths:
        return None
    path = mind.dice.choose(paths)
    step = mind.dice.choose((1, -1))
    return _with(message, path, max(0, min(LARGEST, field_of(message, path) + step)))


def not_signed(_mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """Where the signature should be, there is garbage."""
    return _with(message, word.signature, garbled(message)) if word.signature else None


def last_place(_mind: AttackContext, word: MessageKind, message: Message) -> Message | None:
    """To whoever asks how far the ledger reaches it says: nowhere."""
    return _with(message, word.height, 0) if word.height else None


def _with(message: Message, path: tuple[str, ...], value: object) -> Message:
    return with_field(message, path, value)
