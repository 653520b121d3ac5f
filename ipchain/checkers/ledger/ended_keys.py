"""Checks that no entry takes effect under an ended key, and that none is refused for a valid key (K-09, K-10).

The checker follows each office's ledger separately. Its key changes determine which key signs from which block. The
block that contains a change is the last one for the old key.

Votes are checked against consensus keys in the same way: each office has one valid key per block.

Not here: signature checks (`signatures`), and who may change a key (`ipchain.identity.key_history`).
"""

from collections import defaultdict
from typing import Final

from msgspec import Struct

from ipchain.checkers.verdict import CheckCount, observation_sentence
from ipchain.errors import EncodingError
from ipchain.identity.key_changes import VERBS, KeyRotation, decode_key_act
from ipchain.identity.purposes import KeyRole
from ipchain.interop.packets import KeyNotice
from ipchain.interop.proofs import notice_in
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import KeyedTransaction, Transaction, transaction_of
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import EntryExecuted, Event, KeyChanged, VotesCounted

_TOOK_EFFECT: Final = frozenset({"final", "pending"})


class _Copy(Struct):
    """The signing keys of all offices by height, according to one ledger. None is the initial key."""

    keys: dict[OfficeId, list[tuple[Height, bytes | None]]] = {}
    seats: dict[OfficeId, list[tuple[Height, str]]] = {}
    """The same for votes, in hexadecimal; empty where none counts."""
    versions: dict[OfficeId, int] = {}
    """The newest word of the registry on each office's key."""

    def key_at(self, signer: OfficeId, height: Height) -> bytes | None:
        """The key that signs for this office in this block; nothing where it was revoked."""
        return next((key for since, key in reversed(self.keys.get(signer, [])) if since <= height), None)

    def turn(self, event: KeyChanged) -> None:
        """Change or revoke an office's consensus key after this height."""
        history = self.seats.setdefault(event.owner, [(0, event.old)])
        if (event.height + 1, event.new) in history:
            return  # an office that lost blocks executes them again
        if event.new or history[-1][1] == event.old:
            history.append((event.height + 1, event.new))

    def voting_key_at(self, voter: OfficeId, height: Height) -> str:
        """The key that votes for this office on this block."""
        return next(key for since, key in reversed(self.seats[voter]) if since <= height)


class KeysEndInTime:
    """Watches entries and votes of offices whose key has changed."""

    __slots__ = ("_copies", "tally")
    name: Final = "keys-end-in-time"
    watches: Final[tuple[type[Event], ...]] = (EntryExecuted, KeyChanged, VotesCounted)

    def __init__(self) -> None:
        self.tally = CheckCount()
        self.tally.untested = observation_sentence("keys.none-ended")
        self._copies: defaultdict[OfficeId, _Copy] = defaultdict(_Copy)

    def observe(self, now: Micros, event: Event) -> None:
        """One entry executed at one office, or one decision with its votes."""
        if isinstance(event, KeyChanged):
            if event.role == KeyRole.CONSENSUS.value:
                self._copies[event.office].turn(event)
            return
        if isinstance(event, VotesCounted):
            self._count(now, event)
            return
        assert isinstance(event, EntryExecuted)
        copy = self._copies[event.office]
        try:
            content = transaction_of(event.body)
        except EncodingError:
            return
        if event.verb in VERBS:
            if event.outcome == "final":
                _enter(copy, content, event.height)
            return
        if event.verb == "take" and event.outcome == "final" and not event.right:
            _follow(copy, content, event.height)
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
        copy = self._copies[event.office]
        for voter, key in event.keys:
            if voter not in copy.seats:
                continue
            self.tally.checks += 1
            if key != copy.voting_key_at(voter, event.height):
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
        """No final check is needed."""


def _follow(copy: _Copy, content: Transaction, height: Height) -> None:
    """Record the key that a registry names, unless a newer word came first."""
    notice = notice_in(content.payload)
    if isinstance(notice, KeyNotice) and notice.version > copy.versions.get(notice.office, 0):
        copy.versions[notice.office] = notice.version
        copy.keys.setdefault(notice.office, [(0, None)]).append((height + 1, notice.valid))


def _enter(copy: _Copy, content: Transaction, height: Height) -> None:
    """Record a key change, which applies from the next block."""
    act = decode_key_act(content.kind, content.payload)
    if act.role == KeyRole.EVENT.value:
        history = copy.keys.setdefault(act.office, [(0, None)])
        if isinstance(act, KeyRotation):
            history.append((height + 1, act.new))
        elif history[-1][1] in {None, act.old}:
            history.append((height + 1, b""))
