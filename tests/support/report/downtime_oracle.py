"""What a trace says about downtime, by the definition in docs/reference/metrics.md. It shares no code with the metric.

A commit does not always end a period: it may have been in flight when the quorum was lost, or the next failover may
begin with it. The time on each side of such a commit needs a cause of its own.
"""

from datetime import date, timedelta
from fractions import Fraction

from ipchain.foundation.names import DAY, SECOND
from ipchain.foundation.trace import (
    TURN_OVER,
    CalendarJumped,
    EntryExecuted,
    FaultBegan,
    FaultEnded,
    LeaderChosen,
    Requested,
    RoundEntered,
)
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY

MIN_ORDINARY_LATENCY_US = SECOND

BFT_BLOCKING_SHARE = Fraction(1, 3)
BLOCKING_SHARES = {"raft": Fraction(1, 2), "authority": Fraction(1, 2), "hub": 1}
"""The least share of the offices whose outage stops a protocol although its leader runs."""


def iter_jumps(result):
    """Yield the time and the length of each jump of the calendar."""
    skipped_days = 0
    for at, event in result.trace.only(CalendarJumped):
        today = result.scenario.calendar + timedelta(days=at // DAY + skipped_days)
        days = (date.fromisoformat(event.to) - today).days
        skipped_days += days
        yield at, days * DAY


def iter_leaders(result):
    """Yield when each leader was chosen, its office, and whether that was a regular rotation."""
    is_rotation = {}
    for at, event in result.trace.only(RoundEntered, LeaderChosen):
        if isinstance(event, RoundEntered):
            is_rotation[event.office] = event.why == TURN_OVER
        else:
            yield at, event.office, is_rotation.get(event.office, False)


class DowntimeOracle:
    """Knows when the requests of honest offices were first committed, and what can cause downtime between those."""

    def __init__(self, result):
        self.scenario = result.scenario
        self.leaders = list(iter_leaders(result))
        end_us = result.ended_at_us
        ends = {event.fault: at for at, event in result.trace.only(FaultEnded)}
        self.faults = [(at, ends.get(event.fault, end_us), event) for at, event in result.trace.only(FaultBegan)]

        byzantine = {office for _, _, fault in self.faults if fault.kind == "byzantine" for office in fault.targets}
        submissions = {
            (event.office, event.request): at
            for at, event in result.trace.only(Requested)
            if event.verb not in VERBS_WITHOUT_ENTRY and event.office not in byzantine
        }
        commits = {}
        for at, event in result.trace.only(EntryExecuted):
            commits.setdefault((event.signer, event.reference), at)
        self.commit_times = sorted({at for key, at in commits.items() if key in submissions})
        self.waits = [(at, commits.get(key, end_us)) for key, at in submissions.items()]

    def has_cause(self, since, until):
        """Return whether this time without a commit shows a lost quorum, a failover or a lack of progress."""
        faults = [fault for began, ended, fault in self.faults if began <= until and since <= ended]
        if self._may_lack_quorum_or_leader(faults, since, until):
            return True
        if any(since <= at <= until and not is_rotation for at, _, is_rotation in self.leaders):
            return True

        is_waiting = any(submitted < until and since < committed for submitted, committed in self.waits)
        max_wait_us = MIN_ORDINARY_LATENCY_US if faults else self.scenario.deadline_us
        return is_waiting and until - since > max_wait_us

    def _may_lack_quorum_or_leader(self, faults, since, until):
        """Return whether the faults remove the leader, or more offices than the protocol can spare."""
        outage_ids = {fault.id for fault in self.scenario.faults if fault.effect in {"stops", "pauses", "cuts-off"}}
        removed = {office for fault in faults if fault.fault in outage_ids for office in fault.targets}
        leaders = [office for at, office, _ in self.leaders if at < since][-1:]
        leaders += [office for at, office, _ in self.leaders if since <= at <= until]
        consensus = self.scenario.consensus
        blocking_share = BLOCKING_SHARES.get(consensus.protocol, BFT_BLOCKING_SHARE)
        return len(removed) >= blocking_share * len(consensus.validators) or not removed.isdisjoint(leaders)
