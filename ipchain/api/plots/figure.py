"""What all plots share: the figure, its colours and its units."""

import io
from collections.abc import Iterable
from typing import Any, Final

from matplotlib.axes import Axes
from matplotlib.figure import Figure

from ipchain.sentences.visible_text import escape_controls

_COLOURS: Final = ("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000")
"""Okabe and Ito's colours, which people with colour blindness can tell apart."""
_MARKERS: Final = "osD^vP"
_DASHES: Final = ("-", "--", "-.", ":")
_MOST_COLUMNS: Final = 4


class Plot(Figure):
    """A figure that a notebook shows, and that needs neither `pyplot` nor a screen."""

    def _repr_png_(self) -> bytes:
        picture = io.BytesIO()
        self.savefig(picture, format="png")
        return picture.getvalue()


def panels(count: int, note: str) -> tuple[Plot, list[Axes]]:
    """A figure whose panels share both scales, with the note at its foot."""
    columns = min(count, _MOST_COLUMNS)
    rows = -(-count // columns)
    figure = Plot(figsize=(max(7, 3 * columns + 1.5), 3.2 * rows + 0.6), layout="constrained")
    every: list[Axes] = []
    for place in range(1, count + 1):
        first = every[0] if every else None
        every.append(axes := figure.add_subplot(rows, columns, place, sharex=first, sharey=first))
        axes.spines[["top", "right"]].set_visible(False)
        axes.grid(alpha=0.25)
    figure.supxlabel(f"{note} Simulated, no legal effect.".strip(), fontsize="small", color="0.35")
    return figure, every


def finish(figure: Plot, x_label: str, y_label: str, legend: str = "") -> Plot:
    """Label the panels, and add one legend for all."""
    handles: dict[str, Any] = {}
    for place, axes in enumerate(figure.axes):
        axes.set_xlabel(literal(x_label))
        if place % _MOST_COLUMNS == 0:
            axes.set_ylabel(literal(y_label))
        found, labels = axes.get_legend_handles_labels()
        handles |= zip(labels, found, strict=True)
    if handles:
        figure.legend(handles.values(), handles, title=literal(legend), loc="outside right upper", frameon=False)
    return figure


def style(number: int, *, is_marked: bool = False) -> dict[str, Any]:
    """The look of a series. It differs in more than colour, for print."""
    look = {"color": _COLOURS[number % len(_COLOURS)], "linestyle": _DASHES[number % len(_DASHES)]}
    return look | {"marker": _MARKERS[number % len(_MARKERS)]} if is_marked else look


def scale(name: str, unit: str, values: Iterable[float]) -> tuple[float, str]:
    """The factor that makes these values easy to read, and the label of their axis."""
    if unit == "us":
        return (1e-6, f"{name} (s)") if max(values, default=0) >= 2e6 else (1e-3, f"{name} (ms)")
    return (100, f"{name} (%)") if unit == "share" else (1, f"{name} ({unit})" if unit else name)


def literal(text: str) -> str:
    """Text that Matplotlib does not take for a formula."""
    return escape_controls(text).replace("$", r"\$")
