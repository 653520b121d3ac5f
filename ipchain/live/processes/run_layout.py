"""What the launcher orders of the nursery, one line of JSON each: first a household, then births.

A scenario goes there as its text, like everywhere between processes.

Not here: how they are carried out (`server`).
"""

from pathlib import Path

from msgspec import Struct

from ipchain.names import Height, OfficeId
from ipchain.node.broker.address import Credentials
from ipchain.node.broker.server import credentials_of
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import load_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.writer import self_contained


class RunLayout(Struct, frozen=True):
    """What is played, what the network is called at the broker, and the folder that goes with the run.

    `is_secured`: offices and broker show each other certificates. `recordings`: where lives are written down.
    """

    name: str
    text: str
    network: str
    folder: str
    is_secured: bool
    recordings: str | None

    @classmethod
    def of(
        cls, scenario: Scenario, network: str, folder: Path, *, secured: bool = False, recordings: Path | None = None
    ) -> "RunLayout":
        """The household of one run."""
        written = None if recordings is None else str(recordings.absolute())
        return cls(scenario.name, self_contained(scenario), network, str(folder), secured, written)

    def scenario(self) -> Scenario:
        """What is played, read again."""
        return load_text(ScenarioText(self.name, self.name, self.text.encode(), allow_large=True))

    def data_of(self, office: OfficeId) -> Path:
        """Where an office keeps its data."""
        return Path(self.folder, office, "data")

    @property
    def broker(self) -> Path:
        """Where the broker keeps what it needs, and what offices show it."""
        return Path(self.folder, "broker")

    def credentials_of(self, office: OfficeId) -> Credentials | None:
        """What an office shows the broker; None where that asks for nothing."""
        return credentials_of(self.broker, office) if self.is_secured else None

    def missed_events_of(self, office: OfficeId) -> Path:
        """What it had not told when it was killed (`untold`), put there by its successor."""
        return Path(self.folder, office, "untold")

    def log_of(self, office: OfficeId) -> Path:
        """What an office said of itself."""
        return Path(self.folder, office, "log")


class SpawnRequest(Struct, frozen=True):
    """An office, please. Its broker listens there.

    `start` counts its processes from 1. `told` is the height of the last block of which its predecessor told; None for
    its first life.
    """

    office: OfficeId
    host: str
    port: int
    start: int = 1
    told: Height | None = None
