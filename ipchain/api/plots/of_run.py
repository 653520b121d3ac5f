"""Plots of one run: how long its requests took, over time or as distributions."""

from collections.abc import Sequence
from typing import Any, Final

from ipchain.api.plots.figure import Plot, finish, literal, panels, scale, style
from ipchain.api.table import Table
from ipchain.errors import UsageError
from ipchain.names import SECOND, Micros

_MOST_SERIES: Final = 7


def plot_run(
    requests: Table, faults: Sequence[tuple[Micros, Micros]], ended_at_us: Micros, kind: str, by: str | None
) -> Plot:
    """One series for each value of the column `by`; by default for each office, if they are few. Raises UsageError."""
    rows: list[dict[str, Any]] = list(requests)
    if not rows:
        raise UsageError("this run has no requests to plot; give it 'steps' or 'load'")
    if by is None:
        by = "at_office" if len(set(requests["at_office"])) <= _MOST_SERIES else ""
    series: dict[str, list[dict[str, Any]]] = {}
    for name, row in zip(requests[by] if by else ["all"] * len(rows), rows, strict=True):
        series.setdefault(literal(str(name or "none")), []).append(row)
    undecided = [row["due_us"] / SECOND for row in rows if row["final_us"] is None]
    factor, label = scale("time to final", "us", _times_us(rows))
    figure, (axes,) = panels(1, f"{len(rows):,} requests, {len(undecided):,} not final at the end.")
    for number, (name, own) in enumerate(sorted(series.items())):
        times = [time_us * factor for time_us in _times_us(own)]
        if kind == "distribution":
            # Requests that never became final keep the curve below 100 %.
            shares = [100 * rank / len(own) for rank in range(len(times) + 1)]
            axes.step([min(times, default=0), *sorted(times)], shares, where="post", label=name, **style(number))
        else:
            due = [row["due_us"] / SECOND for row in own if row["final_us"] is not None]
            look: dict[str, Any] = style(number, is_marked=True) | {"linestyle": "none", "markersize": 3}
            axes.plot(due, times, label=name, **look)
    if kind == "distribution":
        axes.set_ylim(0, 102)
        return finish(figure, label, "requests (%)", by)
    for began_us, ended_us in faults:
        axes.axvspan(began_us / SECOND, ended_us / SECOND, color="0.88", zorder=0, label="fault")
    if undecided:
        at_the_top = axes.get_xaxis_transform()
        axes.plot(undecided, [1] * len(undecided), "kx", transform=at_the_top, clip_on=False, label="not final")
    axes.set_xlim(0, max(1, ended_at_us) / SECOND)
    axes.set_ylim(bottom=0)
    return finish(figure, "due at (s)", label, by)


def _times_us(rows: Sequence[dict[str, Any]]) -> list[Micros]:
    return [row["final_us"] - row["due_us"] for row in rows if row["final_us"] is not None]
