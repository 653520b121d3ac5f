"""Where the simulated law ends, and why. Answers, expectations, reports and the gateway all take it from here.

Outside the scope nothing is known, under every edition of the law: the scope changes no entry and no state root.
`docs/concepts/scope.md` states it for users.

Not here: a fact that an office's file lacks (`missing_law`), the effect of single acts (`scope_of_effects`), and
the EPO's recordals (`european_recordal`).
"""

import dataclasses
from collections.abc import Collection, Iterator, Mapping, Sequence
from datetime import date
from typing import Final, Literal

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import Action, Assign, Extend, Record
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import Kind, LegalProfile, Term
from ipchain.rights.office_law.treaty_states import (
    EPC_STATES,
    EPO,
    EUROPEAN_PATENT_STATES,
    HAGUE_DECLARING_STATES,
    UNLISTED_HOMES,
)
from ipchain.rights.prosecution.priority import get_priority_date
from ipchain.rights.prosecution.routes import find_entry_period
from ipchain.rights.records.family import is_within
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Designation, Right
from ipchain.rights.records.settling import find_first_protected_day
from ipchain.rights.view import RightView

EUROPEAN_PATENT: Final = "european-patent"
EUROPEAN_RECORDAL: Final = "european-recordal"
EUROPEAN_TERRITORY: Final = "european-territory"
INTERNATIONAL_PHASE: Final = "international-phase"
HAGUE_DECLARATION: Final = "hague-declaration"
HOME_NOT_LISTED: Final = "home-not-listed"
WITHOUT_FILING: Final = "without-filing"
REGISTER_NOT_SHOWN: Final = "register-not-shown"
SCOPE_REASONS: Final = (
    EUROPEAN_PATENT,
    EUROPEAN_RECORDAL,
    EUROPEAN_TERRITORY,
    INTERNATIONAL_PHASE,
    HAGUE_DECLARATION,
    HOME_NOT_LISTED,
    WITHOUT_FILING,
    REGISTER_NOT_SHOWN,
)
"""Why something is outside the scope. Each is also one of `legal_effect.EFFECT_REASONS`."""

DEALINGS_NOT_SHARED: Final = "dealings-not-shared"
"""Why owners, or the effect of a dealing, are not known across a link. The right's status is."""

_REGIONAL_PHASE: Final = Term(months=31)
"""The time limit for entering the European phase (EPC Rule 159(1)), through which the PCT reaches every EPC state."""


class Absence(Struct, frozen=True):
    """A time in which an office could not write to the ledger, although it went on keeping its register.

    `returned_on` is None while it lasts. `missed_rights` are those on which the ledger refused the office's entries.
    With the cause `forged`, a thief wrote in the office's place, and only those rights are concerned.
    """

    office: OfficeId
    cause: Literal["left", "suspended", "never-joined", "forged"]
    since: date
    returned_on: date | None = None
    missed_rights: frozenset[str] = frozenset()


class ScopeLimit(Struct, frozen=True):
    """Why a right is outside the scope at one office. `absence` goes with the reason `REGISTER_NOT_SHOWN`."""

    reason: str
    absence: Absence | None = None

    def begins_after(self, day: date) -> bool:
        """Return whether the limit is an absence from the ledger that had not begun before this day."""
        return self.absence is not None and self.absence.cause != "never-joined" and day <= self.absence.since


def find_scope_limit(
    right: Right, office: OfficeId, profile: LegalProfile | None, on: date, absences: Collection[Absence] = ()
) -> ScopeLimit | None:
    """Find why neither the status of the right at this office is known, nor its owners, nor the effect of a dealing.

    `profile` is None for a state whose office takes no part. Return None if the right is within the scope there.
    """
    if reason := find_treaty_limit(right, office, profile, on):
        return ScopeLimit(reason)
    return find_register_limit(right, office, on, absences)


# ---- European patents and the PCT ---------------------------------------------------------------


def find_treaty_limit(right: Right, office: OfficeId, profile: LegalProfile | None, on: date) -> str:
    """Return the reason for which the right may exist at this office other than as the ledger shows it, or ""."""
    if right.kind in {Kind.WORK, Kind.SECRET}:
        return "" if right.find_part(office, on) else WITHOUT_FILING
    if right.kind not in {Kind.PATENT, Kind.UTILITY_MODEL} or right.find_validated_part(office):
        return ""
    part = right.find_part(office, on)
    designation = right.find_designation(office)
    requested_on = designation.asked_on if designation else part and part.filed_on
    if requested_on and is_validation(right, office, requested_on):
        return EUROPEAN_PATENT
    if designation or (part and part.is_live):
        return ""

    if is_european_patent_for(right, office, on):
        return EUROPEAN_PATENT
    if part is None and profile is not None and _can_enter_national_phase(right, profile, on):
        return INTERNATIONAL_PHASE
    return ""


