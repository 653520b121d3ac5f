"""Turns what a scenario did not expect into checks: a violated invariant, a stall, or a step without a result.

The built-in invariants fail a run only where the protocol promises them, and promise no progress without a quorum.
The checks of this module cover the rest. Each is listed only if it does not hold, and names the lines of YAML that
would expect what happened. Every output reads them like any other check.
"""

from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Final, NamedTuple

from ipchain.analysis.checkers.verdict import Finding, Verdict, observation_sentence
from ipchain.analysis.checkers.violations import find_violations, format_expectation
from ipchain.analysis.metrics.imports import ImportTracker
from ipchain.analysis.metrics.packets import PacketJourneys
from ipchain.analysis.metrics.requests import EFFECTIVE_OUTCOMES
from ipchain.foundation.names import Micros, OfficeId
from ipchain.scenario.commit_times import estimate_commit_time_with_failover
from ipchain.scenario.completing.requirements import describe_guarantee
from ipchain.scenario.driver.extension_waits import WriteAccess
from ipchain.scenario.sections.expectations import Limit, Outcome, decides_verdict, expects_no_commit
from ipchain.scenario.sections.faults import Byzantine, RelayFault
from ipchain.scenario.sections.guarantee_words import (
    AGREE_AFTER_FAULTS,
    LINK_GUARANTEES,
    UNEXPECTED_STALL,
    UNEXPECTED_VIOLATION,
    UNFINISHED_STEPS,
)
from ipchain.scenario.sections.steps import (
    NOT_COMMITTED,
    VERBS_AWAITING_ANSWERS,
    Extend,
    Step,
    list_expectable_outcomes,
)
from ipchain.scenario.yaml.writing import format_inline_mapping
from ipchain.sentences.sentence import Count
from ipchain.simulator.facts.late_payments import check_late_payments
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.facts.stalls import has_lost_quorum_with_work_left, has_stalled
from ipchain.simulator.result import Result

_NEVER_IMPLIED: Final = ("agreement", "authenticity")
"""A fork or a forgery causes other violations, so no other expectation stands for it."""

_DELIVERY: Final = "nothing-lost-between"
_IMPORT_TIME: Final = "import_time"
_MAX_STEP_LINES: Final = 5


class _Violation(NamedTuple):
    """A violated invariant. `ledger` is empty if the run has only one, and for an invariant of the links."""

    guarantee: str
    ledger: str
    at_us: Micros


def add_unexpected_failures(result: Result) -> Result:
    """Add a failed check for unexpected violations, and an untested one for a stall or for steps without a result.

    Raises UsageError if a fault has made the legal result wrong, by delaying the payment of a fee that is not played.
    """
    run = RunFacts(result)
    check_late_payments(run)

    scenario = result.scenario
    if scenario.compares_faults or not all(expectation.runs.is_all for expectation in scenario.expect):
        # Failures are what this comparison measures. Without a fault, its story must still be played.
        return result if scenario.faults else _add_verdicts(result, list(_judge_steps(run, ())))

    expected, unexpected = _sort_violations(run)
    failures = [violation for violation in unexpected if violation.guarantee != AGREE_AFTER_FAULTS]
    known = [*expected, *failures]
    stalled_ledgers = list(_find_stalled_ledgers(run, unexpected, known))

    parts = {}
    for name, part in result.parts.items():
        own_failures = [violation for violation in failures if violation.ledger == name]
        own_stalls = [name] if name in stalled_ledgers else []
        parts[name] = _add_verdicts(part, [*_judge_violations(run, own_failures), *_judge_stalls(run, own_stalls)])

    stalls = list(_judge_stalls(run, stalled_ledgers)) or list(_judge_links(run, known))
    unfinished = list(_judge_steps(run, known)) or list(_judge_imports(run))
    verdicts = [*_judge_violations(run, failures), *stalls, *unfinished]
    return _add_verdicts(replace(result, parts=parts), verdicts)


def _add_verdicts(result: Result, verdicts: Sequence[Verdict]) -> Result:
    findings = {result.finding, *(verdict.finding for verdict in verdicts)}
    worst = next(
        finding for finding in (Finding.DOES_NOT_HOLD, Finding.NOT_TESTED, Finding.HOLDS) if finding in findings
    )
    return replace(result, verdicts=(*result.verdicts, *verdicts), finding=worst)


def _is_verdict_open(run: RunFacts) -> bool:
    """Return whether what is left waiting matters: the run reached its end, and no required check has failed."""
    return run.result.is_complete and run.result.finding is not Finding.DOES_NOT_HOLD


