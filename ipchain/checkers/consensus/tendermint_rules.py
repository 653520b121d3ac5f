"""Checks the precondition of every Tendermint vote (M-I4 to M-I8).

| an office | only if |
| proposes or votes | it has sent nothing in a later step, round or height |
| precommits | it prevoted in this round |
| prevotes a value | that value was proposed in this round |
| prevotes another value than it locked | a quorum prevoted for it, not before the lock |
| precommits a value | a quorum prevoted for it in this round |
| precommits nil | a quorum prevoted for anything in this round |

It follows that no quorum votes for another value once a third of the power is locked on one (M-I10).
Source: arXiv 1807.04938, Algorithm 1 and lemma 4.

Only honest offices are judged. A liar may have proposed anything, and may have completed any quorum.
"""

from collections import defaultdict
from typing import Final

from ipchain.checkers.consensus.voters import Voters
from ipchain.checkers.verdict import CheckCount, Handlers
from ipchain.consensus.tendermint.validators import quorum_power
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import DecisionEnacted, Event, VoteCast

STEPS: Final = ("proposal", "prevote", "precommit")

NIL: Final = "nil"


class Ballots:
    """The votes at one height: power by round, by choice, and in total."""

    __slots__ = ("answered", "prevotes", "proposed", "quorum", "voted")

    def __init__(self, power: int, lying: int) -> None:
        self.quorum = quorum_power(power) - lying
        self.answered: set[tuple[OfficeId, str, int]] = set()
        """The votes already counted, by office and round."""
        self.proposed: set[tuple[int, str]] = set()
        self.prevotes: defaultdict[tuple[int, str], int] = defaultdict(int)
        self.voted: defaultdict[int, int] = defaultdict(int)
        """Power that prevoted at all, by round."""


class TendermintRules:
    """Checks the precondition of each vote. `safety` checks for double votes."""

    __slots__ = ("_heights", "_last", "_liars", "_locks", "_seats", "handlers", "tally")
    name: Final = "protocol-rules"
    watches: Final[tuple[type[Event], ...]] = (VoteCast, DecisionEnacted)

    def __init__(self, seats: Voters, liars: frozenset[OfficeId] = frozenset()) -> None:
        self.tally = CheckCount()
        self._liars = liars
        self._seats = seats
        self._heights: dict[Height, Ballots] = {}
        self._last: defaultdict[OfficeId, tuple[Height, int, int]] = defaultdict(lambda: (0, 0, 0))
        """Height, round and step of each office's latest message."""
        self._locks: dict[OfficeId, tuple[Micros, VoteCast]] = {}
        """Each office's latest precommit for a value."""
        self.handlers: Handlers = {VoteCast: self._voted, DecisionEnacted: lambda _now, event: seats.enact(event)}

    def observe(self, now: Micros, event: Event) -> None:
        """Handle a vote or a membership change."""
        self.handlers[type(event)](now, event)

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _voted(self, now: Micros, event: VoteCast) -> None:
        office, height, round_, phase = event.office, event.sequence, event.round, event.phase
        if office in self._liars:
            return
        self.tally.checks += 1
        ballots = self._heights.get(height)
        if ballots is None:
            members = self._seats.at(height)
            ballots = self._heights[height] = Ballots(
                self._seats.power_of(members), self._seats.power_of(members & self._liars)
            )
        question = (office, phase, round_)
        if question in ballots.answered:
            return  # resent after a crash
        ballots.answered.add(question)
        before, place = self._last[office], (height, round_, STEPS.index(phase))
        if place < before or (phase == "precommit" and before != (height, round_, 1)):
            self._violation(now, event, "tendermint.order")
        self._last[office] = place
        if phase == "prevote":
            self._prevote(now, event, ballots)
        elif phase == "precommit":
            self._precommit(now, event, ballots)
        else:
            ballots.proposed.add((round_, event.choice))

    def _prevote(self, now: Micros, event: VoteCast, ballots: Ballots) -> None:
        power = self._seats.power_of((event.office,))
        vote = (event.round, event.choice)
        ballots.voted[event.round] += power
        ballots.prevotes[vote] += power
        if event.choice == NIL:
            return
        if vote not in ballots.proposed and not (self._liars and self._may_be_proposed_by_liar(event, ballots)):
            self._violation(now, event, "tendermint.not-proposed")
        at, lock = self._locks.get(event.office, (now, event))
        if lock.sequence == event.sequence and lock.choice != event.choice:
            since = range(lock.round, event.round)
            if all(ballots.prevotes[round_, event.choice] < ballots.quorum for round_ in since):
                self._violation(now, event, "tendermint.locked", (at, lock))

    def _may_be_proposed_by_liar(self, event: VoteCast, ballots: Ballots) -> bool:
        """True when no honest office proposed in this round: then a liar did."""
        return all(round_ != event.round for round_, _ in ballots.proposed)

    def _precommit(self, now: Micros, event: VoteCast, ballots: Ballots) -> None:
        voted = ballots.voted[event.round] if event.choice == NIL else ballots.prevotes[event.round, event.choice]
        if voted < ballots.quorum:
            self._violation(now, event, "tendermint.no-quorum")
        if event.choice != NIL:
            self._locks[event.office] = (now, event)

    def _violation(self, now: Micros, event: VoteCast, key: str, *before: tuple[Micros, VoteCast]) -> None:
        self.tally.break_(
            now,
            key,
            (event.office,),
            (*before, (now, event)),
            office=event.office,
            phase=event.phase,
            round=event.round,
            height=event.sequence,
            choice=event.choice[:12],
            at=now,
        )
