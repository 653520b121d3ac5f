"""Each consensus key gets at most one store.

With its old key and an empty store, an office that lost its disk could vote twice. A marker file beside the keys
therefore records that a store exists; it is written before the office sends anything. A key that replaces a lost one
has no marker yet and gets a new store. If the ledger sets such a key, and the office votes with it from its old store,
that key is marked too.
"""

from pathlib import Path
from typing import Final

from ipchain.errors import ComputerError, UsageError
from ipchain.identity.purposes import KeyRole
from ipchain.node.keys.key_file import find_keys_owner, format_replacement_command
from ipchain.node.storage.atomic_files import put_file
from ipchain.node.storage.disk import FolderOnDisk
from ipchain.node.storage.opening import create_store
from ipchain.node.storage.quarantine_marks import DATABASE_FILE
from ipchain.office.recovery.record_chain import StoreIdentity

_MARKER_PREFIX: Final = "had-a-store."
_MARKER_TEXT: Final = "This key was given a store in '{}'. Should that be lost, the key must not get an empty one.\n"


def format_new_key_command(office: str, keys: Path, consortium: str) -> str:
    """Format the command that replaces the consensus key in the folder `keys` by means of the recovery key."""
    return format_replacement_command(office, KeyRole.CONSENSUS, keys, consortium)


def had_store(keys: Path, identity: StoreIdentity) -> bool:
    """True if the folder `keys` has the marker of this store."""
    return (keys / _format_marker_name(identity)).exists()


def find_store_owner(keys: Path, genesis: bytes) -> str | None:
    """Find the office whose folder `keys` has the marker of this store, whatever keys it has had since.

    Returns an empty string if the folder marks only other stores, and None if it cannot tell.
    """
    try:
        markers = {marker.name for marker in keys.glob(f"{_MARKER_PREFIX}*")}
    except OSError:
        return None
    if f"{_MARKER_PREFIX}{genesis.hex()}" not in markers:
        return "" if markers else None
    return find_keys_owner(keys)


def create_first_store(keys: Path, data: Path, identity: StoreIdentity) -> None:
    """Create the first store of a key. Raises UsageError if it had one, ComputerError for other failures.

    A power cut leaves either no store or one that `remember_store` finds.
    """
    if had_store(keys, identity) and not (data / DATABASE_FILE).exists():
        raise UsageError(
            f"{identity.office} had a store under this key, and there is none in {data}; with an empty one it would "
            "forget its votes. Put the folder back if it was moved. If it is lost, replace the key: "
            f"{format_new_key_command(identity.office, keys, 'FILE')}; then stop all offices and enter the change "
            "in their consortium file with 'ipchain consortium renew', also if the ledger has it already"
        )
    create_store(data, identity)
    remember_store(keys, data, identity)


def remember_store(keys: Path, data: Path, identity: StoreIdentity) -> None:
    """Write the marker if a store exists. Raises ComputerError."""
    if not (data / DATABASE_FILE).exists() or had_store(keys, identity):
        return
    try:
        put_file(FolderOnDisk(keys), _format_marker_name(identity), _MARKER_TEXT.format(data).encode())
    except OSError as error:
        raise ComputerError(
            f"cannot write down in {keys} that there is a store: {error.strerror or error}; let the office write there"
        ) from error


def _format_marker_name(identity: StoreIdentity) -> str:
    return f"{_MARKER_PREFIX}{identity.genesis.hex()}"
