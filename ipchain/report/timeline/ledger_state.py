"""Tracks one ledger through a run for the timeline: the state of each office, the leader, and agreement.

Each office keeps its own copy of the ledger; the copies agree if they end in the same block. A ledger that has lost
its quorum can be "refounded": some offices continue it as a new branch, with new members. The `take_` methods report
each finding only once, so that it makes one row.
"""

from collections.abc import Sequence
from typing import Final, NamedTuple

from ipchain.analysis.metrics.leadership import Leadership, LeaderTenure
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import (
    BlockCommitted,
    DecisionEnacted,
    Event,
    FaultEnded,
    KeyChanged,
    LedgerShown,
    OfficeResumed,
    OfficeStarted,
    Refounded,
    RoundEntered,
    VoteCast,
)
from ipchain.foundation.trace.events import NEW_EPOCH
from ipchain.report.timeline.conditions import OfficeConditions
from ipchain.report.timeline.epoch_changes import MEMBER_CHANGES, EpochChanges, NewEpoch
from ipchain.report.timeline.model import FOLLOWS, LEADS, SIGNS
from ipchain.report.timeline.view_waits import ViewWaits
from ipchain.scenario.completing.guarantees import find_byzantine_offices
from ipchain.scenario.model import Scenario

_STATE_OF_CONDITION: Final = {
    "stopped": "down",
    "paused": "paused",
    "lying": "byzantine",
    "cut-off": "cut-off",
    "expelled": "not-a-member",
    "outside": "not-a-member",
}
"""An office under any other fault, such as a slow link, still leads or follows. So does a suspended one."""

_REACHABLE_STATES: Final = ("leads", "follows")


class ChainHead(NamedTuple):
    """The newest block of one copy of the ledger."""

    height: Height
    block_hash: str


