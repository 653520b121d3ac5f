"""A relayer: it reads what left one ledger, gathers the members' signatures, and hands the proof in at the other.

It is a client of both ledgers and nobody trusts it. Its questions take the time of the network; like any client it
reaches every office that runs, also one that is cut off from its peers. The relayers of a link take turns, so that
usually one of them carries an item and the others find it entered.

It reads the list at every office. An item that differs from what the other ledger entered under its number is carried
too, so that two signed stories come to light.

Not here: what a forger or a liar makes of a proof (`forgery`, `second_story`).
"""

from collections.abc import Callable, Mapping
from dataclasses import dataclass, field
from functools import partial
from typing import Final

from ipchain.ecosystem.ends import End
from ipchain.ecosystem.forgery import FORGERIES
from ipchain.ecosystem.second_story import FalseSigners
from ipchain.encoding import digest_of
from ipchain.interop.link import Link, LinkView
from ipchain.interop.packets import Handover, Item, Packet, Signers, news_in
from ipchain.interop.proofs import Collector, Proof, request_for
from ipchain.names import SECOND, Digest, Micros, OfficeId
from ipchain.office.queries import Answer, LinkQuery, ProofQuery, Question
from ipchain.random_streams import RandomStream
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import RelayFault
from ipchain.scenario.sections.network import delays_between
from ipchain.scenario_driver.host import Calendar, Routine
from ipchain.trace import Event, ProofCarried

LOOK_EVERY_US: Final[Micros] = SECOND
TURN_US: Final[Micros] = 3 * SECOND
"""How long each relayer waits for the one before it."""
RETRY_AFTER_US: Final[Micros] = 5 * SECOND
"""A proof that has not arrived by then is handed in at another office. The wait doubles twice."""


@dataclass(slots=True)
class _Waiting:
    """An item that the other ledger has not entered yet."""

    item: Item
    next_try_at: Micros
    tries: int = 0
    turn: int = 0
    withheld: Proof | None = None
    """The true proof that a forger kept back."""


@dataclass(slots=True)
class _Side:
    """What a relayer knows of one ledger. An office may lag, so this only ever moves forward."""

    end: End
    link: Link
    """Its end of the link, with the number of signatures that it asked for last."""
    offices: tuple[OfficeId, ...]
    believed: list[Signers]
    """Whom this ledger has believed, the newest last."""
    is_open: bool = True
    sizes: dict[OfficeId, int] = field(default_factory=dict)
    """How many items of each office's list were read."""
    read: set[Item] = field(default_factory=set)
    waiting: dict[Digest, _Waiting] = field(default_factory=dict)
    latest: dict[int, Digest] = field(default_factory=dict)
    """The digests of the last items that this ledger entered."""
    arrived: list[Proof] = field(default_factory=list)
    """The last proofs that this relayer handed in here."""
    missing: int = 0
    entered: set[int] = field(default_factory=set)
    looks: int = 0
    read_at: Micros = -1
    """When it asked the last question about the list that was answered."""
    handed_in: int = 0

    def has_entered(self, number: int) -> bool:
        """True if this ledger is known to have entered the other's item."""
        return number < self.missing or number in self.entered


