"""Formats the checks of a run for the terminal."""

from collections.abc import Iterator, Sequence
from typing import Final

from ipchain.diagram.model import Diagram
from ipchain.report.document.blocks import Block, HangingLine, Paragraph, StyledText
from ipchain.report.document.terminal import BLANK, Tone
from ipchain.report.markdown import (
    VERDICT_LABELS,
)
from ipchain.report.summary import Judged, RunVerdictName, Summary, shows_violation
from ipchain.report.terminal.answer import (
    compute_id_width,
)
from ipchain.report.terminal.printable import PrintableRun
from ipchain.sentences.catalogue import ENGLISH, Language
from ipchain.sentences.visible_text import escape_controls

VERDICT_TONES: Final[dict[RunVerdictName, Tone]] = {
    "holds": "good",
    "does-not-hold": "bad",
    "not-tested": "doubt",
    "nothing-to-judge": "doubt",
}

_DIAGRAM_TONES: Final[dict[str, Tone]] = {"": "", "fault": "doubt", "lie": "doubt", "violation": "bad"}


def select_checks(summary: Summary, *, verbose: int) -> list[Judged]:
    """Select the checks that need attention or saw a violation, or all if `verbose`."""
    if verbose:
        return list(summary.checks)
    return [check for check in summary.checks if check.needs_attention or shows_violation(check.kind, check.verdict)]


def format_checks(
    checks: Sequence[Judged], language: Language, *, verbose: int, explain_failures: bool = False
) -> Iterator[Block]:
    """Format one line per check. With `explain_failures`, a failed check is followed by its requirement."""
    id_width = compute_id_width(check.printed_name for check in checks)
    for check in checks:
        yield _format_check(check, id_width, language)
        if verbose or (explain_failures and check.verdict == "does-not-hold"):
            yield HangingLine(StyledText("              required: ", "faint"), StyledText(check.required, "faint"))
        if verbose > 1 and check.why:
            yield HangingLine(StyledText("              why: ", "faint"), StyledText(check.why, "faint"))


def _format_check(check: Judged, id_width: int, language: Language) -> HangingLine:
    is_expected_violation = check.verdict == "holds" and shows_violation(check.kind, check.verdict)
    verdict_label = "VIOLATED" if is_expected_violation else VERDICT_LABELS[check.verdict]
    tone = "bad" if is_expected_violation else VERDICT_TONES[check.verdict]
    label = (StyledText(f"  {verdict_label:<10}  ", tone), f"{escape_controls(check.printed_name):<{id_width}}  ")

    suffix = ""
    if check.verdict != "holds":
        if check.severity == "should":
            suffix += "  (should)"
        if check.line:
            suffix += f"  line {check.line}"
    return HangingLine(label, (check.describe_observation(language), StyledText(suffix, "faint")))


def choose_verdict_tone(summary: Summary) -> Tone:
    """Choose the verdict's colour. A failed register never looks like success, even if the scenario expected it."""
    return "bad" if summary.has_failed else VERDICT_TONES[summary.verdict]


def format_diagram(diagram: Diagram, language: Language = ENGLISH) -> Iterator[Paragraph]:
    """Format the messages that led to a violation."""
    for line, tone in diagram.lines(language):
        yield Paragraph(f"  {line}", _DIAGRAM_TONES[tone])


def format_notices(summary: Summary) -> Iterator[Block]:
    """Format the notices about a run, such as a fault that missed."""
    for notice in summary.notices:
        yield HangingLine("  ", StyledText(notice, "doubt"))


def format_checks_section(run: PrintableRun, *, verbose: int) -> Iterator[Block]:
    """Format the checks of a single run that need attention (all if `verbose`), and the diagram of a violation.

    No blank line follows.
    """
    checks = select_checks(run.summary, verbose=verbose)
    yield from format_checks(checks, run.language, verbose=verbose, explain_failures=True)
    if run.diagram and (verbose or not run.diagram.is_expected):
        yield BLANK
        yield from format_diagram(run.diagram, run.language)
