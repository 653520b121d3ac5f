"""Confidential contents of an entry: what lies on the ledger, and how anybody checks a text that is shown later.

An entry can carry a text that only named offices may read: the royalty of a licence, the claims of an application that
is not published. Everybody keeps the same bytes and learns from them who may read, when it was entered, and the length
in steps of 256 bytes. They hold

- a *commitment*, the digest of the text with a random salt. The salt has 256 bits, so that nobody finds a short text by
  trying; whoever knows text and salt can show to anybody that this text was entered, and no other;
- the text with its salt, padded and encrypted once under a key of its own;
- that key, sealed for each office that may read.

Everything is bound to the entry it came with (`about`): an office that copies another one's contents into an entry of
its own has copied noise.

Whence: commitment by a salted hash, as in Halevi and Micali, "Practical and provably-secure commitment schemes from
collision-free hashing", 1996, in its random-oracle form. Padding: ISO/IEC 7816-4.

Why on the ledger, and what that costs: docs/decisions/0016.

Not here: the ciphers (`ipchain.node.keys.confidential`), to what an entry binds its contents (`ipchain.rights`).
"""

from collections.abc import Collection, Sequence
from typing import Final, Literal, Protocol

from msgspec import Struct

from ipchain.encoding import decode, digest, encode
from ipchain.errors import EncodingError, invariant
from ipchain.identity.keys import domain
from ipchain.names import OfficeId
from ipchain.random_streams import RandomStream

DOMAIN: Final = "contents"
"""The domain of commitments and ciphertexts. Nothing is signed for it."""

SALT_BYTES: Final = 32
BUCKET_BYTES: Final = 256
"""Lengths are seen in steps of this."""

MOST_TEXT_BYTES: Final = 2_000
"""In UTF-8. A longer document is named in the text by its digest, and handed over by other means."""


class Contents(Struct, frozen=True, array_like=True, tag=250):
    """What everybody keeps: commitment (32 bytes), the sealed key for each reader by code, and the ciphertext."""

    commitment: bytes
    keys: tuple[tuple[OfficeId, bytes], ...]
    ciphertext: bytes

    @property
    def readers(self) -> tuple[OfficeId, ...]:
        """Who may read."""
        return tuple(office for office, _ in self.keys)


class Opening(Struct, frozen=True, array_like=True, tag=251):
    """What opens a commitment: the text and its salt. Whoever may read has it, and can show it to others."""

    text: str
    salt: bytes

    def __repr__(self) -> str:
        return "Opening(text not shown)"


Unread = Literal["not-named", "unreadable", "not-as-committed"]
"""Why an office does not read contents.

It is not among their readers; no key of its own opens them; or they hold another text than was committed to, which is
the fault of the office that entered them.
"""


class TextCipher(Protocol):
    """Seals and opens for one office. It holds the office's secret and shows it to nobody."""

    @property
    def office(self) -> OfficeId:
        """Whose confidant it is."""
        ...

    @property
    def readers(self) -> Collection[OfficeId]:
        """For whom it can seal."""
        ...

    def seal(self, about: bytes, readers: Sequence[OfficeId], text: str) -> Contents:
        """The text for these offices alone, each of `readers`. `text` has at most `MOST_TEXT_BYTES`."""
        ...

    def open(self, about: bytes, contents: Contents) -> Opening | Unread:
        """What the contents of the entry `about` say to this office. Never raises."""
        ...

    def fits(self, about: bytes, contents: Contents, opening: Opening) -> bool:
        """True when the entry `about` was committed to exactly this text. Needs no secret."""
        ...


def commitment_of(network: str, about: bytes, opening: Opening) -> bytes:
    """32 bytes that say nothing of the text, and fit no other one."""
    return digest(domain(network, DOMAIN) + encode((about, opening)))


def padded(opening: Opening) -> bytes:
    """What is encrypted: a whole number of buckets."""
    size = len(opening.text.encode())
    invariant(size <= MOST_TEXT_BYTES and len(opening.salt) == SALT_BYTES, "contents.size-in-bounds", size=size)
    raw = encode(opening) + b"\x80"
    return raw + bytes(-len(raw) % BUCKET_BYTES)


def unpadded(raw: bytes) -> Opening:
    """The other way round. Raises EncodingError for anything that `padded` does not make."""
    body, mark, _ = raw.rstrip(b"\0").rpartition(b"\x80")
    opening = decode(body, Opening)
    if not mark or len(opening.salt) != SALT_BYTES or len(opening.text.encode()) > MOST_TEXT_BYTES:
        raise EncodingError("no text with a salt")
    if padded(opening) != raw:
        raise EncodingError("not padded to whole buckets")
    return opening


def buckets_of(text: str) -> int:
    """How many buckets everybody sees of a text, 1 to 8."""
    return len(padded(Opening(text, bytes(SALT_BYTES)))) // BUCKET_BYTES


def stand_in(buckets: int) -> str:
    """Some text that looks as long from outside."""
    return "withheld".ljust(BUCKET_BYTES * (buckets - 1), ".")


# Confidential contents in a simulation: unreadable by construction, and the same bytes for the same seed.
#
# What lies on the ledger is drawn from the run's chance and says nothing of the text but its length in buckets. The
# text itself waits in a vault that opens for the named offices' own confidants. So a run with another text of the same
# length leaves the same trace.
#
# Not here: contents for real (`ipchain.node.keys.confidential`).


_SEALED_KEY_BYTES = 80
_AROUND_CIPHERTEXT_BYTES = 40
"""As long as for real: the nonce before it and the tag behind it."""


class IdealCiphers:
    """Holds what was sealed in one run."""

    __slots__ = ("_held", "_offices", "_seed")

    def __init__(self, seed: int, offices: Sequence[OfficeId]) -> None:
        self._seed = seed
        self._offices = frozenset(offices)
        self._held: dict[tuple[bytes, Contents], Opening] = {}

    def cipher(self, office: OfficeId) -> "IdealCipher":
        """The only one who seals and opens for this office."""
        return IdealCipher(office, self._offices, RandomStream(self._seed, f"contents:{office}"), self._held)


class IdealCipher:
    """A `contents.Confidant`, made by a vault."""

    __slots__ = ("_held", "_random", "office", "readers")

    def __init__(
        self,
        office: OfficeId,
        offices: frozenset[OfficeId],
        stream: RandomStream,
        held: dict[tuple[bytes, Contents], Opening],
    ) -> None:
        self.office = office
        self.readers = offices
        self._random = stream
        self._held = held

    def seal(self, about: bytes, readers: Sequence[OfficeId], text: str) -> Contents:
        """The text for these offices alone."""
        invariant(self.readers.issuperset(readers), "contents.readers-have-keys", readers=readers)
        opening = Opening(text, self._drawn(SALT_BYTES))
        contents = Contents(
            self._drawn(32),
            tuple((one, self._drawn(_SEALED_KEY_BYTES)) for one in sorted(set(readers))),
            self._drawn(len(padded(opening)) + _AROUND_CIPHERTEXT_BYTES),
        )
        self._held[about, contents] = opening
        return contents

    def open(self, about: bytes, contents: Contents) -> Opening | Unread:
        """What the contents say to this office."""
        if self.office not in contents.readers:
            return "not-named"
        return self._held.get((about, contents), "unreadable")

    def fits(self, about: bytes, contents: Contents, opening: Opening) -> bool:
        """True when the entry was committed to exactly this text."""
        return self._held.get((about, contents)) == opening

    def _drawn(self, count: int) -> bytes:
        return b"".join(number.to_bytes(2, "big") for number in self._random.take16(count // 2))
