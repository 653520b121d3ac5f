"""`ipchain run FOLDER`: plan a stored run or comparison again, and compare the result with the stored one."""

import shlex
from collections.abc import Iterator
from fractions import Fraction
from functools import cached_property
from itertools import takewhile, zip_longest
from operator import eq
from pathlib import Path
from typing import Final

import msgspec
from msgspec.structs import replace

from ipchain.cli.diagnostics import print_warnings
from ipchain.cli.running.run_outcomes import RunBatch, RunSettings
from ipchain.cli.tool_inputs import ADVICE_FOLDERS
from ipchain.report.answers.model import OutcomeDifference
from ipchain.report.comparison.conclusion import StoredConclusion
from ipchain.report.comparison.folder import COMPARISON_PAGE_DATA_FILE
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.data import ledgers
from ipchain.report.data.run import FILE
from ipchain.report.outcomes import compare_outcomes
from ipchain.report.provenance import Provenance
from ipchain.report.result_folder import ADVICE_JSON, ResultFolder, is_comparison
from ipchain.report.run_folder import EVENTS, load_scenario_to_repeat, read_summary
from ipchain.report.scenario_warnings import find_transport_warnings
from ipchain.report.summary import Summary
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.model import Scenario
from ipchain.simulator.plan import PlannedComparison, PlannedRun, RunSelection
from ipchain.version import code_sha256

_SHOWN_LENGTH: Final = 200


class StoredRun:
    """A run or comparison folder. It is read at once, because an identical repetition replaces it."""

    def __init__(self, folder: Path) -> None:
        """Read the folder. Raises UsageError if it is damaged."""
        self._name = str(folder.parent / folder.readlink() if folder.is_symlink() else folder)
        self._folder = folder.resolve()  # `latest` will move
        self._files = ResultFolder(self._folder)
        self._provenance = ResultFolder(folder).read_provenance(Provenance)
        self._summary: Summary | ComparisonSummary = (
            ResultFolder(folder).json("summary.json", ComparisonSummary)
            if is_comparison(folder)
            else read_summary(folder)
        )

    def plan_repetition(self, settings: RunSettings) -> RunBatch:
        """Plan the repetition. `settings` supplies what the folder does not determine."""
        summary = self._summary
        scenario = self._scenario()
        origin = summary.made_from
        print_warnings((*scenario.warnings, *find_transport_warnings(scenario, origin.transport)))
        settings = replace(settings, signatures=origin.signatures, transport=origin.transport, strict=summary.strict)
        settings = replace(settings, save="all", needs_summary=True)  # the new folder is compared with this one
        stored_files = self._provenance.files_sha256
        for page_data_file in {FILE, COMPARISON_PAGE_DATA_FILE, ledgers.FILE} & stored_files.keys():
            language = self._files.read(page_data_file, msgspec.json.decode)["language"]
            settings = replace(settings, language=settings.language or language)

        trace_count = sum(name.endswith(EVENTS) for name in stored_files)
        if isinstance(summary, Summary):
            return self._plan_run(summary, scenario, settings, trace_count)
        return self._plan_comparison(summary, scenario, settings, trace_count)

    def _plan_run(self, summary: Summary, scenario: Scenario, settings: RunSettings, trace_count: int) -> RunBatch:
        if summary.live is not None and settings.speed == 1:
            speed = summary.live.speed
            settings = replace(settings, speed="max" if speed == "max" else Fraction(speed))

        # A single change that the scenario does not list under `but_for` must have come from `--why`.
        # A change to an older edition is the exception: the scenario has lost it.
        listed_changes = {change for question in list_questions(scenario) for change in question.but_for}
        causes = summary.answer.questions[0].but_for if summary.answer and summary.answer.questions else ()
        unlisted_changes = {cause.change for cause in causes} - listed_changes
        if any("+" not in change and not change.startswith("law=") for change in unlisted_changes):
            settings = replace(settings, searches_causes=True)
        if trace_count:
            settings = replace(settings, keep_trace="all")

        run = PlannedRun(self._name, summary.made_from.seed)
        return RunBatch(((run, scenario),), (), settings, self.compare_with_repetition)

    def _plan_comparison(
        self, summary: ComparisonSummary, scenario: Scenario, settings: RunSettings, trace_count: int
    ) -> RunBatch:
        assert scenario.compare is not None
        origin = summary.made_from
        cells = tuple(cell for cell in scenario.compare.cells if cell.name in origin.cells)
        if trace_count == len(cells) * len(origin.seeds):
            settings = replace(settings, keep_trace="all")

        command = self._files.read(COMPARISON_PAGE_DATA_FILE, msgspec.json.decode)["command"]
        if self._provenance.code_sha256 != code_sha256():  # its author's file or flags may not load any more
            command = shlex.join(("ipchain", "run", self._name)) + " --allow-code" * scenario.has_code
        selection = RunSelection(overrides=origin.overrides, allow_large=True)
        comparison = PlannedComparison(self._name, scenario, scenario.compare, cells, origin.seeds, selection, command)
        return RunBatch((), (comparison,), settings, self.compare_with_repetition, self._conclusion)

    @cached_property
    def _conclusion(self) -> StoredConclusion | None:
        """The stored advice; None for a run or an ordinary comparison. Raises DamagedRun."""
        if isinstance(self._summary, Summary) or ADVICE_JSON not in self._provenance.files_sha256:
            return None
        return ADVICE_FOLDERS.load().read(self._files, self._summary, self._name)

    def _scenario(self) -> Scenario:
        summary = self._summary
        origin = summary.made_from
        cell = tuple(summary.made_from.cell.items()) if isinstance(summary, Summary) else ()
        return load_scenario_to_repeat(self._folder, origin.scenario, origin.overrides, cell)

    def compare_with_repetition(self, folder: Path) -> Iterator[str]:
        """Yield lines that say how the repetition in `folder` compares with this stored run."""
        repetition = StoredRun(folder)
        old = self._provenance
        new = repetition._provenance
        if old.code_sha256 != new.code_sha256:
            yield f"{self._name} was made by {_describe_build(old)}."
            yield f"This is {_describe_build(new)}."

        is_same_trace = old.trace_sha256 == new.trace_sha256
        if self._summary.made_from.transport != "simulated":
            yield f"Repeated {self._name}: live runs have no trace hash to compare."
        elif is_same_trace:
            yield f"Repeated {self._name}: same trace hash, {new.trace_sha256}."
        else:
            yield f"Repeated {self._name}: the trace hash differs; was {old.trace_sha256}, is {new.trace_sha256}."
            yield from _describe_first_difference(self._files, folder)

        differences = self._find_differences(folder)
        yield from (f"  {difference.text()}" for difference in differences)
        if not differences and not is_same_trace:
            subject = "step outcomes and verdicts" if isinstance(self._summary, Summary) else "verdicts of all cells"
            yield f"  The {subject} are the same."
        if not is_same_trace and self._conclusion and repetition._conclusion:
            yield "  Where this version would ask for other trials, the advice and its metrics are the stored ones."

        old_versions = self._collect_versions()
        new_versions = repetition._collect_versions()
        for name in old_versions | new_versions:
            if old_versions.get(name) != new_versions.get(name):
                yield f"  {name}: was {old_versions.get(name, 'absent')}, is {new_versions.get(name, 'absent')}"

    def _find_differences(self, folder: Path) -> tuple[OutcomeDifference, ...]:
        """Return the outcomes in which the repetition in `folder` differs."""
        repetition = StoredRun(folder)
        differences = compare_outcomes(self._summary, repetition._summary)
        if self._conclusion:
            repeated_choices = repetition._conclusion.choices if repetition._conclusion else {}
            differences += self._conclusion.compare_choices(repeated_choices)
        return differences

    def _collect_versions(self) -> dict[str, str]:
        provenance = self._provenance
        return {
            "Python": provenance.python,
            **{f"package {name}": version for name, version in provenance.dependencies.items()},
        }