def _build_verdict(check_id: str, finding: Finding, observed: str, at_us: Micros | None = None) -> Verdict:
    return Verdict(
        id=check_id,
        kind="always",
        severity="must",
        finding=finding,
        required=str(describe_guarantee(check_id)),
        observed=observed,
        checks=1,
        first_bad_at=at_us,
        built_in=True,
    )


# ---- violations ----------------------------------------------------------------------------------


def _sort_violations(run: RunFacts) -> tuple[list[_Violation], list[_Violation]]:
    """Return the violations that a check accounts for, and the others, without those that fall with one of either.

    A required check accounts for its violation by failing the run.
    """
    expected: list[_Violation] = []
    candidates: list[_Violation] = []
    for part in (*run.ledgers.values(), run):
        ledger = part.scenario.ledger
        violations = []
        for guarantee, verdict in find_violations(part.scenario, part.result.verdicts):
            if part.ledgers and guarantee not in LINK_GUARANTEES:  # its ledger has reported it
                continue
            violation = _Violation(guarantee, ledger, verdict.first_bad_at or 0)
            is_ignored = verdict.built_in and not decides_verdict(verdict.severity, strict=run.result.strict)
            (candidates if is_ignored else expected).append(violation)
            violations.append(guarantee)
        if not (part.ledgers or part.scenario.built_in or "agreement" in violations) and part.history.fork:
            candidates.append(_Violation("agreement", ledger, part.history.fork.at_us))

    unexpected: list[_Violation] = []
    for violation in sorted(candidates, key=lambda item: (item.guarantee not in _NEVER_IMPLIED, item.at_us)):
        if not any(_falls_with(run, violation, cause) for cause in (*expected, *unexpected)):
            unexpected.append(violation)
    return expected, unexpected


def _falls_with(run: RunFacts, violation: _Violation, cause: _Violation) -> bool:
    """Return whether both are one failure: on one ledger or its links, with no new Byzantine fault between them."""
    is_independent = violation.guarantee in _NEVER_IMPLIED or cause.guarantee == AGREE_AFTER_FAULTS
    if is_independent and violation.guarantee != cause.guarantee:
        return False
    ledgers = {violation.ledger, cause.ledger} - {""}
    if len(ledgers) > 1:
        return False

    since_us, until_us = sorted((violation.at_us, cause.at_us))
    spans = run.ledgers.get(violation.ledger, run).faults.spans
    return not any(
        isinstance(span.fault.what, Byzantine | RelayFault) and since_us < span.from_us <= until_us for span in spans
    )


def _judge_violations(run: RunFacts, violations: Sequence[_Violation]) -> Iterator[Verdict]:
    if not violations:
        return
    names = tuple(dict.fromkeys(violation.guarantee for violation in violations))
    lines = (format_expectation(run.scenario, "violates", item.guarantee, item.ledger) for item in violations)
    observed = observation_sentence("unexpected.violation", checks=names, lines=" ".join(lines))
    first_us = min(violation.at_us for violation in violations)
    yield _build_verdict(UNEXPECTED_VIOLATION, Finding.DOES_NOT_HOLD, observed, first_us)


# ---- stalls --------------------------------------------------------------------------------------


def _find_stalled_ledgers(
    run: RunFacts, unexpected: Sequence[_Violation], violations: Sequence[_Violation]
) -> Iterator[str]:
    """Yield the names of the ledgers that stalled or violated `liveness`, unless that is accounted for."""
    if not _is_verdict_open(run):
        return
    overdue_ledgers = {violation.ledger for violation in unexpected if violation.guarantee == AGREE_AFTER_FAULTS}
    for ledger in run.ledgers.values() or (run,):
        name = ledger.scenario.ledger
        if (name in overdue_ledgers or _stands_still(ledger)) and not _is_stall_expected(run, ledger, violations):
            yield name


def _stands_still(ledger: RunFacts) -> bool:
    return has_stalled(ledger) or has_lost_quorum_with_work_left(ledger)


def _is_stall_expected(run: RunFacts, ledger: RunFacts, violations: Sequence[_Violation]) -> bool:
    """Return whether a check accounts for the stall of this ledger, or a violation explains it."""
    liveness = _find_liveness_verdict(ledger)
    if liveness is not None and not liveness.built_in:
        is_denied = liveness.kind != "violates" and liveness.severity == "must" and liveness.finding is Finding.HOLDS
        if not is_denied:
            return True

    if _is_explained_by_violation(ledger, [item for item in violations if item.ledger == ledger.scenario.ledger]):
        return True

    for expectation in run.scenario.expect:
        if isinstance(expectation.check, Outcome) and expects_no_commit(expectation):
            step = run.steps[expectation.check.step]
            if run.find_ledger(step) is ledger and _is_caught_in_stall(run, step):
                return True
    return False


