"""The reports of `ipchain run` for a build server: JUnit, the Markdown summary, and GitHub's job summary.

They agree with the exit code: a command that exits non-zero leaves a failure or an error in them, also when it
ended before its first run. Otherwise a build server would show the green report of an earlier command.
"""

import os
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from ipchain.cli.running.run_outcomes import FinishedComparison, FinishedRun, RunOutcome
from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.user_files import Output, check_outputs, may_write, recognise, write_files
from ipchain.problems import ScenarioError
from ipchain.report.github import append_job_summary, is_github_actions

_is_junit_report: Final = recognise(r'\A(<\?xml[^>]*>)?\s*<testsuites( name="ipchain"|[^>]*/>)')
"""Recognises our report, and a placeholder without any suite."""
_BOLD_LINES: Final = r"(\*\*.*\n|\n)*"
_RUN_FOOTER: Final = r"- scenario file `[0-9a-f]{64}`"
_COMPARISON_FOOTER: Final = r"- .*[0-9a-f]{64}\n(.*\n){1,30}`{3,}console\n\$ .*\n`{3,}"
_FOOTER: Final = f"({_RUN_FOOTER}|{_COMPARISON_FOOTER})"
_OVERVIEW: Final = r"# Scenarios\n(.*\n){1,12}(\| Verdict )?\| Scenario \| Seed \| "
_SINGLE_RESULT: Final = rf"# ((?!\n\n# )(?s:.))*\n{_FOOTER}"
_LAST_LINE: Final = rf"(?s:.*)({_FOOTER}|\||</details>)\s*\Z"
_is_markdown_report: Final = recognise(
    rf"\A(\*\*(The command|Not started)|(?={_LAST_LINE}){_BOLD_LINES}({_OVERVIEW}|{_SINGLE_RESULT}))"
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
        self.runs: list[RunOutcome] = []
        self.comparisons: list[FinishedComparison] = []

    @property
    def is_wanted(self) -> bool:
        """Whether there is any report to write."""
        return bool(self._junit_file or self._markdown_file) or is_github_actions(os.environ)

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
        if not self.is_wanted:
            return
        from ipchain.cli.running.ci_formats import format_results_junit, format_results_markdown  # noqa: PLC0415 - loads the summary

        runs = [run for run in self.runs if isinstance(run, FinishedRun)]
        assert len(runs) == len(self.runs), "every run has a summary if a report is wanted"
        markdown = format_results_markdown(runs, self.comparisons, problems, details)
        if self._junit_file is not None:
            self._write_file(self._junit_file, format_results_junit(runs, self.comparisons, problems, details))
        if self._markdown_file is not None:
            self._write_file(self._markdown_file, markdown.encode())
        if is_github_actions(os.environ) and not self._has_job_summary:
            self._has_job_summary = True
            append_job_summary(os.environ, markdown)

    def write_after_error(self, error: BaseException) -> None:
        """Write the results so far, with the error that ended the command. A failure to write must not hide it."""
        reason = "interrupted" if isinstance(error, KeyboardInterrupt) else str(error) or type(error).__name__
        if isinstance(error, ScenarioError):  # its source lines and advice may quote confidential texts and cells
            problems = sorted(error.problems, key=lambda problem: problem.severity != "error")
            reason = "\n".join(problem.heading for problem in problems)
        first_line, _, other_lines = reason.strip().partition("\n")
        with suppress(ComputerError, UsageError):
            self.write([f"The command did not finish: {first_line}"], other_lines)

    def _write_file(self, output: Output, content: bytes) -> None:
        # A refused file was reported by `check_files`, unless an earlier error ended the command.
        if self._is_checked or may_write(output, content):
            write_files({output: content}, force=self._is_checked)
