"""The key files of one office: created once, opened at every start.

The folder must have mode 0700 and the files 0600. A key file is never overwritten. The recovery key is created here and
belongs offline. Replaced reading keys stay, because only they decrypt older texts.

Not here: the file format (`key_file`), the members (`consortium`).
"""

import shlex
from collections.abc import Mapping, Sequence
from pathlib import Path
from typing import Final

from nacl.bindings import randombytes

from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import OfficeId
from ipchain.identity.did import format_did
from ipchain.identity.office_signer import OfficeSigner, PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.node.keys.cards import CARD_FILE, Card, format_card
from ipchain.node.keys.confidential import SealingCipher
from ipchain.node.keys.consortium import ConsortiumFile
from ipchain.node.keys.errors import KeyRefused
from ipchain.node.keys.key_file import (
    MODERATE_COST,
    Argon2Cost,
    KeyLabel,
    derive_public_key,
    describe_lost_key_remedy,
    encode_test_key,
    format_replacement_command,
    names_public_key,
    open_key_file,
    seal_key,
)
from ipchain.node.storage.atomic_files import put_file
from ipchain.node.storage.disk import FolderOnDisk

KEY_FILES: Final = {role: f"{role.value}.key.json" for role in KeyRole}
"""The name of each key's file in the office's folder."""

NEXT_KEY_FILES: Final = {role: f"{role.value}.next.json" for role in KeyRole}
"""The file name of each pending key, which will replace the current one."""

_FORMER_PREFIX: Final = "reading.until-"
"""The prefix of the files of former reading keys. The start of the succeeding public key follows."""


LEDGER_KEY_ROLES: Final = (KeyRole.EVENT, KeyRole.CONSENSUS)
"""Keys with which a process signs, and that can change while it runs."""


def make_keys(
    folder: Path, network: str, office: OfficeId, passphrase: Secret | None, cost: Argon2Cost = MODERATE_COST
) -> Card:
    """Create the keys of an office, encrypted with the passphrase; without one they are test keys.

    Raises UsageError if a key exists already, ComputerError if they cannot be written.
    """
    disk = FolderOnDisk(folder)
    try:
        disk.create_folder()
        check_private(disk, folder, ())
        if existing := sorted({CARD_FILE, *KEY_FILES.values()} & {*disk.list_files()}):
            raise UsageError(
                f"{folder / existing[0]} is there already; keys are never written over, so name a new folder"
            )
        seeds = {role: Secret(randombytes(32)) for role in KeyRole}
        card = Card(network, office, PublicKeys(*(derive_public_key(secret) for secret in seeds.values())))
        files = {CARD_FILE: format_card(card, seeds).encode()}
        for role, secret in seeds.items():
            label = KeyLabel(format_did(network, office), role)
            files[KEY_FILES[role]] = _encode_key_file(secret, label, passphrase, cost)
        _create_all(disk, files)
    except OSError as error:
        raise ComputerError(f"cannot make keys in {folder}: {error.strerror}") from error
    return card


def _create_all(disk: FolderOnDisk, files: Mapping[str, bytes]) -> None:
    """Create all files or none, because an incomplete set would block the next attempt."""
    created: list[str] = []
    try:
        for name, content in files.items():
            disk.create(name, content)
            created.append(name)
        disk.sync()
    except OSError:
        for name in created:
            disk.remove(name)
        raise


def open_signer(
    folder: Path,
    consortium: ConsortiumFile,
    office: OfficeId,
    passphrase: Secret | None,
    *,
    test_keys: bool = False,
) -> OfficeSigner:
    """Open the office's signer, with the keys that the consortium file names. Raises KeyRefused.

    If such a key is lost, a later one from the ledger stands in for it; `load_event_keys` decides what signs.
    `test_keys` also accepts unencrypted keys; use it only if all members run on this computer.
    """
    if office not in consortium.members:
        raise UsageError(
            f"{office} is not a member of '{consortium.network}'; members: {', '.join(consortium.members)}"
        )
    consensus, event = (
        _open_current_key(folder, consortium, office, role, passphrase, test_keys=test_keys)
        for role in (KeyRole.CONSENSUS, KeyRole.EVENT)
    )
    return OfficeSigner(office, consortium.network, consensus, event)


