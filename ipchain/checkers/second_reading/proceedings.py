"""Follows the challenges, uses and waiting surrenders of every right, and says what a decision is about.

Not here: the classes that a decision takes (`effects`).
"""

from ipchain.checkers.second_reading.licences import overlap, running
from ipchain.checkers.second_reading.record import OPPOSED, PENDING, Attack, DecisionSubject, EntryContext
from ipchain.rights.actions import Challenge, Decide, Oppose, Surrender, Use


def read(case: EntryContext) -> None:
    """Prepare the case of a challenge or a decision. A right that came from elsewhere may be opposed already."""
    if case.state in OPPOSED and all(one.ground != "opposition" for one in case.pending):
        case.record.attacks.append(Attack(case.office, "", "opposition", "", (), case.day))
    if isinstance(case.act, Decide) and (attacks := chosen(case.act, case)):
        is_used = attacks[0].ground == "non-use" and any(use[0] == case.office for use in case.record.uses)
        may_be_partial = bool(case.act.part_of) or is_used or all(one.goods for one in attacks)
        others = (one for one in case.pending if one not in attacks)
        case.decided = DecisionSubject(attacks, may_be_partial, any(one.ground == "opposition" for one in others))


def chosen(act: Decide, case: EntryContext) -> list[Attack]:
    """The named challenge, else the oppositions, else whatever is pending.

    A decision that was received before the registration cannot concern a later attack on it.
    """
    pending = [one for one in case.pending if case.state not in PENDING or one.ground in {"opposition", "title"}]
    if act.challenge:
        return [one for one in pending if one.reference == act.challenge][:1]
    return [one for one in pending if one.ground == "opposition"] or pending


def awaited(act: Surrender, case: EntryContext) -> list[Attack]:
    """The requests for revocation that a surrender may have to wait for (EUTMR Art. 57(2))."""
    return [one for one in case.pending if one.ground == "non-use" and overlap(one.goods, act.part_of)]


def licensed_to(act: Use, case: EntryContext) -> frozenset[int] | None:
    """The classes for which the user had a licence here on the day of the use; None without a licence."""
    held = [one.act for one in running(case.record.licences, act.day or case.day) if one.act.licensee == act.by]
    goods = [one.part_of or case.record.scope for one in held if case.office in one.territory]
    return frozenset[int]().union(*goods) if goods else None


def follow(case: EntryContext) -> None:
    """Apply an accepted entry."""
    record, act, reference = case.record, case.act, case.event.reference
    goods = tuple(sorted(set(getattr(act, "part_of", ()))))
    match act:
        case Oppose() | Challenge():
            ground = getattr(act, "ground", "opposition")
            record.attacks.append(Attack(case.office, reference, ground, act.by, goods, case.day))
        case Use():
            licensed = () if act.by in {"", *record.parties} else licensed_to(act, case) or ()
            record.uses.append((case.office, reference, goods or tuple(sorted(licensed)), act.day or case.day))
        case Surrender() if case.event.outcome == "pending":
            for one in awaited(act, case):
                one.surrendered = frozenset(goods or record.scope).union(one.surrendered or ())
        case Decide() if case.decided:
            for one in case.decided.attacks:
                one.result, one.decided = "upheld" if act.upheld else "dismissed", case.day
        case _:
            pass


def lapse(case: EntryContext) -> None:
    """No challenge passes to a new part at the same office."""
    for one in case.record.attacks:
        if (one.office, one.result) == (case.office, "pending"):
            one.result = "lapsed"
