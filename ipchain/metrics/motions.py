"""What became of the motions: how long a decision took, who took part, who lost, how often there was none.

A decision counts from the moment the motion was due at the office that proposes it, in the time of the run, until
that office knows the result; a motion that was refused is none. One that has no result when the run ends counts with
the time it has waited, as a lower bound, so that a consortium that never decides cannot look quick. Participation,
deadlock and adoption are over motions that came to an end.

Not here: whether the result follows from the ballots, which a checker judges.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from fractions import Fraction
from math import lcm
from typing import Final

from msgspec import Struct, field

from ipchain.metrics.metric import MakeRule, Sample, SampleFilter, ValueAndCount, bind_to_fold, chosen, of_samples
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import BallotTaken, Event, MotionDecided, MotionOpened, OfficeStarted, Requested, StepDecided


class Motion(Struct):
    """One motion. `outcome` is empty until an office reports it; `known` is when its proposer did."""

    proposer: OfficeId
    due: Micros
    refused: bool = False
    entitled: dict[OfficeId, int] = field(default_factory=dict)
    voted: dict[OfficeId, str] = field(default_factory=dict)
    outcome: str = ""
    decided_in: Height = 0
    known: Micros | None = None

    @property
    def participation(self) -> Fraction:
        """Votes cast, abstentions too, as a share of all entitled votes over all chambers."""
        cast = sum(votes for office, votes in self.entitled.items() if office in self.voted)
        return Fraction(cast, sum(self.entitled.values()))


class Motions:
    """Collects the motions of a run."""

    __slots__ = ("_by_name",)
    watches: Final[tuple[type[Event], ...]] = (
        Requested,
        StepDecided,
        OfficeStarted,
        MotionOpened,
        BallotTaken,
        MotionDecided,
    )

    def __init__(self) -> None:
        self._by_name: dict[str, Motion] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Note that a motion was requested, or made progress at an office."""
        if type(event) is Requested:
            if event.verb == "propose":
                self._by_name[event.request] = Motion(event.office, event.due)
        elif type(event) is StepDecided:
            if event.step in self._by_name and event.outcome == "refused":
                self._by_name[event.step].refused = True
        elif type(event) is OfficeStarted:
            self._from_disk(now, event)
        elif isinstance(event, MotionOpened | BallotTaken | MotionDecided):
            motion = self._by_name.get(event.motion)
            if motion is not None:
                self._note(now, motion, event)

    def __iter__(self) -> Iterator[Motion]:
        return (motion for motion in self._by_name.values() if not motion.refused)

    def _note(self, now: Micros, motion: Motion, event: MotionOpened | BallotTaken | MotionDecided) -> None:
        if type(event) is MotionOpened:
            motion.entitled = dict(event.entitled)
        elif type(event) is BallotTaken:
            motion.voted[event.voter] = event.choice
        elif type(event) is MotionDecided:
            motion.outcome, motion.decided_in = event.outcome, event.height
            if event.office == motion.proposer and motion.known is None:
                motion.known = now

    def _from_disk(self, now: Micros, event: OfficeStarted) -> None:
        """At a restart, count the results that the office had stored but not reported."""
        for motion in self._by_name.values():
            if motion.proposer == event.office and motion.known is None and 0 < motion.decided_in <= event.height:
                motion.known = now


def decision_time(motions: Motions, stat: str, cut: SampleFilter) -> ValueAndCount:
    """From due until the proposing office knows the result, over the motions due inside the windows."""
    samples = []
    for motion in motions:
        until = cut.end if motion.known is None else motion.known
        samples.append(Sample(motion.due, until, until - motion.due))
    return of_samples(stat, chosen(samples, cut))


def _over_ended(share: Callable[[Motion], Fraction]) -> Callable[[Motions, str, SampleFilter], ValueAndCount]:
    """A figure over the motions that came to an end, from one share for each."""

    def figure(motions: Motions, stat: str, cut: SampleFilter) -> ValueAndCount:
        ended = [motion for motion in motions if motion.outcome]
        shares = [share(motion) for motion in ended]
        # Brought to one denominator, so that samples stay whole numbers.
        common = lcm(*(value.denominator for value in shares))
        samples = [
            Sample(motion.due, cut.end if motion.known is None else motion.known, int(value * common))
            for motion, value in zip(ended, shares, strict=True)
        ]
        value, count = of_samples(stat, chosen(samples, cut))
        return None if value is None else value / common, count

    return figure


participation: Final = _over_ended(lambda motion: motion.participation)
"""Votes cast as a share of those entitled, motion by motion."""

deadlock_rate: Final = _over_ended(lambda motion: Fraction(motion.outcome == "lapsed"))
"""Of the motions that ended, those without a result."""

motions_adopted: Final = _over_ended(lambda motion: Fraction(motion.outcome == "adopted"))
"""Of the motions that ended, those that were adopted."""


class Record(Struct):
    """One office over the motions that ended: on how many it could vote, voted, said yes or no, and then lost."""

    entitled: int = 0
    voted: int = 0
    sided: int = 0
    lost: int = 0


def records_of(motions: Iterable[Motion]) -> dict[OfficeId, Record]:
    """The record of each office. A yes loses unless the motion is adopted, and a no loses if it is."""
    records: dict[OfficeId, Record] = {}
    for motion in motions:
        for office in motion.entitled if motion.outcome else ():
            record, choice = records.setdefault(office, Record()), motion.voted.get(office)
            record.entitled += 1
            record.voted += choice is not None
            record.sided += choice in {"yes", "no"}
            record.lost += choice == ("no" if motion.outcome == "adopted" else "yes")
    return records


def losing_share(motions: Motions, stat: str, cut: SampleFilter) -> ValueAndCount:
    """Of each office's yes and no ballots, those that lost; the statistic is over the offices."""
    records = records_of(motion for motion in motions if cut.covers(motion.due))
    asked = [one for office, one in records.items() if one.sided and cut.office in {None, office}]
    shares = [Fraction(one.lost, one.sided) for one in asked]
    if not shares:
        return None, 0
    value = max(shares) if stat == "max" else min(shares) if stat == "min" else sum(shares, Fraction(0)) / len(shares)
    return value, sum(one.sided for one in asked)


RULES: Final[Mapping[str, MakeRule]] = {
    "decision_time": bind_to_fold(Motions, decision_time),
    "participation": bind_to_fold(Motions, participation),
    "deadlock_rate": bind_to_fold(Motions, deadlock_rate),
    "losing_share": bind_to_fold(Motions, losing_share),
    "motions_adopted": bind_to_fold(Motions, motions_adopted),
}
