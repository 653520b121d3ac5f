"""What `ipchain consortium recover` shows and checks before it changes anything: backups, survivors and losses."""

import asyncio
import shlex
from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from ipchain.cli.offices.running_office import connect_when_ready
from ipchain.errors import UsageError
from ipchain.foundation.names import SECOND, Height, Micros
from ipchain.foundation.user_files import note_input
from ipchain.node.control_client import OfficeGone
from ipchain.node.keys import ConsortiumFile
from ipchain.node.restoring import (
    Backup,
    choose_longest,
    describe_blocks,
    find_identity,
    list_later_recoveries,
    read_backup,
)
from ipchain.node.storage.opening import SQLITE_MAGIC, inspect_store
from ipchain.node.storage.quarantine_marks import DATABASE_FILE
from ipchain.node.storage.witness import WITNESS_FILE
from ipchain.office.recovery.diagnosis import StoreRefused, StoreState
from ipchain.sentences.visible_text import escape_controls


def sort_inputs(paths: Sequence[Path]) -> tuple[list[Path], list[Path], list[Path]]:
    """Sort the operands into backups, data folders and key changes. Raises UsageError without a backup."""
    backups: list[Path] = []
    data_folders: list[Path] = []
    changes: list[Path] = []
    for path in paths:
        if (path / DATABASE_FILE).exists():
            data_folders.append(path)
        elif (path / "data" / DATABASE_FILE).exists():
            data_folders.append(path / "data")
        elif not path.is_file():
            raise UsageError(f"{path} is no backup, key change or folder with a store")
        elif path.name == DATABASE_FILE and (path.parent / WITNESS_FILE).exists():
            data_folders.append(path.parent)  # its newest blocks may be in the log beside it
        elif path.suffix == ".db" or _is_database(path):
            note_input(path)
            backups.append(path)
        else:
            changes.append(path)
    if not backups:
        raise UsageError("name at least one backup; 'ipchain node backup' makes one from a store that survives")
    return backups, data_folders, changes


def _is_database(path: Path) -> bool:
    try:
        with path.open("rb") as file:
            return file.read(len(SQLITE_MAGIC)) == SQLITE_MAGIC
    except OSError:
        return False  # reading it as a key change names the cause


def find_data_folders(consortium_path: Path) -> list[Path]:
    """Find the stores beside a consortium file, in the folder of an office or of `network up`."""
    folder = consortium_path.parent
    patterns = (f"data/{DATABASE_FILE}", f"*/data/{DATABASE_FILE}", f"offices/*/data/{DATABASE_FILE}")
    return [store.parent for pattern in patterns for store in sorted(folder.glob(pattern))]


def show_plan(consortium: ConsortiumFile, backup_files: Sequence[Path], data_folders: Sequence[Path]) -> Backup:
    """Print the backups and what would be lost, and return the longest. Raises UsageError if a survivor has more."""
    backups = [read_backup(path, consortium) for path in backup_files]
    print(f"{'office':<8}{'height':>8}  {'block hash':<18}{'time of the block':<25}backup")
    for backup in backups:
        columns = f"{backup.office:<8}{backup.height:>8}  {backup.block_hashes[-1].hex()[:16]:<18}"
        print(escape_controls(f"{columns}{_format_time(backup.last_block_at):<25}{backup.path}"))

    longest = choose_longest(backups)
    for folder in {folder.resolve(): folder for folder in data_folders}.values():
        _check_survivor(consortium, folder, longest.height)

    print(f"\nkept: {describe_blocks(1, longest.height) if longest.height else 'no block'}")
    print(f"lost: every block from {longest.height + 1} on that the network committed after these backups")
    known_height = max((renewal.after_height for renewal in consortium.renewals), default=0)
    if known_height > longest.height:
        print(f"      the consortium file changes a key after block {known_height}")
    return longest


def check_recovery_is_unused(
    recovered: ConsortiumFile, earlier: ConsortiumFile, data_folders: Sequence[Path], height: Height
) -> None:
    """Raise UsageError if a store of the last recovery has blocks that a repeat up to `height` would contradict."""
    common_height = min(height, recovered.changes[-1].after_height)
    for data in data_folders:
        with suppress(StoreRefused):  # `show_plan` has warned of it
            genesis, last_block = inspect_store(data)
            identity = find_identity(recovered, genesis)
            if identity is None or find_identity(earlier, genesis) is not None:
                continue
            if last_block is not None and last_block.height > common_height:
                raise UsageError(
                    f"{identity.office} has {describe_blocks(common_height + 1, last_block.height)} under its new key "
                    f"in {data}, so these key changes cannot be used again. Repeat later filings by hand, or restore "
                    "the network anew, with new backups and new consensus keys"
                )


def _check_survivor(consortium: ConsortiumFile, data: Path, height: Height) -> None:
    """Raise UsageError if this folder has a store of the network with a block above `height`, or its office runs."""
    try:
        genesis, last_block = inspect_store(data)
    except StoreRefused as error:
        if error.diagnosis.state is StoreState.LOCKED:
            raise UsageError(_describe_running_office(data, height)) from None
        if error.diagnosis.state is not StoreState.MALFORMED:
            raise
        print(escape_controls(f"warning: the store in {data} is unreadable, and may have had later blocks"))
        return

    identity = find_identity(consortium, genesis)
    if identity is None or last_block is None:
        return
    # What an earlier recovery gave up is not lost again.
    recoveries = list_later_recoveries(consortium, identity.consensus_key)
    surviving_height = min([last_block.height, *(recovery.after_height for recovery in recoveries)])
    if surviving_height > height:
        office = identity.office
        raise UsageError(
            f"{office} survives in {data} with {describe_blocks(height + 1, surviving_height)}, which would be lost. "
            f"Run 'ipchain node backup {office} FILE --data {shlex.quote(str(data))}', and name that file too"
        )


def _describe_running_office(data: Path, height: Height) -> str:
    async def fetch_position() -> str:
        async with connect_when_ready(data) as client:
            status = await client.standing()
        if status.height <= height:
            return f"{status.office} is running"
        return f"{status.office} is running with {describe_blocks(height + 1, status.height)}, which would be lost"

    try:
        position = asyncio.run(fetch_position())
    except OfficeGone:
        position = f"the store in {data} is in use"
    return f"{position}. Stop every office, back up each store that survives, and name those backups too"


def _format_time(time: Micros | None) -> str:
    return "" if time is None else f"{datetime.fromtimestamp(time // SECOND, UTC):%Y-%m-%d %H:%M:%S} UTC"
