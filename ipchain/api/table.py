"""A table of results: plain rows at once, and the same table for pandas, polars, Arrow or a file when it is asked for.

Values are whole numbers, floats, text, yes or no, or missing (None); times are whole microseconds (`_us`), shares are
shares of 1. Iterating needs nothing installed. No library is imported before a view in it is asked for.

Not here: what the tables hold (`ipchain.report.run_tables`, `ipchain.report.comparison.tables`).
"""

import io
from collections.abc import Iterator, Mapping
from dataclasses import replace
from importlib import import_module
from importlib.util import find_spec
from itertools import compress, islice
from pathlib import Path
from typing import TYPE_CHECKING, Final, SupportsIndex, overload

from markupsafe import Markup

from ipchain.api.arguments import native, whole_number
from ipchain.api.errors import NoSuchName
from ipchain.api.notebook_html import rendered
from ipchain.errors import ComputerError, UsageError
from ipchain.report import tables
from ipchain.report.tables import Kind, Value, as_csv, as_parquet
from ipchain.sentences.amounts import format_count

if TYPE_CHECKING:
    import pandas as pd
    import polars as pl
    import pyarrow as pa  # type: ignore[import-untyped]  # pyarrow tells no types

SHOWN_ROWS: Final = 10
"""Rows that a notebook shows of a table."""

SHOWN_LETTERS: Final = 60
"""Letters that a notebook shows of a value; a digest in full would leave no room for its neighbours."""

_PANDAS: Final[Mapping[Kind, str]] = {"text": "string", "whole": "Int64", "number": "Float64", "yes-no": "boolean"}
"""Nullable types, so that integer columns with missing values stay integers."""


