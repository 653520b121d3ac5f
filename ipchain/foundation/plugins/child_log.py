"""Keeps the standard error of an external program, and picks the parts that explain why it failed.

Python prints the cause of a crash after the stack. Node, Go, Java and Rust print it before, and a program may log a lot
before that. So an excerpt has the first bytes since the last request, the last errors, and the end.
"""

import re
from typing import Final

_KEPT_BYTES: Final = 2**18
_PART_BYTES: Final = 400
_TAIL_BYTES: Final = 600
_MAX_ERRORS: Final = 2
_GAP: Final = b" [...] "

_ERROR_WORD: Final = re.compile(rb"(?:error|exception|panic|panicked|fatal|assertion)[:\] ]", re.IGNORECASE)
"""A frame of a stack has a dot or a parenthesis after such a word."""


class ChildLog:
    """The recent standard error of a program, in bounded memory."""

    def __init__(self) -> None:
        self._recent = bytearray()
        self._request_head = b""
        """The first bytes since the last request began. A long stack can push them out of `_recent`."""
        self._request_bytes = 0

    def begin_request(self) -> None:
        """Note that what follows is written during a new request."""
        self._request_head = b""
        self._request_bytes = 0

    def append(self, chunk: bytes) -> None:
        """Add what the program wrote."""
        self._request_head += chunk[: _PART_BYTES - len(self._request_head)]
        self._request_bytes += len(chunk)
        self._recent += chunk
        del self._recent[:-_KEPT_BYTES]

    def format_excerpt(self) -> str:
        """Join the parts that explain a failure, and mark the gaps. Empty if the program logged nothing."""
        log = bytes(self._recent)
        request_start = len(log) - self._request_bytes
        if request_start < 0:
            log = self._request_head + _GAP + log
            request_start = 0

        tail_start = max(0, len(log) - _TAIL_BYTES)
        spans = [(start, start + _PART_BYTES) for start in (request_start, *_find_last_errors(log))]
        parts: list[bytes] = []
        covered = 0
        for start, end in sorted([*spans, (tail_start, len(log))]):
            if parts and start > covered:
                parts.append(_GAP)
            parts.append(log[max(start, covered) : end])
            covered = max(covered, end)
        return b"".join(parts).decode(errors="replace").strip()


def _find_last_errors(log: bytes) -> list[int]:
    """Find the offsets of the last lines that name an error. A long line is quoted from shortly before that word."""
    offsets = []
    for match in list(_ERROR_WORD.finditer(log))[-_MAX_ERRORS:]:
        line_start = log.rfind(b"\n", 0, match.start()) + 1
        offsets.append(max(line_start, match.start() - _PART_BYTES // 2))
    return offsets
