"""The bytes that replicas sign: one canonical encoding for each kind of statement.

The kind is part of the bytes, so that no signature counts for another kind; so is the name of the committee, so that a
vote counts among the members it was cast among, and under the variant it was cast under.
Source: HotStuff paper, section 3 (`tsign`), and Jolteon, figure 2, for timeouts.
"""

from functools import lru_cache
from typing import Final

from ipchain.encoding import encode
from ipchain.names import Digest

PURPOSE: Final = "hotstuff"

VOTE: Final = "vote"
TIMEOUT: Final = "timeout"


# All voters sign and verify the same bytes, so replicas in one process share the encoding.
@lru_cache(maxsize=1024)
def vote_statement(committee: Digest, view: int, node: Digest) -> bytes:
    """What a vote says, the proposer's own included; the same bytes for every voter."""
    return encode((VOTE, committee, view, node))


@lru_cache(maxsize=1024)
def timeout_statement(committee: Digest, view: int, certified: int) -> bytes:
    """What a TIMEOUT says; `certified` is the view of the highest certificate its sender knows."""
    return encode((TIMEOUT, committee, view, certified))
