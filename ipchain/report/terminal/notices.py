"""Formats the notices of a single run for the terminal: what limits its results, or went wrong with the ledger.

Missed faults, overloads and waiting requests are notes of the answer, and are printed with it.
"""

from collections.abc import Iterator
from typing import Final

from ipchain.answers.model import has_asked_question, split_sentences
from ipchain.report.document.blocks import Block, HangingLine, StyledText
from ipchain.report.document.terminal import Tone
from ipchain.report.markdown import describe_differences, describe_lateness
from ipchain.report.terminal.printable import PrintableRun
from ipchain.sentences.models import BEYOND_FAULT_BOUND, BEYOND_LINK_BOUND
from ipchain.sentences.sentence import Section

_say: Final = Section("run-view")


def format_ledger_failure(run: PrintableRun, *, verbose: int) -> Iterator[Block]:
    """Say how the ledger split, broke or stalled, unless an answer follows that opens with it."""
    answer = run.summary.answer
    if answer is None or answer.register == "whole" or verbose or has_asked_question(answer):
        return
    failure_texts, _ = split_sentences(answer)
    yield from (HangingLine("", StyledText(text.in_language(run.language), "bad")) for text in failure_texts)


def format_run_notices(run: PrintableRun) -> Iterator[Block]:
    """Format what limits the results, and how the folder relates to an earlier one."""
    for text in dict.fromkeys(_list_limits(run)):
        yield _format_notice(text, "doubt")

    summary = run.summary
    language = run.language
    if summary.live is not None:
        yield _format_notice(describe_lateness(summary.live, language), "doubt" if summary.live.was_late else "faint")
    if run.outcome in ("replaced", "edited"):
        yield _format_notice(_say("replaced-run", folder=run.folder).text(language), "faint")
    elif run.outcome == "beside" and summary.differs is not None:
        difference = describe_differences(summary.differs.what, language)
        yield _format_notice(_say("beside-run", folder=summary.differs.folder, what=difference).text(language), "faint")


def _format_notice(text: str, tone: Tone) -> HangingLine:
    return HangingLine("  ", StyledText(text, tone))


def _list_limits(run: PrintableRun) -> Iterator[str]:
    summary = run.summary
    language = run.language
    if summary.ended != "completed":
        yield _say(f"run-{summary.ended}").text(language)
    if BEYOND_FAULT_BOUND in summary.cautions:
        yield _say("beyond-fault-bound").text(language)
    if BEYOND_LINK_BOUND in summary.cautions:
        yield _say("beyond-link-bound").text(language)
    yield from map(run.translate_remark, summary.notices)
