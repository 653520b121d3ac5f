"""Plots of a comparison: means with their intervals over a setting or a second figure, or the spread of the seeds."""

import re
from collections.abc import Mapping, Sequence
from math import nan
from typing import Any

from matplotlib.axes import Axes

from ipchain.api.errors import NoSuchName
from ipchain.api.plots.figure import Plot, finish, literal, panels, scale, style
from ipchain.api.table import Table
from ipchain.errors import UsageError
from ipchain.experiment.comparisons.swept import Settings
from ipchain.sentences.amounts import format_count

Row = Mapping[str, Any]
Numbers = Mapping[str, Mapping[str, float]]
"""By setting, the number of each cell that orders the points of two figures."""


def plot_comparison(
    summary: Table,
    runs: Table,
    settings: Settings,
    numbers: Numbers,
    kind: str,
    x: str | Table,
    line: str,
    *,
    log: bool,
) -> Plot:
    """`x` is a setting, or the summary of a second figure. Other settings than it and `line` get panels.

    Raises UsageError.
    """
    rows: dict[Any, Row] = {row["cell"]: row for row in summary}
    first = next(iter(rows.values()))
    name = str(first["figure"])
    samples: dict[Any, list[Any]] = {cell: [] for cell in rows}
    for run in runs:
        if run.get(name) is not None:
            samples[run["cell"]].append(run[name])
    factor, label = scale(name, first["unit"], (value for values in samples.values() for value in values))
    if kind != "lines" and x != "":
        raise UsageError("a distribution has the figure along x; choose only its 'line'")
    across: dict[Any, Row] = {} if isinstance(x, str) else {row["cell"]: row for row in x}
    x, line = _roles(settings, numbers, x if isinstance(x, str) else "", line, has_x=kind == "lines")
    x_factor, x_label = 1.0, x
    if second := next(iter(across.values()), None):
        x_factor, x_label = scale(second["figure"], second["unit"], (row["estimate"] or 0 for row in across.values()))
    groups: dict[str, dict[str, list[str]]] = {}
    for cell in rows:
        title = "\n".join(literal(f"{one} = {of[cell]}") for one, of in settings.items() if one not in {x, line})
        groups.setdefault(title, {}).setdefault(settings[line][cell] if line else "", []).append(cell)
    lines = list(dict.fromkeys(settings[line].values())) if line else [""]
    figure, every = panels(len(groups), _note(list(rows.values()), runs, kind))
    failed = {str(run["cell"]) for run in runs if run["verdict"] == "does-not-hold"}
    for axes, (title, series) in zip(every, groups.items(), strict=True):
        axes.set_title(title, fontsize="medium")
        for value, cells in series.items():
            look: dict[str, Any] = style(lines.index(value), is_marked=kind == "lines") | {"label": literal(value)}
            if across:
                ordered = sorted(cells, key=lambda cell: numbers.get(x, {}).get(cell, 0))
                points = [(_spread(across[cell], x_factor), _spread(rows[cell], factor)) for cell in ordered]
                look |= {} if _is_swept(x, settings, numbers) else {"linestyle": "none"}
                _curve(
                    axes, points, [settings[x][cell] for cell in ordered], [cell in failed for cell in ordered], look
                )
            elif kind == "lines":
                _line(axes, [rows[cell] for cell in cells], settings[x], factor, look, failed)
            elif values := [one * factor for cell in cells for one in samples[cell]]:
                axes.ecdf(values, **look)
    if log:
        every[0].set(**{"yscale" if kind == "lines" else "xscale": "log"})
    elif kind == "lines":
        every[0].set_ylim(bottom=min(0, every[0].get_ylim()[0]))
    return finish(figure, x_label, label, line) if kind == "lines" else finish(figure, label, "share of runs", line)


