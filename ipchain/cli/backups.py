"""`ipchain node backup` and `restore`.

A backup restores an office's records but not its right to vote, because it may have voted since.

Not here: copying a store (`node.storage`), what a restored one may do (`recovery.diagnosis`).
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
from ipchain.node.first_store import new_key_words
from ipchain.node.keys import read_consortium
from ipchain.node.storage.disk import FolderOnDisk
from ipchain.node.storage.opening import copy_store, restore_store
from ipchain.node.storage.vault import count_changed
from ipchain.recovery.record_chain import StoreIdentity
from ipchain.sentences.visible_text import escape_controls

Office = Annotated[str, Parameter(help="The code of the office, such as EM.")]
Copy = Annotated[Path, Parameter(help="The file with the copy.")]
Folder = Annotated[Path | None, flag("--folder", help="The office's own folder; network/offices/OFFICE when left out.")]
Data = Annotated[Path | None, flag("--data", help="Its data; 'data' in its folder when left out.")]

_VOTE: Final = "It will follow the others and answer, but not vote: it may have voted since the backup."


def backup(office: Office, to: Copy, /, *, folder: Folder = None, data: Data = None) -> Exit:
    """Copy everything that an office has recorded into a new file, also while it runs.

    Exit code 1: the backup is made, but a deposit is missing or damaged in it.
    """
    place = data or _home_of(office, folder) / "data"
    if to.exists():
        raise UsageError(f"{to} is there already; name a new file for the backup")
    if not to.absolute().parent.is_dir():
        raise UsageError(f"there is no folder {to.absolute().parent}; make it first, or name another one")

    async def ask() -> str:
        async with connect_when_ready(place) as client:
            runs = (await client.standing()).office
            if runs != office:
                raise UsageError(f"in {place} runs {runs}, not {office}")
            with suppress(RequestRefused):
                await client.copy(to)
            if not to.exists():
                # Under systemd, the office can write only inside its folder and has its own /tmp.
                with tempfile.TemporaryDirectory(prefix="backup-", dir=place) as inside:
                    await client.copy(Path(inside, to.name))
                    _copy_durably(Path(inside, to.name), to)
            return (await client.standing()).deposits

    try:
        problem = asyncio.run(ask())
    except OfficeGone:
        copy_store(place, to)
        count = count_changed(FolderOnDisk(place))
        problem = f"deposits that are missing or damaged: {count:,}; start {office}, whose health names them" * bool(
            count
        )
    except RequestRefused as error:
        raise ComputerError(str(error)) from error
    made = f"made {to}, {to.stat().st_size:,} bytes"
    if problem:
        print(escape_controls(f"{made}, with the ledger of {office}, but NOT complete: {problem}"))
        print("Keep older backups until that is repaired, and then make a new one.")
        return Exit.NOT_HELD
    print(escape_controls(f"{made}, with all that {office} had recorded"))
    return Exit.HELD


def _copy_durably(source: Path, to: Path) -> None:
    try:
        with source.open("rb") as original, tempfile.TemporaryDirectory(dir=to.parent) as beside:
            with Path(beside, to.name).open("wb") as copy:
                os.fchmod(copy.fileno(), 0o600)
                shutil.copyfileobj(original, copy)
                copy.flush()
                os.fsync(copy.fileno())
            Path(copy.name).rename(to)
        FolderOnDisk(to.parent).sync()
    except OSError as error:
        raise ComputerError(f"the backup {to} could not be made: {error.strerror or error}") from error


def restore(
    office: Office,
    copy: Copy,
    /,
    *,
    consortium: Annotated[Path, flag("--consortium", help="The consortium file, the same at every office.")],
    folder: Folder = None,
    data: Data = None,
) -> Exit:
    """Restore a lost store from a backup."""
    file, home = read_consortium(consortium), _home_of(office, folder)
    place = data or home / "data"
    if office not in file.members:
        raise UsageError(f"{office} is not a member of '{file.network}'; members: {', '.join(file.members)}")
    if not copy.is_file():
        raise UsageError(f"there is no file {copy}; name one that 'ipchain node backup' made")
    member = OfficeId(office)
    restore_store(copy, place, StoreIdentity(file.network, member, file.store_key(member)))
    print(escape_controls(f"{office} has its records of the copy again, in {place}; run 'ipchain node' without --new"))
    print(_VOTE)
    print(escape_controls(f"It votes again under a new key: {new_key_words(office, home / 'keys', str(consortium))}"))
    print("Stop every office before that; docs/operating.md, 'Lost disk', has the steps.")
    return Exit.HELD


def _home_of(office: str, folder: Path | None) -> Path:
    return folder or Path("network") / "offices" / office
