"""Describes what faults did to a register that did not fail: lost blocks, delayed requests and lagging offices."""

from collections.abc import Iterator
from itertools import islice

from ipchain.answers.circumstances import describe_active_fault, find_waiting_days
from ipchain.answers.failures import describe_waiting_requests
from ipchain.answers.model import TopicStatement
from ipchain.checkers.verdict import Finding, observation_sentence
from ipchain.experiment.facts.missed_faults import find_unstarted_faults, list_missed_faults
from ipchain.experiment.facts.records import Request
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.facts.stalls import list_undecided_requests
from ipchain.metrics.ordinary_latency import LONG_WAIT_US
from ipchain.names import SECOND, Height, Micros, OfficeId
from ipchain.scenario.completing.guarantees import FAULTS_TAKE_EFFECT
from ipchain.sentences.clauses import (
    answer_clause,
    as_clause,
    format_period,
    join_clauses,
    round_duration,
    round_moment,
)
from ipchain.sentences.sentence import Sentence
from ipchain.trace import BlockCommitted, EntryExecuted, LedgerShown, OfficeStarted
from ipchain.trace.events import EvidenceHeld, Lied


def describe_agreed_ledger(run: RunFacts) -> TopicStatement:
    """Say that the offices agreed on one ledger, and how many entries it has. This fits any run without a split."""
    entry_count = run.count_entries_after(-1)
    if not entry_count:
        summary = answer_clause("nothing-entered" if run.requests else "nothing-asked")
    elif len(run.profiles) == 1:
        summary = answer_clause("one-office", office=run.names.offices(run.profiles), count=entry_count)
    else:
        summary = answer_clause(_choose_agreement_key(run), offices=len(run.honest_offices), count=entry_count)
    impact = _describe_main_consequences(run)
    return TopicStatement("requests", summary, impact, "BlockCommitted and EntryExecuted of every office")


def _choose_agreement_key(run: RunFacts) -> str:
    if run.byzantine_offices:
        return "one-ledger-honest"
    decisions = (motion.enacted for motion in run.motions.values() if motion.enacted and not motion.enacted.obstacle)
    have_members_changed = any(decision.kind in {"admit-office", "expel-office"} for decision in decisions)
    have_members_changed |= any(name in run.enacted_decisions for name in run.notices)
    return "one-ledger-members" if have_members_changed else "one-ledger"


def describe_durability(run: RunFacts) -> TopicStatement:
    """Say whether every committed block still exists at the end of the run."""
    end_heights = [event.height for _, event in run.list_events(LedgerShown)]
    entry_count = run.count_entries_after(-1)
    if not end_heights or not entry_count:
        return describe_agreed_ledger(run)

    blocks = [event for _, event in run.list_events(BlockCommitted)]
    committed_height = max((block.height for block in blocks), default=0)
    if max(end_heights) < committed_height:
        summary = answer_clause("blocks-gone", held=max(end_heights), final=committed_height)
    else:
        last_entry_height = max((block.height for block in blocks if run.skips.list_executed_entries(block)), default=0)
        complete_copies = sum(height >= last_entry_height for height in end_heights)
        summary = answer_clause(
            "nothing-lost", count=entry_count, holders=complete_copies, offices=len(run.honest_offices)
        )

    first_fault_us = run.faults[0].from_us if run.faults else None
    source = "BlockCommitted, LedgerShown; LeaderChosen, Requested"
    impact = _describe_main_consequences(run)
    return TopicStatement("fault", summary, impact, source, at_us=first_fault_us)


def describe_lost_votes(run: RunFacts) -> TopicStatement | None:
    """Name an office that may have forgotten its votes, and say whether the others made progress. None if none did."""
    if not run.lost_votes:
        return None
    # Prefer an office that never regained its vote, then the earliest loss.
    loss = min(run.lost_votes, key=lambda lost_vote: (lost_vote.until_us is not None, lost_vote.since_us))

    office = run.names.office(loss.office)
    since = round_moment(loss.since_us, run.clock)
    if loss.until_us is None:
        summary = answer_clause("vote-lost", office=office, since=since)
    else:
        summary = answer_clause(
            "vote-regained", office=office, since=since, until=round_moment(loss.until_us, run.clock)
        )
    return TopicStatement(
        "fault",
        summary,
        describe_progress_since(run, loss.since_us),
        f"StoreOpened of {loss.office}",
        at_us=loss.since_us,
    )


def describe_untested_fault(run: RunFacts) -> Sentence | None:
    """Warn that a fault could not be applied, so that the run does not show its effect. Otherwise None."""
    verdict = next((check for check in run.result.verdicts if check.built_in and check.id == FAULTS_TAKE_EFFECT), None)
    if verdict is None or not verdict.checks or verdict.finding is not Finding.NOT_TESTED or not run.result.is_complete:
        return None
    return answer_clause("fault-missed", what=as_clause(verdict.observed))


