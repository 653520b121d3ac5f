"""`ipchain.load_runs("runs/")`: all stored runs below a folder as one table.

Other folders are skipped. A damaged run raises an error, so that its figures do not mix with valid ones.
"""

from collections.abc import Iterator
from pathlib import Path
from typing import Final

from ipchain.api.table import Table
from ipchain.errors import UsageError
from ipchain.report import run_tables, tables
from ipchain.report.comparison import tables as comparison_tables
from ipchain.report.comparison.folder import is_comparison, read_comparison
from ipchain.report.folder import PROVENANCE
from ipchain.report.result_folder import ResultFolder
from ipchain.report.run_folder import read_summary
from ipchain.report.tables import Column, Value
from ipchain.scenario.files import names_a_folder

_RUN: Final = Column("run", "text", "the folder of the run; of a comparison: folder/cell/seed")
_HEAD: Final = (
    *("run", "scenario", "cell", "seed", "verdict", "ended", "ended_at_us", "warm_up_us", "settled"),
    "trace_sha256",
)
_AXES_AFTER: Final = 3
_OURS: Final = ("summary.json", PROVENANCE, "scenario.resolved.yaml")
"""Files that identify a run folder."""


def load_runs(runs: str | Path = "runs") -> Table:
    """One row for each run below this folder, in the order of their names: verdict, hash, every figure.

    Raises UsageError where there is no such folder, DamagedRun for a run that is not what a run writes.
    """
    below = Path(runs)
    if not names_a_folder(below):
        raise UsageError(f"there is no folder {below}; 'ipchain run' and r.save() make one")
    return _together([one for folder in _folders(below) for one in _runs_of(folder)])


def _folders(below: Path) -> Iterator[Path]:
    for folder in sorted(below.iterdir()):
        # `latest` links to a run that is listed anyway; hidden folders are still being written.
        if folder.is_dir() and not folder.is_symlink() and not folder.name.startswith("."):
            yield folder


def _runs_of(folder: Path) -> Iterator[tables.Table]:
    if not any((folder / name).exists() for name in _OURS):
        return
    if is_comparison(folder):
        comparison = read_comparison(folder)
        table = comparison_tables.runs_table(comparison)
        names = [f"{folder.name}/{run.cell}/{run.seed}" for run in comparison.runs]
        scenario = Column("scenario", "text", "name of the scenario")
        rows = tuple((name, comparison.scenario.name, *row) for name, row in zip(names, table.rows, strict=True))
        yield tables.Table("runs", "run", (_RUN, scenario, *table.columns), rows)
        return
    table = run_tables.runs_table(read_summary(folder))
    ResultFolder(folder).read("scenario.resolved.yaml", bytes)  # no row needs it, but the run is damaged without it
    yield tables.Table("runs", "run", (_RUN, *table.columns), tuple((folder.name, *row) for row in table.rows))


def _together(found: list[tables.Table]) -> Table:
    """All rows under all columns: what every run has, then axes, then figures in the order in which they come up."""
    columns = {column.name: column for table in found for column in table.columns}
    head = [name for name in _HEAD if name in columns]
    rest = [name for name in columns if name not in _HEAD]
    axes = [name for name in rest if columns[name].kind == "text"]
    figures = [name for name in rest if columns[name].kind == "number"]
    names = [*head[:_AXES_AFTER], *axes, *head[_AXES_AFTER:], *figures]
    rows: list[tuple[Value, ...]] = []
    for table in found:
        places = {column.name: place for place, column in enumerate(table.columns)}
        rows += [tuple(row[places[name]] if name in places else None for name in names) for row in table.rows]
    return Table(tables.Table("runs", "run", tuple(columns[name] for name in names), tuple(rows)))
