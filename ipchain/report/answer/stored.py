"""The answer of a run that was stored without one, from the events in its folder."""

from pathlib import Path

from ipchain.checkers.verdict import Finding, Verdict
from ipchain.names import OfficeId
from ipchain.report.answer.compose import answer_from
from ipchain.report.answer.facts import RunFacts
from ipchain.report.answer.model import Answer
from ipchain.report.run_folder import EVENTS, DamagedRun, RunTold, read_run
from ipchain.report.summary import WORDS, Judged
from ipchain.trace import Lost, Sent

_FINDINGS: dict[str, Finding] = {word: finding for finding, word in WORDS.items()}


def stored_answer(folder: Path) -> Answer | None:
    """None if the folder has no events or cannot be read whole: its page needs neither."""
    if not (folder / EVENTS).is_file():
        return None
    try:
        return answer_told(read_run(folder))
    except DamagedRun:
        return None


def answer_told(told: RunTold) -> Answer:
    """The answer from a summary's verdicts and the events. What the checkers observed stays English."""
    summary = told.summary
    run = RunFacts(
        told.scenario,
        [record for record in told.records or () if not isinstance(record[1], Sent | Lost)],
        [_verdict(check) for check in summary.checks],
        overall=_FINDINGS.get(summary.verdict, Finding.NOT_TESTED),
        strict=summary.strict,
        ended=summary.ended,
        end_us=summary.ended_at_us,
    )
    return answer_from(run)


def _verdict(check: Judged) -> Verdict:
    return Verdict(
        id=check.id,
        kind=check.kind,
        severity=check.severity,
        finding=_FINDINGS[check.verdict],
        required=check.required,
        observed=check.observed,
        checks=check.checks,
        first_bad_at=check.first_bad_us,
        offices=tuple(map(OfficeId, check.offices)),
        built_in=check.built_in,
    )
