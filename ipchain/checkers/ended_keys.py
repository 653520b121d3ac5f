"""No entry takes effect under a key that has ended, and none is turned away while its key counts (K-09, K-10).

Each office is followed by itself: what it took in as changes of keys says which key signs from which block on, and
every later entry names its key. The block with the change is the last one of the old key.

The votes for a block are held against the consensus keys of that block in the same way: one key of each office counts
for it, and neither an ended one nor one that is yet to come.

Not here: whether the signature is right (`signatures`), and who may change a key (`ipchain.identity.key_history`).
"""

from dataclasses import dataclass, field
from typing import Final

from ipchain.checkers.verdict import CheckCount, say
from ipchain.errors import EncodingError
from ipchain.identity.key_changes import VERBS, KeyRotation, decode_key_act
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import KeyedTransaction, Transaction, transaction_of
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import EntryExecuted, Event, KeyChanged, VotesCounted

_TOOK_EFFECT: Final = frozenset({"final", "pending"})


@dataclass(slots=True)
class _Copy:
    """By one office's ledger: for each office, from which height on which key signs; None: the first one."""

    keys: dict[OfficeId, list[tuple[Height, bytes | None]]] = field(default_factory=dict)
    seats: dict[OfficeId, list[tuple[Height, str]]] = field(default_factory=dict)
    """The same for votes, in hexadecimal; empty where none counts."""

    def key_at(self, signer: OfficeId, height: Height) -> bytes | None:
        """The key that signs for this office in this block; nothing where it was revoked."""
        return next((key for since, key in reversed(self.keys.get(signer, [])) if since <= height), None)

    def turn(self, event: KeyChanged) -> None:
        """An office votes with another key after this height, or with none."""
        history = self.seats.setdefault(event.owner, [(0, event.old)])
        if event.new or history[-1][1] == event.old:
            history.append((event.height + 1, event.new))

    def seat_key_at(self, voter: OfficeId, height: Height) -> str:
        """The key that votes for this office on this block."""
        return next(key for since, key in reversed(self.seats[voter]) if since <= height)


class KeysEndInTime:
    """Watches entries and votes of offices whose key has changed."""

    __slots__ = ("_copies", "tally")
    name: Final = "keys-end-in-time"
    watches: Final[tuple[type[Event], ...]] = (EntryExecuted, KeyChanged, VotesCounted)

    def __init__(self) -> None:
        self.tally = CheckCount()
        self.tally.untested = say("keys.none-ended")
        self._copies: dict[OfficeId, _Copy] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """One entry executed at one office, or one decision with its votes."""
        if isinstance(event, KeyChanged):
            if event.role == KeyRole.CONSENSUS.value:
                self._copies.setdefault(event.office, _Copy()).turn(event)
            return
        if isinstance(event, VotesCounted):
            self._count(now, event)
            return
        assert isinstance(event, EntryExecuted)
        copy = self._copies.setdefault(event.office, _Copy())
        try:
            content = transaction_of(event.body)
        except EncodingError:
            return
        if event.verb in VERBS:
            if event.outcome == "final":
                _enter(copy, content, event.height)
            return
        if event.signer not in copy.keys:
            return
        self.tally.checks += 1
        named = content.key if isinstance(content, KeyedTransaction) else None
        counts = named == copy.key_at(event.signer, event.height)
        takes_effect = event.outcome in _TOOK_EFFECT
        if counts if event.reason in KEY_FAULTS else not counts and takes_effect:
            self.tally.break_(
                now,
                "keys.took-effect" if takes_effect else "keys.turned-away",
                (event.office,),
                ((now, event),),
                office=event.office,
                signer=event.signer,
                reference=event.reference,
                height=event.height,
                at=now,
            )

    def _count(self, now: Micros, event: VotesCounted) -> None:
        copy = self._copies.setdefault(event.office, _Copy())
        for voter, key in event.keys:
            if voter not in copy.seats:
                continue
            self.tally.checks += 1
            if key != copy.seat_key_at(voter, event.height):
                self.tally.break_(
                    now,
                    "keys.vote-counted",
                    (event.office,),
                    ((now, event),),
                    office=event.office,
                    voter=voter,
                    height=event.height,
                    at=now,
                )

    def close(self, end: Micros) -> None:
        """Nothing is left to the end."""


def _enter(copy: _Copy, content: Transaction, height: Height) -> None:
    """A change was taken in: the next block is the first one that it governs."""
    act = decode_key_act(content.kind, content.payload)
    if act.role == KeyRole.EVENT.value:
        history = copy.keys.setdefault(act.office, [(0, None)])
        if isinstance(act, KeyRotation):
            history.append((height + 1, act.new))
        elif history[-1][1] in {None, act.old}:
            history.append((height + 1, b""))
