"""Checks that no office gives up on its leader while the network is calm.

A mistake in a timer often breaks no safety rule and only costs changes of leader, which a liveness bound tolerates.

The network is calm when no fault and no change of members or their consensus keys has been in effect for `QUIET`
leader timeouts. Under Raft with pre-votes and quorum checks, it is also calm while a tolerated number of followers
is stopped or cut off (dissertation, 4.2.3 and 9.6). A regular rotation of leaders does not count.

The guarantee presumes links that are fast compared with the timeouts, so it is not built in.
"""

from typing import Final

from ipchain.checkers.verdict import CheckCount
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.names import Height, Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import Crash, Partition, Pause
from ipchain.trace import (
    BlockCommitted,
    DecisionEnacted,
    Event,
    FaultBegan,
    FaultEnded,
    KeyChanged,
    LeaderChosen,
    RoundEntered,
    SteppedDown,
    VoteCast,
)

QUIET: Final = 10

_GIVES_UP: Final = frozenset(("view-change", "timeout", "give-up"))
"""The phases of votes against a leader: PBFT, HotStuff, authority."""


class SteadyLeader:
    """Every block of a calm period counts as one check."""

    __slots__ = (
        "_active", "_chosen_at", "_height", "_hit_until", "_is_raft", "_local", "_offices", "_rotates", "_timeout_us",
        "_tolerated", "_views", "tally",
    )  # fmt: skip
    name: Final = "steady-leader"
    watches: Final[tuple[type[Event], ...]] = (
        VoteCast, BlockCommitted, RoundEntered, LeaderChosen, SteppedDown, FaultBegan, FaultEnded, DecisionEnacted,
        KeyChanged,
    )  # fmt: skip

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckCount()
        settings, model = scenario.consensus.settings, MODELS[scenario.consensus.model]
        self._offices = tuple(office.code for office in scenario.offices)
        self._timeout_us = model.message_table.leader_timeout_us(settings)
        self._is_raft = isinstance(settings, RaftSettings)
        self._rotates = isinstance(settings, PbftSettings) and settings.rotate_after is not None
        is_guarded = isinstance(settings, RaftSettings) and settings.pre_vote and settings.check_quorum
        self._tolerated = model.tolerated(len(scenario.consensus.members)) if is_guarded else 0
        self._local = {
            fault.id
            for fault in scenario.faults
            if isinstance(fault.what, Crash | Pause) or (isinstance(fault.what, Partition) and fault.what.isolate)
        }
        """The faults that disturb only their targets."""
        self._active: dict[str, tuple[OfficeId, ...]] = {}
        self._hit_until: dict[OfficeId, Micros] = {}
        self._chosen_at: Micros = 0
        self._height: Height = 0
        self._views: dict[int, Height] = {}
        """PBFT: the height of the ledger when each view was first asked for."""

    def observe(self, now: Micros, event: Event) -> None:
        """Follow faults and leaders, and check an office that gives up."""
        match event:
            case VoteCast() if event.phase in _GIVES_UP and not self._is_rotation(event):
                self._gives_up(now, event)
            case RoundEntered(why="no decision"):
                self._gives_up(now, event)
            # A leader that has only just won may still meet a later candidate.
            case SteppedDown() if self._is_raft and now - self._chosen_at > self._timeout_us:
                self._gives_up(now, event)
            case LeaderChosen():
                self._chosen_at = now
            case BlockCommitted():
                self._height = max(self._height, event.height)
                self.tally.checks += self._is_calm(now, event.office)
            case FaultBegan():
                self._active[event.fault] = event.targets if event.fault in self._local else self._offices
            case FaultEnded():
                self._hit(now, self._active.pop(event.fault, ()))
            case DecisionEnacted(kind="admit-office" | "expel-office"):
                self._tolerated = 0
                self._hit(now, self._offices)
            case KeyChanged(role="consensus"):
                self._hit(now, self._offices)
            case _:
                pass

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _is_rotation(self, vote: VoteCast) -> bool:
        """True if primaries take turns, and the last one has added a block."""
        return self._rotates and self._views.setdefault(vote.round, self._height) > self._views.get(vote.round - 1, 0)

    def _hit(self, now: Micros, offices: tuple[OfficeId, ...]) -> None:
        self._hit_until |= dict.fromkeys(offices, now + QUIET * self._timeout_us)

    def _is_calm(self, now: Micros, office: OfficeId) -> bool:
        hit = {one for one, until in self._hit_until.items() if now < until}.union(*self._active.values())
        return office not in hit and len(hit) <= self._tolerated

    def _gives_up(self, now: Micros, event: VoteCast | RoundEntered | SteppedDown) -> None:
        if self._is_calm(now, event.office):
            key = "steady-leader.deposed" if type(event) is SteppedDown else "steady-leader.gave-up"
            self.tally.break_(now, key, (event.office,), ((now, event),), office=event.office, at=now)
