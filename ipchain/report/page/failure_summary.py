"""The part of a report's first screen that says what went wrong first, and who could have blocked a decision.

The first failure is the earliest violation of a required check, or the first in file order if none has a time. Without
one, it is the earliest broken guarantee that did not decide the verdict, and else an untested check, if there is one.
"""

from collections.abc import Iterator

from msgspec import Struct

from ipchain.report.data.must_hold import CheckData, ChecksData
from ipchain.report.data.run import RunData
from ipchain.report.data.story import FaultData
from ipchain.report.data.tracks import MAX_PROMPT_DELAY_US
from ipchain.report.page.power import describe_veto_players
from ipchain.report.page.writer import SectionLocalizer
from ipchain.report.summary import shows_violation
from ipchain.sentences.localized import LocalizedText


class FirstFailure(Struct, frozen=True):
    """The first check that failed or was not tested.

    `lead` says when and where. `why` is the author's reason for the check, `during` describes the faults that were
    active at that moment, and `anchor` is the HTML id of the check's row.
    """

    lead: str
    required: LocalizedText
    observed: LocalizedText
    why: str
    during: tuple[LocalizedText, ...]
    anchor: str


class FailureSummary(Struct, frozen=True):
    """The sentences that `verdict.html.j2` shows.

    `remarks` describe the broken guarantees. If nothing went wrong, `first` is None and `calm` says so. `blocks` say
    who could have blocked a decision or halted the ledger.
    """

    remarks: tuple[str, ...]
    first: FirstFailure | None
    calm: tuple[str, ...]
    blocks: tuple[str, ...]
    cautions: tuple[LocalizedText, ...]


def summarise_failures(run: RunData, say: SectionLocalizer) -> FailureSummary:
    """Describe what went wrong first, and who could have blocked a decision."""
    first_failure = _find_first_failure(run, say)
    return FailureSummary(
        remarks=tuple(_describe_broken_guarantees(run, say)),
        first=first_failure,
        calm=tuple(_describe_run_without_failure(run, say)) if first_failure is None else (),
        blocks=tuple(_describe_blockers(run, say)),
        cautions=run.head.cautions,
    )


def format_check_anchor(results: ChecksData, check: CheckData) -> str:
    """Return the HTML id of a check. It is built from the index, because the name is the author's text."""
    return f"check-{results.checks.index(check) + 1}"


def list_broken_guarantees(results: ChecksData) -> tuple[CheckData, ...]:
    """List the guarantees that broke without deciding the verdict, the earliest first. Empty if the run failed."""
    if results.verdict == "does-not-hold":
        return ()
    broken_checks = [check for check in results.checks if shows_violation(check.kind, check.verdict)]
    return tuple(sorted(broken_checks, key=_rank_by_violation_time))


def _rank_by_violation_time(check: CheckData) -> tuple[bool, int]:
    """Return a sort key that puts the earliest violation first, and those without a time last."""
    return check.first_bad_us is None, check.first_bad_us or 0


def _find_first_failure(run: RunData, say: SectionLocalizer) -> FirstFailure | None:
    results = run.must_hold
    required_checks = [check for check in results.checks if check.needed]
    failed_checks = [check for check in required_checks if check.verdict == "does-not-hold"]
    if failed_checks:
        earliest = min(failed_checks, key=_rank_by_violation_time)
        return _build_failure(run, earliest, _describe_time_and_place(run, earliest, say))

    if broken_checks := list_broken_guarantees(results):
        earliest = broken_checks[0]
        return _build_failure(run, earliest, _describe_time_and_place(run, earliest, say))

    untested_checks = [check for check in required_checks if check.verdict == "not-tested" and not check.idle]
    if untested_checks and results.verdict == "not-tested":
        return _build_failure(run, untested_checks[0], say("verdict.first-untested"))
    return None


def _build_failure(run: RunData, check: CheckData, lead: str) -> FirstFailure:
    active_faults = tuple(fault.say for fault in run.story.faults if _was_active(fault, check.first_bad_us))
    anchor = format_check_anchor(run.must_hold, check)
    return FirstFailure(lead, check.required, check.observed, check.why, active_faults, anchor)


