"""The questions of `recovery.restart` in virtual time, and what each office last heard from each peer.

Questions and answers use the scenario's links and are lost with them. An office that is down or paused does not answer.
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final, TypeVar

from msgspec import Struct

from ipchain.names import Micros, OfficeId
from ipchain.scenario_driver.network import Network
from ipchain.simulation.office_host import OfficeHost
from ipchain.simulation.scheduler import Scheduler
from ipchain.trace import NEVER

_TIDY_AT = 64


class HeardMessage(Struct, frozen=True, gc=False):
    """A message's arrival time, and its sender's record count and start number."""

    arrival: Micros
    records: int
    start_number: int


class LastHeard:
    """The record counts of the messages between all offices.

    A real frame carries this count. Here it is noted when a message leaves, and counts once the message has arrived.
    """

    __slots__ = ("_messages",)

    def __init__(self) -> None:
        self._messages: dict[tuple[OfficeId, OfficeId], list[HeardMessage]] = {}

    def sent(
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
                messages = self._messages.setdefault((sender, receiver), [])
                messages.append(HeardMessage(arrival, records, start_number))
                if len(messages) >= _TIDY_AT:
                    # Only the highest count that has arrived from each start matters.
                    best = {
                        message.start_number: message
                        for message in sorted(messages, key=_records)
                        if message.arrival <= now
                    }
                    messages[:] = [*best.values(), *(message for message in messages if message.arrival > now)]

    def longest(self, now: Micros, sender: OfficeId, receiver: OfficeId, before_start: int) -> int:
        """The highest record count that the receiver has from an earlier start of the sender; 0 for none."""
        messages = self._messages.get((sender, receiver), ())
        return max(
            (message.records for message in messages if message.arrival <= now and message.start_number < before_start),
            default=0,
        )

    def forget(self, now: Micros, receiver: OfficeId) -> None:
        """An office starts: it remembers nothing that it heard before."""
        for (_, listener), messages in self._messages.items():
            if listener == receiver:
                messages[:] = [message for message in messages if message.arrival > now]

    def forget_sender(self, sender: OfficeId) -> None:
        """The sender has a new key and store, so its earlier messages prove nothing."""
        self._messages = {link: messages for link, messages in self._messages.items() if link[0] != sender}

    def lose(self, now: Micros, is_open: Callable[[OfficeId, OfficeId], bool]) -> None:
        """Drop the messages in flight on closed links."""
        for (sender, receiver), messages in self._messages.items():
            if not is_open(sender, receiver):
                messages[:] = [message for message in messages if message.arrival <= now]


def _records(message: HeardMessage) -> int:
    return message.records


QUERY_BYTES: Final = 200
"""About as long as a question or its answer, with its signature."""

Reply = TypeVar("Reply")


class PeerQueries:
    """Carries questions and answers between offices."""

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
        """Run `look` at the peer. `answered` gets the reply, unless it is lost or the asking office restarts."""
        start_number, me = host.start_number, host.office_id
        other = self._hosts[peer]

        def asked(then: Micros) -> None:
            if other.office is not None and not other.is_paused and self._network.link(me, peer).is_open:
                reply = look(then, other)
                self._travel(then, peer, me, lambda later: reported(later, reply))

        def reported(then: Micros, reply: Reply) -> None:
            if host.start_number == start_number and host.office is not None and self._network.link(peer, me).is_open:
                answered(then, reply)

        self._travel(now, me, peer, asked)

    def _travel(self, now: Micros, sender: OfficeId, receiver: OfficeId, arrive: Callable[[Micros], None]) -> None:
        network = self._network
        arrival = network.arrivals(now, network.link(sender, receiver), QUERY_BYTES)[0]
        if arrival != NEVER:
            self._scheduler.at(arrival, arrive)
