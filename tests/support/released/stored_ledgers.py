"""Execute the ledgers that a release stored again, without the simulator.

They are in the release's `ledgers.tar.xz`, and in the archives of its folder `rulings`, which also store answers.
The file `NAME.ledgers` belongs to the scenario `NAME`, which gives the members, the constitution and the law.
It is MessagePack: for each run of `select_runs`, a `StoredLedger` by the ledger's name.
Where a default has changed, the archive also has the scenario as the release resolved it, as a run folder would.
"""

import re
from dataclasses import dataclass
from functools import cached_property
from itertools import zip_longest
from pathlib import Path

import msgspec

from ipchain.ledger.block import Batch
from ipchain.office.history import DecidedBlocks
from ipchain.office.state import SharedExecutions
from ipchain.scenario.files import CodeAccess, find_scenario
from ipchain.scenario.loader import load
from ipchain.simulator.linked_ledgers.setup import build_genesis_state
from tests.support.released.register_answers import list_answers
from tests.support.released.releases import LAWS, RELEASED, find_scenarios, select_runs, unpack, unpack_scenarios

RULINGS = {f"{archive.parts[-3]}/{archive.name.partition('.')[0]}": archive for archive in RELEASED.glob("*/rulings/*")}
"""The archives of ledgers with answers, by names such as `733657130/clauses`."""


class StoredLedger(msgspec.Struct):
    """One office's copy: each batch with the state root after it, the last block's hash, and its `list_answers`."""

    office: str
    blocks: list[tuple[Batch, bytes]]
    head: bytes
    answers: list[dict] | None = None


@dataclass
class ReleasedScenario:
    """A scenario file of a release, which is loaded on first use."""

    release: str
    file: Path
    ledgers_file: Path

    @cached_property
    def runs(self):
        """Load it as stored data. Without `law`, it had the edition of its release."""
        source = find_scenario(self.file)
        if not re.search(rb'(?m)^law:|"law":', source.raw):
            source = msgspec.structs.replace(source, raw=source.raw + f"\nlaw: {LAWS[self.release]}\n".encode())
        return select_runs(load(source, allow_large=True, code=CodeAccess(is_stored=True, older_editions="keep")))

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
    return find_released_scenarios(release, folder)


def open_rulings(name, folder):
    """Unpack an archive of `RULINGS` into this folder, and map names to scenarios."""
    unpack(RULINGS[name], folder)
    return find_released_scenarios(name.partition("/")[0], folder)


def find_released_scenarios(release, folder):
    files = find_scenarios(folder).items()
    return {name: ReleasedScenario(release, file, folder / f"{name}.ledgers") for name, file in files}


def find_changed_answer(stored_answers, answers):
    """Describe the first stored answer that differs today. An answer may have gained keys."""
    for stored, answer in zip_longest(stored_answers, answers):
        if stored is None or answer is None or stored != {key: answer.get(key) for key in stored}:
            return f"the answer {stored} is now {answer}"
    return None


def find_divergence(scenario, name, ledger):
    """Execute the blocks and describe the first difference from the stored ledger; None if there is none."""
    state = build_genesis_state(scenario, "ideal", name, ledger.office, SharedExecutions())
    decided = DecidedBlocks()
    head = b""
    receipts = []
    for height, (batch, state_root) in enumerate(ledger.blocks, 1):
        receipts += state.apply(height, batch, decided)[0]
        if state.root != state_root:
            return f"block {height} has another state root"
        head = decided.extend(batch, state_root, None).header.digest
    if head != ledger.head:
        return "the last block has another hash"
    if ledger.answers is None:
        return None
    answers = list_answers(state.registers, (batch for batch, _ in ledger.blocks), receipts)
    return find_changed_answer(ledger.answers, answers)


def find_divergences(scenarios):
    """Yield a line for each ledger of these scenarios that does not replay."""
    for name, released in scenarios.items():
        for scenario, ledger_name, ledger in released.read_ledgers():
            if divergence := find_divergence(scenario, ledger_name, ledger):
                yield f"{released.release} {name} {ledger_name}: {divergence}"
