"""Which records are safety records, and their stored bytes.

A safety record is a promise that later messages depend on and that peers cannot restore: a vote, an accepted proposal,
an acknowledged log entry, a numbered entry of this office. A decided block is not one, because every peer has it. Each
`Model` lists the safety records of its protocol.

Not here: when a record is written (`consensus`, `office`), and decoding (`node.storage.record_codec`).
"""

from collections.abc import Mapping
from types import MappingProxyType
from typing import Final

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import Record
from ipchain.consensus.plugin_core import PluginRecord
from ipchain.foundation.encoding import encode
from ipchain.office.messages import BlockRecord, SubmissionRecord
from ipchain.office.recovery.record_chain import RecordKind

RECORD_KINDS: Final[Mapping[type[Record], RecordKind]] = MappingProxyType(
    {
        **{record: "safety" for model in MODELS.values() for record in model.safety_records},
        PluginRecord: "safety",
        SubmissionRecord: "safety",  # signed, and its number used, by this office alone
        BlockRecord: "log",  # every peer has it too
    }
)
"""The kind of every type of record that an office persists."""


class StoredRecord(Struct, frozen=True):
    """The canonical bytes of one record, and whether it is a `safety` record or a `log` record."""

    kind: RecordKind
    body: bytes


def encode_for_store(record: Record) -> StoredRecord:
    """Encode a record and look up its kind. Raises KeyError for a type missing from `RECORD_KINDS`."""
    return StoredRecord(RECORD_KINDS[type(record)], encode(record))