class Relayer:
    """The relayer `number`, from 1, of one link. `delays_us` is the one-way delay to each office of both ledgers."""

    def __init__(
        self,
        number: int,
        ends: tuple[End, End],
        delays_us: Mapping[OfficeId, Micros],
        stream: RandomStream,
        legal_date: Calendar,
        record: Callable[[Micros, Event], None],
        liars: FalseSigners,
    ) -> None:
        self.faults: Final[dict[str, RelayFault]] = {}
        """The faults in force, by id."""
        self._number = number
        self._link = ends[0].link.id
        self._at = ends[0].world.at
        self._sides = tuple(
            _Side(end, end.link, tuple(one.code for one in end.world.scenario.offices), [Signers(0, end.link.members)])
            for end in ends
        )
        self._delays_us = delays_us
        self._stream = stream
        self._legal_date = legal_date
        self._record = record
        self._liars = liars
        self._repeats_at: Micros = 0
        self._looks_at: Micros = 0

    def begin(self) -> None:
        """Schedule the first look."""
        self._looks_at = self._stream.below(LOOK_EVERY_US)
        self._at(self._looks_at, Routine(self._look))

    def set_fault(self, name: str, fault: RelayFault | None) -> None:
        """Begin the fault with this id, or end it."""
        if fault is None:
            del self.faults[name]
        else:
            self.faults[name] = fault

    def is_idle(self, since: Micros) -> bool:
        """True if it will only ask and hear nothing new, while both ledgers stay as they have been since then."""
        has_carried_all = all(side.read_at >= since and not side.waiting for side in self._sides)
        return self._is("silent") or (has_carried_all and not self._is("repeating"))

    def _is(self, how: str) -> bool:
        return any(fault.how == how for fault in self.faults.values())

    def _ask(
        self, now: Micros, side: _Side, office: OfficeId, question: Question, answered: Callable[[Micros, Answer], None]
    ) -> None:
        """A question to an office that has stopped meanwhile is lost."""
        world, delay_us = side.end.world, self._delays_us[office]

        def on_answer(then: Micros, answer: Answer | None) -> None:
            if answer is not None:
                side.end.count(then, office, question)
                side.end.count(then, office, answer)
                self._at(then + delay_us, Routine(lambda later: answered(later, answer)))

        def ask(then: Micros) -> None:
            if world.is_free(office):
                world.ask(then, office, question, on_answer)

        self._at(now + delay_us, Routine(ask))

    # ---- reading ---------------------------------------------------------------------------------

    def _look(self, now: Micros) -> None:
        # Skipped looks count, so that it goes on at the times and offices of a run that is played in full.
        looks = 1 + max(0, now - self._looks_at) // LOOK_EVERY_US
        self._looks_at += looks * LOOK_EVERY_US
        self._at(self._looks_at, Routine(self._look))
        if self._is("silent"):
            return
        for side, other in (self._sides, self._sides[::-1]):
            side.looks += looks
            if office := side.end.free_office(side.looks + self._number):
                question = LinkQuery(self._link, side.sizes.get(office, 0))
                self._ask(now, side, office, question, partial(self._read, side, other, office, now))
        if now >= self._repeats_at and self._is("repeating"):
            self._repeats_at = now + RETRY_AFTER_US
            for side in self._sides:
                if side.arrived:
                    self._hand_in(now, side, self._stream.choose(side.arrived), "repeated")

    def _read(self, side: _Side, other: _Side, office: OfficeId, asked_at: Micros, now: Micros, answer: Answer) -> None:
        side.read_at = max(side.read_at, asked_at)
        view: LinkView | None = answer.link
        if view is None:
            return
        side.is_open = view.state == "open"
        if view.believed.epoch > side.believed[-1].epoch:
            side.believed.append(view.believed)
        side.link = side.end.link
        if view.needed != side.link.needed_of(view.believed):
            side.link = side.link.needing(view.needed)
        if view.missing >= side.missing and side.entered.issubset((*view.entered, *range(side.missing, view.missing))):
            side.latest = dict(view.latest)
        side.missing = max(side.missing, view.missing)
        side.entered = {number for number in (*side.entered, *view.entered) if number >= side.missing}
        for item in view.items:
            side.sizes[office] = item.number + 1
            if item not in side.read and not (isinstance(item, Packet) and item.hashlock):
                side.read.add(item)
                side.waiting[digest_of(item)] = _Waiting(item, now + (self._number - 1) * TURN_US)
        for digest, waiting in tuple(side.waiting.items()):
            is_entered = other.has_entered(number := waiting.item.number)
            if is_entered and other.latest.get(number, digest) == digest:
                del side.waiting[digest]
            elif not other.has_entered(_after(waiting.item)):
                continue
            elif now >= waiting.next_try_at and other.is_open and not (is_entered and self._is("lying")):
                self._gather(now, side, other, waiting)

    # ---- carrying --------------------------------------------------------------------------------

    def _gather(self, now: Micros, sender: _Side, receiver: _Side, waiting: _Waiting, turn: int = 0) -> None:
        """Ask every believed member to sign. Where too few do, the next look asks again.

        What must follow the item is gathered next, and handed in at the same office, whose `turn` it was.
        """
        believed = receiver.believed[-1]
        collector = Collector(receiver.link, believed)

        def signed(then: Micros, answer: Answer) -> None:
            if then < waiting.next_try_at or answer.proof is None or answer.proof.item != waiting.item:
                return
            if (proof := collector.add(answer.proof)) is None:
                return
            waiting.next_try_at = then + (RETRY_AFTER_US << min(waiting.tries, 2))
            waiting.tries += 1
            if lie := self._lie(receiver, proof):
                waiting.next_try_at = then + RETRY_AFTER_US
                self._hand_in(then, receiver, *lie)
            elif self._is("forging") and not isinstance(waiting.item, Handover):
                waiting.next_try_at = then + RETRY_AFTER_US
                self._forge(then, sender, receiver, waiting, proof)
            else:
                receiver.arrived[:] = (*receiver.arrived[-15:], proof)
                # A retry goes to the next office: by turns alone it could meet an expelled one every time.
                is_retry = waiting.turn and self._link in receiver.link.neighbours.shares
                own_turn = waiting.turn + 1 if is_retry else turn
                self._hand_in(then, receiver, proof, "true", own_turn)
                waiting.turn = own_turn or receiver.handed_in
                for following in tuple(sender.waiting.values()):
                    if _after(following.item) == waiting.item.number:
                        self._gather(then, sender, receiver, following, waiting.turn)

        question = ProofQuery(self._link, waiting.item.number, believed.epoch)
        for office in believed.offices:
            if office in sender.offices:
                self._ask(now, sender, office, question, signed)

    def _lie(self, receiver: _Side, proof: Proof) -> tuple[Proof, str] | None:
        if not self._is("lying"):
            return None
        dishonest = {office for fault in self.faults.values() for office in fault.signers}
        return self._liars.false_proof(proof, receiver.link, receiver.believed, dishonest, self._stream)

    def _forge(self, now: Micros, sender: _Side, receiver: _Side, waiting: _Waiting, proof: Proof) -> None:
        """A forger carries changes of members truly, so that the proofs it kept back become those of old members."""
        withheld, waiting.withheld = waiting.withheld, proof
        if withheld is not None and withheld.head.epoch < proof.head.epoch:
            self._hand_in(now, receiver, withheld, "old-members")
        elif (how := self._stream.choose((*FORGERIES, "other-link"))) == "other-link":
            self._hand_in(now, sender, proof, how)
        else:
            self._hand_in(now, receiver, FORGERIES[how](proof, self._stream), how)

    def _hand_in(self, now: Micros, side: _Side, proof: Proof, how: str, turn: int = 0) -> None:
        side.handed_in += 1
        office = side.end.free_office((turn or side.handed_in) + self._number)
        if office is None:
            return
        world, reference = side.end.world, f"{self._link}/relayer-{self._number}/{side.handed_in}"

        def arrive(then: Micros) -> None:
            if world.is_up(office) and not self._is("silent"):
                ledger, number = side.end.link.here, proof.item.number
                self._record(then, ProofCarried(self._link, self._number, ledger, office, reference, number, how))
                side.end.count(then, office, proof)
                world.submit(then, office, reference, request_for(proof), self._legal_date, lambda *_: None)

        late_us = sum(fault.delay_us for fault in self.faults.values() if fault.how == "slow")
        self._at(now + self._delays_us[office] + late_us, arrive)


def _after(item: Item) -> int:
    """The number of the item that must be entered before this one; -1 for none."""
    news = news_in(item)
    return -1 if news is None else news.after


def relayer_of(
    scenario: Scenario,
    number: int,
    ends: tuple[End, End],
    legal_date: Calendar,
    record: Callable[[Micros, Event], None],
    liars: FalseSigners,
) -> Relayer:
    """A relayer of the scenario. They stand in the cities of the offices, at the two ledgers in turn."""
    turn, side = divmod(number - 1, 2)
    own = ends[side].world.scenario.offices
    home, network = own[turn % len(own)], scenario.network
    delays_us = {
        office.code: 0 if office.code == home.code else delays_between((home, office), network)[home.code, office.code]
        for end in ends
        for office in end.world.scenario.offices
    }
    stream = RandomStream(scenario.seed, f"relayer:{ends[0].link.id}:{number}")
    return Relayer(number, ends, delays_us, stream, legal_date, record, liars)
