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
    """What is remembered of one peer's frames."""

    __slots__ = ("_frames", "_highest", "_used", "_will", "newest_instance")

    def __init__(self) -> None:
        self._frames: dict[bytes, None] = {}
        """Digests, the oldest first."""
        self.newest_instance = -1
        """The highest instance of a validly signed frame; -1 before the first."""
        self._highest = -1
        self._will = -1
        """The sequence of the last `Gone` of the newest instance; -1 for none."""
        self._used = 0
        """Bit i is set when the number i below the highest was used."""

    def seen(self, header: Header, frame: bytes, *, is_will: bool = False) -> Reason | None:
        """Return why this frame is a replay, or None, and remember its digest."""
        digest = hashlib.blake2b(frame, digest_size=_DIGEST_BYTES).digest()
        if digest in self._frames:
            return Reason.DUPLICATE
        self._frames[digest] = None
        if len(self._frames) > REMEMBERED_FRAMES:
            del self._frames[next(iter(self._frames))]
        return self._number_used(header, is_will=is_will)

    def _number_used(self, header: Header, *, is_will: bool) -> Reason | None:
        if header.instance != self.newest_instance:
            return Reason.OLD_SESSION if header.instance < self.newest_instance else None
        if is_will:
            return None if header.sequence > self._will else Reason.DUPLICATE
        below = self._highest - header.sequence
        if below < 0:
            return None
        if below >= REMEMBERED_FRAMES:
            return Reason.OLD_SEQUENCE
        return Reason.DUPLICATE if self._used >> below & 1 else None

    def use_up(self, header: Header, *, is_will: bool = False) -> None:
        """Mark the number of the last frame as used, after its signature was verified."""
        self._frames.popitem()  # the bitmap replaces the digest
        instance, sequence = header.instance, header.sequence
        if instance > self.newest_instance:
            self.newest_instance = instance
            self._highest = sequence
            self._used = 1
            self._will = -1
        elif sequence > self._highest:
            step = sequence - self._highest
            # A step may be as large as a frame says; shifted by that much, a number would not fit in memory.
            self._used = (self._used << step & _WINDOW_MASK | 1) if step < REMEMBERED_FRAMES else 1
            self._highest = sequence
        elif self._highest - sequence < REMEMBERED_FRAMES:
            self._used |= 1 << self._highest - sequence
        if is_will:
            self._will = sequence
