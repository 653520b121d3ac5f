"""Replay protection: accepts each frame of a peer once, with bounded memory.

A cache holds the digests of recent frames without a valid signature, so that a copy costs no signature check; garbage
can flush it. Valid frames are tracked by number, which garbage cannot affect: the newest instance, its highest
sequence, and a bitmap of the sequences below it. Frames of a lower instance are always rejected.

`Gone` is signed at connection time and published much later, so it is accepted once however old its sequence is.

The state does not survive a restart of the receiver. An old frame then looks like a late one, which every core
tolerates.
"""

import hashlib
from typing import Final

from ipchain.node.wire.frame import Header
from ipchain.node.wire.limits import REMEMBERED_FRAMES
from ipchain.node.wire.reasons import Reason

_DIGEST_BYTES: Final = 16
_WINDOW_MASK: Final = (1 << REMEMBERED_FRAMES) - 1


class ReplayWindow:
    """The recent digests and the used sequence numbers of one peer's frames."""

    __slots__ = ("_highest_sequence", "_last_will_sequence", "_recent_digests", "_used_bitmap", "newest_instance")

    def __init__(self) -> None:
        self._recent_digests: dict[bytes, None] = {}
        """Digests, the oldest first."""
        self.newest_instance = -1
        """The highest instance of a validly signed frame; -1 before the first."""
        self._highest_sequence = -1
        self._last_will_sequence = -1
        """The sequence of the last `Gone` of the newest instance; -1 for none."""
        self._used_bitmap = 0
        """Bit i is set when the number i below the highest was used."""

    def check_replay(self, header: Header, frame: bytes, *, is_will: bool = False) -> Reason | None:
        """Return why this frame is a replay, or None, and remember its digest."""
        digest = hashlib.blake2b(frame, digest_size=_DIGEST_BYTES).digest()
        if digest in self._recent_digests:
            return Reason.DUPLICATE
        self._recent_digests[digest] = None
        if len(self._recent_digests) > REMEMBERED_FRAMES:
            del self._recent_digests[next(iter(self._recent_digests))]
        return self._check_sequence(header, is_will=is_will)

    def _check_sequence(self, header: Header, *, is_will: bool) -> Reason | None:
        if header.instance != self.newest_instance:
            return Reason.OLD_SESSION if header.instance < self.newest_instance else None
        if is_will:
            return None if header.sequence > self._last_will_sequence else Reason.DUPLICATE
        below = self._highest_sequence - header.sequence
        if below < 0:
            return None
        if below >= REMEMBERED_FRAMES:
            return Reason.OLD_SEQUENCE
        return Reason.DUPLICATE if self._used_bitmap >> below & 1 else None

    def mark_used(self, header: Header, *, is_will: bool = False) -> None:
        """Mark the number of the last frame as used, after its signature was verified."""
        self._recent_digests.popitem()  # the bitmap replaces the digest
        instance, sequence = header.instance, header.sequence
        if instance > self.newest_instance:
            self.newest_instance = instance
            self._highest_sequence = sequence
            self._used_bitmap = 1
            self._last_will_sequence = -1
        elif sequence > self._highest_sequence:
            step = sequence - self._highest_sequence
            # A step may be as large as a frame says; shifted by that much, a number would not fit in memory.
            self._used_bitmap = (self._used_bitmap << step & _WINDOW_MASK | 1) if step < REMEMBERED_FRAMES else 1
            self._highest_sequence = sequence
        elif self._highest_sequence - sequence < REMEMBERED_FRAMES:
            self._used_bitmap |= 1 << self._highest_sequence - sequence
        if is_will:
            self._last_will_sequence = sequence
