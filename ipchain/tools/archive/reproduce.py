"""`ipchain run ARCHIVE`: repeat the runs of an archive, and report whether they reproduce its results.

Unlike the user's own run folder, an archive is not trusted. The size limits of scenarios apply, it starts no live run,
and none of its text is offered as a command.
"""

import shlex
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Final

import msgspec
from msgspec.structs import replace

from ipchain.cli.exit_codes import Exit, pick_most_severe
from ipchain.cli.messages import print_message
from ipchain.cli.running.repeat import StoredRun
from ipchain.cli.running.run_outcomes import RunBatch, RunSettings
from ipchain.cli.tool_inputs import ArchiveHandler
from ipchain.errors import NothingToRun, UsageError
from ipchain.problems import ScenarioError
from ipchain.report.comparison.folder import COMPARISON_PAGE_DATA_FILE
from ipchain.report.data import ledgers
from ipchain.report.data.run import FILE
from ipchain.report.migration.scenarios import find_reader_release, list_legacy_overrides
from ipchain.report.provenance import Provenance
from ipchain.report.result_folder import DamagedRun, ResultFolder
from ipchain.report.summary import Summary
from ipchain.scenario.data.parsed_registers import decode_registers, list_register_files
from ipchain.scenario.files import STORED_RERUN, ScenarioText
from ipchain.scenario.loader import load_text
from ipchain.scenario.loading.cells import load_all_cells, load_cell
from ipchain.scenario.loading.trees import to_scenario_text
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.comparison import MAX_COMPARISON_RUNS
from ipchain.sentences.catalogue import parse_language
from ipchain.sentences.visible_text import escape_controls
from ipchain.tools.archive.citation import describe_build
from ipchain.tools.archive.reading import unpack_archive
from ipchain.version import VERSION, code_sha256, is_earlier_release

_MAX_LISTED_FILES: Final = 5
_SIZE_LIMIT_CODES: Final = frozenset({"E107", "E604"})


class _PageData(msgspec.Struct):
    language: str


class _ComparisonPageData(_PageData):
    command: str


