"""Judges the dealings that an office's law does not allow: in a kind of right, or in an application for it.

The register refuses a dealing in a right that is not `transferable` or `licensable`. It accepts one in an application,
and `registers.KIND.application` then decides what that is worth. A succession is never barred.
"""

from collections.abc import Sequence
from datetime import date
from typing import Final

from msgspec.structs import replace

from ipchain.rights.actions import Assign, License, Pledge
from ipchain.rights.legal_effects.dealing_law import Rule, find_application_rule, find_rule
from ipchain.rights.legal_effects.legal_effect import NO_LIMIT, LegalEffect, cite_rule
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.items import Interest
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.records.settling import find_first_protected_day

_LIMITS_IN_APPLICATION: Final = {
    "barred": LegalEffect(None, "no", None, "barred-in-application", validity="not-passed"),
    "not-provided": LegalEffect(None, "unknown", None, "not-provided-in-application"),
}
"""What is left of a dealing in an application, by the value of the fact. One that is `allowed` has no limit."""


def judge_bars(right: Right, acts: Sequence[RecordedAct], profile: LegalProfile, on: date) -> dict[str, LegalEffect]:
    """Map the reference of each dealing that this office's law bars, or may bar, to the most effect that it has."""
    limits = {}
    for act in acts:
        if limit := judge_bar(act, right, profile, on):
            limits[act.reference] = limit
    return limits


def judge_bar(act: RecordedAct, right: Right, profile: LegalProfile, on: date) -> LegalEffect | None:
    """Find the most effect that a bar in this office's law leaves to a dealing. Return None if there is no bar.

    The grant does not cure an entry that this office could not have made. One in another register, such as WIPO's
    recordal of a licence for a designation, counts from the grant at the earliest.
    """
    if prohibition := _find_prohibition(act, right, profile):
        return LegalEffect(None, "no", None, "barred-for-kind", grounds=cite_rule(prohibition), validity="not-passed")

    rule = find_rule_for_application(act, right, profile, on)
    if rule is None or rule.value not in _LIMITS_IN_APPLICATION:
        return None
    granted_on = _find_day_of_grant(right, profile, on)
    if granted_on is not None and act.register != profile.office:
        return replace(NO_LIMIT, since=granted_on)
    return replace(_LIMITS_IN_APPLICATION[rule.value], grounds=cite_rule(rule))


def find_rule_for_application(act: RecordedAct, right: Right, profile: LegalProfile, on: date) -> Rule | None:
    """Find the office's rule for a dealing before the grant. None if it was later, or there is no rule."""
    action = act.action
    if isinstance(action, License):
        rule = find_application_rule(profile, right.kind, "license", is_exclusive=action.exclusive)
    elif isinstance(action, Pledge):
        rule = find_application_rule(profile, right.kind, "pledge")
    elif isinstance(action, Assign) and not action.inherited:
        rule = find_application_rule(profile, right.kind, "assign")
    else:
        return None
    if rule.value is None or action.ordered:
        return None
    return rule if _precedes_grant(_find_day_that_counts(act), right, profile, on) else None


def is_barred_pledge(
    interest: Interest, right: Right, profile: LegalProfile, on: date, acts: Sequence[RecordedAct] = ()
) -> bool:
    """Return whether an interest is the pledge of an application under a law that bars that, or may.

    Unless its act is among `acts`, it is dated as the ledger dated its entry.
    """
    if interest.sort != "pledge":
        return False
    if find_application_rule(profile, right.kind, "pledge").value not in _LIMITS_IN_APPLICATION:
        return False
    days = (_find_day_that_counts(act) for act in acts if act.reference == interest.reference)
    return _precedes_grant(next(days, interest.entered_on or on), right, profile, on)


def _find_day_that_counts(act: RecordedAct) -> date:
    """Find the day from which the recordal counts, or the day in question if it does not count yet."""
    return act.recorded_on or act.pending_on or act.executed_on


def _find_prohibition(act: RecordedAct, right: Right, profile: LegalProfile) -> Rule | None:
    """Find the rule that forbids a refused dealing for this kind of right. An accepted one was allowed at its time."""
    action = act.action
    if not act.refusal or not isinstance(action, Assign | License | Pledge):
        return None
    if isinstance(action, Assign) and action.inherited:
        return None
    key = "licensable" if isinstance(action, License) else "transferable"
    rule = find_rule(profile, right.kind, f"registers.KIND.{key}")
    return rule if rule.value is False else None


def _precedes_grant(day: date, right: Right, profile: LegalProfile, on: date) -> bool:
    """Return whether this office had not yet granted the right by the end of that day."""
    part = right.find_part(profile.office, on)
    if part is None:
        return right.find_designation(profile.office) is not None
    granted_on = find_first_protected_day(part)
    if granted_on is None:
        return part.is_live or part.has_ended_as_application
    return day < granted_on


def _find_day_of_grant(right: Right, profile: LegalProfile, on: date) -> date | None:
    part = right.find_part(profile.office, on)
    return find_first_protected_day(part) if part else None