def open_cipher(
    folder: Path,
    consortium: ConsortiumFile,
    office: OfficeId,
    passphrase: Secret | None,
    *,
    test_keys: bool = False,
) -> SealingCipher:
    """Open the office's cipher for confidential texts, with its current and former reading keys. Raises KeyRefused.

    After a revocation it still decrypts older texts. An office that lost its reading key runs normally otherwise.
    """
    network = consortium.network
    role = KeyRole.READING
    names = FolderOnDisk(folder).list_files()
    keys = consortium.key_history.keys_at(role, consortium.epoch_start_heights[-1])
    secret_keys = []
    if office in keys and (KEY_FILES[role] in names or NEXT_KEY_FILES[role] in names):
        secret_keys.append(_open_current_key(folder, consortium, office, role, passphrase, test_keys=test_keys))

    # Keys changed on the ledger are stored beside the first; each decrypts the texts of its period.
    later_files = list_later_key_files(FolderOnDisk(folder), role)
    other_files = [*_list_former_files(FolderOnDisk(folder)), *later_files]
    if later_files and KEY_FILES[role] in names:
        other_files.append(KEY_FILES[role])
    secret_keys += [
        open_file(folder, name, network, office, role, passphrase, test_keys=test_keys) for name in other_files
    ]
    return SealingCipher(office, network, tuple(secret_keys), keys)


def _open_current_key(
    folder: Path,
    consortium: ConsortiumFile,
    office: OfficeId,
    role: KeyRole,
    passphrase: Secret | None,
    *,
    test_keys: bool,
) -> Secret:
    """Open the key that the consortium file names, or else one that the ledger may have set since."""
    wanted = consortium.get_public_key(office, role)
    known_keys = [tenure.key for tenure in consortium.key_history.tenures[office, role]]
    adopt_pending_key(folder, consortium, office, role, passphrase, test_keys=test_keys)

    disk = FolderOnDisk(folder)
    later_files = list_later_key_files(disk, role)
    newer_files = [name for name in later_files if not _names_any_key(disk, name, known_keys)]
    candidates = [*_list_existing(disk, KEY_FILES[role]), *later_files]
    wanted_files = [name for name in candidates if wanted is not None and _names_any_key(disk, name, [wanted])]
    name = next(iter(wanted_files + newer_files), KEY_FILES[role])
    secret = open_file(folder, name, consortium.network, office, role, passphrase, test_keys=test_keys)
    if wanted_files or newer_files:
        return secret

    replacement = format_replacement_command(office, role, folder)
    problem = f"the consortium file has {'no' if wanted is None else 'another'} {role.value} key for {office}"
    update_advice = "use the newest of both, the same at every office"
    if wanted is None:
        remedy = f"it was revoked; replace it, and renew the file: {replacement}"
    elif derive_public_key(secret) in known_keys:
        remedy = f"{update_advice}; if that key is lost: {replacement}"
    else:
        remedy = f"keys and file are of two networks, or the file is older; {update_advice}"
    raise KeyRefused("stranger", folder / KEY_FILES[role], problem, remedy)


def adopt_pending_key(
    folder: Path,
    consortium: ConsortiumFile,
    office: OfficeId,
    role: KeyRole,
    passphrase: Secret | None,
    *,
    test_keys: bool,
) -> None:
    """Let the pending key replace the old key's file, once the consortium file has it. Raises KeyRefused."""
    disk = FolderOnDisk(folder)
    known_keys = [tenure.key for tenure in consortium.key_history.tenures[office, role]]
    if not _list_existing(disk, NEXT_KEY_FILES[role]) or not _names_any_key(disk, NEXT_KEY_FILES[role], known_keys):
        return

    secret = open_key(folder, consortium.network, office, role, passphrase, test_keys=test_keys, waiting=True)
    if role is KeyRole.READING and _list_existing(disk, KEY_FILES[role]):
        disk.rename(KEY_FILES[role], f"{_FORMER_PREFIX}{derive_public_key(secret).hex()[:16]}.json")
    disk.rename(NEXT_KEY_FILES[role], KEY_FILES[role])
    disk.sync()


def _list_existing(disk: FolderOnDisk, name: str) -> list[str]:
    return [name] if name in disk.list_files() else []


def _names_any_key(disk: FolderOnDisk, name: str, keys: Sequence[bytes]) -> bool:
    try:
        raw = disk.read(name)
    except OSError:
        return False  # opening the file names the cause
    return any(names_public_key(raw, key) for key in keys)


def create_next_key(
    folder: Path,
    network: str,
    office: OfficeId,
    role: KeyRole,
    passphrase: Secret | None,
    cost: Argon2Cost = MODERATE_COST,
) -> Secret:
    """Create the pending key that will replace one of this office's, once a consortium file names it.

    Raises UsageError if one is pending already, ComputerError if it cannot be written.
    """
    secret = Secret(randombytes(32))
    label = KeyLabel(format_did(network, office), role)
    disk = FolderOnDisk(folder)
    try:
        # The folder is missing after a lost disk.
        disk.create_folder()
        check_private(disk, folder, ())
        disk.create(NEXT_KEY_FILES[role], _encode_key_file(secret, label, passphrase, cost))
        disk.sync()
    except FileExistsError:
        raise UsageError(f"{folder / NEXT_KEY_FILES[role]} waits already; remove it to make another") from None
    except OSError as error:
        raise ComputerError(f"cannot make a key in {folder}: {error.strerror}") from error
    return secret


