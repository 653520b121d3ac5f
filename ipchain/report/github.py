"""What GitHub Actions shows beside the lines of a scenario and on the page of a job.

Workflow commands are lines of the log; the summary of a job is a file the runner names. Both only when the
runner says that it is there (`GITHUB_ACTIONS`, `GITHUB_STEP_SUMMARY`). Nothing is masked: there are no secrets.
"""

from collections.abc import Iterator, Mapping
from pathlib import Path
from typing import TYPE_CHECKING

from ipchain.errors import ComputerError
from ipchain.sentences.visible_text import escape_controls

if TYPE_CHECKING:  # `ipchain check` imports this module, and needs no checkers
    from ipchain.report.summary import Summary


def is_github(environment: Mapping[str, str]) -> bool:
    """True inside a job of GitHub Actions."""
    return environment.get("GITHUB_ACTIONS", "").lower() == "true"


def annotations(summary: "Summary", path: str) -> Iterator[str]:
    """Workflow commands: the answer, then every check that does not hold, as an error if it is a `must`.

    The answer is a notice, and a warning if the register failed. The alerts come last.
    """
    from ipchain.report.alerts import find_run_alerts  # noqa: PLC0415 - see above
    from ipchain.report.markdown import first_lines  # noqa: PLC0415 - see above

    run_title = f"{summary.title} (seed {summary.made_from.seed})"
    if (answer := summary.answer) is not None:
        command = "notice" if answer.register == "whole" else "warning"
        lines = (*(line for _, line in first_lines(answer)), answer.expected.en)
        yield format_annotation(command, path, 1, run_title, *lines)
    for check in summary.checks:
        if not check.needs_attention:
            continue
        command = "error" if check.severity == "must" or summary.strict else "warning"
        word = "does not hold" if check.verdict == "does-not-hold" else "not tested"
        text = f"seed {summary.made_from.seed}: {check.observed} (required: {check.required})"
        yield format_annotation(command, path, check.line, f"{check.id}: {word}", text)
    for alert in find_run_alerts(summary):
        yield format_annotation("error" if alert.is_error else "warning", path, 1, run_title, alert.message)


def format_annotation(command: str, path: str, line: int, title: str, *lines: str) -> str:
    """Format one workflow command. A check without a line in the file (0) is shown at the first."""
    text = "%0A".join(map(_text, lines))
    return f"::{command} file={_property(path)},line={max(1, line)},title={_property(title)}::{text}"


def append_job_summary(environment: Mapping[str, str], text: str) -> None:
    """Add Markdown to the page of the job; nothing where the runner names no file. Raises ComputerError."""
    named = environment.get("GITHUB_STEP_SUMMARY")
    if not named:
        return
    try:
        with Path(named).open("a", encoding="utf-8") as page:
            page.write(text)
    except OSError as error:
        raise ComputerError(f"cannot write the job summary {named}: {error.strerror}") from error


def _text(text: str) -> str:
    return escape_controls(text).replace("%", "%25")


def _property(text: str) -> str:
    return _text(text).replace(":", "%3A").replace(",", "%2C")
