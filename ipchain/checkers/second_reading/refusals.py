"""When each reason of refusal applies.

A rule yields a reason with True if the entry must be refused for it, and with None if it may be. An entry that is
accepted must have no reason with True. An entry that is refused for a reason of `JUDGED` must have True or None for it.
"""

from collections.abc import Callable, Collection, Iterator, Mapping
from fractions import Fraction
from typing import Any, Final

from ipchain.checkers.second_reading import payments, priority, restoration
from ipchain.checkers.second_reading.designations import route_of, shuts_out
from ipchain.checkers.second_reading.duties import as_renewal
from ipchain.checkers.second_reading.legal_days import NEVER, add_term, after_period
from ipchain.checkers.second_reading.licences import granted, overlap
from ipchain.checkers.second_reading.office_facts import get_fact_value
from ipchain.checkers.second_reading.periods import refusal_over
from ipchain.checkers.second_reading.priority import INVENTIONS
from ipchain.checkers.second_reading.proceedings import awaited, chosen, licensed_to
from ipchain.checkers.second_reading.record import (
    LIVE,
    OPPOSED,
    PENDING,
    WIPO,
    Attack,
    EntryContext,
    RightState,
    is_open_to,
)
from ipchain.names import OfficeId
from ipchain.rights import actions as acts
from ipchain.rights.legal_profile import Kind, OppositionMode, Term, TermStart

Reasons = Iterator[tuple[str, bool | None]]

CLAIMS: Final = frozenset(
    ("priority-not-offered", "priority-other-applicant", "priority-other-subject", "priority-not-first")
)
"""The reasons that cost a filing only its priority."""

JUDGED: Final = CLAIMS | {
    "no-part-here", "life-cycle", "nothing-to-decide", "not-registered", "challenge-pending", "window-open",
    "unknown-right", "right-exists", "kind-not-kept", "law-not-stated", "name-missing", "class-unknown",
    "number-taken", "earlier-mark", "priority-unknown", "basis-unknown", "route-not-offered", "nothing-to-transform",
    "other-mark", "not-office-of-origin", "nothing-asked", "already-extended", "not-designated", "frozen", "not-owner",
    "nothing-to-record", "same-party", "share-impossible", "share-too-fine", "partial-not-allowed",
    "goods-outside-right", "licence-not-recordable", "sublicence-not-recordable", "no-power-to-sublicense",
    "beyond-parent-licence", "territory-outside-right", "term-impossible", "not-renewable", "opposition-not-offered",
    "own-right", "challenge-too-early", "challenge-too-late", "ground-not-offered", "already-challenged",
    "challenge-unknown", "challenge-not-named", "court-decides", "use-on-record", "day-later", "consent-missing",
    "consent-by-stranger", "seized", "insolvent", "must-move-together", "no-such-interest", "no-such-licence",
    "already-entered", "not-holder", "not-a-court", "order-of-court", "entry-unknown", "entry-of-another-office",
    "field-not-correctable", "already-frozen", "not-frozen", "no-such-duty", "nothing-owed", "amount-impossible",
    "amount-short", "other-currency", "not-transferable", "not-licensable", "no-term-to-start", "not-entitled",
    "not-advertised", "nothing-to-advertise", "nothing-to-restore", "restoration-not-offered", "restoration-too-late",
}  # fmt: skip
"""The reasons for which every cause is stated here."""

_KINDS_OF: Final = {"madrid": (Kind.TRADE_MARK,), "pct": INVENTIONS, "hague": (Kind.DESIGN,)}
_PARTIES: Final = {
    acts.Assign: ("assignor", "assignee"), acts.License: ("licensor", "licensee"), acts.Pledge: ("by", "to"),
    acts.Insolvency: ("of", "administrator"), acts.Register: ("right", "owner"), acts.HandOver: ("goods", "to"),
    acts.Seize: ("by",), acts.Oppose: ("by",), acts.Challenge: ("by",),
}  # fmt: skip
"""The names that an act must state."""


