"""Flatten a ledger's record of a shared right into rows of text, so that ledgers can be compared after a run."""

from collections.abc import Iterator

from msgspec.structs import astuple

from ipchain.rights.office_law.calendar import day_after
from ipchain.rights.view import RightView


def list_record_rows(view: RightView) -> tuple[tuple[str, str], ...]:
    """List the rows of a record, sorted. Each pairs a category of a link's `shares` setting with one item as text."""
    rows = ((str(category), " ".join(map(str, values))) for category, *values in _iter_rows(view))
    return tuple(sorted(rows))


def _iter_rows(view: RightView) -> Iterator[tuple[object, ...]]:
    yield "title", sorted(view.owners), view.nice_classes, view.words

    classes = dict(view.classes)
    for office, state in view.statuses:
        yield "parts", office, state, classes.get(office), "frozen" if office in view.frozen_at else "free"
    yield from (("parts", office, "asked") for office in view.awaiting)
    for challenge_or_use in (*view.challenges, *view.uses):
        yield "parts", *astuple(challenge_or_use)

    for licence in view.licences:
        over_on = licence.until and day_after(licence.until)  # as the ledger stores it
        terms = (licence.territory, licence.exclusive, licence.begins, over_on, licence.conflicts)
        yield "licences", licence.number, licence.office, licence.licensor, licence.licensee, *terms
    for interest, _ in view.interests:
        yield "interests", interest.office, interest.reference, interest.sort, interest.holder
    for deposit in view.deposits:
        yield "deposits", *astuple(deposit)
