"""The key files of one office: created once, opened at every start.

The folder must have mode 0700 and the files 0600. A key file is never overwritten. The recovery key is created here and
belongs offline. Replaced reading keys stay, because only they decrypt older texts.

Not here: the file format (`key_file`), the members (`consortium`).
"""

import shlex
from collections.abc import Mapping
from pathlib import Path
from typing import Final

from nacl.bindings import randombytes

from ipchain.errors import ComputerError, UsageError
from ipchain.identity.did import did_of
from ipchain.identity.office_signer import OfficeSigner, PublicKeys
from ipchain.identity.purposes import KeyRole
from ipchain.identity.secret import Secret
from ipchain.names import OfficeId
from ipchain.node.keys.cards import NAME, Card, card_text
from ipchain.node.keys.confidential import SealingCipher
from ipchain.node.keys.consortium import ConsortiumFile
from ipchain.node.keys.errors import KeyRefused
from ipchain.node.keys.key_file import MODERATE, Cost, Label, claims, if_lost, opened, public_half, sealed, unsealed
from ipchain.node.storage.atomic_files import put_file
from ipchain.node.storage.disk import FolderOnDisk

FILES: Final = {role: f"{role.value}.key.json" for role in KeyRole}
"""The name of each key's file in the office's folder."""

NEXT: Final = {role: f"{role.value}.next.json" for role in KeyRole}
"""The name of a key that will replace it."""

_FORMER: Final = "reading.until-"
"""How the files of former reading keys begin; their public key follows."""


ON_LEDGER: Final = (KeyRole.EVENT, KeyRole.CONSENSUS)
"""Keys with which a process signs, and that can change while it runs."""


def make_keys(folder: Path, network: str, office: OfficeId, passphrase: Secret | None, cost: Cost = MODERATE) -> Card:
    """Make the keys of an office, sealed with the passphrase; without one they are test keys.

    Raises UsageError where one is there already, ComputerError where they cannot be written.
    """
    here = FolderOnDisk(folder)
    try:
        here.make()
        private(here, folder, ())
        if taken := sorted({NAME, *FILES.values()} & {*here.names()}):
            raise UsageError(f"{folder / taken[0]} is there already; keys are never written over, so name a new folder")
        seeds = {role: Secret(randombytes(32)) for role in KeyRole}
        card = Card(network, office, PublicKeys(*(public_half(secret) for secret in seeds.values())))
        files = {NAME: card_text(card, seeds).encode()}
        for role, secret in seeds.items():
            label = Label(did_of(network, office), role)
            files[FILES[role]] = _file_of(secret, label, passphrase, cost)
        _create_all(here, files)
    except OSError as error:
        raise ComputerError(f"cannot make keys in {folder}: {error.strerror}") from error
    return card


def _create_all(here: FolderOnDisk, files: Mapping[str, bytes]) -> None:
    """All files or none: half an identity would only be in the way of the next attempt."""
    made: list[str] = []
    try:
        for name, content in files.items():
            here.create(name, content)
            made.append(name)
        here.sync()
    except OSError:
        for name in made:
            here.remove(name)
        raise


