"""Formats several runs and comparisons for the terminal: a line for each, the failures by run, and a tally."""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from pathlib import Path
from typing import Final

from msgspec import Struct

from ipchain.report.alerts import find_run_alerts
from ipchain.report.answers.model import RegisterState, join_sentences, list_headline_sentences, list_reported_answers
from ipchain.report.check_values import LABELS
from ipchain.report.document.blocks import Block, HangingLine, Paragraph, StyledText
from ipchain.report.document.terminal import BLANK, Tone, count_columns, pad_left, pad_right
from ipchain.report.markdown import VERDICT_LABELS, describe_failure_counts, format_verdict
from ipchain.report.summary import ASSUMED_LAW_NOTE, Summary
from ipchain.report.terminal.checks import VERDICT_TONES, format_diagram, format_run_checks, list_held_limits
from ipchain.report.terminal.common_lines import VERDICT_WIDTH, flatten_title, format_heading
from ipchain.report.terminal.notices import format_ledger_failure, list_caveats
from ipchain.report.terminal.printable import PrintableRun
from ipchain.sentences.catalogue import Language
from ipchain.sentences.sentence import Section, Sentence
from ipchain.sentences.visible_text import escape_controls

_GAP: Final = "   "
_LEDGER_WIDTH: Final = len("STALLED")
_MIN_NAME_WIDTH: Final = 12
_VERDICT_BY_LABEL: Final = {label: verdict for verdict, label in VERDICT_LABELS.items()}
_WORST_FIRST: Final = ("FAILED", "SPLIT", "BROKEN", "STALLED", "NOT TESTED", "HOLDS", "NOTHING TO JUDGE")


class PlannedRow(Struct, frozen=True):
    """What the plan tells of a run or comparison. `total` counts its expectations, or the comparison's options."""

    name: str
    seeds: Sequence[int]
    total: int
    has_checks: bool = True


class BatchRow(Struct, frozen=True, kw_only=True):
    """A finished run or comparison. `label` is its verdict word, and `met_count` counts what holds of `total`."""

    label: str
    name: str
    seeds: Sequence[int]
    met_count: int
    total: int
    register: RegisterState
    folder: Path
    is_under_assumed_law: bool
    is_comparison: bool = False


def build_run_row(run: PrintableRun) -> BatchRow:
    """Build the row of a run."""
    summary = run.summary
    counts = summary.expectations
    return BatchRow(
        label=format_verdict(summary),
        name=summary.made_from.scenario,
        seeds=(summary.made_from.seed,),
        met_count=counts.holds,
        total=counts.holds + counts.does_not_hold + counts.not_tested,
        register=_find_register_state(summary),
        folder=run.folder,
        is_under_assumed_law=ASSUMED_LAW_NOTE in summary.note,
    )


def _find_register_state(summary: Summary) -> RegisterState:
    if summary.answer is not None:
        return summary.answer.register
    return "broken" if summary.has_failed else "whole"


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
        self._seed_width = self._measure("head-seed", (self._format_seeds(row.seeds) for row in plan))
        self._met_width = self._measure("head-met", (self._format_met(row.total, row.total) for row in plan))

        used_width = self._verdict_width + self._seed_width + self._met_width + _LEDGER_WIDTH + 5 * len(_GAP)
        free_width = width - used_width - self._measure("head-results", ())
        name_width = self._measure("head-scenario", (escape_controls(row.name) for row in plan))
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
                StyledText(str(row.folder), "faint"),
            )
        )

    def format_held_limits(self, run: PrintableRun) -> Iterator[HangingLine]:
        """Format a line for each limit that holds, to stand below the run's row."""
        indent = " " * self._verdict_width + _GAP
        for check in list_held_limits(run.summary):
            yield HangingLine(indent, check.describe_values(run.language))

    def _align(self, name: str, seeds: str, met: str) -> str:
        return _GAP.join(
            (pad_right(name, self._name_width), pad_left(seeds, self._seed_width), pad_right(met, self._met_width))
        )

    def _measure(self, heading_key: str, cells: Iterable[str]) -> int:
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


