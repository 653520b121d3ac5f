"""Endorsements: signatures of other offices on a request, which some acts need before the ledger accepts them.

The ledger's settings say which acts need how many. Refounding the ledger always needs them.

As in Hyperledger Fabric, the client gathers the signatures before the entry is ordered, and every office counts them
when it executes the block. An endorsement says that an office has seen the request; the law is applied at execution.
It covers the submitting office, the reference and the act, and is valid for one entry only.

Not here: gathering them (`scenario_driver.endorsing`, `node.endorsing`, `simulation.refounding`).
"""

from collections.abc import Collection
from typing import Final

from msgspec import Struct

from ipchain.encoding import digest, encode
from ipchain.errors import EncodingError
from ipchain.identity.keys import Verifier
from ipchain.ledger.digest_set import DigestSet
from ipchain.ledger.key_registry import KeyRegistry
from ipchain.ledger.transaction import Endorsements
from ipchain.names import Digest, Height, OfficeId
from ipchain.rights.actions import ALL_VERBS
from ipchain.rights.confidential_action import decode_confidential_action

ENDORSEMENT_PURPOSE: Final = "endorsement"

NOT_ENDORSED: Final = "not-endorsed"

REFOUND: Final = "refound"
"""The verb of a `Refounding`."""

ACT_BY_PACKET_KIND: Final = {"title": "move", "licence": "recognise"}
"""The name of the act that sends each kind of packet to a linked ledger."""

ENDORSABLE_ACTS: Final = tuple(sorted({*ALL_VERBS, *ACT_BY_PACKET_KIND.values()} - {"answer", "import"}))
"""The acts for which the settings can require endorsements. Answers and imports of existing rights never need any."""


class Endorsed(Struct, frozen=True, array_like=True, tag=442):
    """A request, as its verb and canonical bytes, with the signatures of other offices."""

    verb: str
    payload: bytes
    endorsements: Endorsements

    def with_signature(self, office: OfficeId, signature: bytes) -> "Endorsed":
        """Return the request with this signature added, replacing an earlier one of the same office."""
        signatures = dict(self.endorsements) | {office: signature}
        return Endorsed(self.verb, self.payload, tuple(sorted(signatures.items())))

    # The released name.
    signed_by = with_signature


class Refounding(Struct, frozen=True, array_like=True, tag=443):
    """A request to continue the ledger with these `members`, after the block whose hash is `head`.

    The signers that the emergency clause names must endorse it.
    """

    head: Digest
    members: tuple[OfficeId, ...]


def encode_endorsed_statement(office: OfficeId, reference: str, verb: str, payload: bytes) -> bytes:
    """Encode the statement that an endorser signs. It leaves out a confidential text, which is encrypted later."""
    try:
        envelope = decode_confidential_action(payload)
    except EncodingError:
        envelope = None
    return encode((office, reference, verb, payload if envelope is None else envelope.action))


class EndorsementCounter:
    """Counts the offices that endorsed a request, and remembers the requests whose endorsements are used up."""

    __slots__ = ("_keys", "_spent", "_verifier")

    def __init__(self, keys: KeyRegistry, verifier: Verifier | None) -> None:
        self._keys = keys
        self._verifier = verifier
        self._spent = DigestSet()

    def count(
        self, eligible: Collection[OfficeId], office: OfficeId, reference: str, request: Endorsed, height: Height
    ) -> int:
        """Count the eligible offices whose endorsement is valid at this height. The submitting `office` counts too."""
        signers = {office}
        message = encode_endorsed_statement(office, reference, request.verb, request.payload)
        if self._verifier is not None and digest(message) not in self._spent:
            verifier = self._verifier.about(height)
            # Verify one signature per office, so that an entry cannot cause more work.
            for signer, signature in dict(request.endorsements).items():
                if signer in eligible and self._keys.verify_at_height(
                    height, verifier, signer, ENDORSEMENT_PURPOSE, message, signature
                ):
                    signers.add(signer)
        return len(signers.intersection(eligible))

    def spend(self, office: OfficeId, reference: str, request: Endorsed) -> None:
        """Use up the endorsements of an executed request, so that they count for no other entry."""
        self._spent.add(digest(encode_endorsed_statement(office, reference, request.verb, request.payload)))
