"""Detects a stall: a run that ended with a register that no longer decides requests.

No guarantee catches this while a fault lasts, because a protocol without a quorum can only stand still.
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.facts.records import Request
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import SECOND, Micros

STALL_US: Final = 30 * SECOND
"""A request counts as undecided if, at the end, it has waited this long beyond its office's review time."""


def has_stalled(run: RunFacts) -> bool:
    """Return whether requests are left undecided and no office makes progress.

    It is no stall if requests wait only at faulty offices whose failure the protocol tolerates.
    """
    if _find_last_entry_us(run) > run.end_us - STALL_US:
        return False
    waiting = list_undecided_requests(run)
    return bool(waiting) and has_stopped(run, waiting) and not _are_only_faulty_offices_waiting(run, waiting)


def list_undecided_requests(run: RunFacts) -> Sequence[Request]:
    """List the requests at honest offices that had waited too long when the run ended, the oldest first."""
    return [
        request
        for request in run.requests.values()
        if request.decided_us is None
        and request.office in run.honest_offices
        and request.office not in run.stranded_offices
        and run.measure_wait(request) >= STALL_US + run.profiles[request.office].review_us
    ]


def has_stopped(run: RunFacts, waiting: Sequence[Request]) -> bool:
    """Return whether no office has executed a new entry since shortly after the oldest of these requests."""
    return _find_last_entry_us(run) <= min(waiting[0].due_us + STALL_US, run.end_us - STALL_US)


def _find_last_entry_us(run: RunFacts) -> Micros:
    return max((at_us for at_us, _ in run.entries.values()), default=-STALL_US)


def _are_only_faulty_offices_waiting(run: RunFacts, waiting: Sequence[Request]) -> bool:
    """Return whether requests wait only at offices that are still faulty, and the protocol tolerates that many."""
    faulty_offices = {office for span in run.faults if span.until_us >= run.end_us for office in span.affected_offices}
    faulty_offices |= {lost_vote.office for lost_vote in run.lost_votes if lost_vote.until_us is None}

    consensus = run.scenario.consensus
    faulty_members = faulty_offices & set(consensus.members)
    is_tolerated = len(faulty_members) <= MODELS[consensus.model].tolerated(len(consensus.members))
    return is_tolerated and all(request.office in faulty_offices for request in waiting)
