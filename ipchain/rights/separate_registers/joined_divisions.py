"""Adds one register's part to a division that another has split off for the same contract (`own_register`).

Each office divides only its own part, when it records an assignment of some classes or offices. The parts end up in one
division, so that its name, such as `nova/2`, means the same everywhere.
"""

from collections.abc import Collection, Iterable
from typing import Protocol

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.records.licences import Licence, renumber_licences
from ipchain.rights.records.right import InternationalRegistration, Right


class _Item(Protocol):
    @property
    def office(self) -> OfficeId: ...


def can_join(division: Right, split: Right) -> bool:
    """Return whether the parts that were just split off belong in this earlier division."""
    shared_offices = set(division.list_registers()).intersection(split.list_registers()) - {INTERNATIONAL_BUREAU}
    has_same_scope = (division.divided_from, division.nice_classes) == (split.divided_from, split.nice_classes)
    return has_same_scope and not shared_offices


def join_division(division: Right, split: Right, offices: Collection[OfficeId]) -> Right:
    """Return the division with all that these offices' registers have in `split`. The caller sets the titles."""
    own, new = division.items, split.items
    royalties = _unite((duty for duty in own.duties if duty.royalty), (duty for duty in new.duties if duty.royalty))
    fees = _take_items(own.duties, new.duties, offices)
    joined = replace(
        division,
        parts=_take_items(division.parts, split.parts, offices),
        history=tuple(sorted({*division.history, *split.history}, key=lambda at: (at.height, at.index))),
        licences=_join_licences(division, split, offices),
        corrections=_unite(division.corrections, split.corrections),
        name_changes=_unite(division.name_changes, split.name_changes),
        recordals=_unite(division.recordals, split.recordals),
        former_parts=_take_items(division.former_parts, split.former_parts, offices),
    ).with_items(
        challenges=_take_items(own.challenges, new.challenges, offices),
        interests=_take_items(own.interests, new.interests, offices),
        uses=_take_items(own.uses, new.uses, offices),
        missing_facts=_unite(own.missing_facts, new.missing_facts),
        duties=(*(duty for duty in fees if not duty.royalty), *royalties),
        payments=_unite(own.payments, new.payments),
    )
    has_designations = any(not split.is_national_at(office) for office in offices)
    international = split.international if has_designations else division.international
    return replace(joined, international=international and _relink_basic_mark(international, joined))


def get_basic_right_id(right: Right) -> str:
    """Return the name of the other right that holds this one's basic mark. Empty if there is none."""
    return right.international.basic_right_id if right.international else ""


def rename_basic_right(right: Right, old_name: RightId, new_name: RightId) -> Right:
    """Let a right whose basic mark has joined a division depend on that division."""
    if right.international is None or right.international.basic_right_id != old_name:
        return right
    return replace(right, international=replace(right.international, basic_right_id=new_name))


def _relink_basic_mark(international: InternationalRegistration, right: Right) -> InternationalRegistration:
    """End the dependence on another right, if the basic mark is now in this one."""
    if all(part.office != international.basic_mark_office for part in right.parts):
        return international
    return replace(international, basic_right_id=RightId(""), cessation=None, lost_classes=())


def _take_items[ItemT: _Item](
    own: Iterable[ItemT], new: Iterable[ItemT], offices: Collection[OfficeId]
) -> tuple[ItemT, ...]:
    """Take these offices' items from `new`. The division's copies of them date from the first split."""
    return (*(item for item in own if item.office not in offices), *(item for item in new if item.office in offices))


def _unite[T](own: Iterable[T], new: Iterable[T]) -> tuple[T, ...]:
    return tuple(dict.fromkeys((*own, *new)))


def _join_licences(division: Right, split: Right, offices: Collection[OfficeId]) -> tuple[Licence, ...]:
    """Add the licences that the parent has gained since the first split, and take over these offices' ends."""
    known_numbers = {_identify(licence): licence.number for licence in division.licences}
    new_numbers: dict[int, int] = {}
    count = len(division.licences)
    taken_licences = []
    for licence in split.licences:
        number = known_numbers.get(_identify(licence))
        is_own = licence.office in offices
        if number is None and (is_own or not set(licence.territory).isdisjoint(offices)):
            count += 1
            number = count
            is_own = True
        if number is not None:
            new_numbers[licence.number] = number
        if is_own:
            taken_licences.append(licence)

    by_number = {licence.number: licence for licence in division.licences}
    by_number |= {licence.number: licence for licence in renumber_licences(taken_licences, new_numbers)}
    return tuple(by_number.values())


def _identify(licence: Licence) -> tuple[object, ...]:
    """Identify a licence across divisions. One import can bring several."""
    return licence.entry, licence.licensee, licence.territory, licence.goods, licence.begins_on
