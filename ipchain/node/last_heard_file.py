"""Keeps the proof of each peer's latest frame across restarts, so that a rollback is found after all have restarted.

The file has one slot per peer. It is written before the frame is handled, but not synced: it survives a crash of the
process, while a power cut can lose the latest writes. Proofs are signed, so a damaged slot counts as empty.
"""

import os
from collections.abc import Sequence
from contextlib import suppress
from pathlib import Path
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.node.wire.last_heard import FRAME_PROOF_BYTES

LAST_HEARD_FILE: Final = "last-heard"


class LastHeardFile:
    """`proofs` are the contents of the slots, unverified. Disk errors are left to the store to report."""

    def __init__(self, folder: Path, peers: Sequence[OfficeId]) -> None:
        self._offsets = {peer: slot * FRAME_PROOF_BYTES for slot, peer in enumerate(peers)}
        self._file: int | None = None
        self.proofs: dict[OfficeId, bytes] = {}
        with suppress(OSError):
            self._file = os.open(folder / LAST_HEARD_FILE, os.O_RDWR | os.O_CREAT | os.O_NOFOLLOW, 0o600)
            self.proofs = {
                peer: os.pread(self._file, FRAME_PROOF_BYTES, offset) for peer, offset in self._offsets.items()
            }

    def write(self, peer: OfficeId, proof: bytes) -> None:
        """Replace the peer's slot, if the proof is new."""
        if proof != self.proofs.get(peer) and self._file is not None:
            self.proofs[peer] = proof
            with suppress(OSError):
                os.pwrite(self._file, proof, self._offsets[peer])

    def close(self) -> None:
        """Close the file; later writes are ignored."""
        if self._file is not None:
            os.close(self._file)
            self._file = None