def describe_missed_faults(run: RunFacts) -> Iterator[Sentence]:
    """Name the faults that hit nothing, also where that does not change the verdict."""
    missed_ids = list_missed_faults(run)
    if not missed_ids:
        return

    unstarted_ids = find_unstarted_faults(run)
    if unstarted := tuple(fault_id for fault_id in missed_ids if fault_id in unstarted_ids):
        yield answer_clause("fault-missed", what=as_clause(observation_sentence("strikes.missed", faults=unstarted)))

    applied = [fault for fault in run.scenario.faults if fault.id in missed_ids and fault.id not in unstarted_ids]
    if on_messages := tuple(fault.id for fault in applied if fault.acts_on_messages):
        yield answer_clause("fault-met-no-message", faults=on_messages, count=len(on_messages))
    if on_offices := tuple(fault.id for fault in applied if fault.id not in on_messages):
        yield answer_clause("fault-without-effect", faults=on_offices, count=len(on_offices))


def describe_progress_since(run: RunFacts, since_us: Micros) -> Sentence:
    """Say how many entries the register made after this time."""
    entry_count = run.count_entries_after(since_us)
    return answer_clause("went-on", count=entry_count) if entry_count else answer_clause("nothing-after")


def _describe_main_consequences(run: RunFacts) -> Sentence | None:
    clauses = list(islice(_describe_consequences(run), 2))
    return join_clauses(clauses) if clauses else None


def describe_fault_impact(run: RunFacts, office: str = "") -> Sentence | None:
    """Give the two most important consequences of the faults, or None if there is nothing to report.

    The longest wait is that at `office` if one is given, else at any. It comes first if a fault explains it.
    """
    clauses = list(_describe_consequences(run))
    longest_wait = _describe_longest_wait(run, office)
    if longest_wait and longest_wait.key == "slowest-while":
        # The shorter wait of a step would seem to contradict it.
        clauses = [longest_wait, *(clause for clause in clauses if not clause.key.startswith("step-waited"))]
    elif longest_wait:
        clauses.append(longest_wait)
    return join_clauses(clauses[:2]) if clauses else None


def _describe_longest_wait(run: RunFacts, office: str) -> Sentence | None:
    """Describe the slowest request. Return None if there is none, or if waits are among the consequences already."""
    requests = [
        request
        for request in run.requests.values()
        if office in {"", request.office} and (request.decided_us is not None or request.office in run.honest_offices)
    ]
    if not requests or list_undecided_requests(run):
        return None

    slowest = max(requests, key=run.measure_wait)
    if slowest.decided_us is None:
        return describe_waiting_requests(run, [request for request in requests if request.decided_us is None])
    if slowest.is_step and run.measure_wait(slowest) >= LONG_WAIT_US:
        return None

    facts = {"office": run.names.office(slowest.office), "waited": round_duration(run.measure_wait(slowest))}
    circumstance = describe_active_fault(run, slowest.due_us, slowest.office, is_named=True)
    if circumstance and circumstance.key != "while-fault":  # a fault such as message loss need not have caused the wait
        return answer_clause("slowest-while", circumstance=circumstance, **facts)
    return answer_clause("slowest", **facts)


def name_step_with_fault(run: RunFacts, step_id: str) -> Sentence:
    """Name the act of a step, with the fault that affected its office when it was submitted, if any."""
    act = run.names.act(run.steps[step_id])
    request = run.requests.get(step_id)
    circumstance = describe_active_fault(run, request.due_us, request.office) if request else None
    return answer_clause("asked-while", act=act, circumstance=circumstance) if circumstance else act


def describe_long_wait(run: RunFacts, request: Request) -> Sentence | None:
    """Say how long a step waited and how many later requests overtook it. None if it was in time or has no entry."""
    if request.entry is None or run.measure_wait(request) < LONG_WAIT_US:
        return None
    detail = _describe_wait_for_refounding(run, request) or _describe_overtaking(run, request, request.entry)
    return join_clauses((_describe_step_wait(run, request), detail))


def _describe_wait_for_refounding(run: RunFacts, request: Request) -> Sentence | None:
    """Say that the request's office helped to re-establish the ledger while the request waited. None if it did not."""
    ledger = run.find_ledger(run.steps[request.id])
    for refounded_us, refounding in ledger.refounding_history.refoundings.values():
        is_during_wait = request.due_us < refounded_us <= (request.decided_us or 0)
        if is_during_wait and request.office in refounding.members:
            return answer_clause("waited-for-refounding", offices=run.names.offices(refounding.members))
    return None


def _describe_step_wait(run: RunFacts, request: Request) -> Sentence:
    act = name_step_with_fault(run, request.id)
    if days := find_waiting_days(run, request.id):
        return answer_clause("step-waited-days", act=act, period=format_period(*days))
    return answer_clause("step-waited", act=act, waited=round_duration(run.measure_wait(request)))


