"""Equivocation across a link: proofs of a false outbox, signed with the keys of Byzantine offices and stolen keys.

The offices still answer queries truthfully, so two signed versions of the outbox exist: the false one is the "second
story". With fewer valid keys than the link requires, the receiving ledger refuses it. With enough, the receiver enters
it, and stops the link when it is shown the genuine one.
"""

from collections.abc import Callable, Collection, Sequence
from functools import partial
from operator import itemgetter
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.encoding import encode
from ipchain.foundation.names import Micros, OfficeId, PartyId
from ipchain.foundation.random_streams import RandomStream
from ipchain.foundation.trace import Event, FaultBegan, KeyChanged, Listeners
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Signer
from ipchain.identity.purposes import KeyRole
from ipchain.interop.exchange import CARGO_BY_PACKET_KIND
from ipchain.interop.link import Link
from ipchain.interop.packets import Item, Packet, Reply, SharingPacket, Signers
from ipchain.interop.proofs import PURPOSE, Proof
from ipchain.ledger.merkle import MerkleLog
from ipchain.rights.linked_ledgers.record_items import TITLE, decode_items, encode_items
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import KeyFault

THIEF: Final = PartyId("thief")
_THIEF_TOKENS: Final = ((1, 1, THIEF, 1, 1),)
"""A title that belongs entirely to the thief."""

_SigningKeys = list[tuple[OfficeId, Signer]]


class AdversaryKeys:
    """The keys that the adversary holds in one run. `get_key_ring` returns an office's event keys on a ledger."""

    def __init__(self, scenario: Scenario, get_key_ring: Callable[[str, OfficeId], KeyRing]) -> None:
        self._get_key_ring = get_key_ring
        self._offices_by_ledger = {ledger.name: ledger.offices for ledger in scenario.ledgers}
        """The keys of these offices can pad a proof to the required number of signatures."""
        self._latest_keys: dict[tuple[str, OfficeId], KeyChanged] = {}
        self._stolen_keys: dict[tuple[str, OfficeId, bytes | None], Signer | None] = {}
        """By ledger, office and public key. None stands for the office's first key."""

        self._thefts: dict[str, list[tuple[str, OfficeId]]] = {}
        """The ledgers and the office whose event key a fault steals, by fault id."""
        for fault in scenario.faults:
            theft = fault.what
            if isinstance(theft, KeyFault) and theft.event == "stolen" and theft.role is KeyRole.EVENT:
                self._thefts[fault.id] = [
                    (ledger.name, theft.office)
                    for ledger in scenario.ledgers
                    if theft.office in ledger.offices and fault.ledger in {ledger.name, scenario.registry}
                ]

    def build_listeners(self, ledger: str) -> Listeners:
        """Return the listeners for the events of this ledger; none if the scenario steals no event key."""
        if not self._thefts:
            return {}
        return dict.fromkeys((FaultBegan, KeyChanged), (partial(self._observe, ledger),))

    def _observe(self, ledger: str, _now: Micros, event: Event) -> None:
        if type(event) is FaultBegan:
            for victim in self._thefts.get(event.fault, ()):
                key = bytes.fromhex(self._latest_keys[victim].new) if victim in self._latest_keys else None
                self._stolen_keys[*victim, key] = self._get_key_ring(*victim).get_signer(key)
        elif type(event) is KeyChanged and event.role == KeyRole.EVENT.value:
            # A lagging office reports old changes late.
            previous = self._latest_keys.get((ledger, event.owner), event)
            self._latest_keys[ledger, event.owner] = max(event, previous, key=lambda change: change.height)

    def build_false_proof(
        self,
        genuine: Proof,
        link: Link,
        trusted_signers: Sequence[Signers],
        byzantine_offices: Collection[OfficeId],
        stream: RandomStream,
    ) -> tuple[Proof, str] | None:
        """Build the strongest false proof that the adversary's keys allow, with its label for `ProofCarried`.

        `link` is the receiver's end, and `trusted_signers` are the signers that it has trusted, the newest last.
        Return None if the adversary holds no key of the sending ledger, or the item is not worth falsifying.
        """
        false_item = _falsify_item(genuine.item)
        current_signers = trusted_signers[-1]
        keys_by_epoch = [
            (signers, self._list_compromised_keys(link.peer_ledger, signers, byzantine_offices))
            for signers in reversed(trusted_signers)
        ]

        def rank(epoch_keys: tuple[Signers, _SigningKeys]) -> tuple[bool, bool]:
            """Prefer an epoch with enough compromised keys, then an epoch with any."""
            epoch_signers, compromised_keys = epoch_keys
            return len(compromised_keys) >= link.count_required_signatures(epoch_signers), bool(compromised_keys)

        signers, keys = max(keys_by_epoch, key=rank)
        peer_offices = self._offices_by_ledger.get(link.peer_ledger, ())
        non_members = tuple(office for office in peer_offices if office not in current_signers.offices)
        non_member_keys = self._list_compromised_keys(link.peer_ledger, Signers(0, non_members), byzantine_offices)
        if false_item is None or not (keys or non_member_keys):
            return None

        if signers is current_signers and len(keys) >= link.count_required_signatures(signers):
            label = "second-story"
        elif non_member_keys and (not keys or stream.happens(1, 2)):
            signers = current_signers
            _, current_keys = keys_by_epoch[0]
            keys = sorted((*current_keys, *non_member_keys), key=itemgetter(0))
            label = "non-members"
        else:
            usable_epochs = [(epoch_signers, epoch_keys) for epoch_signers, epoch_keys in keys_by_epoch if epoch_keys]
            signers, keys = stream.choose(usable_epochs)
            label = "too-few-keys" if signers is current_signers else "former-keys"

        epoch = stream.choose((signers.epoch, current_signers.epoch))
        return _sign_false_outbox(genuine, false_item, epoch, keys), label

    def _list_compromised_keys(
        self, ledger: str, signers: Signers, byzantine_offices: Collection[OfficeId]
    ) -> _SigningKeys:
        """List the signers that are Byzantine or whose key was stolen, each with its signing key."""
        public_keys = dict(signers.keys)
        compromised_keys = []
        for office in signers.offices:
            public_key = public_keys.get(office)
            if office in byzantine_offices:
                signing_key = self._get_key_ring(ledger, office).get_signer(public_key)
            else:
                signing_key = self._stolen_keys.get((ledger, office, public_key))
            if signing_key is not None:
                compromised_keys.append((office, signing_key))
        return compromised_keys


