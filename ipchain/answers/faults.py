"""Tells what a register that stayed whole went through: what was lost, who waited, who fell behind."""

from collections.abc import Iterator
from itertools import islice

from ipchain.answers.circumstances import during
from ipchain.answers.failures import left_waiting
from ipchain.answers.model import Statement
from ipchain.checkers.verdict import Finding
from ipchain.experiment.facts.run_facts import Request, RunFacts
from ipchain.experiment.facts.stalls import undecided
from ipchain.metrics.requests import IN_TIME_US
from ipchain.names import SECOND, Height, Micros, OfficeId
from ipchain.scenario.completing.guarantees import ON_STRIKES
from ipchain.sentences.clauses import answer_clause, as_clause, join_clauses, round_duration
from ipchain.sentences.sentence import Sentence
from ipchain.trace import BlockCommitted, EntryExecuted, LedgerShown, OfficeStarted
from ipchain.trace.events import EvidenceHeld, Lied


def of_ledger(run: RunFacts) -> Statement:
    """That the offices held one ledger, and how much it has. Every run without a split can say this."""
    count = run.entered_after(-1)
    if not count:
        first = answer_clause("nothing-entered" if run.requests else "nothing-asked")
    elif len(run.profiles) == 1:
        first = answer_clause("one-office", office=run.names.offices(run.profiles), count=count)
    else:
        first = answer_clause("one-ledger-honest" if run.liars else "one-ledger", offices=len(run.honest), count=count)
    return Statement("requests", first, cost(run), "BlockCommitted and EntryExecuted of every office")


def of_loss(run: RunFacts) -> Statement:
    """Whether every block that was made final is still there at the end."""
    blocks = [event for _, event in run.events(BlockCommitted)]
    final = max((block.height for block in blocks), default=0)
    last_entry = max((block.height for block in blocks if block.entries), default=0)
    heights = [event.height for _, event in run.events(LedgerShown)]
    count = run.entered_after(-1)
    if not heights or not count:
        return of_ledger(run)
    if max(heights) < final:
        first = answer_clause("blocks-gone", held=max(heights), final=final)
    else:
        holders = sum(height >= last_entry for height in heights)
        first = answer_clause("nothing-lost", count=count, holders=holders, offices=len(run.honest))
    at = run.faults[0].from_us if run.faults else None
    return Statement("fault", first, cost(run), "BlockCommitted, LedgerShown; LeaderChosen, Requested", at_us=at)


def of_lost_vote(run: RunFacts) -> Statement | None:
    """An office that may have forgotten its votes, and whether the others went on."""
    if not run.lost_votes:
        return None
    one = min(run.lost_votes, key=lambda one: (one.until_us is not None, one.since_us))
    office, since = run.names.office(one.office), round_duration(one.since_us)
    if one.until_us is None:
        first = answer_clause("vote-lost", office=office, since=since)
    else:
        first = answer_clause("vote-regained", office=office, since=since, until=round_duration(one.until_us))
    return Statement("fault", first, went_on(run, one.since_us), f"StoreOpened of {one.office}", at_us=one.since_us)


def missed(run: RunFacts) -> Sentence | None:
    """That a fault hit nothing, so that the run does not show what the register makes of it."""
    verdict = next((one for one in run.result.verdicts if one.built_in and one.id == ON_STRIKES), None)
    if verdict is None or not verdict.checks or verdict.finding is not Finding.NOT_TESTED or not run.result.complete:
        return None
    return answer_clause("fault-missed", what=as_clause(verdict.observed))


def went_on(run: RunFacts, since: Micros) -> Sentence:
    """What the register entered after this moment."""
    count = run.entered_after(since)
    return answer_clause("went-on", count=count) if count else answer_clause("nothing-after")


def cost(run: RunFacts, office: str = "") -> Sentence | None:
    """The two most telling consequences of the faults; without any, the longest wait, at `office` if one is given."""
    clauses = list(islice(_consequences(run), 2))
    asked = [one for one in run.requests.values() if one.decided_us is not None or one.office in run.honest]
    asked = [one for one in asked if office in {"", one.office}]
    if len(clauses) < 2 and asked and not undecided(run):
        slowest = max(asked, key=run.waited)
        if slowest.decided_us is None:
            clauses.append(left_waiting(run, [one for one in asked if one.decided_us is None]))
        elif not (slowest.is_step and run.waited(slowest) >= IN_TIME_US):
            clauses.append(
                answer_clause(
                    "slowest", office=run.names.office(slowest.office), waited=round_duration(run.waited(slowest))
                )
            )
    return join_clauses(clauses) if clauses else None


