"""`ipchain node backup` and `restore`: copy an office's store to a file, and rebuild a lost store from that file.

A backup restores an office's records but not its right to vote in consensus, because it may have voted since. Under a
new consensus key, it seeds a store that votes (`node.restoring`).

`node.storage` copies the store. `recovery.diagnosis` decides what a restored office may do.
"""

import asyncio
import os
import shutil
import sys
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from functools import partial
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.offices.running_office import connect_when_ready, warn_unless_current
from ipchain.cli.options import flag
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import OfficeId
from ipchain.foundation.user_files import is_stream, translate_os_errors
from ipchain.ledger.block import Header
from ipchain.node.control_client import ControlClient, OfficeGone, RequestRefused
from ipchain.node.first_store import find_store_owner, format_new_key_command
from ipchain.node.keys import read_consortium
from ipchain.node.restoring import can_seed_store, read_backup, seed_store
from ipchain.node.storage.backup_file import BackupDamaged, inspect_backup
from ipchain.node.storage.disk import FolderOnDisk, find_other_owner
from ipchain.node.storage.opening import copy_store, restore_store
from ipchain.node.storage.vault import count_damaged_deposits
from ipchain.sentences.visible_text import escape_controls

Office = Annotated[str, Parameter(help="The code of the office, such as EM.")]
BackupFile = Annotated[Path, Parameter(help="The backup file.")]
Folder = Annotated[Path | None, flag("--folder", help="The office's own folder; network/offices/OFFICE when left out.")]
Data = Annotated[Path | None, flag("--data", help="Its data; 'data' in its folder when left out.")]

_NO_VOTE_NOTICE: Final = "It will follow the others and answer, but not vote: it may have voted since the backup."


def backup(office: Office, to: BackupFile, /, *, folder: Folder = None, data: Data = None) -> Exit:
    """Copy everything that an office has recorded into a new file, also while it runs, and check the copy.

    Exit code 1: the store is damaged and no backup is made, or the backup lacks deposits or records.
    """
    data_folder = data or _find_office_folder(office, folder) / "data"
    _check_is_free(to)
    if not to.absolute().parent.is_dir():
        raise UsageError(f"there is no folder {to.absolute().parent}; make it first, or name another one")

    try:
        with _choose_new_file(to) as new_file:
            try:
                problem = asyncio.run(_back_up_running_office(office, data_folder, new_file))
            except OfficeGone:
                problem = _back_up_stopped_office(office, folder, data_folder, new_file)
            last_block = _check_or_remove(new_file)
    except BackupDamaged as error:
        print(escape_controls(f"NO backup of {office} was made, because a restore would refuse it: {error}"))
        print(f"Keep older backups. Start or restart {office}: it checks its store, and repairs it or says what to do.")
        return Exit.FAILURE

    summary = f"made {to}, {to.stat().st_size:,} bytes"
    if problem:
        print(escape_controls(f"{summary}, with the ledger of {office}, but NOT complete: {problem}"))
    else:
        print(escape_controls(f"{summary}, with all that {office} had recorded"))
    print("height: 0" if last_block is None else f"height: {last_block.height}\nblock hash: {last_block.digest.hex()}")
    if problem:
        print("Keep older backups until that is repaired, and then make a new one.")
        return Exit.FAILURE
    return Exit.SUCCESS


def _check_is_free(to: Path) -> None:
    is_empty_file = to.is_file() and to.stat().st_size == 0
    if is_stream(to) or (to.exists() and not is_empty_file):
        raise UsageError(f"{to} is there already; name a new file for the backup")


@contextmanager
def _choose_new_file(to: Path) -> Iterator[Path]:
    """Yield a free name for the backup, since an office replaces no file. An empty `to` is replaced at the end."""
    if not to.exists():
        yield to
        return

    target = to.resolve()
    new_file = target.with_name(f".{target.name[:40]}.{os.getpid()}.partial")
    try:
        yield new_file
        _check_is_free(target)  # another backup may have been made meanwhile
        with translate_os_errors(to, "another file"):
            new_file.replace(target)
            FolderOnDisk(target.parent).sync()
    finally:
        with suppress(OSError):
            new_file.unlink()


async def _back_up_running_office(office: str, data_folder: Path, to: Path) -> str:
    """Ask the office to copy its store. Return its problem with deposits, or an empty string."""
    async with connect_when_ready(data_folder) as client:
        status = await client.standing()
        if status.office != office:
            raise UsageError(f"in {data_folder} runs {status.office}, not {office}")
        warn_unless_current(status)

        await _request_copy(client, to)
        if not to.exists():  # noqa: ASYNC240 - nothing else runs meanwhile
            if owner := find_other_owner(data_folder):
                # The office could not write into this user's staging folder, and root must not trust the office's.
                raise ComputerError(
                    f"{office} runs as user {owner} and cannot write {to}; "
                    f"repeat this after 'sudo -u {owner}', with a file that {owner} may create"
                )
            # Under systemd, the office can write only inside its folder and has its own /tmp.
            with tempfile.TemporaryDirectory(prefix="backup-", dir=data_folder) as staging_folder:
                if refusal := await _request_copy(client, Path(staging_folder, to.name)):
                    raise ComputerError(refusal)
                _copy_durably(Path(staging_folder, to.name), to)
        return (await client.standing()).deposits


