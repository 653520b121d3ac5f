"""Shows the answers of runs in pytest's output. Tests that pass with a failed register are marked and counted.

Tests hand their answers over as properties, so this works under xdist too.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from typing import TYPE_CHECKING, Final

import pytest

if TYPE_CHECKING:  # pytest loads this module at every start
    from ipchain.answers.model import Answer

_COUNTED_AS: Final = {state: f"with a {state} register" for state in ("split", "broken", "stalled")}
"""pytest's last line has these counts beside its own: `181 passed, 60 with a split register`."""

_MOST_PER_FILE: Final = 3


def properties(answer: "Answer | None") -> list[tuple[str, object]]:
    """The properties of a test that carry this answer."""
    from ipchain.report.markdown import first_lines  # noqa: PLC0415 - see above
    from ipchain.sentences.visible_text import escape_controls  # noqa: PLC0415 - see above

    if answer is None:
        return []
    texts = {"answer": answer.text(), "law": answer.law.en, "expected": answer.expected.en}
    lines = "\n".join(escape_controls(line) for _, line in first_lines(answer))
    told = [(name, escape_controls(text)) for name, text in texts.items()]
    return [*told, ("first_lines", lines), ("register", answer.register)]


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

    @property
    def has_failed(self) -> bool:
        return self.register in _COUNTED_AS


class Answers:
    """Collects the answers, and prints them before pytest's own summary."""

    def __init__(self) -> None:
        self._by_file: dict[str, list[_RunAnswer]] = {}

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Keep the answers of a test."""
        for told in _told(report):
            self._by_file.setdefault(report.nodeid.partition("::")[0], []).append(told)

    def pytest_report_teststatus(
        self, report: pytest.TestReport
    ) -> tuple[str, str, tuple[str, dict[str, bool]]] | None:
        """Give a test that passed with a failed register a letter and a word of its own."""
        failed = next((told for told in _told(report) if told.has_failed), None)
        if failed is None or not report.passed:
            return None
        return "passed", "!", (f"PASSED {_COUNTED_AS[failed.register]}", {"yellow": True})

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        """Print the answers. Under `-q` only failed registers are shown; they come last."""
        verbosity = terminalreporter.config.get_verbosity()
        files = sorted((any(told.has_failed for told in every), name, every) for name, every in self._by_file.items())
        files = [file for file in files if file[0] or verbosity >= 0]
        if files:
            terminalreporter.section("what happened")
        for has_failed, name, every in files:
            for line in _lines(name, every, None if verbosity > 0 else _MOST_PER_FILE):
                terminalreporter.line(line, red=has_failed)
            failed = [told for told in every if told.has_failed]
            # The test of a whole comparison repeats its runs.
            for told in [told for told in failed if told.law] or failed:
                terminalreporter.stats.setdefault(_COUNTED_AS[told.register], []).append(told.report)


def _told(report: pytest.TestReport) -> Iterator[_RunAnswer]:
    """The answers among the properties of a test's call. Each has an `answer` and ends with `register`."""
    found: dict[str, str] = {}
    for name, value in getattr(report, "user_properties", ()) if report.when == "call" else ():
        if name in ("answer", "law", "expected", "first_lines", "alert"):
            found[name] = str(value)
        elif name == "register" and "answer" in found and value in ("whole", *_COUNTED_AS):
            yield _RunAnswer(report, register=str(value), **found)
            found = {}


def _lines(file: str, every: Sequence[_RunAnswer], most: int | None) -> Iterator[str]:
    from ipchain.report.markdown import failures_among  # noqa: PLC0415 - see above

    runs = sorted((told for told in every if told.law), key=lambda told: not told.has_failed)
    for before, told in zip((None, *runs), runs[:most], strict=False):
        is_repeated = before is not None and before.first_lines == told.first_lines
        first, *others = (told.answer if is_repeated else told.first_lines or told.answer).split("\n")
        yield f"{told.report.nodeid}: {first}"
        yield from (f"  {line}" for line in others)
        yield f"  {told.expected}"
        if told.alert:
            yield f"  {told.alert}"
    if most is not None and len(runs) > most:
        yield f"{file}: {len(runs) - most} more; -v shows them"
    if len(runs) > 1 and (failures := Counter(told.register for told in runs if told.has_failed)):
        yield f"{file}: {failures_among(failures, len(runs))}"
    yield from (f"{told.report.nodeid}: {told.answer}" for told in every if not told.law)
