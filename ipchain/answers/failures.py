"""Tells of a register that failed: it split, another guarantee broke, requests stay undecided, or it is overloaded.

This comes before every other topic, whatever the file expected.
"""

from collections.abc import Iterator, Sequence

from ipchain.answers.circumstances import during
from ipchain.answers.model import Statement
from ipchain.answers.owners import owners_of
from ipchain.checkers.verdict import Finding, Verdict
from ipchain.experiment.facts.overload import overload_of
from ipchain.experiment.facts.run_facts import Request, RunFacts
from ipchain.experiment.facts.split import Side, Split
from ipchain.experiment.facts.stalls import has_stalled, has_stopped, undecided
from ipchain.metrics.requests import TAKES_EFFECT
from ipchain.office.endorsements import REFOUND
from ipchain.scenario.completing.guarantees import ON_STRIKES
from ipchain.scenario.sections.expectations import AGREE_AFTER_FAULTS, ANY_GUARANTEE, Always
from ipchain.sentences.amounts import rate_figure
from ipchain.sentences.clauses import (
    answer_clause,
    as_clause,
    join_clauses,
    join_with_and,
    legal_clause,
    round_duration,
)
from ipchain.sentences.sentence import Sentence
from ipchain.trace import EntryExecuted, RegisterShown


def breaks(run: RunFacts) -> Iterator[tuple[str, Verdict]]:
    """The guarantees that broke, each with the check that saw it."""
    written = {one.id: one.check.guarantee for one in run.scenario.expect if isinstance(one.check, Always)}
    for verdict in run.result.verdicts:
        guarantee = verdict.id if verdict.built_in else written.get(verdict.id, "")
        has_broken = verdict.finding is (Finding.HOLDS if verdict.kind == "violates" else Finding.DOES_NOT_HOLD)
        if has_broken and guarantee in ANY_GUARANTEE and guarantee != ON_STRIKES:
            yield guarantee, verdict


def of_split(run: RunFacts, split: Split) -> Statement:
    """When the register split, who holds which ledger, and what they lack."""
    at = round_duration(split.at_us)
    source = f"BlockCommitted of {' and '.join(split.offices)} at height {split.height}; LedgerShown"
    if len(split.sides) < 2:
        first = answer_clause("split-ended", at=at, offices=run.names.offices(split.offices), height=split.height)
        return Statement("split", first, answer_clause("split-one-left"), source, at_us=split.at_us)
    large, small = split.sides[0], split.sides[-1]
    if len(split.sides) == 2:
        facts = {
            "few": run.names.offices(small.offices),
            "count": len(small.offices),
            "many": run.names.offices(large.offices),
        }
        first = answer_clause("split", at=at, **facts)
    else:
        groups = tuple(run.names.offices(side.offices) for side in split.sides)
        first = answer_clause("split-several", at=at, count=len(groups), groups=groups)
    lacks = [_lacks(run, one, other) for one, other in ((small, large), (large, small)) if other.entries - one.entries]
    return Statement(
        "split", first, join_clauses(lacks) if lacks else answer_clause("split-order"), source, at_us=split.at_us
    )


def _lacks(run: RunFacts, one: Side, other: Side) -> Sentence:
    """The entries that only the other side has: by name if they are acts of steps on rights, else their number."""
    facts = {"office": run.names.office(one.holder), "other": run.names.office(other.holder)}
    lacking = other.entries - one.entries
    entries = {
        entry.entry: entry
        for _, entry in run.events(EntryExecuted)
        if entry.office == other.holder and entry.entry in lacking and entry.verb != REFOUND
    }
    steps = [run.steps.get(entry.reference) if entry.outcome in TAKES_EFFECT else None for entry in entries.values()]
    acts = [run.names.act(step) for step in steps if step and step.right]
    if acts and len(acts) == len(steps):
        return answer_clause("split-lacks-acts", acts=join_with_and(acts), **facts)
    return answer_clause("split-lacks", count=len(lacking), **facts)


