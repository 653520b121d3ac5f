"""Governance metrics: how long a motion took, who voted, who was outvoted, and how often there was no result.

The decision time is the time from when the motion was due at the proposing office until that office knows the
result. A refused motion does not count. One that has no result when the run ends counts with the time it has waited, as
a lower bound, so that a consortium that never decides cannot look quick. Participation, deadlock and adoption are
taken over the motions that ended, with the range that the open ones allow.

Whether a result follows from the ballots is judged by a checker, not here.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from datetime import date
from fractions import Fraction
from functools import partial
from math import lcm
from typing import Final, NamedTuple

from msgspec import Struct, field

from ipchain.analysis.metrics.metric import (
    Folds,
    Reading,
    RuleFactory,
    Sample,
    SampleFilter,
    StatisticRule,
    bind_to_fold,
    select_sample_values,
)
from ipchain.analysis.metrics.waits import Waits, read_shares, read_waits
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BallotTaken,
    CalendarJumped,
    Event,
    MotionDecided,
    MotionOpened,
    MotionRecounted,
    OfficeStarted,
    Requested,
    StepDecided,
)
from ipchain.foundation.voting_days import NO_VOTING_DAYS, VotingDays
from ipchain.scenario.checking.step_dates import find_voting_days
from ipchain.scenario.model import Scenario

_MotionEvent = MotionOpened | BallotTaken | MotionRecounted | MotionDecided


class Motion(Struct):
    """One motion. `outcome` is empty until an office reports it; `known_at` is when its proposer did.

    `votes_by_office` has the number of votes to which each office is entitled.
    """

    proposer: OfficeId
    due_at: Micros
    is_refused: bool = False
    votes_by_office: dict[OfficeId, int] = field(default_factory=dict)
    choice_by_office: dict[OfficeId, str] = field(default_factory=dict)
    outcome: str = ""
    decided_height: Height = 0
    known_at: Micros | None = None
    opened_at: Micros = 0
    ledger_wait_us: Micros = 0
    """The ledger time from its opening to its decision."""
    has_seen_jump: bool = False
    name: str = ""
    ballot_requests: list[Requested] = field(default_factory=list)
    """Every ballot that was submitted, in order, whether or not it was accepted."""
    leavers: set[OfficeId] = field(default_factory=set)
    """The offices that left while it was undecided, and so lost their votes and ballots."""

    def remove_leavers(self) -> None:
        """Remove the votes and ballots of the leavers."""
        for office in self.leavers:
            self.votes_by_office.pop(office, None)
            self.choice_by_office.pop(office, None)

    @property
    def participation(self) -> Fraction:
        """Votes cast, abstentions too, as a share of all entitled votes over all chambers."""
        cast = sum(votes for office, votes in self.votes_by_office.items() if office in self.choice_by_office)
        return Fraction(cast, sum(self.votes_by_office.values()) or 1)  # all voters may have left


class MotionTracker:
    """Collects the motions of a run."""

    __slots__ = ("_by_name", "jumped_to")
    watches: Final[tuple[type[Event], ...]] = (
        Requested,
        StepDecided,
        OfficeStarted,
        MotionOpened,
        BallotTaken,
        MotionRecounted,
        MotionDecided,
        CalendarJumped,
    )

    def __init__(self) -> None:
        self._by_name: dict[str, Motion] = {}
        self.jumped_to = date.min
        """The target of the latest jump of a step."""

    def observe(self, now: Micros, event: Event) -> None:
        """Note that a motion was requested, or made progress at an office."""
        if type(event) is Requested:
            if event.verb == "propose":
                self._by_name[event.request] = Motion(event.office, event.due, name=event.request)
            elif event.verb == "vote" and event.right in self._by_name:
                self._by_name[event.right].ballot_requests.append(event)
        elif type(event) is StepDecided:
            if event.step in self._by_name and event.outcome == "refused":
                self._by_name[event.step].is_refused = True
        elif type(event) is OfficeStarted:
            self._note_restart(now, event)
        elif type(event) is CalendarJumped and event.step:
            self.jumped_to = date.fromisoformat(event.to)
            for open_motion in self._by_name.values():
                open_motion.has_seen_jump |= not open_motion.outcome
        elif isinstance(event, _MotionEvent):
            motion = self._by_name.get(event.motion)
            if motion is not None:
                self._update_motion(now, motion, event)
                motion.remove_leavers()  # also after an office that lags has repeated an earlier event

    def __iter__(self) -> Iterator[Motion]:
        return (motion for motion in self._by_name.values() if not motion.is_refused)

    def _update_motion(self, now: Micros, motion: Motion, event: _MotionEvent) -> None:
        if type(event) is MotionOpened:
            motion.votes_by_office = dict(event.entitled)
            motion.opened_at = event.opened_at
        elif type(event) is BallotTaken:
            motion.choice_by_office[event.voter] = event.choice
        elif type(event) is MotionRecounted:
            motion.leavers.update(event.leavers)
        elif type(event) is MotionDecided:
            motion.outcome = event.outcome
            motion.decided_height = event.height
            motion.ledger_wait_us = event.decided_at - motion.opened_at
            if event.office == motion.proposer and motion.known_at is None:
                motion.known_at = now

    def _note_restart(self, now: Micros, event: OfficeStarted) -> None:
        """At a restart, count the results that the office had stored but not reported."""
        for motion in self._by_name.values():
            if (
                motion.proposer == event.office
                and motion.known_at is None
                and 0 < motion.decided_height <= event.height
            ):
                motion.known_at = now


def measure_decision_time(
    motions: MotionTracker, stat: str, sample_filter: SampleFilter, voting_days: VotingDays = NO_VOTING_DAYS
) -> Reading:
    """Measure the time from when a motion is due until its proposer knows the result, with the days between dates."""
    clock = sample_filter.clock
    finished = []
    unfinished = []
    for motion in motions:
        if motion.known_at is None:
            wait_us = clock.measure(motion.due_at, sample_filter.end)
            if motion.has_seen_jump and motion.votes_by_office:
                ledger_end_us = sample_filter.end + voting_days.measure_until(motions.jumped_to)
                wait_us = max(wait_us, ledger_end_us - motion.opened_at)
            unfinished.append(Sample(motion.due_at, sample_filter.end, wait_us))
        else:
            wait_us = clock.measure(motion.due_at, motion.known_at)
            if motion.has_seen_jump:  # it may have used voting time
                wait_us = max(wait_us, motion.ledger_wait_us)
            finished.append(Sample(motion.due_at, motion.known_at, wait_us))
    return read_waits(stat, Waits(finished, unfinished), sample_filter)


def _bind_decision_time(folds: Folds) -> StatisticRule:
    scenario = folds.scenario
    voting_days = find_voting_days(scenario) if isinstance(scenario, Scenario) else NO_VOTING_DAYS
    return partial(measure_decision_time, folds.get_or_create(MotionTracker), voting_days=voting_days)


def _build_share_rule(
    compute_share: Callable[[Motion], Fraction],
) -> Callable[[MotionTracker, str, SampleFilter], Reading]:
    """Build a rule over the motions that ended, from one share for each."""

    def rule(motions: MotionTracker, stat: str, sample_filter: SampleFilter) -> Reading:
        ended = [motion for motion in motions if motion.outcome]
        shares = [compute_share(motion) for motion in ended]

        # Samples must be integers, so the shares are brought to a common denominator.
        denominator = lcm(*(share.denominator for share in shares))
        samples = []
        for motion, share in zip(ended, shares, strict=True):
            until = sample_filter.end if motion.known_at is None else motion.known_at
            samples.append(Sample(motion.due_at, until, int(share * denominator)))

        open_motions = [Sample(motion.due_at, sample_filter.end, 0) for motion in motions if not motion.outcome]
        open_count = len(select_sample_values(open_motions, sample_filter))
        return read_shares(stat, select_sample_values(samples, sample_filter), open_count, denominator)

    return rule


participation: Final = _build_share_rule(lambda motion: motion.participation)
"""Votes cast as a share of those entitled, motion by motion."""

deadlock_rate: Final = _build_share_rule(lambda motion: Fraction(motion.outcome == "lapsed"))
"""Of the motions that ended, those without a result."""

motions_adopted: Final = _build_share_rule(lambda motion: Fraction(motion.outcome == "adopted"))
"""Of the motions that ended, those that were adopted."""


class OfficeVotingRecord(Struct):
    """Counts of the ended motions on which an office was `entitled`, `voted`, chose yes or no (`sided`), and `lost`."""

    entitled: int = 0
    voted: int = 0
    sided: int = 0
    lost: int = 0


def build_voting_records(motions: Iterable[Motion]) -> dict[OfficeId, OfficeVotingRecord]:
    """Build each office's voting record. A yes loses unless the motion is adopted, and a no loses if it is."""
    records: dict[OfficeId, OfficeVotingRecord] = {}
    for motion in motions:
        if not motion.outcome:
            continue
        losing_choice = "no" if motion.outcome == "adopted" else "yes"
        for office in motion.votes_by_office:
            choice = motion.choice_by_office.get(office)
            record = records.setdefault(office, OfficeVotingRecord())
            record.entitled += 1
            record.voted += choice is not None
            record.sided += choice in {"yes", "no"}
            record.lost += choice == losing_choice
    return records


