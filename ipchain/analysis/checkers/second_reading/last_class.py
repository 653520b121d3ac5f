"""Tracks what ends with its last Nice class: a part, and an opposition to it.

One entry can take that class in other registers and other divisions too: at WIPO, with the basic mark, or by a sale.
"""

from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading import periods
from ipchain.analysis.checkers.second_reading.contract_history import list_descendants
from ipchain.analysis.checkers.second_reading.holders import list_divisions
from ipchain.analysis.checkers.second_reading.legal_days import NEVER
from ipchain.analysis.checkers.second_reading.record import (
    CONTESTED_STATES,
    LIVE_STATES,
    EntryContext,
    RightState,
    TrackedChallenge,
)
from ipchain.foundation.names import OfficeId


def apply_losses(case: EntryContext) -> None:
    """End the parts and oppositions that have no class left, in the entry's right and all its relatives."""
    family = case.original_record
    if not (family.offices_with_losses or family.has_partial_opposition):
        return

    # A single cause ends nothing that the entry's own event does not show.
    is_divided = any(list_divisions(family, case.book))
    cause_count = len(family.offices_with_losses) + family.has_partial_opposition + is_divided
    for record in list_descendants(family, case.book):
        if not record.contents_untracked_reason:
            for office in record.parts:
                _end_emptied_part(record, office)
                _end_oppositions(
                    replace(case, record=record, office=office),
                    is_shown=record is case.record and office == case.office,
                )
        elif (
            not record.periods_untracked_reason and cause_count + (record.contents_untracked_reason == "like-mark") > 1
        ):
            record.stop_tracking("basis", contents=False)


def _end_emptied_part(record: RightState, office: OfficeId) -> None:
    part = record.parts[office]
    if part.dates is None or part.dates.last_class_fall_day < NEVER or record.find_remaining_classes(office):
        return

    losses = [{nice_class: ended for nice_class, (_, ended) in part.lost_classes.items()}]
    if part.route == record.treaty_route:
        losses += (record.find_classes_lost_with_basis(), record.find_classes_lost_at_wipo())
    unsold_classes = (number for number in record.nice_classes if losses[0].get(number) != NEVER)
    loss_days = [min(days.get(number, NEVER) for days in losses) for number in unsold_classes]
    if loss_days and part.dates.termination_day == NEVER:
        part.dates.last_class_fall_day = max(*loss_days, part.dates.last_change_day)


def _end_oppositions(case: EntryContext, *, is_shown: bool) -> None:
    """End the oppositions without a class in one register. With `is_shown`, the event gives the part's new state."""
    record = case.record
    oppositions = _list_oppositions(case)
    remaining_classes = case.remaining_classes
    idle_oppositions = [
        challenge for challenge in oppositions if challenge.goods and remaining_classes.isdisjoint(challenge.goods)
    ]
    if not idle_oppositions or case.part.state not in LIVE_STATES or not remaining_classes:
        return
    if case.dates is not None and not case.dates.is_live_on(case.day):
        return
    for division in list_divisions(record, case.book):
        designation = division.pending_designations.get(case.office)
        if designation is not None and designation.is_inherited:
            return  # the office divides its part first

    for challenge in idle_oppositions:
        challenge.result = "lapsed"
        challenge.decision_day = max(case.day, challenge.filing_day)
    if len(idle_oppositions) < len(oppositions):
        return
    if case.dates is None:
        record.stop_tracking("periods-unknown")
        return

    was_registered = case.dates.registration_day < NEVER
    case.dates.last_change_day = max(case.dates.last_change_day, case.day)
    periods.resume(case.dates, replace(case, state_before="challenged" if was_registered else "opposed"))
    if not is_shown:
        case.part.state = "registered" if case.dates.stage == "protected" else "published"
    periods.update_lapse_day(case.book, record, case.office)


def drop_ended_oppositions(case: EntryContext) -> None:
    """Where the classes are not tracked, take from an entry's event that the partial oppositions here have ended."""
    if case.record.contents_untracked_reason and case.state_before in LIVE_STATES - CONTESTED_STATES:
        for challenge in _list_oppositions(case):
            if challenge.goods:
                challenge.result = "lapsed"


def _list_oppositions(case: EntryContext) -> list[TrackedChallenge]:
    return [
        challenge
        for challenge in case.record.challenges
        if (challenge.office, challenge.ground, challenge.result) == (case.office, "opposition", "pending")
    ]
