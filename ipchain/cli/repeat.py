"""`ipchain run FOLDER`: plan a stored run or comparison again, and compare the result with the stored one."""

import sys
from collections.abc import Iterator
from fractions import Fraction
from functools import cached_property
from itertools import zip_longest
from pathlib import Path

import msgspec
from msgspec.structs import replace

from ipchain.answers.model import OutcomeDifference
from ipchain.cli.play import Batch, RunSettings
from ipchain.experiment.advice.advice import Advice
from ipchain.experiment.advice.replays import is_replay
from ipchain.experiment.plan import PlannedComparison, PlannedRun, Selection
from ipchain.register_files.records import OLD_READING
from ipchain.report.advice.sheet import ADVICE, advice_page
from ipchain.report.comparison.folder import SHOWN, is_comparison
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.data import ledgers
from ipchain.report.data.run import FILE
from ipchain.report.outcomes import compare_advice, compare_outcomes, encode_cell_verdicts
from ipchain.report.provenance import Provenance
from ipchain.report.result_folder import DamagedRun, ResultFolder
from ipchain.report.run_folder import EVENTS, read_summary, scenario_to_repeat
from ipchain.report.summary import Summary
from ipchain.scenario.completing.questions import questions_of
from ipchain.scenario.model import Scenario


class StoredRun:
    """A run or comparison folder. It is read at once, because an identical repetition replaces it."""

    def __init__(self, folder: Path) -> None:
        """Raises UsageError for a damaged folder."""
        self._name = str(folder.parent / folder.readlink() if folder.is_symlink() else folder)
        self._folder = folder.resolve()  # `latest` will move
        self._files = ResultFolder(self._folder)
        self._provenance = ResultFolder(folder).provenance(Provenance)
        self._summary: Summary | ComparisonSummary = (
            ResultFolder(folder).json("summary.json", ComparisonSummary)
            if is_comparison(folder)
            else read_summary(folder)
        )

    def batch(self, settings: RunSettings) -> Batch:
        """The work that repeats it. `settings` supplies what the folder does not decide."""
        summary, scenario, files = self._summary, self._scenario(), self._provenance.files_sha256
        if any(one.old_reading for one in scenario.whole.holdings):
            print(f"warning: {OLD_READING}", file=sys.stderr)
        origin = summary.made_from
        settings = replace(settings, signatures=origin.signatures, transport=origin.transport, strict=summary.strict)
        for page_data in {FILE, SHOWN, ledgers.FILE} & files.keys():
            language = self._files.read(page_data, msgspec.json.decode)["language"]
            settings = replace(settings, language=settings.language or language)
        traces = sum(name.endswith(EVENTS) for name in files)
        if isinstance(summary, Summary):
            if summary.live is not None and settings.speed == 1:
                speed = summary.live.speed
                settings = replace(settings, speed="max" if speed == "max" else Fraction(speed))
            listed = {text for question in questions_of(scenario) for text in question.but_for}
            causes = summary.answer.questions[0].but_for if summary.answer and summary.answer.questions else ()
            if any(one.change not in listed and "+" not in one.change for one in causes):
                settings = replace(settings, searches_causes=True)
            run = PlannedRun(self._name, summary.made_from.seed)
            return Batch(
                ((run, scenario),), (), replace(settings, keep_trace="all") if traces else settings, self.compare
            )
        assert scenario.compare is not None
        seeds = summary.made_from.seeds
        cells = tuple(cell for cell in scenario.compare.cells if cell.name in summary.made_from.cells)
        if traces == len(cells) * len(seeds):
            settings = replace(settings, keep_trace="all")
        command = self._files.read(SHOWN, msgspec.json.decode)["command"]
        selection = Selection(overrides=origin.overrides, allow_large=True)
        comparison = PlannedComparison(self._name, scenario, scenario.compare, cells, seeds, selection, command)
        if self._has_advice:
            keys = (summary.runs_sha256, encode_cell_verdicts(summary))
            comparison = replace(comparison, advice=dict.fromkeys(keys, self._stored_advice))
        return Batch((), (comparison,), settings, self.compare)

    @cached_property
    def _stored_advice(self) -> Advice:
        """The stored advice, without files that advice never writes. Raises DamagedRun if it cannot be shown."""
        advice = self._files.json(ADVICE, Advice)
        try:
            advice_page(advice)
        except (LookupError, ValueError, TypeError, ArithmeticError, AssertionError) as error:
            raise DamagedRun(f"{self._name} is damaged: {ADVICE} holds no advice that can be shown") from error
        return replace(advice, replays={path: text for path, text in advice.replays.items() if is_replay(path)})

    def _scenario(self) -> Scenario:
        summary, origin = self._summary, self._summary.made_from
        cell = tuple(summary.made_from.cell.items()) if isinstance(summary, Summary) else ()
        return scenario_to_repeat(self._folder, origin.scenario, origin.overrides, cell)

    def compare(self, folder: Path) -> Iterator[str]:
        """Lines that say how the repetition in `folder` compares with this one."""
        new = StoredRun(folder)
        was, now = self._provenance, new._provenance
        if was.code_sha256 != now.code_sha256:
            for subject, one in ((f"{self._name} was made by", was), ("This is", now)):
                yield f"{subject} ipchain {one.ipchain}, commit {one.commit or 'unknown'}, code {one.code_sha256[:12]}."
        if self._summary.made_from.transport != "simulated":
            yield f"Repeated {self._name}: live runs have no trace hash to compare."
        elif was.trace_sha256 == now.trace_sha256:
            yield f"Repeated {self._name}: same trace hash, {now.trace_sha256}."
        else:
            yield f"Repeated {self._name}: the trace hash differs; was {was.trace_sha256}, is {now.trace_sha256}."
            yield from _first_different_event(self._folder, folder)
        differences = self._find_differences(folder)
        yield from (f"  {difference.text()}" for difference in differences)
        if not differences and was.trace_sha256 != now.trace_sha256:
            compared = "step outcomes and verdicts" if isinstance(self._summary, Summary) else "verdicts of all cells"
            yield f"  The {compared} are the same."
        if was.trace_sha256 != now.trace_sha256 and self._has_advice and new._has_advice:
            yield "  Where this version would ask for other trials, the advice and its metrics are the stored ones."
        before, after = self._environment(), new._environment()
        for name in before | after:
            if before.get(name) != after.get(name):
                yield f"  {name}: was {before.get(name, 'absent')}, is {after.get(name, 'absent')}"

    def _find_differences(self, folder: Path) -> tuple[OutcomeDifference, ...]:
        """Return the outcomes in which the repetition in `folder` differs."""
        new = StoredRun(folder)
        differences = compare_outcomes(self._summary, new._summary)
        if self._has_advice:
            differences += compare_advice(self._stored_advice, new._stored_advice if new._has_advice else None)
        return differences

    @property
    def _has_advice(self) -> bool:
        return isinstance(self._summary, ComparisonSummary) and ADVICE in self._provenance.files_sha256

    def _environment(self) -> dict[str, str]:
        provenance = self._provenance
        return {
            "Python": provenance.python,
            **{f"package {name}": version for name, version in provenance.dependencies.items()},
        }


def _first_different_event(old: Path, new: Path) -> Iterator[str]:
    if not ((old / EVENTS).is_file() and (new / EVENTS).is_file()):
        return
    with (old / EVENTS).open("rb") as before, (new / EVENTS).open("rb") as after:
        for number, (was, now) in enumerate(zip_longest(before, after, fillvalue=b"absent"), 1):
            if was != now:
                yield f"  First difference, line {number} of {EVENTS}:"
                yield f"    was {was.decode(errors='replace').strip()[:200]}"
                yield f"    is  {now.decode().strip()[:200]}"
                return
