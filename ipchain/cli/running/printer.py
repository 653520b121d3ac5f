"""The terminal output of `ipchain run`."""

import os
import sys
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager
from math import ceil
from pathlib import Path
from typing import Final

from ipchain.cli.exit_codes import Exit
from ipchain.cli.messages import print_message
from ipchain.cli.options import OutputOptions
from ipchain.cli.running.next_steps import format_next_steps, list_next_steps
from ipchain.cli.running.run_outcomes import CleanPass, FinishedComparison, RunBatch, RunOutcome, RunSettings, is_ci
from ipchain.foundation.names import SECOND, Micros
from ipchain.report import progress
from ipchain.report.document.blocks import Paragraph
from ipchain.report.document.terminal import TerminalRenderer, find_terminal_width, wrap_at_indentation
from ipchain.report.folder import EDITED, WriteOutcome
from ipchain.report.github import is_github_actions, list_annotations
from ipchain.report.terminal.batch import format_clean_pass
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.figures import format_duration
from ipchain.sentences.catalogue import ENGLISH, Language, language_or_english
from ipchain.sentences.visible_text import escape_controls
from ipchain.simulator.live.settling import may_settle
from ipchain.simulator.plan import Plan, PlannedRun
from ipchain.simulator.transports import PROCESS_TRANSPORTS

_UNATTENDED_PROGRESS_DELAY_US: Final = 30 * SECOND
"""The delay before the first progress line if a script reads standard error: it may take any line for an error."""


def describe_transport(settings: RunSettings, duration_us: Micros | None = None, *, may_end_early: bool = False) -> str:
    """Describe the transport. Given the total duration of live runs, add how long they take and how to shorten that."""
    if settings.transport == "simulated":
        return "simulated"
    label = f"live over {settings.transport}"
    if settings.speed != 1:
        label += f", speed {settings.speed}"
    if settings.speed == "max" or duration_us is None:
        return label

    wall_time = format_duration(ceil(duration_us / settings.speed / SECOND) * SECOND)
    if settings.transport not in PROCESS_TRANSPORTS:
        faster_option = "--speed max"
    elif settings.speed == 1:
        faster_option = "--speed 5"
    else:
        faster_option = "a higher --speed"
    estimate = f"ends once settled, within {wall_time}" if may_end_early else f"takes about {wall_time}"
    return f"{label}, {estimate} (less with {faster_option})"


