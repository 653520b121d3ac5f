"""Builds the summary of a comparison: counts with exact bounds, estimates with intervals, differences."""

import hashlib
import json
from collections.abc import Iterable, Iterator, Mapping, Sequence
from fractions import Fraction
from math import fsum

from msgspec.structs import replace

from ipchain.experiment.comparisons.comparison import Comparison
from ipchain.experiment.comparisons.comparison_run import data_of
from ipchain.experiment.comparisons.estimates import Bootstrap, CellFigure, Difference, Estimates, differences, weigh
from ipchain.experiment.comparisons.finished_runs import FinishedRun, Replied, record_sha256
from ipchain.experiment.comparisons.swept import settings_of
from ipchain.experiment.comparisons.tally import Check, InCell
from ipchain.experiment.facts.overload import Overload
from ipchain.metrics.binomial import Count, bounds, sentence
from ipchain.metrics.bootstrap import Estimate, Precision
from ipchain.metrics.packets import WINDOW_RULES
from ipchain.metrics.statistics import NoAnswer
from ipchain.report.comparison.answer import answer_of
from ipchain.report.comparison.summary import (
    FORMAT,
    AxisTold,
    CellTold,
    CheckInCell,
    CheckTold,
    ComparedFrom,
    ComparisonSummary,
    DifferenceTold,
    FigureInCell,
    FigureTold,
    Number,
    OnlyOne,
    OverloadTold,
    QuestionTold,
    ReplyInCell,
    Spread,
    WarmUp,
)
from ipchain.report.summary import note_of, number
from ipchain.scenario.completing.requirements import promise_of
from ipchain.scenario.describing.writer import dump_resolved_yaml, every_expectation, kept_source
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of, models_of, promise_of_models
from ipchain.scenario.reading.figures import share_text
from ipchain.scenario.sections.comparison import Axis, Compared
from ipchain.scenario.sections.expectations import Always, Decision, Expectation, Outcome, Runs
from ipchain.scenario.sections.metric_words import ANY_METRIC
from ipchain.sentences.clauses import make_literal_clause
from ipchain.sentences.models import model_caution
from ipchain.version import VERSION

INTERVAL = "BCa bootstrap over runs, widened for few runs, {resamples:,} resamples"


def comparison_summary(
    comparison: Comparison, *, figures: Sequence[Compared] | None = None, baseline: str | None = None, beside: str = ""
) -> ComparisonSummary:
    """The summary of a comparison, with its own figures and baseline or others. Equal arguments, equal bytes."""
    scenario, comparing = comparison.scenario, comparison.comparing
    bootstrap = Bootstrap(scenario.seed, comparing.confidence, comparing.resamples)
    weighed = weigh(
        {name: comparison.runs_of(name) for name in comparison.cells},
        comparing.figures if figures is None else figures,
        comparison.baseline if baseline is None else baseline,
        bootstrap,
    )
    expected = {one.id: one for one in every_expectation(comparison.cells.values())}
    captions = {step.id: " ".join(step.say.split()) for cell in comparison.cells.values() for step in cell.steps}
    summary = ComparisonSummary(
        schema=FORMAT,
        note=note_of(comparison.cells.values(), is_live=comparison.transport != "simulated"),
        title=scenario.title,
        description=scenario.description,
        made_from=compared_from(comparison),
        verdict=comparison.verdict,
        strict=comparison.strict,
        ended=comparison.ended,
        runs=len(comparison.runs),
        left_over=comparison.left_over,
        axes=tuple(_axis(comparison, axis) for axis in comparing.axes),
        baseline=weighed.baseline,
        cells=tuple(_cell(comparison, name, cell) for name, cell in comparison.cells.items()),
        checks=tuple(_check(check, expected.get(check.id), captions) for check in comparison.checks),
        figures=figures_told(weighed),
        only=tuple(_only(comparison, weighed, bootstrap)),
        warm_up=_warm_up(comparison),
        confidence=float(comparing.confidence),
        interval=INTERVAL.format(resamples=comparing.resamples),
        runs_sha256=_over(comparison.runs),
        beside=beside,
        questions=tuple(_questions(comparison)),
    )
    return replace(summary, answer=answer_of(summary))


def compared_from(comparison: Comparison) -> ComparedFrom:
    """The inputs that determine this comparison."""
    scenario = comparison.scenario
    return ComparedFrom(
        scenario=scenario.name,
        overrides=scenario.overrides,
        scenario_sha256=hashlib.sha256(kept_source(scenario)).hexdigest(),
        resolved_sha256=hashlib.sha256(dump_resolved_yaml(scenario).encode()).hexdigest(),
        cells=tuple(comparison.cells),
        seeds=comparison.seeds,
        transport=comparison.transport,
        signatures=comparison.signatures,
        ipchain=VERSION,
    )