class ArchivedRun(StoredRun):
    """A stored run whose files are untrusted, even if their checksums match."""

    def __init__(self, folder: Path, name: str = "", *, allow_large: bool = False) -> None:
        """Open the unpacked run. Raises UsageError if the folder is damaged."""
        super().__init__(folder)
        self._name = name
        self._allow_large = allow_large

    @property
    def is_live(self) -> bool:
        """True for a live run, which has no trace hash to reproduce."""
        return self._summary.made_from.transport != "simulated"

    @property
    def other_build(self) -> str:
        """The build of ipchain that made the run; empty if it is the current build."""
        return "" if self._provenance.code_sha256 == code_sha256() else describe_build(self._provenance)

    def plan_repetition(self, settings: RunSettings) -> RunBatch:
        """Build the batch that repeats the run. Raises UsageError and ScenarioError."""
        for file, page_type in (
            (FILE, _PageData),
            (ledgers.FILE, _PageData),
            (COMPARISON_PAGE_DATA_FILE, _ComparisonPageData),
        ):
            if file in self._provenance.files_sha256:
                parse_language(self._files.json(file, page_type).language)
        return super().plan_repetition(settings)

    def _scenario(self) -> Scenario:
        if not self._allow_large:
            self._check_size()
        scenario = super()._scenario()
        summary = self._summary
        if isinstance(summary, Summary):
            matches_scenario = scenario.compare is None and summary.made_from.seed >= 0 and summary.live is None
        else:
            cells, seeds = summary.made_from.cells, summary.made_from.seeds
            known_cells = {cell.name for cell in scenario.compare.cells} if scenario.compare else set()
            has_valid_cells = bool(cells) and set(cells) <= known_cells
            has_valid_seeds = min(seeds, default=-1) >= 0 and len(set(seeds)) == len(seeds)
            matches_scenario = has_valid_cells and has_valid_seeds
        if not matches_scenario:
            raise DamagedRun(f"{self._folder} is damaged: its summary does not fit its scenario")
        register_files = list_register_files(decode_registers(scenario.stored_registers))
        if not register_files.isdisjoint(dict(scenario.beside)):  # only the archives of earlier releases have them
            self._check_records(scenario)
        return scenario

    def _check_records(self, scenario: Scenario) -> None:
        """Parse the register files again, so that stored records that do not follow from them are noticed.

        Records of another version may differ because a reader has been fixed since; they only get a warning.
        """
        text = replace(to_scenario_text(scenario, allow_large=True), stored_registers=b"")
        try:
            loaded = load_cell(text, scenario.cell) if scenario.cell else load_text(text)
            cells = load_all_cells(loaded, allow_large=True)
        except ScenarioError:
            cells = ()
        records = {register.source: register.taken for cell in cells for register in cell.parsed_registers}
        for register in decode_registers(scenario.stored_registers):
            if records.get(register.source) == register.taken:
                continue
            office = register.source.office
            if not self.other_build and register.parsed_by == VERSION:
                raise DamagedRun(f"{self._folder} is damaged: its records of {office} are not those of its files")
            warning = f"this version parses the register files of {office} differently ('ipchain import' shows how)"
            print_message(escape_controls(f"warning: {warning}; {self._name} keeps its stored records"))

    def _check_size(self) -> None:
        """Enforce the size limits on the original and the resolved scenario, since either may be run."""
        summary = self._summary
        inputs = self._files.read_inputs()
        registers = self._files.read_stored_registers()
        run_count = 1 if isinstance(summary, Summary) else len(summary.made_from.cells) * len(summary.made_from.seeds)
        if run_count > MAX_COMPARISON_RUNS:
            raise UsageError(
                f"{self._folder} has {run_count:,} runs; more than {MAX_COMPARISON_RUNS:,} need --allow-large"
            )
        for file, overrides in (
            ("scenario.yaml", summary.made_from.overrides),
            ("scenario.resolved.yaml", list_legacy_overrides(self._files)),
        ):
            source = self._files.read(file, bytes)
            text = ScenarioText(
                "archived", file, source, inputs, overrides, code=STORED_RERUN, stored_registers=registers
            )
            try:
                load_text(replace(text, reader_release=find_reader_release(self._files)))
            except ScenarioError as error:
                for problem in error.problems:
                    if problem.code in _SIZE_LIMIT_CODES:
                        raise UsageError(f"{self._folder / file}: {problem.message}; add --allow-large") from None

    def judge_repetition(self, folder: Path) -> tuple[Exit, list[str]]:
        """Return whether the repetition in `folder` confirms this run, contradicts it or neither, and what differs."""
        repetition = ArchivedRun(folder)
        differences = [difference.text() for difference in self._find_differences(folder)]
        # Another build may format the same results differently, so only this build's files are compared.
        if not self.other_build:
            old_hashes = self._provenance.files_sha256
            new_hashes = repetition._provenance.files_sha256
            common_files = sorted(old_hashes.keys() & new_hashes.keys())
            data_files = (name for name in common_files if name.endswith((".csv", ".jsonl")))
            changed_files = [] if self._extract_results() == repetition._extract_results() else ["summary.json"]
            changed_files += [name for name in data_files if old_hashes[name] != new_hashes[name]]
            if changed_files:
                differences.append(f"results differ from the new ones: {', '.join(changed_files[:_MAX_LISTED_FILES])}")
        if not self._is_consistent:
            differences.append("its summary belongs to another scenario or trace than its other files")

        endings = {self._summary.ended, repetition._summary.ended}
        is_complete = endings <= {"completed", "halted"}
        if not differences and (self.has_same_trace(folder) or (is_complete and self._is_of_earlier_release)):
            return Exit.SUCCESS, differences
        if self.other_build or endings != {"completed"}:
            return Exit.NOT_TESTED, differences
        return Exit.FAILURE, differences

    def has_same_trace(self, folder: Path) -> bool:
        """Return whether the run in this folder has the same trace hash."""
        return self._provenance.trace_sha256 == ResultFolder(folder).read_provenance(Provenance).trace_sha256

    @property
    def _is_of_earlier_release(self) -> bool:
        version = self._provenance.ipchain
        return bool(self.other_build) and version == self._summary.made_from.ipchain and is_earlier_release(version)

    @property
    def _is_consistent(self) -> bool:
        """True if summary and provenance agree. Across releases, no repeated trace hash would reveal such an edit."""
        summary, provenance = self._summary, self._provenance
        trace_sha256 = summary.trace_sha256 if isinstance(summary, Summary) else summary.runs_sha256
        resolved_sha256 = provenance.files_sha256.get("scenario.resolved.yaml")
        return trace_sha256 == provenance.trace_sha256 and resolved_sha256 == summary.made_from.resolved_sha256

    def _extract_results(self) -> msgspec.Struct:
        """Return the summary without its references to other runs, and without details of how the scenario was read."""
        summary = self._summary
        origin = msgspec.structs.replace(summary.made_from, overrides=(), scenario_sha256="", resolved_sha256="")
        cleared_references = {"differs": None} if isinstance(summary, Summary) else {"earlier_folder": ""}
        return msgspec.structs.replace(summary, made_from=origin, **cleared_references)