class Table:
    """Rows under named columns. `grain` says what one row stands for.

    Iterating gives a dictionary per row. `table[3]` is a row, `table["office"]` a column, and `table[:2]` a table.
    """

    __slots__ = ("_data",)

    def __init__(self, told: tables.Table) -> None:
        self._data = told

    def __setstate__(self, state: tuple[None, dict[str, tables.Table]]) -> None:
        (self._data,) = state[1].values()  # the first release pickled it under another name

    @property
    def name(self) -> str:
        """What the table is called; also the name of its file."""
        return self._data.name

    @property
    def grain(self) -> str:
        """What one row stands for."""
        return self._data.grain

    @property
    def columns(self) -> tuple[str, ...]:
        """The names of the columns, in order."""
        return tuple(column.name for column in self._data.columns)

    @property
    def meanings(self) -> Mapping[str, str]:
        """What each column says, in its unit."""
        return {column.name: column.meaning for column in self._data.columns}

    def to_csv(self, path: str | Path) -> Path:
        """Write the table as CSV (UTF-8, RFC 4180) and return its path.

        Text that a spreadsheet would take for a formula gets a leading apostrophe. Raises ComputerError.
        """
        where = Path(path)
        try:
            where.write_bytes(as_csv(self._data))
        except OSError as error:
            raise ComputerError(f"cannot write {where}: {error.strerror or type(error).__name__}") from error
        return where

    def to_pandas(self) -> "pd.DataFrame":
        """The table as a pandas frame, with types that know missing values. Raises ComputerError without pandas."""
        _need("pandas")
        import pandas as pd  # noqa: PLC0415 - an optional dependency

        rows, columns = self._data.rows, self._data.columns
        return pd.DataFrame(
            {
                column.name: pd.Series([row[place] for row in rows], dtype=_PANDAS[column.kind])
                for place, column in enumerate(columns)
            }
        )

    def to_polars(self) -> "pl.DataFrame":
        """The table as a polars frame. Raises ComputerError without polars."""
        _need("polars")
        import polars as pl  # noqa: PLC0415 - the same

        kinds = {"text": pl.String, "whole": pl.Int64, "number": pl.Float64, "yes-no": pl.Boolean}
        schema = {column.name: kinds[column.kind] for column in self._data.columns}
        return pl.DataFrame(self._data.rows, schema=schema, orient="row")

    def to_arrow(self) -> "pa.Table":
        """The table as an Arrow table: what its Parquet file holds. Raises ComputerError without pyarrow."""
        _need("pyarrow")
        found: pa.Table = import_module("pyarrow.parquet").read_table(io.BytesIO(as_parquet(self._data)))
        return found

    def __len__(self) -> int:
        return len(self._data.rows)

    def __iter__(self) -> Iterator[dict[str, Value]]:
        names = self.columns
        for row in self._data.rows:
            yield dict(zip(names, row, strict=True))

    @overload
    def __getitem__(self, which: SupportsIndex) -> dict[str, Value]: ...

    @overload
    def __getitem__(self, which: str) -> tuple[Value, ...]: ...

    @overload
    def __getitem__(self, which: slice | list[int] | list[str]) -> "Table": ...

    def __getitem__(self, which: object) -> "dict[str, Value] | tuple[Value, ...] | Table":
        key, rows = native(which), self._data.rows
        if isinstance(key, str):
            place = self._column(key)
            return tuple(row[place] for row in rows)
        if isinstance(key, slice):
            bounds = (None if one is None else whole_number(one, "a row") for one in (key.start, key.stop, key.step))
            return Table(replace(self._data, rows=rows[slice(*bounds)]))
        if isinstance(key, list | range):
            return Table(self._selected([native(one) for one in key]))
        return dict(zip(self.columns, self._row(key), strict=True))

    def _selected(self, keys: list[object]) -> tables.Table:
        """The columns of these names, the rows of these numbers, or the rows where a mask is true."""
        table = self._data
        if keys and all(isinstance(key, str) for key in keys):
            places = [self._column(str(key)) for key in keys]
            rows = tuple(tuple(row[place] for place in places) for row in table.rows)
            return replace(table, columns=tuple(table.columns[place] for place in places), rows=rows)
        if keys and all(isinstance(key, bool) for key in keys):
            if len(keys) != len(self):
                raise UsageError(f"the mask has {len(keys)} values, and the table {len(self)} rows")
            return replace(table, rows=tuple(compress(table.rows, keys)))
        return replace(table, rows=tuple(map(self._row, keys)))

    def _column(self, name: str) -> int:
        if name not in self.columns:
            raise NoSuchName("column", name, self.columns)
        return self.columns.index(name)

    def _row(self, key: object) -> tuple[Value, ...]:
        index = whole_number(key, "a row")
        if not -len(self) <= index < len(self):
            raise IndexError(f"there is no row {index}; the table '{self.name}' has {len(self)}")
        return self._data.rows[index]

    def __eq__(self, other: object) -> bool:
        return isinstance(other, Table) and self._data == other._data

    __hash__ = None  # type: ignore[assignment]  # a table is compared by its rows, and may be very long

    def __repr__(self) -> str:
        rows = len(self)
        return f"Table({self.name}: {format_count(rows, 'row')}, one for each {self.grain})"

    def _repr_html_(self) -> Markup:
        return rendered(
            "table.html.j2",
            table=self,
            columns=self._data.columns,
            rows=[[_shown(value) for value in row] for row in islice(self._data.rows, SHOWN_ROWS)],
            more=max(0, len(self) - SHOWN_ROWS),
        )


def _shown(value: Value) -> str:
    """As a notebook shows it: yes and no as words, what is missing as nothing."""
    if value is None:
        return ""
    if isinstance(value, bool):
        return "yes" if value else "no"
    text = f"{value:.6g}" if isinstance(value, float) else str(value)
    return text if len(text) <= SHOWN_LETTERS else f"{text[: SHOWN_LETTERS // 3]}…"


def _need(library: str) -> None:
    """Raise ComputerError with the command that installs the library, where it is missing."""
    if find_spec(library) is None:
        command = f"pip install {library}"
        raise ComputerError(f"this view needs {library}, which is not installed: {command}; to_csv() needs nothing")
