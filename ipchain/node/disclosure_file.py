"""A file that proves a confidential text to a court: the text and its signed entry.

    {
      "schema": "ipchain.disclosure/1",
      "note": "...",
      "text": "Royalty: 4 % of net sales",
      "salt": "...", "entry": "...", "signature": "..."
    }

A history of keys suffices to check that the office signed a commitment to this text. Only an office can confirm that
the entry is also on the ledger (`ipchain.office.disclosure`).
"""

from typing import Final, Literal

import msgspec

from ipchain.errors import EncodingError, UsageError
from ipchain.foundation.text_files import decode_text
from ipchain.identity.confidential import Opening, compute_commitment
from ipchain.identity.key_history import KeyHistory
from ipchain.ledger.transaction import SignedTransaction, find_signing_key, is_signed_with_unknown_key
from ipchain.office.disclosure import Disclosure
from ipchain.rights.records.confidential_action import find_confidential_contents

Judgement = Literal["as-entered", "another-text", "former-key", "unknown-key", "not-signed", "no-contents"]
"""`former-key`: signed with a key that was replaced or revoked since, which a thief may have; an office has to say
whether the entry is on the ledger. `unknown-key`: signed with a key that the entry names and the history lacks; it may
be the office's newer key, or anybody's. `not-signed`: by no key that the history has for the office."""

_NOTE: Final = (
    "Whoever has this file can read the text. Check it: ipchain contents verify FILE --consortium consortium.yaml"
)


class DisclosureFile(
    msgspec.Struct, frozen=True, forbid_unknown_fields=True, tag_field="schema", tag="ipchain.disclosure/1"
):
    """The file. Bytes are in base64."""

    note: str
    text: str
    salt: bytes
    entry: bytes
    signature: bytes

    def __repr__(self) -> str:
        return "DisclosureFile(text not shown)"


def encode_disclosure_file(disclosure: Disclosure) -> bytes:
    """Encode a disclosure as a file."""
    file = DisclosureFile(
        _NOTE, disclosure.opening.text, disclosure.opening.salt, disclosure.entry.body, disclosure.entry.signature
    )
    return msgspec.json.format(msgspec.json.encode(file), indent=2) + b"\n"


def parse_disclosure_file(raw: bytes, name: str) -> Disclosure:
    """Parse the disclosure in a file. Raises UsageError for any other file."""
    try:
        file = msgspec.json.decode(decode_text(raw, "cp1252"), type=DisclosureFile)
        entry = SignedTransaction(file.entry, file.signature)
        _ = entry.content
    except msgspec.MsgspecError, EncodingError, UnicodeDecodeError, RecursionError:
        # The parser's message is omitted because it may quote the text.
        raise UsageError(f"{name} is no file that 'ipchain contents read --out' made, or it is damaged") from None
    return Disclosure(entry, Opening(file.text, file.salt))


def verify_disclosure(disclosure: Disclosure, history: KeyHistory) -> Judgement:
    """Verify a disclosure with the offices' public keys alone."""
    confidential = find_confidential_contents(disclosure.entry)
    if confidential is None:
        return "no-contents"

    signing_key = find_signing_key(disclosure.entry, history)
    if signing_key is None and not is_signed_with_unknown_key(disclosure.entry, history):
        return "not-signed"
    commitment = compute_commitment(history.network, confidential.binding, disclosure.opening)
    if commitment != confidential.contents.commitment:
        return "another-text"
    if signing_key is None:
        return "unknown-key"
    return "as-entered" if signing_key.until_height is None else "former-key"
