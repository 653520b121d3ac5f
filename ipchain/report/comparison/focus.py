"""Chooses which cells the top of a comparison's page shows when there are too many, and narrows the summary to them.

A cell is one combination of variants. Take three protocols with 4, 7 or 10 offices; the baseline is Raft with 4:

- The *line setting* is the first varied setting that is not a number: the protocol. Each value gets a line in charts.
- The *focus* is the cells that differ from the baseline only in that setting: the three protocols with 4 offices.
- The *sweep* is the first numeric setting: the number of offices. The main metric is plotted against it.
- The *far cells* are the counterparts of the focus at the other end of the sweep: the protocols with 10 offices.
"""

from collections.abc import Sequence
from typing import Annotated, Final

from msgspec import Meta, Struct
from msgspec.structs import replace

from ipchain.report.comparison.summary import AxisSummary, ComparisonSummary
from ipchain.report.comparison.variants import VariantNamer
from ipchain.report.data.series import sample_indices
from ipchain.report.page.words import Localizer
from ipchain.scenario.reading.binding import TRIAL_AXIS
from ipchain.sentences.catalogue import find_template
from ipchain.simulator.comparisons.comparison import Comparison
from ipchain.simulator.comparisons.swept import (
    Settings,
    find_numeric_settings,
    find_plot_settings,
    label_setting,
    parse_setting_numbers,
)

MAX_LINES: Final = 6
_OFFICES: Final = "offices"


class Focus(Struct, frozen=True, kw_only=True):
    """The cells that the top of the page shows, and the settings along which charts draw them."""

    settings: Annotated[Settings, Meta(description="the value of each setting that varies, by cell")]
    line_setting: Annotated[str, Meta(description="the setting that tells the lines apart")]
    cells: Annotated[tuple[str, ...], Meta(description="the cells that differ from the baseline only in line_setting")]
    sweep: Annotated[str, Meta(description="the first numeric setting; or empty")] = ""
    far_cells: Annotated[tuple[str, ...], Meta(description="their counterparts at the far end of the sweep")] = ()

    @property
    def lines(self) -> tuple[str, ...]:
        """The cells that get a line in charts, at most `MAX_LINES`.

        If the line setting is the sweep, they are spread evenly along it. Otherwise they are the first cells.
        """
        if self.line_setting == self.sweep:
            return tuple(self.cells[index] for index in sample_indices(len(self.cells), MAX_LINES))
        return self.cells[:MAX_LINES]

    def list_plotted_cells(self) -> list[str]:
        """List the cells that differ from the focused ones only along the sweep."""
        return _select_counterparts(self.settings, self.cells[0], (self.line_setting, self.sweep))


def choose_focus(comparison: Comparison) -> Focus:
    """Choose the cells at the top of the page."""
    settings, _ = find_plot_settings(comparison.scenario, comparison.cells, [_OFFICES])
    varied_settings = {path: values for path, values in settings.items() if len(set(values.values())) > 1}
    if not varied_settings:
        return Focus(settings={}, line_setting="", cells=tuple(comparison.cells))

    # The generated names of variants may be digits, too.
    numeric_paths = {setting.path for setting in find_numeric_settings(comparison.scenario, comparison.cells)}
    numeric_paths |= {_OFFICES, f"{TRIAL_AXIS}.{_OFFICES}"}
    varied_numeric_paths = [
        path for path in varied_settings if path in numeric_paths and parse_setting_numbers(varied_settings[path])
    ]
    sweep = varied_numeric_paths[0] if varied_numeric_paths else ""
    non_numeric_paths = (path for path in varied_settings if path not in varied_numeric_paths)
    # If every varied setting is a number, the last one tells the lines apart.
    line_setting = next(non_numeric_paths, None) or varied_numeric_paths[-1]
    cells = _select_counterparts(varied_settings, comparison.baseline, (line_setting,))
    focus = Focus(settings=varied_settings, line_setting=line_setting, cells=tuple(cells), sweep=sweep)
    # Far cells exist only if there is a sweep that the lines do not already show.
    if sweep in {"", line_setting}:
        return focus

    positions = parse_setting_numbers(varied_settings[sweep])
    far_cell = max(focus.list_plotted_cells(), key=lambda cell: abs(positions[cell] - positions[comparison.baseline]))
    if far_cell in cells:
        return focus
    return replace(focus, far_cells=tuple(_select_counterparts(varied_settings, far_cell, (line_setting,))))


