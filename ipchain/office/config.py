"""Everything an office is opened with, at first or after a crash.

Not here: where it comes from (`ipchain.scenario_driver.office_setup` and the hosts).
"""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date
from typing import Final

from ipchain.consensus.core import Core, Record, Seat
from ipchain.errors import invariant
from ipchain.governance.constitution import Constitution
from ipchain.identity.key_history import KeyHistory, Renewal
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Signer, Verifier
from ipchain.identity.purposes import KeyRole
from ipchain.identity.roster import Roster
from ipchain.ledger.chain import BuiltBlocks
from ipchain.ledger.key_registry import NextEpoch
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.office.history import Archive
from ipchain.office.state import SharedExecutions
from ipchain.random_streams import RandomStream
from ipchain.rights.legal_profile import LegalProfile

RETRANSMIT_AFTER_US: Final[Micros] = 2 * SECOND
"""The longest that what an office took in waits to be told again."""


@dataclass(frozen=True, slots=True)
class SharedExecution:
    """What follows from a ledger alone and is the same for all who hold it: executions and blocks.

    Kept by what it follows from, so that an office whose ledger or state differs finds nothing and works for
    itself. A simulation gives one to all its offices; a run with and without leaves the same trace.
    """

    executions: SharedExecutions = field(default_factory=SharedExecutions)
    blocks: BuiltBlocks = field(default_factory=dict)


@dataclass(frozen=True, slots=True)
class OfficeConfig:
    """Everything an office is opened with, at first or after a crash.

    `records` are those that were durable, in the order of writing; `review_us` is how long the office takes
    before it answers an extension, `retransmit_after_us` how long before it tells the others again what waits with it;
    `proves_decisions` whether the model's decisions carry a quorum's signatures;
    `shared` is what offices with equal ledgers in one process need to work out only once. `roster` has the members
    before the first block, `next_epoch` says when those sit whom the ledger names later. `keys` are the public keys
    of all offices, without which none can be changed on the ledger, `renewals` changes that did not go over it; `ring`
    has the event keys of this office where they can change, `consensus_ring` its consensus keys. `archive` is
    where an office that runs for long finds its older blocks; without one all stay in memory. `start` is the latest
    legal date that moment 0 of the ledger's time can stand for; None where no block bounds a date.
    """

    me: OfficeId
    roster: Roster
    make_core: Callable[[Seat], Core]
    signer: Signer
    verifier: Verifier
    dice: RandomStream
    profiles: Mapping[OfficeId, LegalProfile]
    constitution: Constitution
    records: Sequence[Record] = ()
    review_us: Micros = 0
    retransmit_after_us: Micros = RETRANSMIT_AFTER_US
    proves_decisions: bool = False
    shared: SharedExecution | None = None
    next_epoch: NextEpoch | None = None
    keys: KeyHistory | None = None
    renewals: Sequence[Renewal] = ()
    ring: KeyRing | None = None
    consensus_ring: KeyRing | None = None
    archive: Archive | None = None
    start: date | None = None

    def changing_ring(self, role: KeyRole) -> KeyRing:
        """The event or consensus keys of an office whose keys can change. Asked only where they can."""
        ring = self.consensus_ring if role is KeyRole.CONSENSUS else self.ring
        invariant(ring is not None, "desk.keys-change", office=self.me, role=role.value)
        assert ring is not None
        return ring
