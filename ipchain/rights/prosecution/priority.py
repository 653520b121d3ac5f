"""Judges a claim of priority: the same applicants, the same subject matter, the first application, and in time.

Sources: Paris Convention Art. 4; Madrid Protocol Art. 4(2); Geneva Act of the Hague Agreement Art. 6.
The ledger cannot compare inventions or designs. It takes two filings with the same words to have the same subject.

Not here: the length of the period (`periods`), and the restoration of a priority (`restoration`).
"""

from collections.abc import Callable, Iterable, Sequence
from datetime import date
from fractions import Fraction

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, RightId
from ipchain.rights.actions import Assign, Register
from ipchain.rights.legal_effects.deal_history import build_shares
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.grounds import Grounds
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind, resolve_fact_path
from ipchain.rights.prosecution.earlier_marks import normalise_mark
from ipchain.rights.records import periods
from ipchain.rights.records.items import MissingFact
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import EarlierRightClaim, Right
from ipchain.rights.records.ruling import Refused, RuleContext
from ipchain.rights.records.settling import find_first_protected_day

_INVENTIONS = frozenset({Kind.PATENT, Kind.UTILITY_MODEL})

CO_OWNERS = "registers.KIND.priority.co_owners"
"""The fact whether `all` owners of a first filing must claim its priority, or their agreement is `presumed`."""

_LATER_FILING_REASONS = frozenset({"", "priority-too-late", "priority-not-first", "priority-of-co-owners"})
"""The results of a claim which show that an earlier filing has the same subject."""

_TITLE_REASONS = frozenset({"priority-other-applicant", "priority-of-co-owners"})
"""The reasons for which a claim fails because of who owned the first filing on the record."""


def judge_priority_claim(
    act: Register, kind: Kind, earlier: Right, case: RuleContext
) -> tuple[EarlierRightClaim, Grounds | None]:
    """Judge a filing's claim to the priority of an earlier right. Return its basis, and the period if it was checked.

    Since the edition 2027-01 a failed claim loses only the priority: the basis then has the reason code in `lost`.
    """
    period = periods.find_priority_period(earlier.kind, earlier.filed_on, kind, case.law)
    if period is None:
        return EarlierRightClaim("priority", earlier.id, failure_reason="priority-not-offered"), None
    if not earlier.title.share_of(act.owner):
        return EarlierRightClaim("priority", earlier.id, failure_reason="priority-other-applicant"), None

    common_classes = tuple(
        number for number in sorted(act.nice_classes) if not earlier.nice_classes or number in earlier.nice_classes
    )
    # For other kinds the words are only a title, not what is protected.
    is_other_mark = kind is Kind.TRADE_MARK and are_words_different(act.words, earlier.words)
    if is_other_mark or (act.nice_classes and not common_classes):
        return EarlierRightClaim("priority", earlier.id, failure_reason="priority-other-subject"), None

    priority_classes = find_first_filed_classes(earlier, common_classes, case)
    if priority_classes is None:
        return EarlierRightClaim("priority", earlier.id, failure_reason="priority-not-first"), None
    if _lacks_co_owners(act, earlier, case):
        grounds = case.law.build_grounds(clauses.JOINT_PRIORITY, kind, CO_OWNERS)
        if case.law.value(CO_OWNERS, kind) == "all":
            return EarlierRightClaim("priority", earlier.id, failure_reason="priority-of-co-owners"), grounds
        period = replace(period, facts=(*period.facts, *grounds.facts))
    if period.is_over(case.today):
        return EarlierRightClaim("priority", earlier.id, failure_reason="priority-too-late"), period
    return EarlierRightClaim("priority", earlier.id, earlier.filed_on, priority_classes), period


def _lacks_co_owners(act: Register, earlier: Right, case: RuleContext) -> bool:
    """Return whether the earlier right has, on the day of this filing, another owner who has not consented."""
    owners = {token.owner for token in earlier.title.tokens}
    return case.law.has(clauses.JOINT_PRIORITY) and not owners <= {act.owner, *act.consent}


def note_missing_rule_on_co_owners(right: Right, grounds: Grounds, case: RuleContext) -> Right:
    """Note on a new filing that its priority depends on the rule for co-owners, if the office's file lacks that."""
    path = resolve_fact_path(CO_OWNERS, right.kind)
    if path not in grounds.missing_paths:
        return right
    return right.with_items(missing_facts=(MissingFact(case.office, case.reference, path),))


def find_missing_priority_fact(right: Right, part: RegisterPart) -> MissingFact | None:
    """Find the fact without which it is unknown whether the part has the priority that the register shows."""
    if right.basis is None or right.basis.priority_date != right.find_rank_date(part):
        return None
    path = resolve_fact_path(CO_OWNERS, right.kind)
    return next((fact for fact in right.items.missing_facts if fact.path == path), None)


def find_curing_assignment(
    right: Right, first_filing: Right, law: OfficeLaw, list_dealings: Callable[[RightId], Sequence[RecordedAct]]
) -> str:
    """Find an assignment of the first filing to the applicant that was signed by the day of filing, but entered later.

    The register judged the claim without it, so it is not known whether the priority is really lost. Return its
    reference, or "" if there is none or the claim was late anyway.
    """
    reason = right.basis.failure_reason if right.basis else ""
    if reason not in _TITLE_REASONS or not law.has(clauses.PRIORITY_OF_UNRECORDED_ASSIGNEE):
        return ""
    period = periods.find_priority_period(first_filing.kind, first_filing.filed_on, right.kind, law)
    if period is None or period.is_over(right.filed_on):
        return ""

    own_dealings = list_dealings(RightId(right.id.partition("/")[0]))
    applicants = build_shares(next((act.owners for act in own_dealings if act.owners), right.title.list_owners()))
    for act in list_dealings(first_filing.id):
        sale = act.action
        if not isinstance(sale, Assign) or act.refusal or sale.assignee not in applicants:
            continue
        if not 0 < sale.signed_on <= right.filed_on.toordinal() <= act.executed_on.toordinal():
            continue
        share = Fraction(sale.share_numerator, sale.share_denominator)
        assignor_stays_co_owner = share < build_shares(act.owners)[sale.assignor]
        if reason == "priority-other-applicant" or not assignor_stays_co_owner:
            return act.reference
    return ""