def _describe_build(provenance: Provenance) -> str:
    commit = provenance.commit or "unknown"
    return f"ipchain {provenance.ipchain}, commit {commit}, code {provenance.code_sha256[:12]}"


def _describe_first_difference(old_files: ResultFolder, new_folder: Path) -> Iterator[str]:
    old_folder = old_files.path
    if not ((old_folder / EVENTS).is_file() and (new_folder / EVENTS).is_file()):
        return
    with (old_folder / EVENTS).open("rb") as old_events, (new_folder / EVENTS).open("rb") as new_events:
        for number, (old_raw, new_raw) in enumerate(zip_longest(old_events, new_events, fillvalue=b"absent"), 1):
            try:
                old_line = old_files.migrate(EVENTS, old_raw).decode().strip()
            except ValueError:  # a damaged line is shown as it is
                old_line = old_raw.decode(errors="replace").strip()
            new_line = new_raw.decode().strip()
            if old_line != new_line:
                # Lines are long, so show the part in which they differ.
                common_length = sum(takewhile(bool, map(eq, old_line, new_line, strict=False)))
                start = max(0, common_length - _SHOWN_LENGTH // 2)
                cut = "..." if start else ""
                yield f"  First difference, line {number} of {EVENTS}:"
                yield f"    was {cut}{old_line[start : start + _SHOWN_LENGTH]}"
                yield f"    is  {cut}{new_line[start : start + _SHOWN_LENGTH]}"
                return
