"""Format the output of `ipchain validate`, which repeats published measurements in the simulator.

Each row compares a published value with ours, and gives the deviation, the tolerance and the verdict.
"""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, TextIO

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import SECOND, Micros
from ipchain.report.document.blocks import Block, Paragraph, StyledText, Table
from ipchain.report.document.terminal import BLANK, Tone, build_labelled_line
from ipchain.report.document.terminal_text import align_table
from ipchain.report.markdown import VERDICT_LABELS
from ipchain.report.progress import build_line_printer
from ipchain.report.summary import CHECK_VERDICT_BY_FINDING
from ipchain.sentences.amounts import format_count
from ipchain.sentences.moments import format_wall_time
from ipchain.tools.validation.rows import Progress, PublishedMeasurement, Quantity, ValidationResult, ValidationRow

_TONES: Final[Mapping[Finding, Tone]] = {
    Finding.HOLDS: "good",
    Finding.DOES_NOT_HOLD: "bad",
    Finding.NOT_TESTED: "doubt",
}
_COLUMN_HEADINGS: Final = ("published", "ours", "deviation", "tolerance")


def format_measurement_heading(measurement: PublishedMeasurement) -> Iterator[Block]:
    """Format the heading of a measurement, with its source and conditions."""
    yield Paragraph(f"{measurement.name}  {measurement.title}", "strong")
    yield Paragraph(f"    Source: {measurement.source}.", "faint")
    yield Paragraph(f"    How: {measurement.conditions}.", "faint")


def build_validation_progress(
    stream: TextIO, measurement: PublishedMeasurement
) -> Callable[[ValidationRow | Progress], None]:
    """Build a callback that prints a measurement's progress at growing intervals."""
    finished_rows = 0

    def describe(update: ValidationRow | Progress, elapsed_us: Micros) -> str:
        row_progress = (
            f", {update.done_count} of {update.total_count} parts of the next" if isinstance(update, Progress) else ""
        )
        return f"{format_count(finished_rows, 'value')}{row_progress} after {format_wall_time(elapsed_us)}"

    print_if_due = build_line_printer(stream, f"  {measurement.name}", describe, first_us=10 * SECOND)

    def on_progress(update: ValidationRow | Progress) -> None:
        nonlocal finished_rows
        if isinstance(update, ValidationRow):
            finished_rows += 1
        print_if_due(update)

    return on_progress


def format_measurement_result(rerun: ValidationResult, took_us: Micros) -> Iterator[Block]:
    """Format the table of one measurement, then its verdict."""
    heading, *lines = align_table(Table(("", *_COLUMN_HEADINGS), [_format_cells(row) for row in rerun.rows]))
    yield heading
    for line, row in zip(lines, rerun.rows, strict=True):
        verdict = StyledText(
            "" if row.finding is Finding.HOLDS else f"  {_format_label(row.finding)}", _TONES[row.finding]
        )
        yield Paragraph((line, verdict, StyledText(row.remark and f"  {row.remark}", "faint")))

    passed_count = sum(row.finding is Finding.HOLDS for row in rerun.rows)
    tally = f"  {passed_count} of {len(rerun.rows)} values, {format_wall_time(took_us)}"
    yield build_labelled_line(
        f"{rerun.measurement.name}  {_format_label(rerun.finding)}", _TONES[rerun.finding], "", tally
    )
    yield BLANK


def format_validation_conclusion(reruns: Sequence[ValidationResult]) -> Paragraph:
    """Format the last line, which lists the measurements by verdict."""
    spans = []
    for finding in Finding:
        names = ", ".join(rerun.measurement.name for rerun in reruns if rerun.finding is finding)
        if names:
            spans.append(StyledText(f"{_format_label(finding)}: {names}    ", _TONES[finding]))
    return Paragraph(tuple(spans))


def _format_label(finding: Finding) -> str:
    return VERDICT_LABELS[CHECK_VERDICT_BY_FINDING[finding]]


def convert_reruns_to_json(reruns: Sequence[ValidationResult]) -> list[dict[str, object]]:
    """Convert the results to JSON values."""
    return [
        {
            "name": rerun.measurement.name,
            "title": rerun.measurement.title,
            "source": rerun.measurement.source,
            "conditions": rerun.measurement.conditions,
            "verdict": rerun.finding.value,
            "rows": [
                {
                    "what": row.label,
                    "published": row.published,
                    "ours": row.measured,
                    "unit": row.unit,
                    "deviation": row.deviation,
                    "tolerance": row.tolerance,
                    "verdict": row.finding.value,
                    "remark": row.remark,
                }
                for row in rerun.rows
            ],
        }
        for rerun in reruns
    ]


def _format_cells(row: ValidationRow) -> tuple[str, ...]:
    deviation = "" if row.deviation is None else f"{100 * row.deviation:+.1f} %"
    return (
        row.label,
        _format_value(row.published, row.unit),
        _format_value(row.measured, row.unit),
        deviation,
        row.tolerance,
    )


def _format_value(value: Quantity, unit: str) -> str:
    if isinstance(value, str):
        return value
    text = f"{value:,.2f}".rstrip("0").rstrip(".") if abs(value) < 1000 else f"{value:,.0f}"
    return f"{text} {unit}".rstrip()