def check_priority_before_2027(act: Register, kind: Kind, case: RuleContext) -> Refused | None:
    """Check a priority claim under the editions before 2027-01, where a failed claim defeats the whole filing.

    The claim needs the same kind of right, the same applicant or a successor, and must be in time. None: it succeeds.
    """
    earlier = case.ledger.right(act.priority_of)
    if earlier is None:
        return Refused("priority-unknown")
    period = periods.find_priority_period(earlier.kind, earlier.filed_on, kind, case.law)
    if period is None or earlier.kind is not kind:
        return Refused("priority-not-offered")
    if not earlier.title.share_of(act.owner):
        return Refused("priority-other-applicant")
    return Refused("priority-too-late", period) if period.is_over(case.today) else None


def find_designation_priority(right: Right, office: OfficeId, route: str, case: RuleContext) -> date | None:
    """Find the priority date of today's extension to this office, which claims one. None if the claim fails."""
    claimed_date = get_priority_date(right)
    receiving_law = case.law if route else case.laws[office]  # its closing days extend the period (Art. 4C(3))
    period = periods.find_priority_period(right.kind, claimed_date, right.kind, receiving_law)
    if not can_give_priority(right, route, case) or period is None or period.is_over(case.today):
        return None
    return claimed_date


def can_give_priority(right: Right, route: str, case: RuleContext) -> bool:
    """Return whether a timely extension by this route can claim the right's priority date.

    A filing at WIPO is itself the international application, so it cannot serve as its own first filing. It is one for
    a direct filing (Paris Convention Art. 4A(2)), unless it is a mark, which always has an earlier basic mark.
    """
    has_priority = right.basis is not None and right.basis.route == "priority" and not right.basis.failure_reason
    can_be_first = right.origin != INTERNATIONAL_BUREAU or (not route and right.kind is not Kind.TRADE_MARK)
    return has_priority or (can_be_first and find_first_filed_classes(right, right.nice_classes, case) is not None)


def get_priority_date(right: Right) -> date:
    """Return the date of the first filing whose priority the right has, or else its own filing date."""
    return (right.basis and right.basis.priority_date) or right.filed_on


def find_first_filed_classes(right: Right, classes: tuple[int, ...], case: RuleContext) -> tuple[int, ...] | None:
    """Find those of these classes for which the right is its owner's first application. None if it is not first at all.

    A filing that came too late to claim the priority of its predecessor is still not the first.
    """
    if right.basis is not None and right.basis.failure_reason in _LATER_FILING_REASONS:
        return None
    similar_rights = case.ledger.list_same_owner_filings(right) if case.law.has(clauses.FIRST_APPLICATION) else ()
    for previous in similar_rights:
        is_same_kind = previous.kind is right.kind or {previous.kind, right.kind} == _INVENTIONS
        if not is_same_kind or previous.filed_on >= right.filed_on:
            continue
        if _is_replaced(previous, right, case) and not case.ledger.has_given_priority(previous.id):
            continue

        can_compare_classes = right.kind is Kind.TRADE_MARK and previous.nice_classes and classes
        if not can_compare_classes:
            return None
        classes = tuple(number for number in classes if number not in previous.nice_classes)
        if not classes:
            return None
    return classes


def has_partial_priority(right: Right, part: RegisterPart, rights: Iterable[Right]) -> bool:
    """Return whether an extension shows a priority for all its classes, although some may have been filed before."""
    if part.priority_date != right.filed_on or right.kind is not Kind.TRADE_MARK or not right.words:
        return False
    classes = set(right.list_remaining_classes(part))
    for previous in rights:
        is_same_mark = previous.kind is right.kind and normalise_mark(previous.words) == normalise_mark(right.words)
        if not is_same_mark or previous.filed_on >= right.filed_on or classes.isdisjoint(previous.nice_classes):
            continue
        has_common_owner = any(previous.title.share_of(token.owner) for token in right.title.tokens)
        may_have_been_sold = previous.has_changed_hands or right.has_changed_hands
        parts = previous.list_parts_on(right.filed_on)
        was_abandoned = all(old.has_ended_as_application and not old.was_live_on(right.filed_on) for old in parts)
        if (has_common_owner or may_have_been_sold) and not was_abandoned:
            return True
    return False


def _is_replaced(previous: Right, later: Right, case: RuleContext) -> bool:
    """Return whether a later application in the same country counts as the first (Paris Convention Art. 4C(4)).

    That is so if the previous one had ended, without leaving any rights, when the later one was filed.
    """
    if previous.pending_designations and case.law.has(clauses.UNANSWERED_DESIGNATION):
        return False
    part, *other_parts = previous.list_parts_on(later.filed_on)
    has_ended = not part.is_live and part.status_history[-1].since <= later.filed_on
    return part.office == later.origin and not other_parts and has_ended and find_first_protected_day(part) is None


def are_words_different(words: str, other_words: str) -> bool:
    """Return whether both marks have words, and these differ after normalisation."""
    return bool(words and other_words) and normalise_mark(words) != normalise_mark(other_words)
