"""Account for every row of a register: it is imported, refused, repeated or skipped.

The counts start from the rows of the sheets, not from the records, so a row that no record takes cannot vanish.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from typing import Final

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import truncate
from ipchain.register_files.records import RegisterSheet, RowCounts, Skipped

_MAX_LISTED: Final = 10
_LOSS_PREFIX: Final = "skipped ({reason}): "
_TOLERATED_REASONS: Final = ("above the header", "hidden sheet", "no heading", "no record")
"""Release 0.6.0 passed these under `--strict`, so they must not fail it."""


def count_rows(sheets: Iterable[RegisterSheet], unread: Iterable[Skipped]) -> tuple[RowCounts, tuple[Skipped, ...]]:
    """Count the rows by outcome, and list all that is skipped: `unread`, and each row without another outcome."""
    counts: Counter[str] = Counter()
    skipped = list(unread)
    for sheet in sheets:
        skipped += sheet.skipped
        for row in sheet.rows:
            outcome = row.outcome or (row.joined_to.outcome if row.joined_to else None)
            if outcome is None:
                skipped.append(Skipped(row.file, row.row, "no matching record", row.fields.get("number", "")))
            elif outcome == "other office":
                skipped.append(Skipped(row.file, row.row, outcome, may_hold_data=False))
            else:
                counts[outcome] += 1
    return RowCounts(**counts, skipped=sum(1 for item in skipped if item.row)), tuple(skipped)


def describe_skipped(skipped: Iterable[Skipped]) -> Iterator[str]:
    """Yield one line for each reason, with the first files and rows."""
    groups: dict[str, dict[str, list[Skipped]]] = {}
    for item in skipped:
        groups.setdefault(item.reason, {}).setdefault(item.file, []).append(item)
    for reason, items_by_file in groups.items():
        files = format_short_list(map(_describe_file, items_by_file.values()), _MAX_LISTED)
        yield _LOSS_PREFIX.format(reason=reason) + files


def describe_possible_losses(skipped: Iterable[Skipped]) -> Iterator[str]:
    """Yield the notes on what is skipped although it may hold data of the register."""
    return describe_skipped(item for item in skipped if item.may_hold_data)


def is_tolerated_loss(note: str) -> bool:
    """Return whether a note names a loss that `--strict` accepts. A stored run has only the text of its notes."""
    return any(note.startswith(_LOSS_PREFIX.format(reason=reason)) for reason in _TOLERATED_REASONS)


def _describe_file(items: Sequence[Skipped]) -> str:
    places = []
    for item in items:
        text = f"'{truncate(item.text, 100)}'" if item.text else ""
        places.append(f"row {item.row} {text}".rstrip() if item.row else item.text)
    return f"{items[0].file} ({format_short_list(places, 5)})" if any(places) else items[0].file