def _describe_overtaking(run: RunFacts, request: Request, entry: EntryExecuted) -> Sentence:
    """Count the requests that were submitted after this one and precede it on the ledger."""
    position = (entry.height, entry.index)
    overtaking_offices = [
        rival.office
        for rival in run.requests.values()
        if rival.entry and rival.due_us > request.due_us and (rival.entry.height, rival.entry.index) < position
    ]
    if not overtaking_offices:
        return answer_clause("kept-place")

    office = run.names.office(request.office)
    from_same_office = overtaking_offices.count(request.office)
    if from_same_office:
        return answer_clause("overtaken-by-own", count=len(overtaking_offices), own=from_same_office, office=office)
    return answer_clause("overtaken", count=len(overtaking_offices), office=office)


def _describe_consequences(run: RunFacts) -> Iterator[Sentence]:
    """Yield the consequences of the faults, the most important first."""
    if waiting := list_undecided_requests(run):
        yield describe_waiting_requests(run, waiting)

    if misbehaviour := run.list_events(Lied):
        byzantine_offices = run.names.offices(event.office for _, event in misbehaviour)
        evidence_holders = {event.office for _, event in run.list_events(EvidenceHeld)}
        if evidence_holders:
            yield answer_clause("lied-proven", liars=byzantine_offices, count=len(evidence_holders))
        else:
            yield answer_clause("lied", liars=byzantine_offices)

    decided_steps = [request for request in run.requests.values() if request.is_step and request.decided_us is not None]
    if decided_steps:
        slowest = max(decided_steps, key=run.measure_wait)
        if run.measure_wait(slowest) >= LONG_WAIT_US:
            yield _describe_step_wait(run, slowest)

    yield from _describe_longest_lag(run)
    yield from _describe_leaderless_time(run)


def _describe_longest_lag(run: RunFacts) -> Iterator[Sentence]:
    """Name the office that lacked a non-empty committed block for the longest time, if that was long."""
    first_commit_times: dict[Height, Micros] = {}
    for at_us, event in run.list_events(BlockCommitted):
        if event.entries:
            first_commit_times.setdefault(event.height, at_us)

    lags = (
        (
            run.clock.measure(committed_us, arrival_times.get(height, run.end_us)),
            committed_us,
            office,
            height in arrival_times,
            arrival_times.get(height, run.end_us),
        )
        for office, arrival_times in _find_block_arrival_times(run).items()
        for height, committed_us in first_commit_times.items()
    )
    lag_us, since_us, office, has_caught_up, until_us = max(lags, default=(0, 0, OfficeId(""), True, 0))
    if lag_us < LONG_WAIT_US:
        return

    halfway_us = (since_us + until_us) // 2
    cause = describe_active_fault(run, since_us, office, is_named=True) or describe_active_fault(
        run, halfway_us, office, is_named=True
    )
    circumstance = answer_clause("spaced", clause=cause) if cause else ""
    key = "fell-behind" if has_caught_up else "stayed-behind"
    yield answer_clause(key, office=run.names.office(office), lag=round_duration(lag_us), circumstance=circumstance)


def _find_block_arrival_times(run: RunFacts) -> dict[OfficeId, dict[Height, Micros]]:
    """Find when each office first had each height, whether it committed the block or started with it."""
    commits = [(at_us, event.office, event.height) for at_us, event in run.list_events(BlockCommitted)]
    starts = [(at_us, event.office, event.height) for at_us, event in run.list_events(OfficeStarted)]

    times_by_office: dict[OfficeId, dict[Height, Micros]] = {office: {} for office in run.honest_offices}
    for at_us, office, height in sorted(commits + starts):
        arrival_times = times_by_office.setdefault(office, {})
        new_heights = range(len(arrival_times) + 1, height + 1)
        arrival_times.update(dict.fromkeys(new_heights, at_us))
    return times_by_office


def _describe_leaderless_time(run: RunFacts) -> Iterator[Sentence]:
    """Give the longest time without a leader that began during a fault, if it lasted at least half a second."""
    vacancies = [
        (start_us, end_us)
        for start_us, end_us in run.leadership.list_vacancies(run.end_us)
        if start_us and describe_active_fault(run, start_us, None)
    ]
    start_us, end_us = max(vacancies, key=lambda vacancy: run.clock.measure(*vacancy), default=(0, 0))
    length_us = run.clock.measure(start_us, end_us)
    if length_us < SECOND // 2:
        return

    length = round_duration(length_us)
    if down_validators := _list_validators_missing_from_quorum(run, (start_us + end_us) // 2):
        offices = run.names.offices(down_validators)
        yield answer_clause("too-few-validators", offices=offices, count=len(down_validators), length=length)
    else:
        yield answer_clause("nobody-led", length=length)


def _list_validators_missing_from_quorum(run: RunFacts, at_us: Micros) -> list[OfficeId]:
    """List the validators that were down at this time, if the others did not form a quorum. A hub needs none."""
    if run.scenario.consensus.model == "hub":
        return []
    tolerance = run.validator_history.find_tolerance_at(at_us)
    down_validators = [office for office in tolerance.powers if _is_down(run, office, at_us)]
    return [] if tolerance.assess(down_validators).is_live else down_validators


def _is_down(run: RunFacts, office: OfficeId, at_us: Micros) -> bool:
    return any(since_us <= at_us < until_us for since_us, until_us in run.downtimes.get(office, ()))
