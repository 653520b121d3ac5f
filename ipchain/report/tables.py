"""Tables of plain values for export, and their encoding as CSV, JSON Lines or Parquet.

Times are integer microseconds since the start of the run (`_us`), and shares are fractions of 1. In CSV, text that a
spreadsheet would take for a formula is prefixed with an apostrophe (OWASP, "CSV Injection"). JSON Lines and Parquet
keep all text unchanged.

`comparison.tables` and `run_tables` build the tables.
"""

import codecs
import io
from collections.abc import Callable, Collection, Mapping
from dataclasses import dataclass
from importlib import import_module
from typing import Final, Literal

import msgspec

from ipchain.errors import ComputerError
from ipchain.register_files.csv_lines import format_csv_line

Value = str | int | float | bool | None
Kind = Literal["text", "whole", "number", "yes-no"]
Format = Literal["csv", "excel", "jsonl", "parquet"]

_FORMULA_PREFIXES: Final = ("=", "+", "-", "@", "\t", "\r")


@dataclass(frozen=True, slots=True)
class Column:
    """A named column. Each value is of this `kind` (`whole` means an integer), or is missing."""

    name: str
    kind: Kind
    meaning: str


@dataclass(frozen=True, slots=True)
class Table:
    """A table for export. `grain` says what one row stands for."""

    name: str
    grain: str
    columns: tuple[Column, ...]
    rows: tuple[tuple[Value, ...], ...]


def mark_assumed_law(table: Table, cells: Collection[Value] | None = None) -> Table:
    """Add a last column that says "under assumed law" in each row, since a table travels without its report.

    In a comparison, each row begins with its cell (a variant of the scenario). Only those of `cells` are marked.
    """
    columns = (*table.columns, Column("law", "text", "only in a run under assumed law, which it says"))
    rows = []
    for row in table.rows:
        is_marked = cells is None or row[0] in cells
        rows.append((*row, "under assumed law" if is_marked else ""))
    return Table(table.name, table.grain, columns, tuple(rows))


def merge_ledger_tables(tables: Mapping[str, Table]) -> Table:
    """Merge the same table of several ledgers into one, with the ledger's name in a last column."""
    first_table, *_ = tables.values()
    columns = (*first_table.columns, Column("ledger", "text", "empty: between the ledgers"))
    rows = tuple((*row, ledger) for ledger, table in tables.items() for row in table.rows)
    return Table(first_table.name, first_table.grain, columns, rows)


def encode_table(table: Table, file_format: Format) -> bytes:
    """Encode the table in this format. Raises ComputerError if the format needs a package that is not installed."""
    return _ENCODERS[file_format](table)


def encode_csv(table: Table) -> bytes:
    """Encode the table as CSV in UTF-8 (RFC 4180, with CRLF line endings). Missing values are empty."""
    return _encode_delimited(table, ",")


def _encode_excel_csv(table: Table) -> bytes:
    """Encode the table as CSV with the byte order mark by which Excel recognises UTF-8."""
    return codecs.BOM_UTF8 + encode_csv(table)


def encode_tsv(table: Table) -> bytes:
    """Encode the table like CSV, but with tabs, and with the byte order mark by which Excel recognises UTF-8."""
    return codecs.BOM_UTF8 + _encode_delimited(table, "\t")


def _encode_delimited(table: Table, delimiter: str) -> bytes:
    lines = [format_csv_line((column.name for column in table.columns), delimiter)]
    lines += (format_csv_line(map(_format_csv_value, row), delimiter) for row in table.rows)
    return "".join(lines).encode("utf-8", "backslashreplace")


def encode_jsonl(table: Table) -> bytes:
    """Encode each row as a JSON object, keyed by column name, on a line of its own."""
    names = [column.name for column in table.columns]
    encode = msgspec.json.Encoder().encode
    return b"".join(encode(dict(zip(names, row, strict=True))) + b"\n" for row in table.rows)


def encode_parquet(table: Table) -> bytes:
    """Encode the table as Apache Parquet. Its metadata has the grain and the meaning of each column."""
    try:
        arrow = import_module("pyarrow")
        parquet = import_module("pyarrow.parquet")
    except ImportError as error:
        message = "Parquet needs Arrow: pip install pyarrow; or write --to csv or --to jsonl"
        raise ComputerError(message) from error

    arrow_types = {"text": arrow.string(), "whole": arrow.int64(), "number": arrow.float64(), "yes-no": arrow.bool_()}
    fields = [
        arrow.field(column.name, arrow_types[column.kind], metadata={"meaning": column.meaning})
        for column in table.columns
    ]
    schema = arrow.schema(fields, metadata={"grain": table.grain})
    arrays = [
        arrow.array([row[index] for row in table.rows], type=arrow_types[column.kind])
        for index, column in enumerate(table.columns)
    ]

    sink = io.BytesIO()
    parquet.write_table(arrow.Table.from_arrays(arrays, schema=schema), sink, compression="zstd")
    return sink.getvalue()


def _format_csv_value(value: Value) -> str:
    if value is None:
        return ""
    if isinstance(value, bool):
        return "yes" if value else "no"
    if isinstance(value, str):
        return f"'{value}" if value.startswith(_FORMULA_PREFIXES) else value
    return repr(value)


_ENCODERS: Final[Mapping[Format, Callable[[Table], bytes]]] = {
    "csv": encode_csv,
    "excel": _encode_excel_csv,
    "jsonl": encode_jsonl,
    "parquet": encode_parquet,
}
