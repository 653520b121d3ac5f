"""The signed envelope of every entry: which office hands it in, its number, what it asks for.

The ledger does not know what an action means: `kind` is a word and `payload` are canonical bytes that
the floor above decodes. The office's signature covers the body; the digest of the body is the entry's name.

An office begins with one event key, and its entries need not name it. An entry that is signed with a later key names
that key in its body. So whether the signature is right follows from the entry alone, also for an office that does not
know yet that the key has changed; and whether the key counted in a block follows from the ledger alone (`key_book`),
for the body is under the block's digest and a signature is not.
"""

from typing import Final

from msgspec import Struct

from ipchain.encoding import decode, digest, encode
from ipchain.identity.keys import Signer, Verifier, signed_with
from ipchain.ledger.cached_field import cached_field, with_cached
from ipchain.names import Digest, OfficeId

PURPOSE = "transaction"


class Transaction(Struct, frozen=True, array_like=True, tag=1):
    """What an office asks the consortium to enter.

    `number` counts the office's own submissions from 1; (office, number) is used once.
    `legal_date` is the calendar date at the office, as proleptic ordinal (`date.toordinal`).
    `reference` is the request it answers to (a step's id, or a load's id and count); shown, never judged.
    """

    office: OfficeId
    number: int
    legal_date: int
    reference: str
    kind: str
    payload: bytes


class KeyedTransaction(Transaction, frozen=True, array_like=True, tag=7):
    """One that is signed with a later event key of its office: `key`, 32 bytes, in the network of this name."""

    network: str
    key: bytes


class SignedTransaction(Struct, frozen=True, array_like=True, tag=2, dict=True):
    """A transaction's canonical bytes and its office's signature (64 bytes)."""

    body: bytes
    signature: bytes

    @cached_field
    def content(self) -> Transaction:
        """The transaction itself. Raises EncodingError when the body is not one."""
        return transaction_of(self.body)

    @cached_field
    def is_signed_with_named_key(self) -> bool:
        """True when the key that the body names signed it; False where it names none. Raises like `content`."""
        content = self.content
        if not isinstance(content, KeyedTransaction):
            return False
        return signed_with(content.key, content.network, content.office, PURPOSE, self.body, self.signature)

    @cached_field
    def digest(self) -> Digest:
        """SHA-256 of the body: the entry's name."""
        return digest(self.body)

    @cached_field
    def name(self) -> str:
        """The digest in hexadecimal, as traces show it: written once for all who hold this very object."""
        return self.digest.hex()


_KEYED: Final = encode(KeyedTransaction(OfficeId(""), 0, 0, "", "", b"", "", b""))[:2]
"""How the bytes of one begin: so many fields, and its tag."""


def transaction_of(body: bytes) -> Transaction:
    """What the body of an entry says. Raises EncodingError when it is no transaction."""
    return decode(body, KeyedTransaction if body[:2] == _KEYED else Transaction)


def sign(transaction: Transaction, signer: Signer) -> SignedTransaction:
    """The envelope, signed by the office that hands it in."""
    body = encode(transaction)
    return with_cached(SignedTransaction(body, signer.sign(PURPOSE, body)), content=transaction)


def sign_under(key: bytes | None, network: str, content: Transaction, signer: Signer) -> SignedTransaction:
    """The envelope under this event key of its office; None: under its first one, which is not named."""
    if key is None:
        return sign(content, signer)
    fields = {field: getattr(content, field) for field in Transaction.__struct_fields__}
    return sign(KeyedTransaction(**fields, network=network, key=key), signer)


def is_signed_by_its_office(entry: SignedTransaction, verifier: Verifier) -> bool:
    """True when the office named inside signed it, with the key named inside if there is one.

    Whether that key counts is another question (`key_book`). The body must decode (see `content`).
    """
    content = entry.content
    if type(content) is KeyedTransaction:
        return entry.is_signed_with_named_key
    return verifier.verify(content.office, PURPOSE, entry.body, entry.signature)