def _sign_false_outbox(genuine: Proof, false_item: Item, epoch: int, keys: _SigningKeys) -> Proof:
    """Build a signed proof of an outbox that has the genuine size, but contains only the false item."""
    log = MerkleLog()
    for number in range(genuine.head.size):
        log.append(encode(false_item) if number == false_item.number else b"")

    head = replace(genuine.head, epoch=epoch, root=log.compute_root(genuine.head.size))
    signatures = tuple((office, key.sign(PURPOSE, encode(head))) for office, key in keys)
    return Proof(head, false_item, log.compute_audit_path(false_item.number, head.size), signatures)


def _falsify_item(item: Item) -> Item | None:
    """Invert a reply, or make the thief the owner of a packet's right. Return None for any other item."""
    if isinstance(item, Reply):
        return replace(item, reason="" if item.reason else "too-late")
    if not isinstance(item, Packet) or item.kind not in CARGO_BY_PACKET_KIND:
        return None

    if isinstance(item, SharingPacket) and item.news.pieces == 1:
        record_items = []
        for record_item in decode_items(item.news.items):
            if record_item.key == TITLE:
                false_title = replace(record_item.content, tokens=_THIEF_TOKENS)
                record_items.append(replace(record_item, value=encode(false_title)))
            else:
                record_items.append(record_item)
        item = replace(item, news=replace(item.news, items=encode_items(record_items)))
    return replace(item, dossier=item.dossier and replace(item.dossier, tokens=_THIEF_TOKENS))
