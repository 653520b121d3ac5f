"""Reads one figure off a finished run: from its measurements if they have it, else from its trace."""

from fractions import Fraction

from msgspec.structs import replace

from ipchain.checkers.cross_ledger.several_ledgers import checker_over_ledgers
from ipchain.checkers.guarantees import when_of
from ipchain.checkers.judge import limit_checker, show_events
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.runner import Result
from ipchain.metrics.interop_metrics import InteropSource
from ipchain.metrics.interoperability import Interoperability
from ipchain.metrics.metric import Folds
from ipchain.metrics.usage import metered
from ipchain.names import OfficeId
from ipchain.scenario.sections.expectations import Expectation, Limit
from ipchain.scenario.sections.metric_words import ANY_METRIC, LINK_METRICS
from ipchain.scenario.sections.questions import Question
from ipchain.sentences.amounts import Amount

Figure = tuple[Fraction | None, int]
"""A value and the number of its samples. None: the run has too few, or did not keep what it takes."""


def limit_of(question: Question) -> Expectation:
    """The question on a metric as a check that every figure passes."""
    office = OfficeId(question.at_office) or None
    like = question.like or Expectation("asked", "limit", Limit(question.name, ""), "should", "", "", "", 0)
    verb = like.check.of if isinstance(like.check, Limit) else None
    check = Limit(question.name, question.stat or ANY_METRIC[question.name].stat, verb, office, low=Fraction(0))
    return replace(like, check=check)


def interoperability_of(result: Result) -> Interoperability:
    """Return the run's own measures of interoperability. Those of a stored run are taken from its trace."""
    return result.interoperability or Interoperability(result.scenario, result.trace.compact, result.on_record)


def figure_in(run: RunFacts, limit: Expectation) -> Figure:
    """Of several ledgers, a figure of each ledger is that of the worst."""
    check = limit.check
    assert isinstance(check, Limit), check
    if run.parts and check.metric not in LINK_METRICS:
        parts = (part for name, part in run.parts.items() if limit.ledger in {"", name})
        figures = [figure_in(part, limit) for part in parts if check.at_office in {None, *part.profiles}]
        known = [(value, samples) for value, samples in figures if value is not None]
        return (min if ANY_METRIC[check.metric].more_is_better else max)(known) if known else (None, 0)
    measured = next((one for one in run.result.measurements if one.name == check.metric), None)
    if (
        measured
        and check.stat in measured.stats
        and (check.of, check.at_office) == (None, None)
        and when_of(limit).is_always
    ):
        return measured.stats[check.stat], measured.samples
    folds = Folds(run.scenario)
    folds.of(InteropSource).measures = interoperability_of(run.result)
    checker = checker_over_ledgers(limit, run.scenario) if run.parts else limit_checker(limit, run.scenario, folds)
    show_events([checker], run.trace.compact, metered(folds, run.trace))
    verdict = checker.verdict(run.end_us)
    facts = getattr(verdict.observed, "facts", {})
    return (
        (facts["value"].value, verdict.checks)
        if isinstance(facts.get("value"), Amount)
        else (None, facts.get("samples", 0))
    )
