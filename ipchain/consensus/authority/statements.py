"""The bytes that offices sign. They include the digest of the members, so they count in no other committee.

Source: EIP-225: the signature covers the whole header except itself.
"""

from functools import lru_cache
from typing import Final

from ipchain.consensus.authority.messages import Header, TurnTimeout
from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Digest, OfficeId

PURPOSE: Final = "authority"

SIGN: Final = "sign"
GIVE_UP: Final = "give-up"


# All offices verify the same bytes, so those in one process share the encoding.
@lru_cache(maxsize=1024)
def sign_statement(
    committee: Digest, epoch: int, height: int, turn: int, parent: Digest, batch: Digest, away: tuple[OfficeId, ...]
) -> bytes:
    """The signed bytes of the block of a turn."""
    return encode((SIGN, committee, epoch, height, turn, parent, batch, away))


def statement_of(committee: Digest, header: Header) -> bytes:
    """The signed bytes of a header."""
    return sign_statement(committee, header.epoch, header.height, header.turn, header.parent, header.batch, header.away)


def give_up_statement(committee: Digest, give_up: TurnTimeout) -> bytes:
    """The content of a TurnTimeout, for the safety kernel. It is not signed, because members are trusted."""
    return encode((GIVE_UP, committee, give_up.epoch, give_up.turn, give_up.held, give_up.head))
