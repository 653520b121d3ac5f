"""Disclosure of a confidential text by a reader, and its check by any other office.

    shown = read_confidential(office, cipher, "EM", reference)   # a `Disclosure`, or why it cannot be read
    fault = check_disclosure(office, cipher, shown)              # empty if it matches the ledger

Not here: submitting texts (`confidential_request`), and checks without a ledger (`ipchain.node.disclosure_file`).
"""

from collections.abc import Iterator
from typing import Final, Literal

from msgspec import Struct

from ipchain.identity.confidential import Opening, TextCipher, Unread
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import OfficeId
from ipchain.office.office import Office
from ipchain.rights.confidential_action import confidential_contents_of
from ipchain.rights.view import EntryAt

NoContents = Literal["no-contents"]
DisclosureFault = Literal["", "another-text"] | NoContents

NO_CONTENTS: Final[NoContents] = "no-contents"
"""No such entry with confidential contents is on the ledger."""


class Disclosure(Struct, frozen=True, array_like=True, tag=13):
    """A signed entry and its confidential text."""

    entry: SignedTransaction
    opening: Opening


def read_confidential(
    office: Office, cipher: TextCipher, entered_by: OfficeId, reference: str
) -> Disclosure | Unread | NoContents:
    """Decrypt the contents of an entry in the office's own copy of the ledger."""
    entry = _entry(office, entered_by, reference)
    bound = None if entry is None else confidential_contents_of(entry)
    if entry is None or bound is None:
        return NO_CONTENTS
    opened = cipher.open(bound.about, bound.contents)
    return Disclosure(entry, opened) if isinstance(opened, Opening) else opened


def check_disclosure(office: Office, cipher: TextCipher, shown: Disclosure) -> DisclosureFault:
    """Return why the disclosure does not match the office's ledger; empty if it matches."""
    bound = confidential_contents_of(shown.entry)
    if bound is None:
        return NO_CONTENTS
    content = shown.entry.content
    own = _entry(office, content.office, content.reference)
    if own is None or own.body != shown.entry.body:
        return NO_CONTENTS
    return "" if cipher.fits(bound.about, bound.contents, shown.opening) else "another-text"


def entries_with_contents(office: Office) -> Iterator[SignedTransaction]:
    """Every entry with confidential contents on the office's copy of the ledger, in its order; refused ones too."""
    for at in office.registers.confidential_entries.values():
        yield _entry_at(office, at)


def _entry(office: Office, entered_by: OfficeId, reference: str) -> SignedTransaction | None:
    at = office.registers.confidential_entries.get((entered_by, reference))
    return None if at is None else _entry_at(office, at)


def _entry_at(office: Office, at: EntryAt) -> SignedTransaction:
    return office.decisions.decision(at.height)[0].entries[at.index]
