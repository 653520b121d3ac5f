"""Judges a claim of priority: the same applicant, the same subject, the first application, and in time.

Sources: Paris Convention Art. 4; Madrid Protocol Art. 4(2); Geneva Act of the Hague Agreement Art. 6.
The ledger does not know inventions or designs. It takes two filings with the same words for the same subject.

Not here: the length of the period (`periods`), and a priority that is restored (`restoration`).
"""

from datetime import date

from ipchain.rights import clauses, periods
from ipchain.rights.actions import Register
from ipchain.rights.earlier_marks import normalise_mark
from ipchain.rights.grounds import Grounds
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_profile import Kind
from ipchain.rights.right import Basis, Right
from ipchain.rights.ruling import Refused, RuleContext
from ipchain.rights.settling import protected_on

_INVENTIONS = frozenset({Kind.PATENT, Kind.UTILITY_MODEL})


def claimed(act: Register, kind: Kind, earlier: Right, case: RuleContext) -> tuple[Basis, Grounds | None]:
    """The priority of a filing, and its period. Since the edition 2027-01 a claim that fails costs nothing else."""
    period = periods.to_claim_priority(earlier.kind, earlier.filed_on, kind, case.law)
    classes = tuple(number for number in sorted(act.nice_classes) if not earlier.scope or number in earlier.scope)
    if period is None:
        lost = "priority-not-offered"
    elif not earlier.title.share_of(act.owner):
        lost = "priority-other-applicant"
    elif (kind is Kind.TRADE_MARK and differ(act.words, earlier.words)) or (act.nice_classes and not classes):
        lost = "priority-other-subject"  # the words of other kinds are a title, and not what is protected
    elif (first := first_classes(earlier, classes, case)) is None:
        lost = "priority-not-first"
    elif period.is_over(case.today):
        return Basis("priority", earlier.id, lost="priority-too-late"), period
    else:
        return Basis("priority", earlier.id, earlier.filed_on, first), period
    return Basis("priority", earlier.id, lost=lost), None


def refusal_of_filing(act: Register, kind: Kind, case: RuleContext) -> Refused | None:
    """Before the edition 2027-01 a failed claim costs the filing: same kind, same applicant or successor, in time."""
    earlier = case.ledger.right(act.priority_of)
    if earlier is None:
        return Refused("priority-unknown")
    period = periods.to_claim_priority(earlier.kind, earlier.filed_on, kind, case.law)
    if period is None or earlier.kind is not kind:
        return Refused("priority-not-offered")
    if not earlier.title.share_of(act.owner):
        return Refused("priority-other-applicant")
    return Refused("priority-too-late", period) if period.is_over(case.today) else None


def of_designation(right: Right, case: RuleContext) -> date | None:
    """The priority date of a Madrid or Hague designation of today that claims one; None if the claim fails.

    A filing at WIPO is the international one, and so no earlier filing of itself.
    """
    has_priority = right.basis is not None and right.basis.route == "priority" and not right.basis.lost
    is_first = right.origin != INTERNATIONAL_BUREAU and first_classes(right, right.scope, case) is not None
    period = periods.to_claim_priority(right.kind, priority_date(right), right.kind, case.law)
    return priority_date(right) if (has_priority or is_first) and period and not period.is_over(case.today) else None


def priority_date(right: Right) -> date:
    """The day of the first filing whose priority the right has, or else its own."""
    return (right.basis and right.basis.ranks_from) or right.filed_on


def first_classes(right: Right, classes: tuple[int, ...], case: RuleContext) -> tuple[int, ...] | None:
    """Those of these classes for which a right is its owner's first application; None if it is none at all.

    A filing that came too late for the priority of its predecessor still has that predecessor.
    """
    if right.basis is not None and right.basis.lost in {"", "priority-too-late", "priority-not-first"}:
        return None
    alike = case.ledger.filed_alike(right) if case.law.has(clauses.FIRST_APPLICATION) else ()
    for other in alike:
        is_same_kind = other.kind is right.kind or {other.kind, right.kind} == _INVENTIONS
        if not is_same_kind or other.filed_on >= right.filed_on:
            continue
        if _is_replaced(other, right) and not case.ledger.has_given_priority(other.id):
            continue
        is_by_class = right.kind is Kind.TRADE_MARK and other.scope and classes
        if not is_by_class or not (classes := tuple(number for number in classes if number not in other.scope)):
            return None
    return classes


def _is_replaced(previous: Right, later: Right) -> bool:
    """True if an application in the same country had ended and left no rights when the later was filed (Art. 4C(4))."""
    part, *others = previous.parts_on(later.filed_on)
    has_ended = not part.is_live and part.stays[-1].since <= later.filed_on
    return part.office == later.origin and not others and has_ended and protected_on(part) is None


def differ(words: str, other: str) -> bool:
    """True if both marks have words, and not the same."""
    return bool(words and other) and normalise_mark(words) != normalise_mark(other)
