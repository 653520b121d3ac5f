"""Prints the answers of runs in pytest's output. Tests that pass with a failed register are marked and counted.

Tests pass their answers as user properties, so this works under xdist too.
"""

from collections import Counter
from collections.abc import Generator, Iterable, Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final, Literal

import pytest

if TYPE_CHECKING:  # pytest loads this module at every start
    from ipchain.problems import Problem
    from ipchain.report.answers.model import Answer

_COUNTED_AS: Final = {state: f"with a {state} register" for state in ("split", "broken", "stalled")}
"""pytest's last line has these counts beside its own: `181 passed, 60 with a split register`."""

_MAX_ANSWERS_PER_FILE: Final = 3

WARNINGS: Final = pytest.StashKey[list[str]]()
"""The warnings on a test's scenarios. As warnings of pytest they would fail a session under `-W error`."""

SOURCE: Final = pytest.StashKey[Literal["file", "fixture"]]()
"""How a test runs scenarios. Unrelated tests have no source, and may use the names of our properties for their own."""


def record_warnings(item: pytest.Item, warnings: "Iterable[Problem]") -> None:
    """Keep the warnings that `ipchain run` prints for the session's summary, and as properties of the test."""
    from ipchain.problems import IGNORED_OPTION_CODE  # noqa: PLC0415 - see above
    from ipchain.scenario.checking.warning_codes import is_shown_with_run  # noqa: PLC0415 - see above
    from ipchain.sentences.visible_text import escape_controls  # noqa: PLC0415 - see above

    for warning in filter(is_shown_with_run, warnings):
        text = "\n".join(map(escape_controls, warning.text().split("\n")))
        item.stash.setdefault(WARNINGS, []).append(text)
        item.user_properties.append(("ignored" if warning.code == IGNORED_OPTION_CODE else "warning", text))


def build_answer_properties(answer: "Answer | None") -> list[tuple[str, object]]:
    """Build the user properties of a test that carry this answer."""
    from ipchain.report.markdown import list_opening_lines  # noqa: PLC0415 - see above
    from ipchain.sentences.visible_text import escape_controls  # noqa: PLC0415 - see above

    if answer is None:
        return []
    texts = {"answer": answer.text(), "law": answer.law.en, "expected": answer.expected.en}
    lines = "\n".join(escape_controls(line) for _, line in list_opening_lines(answer))
    escaped = [(name, escape_controls(text)) for name, text in texts.items()]
    return [*escaped, ("first_lines", lines), ("register", answer.register)]


@dataclass(frozen=True, slots=True)
class _RunAnswer:
    """The answer of one run of a test. That of a whole comparison has no `law`."""

    report: pytest.TestReport
    answer: str
    register: str
    law: str = ""
    expected: str = ""
    first_lines: str = ""
    alert: str = ""
    missed_faults: str = ""

    @property
    def has_failed(self) -> bool:
        return self.register in _COUNTED_AS


class AnswerReporter:
    """Collects the answers, and prints them before pytest's own summary."""

    def __init__(self) -> None:
        self._by_file: dict[str, list[_RunAnswer]] = {}
        self._warnings: set[str] = set()

    @pytest.hookimpl(wrapper=True)
    def pytest_runtest_makereport(self, item: pytest.Item) -> Generator[None, pytest.TestReport, pytest.TestReport]:
        """Copy the test's source and warnings to its report, which xdist sends with all attributes."""
        report = yield
        if SOURCE in item.stash:
            vars(report)["ipchain_source"] = item.stash[SOURCE]
            vars(report)["ipchain_warnings"] = list(item.stash.get(WARNINGS, ()))
        return report

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Keep the answers of a test, and the warnings on its scenarios."""
        self._warnings.update(getattr(report, "ipchain_warnings", ()))
        for answer in _read_answers(report):
            self._by_file.setdefault(report.nodeid.partition("::")[0], []).append(answer)

    def pytest_report_teststatus(
        self, report: pytest.TestReport
    ) -> tuple[str, str, tuple[str, dict[str, bool]]] | None:
        """Give a test that passed with a failed register a letter and a word of its own."""
        failed = next((answer for answer in _read_answers(report) if answer.has_failed), None)
        if failed is None or not report.passed:
            return None
        return "passed", "!", (f"PASSED {_COUNTED_AS[failed.register]}", {"yellow": True})

    def pytest_terminal_summary(self, terminalreporter: "pytest.TerminalReporter") -> None:
        """Print the warnings, then the answers. Under `-q` only failed registers are shown; they come last."""
        if self._warnings:
            terminalreporter.section("warnings about scenarios")
        for text in sorted(self._warnings):
            terminalreporter.line(text, yellow=True)

        verbosity = terminalreporter.config.getoption("verbose")
        files = sorted(
            (any(answer.has_failed for answer in answers), name, answers) for name, answers in self._by_file.items()
        )
        files = [file for file in files if file[0] or verbosity >= 0]
        if files:
            terminalreporter.section("what happened")
        for has_failed, name, answers in files:
            for line in _format_file_answers(name, answers, None if verbosity > 0 else _MAX_ANSWERS_PER_FILE):
                terminalreporter.line(line, red=has_failed)
            failed = [answer for answer in answers if answer.has_failed]
            # The test of a whole comparison repeats its runs.
            failed_runs = [answer for answer in failed if answer.law]
            for answer in failed_runs or failed:
                terminalreporter.stats.setdefault(_COUNTED_AS[answer.register], []).append(answer.report)


def _read_answers(report: pytest.TestReport) -> Iterator[_RunAnswer]:
    """The answers among the properties of a test's call. Each has an `answer` and ends with `register`."""
    if report.when != "call" or not hasattr(report, "ipchain_source"):
        return
    fields: dict[str, str] = {}
    for name, value in report.user_properties:
        if name in ("answer", "law", "expected", "first_lines", "alert", "missed_faults"):
            fields[name] = str(value)
        elif name == "register" and "answer" in fields and value in ("whole", *_COUNTED_AS):
            yield _RunAnswer(report, register=str(value), **fields)
            fields = {}


def _format_file_answers(file: str, answers: Sequence[_RunAnswer], limit: int | None) -> Iterator[str]:
    from ipchain.report.markdown import describe_failure_counts  # noqa: PLC0415 - see above

    runs = sorted((answer for answer in answers if answer.law), key=lambda answer: not answer.has_failed)
    for previous, run in zip((None, *runs), runs[:limit], strict=False):
        is_repeated = previous is not None and previous.first_lines == run.first_lines
        text = run.answer if is_repeated else run.first_lines or run.answer
        first_line, *other_lines = text.split("\n")
        yield f"{run.report.nodeid}: {first_line}"
        yield from (f"  {line}" for line in other_lines)
        yield f"  {run.expected}"
        if run.alert:
            yield f"  {run.alert}"

    if limit is not None and len(runs) > limit:
        yield f"{file}: {len(runs) - limit} more; -v shows them"
    for note, count in Counter(run.missed_faults for run in runs if run.missed_faults).items():
        yield f"{file}, {count} of {len(runs)} runs: {note}" if len(runs) > 1 else f"{file}: {note}"
    failures = Counter(run.register for run in runs if run.has_failed)
    if len(runs) > 1 and failures:
        yield f"{file}: {describe_failure_counts(failures, len(runs))}"
    yield from (f"{answer.report.nodeid}: {answer.answer}" for answer in answers if not answer.law)
