"""Events of blocks that an office stored but did not report before it crashed.

A block is durable shortly before its events are emitted, and a restart does not emit them again. Execution is
deterministic, so executing the stored blocks again yields the missing events.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from ipchain.consensus.core import NOTHING, Commit, CoreStatus, Effect, Message, Observe
from ipchain.names import Height, Micros, OfficeId
from ipchain.office.config import OfficeConfig
from ipchain.office.messages import BlockRecord
from ipchain.office.office import Office
from ipchain.trace import Event


def replayed_events(config: OfficeConfig, blocks: Sequence[BlockRecord], height: Height) -> tuple[Event, ...]:
    """The events of the blocks from `height` on."""
    known, decided = blocks[: max(0, height - 1)], blocks[max(0, height - 1) :]
    office = Office(replace(config, records=known, make_core=lambda _: _Decided(decided)))
    return tuple(effect.event for effect in office.start(0) if isinstance(effect, Observe))


class _Decided:
    """A core that commits the given blocks at its start."""

    def __init__(self, blocks: Sequence[BlockRecord]) -> None:
        self._blocks = blocks

    def start(self, _now: Micros) -> Sequence[Effect]:
        return [Commit(block.header.height, block.batch, block.proof) for block in self._blocks]

    def request(self, _now: Micros) -> Sequence[Effect]:
        return NOTHING

    def receive(self, _now: Micros, _sender: OfficeId, _message: Message) -> Sequence[Effect]:
        return NOTHING

    def timeout(self, _now: Micros, _timer: str) -> Sequence[Effect]:
        return NOTHING

    @property
    def status(self) -> CoreStatus:
        return CoreStatus("", 0, None, 0)
