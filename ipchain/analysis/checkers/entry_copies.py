"""Deduplicates `EntryExecuted` events: every office reports each entry, and in a correct run the reports are equal.

A guarantee sets `counts_copies` if a report that differs from an earlier one only in its office is one more check and
cannot be its first violation. It then receives only the distinct reports of a finished run, and the number of copies.
"""

from collections.abc import Sequence
from typing import Final

from msgspec.structs import astuple

from ipchain.analysis.checkers.guarantees import GuaranteeChecker
from ipchain.analysis.checkers.verdict import TimedEvent
from ipchain.foundation.trace import EntryExecuted
from ipchain.foundation.trace.copies import Copies
from ipchain.foundation.trace.journal import Reader

MAX_CACHED_ENTRIES: Final = 4096
"""The cache is cleared beyond this size. The next report of a forgotten entry is checked in full."""


def build_deduplicating_reader(checkers: Sequence[GuaranteeChecker]) -> Reader:
    """Build one trace reader that feeds these checkers the distinct reports, and counts each copy as a check."""
    reports: dict[str, tuple[object, ...]] = {}

    def read(records: Sequence[TimedEvent]) -> None:
        if len(reports) > MAX_CACHED_ENTRIES:
            reports.clear()
        new_records = []
        copies = 0
        for record in records:
            event = record[1]
            if type(event) is Copies:
                copies += len(event.originals)
                continue
            if type(event) is EntryExecuted:
                report = astuple(event)[1:]  # all fields but the office
                if reports.get(event.entry) == report:
                    copies += 1
                    continue
                reports[event.entry] = report
            new_records.append(record)

        for checker in checkers:
            checker.tally.evaluation_count += copies
            for now, event in new_records:
                if handler := checker.handlers.get(type(event)):
                    handler(now, event)

    return {Copies, *(kind for checker in checkers for kind in checker.watches)}, read
