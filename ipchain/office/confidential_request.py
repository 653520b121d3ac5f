"""A request with a confidential text, before and after encryption.

The client gives the text to one office. The host encrypts it before the office sees the request, so no record, message
or recording contains the plain text. The text of a deposit goes into the office's vault instead.

Not here: encryption (`ipchain.identity.confidential`), reading and disclosing the text (`disclosure`).
"""

from collections.abc import Sequence
from hmac import compare_digest

from msgspec import Struct

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import OfficeId
from ipchain.identity.confidential import (
    DepositContents,
    DepositFingerprint,
    DepositTerms,
    Opening,
    SealedContents,
    TextCipher,
)
from ipchain.ledger.transaction import Endorsements, Transaction
from ipchain.office.endorsements import Endorsed
from ipchain.rights.actions import Action, Identified, encode_action
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.records.confidential_action import ConfidentialAction, decode_confidential_action, encode_binding


class ConfidentialRequest(Struct, frozen=True, array_like=True, tag=12):
    """An action (as canonical bytes) with a text that only `readers` may read."""

    verb: str
    action: bytes
    readers: tuple[OfficeId, ...]
    text: str

    def __repr__(self) -> str:
        return f"ConfidentialRequest({self.verb}, for {', '.join(self.readers)}, text not shown)"


class DepositRequest(ConfidentialRequest, frozen=True, array_like=True, tag=424):
    """A request whose text stays off the ledger. `code` is its access code, if `terms` say that it has one."""

    terms: DepositTerms
    code: str = ""


class EndorsedConfidentialRequest(ConfidentialRequest, frozen=True, array_like=True, tag=444):
    """A confidential request with the signatures of other offices, which do not see the text."""

    endorsements: Endorsements = ()


class EndorsedDepositRequest(DepositRequest, frozen=True, array_like=True, tag=447):
    """A deposit with the signatures of other offices."""

    endorsements: Endorsements = ()


def confidential_request(action: Action | Identified, readers: Sequence[OfficeId], text: str) -> ConfidentialRequest:
    """Attach a confidential text to an action, as a request for `ControlClient.hand_in`.

    Args:
        action: The action, which all offices can read.
        readers: The codes of the offices that may read the text.
        text: The text, of at most 2,000 bytes.
    """
    verb, payload = encode_action(action)
    return ConfidentialRequest(verb, payload, tuple(readers), text)


def deposit_request(
    action: Action | Identified,
    readers: Sequence[OfficeId],
    text: str,
    *,
    code: str = "",
    release: Term | None = None,
    erase_after: Term | None = None,
) -> DepositRequest:
    """Build the request for an action that deposits a text."""
    lengths = [(term.years, term.months, term.days) if term else None for term in (release, erase_after)]
    return DepositRequest(
        *encode_action(action), tuple(readers), text, DepositTerms(lengths[0], lengths[1], bool(code)), code
    )


def seal_confidential_request(
    request: ConfidentialRequest, reference: str, cipher: TextCipher, *, is_new: bool = True
) -> ConfidentialAction | Endorsed:
    """Encrypt the text for its readers, or keep it as a deposit. Returns the action that goes on the ledger.

    Unless the reference `is_new`, the office will ignore the request, and a text that was erased does not come back.
    """
    action = _seal_text(request, reference, cipher, is_new=is_new)
    if isinstance(request, EndorsedConfidentialRequest | EndorsedDepositRequest):
        return Endorsed(request.verb, encode(action), request.endorsements)
    return action


def _seal_text(request: ConfidentialRequest, reference: str, cipher: TextCipher, *, is_new: bool) -> ConfidentialAction:
    bound_to = encode_binding(cipher.office, reference, request.verb, request.action)
    if not isinstance(request, DepositRequest):
        return ConfidentialAction(request.verb, request.action, cipher.seal(bound_to, request.readers, request.text))
    contents = DepositContents(Opening(request.text, cipher.generate_salt()), request.code)
    if is_new:
        contents = cipher.vault.setdefault((cipher.office, reference), contents)
    fingerprint = DepositFingerprint(cipher.commit(bound_to, contents.opening), request.readers, request.terms)
    return ConfidentialAction(request.verb, request.action, fingerprint)


def is_sealed_request(request: ConfidentialRequest, entry: Transaction, cipher: TextCipher | None) -> bool:
    """Return whether the entry has the request's action, readers, terms, text and access code.

    What the office can no longer check, such as an erased text, counts as equal, so that a true repeat is not refused.
    """
    envelope = decode_confidential_action(entry.payload)
    if envelope is None or (request.verb, request.action) != (entry.kind, envelope.action):
        return False
    contents = envelope.contents
    if set(request.readers) != set(contents.readers):
        return False

    binding = encode_binding(entry.office, entry.reference, request.verb, request.action)
    if isinstance(contents, SealedContents):
        return not isinstance(request, DepositRequest) and (
            cipher is None or cipher.may_contain(binding, contents, request.text)
        )
    if not isinstance(request, DepositRequest) or request.terms != contents.terms:
        return False

    stored = None if cipher is None else cipher.vault.get((entry.office, entry.reference))
    if cipher is None or stored is None or not cipher.matches_commitment(binding, contents, stored.opening):
        return True
    is_same_code = not stored.code or compare_digest(stored.code.encode(), request.code.encode())
    return is_same_code and stored.opening.text == request.text