def reasons_against(act: acts.Action, case: EntryContext) -> Reasons:
    """Every reason that applies to this entry, or may."""
    if isinstance(act, acts.Pay):
        yield from payments.reasons_against(act, case)
        if act.duty == "royalty":
            return
        act = as_renewal(act)
    names = [getattr(act, name) for name in _PARTIES.get(type(act), ())]
    yield "name-missing", not all(names)
    if isinstance(act, acts.Assign | acts.License | acts.Pledge | acts.Insolvency):
        yield "same-party", names[0] == names[1]
    yield "not-a-court", getattr(act, "ordered", False) and not case.by_court
    if not isinstance(act, acts.Register | acts.Answer):
        # The office that keeps an international registration serves it whatever has become of its own part.
        serves = bool(case.record.treaty) and isinstance(act, acts.Renew | acts.Extend)
        if not case.state:
            yield "no-part-here", None if serves else True
            yield "life-cycle", None if serves else False
            return
        if case.state not in LIVE and not isinstance(act, acts.Correct | acts.Challenge | acts.Decide | acts.Restore):
            yield "life-cycle", None if serves else True
    if isinstance(act, acts.Assign | acts.Pledge | acts.License) and not getattr(act, "inherited", False):
        reached = (case.office,) if isinstance(act, acts.Pledge) else act.territory or case.live
        fact = "licensable" if isinstance(act, acts.License) else "transferable"
        yield f"not-{fact}", any(case.fact(fact, office) is False for office in case.live.intersection(reached))
    yield from _RULES[type(act)](act, case)


# ---- filings and designations -------------------------------------------------------------------


def _register(act: acts.Register, case: EntryContext) -> Reasons:
    book, filed = case.book, case.record
    yield "right-exists", book.known(act.right) is not None
    yield from _kind(case)
    yield "class-unknown", len(act.nice_classes) > len(set(act.nice_classes).intersection(range(1, 46)))
    yield "number-taken", (case.office, act.kind, act.number) in book.numbers or (None if act.number else False)
    if not case.law.is_known:
        return
    yield "route-not-offered", bool(act.priority_of and act.transforms)
    earlier = book.known(act.transforms or act.priority_of)
    if earlier is None:
        yield "basis-unknown" if act.transforms else "priority-unknown", bool(act.transforms or act.priority_of)
    elif act.transforms:
        yield from _transformation(act, case, earlier)
    else:
        yield from priority.reasons_against(act, earlier, case)
    clashing = clashes(case)
    # A refused filing does not show whether its claim held.
    is_unsure = clashing is None or (earlier is not None and case.event.outcome == "refused")
    yield "earlier-mark", None if is_unsure else bool(clashing) and clashing == filed.scope


def _kind(case: EntryContext) -> Reasons:
    kind, law = case.record.kind, case.law
    yield "kind-not-kept", kind not in law.kinds or case.office in case.book.courts
    yield "law-not-stated", law.is_known and (kind not in law.opposition or kind not in law.protection)


def _transformation(act: acts.Register, case: EntryContext, earlier: RightState) -> Reasons:
    """Madrid Protocol Art. 9quinquies: the holder, the mark and the goods of a designation that fell with its basis."""
    yield "route-not-offered", {earlier.kind, case.record.kind} != {Kind.TRADE_MARK}
    yield "not-owner", act.owner not in earlier.parties
    yield "other-mark", priority.differ(act.words, earlier)
    fallen, wanted = case.book.fallen(earlier, case.office), case.record.scope or {0}
    yield "nothing-to-transform", None if fallen is None else not fallen
    yield "goods-outside-right", None if fallen is None else not wanted <= fallen.keys()
    first = min((day for number, day in (fallen or {}).items() if number in wanted), default=NEVER)
    yield "route-closed", case.day >= after_period(first, Term(months=3), case.closing)


def clashes(case: EntryContext) -> frozenset[int] | None:
    """The classes in which this office finds an earlier mark of somebody else. None if that is not known."""
    record, office, found = case.record, case.office, set[int]()
    for like in case.book.like_marks(record, office) if get_fact_value(case.law.earlier_marks) else ():
        if like is None:
            return None
        other, classes, waits = like
        # Of two designations without an answer, the one that is answered first wins.
        if other.parties <= record.parties or (waits and office in record.asked):
            continue
        for number in classes & record.scope:
            asked = record.asked.get(office)
            own = record.rank_by(asked, number) if asked else record.rank(office, number)
            if (other.rank_by(other.asked[office], number) if waits else other.rank(office, number)) <= own:
                found.add(number)
    return frozenset(found)


