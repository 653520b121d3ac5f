"""The blocks that the offices of one ledger committed. Forks, rollbacks and refoundings make them a tree."""

from collections.abc import Collection, Iterable
from typing import Final

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import BlockCommitted, Event, LedgerShown, OfficeStarted, Refounded


class CommittedBlocks:
    """The blocks of a finished run, identified by their hashes. Do not modify the attributes."""

    watches: Final[tuple[type[Event], ...]] = (BlockCommitted, LedgerShown, OfficeStarted, Refounded)

    def __init__(self, records: Iterable[tuple[Micros, Event]]) -> None:
        self.parents: dict[str, str] = {}
        """The block before each block."""
        self.heads: dict[OfficeId, str] = {}
        """The last block of each office at the end of the run; empty if it has none."""
        self.founding_blocks: list[str] = []
        """The first block after each refounding, in order."""
        for _, event in records:
            if type(event) is BlockCommitted:
                self.parents[event.block] = event.previous
                self.heads[event.office] = event.block
            elif type(event) is Refounded and event.block not in self.founding_blocks:
                self.parents[event.block] = event.head
                self.founding_blocks.append(event.block)
            elif type(event) is OfficeStarted or type(event) is LedgerShown:
                self._note_head(event)

    def list_chain(self, head: str) -> list[str]:
        """List the blocks up to this one, oldest first."""
        chain = []
        while head in self.parents:
            chain.append(head)
            head = self.parents[head]
        return chain[::-1]

    def list_final_chains(self, byzantine_offices: Collection[OfficeId]) -> list[list[str]]:
        """List the honest offices' chains, without those that the last refounding has abandoned."""
        honest_heads = [head for office, head in self.heads.items() if office not in byzantine_offices]
        chains = [self.list_chain(head) for head in dict.fromkeys(honest_heads or self.heads.values())]
        if self.founding_blocks:
            return [chain for chain in chains if self.founding_blocks[-1] in chain] or chains
        return chains

    def list_leaves(self) -> list[str]:
        """List the last block of each branch, including the branches that were rolled back."""
        inner_blocks = set(self.parents.values())
        return [block for block in self.parents if block not in inner_blocks]

    def _note_head(self, event: OfficeStarted | LedgerShown) -> None:
        """Ignore a block that the office stored just before it crashed, and that nobody has reported."""
        if event.head in self.parents:
            self.heads[event.office] = event.head
        elif not event.height:
            self.heads[event.office] = ""


def has_fork(chains: Collection[list[str]]) -> bool:
    """Return whether some chain is no prefix of the longest."""
    longest_chain = set(max(chains, key=len, default=()))
    return not all(map(longest_chain.issuperset, chains))
