"""The figures of a comparison on its page: bars beside the cells, plots, and intervals and tests in folds.

A metric needs no code here: its name comes from the catalogue, and its unit decides how amounts are written.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from ipchain.metrics.statistics import Why
from ipchain.report.charts.scale import rounded
from ipchain.report.charts.scatter import Dimension, Point, Range, scatter
from ipchain.report.comparison.answer import figure_name
from ipchain.report.comparison.contrasts import telling_figures
from ipchain.report.comparison.data import ComparisonShown, PlotShown
from ipchain.report.comparison.summary import ComparisonSummary, DifferenceTold, FigureInCell, FigureTold, Spread
from ipchain.report.comparison.variants import Variants
from ipchain.report.comparison.wording import UNIT, amount_of
from ipchain.report.document.blocks import (
    Bar,
    Block,
    Code,
    Figure,
    Finding,
    GridCell,
    Heading,
    Paragraph,
    Table,
    add_notes,
)
from ipchain.report.page.words import Localizer
from ipchain.sentences.sentence import format_fact

Column = tuple[str, Mapping[str, GridCell]]
"""A heading, and the result of each cell."""

_WHYS: Final[Mapping[str, str]] = {
    Why.TOO_FEW.value: "comparison.why-too-few",
    Why.ALL_EQUAL.value: "comparison.why-all-equal",
    Why.FEW_DIFFER.value: "comparison.why-few-differ",
    Why.BEYOND_RESAMPLES.value: "comparison.why-beyond",
    Why.TOO_SKEWED.value: "comparison.why-skewed",
}
_RANGES: Final = ("comparison.head-interval", "comparison.head-extremes", "comparison.head-difference-interval")
_APART: Final = 0.1
_SHARES_APART: Final = 0.01
_NONE: Final = "\N{EN DASH}"


def cell_names(summary: ComparisonSummary, words: Localizer, without: str = "") -> dict[str, str]:
    """`PBFT · equal` for `pbft+equal`. The axis `without` is left out."""
    variants = Variants(summary, words)
    return {
        cell.name: " · ".join(variants.name(axis, variant) for axis, variant in cell.choice.items() if axis != without)
        for cell in summary.cells
    }


def columns(shown: ComparisonShown, words: Localizer) -> tuple[list[Column], str]:
    """The figures that differ between the cells, or all if none does; and a note that names the others."""
    asked = telling_figures(shown.summary)
    measured = _measured(asked)
    drawn = [figure for figure in measured if _differs(figure)] or measured
    runs = {(one.figure, one.cell): [value for _, value in one.values] for one in shown.numbers}

    # A plugin's figure may be negative, and a bar cannot.
    has_bars = {figure.name for figure in drawn if all((one.least or 0) >= 0 for one in figure.cells)}

    def result(figure: FigureTold, cell: FigureInCell) -> GridCell:
        if cell.mean.value is None:
            return GridCell(words.say("charts.no_samples"))
        rings = runs[figure.name, cell.cell] if cell.runs > 1 else ()
        bar = Bar(cell.mean.value, runs=rings) if figure.name in has_bars else None
        return GridCell(amount_of(cell.mean.value, figure.unit, words, 2, has_zeros=True), bar=bar)

    def named(key: str, figures: Sequence[FigureTold]) -> str:
        return words.say(key, figures=words.list(figure_name(one, words) for one in figures)) if figures else ""

    note = words.sentences(
        words.say("comparison.bars") if any(cell.runs > 1 for one in drawn for cell in one.cells) else "",
        named("comparison.alike", [figure for figure in measured if figure not in drawn]),
        named("comparison.unmeasured", [figure for figure in asked if figure not in measured]),
    )
    return [(_title(one, words), {cell.cell: result(one, cell) for cell in one.cells}) for one in drawn], note


def _measured(figures: Sequence[FigureTold]) -> list[FigureTold]:
    return [figure for figure in figures if any(cell.runs for cell in figure.cells)]


def _differs(figure: FigureTold) -> bool:
    means = [cell.mean.value for cell in figure.cells if cell.mean.value is not None]
    gap = max(means) - min(means)
    is_apart = gap > _APART * abs(min(means)) or (figure.unit == "share" and gap >= _SHARES_APART)
    return is_apart or len(means) < len(figure.cells)


def _title(figure: FigureTold, words: Localizer) -> str:
    return format_fact(figure_name(figure, words), "capital", words.language)


def plots(shown: ComparisonShown, words: Localizer) -> Iterator[Figure]:
    """The plots that the file asks for, as far as a cell has both figures."""
    figures = {figure.name: figure for figure in shown.summary.figures}
    for number, plot in enumerate(shown.plots, 1):
        if plot.x in figures and plot.y in figures:
            x, y = figures[plot.x], figures[plot.y]
            if lines := _lines(shown.summary, plot, x, y, words):
                title = words.say("compared.against", after=_title(y, words), before=figure_name(x, words))
                across, up = Dimension(_title(x, words), x.unit), Dimension(_title(y, words), y.unit, plot.log)
                yield scatter(f"plot-{number}", title, across, up, lines, plot.along, words)


def _lines(
    summary: ComparisonSummary, plot: PlotShown, x: FigureTold, y: FigureTold, words: Localizer
) -> dict[str, list[Point]]:
    names, of_line = cell_names(summary, words), cell_names(summary, words, without=plot.along)
    cells = sorted(zip(summary.cells, x.cells, y.cells, strict=True), key=lambda one: plot.order.index(one[0].name))
    lines: dict[str, list[Point]] = {name: [] for name in of_line.values()}
    for cell, across, up in cells:
        if across.mean.value is not None and up.mean.value is not None:
            right, high = (Range(one.value or 0, one.low, one.high) for one in (across.mean, up.mean))
            label, has_failed = cell.choice.get(plot.along, ""), cell.verdict == "does-not-hold"
            lines[of_line[cell.name]].append(Point(names[cell.name], label, right, high, has_failed))
    return {name: points for name, points in lines.items() if points}


def fold(shown: ComparisonShown, words: Localizer) -> Iterator[Block]:
    """A table for each figure: the cells with their intervals, and their differences to the baseline with tests."""
    summary, names = shown.summary, cell_names(shown.summary, words)
    figures = _measured(summary.figures)
    if not figures:
        return
    sure = words.units(f"{100 * summary.confidence:g} %")
    yield Finding(words.say("comparison.figures-finding", count=len(figures), sure=sure))
    tables = [[_row(one, cell, words) for cell in one.cells] for one in figures]
    rows = [row for table in tables for row in table]
    kept = [key for key in rows[0] if any(row[key] != _NONE for row in rows)]
    if all(one.runs == len(summary.made_from.seeds) for figure in figures for one in figure.cells):
        kept.remove("comparison.head-runs")
    head = [words.say(key) for key in ("comparison.head-cell", *kept)]
    styles = ["cell", *("range" if key in _RANGES else "one" for key in kept)]
    for number, (figure, table) in enumerate(zip(figures, tables, strict=True), 1):
        title = _title(figure, words)
        yield Heading(add_notes(title, (Code(figure.name), " · ", shown.definitions[figure.metric])))
        body = [[names[cell.cell], *map(row.get, kept)] for cell, row in zip(figure.cells, table, strict=True)]
        yield Table(head, body, f"figure-{number}", title, styles)
    spreads = [one.mean for figure in figures for one in figure.cells]
    spreads += (one.mean for figure in figures for one in figure.differences)
    lead = words.say("comparison.figures-lead", baseline=names[summary.baseline]) if len(names) > 1 else ""
    more = words.say("comparison.more-runs") if "comparison.head-more" in kept else ""
    yield Paragraph(words.sentences(lead, more, _why_none(spreads, words)), "note")


def _row(figure: FigureTold, cell: FigureInCell, words: Localizer) -> dict[str, str]:
    """By the key of each heading."""
    unit, change = figure.unit, next((one for one in figure.differences if one.cell == cell.cell), None)
    return {
        "comparison.head-runs": words.number(cell.runs),
        "comparison.head-mean": _amount(cell.mean.value, unit, words),
        "comparison.head-interval": _between(cell.mean.low, cell.mean.high, unit, words),
        "comparison.head-median": _amount(cell.median, unit, words),
        "comparison.head-extremes": _between(cell.least, cell.greatest, unit, words),
        **_change(change, unit, words),
        "comparison.head-p": _p(change.adjusted_p if change else None),
        "comparison.head-more": words.number(cell.more_runs) if cell.more_runs else _NONE,
    }


def only(shown: ComparisonShown, words: Localizer) -> Iterator[Block]:
    """What each figure does when one axis changes. With one axis, these are the differences to the baseline."""
    summary = shown.summary
    if len(summary.axes) < 2 or not summary.only:
        return
    figures, name = {figure.name: figure for figure in summary.figures}, Variants(summary, words).name
    rows = [
        (
            words.say(
                "comparison.change", axis=one.axis, before=name(one.axis, one.before), after=name(one.axis, one.after)
            ),
            words.list(name(*pair) for pair in one.same.items()),
            _title(figures[one.figure], words),
            *_change(one.change, figures[one.figure].unit, words).values(),
        )
        for one in summary.only
    ]
    head = ("comparison.head-change", "comparison.head-same", "comparison.head-figure", *_change(None, "", words))
    yield Finding(words.say("comparison.only-lead"))
    yield Table([*map(words.say, head)], rows, "changes", words.say("comparison.title-only"), ("named", "named"))


def _change(told: DifferenceTold | None, unit: str, words: Localizer) -> dict[str, str]:
    value, low, high = (told.mean.value, told.mean.low, told.mean.high) if told else (None, None, None)
    return {
        "comparison.head-difference": _amount(value, unit, words, signed=True),
        "comparison.head-difference-interval": _between(low, high, unit, words, signed=True),
    }


def _amount(value: float | None, unit: str, words: Localizer, *, signed: bool = False, like: float = 0) -> str:
    if value is None:
        return _NONE
    sign = "+" if signed and value > 0 else ""
    if signed and unit == "share":
        return words.say("comparison.points", value=sign + rounded(words, 100 * value, "", 2))
    return sign + amount_of(value, unit, words, 2 if signed else 3, like=like, has_zeros=True)


def _between(low: float | None, high: float | None, unit: str, words: Localizer, *, signed: bool = False) -> str:
    """Two amounts, with their unit once."""
    if low is None or high is None:
        return _NONE
    first, last = (_amount(end, unit, words, signed=signed, like=max(-low, high)) for end in (low, high))
    return last if first == last else words.say("comparison.between", low=UNIT.sub("", first), high=last)


def _p(p: float | None) -> str:
    return _NONE if p is None else "<\N{NO-BREAK SPACE}0.001" if p < 0.001 else f"{p:.3f}"


def _why_none(spreads: Sequence[Spread], words: Localizer) -> str:
    whys = dict.fromkeys(one.no_interval for one in spreads if one.no_interval in _WHYS)
    said = tuple(words.say(_WHYS[why]) for why in whys)
    return words.say("comparison.no-interval", whys=format_fact(said, "s", words.language)) if said else ""
