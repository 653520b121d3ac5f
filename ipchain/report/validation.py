"""The output of `ipchain validate`: published value, our value, difference, tolerance and verdict."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Final, TextIO

from ipchain.checkers.verdict import Finding
from ipchain.experiment.validation.rows import Figure, Measurement, Rerun, Row, Standing
from ipchain.names import SECOND, Micros
from ipchain.report.document.blocks import Block, Paragraph, Span, Table
from ipchain.report.document.terminal import BLANK, Tone, aligned, labelled
from ipchain.report.progress import periodic_lines
from ipchain.sentences.amounts import format_count
from ipchain.sentences.moments import wall

_TONES: Final[Mapping[Finding, Tone]] = {
    Finding.HOLDS: "good",
    Finding.DOES_NOT_HOLD: "bad",
    Finding.NOT_TESTED: "doubt",
}
_HEAD: Final = ("published", "ours", "deviation", "tolerance")


def begun(measurement: Measurement) -> Iterator[Block]:
    """The heading of a measurement, with its source."""
    yield Paragraph(f"{measurement.name}  {measurement.title}", "strong")
    yield Paragraph(f"    Source: {measurement.source}.", "faint")
    yield Paragraph(f"    How: {measurement.conditions}.", "faint")


def lines_while_it_runs(stream: TextIO, measurement: Measurement) -> Callable[[Row | Standing], None]:
    """A callback that prints a measurement's progress at growing intervals."""
    rows = 0

    def told(update: Row | Standing, elapsed_us: Micros) -> str:
        part = f", {update.done} of {update.parts} parts of the next" if isinstance(update, Standing) else ""
        return f"{format_count(rows, 'figure')}{part} after {wall(elapsed_us)}"

    say = periodic_lines(stream, f"  {measurement.name}", told, first_us=10 * SECOND)

    def on_progress(update: Row | Standing) -> None:
        nonlocal rows
        rows += isinstance(update, Row)
        say(update)

    return on_progress


def done(rerun: Rerun, took_us: Micros) -> Iterator[Block]:
    """The table of one measurement, then its verdict."""
    head, *lines = aligned(Table(("", *_HEAD), [_cells(row) for row in rerun.rows]))
    yield head
    for line, row in zip(lines, rerun.rows, strict=True):
        verdict = Span("" if row.finding is Finding.HOLDS else f"  {row.finding.value}", _TONES[row.finding])
        yield Paragraph((line, verdict, Span(row.remark and f"  {row.remark}", "faint")))
    holding = sum(row.finding is Finding.HOLDS for row in rerun.rows)
    told = f"  {holding} of {len(rerun.rows)} figures, {wall(took_us)}"
    yield labelled(f"{rerun.measurement.name}  {rerun.finding.value}", _TONES[rerun.finding], "", told)
    yield BLANK


def conclusion(reruns: Sequence[Rerun]) -> Paragraph:
    """How many hold, and which do not."""
    parts = []
    for finding in Finding:
        names = ", ".join(one.measurement.name for one in reruns if one.finding is finding)
        if names:
            parts.append(Span(f"{finding.value}: {names}    ", _TONES[finding]))
    return Paragraph(tuple(parts))


def as_values(reruns: Sequence[Rerun]) -> list[dict[str, object]]:
    """The results as JSON values."""
    return [
        {
            "name": one.measurement.name,
            "title": one.measurement.title,
            "source": one.measurement.source,
            "conditions": one.measurement.conditions,
            "verdict": one.finding.value,
            "rows": [
                {
                    "what": row.what,
                    "published": row.published,
                    "ours": row.ours,
                    "unit": row.unit,
                    "deviation": row.deviation,
                    "tolerance": row.allowed,
                    "verdict": row.finding.value,
                    "remark": row.remark,
                }
                for row in one.rows
            ],
        }
        for one in reruns
    ]


def _cells(row: Row) -> tuple[str, ...]:
    deviation = "" if row.deviation is None else f"{100 * row.deviation:+.1f} %"
    return (row.what, _figure(row.published, row.unit), _figure(row.ours, row.unit), deviation, row.allowed)


def _figure(value: Figure, unit: str) -> str:
    if isinstance(value, str):
        return value
    text = f"{value:,.2f}".rstrip("0").rstrip(".") if abs(value) < 1000 else f"{value:,.0f}"
    return f"{text} {unit}".rstrip()
