"""Finds the missing facts on which a right's status rests, from the edition 2027-03 on.

A register accepts an entry that a missing fact might have barred, and notes that fact (`MissingFact`). Whatever would
be different without that entry is then not known. Each function returns only the facts that decide its question.

An office's own decision is the exception: an upheld challenge or a granted restoration settles the matter. A missing
time limit or decider would only have decided whether the request was admitted.
"""

from collections.abc import Iterator
from datetime import date

from ipchain.foundation.names import OfficeId
from ipchain.rights.legal_effects.dealing_law import MissingFacts
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.maintenance.duties import DutySchedule, find_next_instalment
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import LegalProfile, OppositionMode, Term
from ipchain.rights.prosecution.routes import find_membership
from ipchain.rights.records.items import ROYALTY
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right


def find_missing_for_status(right: Right, profile: LegalProfile, on: date) -> MissingFacts:
    """Find the missing facts that decide whether the right is in force at the profile's office."""
    return find_missing_membership(right, profile, on) or _find_missing_for_upkeep(right, profile, on)


def find_missing_membership(right: Right, profile: LegalProfile, on: date) -> MissingFacts:
    """Find the unknown treaty memberships on which a live designation rests: its office's, and its origin's."""
    route = right.find_route_to(profile.office)
    if not route:
        return ()
    path = f"{route}.member"
    offices = [note.office for note in right.items.missing_facts if note.path == path]
    # An office that imported a designation has itself said that it can be designated.
    keeps_registration = right.international is not None and right.international.renewing_office == profile.office
    if find_membership(profile, route) is None and not keeps_registration:
        offices.append(profile.office)

    part = right.find_part(profile.office, on) if offices else None
    if part is None or not part.is_live:
        return ()
    return tuple((office, path) for office in dict.fromkeys(offices))


def _find_missing_for_upkeep(right: Right, profile: LegalProfile, on: date) -> MissingFacts:
    """Find the missing facts by which a live part may have lapsed, or an ended one may still be live."""
    if not (right.items.missing_facts or right.items.duties) or not profile.has(clauses.MISSING_MAINTENANCE_FACTS):
        return ()
    part = right.find_part(profile.office, on)
    if part is None:
        return ()

    if part.is_live:
        for_duties = ((part.office, path) for path in _list_missing_for_duties(right, part, profile, on))
        # After the surrender of some classes, it is not known for which of them the part is in force.
        return tuple(dict.fromkeys((*for_duties, *_find_missing_for_surrender(right, part.office))))

    if part.has_lapsed:  # it may have lapsed earlier, for arrears that were paid late
        notes = (note for note in right.items.missing_facts if note.office == part.office)
        return tuple((note.office, note.path) for note in notes if note.path.endswith((".after_grant", ".on_entry")))

    term_over_on = part.grace_until or part.expires_on
    if term_over_on is not None and term_over_on <= on:  # it would have expired anyway
        return ()
    return _find_missing_for_end(right, part, on)


def find_missing_for_unknown_office(right: Right, profile: LegalProfile) -> MissingFacts:
    """Name the facts without which no status is known at an office without a file. Each may raise another."""
    register = f"registers.{right.kind.value}"
    mode = profile.fact(f"{register}.opposition.mode")
    keys = ["opposition.mode", "protection.term"]
    if mode is not None and mode.value is not OppositionMode.NONE:
        keys.insert(1, "opposition.window")
    if profile.fact(f"{register}.protection.term") is not None:
        keys.append("protection.renewable")
    paths = (f"{register}.{key}" for key in keys)
    return tuple((profile.office, path) for path in paths if profile.fact(path) is None)


def _find_missing_for_end(right: Right, part: RegisterPart, on: date) -> MissingFacts:
    """Find the missing facts that might have barred the surrender that ended a part, or its basis."""
    cause = right.find_ending(part).cause
    basis_office = None
    if cause is clauses.DEPENDENCY and right.international is not None:
        basis_office = right.international.basic_mark_office
    elif cause is clauses.SURRENDER and part.status_history[-1] == right.find_renunciation():
        basis_office = INTERNATIONAL_BUREAU
    basis = right.find_part(basis_office, on) if basis_office else None
    ended_part = basis or part

    if ended_part.is_revoked or right.find_ending(ended_part).cause not in (clauses.SURRENDER, clauses.ENDED_BY_ENTRY):
        return ()
    return _find_missing_for_surrender(right, ended_part.office)


def _find_missing_for_surrender(right: Right, office: OfficeId) -> MissingFacts:
    """Find the missing rules on consent that might have barred a surrender at this office."""
    notes = (note for note in right.items.missing_facts if note.office == office)
    return tuple(dict.fromkeys((note.office, note.path) for note in notes if ".consent.surrender." in note.path))


def _list_missing_for_duties(right: Right, part: RegisterPart, profile: LegalProfile, on: date) -> Iterator[str]:
    """Yield the paths of the missing facts by which a simulated duty may have been missed by this day."""
    duties = [duty for duty in right.items.duties if duty.office == part.office and duty.name != ROYALTY]
    if not duties:
        return
    law = build_office_law(profile)
    if right.kind not in law.kinds:
        return

    for duty in duties:
        schedule = DutySchedule(duty.name, right, part, law)
        if not schedule.is_known:
            if schedule.is_imposed and on > max(duty.since, part.filed_on):
                keys = ("due", "runs_from", "grace")
                yield from (schedule.get_fact_path(key) for key in keys if schedule.find_fact(key) is None)
            continue

        instalment = find_next_instalment(duty, schedule)
        if instalment is not None and instalment.missing_fact and instalment.last_day < on:
            yield schedule.get_fact_path(instalment.missing_fact)

        # A payment that may have been too small or too early decides once the time to make it again is over.
        grace = schedule.find_fact("grace") or Term()
        final_payments = {
            payment.reference
            for payment in right.items.payments
            if payment.office == part.office and payment.duty == duty.name
            if payment.due_on is not None and add_term(payment.due_on, grace) < on
        }
        for note in right.items.missing_facts:
            if note.office == part.office and note.reference in final_payments and ".duties." in note.path:
                yield note.path