def select_division_for(office: OfficeId, family: Sequence[Right]) -> Right:
    """Select the division that answers for this office: the first with a part there, or else the one at the EPO."""
    for register in (office, EPO) if office in EUROPEAN_PATENT_STATES else (office,):
        for right in family:
            if any(part.office == register for part in right.parts):
                return right
    return family[0]


def is_european_patent_for(right: Right, state: str, on: date) -> bool:
    """Return whether the right is live at the EPO, and so may have national effect in the state (EPC Art. 64, 74)."""
    part = right.find_part(EPO, on) if state in EUROPEAN_PATENT_STATES else None
    return part is not None and part.is_live


def find_european_grant(right: Right, on: date) -> date | None:
    """Find the day on which the EPO granted the right. Return None if it had not done so by `on`."""
    part = right.find_part(EPO, on)
    return find_first_protected_day(part) if part else None


def is_validation(right: Right, state: str, requested_on: date) -> bool:
    """Return whether an extension to the state on this day is an attempt to validate a granted European patent."""
    if state not in EUROPEAN_PATENT_STATES or state == right.origin or right.find_validated_part(state):
        return False
    part = right.find_part(EPO, requested_on)
    granted_on = find_european_grant(right, requested_on)
    if part is None or granted_on is None or requested_on < granted_on:
        return False
    # One extension to both the EPO and the state is no validation, even if the grant follows on the same day.
    return right.origin == EPO or part.filed_on < requested_on


def _can_enter_national_phase(right: Right, profile: LegalProfile, on: date) -> bool:
    """Return whether the time limit for this office still runs. Every first filing stands for an international one."""
    first_filing = right.find_part(right.origin, on)
    if first_filing is None or not first_filing.is_live or not profile.has(clauses.ROUTES):
        return False
    if right.kind not in profile.kinds and profile.office != INTERNATIONAL_BUREAU:
        return False

    law = build_office_law(profile)
    periods = [find_entry_period(right, Designation(profile.office, on, route="pct"), law)]
    if right.kind is Kind.PATENT and profile.office in EPC_STATES and right.find_part(EPO, on) is None:
        periods.append(law.build_period(clauses.NATIONAL_PHASE, right.kind, get_priority_date(right), _REGIONAL_PHASE))
    return any(period and not period.is_over(on) for period in periods)


# ---- changes of owner ---------------------------------------------------------------------------


def needs_documents_for_new_holder(right: Right, office: OfficeId) -> bool:
    """Return whether the right is a Hague designation of a state where WIPO's recordal alone does not count."""
    return office in HAGUE_DECLARING_STATES and right.find_route_to(office) == "hague"


def may_lack_entitlement(action: Action, right: Right, office: OfficeId) -> bool:
    """Return whether the action assigns a designation to a party whose home may be outside its treaty."""
    homes = action.homes if isinstance(action, Assign) else ()
    return any(home in UNLISTED_HOMES.get(right.find_route_to(office), ()) for _, home in homes)


def _find_owner_limit(right: Right, acts: Sequence[RecordedAct], office: OfficeId, on: date) -> str:
    """Return the reason for which a change of owner leaves the owners at this office unknown, or ""."""
    if office == EPO and (granted_on := find_european_grant(right, on)):
        was_sold = any(act.executed_on >= granted_on for act in _list_changes_of_owner(right, acts, office))
        return EUROPEAN_PATENT if was_sold else ""
    if any(may_lack_entitlement(act.action, right, office) for act in _list_changes_of_owner(right, acts, office)):
        return HOME_NOT_LISTED
    if needs_documents_for_new_holder(right, office):
        # Until WIPO's recordal counts, the state's own rule on an unrecorded sale decides.
        registers = {act.register for act in _list_changes_of_owner(right, acts, office) if act.recorded_on}
        return HAGUE_DECLARATION if INTERNATIONAL_BUREAU in registers else ""
    return ""


def _list_changes_of_owner(right: Right, acts: Sequence[RecordedAct], office: OfficeId) -> Iterator[RecordedAct]:
    """Yield the entered assignments and recordals of the right since its extension to this office, the newest first."""
    for act in reversed(acts):
        action = act.action
        if act.refusal or act.splits_off_other_than(right.id):
            continue
        if isinstance(action, Extend) and office in action.to:
            return
        if isinstance(action, Record) or (isinstance(action, Assign) and office in (action.territory or (office,))):
            yield act