def _roles(settings: Settings, numbers: Numbers, x: str, line: str, *, has_x: bool) -> tuple[str, str]:
    """By default the first setting with numbers runs along x, and one without them gives the lines."""
    x, line = _setting(x, settings), _setting(line, settings)
    if x and x == line:
        raise UsageError(f"x and line are both '{x}'; name two different settings")
    free = sorted(
        (one for one in settings if one not in {x, line}), key=lambda one: not _is_swept(one, settings, numbers)
    )
    if has_x and not x:
        x = free.pop(0) if free else line
    return x, line or (free[-1] if free else "")


def _is_swept(setting: str, settings: Settings, numbers: Numbers) -> bool:
    return setting in numbers or bool(_numbers(settings[setting]))


def _setting(wanted: str, settings: Settings) -> str:
    """The setting of this name, or the only one below this key."""
    below = [one for one in settings if one.startswith(f"{wanted}.")]
    if wanted and wanted not in settings and len(below) != 1:
        raise NoSuchName("setting that varies", wanted, settings)
    return wanted if not wanted or wanted in settings else below[0]


def _numbers(values: Mapping[str, str]) -> dict[str, float]:
    """The number in each value if all have one and the same unit; else empty."""
    found = {text: re.fullmatch(r"(\d+(?:\.\d+)?) ?(\D*)", text) for text in values.values()}
    numbers = {text: float(one[1]) for text, one in found.items() if one}
    return numbers if len(numbers) == len(found) and len({one[2] for one in found.values() if one}) == 1 else {}


def _line(
    axes: Axes, rows: Sequence[Row], along: Mapping[str, str], factor: float, look: dict[str, Any], failed: set[str]
) -> None:
    """Values that do not begin with a number have no order, so their points are not joined."""
    places = _numbers(along) or {text: place for place, text in enumerate(dict.fromkeys(along.values()))}
    rows = sorted(rows, key=lambda row: places[along[row["cell"]]])
    at = [places[along[row["cell"]]] for row in rows]
    mean, low, high = zip(*(_spread(row, factor) for row in rows), strict=True)
    is_joined = all(text[:1].isdigit() for text in places)
    axes.plot(at, mean, markersize=4, **(look if is_joined else look | {"linestyle": "none"}))
    axes.vlines(at, low, high, color=look["color"])
    if is_joined:
        axes.fill_between(at, low, high, color=look["color"], alpha=0.18, linewidth=0)
    for row, place, value in zip(rows, at, mean, strict=True):
        if row["cell"] in failed:
            axes.plot(place, value, "kx", markersize=10, label="a run does not hold")
    axes.set_xticks(list(places.values()), [literal(text) for text in places])


def _spread(row: Row, factor: float) -> list[float]:
    return [nan if row[key] is None else row[key] * factor for key in ("estimate", "low", "high")]


def _curve(
    axes: Axes,
    points: Sequence[tuple[list[float], list[float]]],
    labels: Sequence[str],
    failed: Sequence[bool],
    look: dict[str, Any],
) -> None:
    """Points of two figures, each with both intervals and the value of the setting that led to it."""
    axes.plot([x[0] for x, _ in points], [y[0] for _, y in points], markersize=4, **look)
    for ((x, left, right), (y, low, high)), label, has_failed in zip(points, labels, failed, strict=True):
        axes.hlines(y, left, right, color=look["color"])
        axes.vlines(x, low, high, color=look["color"])
        axes.annotate(literal(label), (x, y), (4, 4), textcoords="offset points", fontsize="small", color=look["color"])
        if has_failed:
            axes.plot(x, y, "kx", markersize=10, label="a run does not hold")


def _note(rows: Sequence[Row], runs: Table, kind: str) -> str:
    least, most = min(row["n"] for row in rows), max(row["n"] for row in rows)
    seeds = format_count(most, "seed") if least == most else f"{least} to {most} seeds"
    if kind != "lines":
        failed = runs["verdict"].count("does-not-hold")
        return f"{seeds} in each cell{f'; {failed} runs do not hold' if failed else ''}."
    missing = sum(row["low"] is None for row in rows)
    intervals = f"{rows[0]['confidence']:.0%} intervals{f', none for {missing} cells' if missing else ''}"
    return f"Means of {seeds}; {intervals}."
