"""Compares stored runs. Runs that differ only in their seed form a cell.

A cell is named by what distinguishes it: scenario, overrides, or its cell in a comparison. Different scenarios share no
random numbers, so no paired differences are taken between them.
"""

from collections.abc import Callable, Iterator, Sequence
from fractions import Fraction
from typing import Annotated, Final, Literal

import msgspec
from msgspec import Meta, Struct

from ipchain.answers.what_changed import WhatChanged
from ipchain.errors import UsageError
from ipchain.experiment.comparisons.estimates import Bootstrap, figures_of, weigh
from ipchain.experiment.comparisons.finished_runs import FinishedRun
from ipchain.metrics.bootstrap import CONFIDENCE
from ipchain.report.comparison.build_summary import figures_told
from ipchain.report.comparison.summary import FigureTold
from ipchain.report.document.blocks import Block, Paragraph
from ipchain.report.document.terminal import BLANK
from ipchain.report.markdown import VERDICTS
from ipchain.report.summary import SIMULATED, Summary, VerdictWord
from ipchain.report.terminal import TONES
from ipchain.scenario.sections.comparison import DEFAULT_FIGURES, Compared
from ipchain.scenario.sections.metric_words import METRICS
from ipchain.sentences.amounts import format_count
from ipchain.sentences.visible_text import escape_controls

FORMAT: Final = "ipchain.side-by-side/1"

Choosing = Callable[[Sequence[str]], tuple[Compared, ...]]
"""Selects figures from the available names. An empty result means the defaults."""


class Side(Struct, frozen=True, kw_only=True):
    """Runs that differ only in their seed."""

    name: str
    seeds: tuple[int, ...]
    verdicts: Annotated[dict[VerdictWord, int], Meta(description="how many runs have which verdict")]


class SideBySide(Struct, frozen=True, kw_only=True):
    """Several runs in a table."""

    schema: Literal["ipchain.side-by-side/1"]
    note: str
    cells: tuple[Side, ...]
    baseline: str
    confidence: float
    figures: tuple[FigureTold, ...]
    what_changed: Annotated[WhatChanged | None, Meta(description="of exactly two runs with their events")] = None


def put_side_by_side(summaries: Sequence[Summary], baseline: str, choose: Choosing) -> SideBySide:
    """Group runs into cells, with intervals over their seeds. Raises UsageError for duplicate runs."""
    cells: dict[str, dict[int, Summary]] = {}
    for summary, name in zip(summaries, _names(summaries), strict=True):
        runs = cells.setdefault(name, {})
        seed = summary.made_from.seed
        if seed in runs:
            raise UsageError(f"seed {seed} of {name} stands twice; name each run once")
        runs[seed] = summary
    if baseline and baseline not in cells:
        raise UsageError(f"--baseline {baseline}: there is no such cell; cells: {', '.join(cells)}")
    finished = {name: [_finished(name, run) for _, run in sorted(runs.items())] for name, runs in cells.items()}
    known = figures_of([run for runs in finished.values() for run in runs])
    figures = choose(known) or tuple(
        figure for name in DEFAULT_FIGURES if (figure := Compared(name, METRICS[name].stat)).name in known
    )
    against = baseline or next(iter(cells))
    weighed = weigh(finished, figures, against, Bootstrap(0))
    scenarios = {name: next(iter(runs.values())).made_from.scenario for name, runs in cells.items()}
    told = tuple(
        msgspec.structs.replace(
            figure,
            differences=tuple(one for one in figure.differences if scenarios[one.cell] == scenarios[against]),
        )
        for figure in figures_told(weighed)
    )
    return SideBySide(
        schema=FORMAT,
        note=SIMULATED,
        cells=tuple(_side(name, runs) for name, runs in cells.items()),
        baseline=against,
        confidence=float(CONFIDENCE),
        figures=told,
    )


def side_lines(side: SideBySide) -> Iterator[Block]:
    """The cells with the verdicts of their runs, one line each."""
    width = max(len(escape_controls(cell.name)) for cell in side.cells)
    for cell in side.cells:
        words = ", ".join(f"{count} {VERDICTS[word].lower()}" for word, count in cell.verdicts.items())
        count = format_count(len(cell.seeds), "run")
        only = next(iter(cell.verdicts)) if len(cell.verdicts) == 1 else None
        yield Paragraph(f"  {escape_controls(cell.name):<{width}}  {count}: {words}", TONES[only] if only else "")
    yield Paragraph(f"  {side.note}", "faint")
    yield BLANK


def _names(summaries: Sequence[Summary]) -> Iterator[str]:
    """The cell of each run; a number tells apart what would be called the same.

    A cell has runs with the same inputs except the seed. Two releases may give two traces for one seed.
    """
    names: dict[object, str] = {}
    traces: dict[object, dict[str, int]] = {}
    for summary in summaries:
        origin = summary.made_from
        kind = origin.scenario, origin.overrides, tuple(origin.cell.items()), origin.scenario_sha256, origin.signatures
        seen = traces.setdefault((kind, origin.seed), {})
        key = kind, seen.setdefault(summary.trace_sha256, len(seen))
        name = shown = " ".join((origin.scenario, *origin.cell.values(), *origin.overrides))
        number = 1
        while shown in names.values():
            number += 1
            shown = f"{name} ({number})"
        yield names.setdefault(key, shown)


def _finished(cell: str, summary: Summary) -> FinishedRun:
    return FinishedRun(
        cell=cell,
        seed=summary.made_from.seed,
        ended=summary.ended,
        ended_at_us=summary.ended_at_us,
        trace_sha256=summary.trace_sha256,
        findings=(),
        figures={
            f"{one.name}.{stat}": str(Fraction(value)) for one in summary.metrics for stat, value in one.stats.items()
        },
        warm_up_us=0,
        settled=None,
    )


def _side(name: str, runs: dict[int, Summary]) -> Side:
    counts: dict[VerdictWord, int] = {}
    for run in runs.values():
        counts[run.verdict] = counts.get(run.verdict, 0) + 1
    return Side(name=name, seeds=tuple(sorted(runs)), verdicts=counts)
