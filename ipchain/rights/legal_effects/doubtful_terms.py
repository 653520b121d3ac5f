"""Finds why a right may last longer or shorter than its register shows, by a rule of law that the model lacks.

The tables only withhold an answer, under every edition of the law. They decide no entry.
"""

from collections.abc import Iterable
from datetime import date
from typing import Final

from ipchain.rights.dealings.dealing import MOVE_TOGETHER
from ipchain.rights.legal_effects.dealing_law import find_rule
from ipchain.rights.life_cycles.lifecycle import Phase, State
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import LAST_DAY, add_term
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import Kind, LegalProfile, OppositionMode, Term, TermStart
from ipchain.rights.office_law.treaty_states import DOUBLE_PROTECTION_SINCE, EPO, EUROPEAN_PATENT_STATES, VALIDATION
from ipchain.rights.records.family import compute_twin_key
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.rights.records.settling import find_first_protected_day, find_settlement_date

LATE_REGISTRATION: Final = "late-registration"
LONGER_TERM: Final = "longer-term"
DOUBLE_PATENT: Final = "double-patent"
LEFT_BEHIND: Final = "left-behind"
ALL_OBJECTED: Final = "all-objected"
TRANSFORMED_TERM: Final = "transformed-term"
DOUBTS_ON_TERM: Final = (LATE_REGISTRATION, LONGER_TERM, DOUBLE_PATENT, LEFT_BEHIND, ALL_OBJECTED, TRANSFORMED_TERM)

_MONTHS_TO_GRANT: Final = {"US": 14, "CN": 48, "KR": 48, "CA": 60, "JP": 60, "MX": 60}
"""The pendency beyond which a patent's term can be adjusted for the office's delay.

Sources, all secondary: 35 U.S.C. § 154(b)(1)(A) and China's Patent Law Art. 42(2), as of 2025; Korea, epo.org (2021);
Canada, marks-clerk.com (2024); Japan, aoyamapat.gr.jp (2020); Mexico, LFPPI Art. 126 at mondaq.co.uk (undated).
"""
_USUAL_PENDENCY: Final = Term(years=3)
"""Until then only a late office action lengthens a US patent. No step states one, so the answer names that premise."""
_EXTRA_TERM_OF_VARIETIES: Final = Term(years=5)
"""Trees and vines have 30 years, not 25 (SortSchG § 13, as of 2022; Sortenschutzgesetz Art. 14, 2008; verified)."""


def find_doubt_on_term(
    right: Right, part: RegisterPart, profile: LegalProfile, on: date, twins: Iterable[Right]
) -> str:
    """Return the reason, or "". `twins` must include the rights that `family.walk_twins` yields."""
    cancels_twins = find_rule(profile, right.kind, MOVE_TOGETHER).value == "or-cancelled"
    if cancels_twins and part.is_live and any(_is_sold_twin(other, right, part, on) for other in twins):
        return LEFT_BEHIND

    granted_on = find_first_protected_day(part)
    if granted_on is None or part.expires_on is None:
        return ""
    if part.objected_classes and part.is_granted_tacitly and not right.list_shown_classes(part):
        return ALL_OBJECTED
    if part.state is State.IN_GRACE or (not part.is_live and right.find_ending(part).cause is clauses.TERM):
        if part.expires_on <= granted_on and on < (part.ends_on or LAST_DAY):
            return LATE_REGISTRATION
        is_usual_patent = right.kind is Kind.PATENT and granted_on <= add_term(part.filed_on, _USUAL_PENDENCY)
        if not is_usual_patent and on < (find_latest_expiry(right, part) or date.min):
            return LONGER_TERM
    if part.is_live and on >= (find_earliest_expiry(right, part, profile) or LAST_DAY):
        return TRANSFORMED_TERM

    may_be_replaced = right.kind is Kind.PATENT and part.phase is Phase.PROTECTED and part.route != VALIDATION
    allows_both = DOUBLE_PROTECTION_SINCE.get(part.office, LAST_DAY) <= granted_on
    if may_be_replaced and part.office in EUROPEAN_PATENT_STATES and not allows_both:
        return DOUBLE_PATENT if any(_is_settled_twin(other, right, on) for other in twins) else ""
    return ""


def find_earliest_expiry(right: Right, part: RegisterPart, profile: LegalProfile) -> date | None:
    """Find the day on which a transformed mark expires if its term runs from the international registration.

    It counts as filed on that date (Madrid Protocol Art. 9quinquies), but no office file says whether it does so for
    the term. Return None for any other part, and if the term runs from registration.
    """
    basis = right.basis
    if not basis or basis.route != "transformation" or not basis.priority_date or part.office != right.origin:
        return None
    if part.expires_on is None or build_office_law(profile).kinds[right.kind].term_from is not TermStart.FILING:
        return None
    years = (part.expires_on - part.filed_on).days // 365
    return add_term(basis.priority_date, Term(years=years))


def find_latest_expiry(right: Right, part: RegisterPart) -> date | None:
    """Find the day on which even an extended term is over. Return None if the term cannot be longer."""
    granted_on = find_first_protected_day(part)
    if granted_on is None or part.expires_on is None:
        return None
    if right.kind is Kind.PLANT_VARIETY:
        return add_term(part.expires_on, _EXTRA_TERM_OF_VARIETIES)
    if right.kind is not Kind.PATENT or part.office not in _MONTHS_TO_GRANT:
        return None
    delay = granted_on - add_term(part.filed_on, Term(months=_MONTHS_TO_GRANT[part.office]))
    return add_term(part.expires_on, Term(days=delay.days)) if delay.days > 0 else None


def _is_settled_twin(other: Right, right: Right, on: date) -> bool:
    """Return whether `other` is another filing with the same priority, and has outlasted the opposition at the EPO."""
    if other.filing_id == right.filing_id or other.first_filing_id != right.first_filing_id:
        return False
    european_part = other.find_part(EPO, on)
    settled_on = european_part and find_settlement_date(european_part, OppositionMode.POST, on)
    return bool(european_part and settled_on and european_part.was_live_on(settled_on))


def _is_sold_twin(other: Right, right: Right, part: RegisterPart, on: date) -> bool:
    """Return whether `other` is an identical mark that stood beside this one, and has passed to other owners."""
    is_identical = other.kind is Kind.TRADE_MARK and right.words and compute_twin_key(other) == compute_twin_key(right)
    other_part = other.find_part(part.office, on) if is_identical and other.has_changed_hands else None
    if other_part is None or not other_part.was_live_on(max(part.filed_on, other_part.filed_on)):
        return False
    has_common_class = set(other.list_remaining_classes(other_part)) & set(right.list_remaining_classes(part))
    owners, other_owners = (set(mark.get_title_at(part.office).list_owners()) for mark in (right, other))
    return bool(has_common_class) and owners != other_owners
