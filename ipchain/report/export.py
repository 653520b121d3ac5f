"""The files of an export: tables in one of their formats, or registers as WIPO ST.96."""

from collections.abc import Iterable, Sequence
from datetime import date
from pathlib import Path
from typing import Literal, NamedTuple

from ipchain.errors import UsageError
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.register_files.st96 import NEVER_CARRIED, NOT_CARRIED, as_st96
from ipchain.report.folder import write_whole
from ipchain.report.register_tables import Names
from ipchain.report.run_tables import NEEDS_EVENTS, tables_of
from ipchain.report.summary import Summary
from ipchain.report.tables import Format, Table, written
from ipchain.rights.extracts import Extract
from ipchain.sentences.amounts import format_count
from ipchain.suggestions import format_short_list

ExportFormat = Literal["csv", "jsonl", "parquet", "st96"]


class ExportFile(NamedTuple):
    """`holds` says what is in it."""

    name: str
    content: bytes
    holds: str


class Export(NamedTuple):
    """`notes` say what the files lack."""

    files: Sequence[ExportFile]
    notes: Sequence[str] = ()

    def write(self, folder: Path, *, force: bool) -> list[Path]:
        """Raises UsageError before any file is written if one would be replaced by another, and ComputerError."""
        paths = [folder / file.name for file in self.files]
        for path, file in zip(paths, self.files, strict=True):
            if not force and path.is_file() and path.read_bytes() != file.content:
                raise UsageError(f"{path} is there already and differs; write --force to replace it, or --out DIR")
        for path, file in zip(paths, self.files, strict=True):
            write_whole(path, file.content, "another folder with --out DIR")
        return paths


def run_files(summary: Summary, run: RunFacts | None, to: ExportFormat) -> Export:
    """The export of a run; `run` is None if it kept no events. Raises UsageError and ComputerError."""
    without_events = "the run kept no events: run it again with --trace all"
    if run is None:
        if to == "st96":
            raise UsageError(f"the registers cannot be written; {without_events}")
        missing = (", ".join(NEEDS_EVENTS), "rights, licences, interests, duties")
        notes = [f"not written: {names}; {without_events}" for names in missing]
        return Export(table_files(tables_of(summary, None), to).files, notes)
    day, extracts, names, unknown = run.registers
    files, said = st96_files(extracts, day, names) if to == "st96" else table_files(tables_of(summary, run), to)
    lacking = f"not written: {format_short_list(unknown)}; their entries cannot be judged again as the run judged them"
    return Export(files, (*said, lacking) if unknown else said)


def table_files(tables: Iterable[Table], form: Format) -> Export:
    """One file for each table. Raises ComputerError where a format needs a package that is not there."""

    def holds(table: Table) -> str:
        return f"{format_count(len(table.rows), 'row')}, one for each {table.grain}; {len(table.columns)} columns"

    return Export([ExportFile(f"{table.name}.{form}", written(table, form), holds(table)) for table in tables])


def st96_files(extracts: Sequence[Extract], on: date, names: Names) -> Export:
    """One file for each office and kind of right."""
    if not extracts:
        return Export((), ("not written: no register holds a right",))
    files, counts = as_st96(extracts, on, names)
    notes = [
        f"not carried, of {format_count(counts[key], 'right')}: {said}"
        for key, said in NOT_CARRIED.items()
        if counts[key]
    ]
    return Export(
        [ExportFile(one.name, one.content, f"{format_count(one.rights, 'right')} as of {on}") for one in files],
        (*notes, f"never carried: {NEVER_CARRIED}"),
    )