def _select_counterparts(settings: Settings, cell: str, free_settings: Sequence[str]) -> list[str]:
    """Select the cells that differ from this one only in the free settings."""
    cells = list(next(iter(settings.values())))
    for path, values in settings.items():
        if path not in free_settings:
            cells = [other for other in cells if values[other] == values[cell]]
    return cells


class FocusNamer:
    """Names the lines of a focus, and what they have in common, in one language."""

    def __init__(self, focus: Focus, summary: ComparisonSummary, words: Localizer) -> None:
        self._focus = focus
        self._summary = summary
        self._words = words
        self._variants = VariantNamer(summary, words)
        self._variants_by_cell = {cell.name: cell.variant_by_axis for cell in summary.cells}

    def name_line(self, cell: str) -> str:
        """Name a focused cell by what distinguishes it from the others."""
        if not self._focus.line_setting:
            return self._variants.label_cell(cell)
        return self._name_value(self._focus.line_setting, cell, names_axis=False)

    def describe_fixed_settings(self, cell: str) -> str:
        """List the values of the other settings in this cell, such as `4 offices`. Empty if there are none."""
        paths = (path for path in self._focus.settings if path != self._focus.line_setting)
        return self._words.join_list(self._name_value(path, cell, names_axis=True) for path in paths)

    def narrow_summary(self, cells: Sequence[str]) -> ComparisonSummary:
        """Narrow the summary to cells that differ only in the setting of the lines, which becomes its only axis."""
        summary = self._summary
        axis = next(axis for axis in summary.axes if axis.key == _get_axis(self._focus.line_setting))
        variants = {cell: self._variants_by_cell[cell][axis.key] for cell in cells}
        labels = axis.labels
        if self._shares_axis(self._focus.line_setting) or self._focus.line_setting == _OFFICES:
            labels = {variant: self.name_line(cell) for cell, variant in variants.items()}

        return replace(
            summary,
            axes=(AxisSummary(axis.key, tuple(variants.values()), labels),),
            cells=tuple(
                replace(cell, variant_by_axis={axis.key: variants[cell.name]})
                for cell in summary.cells
                if cell.name in cells
            ),
            metrics=tuple(
                replace(metric, cells=tuple(estimate for estimate in metric.cells if estimate.cell in cells))
                for metric in summary.metrics
            ),
            checks=tuple(
                replace(check, cells=tuple(result for result in check.cells if result.cell in cells))
                for check in summary.checks
            ),
            questions=tuple(
                replace(question, replies=tuple(reply for reply in question.replies if reply.cell in cells))
                for question in summary.questions
            ),
        )

    def _shares_axis(self, path: str) -> bool:
        """Return whether several varied settings belong to the same axis as this one."""
        return sum(_get_axis(other) == _get_axis(path) for other in self._focus.settings) > 1

    def _name_value(self, path: str, cell: str, *, names_axis: bool) -> str:
        """Name the value of a setting in a cell. `names_axis` adds the axis where the value alone is unclear."""
        axis = _get_axis(path)
        variant = self._variants_by_cell[cell][axis]
        text = self._focus.settings[path][cell]
        path = path.removeprefix(f"{TRIAL_AXIS}.")
        if path == _OFFICES and text.isdigit():
            return self._words.say("comparison.office-count", count=int(text))
        if self._shares_axis(axis):
            protocol = find_template(self._words.language, "advice", f"name-{text}")
            if protocol and path == "consensus.protocol":
                return protocol
            return f"{label_setting(path, self._summary.written_settings, self._focus.settings)} = {text}"
        if names_axis:
            return self._variants.name_variants(axis, [variant])
        return self._variants.label_variant(axis, variant)


def _get_axis(path: str) -> str:
    """Return the axis to which a setting belongs: `consensus` for `consensus.protocol`."""
    return path.partition(".")[0]
