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
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.user_files import Output, check_outputs, may_write, recognise, write_files
from ipchain.report.alerts import Alert, find_run_alerts
from ipchain.report.document.blocks import Paragraph, Strong
from ipchain.report.document.markdown import render_code_block, render_markdown
from ipchain.report.github import append_job_summary, is_github_actions
from ipchain.report.junit import JUnitSuite, format_command_junit, format_junit, merge_junit
from ipchain.report.markdown import format_runs_markdown

_is_junit_report: Final = recognise(r'\A(<\?xml[^>]*>)?\s*<testsuites( name="ipchain"|[^>]*/>)')
"""Recognises our report, and a placeholder without any suite."""
_ALERTS: Final = r"(\*\*.*\n|\n)*"
_FOOTER: Final = r"- scenario file `[0-9a-f]{64}`"
_OVERVIEW: Final = r"# Scenarios\n(.*\n){1,12}(\| Verdict )?\| Scenario \| Seed \| "
_SINGLE_RESULT: Final = rf"# ((?!\n\n# )(?s:.))*\n{_FOOTER}"
_LAST_LINE: Final = rf"(?s:.*)({_FOOTER}|\||</details>)\s*\Z"
_is_markdown_report: Final = recognise(
    rf"\A(\*\*(The command|Not started)|(?={_LAST_LINE}){_ALERTS}({_OVERVIEW}|{_SINGLE_RESULT}))"
)
"""Recognises our report by its beginning and its end, since a user's document may quote one."""


class CiReports:
    """Collects the results of one command, and writes the reports that it asks for."""

    def __init__(self, junit_file: Path | None, markdown_file: Path | None) -> None:
        self._junit_file = Output(junit_file, "another file with --junit", _is_junit_report) if junit_file else None
        self._markdown_file = (
            Output(markdown_file, "another file with --summary-md", _is_markdown_report, stamp="run")
            if markdown_file
            else None
        )
        self._is_checked = False
        self._has_job_summary = False
        self.runs: list[FinishedRun] = []
        self.comparisons: list[FinishedComparison] = []

    def check_files(self, *, force: bool) -> None:
        """Check the report files before the first run. Raises UsageError and ComputerError.

        `force` counts only from here on: before the scenarios are loaded, it is not known which files they read.
        """
        check_outputs(filter(None, (self._junit_file, self._markdown_file)), force=force)
        self._is_checked = True

    def write(self, problems: Sequence[str] = (), details: str = "") -> None:
        """Write the reports. Raises ComputerError.

        `problems` are errors of the command that belong to no run, and `details` is a text of several lines about them.
        """
        errors = [Alert("command", is_error=True, message=problem) for problem in problems]
        markdown = self._format_markdown(errors, details)
        if self._junit_file is not None:
            self._write_file(self._junit_file, self._format_junit(errors, details))
        if self._markdown_file is not None:
            self._write_file(self._markdown_file, markdown.encode())
        if is_github_actions(os.environ) and not self._has_job_summary:
            self._has_job_summary = True
            append_job_summary(os.environ, markdown)

    def write_after_error(self, error: BaseException) -> None:
        """Write the results so far, with the error that ended the command. A failure to write must not hide it."""
        reason = "interrupted" if isinstance(error, KeyboardInterrupt) else str(error) or type(error).__name__
        first_line, _, other_lines = reason.strip().partition("\n")
        with suppress(ComputerError, UsageError):
            self.write([f"The command did not finish: {first_line}"], other_lines)

    def _write_file(self, output: Output, content: bytes) -> None:
        # A refused file was reported by `check_files`, unless an earlier error ended the command.
        if self._is_checked or may_write(output, content):
            write_files({output: content}, force=self._is_checked)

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
