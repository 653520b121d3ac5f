"""Checks PBFT's invariants from votes, decisions and heights, across crashes.

- An office votes for one proposal per phase, view and sequence (P-I1, P-I2), and all vote for the same (P-I3, P-I12).
- An office commits only after a quorum prepared (P-I4).
- Once a quorum has committed, every later view proposes the same (P-I5, P-I6).
- Votes stay between the watermarks (P-I7), and no office votes in a view that it left (P-I8).
- A stable checkpoint is one state that a quorum has executed (P-I9).
- An empty block changes no state (P-I13).

Only honest offices are judged. A lying primary may send them different proposals, but they commit to one. Liars may
count towards each quorum.
Source: Castro and Liskov, OSDI 1999, sections 4.2 to 4.4.

Checked elsewhere: P-I10 and P-I11 (`ledgers`), P-I15 (`signatures`), memory bounds (P-I14,
`ipchain.consensus.pbft.execution`), and persisting before sending (P-I16, `ipchain.consensus.safety_kernel`).
"""

from typing import Final

from ipchain.checkers.consensus.voters import Voters
from ipchain.checkers.verdict import CheckCount, Handlers
from ipchain.consensus.quorum import byzantine_quorum
from ipchain.names import Height, Micros, OfficeId
from ipchain.trace import (
    BlockCommitted,
    CheckpointStable,
    DecisionEnacted,
    Event,
    MotionDecided,
    OfficeStarted,
    QuorumReached,
    VoteCast,
)


class NullRequests:
    """Checks that an empty block changes no state (P-I13; section 4.4: a null request is a no-op).

    A new primary fills gaps with null requests, and the last primary of an epoch fills the rest of it. Only governance
    decisions may take effect in such a block, because they wait for a height or a time. The caller passes empty blocks,
    the blocks after them, restarts and decisions.
    """

    __slots__ = ("_tally", "changed", "states")

    def __init__(self, tally: CheckCount) -> None:
        self._tally = tally
        self.states: dict[Height, str] = {}
        """The state after each block, as the first office shows it. The caller fills it in.

        `ledgers.SameLedger` checks that all offices agree.
        """
        self.changed: dict[OfficeId, tuple[Micros, BlockCommitted]] = {}
        """By office: its newest block, when that is empty and came with another state. A decision may explain it."""

    def observe(self, now: Micros, event: Event) -> None:
        """Handle a block, or an event that explains the state after the last one."""
        if type(event) is not BlockCommitted:
            self.changed.pop(getattr(event, "office", OfficeId("")), None)
            return
        if self.changed:
            self._unexplained(event.office)
        before = self.states.get(event.height - 1)
        if not event.entries and before not in {None, event.state_root}:
            self.changed[event.office] = (now, event)

    def close(self) -> None:
        """Report the state changes that are still unexplained."""
        for office in sorted(self.changed):
            self._unexplained(office)

    def _unexplained(self, office: OfficeId) -> None:
        if (changed := self.changed.pop(office, None)) is not None:
            at, block = changed
            self._tally.break_(at, "pbft.null", (office,), (changed,), office=office, height=block.height, at=at)


VIEW_CHANGE: Final = "view-change"
PRE_PREPARE: Final = "pre-prepare"
COMMIT: Final = "commit"


class Question:
    """One view and sequence: the first vote, whose choice all others share, and who agreed so far."""

    __slots__ = ("agreed", "at", "choice", "first", "quorum")

    def __init__(self, at: Micros, first: VoteCast, quorum: int) -> None:
        self.quorum = quorum
        self.at = at
        self.first = first
        self.choice = first.choice
        self.agreed: set[OfficeId] = set()


