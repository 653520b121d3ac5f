"""The Python equivalent of `ipchain export`: write a run's files, or get the tables of its registers and links."""

from pathlib import Path
from typing import Literal, NamedTuple, get_args

from ipchain.api.arguments import require_one_of
from ipchain.api.result import Result, reading_of
from ipchain.api.table import Table
from ipchain.report import tables
from ipchain.report.export import ExportFormat, build_run_export
from ipchain.report.register_tables import (
    build_duties_table,
    build_interests_table,
    build_licences_table,
    build_rights_table,
)
from ipchain.report.run_tables import build_packets_table

TableName = Literal["rights", "licences", "interests", "duties", "packets"]


class ExportResult(NamedTuple):
    """What `export` wrote."""

    paths: tuple[Path, ...]
    """The paths of the exported files."""
    notes: tuple[str, ...]
    """Notes on what the files leave out, and on assumed law."""


def export(result: Result, out: str | Path, *, to: ExportFormat = "csv", force: bool = False) -> ExportResult:
    """Write the tables or the registers of a run to files.

    Args:
        result: The result of `ipchain.run`.
        out: The folder for the files.
        to: `"csv"`, `"jsonl"` or `"parquet"` for one file for each table, or `"st96"` for the registers as WIPO ST.96
            XML. `"excel"` is CSV with the byte order mark by which Excel recognises UTF-8.
        force: Replace files of the same name that have other contents.

    Raises:
        UsageError: The format is unknown, or a different file is in the way.
        ComputerError: A file cannot be written, or Parquet is asked for without pyarrow.
    """
    files = build_run_export(*reading_of(result), require_one_of(to, "format", get_args(ExportFormat)))
    return ExportResult(tuple(files.write(Path(out), force=force)), tuple(files.notes))


def table(result: Result, name: TableName) -> Table:
    """Tabulate the registers at the end of a run, or the packets between its ledgers.

    Args:
        result: The result of `ipchain.run`.
        name: `"rights"`, `"licences"`, `"interests"` (pledges, seizures and insolvencies), `"duties"` (fees and
            royalties) or `"packets"`.

    Raises:
        UsageError: The name is unknown.
    """
    _, facts = reading_of(result)

    def mark(plain: tables.Table) -> tables.Table:
        return tables.mark_assumed_law(plain) if facts.scenario.is_law_assumed else plain

    if require_one_of(name, "table", get_args(TableName)) == "packets":
        return Table(mark(build_packets_table(facts)))
    build_table = {
        "rights": build_rights_table,
        "licences": build_licences_table,
        "interests": build_interests_table,
        "duties": build_duties_table,
    }[name]
    return Table(mark(build_table(facts.law.registers.extracts, facts.law.registers.party_names)))
