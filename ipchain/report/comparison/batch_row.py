"""Reduces a comparison to its row in the table of a folder."""

from pathlib import Path

from ipchain.report.answers.model import RegisterState
from ipchain.report.comparison.answer import find_register_states
from ipchain.report.comparison.summary import ComparisonSummary
from ipchain.report.comparison.wording import format_verdict_label
from ipchain.report.summary import ASSUMED_LAW_NOTE, RunVerdictName
from ipchain.report.terminal.batch import BatchRow


def build_comparison_row(summary: ComparisonSummary, verdict: RunVerdictName, folder: Path) -> BatchRow:
    """Build the row, which counts options. As for a run, a failed ledger replaces a verdict that would hide it."""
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
        is_under_assumed_law=ASSUMED_LAW_NOTE in summary.note,
        is_comparison=True,
    )