class PbftRules:
    """Every vote, decision and checkpoint of honest offices. `interval` is K; the window is 2K."""

    __slots__ = (
        "_committed", "_decided", "_heights", "_interval", "_left", "_liars", "_low", "_lowest", "_null",
        "_of_honest",        "_questions", "_roots", "_seats", "_top", "_views", "handlers", "tally",
    )  # fmt: skip
    name: Final = "protocol-rules"
    watches: Final[tuple[type[Event], ...]] = (
        VoteCast,
        QuorumReached,
        BlockCommitted,
        CheckpointStable,
        OfficeStarted,
        DecisionEnacted,
        MotionDecided,
    )

    def __init__(self, interval: int, seats: Voters, liars: frozenset[OfficeId] = frozenset()) -> None:
        self.tally = CheckCount()
        self._null = NullRequests(self.tally)
        self._interval = interval
        self._seats = seats
        self._liars = liars
        self._questions: dict[tuple[int, int, str], Question] = {}
        """By view, sequence and, where a primary may lie, choice."""
        self._committed: dict[tuple[int, int], tuple[Micros, VoteCast]] = {}
        """By view and sequence, where a primary may lie: the first vote to commit."""
        self._views: dict[Height, int] = {}
        """By sequence: the highest view with a vote on it."""
        self._decided: dict[Height, tuple[int, str, Micros, QuorumReached]] = {}
        """By sequence: the lowest view in which a quorum committed, and to what."""
        self._left: dict[OfficeId, tuple[int, Micros, VoteCast]] = {}
        """By office: the view it asked for last; it gave up every lower one."""
        self._low: dict[OfficeId, int] = {}
        """By office: its newest stable checkpoint; `_lowest` is the newest of all."""
        self._lowest = 0
        self._roots: dict[int, tuple[Micros, CheckpointStable]] = {}
        self._heights: dict[OfficeId, Height] = {}
        self._top: Height = 0
        self._of_honest: Handlers = {
            VoteCast: self._voted,
            QuorumReached: self._decides,
            BlockCommitted: self._on_block,
            CheckpointStable: self._is_stable,
            OfficeStarted: self._on_start,
            DecisionEnacted: self._on_enacted,
            MotionDecided: self._null.observe,
        }
        self.handlers: Handlers = {} if liars else self._of_honest

    def observe(self, now: Micros, event: Event) -> None:
        """Check an event, unless it is a liar's."""
        if getattr(event, "office", None) not in self._liars:
            self._of_honest[type(event)](now, event)

    def close(self, end: Micros) -> None:
        """Report empty blocks with unexplained state changes."""
        self._null.close()

    def _on_block(self, now: Micros, event: BlockCommitted) -> None:
        self._heights[event.office] = event.height
        if event.height > self._top:
            self._top = event.height
            self._null.states[event.height] = event.state_root
        if not event.entries or self._null.changed:
            self._null.observe(now, event)

    def _on_start(self, now: Micros, event: OfficeStarted) -> None:
        self._heights[event.office] = event.height
        self._top = max(self._top, event.height)
        self._null.observe(now, event)

    def _on_enacted(self, now: Micros, event: DecisionEnacted) -> None:
        self._null.observe(now, event)
        self._seats.enact(event)

    # ---- votes -----------------------------------------------------------------------------------

    def _voted(self, now: Micros, vote: VoteCast) -> None:
        self.tally.checks += 1
        office, view, sequence, phase = vote.office, vote.round, vote.sequence, vote.phase
        if (phase == VIEW_CHANGE or self._left) and self._leaves(now, vote):
            return
        place = (view, sequence, vote.choice if self._liars else "")
        question = self._questions.get(place)
        if self._liars and phase == COMMIT:
            at, first = self._committed.setdefault((view, sequence), (now, vote))
            if first.choice != vote.choice:
                self._violation(now, "pbft.two-choices", vote, at, first)
        if question is None:
            question = self._questions[place] = Question(now, vote, self._quorum_at(sequence))
            self._opened(now, vote)
        elif vote.choice != question.choice:
            self._violation(now, "pbft.two-choices", vote, question.at, question.first)
        if phase != COMMIT:
            question.agreed.add(office)
        elif len(question.agreed) < question.quorum:
            self._violation(now, "pbft.unsupported", vote, question.at, question.first)
        if sequence <= self._lowest and phase != PRE_PREPARE and sequence <= self._low.get(office, 0):
            # A NEW-VIEW may begin below the new primary's own checkpoint.
            self._violation(now, "pbft.outside-window", vote, now, vote)

    def _leaves(self, now: Micros, vote: VoteCast) -> bool:
        """Check the vote against its office's last view change. True if the vote is itself a view change."""
        left = self._left.get(vote.office)
        if left is not None and vote.round < left[0]:
            self._violation(now, "pbft.left-view", vote, left[1], left[2])
        if vote.phase != VIEW_CHANGE:
            return False
        if left is None or vote.round > left[0]:
            self._left[vote.office] = (vote.round, now, vote)
        elif vote.round == left[0] and vote.choice != left[2].choice:
            self._violation(now, "pbft.two-choices", vote, left[1], left[2])
        return True

    def _opened(self, now: Micros, vote: VoteCast) -> None:
        """Judge what a view proposes for a sequence, by the first vote on it."""
        view, sequence = vote.round, vote.sequence
        self._views[sequence] = max(view, self._views.get(sequence, 0))
        decided = self._decided.get(sequence)
        if decided is not None and decided[0] < view and decided[1] != vote.choice:
            self._violation(now, "pbft.decision-dropped", vote, decided[2], decided[3])
        # A checkpoint cannot be stable before any office has executed it.
        if sequence > (self._top // self._interval + 2) * self._interval:
            self._violation(now, "pbft.outside-window", vote, now, vote)

    # ---- decisions and checkpoints ----------------------------------------------------------------

    def _decides(self, now: Micros, event: QuorumReached) -> None:
        sequence, view = event.height, event.round
        before = self._decided.get(sequence)
        if before is not None:
            if before[1] != event.batch:
                self._violation(now, "pbft.two-decisions", event, before[2], before[3])
            if before[0] <= view:
                return
        self._decided[sequence] = (view, event.batch, now, event)
        # Votes of later views may precede the first report of the decision.
        if self._views.get(sequence, 0) > view:
            for (other_view, other, _), question in self._questions.items():
                if other == sequence and other_view > view and question.choice != event.batch:
                    self._violation(now, "pbft.decision-dropped", question.first, now, event)

    def _is_stable(self, now: Micros, event: CheckpointStable) -> None:
        self.tally.checks += 1
        sequence = event.sequence
        at, first = self._roots.setdefault(sequence, (now, event))
        if first.state_root != event.state_root:
            self._violation(now, "pbft.two-states", event, at, first)
        executed = sum(height >= sequence for height in self._heights.values())
        if executed < self._quorum_at(sequence):
            self._violation(now, "pbft.unstable", event, now, event)
        self._low[event.office] = max(sequence, self._low.get(event.office, 0))
        self._lowest = max(sequence, self._lowest)

    def _quorum_at(self, sequence: int) -> int:
        """How many honest offices are in every quorum, at least."""
        members = self._seats.at(sequence)
        return byzantine_quorum(len(members)) - len(members & self._liars)

    def _violation(
        self, now: Micros, key: str, event: VoteCast | QuorumReached | CheckpointStable, at: Micros, other: Event
    ) -> None:
        self.tally.break_(
            now,
            key,
            (event.office,),
            ((at, other), (now, event)) if other is not event else ((now, event),),
            office=event.office,
            phase=event.phase if isinstance(event, VoteCast) else "",
            round=0 if isinstance(event, CheckpointStable) else event.round,
            sequence=event.height if isinstance(event, QuorumReached) else event.sequence,
            at=now,
        )
