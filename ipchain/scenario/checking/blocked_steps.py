"""Warns about a step that waits for one which is expected never to commit."""

from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.expectations import Outcome
from ipchain.scenario.sections.steps import NOT_COMMITTED, assign_ids


def warn_of_blocked_steps(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about each written step that cannot begin if the expectations hold."""
    uncommitted_ids = set()
    for expectation in scenario.expect:
        check = expectation.check
        lasts_whole_run = expectation.within_us is None and expectation.during is None
        if isinstance(check, Outcome) and check.outcome == NOT_COMMITTED and lasts_whole_run:
            uncommitted_ids.add(check.step)

    blocks = dict(assign_ids(top.blocks("steps"), "step"))
    for step in scenario.steps:
        if step.after in uncommitted_ids and step.reaches in {"committed", "known"} and step.id in blocks:
            message = f"this step will never begin: it waits for '{step.after}', which is expected not to commit"
            advice = "Give it a time with 'at', or write 'reaches: submitted' to begin it once that step is submitted."
            report.add("W669", blocks[step.id].position, message, "", advice)
