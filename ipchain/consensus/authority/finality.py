"""The finality rule and its proof, as pure functions over headers.

A block and its ancestors are final once a majority of the members has signed it or its descendants within one lap.
Suppose a majority M has done so for block Z. Then every block of a later turn descends from Z:

- Within a lap, each turn has one block, whose parent is that of the previous turn. So there is one chain.
- The first block of a later lap extends the last turn of the previous lap, or a block at least as late as the heads
  that a majority had when it left that lap. One office of that majority is in M. It signed before it left, so its head
  was Z or a later block. By induction on turns, that head and every later block descend from Z.

So no other block at Z's height can get a majority. Messages are durable before they are sent, so crashes do not affect
this, and partitions only delay a majority. A dishonest member that signs two blocks in one turn can break it.
Source: Aura's rolling finality (Parity Ethereum, `authority_round`), which counts over any chain. The restriction to
one lap and the TurnTimeout message are our design.
"""

from collections.abc import Callable, Sequence
from itertools import pairwise
from operator import attrgetter
from typing import Final

from ipchain.consensus.authority.messages import LARGEST, FinalityProof, Header
from ipchain.consensus.authority.rotation import committee_name, first_of, lap_of, turns_of
from ipchain.consensus.authority.statements import PURPOSE, statement_of
from ipchain.consensus.quorum import majority
from ipchain.foundation.names import Digest, Height, OfficeId
from ipchain.identity.keys import Verifier
from ipchain.identity.roster import Membership

_signer: Final[Callable[[Header], OfficeId]] = attrgetter("signer")


def made_final_by(headers: Sequence[Header], quorum: int) -> int | None:
    """Return the index of the header that makes the first block of this chain final; None if none does."""
    # Usually the first blocks are of one lap and of different offices.
    first = headers[:quorum]
    if len(set(map(_signer, first))) == quorum and lap_of(first[0].turn) == lap_of(first[-1].turn):
        return quorum - 1
    signers: set[OfficeId] = set()
    turns = range(0)
    for index, header in enumerate(headers):
        if header.turn not in turns:
            turns = turns_of(lap_of(header.turn))
            signers.clear()
        signers.add(header.signer)
        if len(signers) >= quorum:
            return index
    return None


def builders_of(proof: FinalityProof) -> tuple[OfficeId, ...]:
    """Return the offices whose signatures make a decision final: those of the last lap, sorted by code."""
    headers = proof.headers
    lap = lap_of(headers[-1].turn)
    if lap_of(headers[0].turn) != lap:
        headers = tuple(header for header in headers if lap_of(header.turn) == lap)
    return tuple(sorted(set(map(_signer, headers))))


def built_holds(
    proof: FinalityProof, height: Height, batch: Digest, membership: Membership, verifier: Verifier
) -> bool:
    """Return whether the proof shows that these members finalised this batch at this height. Never raises."""
    headers = proof.headers
    if not headers or not all(header.is_well_formed for header in headers):
        return False
    name, keys = committee_name(membership), verifier.about(height)
    return (
        (headers[0].height, headers[0].batch) == (height, batch)
        and all(follows(parent, child) for parent, child in pairwise(headers))
        and made_final_by(headers, majority(len(membership))) is not None
        and all(
            header.signer in membership
            and keys.verify(header.signer, PURPOSE, statement_of(name, header), header.signature)
            for header in headers
        )
    )


def follows(parent: Header, child: Header) -> bool:
    """True if `child` is a valid successor of `parent`, apart from its signer."""
    return (
        child.parent == parent.name
        and child.height == parent.height + 1
        and child.epoch == parent.epoch
        and may_follow(child.turn, parent.turn)
    )


def may_follow(turn: int, parent_turn: int) -> bool:
    """True if this turn may follow the parent's: it is the next one, or the first of a later lap."""
    return turn == parent_turn + 1 or (turn > parent_turn and turn == first_of(lap_of(turn)))


def is_number(number: int) -> bool:
    """True if the number is in the range that can be encoded."""
    return 0 <= number <= LARGEST
