"""Finds the territories that a licence has lost between its contract and its recordal.

A licence ends territory by territory, so such a loss is no bar to its recordal for the others. The licence keeps its
whole territory on the record: its ends are computed on reading, and a restoration revives it.
"""

from collections.abc import Iterable
from datetime import date

from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import License
from ipchain.rights.office_law import clauses
from ipchain.rights.records.family import walk_family
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import RuleContext


def find_lost_offices(
    act: License, territory: tuple[OfficeId, ...], signed_on: date, case: RuleContext, right: Right
) -> set[OfficeId]:
    """Find the other offices at which licensed goods were lost since the contract. Empty if no office is intact."""
    if len(territory) < 2 or not case.law.has(clauses.LICENCE_ENDS_WITH_RIGHT):
        return set()
    offices = {
        office for office in territory if office != case.office and _is_lost(act, office, signed_on, case, right)
    }
    return offices if len(offices) < len(territory) else set()


def has_ended_since(act: License, office: OfficeId, family: Iterable[Right], case: RuleContext) -> bool:
    """Return whether the licensor has a division whose part at this office has ended since the contract."""
    for right in family:
        part = right.find_part(office, case.today)
        if part is None or part.is_live or not right.get_title_at(office).share_of(act.licensor):
            continue
        end = right.without_retroactivity().find_end_at(office, case.today, act.part_of)
        if (
            end
            and 0 < act.signed_on < end.day.toordinal()
            and not right.has_assigned_goods(act.part_of, office, case.today)
        ):
            return True
    return False


def _is_lost(act: License, office: OfficeId, signed_on: date, case: RuleContext, right: Right) -> bool:
    today = case.today
    if right.find_former_part(office, case.at.entry, signed_on, today):
        return True
    part = right.find_part(office, today)
    if part is None:
        family = walk_family(case.named_right, case.ledger.right)
        if case.is_slice and has_ended_since(act, office, family, case):
            return True
        return office not in right.remote_offices and _was_recorded_for(office, act, signed_on, case, right)

    # A designation stays live if it has lost some classes itself, and the others with its basic mark.
    has_no_classes = bool(right.nice_classes) and not right.list_remaining_classes(part)
    end_days = []
    single_classes: list[tuple[int, ...]] = [(nice_class,) for nice_class in act.part_of]
    for goods in single_classes or [()]:
        if right.has_assigned_goods(goods, office, today):
            return _was_recorded_for(office, act, signed_on, case, right)
        if end := right.without_retroactivity().find_end_at(office, today, goods):
            end_days.append(end.day)
        elif has_no_classes and case.law.has(clauses.LAST_CLASS):
            end_days.append(right.without_retroactivity().find_loss_of_goods(part, goods or right.nice_classes, today))
    if not end_days:
        return False
    return signed_on < min(end_days) or _was_recorded_for(office, act, signed_on, case, right)


def _was_recorded_for(office: OfficeId, act: License, signed_on: date, case: RuleContext, right: Right) -> bool:
    """Return whether another register has the parties' licence of that day for this office, and so has checked it."""
    goods = set() if set(act.part_of) >= set(right.nice_classes) else set(act.part_of)
    return any(
        (licence.licensor, licence.licensee, licence.begins_on) == (act.licensor, act.licensee, signed_on)
        for licence in right.licences
        if licence.office != case.office and office in licence.territory and goods <= set(licence.goods)
    )
