"""Formats the results of a command with several runs or comparisons for the terminal: a row for each, and a tally.

A row has the verdict, scenario, seed, expectations met, state of the ledger, and folder. The state (`register`) is
`whole` (healthy), `split` (forked), `broken` or `stalled`. A failed ledger's state in capitals replaces a verdict that
would hide it.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct

from ipchain.report.answers.model import RegisterState
from ipchain.report.check_values import LABELS
from ipchain.report.document.blocks import Block, HangingLine, Paragraph, StyledText
from ipchain.report.document.terminal import BLANK, Tone, count_columns, pad_left, pad_right
from ipchain.report.terminal.common_lines import (
    VERDICT_TONES,
    VERDICT_WIDTH,
    describe_unsaved,
    format_verdict_line,
)
from ipchain.report.verdict_names import VERDICT_LABELS
from ipchain.sentences.catalogue import Language
from ipchain.sentences.sentence import Section, Sentence
from ipchain.sentences.visible_text import escape_controls

_GAP: Final = "   "
_LEDGER_WIDTH: Final = len("STALLED")
_MIN_NAME_WIDTH: Final = 12
_VERDICT_BY_LABEL: Final = {label: verdict for verdict, label in VERDICT_LABELS.items()}
_WORST_FIRST: Final = ("FAILED", "SPLIT", "BROKEN", "STALLED", "NOT TESTED", "HOLDS", "NOTHING TO JUDGE")


class PlannedRow(Struct, frozen=True):
    """What is known of a row before its run. `total` counts the expectations, or the options of a comparison."""

    name: str
    seeds: Sequence[int]
    total: int
    has_checks: bool = True


class BatchRow(Struct, frozen=True, kw_only=True):
    """A finished run or comparison. `label` is its verdict word, and `met_count` counts what holds of `total`.

    `folder` is None for a run that was not saved; the row then shows `trace_sha256`, unless the run was live.
    """

    label: str
    name: str
    seeds: Sequence[int]
    met_count: int
    total: int
    register: RegisterState
    folder: Path | None
    is_under_assumed_law: bool
    is_comparison: bool = False
    trace_sha256: str = ""
    untested_invariants: tuple[str, ...] = ()

    def describe_location(self, language: Language) -> str:
        """Name the folder, or say that there is none."""
        return str(self.folder) if self.folder else describe_unsaved(self.trace_sha256, language)


def _choose_tone(label: str) -> Tone:
    return VERDICT_TONES[_VERDICT_BY_LABEL[label]] if label in _VERDICT_BY_LABEL else "bad"


# ---- the table ----------------------------------------------------------------------------------


class BatchTable:
    """Formats rows one at a time. The plan gives the widths, so that a row can be printed when its run finishes.

    Only the path at the end of a row may exceed `width`: a name that is too long is shortened.
    """

    def __init__(self, plan: Sequence[PlannedRow], language: Language, width: int) -> None:
        self._language = language
        has_checks = all(row.has_checks for row in plan)
        self._verdict_width = VERDICT_WIDTH if has_checks else len(VERDICT_LABELS["nothing-to-judge"])
        self.indent = " " * self._verdict_width + _GAP
        self._seed_width = self._measure_column("head-seed", (self._format_seeds(row.seeds) for row in plan))
        self._met_width = self._measure_column("head-met", (self._format_met(row.total, row.total) for row in plan))

        used_width = self._verdict_width + self._seed_width + self._met_width + _LEDGER_WIDTH + 5 * len(_GAP)
        free_width = width - used_width - self._measure_column("head-results", ())
        name_width = self._measure_column("head-scenario", (escape_controls(row.name) for row in plan))
        self._name_width = min(name_width, max(free_width, _MIN_NAME_WIDTH))

    def format_heading(self) -> Paragraph:
        """Format the names of the columns."""
        keys = ("head-scenario", "head-seed", "head-met", "head-ledger", "head-results")
        name, seed, met, ledger, results = (LABELS(key).text(self._language) for key in keys)
        cells = (" " * self._verdict_width, self._align(name, seed, met), pad_right(ledger, _LEDGER_WIDTH), results)
        return Paragraph(_GAP.join(cells), "faint")

    def format_row(self, row: BatchRow) -> Paragraph:
        """Format a row. It begins with the verdict and ends with the folder."""
        name = _shorten(escape_controls(row.name), self._name_width)
        is_whole = row.register == "whole"
        ledger = LABELS("whole").text(self._language) if is_whole else row.register.upper()
        return Paragraph(
            (
                StyledText(pad_right(row.label, self._verdict_width) + _GAP, _choose_tone(row.label)),
                self._align(name, self._format_seeds(row.seeds), self._format_met(row.met_count, row.total)) + _GAP,
                StyledText(pad_right(ledger, _LEDGER_WIDTH) + _GAP, "faint" if is_whole else "bad"),
                StyledText(row.describe_location(self._language), "faint"),
            )
        )

    def _align(self, name: str, seeds: str, met: str) -> str:
        return _GAP.join(
            (pad_right(name, self._name_width), pad_left(seeds, self._seed_width), pad_right(met, self._met_width))
        )

    def _measure_column(self, heading_key: str, cells: Iterable[str]) -> int:
        return max(map(count_columns, (LABELS(heading_key).text(self._language), *cells)))

    def _format_seeds(self, seeds: Sequence[int]) -> str:
        return str(seeds[0]) if len(seeds) == 1 else LABELS("seeds", count=len(seeds)).text(self._language)

    def _format_met(self, met_count: int, total: int) -> str:
        return LABELS("met", count=met_count, total=total).text(self._language) if total else "-"


def _shorten(name: str, width: int) -> str:
    """Shorten a name in its middle, because the names in a folder often differ only at one end."""
    if count_columns(name) <= width:
        return name
    candidates = (f"{name[:length]}…{name[-length:]}" for length in range(width // 2, 0, -1))
    return next(candidate for candidate in candidates if count_columns(candidate) <= width)


# ---- below the table ----------------------------------------------------------------------------


def rank_by_verdict(row: BatchRow) -> int:
    """Return a sort key that puts the worst verdict last, next to the tally."""
    return -_WORST_FIRST.index(row.label)


def format_assumed_law(rows: Iterable[BatchRow], language: Language) -> Iterator[Block]:
    """Name the scenarios under assumed law, so that their success is not taken for one under the law in force."""
    mark = Section("assumed")("quiet").text(language)
    for name in dict.fromkeys(row.name for row in rows if row.is_under_assumed_law):
        yield HangingLine("", StyledText(f"{name}: {mark}", "doubt"))


def format_untested_invariants(rows: Iterable[BatchRow], language: Language) -> Iterator[Block]:
    """Name the invariants that gave up in each scenario, which its row does not show."""
    names_by_scenario: dict[str, dict[str, None]] = {}
    for row in rows:
        for invariant in row.untested_invariants:
            names_by_scenario.setdefault(row.name, {})[invariant] = None
    for scenario, names in names_by_scenario.items():
        line = Section("run-view")("untested-in", name=escape_controls(scenario), checks=tuple(names))
        yield HangingLine("", StyledText(line.text(language), "doubt"))


def format_clean_pass(row: BatchRow, language: Language) -> Iterator[Block]:
    """Format the verdict line of a single run that passed with nothing to report, and so has no summary."""
    say = Section("run-view")
    tally = say("expectations-hold", count=row.met_count, total=row.total) if row.total else say("only-invariants")
    yield from format_assumed_law((row,), language)
    yield format_verdict_line(row.label, "good", f"{tally.text(language)} · {row.describe_location(language)}", None)


def conclude_batch(rows: Sequence[BatchRow], exit_code: int, language: Language) -> Iterator[Block]:
    """Format the worst verdict, how many have it, and how the others ended. Then count the runs' failed ledgers."""
    label = min((row.label for row in rows), key=_WORST_FIRST.index)
    tally = (_count_verdicts(rows, label).text(language), StyledText(f"        exit {exit_code}", "faint"))
    yield BLANK
    yield HangingLine(StyledText(pad_right(label, VERDICT_WIDTH) + _GAP, _choose_tone(label)), tally)

    runs = [row for row in rows if not row.is_comparison]
    states: Counter[str] = Counter(row.register for row in runs if row.register != "whole")
    if states:
        from ipchain.report.markdown import describe_failure_counts  # noqa: PLC0415 - loads the summary

        yield HangingLine("", StyledText(describe_failure_counts(states, len(runs), language), "bad"))


def _count_verdicts(rows: Sequence[BatchRow], label: str) -> Sentence:
    kinds = {"comparisons" if row.is_comparison else "runs" for row in rows}
    count = sum(row.label == label for row in rows)
    noun = kinds.pop() if len(kinds) == 1 else "results"
    tally = LABELS(noun, count=count, total=len(rows))
    if label == VERDICT_LABELS["holds"]:
        tally = LABELS("all-hold", tally=tally, count=count)

    other_labels = sorted((row.label for row in rows if row.label != label), key=_WORST_FIRST.index)
    counts = Counter(_VERDICT_BY_LABEL.get(other_label, "failed-ledger") for other_label in other_labels)
    others = tuple(LABELS(f"count-{key}", count=count) for key, count in counts.items())
    return LABELS("tally", leading=tally, others=others) if others else tally
