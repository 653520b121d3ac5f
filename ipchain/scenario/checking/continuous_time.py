"""Report what a scenario with dates cannot have, because it would also happen in the time that is omitted (E209).

A scenario without dates simulates all its time. If it has a long fault and could have dates, it gets the advice W627.
"""

import re
from collections.abc import Iterator
from dataclasses import replace
from typing import Final

from ipchain.names import HOUR, Micros
from ipchain.problems import COST_ADVICE_CODE, Position
from ipchain.scenario.reading.parsed import ParsedList, ParsedMapping, ProblemReport, iter_scalars
from ipchain.scenario.sections.comparison import ComparisonPlan
from ipchain.scenario.sections.faults import FAULT_DECLARATIONS
from ipchain.scenario.sections.metric_words import ALL_METRICS
from ipchain.scenario.windows import MIN_SETTLING_US

_SECTIONS: Final = ("load", "motions", "ledgers", "links", "witness")
_VERBS: Final = ("propose", "refound")
_LONG_FAULT_US: Final[Micros] = 6 * HOUR


def check_needs_no_continuous_time(top: ParsedMapping, report: ProblemReport) -> None:
    """Report each key of a scenario with dates that needs continuous time."""
    for name, position in _find_continuous_keys(top):
        report_needs_continuous_time(name, position, report)

    for expectation in top.blocks("expect"):
        if (expectation.get("within", int) or 0) > MIN_SETTLING_US:
            message = "in a scenario with dates, 'within' is at most 2 min"
            remedy = "write less, and count from the end of a fault: 'after: FAULT ends'"
            report.add("E209", expectation.fields["within"].position, message, remedy)


def check_compared_metrics(compare: ParsedMapping, report: ProblemReport) -> None:
    """Report each metric in a comparison with dates that needs continuous time."""
    for leaf in iter_scalars(compare):
        name = re.split(r"[. ]", leaf.text)[0]
        if leaf.kind in {"metric-name", "metric-or-setting"} and _needs_continuous_time(name):
            report_needs_continuous_time(name, leaf.position, report)


def drop_continuous_metrics(plan: ComparisonPlan) -> ComparisonPlan:
    """Return the plan of a comparison with dates, without the default metrics that it cannot measure."""
    metrics = tuple(compared for compared in plan.figures if not _needs_continuous_time(compared.metric))
    return replace(plan, figures=metrics)


def _needs_continuous_time(metric: str) -> bool:
    return metric in ALL_METRICS and ALL_METRICS[metric].needs_continuous_time


def report_needs_continuous_time(name: str, position: Position, report: ProblemReport) -> None:
    """Report a key or a metric that a scenario with dates cannot have."""
    message = f"'{name}' needs continuous time, and a scenario with dates simulates only the minutes around them"
    remedy = "remove it, or write times of the run, such as 'at: 2 min', with 'skip_quiet: yes'"
    advice = ["To learn how long a step waited, write 'ask: {outcome: STEP}'."] if name in ALL_METRICS else []
    report.add("E209", position, message, remedy, *advice)


def advise_on_long_faults(top: ParsedMapping, report: ProblemReport) -> None:
    """Point to dates if a scenario without them simulates every heartbeat of a fault that lasts for hours."""
    if top.get("skip_quiet", bool) or any(_find_continuous_keys(top)):
        return
    for fault in top.blocks("faults"):
        if (_find_length(fault) or 0) >= _LONG_FAULT_US:
            key = "for" if "for" in fault.fields else "until"
            message = "every heartbeat of this long fault is simulated, which is slow"
            advice = "Give the steps and faults dates, such as 'at: 2026-07-13 09:30', or write 'skip_quiet: yes'."
            report.add(COST_ADVICE_CODE, fault.locate_key(key), message, "", advice)
            return


def _find_length(fault: ParsedMapping) -> Micros | None:
    """Return how long a fault lasts, or None if it lasts to the end."""
    until_us = fault.get("until", int)
    return fault.get("for", int) if until_us is None else until_us - (fault.get("at", int) or 0)


def _is_set(details: ParsedMapping, key: str) -> bool:
    """Return whether a key has a value other than zero or `no`, which a resolved scenario writes as defaults."""
    leaf = details.get_scalar(key)
    return leaf is not None and bool(leaf.value)


def _find_continuous_keys(top: ParsedMapping) -> Iterator[tuple[str, Position]]:
    for key in _SECTIONS:
        section = top.fields.get(key)
        is_empty = section is None or (isinstance(section, ParsedList) and not section.items)
        if not is_empty:
            yield key, top.key_positions[key]

    for section_key, key in (("offices", "review"), ("holdings", "at")):
        by_office = top.get_mapping(section_key)
        for details in by_office.fields.values() if by_office else ():
            if isinstance(details, ParsedMapping) and _is_set(details, key):
                yield f"{section_key}.{key}", details.key_positions[key]

    for step in top.blocks("steps"):
        if step.type_key in _VERBS:
            yield step.type_key, step.key_positions[step.type_key]

    for fault in top.blocks("faults"):
        if fault.type_key == "chaos":
            yield "chaos", fault.key_positions["chaos"]
        fault_details = fault.get_mapping(fault.type_key)
        length_us = _find_length(fault)
        fits_one_window = length_us is not None and length_us <= MIN_SETTLING_US
        declaration = FAULT_DECLARATIONS.get(fault.type_key)
        for key in declaration.time_dependent_keys if declaration else ():
            if fault_details is not None and _is_set(fault_details, key) and not fits_one_window:
                yield key, fault_details.key_positions[key]

    for expectation in top.blocks("expect"):
        limit = expectation.get_mapping("limit")
        metric = limit.get_scalar("metric") if limit else None
        if metric is not None and _needs_continuous_time(metric.text):
            yield metric.text, metric.position
