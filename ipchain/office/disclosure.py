"""Disclosure of a confidential text by a reader, its check by any other office, and the erasure of deposits.

    disclosure = read_confidential(office, cipher, "EM", reference)   # a `Disclosure`, or why it cannot be read
    fault = check_disclosure(office, cipher, disclosure)              # empty if it matches the ledger

Not here: submitting texts (`confidential_request`), and checks without a ledger (`ipchain.node.disclosure_file`).
"""

from collections.abc import Iterator
from datetime import date
from hmac import compare_digest
from typing import Final, Literal

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.identity.confidential import (
    DepositContents,
    DepositFingerprint,
    DepositKey,
    Opening,
    TextCipher,
    UnreadableReason,
)
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.office import Office
from ipchain.rights.records.confidential_action import find_confidential_contents
from ipchain.rights.view import EntryAt

NoContents = Literal["no-contents"]
Withheld = Literal["unknown-deposit", "erased", "not-named", "not-held", "wrong-code"]
"""Why an office does not give or keep the contents of a deposit. `not-held`: it is entitled to them, but has none."""

DisclosureFault = Literal["", "another-text"] | NoContents | Withheld

BEHIND: Final = "behind"
"""A real office gives out no deposit while it may have missed an erasure."""

NO_CONTENTS: Final[NoContents] = "no-contents"
"""No such entry with confidential contents is on the ledger."""


class Disclosure(Struct, frozen=True, array_like=True, tag=13):
    """A signed entry and its confidential text."""

    entry: SignedTransaction
    opening: Opening


def read_confidential(
    office: Office, cipher: TextCipher, entered_by: OfficeId, reference: str, code: str | None = None
) -> Disclosure | UnreadableReason | NoContents | Withheld:
    """Read the contents of an entry in the office's own copy of the ledger. A `code` must be that of a deposit."""
    entry = find_confidential_entry(office, entered_by, reference)
    bound = None if entry is None else find_confidential_contents(entry)
    if entry is None or bound is None:
        return NO_CONTENTS
    if isinstance(bound.contents, DepositFingerprint):
        opened: Opening | UnreadableReason | Withheld = _read_from_vault(office, cipher, (entered_by, reference), code)
        if isinstance(opened, Opening) and not cipher.matches_commitment(bound.binding, bound.contents, opened):
            return "not-as-committed"
    else:
        opened = cipher.open(bound.binding, bound.contents)
    return Disclosure(entry, opened) if isinstance(opened, Opening) else opened


def erase_due(office: Office, cipher: TextCipher, today: date = date.min) -> int:
    """Delete the contents that are erased by the ledger's day, or by `today`. Returns how many the office had."""
    registers = office.registers
    due_keys = dict.fromkeys(registers.deposits.take_due_deletions(max(today, registers.today)))
    stored_keys = [key for key in due_keys if key in cipher.vault]
    for key in stored_keys:
        del cipher.vault[key]
    return len(stored_keys)


def erase_unentered(office: Office, cipher: TextCipher) -> None:
    """Delete the contents of requests that a crash lost. The office must know all its references."""
    for entered_by, reference in list(cipher.vault):
        if (
            entered_by == cipher.office
            and not office.knows_reference(reference)
            and (entered_by, reference) not in office.registers.deposits
        ):
            del cipher.vault[entered_by, reference]


def _read_from_vault(office: Office, cipher: TextCipher, key: DepositKey, code: str | None) -> Opening | Withheld:
    if fault := _find_withholding_reason(office, cipher, key):
        return fault
    contents = cipher.vault.get(key)
    deposit = office.registers.deposits[key]
    if contents is None:
        return "not-held"
    if code is None or not deposit.requires_code_at(cipher.office):
        return contents.opening
    return contents.opening if contents.code and compare_digest(contents.code.encode(), code.encode()) else "wrong-code"


def _find_withholding_reason(office: Office, cipher: TextCipher, key: DepositKey) -> Withheld | None:
    erase_due(office, cipher)
    deposits = office.registers.deposits
    if key not in deposits:
        return "unknown-deposit"
    if deposits[key].is_erased(deposits.day):
        return "erased"
    return None if deposits[key].is_open_to(cipher.office) else "not-named"


def check_disclosure(
    office: Office, cipher: TextCipher, disclosure: Disclosure, *, keep: bool = False, code: str = ""
) -> DisclosureFault:
    """Return why the disclosure does not match the office's ledger, or why it may not `keep` it; else empty.

    A kept disclosure replaces a damaged copy, whose access code stays unless `code` gives a new one.
    """
    bound = find_confidential_contents(disclosure.entry)
    if bound is None:
        return NO_CONTENTS
    content = disclosure.entry.content
    key = (content.office, content.reference)
    local_entry = find_confidential_entry(office, *key)
    deposit = office.registers.deposits.get(key)
    # Of another ledger's deposit the office has only the commitment, which binds the entry's action too.
    is_copied = (
        isinstance(bound.contents, DepositFingerprint) and deposit and deposit.commitment == bound.contents.commitment
    )
    if not (local_entry.body == disclosure.entry.body if local_entry else is_copied):
        return NO_CONTENTS
    if not cipher.matches_commitment(bound.binding, bound.contents, disclosure.opening):
        return "another-text"
    if not isinstance(bound.contents, DepositFingerprint):
        return ""
    fault = _find_withholding_reason(office, cipher, key)
    if keep and fault is None:
        stored = cipher.vault.get(key)
        if code or stored is None or stored.opening != disclosure.opening:
            access_code = ""
            if office.registers.deposits[key].requires_code_at(cipher.office):
                access_code = code or (stored.code if stored else "")
            cipher.vault[key] = DepositContents(disclosure.opening, access_code)
    return fault if fault is not None and (keep or fault == "unknown-deposit") else ""


def list_confidential_entries(office: Office) -> Iterator[SignedTransaction]:
    """Yield every entry with confidential contents on the office's ledger, in order, including refused ones."""
    for position in office.registers.confidential_entries.values():
        yield _read_entry(office, position)


def find_confidential_entry(office: Office, entered_by: OfficeId, reference: str) -> SignedTransaction | None:
    """Return the entry with confidential contents under this reference; None if the office's ledger has none."""
    position = office.registers.confidential_entries.get((entered_by, reference))
    return None if position is None else _read_entry(office, position)


def _read_entry(office: Office, position: EntryAt) -> SignedTransaction:
    return office.decisions.decision(position.height)[0].entries[position.index]