class LedgerState:
    """What the events observed so far say about the offices of one ledger."""

    watches: Final[tuple[type[Event], ...]] = (
        *OfficeConditions.watches, *Leadership.watches, BlockCommitted, LedgerShown, VoteCast, KeyChanged,
    )  # fmt: skip

    def __init__(self, scenario: Scenario) -> None:
        self.scenario = scenario
        self.offices = tuple(office.code for office in scenario.offices)
        self.heads = dict.fromkeys(self.offices, ChainHead(0, ""))
        self.has_rotated = False
        """True once the lead has passed on because a turn was over."""
        self.has_changed_members = False
        """True once an office was admitted or expelled, or the ledger was refounded."""
        self.view_waits = ViewWaits()
        self._epoch_changes = EpochChanges()
        self._byzantine = find_byzantine_offices(scenario)
        self._conditions = OfficeConditions(scenario)
        self._leaderships = {"": Leadership()}
        """The leaders of each branch. A branch is named after the step that refounded it; the original has no name."""
        self._branches: dict[str, str] = dict.fromkeys(self.offices, "")
        """The branch that each office is on."""
        self._has_recovered = False
        """Whether a fault has ended, or an office has returned, since the copies were last compared."""
        self._lagging: set[OfficeId] = set()
        """The reachable offices whose copies differed from the longest, when they were last compared."""

    @property
    def leaders(self) -> list[OfficeId]:
        """The office that leads the highest round: none during an election, and several only after a refounding."""
        return [leadership.leader for leadership in self._leaderships.values() if leadership.leader]

    @property
    def honest_members(self) -> list[OfficeId]:
        """The offices whose copies ought to agree in the end."""
        return [
            office
            for office in self.offices
            if office not in self._byzantine and self._conditions.find_condition(office) not in ("expelled", "outside")
        ]

    @property
    def do_copies_agree(self) -> bool:
        """Whether there are several honest copies, and all end in the same block. Empty ledgers do not count."""
        offices = self.honest_members or self.offices
        heads = {self.heads[office] for office in offices}
        return len(offices) > 1 and len(heads) == 1 and max(heads).height > 0

    def observe(self, now: Micros, event: Event) -> LeaderTenure | None:
        """Apply one event. Return the leader's tenure if it begins one."""
        if getattr(event, "office", None) not in self._byzantine:
            self._epoch_changes.observe(event)
        if isinstance(event, BlockCommitted):
            self.heads[event.office] = ChainHead(event.height, event.block)
            return None

        self._conditions.observe(event)
        if isinstance(event, OfficeStarted | LedgerShown):
            self.heads[event.office] = ChainHead(event.height, event.head if event.height else "")
        is_restart = isinstance(event, OfficeStarted) and event.again
        if is_restart or isinstance(event, FaultEnded | OfficeResumed | Refounded):
            self._has_recovered = True
        if isinstance(event, DecisionEnacted) and event.kind in MEMBER_CHANGES and not event.obstacle:
            self.has_changed_members = True
        if isinstance(event, RoundEntered | Refounded):
            self.view_waits.end_wait(event.office)
        if isinstance(event, Refounded):
            self.has_changed_members = True
            self._branches[event.office] = event.step
            self._leaderships.setdefault(event.step, Leadership(self._leaderships[event.continues].last_tenure))
        return self._observe_leadership(now, event)

    def find_state(self, office: OfficeId) -> str:
        """Return the office's state, a key of `SIGNS`. A fault takes precedence over the role."""
        role = "leads" if office in self.leaders else "follows"
        return _STATE_OF_CONDITION.get(self._conditions.find_condition(office), role)

    def is_up(self, office: OfficeId) -> bool:
        """Return whether the office has a node on this ledger that has not stopped or halted. It may be paused."""
        return office in self.heads and self._conditions.find_condition(office) != "stopped"

    def format_states(self) -> list[str]:
        """Return the signs of each office, such as `x*` for a leader that is cut off."""
        signs = []
        for office in self.offices:
            sign = SIGNS[self.find_state(office)]
            if office in self.leaders and sign not in (LEADS, FOLLOWS):
                sign += LEADS
            signs.append(sign)
        return signs

    def take_new_agreement(self) -> Sequence[OfficeId]:
        """Return the reachable honest offices if their copies differed after a recovery and now agree again.

        Call it when all events of one moment have been observed. It reports each agreement once, and else nothing.
        """
        if not (self._has_recovered or self._lagging):
            return ()
        self._has_recovered = False

        reachable = [office for office in self.honest_members if self.find_state(office) in _REACHABLE_STATES]
        newest_head = max((self.heads[office] for office in reachable), default=None)
        lagged_before = self._lagging
        self._lagging = {office for office in reachable if self.heads[office] != newest_head}
        if self._lagging or len(reachable) < 2:
            return ()
        # If the lagging offices have only dropped out, nobody has caught up.
        return reachable if lagged_before.intersection(reachable) else ()

    def take_new_epoch(self, entry: RoundEntered) -> NewEpoch | None:
        """Return the PBFT epoch that begins with this view, unless another office has reported it."""
        # Only under PBFT do new members or keys wait for a checkpoint, which may be hundreds of blocks away.
        if entry.why != NEW_EPOCH or self.scenario.consensus.protocol != "pbft" or entry.office in self._byzantine:
            return None
        return self._epoch_changes.take_epoch(self._branches[entry.office], self.heads[entry.office].height)

    def take_view_waits(self, commit: BlockCommitted) -> list[tuple[OfficeId, int]]:
        """Return the offices that are waiting for a later view than that in which the leader committed this block.

        Only connected, honest offices count. Each comes with the view that it asked for, and is reported once per
        request. `view_waits` explains why such an office is silent.
        """
        if not self.view_waits or commit.office not in self.leaders:
            return []
        branch = self._branches[commit.office]
        current_view = self._leaderships[branch].tenures[-1].round

        waits = []
        for office, view in self.view_waits.list_bypassed(current_view, commit.height):
            is_honest_peer = office not in self._byzantine and self._branches[office] == branch
            if is_honest_peer and self.find_state(office) == "follows":
                self.view_waits.end_wait(office)
                waits.append((office, view))
        return waits

    def _observe_leadership(self, now: Micros, event: Event) -> LeaderTenure | None:
        leadership = self._leaderships[self._branches.get(getattr(event, "office", ""), "")]
        tenure_count = len(leadership.tenures)
        leadership.observe(now, event)
        if len(leadership.tenures) == tenure_count:
            return None

        tenure = leadership.tenures[-1]
        self.has_rotated |= tenure.cause == "rotation"
        return tenure