def change_passphrase(
    folder: Path, network: str, office: OfficeId, passphrase: Secret, new: Secret, cost: Argon2Cost = MODERATE_COST
) -> tuple[str, ...]:
    """Encrypt the folder's keys under a new passphrase, and return their file names. Safe to repeat if interrupted.

    Raises KeyRefused if neither passphrase opens a key; then nothing was changed.
    """
    disk = FolderOnDisk(folder)
    names = {
        name: role for files in (KEY_FILES, NEXT_KEY_FILES) for role, name in files.items() if name in disk.list_files()
    }
    names |= dict.fromkeys(_list_former_files(disk), KeyRole.READING)
    names |= {name: role for role in KeyRole for name in list_later_key_files(disk, role)}
    resealed_files: dict[str, bytes] = {}
    for name, role in names.items():
        secret = _open_with_either(folder, name, network, office, role, (passphrase, new))
        resealed_files[name] = seal_key(secret, KeyLabel(format_did(network, office), role), new, cost)
    try:
        for name, content in resealed_files.items():
            put_file(disk, name, content)
    except OSError as error:
        raise ComputerError(f"cannot write keys in {folder}: {error.strerror}") from error
    return tuple(resealed_files)


def _open_with_either(
    folder: Path, name: str, network: str, office: OfficeId, role: KeyRole, passphrases: tuple[Secret, Secret]
) -> Secret:
    old, new = passphrases
    try:
        return open_file(folder, name, network, office, role, old)
    except KeyRefused as refused:
        if refused.reason != "passphrase":
            raise
        return open_file(folder, name, network, office, role, new)


def open_key(
    folder: Path,
    network: str,
    office: OfficeId,
    role: KeyRole,
    passphrase: Secret | None,
    *,
    test_keys: bool = False,
    waiting: bool = False,
) -> Secret:
    """Open one secret key. Raises KeyRefused if others can read it, it has another owner, or it cannot be decrypted.

    `waiting` selects the pending key instead of the current one.
    """
    name = (NEXT_KEY_FILES if waiting else KEY_FILES)[role]
    return open_file(folder, name, network, office, role, passphrase, test_keys=test_keys)


def open_file(
    folder: Path,
    name: str,
    network: str,
    office: OfficeId,
    role: KeyRole,
    passphrase: Secret | None,
    *,
    test_keys: bool = False,
) -> Secret:
    """Open the key in the file of this name. Raises like `open_key`."""
    path, label = folder / name, KeyLabel(format_did(network, office), role)
    disk = FolderOnDisk(folder)
    try:
        check_private(disk, folder, (path.name,))
        raw = disk.read(path.name)
    except FileNotFoundError:
        keygen = f"ipchain node keygen {office} --network {network} --keys {shlex.quote(str(folder))}"
        keygen_advice = f"name the folder of the keys with --keys; a new office makes them with: {keygen}"
        remedy = (
            keygen_advice
            if {CARD_FILE, *KEY_FILES.values()}.isdisjoint(disk.list_files())
            else describe_lost_key_remedy(label, folder)
        )
        raise KeyRefused("absent", path, "there is no such key", remedy) from None
    except OSError as error:
        raise ComputerError(f"cannot read {path}: {error.strerror}") from error
    return open_key_file(raw, path, label, passphrase, test_keys=test_keys)


def format_later_prefix(role: KeyRole) -> str:
    """Return the file name prefix of keys that were changed on the ledger."""
    return f"{role.value}.since-"


def list_later_key_files(disk: FolderOnDisk, role: KeyRole) -> list[str]:
    """List the files of keys that were changed on the ledger."""
    return sorted(name for name in disk.list_files() if name.startswith(format_later_prefix(role)))


def _list_former_files(disk: FolderOnDisk) -> list[str]:
    """List the files of reading keys that were replaced."""
    return sorted(name for name in disk.list_files() if name.startswith(_FORMER_PREFIX))


def _encode_key_file(secret: Secret, label: KeyLabel, passphrase: Secret | None, cost: Argon2Cost) -> bytes:
    return encode_test_key(secret, label) if passphrase is None else seal_key(secret, label, passphrase, cost)


def check_private(disk: FolderOnDisk, folder: Path, names: tuple[str, ...]) -> None:
    """Raise KeyRefused if other users can read these files, or the folder."""
    if exposed := disk.describe_exposure(names):
        raise KeyRefused("exposed", folder, "others may know these keys", exposed)