def figures_told(weighed: Estimates) -> tuple[FigureTold, ...]:
    """Every figure with its cells and its differences to the baseline."""
    return tuple(
        FigureTold(
            name=figure.name,
            metric=figure.metric,
            stat=figure.stat,
            unit=ANY_METRIC[figure.metric].stored_unit,
            definition=ANY_METRIC[figure.metric].definition,
            source=ANY_METRIC[figure.metric].source,
            cells=tuple(_figure(one) for one in weighed.by_cell if one.figure == figure),
            differences=tuple(_difference(one) for one in weighed.differences if one.figure == figure),
        )
        for figure in weighed.figures
    )


def runs_text(runs: Runs) -> str:
    """As files write it: `all`, `at least 1`, `at least 95 %`."""
    if runs.is_all:
        return "all"
    return f"at least {share_text(runs.share) if runs.least is None else runs.least}"


def _axis(comparison: Comparison, axis: Axis) -> AxisTold:
    """A sweep makes up the names of its variants, so their values label them: `network.loss = 0.5 %`."""
    names, labels = {name: dict(cell.cell)[axis.key] for name, cell in comparison.cells.items()}, {}
    if any(one.startswith(f"variants.{axis.key}=") for one in comparison.scenario.overrides):
        every = settings_of(comparison.scenario, comparison.cells)
        swept = {path: values for path, values in every.items() if path.partition(".")[0] == axis.key}
        if swept not in ({axis.key: names}, {"consensus.model": names}):
            labels = {names[cell]: ", ".join(f"{path} = {one[cell]}" for path, one in swept.items()) for cell in names}
    return AxisTold(axis.key, tuple(dict.fromkeys(names.values())), labels | dict(axis.labels))


def _questions(comparison: Comparison) -> Iterator[QuestionTold]:
    """In the order of the file. A question that reads differently in some runs, for example by its day, is another."""
    found: dict[object, list[tuple[int, FinishedRun, Replied]]] = {}
    for run in comparison.runs:
        for place, reply in enumerate(run.replies):
            found.setdefault((reply.question, *reply.slots.values()), []).append((place, run, reply))
    for every in sorted(found.values(), key=lambda some: max(place for place, _, _ in some)):
        first, given = every[0][2], [(run, reply) for _, run, reply in every]
        if first.kind == "metric" and first.slots["name"] in WINDOW_RULES:  # one shared ledger has no window
            none = replace(first, value=0, answer=make_literal_clause("0").stored())
            given = [(run, none) for run in comparison.runs if not comparison.cells[run.cell].ledgers] + given
        replies: dict[object, ReplyInCell] = {}
        for run, reply in given:
            key = (run.cell, json.dumps(reply.value, sort_keys=True), reply.answer)
            seeds = (*replies[key].seeds, run.seed) if key in replies else (run.seed,)
            replies[key] = ReplyInCell(cell=run.cell, seeds=seeds, value=reply.value, answer=reply.answer)
        unit = ANY_METRIC[first.slots["name"]].stored_unit if first.kind == "metric" else ""
        yield QuestionTold(
            kind=first.kind, slots=first.slots, question=first.question, unit=unit, replies=tuple(replies.values())
        )


def _cell(comparison: Comparison, name: str, cell: Scenario) -> CellTold:
    runs = comparison.runs_of(name)
    return CellTold(
        name=name,
        choice=dict(cell.cell),
        verdict=comparison.verdict_of(name),
        runs=len(runs),
        left_over=len(comparison.seeds_of(name)) - len(runs),
        holding=sum(comparison.word_of(run) == "holds" for run in runs),
        model=models_of(cell),
        governance=cell.governance.model,
        promise=promise_of_models(cell),
        caution=" ".join(dict.fromkeys(model_caution(one.consensus.name) for one in ledgers_of(cell))),
        resolved_sha256=data_of(cell),
        lock_holes=sum(any(one.told and one.told["say"] == "one-title.lock" for one in run.findings) for run in runs),
        stalled=sum(run.stalled for run in runs),
        overload=_overload([run.overload for run in runs if run.overload]),
    )


def _overload(found: Sequence[Overload]) -> OverloadTold | None:
    if not found:
        return None
    return OverloadTold(
        runs=len(found),
        offered=fsum(one.per_second(one.offered) for one in found) / len(found),
        finished=fsum(one.per_second(one.finished) for one in found) / len(found),
        queued=sum(one.queued for one in found) / len(found),
    )


def _check(check: Check, expectation: Expectation | None, captions: Mapping[str, str]) -> CheckTold:
    # A guarantee that the file names for some cells has the same id as the built-in one in the other cells.
    written = None if check.built_in else expectation
    about, outcome = (check.id, "") if written is None else _about(written, captions)
    return CheckTold(
        id=check.id,
        kind="always" if written is None else written.kind,
        severity=("must" if check.needed else "should") if written is None else written.severity,
        needed=check.needed,
        built_in=check.built_in,
        runs=runs_text(check.runs),
        verdict=check.word,
        required=str(promise_of(check.id)) if written is None else written.required,
        why="" if written is None else written.why,
        workstream="" if written is None else written.workstream,
        line=0 if written is None else written.line,
        cells=tuple(_check_in(part) for part in check.cells),
        about=about,
        outcome=outcome,
    )