class RunPrinter:
    """Prints progress, verdicts and the conclusion. `alone` is True if the command has a single run."""

    def __init__(self, output: OutputOptions, *, alone: bool) -> None:
        self.output = output
        self._is_single_run = alone
        stream = sys.stderr if output.json else sys.stdout
        self.is_terminal = stream.isatty() and os.environ.get("TERM") != "dumb" and not is_ci()
        colour = self.is_terminal and not output.no_color and not os.environ.get("NO_COLOR")
        self.terminal = TerminalRenderer(stream, colour=colour, width=find_terminal_width(stream))
        self._next_steps: Mapping[str, str] = {}
        self._is_live = False
        self._language: Language | None = None
        self._languages_by_scenario: Mapping[str, Language] = {}

    def prepare(self, plan: Plan, settings: RunSettings) -> None:
        """Announce how long live runs will take, and prepare the next steps."""
        if self.output.quiet or not plan:
            return
        self._is_live = settings.transport != "simulated"
        self._language = settings.language
        self._languages_by_scenario = {
            run.scenario: settings.language or language_or_english(scenario.language) for run, scenario in plan
        }
        self.announce_duration(settings, [scenario for _, scenario in plan])
        if self._is_single_run and not self._is_live:
            run, scenario = plan[0]
            self._next_steps = list_next_steps(scenario, run.scenario)

    def announce_duration(self, settings: RunSettings, scenarios: Sequence[Scenario]) -> None:
        """Print on standard error how long live runs will take, one for each of these scenarios."""
        if settings.transport != "simulated" and settings.speed != "max" and not self.output.quiet:
            duration_us = sum(scenario.duration_us for scenario in scenarios)
            may_end_early = any(map(may_settle, scenarios))
            print_message(f"  {describe_transport(settings, duration_us, may_end_early=may_end_early)}")

    @contextmanager
    def open_progress_display(self, planned: PlannedRun) -> Iterator[progress.RunDisplay]:
        """Open the run's progress display. In a pipe it goes to standard error, so that the answer comes first."""
        language = self._languages_by_scenario.get(planned.scenario, ENGLISH)
        scenario = escape_controls(Path(planned.scenario).name)
        key = "running" if self._is_single_run else "run"
        name = progress.say(key, scenario=scenario, seed=str(planned.seed)).text(language)
        if self.output.quiet:
            yield progress.RunDisplay(progress.ignore_progress)
        elif self._is_live:
            with self._open_live_display(name) as display:
                yield display
        else:
            with self._open_simulated_display(name, language) as on_progress:
                yield progress.RunDisplay(on_progress)

    def _open_live_display(self, name: str) -> AbstractContextManager[progress.RunDisplay]:
        if self.is_terminal:
            from ipchain.report.live.screen import show_on_screen  # noqa: PLC0415 - rich, which a pipe does not need

            return show_on_screen(self.terminal, name, self._language)
        from ipchain.report.live.lines import show_as_lines  # noqa: PLC0415 - a simulation does not need it

        return show_as_lines(sys.stderr, name, self._language)

    def _open_simulated_display(self, name: str, language: Language) -> AbstractContextManager[progress.OnProgress]:
        if self.is_terminal:
            return progress.show_run_bar(self.terminal.stream, name, language)
        is_watched = sys.stderr.isatty() or is_ci()
        return progress.show_run_lines(
            sys.stderr, name, language, first_us=SECOND if is_watched else _UNATTENDED_PROGRESS_DELAY_US
        )

    def print_run(self, finished_run: RunOutcome) -> None:
        """Print the verdicts of a finished run."""
        if isinstance(finished_run, CleanPass):
            (language,) = self._languages_by_scenario.values()
            self.terminal.print_blocks(format_clean_pass(finished_run.row, language))
            return
        from ipchain.report.terminal.run import format_single_run  # noqa: PLC0415 - loads the summary

        run = finished_run.printable
        self.terminal.print_blocks(format_single_run(run, verbose=self.output.verbose))
        self.print_annotations(list_annotations(run.summary, finished_run.planned_run.scenario))

    def print_comparison(self, run_comparison: Callable[[], FinishedComparison]) -> FinishedComparison:
        """Run a comparison, which prints itself."""
        return run_comparison()

    def print_annotations(self, annotations: Iterable[str]) -> None:
        """Print workflow commands at once, if this is a job of GitHub Actions."""
        if is_github_actions(os.environ):
            TerminalRenderer(self.terminal.stream, colour=False).print_blocks(map(Paragraph, annotations))

    def print_repetition(self, batch: RunBatch, folder: Path | None) -> None:
        """If the batch repeats a stored run, print how the new folder compares with it."""
        lines = list(batch.compare_with_stored(folder)) if batch.compare_with_stored and folder else []
        if lines and not self.output.quiet:
            self.print_lines([*lines, ""])

    def print_conclusion(self, finished: Sequence[RunOutcome], planned_count: int, exit_code: Exit) -> None:
        """Print the closing lines: the number of runs not started, the overall verdict, and any next steps."""
        if len(finished) < planned_count:
            self.print_lines([f"not started: {planned_count - len(finished)} of {planned_count} runs"])
        is_quiet_success = self.output.quiet and exit_code is Exit.SUCCESS
        if not finished or is_quiet_success or isinstance(finished[0], CleanPass):
            return
        from ipchain.report.terminal.verdict import format_conclusion  # noqa: PLC0415 - loads the summary

        self.terminal.print_blocks(
            format_conclusion(finished[0].printable, exit_code.value, verbose=self.output.verbose)
        )
        if exit_code is Exit.SUCCESS:
            self.terminal.print_blocks(format_next_steps(self._next_steps, finished[0].printable.language))

    def print_lines(self, lines: Iterable[str]) -> None:
        """Print lines without colour. One that quotes an event in JSON is not wrapped, so that it can be copied."""
        self.terminal.print_blocks(Paragraph(line) if '{"' in line else wrap_at_indentation(line) for line in lines)


def print_kept_edits(folder: Path | None, outcome: WriteOutcome) -> None:
    """Say where a repeated run has put the files that the user had changed, if there were any. Also under --quiet."""
    if folder and outcome == "edited":
        note = f"note: {folder} was written again; the files that you had changed are kept in {folder / EDITED}"
        print_message(escape_controls(note))
