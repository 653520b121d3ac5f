"""The bytes that replicas sign: one canonical encoding for each kind of statement.

The bytes include the kind, so that no signature counts for another kind. They also include the committee's digest, so
that a vote counts only for the members and the variant under which it was cast.
Source: HotStuff paper, section 3 (`tsign`), and Jolteon, figure 2, for timeouts.
"""

from functools import lru_cache
from typing import Final

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Digest

PURPOSE: Final = "hotstuff"

VOTE: Final = "vote"
TIMEOUT: Final = "timeout"


# All voters sign and verify the same bytes, so replicas in one process share the encoding.
@lru_cache(maxsize=1024)
def vote_statement(committee: Digest, view: int, node: Digest) -> bytes:
    """Return the signed bytes of a vote. They are the same for every voter, including the proposer."""
    return encode((VOTE, committee, view, node))


@lru_cache(maxsize=1024)
def timeout_statement(committee: Digest, view: int, certified: int) -> bytes:
    """Return the signed bytes of a TIMEOUT. `certified` is the view of the sender's highest certificate."""
    return encode((TIMEOUT, committee, view, certified))
