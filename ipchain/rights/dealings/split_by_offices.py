"""The assignment of a right for some of its offices only: their parts become a separate right.

An assigned designation gets an international registration of its own. That is renewed separately, and still depends
on the basic mark (Madrid Protocol Art. 9 and 6(3)).

Not here: the checks that every assignment must pass (`dealing`).
"""

from collections.abc import Callable, Collection

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import LAST_DAY
from ipchain.rights.records.parts import RegisterPart, StatusChange, strike_classes
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import Entered, RuleContext
from ipchain.rights.records.title import Title


def split_off_offices(
    right: Right, offices: Collection[OfficeId], goods: tuple[int, ...], name: RightId, title: Title, case: RuleContext
) -> Entered:
    """Split off the live parts at these offices, or only these goods of them, under a new name and title."""
    assigned_parts = [part for part in right.list_live_parts(case.today) if part.office in offices]
    remainder = right
    for part in assigned_parts:
        # Assigned classes were not cancelled. With this date, no designation loses them with its basic mark.
        remainder = remainder.with_part(strike_classes(part, goods, LAST_DAY))

    fully_assigned_offices = {
        part.office for part in assigned_parts if not goods or set(right.list_remaining_classes(part)) <= set(goods)
    }
    remaining_parts = tuple(part for part in remainder.parts if part.office not in fully_assigned_offices)
    remainder = _replace_parts(remainder, remaining_parts, fully_assigned_offices)
    unrecorded_at = tuple(office for office in right.unrecorded_at if office not in fully_assigned_offices)
    remainder = replace(remainder, unrecorded_at=unrecorded_at)

    wipo_parts = [part for part in right.parts if part.office == INTERNATIONAL_BUREAU]
    other_offices = {part.office for part in right.parts}.difference(offices)
    divided = replace(
        _replace_parts(right, (*wipo_parts, *assigned_parts), other_offices),
        id=name,
        nice_classes=goods or right.nice_classes,
        title=title,
        unrecorded_at=tuple(sorted(set(offices) - {case.office})),
        pending_designations=(),
        tacit=(),
        goods=(),
        history=(*right.history, case.at),
        divided_from=right.id,
    )
    if case.law.has(clauses.RESOLVED_SCOPE):
        # The copy of WIPO's part keeps the decisions that date its lost classes.
        challenges = tuple(
            challenge
            for challenge in right.items.challenges
            if challenge.office not in other_offices or (challenge.office == INTERNATIONAL_BUREAU and challenge.lost)
        )
        divided = divided.with_items(challenges=challenges)
    return Entered(_link_to_sibling(remainder, divided), divided_right=_link_to_sibling(divided, remainder))


def pass_designations(split: Entered, right: Right) -> Entered:
    """Let the classes that were split off all parts of a right leave its unanswered designations too.

    Each of those offices then answers for both halves.
    """
    remainder = split.right
    division = split.divided_right
    assert division is not None, right.id
    division = replace(division, pending_designations=remainder.pending_designations, tacit=remainder.tacit)
    if right.international is not None and division.find_designation(right.international.basic_mark_office):
        division = replace(division, international=right.international)  # it will have a basic mark of its own

    remaining_goods = tuple(nice_class for nice_class in right.nice_classes if nice_class not in division.nice_classes)
    return Entered(replace(remainder, nice_classes=remaining_goods), divided_right=division)


def _replace_parts(right: Right, parts: tuple[RegisterPart, ...], dropped_offices: Collection[OfficeId]) -> Right:
    """Return the right with these parts, and without the challenges and interests at the dropped offices."""
    return replace(right, parts=parts).with_items(
        challenges=tuple(challenge for challenge in right.items.challenges if challenge.office not in dropped_offices),
        interests=tuple(interest for interest in right.items.interests if interest.office not in dropped_offices),
    )


def _link_to_sibling(right: Right, sibling: Right) -> Right:
    """Make one half of a split depend on the other, if only that other half has the basic mark.

    After a division by goods, neither may have it.
    """
    international = right.international
    if international is None or international.basic_right_id:
        return right
    if any(part.office == international.basic_mark_office for part in right.parts):
        return right

    sibling_offices = [part.office for part in sibling.parts]
    sibling_offices += (designation.office for designation in sibling.pending_designations if designation.inherits)
    return follow_basic_mark(sibling, right) if international.basic_mark_office in sibling_offices else right


def follow_basic_mark(basic_right: Right, right: Right) -> Right:
    """Copy into the right how the basic mark, which `basic_right` holds, will end if no further entry is made."""
    assert right.international is not None, right.id
    if any(part.office == right.international.basic_mark_office for part in basic_right.parts):
        # An imported basic mark does not know the registrations that rest on it.
        basic_right = replace(basic_right, international=replace(right.international, cessation=None, lost_classes=()))

    international = replace(
        right.international,
        basic_right_id=basic_right.id,
        cessation=basic_right.find_cessation(LAST_DAY),
        lost_classes=basic_right.list_classes_lost_with_basic_mark(),
    )
    return replace(right, international=international)


def find_basic_right(right: Right, find_right: Callable[[RightId], Right | None]) -> Right | None:
    """Find the right that now holds this right's basic mark, which may have been assigned more than once.

    None while an entry moves the basic mark, and has written only the right that it leaves. Writing the other one
    updates all dependants again.
    """
    if right.international is None:
        return None
    office = right.international.basic_mark_office
    holder: Right | None = right
    visited = set()
    while holder is not None and all(part.office != office for part in holder.parts):
        if holder.id in visited:
            return None
        visited.add(holder.id)
        holder = find_right(holder.international.basic_right_id) if holder.international else None
    return holder


def cancel_with_last_class(right: Right, find_right: Callable[[RightId], Right | None]) -> Right:
    """Cancel a right that has lost all its classes with a basic mark that lives on (Madrid Protocol Art. 6(3), (4)).

    Call it on the result of `follow_basic_mark`. The day comes from the basic mark, so all ledgers find the same one.
    """
    international = right.international
    if international is None or not right.nice_classes or set(right.nice_classes) - set(international.lost_classes):
        return right

    office = international.basic_mark_office
    basic_right = find_basic_right(right, find_right)
    if basic_right is None:
        return right

    # A challenged class is struck as of the start of proceedings, but lost on decision.
    loss_days = dict(next(part.struck_classes for part in basic_right.parts if part.office == office))
    for challenge in basic_right.items.challenges:
        if challenge.office == office and challenge.ground != "title" and challenge.decided_on:
            loss_days |= dict.fromkeys(challenge.lost, challenge.decided_on)

    cancelled_on = max(loss_days.get(nice_class, LAST_DAY) for nice_class in right.nice_classes)
    if international.cessation is not None and international.cessation.since <= cancelled_on:
        return right
    return replace(right, international=replace(international, cessation=StatusChange(State.CANCELLED, cancelled_on)))
