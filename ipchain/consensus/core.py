"""The interface of every consensus protocol.

A core is one office's replica of one protocol. It has no clock, socket, disk or random source. Each call passes the
time, its `CoreContext` provides keys and randomness, and it returns a sequence of effects. A simulated or real host
executes the effects.

The contract between core and host:

1. One input at a time: the host calls no method before it has executed the previous effects.
2. Effects happen in order. Nothing after a `Persist` happens before that record is durable; a crash
   in between loses the rest of the list. Safety depends on this order.
3. A timer that was cancelled or set again never fires for its earlier setting.
4. Bad input from a peer gives an `Observe(Rejected(...))`. An exception is a bug in ipchain.
5. The same seat and the same inputs give the same effects.

Not here: blocks (`ledger`), hosts (`simulation`, `node`), the list of protocols (`catalogue`).
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass
from typing import Final, Protocol, cast, runtime_checkable

from msgspec import Struct

from ipchain.identity.keys import Signer, Verifier
from ipchain.identity.roster import Roster
from ipchain.ledger.block import Batch
from ipchain.names import Height, Micros, OfficeId
from ipchain.random_streams import RandomStream
from ipchain.trace import Event

Message = Struct
"""A message between cores: a frozen struct with an integer tag, shared by all receivers."""

Record = Struct
"""State that must survive a crash: a frozen struct with an integer tag."""

Proof = Struct
"""Verifiable evidence that a decision is final. Protocols that trust their members may have none."""


class Persist(Struct, frozen=True, gc=False):
    """Nothing later in the list may happen before this record is durable."""

    record: Record


class Send(Struct, frozen=True, gc=False):
    """Send to one peer, best effort: the message may be lost, delayed, duplicated or reordered."""

    to: OfficeId
    message: Message


class Broadcast(Struct, frozen=True, gc=False):
    """Send to every peer."""

    message: Message


class SetTimer(Struct, frozen=True, gc=False):
    """Call `timeout` with this name after the delay. Setting a running timer restarts it."""

    timer: str
    after_us: Micros


class CancelTimer(Struct, frozen=True, gc=False):
    """Cancel a timer, if it is running."""

    timer: str


class Commit(Struct, frozen=True, gc=False):
    """The consortium decided: this batch at this height. Heights are 1, 2, 3, ... without gap or repeat."""

    height: Height
    batch: Batch
    proof: Proof | None


class Observe(Struct, frozen=True, gc=False):
    """Record an event in the trace. This must not change behaviour."""

    event: Event


Effect = Persist | Send | Broadcast | SetTimer | CancelTimer | Commit | Observe

SKIPPED: Final = "skipped:"
"""The prefix of a pseudo-timeout's name, followed by the microseconds that a simulation has skipped.

Only heartbeats were due in that time. Only a model with `hears_of_skips` gets it, and it must have no effects.
"""

NOTHING: Final[tuple[Effect, ...]] = ()
"""No effects: the result of most votes, without building a list."""

Receive = Callable[[Micros, OfficeId, Message], Sequence[Effect]]
"""A message handler. Its arguments are the time, the sender and the message."""


class Pending(Protocol):
    """The mempool as a core sees it."""

    def next_batch(self, now: Micros, limit: int) -> Batch | None:
        """Take the oldest entries that are not yet proposed, at most `limit`; None if there are none.

        A batch of large entries has fewer, because it must fit a message.
        """
        ...

    def hand_out(self, batch: Batch) -> None:
        """Mark these entries as proposed, so that `next_batch` skips them."""
        ...

    def take_back(self) -> None:
        """Make all proposed but uncommitted entries available again, for example after a leader change."""
        ...

    def adopt(self, batch: Batch) -> None:
        """At startup, add the entries of a dropped block to the mempool; their offices may have lost them."""
        ...

    def oldest_since(self) -> Micros | None:
        """When the oldest uncommitted entry was admitted; None when nothing waits."""
        ...

    def acceptable(self, batch: Batch, height: Height) -> bool:
        """True when every entry decodes and is signed by its office, with a key that counts at this height.

        A backup votes for nothing else.
        """
        ...


class History(Protocol):
    """The ledger as a core sees it."""

    @property
    def height(self) -> Height:
        """The height of the last committed block; it survives crashes."""
        ...

    def decision(self, height: Height) -> tuple[Batch, Proof | None]:
        """Return the batch and proof at a height; 1 <= height <= self.height."""
        ...


@dataclass(frozen=True, slots=True)
class CoreContext:
    """The environment of a core: everything its office passes to it at a start or restart.

    `roster` gives the members at each height, `pending` is the mempool, `history` the ledger and `dice` the core's
    random stream. `recovered` are the core's durable records in write order; they are released once it has started.
    """

    me: OfficeId
    roster: Roster
    pending: Pending
    history: History
    signer: Signer
    verifier: Verifier
    dice: RandomStream
    recovered: Sequence[Record]


Seat = CoreContext
"""The released name of `CoreContext`."""


class CoreStatus(Struct, frozen=True):
    """What a core is doing, for traces, tests and faults aimed at a role.

    `round` is the protocol's own counter (term, view); `leader` is the leader of that round, if known.
    """

    role: str
    round: int
    leader: OfficeId | None
    committed: Height


@runtime_checkable
class Confirms(Protocol):
    """Optional interface of a core that supports linearizable reads."""

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        """Start a read. `Observe(CopyConfirmed(...))` follows once the ledger has every block that is final now.

        Calls with the same reference are the same read.
        """
        ...


class FastPath(Protocol):
    """Optional interface of a core that receives many votes and only has to count most of them."""

    def fast_path(self, fallback: Receive) -> Receive:
        """Return a handler that counts such votes directly and passes every other message to `fallback`.

        `fallback` leads to `Core.receive`. The fast path saves calls and must not change behaviour.
        """
        ...


def with_fast_path(core: object, fallback: Receive) -> Receive:
    """Put the core's fast path, if it has one, in front of `fallback`."""
    # Up to Python 3.11, `isinstance` with a protocol takes as long as a decision.
    return cast("FastPath", core).fast_path(fallback) if hasattr(core, "fast_path") else fallback


class Core(Protocol):
    """One replica of one consensus protocol."""

    def start(self, now: Micros) -> Sequence[Effect]:
        """Handle a start or restart of the office."""
        ...

    def request(self, now: Micros) -> Sequence[Effect]:
        """Handle new entries in the mempool."""
        ...

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Handle a message. The host has authenticated the sender; the content is untrusted."""
        ...

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """Handle an expired timer."""
        ...

    @property
    def status(self) -> CoreStatus:
        """The current role, round, leader and committed height."""
        ...