def _extend(act: acts.Extend, case: EntryContext) -> Reasons:
    record = case.record
    yield "not-office-of-origin", case.office != record.origin and not (case.office == WIPO and record.treaty)
    yield "nothing-asked", not act.to
    taken = {record.origin, *case.live, *record.asked}
    is_silent = any(record.parts[office].protected_by_silence for office in act.to if office in record.parts)
    yield "already-extended", len(set(act.to) - taken) < len(act.to) and (None if is_silent else True)
    yield "route-not-offered", act.route not in {"", "direct"} and record.kind not in _KINDS_OF.get(act.route, ())
    yield "not-entitled", shuts_out(route_of(act, case), act.homes, record.parties, case)
    laws = (case.book.profiles[office] for office in act.to)
    yield "route-not-offered", any(get_fact_value(law.fact(f"{act.route}.member")) is False for law in laws)


def _answer(act: acts.Answer, case: EntryContext) -> Reasons:
    asked, part = case.record.asked.get(case.office), case.record.parts.get(case.office)
    if part is not None and part.protected_by_silence:
        yield "not-designated", None
    elif asked is None:
        yield "not-designated", True
    elif act.accept:
        yield from _kind(case)
        yield (
            "partial-not-allowed",
            asked.inherits and not get_fact_value(case.law.fact("transfer.partial_goods", case.record.kind)),
        )


def _renew(_act: acts.Renew, case: EntryContext) -> Reasons:
    rule, serves = case.law.protection.get(case.record.kind), bool(case.record.treaty)
    yield "life-cycle", None if serves else case.state in PENDING
    if case.state in OPPOSED:
        yield "life-cycle", None if serves or case.dates is None else case.day >= case.dates.grace_ends
    yield "not-renewable", rule is not None and not rule.renewable.value and (None if serves else True)


def _death(act: acts.Death, case: EntryContext) -> Reasons:
    rule = case.law.protection.get(case.record.kind)
    yield "day-later", act.day > case.day
    is_work = rule is not None and get_fact_value(rule.term_from) is TermStart.DEATH
    if case.law.is_known:
        yield "no-term-to-start", not is_work or (None if case.dates is None else case.dates.began < NEVER)


def _correct(act: acts.Correct, case: EntryContext) -> Reasons:
    entries = case.record.entries
    named = [one for one in entries if one[0] == act.entry or (not act.entry and one[1] == case.office)][-1:]
    yield "entry-unknown", not named
    yield "entry-of-another-office", any(signer != case.office for _, signer in named)
    yield "field-not-correctable", bool(act.field) and not (act.field == "words" and act.value and named == entries[:1])
    yield "earlier-mark", None if act.field == "words" else False


# ---- dealings -----------------------------------------------------------------------------------


def _assign(act: acts.Assign, case: EntryContext) -> Reasons:
    record, goods = case.record, set(act.part_of)
    if not 0 < act.share_numerator <= act.share_denominator:
        yield "share-impossible", True
        return
    share = Fraction(act.share_numerator, act.share_denominator)
    yield "not-owner", record.share(act.assignor) < share
    yield "share-too-fine", share.denominator > 10**12 or (None if share < 1 else False)
    yield "territory-outside-right", not set(act.territory) <= case.live - {WIPO}
    # There is one title, so every register in which the right is sold has a say.
    offices = case.live.intersection(act.territory or case.live)
    yield "goods-outside-right", not goods <= goods_at(case, offices)
    routes = {record.parts[office].route for office in offices}
    routes |= set() if act.territory else {one.route for one in record.asked.values()}
    yield "not-entitled", any(shuts_out(route, act.homes, {act.assignee}, case) for route in routes)
    yield from _disposal(act, case, "assign", (act.assignor, act.assignee), offices)
    if is_sold_by_offices(act, case):
        cut = tuple(offices) if goods and any(record.classes(office) - goods for office in offices) else ()
        yield "goods-outside-right", any(goods - record.classes(office) for office in cut)
    else:
        cut = (case.office,) if goods and goods_at(case, case.live) - goods else ()
    divides = (get_fact_value(case.book.profiles[office].fact("transfer.partial_goods", record.kind)) for office in cut)
    yield "partial-not-allowed", not all(divides)
    if not act.ordered and case.office in offices:
        yield from _together(
            case, goods, lambda other: act.assignor in other.parties and other.name not in act.together
        )