def _is_explained_by_violation(ledger: RunFacts, violations: Sequence[_Violation]) -> bool:
    """Return whether requests may wait because of these violations, since only Byzantine faults last to the end."""
    lasting_faults = (span.fault.what for span in ledger.faults.spans if span.ended_us is None)
    has_other_cause = not all(isinstance(fault, Byzantine | RelayFault) for fault in lasting_faults)
    return not has_other_cause and any(violation.guarantee != AGREE_AFTER_FAULTS for violation in violations)


def _find_liveness_verdict(ledger: RunFacts) -> Verdict | None:
    """Find the check of `liveness` over the whole run: the scenario's own, or else the built-in one."""
    for expectation, verdict in ledger.expectation_verdicts:
        if expectation.replaced_invariant == AGREE_AFTER_FAULTS:
            return verdict
    return next((item for item in ledger.result.verdicts if item.built_in and item.id == AGREE_AFTER_FAULTS), None)


def _is_caught_in_stall(run: RunFacts, step: Step) -> bool:
    """Return whether the step waits because its ledger stalled, and not since an earlier outage of its own office."""
    due_us = run.requests.step_results[step.id].due_us
    ledger = run.find_ledger(step)
    if due_us is None or _has_result(run, step) or ledger.ledgers or not _stands_still(ledger):
        return False
    down_since_us = ledger.faults.ledger_downtime.open_since
    return down_since_us is None or down_since_us <= due_us + estimate_commit_time_with_failover(ledger.scenario)


def _judge_stalls(run: RunFacts, ledgers: Sequence[str]) -> Iterator[Verdict]:
    if not ledgers:
        return
    lines = []
    for name in ledgers:
        steps = (step for step in run.scenario.written_steps if run.find_ledger(step).scenario.ledger == name)
        step = next((step for step in steps if _is_caught_in_stall(run, step) and _stays_uncommitted(run, step)), None)
        liveness = _find_liveness_verdict(run.ledgers.get(name, run))
        is_liveness_unmet = liveness is not None and liveness.checks > 0 and liveness.finding is Finding.NOT_TESTED
        if step is None or is_liveness_unmet:
            lines.append(format_expectation(run.scenario, "always", AGREE_AFTER_FAULTS, name, is_optional=True))
        else:
            lines.append(_format_step_expectation(run, step))

    pending = sum(run.ledgers.get(name, run).requests.counts.pending for name in ledgers)
    observed = observation_sentence("unexpected.stall", count=Count(pending), lines=" ".join(lines))
    yield _build_verdict(UNEXPECTED_STALL, Finding.NOT_TESTED, observed)


def _judge_links(run: RunFacts, violations: Sequence[_Violation]) -> Iterator[Verdict]:
    """Report overdue packets, unless a stalled ledger, a violation or an unfinished step on their link shows them."""
    is_overdue = any(item.built_in and item.id == _DELIVERY and item.gave_up for item in run.result.verdicts)
    if not is_overdue or not _is_verdict_open(run):
        return
    ledgers = run.ledgers.values()
    if all(_is_explained_by_violation(facts, violations) for facts in (run, *ledgers)):
        return

    journeys = PacketJourneys(run.trace.compact).by_packet.values()
    waiting = [journey for journey in journeys if journey.settled_at is None and journey.sent.kind != "heartbeat"]
    unfinished_ids = {step.id for step in run.scenario.steps if not _has_result(run, step)}
    stalled_ledgers = {ledger.scenario.ledger for ledger in ledgers if _stands_still(ledger)}
    explained_links = {journey.sent.link for journey in waiting if journey.step_id in unfinished_ids}
    explained_links.update(link.id for link in run.scenario.links if not stalled_ledgers.isdisjoint(link.between))
    if count := sum(journey.sent.link not in explained_links for journey in waiting):
        line = format_expectation(run.scenario, "always", _DELIVERY, is_optional=True)
        observed = observation_sentence("unexpected.link", count=Count(count), lines=line)
        yield _build_verdict(UNEXPECTED_STALL, Finding.NOT_TESTED, observed)


# ---- steps ---------------------------------------------------------------------------------------


