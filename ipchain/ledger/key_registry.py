"""Which key signs for whom, as it follows from the ledger: a replica that every office keeps for itself.

An office begins with one event key. A change of it is an entry; entered in block h, it holds from block h + 1 on, for
all offices alike. What was signed before stays as it is. An entry of a later block under a key that has ended changes
nothing, and its receipt says why; the office signs it again with the key that holds now.

    reason = book.fault(content, height)          # does the key of this entry count in the block at `height`?

Consortium files may have renewed keys too, while the offices stood still (`Renewal`). Each such change is entered here
when its block has passed, unless the ledger had it already, so that a ledger read again gives the same history.

A change of a consensus key is an entry too, and holds from the next epoch on. `seat_keys` says what follows from it.

Not here: what allows a change (`ipchain.identity.key_history`).
"""

from collections.abc import Callable, Mapping, Sequence
from typing import Final

from ipchain.identity.key_changes import RotateKey, SignedChange
from ipchain.identity.key_history import KeyHistory, Renewal, Tenure, changed
from ipchain.identity.keys import Verifier, signed_with
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import KeyedTransaction, Transaction
from ipchain.names import Height, OfficeId

KEY_UNKNOWN: Final = "key-unknown"
KEY_TOO_EARLY: Final = "key-too-early"
KEY_REPLACED: Final = "key-replaced"
KEY_REVOKED: Final = "key-revoked"

KEY_FAULTS: Final = frozenset({KEY_UNKNOWN, KEY_TOO_EARLY, KEY_REPLACED, KEY_REVOKED})
"""Why the key of an entry does not count. The sentences stand with those of the registers (`rights.reasons`)."""

BY_FILE: Final = "key-by-file"
"""Why a change of a consensus key is refused where no epoch begins: it belongs into the consortium file."""

NextEpoch = Callable[[Height], Height]
"""The first block that members may agree on who were decided in the block at this height; always above it."""


