"""Plots of one run: the latency of its requests, over time or as a cumulative distribution."""

from collections.abc import Sequence
from typing import Any, Final

from ipchain.api.plots.figure import (
    Plot,
    add_labels_and_legend,
    choose_axis_scale,
    choose_series_style,
    create_panels,
    escape_plot_text,
)
from ipchain.api.table import Table
from ipchain.errors import UsageError
from ipchain.foundation.names import SECOND, Micros

_MAX_DEFAULT_SERIES: Final = 7


def plot_run(
    requests: Table, faults: Sequence[tuple[Micros, Micros]], ended_at_us: Micros, kind: str, by: str | None
) -> Plot:
    """Plot one series for each value of the column `by`; by default for each office, if they are few.

    `faults` are the start and end times of the periods to shade. Raises UsageError if there are no requests.
    """
    rows: list[dict[str, Any]] = list(requests)
    if not rows:
        raise UsageError("this run has no requests to plot; give it 'steps' or 'load'")
    if by is None:
        by = "at_office" if len(set(requests["at_office"])) <= _MAX_DEFAULT_SERIES else ""

    series: dict[str, list[dict[str, Any]]] = {}
    series_names = requests[by] if by else ["all"] * len(rows)
    for name, row in zip(series_names, rows, strict=True):
        series.setdefault(escape_plot_text(str(name or "none")), []).append(row)

    undecided = [row["due_us"] / SECOND for row in rows if row["final_us"] is None]
    factor, label = choose_axis_scale("commit latency", "us", _list_latencies_us(rows))
    figure, (axes,) = create_panels(1, f"{len(rows):,} requests, {len(undecided):,} not committed at the end.")
    for index, (name, series_rows) in enumerate(sorted(series.items())):
        latencies = [latency_us * factor for latency_us in _list_latencies_us(series_rows)]
        if kind == "distribution":
            # Requests that never became final keep the curve below 100 %.
            percentages = [100 * rank / len(series_rows) for rank in range(len(latencies) + 1)]
            steps = [min(latencies, default=0), *sorted(latencies)]
            axes.step(steps, percentages, where="post", label=name, **choose_series_style(index))
        else:
            due_times = [row["due_us"] / SECOND for row in series_rows if row["final_us"] is not None]
            options: dict[str, Any] = choose_series_style(index, is_marked=True) | {
                "linestyle": "none",
                "markersize": 3,
            }
            axes.plot(due_times, latencies, label=name, **options)
    if kind == "distribution":
        axes.set_ylim(0, 102)
        return add_labels_and_legend(figure, label, "requests (%)", by)

    for began_us, ended_us in faults:
        axes.axvspan(began_us / SECOND, ended_us / SECOND, color="0.88", zorder=0, label="fault")
    if undecided:
        at_the_top = axes.get_xaxis_transform()
        axes.plot(undecided, [1] * len(undecided), "kx", transform=at_the_top, clip_on=False, label="not committed")
    axes.set_xlim(0, max(1, ended_at_us) / SECOND)
    axes.set_ylim(bottom=0)
    return add_labels_and_legend(figure, "due at (s)", label, by)


def _list_latencies_us(rows: Sequence[dict[str, Any]]) -> list[Micros]:
    return [row["final_us"] - row["due_us"] for row in rows if row["final_us"] is not None]