def goods_at(case: EntryContext, offices: Collection[OfficeId]) -> frozenset[int]:
    """The classes that live at one of these offices, or still may where an office has not answered."""
    record = case.record
    return record.scope if record.asked else frozenset[int]().union(*map(record.classes, offices))


def is_sold_by_offices(act: acts.Assign, case: EntryContext) -> bool:
    """True if the seller keeps the right at some office."""
    return bool(act.territory and (case.live - {WIPO, *act.territory} or case.record.asked))


def _together(case: EntryContext, goods: set[int], is_left: Callable[[RightState], bool]) -> Reasons:
    """China: Trademark Law Art. 42."""
    moved = case.classes.intersection(goods or case.classes)
    for like in case.book.like_marks(case.record, case.office) if case.fact("rank.move_together") else ():
        yield "must-move-together", like and bool(like[1] & moved) and is_left(like[0])


def _record(_act: acts.Record, case: EntryContext) -> Reasons:
    is_due = case.record.unrecorded.get(case.office, False)
    yield "frozen", bool(case.part.frozen_by)
    yield "nothing-to-record", None if is_due is None else not is_due
    yield from _together(case, set(), lambda other: other.parties != case.record.parties)


def _license(act: acts.License, case: EntryContext) -> Reasons:
    record, rules, goods = case.record, case.law.licence, set(act.part_of)
    sorts = {(one.value.kind, one.value.exclusive) for one in rules.unrecordable}
    yield (
        "licence-not-recordable",
        not get_fact_value(case.law.fact("licence.recordable", record.kind)) or (record.kind, act.exclusive) in sorts,
    )
    yield "nothing-asked", not act.territory
    term = (act.term_years, act.term_months, act.term_days)
    yield "term-impossible", min(term) < 0 or (None if max(term) > 100 else False)
    if royalty := act.royalty:
        lengths = (*royalty.every, *royalty.beyond)
        yield "term-impossible", min(lengths) < 0 or not any(royalty.every) or (None if max(lengths) > 100 else False)
        yield "amount-impossible", not 0 < royalty.amount <= 10**12 or not royalty.currency
    yield "territory-outside-right", not set(act.territory) <= case.live
    offices = case.live.intersection(act.territory)
    kept = [record.classes(office) for office in offices]
    yield "goods-outside-right", any(goods - one or (record.scope and not one) for one in (record.scope, *kept))
    yield (
        "partial-not-allowed",
        bool(goods)
        and goods < record.scope
        and get_fact_value(case.law.fact("licence.partial_goods", record.kind)) is False,
    )
    yield "frozen", _is_frozen(act, case, {case.office, *offices})
    if act.licensor in record.parties:
        yield from _disposal(act, case, "license", (act.licensor, act.licensee), offices)
        return
    held = [one for one in case.licences if one.act.licensee == act.licensor]
    yield "not-owner", not held
    yield "sublicence-not-recordable", get_fact_value(case.law.fact("licence.sublicence", record.kind)) is False
    yield "no-power-to-sublicense", not any(one.act.sublicence for one in held)
    yield "beyond-parent-licence", granted(record.licences, act, case.office, case.day, by_owner=False) is None


def _pledge(act: acts.Pledge, case: EntryContext) -> Reasons:
    yield "not-owner", act.by not in case.record.parties
    yield "goods-outside-right", not case.classes.issuperset(act.part_of)
    yield from _disposal(act, case, "pledge", (act.by, act.to), (case.office,))
    yield _entered_before(case, "pledge", act.to, act.by, act.part_of)


def _surrender(act: acts.Surrender, case: EntryContext) -> Reasons:
    owners = case.record.parties
    is_alone = bool(act.by) and not act.ordered and not owners <= {act.by, *act.consent}
    yield "consent-missing" if act.consent else "not-owner", is_alone
    yield "not-owner", bool(act.by) and act.by not in owners
    yield "goods-outside-right", not case.classes.issuperset(act.part_of)
    yield from _disposal(act, case, "surrender", (), (case.office,))
    waiting = [one.surrendered for one in staying(act, case)]
    is_known = waiting and all(one is not None and one.issuperset(act.part_of or case.record.scope) for one in waiting)
    yield "challenge-pending", None if is_known else False


