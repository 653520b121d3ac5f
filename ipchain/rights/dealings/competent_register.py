"""Which register records a dealing, and until when (since the edition 2027-03).

Only WIPO records a new holder of an international registration (Madrid Protocol Art. 9; Geneva Act of the Hague
Agreement Art. 16(1)). An office that assigns its own national right together with designations records only the former,
and WIPO has yet to record the rest. An office's file may also close its register early (`records_until`).

Not here: the effect of an entry at WIPO (`legal_effect`).
"""

from collections.abc import Collection
from datetime import date

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.actions import Action, Assign, EndLicence, Extend, License, Record, Surrender
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.life_cycles.lifecycle import OPPOSED_STATES
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import day_before
from ipchain.rights.office_law.legal_profile import OppositionMode
from ipchain.rights.prosecution.routes import open_designated_part
from ipchain.rights.records.family import has_designations_kept_by
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Designation, Right
from ipchain.rights.records.ruling import Refused, RuleContext
from ipchain.rights.records.settling import find_first_protected_day


def is_kept_by_wipo(right: Right, on: date) -> bool:
    """Return whether WIPO, on this ledger or a linked one, keeps the right's international registration."""
    if right.international is None or right.international.renewing_office != INTERNATIONAL_BUREAU:
        return False
    wipo_part = right.find_part(INTERNATIONAL_BUREAU, on)
    return wipo_part is None or wipo_part.is_live


def list_designated_offices(right: Right, on: date) -> set[OfficeId]:
    """List the offices at which the right is live as a Madrid or Hague designation."""
    if right.international is None:
        return set()
    offices = {part.office for part in right.list_live_parts(on) if part.route == right.international.route}
    return offices - {INTERNATIONAL_BUREAU}


def is_matter_for_wipo(right: Right, office: OfficeId, territory: Collection[OfficeId], on: date) -> bool:
    """Return whether a change of owner at this office concerns designations, and no national right of its own.

    An empty `territory` means the whole right.
    """
    designated_offices = list_designated_offices(right, on)
    if office == INTERNATIONAL_BUREAU or designated_offices.isdisjoint(territory or designated_offices):
        return False
    return office in designated_offices or (bool(territory) and office not in territory)


def check_change_of_holder(case: RuleContext, right: Right, territory: Collection[OfficeId]) -> Refused | None:
    """Refuse a change of owner that only WIPO can record."""
    if not case.law.has(clauses.INTERNATIONAL_REGISTER) or not is_kept_by_wipo(right, case.today):
        return None
    return Refused("only-at-wipo") if is_matter_for_wipo(right, case.office, territory, case.today) else None


def needs_recordal_at_wipo(case: RuleContext, right: Right) -> bool:
    """Return whether WIPO has yet to record a change of owner that this office enters in the right."""
    if not case.law.has(clauses.INTERNATIONAL_REGISTER) or case.office == INTERNATIONAL_BUREAU:
        return False
    return is_kept_by_wipo(right, case.today) and bool(list_designated_offices(right, case.today))


def is_recordal_due_at_wipo(case: RuleContext, right: Right) -> bool:
    """Return whether this office is WIPO, and has yet to record a new holder. It needs no part of its own for that."""
    if not case.law.has(clauses.INTERNATIONAL_REGISTER) or right.cross_ledger is not None:
        return False
    return case.office == INTERNATIONAL_BUREAU and case.office in right.unrecorded_at


def build_part_at_wipo(act: Action, case: RuleContext, right: Right) -> RegisterPart | None:
    """Build a part that stands for the international registration, if WIPO enters this act without a stored part.

    WIPO records holders, licences and cancellations (Madrid Protocol Art. 9, 9bis; Regulations Rule 20bis) and takes
    subsequent Madrid designations, whether or not an extension has named it. Return None for any other act or office.
    """
    international = right.international
    if international is None or case.office != INTERNATIONAL_BUREAU or not case.law.has(clauses.REQUESTS_AT_WIPO):
        return None
    if not has_designations_kept_by(case.office, right) or right.find_designation(case.office):
        return None
    route = international.route
    is_subsequent_designation = isinstance(act, Extend) and route == "madrid" and act.route in {"", route}
    is_cancellation = isinstance(act, Surrender) and case.law.has(clauses.GOVERNING_REGISTRATION)
    if not (is_subsequent_designation or is_cancellation or isinstance(act, Assign | Record | License | EndLicence)):
        return None

    designation = Designation(case.office, international.term_from, route=route)
    part = open_designated_part(right, designation, case.law, international.term_from)
    # Only the designated offices limit how often a design is renewed.
    return right.with_part(replace(part, ends_on=None)).find_part(case.office, case.today)


def check_register_open(verb: str, case: RuleContext, right: Right, part: RegisterPart) -> Refused | None:
    """Refuse a dealing that comes after the grant, or after opposition, if the office records it only until then."""
    path = f"registers.KIND.records_until.{verb}"
    limit = case.law.value(path, right.kind) if case.law.has(clauses.RECORDAL_PERIOD) else None
    granted_on = None if limit is None else find_first_protected_day(part)
    if granted_on is None:
        return None

    last_day = day_before(granted_on)
    if limit == "opposition-end" and case.law.kinds[right.kind].opposition_mode is OppositionMode.POST:
        if part.state in OPPOSED_STATES or part.opposable_until is None or case.today < part.opposable_until:
            return None
        decision_days = [
            challenge.decided_on
            for challenge in right.items.challenges
            if challenge.office == part.office and challenge.ground == "opposition" and challenge.decided_on
        ]
        last_day = max([day_before(part.opposable_until), *decision_days])
    grounds = case.law.build_grounds(clauses.RECORDAL_PERIOD, right.kind, path, last_day=last_day)
    return Refused("recordal-too-late", grounds)
