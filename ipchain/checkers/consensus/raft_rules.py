"""Checks Raft's election invariants from votes and counted quorums, across crashes.

- A leader was elected by a majority of the voters in its log; of both groups during a membership change.
- One of its voters holds the newest final entry, so the leader holds it too (R-I10).

Source: Raft paper, sections 5.2, 5.4.3 and 6.

Not here: double votes and two leaders (`safety`), and logs, of which a trace shows only the final part.
"""

from typing import Final

from ipchain.checkers.consensus.voters import Groups
from ipchain.checkers.verdict import CheckCount
from ipchain.names import Micros, OfficeId
from ipchain.trace import Event, LeaderChosen, OfficeStarted, QuorumReached, VoteCast, VotersChanged


class RaftRules:
    """The invariants of Raft's elections. `members` are the initial voters."""

    __slots__ = ("_counts", "_elected", "_final", "_first", "_votes", "tally")
    name: Final = "protocol-rules"
    watches: Final[tuple[type[Event], ...]] = (VoteCast, LeaderChosen, QuorumReached, VotersChanged, OfficeStarted)

    def __init__(self, members: tuple[OfficeId, ...]) -> None:
        self.tally = CheckCount()
        self._first: Groups = (frozenset(members),)
        self._counts: dict[OfficeId, Groups] = {}
        """The voters that each office reports for itself."""
        self._votes: dict[tuple[int, str], set[OfficeId]] = {}
        self._elected: dict[int, tuple[Micros, LeaderChosen]] = {}
        self._final: dict[int, tuple[Micros, QuorumReached]] = {}
        """The newest entry that the leader of a term made final."""

    def observe(self, now: Micros, event: Event) -> None:
        """Handle a vote, an election, a quorum or a change of voters."""
        match event:
            case QuorumReached():
                self._final[event.round] = (now, event)
                if max(self._elected, default=event.round) > event.round:
                    later = min(term for term in self._elected if term > event.round)
                    self._check_overlap((now, event), self._elected[later], now)
            case VoteCast(phase="election"):
                self._votes.setdefault((event.round, event.choice), set()).add(event.office)
            case LeaderChosen():
                self.tally.checks += 1
                self._on_elected(now, event)
            case VotersChanged():
                self._counts[event.office] = tuple(
                    frozenset(group) for group in (event.voters, event.outgoing) if group
                )
            case OfficeStarted():
                self._counts.pop(event.office, None)
            case _:
                pass

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _on_elected(self, now: Micros, event: LeaderChosen) -> None:
        votes = self._votes.get((event.round, event.office), set())
        if not all(2 * len(votes & group) > len(group) for group in self._counts.get(event.office, self._first)):
            self._violation("raft.not-elected", now, event, votes)
        self._elected.setdefault(event.round, (now, event))
        before = [final for term, final in self._final.items() if term < event.round]
        if before:
            self._check_overlap(max(before, key=lambda final: final[1].height), (now, event), now)

    def _check_overlap(
        self, final: tuple[Micros, QuorumReached], elected: tuple[Micros, LeaderChosen], now: Micros
    ) -> None:
        """Check that a holder of the entry voted for the next leader."""
        _, leader = elected
        votes = self._votes.get((leader.round, leader.office), set())
        if votes.isdisjoint(final[1].members):
            self._violation("raft.elected-without-the-final", now, leader, votes, height=final[1].height)

    def _violation(self, key: str, now: Micros, event: LeaderChosen, votes: set[OfficeId], **facts: int) -> None:
        self.tally.break_(
            now,
            key,
            (event.office,),
            ((now, event),),
            office=event.office,
            round=event.round,
            counted=tuple(sorted(votes)),
            at=now,
            **facts,
        )
