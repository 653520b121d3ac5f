"""Tells of a register that failed: it split, another guarantee broke, or requests stay undecided.

This comes before every other topic, whatever the file expected.
"""

from collections.abc import Iterator, Sequence
from typing import Final

from ipchain.checkers.lost_votes import lost_votes
from ipchain.checkers.verdict import Finding, Verdict
from ipchain.consensus.catalogue import MODELS
from ipchain.names import SECOND
from ipchain.report.answer.facts import Request, RunFacts
from ipchain.report.answer.split import Split
from ipchain.report.answer.words import Text, Told, as_clause, joined, rounded, say
from ipchain.scenario.expectations import AGREE_AFTER_FAULTS, ANY_GUARANTEE, Always
from ipchain.scenario.guarantees import ON_STRIKES
from ipchain.sentences.sentence import Sentence

STALL_US: Final = 30 * SECOND
"""A request that has waited this long at the end, beyond its office's review, counts as left undecided."""


def breaks(run: RunFacts) -> Iterator[tuple[str, Verdict]]:
    """The guarantees that broke, each with the check that saw it."""
    written = {one.id: one.check.guarantee for one in run.scenario.expect if isinstance(one.check, Always)}
    for verdict in run.verdicts:
        guarantee = verdict.id if verdict.built_in else written.get(verdict.id, "")
        has_broken = verdict.finding is (Finding.HOLDS if verdict.kind == "violates" else Finding.DOES_NOT_HOLD)
        if has_broken and (guarantee in ANY_GUARANTEE or run.scenario.plugin(guarantee)) and guarantee != ON_STRIKES:
            yield guarantee, verdict


def of_split(run: RunFacts, split: Split) -> Told:
    """When the register split, who holds which ledger, and what they lack."""
    at = rounded(split.at_us)
    source = f"BlockCommitted of {' and '.join(split.offices)} at height {split.height}; LedgerShown"
    if len(split.sides) < 2:
        first = say("split-ended", at=at, offices=run.offices(split.offices), height=split.height)
        return Told("split", first, say("split-one-left"), source, at_us=split.at_us)
    large, small = split.sides[0], split.sides[-1]
    if len(split.sides) == 2:
        facts = {"few": run.offices(small.offices), "count": len(small.offices), "many": run.offices(large.offices)}
        first = say("split", at=at, **facts)
    else:
        groups = tuple(run.offices(side.offices) for side in split.sides)
        first = say("split-several", at=at, count=len(groups), groups=groups)
    lacks = [
        say("split-lacks", office=run.office(one.holder), count=count, other=run.office(other.holder))
        for one, other in ((small, large), (large, small))
        if (count := len(other.entries - one.entries))
    ]
    return Told("split", first, joined(lacks) if lacks else say("split-order"), source, at_us=split.at_us)


def of_break(run: RunFacts) -> Told | None:
    """The first guarantee that broke. Late agreement comes last: a stall explains it better."""
    broken = sorted(breaks(run), key=lambda one: (one[0] == AGREE_AFTER_FAULTS, one[1].first_bad_at or 0))
    if not broken or (broken[0][0] == AGREE_AFTER_FAULTS and undecided(run)):
        return None
    guarantee, verdict = broken[0]
    if guarantee == AGREE_AFTER_FAULTS:
        first = say("broke-agreement")
    else:
        first = say("broke", guarantee=as_clause(Sentence(ANY_GUARANTEE[guarantee], "guarantees", guarantee)))
    source = f"the evidence of the check {verdict.id}"
    return Told("break", first, as_clause(verdict.observed), source, at_us=verdict.first_bad_at)


def undecided(run: RunFacts) -> Sequence[Request]:
    """The requests at honest offices that had waited long when the run ended, the oldest first."""
    return [
        one
        for one in run.requests.values()
        if one.decided_us is None
        and one.office in run.honest
        and run.waited(one) >= STALL_US + run.profiles[one.office].review_us
    ]


def left_waiting(run: RunFacts, waiting: Sequence[Request]) -> Text:
    """How many requests are undecided, where, and for how long."""
    offices = run.offices(one.office for one in waiting)
    return say("left-waiting", count=len(waiting), offices=offices, waited=rounded(run.waited(waiting[0])))


def of_stall(run: RunFacts) -> Told | None:
    """Requests stay undecided, and either no office goes on or the faults were over long before."""
    waiting = undecided(run)
    if not waiting:
        return None
    last = max((at for at, _ in run.entries.values()), default=None)
    has_stopped = last is None or last <= min(waiting[0].due_us + STALL_US, run.end_us - STALL_US)
    is_overdue = any(guarantee == AGREE_AFTER_FAULTS for guarantee, _ in breaks(run))
    if not is_overdue and (not has_stopped or _only_the_faulty_wait(run, waiting)):
        return None
    if last is None:
        more = say("stall-nothing")
    else:
        more = say("stall-since", at=rounded(last, up=True)) if has_stopped else say("stall-others", at=rounded(last))
    oldest = waiting[0]
    if cause := run.during(run.end_us - 1, oldest.office) or run.during(run.end_us - 1, None):
        more = joined((more, say("stall-ended", circumstance=cause)))
    first = say("stall", waiting=left_waiting(run, waiting))
    source = f"Requested {oldest.id} without EntryExecuted"
    return Told("stall", first, more, source, oldest.id if oldest.is_step else "", oldest.due_us)


def _only_the_faulty_wait(run: RunFacts, waiting: Sequence[Request]) -> bool:
    """True if requests wait only at offices that are still under a fault, and the others could do without them."""
    faulty = {office for one in run.faults if one.until_us >= run.end_us for office in one.offices}
    faulty |= {lost.office for lost in lost_votes(run.records) if lost.until_us is None}
    consensus = run.scenario.consensus
    is_tolerated = len(faulty & set(consensus.members)) <= MODELS[consensus.model].tolerated(len(consensus.members))
    return is_tolerated and all(one.office in faulty for one in waiting)
