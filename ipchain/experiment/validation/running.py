"""Run protocol cores with their default timeouts, under link failures, crashes and twins.

A twin is a second correct machine with an office's keys. Together the two equivocate (Bano et al., Twins: BFT Systems
Made Robust, 2021).
"""

from collections import Counter
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final

from ipchain.consensus.catalogue import MODELS, Settings
from ipchain.consensus.core import Broadcast, Commit, Core, Effect, Message, Observe, Send
from ipchain.experiment.validation.core_simulation import CoreWorld, Outward, Tamper, WriteTime
from ipchain.experiment.validation.seats import IsOpen, Lines, Papers, Seats, entry, numbers
from ipchain.identity.keys import Signer
from ipchain.names import Digest, Height, Micros, OfficeId
from ipchain.trace import LeaderChosen


@dataclass(frozen=True, slots=True)
class Decision:
    """A block committed by one machine: time, height, digest and entries."""

    at: Micros
    place: OfficeId
    height: Height
    block: Digest
    entries: tuple[int, ...]


class Running:
    """So many members, the first few of them twice. `places` are the machines: members first, then the twins.

    `said` counts messages once for each receiver, by kind, and each as much as `weigh` says.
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
        self._seats, self._lines, self._weigh = seats, lines, weigh
        self._entry_bytes = entry_bytes
        self._papers = {place: Papers(seats.office_at(place)) for place in seats.places}
        self._network = seats.network(lines)
        cores = {place: seats.core(place, settings, papers=self._papers[place]) for place in seats.places}
        self.world: Final = CoreWorld(
            seats.places, cores, self._network, self._watch, write_us, seats.twins, lines.processing_us
        )

    def file(self, moment: Micros, number: int, at: Sequence[OfficeId] | None = None) -> None:
        """Schedule an entry with this number at these machines; None means all."""
        self.file_many(moment, (number,), at)

    def file_many(self, moment: Micros, these: Sequence[int], at: Sequence[OfficeId] | None = None) -> None:
        """The same for many entries, which come at once."""
        for place in self.places if at is None else at:
            self.world.ask(moment, place, self._filing(place, these))

    def connect(self, moment: Micros, is_open: IsOpen) -> None:
        """From then on only these lines are open."""
        self.world.scheduler.at(moment, lambda _now: self._network.replace(self._seats.lanes(self._lines, is_open)))

    def crash(self, moment: Micros, place: OfficeId) -> None:
        """Schedule a permanent crash of this machine."""
        self.world.scheduler.at(moment, lambda _now: self.world.crash(place))

    def lie(self, place: OfficeId, liar: Callable[[Signer], Tamper]) -> None:
        """From the start this machine's messages go through a liar, who has its keys."""
        self.world.tamper = liar(self._seats.signer(place))

    def has_two_ledgers(self, honest: Sequence[OfficeId]) -> bool:
        """True when two of these have different blocks at one height."""
        blocks: dict[Height, Digest] = {}
        return any(
            blocks.setdefault(decision.height, decision.block) != decision.block
            for decision in self.decisions
            if decision.place in honest
        )

    def run(self, until_us: Micros) -> None:
        """Play it, once."""
        self.world.run(until_us)

    def _filing(self, place: OfficeId, these: Sequence[int]) -> Callable[[Core, Micros], Sequence[Effect]]:
        def file(core: Core, now: Micros) -> Sequence[Effect]:
            for number in these:
                self._papers[place].file(now, entry(number, self._entry_bytes))
            return core.request(now)

        return file

    def _watch(self, now: Micros, place: OfficeId, effect: Outward, arrivals: Sequence[Micros]) -> None:
        if isinstance(effect, Commit):
            self._papers[place].enter(effect)
            batch = effect.batch
            self.decisions.append(Decision(now, place, effect.height, batch.digest, numbers(batch)))
        elif isinstance(effect, Observe) and isinstance(effect.event, LeaderChosen):
            self.leaders.append((now, place))
        elif isinstance(effect, Broadcast | Send):
            self.said[type(effect.message).__name__] += len(arrivals) * self._weigh(effect.message)


def usual(model: str, **changes: object) -> Settings:
    """The settings a protocol has in a scenario, without a pause between blocks, and with these changes."""
    made: Settings = MODELS[model].settings(**{"block_interval_us": 0, **changes})
    return made
