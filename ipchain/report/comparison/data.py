"""The data for the page of a comparison, stored as `data/comparison.json` so that the page can be rewritten.

It adds to the summary: sentences in every language, each run's figures, and the folders of kept runs.
"""

from collections.abc import Collection, Iterator
from functools import partial
from typing import Annotated, Final, Literal

from msgspec import Meta, Struct

from ipchain.experiment.comparisons.comparison import Comparison
from ipchain.experiment.comparisons.swept import numbers_of
from ipchain.report.comparison.summary import ComparisonSummary, Number
from ipchain.report.data.localized import authors_text, localized, with_names
from ipchain.report.provenance import reproduce
from ipchain.report.summary import number
from ipchain.scenario.completing.requirements import promise_of, requirement
from ipchain.scenario.describing.writer import every_expectation
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledger_promise, ledgers_of
from ipchain.scenario.sections.comparison import Plot
from ipchain.scenario.sections.metric_words import DEFINITIONS
from ipchain.sentences.catalogue import Language, or_english
from ipchain.sentences.localized import LocalizedText, in_every_language
from ipchain.sentences.models import model_caution
from ipchain.sentences.sentence import unpacked

FORMAT: Final = "ipchain.comparison-page/1"


class Numbers(Struct, frozen=True, kw_only=True):
    """One figure of one cell: each run's value by seed."""

    figure: str
    cell: str
    values: tuple[tuple[int, Number], ...]


class Example(Struct, frozen=True):
    """What was seen in one run."""

    seed: int
    observed: LocalizedText


class BrokenRun(Struct, frozen=True, kw_only=True):
    """A run that failed a check which every run must pass."""

    cell: str
    seed: int
    checks: Annotated[tuple[str, ...], Meta(description="names of the checks that broke")]
    first_bad_us: int | None
    folder: Annotated[str, Meta(description="where everything of it lies, below this folder; empty: not kept")]
    command: Annotated[str, Meta(description="the command that makes it again")]


class PlotShown(Struct, frozen=True, kw_only=True):
    """One figure against another."""

    x: str
    y: str
    along: Annotated[str, Meta(description="the axis whose variants are joined by a line; or empty")]
    log: bool
    order: Annotated[tuple[str, ...], Meta(description="the cells, in the order in which they are joined")]


class ComparisonShown(Struct, frozen=True, kw_only=True):
    """One comparison as its page shows it."""

    schema: Literal["ipchain.comparison-page/1"]
    language: Annotated[Language, Meta(description="language of its own page")]
    writer: Annotated[str, Meta(description="language of the scenario's author")]
    calendar: str
    summary: ComparisonSummary
    required: Annotated[dict[str, LocalizedText], Meta(description="what each expectation requires, by its name")]
    promised: Annotated[dict[str, LocalizedText], Meta(description="what each guarantee says, by its name")]
    definitions: Annotated[dict[str, LocalizedText], Meta(description="what each metric counts, by its name")]
    withstands: Annotated[dict[str, LocalizedText], Meta(description="what the model of each cell withstands")]
    cautions: tuple[LocalizedText, ...]
    examples: Annotated[
        dict[str, dict[str, Example]],
        Meta(description="what was seen in the first run that broke or was not tested, by check and cell"),
    ]
    numbers: tuple[Numbers, ...]
    broken: tuple[BrokenRun, ...]
    command: str
    plots: tuple[PlotShown, ...] = ()


def gather_comparison(
    comparison: Comparison,
    summary: ComparisonSummary,
    command: str,
    kept: Collection[tuple[str, int]] = (),
    language: Language | None = None,
) -> ComparisonShown:
    """Everything the page of a comparison shows. `kept` are the runs that lie in its folder, by cell and seed."""
    scenario = comparison.scenario
    cells = tuple(comparison.cells.values())
    return ComparisonShown(
        schema=FORMAT,
        language=language or or_english(scenario.language),
        writer=scenario.language,
        calendar=scenario.calendar.isoformat(),
        summary=summary,
        required={
            one.id: authors_text(one.required) if one.say else with_names(cells[0], partial(requirement, one))
            for one in every_expectation(cells)
        },
        promised={check.id: localized(promise_of(check.id)) for check in summary.checks if check.built_in},
        definitions={
            figure.metric: localized(DEFINITIONS.get(figure.metric, figure.definition)) for figure in summary.figures
        },
        withstands={name: _withstands(cell) for name, cell in comparison.cells.items()},
        cautions=tuple(
            model_caution(model).stored()
            for model in dict.fromkeys(part.consensus.name for cell in cells for part in ledgers_of(cell))
        ),
        examples=_examples(comparison),
        numbers=tuple(_numbers(comparison, summary)),
        broken=tuple(_broken(comparison, kept)),
        command=command,
        plots=tuple(_plot(comparison, plot) for plot in comparison.comparing.plots),
    )


def _plot(comparison: Comparison, plot: Plot) -> PlotShown:
    """Lines follow the first swept number of their axis. Without `along`, the first that every cell has."""
    cells = comparison.cells
    whole = (one for one in numbers_of(comparison.scenario, cells) if one.is_everywhere)
    swept = next((one for one in whole if plot.along in {"", one.axis}), None)
    order = sorted(cells, key=swept.values.__getitem__) if swept else cells
    along = swept.axis if swept else plot.along
    return PlotShown(x=plot.x.name, y=plot.y.name, along=along, log=plot.log, order=tuple(order))


def _withstands(cell: Scenario) -> LocalizedText:
    promises = {part.ledger: ledger_promise(part.consensus, part.governance).stored() for part in ledgers_of(cell)}
    if not cell.ledgers:
        return promises[""]
    return in_every_language(
        lambda language: " ".join(f"{name}: {one.in_language(language)}" for name, one in promises.items())
    )


def _examples(comparison: Comparison) -> dict[str, dict[str, Example]]:
    found: dict[str, dict[str, Example]] = {}
    for check in comparison.checks:
        for part in check.cells:
            if part.example is None or part.example[1].told is None:
                continue
            seed, finding = part.example
            said = localized(unpacked(finding.told or {}))
            found.setdefault(check.id, {})[part.cell] = Example(seed, said)
    return found


def _numbers(comparison: Comparison, summary: ComparisonSummary) -> Iterator[Numbers]:
    for figure in summary.figures:
        for cell in comparison.cells:
            values = (
                (run.seed, number(value))
                for run in comparison.runs_of(cell)
                if (value := run.figure(figure.name)) is not None
            )
            yield Numbers(figure=figure.name, cell=cell, values=tuple(values))


def _broken(comparison: Comparison, kept: Collection[tuple[str, int]]) -> Iterator[BrokenRun]:
    scenario = comparison.scenario
    for run in comparison.runs:
        if comparison.word_of(run) != "does-not-hold":
            continue
        cell = comparison.cells[run.cell]
        broke = comparison.broken_in(run)
        moments = [one.first_bad_us for one in broke if one.first_bad_us is not None]
        yield BrokenRun(
            cell=run.cell,
            seed=run.seed,
            checks=tuple(one.id for one in broke),
            first_bad_us=min(moments, default=None),
            folder=f"{run.cell}/seed-{run.seed:02d}" if (run.cell, run.seed) in kept else "",
            command=reproduce(
                scenario.path,
                run.seed,
                scenario.overrides,
                comparison.signatures,
                strict=comparison.strict,
                cell=dict(cell.cell),
                has_code=cell.has_code,
            ),
        )