def law_of_split(run: RunFacts, split: Split) -> Sentence:
    """A right with two owners, else the entries that not every ledger has."""
    sides = {office: side for side in split.sides for office in side.offices}
    first: dict[str, RegisterShown] = {}
    for _, shown in run.events(RegisterShown):
        if shown.office in sides and shown.owners:
            other = first.setdefault(shown.right, shown)
            if other.owners != shown.owners and sides[other.office] is not sides[shown.office]:
                owners = (
                    answer_clause("right-at", right=owners_of(run, one.owners), office=run.names.office(one.office))
                    for one in (other, shown)
                )
                return legal_clause("law-two-owners", right=run.names.right(shown.right), owners=join_with_and(owners))
    ledgers = [side.entries for side in split.sides]
    disputed = frozenset.union(*ledgers) - frozenset.intersection(*ledgers)
    signers = {run.entries[entry][1].signer for entry in disputed if entry in run.entries}
    if not signers:
        return legal_clause("law-split-order")
    return legal_clause(
        "law-split", count=len(disputed), offices=run.names.offices(one for one in run.profiles if one in signers)
    )


def of_break(run: RunFacts) -> Statement | None:
    """The first guarantee that broke. Late agreement comes last: a stall explains it better."""
    broken = sorted(breaks(run), key=lambda one: (one[0] == AGREE_AFTER_FAULTS, one[1].first_bad_at or 0))
    if not broken or (broken[0][0] == AGREE_AFTER_FAULTS and undecided(run)):
        return None
    guarantee, verdict = broken[0]
    if guarantee == AGREE_AFTER_FAULTS:
        first = answer_clause("broke-agreement")
    else:
        first = answer_clause("broke", guarantee=as_clause(ANY_GUARANTEE[guarantee]))
    source = f"the evidence of the check {verdict.id}"
    return Statement("break", first, as_clause(verdict.observed), source, at_us=verdict.first_bad_at)


def left_waiting(run: RunFacts, waiting: Sequence[Request]) -> Sentence:
    """How many requests are undecided, where, and for how long."""
    offices = run.names.offices(one.office for one in waiting)
    return answer_clause(
        "left-waiting", count=len(waiting), offices=offices, waited=round_duration(run.waited(waiting[0]))
    )


def of_overload(run: RunFacts) -> Statement | None:
    """What the register was offered, what it finished, and how its queue grew."""
    found = overload_of(run, run.timings) if run.scenario.load else None
    if found is None:
        return None
    offered, finished = (rate_figure(found.per_second(count)) for count in (found.offered, found.finished))
    span = {"since": round_duration(found.since_us), "until": round_duration(found.until_us)}
    first = answer_clause("overload", offered=offered, finished=finished, queued=f"{found.queued:,}", **span)
    source = "Requested and EntryExecuted"
    return Statement(
        "overload", first, answer_clause("overload-left", left=f"{found.left:,}"), source, at_us=found.until_us
    )


def of_stall(run: RunFacts) -> Statement | None:
    """Requests stay undecided, and either no office goes on or the faults were over long before."""
    waiting = undecided(run)
    if not waiting:
        return None
    last = max((at for at, _ in run.entries.values()), default=None)
    is_overdue = any(guarantee == AGREE_AFTER_FAULTS for guarantee, _ in breaks(run))
    if not is_overdue and not has_stalled(run):
        return None
    if last is None:
        more = answer_clause("stall-nothing")
    else:
        is_still = has_stopped(run, waiting)
        more = (
            answer_clause("stall-since", at=round_duration(last, up=True))
            if is_still
            else answer_clause("stall-others", at=round_duration(last))
        )
    oldest = waiting[0]
    if cause := during(run, run.end_us - 1, oldest.office) or during(run, run.end_us - 1, None):
        more = join_clauses((more, answer_clause("stall-ended", circumstance=cause)))
    first = answer_clause("stall", waiting=left_waiting(run, waiting))
    source = f"Requested {oldest.id} without EntryExecuted"
    return Statement("stall", first, more, source, oldest.id if oldest.is_step else "", oldest.due_us)
