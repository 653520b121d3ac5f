"""The signing state of an office: one block per turn, in ascending turns, and none in a turn that it gave up.

The safety kernel signs and persists. Each record includes the ancestors that are not yet durable, so a signer can
supply its whole chain.
Source: our design, justified in `finality`. The original protocols keep no such record, and can lose final blocks.

Not here: the record type (`messages.TurnRecord`).
"""

from collections.abc import Sequence

from ipchain.consensus.authority.fork_choice import ForkChoice
from ipchain.consensus.authority.messages import Header, SignedBlock, TurnRecord, TurnTimeout
from ipchain.consensus.authority.rotation import Committee
from ipchain.consensus.authority.statements import (
    GIVE_UP,
    PURPOSE,
    SIGN,
    give_up_statement,
    sign_statement,
    statement_of,
)
from ipchain.consensus.core import Effect, Observe, Record
from ipchain.consensus.safety_kernel import WHOLE_TERM, Promise, SafetyKernel, Statement
from ipchain.foundation.names import Digest, Height, OfficeId
from ipchain.foundation.trace import VoteCast
from ipchain.identity.keys import Signer
from ipchain.ledger.block import Batch


def signing_term(turn: int) -> int:
    """The safety kernel's term for signing in a turn. It lies below that of giving the turn up, which ends it."""
    return 2 * turn


def leaving_term(turn: int) -> int:
    """The safety kernel's term for giving up a turn: no signature up to that turn comes after it."""
    return 2 * turn + 1


def promise_of(record: Record) -> Promise[int]:
    """Return what the record commits its office to, for the safety kernel."""
    assert isinstance(record, TurnRecord), record
    if record.gave_up:
        (give_up,) = record.gave_up
        return Promise(
            leaving_term(give_up.turn), (Statement(GIVE_UP, WHOLE_TERM, give_up_statement(record.committee, give_up)),)
        )
    own_header = record.blocks[-1].header
    return Promise(
        signing_term(own_header.turn), (Statement(SIGN, WHOLE_TERM, statement_of(record.committee, own_header)),)
    )


class SafetyRecord:
    """`signed` is the last turn that this office signed; `said` is its last TurnTimeout, kept for resending."""

    __slots__ = ("_durable", "_kernel", "_signer", "said", "signed")

    def __init__(self, signer: Signer) -> None:
        self._signer = signer
        self._kernel: SafetyKernel[int] = SafetyKernel(signer, PURPOSE, 0, promise_of)
        self._durable: dict[Digest, Height] = {}
        self.signed = 0
        self.said: TurnTimeout | None = None

    @property
    def gave_up(self) -> int:
        """The last turn that this office has given up, or 0. It signs nothing up to that turn."""
        return self.said.turn if self.said else 0

    def is_free(self, turn: int) -> bool:
        """True when this office has neither signed in this turn or a later one, nor given it up."""
        return turn > self.signed and turn > self.gave_up

    def sign(
        self,
        committee: Committee,
        chain: ForkChoice,
        turn: int,
        batch: Batch,
        away: tuple[OfficeId, ...],
        out: list[Effect],
    ) -> SignedBlock:
        """Sign the next block of this chain. Its record is durable before any later effect in `out`."""
        header_fields = (committee.epoch, chain.end + 1, turn, chain.head, batch.digest, away)
        statement = sign_statement(committee.name, *header_fields)
        signature = self._kernel.sign(signing_term(turn), SIGN, WHOLE_TERM, statement)
        block = SignedBlock(Header(*header_fields, self._signer.office, signature), batch)
        self._keep(committee, chain, (block,), (), out)
        self._kernel.require_durable(signing_term(turn), SIGN, WHOLE_TERM)
        self.signed = turn
        out.append(Observe(VoteCast(self._signer.office, SIGN, turn, 0, block.header.name.hex())))
        return block

    def give_up(self, committee: Committee, chain: ForkChoice, turn: int, out: list[Effect]) -> TurnTimeout:
        """Give up all turns up to this one, and persist the current chain."""
        give_up = TurnTimeout(committee.epoch, turn, chain.turn, chain.head)
        self._keep(committee, chain, (), (give_up,), out)
        self._kernel.require_durable(leaving_term(turn), GIVE_UP, WHOLE_TERM)
        self.said = give_up
        out.append(Observe(VoteCast(self._signer.office, GIVE_UP, turn, 0, chain.head.hex())))
        return give_up

    def replay(self, record: TurnRecord) -> None:
        """Apply a recovered record. Call this in write order."""
        self._kernel.replay(record)
        self._remember(record.blocks)
        if record.gave_up:
            self.said = record.gave_up[0]
        else:
            self.signed = record.blocks[-1].header.turn

    def _keep(
        self,
        committee: Committee,
        chain: ForkChoice,
        own_blocks: tuple[SignedBlock, ...],
        give_ups: tuple[TurnTimeout, ...],
        out: list[Effect],
    ) -> None:
        new_blocks = [block for block in chain.blocks if block.header.name not in self._durable]
        self._kernel.persist(TurnRecord(committee.name, (*new_blocks, *own_blocks), give_ups), out)
        self._durable = {name: height for name, height in self._durable.items() if height > chain.height}
        self._remember((*new_blocks, *own_blocks))

    def _remember(self, blocks: Sequence[SignedBlock]) -> None:
        for block in blocks:
            self._durable[block.header.name] = block.header.height