def staying(act: acts.Surrender, case: EntryContext) -> list[Attack]:
    """The requests for revocation that a surrender must wait for (EUTMR Art. 57(2))."""
    return awaited(act, case) if case.fact("challenges.non-use.stays_surrender") else []


Disposal = acts.Assign | acts.License | acts.Pledge | acts.Surrender


def _is_frozen(act: Disposal, case: EntryContext, offices: Collection[OfficeId]) -> bool:
    """A court's order passes the freeze of its own register, and of no other."""
    return any(case.record.parts[office].frozen_by for office in offices if not (act.ordered and office == case.office))


def _disposal(
    act: Disposal, case: EntryContext, word: str, parties: tuple[str, ...], offices: Collection[OfficeId]
) -> Reasons:
    """The orders and consents of these registers. `parties` begin with the owner who acts; empty means all owners."""
    record, owners = case.record, case.record.parties
    yield "frozen", _is_frozen(act, case, offices)
    entitled = {
        *owners,
        *parties,
        *(one.act.licensee for one in case.licences),
        *(one.holder for one in case.interests),
    }
    yield "consent-by-stranger", not entitled.issuperset(act.consent)
    agreed, acting = {*act.consent, *(parties or owners)}, set(parties[:1] or owners)
    words = (word, "exclusive_license") if getattr(act, "exclusive", False) else (word,)
    for office in offices:
        if act.ordered and office == case.office:
            continue
        against = [one for one in case.interests if one.office == office and one.holder not in agreed]
        yield "seized", any(one.sort == "seizure" for one in against)
        yield "insolvent", any(one.sort == "insolvency" and one.debtor in acting for one in against)
        pledges = (one for one in against if one.sort == "pledge" and overlap(one.goods, act.part_of))
        licences = (one.act for one in case.licences if office in one.act.territory)
        lacking = {
            # The register that enters a sale judges who may sell.
            "co_owners": not act.ordered and (word != "assign" or office == case.office) and owners - agreed,
            "pledgees": any(one.debtor not in record.parties - acting for one in pledges),
            "licensees": any(one.licensee not in agreed and overlap(one.part_of, act.part_of) for one in licences),
        }
        needed = (f"consent.{one}.{whose}" for one in words for whose, lacks in lacking.items() if lacks)
        yield "consent-missing", any(case.fact(path, office) for path in needed)


def _seize(act: acts.Seize, case: EntryContext) -> Reasons:
    yield "same-party", case.record.parties == {act.by}
    yield _entered_before(case, "seizure", act.by, "", ())


def _insolvency(act: acts.Insolvency, case: EntryContext) -> Reasons:
    yield "not-owner", act.of not in case.record.parties
    yield _entered_before(case, "insolvency", act.administrator, act.of, ())


def _entered_before(
    case: EntryContext, sort: str, holder: str, debtor: str, goods: tuple[int, ...]
) -> tuple[str, bool]:
    terms = (sort, holder, debtor, tuple(sorted(set(goods))))
    return "already-entered", any(one.office == case.office and one[2:] == terms for one in case.record.interests)


def _discharge(act: acts.Discharge, case: EntryContext) -> Reasons:
    yield "no-such-interest", all((one.office, one.holder) != (case.office, act.by) for one in case.record.interests)


def _end_licence(act: acts.EndLicence, case: EntryContext) -> Reasons:
    yield "no-such-licence", all((one.office, one.act.licensee) != (case.office, act.licensee) for one in case.licences)


def _hand_over(act: acts.HandOver, case: EntryContext) -> Reasons:
    holder, _ = case.record.batches.get(act.goods, ("", ""))
    yield "not-holder" if holder else "not-owner", act.by not in {"", *([holder] if holder else case.record.parties)}
    yield "same-party", bool(holder) and act.to == holder


def _freeze(act: acts.Freeze, case: EntryContext) -> Reasons:
    """The order of a court takes the place of the office's, and only the court gives or lifts it."""
    by, courts = case.part.frozen_by, case.book.courts
    yield "already-frozen", bool(by) and (not case.by_court or by in courts)
    yield "order-of-court", not case.by_court and courts.get(OfficeId(act.by)) == case.office


