"""Events of blocks that an office stored but did not report before it crashed.

A block is durable shortly before its events are emitted, and a restart does not emit them again. Execution is
deterministic, so executing the stored blocks again yields the missing events.
"""

from collections.abc import Sequence

from msgspec.structs import replace

from ipchain.consensus.core import NOTHING, Commit, CoreStatus, Effect, Message, Observe, Proof, Record
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import Event
from ipchain.ledger.block import Batch
from ipchain.office.config import OfficeConfig
from ipchain.office.messages import BlockRecord
from ipchain.office.office import Office

Decision = tuple[Batch, Proof | None]


def replay_block_events(config: OfficeConfig, blocks: Sequence[BlockRecord], height: Height) -> tuple[Event, ...]:
    """Execute the blocks again, and return the trace events of those from `height` on."""
    reported_count = max(0, height - 1)
    unreported_decisions = [(block.batch, block.proof) for block in blocks[reported_count:]]
    office = build_office_without_consensus(config, blocks[:reported_count], unreported_decisions)
    return tuple(effect.event for effect in office.start(0) if isinstance(effect, Observe))


def build_office_without_consensus(
    config: OfficeConfig, records: Sequence[Record], decided: Sequence[Decision] = ()
) -> Office:
    """Build an office from these records that takes no part in consensus, and commits `decided` at its start."""
    return Office(
        replace(config, records=records, make_core=lambda context: _ReplayCore(context.history.height, decided))
    )


class _ReplayCore:
    """A core that commits the given blocks at its start."""

    def __init__(self, last_height: Height, decisions: Sequence[Decision]) -> None:
        self._last_height = last_height
        self._decisions = decisions

    def start(self, _now: Micros) -> Sequence[Effect]:
        numbered_decisions = enumerate(self._decisions, self._last_height + 1)
        return [Commit(height, batch, proof) for height, (batch, proof) in numbered_decisions]

    def request(self, _now: Micros) -> Sequence[Effect]:
        return NOTHING

    def receive(self, _now: Micros, _sender: OfficeId, _message: Message) -> Sequence[Effect]:
        return NOTHING

    def timeout(self, _now: Micros, _timer: str) -> Sequence[Effect]:
        return NOTHING

    @property
    def status(self) -> CoreStatus:
        return CoreStatus("", 0, None, 0)
