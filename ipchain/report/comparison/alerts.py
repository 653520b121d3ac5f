"""The alerts of a comparison, by cell: what a build must be told although no required check says it."""

from typing import Final

from ipchain.report.alerts import Alert, CheckResult, explain_untested, warn_of_unexpected_failure
from ipchain.report.comparison.answer import registers_of
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.sentences.sentence import Section

_say: Final = Section("terminal")


def find_cell_alerts(summary: ComparisonSummary) -> dict[str, list[Alert]]:
    """Return the alerts of each cell, by its name."""
    registers = registers_of(summary)
    alerts = {}
    for cell in summary.cells:
        checks = [
            CheckResult(check.id, check.kind, part.verdict, check.needed)
            for check in summary.checks
            for part in check.cells
            if part.cell == cell.name and not check.is_idle_in(part)
        ]
        alerts[cell.name] = list(warn_of_unexpected_failure(registers[cell.name], cell.verdict, checks))
        if cell.left_over:
            reason = _say("left-over", count=cell.left_over, total=cell.left_over + cell.runs)
            alerts[cell.name] += explain_untested(checks, reason.text())
        elif cell.verdict == "not-tested":
            alerts[cell.name] += explain_untested(checks)
    return alerts
