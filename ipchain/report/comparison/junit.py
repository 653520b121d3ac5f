"""`junit.xml` of a comparison: a suite is a cell, a case is a check over all the runs of that cell."""

from ipchain.report.comparison.alerts import find_cell_alerts
from ipchain.report.comparison.answer import answer_of, registers_of
from ipchain.report.comparison.summary import CheckInCell, CheckTold, ComparisonSummary
from ipchain.report.comparison.wording import count_of
from ipchain.report.junit import Case, alert_case, document, suite_element
from ipchain.sentences.visible_text import escape_controls


def comparison_junit(summary: ComparisonSummary, file: str, reproduce: str) -> bytes:
    """The bytes of a JUnit file over the cells, in order. `file` is the scenario file as builds should show it."""
    answer, registers = answer_of(summary).text(), registers_of(summary)
    alerts = find_cell_alerts(summary)
    suites = []
    for cell in summary.cells:
        facts = {
            "answer": answer,
            "register": registers[cell.name],
            "note": summary.note,
            "title": summary.title,
            "verdict": cell.verdict,
            "runs": str(cell.runs),
            "left_over": str(cell.left_over),
            "model": cell.model,
            "runs_sha256": summary.runs_sha256,
        }
        parts = ((check, part) for check in summary.checks for part in check.cells if part.cell == cell.name)
        cases = [_case(check, part, file, reproduce) for check, part in parts]
        cases += [alert_case(alert, file, answer, f"reproduce: {reproduce}") for alert in alerts[cell.name]]
        suites.append(
            suite_element(f"{summary.made_from.scenario} [{cell.name}]", facts, cases, escape_controls(answer))
        )
    return document(suites)


def _case(check: CheckTold, part: CheckInCell, file: str, reproduce: str) -> Case:
    said = count_of(check, part)
    return Case(
        id=check.id,
        file=file,
        line=check.line,
        verdict=part.verdict,
        is_needed=check.needed and not check.is_idle_in(part),
        observed=said,
        why=(f"required: {check.required}", f"observed: {said}", part.example, f"reproduce: {reproduce}"),
    )
