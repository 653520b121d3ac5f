"""Write the files of a run's folder.

`ledger/<OFFICE>.jsonl` holds an office's ledger in a form that needs no ipchain: a header line, then one line per
block. Bodies, signatures and proofs are their canonical bytes in base64, so all hashes and signatures can be verified
from the file.
"""

import hashlib
from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from pathlib import Path, PurePath
from typing import Any, Final

from msgspec import Struct, json

from ipchain.answers.causes import Causes, causes_of
from ipchain.diagram.model import Diagram
from ipchain.encoding import encode
from ipchain.errors import InvariantViolation
from ipchain.experiment.explanation import explanation
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.runner import Result
from ipchain.ledger.transaction import SignedTransaction
from ipchain.names import OfficeId
from ipchain.office.messages import BlockRecord
from ipchain.plugins.mistakes import not_repeatable
from ipchain.plugins.plugin import register
from ipchain.report.data import ledgers
from ipchain.report.data.run import FILE, collect_run_data
from ipchain.report.folder import INPUTS, PAGE, PARSED_REGISTERS, SUMMARY, Contents, Outcome, PlaceTaken, write_at
from ipchain.report.folder_names import RunIdentity, place_for
from ipchain.report.junit import Suite, junit
from ipchain.report.markdown import sheet
from ipchain.report.page.render import page
from ipchain.report.provenance import Invocation, with_provenance
from ipchain.report.summary import Summary, made_from, summarise
from ipchain.scenario.data.parsed_registers import ParsedRegister, encode_registers
from ipchain.scenario.describing.writer import dump_resolved_yaml, kept_beside, kept_source
from ipchain.scenario.loader import cells_of
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.gc_pause import gc_paused
from ipchain.sentences.catalogue import ENGLISH, Language, or_english
from ipchain.sentences.visible_text import as_json
from ipchain.version import code_sha256

FORMAT: Final = "ipchain.ledger/1"
_NOTE: Final = "Simulated, no legal effect."


def ledger_lines(office: OfficeId, scenario: str, copy: Iterable[BlockRecord], same_as: str = "") -> Iterator[bytes]:
    """The lines of one office's copy, each with its line feed. `scenario` names the network that was signed for.

    With `same_as` there is only the header line: that office's file begins with the same blocks.
    """
    blocks = tuple(copy)
    yield _line(
        {
            "schema": FORMAT,
            "note": _NOTE,
            "office": office,
            "scenario": scenario,
            "height": len(blocks),
            "head": blocks[-1].header.digest.hex() if blocks else "",
        }
        | ({"same_as": same_as} if same_as else {})
    )
    for record in () if same_as else blocks:
        yield _line(_block(record))


def _block(record: BlockRecord) -> dict[str, Any]:
    header = record.header
    return {
        "height": header.height,
        "block": header.digest.hex(),
        "previous": header.previous.hex(),
        "batch": header.batch.hex(),
        "entries_root": header.entries_root.hex(),
        "state_root": header.state_root.hex(),
        "time_us": header.time,
        "proposer": record.batch.proposer,
        "proposed_at_us": record.batch.proposed_at,
        "entries": [_entry(entry) for entry in record.batch.entries],
        "proof": None if record.proof is None else encode(record.proof),
    }


def _entry(entry: SignedTransaction) -> dict[str, Any]:
    content = entry.content
    return {
        "entry": entry.digest.hex(),
        "office": content.office,
        "number": content.number,
        "legal_date": content.legal_date,
        "reference": content.reference,
        "kind": content.kind,
        "body": entry.body,
        "signature": entry.signature,
    }


def _line(values: dict[str, Any]) -> bytes:
    return json.encode(values) + b"\n"


class Filed(Struct, frozen=True):
    """A saved run."""

    folder: Path
    outcome: Outcome
    summary: Summary
    language: Language = ENGLISH
    diagram: Diagram | None = None


@gc_paused()
def file_run(
    result: Result,
    runs: Path,
    invocation: Invocation,
    *,
    keep_trace: bool,
    language: Language | None = None,
    causes: Causes | None = None,
) -> Filed:
    """Write the run's folder below `runs` atomically. `language` is the page's; None means the scenario's.

    Raises ComputerError. Raises InvariantViolation, after writing, if the same code and inputs gave another trace
    before. If a bug prevents the page, all other files and the trace are written before the error propagates.
    """
    register(result.scenario.plugins)
    language = language or or_english(result.scenario.language)
    resolved_yaml = dump_resolved_yaml(result.scenario).encode()
    origin = made_from(result, resolved_yaml)
    inputs = {INPUTS + name: hashlib.sha256(raw).hexdigest() for name, raw in kept_beside(result.scenario)}
    identity = RunIdentity(origin, result.digest, result.complete, code_sha256(), inputs)
    run = RunFacts(result)
    causes = causes or causes_of(run)
    while True:
        place = place_for(runs, result.scenario.name, result.seed, identity.replaces)
        differs, contradicts = identity.differs(place.passed), any(map(identity.contradicts, place.passed))
        summary = summarise(result, origin, differs, run, causes)
        pages, diagram, bug = _pages(run, summary, language)
        files = _files(result, summary, resolved_yaml, pages, language, keep_trace=keep_trace or bug is not None)
        try:
            outcome = write_at(place, with_provenance(files, invocation, result.scenario, result.digest))
        except PlaceTaken:
            continue
        if bug is not None:
            bug.add_note(f"Everything but the page of this run is in {place.folder}.")
            raise bug
        if contradicts and result.scenario.plugins:
            raise not_repeatable(result.seed)
        if contradicts:
            told = "run.same-seed-same-trace"
            raise InvariantViolation(told, seed=result.seed, folder=str(place.folder), differs=differs)
        return Filed(place.folder, outcome, summary, language, diagram)


