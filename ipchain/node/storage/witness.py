"""The witness file: the last record that sent messages may depend on.

Two slots of 4 KiB are written alternately and synced, after SQLite's commit and before any message. A slot has a
position and its chain value. At opening, the newest valid slot must lie on the database's chain; a shorter database has
lost records, even if SQLite finds no fault.

A power cut may tear the slot being written. The other stays valid, and no message depends on the torn one.

Not here: what a missing, damaged or leading witness means (`recovery.diagnosis`).
"""

from dataclasses import dataclass
from hashlib import blake2b
from typing import Final, NamedTuple

from ipchain.node.storage.folder import NodeFolder, OpenFile
from ipchain.office.recovery.record_chain import DIGEST_BYTES

WITNESS_FILE: Final = "safety.w"
SLOT_BYTES: Final = 4096
SLOTS: Final = 2

_MAGIC: Final = b"ipchain/witness1"
_CHECKSUM_BYTES: Final = 32
_FIELDS_BYTES: Final = len(_MAGIC) + DIGEST_BYTES + 8 + DIGEST_BYTES


class WitnessSlot(NamedTuple):
    """A position in the store and its chain value. Position 0 is before the first record."""

    position: int
    chain_hash: bytes


@dataclass(frozen=True, slots=True)
class WitnessState:
    """The file's newest valid slot (None if both are invalid), and the index of the slot to write next."""

    newest: WitnessSlot | None
    next_slot: int


def encode_slot(genesis: bytes, slot: WitnessSlot) -> bytes:
    """Encode a slot as 4 KiB: its fields, zero padding, and the BLAKE2b-256 checksum of both."""
    fields = _MAGIC + genesis + slot.position.to_bytes(8, "big") + slot.chain_hash
    front = fields.ljust(SLOT_BYTES - _CHECKSUM_BYTES, b"\0")
    return front + blake2b(front, digest_size=_CHECKSUM_BYTES).digest()


def decode_slot(genesis: bytes, raw: bytes) -> WitnessSlot | None:
    """Decode a slot; None if it is torn, damaged, or of another store."""
    front, checksum = raw[:-_CHECKSUM_BYTES], raw[-_CHECKSUM_BYTES:]
    if len(raw) != SLOT_BYTES or blake2b(front, digest_size=_CHECKSUM_BYTES).digest() != checksum:
        return None
    if not front.startswith(_MAGIC + genesis):
        return None
    numbers = front[len(_MAGIC) + DIGEST_BYTES : _FIELDS_BYTES]
    return WitnessSlot(int.from_bytes(numbers[:8], "big"), numbers[8:])


def parse_witness(genesis: bytes, raw: bytes) -> WitnessState:
    """Read both slots. The one to write next is never the newest valid one."""
    newest: WitnessSlot | None = None
    newest_index = SLOTS - 1
    for index in range(SLOTS):
        slot = decode_slot(genesis, raw[index * SLOT_BYTES : (index + 1) * SLOT_BYTES])
        if slot is not None and (newest is None or slot.position > newest.position):
            newest, newest_index = slot, index
    return WitnessState(newest, (newest_index + 1) % SLOTS)


def encode_witness(genesis: bytes, slot: WitnessSlot) -> bytes:
    """Encode a whole witness file, with this value in both slots."""
    return encode_slot(genesis, slot) * SLOTS


class WitnessFile:
    """The open witness file. `write` returns only when the slot is durable."""

    __slots__ = ("_file", "_genesis", "_next_slot")

    def __init__(self, folder: NodeFolder, genesis: bytes, next_slot: int) -> None:
        self._file: OpenFile = folder.open(WITNESS_FILE)
        self._genesis = genesis
        self._next_slot = next_slot

    def write(self, slot: WitnessSlot) -> None:
        """Allow messages to depend on all records up to here. Raises OSError, after which the store must stop."""
        self._file.write_at(self._next_slot * SLOT_BYTES, encode_slot(self._genesis, slot))
        self._file.sync()
        self._next_slot = (self._next_slot + 1) % SLOTS

    def rewrite(self, slot: WitnessSlot) -> None:
        """Write this value into both slots, one after the other."""
        for _ in range(SLOTS):
            self.write(slot)

    def close(self) -> None:
        """Close the file."""
        self._file.close()