def format_run_details(run: PrintableRun, *, verbose: int, names_seed: bool) -> list[Block]:
    """Format what a run's row cannot show, under its name and title. Empty if nothing needs attention.

    That is its unmet checks, violations, notices and alerts. `verbose` adds its answer and all other checks.
    """
    summary = run.summary
    blocks = [*(_format_answer(run) if verbose else ()), *format_run_checks(run, verbose=verbose)]
    if run.diagram and verbose:
        blocks += format_diagram(run.diagram, run.language)
    blocks += _format_notices(run, verbose=verbose)
    for alert in find_run_alerts(summary):
        blocks.append(HangingLine("  ", StyledText(alert.message, "doubt" if alert.is_error else "bad")))
    if not blocks:
        return []

    title = flatten_title(summary.title, run.language)
    seed = f" · {LABELS('seed', seed=summary.made_from.seed).text(run.language)}" if names_seed else ""
    return [format_heading(summary.made_from.scenario + seed, f" · {title}"), *blocks]


def _format_notices(run: PrintableRun, *, verbose: int) -> Iterator[Block]:
    """Format what no check shows: a stall or an overload, faults that hit nothing, and suspended expectations."""
    summary = run.summary
    notices = [*list_caveats(run), *map(run.translate_remark, summary.notices)]
    if summary.setup is not None:
        remarks = summary.setup.expectation_remarks
        if not verbose:  # the answer has them
            remarks += summary.setup.missed_faults
        notices += (remark.in_language(run.language) for remark in remarks)

    if not verbose and _find_register_state(summary) in {"whole", "stalled"}:
        yield from (HangingLine("  ", line.text) for line in format_ledger_failure(run))
    yield from (HangingLine("  ", StyledText(notice, "doubt")) for notice in dict.fromkeys(notices))


def _format_answer(run: PrintableRun) -> Iterator[Block]:
    """Format the headline of the answer, with its first ground and its caveats."""
    answer = run.summary.answer
    if answer is None:
        return
    headline = join_sentences(list_headline_sentences(answer), run.language)
    yield HangingLine("  ", StyledText(headline, "" if answer.register == "whole" else "bad"))
    grounds = [ground for question in list_reported_answers(answer) for ground in question.because]
    for note in (*grounds[:1], *answer.left_out, *answer.remarks):
        yield HangingLine("  ", StyledText(note.in_language(run.language), "faint"))


def rank_by_verdict(row: BatchRow) -> int:
    """Return a sort key that puts the worst verdict last, next to the tally."""
    return -_WORST_FIRST.index(row.label)


def format_assumed_law(rows: Iterable[BatchRow], language: Language) -> Iterator[Block]:
    """Name the scenarios under assumed law, so that their success is not taken for one under the law in force."""
    mark = Section("assumed")("quiet").text(language)
    for name in dict.fromkeys(row.name for row in rows if row.is_under_assumed_law):
        yield HangingLine("", StyledText(f"{name}: {mark}", "doubt"))


def conclude_batch(rows: Sequence[BatchRow], exit_code: int, language: Language) -> Iterator[Block]:
    """Format the worst verdict, how many have it, and how the others ended. Then count the runs' failed ledgers."""
    label = min((row.label for row in rows), key=_WORST_FIRST.index)
    tally = (_count_verdicts(rows, label).text(language), StyledText(f"        exit {exit_code}", "faint"))
    yield BLANK
    yield HangingLine(StyledText(pad_right(label, VERDICT_WIDTH) + _GAP, _choose_tone(label)), tally)

    runs = [row for row in rows if not row.is_comparison]
    states: Counter[str] = Counter(row.register for row in runs if row.register != "whole")
    if failures := describe_failure_counts(states, len(runs), language):
        yield HangingLine("", StyledText(failures, "bad"))


def _count_verdicts(rows: Sequence[BatchRow], label: str) -> Sentence:
    kinds = {"comparisons" if row.is_comparison else "runs" for row in rows}
    count = sum(row.label == label for row in rows)
    tally = LABELS(kinds.pop() if len(kinds) == 1 else "results", count=count, total=len(rows))
    if label == VERDICT_LABELS["holds"]:
        tally = LABELS("all-hold", tally=tally, count=count)

    other_labels = sorted((row.label for row in rows if row.label != label), key=_WORST_FIRST.index)
    counts = Counter(_VERDICT_BY_LABEL.get(other_label, "failed-ledger") for other_label in other_labels)
    others = tuple(LABELS(f"count-{key}", count=count) for key, count in counts.items())
    return LABELS("tally", leading=tally, others=others) if others else tally
