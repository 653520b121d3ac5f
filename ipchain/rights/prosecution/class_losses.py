"""What follows once a right has lost Nice classes, since the edition 2027-06.

A class that is cancelled at WIPO leaves every designation (Madrid Regulations Rule 25(1)(a)(v)), and a part ends with
its last class. The losses may lie in the registers of several ledgers, so each ledger derives both from its own copy.

Not here: the end of an opposition with its last class (`challenges`).
"""

from collections.abc import Mapping
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.dealings.split_by_offices import find_basic_right
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import Event
from ipchain.rights.office_law.calendar import LAST_DAY
from ipchain.rights.office_law.clauses import LAST_CLASS
from ipchain.rights.records.family import RightLookup
from ipchain.rights.records.parts import RegisterPart, apply_event, strike_classes
from ipchain.rights.records.right import EmptiedPart, Right
from ipchain.rights.records.ruling import RuleContext


def derive_class_losses(right: Right, find_right: RightLookup) -> Right:
    """Return the right with `cancelled_classes` and `emptied_parts` as its registers and basic mark give them."""
    international = right.international
    cancelled_days: dict[int, date] = {}
    fallen_days: dict[int, date] = {}
    filing_at_wipo = right.find_designation(INTERNATIONAL_BUREAU)
    is_filed_anew = filing_at_wipo is not None and not filing_at_wipo.inherits  # a part there is an earlier filing's
    if international is not None and international.basic_mark_office != INTERNATIONAL_BUREAU and not is_filed_anew:
        cancelled_days = _map_losses_at(INTERNATIONAL_BUREAU, right)
    if international is not None and (fallen_classes := right.list_classes_lost_with_basic_mark()):
        basic_days = _map_losses_at(international.basic_mark_office, find_basic_right(right, find_right) or right)
        fallen_days = {nice_class: day for nice_class, day in basic_days.items() if nice_class in fallen_classes}

    emptied_parts = []
    for part in (*right.parts, *right.tacit):
        if international is not None and part.route == international.route:
            emptied_part = _find_last_loss(right, part, cancelled_days, fallen_days)
        else:
            emptied_part = _find_last_loss(right, part, {}, {})
        if emptied_part is not None:
            emptied_parts.append(emptied_part)

    losses = (tuple(cancelled_days.items()), tuple(emptied_parts))
    if losses == (right.cancelled_classes, right.emptied_parts):
        return right
    return replace(right, cancelled_classes=losses[0], emptied_parts=losses[1])


def end_with_classes(
    right: Right, part: RegisterPart, classes: tuple[int, ...], event: Event, case: RuleContext
) -> RegisterPart:
    """End a part by an entry that takes its last classes, or that names none and so takes the whole part.

    If the entry was received before another class was lost, the part lasts until that loss.
    """
    end_day = find_end_day(right, part, case.today) if classes and case.law.has(LAST_CLASS) else case.today
    if end_day > case.today:
        part = strike_classes(part, right.list_remaining_classes(part), case.today)
    return apply_event(part, case.law.kinds[right.kind], event, end_day)


def find_end_day(right: Right, part: RegisterPart, today: date) -> date:
    """Find the day on which an act that counts from today ends a part: not before it lost its other classes."""
    loss_days = (day for nice_class, day in _map_losses(right, part).items() if nice_class in right.nice_classes)
    return max((today, *loss_days))


def _find_last_loss(
    right: Right, part: RegisterPart, cancelled_days: Mapping[int, date], fallen_days: Mapping[int, date]
) -> EmptiedPart | None:
    """Find when a part lost the last class that it had not sold. Return None if it still has one."""
    if not (part.struck_classes or cancelled_days or fallen_days):
        return None
    own_days = _map_losses(right, part)
    sold_classes = {nice_class for nice_class, _ in part.struck_classes}.difference(own_days)

    losses = []
    for nice_class in set(right.nice_classes) - sold_classes:
        day = min(days.get(nice_class, LAST_DAY) for days in (own_days, cancelled_days, fallen_days))
        has_fallen = nice_class not in own_days and fallen_days.get(nice_class) == day
        losses.append((day, has_fallen))
    last_day, has_fallen = max(losses, default=(LAST_DAY, False))
    return None if last_day == LAST_DAY else EmptiedPart(part.office, part.filed_on, last_day, has_fallen)


def _map_losses_at(office: OfficeId, right: Right) -> dict[int, date]:
    return next((_map_losses(right, part) for part in right.parts if part.office == office), {})


def _map_losses(right: Right, part: RegisterPart) -> dict[int, date]:
    """Map each class that a part's own register has struck, other than for a sale, to the day of the loss."""
    days = {nice_class: day for nice_class, day in part.struck_classes if day != LAST_DAY}

    # A challenged class is struck as of the start of proceedings, but lost on decision.
    for challenge in right.items.challenges:
        if challenge.office == part.office and challenge.ground != "title" and challenge.decided_on:
            for nice_class in days.keys() & challenge.lost:
                days[nice_class] = max(days[nice_class], challenge.decided_on)
    return days
