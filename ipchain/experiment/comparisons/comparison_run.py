"""One run of a comparison, as a worker performs it.

A task consists of plain values: scenario text, cell and seed. The worker parses the scenario itself. It first checks
that it has the same code and data as the caller, so that all runs are comparable.
"""

import hashlib
from collections.abc import Callable, Collection
from dataclasses import dataclass, replace
from fractions import Fraction
from functools import lru_cache
from typing import Final, cast

import msgspec

from ipchain.checkers.verdict import Verdict
from ipchain.errors import ComputerError
from ipchain.experiment.comparisons.finished_runs import Finding, FinishedRun, Replied, Word, key_of
from ipchain.experiment.facts.overload import Overload, overload_of
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.facts.stalls import has_stalled
from ipchain.experiment.runner import Progress, Result, Signatures, run
from ipchain.experiment.transports import Speed, Transport
from ipchain.metrics import interop_metrics
from ipchain.metrics.packets import RULES as OF_PACKETS
from ipchain.metrics.packets import WINDOW_RULES, gauge_of, measure_links
from ipchain.metrics.requests import Requests
from ipchain.metrics.table import gauge, measure
from ipchain.metrics.usage import metered
from ipchain.metrics.warm_up import NOTHING_TO_SETTLE, settling_of
from ipchain.names import Micros
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import cell_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.comparison import Cell, CellCoordinates, Compared
from ipchain.scenario.sections.metric_words import ANY_METRIC, METRICS, PER_YEAR
from ipchain.scenario.sections.questions import Question
from ipchain.scenario_driver.gc_pause import collect_if_grown, gc_afterwards
from ipchain.sentences.clauses import question_clause
from ipchain.sentences.sentence import packed
from ipchain.trace.journal import one_by_one
from ipchain.version import code_sha256

KNOWN_CELLS: Final = 64

Reader = Callable[[RunFacts, Question], Replied]
"""Puts a question to a run. Readers lie a layer above, so the caller names one; it reaches a worker by that name."""


@dataclass(frozen=True, slots=True)
class Task:
    """One planned run. `program` and `data` are digests that the worker must match. No `reader`: nothing is asked."""

    text: ScenarioText
    choice: CellCoordinates
    seed: int
    signatures: Signatures
    figures: tuple[Compared, ...]
    find_warm_up: bool
    program: str
    data: str
    transport: Transport = "simulated"
    speed: Speed = Fraction(1)
    reader: Reader | None = None

    @property
    def cell(self) -> str:
        """The name of its cell."""
        return Cell(self.choice).name

    @property
    def key(self) -> str:
        """The cache key: a digest of all inputs of the run and of the requested figures."""
        text = self.text
        return key_of(
            scenario=hashlib.sha256(text.source).hexdigest(),
            beside=[(name, hashlib.sha256(raw).hexdigest()) for name, raw in text.beside],
            stored_registers=hashlib.sha256(text.stored_registers).hexdigest(),
            overrides=text.overrides,
            cell=self.choice,
            resolved=self.data,
            seed=self.seed,
            signatures=self.signatures,
            figures=[figure.name for figure in self.figures],
            find_warm_up=self.find_warm_up,
            program=self.program,
            transport=self.transport,
            speed=str(self.speed),
            is_asked=self.reader is not None,
        )


@gc_afterwards()
def do(task: Task, progress: Callable[[Progress], None] | None = None) -> FinishedRun:
    """Play the run of this task. Raises ComputerError where this is another program, or has other data."""
    scenario, data = _cell(task.text, task.choice)
    if code_sha256() != task.program or data != task.data:
        what = "data of offices and networks" if code_sha256() == task.program else "ipchain"
        raise ComputerError(f"a worker has another version of {what} than this one; install the same on every machine")
    result = run(
        replace(scenario, seed=task.seed),
        signatures=task.signatures,
        progress=progress,
        measured="later",  # the warm-up is known only afterwards
        transport=task.transport,
        speed=task.speed,
        compared=[figure.metric for figure in task.figures],
    )
    collect_if_grown()  # the checkers, and the offices of several ledgers, are done
    finished = kept(result, task)
    result.trace.compact.clear()  # the offices still refer to it, so the collector would scan every event
    return finished


def kept(result: Result, task: Task) -> FinishedRun:
    """The record of a run. A live run that fell behind real time has no figures."""
    settlings = (settling_of(one.scenario, one.trace, one.folds) for one in result.parts.values() or (result,))
    settling = NOTHING_TO_SETTLE
    if task.find_warm_up:
        settling = max(settlings, key=lambda one: (not one.settled, one.warm_up_us))
    warm_up_us = settling.warm_up_us if task.find_warm_up else result.scenario.warm_up_us
    was_late = result.live is not None and result.live.lateness.is_too_much
    requested = interop_metrics.find_requested(result.scenario, (figure.metric for figure in task.figures))
    skipped = interop_metrics.RULES.keys() - requested  # each reads the whole trace again
    facts = RunFacts(result if was_late else _measured(result, warm_up_us, skipped))
    figures = {} if was_late else _figures(facts.result, task.figures, warm_up_us)
    ledgers = facts.parts.values() or (facts,)
    record = FinishedRun(
        cell=task.cell,
        seed=task.seed,
        ended=result.ended,
        ended_at_us=result.ended_at_us,
        trace_sha256=result.digest,
        findings=tuple(_finding(verdict) for verdict in result.verdicts),
        figures={name: str(value) for name, value in figures.items()},
        warm_up_us=warm_up_us,
        settled=settling.settled,
        stalled=any(map(_has_stalled, ledgers)),
        overload=next(filter(None, map(_overload, ledgers)), None),
    )
    if task.reader is None:
        return record
    replies = []
    for question in questions_in(result.scenario):
        reply = task.reader(facts, question)
        if not record.is_whole or (was_late and question.kind == "metric"):
            reply = msgspec.structs.replace(reply, value="unknown", answer=question_clause("unknown").stored())
        replies.append(reply)
    return msgspec.structs.replace(record, replies=tuple(replies))


