"""Runs protocol cores with their default timeouts, under link failures, crashes and twins.

A twin is a second correct machine with an office's keys. Together the two equivocate (Bano et al., Twins: BFT Systems
Made Robust, 2021).
"""

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from ipchain.consensus.catalogue import MODELS, Settings
from ipchain.consensus.core import Broadcast, Commit, Core, Effect, Message, Observe, Send
from ipchain.foundation.names import Digest, Height, Micros, OfficeId
from ipchain.foundation.trace import LeaderChosen
from ipchain.identity.keys import Signer
from ipchain.tools.validation.core_simulation import CoreWorld, ExternalEffect, Tamper, WriteTime
from ipchain.tools.validation.seats import IsOpen, Lines, Papers, Seats, entry, numbers


@dataclass(frozen=True, slots=True)
class Decision:
    """A block committed at time `at` by the machine with the address `place`. `entries` are the entries' numbers."""

    at: Micros
    place: OfficeId
    height: Height
    block: Digest
    entries: tuple[int, ...]


class Running:
    """A simulated cluster of `members` offices, of which the first `twins` each run on two machines.

    `places` are the machines' addresses: the members first, then the twins. `said` counts the messages sent, by type
    and once per receiver, each with the weight that `weigh` gives it.
    """

    def __init__(
        self,
        settings: Settings,
        members: int,
        lines: Lines,
        *,
        twins: int = 0,
        seed: int = 1,
        write_us: WriteTime | None = None,
        entry_bytes: int = 8,
        weigh: Callable[[Message], int] = lambda _message: 1,
    ) -> None:
        seats = Seats(members, seed, twins=twins)
        self.places: Final = seats.places
        self.decisions: Final[list[Decision]] = []
        self.leaders: Final[list[tuple[Micros, OfficeId]]] = []
        self.said: Final[Counter[str]] = Counter()
        self._members = seats
        self._link_properties = lines
        self._weigh = weigh
        self._entry_bytes = entry_bytes
        self._stores = {address: Papers(seats.office_at(address)) for address in seats.places}
        self._network = seats.network(lines)
        cores = {address: seats.core(address, settings, papers=self._stores[address]) for address in seats.places}
        self.world: Final = CoreWorld(
            seats.places, cores, self._network, self._watch, write_us, seats.twins, lines.processing_us
        )

    def file(self, moment: Micros, number: int, at: Sequence[OfficeId] | None = None) -> None:
        """Schedule the submission of an entry with this number at these machines; None means all."""
        self.file_many(moment, (number,), at)

    def file_many(self, moment: Micros, these: Sequence[int], at: Sequence[OfficeId] | None = None) -> None:
        """Schedule the simultaneous submission of `these` entry numbers at the machines `at`; None means all."""
        addresses = self.places if at is None else at
        for address in addresses:
            self.world.schedule_input(moment, address, self._build_submission(address, these))

    def connect(self, moment: Micros, is_open: IsOpen) -> None:
        """Schedule a change of connectivity: from this moment, only the links that `is_open` accepts are up."""
        self.world.scheduler.at(
            moment, lambda _now: self._network.replace_links(self._members.lanes(self._link_properties, is_open))
        )

    def crash(self, moment: Micros, place: OfficeId) -> None:
        """Schedule a permanent crash of this machine."""
        self.world.scheduler.at(moment, lambda _now: self.world.crash(place))

    def lie(self, place: OfficeId, liar: Callable[[Signer], Tamper]) -> None:
        """Make this machine Byzantine from the start. `liar` gets its keys, and returns what tampers with messages."""
        self.world.tamper = liar(self._members.signer(place))

    def has_two_ledgers(self, honest: Sequence[OfficeId]) -> bool:
        """Return whether two of these machines committed different blocks at the same height."""
        blocks: dict[Height, Digest] = {}
        return any(
            blocks.setdefault(decision.height, decision.block) != decision.block
            for decision in self.decisions
            if decision.place in honest
        )

    def run(self, until_us: Micros) -> None:
        """Run the simulation. This can be called only once."""
        self.world.run(until_us)

    def _build_submission(
        self, address: OfficeId, entry_numbers: Sequence[int]
    ) -> Callable[[Core, Micros], Sequence[Effect]]:
        def submit(core: Core, now: Micros) -> Sequence[Effect]:
            for number in entry_numbers:
                self._stores[address].file(now, entry(number, self._entry_bytes))
            return core.request(now)

        return submit

    def _watch(self, now: Micros, address: OfficeId, effect: ExternalEffect, arrivals: Sequence[Micros]) -> None:
        if isinstance(effect, Commit):
            self._stores[address].enter(effect)
            batch = effect.batch
            self.decisions.append(Decision(now, address, effect.height, batch.digest, numbers(batch)))
        elif isinstance(effect, Observe) and isinstance(effect.event, LeaderChosen):
            self.leaders.append((now, address))
        elif isinstance(effect, Broadcast | Send):
            self.said[type(effect.message).__name__] += len(arrivals) * self._weigh(effect.message)


def usual(model: str, **changes: object) -> Settings:
    """Build a protocol's default settings, with no block interval and with these changes."""
    settings: Settings = MODELS[model].settings(**{"block_interval_us": 0, **changes})
    return settings
