"""Formats the metrics of a comparison: the main ones with range, plot and significance, and a table of the others."""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final, NamedTuple

from ipchain.report.comparison.contrasts import BOUNDED_UNITS, find_seed_shortfall, is_exact, judge_differences
from ipchain.report.comparison.leading import describe_estimators
from ipchain.report.comparison.legal_content import has_legal_results
from ipchain.report.comparison.outcome_shares import list_outcome_shares
from ipchain.report.comparison.qualifications import has_unserved_load
from ipchain.report.comparison.summary import DifferenceTold
from ipchain.report.comparison.terminal.caveats import Caveats
from ipchain.report.comparison.terminal.range_plot import choose_scale, draw_range
from ipchain.report.comparison.terminal.series import Series, format_amount
from ipchain.report.comparison.terminal.view import ComparisonView, format_title, pad_left
from ipchain.report.comparison.wording import format_factor, format_per_cent
from ipchain.report.document.blocks import Block, Content, StackedLines, StyledText, TerminalColumn, TerminalTable
from ipchain.report.document.terminal import BLANK, count_columns, extract_plain_text
from ipchain.scenario.sections.comparison import Compared

_NOT_SIGNIFICANT: Final = "~"
_NOT_KNOWN: Final = "?"

_MEAN_THROUGHPUT: Final = Compared("throughput", "mean")

_MIN_PLOT_WIDTH: Final = 14
_MAX_PLOT_WIDTH: Final = 42
_MAX_LABEL_WIDTH: Final = 26
"""A plot gets the room of a longer label, which is then wrapped."""
_MAX_BASELINE_NAME_WIDTH: Final = 10
_MAX_OPTIONS_AS_COLUMNS: Final = 4
_MAX_RATIO_IN_PER_CENT: Final = 3


class _Column(NamedTuple):
    """A column of a list of cells. A cell without content is blank."""

    definition: TerminalColumn
    content_by_cell: Mapping[str, Content]

    def measure_width(self) -> int:
        """Measure the width without wrapping."""
        contents = (self.definition.heading, *self.content_by_cell.values())
        return max(count_columns(extract_plain_text(content)) for content in contents)


class _Property(NamedTuple):
    """A line of the table of other metrics: for each cell an amount, a mark after it, and remarks below it."""

    title: Content
    entries: Mapping[str, tuple[str, str, Sequence[str]]]
    estimator: str = ""


