"""The log of a gateway's writes: one JSON object per line, with the name of the token but never its secret."""

import json
from collections.abc import Callable
from datetime import UTC, datetime


class WriteLog:
    """Logs each write before the office gets it, so that a crash of the gateway leaves no entry without a line.

    `write` returns 0 for a line that it drops. Unlike an office's log, this one has no rate limit.
    """

    def __init__(self, write: Callable[[str], object]) -> None:
        self._write = write
        self._dropped_line_count = 0

    def note(self, token_name: str, act: str, reference: str) -> None:
        """Write one line."""
        timestamp = datetime.now(UTC).isoformat(timespec="milliseconds").replace("+00:00", "Z")
        line: dict[str, object] = {"at": timestamp, "token": token_name, "act": act, "reference": reference}
        if self._dropped_line_count:
            line["lost_before"] = self._dropped_line_count

        is_dropped = self._write(json.dumps(line) + "\n") == 0
        self._dropped_line_count = self._dropped_line_count + 1 if is_dropped else 0
