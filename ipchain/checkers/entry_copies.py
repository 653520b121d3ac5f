"""Spares guarantees the copies of an entry: every office reports each entry, and in a sound run they all say the same.

A guarantee sets `counts_copies` if an `EntryExecuted` that differs from an earlier one only in its office is one more
check and cannot be its first breach. It then gets each different report of a finished run, and the number of copies.
"""

from collections.abc import Sequence
from typing import Final

from msgspec.structs import astuple

from ipchain.checkers.guarantees import GuaranteeChecker
from ipchain.checkers.verdict import TimedEvent
from ipchain.trace import EntryExecuted
from ipchain.trace.copies import Copies
from ipchain.trace.journal import Reader

REMEMBERED: Final = 4096
"""So many entries are kept. The next report of a forgotten one is judged in full."""


def without_copies(checkers: Sequence[GuaranteeChecker]) -> Reader:
    """One reader for checkers whose guarantees count copies."""
    reports: dict[str, tuple[object, ...]] = {}

    def read(records: Sequence[TimedEvent]) -> None:
        if len(reports) > REMEMBERED:
            reports.clear()
        news, copies = [], 0
        for record in records:
            event = record[1]
            if type(event) is Copies:
                copies += len(event.originals)
                continue
            if type(event) is EntryExecuted:
                report = astuple(event)[1:]
                if reports.get(event.entry) == report:
                    copies += 1
                    continue
                reports[event.entry] = report
            news.append(record)
        for checker in checkers:
            checker.tally.checks += copies
            for now, event in news:
                if handler := checker.handlers.get(type(event)):
                    handler(now, event)

    return {Copies, *(kind for checker in checkers for kind in checker.watches)}, read
