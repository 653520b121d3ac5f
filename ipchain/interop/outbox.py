"""The Merkle log of everything that a ledger has sent over one link, and a member's signed proofs from it.

An item is proved under the shortest prefix of the log that contains it and that the requested epoch may sign. So all
members sign the same head, however far their own ledgers have grown. The signers of an epoch are responsible from
the handover that names them to the one that replaces them.
"""

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Digest, Height, Micros, OfficeId
from ipchain.identity.key_ring import KeyRing
from ipchain.interop.link import Link
from ipchain.interop.packets import Handover, Item, Signers
from ipchain.interop.proofs import PURPOSE, Head, Proof
from ipchain.ledger.merkle import MerkleLog


class Outbox:
    """One office's replica of the sending side of a link. `items` is read-only."""

    __slots__ = ("_appended_at", "_epochs", "_link", "_log", "items", "notaries")

    def __init__(self, link: Link, initial_signers: Signers) -> None:
        self._link = link
        self.items: list[Item] = []
        self.notaries = link.notaries
        """The notaries that the link or the latest motion named, including any that were expelled since."""
        self._appended_at: list[tuple[Height, Micros]] = []
        self._log = MerkleLog()
        self._epochs: list[tuple[int, Signers]] = [(0, initial_signers)]
        """For each epoch: the size of the log when it began, and its signers."""

    @property
    def signers(self) -> Signers:
        """The signers of the current epoch."""
        return self._epochs[-1][1]

    def append(self, item: Item, height: Height, at: Micros) -> Digest:
        """Append the next item, and return the new Merkle root."""
        assert item.number == len(self.items), item
        self.items.append(item)
        self._appended_at.append((height, at))
        self._log.append(encode(item))
        if isinstance(item, Handover):
            self._epochs.append((len(self.items), item.signers))
        return self._log.compute_root(len(self.items))

    def prove(self, number: int, epoch: int, office: OfficeId, ring: KeyRing) -> Proof | str:
        """Return the proof of an item with only this office's signature, or the reason why the office gives none."""
        if not (0 <= number < len(self.items) and 0 <= epoch < len(self._epochs)):
            return "not-listed"
        if epoch + 1 < len(self._epochs) and number >= self._epochs[epoch + 1][0]:
            return "other-epoch"
        size_at_epoch_start, signers = self._epochs[epoch]
        if office not in signers.offices:
            return "not-a-signer"
        signer = ring.get_signer(dict(signers.keys).get(office))
        if signer is None:
            return "no-key"

        link = self._link
        size = max(number + 1, size_at_epoch_start)
        height, ledger_time = self._appended_at[size - 1]
        head = Head(
            link.id, link.local_ledger, link.peer_ledger, epoch, size, self._log.compute_root(size), height, ledger_time
        )
        signature = signer.sign(PURPOSE, encode(head))
        return Proof(head, self.items[number], self._log.compute_audit_path(number, size), ((office, signature),))