def _about(expectation: Expectation, captions: Mapping[str, str]) -> tuple[str, str]:
    match expectation.check:
        case Always(guarantee):
            return guarantee, ""
        case Outcome(step, outcome) | Decision(step, outcome):
            return captions.get(step) or step, outcome
        case _:
            return "", ""


def _check_in(part: InCell) -> CheckInCell:
    found = bounds(Count(len(part.broke), part.tested))
    return CheckInCell(
        cell=part.cell,
        verdict=part.word,
        held=len(part.held),
        broke=len(part.broke),
        untested=len(part.untested),
        idle=len(part.idle),
        left_over=len(part.left_over),
        at_most=None if found is None else float(found.high),
        bound="" if found is None else sentence(found),
        broke_seeds=part.broke,
        untested_seeds=part.untested,
        example="" if part.example is None else f"seed {part.example[0]}: {part.example[1].observed}",
    )


def _figure(one: CellFigure) -> FigureInCell:
    precision = one.precision if isinstance(one.precision, Precision) else None
    return FigureInCell(
        cell=one.cell,
        runs=one.summary.samples,
        mean=_spread(one.estimate),
        median=_number(one.summary.median),
        least=_number(one.summary.least),
        greatest=_number(one.summary.greatest),
        deviation=one.summary.deviation,
        half_width=None if precision is None else float(precision.relative_half_width),
        more_runs=None if precision is None else precision.more_runs,
        without=one.without,
    )


def _difference(one: Difference) -> DifferenceTold:
    return DifferenceTold(
        cell=one.cell,
        baseline=one.baseline,
        pairs=len(one.paired.pairs.seeds),
        mean=_spread(one.paired.difference),
        p=None if one.paired.test is None else float(one.paired.test.p),
        adjusted_p=None if one.adjusted_p is None else float(one.adjusted_p),
        unpaired=one.paired.pairs.unpaired,
    )


def _spread(found: Estimate) -> Spread:
    if isinstance(found.interval, NoAnswer):
        return Spread(value=_number(found.value), low=None, high=None, no_interval=found.interval.why.value)
    return Spread(
        value=_number(found.value), low=number(found.interval.low), high=number(found.interval.high), no_interval=""
    )


def _number(exact: Fraction | None) -> Number | None:
    return None if exact is None else number(exact)


def _only(comparison: Comparison, weighed: Estimates, bootstrap: Bootstrap) -> Iterator[OnlyOne]:
    """For every axis: from the baseline's variant to each other one, with the same variants of the other axes."""
    choices = {name: dict(cell.cell) for name, cell in comparison.cells.items()}
    start = choices[weighed.baseline]
    changes = [
        (axis.key, before, after)
        for axis in comparison.comparing.axes
        for before, after in _changes(choices, axis.key, start[axis.key])
    ]
    # Against the baseline they were worked out already.
    others = [(figure, after, before) for _, before, after in changes for figure in weighed.figures]
    others = [one for one in others if one[2] != weighed.baseline]
    values = {(one.figure, one.cell): one.values for one in weighed.by_cell}
    known = {(one.figure, one.cell, one.baseline): one for one in weighed.differences}
    known.update(zip(others, differences(values, others, bootstrap), strict=True))
    for axis, before, after in changes:
        for figure in weighed.figures:
            yield OnlyOne(
                axis=axis,
                before=choices[before][axis],
                after=choices[after][axis],
                same={key: variant for key, variant in choices[after].items() if key != axis},
                figure=figure.name,
                change=_difference(known[figure, after, before]),
            )


def _changes(choices: Mapping[str, Mapping[str, str]], axis: str, start: str) -> Iterator[tuple[str, str]]:
    for after, choice in choices.items():
        if choice[axis] == start:
            continue
        wanted = {**choice, axis: start}
        before = next((name for name, other in choices.items() if other == wanted), None)
        if before is not None:
            yield before, after


def _warm_up(comparison: Comparison) -> WarmUp:
    lengths = [run.warm_up_us for run in comparison.runs] or [0]
    return WarmUp(
        stated_us=comparison.comparing.warm_up_us,
        least_us=min(lengths),
        greatest_us=max(lengths),
        settled=sum(run.settled is True for run in comparison.runs),
        unsettled=sum(run.settled is False for run in comparison.runs),
    )


def _over(runs: Iterable[FinishedRun]) -> str:
    """Live runs have no trace digest, so their stored record is hashed instead."""
    whole = hashlib.sha256()
    for run in runs:
        whole.update(f"{run.cell} {run.seed} {run.trace_sha256 or record_sha256(run)}\n".encode())
    return whole.hexdigest()
