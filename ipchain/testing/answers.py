"""Shows the answers of runs in pytest's output. Tests that pass with a failed register are marked and counted.

Tests hand their answers over as properties, so this works under xdist too.
"""

from collections import Counter
from collections.abc import Iterator, Sequence
from typing import TYPE_CHECKING, Final

import pytest

if TYPE_CHECKING:  # pytest loads this module at every start
    from ipchain.report.answer.model import Answer

_COUNTED_AS: Final = {state: f"with a {state} register" for state in ("split", "broken", "stalled")}
"""pytest's last line has these counts beside its own: `181 passed, 60 with a split register`."""

_MOST_PER_FILE: Final = 3


def properties(answer: "Answer | None") -> list[tuple[str, object]]:
    """The properties of a test that carry this answer."""
    from ipchain.report.visible_text import visible_text  # noqa: PLC0415 - see above

    if answer is None:
        return []
    texts = {"answer": answer.text(), "law": answer.law.en, "expected": answer.expected.en}
    return [*((name, visible_text(text)) for name, text in texts.items()), ("register", answer.register)]


class Answers:
    """Collects the answers of scenario files, and prints them before pytest's own summary."""

    def __init__(self) -> None:
        self._by_file: dict[str, list[tuple[str, dict[str, object]]]] = {}

    def pytest_runtest_logreport(self, report: pytest.TestReport) -> None:
        """Keep the answer of a test that has one."""
        if told := _told(report):
            self._by_file.setdefault(report.nodeid.partition("::")[0], []).append((report.nodeid, told))

    def pytest_report_teststatus(
        self, report: pytest.TestReport
    ) -> tuple[str, str, tuple[str, dict[str, bool]]] | None:
        """Give a test that passed with a failed register a letter and a word of its own."""
        register = str(_told(report).get("register"))
        if not report.passed or register not in _COUNTED_AS:
            return None
        return "passed", "!", (f"PASSED {_COUNTED_AS[register]}", {"yellow": True})

    def pytest_terminal_summary(self, terminalreporter: pytest.TerminalReporter) -> None:
        """Print the answers. Under `-q` only failed registers are shown; they come last."""
        for runs in self._by_file.values():
            for state, count in _failures(runs).items():
                terminalreporter.stats.setdefault(_COUNTED_AS[state], []).extend([None] * count)
        is_quiet = terminalreporter.config.get_verbosity() < 0
        most = None if terminalreporter.config.get_verbosity() > 0 else _MOST_PER_FILE
        files = sorted(self._by_file.items(), key=lambda file: (bool(_failures(file[1])), file[0]))
        files = [(name, runs) for name, runs in files if not is_quiet or _failures(runs)]
        if files:
            terminalreporter.section("what happened")
        for name, runs in files:
            for line in _lines(name, runs, most):
                terminalreporter.line(line, red=bool(_failures(runs)))


def _told(report: pytest.TestReport) -> dict[str, object]:
    """The properties of the call of a scenario file's test; empty for other reports."""
    found = dict(getattr(report, "user_properties", ())) if report.when == "call" else {}
    return found if "ipchain" in found and "answer" in found else {}


def _failures(runs: Sequence[tuple[str, dict[str, object]]]) -> Counter[str]:
    return Counter(str(told["register"]) for _, told in runs if told["register"] != "whole")


def _lines(file: str, runs: Sequence[tuple[str, dict[str, object]]], most: int | None) -> Iterator[str]:
    from ipchain.report.markdown import failures_among  # noqa: PLC0415 - see above

    law = None
    for name, told in sorted(runs, key=lambda run: run[1]["register"] == "whole")[:most]:
        yield f"{name}: {told['answer']}"
        if told["law"] != law:
            yield f"  law: {(law := told['law'])}"
        yield f"  {told['expected']}"
    if most is not None and len(runs) > most:
        yield f"{file}: {len(runs) - most} more; -v shows them"
    if len(runs) > 1 and (failures := _failures(runs)):
        yield f"{file}: {failures_among(failures, len(runs))}"
