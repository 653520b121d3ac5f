"""The kind or status that stands above some records: a sheet `Abandoned`, a list `utilityModels`, a gazette's part."""

import re
from collections.abc import Iterator, Sequence
from functools import lru_cache
from typing import Final

from ipchain.register_files.guessing import words_of
from ipchain.register_files.records import Fields, Hints, Sheet
from ipchain.register_files.statuses import is_dead, is_ended, kind_of, state_of
from ipchain.register_files.tables import as_value

_ANY_RIGHTS: Final = re.compile("(?:application|case|right|registration)?s?")


@lru_cache(maxsize=1024)
def said_by(heading: str) -> Fields:
    """The status, the kind, or both, as in `Granted patents`. Empty if the heading says anything else."""
    words = words_of(heading).split()
    for at in range(min(len(words), 5) + 1):
        status, noun = " ".join(words[:at]), " ".join(words[at:])
        kind = kind_of(noun.removesuffix("s"))
        if (kind or _ANY_RIGHTS.fullmatch(noun)) and (not status or state_of(status) or is_dead(status)):
            return {"status": status, "kind": kind.value if kind else ""}
    return {}


def take_headings(sheets: Sequence[Sheet], hints: Hints) -> Iterator[str]:
    """Give the rows what their headings say and no column does, and yield a note for each heading.

    One kind above all records shows little, because a gazette of patents has utility models too.
    """
    ignored = set(map(words_of, hints.ignore))
    for field in ("kind", "status"):
        rows = [row for sheet in sheets if _may_take(sheet, field, hints) for row in sheet.rows]
        nearest = {
            above: next((one for one in above[::-1] if said_by(one).get(field) and words_of(one) not in ignored), "")
            for above in {row.headings for row in rows}
        }
        words = {heading: said_by(heading)[field] for heading in nearest.values() if heading}
        if field == "kind":
            counts = len(set(words.values())) > 1
        else:
            has_ended = any(is_dead(word) or is_ended(state_of(word)) for word in words.values())
            counts = bool(len(set(nearest.values())) > 1 or hints.status or has_ended)
        for row in rows if counts else ():
            if (heading := nearest[row.headings]) and "state" not in row.fields:
                row.fields[field] = words[heading]
        for heading in sorted(words) if counts else ():
            yield f"the records below {as_value(heading)} have that {field}; if they have not, 'ignore' this heading"


def _may_take(sheet: Sheet, field: str, hints: Hints) -> bool:
    """A table that is only joined to the rights, such as `Oppositions`, does not give their status."""
    fields = set(sheet.columns.values())
    has_rights = ("owner" in fields or hints.owner) and (sheet.is_xml or not fields.isdisjoint(("words", "filed")))
    return field not in fields and bool(field == "kind" or has_rights)
