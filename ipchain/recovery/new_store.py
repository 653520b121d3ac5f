"""The start of an office whose store may lack what the office did before: after a lost disk, a snapshot or a copy."""

from collections.abc import Sequence
from dataclasses import replace
from typing import Final

from ipchain.consensus.core import Commit, Core, CoreStatus, Effect, Message, Seat, SetTimer
from ipchain.consensus.model import Model
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.config import OfficeConfig

_CAUGHT_UP: Final = "recovery:caught-up"


def continuing(config: OfficeConfig, model: Model, first_number: int, store_height: Height) -> OfficeConfig:
    """The configuration with its own range of entry numbers, for a store created after block `store_height`."""

    def make_core(seat: Seat) -> Core:
        core = config.make_core(seat)
        # Elsewhere the quorum rejects proposals for decided heights. A hub has no quorum, and would fork the ledger.
        if seat.history.height < store_height and decides_alone(model, len(seat.roster.newest)):
            return _CatchUpFirst(model.learner(seat), core, store_height)
        return core

    return replace(config, make_core=make_core, first_number=first_number, store_height=store_height)


def decides_alone(model: Model, members: int) -> bool:
    """True if the leader has peers, but needs none of them to decide."""
    return model.quorum(members) == 1 < members


class _CatchUpFirst:
    """A core that is `learner` up to `height`, and `voter` from then on."""

    def __init__(self, learner: Core, voter: Core, height: Height) -> None:
        self._current = learner
        self._voter = voter
        self._height = height

    def start(self, now: Micros) -> Sequence[Effect]:
        return self._current.start(now)

    def request(self, now: Micros) -> Sequence[Effect]:
        return self._current.request(now)

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        effects = self._current.receive(now, sender, message)
        if any(isinstance(effect, Commit) and effect.height == self._height for effect in effects):
            return [*effects, SetTimer(_CAUGHT_UP, 0)]  # the office must execute the block first
        return effects

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        if timer != _CAUGHT_UP:
            return self._current.timeout(now, timer)
        self._current = self._voter
        return [*self._voter.start(now), *self._voter.request(now)]

    @property
    def status(self) -> CoreStatus:
        return self._voter.status
