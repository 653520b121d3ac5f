"""The reports of `ipchain run` for a build server: JUnit, the Markdown summary, and GitHub's job summary.

They agree with the exit code: a command that exits non-zero leaves a failure or an error in them, also when it
ended before its first run. Otherwise a build server would show the green report of an earlier command.
"""

import os
from collections.abc import Iterator, Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from ipchain.cli.play import FinishedComparison, FinishedRun
from ipchain.errors import ComputerError
from ipchain.experiment.plan import is_archive
from ipchain.report.alerts import Alert, find_run_alerts
from ipchain.report.document.blocks import Paragraph, Strong
from ipchain.report.document.markdown import render_code_block, render_markdown
from ipchain.report.folder import check_writable, write_atomically
from ipchain.report.github import append_job_summary, is_github_actions
from ipchain.report.junit import JUnitSuite, format_command_junit, format_junit, merge_junit
from ipchain.report.markdown import format_runs_markdown

_SUGGESTED_ALTERNATIVE: Final = "another file"


class CiReports:
    """Collects the results of one command, and writes the reports that it asks for."""

    def __init__(self, junit_file: Path | None, markdown_file: Path | None) -> None:
        self._junit_file = junit_file
        self._markdown_file = markdown_file
        self._has_job_summary = False
        self.runs: list[FinishedRun] = []
        self.comparisons: list[FinishedComparison] = []

    def check_writable(self) -> None:
        """Raise ComputerError if a report file is not writable. Call this before the first run, to fail early."""
        for path in filter(None, (self._junit_file, self._markdown_file)):
            check_writable(path, _SUGGESTED_ALTERNATIVE)

    def write(self, problems: Sequence[str] = (), details: str = "") -> None:
        """Write the reports. Raises ComputerError.

        `problems` are errors of the command that belong to no run, and `details` is a text of several lines about them.
        """
        errors = [Alert("command", is_error=True, message=problem) for problem in problems]
        if self._junit_file is not None:
            write_atomically(self._junit_file, self._format_junit(errors, details), _SUGGESTED_ALTERNATIVE)

        markdown = self._format_markdown(errors, details)
        if self._markdown_file is not None:
            write_atomically(self._markdown_file, markdown, _SUGGESTED_ALTERNATIVE)
        if is_github_actions(os.environ) and not self._has_job_summary:
            self._has_job_summary = True
            append_job_summary(os.environ, markdown)

    def write_after_error(self, error: BaseException) -> None:
        """Write the results so far, with the error that ended the command. A failure to write must not hide it."""
        # In `ipchain run --junit my.ipchain.yaml` the report's name was forgotten; the scenario must survive that.
        if any(path and _is_input(path) for path in (self._junit_file, self._markdown_file)):
            return
        reason = "interrupted" if isinstance(error, KeyboardInterrupt) else str(error) or type(error).__name__
        first_line, _, other_lines = reason.strip().partition("\n")
        with suppress(ComputerError):
            self.write([f"The command did not finish: {first_line}"], other_lines)

    def _format_junit(self, errors: Sequence[Alert], details: str) -> bytes:
        suites = [
            JUnitSuite(run.printable.summary, run.planned_run.scenario, run.printable.took_us, run.printable.reproduce)
            for run in self.runs
        ]
        documents = [format_junit(suites), *(comparison.junit for comparison in self.comparisons)]
        if errors:
            documents.append(format_command_junit(errors, details))
        return merge_junit(documents)

    def _format_markdown(self, errors: Sequence[Alert], details: str) -> str:
        sections = [_format_in_bold(error.message) for error in errors]
        if details:
            sections.append(render_code_block(details))
        sections += map(_format_in_bold, self._describe_alerts())

        if self.runs:
            pages = [(run.printable.summary, run.printable.reproduce) for run in self.runs]
            sections.append(format_runs_markdown(pages, self.runs[0].printable.language))

        return "\n".join([*sections, *(comparison.markdown for comparison in self.comparisons)])

    def _describe_alerts(self) -> Iterator[str]:
        for run in self.runs:
            origin = run.printable.summary.made_from
            for alert in find_run_alerts(run.printable.summary):
                yield f"{origin.scenario}, seed {origin.seed}: {alert.message}"
        for comparison in self.comparisons:
            yield from comparison.alerts


def _format_in_bold(message: str) -> str:
    return render_markdown([Paragraph(Strong(message))])


def _is_input(path: Path) -> bool:
    return path.suffix in {".yaml", ".yml"} or is_archive(path)