class ArchiveReproduction:
    """The repetition of one archive: the batches to run, and their outcomes so far."""

    def __init__(self, name: str, runs: dict[str, ArchivedRun], settings: RunSettings) -> None:
        self._name = name
        self._live_runs = [run for run, stored in runs.items() if stored.is_live]
        self._other_builds = sorted(
            {stored.other_build for stored in runs.values() if stored.other_build and not stored.is_live}
        )
        self._outcomes: list[Exit] = []
        self._differences: list[str] = []
        self._changed_trace_count = 0
        """How many runs were reproduced by their outcomes alone."""
        self._shows_advice = False
        self.batches = [self._build_batch(run, stored, settings) for run, stored in runs.items() if not stored.is_live]
        if not self.batches:
            raise NothingToRun(f"{name} has no simulated run; unpack it to read what it has")

    def _build_batch(self, run: str, stored: ArchivedRun, settings: RunSettings) -> RunBatch:
        batch = stored.plan_repetition(settings)
        command = shlex.join(("ipchain", "run", self._name))

        # This build recomputes its own advice. Another build's advice may rest on other runs, and can only be shown.
        stored_advice = batch.stored_conclusion if stored.other_build else None
        self._shows_advice |= stored_advice is not None

        renamed_runs = tuple((replace(planned, scenario=self._name), scenario) for planned, scenario in batch.runs)
        renamed_comparisons = tuple(
            replace(
                comparison, name_or_path=self._name, command=command + " --allow-code" * comparison.scenario.has_code
            )
            for comparison in batch.comparisons
        )
        return RunBatch(
            renamed_runs, renamed_comparisons, batch.settings, partial(self._compare, run, stored), stored_advice
        )

    def _compare(self, run: str, stored: ArchivedRun, folder: Path) -> list[str]:
        lines = list(stored.compare_with_repetition(folder))
        outcome, differences = stored.judge_repetition(folder)
        self._outcomes.append(outcome)
        if outcome is not Exit.SUCCESS:
            self._differences += [line for line in lines if line.startswith("Repeated")]
            self._differences += [f"  {run}: {difference}" for difference in differences]
        elif not stored.has_same_trace(folder):
            self._changed_trace_count += 1
        return lines

    @property
    def exit_code(self) -> Exit:
        """The exit code, which says whether the runs repeated so far were reproduced."""
        return pick_most_severe([Exit.SUCCESS, *self._outcomes])

    @property
    def _criterion(self) -> str:
        if not self._other_builds:
            return "trace hash and results"
        if self._changed_trace_count:
            return "outcomes and verdicts"
        return "trace hash" if set(self._outcomes) <= {Exit.SUCCESS} else "trace hash and outcomes"

    def format_conclusion(self) -> Iterator[str]:
        """Yield the closing lines of the output: the differences, the caveats and the verdict."""
        yield from self._differences
        if self._live_runs:
            yield f"Not repeated, because live runs have no trace hash: {', '.join(self._live_runs)}."
        for build in self._other_builds:
            yield f"Another version made this archive: {build}. This is ipchain {VERSION}, code {code_sha256()[:12]}."
        if self._shows_advice:
            yield "The advice may be the archive's own word; 'ipchain advise' with its needs file works it out anew."

        reproduced = self._outcomes.count(Exit.SUCCESS)
        total = len(self.batches)
        if self._changed_trace_count:
            yield (
                f"The trace has changed since that release in {self._changed_trace_count} of {total}, so times "
                "and metrics are not confirmed; to confirm them, run the archive with that release."
            )
        verdict = "Reproduced" if reproduced == total else "NOT reproduced"
        yield f"{verdict} {self._name}: same {self._criterion} in {reproduced} of {total}."


@contextmanager
def open_reproduction(name: str, settings: RunSettings, *, allow_large: bool) -> Iterator[ArchiveReproduction]:
    """Unpack the archive for as long as the block lasts. Raises UsageError, ScenarioError and NothingToRun."""
    with TemporaryDirectory(prefix="ipchain-") as temporary:
        scratch = Path(temporary).resolve()
        try:
            folders = unpack_archive(Path(name), scratch, allow_large=allow_large).items()
            runs = {run: ArchivedRun(folder, f"{run} of {name}", allow_large=allow_large) for run, folder in folders}
            planned = ArchiveReproduction(name, runs, settings)
        except UsageError as error:
            if str(scratch) not in str(error):
                raise
            raise UsageError(str(error).replace(str(scratch), name)) from error
        yield planned


HANDLER: Final = ArchiveHandler(open_reproduction)