def _unfreeze(_act: acts.Unfreeze, case: EntryContext) -> Reasons:
    by = case.part.frozen_by
    yield "not-frozen", not by
    yield "order-of-court", case.book.courts.get(OfficeId(by)) == case.office and by != case.event.signer


# ---- challenges and decisions -------------------------------------------------------------------


def _challenge(act: acts.Challenge | acts.Oppose, case: EntryContext) -> Reasons:
    record, ground = case.record, getattr(act, "ground", "opposition")
    grounds = ("opposition", "invalidity", "title", *["non-use"] * (record.kind is Kind.TRADE_MARK))
    yield "ground-not-offered", ground not in grounds
    yield "own-right", record.parties == {act.by} if ground == "title" else act.by in record.parties
    yield "goods-outside-right", not case.classes.issuperset(act.part_of)
    own = (one for one in case.pending if (one.by, one.ground) == (act.by, ground))
    yield "already-challenged", any(overlap(one.goods, act.part_of) for one in own)
    if case.state not in LIVE:
        is_open = ground == "invalidity" and is_open_to(ground, case.state, case.part)
        yield "life-cycle", not is_open or case.fact("challenges.invalidity.after_end") is False
        yield "not-registered", None if case.dates is None else case.dates.ended_unprotected(case.day)
    elif ground == "invalidity" and case.fact("challenges.invalidity.after_opposition"):
        yield "challenge-too-early", case.state in OPPOSED or _window_ends_after(case, case.day)
    if ground == "opposition" and record.kind in case.law.opposition:  # else the office has only declined it
        mode = case.law.opposition[record.kind].mode.value
        yield "opposition-not-offered", mode is OppositionMode.NONE
        is_too_soon = case.state == "filed" or (mode is OppositionMode.POST and case.state in PENDING)
        is_unpublished = "advertise" in case.part.awaits and case.state in PENDING
        yield "not-advertised", is_unpublished and (mode is OppositionMode.PRE or None)
        yield "life-cycle", is_too_soon and (None if case.dates is None else True)
    elif ground == "opposition" and not case.law.is_known:
        yield "life-cycle", case.state == "in-grace"
    elif case.state in PENDING:
        yield "not-registered", ground != "title"
    elif case.dates is None:
        yield "challenge-too-early" if ground == "non-use" else "challenge-too-late", None
    elif ground == "non-use":
        after = case.fact("challenges.non-use.after")
        yield "challenge-too-early", after is not None and case.day <= add_term(use_due_from(case), after)
    elif isinstance(within := _limit(act, ground, case), Term):
        yield "challenge-too-late", case.day >= after_period(case.dates.protected, within, case.closing)


def _limit(act: acts.Challenge | acts.Oppose, ground: str, case: EntryContext) -> object:
    own = case.fact(f"challenges.{ground}.absolute_within") if getattr(act, "absolute", False) else None
    return own or case.fact(f"challenges.{ground}.within")


def _window_ends_after(case: EntryContext, day: int) -> bool | None:
    return None if case.dates is None else day < case.dates.window_ends < NEVER


def use_due_from(case: EntryContext) -> int:
    """The day from which the first years of non-use count (Germany: MarkenG s. 26(5), 49(1))."""
    dates = case.dates
    assert dates is not None, case.record.name
    if case.fact("challenges.non-use.runs_from") != "opposition-end":
        return dates.protected
    opposed = (one for one in case.record.attacks if (one.office, one.ground) == (case.office, "opposition"))
    window = dates.window_ends - 1 if dates.window_ends < NEVER else 0
    return max(dates.protected, window, *(one.decided or case.day for one in opposed))


def _use(act: acts.Use, case: EntryContext) -> Reasons:
    record = case.record
    is_too_soon = case.state == "filed" and case.law.is_known
    yield "life-cycle", record.kind in {*INVENTIONS, Kind.DESIGN, Kind.WORK, Kind.SECRET} or is_too_soon
    yield "day-later", act.day > case.day
    yield "goods-outside-right", not case.classes.issuperset(act.part_of)
    licensed = licensed_to(act, case)
    yield (
        "not-owner",
        act.by not in {"", *record.parties} and (licensed is None or not licensed.issuperset(act.part_of)),
    )


def attacked(attacks: Collection[Attack], case: EntryContext) -> frozenset[int]:
    """The classes of these challenges that still live."""
    return case.classes & {number for one in attacks for number in one.goods or case.classes}


