"""The start of an office whose store may lack what the office did before: after a lost disk, a snapshot or a copy."""

from collections.abc import Callable, Sequence
from dataclasses import replace
from typing import Final

from ipchain.consensus.core import (
    NOTHING,
    CancelTimer,
    Commit,
    Confirms,
    Core,
    CoreContext,
    CoreStatus,
    Effect,
    Message,
    SetTimer,
)
from ipchain.consensus.model import Model
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.config import OfficeConfig

_CAUGHT_UP: Final = "recovery:caught-up"


def continuing(config: OfficeConfig, model: Model, first_number: int, store_height: Height) -> OfficeConfig:
    """The configuration with its own range of entry numbers, for a store created after block `store_height`."""

    def make_core(seat: CoreContext) -> Core:
        # It would sign again at decided heights, and a hub would fork the ledger. Raft's leader restores the log.
        if seat.history.height < store_height and model.proves:
            return _CatchUpFirst(seat, model, config.make_core, store_height)
        return config.make_core(seat)

    return replace(config, make_core=make_core, first_number=first_number, store_replaced_at_height=store_height)


def decides_alone(model: Model, members: int) -> bool:
    """True if the leader has peers, but needs none of them to decide."""
    return model.quorum(members) == 1 < members


class _CatchUpFirst:
    """A core that is a learner up to `height`, and a voter from then on."""

    def __init__(
        self, seat: CoreContext, model: Model, make_voter: Callable[[CoreContext], Core], height: Height
    ) -> None:
        self._seat = replace(seat, recovered=tuple(seat.recovered))
        self._make_voter = make_voter
        self._height = height
        self._core = model.learner(seat)
        self._votes = False
        self._learner_timers = {_CAUGHT_UP}
        self._hub = make_voter(seat).status.leader if decides_alone(model, len(seat.roster.newest)) else None

    def start(self, now: Micros) -> Sequence[Effect]:
        return self._watched(self._core.start(now))

    def request(self, now: Micros) -> Sequence[Effect]:
        return self._watched(self._core.request(now))

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        return self._watched(self._core.receive(now, sender, message))

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        return self._become_voter(now) if timer == _CAUGHT_UP else self._watched(self._core.timeout(now, timer))

    def confirm(self, now: Micros, reference: str) -> Sequence[Effect]:
        # The office accepts reads from `height` on, perhaps just before the timer fires.
        started = NOTHING if self._votes else self._become_voter(now)
        return [*started, *self._core.confirm(now, reference)] if isinstance(self._core, Confirms) else started

    @property
    def status(self) -> CoreStatus:
        return self._core.status if self._votes else CoreStatus("follower", 0, self._hub, self._seat.history.height)

    def _watched(self, effects: Sequence[Effect]) -> Sequence[Effect]:
        if self._votes:
            return effects
        self._learner_timers.update(effect.timer for effect in effects if isinstance(effect, SetTimer))
        if any(isinstance(effect, Commit) and effect.height == self._height for effect in effects):
            return [*effects, SetTimer(_CAUGHT_UP, 0)]  # the office must execute the block first
        return effects

    def _become_voter(self, now: Micros) -> Sequence[Effect]:
        self._core, self._votes = self._make_voter(self._seat), True
        return [*map(CancelTimer, sorted(self._learner_timers)), *self._core.start(now), *self._core.request(now)]