def measure_losing_share(motions: MotionTracker, stat: str, sample_filter: SampleFilter) -> Reading:
    """Measure the share of each office's accepted yes and no ballots that lost. The statistic is over the offices."""
    selected = [motion for motion in motions if sample_filter.covers(motion.due_at)]
    shares = {office: OfficeShare(0, 0) for motion in selected for office in motion.votes_by_office}
    for office, record in build_voting_records(selected).items():
        shares[office] = OfficeShare(record.lost, record.sided)
    return read_office_shares(stat, shares, sum(not motion.outcome for motion in selected), sample_filter.office)


class OfficeShare(NamedTuple):
    """An office's share of the closed motions, such as those that it lost: `part` out of `total`."""

    part: int
    total: int


def read_office_shares(
    stat: str, share_by_office: Mapping[OfficeId, OfficeShare], open_count: int, only_office: OfficeId | None
) -> Reading:
    """Take a statistic over the offices' shares. Its range allows each office to win or to lose all open motions."""
    shares = [share for office, share in share_by_office.items() if only_office in {None, office}]
    sample_count = sum(share.total for share in shares)
    if not sample_count:
        return Reading(None, 0, open_count)

    value = summarise_shares(stat, [Fraction(share.part, share.total) for share in shares if share.total])
    if not open_count:
        return Reading(value, sample_count)
    lowest, highest = (
        summarise_shares(stat, [Fraction(share.part + added, share.total + open_count) for share in shares])
        for added in (0, open_count)
    )
    return Reading(value, sample_count, open_count, (lowest, highest))


def summarise_shares(stat: str, shares: Sequence[Fraction]) -> Fraction:
    """Take the maximum, the minimum, or else the mean of at least one share."""
    if stat == "max":
        return max(shares)
    if stat == "min":
        return min(shares)
    return sum(shares, Fraction(0)) / len(shares)


RULES: Final[Mapping[str, RuleFactory]] = {
    "decision_time": _bind_decision_time,
    "participation": bind_to_fold(MotionTracker, participation),
    "deadlock_rate": bind_to_fold(MotionTracker, deadlock_rate),
    "losing_share": bind_to_fold(MotionTracker, measure_losing_share),
    "motions_adopted": bind_to_fold(MotionTracker, motions_adopted),
}
