"""Builds the line that stands for a comparison when `ipchain run` runs a whole folder of scenarios."""

from pathlib import Path

from ipchain.report.answers.model import RegisterState
from ipchain.report.comparison.answer import find_register_states
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.comparison.wording import format_verdict_label
from ipchain.report.summary import RunVerdictName
from ipchain.report.terminal.batch import BatchRow


def build_comparison_row(summary: ComparisonSummary, verdict: RunVerdictName, folder: Path) -> BatchRow:
    """Build the row, which counts the cells (combinations of variants) that pass.

    If a ledger split, broke or stalled in any cell, the label says so even though the verdict is HOLDS.
    """
    states = find_register_states(summary).values()
    worst_first: tuple[RegisterState, ...] = ("split", "broken", "stalled")
    register: RegisterState = next((state for state in worst_first if state in states), "whole")
    return BatchRow(
        label=format_verdict_label(verdict, register),
        name=summary.made_from.scenario,
        seeds=summary.made_from.seeds,
        met_count=sum(cell.verdict == "holds" for cell in summary.cells),
        total=len(summary.cells),
        register=register,
        folder=folder,
        is_under_assumed_law=summary.is_under_assumed_law,
        is_comparison=True,
        untested_invariants=tuple(summary.count_untested_runs()),
    )
