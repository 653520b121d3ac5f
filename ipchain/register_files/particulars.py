"""The priorities, basic marks and pledges of a record.

A right is taken without one of these that cannot be read, and a note says so.
"""

from collections.abc import Callable, Sequence
from datetime import date

from ipchain.problems import truncate
from ipchain.register_files import cells
from ipchain.register_files.records import AND, EarlierFiling, Fields, InvalidField, Pledge

DateOf = Callable[[str, str], date | None]
"""From the name and the text of a field."""

Particulars = tuple[tuple[EarlierFiling, ...], tuple[EarlierFiling, ...], tuple[Pledge, ...], date | None]


def particulars_in(parts: Sequence[tuple[str, Fields]], date_of: DateOf, notes: dict[str, None]) -> Particulars:
    """The priorities, the basic marks, the pledges, and the day on which the next fee is due."""
    priorities, basic_marks, pledges, fee_due = [], [], list[Pledge](), None
    for _, part in parts:
        try:
            if "priority_date" in part:
                priorities.append(_earlier(part, "priority", date_of))
            if "basic_number" in part:
                basic_marks.append(_earlier(part, "basic", date_of))
            if "pledgee" in part:
                pledges += _pledges(part, date_of)
            if "fee_due" in part:
                fee_due = date_of("fee_due", part["fee_due"])
        except InvalidField as fault:
            if len(notes) < 100:
                notes[f"left out: {fault.name} '{truncate(fault.value)}': {fault.why}"] = None
    return tuple(dict.fromkeys(priorities)), tuple(basic_marks), tuple(dict.fromkeys(pledges)), fee_due


def _earlier(part: Fields, sort: str, date_of: DateOf) -> EarlierFiling:
    office, number = cells.country_in(part.get(f"{sort}_office", "")), part.get(f"{sort}_number", "")
    return EarlierFiling(office[:40], number[:100], date_of(f"{sort}_date", part.get(f"{sort}_date", "")))


def _pledges(part: Fields, date_of: DateOf) -> list[Pledge]:
    if not part["pledgee"].strip(AND):
        raise InvalidField("pledgee", "", "the pledge names no creditor", "write the creditor")
    day, classes = date_of("pledge_date", part["pledge_date"]), cells.classes_in(part.get("licence_classes", ""))
    return [Pledge(cells.text_in("pledgee", name), day, classes) for name in part["pledgee"].split(AND) if name]