def asked_while(run: RunFacts, step: str) -> Sentence:
    """A step as a noun, with the fault that its office was under when it was asked for."""
    act, request = run.names.act(run.steps[step]), run.requests.get(step)
    circumstance = during(run, request.due_us, request.office) if request else None
    return answer_clause("asked-while", act=act, circumstance=circumstance) if circumstance else act


def wait_of(run: RunFacts, request: Request) -> Sentence | None:
    """How long a step waited, and how many later requests stand before it on the ledger; None unless that was long."""
    if request.entry is None or run.waited(request) < IN_TIME_US:
        return None
    waited = answer_clause("step-waited", act=asked_while(run, request.id), waited=round_duration(run.waited(request)))
    return join_clauses((waited, _overtaken(run, request, request.entry)))


def _overtaken(run: RunFacts, request: Request, entry: EntryExecuted) -> Sentence:
    place = (entry.height, entry.index)
    before = [
        one.office
        for one in run.requests.values()
        if one.entry and one.due_us > request.due_us and (one.entry.height, one.entry.index) < place
    ]
    if not before:
        return answer_clause("kept-place")
    own, office = before.count(request.office), run.names.office(request.office)
    if own:
        return answer_clause("overtaken-by-own", count=len(before), own=own, office=office)
    return answer_clause("overtaken", count=len(before), office=office)


def _consequences(run: RunFacts) -> Iterator[Sentence]:
    if waiting := undecided(run):
        yield left_waiting(run, waiting)
    if lies := run.events(Lied):
        holders = {event.office for _, event in run.events(EvidenceHeld)}
        liars = run.names.offices(event.office for _, event in lies)
        yield (
            answer_clause("lied-proven", liars=liars, count=len(holders))
            if holders
            else answer_clause("lied", liars=liars)
        )
    steps = [one for one in run.requests.values() if one.is_step and one.decided_us is not None]
    if steps and run.waited(slowest := max(steps, key=run.waited)) >= IN_TIME_US:
        yield answer_clause("step-waited", act=asked_while(run, slowest.id), waited=round_duration(run.waited(slowest)))
    yield from _lag(run)
    yield from _vacancy(run)


def _lag(run: RunFacts) -> Iterator[Sentence]:
    """The office that lacked a block with entries for the longest time."""
    final: dict[Height, Micros] = {}
    reached: dict[OfficeId, dict[Height, Micros]] = {office: {} for office in run.honest}
    blocks = [(at, event.office, event.height) for at, event in run.events(BlockCommitted)]
    starts = [(at, event.office, event.height) for at, event in run.events(OfficeStarted)]
    for at, office, height in sorted(blocks + starts):
        own = reached.setdefault(office, {})
        own.update(dict.fromkeys(range(len(own) + 1, height + 1), at))
    for at, event in run.events(BlockCommitted):
        if event.entries:
            final.setdefault(event.height, at)
    lags = (
        (own.get(height, run.end_us) - at, at, office, height in own)
        for office, own in reached.items()
        for height, at in final.items()
    )
    lag, since, office, has_caught_up = max(lags, default=(0, 0, OfficeId(""), True))
    if lag >= IN_TIME_US:
        key = "fell-behind" if has_caught_up else "stayed-behind"
        cause = during(run, since, office, is_named=True) or during(run, since + lag // 2, office, is_named=True)
        circumstance = answer_clause("spaced", clause=cause) if cause else ""
        yield answer_clause(key, office=run.names.office(office), lag=round_duration(lag), circumstance=circumstance)


def _vacancy(run: RunFacts) -> Iterator[Sentence]:
    """The longest time without a leader that began under a fault."""
    gaps = [last - first for first, last in run.leadership.vacancies(run.end_us) if first and during(run, first, None)]
    if max(gaps, default=0) >= SECOND // 2:
        yield answer_clause("nobody-led", length=round_duration(max(gaps)))