def open_signer(
    folder: Path,
    consortium: ConsortiumFile,
    office: OfficeId,
    passphrase: Secret | None,
    *,
    test_keys: bool = False,
) -> OfficeSigner:
    """The office's signer, with the keys that the consortium file names. Raises KeyRefused.

    `test_keys` also accepts unencrypted keys; use it only if all members run on this computer.
    """
    if office not in consortium.members:
        raise UsageError(
            f"{office} is not a member of '{consortium.network}'; members: {', '.join(consortium.members)}"
        )
    consensus, event = (
        _current_key(folder, consortium, office, role, passphrase, test_keys=test_keys)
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
    """The office's cipher for confidential texts, with its current and former reading keys. Raises KeyRefused.

    After a revocation it still decrypts older texts. An office that lost its reading key runs normally otherwise.
    """
    network, role, names = consortium.network, KeyRole.READING, FolderOnDisk(folder).names()
    keys = consortium.history.keys_at(role, consortium.epochs[-1])
    has_one = office in keys and not {FILES[role], NEXT[role]}.isdisjoint(names)
    current = [_current_key(folder, consortium, office, role, passphrase, test_keys=test_keys)] if has_one else []
    newer = later_names(FolderOnDisk(folder), role)
    # Keys changed on the ledger are stored beside the first; each decrypts the texts of its period.
    beside = [*_former_names(FolderOnDisk(folder)), *newer, *([FILES[role]] if newer and FILES[role] in names else [])]
    former = [open_file(folder, name, network, office, role, passphrase, test_keys=test_keys) for name in beside]
    return SealingCipher(office, network, (*current, *former), keys)


def _current_key(
    folder: Path,
    consortium: ConsortiumFile,
    office: OfficeId,
    role: KeyRole,
    passphrase: Secret | None,
    *,
    test_keys: bool,
) -> Secret:
    """The key that the consortium file names. If that is the pending key, it replaces the old file."""
    wanted = consortium.key_of(office, role)
    here = FolderOnDisk(folder)
    if NEXT[role] in here.names() and wanted is not None and claims(here.read(NEXT[role]), wanted):
        open_key(folder, consortium.network, office, role, passphrase, test_keys=test_keys, waiting=True)
        if role is KeyRole.READING and FILES[role] in here.names():
            here.rename(FILES[role], f"{_FORMER}{wanted.hex()[:16]}.json")
        here.rename(NEXT[role], FILES[role])
        here.sync()
    # A key that came over the ledger, once the file has it as well.
    newer = later_names(here, role) if wanted is not None else []
    name = next((one for one in newer if claims(here.read(one), wanted or b"")), FILES[role])
    secret = open_file(folder, name, consortium.network, office, role, passphrase, test_keys=test_keys)
    if public_half(secret) != wanted:
        has = "no" if wanted is None else "another"
        found = f"the consortium file has {has} {role.value} key for {office}"
        tenures = consortium.history.tenures.get((office, role), ())
        remedy = "use the newest of both, the same at every office"
        if all(public_half(secret) != tenure.key for tenure in tenures):
            remedy = f"keys and file are of two networks, or the file is older; {remedy}"
        raise KeyRefused("stranger", folder / FILES[role], found, remedy)
    return secret


def next_key(
    folder: Path, network: str, office: OfficeId, role: KeyRole, passphrase: Secret | None, cost: Cost = MODERATE
) -> Secret:
    """Make the key that will replace one of this office's. It waits beside it for a consortium file that has it.

    Raises UsageError where one waits already, ComputerError where it cannot be written.
    """
    secret = Secret(randombytes(32))
    label = Label(did_of(network, office), role)
    here = FolderOnDisk(folder)
    try:
        # The folder is missing after a lost disk.
        here.make()
        private(here, folder, ())
        here.create(NEXT[role], _file_of(secret, label, passphrase, cost))
        here.sync()
    except FileExistsError:
        raise UsageError(f"{folder / NEXT[role]} waits already; remove it to make another") from None
    except OSError as error:
        raise ComputerError(f"cannot make a key in {folder}: {error.strerror}") from error
    return secret


def seal_again(
    folder: Path, network: str, office: OfficeId, passphrase: Secret, new: Secret, cost: Cost = MODERATE
) -> tuple[str, ...]:
    """Put the keys that are in the folder under a new passphrase; their names. Interrupted, it can be called again.

    Raises KeyRefused where neither passphrase opens a key; then nothing was changed.
    """
    here = FolderOnDisk(folder)
    names = {name: role for files in (FILES, NEXT) for role, name in files.items() if name in here.names()}
    names |= dict.fromkeys(_former_names(here), KeyRole.READING)
    names |= {name: role for role in KeyRole for name in later_names(here, role)}
    ready: dict[str, bytes] = {}
    for name, role in names.items():
        secret = _opened_by_either(folder, name, network, office, role, (passphrase, new))
        ready[name] = sealed(secret, Label(did_of(network, office), role), new, cost)
    try:
        for name, content in ready.items():
            put_file(here, name, content)
    except OSError as error:
        raise ComputerError(f"cannot write keys in {folder}: {error.strerror}") from error
    return tuple(ready)


def _opened_by_either(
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
    """One secret key. Raises KeyRefused for files that others can read, that are another's, or that do not open.

    `waiting`: the one that will replace it.
    """
    name = (NEXT if waiting else FILES)[role]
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
    """The key in the file of this name. Raises like `open_key`."""
    path, label = folder / name, Label(did_of(network, office), role)
    here = FolderOnDisk(folder)
    try:
        private(here, folder, (path.name,))
        raw = here.read(path.name)
    except FileNotFoundError:
        keygen = f"ipchain node keygen {office} --network {network} --keys {shlex.quote(str(folder))}"
        if_none = f"name the folder of the keys with --keys; a new office makes them with: {keygen}"
        remedy = if_none if {NAME, *FILES.values()}.isdisjoint(here.names()) else if_lost(label, folder)
        raise KeyRefused("absent", path, "there is no such key", remedy) from None
    except OSError as error:
        raise ComputerError(f"cannot read {path}: {error.strerror}") from error
    return opened(raw, path, label, passphrase, test_keys=test_keys)


def later(role: KeyRole) -> str:
    """The file name prefix of keys that were changed on the ledger."""
    return f"{role.value}.since-"


def later_names(here: FolderOnDisk, role: KeyRole) -> list[str]:
    """The files of such keys (`event_keys`)."""
    return sorted(name for name in here.names() if name.startswith(later(role)))


def _former_names(here: FolderOnDisk) -> list[str]:
    """The files of reading keys that were replaced."""
    return sorted(name for name in here.names() if name.startswith(_FORMER))


def _file_of(secret: Secret, label: Label, passphrase: Secret | None, cost: Cost) -> bytes:
    return unsealed(secret, label) if passphrase is None else sealed(secret, label, passphrase, cost)


def private(here: FolderOnDisk, folder: Path, names: tuple[str, ...]) -> None:
    """Raises KeyRefused where others may read these files, or the folder."""
    if exposed := here.exposure(names):
        raise KeyRefused("exposed", folder, "others may know these keys", exposed)
