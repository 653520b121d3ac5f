"""The three rules in which the variants of HotStuff differ: vote, lock and commit.

`three_chain` and `two_chain` implement them and can be compared line by line. All other code is shared. Votes include
their variant (`statements`), so variants cannot be mixed.

Not here: the checks common to both (`acceptance`).
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final, Protocol

from ipchain.consensus.hotstuff.messages import Proposal
from ipchain.consensus.hotstuff.settings import Variant
from ipchain.consensus.hotstuff.three_chain import ThreeChain
from ipchain.consensus.hotstuff.tree import Branch, Lock
from ipchain.consensus.hotstuff.two_chain import TwoChain


class Rules(Protocol):
    """The rules of one variant, as pure functions. `chain` is the number of certified nodes that make one final."""

    chain: int

    def may_vote(self, branch: Branch, proposal: Proposal, lock: Lock) -> bool:
        """True when a replica with this lock may vote for the node at the end of this branch."""
        ...

    def locked_by(self, certified: Branch) -> Branch | None:
        """The node a replica locks on when this one is certified; None when it is decided already."""
        ...

    def final_by(self, certified: Branch) -> Branch | None:
        """The highest node that is final, with all its ancestors, when this one is certified."""
        ...


RULES: Final[Mapping[Variant, Rules]] = MappingProxyType({"three-chain": ThreeChain(), "two-chain": TwoChain()})
