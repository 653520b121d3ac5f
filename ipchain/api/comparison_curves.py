"""The data of a comparison's figures as tables: throughput over time, the latency distribution, and downtime."""

from collections.abc import Iterator, Sequence

from ipchain.report.comparison.tables import add_swept_columns
from ipchain.report.tables import Column, Table, Value
from ipchain.simulator.comparisons.comparison import Comparison
from ipchain.simulator.comparisons.pooled_curves import CellCurves, pool_curves


def pool_all_curves(comparison: Comparison) -> dict[str, CellCurves]:
    """Pool the runs of each cell. A cell is left out if its runs have no curves."""
    pooled = {cell: pool_curves(comparison.list_runs(cell)) for cell in comparison.cells}
    return {cell: curves for cell, curves in pooled.items() if curves is not None}


def build_throughput_table(comparison: Comparison) -> Table:
    """Build a table with a row for each cell and slot of time."""
    columns = (
        Column("since_us", "whole", "start of the slot"),
        Column("until_us", "whole", "end of the slot"),
        Column("offered", "number", "requests due per second, mean over the runs"),
        Column("committed", "number", "requests committed per second, mean over the runs"),
    )
    rows = (
        (cell, slot.since_us, slot.until_us, slot.offered, slot.committed)
        for cell, curves in pool_all_curves(comparison).items()
        for slot in curves.slots
    )
    return _build_table(comparison, "throughput", "cell x slot", columns, rows)


def build_distribution_table(comparison: Comparison) -> Table:
    """Build a table with a row for each point of each cell's latency distribution."""
    columns = (
        Column("latency_us", "whole", "commit latency"),
        Column("share", "number", "of the requests of all runs, those committed within it; at most 0.01 too low"),
        Column("requests", "whole", "the committed and the pending requests of all runs"),
        Column("pending", "whole", "those that were still pending at the end"),
    )
    rows = (
        (cell, latency_us, share, curves.request_count, curves.pending_count)
        for cell, curves in pool_all_curves(comparison).items()
        for latency_us, share in curves.distribution
    )
    return _build_table(comparison, "latency_distribution", "cell x latency", columns, rows)


def build_downtime_table(comparison: Comparison) -> Table:
    """Build a table with a row for each period of downtime in each run."""
    columns = (
        Column("seed", "whole", "the seed of the run"),
        Column("since_us", "whole", "start of the period"),
        Column("until_us", "whole", "end of the period, or of the run"),
    )
    rows = ((run.cell, run.seed, *period) for run in comparison.runs if run.curves for period in run.curves.downtime)
    return _build_table(comparison, "downtime", "run x period", columns, rows)


def _build_table(
    comparison: Comparison, name: str, grain: str, columns: Sequence[Column], rows: Iterator[tuple[Value, ...]]
) -> Table:
    """Build a table from rows that begin with their cell, and add its variants and swept settings."""
    axis_columns = (Column(axis.key, "text", "variant of this axis") for axis in comparison.plan.axes)
    all_columns = (Column("cell", "text", "name of the cell"), *axis_columns, *columns)
    full_rows = tuple((cell, *dict(comparison.cells[str(cell)].cell).values(), *values) for cell, *values in rows)
    return add_swept_columns(Table(name, grain, all_columns, full_rows), comparison)
