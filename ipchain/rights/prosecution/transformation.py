"""Transformation of a Madrid designation into a national application (Madrid Protocol Art. 9quinquies).

When an international registration is cancelled because its basic mark has ceased, the holder may file the same mark
directly at a designated office, and keeps the rank that the designation had there.
"""

from collections.abc import Container
from datetime import date

from ipchain.rights.actions import Register
from ipchain.rights.dealings.split_by_offices import find_basic_right
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import day_before
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.legal_profile import Kind, Term
from ipchain.rights.prosecution.priority import are_words_different
from ipchain.rights.records.parts import StatusChange
from ipchain.rights.records.right import EarlierRightClaim, Right
from ipchain.rights.records.ruling import Refused, RuleContext


def judge_transformation(
    act: Register, kind: Kind, earlier_right: Right, time_limit: Term, case: RuleContext
) -> tuple[EarlierRightClaim, Grounds] | Refused:
    """Return the basis of a filing that transforms `earlier_right`, and the period in which it had to be filed.

    `time_limit` runs from the earliest cancellation of a class that the filing claims.
    """
    basic_right = earlier_right
    if case.law.has(clauses.TRANSFORMATION_AFTER_ASSIGNMENT):
        basic_right = find_basic_right(earlier_right, case.ledger.right) or earlier_right

    part = earlier_right.find_part(case.office, case.today)
    designation = earlier_right.find_designation(case.office)
    has_live_part = part is not None and part.is_live
    if designation is not None and designation.route == "madrid" and not has_live_part:
        designated_on = designation.asked_on
        priority_date = designation.priority_date
        cancellations = _find_cancellations(
            earlier_right, basic_right, dict(earlier_right.cancelled_classes), case.today
        )
    elif part is not None and part.route == "madrid":
        designated_on = part.filed_on
        priority_date = part.priority_date
        # A part that has ended for a reason of its own is not affected by later cancellations.
        has_ceased = part.status_history[-1] == earlier_right.find_cessation(case.today)
        is_affected = part.is_live or has_ceased or earlier_right.has_fallen_with_last_class(part)
        lived_until = case.today if is_affected else day_before(part.status_history[-1].since)
        other_losses = dict((*part.struck_classes, *earlier_right.cancelled_classes))
        cancellations = _find_cancellations(earlier_right, basic_right, other_losses, lived_until)
    else:
        return Refused("nothing-to-transform")

    if case.law.has(clauses.TRANSFORMATION_FROM_FIRST_END):
        cancellations = _limit_to_registration(cancellations, earlier_right.find_cessation(case.today))
    # A class that the basic mark lost earlier was never designated.
    cancellations = {nice_class: day for nice_class, day in cancellations.items() if day >= designated_on}
    if not cancellations:
        return Refused("nothing-to-transform")
    if not earlier_right.title.share_of(act.owner):
        return Refused("not-owner")
    if are_words_different(act.words, earlier_right.words):
        return Refused("other-mark")
    classes = tuple(sorted(act.nice_classes or cancellations.keys() - {0}))
    if not cancellations.keys() >= set(classes):
        return Refused("goods-outside-right")

    first_cancelled_on = min(cancellations[nice_class] for nice_class in classes or cancellations)
    period = case.law.build_period(clauses.TRANSFORMATION, kind, first_cancelled_on, time_limit)
    if period.is_over(case.today):
        return Refused("route-closed", period)

    rank_date = max(
        earlier_right.find_inherited_rank_date(priority_date, nice_class) or designated_on
        for nice_class in classes or (None,)
    )
    return EarlierRightClaim("transformation", earlier_right.id, rank_date, classes), period


def _limit_to_registration(cancellations: dict[int, date], cessation: StatusChange | None) -> dict[int, date]:
    """Let no class fall after the international registration has ended. One that it had then was lost with it."""
    if cessation is None:
        return cancellations
    if cessation.state is State.CANCELLED:
        return {nice_class: min(day, cessation.since) for nice_class, day in cancellations.items()}
    # The holder has renounced it, which is no cancellation at the request of the office of origin.
    return {nice_class: day for nice_class, day in cancellations.items() if day <= cessation.since}


def _find_cancellations(
    right: Right, basic_right: Right, excluded_classes: Container[int], on: date
) -> dict[int, date]:
    """Map each Nice class that a designation has lost with its basic mark by this date to the day of the loss.

    `basic_right` holds the basic mark. The class 0 stands for a mark without classes.
    """
    international = right.international
    cessation = right.find_cessation(on)
    basic_part = basic_right.find_part(international.basic_mark_office, on) if international else None
    if international is None or basic_part is None:
        return {}

    cancellations: dict[int, date] = {}
    if cessation and cessation.state is State.CANCELLED:
        cancellations = dict.fromkeys(right.nice_classes or (0,), cessation.since)

    decision_dates = {
        nice_class: challenge.decided_on
        for challenge in basic_right.items.challenges
        if challenge.office == basic_part.office
        for nice_class in challenge.lost
    }
    for nice_class, proceedings_began_on in basic_part.struck_classes:
        if basic_right is not right and nice_class not in right.nice_classes:
            continue  # it was not assigned with the designation
        if basic_part.office == INTERNATIONAL_BUREAU:
            if nice_class in decision_dates:
                cancellations[nice_class] = decision_dates[nice_class] or proceedings_began_on
            else:
                cancellations.pop(nice_class, None)  # the holder renounced it
        elif proceedings_began_on < international.independent_from:
            cancellations[nice_class] = decision_dates.get(nice_class) or proceedings_began_on

    return {
        nice_class: day for nice_class, day in cancellations.items() if nice_class not in excluded_classes and day <= on
    }
