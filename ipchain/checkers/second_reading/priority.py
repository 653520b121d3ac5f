"""When a claim of priority holds, and for which classes (Paris Convention Art. 4).

Not here: whether a filing is in time (`due_dates`), and a late one that is excused (`restoration`).
"""

from collections.abc import Iterator
from typing import Final

from ipchain.checkers.second_reading.legal_days import priority_over
from ipchain.checkers.second_reading.licences import overlap
from ipchain.checkers.second_reading.record import PENDING, WIPO, Asked, Claim, EntryContext, RightState, comparable
from ipchain.rights import actions as acts
from ipchain.rights import clauses
from ipchain.rights.legal_profile import Kind

INVENTIONS: Final = (Kind.PATENT, Kind.UTILITY_MODEL)

_NEVER_PROTECTED: Final = frozenset(("refused", "rejected", "withdrawn", "discontinued"))


def reasons_against(act: acts.Register, first: RightState, case: EntryContext) -> Iterator[tuple[str, bool | None]]:
    """Art. 4A, 4C(2) and 4E."""
    kind = Kind(act.kind)
    pair = (first.kind, kind)
    is_offered = set(pair) == set(INVENTIONS) or pair == (Kind.UTILITY_MODEL, Kind.DESIGN) or first.kind is kind
    yield "priority-not-offered", not is_offered or kind in {Kind.GEOGRAPHICAL_INDICATION, Kind.WORK, Kind.SECRET}
    yield "priority-other-applicant", act.owner not in first.parties
    is_other_mark = kind is Kind.TRADE_MARK and differ(act.words, first)
    yield "priority-other-subject", is_other_mark or not overlap(act.nice_classes, tuple(first.scope))
    yield "priority-not-first", _has_claimed(first)
    claimed = _common(frozenset(act.nice_classes), first)
    older = filed_before(first, claimed, case)
    yield "priority-not-first", None if older is None else older >= (claimed or {0})


def differ(words: str, earlier: RightState) -> bool:
    """True if both have words, and not the same."""
    return bool(words and earlier.words) and comparable(words) != comparable(earlier.words)


def claim_of(act: acts.Register, first: RightState, case: EntryContext) -> Claim:
    """The claim of a filing. Its event says whether that failed."""
    classes, against = (
        _common(frozenset(act.nice_classes), first),
        {one for _, one in reasons_against(act, first, case)},
    )
    is_sound = False if True in against else None if None in against else True
    if is_sound:
        classes -= filed_before(first, classes, case) or set()
    return Claim(first.filed, classes, case.event.reason, is_sound=is_sound, first=first.name)


def take(case: EntryContext) -> None:
    """Follow a claim of priority, if it holds."""
    claim = case.record.claim
    if claim is not None and not claim.lost and (first := case.book.known(claim.first)):
        first.gave_priority = True
        if claim.is_sound is None and case.record.scope:
            case.record.leave("like-mark", periods=False)


def of_designation(act: acts.Extend, asked: Asked, case: EntryContext) -> Asked:
    """A national phase has the priority date; a designation only if it claims it in time from a first filing."""
    record, claim, first = case.record, case.record.claim, case.record.priority_day
    if asked.route == "pct":
        return asked._replace(priority=first)
    if not asked.route or not act.claims_priority or case.day >= priority_over(first, record.kind.value, case.closing):
        return asked
    if claim is not None and not claim.lost:
        return asked if claim.is_transformation else asked._replace(priority=first)
    if record.origin == WIPO or _has_claimed(record):
        return asked
    if (older := filed_before(record, record.scope, case)) is None:
        record.leave("like-mark", periods=False)
        return asked
    return asked if older >= (record.scope or {0}) else asked._replace(priority=first, unclaimed=older)


def _has_claimed(record: RightState) -> bool:
    """A filing that names an earlier one of the same subject is no first filing."""
    return record.claim is not None and record.claim.lost in {"", "priority-too-late", "priority-not-first"}


def _common(classes: frozenset[int], first: RightState) -> frozenset[int]:
    return classes & (first.scope or classes)


def filed_before(first: RightState, classes: frozenset[int], case: EntryContext) -> frozenset[int] | None:
    """Art. 4C(2): those of these classes that an owner had filed earlier. 0 stands for a right without classes."""
    found = set[int]()
    for other in case.book.namesakes(first) if case.law.has(clauses.FIRST_APPLICATION) else ():
        if other is None:
            return None
        is_same_kind = other.kind is first.kind or {other.kind, first.kind} == set(INVENTIONS)
        if is_same_kind and other.filed < first.filed and other.parties & first.parties:
            if (is_replaced := _is_replaced(other, first)) is None:
                return None
            if not is_replaced:
                found |= _common(classes, other) if classes else {0}
    return frozenset(found)


def _is_replaced(older: RightState, first: RightState) -> bool | None:
    """Art. 4C(4): an application at the same office that had ended, and has left nothing behind."""
    if older.parts.keys() != {first.origin} or older.asked or older.gave_priority:
        return False
    part, dates = older.parts[first.origin], older.dates(first.origin)
    if dates is None:
        return None
    if part.state in _NEVER_PROTECTED:
        return dates.ended <= first.filed
    return part.state in PENDING and dates.lapses <= min(first.filed, part.life.granted)