def _pages(
    run: RunFacts, summary: Summary, language: Language
) -> tuple[dict[str, bytes], Diagram | None, Exception | None]:
    """The pages and their data by file name, and the diagram of a violation; or the error that prevented them."""
    try:
        diagram = explanation(run.result)
        return (_pages_of_ledgers if run.parts else _page_of_ledger)(run, summary, language, diagram), diagram, None
    except Exception as error:  # noqa: BLE001 - whatever it is, the caller raises it once the run is safe
        return {}, None, error


def _page_of_ledger(run: RunFacts, summary: Summary, language: Language, diagram: Diagram | None) -> dict[str, bytes]:
    data = collect_run_data(run.result, summary, language, run, diagram)
    return {PAGE: page(data, language), FILE: as_json(data, indented=False)}


def _pages_of_ledgers(run: RunFacts, summary: Summary, language: Language, diagram: Diagram | None) -> dict[str, bytes]:
    """The page of the whole, and below `ledgers/` the page and the summary of each ledger."""
    from ipchain.report.page.ledgers import ledgers_page  # noqa: PLC0415 - one ledger does not need it

    data = ledgers.collect_ledgers_data(run, summary, language, diagram)
    pages = {PAGE: ledgers_page(data, language), ledgers.FILE: ledgers.as_json(data)}
    for name, part in run.parts.items():
        own = summarise(part.result, summary.made_from, None, part)
        its_diagram = diagram if diagram and diagram.ledger == name else None
        files = _page_of_ledger(part, own, language, its_diagram) | {SUMMARY: as_json(own)}
        pages |= {f"{ledgers.FOLDER}/{name}/{file}": content for file, content in files.items()}
    return pages


def _files(
    result: Result,
    summary: Summary,
    resolved_yaml: bytes,
    pages: dict[str, bytes],
    language: Language,
    *,
    keep_trace: bool,
) -> Contents:
    scenario = result.scenario
    file = PurePath(scenario.path).name
    for name, content in pages.items():
        yield name, (content,)
    yield SUMMARY, (as_json(summary),)
    yield "summary.md", (sheet(summary, file, language).encode(),)
    yield "junit.xml", (junit((Suite(summary, file),)),)
    yield from scenario_files(scenario, resolved_yaml)
    for one in (result, *result.parts.values()):
        name = one.scenario.ledger
        folder, network = (f"{ledgers.FOLDER}/{name}/", f"{scenario.name}/{name}") if name else ("", scenario.name)
        if keep_trace:
            yield f"{folder}data/events.jsonl", one.trace.journal_chunks()
        for office, copy in sorted(one.ledgers.items()):
            same_as = _same_as(office, one.ledgers) if one.trace.is_short else ""
            yield f"{folder}ledger/{office}.jsonl", ledger_lines(office, network, copy, same_as)


def _same_as(office: OfficeId, copies: Mapping[OfficeId, Sequence[BlockRecord]]) -> str:
    """The office with the longest copy, if that is another and begins with this office's blocks."""
    longest, own = max(sorted(copies), key=lambda code: len(copies[code])), copies[office]
    return longest if longest != office and own and copies[longest][len(own) - 1].header == own[-1].header else ""


def scenario_files(scenario: Scenario, resolved_yaml: bytes) -> Contents:
    """The scenario as it was written, the files that it names and their records, and the scenario with all defaults."""
    yield "scenario.yaml", (kept_source(scenario),)
    inputs = dict(kept_beside(scenario))
    for name, raw in inputs.items():
        yield INPUTS + name, (raw,)
    if registers := _collect_registers(scenario, inputs):
        yield PARSED_REGISTERS, encode_registers(registers)
    yield "scenario.resolved.yaml", (resolved_yaml,)


def _collect_registers(scenario: Scenario, stored_files: Container[str]) -> list[ParsedRegister]:
    """Collect the parsed registers of all cells. Those of a file that may be confidential are withheld with it."""
    registers = {}
    for cell in cells_of(scenario, allow_large=True):
        for parsed in cell.parsed_registers:
            if all(name in stored_files for name, _ in parsed.source.files_sha256):
                registers[parsed.source] = parsed
    return list(registers.values())