# ---- registers that the ledger does not show ----------------------------------------------------


def find_register_limit(right: Right, office: OfficeId, on: date, absences: Collection[Absence]) -> ScopeLimit | None:
    """Find an absence that hides what became of the right at this office: its own, or that of one it depends on."""
    for absence in absences:
        if _depends_on_register(right, office, absence) and _hides_changes(absence, right, office, on):
            return ScopeLimit(REGISTER_NOT_SHOWN, absence)
    return None


def _depends_on_register(right: Right, office: OfficeId, absence: Absence) -> bool:
    """Return whether the absent office is this one, or can end the part here: by its term, basic mark or revocation."""
    if absence.office == office or (absence.office == EPO and right.find_validated_part(office)):
        return True
    international = right.international
    if international is None or right.is_national_at(office):
        return False
    if absence.office == international.renewing_office:
        return True
    is_dependent = international.route == "madrid" and absence.since < international.independent_from
    return is_dependent and absence.office == international.basic_mark_office


def _hides_changes(absence: Absence, right: Right, office: OfficeId, on: date) -> bool:
    """Return whether the ledger may lack entries from the absence. It still shows a register on the day of leaving.

    After its return an office enters what it has missed, but the ledger revives no right that has lapsed meanwhile.
    """
    is_missed = any(is_within(right.id, name) for name in absence.missed_rights)
    if absence.cause == "forged":
        return is_missed
    if absence.returned_on is None:
        return absence.cause == "never-joined" or absence.since < on
    if absence.returned_on <= absence.since:
        return False
    if is_missed:
        return True
    part = right.find_part(office, on)
    if part is None or (part.is_live and part.state is not State.IN_GRACE):
        return False
    lapses = (change for change in part.status_history[-2:] if _is_lapse(change.state))
    return any(absence.since < lapse.since <= absence.returned_on for lapse in lapses)


def _is_lapse(state: State) -> bool:
    return state is State.IN_GRACE or PHASE[state] is Phase.ENDED


# ---- the view of a right ------------------------------------------------------------------------


def limit_view_by_treaties(
    view: RightView, right: Right, acts: Sequence[RecordedAct], offices: Collection[OfficeId], on: date
) -> RightView:
    """Note in the view where the treaties take the right outside the scope. `offices` are those of the ledger."""
    if right.kind not in {Kind.PATENT, Kind.DESIGN} and right.international is None:
        return view
    reasons = {
        office: find_treaty_limit(right, office, None, on) or _find_owner_limit(right, acts, office, on)
        for office in offices
    }
    return withdraw_owners(view, {office: reason for office, reason in reasons.items() if reason})


def limit_view_by_absences(view: RightView, right: Right, absences: Collection[Absence], on: date) -> RightView:
    """Note in the view which of its registers the ledger does not show."""
    hidden_offices = (office for office, _ in view.statuses if find_register_limit(right, office, on, absences))
    return withdraw_owners(view, dict.fromkeys(hidden_offices, REGISTER_NOT_SHOWN))


def limit_view_by_links(
    view: RightView, right: Right, acts: Sequence[RecordedAct], offices: Collection[OfficeId]
) -> RightView:
    """Note in the view where the owners depend on dealings that a link withholds. `offices` are those of the ledger.

    These are a change of owner on another ledger that an office here has not recorded, and any recordal abroad.
    """
    was_title_abroad = right.cross_ledger is not None and (
        right.title_place != "here" or right.cross_ledger.title_move_count
    )
    has_changed_hands = right.unrecorded_at or any(isinstance(act.action, Assign) or act.is_award for act in acts)
    hidden_offices = []
    for office, _ in view.owners_in_law:
        lacks_sale = was_title_abroad and office in right.unrecorded_at
        if lacks_sale or (has_changed_hands and office not in offices):
            hidden_offices.append(office)
    return withdraw_owners(view, dict.fromkeys(hidden_offices, DEALINGS_NOT_SHARED))


def withdraw_owners(view: RightView, reasons: Mapping[OfficeId, str]) -> RightView:
    """Mark the owners in law at these offices as outside the scope, each for its reason."""
    if not reasons:
        return view
    known_owners = tuple((office, None if office in reasons else owners) for office, owners in view.owners_in_law)
    missing_facts = tuple(row for row in view.missing_for_owners if row[0] not in reasons)
    all_reasons = {**dict(view.outside_scope), **reasons}
    return dataclasses.replace(
        view, owners_in_law=known_owners, missing_for_owners=missing_facts, outside_scope=tuple(all_reasons.items())
    )
