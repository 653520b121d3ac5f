"""A request with a confidential text, before and after encryption.

The client gives the text to one office. The host encrypts it before the office sees the request, so no record, message
or recording contains the plain text.

Not here: encryption (`ipchain.identity.confidential`), reading and disclosing the text (`disclosure`).
"""

from collections.abc import Sequence

from msgspec import Struct

from ipchain.identity.confidential import TextCipher
from ipchain.names import OfficeId
from ipchain.rights.actions import Action, encode_action
from ipchain.rights.confidential_action import ConfidentialAction, about


class ConfidentialRequest(Struct, frozen=True, array_like=True, tag=12):
    """An action (as canonical bytes) with a text that only `readers` may read."""

    verb: str
    action: bytes
    readers: tuple[OfficeId, ...]
    text: str

    def __repr__(self) -> str:
        return f"ConfidentialRequest({self.verb}, for {', '.join(self.readers)}, text not shown)"


def confidential_request(action: Action, readers: Sequence[OfficeId], text: str) -> ConfidentialRequest:
    """Build the request for an action with a confidential text."""
    verb, payload = encode_action(action)
    return ConfidentialRequest(verb, payload, tuple(readers), text)


def sealed(asked: ConfidentialRequest, reference: str, cipher: TextCipher) -> ConfidentialAction:
    """Encrypt the text for its readers and return the action that goes on the ledger."""
    bound_to = about(cipher.office, reference, asked.verb, asked.action)
    return ConfidentialAction(asked.verb, asked.action, cipher.seal(bound_to, asked.readers, asked.text))
