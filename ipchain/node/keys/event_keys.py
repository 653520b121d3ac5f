"""An office's keys that can change on the ledger: their files and key rings.

    secret = create_event_key(folder, "pacific", office, passphrase)       # durable before it is announced
    keys = event_keys(folder, consortium, office, signer, passphrase)   # at every start

The ledger alone decides which key signs, so a crash at any moment loses nothing. A replaced key may be deleted.

An office that was down while the recovery key replaced its consensus key must send messages before it can read that
change. The command that enters the change therefore leaves a marker beside the new key (`record_recovered_key`).

Not here: keys replaced by the consortium file (`key_store`), valid changes (`ipchain.identity.key_history`).
"""

from collections.abc import Iterable
from dataclasses import dataclass
from pathlib import Path
from typing import Final

from nacl.bindings import randombytes

from ipchain.errors import ComputerError
from ipchain.foundation.encoding import decode, encode
from ipchain.foundation.names import OfficeId
from ipchain.identity.did import format_did
from ipchain.identity.key_changes import decode_key_act, encode_key_act, to_key_act, to_signed_change
from ipchain.identity.key_history import KeyHistory, KeyRenewal, KeyTenure
from ipchain.identity.key_ring import KeyRing
from ipchain.identity.keys import Ed25519Signer
from ipchain.identity.office_signer import OfficeSigner
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.node.keys.consortium import ConsortiumFile
from ipchain.node.keys.errors import KeyRefused
from ipchain.node.keys.key_file import (
    MODERATE_COST,
    Argon2Cost,
    KeyLabel,
    derive_public_key,
    encode_test_key,
    names_public_key,
    seal_key,
)
from ipchain.node.keys.key_store import (
    KEY_FILES,
    LEDGER_KEY_ROLES,
    NEXT_KEY_FILES,
    check_private,
    format_later_prefix,
    list_later_key_files,
    open_file,
)
from ipchain.node.storage.atomic_files import put_file
from ipchain.node.storage.disk import FolderOnDisk

ALL_LOST: Final = b""

_ENTERED: Final = "consensus.entered"
"""The marker file with the public consensus key that is on the ledger."""

_PACKED: Final = tuple[str, tuple[tuple[OfficeId, str, bytes], ...], tuple[tuple[int, str, bytes], ...]]
_BEGINS_EPOCH: Final = "epoch:"
"""Precedes the verb of a renewal that begins an epoch."""


@dataclass(frozen=True, slots=True)
class EventKeys:
    """The first keys of all offices, the consortium file's changes, and this office's secret keys.

    `event_ring` has its event keys, `consensus_ring` its consensus keys. `recovered_key` is the newest consensus key
    set by the recovery key, which the office's own ledger may still lack; empty without a marker.
    """

    initial_keys: KeyHistory
    renewals: tuple[KeyRenewal, ...]
    event_ring: KeyRing
    consensus_ring: KeyRing
    recovered_key: bytes = b""

    def get_ring(self, role: KeyRole) -> KeyRing:
        """Return the consensus ring for that role, otherwise the event ring."""
        return self.consensus_ring if role is KeyRole.CONSENSUS else self.event_ring


def pack_event_keys(keys: EventKeys) -> bytes:
    """Encode the public keys and their changes, for a replay without the consortium file."""
    initial_keys = keys.initial_keys
    members = tuple((office, role.value, tenures[0].key) for (office, role), tenures in initial_keys.tenures.items())
    acts = ((renewal, *encode_key_act(to_key_act(renewal.signed_change))) for renewal in keys.renewals)
    changes = tuple(
        (renewal.after_height, _BEGINS_EPOCH * renewal.begins_epoch + verb, payload) for renewal, verb, payload in acts
    )
    return encode((initial_keys.network, members, changes))


def unpack_event_keys(raw: bytes, ring: KeyRing) -> EventKeys:
    """Decode the keys, and use `ring` for both roles. Raises EncodingError for invalid bytes."""
    network, members, changes = decode(raw, _PACKED)
    tenures = {(office, KeyRole(role)): (KeyTenure(key, 0),) for office, role, key in members}
    renewals = (
        KeyRenewal(
            after, to_signed_change(decode_key_act(verb.removeprefix(_BEGINS_EPOCH), payload)), _BEGINS_EPOCH in verb
        )
        for after, verb, payload in changes
    )
    return EventKeys(KeyHistory(network, tenures), tuple(renewals), ring, ring)


