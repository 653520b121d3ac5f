"""Format the results of `ipchain run` as one JUnit file, and as one Markdown summary."""

from collections.abc import Sequence

from ipchain.cli.running.run_outcomes import FinishedComparison, FinishedRun
from ipchain.report.document.blocks import Paragraph, Strong
from ipchain.report.document.markdown import render_code_block, render_markdown
from ipchain.report.junit import JUnitSuite, format_command_junit, format_junit, merge_junit
from ipchain.report.markdown import format_runs_markdown


def format_results_junit(
    runs: Sequence[FinishedRun], comparisons: Sequence[FinishedComparison], problems: Sequence[str], details: str
) -> bytes:
    """Format the JUnit file. `problems` and `details` are as in `CiReports.write`."""
    suites = [
        JUnitSuite(run.printable.summary, run.planned_run.scenario, run.printable.took_us, run.printable.reproduce)
        for run in runs
    ]
    documents = [format_junit(suites), *(comparison.junit for comparison in comparisons)]
    if problems:
        documents.append(format_command_junit(problems, details))
    return merge_junit(documents)


def format_results_markdown(
    runs: Sequence[FinishedRun], comparisons: Sequence[FinishedComparison], problems: Sequence[str], details: str
) -> str:
    """Format the Markdown summary. `problems` and `details` are as in `CiReports.write`."""
    sections = list(map(_format_in_bold, problems))
    if details:
        sections.append(render_code_block(details))

    if runs:
        pages = [(run.printable.summary, run.printable.reproduce) for run in runs]
        sections.append(format_runs_markdown(pages, runs[0].printable.language))

    return "\n".join([*sections, *(comparison.markdown for comparison in comparisons)])


def _format_in_bold(message: str) -> str:
    return render_markdown([Paragraph(Strong(message))])
