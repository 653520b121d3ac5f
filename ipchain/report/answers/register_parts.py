"""Selects the parts of a right that a question covers.

A right has one `RegisterPart` in each register that holds it. A partial assignment splits off a division, which is a
right of its own with an id such as `mark/2`. The unsold classes are the Nice classes that no division has taken.
"""

from datetime import date

from ipchain.foundation.names import OfficeId
from ipchain.report.answers import (
    scope,
)
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.simulator.facts.run_facts import RunFacts


def list_unsold_classes(right: Right, part: RegisterPart, day: date) -> tuple[int, ...]:
    """List the classes of a part that no division has taken, whether or not they are still protected."""
    return tuple(number for number in right.nice_classes if not right.has_assigned_goods((number,), part.office, day))


def group_parts_by_office(
    run: RunFacts, right_id: str, at_office: str = ""
) -> dict[OfficeId, list[tuple[Right, RegisterPart]]]:
    """Group the parts of a right and its divisions by office.

    The International Bureau has no territory, so it is left out unless no other office has a part.
    """
    parts_by_office: dict[OfficeId, list[tuple[Right, RegisterPart]]] = {}
    for right in run.law.list_with_divisions(right_id):
        for part in list_territorial_parts(run, right, at_office):
            parts_by_office.setdefault(part.office, []).append((right, part))

    territorial_parts = {office: parts for office, parts in parts_by_office.items() if office != INTERNATIONAL_BUREAU}
    return territorial_parts or parts_by_office


def list_territorial_parts(
    run: RunFacts, right: Right, at_office: str = "", day: date | None = None
) -> list[RegisterPart]:
    """List the right's parts at the offices in question (`scope.list_offices`), on this day or the run's last."""
    offices = scope.list_offices(run, right, at_office, day)
    return [part for part in right.list_parts_on(day or run.end_date) if part.office in offices]
