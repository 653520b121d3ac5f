"""A request with a text that only some offices may read, before and after it is sealed.

Whoever files hands the text to the office alone. Its host has it sealed before the office takes the request down: no
record, message or recording ever holds the text.

Not here: how it is sealed (`ipchain.identity.confidential`), reading and showing it (`disclosed`), other requests
(`state`).
"""

from collections.abc import Sequence

from msgspec import Struct

from ipchain.identity.confidential import TextCipher
from ipchain.names import OfficeId
from ipchain.rights.actions import Action, encode_action
from ipchain.rights.confidential_action import ConfidentialAction, about


class ConfidentialRequest(Struct, frozen=True, array_like=True, tag=12):
    """Please enter this action, and let only these offices read the text. `action` are its canonical bytes."""

    verb: str
    action: bytes
    readers: tuple[OfficeId, ...]
    text: str

    def __repr__(self) -> str:
        return f"Confided({self.verb}, for {', '.join(self.readers)}, text not shown)"


def confidential_request(action: Action, readers: Sequence[OfficeId], text: str) -> ConfidentialRequest:
    """The request for an action with such a text."""
    verb, payload = encode_action(action)
    return ConfidentialRequest(verb, payload, tuple(readers), text)


def sealed(asked: ConfidentialRequest, reference: str, cipher: TextCipher) -> ConfidentialAction:
    """What the office enters. From here on the text is for its readers alone."""
    bound_to = about(cipher.office, reference, asked.verb, asked.action)
    return ConfidentialAction(asked.verb, asked.action, cipher.seal(bound_to, asked.readers, asked.text))