def create_event_key(
    folder: Path,
    network: str,
    office: OfficeId,
    passphrase: Secret | None,
    cost: Argon2Cost = MODERATE_COST,
    role: KeyRole = KeyRole.EVENT,
) -> Secret:
    """Create another key for a role that changes on the ledger, in a file named after its public key.

    Raises ComputerError if it cannot be written.
    """
    secret = Secret(randombytes(32))
    label = KeyLabel(format_did(network, office), role)
    disk = FolderOnDisk(folder)
    try:
        disk.create_folder()
        check_private(disk, folder, ())
        content = encode_test_key(secret, label) if passphrase is None else seal_key(secret, label, passphrase, cost)
        disk.create(f"{format_later_prefix(role)}{derive_public_key(secret).hex()[:16]}.json", content)
        disk.sync()
    except OSError as error:
        raise ComputerError(f"cannot make a key in {folder}: {error.strerror}") from error
    return secret


def open_event_key(
    folder: Path,
    network: str,
    office: OfficeId,
    key: bytes,
    passphrase: Secret | None,
    *,
    test_keys: bool = False,
    role: KeyRole = KeyRole.EVENT,
) -> Secret:
    """Find and open the secret key for this public key, in any file of the folder. Raises KeyRefused."""
    disk = FolderOnDisk(folder)
    for name in (KEY_FILES[role], NEXT_KEY_FILES[role], *list_later_key_files(disk, role)):
        if name in disk.list_files() and names_public_key(disk.read(name), key):
            return open_file(folder, name, network, office, role, passphrase, test_keys=test_keys)
    remedy = "name the folder that has it, or let the recovery key agree with '--recovery'"
    raise KeyRefused("absent", folder, f"the {role.value} key that counts for {office} is not here", remedy)


def load_event_keys(
    folder: Path,
    consortium: ConsortiumFile,
    office: OfficeId,
    signer: OfficeSigner,
    passphrase: Secret | None,
    *,
    test_keys: bool = False,
) -> EventKeys:
    """Load what an office needs to follow its key changes through the ledger. Raises KeyRefused.

    The rings have every key under its public key. Until the ledger changes a key, the office asks for it as None,
    which stands for the consortium file's newest.
    """
    network, disk = consortium.network, FolderOnDisk(folder)
    entered = disk.read(_ENTERED) if _ENTERED in disk.list_files() else b""
    if any(entered == tenure.key for tenure in consortium.key_history.tenures[office, KeyRole.CONSENSUS]):
        entered = b""  # the consortium file has it, and may have a later one

    rings = {}
    for role in LEDGER_KEY_ROLES:
        signer_key = signer.get_public_key(role)
        ring = rings[role] = KeyRing(signer if signer_key == consortium.get_public_key(office, role) else None)
        ring.add_key(signer_key, signer)
        for name in list_later_key_files(disk, role):
            if not names_public_key(disk.read(name), signer_key):
                secret = open_file(folder, name, network, office, role, passphrase, test_keys=test_keys)
                add_to_ring(ring, network, office, secret)
    return EventKeys(
        consortium.initial_keys, consortium.renewals, rings[KeyRole.EVENT], rings[KeyRole.CONSENSUS], entered
    )


def record_recovered_key(folder: Path, key: bytes) -> None:
    """Record that the recovery key set this consensus key on the ledger. Raises ComputerError."""
    disk = FolderOnDisk(folder)
    try:
        put_file(disk, _ENTERED, key)
    except OSError as error:
        raise ComputerError(f"cannot write in {folder}: {error.strerror}") from error


def add_to_ring(ring: KeyRing, network: str, office: OfficeId, secret: Secret) -> None:
    """Add a secret key to the ring."""
    ring.add_key(derive_public_key(secret), Ed25519Signer(office, network, secret.expose()))


def replay_changes(ring: KeyRing, network: str, office: OfficeId, changes: Iterable[bytes]) -> None:
    """Apply a scenario's changes to a ring: each is a new secret key, or `ALL_LOST`. This is idempotent."""
    for change in changes:
        if change == ALL_LOST:
            ring.remove_all_keys()
        else:
            add_to_ring(ring, network, office, Secret(change))
