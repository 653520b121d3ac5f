"""The limits of the wire; docs/reference/wire.md explains them. Sizes are bytes, times microseconds.

Each limit is checked before anything of that size is allocated.
"""

from typing import Final

from ipchain.foundation.names import SECOND, Micros

KIB: Final = 1024
MIB: Final = 1024 * KIB

# ---- one frame ----------------------------------------------------------------------------------

MAX_FRAME_BYTES: Final = 256 * KIB
"""Header, payload and signature together. Also the limit for a publish that carries several frames."""

MAX_STRING_BYTES: Final = 192 * KIB
"""One text or one binary inside a payload."""

MAX_DEPTH: Final = 16
"""Arrays inside arrays; the outermost counts 1."""

MAX_ITEMS: Final = 8_192
"""Values in one payload, arrays included."""

MAX_ENTRIES: Final = 2_000
"""Entries in one batch or relay, and log entries in one append. More would not fit MOST_ITEMS."""

MAX_MEMBERS: Final = 1_024
"""Signers of one certificate."""

MAX_VIEWS_AHEAD: Final = 64
"""How far the view of a vote may be ahead of the receiver's."""

# ---- one peer -----------------------------------------------------------------------------------

REMEMBERED_FRAMES: Final = 8_192
"""Digests of frames in the duplicate cache; also the window of sequence numbers."""

BAD_SIGNATURES: Final = 100
BAD_SIGNATURES_WITHIN_US: Final[Micros] = 10 * SECOND
MUTE_US: Final[Micros] = 60 * SECOND
"""A peer with `BAD_SIGNATURES` invalid signatures in the interval above is ignored for this long."""

MAX_QUEUED: Final = 1_024
MAX_QUEUED_BYTES: Final = 8 * MIB
"""Opened messages that wait, for each peer and class of traffic."""
