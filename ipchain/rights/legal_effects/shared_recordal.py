"""Decides when another office's entry on the shared ledger counts as an office's own recordal.

That is the case only under the fact `ledger.counts_as_recordal`, which no real office's law has: a scenario assumes it.
The pattern is Madrid Protocol Art. 4, under which an entry at WIPO has the effect of a national one. Under one title
the fact changes no ruling and no state, only how effects and ranks are read. An office with a title of its own follows
such an entry in its register (`own_register`).
"""

from collections.abc import Iterable
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import Action, Assign, License
from ipchain.rights.legal_effects.legal_effect import COUNTS_AS_RECORDAL, IB_LICENCE_EFFECT, INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.legal_profile import LegalProfile, OppositionMode
from ipchain.rights.office_law.reasons import ALREADY_RECORDED
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right
from ipchain.rights.records.settling import find_first_protected_day
from ipchain.rights.view import Owners


def accepts_shared_entries(profile: LegalProfile) -> bool:
    """Return whether this law lets other offices' entries count. No without the fact, or a shared ledger."""
    fact = profile.facts.get(COUNTS_AS_RECORDAL)
    return fact is not None and bool(fact.value) and profile.registers != "separate"


def counts_as_recordal(action: Action, register: OfficeId, right: Right, profile: LegalProfile) -> bool:
    """Return whether this fact is what makes an accepted entry in another office's register count here."""
    if not isinstance(action, Assign | License) or not accepts_shared_entries(profile):
        return False
    if register != INTERNATIONAL_BUREAU or not profile.has(clauses.EFFECT_OF_WIPO_RECORDAL):
        return True
    # For a designation, WIPO's entry may count without it.
    counts_by_treaty = isinstance(action, Assign) or _get_value(IB_LICENCE_EFFECT, right, profile)
    return right.is_national_at(profile.office) or not counts_by_treaty


def find_first_recordal(
    shared_entry: RecordedAct, requests: Iterable[RecordedAct], right: Right, profile: LegalProfile
) -> RecordedAct:
    """Find what counts first here: a shared entry, dated by this office's law, or a further request for its assignment.

    Such a request is entered later, but may count from its receipt, as at WIPO. The shared entry does not postpone it.
    """
    if shared_entry.days:
        shared_entry = replace(shared_entry, days=shared_entry.days.under(profile, right, shared_entry.action))
    if not (isinstance(shared_entry.action, Assign) and profile.has(clauses.DAY_OF_EFFECT)):
        return shared_entry
    registers = {profile.office} if right.is_national_at(profile.office) else {profile.office, INTERNATIONAL_BUREAU}
    recordals = (act for act in requests if act.register in registers and act.refusal in {"", ALREADY_RECORDED})
    return min((shared_entry, *recordals), key=lambda act: act.recorded_on or date.max)


def is_register_open(action: Action, day: date, right: Right, profile: LegalProfile) -> bool:
    """Return whether this office still recorded such dealings on that day. Its law may end that with the grant."""
    verb = "license" if isinstance(action, License) else "assign"
    limit = _get_value(f"registers.KIND.records_until.{verb}", right, profile)
    part = right.find_part(profile.office, day) if limit and profile.has(clauses.RECORDAL_PERIOD) else None
    granted_on = find_first_protected_day(part) if part else None
    if part is None or granted_on is None or day < granted_on:
        return True

    opposition = profile.opposition.get(right.kind)
    if limit != "opposition-end" or opposition is None or opposition.mode.value is not OppositionMode.POST:
        return False
    is_opposed = any(
        challenge.decided_on is None or day <= challenge.decided_on
        for challenge in right.items.challenges
        if challenge.office == part.office and challenge.ground == "opposition"
    )
    return is_opposed or part.opposable_until is None or day < part.opposable_until


def find_obstacle_to_recordal(action: Action, owners: Owners, right: Right, profile: LegalProfile) -> str:
    """Return the reason for which this office records no such dealing, or "". A shared entry then does no more.

    `owners` are the owners of record before the entry.
    """
    if not isinstance(action, License):
        return ""
    unrecordable_sorts = {(sort.value.kind, sort.value.exclusive) for sort in profile.licence.unrecordable}
    if not _get_value("licence.recordable", right, profile) or (right.kind, action.exclusive) in unrecordable_sorts:
        return "licence-not-recordable"
    is_partial = bool(action.part_of) and not set(right.nice_classes) <= set(action.part_of)
    if is_partial and _get_value("licence.partial_goods", right, profile) is False:
        return "partial-not-allowed"
    is_sublicence = all(party != action.licensor for party, _, _ in owners)
    if is_sublicence and _get_value("licence.sublicence", right, profile) is False:
        return "sublicence-not-recordable"
    return ""


def _get_value(path: str, right: Right, profile: LegalProfile) -> object:
    fact = profile.fact(path, right.kind)
    return None if fact is None else fact.value
