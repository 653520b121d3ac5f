"""`network.json`: a network's offices, its broker's address, and the processes started from its folder.

The file is replaced atomically. A command locks the folder before it changes anything.
"""

import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import replace
from pathlib import Path
from typing import Final, Literal

import msgspec

from ipchain.errors import UsageError
from ipchain.foundation.names import OfficeId
from ipchain.node.broker.address import BrokerAddress
from ipchain.node.broker.errors import BrokerProblem
from ipchain.node.broker.plan import BridgedBroker, BrokerPlan, is_barred
from ipchain.node.broker.process import Process
from ipchain.node.broker.program import Make
from ipchain.node.storage.atomic_files import put_file
from ipchain.node.storage.disk import FolderOnDisk, check_access
from ipchain.node.storage.folder import FolderLocked

STATE_FILE: Final = "network.json"
BROKER: Final = "broker"
"""The prefix of a broker's folder and process name; offices are named by their codes."""


class Region(msgspec.Struct, frozen=True, forbid_unknown_fields=True):
    """Offices that share a broker. `name` is the broker's; `port` 0: not chosen yet."""

    name: str
    offices: tuple[str, ...]
    port: int


class NetworkState(msgspec.Struct, frozen=True, kw_only=True, forbid_unknown_fields=True):
    """The contents of `network.json`. Offices connect to `address`; the broker listens on `listen`.

    `make` is the broker product, None until a program is chosen. `processes` were started from this folder and not
    stopped from it; they may have exited.
    """

    version: Literal[1] = 1
    network: str
    address: str
    listen: str
    make: Make | None
    regions: tuple[Region, ...]
    processes: dict[str, Process]

    @property
    def offices(self) -> tuple[OfficeId, ...]:
        """All offices, sorted by code."""
        return tuple(sorted(OfficeId(office) for region in self.regions for office in region.offices))

    def build_broker_plan(self, region: Region) -> BrokerPlan:
        """Build the settings of a region's broker."""
        base_plan = BrokerPlan(self.network, self.offices, self.listen)
        others = (other for other in self.regions if other.name != region.name)
        neighbours = (
            BridgedBroker(
                other.name, base_plan.local_address, other.port, tuple(OfficeId(office) for office in other.offices)
            )
            for other in others
        )
        return replace(base_plan, neighbours=tuple(neighbours))

    def get_office_broker_address(self, office: OfficeId) -> BrokerAddress:
        """Return the address of the broker that an office connects to."""
        (region,) = (region for region in self.regions if office in region.offices)
        return self.get_region_broker_address(region)

    def get_region_broker_address(self, region: Region) -> BrokerAddress:
        """Return the address of a region's broker."""
        return BrokerAddress(self.address, region.port, secured=True)


def list_certified_offices(folder: Path, state: NetworkState) -> tuple[OfficeId, ...]:
    """List the offices that may connect: all but those whose certificate was revoked without a new one."""
    return tuple(office for office in state.offices if not is_barred(folder, office))


@contextmanager
def lock_network_folder(folder: Path) -> Iterator[None]:
    """Lock the folder, creating it if necessary. Raises BrokerProblem if another command holds the lock."""
    disk_folder = FolderOnDisk(folder)
    disk_folder.create_folder()
    try:
        disk_folder.lock()
    except FolderLocked as error:
        raise BrokerProblem(f"{error}; wait until that command has ended") from error
    try:
        yield
    finally:
        disk_folder.unlock()


def read_state(folder: Path) -> NetworkState | None:
    """Read the state; None if the folder has no network. Raises BrokerProblem for a damaged file."""
    check_access(folder)
    path = folder / STATE_FILE
    try:
        return msgspec.json.decode(path.read_bytes(), type=NetworkState)
    except FileNotFoundError:
        return None
    except NotADirectoryError as error:
        raise UsageError(f"{folder} is no folder; name the network's folder with --folder") from error
    except (msgspec.DecodeError, UnicodeDecodeError) as error:
        raise BrokerProblem(
            f"{path} is damaged ({error}); end what still runs (ps ax | grep {folder.absolute()}), "
            f"delete {path}, and bring the network up again with its scenario: keys and certificates stay"
        ) from error


def require_state(folder: Path) -> NetworkState:
    """Read the state of a network that must exist. Raises UsageError."""
    state = read_state(folder)
    if state is None:
        raise UsageError(
            f"there is no network in {folder}; "
            f"make one with 'ipchain network up SCENARIO{format_folder_option(folder)}'"
        )
    return state


def write_state(folder: Path, state: NetworkState) -> None:
    """Replace the file, durably."""
    put_file(FolderOnDisk(folder), STATE_FILE, msgspec.json.format(msgspec.json.encode(state), indent=2) + b"\n")


def format_folder_option(folder: Path) -> str:
    """Return the `--folder` option for a suggested `ipchain network` command; empty for the default folder."""
    return "" if folder.absolute() == Path("network").absolute() else f" --folder {shlex.quote(str(folder))}"


def format_status_advice(data: Path) -> str:
    """Return the command that shows the operator of this data folder's office which offices are up."""
    folder = data.resolve().parent.parent.parent
    if (folder / STATE_FILE).is_file():
        return f"'ipchain network status{format_folder_option(folder)}'"
    return "'ipchain network status --folder NETWORK' on the broker's computer"
