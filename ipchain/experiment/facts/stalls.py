"""Whether a run ended with a register that no longer decides.

No guarantee sees this while a fault lasts: without a quorum, standing still is all that a protocol can do.
"""

from collections.abc import Sequence
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.facts.run_facts import Request, RunFacts
from ipchain.names import SECOND, Micros

STALL_US: Final = 30 * SECOND
"""A request that has waited this long at the end, beyond its office's review, counts as left undecided."""


def has_stalled(run: RunFacts) -> bool:
    """True if requests stay undecided and no office goes on, unless only offices wait that the others can spare."""
    if _last_entry_us(run) > run.end_us - STALL_US:
        return False
    waiting = undecided(run)
    return bool(waiting) and has_stopped(run, waiting) and not _only_the_faulty_wait(run, waiting)


def undecided(run: RunFacts) -> Sequence[Request]:
    """The requests at honest offices that had waited long when the run ended, the oldest first."""
    return [
        one
        for one in run.requests.values()
        if one.decided_us is None
        and one.office in run.honest
        and one.office not in run.left_out
        and run.waited(one) >= STALL_US + run.profiles[one.office].review_us
    ]


def has_stopped(run: RunFacts, waiting: Sequence[Request]) -> bool:
    """True if no office has entered anything since soon after the oldest of these requests."""
    return _last_entry_us(run) <= min(waiting[0].due_us + STALL_US, run.end_us - STALL_US)


def _last_entry_us(run: RunFacts) -> Micros:
    return max((at for at, _ in run.entries.values()), default=-STALL_US)


def _only_the_faulty_wait(run: RunFacts, waiting: Sequence[Request]) -> bool:
    """True if requests wait only at offices that are still under a fault, and the others could do without them."""
    faulty = {office for one in run.faults if one.until_us >= run.end_us for office in one.offices}
    faulty |= {lost.office for lost in run.lost_votes if lost.until_us is None}
    consensus = run.scenario.consensus
    is_tolerated = len(faulty & set(consensus.members)) <= MODELS[consensus.model].tolerated(len(consensus.members))
    return is_tolerated and all(one.office in faulty for one in waiting)