def used(attack: Attack, case: EntryContext) -> list[tuple[int, ...]]:
    """The goods of each use in this register within the period before a request for revocation."""
    after = case.fact("challenges.non-use.after")
    uses = case.record.uses if attack.ground == "non-use" else ()
    return [
        goods for office, _, goods, day in uses if office == case.office and day < attack.day <= add_term(day, after)
    ]


def _decide(act: acts.Decide, case: EntryContext) -> Reasons:
    attacks = chosen(act, case)
    yield "life-cycle", case.state not in LIVE and not attacks
    if not attacks and not act.challenge:
        yield from _refuse(act, case) if act.upheld else _grant(act, case)
        return
    yield "challenge-unknown", not attacks
    for first in attacks[:1]:
        yield "challenge-not-named", len(attacks) > 1 and first.ground != "opposition"
        is_for_court = first.ground != "opposition" and case.fact(f"challenges.{first.ground}.decider") == "court"
        yield "court-decides", is_for_court and case.office in case.book.courts.values() and not case.by_court
        goods, uses = frozenset(act.part_of) or attacked(attacks, case), used(first, case)
        yield "goods-outside-right", not goods <= attacked(attacks, case)
        is_used = bool(uses) and all(any(overlap(one, (number,)) for one in uses) for number in goods)
        yield "use-on-record", act.upheld and is_used and bool(goods or not case.record.scope)
        if first.ground == "title" and act.upheld and (goods or not case.classes):
            yield "frozen", any(case.record.parts[office].frozen_by for office in case.live - {case.office})
            is_partial = goods < case.classes and goods < goods_at(case, case.live)
            yield (
                "partial-not-allowed",
                is_partial and not get_fact_value(case.law.fact("transfer.partial_goods", case.record.kind)),
            )


def _grant(act: acts.Grant | acts.Decide, case: EntryContext) -> Reasons:
    yield "nothing-to-decide", case.state not in PENDING
    yield "challenge-pending", isinstance(act, acts.Grant) and case.state in OPPOSED
    yield "window-open", case.state == "published" and _window_ends_after(case, case.day)
    is_unpublished = case.state == "filed" and "advertise" in case.part.awaits
    yield "not-advertised", is_unpublished and case.fact("opposition.mode") is OppositionMode.PRE


def _advertise(_act: acts.Advertise, case: EntryContext) -> Reasons:
    yield "nothing-to-advertise", "advertise" not in case.part.awaits


def _refuse(act: acts.Refuse | acts.Decide, case: EntryContext) -> Reasons:
    """An application can be refused, and a designation for as long as its treaty says."""
    yield "goods-outside-right", not case.classes.issuperset(act.part_of)
    over = refusal_over(case.book, case.office, case.record.kind, case.part.route, case.part.filed)
    if case.state in PENDING:
        yield "refusal-too-late", bool(case.part.awaits) and case.state not in OPPOSED and case.day >= over
    else:
        yield "nothing-to-decide", isinstance(act, acts.Decide) or over == NEVER
        yield "refusal-too-late", case.day >= over


_RULES: Final[Mapping[type, Callable[[Any, EntryContext], Reasons]]] = {
    acts.Register: _register, acts.Extend: _extend, acts.Answer: _answer, acts.Renew: _renew, acts.Correct: _correct,
    acts.Assign: _assign, acts.Record: _record, acts.License: _license, acts.Pledge: _pledge,
    acts.Surrender: _surrender, acts.Seize: _seize, acts.Insolvency: _insolvency, acts.Discharge: _discharge,
    acts.EndLicence: _end_licence, acts.HandOver: _hand_over, acts.Freeze: _freeze, acts.Unfreeze: _unfreeze,
    acts.Oppose: _challenge, acts.Challenge: _challenge, acts.Use: _use, acts.Decide: _decide, acts.Grant: _grant,
    acts.Refuse: _refuse, acts.Pay: lambda *_: iter(()), acts.Death: _death, acts.Advertise: _advertise,
    acts.Restore: lambda _, case: restoration.reasons_against(case),
}  # fmt: skip


def has_rule(act: acts.Action) -> bool:
    """False for an act that this reading does not know."""
    return type(act) in _RULES
