"""Collect a scenario file as pytest tests: one per cell and seed.

A check that must hold in only some runs (`runs: at least 1`) needs all runs in one process. Such a file gets an extra
test, `together`, which runs the whole comparison.

The messages that led to a violation follow the failure message, in a section of their own.
"""

import os
import shlex
from collections.abc import Iterator, Sequence
from pathlib import Path
from typing import Any, Final

import pytest

from ipchain.api.failure_messages import describe_comparison_failure, describe_failure, describe_unmet_should_checks
from ipchain.errors import IpchainError
from ipchain.report.answers.faults import describe_missed_faults
from ipchain.report.comparison.build_summary import summarize_comparison
from ipchain.report.comparison.questions import build_short_reply
from ipchain.report.provenance import format_command_for_summary
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import SUFFIX, CodeAccess
from ipchain.scenario.loader import load
from ipchain.scenario.loading.cells import load_cell
from ipchain.scenario.loading.trees import to_scenario_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.comparison import Cell
from ipchain.sentences.clauses import as_sentence
from ipchain.sentences.visible_text import escape_controls
from ipchain.simulator import runner
from ipchain.simulator.comparisons import comparison
from ipchain.simulator.comparisons.tally import find_worst_verdict
from ipchain.simulator.comparisons.workers import WorkerPool
from ipchain.simulator.explanation import explain_violation
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.plan import is_stored_input, parse_seeds, select_cells
from ipchain.testing.answers import SOURCE, build_answer_properties, record_warnings
from ipchain.testing.lock import describe_difference, format_update_command
from ipchain.testing.unmet import MustCheckFailed, WishUnmet
from ipchain.version import VERSION

REGRESSIONS: Final = "regressions"
"""Scenarios in a folder of this name run first."""

MAX_FAILURE_LINES: Final = 25


def find_shrunk_case(folder: Path, scenario: str, checks: Sequence[str]) -> str:
    """Return the file that `ipchain shrink` made of this scenario for one of these checks; empty if there is none."""
    for check in checks:
        for path in sorted(folder.glob(f"{check}-*{SUFFIX}")):
            if f"\n# From {scenario}{SUFFIX}, seed " in path.read_text(encoding="utf-8", errors="replace"):
                return f"{folder.name}/{path.name}"
    return ""


_PYTEST_MARKS: Final = frozenset(
    {"asyncio", "filterwarnings", "parametrize", "skip", "skipif", "timeout", "usefixtures", "xfail"}
)
"""Marks that control pytest. Tags only select tests, so these are not applied."""


class ScenarioFile(pytest.File):
    """One scenario file."""

    def collect(self) -> Iterator[pytest.Item]:
        """One test per cell and seed. Errors in the file are reported as by `ipchain check`."""
        if is_stored_input(self.path):
            return
        try:
            code = CodeAccess(allows_all=self.config.getoption("ipchain_allow_code"))
            scenario = load(_format_relative_path(self.path), code=code)
            for item in self._items(scenario):
                record_warnings(item, scenario.warnings)
                yield item
        except IpchainError as error:
            message = str(error).replace("--allow-code", "--ipchain-allow-code").replace("--where", "--ipchain-where")
            raise self.CollectError(_truncate_message(message)) from None

    def _items(self, scenario: Scenario) -> Iterator[pytest.Item]:
        where: list[str] = self.config.getoption("ipchain_where")
        seeds_option: str = self.config.getoption("ipchain_seeds")
        seeds = parse_seeds(seeds_option) if seeds_option else ()
        comparing = scenario.compare
        if comparing is None:
            # It has no cells, so `--ipchain-where` excludes it.
            for seed in () if where else seeds or (scenario.seed,):
                yield RunItem.create(self, f"{scenario.name}[seed={seed}]", scenario=scenario, seed=seed)
            return
        cells = select_cells(comparing, where)
        text = to_scenario_text(scenario)
        scenarios = {cell: load_cell(text, cell.choice) for cell in cells}
        seeds = seeds or comparing.seeds
        for cell, value in scenarios.items():
            for seed in seeds:
                yield RunItem.create(self, f"{cell.name}[seed={seed}]", scenario=value, seed=seed)
        if any(not expectation.runs.is_all for variant in scenarios.values() for expectation in variant.expect):
            yield TogetherItem.create(self, "together", scenario=scenario, cells=cells, seeds=seeds)


class _ScenarioItem(pytest.Item):
    """What all tests of a scenario file have in common."""

    scenario: Scenario

    @classmethod
    def create(cls, parent: ScenarioFile, name: str, *, scenario: Scenario, **what: Any) -> _ScenarioItem:
        """Create the test of this name, with the tags of the scenario as marks."""
        item: _ScenarioItem = cls.from_parent(parent, name=name, scenario=scenario, **what)
        item.stash[SOURCE] = "file"
        for tag in scenario.tags:
            if tag not in _PYTEST_MARKS:
                item.config.addinivalue_line("markers", f"{tag}: a tag of scenarios")
                item.add_marker(tag)
        return item

    @property
    def is_regression(self) -> bool:
        """True for files in a folder named `regressions`."""
        root = self.config.rootpath
        return REGRESSIONS in (self.path.relative_to(root) if self.path.is_relative_to(root) else self.path).parts

    def fail(self, verdict: str, message: str) -> None:
        """Fail the test, or skip it if it is not tested and `--ipchain-untested=skip` is set."""
        if verdict == "not-tested" and self.config.getoption("ipchain_untested") == "skip":
            pytest.skip(f"not tested\n{message}")
        raise MustCheckFailed(message)

    def repr_failure(self, excinfo: pytest.ExceptionInfo[BaseException], *args: Any, **how: Any) -> Any:
        """Show a verdict as text, and other exceptions with their traceback."""
        if isinstance(excinfo.value, MustCheckFailed | WishUnmet):
            return str(excinfo.value)
        return super().repr_failure(excinfo, *args, **how)

    def reportinfo(self) -> tuple[Path, int | None, str]:
        """The location of the test."""
        return self.path, 0, self.name