class MetricTables:
    """Formats the tables of an output that shows the metrics `all_series`."""

    def __init__(self, view: ComparisonView, all_series: Sequence[Series]) -> None:
        self._view = view
        self._words = view.words
        self._say = view.words.say
        self._all_series = all_series
        self._significance = judge_differences(view.summary)
        self._shortfall = find_seed_shortfall(view.summary)
        self._has_several_seeds = any(cell.runs > 1 for cell in view.summary.cells)
        self._has_shown_timeouts = False
        self.caveats = Caveats(view, all_series)

    def format_main_metric(self, series: Series) -> Iterator[Block]:
        """Yield a metric's title and table, and the footnotes."""
        marks = self.caveats.mark(series)
        if self._view.grid.is_list:
            table = self._build_list(series)
        else:
            if self.caveats.is_set_by_timeouts(series.compared) or self.caveats.have_timeouts_mattered():
                marks = (marks, self.caveats.mark_timeouts())
            table = self._build_grid(series)
        self._explain_evidence(series)

        yield format_title((series.title, marks))
        yield table
        yield BLANK
        yield from self._view.take_notes()

    def format_other_metrics(self, all_series: Sequence[Series]) -> Iterator[Block]:
        """Yield one table of these metrics and of the protocols' properties, for a list of cells."""
        properties = [*map(self._read_property, all_series), *self._list_cell_properties()]
        if not properties:
            return
        cells = [cell for cell, result in self._view.cells.items() if result.runs]
        if len(cells) <= _MAX_OPTIONS_AS_COLUMNS:
            yield self._build_table_by_metric(properties, cells)
        else:
            yield self._build_table_by_cell(properties, cells)
            if any(series.do_runs_vary for series in all_series):
                estimators = [(series.title, series.leading) for series in all_series]
                self._view.add_note(describe_estimators(estimators, self._words))
        yield BLANK
        yield from self._view.take_notes()

    # ---- significance ---------------------------------------------------------------------------

    def _find_differences(self, series: Series) -> dict[str, DifferenceTold]:
        """Find the tested difference of each cell from its baseline. One seed tests nothing."""
        if series.figure is None or not self._has_several_seeds:
            return {}
        return {
            difference.cell: difference
            for difference in series.figure.differences
            if difference.p is not None and {difference.cell, difference.baseline} <= series.values.keys()
        }

    def _mark_difference(self, series: Series, difference: DifferenceTold) -> str:
        """Return the symbol for a difference that is not established, and explain it. Empty if it is established."""
        assert series.figure is not None
        pair = (series.values[difference.cell], series.values[difference.baseline])
        lower_estimate = min(value.estimate for value in pair)
        if any(value.is_lower_bound and value.estimate == lower_estimate for value in pair):
            self._view.add_note(self._say("comparison-view.order-unknown"), _NOT_KNOWN)
            return _NOT_KNOWN
        if self._significance[series.figure.name, difference.cell, difference.baseline]:
            return ""

        text = self._say("comparison-view.not-significant", baseline=self._name_baseline())
        if self._shortfall:
            seeds, needed = self._shortfall.seeds, self._shortfall.seeds_needed
            text = self._words.sentences(text, self._say("comparison-view.too-few-seeds", seeds=seeds, needed=needed))
        self._view.add_note(text, _NOT_SIGNIFICANT)
        return _NOT_SIGNIFICANT

    def _name_baseline(self) -> str:
        summary = self._view.summary
        if summary.baseline_variants:
            return self._say("comparison.baseline-variants", variants=summary.name_baseline())
        return self._view.grid.label_option(summary.baseline)

    def _explain_evidence(self, series: Series) -> None:
        """Say what the absence of marks means."""
        differences = self._find_differences(series).values()
        if len(series.values) < 2 or (series.figure and any(map(is_exact, series.figure.differences))):
            return
        if not self._has_several_seeds:
            self._view.add_note(self._say("comparison-view.one-seed"))
        elif not differences:
            self._view.add_note(self._say("comparison-view.untested" if series.figure else "comparison-view.unlisted"))
        elif not any(self._mark_difference(series, difference) for difference in differences):
            self._view.add_note(self._say("comparison-view.significant", baseline=self._name_baseline()))

    def _format_change(self, series: Series, difference: DifferenceTold) -> Content:
        """Format a cell's change from its baseline, or only a symbol if that is not established."""
        if difference.offered_load_differs:
            return StyledText(self._say("comparison-view.other-load"), "doubt")
        if symbol := self._mark_difference(series, difference):
            return StyledText(symbol, "doubt")

        after, before = series.values[difference.cell], series.values[difference.baseline]
        change = after.estimate - before.estimate
        mean_change = difference.mean.value or 0
        if change * mean_change <= 0:  # the test concerns the paired mean, which the estimates may not show
            amount = _sign(mean_change) + format_amount(abs(mean_change), series.unit, self._words)
            return self._say("comparison-view.in-mean", change=amount)

        if series.unit == "share":
            size = _sign(change) + self._say("comparison.points", value=format_per_cent(100 * abs(change)))
        elif series.unit in BOUNDED_UNITS or min(before.estimate, after.estimate) <= 0:
            size = _sign(change) + format_amount(abs(change), series.unit, self._words)
        elif after.estimate >= _MAX_RATIO_IN_PER_CENT * before.estimate:
            size = f"\N{MULTIPLICATION SIGN}{format_factor(after.estimate / before.estimate)}"
        elif before.estimate >= _MAX_RATIO_IN_PER_CENT * after.estimate:
            size = f"\N{DIVISION SIGN}{format_factor(before.estimate / after.estimate)}"
        else:
            size = _sign(change) + self._words.localize_units(
                f"{format_per_cent(100 * abs(change) / before.estimate)} %"
            )
        return self._say("compared.or-more", what=size) if after.is_lower_bound or before.is_lower_bound else size

    # ---- a main metric --------------------------------------------------------------------------

    def _list_remarks(self, series: Series, cell: str) -> list[str]:
        """List what a value misleads without: qualifying shares, runs without a value, and the offered load."""
        result = self._view.cells[cell]
        shown_names = {other.compared.name for other in self._all_series}
        hidden_metrics = [metric for metric in self._view.summary.figures if metric.name not in shown_names]
        remarks = list_outcome_shares([series.compared], hidden_metrics, [cell], self._words)
        if series.values[cell].runs < result.runs:
            remarks.append(self._say("compared.some-runs", count=series.values[cell].runs, total=result.runs))
        estimates = series.figure.cells if series.figure else ()
        if undecided := sum(estimate.undecided for estimate in estimates if estimate.cell == cell):
            remarks.append(self._say("comparison-view.undecided", count=undecided))
        if series.compared == _MEAN_THROUGHPUT and result.offered_load is not None:
            rate = format_amount(result.offered_load, "requests/s", self._words)
            remarks.append(self._say("comparison-view.offered", rate=rate))
        return remarks

    def _name_estimator(self, series: Series) -> str:
        if not self._has_several_seeds:
            return ""
        return self._say("comparison-view.head-median" if series.leading == "median" else "comparison-view.head-mean")

    def _build_grid(self, series: Series) -> TerminalTable:
        differences = self._find_differences(series)
        estimates = {cell: series.format_estimate(cell, self._words) for cell in series.values}
        width = max(map(count_columns, estimates.values()))

        lines_by_cell = {}
        for cell, estimate in estimates.items():
            symbol = self._mark_difference(series, differences[cell]) if cell in differences else ""
            first_line = (StyledText(pad_left(estimate, width), "strong"), StyledText(f" {symbol}".rstrip(), "doubt"))
            details = filter(None, (series.format_range(cell, self._words), *self._list_remarks(series, cell)))
            lines_by_cell[cell] = [first_line, *(StyledText(detail, "faint") for detail in details)]

        corner = self._name_estimator(series)
        if series.do_runs_vary:
            corner = self._words.join_list((corner, self._say("comparison-view.head-range")))
        return self._view.build_grid(lines_by_cell, {}, corner)

    def _build_list(self, series: Series) -> TerminalTable:
        view = self._view
        labels = _Column(TerminalColumn(), {cell: view.grid.label_option(cell) for cell in view.cells})
        estimates: dict[str, Content] = {
            cell: StyledText(series.format_estimate(cell, self._words), "strong")
            if cell in series.values
            else view.format_missing_value(cell)
            for cell in view.cells
        }
        ranges = {cell: series.format_range(cell, self._words) for cell in series.values}
        left_columns = _drop_empty(
            _Column(TerminalColumn(self._name_estimator(series), "right", wraps=False), estimates),
            _Column(TerminalColumn(self._say("comparison-view.head-range"), wraps=False), ranges),
        )
        right_columns = _drop_empty(
            self._build_change_column(series), *self._build_timeout_columns(series), self._build_remark_column(series)
        )

        widths = [
            min(labels.measure_width(), _MAX_LABEL_WIDTH),
            *map(_Column.measure_width, left_columns + right_columns),
        ]
        free_width = view.width - sum(widths) - 2 * (len(widths) + 1)
        columns = [labels, *left_columns, *self._build_plot_columns(series, free_width), *right_columns]
        rows = [[column.content_by_cell.get(cell, "") for column in columns] for cell in view.cells]
        return TerminalTable([column.definition for column in columns], rows)

    def _build_plot_columns(self, series: Series, free_width: int) -> Iterator[_Column]:
        """Yield the plot, if there is room and anything differs."""
        amounts = {amount for value in series.values.values() for amount in (value.least, value.greatest)}
        if free_width < _MIN_PLOT_WIDTH or len(amounts) < 2:
            return
        width = min(free_width, _MAX_PLOT_WIDTH)
        scale = choose_scale(series.values.values())
        low, high = (format_amount(end, series.unit, self._words, has_zeros=False) for end in scale)
        heading = low + pad_left(high, width - count_columns(low))
        plots = {cell: draw_range(value, scale, width) for cell, value in series.values.items()}
        yield _Column(TerminalColumn(heading, wraps=False), plots)

    def _build_change_column(self, series: Series) -> _Column:
        differences = self._find_differences(series)
        changes = {cell: self._format_change(series, difference) for cell, difference in differences.items()}
        baseline = self._name_baseline()
        if count_columns(baseline) > _MAX_BASELINE_NAME_WIDTH or not baseline[:1].isupper():
            baseline = self._say("comparison.baseline")
            changes |= {difference.baseline: StyledText(baseline, "faint") for difference in differences.values()}
        heading = self._say("comparison-view.head-versus", baseline=baseline.upper())
        return _Column(TerminalColumn(heading, "right", wraps=False), changes)

    def _build_timeout_columns(self, series: Series) -> Iterator[_Column]:
        if self.caveats.is_set_by_timeouts(series.compared):
            self._has_shown_timeouts = True
            mark = self.caveats.mark_timeouts()
            timeouts = {cell: (self.caveats.format_timeout(cell), mark) for cell in self._view.cells}
            yield _Column(TerminalColumn(self._say("comparison.head-timeout").upper(), "right"), timeouts)

    def _build_remark_column(self, series: Series) -> _Column:
        remarks_by_cell: dict[str, Content] = {}
        for cell in self._view.cells:
            remarks = self._list_remarks(series, cell) if cell in series.values else []
            items = [*self._view.list_problems(cell), *(StyledText(remark, "faint") for remark in remarks)]
            remarks_by_cell[cell] = tuple(part for item in items for part in (", ", item))[1:]
        return _Column(TerminalColumn(), remarks_by_cell)

    # ---- the other metrics ----------------------------------------------------------------------

    def _read_property(self, series: Series) -> _Property:
        differences = self._find_differences(series)
        entries = {}
        for cell in series.values:
            symbol = self._mark_difference(series, differences[cell]) if cell in differences else ""
            entries[cell] = (series.format_estimate(cell, self._words), symbol, self._list_remarks(series, cell))

        marks = self.caveats.mark(series)
        if self.caveats.is_set_by_timeouts(series.compared):
            marks = (marks, self.caveats.mark_timeouts())
        estimator = self._name_estimator(series).lower() if series.do_runs_vary else ""
        return _Property((series.title, marks), entries, estimator)

    def _list_cell_properties(self) -> Iterator[_Property]:
        """Yield the requests if some went unserved, and the timeouts and the fault tolerance if they differ."""
        view = self._view

        def build_property(title: Content, texts: Mapping[str, str]) -> _Property:
            return _Property(title, {cell: (text, "", ()) for cell, text in texts.items()})

        if any(map(has_unserved_load, view.summary.cells)):
            accounts = {cell.name: cell.requests for cell in view.summary.cells if cell.requests}
            counts = {
                cell: self._say("comparison-view.out-of", count=account.committed, total=account.offered)
                for cell, account in accounts.items()
            }
            yield build_property(self._say("comparison-view.committed"), counts)

        is_timeout_relevant = any(self.caveats.is_set_by_timeouts(series.compared) for series in self._all_series)
        is_timeout_relevant |= bool(self._all_series) and self.caveats.have_timeouts_mattered()
        if is_timeout_relevant and not self._has_shown_timeouts:
            title = (self._say("comparison.head-timeout"), self.caveats.mark_timeouts())
            yield build_property(title, {cell: self.caveats.format_timeout(cell) for cell in view.cells})

        protocols = view.page_data.protocols
        tolerances = {(facts.max_down, facts.max_byzantine) for facts in protocols.values()}
        if len(tolerances) > 1 and not has_legal_results(view.summary):
            # A single fault of the hub stops or corrupts the ledger.
            crashed = {cell: str(0 if facts.hub else facts.max_down) for cell, facts in protocols.items()}
            byzantine = {cell: str(0 if facts.hub else facts.max_byzantine) for cell, facts in protocols.items()}
            yield build_property(self._say("comparison-view.crashed-tolerated"), crashed)
            yield build_property(self._say("comparison-view.byzantine-tolerated"), byzantine)

    def _build_column(self, heading: Content, pairs: Sequence[tuple[_Property, str]]) -> list[Content]:
        """Format a heading and the entries below it. Amounts are right-aligned, and their marks stand out."""
        entries = [line.entries.get(cell, (self._say("comparison-view.no-value"), "", ())) for line, cell in pairs]
        width = max(count_columns(amount) for amount, _, _ in entries)
        heading_width = count_columns(extract_plain_text(heading))
        if heading_width <= _MAX_BASELINE_NAME_WIDTH:
            width = max(width, heading_width)

        column: list[Content] = [(" " * (width - heading_width), heading)]
        for amount, symbol, remarks in entries:
            first_line = (pad_left(amount, width), StyledText(f" {symbol}".rstrip(), "doubt"))
            column.append(StackedLines([first_line, *(StyledText(remark, "faint") for remark in remarks)]))
        return column

    def _build_table_by_metric(self, properties: Sequence[_Property], cells: Sequence[str]) -> TerminalTable:
        columns: list[list[Content]] = [["", *(line.title for line in properties)]]
        for cell in cells:
            label = self._view.grid.label_option(cell)
            columns.append(self._build_column(label, [(line, cell) for line in properties]))
        if any(line.estimator for line in properties):
            estimators = (StyledText(line.estimator, "faint") for line in properties)
            columns.append([self._say("comparison-view.head-over-seeds"), *estimators])
        return _join_columns(columns)

    def _build_table_by_cell(self, properties: Sequence[_Property], cells: Sequence[str]) -> TerminalTable:
        columns: list[list[Content]] = [["", *map(self._view.grid.label_option, cells)]]
        columns += (self._build_column(line.title, [(line, cell) for cell in cells]) for line in properties)
        return _join_columns(columns)


def _join_columns(columns: Sequence[Sequence[Content]]) -> TerminalTable:
    """Build a table from columns that begin with their headings."""
    headings, *rows = zip(*columns, strict=True)
    return TerminalTable([TerminalColumn(heading) for heading in headings], rows, gap=3)


def _drop_empty(*columns: _Column) -> list[_Column]:
    return [column for column in columns if any(column.content_by_cell.values())]


def _sign(change: float) -> str:
    return "+" if change > 0 else "\N{MINUS SIGN}"
