"""What offices ask one another beside consensus when a disk may be ill, in virtual time.

Questions and answers travel on the same lines as everything else, and are lost with them; an office that is down or
frozen does not answer.

Not here: what is asked, and what follows (`reopening`).
"""

from collections.abc import Callable, Mapping, Sequence
from functools import partial
from typing import Final, TypeVar

from msgspec import Struct

from ipchain.names import SECOND, Micros, OfficeId
from ipchain.scenario_driver.network import Network
from ipchain.simulation.office_host import OfficeHost
from ipchain.simulation.scheduler import Scheduler
from ipchain.trace import NEVER

# On how many records the latest word rested that each office heard from each colleague.
#
# Between real processes every frame says that number, and its signature proves it (`runtime.wire.recall`). Here the
# number is noted when a message leaves, and counts from the moment the message arrives. What an office has heard is in
# its memory: a start forgets it.
#
# Not here: who is asked, and what follows (`colleagues`).


_TIDY_AT = 64


class HeardMessage(Struct, frozen=True, gc=False):
    """When it arrives, how many records it rests on, and in which life of its office it was said."""

    arrival: Micros
    records: int
    start_number: int


class LastHeard:
    """The words between every two offices that may still tell something."""

    __slots__ = ("_words",)

    def __init__(self) -> None:
        self._words: dict[tuple[OfficeId, OfficeId], list[HeardMessage]] = {}

    def said(
        self,
        now: Micros,
        sender: OfficeId,
        receivers: Sequence[OfficeId],
        arrivals: Sequence[Micros],
        records: int,
        start_number: int,
    ) -> None:
        """A message left. NEVER: it will not arrive."""
        for receiver, arrival in zip(receivers, arrivals, strict=True):
            if arrival != NEVER:
                words = self._words.setdefault((sender, receiver), [])
                words.append(HeardMessage(arrival, records, start_number))
                if len(words) >= _TIDY_AT:
                    # Of every life only the greatest number that has arrived can matter.
                    best = {word.start_number: word for word in sorted(words, key=_records) if word.arrival <= now}
                    words[:] = [*best.values(), *(word for word in words if word.arrival > now)]

    def most(self, now: Micros, sender: OfficeId, receiver: OfficeId, before_start: int) -> int:
        """The most records that a word of an earlier life rested on which the receiver remembers; 0: none."""
        words = self._words.get((sender, receiver), ())
        return max(
            (word.records for word in words if word.arrival <= now and word.start_number < before_start), default=0
        )

    def forget(self, now: Micros, receiver: OfficeId) -> None:
        """An office starts: it remembers nothing that it heard before."""
        for (_, listener), words in self._words.items():
            if listener == receiver:
                words[:] = [word for word in words if word.arrival > now]

    def lose(self, now: Micros, is_open: Callable[[OfficeId, OfficeId], bool]) -> None:
        """What is under way on a closed line never arrives."""
        for (sender, receiver), words in self._words.items():
            if not is_open(sender, receiver):
                words[:] = [word for word in words if word.arrival <= now]


def _records(word: HeardMessage) -> int:
    return word.records


PATIENCE_US: Final[Micros] = SECOND
"""For an answer; then it is asked again, of somebody else where that helps."""

ASKS_AGAIN_AFTER_US: Final[Micros] = 10 * SECOND
"""Those who never answered, once enough others have."""

WORD_BYTES: Final = 200
"""About as long as a question or its answer, with its signature."""

Reply = TypeVar("Reply")


class PeerQueries:
    """Carries questions, and knows who has heard what."""

    def __init__(self, hosts: Mapping[OfficeId, OfficeHost], scheduler: Scheduler, network: Network) -> None:
        self._hosts = hosts
        self._scheduler = scheduler
        self._network = network
        self.heard: Final = LastHeard()

    def ask(
        self,
        now: Micros,
        host: OfficeHost,
        peer: OfficeId,
        look: Callable[[Micros, OfficeHost], Reply],
        answered: Callable[[Micros, Reply], None],
    ) -> None:
        """Let a colleague look something up. `answered` is told in the same life of the office that asks, or never."""
        start_number, me = host.start_number, host.office_id
        other = self._hosts[peer]

        def asked(then: Micros) -> None:
            if other.office is not None and not other.is_paused and self._network.link(me, peer).is_open:
                reply = look(then, other)
                self._travel(then, peer, me, lambda later: told(later, reply))

        def told(then: Micros, reply: Reply) -> None:
            if host.start_number == start_number and host.office is not None and self._network.link(peer, me).is_open:
                answered(then, reply)

        self._travel(now, me, peer, asked)

    def _travel(self, now: Micros, sender: OfficeId, receiver: OfficeId, arrive: Callable[[Micros], None]) -> None:
        network = self._network
        arrival = network.arrivals(now, network.link(sender, receiver), WORD_BYTES)[0]
        if arrival != NEVER:
            self._scheduler.at(arrival, arrive)


class Restart:
    """One office, at one start, asks whether others have heard more from it than it remembers.

    It may speak when all have answered, or when `enough` have and the others were given a while. Later answers count
    as much. `set_back` is called when one remembers more than the `held` records.
    """

    def __init__(
        self,
        colleagues: PeerQueries,
        host: OfficeHost,
        *,
        held: int,
        enough: int,
        sure: Callable[[Micros], None],
        set_back: Callable[[Micros], None],
    ) -> None:
        self._colleagues = colleagues
        self._host = host
        self._start_number = host.start_number
        self._held = held
        self._silence_allowed = len(host.peer_ids) - enough
        self._silent = set(host.peer_ids)
        self._sure = sure
        self._set_back = set_back
        self._is_sure = False

    def ask(self, now: Micros, at: Callable[[Micros, Callable[[Micros], None]], None]) -> None:
        """Ask all who have not answered, and again after a while; `at` is the clock."""
        host = self._host
        if host.start_number != self._start_number or host.office is None or not self._silent:
            return
        for peer in sorted(self._silent):
            self._colleagues.ask(now, host, peer, self._remembered, partial(self._take, peer=peer))
        after = ASKS_AGAIN_AFTER_US if self._is_sure else PATIENCE_US

        def again(then: Micros) -> None:
            if (
                host.start_number == self._start_number
                and host.office is not None
                and len(self._silent) <= self._silence_allowed
            ):
                self._be_sure(then)
            self.ask(then, at)

        at(now + after, again)

    def _remembered(self, now: Micros, peer: OfficeHost) -> int:
        return self._colleagues.heard.most(now, self._host.office_id, peer.office_id, self._start_number)

    def _take(self, now: Micros, heard: int, peer: OfficeId) -> None:
        if heard > self._held:
            self._set_back(now)
            return
        self._silent.discard(peer)
        if not self._silent:
            self._be_sure(now)

    def _be_sure(self, now: Micros) -> None:
        if not self._is_sure:
            self._is_sure = True
            self._sure(now)