class RunItem(_ScenarioItem):
    """One run: a scenario, or a cell of a comparison, with one seed."""

    def __init__(self, *, scenario: Scenario, seed: int, **usual: Any) -> None:
        super().__init__(**usual)
        self.scenario = scenario
        self.seed = seed

    def runtest(self) -> None:
        """Run the scenario and judge it."""
        result = runner.run(self.scenario, seed=self.seed, strict=self.config.getoption("ipchain_strict"))
        if result.is_interrupted:
            raise KeyboardInterrupt
        summary = summarise(result, collect_run_inputs(result, dump_resolved_yaml(result.scenario).encode()), None)
        # An incomplete run does not pass.
        verdict = "not-tested" if summary.verdict == "holds" and not result.is_complete else summary.verdict
        self.user_properties += [
            ("ipchain", VERSION),
            ("seed", str(self.seed)),
            ("verdict", verdict),
            ("trace_sha256", summary.trace_sha256),
            *_build_fault_properties(result),
            *build_answer_properties(summary),
        ]
        command = format_command_for_summary(summary, self.scenario.path)
        if verdict != "holds":
            broken = [check.id for check in summary.checks if check.verdict == "does-not-hold"]
            smallest = find_shrunk_case(self.config.rootpath / REGRESSIONS, self.scenario.name, broken)
            if diagram := explain_violation(result):
                self.add_report_section("call", "messages", diagram.text())
            self.fail(verdict, describe_failure(summary, verdict, self.scenario, command, smallest))
        if self.config.getoption("ipchain_lock"):
            update_command = format_update_command(self.config)
            if mismatch := describe_difference(self.config.rootpath, self.nodeid, summary.trace_sha256, update_command):
                raise MustCheckFailed(f"{mismatch}\nTo inspect this run: {command}")
        for wish in describe_unmet_should_checks(summary):
            self.warn(WishUnmet(f"{wish}\nReproduce: {command}"))


def _build_fault_properties(result: runner.Result) -> list[tuple[str, object]]:
    """Build the property that names the faults without effect. A run without any has none."""
    notes = [as_sentence(note).en for note in describe_missed_faults(RunFacts(result))]
    return [("missed_faults", escape_controls(" ".join(notes)))] if notes else []


class TogetherItem(_ScenarioItem):
    """Judges the checks that must hold in only some runs of a comparison."""

    def __init__(self, *, scenario: Scenario, cells: Sequence[Cell], seeds: Sequence[int], **usual: Any) -> None:
        super().__init__(**usual)
        self.scenario = scenario
        self.cells = cells
        self.seeds = seeds

    def runtest(self) -> None:
        """Run every cell with every seed, in this process: pytest already uses the other cores."""
        result = comparison.compare(
            self.scenario,
            cells=[cell.choice for cell in self.cells],
            seeds=self.seeds,
            where=WorkerPool(1, None),
            strict=self.config.getoption("ipchain_strict"),
            reader=build_short_reply,
        )
        if result.ended == "interrupted":
            raise KeyboardInterrupt
        partial_checks = [check for check in result.checks if not check.required_runs.is_all]
        unmet = [check for check in partial_checks if check.is_required and check.verdict != "holds"]
        word = find_worst_verdict(check.verdict for check in unmet)
        failure = ""
        if unmet:
            failure = describe_comparison_failure(self.scenario, word, unmet, self._format_reproduce_command())
        if (answer := summarize_comparison(result, metrics=()).answer) is not None:
            text = failure.partition("\n")[0] or escape_controls(answer.text())
            self.user_properties += [("answer", text), ("register", answer.register)]
        if failure:
            self.fail(word, failure)
        for check in partial_checks:
            if check.verdict != "holds":
                self.warn(
                    WishUnmet(
                        describe_comparison_failure(
                            self.scenario, check.verdict, [check], self._format_reproduce_command()
                        )
                    )
                )

    def _format_reproduce_command(self) -> str:
        where = [part for text in self.config.getoption("ipchain_where") for part in ("--where", text)]
        seeds: str = self.config.getoption("ipchain_seeds")
        words = ["ipchain", "run", self.scenario.path, *(["--seeds", seeds] if seeds else []), *where]
        if self.config.getoption("ipchain_strict"):
            words.append("--strict")
        return shlex.join(words)


def _format_relative_path(path: Path) -> str:
    """The path, relative to the working directory where possible."""
    here = Path.cwd()
    return os.fspath(path.relative_to(here) if path.is_relative_to(here) else path)


def _truncate_message(text: str) -> str:
    lines = text.splitlines()
    if len(lines) <= MAX_FAILURE_LINES:
        return text
    return "\n".join([*lines[: MAX_FAILURE_LINES - 1], "... and more: see 'ipchain check'"])
