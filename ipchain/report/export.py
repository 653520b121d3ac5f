"""Builds the files of an export: tables as CSV, JSON Lines or Parquet, or registers as WIPO ST.96 XML."""

from collections.abc import Iterable, Sequence
from datetime import date
from pathlib import Path
from typing import NamedTuple

from ipchain.errors import UsageError
from ipchain.foundation.choices import ExportFormat as ExportFormat  # noqa: PLC0414 - part of this interface
from ipchain.foundation.suggestions import format_short_list
from ipchain.foundation.user_files import Output, find_owning_folder, write_files
from ipchain.register_files.st96 import NEVER_CARRIED, NOT_CARRIED, export_st96
from ipchain.report.register_tables import PartyNames
from ipchain.report.run_tables import TABLES_NEEDING_EVENTS, build_run_tables
from ipchain.report.summary import ASSUMED_LAW_NOTE, Summary
from ipchain.report.tables import Format, Table, encode_table
from ipchain.rights.legal_effects.extracts import RegisterExtract
from ipchain.sentences.amounts import format_count
from ipchain.simulator.facts.run_facts import RunFacts


class ExportFile(NamedTuple):
    """One file of an export, with a description of its content for the user."""

    name: str
    content: bytes
    description: str

    def choose_path(self, folder: Path) -> Path:
        """Choose the file's path. A table that a result folder has a checksum for is kept: ours goes beside it."""
        path = folder / self.name
        if find_owning_folder(path) is None or not path.is_file() or self.is_stored_at(path):
            return path
        return path.with_suffix(f".exported{path.suffix}")

    def supersedes(self, path: Path) -> bool:
        """Return whether overwriting the file at `path` loses nothing. An older table only lacks the last columns."""
        old_content = path.read_bytes()
        if not self.name.endswith(".csv"):
            return self.content == old_content
        old_lines = old_content.splitlines()
        new_lines = self.content.splitlines()
        if len(old_lines) != len(new_lines):
            return False
        return all(new == old or new.startswith(old + b",") for old, new in zip(old_lines, new_lines, strict=True))

    def is_stored_at(self, path: Path) -> bool:
        """Return whether `path` already has this CSV table."""
        if not (self.name.endswith(".csv") and path.is_file()) or path.is_symlink():
            return False
        return path.read_bytes() == self.content


class Export(NamedTuple):
    """The files of an export, with notes that tell the user what they lack."""

    files: Sequence[ExportFile]
    notes: Sequence[str] = ()

    def write(self, folder: Path, *, force: bool, command: str = "export") -> list[Path]:
        """Write the files and return their paths. Raises ComputerError if writing fails.

        Without `force`, raises UsageError before writing anything if a file would lose content that this command
        did not write.
        """
        paths = [file.choose_path(folder) for file in self.files]
        outputs = {}
        for path, file in zip(paths, self.files, strict=True):
            is_in_result_folder = find_owning_folder(path) is not None
            if not file.is_stored_at(path) or (force and not is_in_result_folder):
                output = Output(
                    path, "another folder with --out DIR", file.supersedes, follows_link=False, stamp=command
                )
                outputs[output] = file.content
        write_files(outputs, force=force)
        return paths


def build_run_export(summary: Summary, run: RunFacts | None, export_format: ExportFormat) -> Export:
    """Build the export of a run; `run` is None if it kept no events. Raises UsageError and ComputerError."""
    without_events = "the run kept no events: run it again with --trace all"
    if run is None:
        if export_format == "st96":
            raise UsageError(f"the registers cannot be written; {without_events}")
        missing_tables = (", ".join(TABLES_NEEDING_EVENTS), "rights, licences, interests, duties")
        notes = [f"not written: {names}; {without_events}" for names in missing_tables]
        return Export(build_table_export(build_run_tables(summary, None), export_format).files, notes)

    day, extracts, names, omitted = run.law.registers
    if export_format == "st96":
        export = build_st96_export(extracts, day, names, is_assumed=run.scenario.is_law_assumed)
    else:
        export = build_table_export(build_run_tables(summary, run), export_format)
    if run.scenario.is_law_assumed:
        export = Export(export.files, (*export.notes, ASSUMED_LAW_NOTE))
    if not omitted:
        return export

    reason = "their entries cannot be judged again as the run judged them"
    if run.history.disputed_rights:
        reason = "the ledger forked, and its copies differ on them; 'ipchain ask' names the owners in each copy"
    return Export(export.files, (*export.notes, f"not written: {format_short_list(omitted)}; {reason}"))


def build_table_export(tables: Iterable[Table], table_format: Format) -> Export:
    """Build one file for each table. Raises ComputerError if the format needs a package that is not installed."""
    # A comparison's own CSV files have checksums, so those for Excel must not replace them.
    suffix = "excel.csv" if table_format == "excel" else table_format
    return Export(
        [
            ExportFile(f"{table.name}.{suffix}", encode_table(table, table_format), _describe_table(table))
            for table in tables
        ]
    )


def _describe_table(table: Table) -> str:
    return f"{format_count(len(table.rows), 'row')}, one for each {table.grain}; {len(table.columns)} columns"


def build_st96_export(
    extracts: Sequence[RegisterExtract], day: date, names: PartyNames, *, is_assumed: bool = False
) -> Export:
    """Build one ST.96 file for each office and kind of right, with notes on the data that the files omit."""
    if not extracts:
        return Export((), ("not written: no register holds a right",))

    documents, omission_counts = export_st96(extracts, day, names, is_assumed=is_assumed)
    files = [
        ExportFile(document.name, document.content, f"{format_count(document.right_count, 'right')} as of {day}")
        for document in documents
    ]
    notes = [
        f"not carried, of {format_count(omission_counts[key], 'right')}: {description}"
        for key, description in NOT_CARRIED.items()
        if omission_counts[key]
    ]
    return Export(files, (*notes, f"never carried: {NEVER_CARRIED}"))