async def _request_copy(client: ControlClient, to: Path) -> str:
    """Return why the office could not write the file; empty if it did. Raises BackupDamaged."""
    try:
        await client.copy(to)
    except RequestRefused as error:
        if error.reason == BackupDamaged.REASON:
            raise BackupDamaged(str(error)) from error
        return str(error)
    return ""


def _back_up_stopped_office(office: str, folder: Path | None, data_folder: Path, to: Path) -> str:
    """Copy the store. Return what the copy lacks, or an empty string."""
    lost_count = copy_store(data_folder, to, partial(_check_owner, office, folder, data_folder))
    _warn(f"{office} is not running; the other offices may have later blocks")
    if lost_count:
        return f"records that its store has lost: {lost_count:,}; start {office}, which says what to do"
    if damaged_count := count_damaged_deposits(FolderOnDisk(data_folder)):
        return f"deposits that are missing or damaged: {damaged_count:,}; start {office}, whose health names them"
    return ""


def _check_owner(office: str, folder: Path | None, data_folder: Path, named_owner: str, genesis: bytes) -> None:
    """Raise UsageError if the store is not this office's. One that names no owner is looked up beside the keys."""
    office_folders = (folder or data_folder.absolute().parent, data_folder.resolve().parent)
    findings = [named_owner or find_store_owner(candidate / "keys", genesis) for candidate in office_folders]
    owner = next(filter(None, findings), None)
    if owner == office:
        return

    if owner is not None:
        raise UsageError(f"the store in {data_folder} is that of {owner}, not {office}")
    if "" in findings:
        raise UsageError(f"the store in {data_folder} does not belong to the keys beside it; name the data of {office}")
    _warn(f"this store does not name its office; to confirm that it is {office}, give --folder with its keys")


def _check_or_remove(backup_file: Path) -> Header | None:
    """Check the file where it finally lies, and return its last block. An office of an older version checks nothing."""
    try:
        return inspect_backup(backup_file)
    except ComputerError:
        backup_file.unlink(missing_ok=True)
        raise


def _warn(message: str) -> None:
    print(escape_controls(f"warning: {message}"), file=sys.stderr)


def _copy_durably(source: Path, destination: Path) -> None:
    """Copy the file with mode 0600, sync it, and only then rename it into place."""
    try:
        with source.open("rb") as original, tempfile.TemporaryDirectory(dir=destination.parent) as staging_folder:
            with Path(staging_folder, destination.name).open("wb") as copy:
                os.fchmod(copy.fileno(), 0o600)
                shutil.copyfileobj(original, copy)
                copy.flush()
                os.fsync(copy.fileno())
            Path(copy.name).rename(destination)
        FolderOnDisk(destination.parent).sync()
    except OSError as error:
        raise ComputerError(f"the backup {destination} could not be made: {error.strerror or error}") from error


def restore(
    office: Office,
    copy: BackupFile,
    /,
    *,
    consortium: Annotated[Path, flag("--consortium", help="The consortium file, the same at every office.")],
    folder: Folder = None,
    data: Data = None,
    keys: Annotated[Path | None, flag("--keys", help="Its keys; 'keys' in its folder when left out.")] = None,
) -> Exit:
    """Restore a lost store from a backup. The office votes with it only if its consensus key was replaced since."""
    consortium_file = read_consortium(consortium)
    office_folder = _find_office_folder(office, folder)
    data_folder = data or office_folder / "data"
    if office not in consortium_file.members:
        members = ", ".join(consortium_file.members)
        raise UsageError(f"{office} is not a member of '{consortium_file.network}'; members: {members}")
    if not copy.is_file():
        raise UsageError(f"there is no file {copy}; name one that 'ipchain node backup' made")

    member = OfficeId(office)
    keys_folder = keys or office_folder / "keys"
    summary = f"{office} is restored from the backup, in {data_folder}; run 'ipchain node' without --new"
    if can_seed_store(copy, consortium_file, member):
        if not keys_folder.is_dir():
            raise UsageError(f"there is no folder {keys_folder}; name the keys of {office} with --keys")
        checked_backup = read_backup(copy, consortium_file)
        seed_store(checked_backup, consortium_file, member, keys_folder, data_folder)
        print(escape_controls(summary))
        print(f"height: {checked_backup.height}")
        print(f"It votes under its new key, once it has block {consortium_file.find_store_height(member)}.")
        return Exit.SUCCESS

    restore_store(copy, data_folder, consortium_file.build_store_identity(member))
    print(escape_controls(summary))
    print(_NO_VOTE_NOTICE)
    new_key_advice = format_new_key_command(office, keys_folder, str(consortium))
    print(escape_controls(f"It votes again under a new key: {new_key_advice}"))
    print("That is one of several steps; follow 'Lost disk' in docs/operate/backup-and-recovery.md.")
    print("If too few offices are left for a quorum, follow 'Restore the network' there instead.")
    return Exit.SUCCESS


def _find_office_folder(office: str, folder: Path | None) -> Path:
    return folder or Path("network") / "offices" / office
