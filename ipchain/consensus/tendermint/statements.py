"""The bytes that validators sign: one canonical encoding for each kind of statement.

The kind is part of the bytes, so that no signature counts for another kind; the network is part of what the signer
adds. Source: arXiv 1807.04938, Algorithm 1. Votes bear no time: a block's time is its proposer's.
"""

from functools import lru_cache
from typing import Final

from ipchain.foundation.encoding import encode

PURPOSE: Final = "tendermint"

PROPOSAL: Final = "proposal"
PREVOTE: Final = "prevote"
PRECOMMIT: Final = "precommit"


# All voters sign and verify the same bytes, so validators in one process share the encoding.
@lru_cache(maxsize=1024)
def vote_statement(kind: str, height: int, round_: int, digest: bytes) -> bytes:
    """Encode the signed bytes of a PREVOTE or PRECOMMIT. They are the same for every voter."""
    return encode((kind, height, round_, digest))


@lru_cache(maxsize=1024)
def proposal_statement(height: int, round_: int, valid_round: int, digest: bytes) -> bytes:
    """Encode the signed bytes of a PROPOSAL, with the digest of its body."""
    return encode((PROPOSAL, height, round_, valid_round, digest))