def _judge_steps(run: RunFacts, violations: Sequence[_Violation]) -> Iterator[Verdict]:
    """Report the steps without a result, unless an expectation names them or another failure explains them.

    A step that `recordal` added counts only once it is submitted, since the first office may have refused.
    """
    named_ids = {item.check.step for item in run.scenario.expect if isinstance(item.check, Outcome)}
    results = run.requests.step_results
    steps = (step for step in run.scenario.steps if not step.repeats or results[step.id].due_us is not None)
    unfinished = [step for step in steps if not _has_result(run, step)]
    unexplained = []
    for step in unfinished:
        if results[step.id].due_us is None:
            is_explained = step is not unfinished[0]  # it waits for that one
        else:
            own_violations = [violation for violation in violations if violation.ledger in {step.ledger, ""}]
            ledger = run.find_ledger(step)
            is_explained = _is_caught_in_stall(run, step) or _is_explained_by_violation(ledger, own_violations)
        if not is_explained and step.id not in named_ids:
            unexplained.append(step)
    if not unexplained or not _is_verdict_open(run):
        return

    first = unexplained[0]
    is_submitted = results[first.id].due_us is not None
    observed = observation_sentence(
        "unexpected.undecided" if is_submitted else "unexpected.unsubmitted",
        step=first.id,
        count=Count(run.scenario.count_written({run.steps[step.repeats or step.id] for step in unfinished})),
        total=Count(run.scenario.count_written(run.scenario.steps)),
        lines=" ".join(_format_step_expectation(run, step) for step in unexplained[:_MAX_STEP_LINES]),
    )
    yield _build_verdict(UNFINISHED_STEPS, Finding.NOT_TESTED, observed)


def _judge_imports(run: RunFacts) -> Iterator[Verdict]:
    """Report records that were not imported, unless a limit measures the import or a stall holds it up."""
    checks = (expectation.check for expectation in run.scenario.expect)
    if any(isinstance(check, Limit) and check.metric == _IMPORT_TIME for check in checks):
        return
    for ledger in run.ledgers.values() or (run,):
        if not ledger.scenario.holdings or not _is_verdict_open(run) or _stands_still(ledger):
            continue
        imports = ledger.events.apply_fold(ImportTracker()).by_office
        count = sum(sum(progress.pending_entries.values()) for progress in imports.values())
        count += sum(len(holdings.rights) for holdings in ledger.scenario.holdings if holdings.office not in imports)
        if count:
            limit = format_inline_mapping({"metric": _IMPORT_TIME, "below": "1 min"})
            line = format_expectation(run.scenario, "limit", limit, ledger.scenario.ledger, is_optional=True)
            observed = observation_sentence("unexpected.import", count=Count(count), lines=line)
            yield _build_verdict(UNFINISHED_STEPS, Finding.NOT_TESTED, observed)
            return


def _has_result(run: RunFacts, step: Step) -> bool:
    """Return whether the step was decided, if only by other offices than its own."""
    if _awaits_answers(run, step):
        return _awaits_absent_office(run, step)
    return bool(run.requests.get_step_or_entry_outcome(step.id))


def _awaits_absent_office(run: RunFacts, step: Step) -> bool:
    """Return whether the step designates an office that may not answer, as the members decided, and no faulty one."""
    if not isinstance(step.act, Extend):
        return False

    absent: set[OfficeId] = set()
    faulty: set[OfficeId] = set()
    for ledger in run.ledgers.values() or (run,):
        access = WriteAccess(ledger.scenario)
        for at_us, event in ledger.trace.only(*access.listeners):
            access.observe(at_us, event)
        absent.update(office for office in ledger.profiles if not access.allows(office))
        faulty.update(*(span.affected_offices for span in ledger.faults.spans if span.ended_us is None))
    return not absent.isdisjoint(step.act.to) and (faulty - absent).isdisjoint(step.act.to)


def _awaits_answers(run: RunFacts, step: Step) -> bool:
    """Return whether the step is on the ledger, but awaits an answer or the end of a vote."""
    if step.verb not in VERBS_AWAITING_ANSWERS or run.requests.get_step_outcome(step.id):
        return False
    entries = (entry for _, entry in run.requests.entries.values() if entry.outcome in EFFECTIVE_OUTCOMES)
    return any(entry.reference.partition("/")[0] == step.id for entry in entries)


def _stays_uncommitted(run: RunFacts, step: Step) -> bool:
    """Return whether `not-committed` would hold of this unfinished step. Other seeds of a comparison may differ."""
    due_us = run.requests.step_results[step.id].due_us
    if due_us is None or run.scenario.cell or NOT_COMMITTED not in list_expectable_outcomes(step.verb):
        return False
    if _awaits_answers(run, step):
        return False
    return run.end_us - due_us >= estimate_commit_time_with_failover(run.find_ledger(step).scenario)


def _format_step_expectation(run: RunFacts, step: Step) -> str:
    """Expect the step to stay uncommitted or unanswered, or else make its usual outcome optional."""
    is_optional = False
    if _stays_uncommitted(run, step):
        outcome = NOT_COMMITTED
    elif _awaits_answers(run, step) and not run.scenario.cell:
        outcome = "pending"
    else:
        outcome = list_expectable_outcomes(step.verb)[0]
        is_optional = True
    check = format_inline_mapping({"step": step.id, "is": outcome})
    return format_expectation(run.scenario, "outcome", check, is_optional=is_optional)
