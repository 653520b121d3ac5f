"""`ipchain node backup` and `restore`: copy an office's store to a file, and rebuild a lost store from that file.

A backup restores an office's records but not its right to vote in consensus, because it may have voted since.

`node.storage` copies the store. `recovery.diagnosis` decides what a restored office may do.
"""

import asyncio
import os
import shutil
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Annotated, Final

from cyclopts import Parameter

from ipchain.cli.exit_codes import Exit
from ipchain.cli.options import flag
from ipchain.cli.running_office import connect_when_ready
from ipchain.errors import ComputerError, UsageError
from ipchain.names import OfficeId
from ipchain.node.control_client import OfficeGone, RequestRefused
from ipchain.node.first_store import format_new_key_command
from ipchain.node.keys import read_consortium
from ipchain.node.storage.disk import FolderOnDisk, find_other_owner
from ipchain.node.storage.opening import copy_store, restore_store
from ipchain.node.storage.vault import count_damaged_deposits
from ipchain.recovery.record_chain import StoreIdentity
from ipchain.sentences.visible_text import escape_controls

Office = Annotated[str, Parameter(help="The code of the office, such as EM.")]
BackupFile = Annotated[Path, Parameter(help="The backup file.")]
Folder = Annotated[Path | None, flag("--folder", help="The office's own folder; network/offices/OFFICE when left out.")]
Data = Annotated[Path | None, flag("--data", help="Its data; 'data' in its folder when left out.")]

_NO_VOTE_NOTICE: Final = "It will follow the others and answer, but not vote: it may have voted since the backup."


def backup(office: Office, to: BackupFile, /, *, folder: Folder = None, data: Data = None) -> Exit:
    """Copy everything that an office has recorded into a new file, also while it runs.

    Exit code 1: the backup is made, but a deposit is missing or damaged in it.
    """
    data_folder = data or _find_office_folder(office, folder) / "data"
    if to.exists():
        raise UsageError(f"{to} is there already; name a new file for the backup")
    if not to.absolute().parent.is_dir():
        raise UsageError(f"there is no folder {to.absolute().parent}; make it first, or name another one")

    async def back_up_running_office() -> str:
        """Ask the office to copy its store. Return its problem with deposits, or an empty string."""
        async with connect_when_ready(data_folder) as client:
            running_office = (await client.standing()).office
            if running_office != office:
                raise UsageError(f"in {data_folder} runs {running_office}, not {office}")
            with suppress(RequestRefused):
                await client.copy(to)
            if not to.exists():
                if owner := find_other_owner(data_folder):
                    # The office could not write into this user's staging folder, and root must not trust the office's.
                    raise ComputerError(
                        f"{office} runs as user {owner} and cannot write {to}; "
                        f"repeat this after 'sudo -u {owner}', with a file that {owner} may create"
                    )
                # Under systemd, the office can write only inside its folder and has its own /tmp.
                with tempfile.TemporaryDirectory(prefix="backup-", dir=data_folder) as staging_folder:
                    await client.copy(Path(staging_folder, to.name))
                    _copy_durably(Path(staging_folder, to.name), to)
            return (await client.standing()).deposits

    try:
        problem = asyncio.run(back_up_running_office())
    except OfficeGone:
        copy_store(data_folder, to)
        damaged_count = count_damaged_deposits(FolderOnDisk(data_folder))
        problem = ""
        if damaged_count:
            problem = (
                f"deposits that are missing or damaged: {damaged_count:,}; start {office}, whose health names them"
            )
    except RequestRefused as error:
        raise ComputerError(str(error)) from error

    summary = f"made {to}, {to.stat().st_size:,} bytes"
    if problem:
        print(escape_controls(f"{summary}, with the ledger of {office}, but NOT complete: {problem}"))
        print("Keep older backups until that is repaired, and then make a new one.")
        return Exit.FAILURE
    print(escape_controls(f"{summary}, with all that {office} had recorded"))
    return Exit.SUCCESS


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
) -> Exit:
    """Restore a lost store from a backup."""
    consortium_file = read_consortium(consortium)
    office_folder = _find_office_folder(office, folder)
    data_folder = data or office_folder / "data"
    if office not in consortium_file.members:
        members = ", ".join(consortium_file.members)
        raise UsageError(f"{office} is not a member of '{consortium_file.network}'; members: {members}")
    if not copy.is_file():
        raise UsageError(f"there is no file {copy}; name one that 'ipchain node backup' made")

    member = OfficeId(office)
    restore_store(
        copy, data_folder, StoreIdentity(consortium_file.network, member, consortium_file.find_store_key(member))
    )

    summary = f"{office} is restored from the backup, in {data_folder}; run 'ipchain node' without --new"
    print(escape_controls(summary))
    print(_NO_VOTE_NOTICE)
    new_key_advice = format_new_key_command(office, office_folder / "keys", str(consortium))
    print(escape_controls(f"It votes again under a new key: {new_key_advice}"))
    print("Stop every office before that; docs/operate/backup-and-recovery.md, 'Lost disk', has the steps.")
    return Exit.SUCCESS


def _find_office_folder(office: str, folder: Path | None) -> Path:
    return folder or Path("network") / "offices" / office