def questions_in(cell: Scenario) -> tuple[Question, ...]:
    """Those under `ask`, or that of `answers`. None is guessed: a comparison without them is about its figures."""
    return questions_of(cell) if cell.ask or any(one.answers for one in cell.expect) else ()


def _measured(result: Result, warm_up_us: Micros, skipped: Collection[str]) -> Result:
    """With its measurements after this warm-up, so that an answer has the same figure as the tables."""
    scenario, records = replace(result.scenario, warm_up_us=warm_up_us), result.trace.compact
    folds = metered(result.folds, result.trace)
    if result.parts:
        found = measure_links(scenario, records)
    else:
        found = measure(scenario, records, folds, in_detail=False, skipped=skipped)
    parts = {name: _measured(part, warm_up_us, skipped) for name, part in result.parts.items()}
    return replace(result, scenario=scenario, measurements=tuple(found), parts=parts)


def _overload(run: RunFacts) -> Overload | None:
    return overload_of(run, run.result.folds.filled(Requests, run.trace.compact))


def _has_stalled(run: RunFacts) -> bool:
    """The trace need not be read again if all offices are honest and every request was executed."""
    if not run.liars and all(one.outcome for one in run.result.folds.filled(Requests, run.trace.compact)):
        return False
    return has_stalled(run)


def data_of(scenario: Scenario) -> str:
    """The digest of a cell's scenario, including defaults and office data."""
    return hashlib.sha256(dump_resolved_yaml(scenario).encode()).hexdigest()


@lru_cache(maxsize=KNOWN_CELLS)
def _cell(text: ScenarioText, choice: CellCoordinates) -> tuple[Scenario, str]:
    """The scenario of a cell and the digest of its data; read once in each process."""
    scenario = cell_of(text, choice)
    return scenario, data_of(scenario)


def _finding(verdict: Verdict) -> Finding:
    return Finding(
        id=verdict.id,
        word=cast("Word", verdict.finding.name.lower().replace("_", "-")),
        observed=str(verdict.observed),
        checks=verdict.checks,
        first_bad_us=verdict.first_bad_at,
        offices=verdict.offices,
        built_in=verdict.built_in,
        severity="must" if verdict.severity == "must" else "should",
        told=packed(verdict.observed),
    )


def _by_office(result: Result, warm_up_us: Micros) -> dict[str, Fraction]:
    """What a forecast needs of each office, named like `storage_per_year.MT`."""
    end, found = result.ended_at_us, {}
    for name in ("throughput", *PER_YEAR.values()):
        metric = gauge(name, result.folds)
        for office in result.scenario.offices:
            value, _ = metric.figure("mean", ((warm_up_us, end + 1),), end=end, office=office.code)
            if value is not None:
                found[f"{name}.{office.code}"] = value
    return found


def _figures(result: Result, asked: tuple[Compared, ...], warm_up_us: Micros) -> dict[str, Fraction]:
    """Every figure of the tables, and those asked for besides, where the run had samples for them.

    Of several ledgers, a figure of single ledgers is that of the one that fares worst.
    """
    scenario, records, measurements = result.scenario, result.trace.compact, result.measurements
    found = {f"{one.name}.{stat}": value for one in measurements for stat, value in one.stats.items()}
    for one in measurements:
        if ANY_METRIC[one.name].by_kind:
            found |= {f"{one.name}.{kind}": value for kind, value in one.detail.items() if kind.isidentifier()}
    if not result.parts and any(figure.metric in PER_YEAR.values() for figure in asked):
        found |= _by_office(result, warm_up_us)
    of_ledgers = [_figures(part, asked, warm_up_us) for part in result.parts.values()]
    for name in {name for figures in of_ledgers for name in figures}:
        worst = min if ANY_METRIC[name.partition(".")[0]].more_is_better else max
        found[name] = worst(figures[name] for figures in of_ledgers if name in figures)
    if not scenario.whole.ledgers:  # one shared ledger has no window
        found |= {figure.name: Fraction(0) for figure in asked if figure.metric in WINDOW_RULES}
    for figure in asked:
        own = {*OF_PACKETS, *WINDOW_RULES} if result.parts else METRICS
        if figure.metric not in own or figure.stat in ANY_METRIC[figure.metric].stats:
            continue
        if ANY_METRIC[figure.metric].is_whole_run:  # it has no other statistic
            continue
        metric = gauge_of(figure.metric, scenario) if result.parts else gauge(figure.metric, result.folds)
        result.folds.show(records, one_by_one(metric.handlers))
        end = result.ended_at_us
        value, _ = metric.figure(figure.stat, ((warm_up_us, end + 1),), end=end)
        if value is not None:
            found[figure.name] = value
    return dict(sorted(found.items()))
