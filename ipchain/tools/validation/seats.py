"""A minimal environment for protocol cores: members, random streams, mempool and ledger.

Entries carry only a number and are not validated. The ledger is a list.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from fractions import Fraction
from itertools import islice
from typing import Final

from ipchain.consensus.catalogue import Settings, core_factory
from ipchain.consensus.core import Commit, Core, CoreContext, Proof, Record
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.random_streams import BufferedRandomStream, RandomStream
from ipchain.identity.keys import IdealSignatures, Signer
from ipchain.identity.roster import Member, Membership, Roster
from ipchain.ledger.block import Batch
from ipchain.ledger.transaction import SignedTransaction
from ipchain.scenario.driver.network import DirectedLink, Network, scale_probability
from ipchain.scenario.sections.network import DelayShape
from ipchain.simulator.generated_scenarios import generate_office_codes

IsOpen = Callable[[OfficeId, OfficeId], bool]
"""Returns whether the link from the first address to the second delivers messages."""


@dataclass(frozen=True, slots=True)
class Lines:
    """Link properties: a random one-way delay, loss and capacity limits.

    `shape` is the delay distribution and `loss` the share of lost messages. `bandwidth_bps` limits one link and
    `uplink_bps` all links of a sender; None means no limit. `processing_us` is the receiver's time per message.
    """

    mean_us: Micros
    spread_us: Micros = 0
    shape: DelayShape = "uniform"
    loss: Fraction = Fraction(0)
    bandwidth_bps: int | None = None
    uplink_bps: int | None = None
    processing_us: Micros = 0


def entry(number: int, size_bytes: int = 8) -> SignedTransaction:
    """Build an entry that carries only its number. Numbers start at 1, and the body has at least 8 bytes."""
    return SignedTransaction(number.to_bytes(size_bytes, "big"), bytes(64))


def numbers(batch: Batch) -> tuple[int, ...]:
    """Return the numbers of the entries in a batch."""
    return tuple(int.from_bytes(transaction.body, "big") for transaction in batch.entries)


class Papers:
    """The mempool and ledger of one office, with just what a core needs (`consensus.core.Pending` and `History`)."""

    __slots__ = ("_arrival_times", "_office", "_unproposed", "decided")

    def __init__(self, me: OfficeId) -> None:
        self._office = me
        self._arrival_times: dict[SignedTransaction, Micros] = {}
        """The undecided entries with their arrival times, the oldest first."""
        self._unproposed: dict[SignedTransaction, None] = {}
        self.decided: list[tuple[Batch, Proof | None]] = []

    def file(self, now: Micros, filed: SignedTransaction) -> None:
        """Add an entry to the mempool."""
        self._arrival_times[filed] = now
        self._unproposed[filed] = None

    def enter(self, decision: Commit) -> None:
        """Append a committed batch to the ledger, and remove its entries from the mempool."""
        self.decided.append((decision.batch, decision.proof))
        for transaction in decision.batch.entries:
            self._arrival_times.pop(transaction, None)
            self._unproposed.pop(transaction, None)

    def next_batch(self, now: Micros, limit: int) -> Batch | None:
        """Take the oldest entries that are in no proposal yet; None if there are none."""
        entries = tuple(islice(self._unproposed, limit))
        for transaction in entries:
            del self._unproposed[transaction]
        return Batch(self._office, now, entries) if entries else None

    def hand_out(self, batch: Batch) -> None:
        """Mark these entries as proposed."""
        for transaction in batch.entries:
            self._unproposed.pop(transaction, None)

    def adopt(self, batch: Batch) -> None:
        """Do nothing: no key is renewed here."""

    def take_back(self) -> None:
        """Mark all entries as not proposed."""
        self._unproposed = dict.fromkeys(self._arrival_times)

    def oldest_since(self) -> Micros | None:
        """Return the arrival time of the oldest pending entry; None if there is none."""
        return next(iter(self._arrival_times.values()), None)

    def acceptable(self, batch: Batch, height: Height) -> bool:
        """Accept every batch."""
        return True

    @property
    def height(self) -> Height:
        """The height of this office's ledger."""
        return len(self.decided)

    def decision(self, height: Height) -> tuple[Batch, Proof | None]:
        """Return the batch and the proof that were committed at this height."""
        return self.decided[height - 1]


class Seats:
    """The members of one network. Their random streams continue across measurements.

    `places` are the machines' addresses: one per office, then one per twin. `twins` maps the latter to their offices.
    """

    def __init__(self, members: int, seed: int, dice: type[RandomStream] = RandomStream, twins: int = 0) -> None:
        self.places: Final = generate_office_codes(members + twins)
        self.offices: Final = self.places[:members]
        self.twins: Final = dict(zip(self.places[members:], self.offices, strict=False))
        self._roster = Roster(Membership(tuple(Member(office) for office in self.offices)))
        self._office_rngs = {address: dice(seed, f"office:{address}") for address in self.places}
        self._signatures = IdealSignatures("validation")
        self._network_rng = BufferedRandomStream(RandomStream(seed, "network"))

    def office_at(self, place: OfficeId) -> OfficeId:
        """Return the office whose machine has this address."""
        return self.twins.get(place, place)

    def signer(self, place: OfficeId) -> Signer:
        """Return the signer of the office at this address."""
        return self._signatures.create_signer(self.office_at(place))

    def network(self, lines: Lines) -> Network:
        """Build a full mesh of links with these properties."""
        return Network(self.places, self.lanes(lines), lines.shape, self._network_rng, lines.uplink_bps)

    def lanes(self, lines: Lines, is_open: IsOpen = lambda _sender, _receiver: True) -> list[DirectedLink]:
        """Build a directed link between every two machines. Those that `is_open` rejects are down."""
        return [
            DirectedLink(
                sender,
                receiver,
                lines.mean_us,
                lines.spread_us,
                loss=scale_probability(lines.loss),
                bandwidth_bps=lines.bandwidth_bps,
                is_open=is_open(sender, receiver),
            )
            for sender in self.places
            for receiver in self.places
            if sender != receiver
        ]

    def core(
        self, place: OfficeId, settings: Settings, recovered: Sequence[Record] = (), papers: Papers | None = None
    ) -> Core:
        """Create a core for the office at this address, with the `recovered` records on its disk."""
        office = self.office_at(place)
        store = papers or Papers(office)
        return core_factory(settings)(
            CoreContext(
                me=office,
                roster=self._roster,
                pending=store,
                history=store,
                signer=self.signer(place),
                verifier=self._signatures,
                dice=self._office_rngs[place],
                recovered=recovered,
            )
        )
