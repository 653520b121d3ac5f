"""Which records are promises of the node that wrote them, and the bytes of each.

A promise is what a later word rests on and what nobody else can give back: a vote, an accepted proposal, a log that
was said to be held, an entry with a number of its own. Of such a record a node may never know less than it has spoken
of. A block that was decided is no promise: every colleague has it.

Which records of a protocol are promises, its `Model` says.

Not here: when a record is written (`consensus`, `office`), how its bytes are read again (`runtime.storage.restoring`).
"""

from collections.abc import Mapping
from dataclasses import dataclass
from types import MappingProxyType
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import Record
from ipchain.encoding import encode
from ipchain.office.messages import BlockRecord, SubmissionRecord
from ipchain.recovery.record_chain import Kind

KINDS: Final[Mapping[type[Record], Kind]] = MappingProxyType(
    {
        **{record: "safety" for model in MODELS.values() for record in model.safety_records},
        SubmissionRecord: "safety",  # signed, and its number used, by this office alone
        BlockRecord: "log",  # decided: every colleague can give it again
    }
)
"""Every kind of record that an office persists."""


@dataclass(frozen=True, slots=True)
class StoredRecord:
    """The canonical bytes of one record; `safety` when it is a promise."""

    kind: Kind
    body: bytes


def stored(record: Record) -> StoredRecord:
    """The canonical bytes of a record, with its kind. Raises KeyError for a record that is in no table: our bug."""
    return StoredRecord(KINDS[type(record)], encode(record))
