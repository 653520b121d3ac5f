"""The roles of an office's four keys, and the role that signs for each purpose.

The consensus key signs protocol messages and the event key signs entries, so a stolen event key cannot vote and a
stolen consensus key cannot sell a mark. The recovery key stays offline and only replaces or revokes the others. The
reading key decrypts confidential contents and signs only its public-key file and its own rotation.

Every purpose is in one of the two tables below. Not here: the broker's TLS keys.
"""

from collections.abc import Mapping
from enum import Enum
from types import MappingProxyType
from typing import Final

from ipchain.errors import InvariantViolation


class KeyRole(Enum):
    """What one of an office's keys is for. The values appear in key files."""

    CONSENSUS = "consensus"
    EVENT = "event"
    RECOVERY = "recovery"
    READING = "reading"


ROLE_OF_PURPOSE: Final[Mapping[str, KeyRole]] = MappingProxyType(
    {
        "frame": KeyRole.CONSENSUS,
        "pbft": KeyRole.CONSENSUS,
        "hub": KeyRole.CONSENSUS,
        "hotstuff": KeyRole.CONSENSUS,
        "tendermint": KeyRole.CONSENSUS,
        "authority": KeyRole.CONSENSUS,
        "plugin": KeyRole.CONSENSUS,
        "transaction": KeyRole.EVENT,
        "certificate": KeyRole.EVENT,
        "outcome": KeyRole.EVENT,
        "extract": KeyRole.EVENT,
        "endorsement": KeyRole.EVENT,
        "border": KeyRole.EVENT,
    }
)
"""The purposes for which an office signs while it is running, each with the role of the key that signs."""

# Purposes about keys themselves. The key that signs is named beside the signature, and may have any role.
PUBLIC_KEYS_PURPOSE: Final = "public-keys"
"""Each key signs the office's public-key file, as proof of possession."""

ROTATE_PURPOSE: Final = "rotate-key"
REVOKE_PURPOSE: Final = "revoke-key"


def get_key_role(purpose: str) -> KeyRole:
    """Return the role that signs for this purpose. Raises InvariantViolation for an unknown purpose."""
    role = ROLE_OF_PURPOSE.get(purpose)
    if role is None:
        raise InvariantViolation("keys.purpose-has-a-key", purpose=purpose)
    return role
