"""Execute the ledgers that a release stored in `ledgers.tar.xz` again, without the simulator.

The file `NAME.ledgers` belongs to the scenario `NAME`, which gives the members, the constitution and the law.
It is MessagePack: for each run of `select_runs`, a `StoredLedger` by the ledger's name.
"""

from dataclasses import dataclass
from functools import cached_property
from pathlib import Path

import msgspec

from ipchain.ledger.block import Batch
from ipchain.office.history import DecidedBlocks
from ipchain.office.state import SharedExecutions
from ipchain.scenario.loader import load
from ipchain.simulator.linked_ledgers.setup import build_genesis_state
from tests.support.released.releases import RELEASED, find_scenarios, select_runs, state_law, unpack, unpack_scenarios


class StoredLedger(msgspec.Struct):
    """One office's copy: each batch with the state root after it, and the hash of the last block."""

    office: str
    blocks: list[tuple[Batch, bytes]]
    head: bytes


@dataclass
class ReleasedScenario:
    """A scenario file of a release, which is loaded on first use."""

    release: str
    file: Path
    ledgers_file: Path

    @cached_property
    def runs(self):
        state_law(self.file, self.release)
        return select_runs(load(self.file, allow_large=True))

    @cached_property
    def stored_bytes(self):
        return self.ledgers_file.read_bytes()

    def read_ledgers(self):
        """List the ledgers as (scenario, name, copy). They are decoded anew, because entries cache their parsing."""
        stored = msgspec.msgpack.decode(self.stored_bytes, type=list[dict[str, StoredLedger]])
        return [
            (scenario, name, ledger)
            for scenario, ledgers in zip(self.runs, stored, strict=True)
            for name, ledger in ledgers.items()
        ]


def open_release(release, folder):
    """Unpack the scenarios and ledgers of a release into this folder, and map names to scenarios."""
    unpack_scenarios(release, folder)
    unpack(RELEASED / release / "ledgers.tar.xz", folder)
    files = find_scenarios(folder).items()
    return {name: ReleasedScenario(release, file, folder / f"{name}.ledgers") for name, file in files}


def find_divergence(scenario, name, ledger):
    """Execute the blocks and describe the first difference from the stored ledger; None if there is none."""
    state = build_genesis_state(scenario, "ideal", name, ledger.office, SharedExecutions())
    decided = DecidedBlocks()
    head = b""
    for height, (batch, state_root) in enumerate(ledger.blocks, 1):
        state.apply(height, batch, decided)
        if state.root != state_root:
            return f"block {height} has another state root"
        head = decided.extend(batch, state_root, None).header.digest
    return None if head == ledger.head else "the last block has another hash"


def find_divergences(scenarios):
    """Yield a line for each ledger of these scenarios that does not replay."""
    for name, released in scenarios.items():
        for scenario, ledger_name, ledger in released.read_ledgers():
            if divergence := find_divergence(scenario, ledger_name, ledger):
                yield f"{released.release} {name} {ledger_name}: {divergence}"