def _was_active(fault: FaultData, time_us: int | None) -> bool:
    if time_us is None or fault.began_us is None:
        return False
    return fault.began_us <= time_us and (fault.ended_us is None or time_us <= fault.ended_us)


def _describe_time_and_place(run: RunData, check: CheckData, say: SectionLocalizer) -> str:
    """Say when, and at which offices, a check was first violated."""
    if check.first_bad_us is None:
        return say("verdict.first-no-moment")

    time = say.format_precise_time(check.first_bad_us)
    offices = check.offices or _find_offices_in_evidence(run, check)
    if not offices:
        return say("verdict.first-at", time=time)
    return say("verdict.first-at-office", time=time, offices=say.offices(offices))


def _find_offices_in_evidence(run: RunData, check: CheckData) -> tuple[str, ...]:
    """Return the offices of the steps that a check cites as evidence."""
    step_ids = {evidence.event.get("step") for evidence in check.evidence}
    offices = (step.office for step in run.story.steps if step.id in step_ids and step.office)
    return tuple(dict.fromkeys(offices))


def _describe_broken_guarantees(run: RunData, say: SectionLocalizer) -> Iterator[str]:
    """Describe the guarantees that broke, and why the consensus model did not promise them."""
    broken_checks = list_broken_guarantees(run.must_hold)
    if not broken_checks:
        return

    for check in broken_checks:
        is_first = check is broken_checks[0]  # the first one is described in full as the `FirstFailure`
        if check.id == "same-ledger":
            lead = "" if is_first else _describe_time_and_place(run, check, say)
            yield say.sentences(lead, say("verdict.split"))
        elif check.kind == "violates" and not is_first:
            yield say.sentences(_describe_time_and_place(run, check, say), say.said(check.observed))
    if len(broken_checks) > 1:
        yield say("verdict.broke-too", count=len(broken_checks) - 1)

    had_byzantine_fault = any(fault.kind == "byzantine" and fault.began_us is not None for fault in run.story.faults)
    if had_byzantine_fault:
        yield say("verdict.too-many-lie" if _tolerates_byzantine_faults(run) else "verdict.unprotected")


def _describe_run_without_failure(run: RunData, say: SectionLocalizer) -> Iterator[str]:
    """Say that nothing failed, then mention the faults, the refused requests and the unmet optional checks."""
    if run.must_hold.verdict == "nothing-to-judge":
        yield say("verdict.calm-nothing")
        return
    yield say("verdict.calm")

    fault_times = [fault.began_us for fault in run.story.faults if fault.began_us is not None]
    if fault_times:
        yield say("verdict.calm-faults", count=len(fault_times), time=say.time(min(fault_times)))
        yield from _describe_worst_lag(run, say)

    refused_count = sum(step.outcome == "refused" for step in run.story.steps)
    if refused_count:
        yield say("verdict.calm-refused", count=refused_count)

    unmet_count = sum(check.verdict == "does-not-hold" and not check.needed for check in run.must_hold.checks)
    if unmet_count:
        yield say("verdict.calm-wishes", count=unmet_count)


def _describe_worst_lag(run: RunData, say: SectionLocalizer) -> Iterator[str]:
    """Name the office that fell furthest behind, if any did, and say whether it caught up."""
    if run.lag is None:
        return
    worst_lag = max(run.lag.offices, key=lambda lag: lag.oldest_us)
    if worst_lag.oldest_us > MAX_PROMPT_DELAY_US:
        office = say.get_office_name(worst_lag.office)
        length = say.length(worst_lag.oldest_us)
        yield say("verdict.stayed-behind" if worst_lag.at_end else "verdict.caught-up", office=office, length=length)


def _describe_blockers(run: RunData, say: SectionLocalizer) -> Iterator[str]:
    """Say who could have blocked a decision, and how many could have halted the ledger."""
    power = run.power
    if power is None:
        return
    yield describe_veto_players(power, say)

    if power.enough.others:
        key = "verdict.halts-validators"
    elif _tolerates_byzantine_faults(run):
        key = "verdict.halts-lying"
    else:
        key = "verdict.halts"
    yield say(key, count=power.enough.halt, members=power.enough.members)


def _tolerates_byzantine_faults(run: RunData) -> bool:
    return run.measured.assumed.trust == "may lie"
