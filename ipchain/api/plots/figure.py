"""Matplotlib helpers that all plots share: the grid of panels, the styles of series, and the units of axes."""

import io
from collections.abc import Iterable
from math import ceil
from typing import Any, Final

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from ipchain.sentences.visible_text import escape_controls

_COLOURS: Final = ("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000")
"""Okabe and Ito's colours, which people with colour blindness can tell apart."""
_MARKERS: Final = "osD^vP"
_DASHES: Final = ("-", "--", "-.", ":")
_MAX_COLUMNS: Final = 4


class Plot(Figure):
    """A figure that a notebook can display, and that needs neither `pyplot` nor a screen."""

    def _repr_png_(self) -> bytes:
        picture = io.BytesIO()
        self.savefig(picture, format="png")
        return picture.getvalue()


def create_panels(count: int, note: str) -> tuple[Plot, list[Axes]]:
    """Create a figure with `count` panels that share both axes, and the note as its footer."""
    columns = min(count, _MAX_COLUMNS)
    rows = ceil(count / columns)
    figure = Plot(figsize=(max(7, 3 * columns + 1.5), 3.2 * rows + 0.6), layout="constrained")

    all_axes: list[Axes] = []
    for position in range(1, count + 1):
        first_axes = all_axes[0] if all_axes else None
        axes = figure.add_subplot(rows, columns, position, sharex=first_axes, sharey=first_axes)
        axes.spines[["top", "right"]].set_visible(False)
        axes.grid(alpha=0.25)
        all_axes.append(axes)

    figure.supxlabel(f"{note} Simulated, no legal effect.".strip(), fontsize="small", color="0.35")
    return figure, all_axes


def add_labels_and_legend(figure: Plot, x_label: str, y_label: str, legend_title: str = "") -> Plot:
    """Label the panels, and add one legend for all."""
    handles_by_label: dict[str, Any] = {}
    for index, axes in enumerate(figure.axes):
        axes.set_xlabel(escape_plot_text(x_label))
        if index % _MAX_COLUMNS == 0:
            axes.set_ylabel(escape_plot_text(y_label))
        handles, labels = axes.get_legend_handles_labels()
        handles_by_label |= zip(labels, handles, strict=True)
    if handles_by_label:
        figure.legend(
            handles_by_label.values(),
            handles_by_label,
            title=escape_plot_text(legend_title),
            loc="outside right upper",
            frameon=False,
        )
    return figure


def choose_series_style(index: int, *, is_marked: bool = False) -> dict[str, Any]:
    """Choose the Matplotlib options of a series. Series differ in more than colour, so that they can be printed."""
    options = {"color": _COLOURS[index % len(_COLOURS)], "linestyle": _DASHES[index % len(_DASHES)]}
    return options | {"marker": _MARKERS[index % len(_MARKERS)]} if is_marked else options


def choose_axis_scale(name: str, unit: str, values: Iterable[float]) -> tuple[float, str]:
    """Choose a factor that makes these values easy to read, and return it with the label of their axis."""
    if unit == "us":
        if max(values, default=0) >= 2e6:
            return 1e-6, _add_unit(name, "s")
        return 1e-3, _add_unit(name, "ms")
    if unit == "share":
        return 100, _add_unit(name, "%")
    return 1, _add_unit(name, unit) if unit else name


def _add_unit(name: str, unit: str) -> str:
    """Append the unit in parentheses, or inside those that end the name: `commit latency (p95, ms)`."""
    return f"{name[:-1]}, {unit})" if name.endswith(")") else f"{name} ({unit})"


def escape_plot_text(text: str) -> str:
    """Escape control characters, and the dollar signs that Matplotlib would take for a formula."""
    return escape_controls(text).replace("$", r"\$")
