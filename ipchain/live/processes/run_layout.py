"""Requests to the fork server, one JSON line each: a `RunLayout`, then any number of requests for processes."""

from pathlib import Path
from typing import Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import Height, OfficeId
from ipchain.node.broker.address import Credentials
from ipchain.node.broker.plan import credentials_of
from ipchain.scenario.describing.writer import self_contained
from ipchain.scenario.files import CodeAccess, ScenarioText
from ipchain.scenario.loader import load_text
from ipchain.scenario.model import Scenario

PLUGIN_FAILED: Final = 2
"""The exit code of an office whose plugin made a mistake. The last line of its log says which."""


class RunLayout(Struct, frozen=True):
    """The scenario as text, the network's name at the broker, and the temporary folder of the run.

    `is_secured` turns on mutual TLS. `recordings` is the folder for recordings, if any.
    """

    name: str
    text: str
    network: str
    folder: str
    is_secured: bool
    recordings: str | None
    code: tuple[tuple[str, bytes], ...] = ()
    """The files of the plugins that the run was allowed to use."""

    @classmethod
    def of(
        cls, scenario: Scenario, network: str, folder: Path, *, secured: bool = False, recordings: Path | None = None
    ) -> "RunLayout":
        """The layout of one run."""
        written = None if recordings is None else str(recordings.absolute())
        code = tuple(file for plugin in scenario.plugins if plugin.is_allowed for file in plugin.to_allow)
        return cls(scenario.name, self_contained(scenario), network, str(folder), secured, written, code)

    def scenario(self) -> Scenario:
        """Parse the scenario."""
        return load_text(
            ScenarioText(self.name, self.name, self.text.encode(), allow_large=True, code=CodeAccess(handed=self.code))
        )

    def of_ledger(self, name: str) -> "RunLayout":
        """The layout of one ledger: each of several has a subfolder."""
        return replace(self, folder=str(Path(self.folder, f"ledger-{name}"))) if name else self

    def socket_of(self, relayer: "RelayerRequest") -> Path:
        """Where the run listens for the process of a relayer."""
        return Path(self.folder, f"relayer-{relayer.link}-{relayer.number}", "socket")

    def relayer_log_of(self, relayer: "RelayerRequest") -> Path:
        """The log file of a relayer."""
        return self.socket_of(relayer).with_name("log")

    def data_of(self, office: OfficeId) -> Path:
        """Where an office keeps its data."""
        return Path(self.folder, office, "data")

    @property
    def broker(self) -> Path:
        """The folder with the broker's configuration and the certificates."""
        return Path(self.folder, "broker")

    def credentials_of(self, office: OfficeId) -> Credentials | None:
        """An office's TLS credentials; None if the broker is not secured."""
        return credentials_of(self.broker, office) if self.is_secured else None

    def missed_events_of(self, office: OfficeId) -> Path:
        """The file in which a new process leaves the events that its predecessor may not have reported."""
        return Path(self.folder, office, "missed-events")

    def log_of(self, office: OfficeId) -> Path:
        """The log file of an office."""
        return Path(self.folder, office, "log")


class SpawnRequest(Struct, frozen=True, tag=True):
    """Requests a process for an office, with the address of its broker.

    `start` counts its processes from 1. `told` is the height of the last reported block, or None at the first start.
    """

    office: OfficeId
    host: str
    port: int
    start: int = 1
    told: Height | None = None
    ledger: str = ""


class RelayerRequest(Struct, frozen=True, tag=True):
    """Requests the process of a relayer."""

    link: str
    number: int
