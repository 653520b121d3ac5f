"""Pack an office's existing rights into entries of the ledger.

An office keeps at most `MAX_IN_FLIGHT_BYTES` of them in progress, so that other requests get through meanwhile.

Rights enter through the ledger so that nodes need no further file, and certificates have an entry to prove.
"""

from collections.abc import Iterator, Mapping, Sequence
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.encoding import size_bytes
from ipchain.foundation.names import RightId
from ipchain.rights.actions import Holding, Import, Particulars, request_bytes

ENTRY_BYTES: Final = 16 * 1024
MAX_IN_FLIGHT_BYTES: Final = 128 * 1024
"""All entries in progress fit into one message."""
_ENVELOPE_BYTES: Final = 160


def build_designated_part(holding: Holding) -> Holding:
    """Build the right as another office of its territory enters it, after the office that holds it."""
    return replace(holding, number="", territory=(), licences=())


def pack_entries(
    rights: Sequence[Holding], particulars: Mapping[RightId, Particulars], max_rights: int
) -> Iterator[tuple[Import, int]]:
    """Pack the rights into entries of at most `max_rights` rights and about `ENTRY_BYTES`. Yield each with its size."""

    def build_entry(batch: Sequence[Holding]) -> Import:
        batch_particulars = tuple(particulars[holding.right] for holding in batch if holding.right in particulars)
        return Import(tuple(batch), batch_particulars)

    start = 0
    entry_bytes = _ENVELOPE_BYTES
    for index, holding in enumerate(rights):
        holding_bytes = request_bytes(holding)
        if holding.right in particulars:
            holding_bytes += size_bytes(particulars[holding.right])

        is_full = index - start == max_rights or entry_bytes + holding_bytes > ENTRY_BYTES
        if index > start and is_full:
            yield build_entry(rights[start:index]), entry_bytes
            start = index
            entry_bytes = _ENVELOPE_BYTES
        entry_bytes += holding_bytes
    yield build_entry(rights[start:]), entry_bytes
