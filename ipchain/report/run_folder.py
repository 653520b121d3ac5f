"""Read a run folder: its summary, scenario and events."""

import re
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from functools import cache, reduce
from operator import or_
from pathlib import Path
from typing import Final

import msgspec
from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import Micros
from ipchain.problems import ScenarioError
from ipchain.report.folder import INPUTS, SUMMARY
from ipchain.report.provenance import Provenance
from ipchain.report.result_folder import DamagedRun, ResultFolder
from ipchain.report.summary import Summary
from ipchain.scenario.files import NO_CODE, ScenarioText
from ipchain.scenario.loader import cell_of, load_as_played, load_text, text_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of
from ipchain.scenario.reading.repair import repaired_tree
from ipchain.scenario.sections.comparison import CellCoordinates
from ipchain.scenario.settings import data_of
from ipchain.scenario.yaml.tree import MapNode, Node
from ipchain.scenario.yaml.writing import one_line
from ipchain.scenario_driver.random_faults import with_chaos
from ipchain.trace import Event
from ipchain.trace.copies import with_entries
from ipchain.trace.events import KINDS
from ipchain.version import code_sha256

EVENTS: Final = "data/events.jsonl"


@dataclass(frozen=True, slots=True)
class SavedRun:
    """A stored run. `records` is None if its events were not kept. `parts` has each of several ledgers."""

    summary: Summary
    scenario: Scenario
    records: Sequence[tuple[Micros, Event]] | None
    parts: Mapping[str, "SavedRun"] = field(default_factory=dict)


def read_run(folder: Path, *, reads_holdings: bool = True) -> SavedRun:
    """The run of this folder. Raises DamagedRun with the file that is missing or damaged."""
    summary = read_summary(folder)
    scenario = read_scenario(folder, summary.made_from.scenario, reads_holdings=reads_holdings)
    stored = ResultFolder(folder)

    def records(below: str) -> Sequence[tuple[Micros, Event]] | None:
        return stored.read(below + EVENTS, _records) if (folder / EVENTS).exists() else None

    parts = {
        part.ledger: SavedRun(stored.json(below + SUMMARY, Summary), part, records(below))
        for part in (ledgers_of(with_chaos(scenario)) if scenario.ledgers else ())
        for below in (f"ledgers/{part.ledger}/",)
    }
    return SavedRun(summary, scenario, records(""), parts)


def read_scenario(folder: Path, name: str, *, reads_holdings: bool = True) -> Scenario:
    """The stored scenario, with the defaults of the version that ran it. Raises DamagedRun."""
    file, stored = "scenario.resolved.yaml", ResultFolder(folder)
    text = ScenarioText(
        name,
        file,
        stored.read(file, bytes),
        stored.inputs(),
        old_readings(stored),
        allow_large=True,
        reads_holdings=reads_holdings,
        stored_registers=stored.stored_registers() if reads_holdings else b"",
    )
    try:
        return load_as_played(text)
    except ScenarioError as error:
        message = error.problems[0].message
        hint = f"; copy that file into {folder / INPUTS}" if "carried" in message else ""
        raise DamagedRun(f"{folder / file} cannot be loaded: {message}{hint}") from error


def old_readings(stored: ResultFolder) -> tuple[str, ...]:
    """The overrides with which the registers of a folder of version 0.1 or 0.2 are read as they were then."""
    text = stored.read("scenario.resolved.yaml", bytes)
    if b"holdings:" not in text or not stored.provenance(Provenance).ipchain.startswith(("0.1.", "0.2.")):
        return ()
    return tuple(_old_readings(repaired_tree(text, "stored", allow_large=True).tree, ""))


def _old_readings(node: Node | None, path: str) -> Iterator[str]:
    """Holdings stand at the top, or among the variants."""
    entries = node.entries if isinstance(node, MapNode) else ()
    if node and re.fullmatch(r"holdings|variants\.(?:holdings\.[^.]+|[^.]+\.[^.]+\.holdings)", path):
        # The author's own file may have the short form, which takes no further key.
        yield f"{path}={one_line(data_of(node))}"
        yield from (f"{path}.{entry.key.text}.old_reading=yes" for entry in entries)
        return
    for entry in entries:
        yield from _old_readings(entry.value, f"{path}.{entry.key.text}".removeprefix("."))


def scenario_to_repeat(folder: Path, name: str, overrides: tuple[str, ...], cell: CellCoordinates) -> Scenario:
    """The stored scenario, ready to be played again. Raises DamagedRun, and ScenarioError without --allow-code."""
    files = ResultFolder(folder)
    source, provenance = files.read("scenario.yaml", bytes), files.provenance(Provenance)
    # Other code may have other defaults, so it gets the resolved file, which states them all.
    if provenance.code_sha256 == code_sha256():
        text = ScenarioText(name, provenance.scenario_path, source, files.inputs(), overrides, allow_large=True)
        text = replace(text, stored_registers=files.stored_registers())
        try:
            return cell_of(text, cell) if cell else load_text(text)
        except ScenarioError:
            pass  # it extends a file with a confidential text, which is not stored
    stored = read_scenario(folder, name)
    # Opening a run loads no plugin, and playing it needs them.
    return load_text(replace(text_of(stored, allow_large=True), code=NO_CODE)) if stored.plugins else stored


def read_summary(folder: Path) -> Summary:
    """The summary of a run folder. Raises DamagedRun."""
    return ResultFolder(folder).json(SUMMARY, Summary)


class _Moment(Struct):
    at: Micros


def _records(raw: bytes) -> list[tuple[Micros, Event]]:
    moment, event = msgspec.json.Decoder(_Moment), _event_decoder()
    return list(with_entries((moment.decode(line).at, event.decode(line)) for line in raw.splitlines()))


@cache
def _event_decoder() -> "msgspec.json.Decoder[Event]":
    decoder: msgspec.json.Decoder[Event] = msgspec.json.Decoder(reduce(or_, KINDS))
    return decoder
