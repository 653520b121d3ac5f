"""Parse the priority claims, basic marks, pledges, next fee date and status date of a record.

A record is refused if one of the first three cannot be read. A date of a fee or status is then left out, with a note.
"""

import re
from collections.abc import Callable, Sequence
from datetime import date

from ipchain.problems import truncate
from ipchain.register_files import cells
from ipchain.register_files.records import VALUE_SEPARATOR, EarlierFiling, Fields, InvalidField, Pledge

DateParser = Callable[[str, str], date | None]
"""Parses a date, given the name and the text of its field."""

Particulars = tuple[tuple[EarlierFiling, ...], tuple[EarlierFiling, ...], tuple[Pledge, ...], date | None]


def parse_particulars(
    parts: Sequence[tuple[str, Fields]], parse_date: DateParser, notes: dict[str, None], *, is_lenient: bool
) -> Particulars:
    """Return the priority claims, the basic marks, the pledges, and the day on which the next fee is due.

    `parts` are the record's rows and elements, each with its file. Raises InvalidField, unless `is_lenient`.
    """
    priorities: list[EarlierFiling] = []
    basic_marks = []
    pledges: dict[tuple[str, Pledge], None] = {}  # equal pledges with two identifiers are two
    fee_due = None
    for _, part in parts:
        try:
            if "priority_date" in part:
                claims = (
                    part | {"priority_date": day} for day in re.split(f"[;{VALUE_SEPARATOR}] *", part["priority_date"])
                )
                priorities += (_parse_earlier_filing(claim, "priority", parse_date) for claim in claims)
            if "basic_number" in part:
                basic_marks.append(_parse_earlier_filing(part, "basic", parse_date))
            if "pledgee" in part:
                pledges |= {(part.get("identifier", ""), pledge): None for pledge in _parse_pledges(part, parse_date)}
            if "fee_due" in part:
                fee_due = parse_date("fee_due", part["fee_due"])
        except InvalidField as fault:
            if fault.field != "fee_due" and not is_lenient:
                raise
            notes[_describe_fault(fault)] = None
    return tuple(dict.fromkeys(priorities)), tuple(basic_marks), tuple(pledge for _, pledge in pledges), fee_due


def parse_state_date(
    text: str, parse_date: DateParser, filed: date | None, today: date, notes: dict[str, None]
) -> date | None:
    """Return the day on which a right entered its state, if it is stated and possible."""
    try:
        day = parse_date("state_since", text) if text else None
    except InvalidField as fault:
        notes[_describe_fault(fault)] = None
        return None
    if day and not (filed or day) <= day <= today:
        notes["left out: the date of a status that is before the filing, or after the day of the import"] = None
        return None
    return day


def _describe_fault(fault: InvalidField) -> str:
    return f"left out: {fault.field} '{truncate(fault.value)}': {fault.reason}"


def _parse_earlier_filing(part: Fields, prefix: str, parse_date: DateParser) -> EarlierFiling:
    office = cells.parse_country(part.get(f"{prefix}_office", ""))
    number = part.get(f"{prefix}_number", "")
    filed_on = parse_date(f"{prefix}_date", part.get(f"{prefix}_date", ""))
    return EarlierFiling(office[:40], number[:100], filed_on)


def _parse_pledges(part: Fields, parse_date: DateParser) -> list[Pledge]:
    """Return one pledge for each creditor that the part names."""
    if cells.is_placeholder("pledgee", part["pledgee"].strip(VALUE_SEPARATOR)):
        raise InvalidField("pledgee", "", "the pledge names no creditor", "write the creditor")

    entered_on = parse_date("pledge_date", part["pledge_date"])
    classes = cells.parse_nice_classes(part.get("licence_classes", ""))
    return [
        Pledge(cells.parse_text("pledgee", name), entered_on, classes)
        for name in part["pledgee"].split(VALUE_SEPARATOR)
        if name
    ]