class KeyRegistry:
    """One office's replica. `height` is the last block that it knows of; the rest is to read.

    Without `next_epoch` no consensus key can change. Every block and entry reads the public attributes,
    so they are no properties.
    """

    __slots__ = (
        "_next_epoch",
        "_reading_key_changed",
        "_renewals",
        "_since",
        "consensus_key_changed_at",
        "event_keys_unchanged",
        "height",
        "history",
    )

    def __init__(
        self, first: KeyHistory, renewals: Sequence[Renewal] = (), next_epoch: NextEpoch | None = None
    ) -> None:
        self.history = first
        """All keys, with their times."""
        self._renewals = list(renewals)
        self._next_epoch = next_epoch
        self._since: dict[OfficeId, Height] = {}
        """From which block on entries of these offices name their key."""
        self.height: Height = 0
        self.event_keys_unchanged = True
        """True while no entry has changed an event key: every entry is signed with the first one."""
        self.consensus_key_changed_at: dict[OfficeId, Height] = {}
        """From which block on these offices have another consensus key than at first, or none."""
        self._reading_key_changed: set[OfficeId] = set()
        """Whose reading key has changed here."""

    def fault(self, content: Transaction, height: Height) -> str:
        """Why the key that signed this entry does not count in the block at this height; empty when it does.

        Whether it signed is another question, which the entry answers itself.
        """
        named = isinstance(content, KeyedTransaction)
        since = self._since.get(content.office)
        if since is None:
            return KEY_UNKNOWN if named else ""
        self._enter_renewals(height)
        if not named and height < since:
            return ""
        tenure = self._named_by(content, since)
        if tenure is None:
            return KEY_UNKNOWN
        if height < tenure.from_height:
            return KEY_TOO_EARLY
        if tenure.holds_at(height):
            return ""
        return KEY_REVOKED if tenure.revoked else KEY_REPLACED

    def fault_now(self, content: Transaction) -> str:
        """`fault` for the next block."""
        return self.fault(content, self.height + 1)

    def named_key(self, office: OfficeId) -> bytes | None:
        """The key that the office's next entry has to name: None for its first one, nothing when it has none."""
        if office not in self._since:
            return None
        self._enter_renewals(self.height + 1)
        return self.history.key_at(office, KeyRole.EVENT, self.height + 1) or b""

    def judge(self, signed: SignedChange, height: Height) -> tuple[KeyHistory, str]:
        """The history after this change in the block at `height`, or why it is not taken."""
        self._enter_renewals(height)
        begins = self.begins(signed.change.role, height)
        return (self.history, BY_FILE) if begins is None else changed(self.history, signed, height, begins)

    def begins(self, role: KeyRole, height: Height) -> Height | None:
        """The first block for which a change counts that is entered at `height`; None where none can be entered."""
        if role is KeyRole.CONSENSUS:
            return None if self._next_epoch is None else self._next_epoch(height)
        return height + 1

    def take(self, history: KeyHistory, signed: SignedChange, height: Height) -> Height:
        """`judge` found that this is the history from now on. Returns the first block for which the change counts."""
        self.history = history
        office, role = signed.change.office, signed.change.role
        begins = self.begins(role, height)
        assert begins is not None, signed
        if role is KeyRole.EVENT:
            self._since.setdefault(office, begins)
            self.event_keys_unchanged = False
        elif role is KeyRole.CONSENSUS:
            self.consensus_key_changed_at.setdefault(office, begins)
        elif role is KeyRole.READING:
            self._reading_key_changed.add(office)
        return begins

    def vouches(self, verifier: Verifier, office: OfficeId, purpose: str, statement: bytes, signature: bytes) -> bool:
        """True when the office signed this with the event key that it has now."""
        key = self.named_key(office)
        if key is None:
            return verifier.verify(office, purpose, statement, signature)
        return signed_with(key, self.history.network, office, purpose, statement, signature)

    def is_signed_with(self, key: bytes, content: Transaction) -> bool:
        """True for an entry under this event key of its office; asked of offices whose key has changed."""
        since = self._since.get(content.office)
        tenure = None if since is None else self._named_by(content, since)
        return tenure is not None and tenure.key == key

    def readers(self, first: Mapping[OfficeId, bytes]) -> Mapping[OfficeId, bytes]:
        """For which keys a text is sealed from now on; `first` are those of offices whose key has not changed here."""
        if not self._reading_key_changed:
            return first
        self._enter_renewals(self.height + 1)
        now = {
            office: self.history.key_at(office, KeyRole.READING, self.height + 1)
            for office in self._reading_key_changed
        }
        kept = {office: key for office, key in first.items() if office not in now}
        return kept | {office: key for office, key in now.items() if key is not None}

    # ---- consensus keys --------------------------------------------------------------------------

    def consensus_key(self, office: OfficeId, height: Height) -> bytes | None:
        """The consensus key that counts for the block at this height: None for the first one, nothing for none."""
        since = self.consensus_key_changed_at.get(office)
        if since is None or height < since:
            return None
        return self.history.key_at(office, KeyRole.CONSENSUS, height) or b""

    def all_consensus_keys(self, office: OfficeId) -> tuple[bytes, ...]:
        """All that this office was known to have."""
        return tuple(one.key for one in self.history.tenures.get((office, KeyRole.CONSENSUS), ()))

    def _named_by(self, content: Transaction, since: Height) -> Tenure | None:
        """The time of the key that signed; without a name, that of the last one before keys were named."""
        tenures = self.history.tenures[content.office, KeyRole.EVENT]
        if isinstance(content, KeyedTransaction):
            if content.network != self.history.network:
                return None
            return next((one for one in tenures if one.key == content.key), None)
        return next((one for one in tenures if one.holds_at(since - 1)), None)

    def _enter_renewals(self, height: Height) -> None:
        while self._renewals and self._renewals[0].after < height:
            after, signed = self._renewals[0].after, self._renewals.pop(0).signed
            # Refused where the ledger has had it: a file may say again what offices entered themselves.
            self.history, _ = changed(self.history, signed, after, after + 1)


def brings_its_key(content: Transaction, signed: SignedChange) -> bool:
    """True when a rotation is handed in under the very key that it brings, for the office may have no other."""
    change = signed.change
    return (
        isinstance(content, KeyedTransaction)
        and isinstance(change, RotateKey)
        and (change.office, change.role, change.new) == (content.office, KeyRole.EVENT, content.key)
    )
