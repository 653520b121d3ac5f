"""Seals confidential contents for real, and opens those that are meant for this office.

XChaCha20-Poly1305 encrypts the text under a key that is used once; a sealed box of libsodium carries that key to each
reader. Whoever reads checks the commitment as well, because this cipher alone lets one ciphertext mean two texts under
two keys.

A reading key is an Ed25519 key like the office's others, so that cards and changes of keys treat all alike; a box is
sealed for its X25519 form. That one key may safely do both is shown in Thormarker, "On using the same key pair for
Ed25519 and an X25519 based KEM", 2021.

Not here: what is encrypted and committed to (`ipchain.identity.confidential`), key files (`custody`).
"""

from collections.abc import Mapping, Sequence
from typing import Final

from nacl.bindings import (
    crypto_aead_xchacha20poly1305_ietf_decrypt,
    crypto_aead_xchacha20poly1305_ietf_encrypt,
    randombytes,
)
from nacl.exceptions import CryptoError
from nacl.public import SealedBox
from nacl.signing import SigningKey, VerifyKey

from ipchain.encoding import encode
from ipchain.errors import EncodingError, invariant
from ipchain.identity.confidential import (
    DOMAIN,
    SALT_BYTES,
    Contents,
    Opening,
    TextCipher,
    Unread,
    commitment_of,
    padded,
    unpadded,
)
from ipchain.identity.keys import domain
from ipchain.identity.secret import Secret
from ipchain.ledger.key_registry import KeyRegistry
from ipchain.names import OfficeId
from ipchain.node.keys.key_file import public_half

_KEY_BYTES: Final = 32
_NONCE_BYTES: Final = 24
_TAG_BYTES: Final = 16


class SealingCipher:
    """A `contents.Confidant`. `secrets` are the office's reading keys, the newest first; old contents need old keys.

    `readers` are the public reading keys of all offices that have one now, as on their cards.
    """

    __slots__ = ("_boxes", "_first", "_network", "_sealing", "office", "readers")

    def __init__(
        self, office: OfficeId, network: str, secrets: Sequence[Secret], readers: Mapping[OfficeId, bytes]
    ) -> None:
        self.office = office
        self._network = network
        self._boxes = [SealedBox(SigningKey(one.expose()).to_curve25519_private_key()) for one in secrets]
        self._first: Final = dict(readers)
        self._seal_for(readers)

    def _seal_for(self, readers: Mapping[OfficeId, bytes]) -> None:
        self._sealing = {one: SealedBox(VerifyKey(key).to_curve25519_public_key()) for one, key in readers.items()}
        self.readers = frozenset(readers)

    def heed(self, keys: KeyRegistry) -> None:
        """From now on texts are sealed for the keys that this ledger has."""
        self._seal_for(keys.readers(self._first))

    def hold(self, secret: Secret) -> None:
        """The office has this reading key as well."""
        self._boxes.insert(0, SealedBox(SigningKey(secret.expose()).to_curve25519_private_key()))

    @property
    def reads(self) -> bool:
        """False for an office that has no reading key."""
        return bool(self._boxes)

    def seal(self, about: bytes, readers: Sequence[OfficeId], text: str) -> Contents:
        """The text for these offices alone."""
        invariant(self.readers.issuperset(readers), "contents.readers-have-keys", readers=readers)
        opening = Opening(text, randombytes(SALT_BYTES))
        commitment = commitment_of(self._network, about, opening)
        key, nonce = randombytes(_KEY_BYTES), randombytes(_NONCE_BYTES)
        ciphertext = crypto_aead_xchacha20poly1305_ietf_encrypt(
            padded(opening), self._associated(about, commitment), nonce, key
        )
        keys = tuple((one, self._sealing[one].encrypt(key)) for one in sorted(set(readers)))
        return Contents(commitment, keys, nonce + ciphertext)

    def open(self, about: bytes, contents: Contents) -> Opening | Unread:
        """What the contents say to this office."""
        sealed = dict(contents.keys).get(self.office)
        if sealed is None:
            return "not-named"
        key = self._unsealed(sealed)
        if key is None:
            return "unreadable"
        nonce, ciphertext = contents.ciphertext[:_NONCE_BYTES], contents.ciphertext[_NONCE_BYTES:]
        if len(ciphertext) < _TAG_BYTES:
            return "unreadable"
        try:
            raw = crypto_aead_xchacha20poly1305_ietf_decrypt(
                ciphertext, self._associated(about, contents.commitment), nonce, key
            )
            opening = unpadded(raw)
        except (CryptoError, EncodingError):
            return "unreadable"
        return opening if self.fits(about, contents, opening) else "not-as-committed"

    def fits(self, about: bytes, contents: Contents, opening: Opening) -> bool:
        """True when the entry was committed to exactly this text."""
        return commitment_of(self._network, about, opening) == contents.commitment

    def _unsealed(self, sealed: bytes) -> bytes | None:
        for box in self._boxes:
            try:
                key = box.decrypt(sealed)
            except CryptoError:
                continue
            return key if len(key) == _KEY_BYTES else None
        return None

    def _associated(self, about: bytes, commitment: bytes) -> bytes:
        return domain(self._network, DOMAIN) + encode((about, commitment))

    def __repr__(self) -> str:
        return f"SealingConfidant({self.office}, secrets not shown)"

    def __reduce__(self) -> str:
        raise TypeError("a confidant is never pickled or copied")


def ciphers_of_a_run(network: str, offices: Sequence[OfficeId]) -> dict[OfficeId, TextCipher]:
    """For each office of a run in real time, with keys that nobody writes down.

    Its signing keys follow from the seed, which lies in the run's folder; these do not. So when the run is over, what
    was sealed in it stays sealed.
    """
    keys = {office: Secret(randombytes(_KEY_BYTES)) for office in offices}
    readers = {office: public_half(key) for office, key in keys.items()}
    return {office: SealingCipher(office, network, (key,), readers) for office, key in keys.items()}
