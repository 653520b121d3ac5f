"""`ipchain.load_runs("runs/")`: all stored runs below a folder as one table.

Other folders are skipped. A damaged run raises an error, so that its metrics do not mix with valid ones.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Final

from ipchain.api.table import Table
from ipchain.errors import UsageError
from ipchain.foundation.folder_search import is_stored_run
from ipchain.foundation.user_files import PROVENANCE
from ipchain.report import run_tables, tables
from ipchain.report.comparison import tables as comparison_tables
from ipchain.report.comparison.folder import read_comparison
from ipchain.report.request_counts import LOWER_BOUNDS_COLUMN, REQUEST_COLUMNS
from ipchain.report.result_folder import ResultFolder, is_comparison
from ipchain.report.run_folder import read_summary
from ipchain.report.run_lookup import find_run_folder
from ipchain.report.tables import Column, Value
from ipchain.scenario.files import names_a_folder

_RUN_COLUMN: Final = Column("run", "text", "the folder of the run; of a comparison: folder/cell/seed")
_COMMON_COLUMNS: Final = (
    *("run", "scenario", "cell", "seed", "verdict", "ended", "ended_at_us", "warm_up_us", "settled"),
    "trace_sha256",
)
_COLUMNS_BEFORE_AXES: Final = 3
_RUN_FOLDER_FILES: Final = ("summary.json", PROVENANCE, "scenario.resolved.yaml")
"""Files that identify a run folder."""


def load_runs(runs: str | Path = "runs") -> Table:
    """Read saved runs and comparisons into one table. Nothing is run.

    Args:
        runs: A folder whose subfolders hold runs and comparisons, or a single one, such as `"latest"`. Other subfolders
            are skipped.

    Returns:
        One row for each run, in the order of the folders' names, with its seed, verdict, trace hash and metrics.

    Raises:
        UsageError: There is no such folder.
        DamagedRun: A run's files are missing or damaged.
    """
    root = find_run_folder(runs)
    if not names_a_folder(root):
        raise UsageError(f"there is no folder {root}; 'ipchain run' and r.save() make one")
    folders = [root.resolve()] if is_stored_run(root) else _list_folders(root)
    return _merge_tables([table for folder in folders for table in _read_runs(folder)])


def _list_folders(root: Path) -> Iterator[Path]:
    for folder in sorted(root.iterdir()):
        # `latest` links to a run that is listed anyway; hidden folders are still being written.
        if folder.is_dir() and not folder.is_symlink() and not folder.name.startswith("."):
            yield folder


def _read_runs(folder: Path) -> Iterator[tables.Table]:
    """Yield the table of a stored run or comparison, or nothing for any other folder."""
    if not any((folder / name).exists() for name in _RUN_FOLDER_FILES):
        return

    if is_comparison(folder):
        comparison = read_comparison(folder)
        table = comparison_tables.build_runs_table(comparison)
        names = [f"{folder.name}/{run.cell}/{run.seed}" for run in comparison.runs]
        scenario_column = Column("scenario", "text", "name of the scenario")
        rows = tuple((name, comparison.scenario.name, *row) for name, row in zip(names, table.rows, strict=True))
        yield tables.Table("runs", "run", (_RUN_COLUMN, scenario_column, *table.columns), rows)
        return

    table = run_tables.build_runs_table(read_summary(folder))
    ResultFolder(folder).read("scenario.resolved.yaml", bytes)  # no row needs it, but the run is damaged without it
    yield tables.Table("runs", "run", (_RUN_COLUMN, *table.columns), tuple((folder.name, *row) for row in table.rows))


def _merge_tables(source_tables: list[tables.Table]) -> Table:
    """Concatenate the tables. Common columns and comparison axes come first, then the metrics as they first appear."""
    columns = {column.name: column for table in source_tables for column in table.columns}
    common_names = [name for name in _COMMON_COLUMNS if name in columns]
    last_columns = (*REQUEST_COLUMNS, LOWER_BOUNDS_COLUMN, comparison_tables.WORST_OFFICE_COLUMN)
    last_names = [column.name for column in last_columns if column.name in columns]
    other_names = [name for name in columns if name not in {*_COMMON_COLUMNS, *last_names}]
    axes = [name for name in other_names if columns[name].kind == "text"]
    metrics = [name for name in other_names if columns[name].kind == "number"]
    names = [*common_names[:_COLUMNS_BEFORE_AXES], *axes, *common_names[_COLUMNS_BEFORE_AXES:], *metrics, *last_names]

    rows: list[tuple[Value, ...]] = []
    for table in source_tables:
        table_names = [column.name for column in table.columns]
        for row in table.rows:
            values_by_name = dict(zip(table_names, row, strict=False))
            rows.append(tuple(map(values_by_name.get, names)))
    return Table(tables.Table("runs", "run", tuple(columns[name] for name in names), tuple(rows)))
