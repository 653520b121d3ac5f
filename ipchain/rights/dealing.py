"""Dealings with a right: assignments (whole, by share or by goods) and licences.

These rules change the record title. The legal effect of an entry (`legal_effect`) never changes the record. A recorded
licence follows the right to its new owner.
"""

from collections.abc import Iterable, Sequence
from fractions import Fraction
from operator import attrgetter

from msgspec.structs import replace

from ipchain.names import PartyId, RightId
from ipchain.rights import clauses
from ipchain.rights.actions import Assign, EndLicence, License
from ipchain.rights.calendar import add_term, is_term
from ipchain.rights.interests import Disposal, is_frozen, refusal_of_contract, with_consent
from ipchain.rights.law import OfficeLaw
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU, UNRECORDABLE_BINDS
from ipchain.rights.legal_profile import Term
from ipchain.rights.licences import Licence, collisions, lies_within, running, with_ends
from ipchain.rights.parts import RegisterPart
from ipchain.rights.periods import of_longest_term
from ipchain.rights.right import Designation, Right
from ipchain.rights.routes import refusal_of_holder
from ipchain.rights.royalties import with_royalty
from ipchain.rights.ruling import Entered, Refused, RuleContext, Ruling
from ipchain.rights.split_by_offices import split
from ipchain.rights.title import Title, transferred

FINEST = 10**12
"""No share on record has a larger denominator, so that every figure stays a small whole number."""

MOVE_TOGETHER = "registers.trade-mark.rank.move_together"

_NO_TERM = Term()
_IS_EXCLUSIVE = attrgetter("exclusive")


def assign(act: Assign, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """The assignor hands over a share of the whole right, or of the right in some of its goods."""
    if not act.assignor or not act.assignee:
        return Refused("name-missing")
    if act.assignor == act.assignee:
        return Refused("same-party")
    if not 0 < act.share_numerator <= act.share_denominator:
        return Refused("share-impossible")
    if reason := refusal_of_contract(act.signed_on, case):
        return Refused(reason)
    # There is one title for all registers, so an order in any of them stops it from moving.
    everywhere = right.live_parts(case.today)
    live = [held for held in everywhere if held.office in act.territory] if act.territory else everywhere
    if set(act.territory) - {held.office for held in live if held.office != INTERNATIONAL_BUREAU}:
        return Refused("territory-outside-right")
    if is_frozen(act, case, live):
        return Refused("frozen")
    title = transferred(right.title, act.assignor, act.assignee, Fraction(act.share_numerator, act.share_denominator))
    if title is None:
        return Refused("not-owner")
    if _too_fine(title):
        return Refused("share-too-fine")
    goods = tuple(sorted(set(act.part_of)))
    if not set(goods) <= _live_goods(right, live):
        return Refused("goods-outside-right")
    ways = {one.route for one in (*live, *(() if act.territory else right.awaiting))} if act.homes else ()
    for route in sorted(ways):
        if refusal := refusal_of_holder(route, right.kind, (act.assignee,), act.homes, case.law):
            return refusal
    disposal = Disposal("assign", (act.assignor, act.assignee), [held.office for held in live])
    consented = with_consent(act, disposal, case, right)
    if isinstance(consented, Refused):
        return consented
    if (
        not act.ordered
        and part in live
        and any(
            other.title.share_of(act.assignor) and other.id not in act.together
            for other in _like_marks(right, goods, case, part)
        )
    ):
        return Refused("must-move-together", case.law.grounds(clauses.ASSIGNMENT, right.kind, MOVE_TOGETHER))
    kept = {held.office for held in everywhere} - {*act.territory, INTERNATIONAL_BUREAU}
    if act.territory and (kept or right.awaiting or right.offices_abroad):
        return _sold_at(live, case, consented, goods, title)
    return _retitled(case, consented, part, goods, title)


def _sold_at(
    parts: Sequence[RegisterPart], case: RuleContext, right: Right, goods: tuple[int, ...], title: Title
) -> Ruling:
    """Enter a new title to some of the right's parts, or to these goods of them."""
    if right.abroad is not None and (right.offices_abroad or not right.is_shared):
        return Refused("parts-abroad")
    if all(set(goods) >= set(right.classes_in(part)) for part in parts):
        goods = ()
    for part in parts if goods else ():
        if not set(goods) <= set(right.classes_in(part)):
            return Refused("goods-outside-right")
        if refusal := _refusal_to_divide(case.laws[part.office], right):
            return refusal
    return split(right, [part.office for part in parts], goods, _free_name(case, right.id), title, case)


def _refusal_to_divide(law: OfficeLaw, right: Right) -> Refused | None:
    grounds = law.grounds(clauses.ASSIGNMENT, right.kind, "transfer.partial_goods")
    return None if law.value("transfer.partial_goods", right.kind) else Refused("partial-not-allowed", grounds)


def awarded(party: PartyId, goods: tuple[int, ...], case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """A decision gives the whole right, or the right in some goods, to a party."""
    if right.title_place != "here" and not right.is_shared:
        return Refused("title-elsewhere" if right.title_place == "elsewhere" else "title-in-transit")
    if any(held.frozen_by and held.office != case.office for held in right.live_parts(case.today)):
        return Refused("frozen")
    tokens = (replace(one, version=one.version + 1, owner=party) for one in right.title.tokens)
    return _retitled(case, right, part, goods, replace(right.title, tokens=tuple(tokens)))


def _like_marks(right: Right, goods: tuple[int, ...], case: RuleContext, part: RegisterPart) -> Iterable[Right]:
    """The marks that this register lets change hands only together with these goods of the right."""
    if not case.law.value(MOVE_TOGETHER):
        return ()
    sold = tuple(number for number in right.classes_in(part) if number in (goods or right.scope))
    return case.ledger.like_marks(replace(right, scope=sold), case.office)


def _live_goods(right: Right, live: Iterable[RegisterPart]) -> set[int]:
    """The classes that live in some register, or may still come to."""
    if right.awaiting or right.offices_abroad:
        return set(right.scope)
    return {number for part in live for number in right.classes_in(part)}


def _retitled(case: RuleContext, right: Right, part: RegisterPart, goods: tuple[int, ...], title: Title) -> Ruling:
    """Enter a new title to the right, or to these goods of it."""
    held_elsewhere = {held.office for held in right.live_parts(case.today)} - {case.office}
    right = replace(right, unrecorded_at=tuple(sorted({*right.unrecorded_at, *held_elsewhere})))
    # Naming all goods, or none, means the right as it stands.
    if not goods or set(goods) >= _live_goods(right, right.live_parts(case.today)):
        return Entered(replace(right, title=title))
    if refusal := _refusal_to_divide(case.law, right):
        return refusal
    if right.abroad is not None and (right.abroad.offices or right.abroad.asked):
        return Refused("parts-abroad")
    return _divided(case, right, part, goods, title)


def record(case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Record here the changes of owner that other registers entered. The title stays the same."""
    if part.frozen_by:
        return Refused("frozen")
    if case.office not in right.unrecorded_at:
        return Refused("nothing-to-record")
    owners = {token.owner for token in right.title.tokens}
    if any({token.owner for token in other.title.tokens} != owners for other in _like_marks(right, (), case, part)):
        return Refused("must-move-together", case.law.grounds(clauses.ASSIGNMENT, right.kind, MOVE_TOGETHER))
    return Entered(replace(right, unrecorded_at=tuple(one for one in right.unrecorded_at if one != case.office)))


def license_use(act: License, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """An owner, or a licensee with power, allows use in a territory for a term."""
    if not act.licensor or not act.licensee:
        return Refused("name-missing")
    if act.licensor == act.licensee:
        return Refused("same-party")
    unrecordable = _refusal_to_record(act, case, right)
    if unrecordable and not case.law.value(UNRECORDABLE_BINDS, right.kind):
        return unrecordable
    if not act.territory:
        return Refused("nothing-asked")
    if not is_term(act.term_years, act.term_months, act.term_days):
        return Refused("term-impossible")
    if reason := refusal_of_contract(act.signed_on, case):
        return Refused(reason)
    if refusal := _refusal_of_goods(act, case, right):
        return refusal
    live = {held.office: held for held in right.live_parts(case.today)}
    territory = tuple(sorted(set(act.territory)))
    if any(office not in live and office not in right.offices_abroad for office in territory):
        return Refused("territory-outside-right")
    covered = [live[office] for office in territory if office in live]
    if is_frozen(act, case, (part, *covered)):
        return Refused("frozen")
    if any(
        not set(act.part_of) <= set(kept := right.classes_in(held)) or (right.scope and not kept) for held in covered
    ):
        return Refused("goods-outside-right")
    term = Term(act.term_years, act.term_months, act.term_days)
    goods = tuple(sorted(set(act.part_of)))
    asked = Licence(
        number=len(right.licences) + 1,
        office=case.office,
        licensor=act.licensor,
        licensee=act.licensee,
        territory=territory,
        exclusive=act.exclusive,
        begins=case.today,
        until=None if term == _NO_TERM else add_term(case.today, term),
        may_sublicense=act.sublicence,
        parent=0,
        goods=goods,
        entry=case.at.entry,
    )
    granted = asked if right.title.share_of(act.licensor) else _under_parent(asked, case, right)
    if isinstance(granted, Refused):
        return granted
    if outlasted := next((held for held in covered if _outlasts(granted, held)), None):
        return Refused("term-beyond-right", of_longest_term(right.kind, outlasted, case.laws[outlasted.office]))
    word = "exclusive_license" if act.exclusive else "license"
    # The International Bureau has no territory, so the registers of the territory judge consent.
    disposal = Disposal(word, (act.licensor, act.licensee), [held.office for held in covered])
    consented = right if granted.parent else with_consent(act, disposal, case, right)
    if isinstance(consented, Refused):
        return consented
    # A licence that binds without an entry is refused last, so that this reason says that nothing else is wrong.
    if unrecordable:
        return unrecordable
    ruling = _against_others(granted, case, consented)
    return with_royalty(act.royalty, case, ruling.right) if act.royalty and isinstance(ruling, Entered) else ruling


def end_licence(act: EndLicence, case: RuleContext, right: Right, _part: RegisterPart) -> Ruling:
    """A party's licences in this register are over from today on. Their sub-licences end with them (`with_ends`)."""
    ending = {
        one.number
        for one in running(right.licences, case.today)
        if (one.office, one.licensee) == (case.office, act.licensee)
    }
    if not ending:
        return Refused("no-such-licence")
    licences = (replace(one, until=case.today) if one.number in ending else one for one in right.licences)
    return Entered(replace(right, licences=tuple(licences)))


def _refusal_of_goods(act: License, case: RuleContext, right: Right) -> Refused | None:
    """Return why a licence cannot cover these goods. A partial licence is allowed unless the profile forbids it."""
    if not set(act.part_of) <= set(right.scope):
        return Refused("goods-outside-right")
    some_only = bool(act.part_of) and tuple(sorted(set(act.part_of))) != right.scope
    is_forbidden = some_only and case.law.value("licence.partial_goods", right.kind) is False
    return _by_licence_law("partial-not-allowed", "partial_goods", case, right) if is_forbidden else None


def _by_licence_law(reason: str, key: str, case: RuleContext, right: Right) -> Refused:
    return Refused(reason, case.law.grounds(clauses.LICENCE, right.kind, f"licence.{key}"))


def _too_fine(title: Title) -> bool:
    finest = max(token.fraction.denominator for token in title.tokens)
    return finest > FINEST or max(denominator for _, _, denominator in title.owners()) > FINEST


def _divided(case: RuleContext, right: Right, part: RegisterPart, goods: tuple[int, ...], title: Title) -> Ruling:
    """Split the goods off as a right of their own, with the title after the deal; the rest stays as it was.

    The scopes of the two add up to the old scope and share nothing. The signer divides its own part;
    every other register where the right lives is asked to divide its own.
    """
    rest = tuple(number for number in right.scope if number not in goods)
    others = tuple(
        Designation(held.office, case.today, inherits=True)
        for held in right.live_parts(case.today)
        if held.office != case.office
    )
    divided = replace(
        right,
        id=_free_name(case, right.id),
        origin=case.office,
        scope=goods,
        title=title,
        unrecorded_at=(),
        parts=(replace(part, number=""),),
        awaiting=(*others, *right.awaiting),
        history=(*right.history, case.at),
        divided_from=right.id,
    )
    return Entered(replace(right, scope=rest), divided=divided)


def _free_name(case: RuleContext, name: RightId) -> RightId:
    """The parent's name with the first number from 2 on that no right bears."""
    number = 2
    while case.ledger.right(RightId(f"{name}/{number}")) is not None:
        number += 1
    return RightId(f"{name}/{number}")


def _refusal_to_record(act: License, case: RuleContext, right: Right) -> Refused | None:
    sorts = case.law.profile.licence.unrecordable
    if not case.law.value("licence.recordable", right.kind):
        return _by_licence_law("licence-not-recordable", "recordable", case, right)
    if any(sort.value.kind is right.kind and sort.value.exclusive is act.exclusive for sort in sorts):
        return _by_licence_law("licence-not-recordable", "unrecordable.KIND", case, right)
    return None


def _under_parent(asked: Licence, case: RuleContext, right: Right) -> Licence | Refused:
    """The sub-licence below the first running licence of the licensor that covers it."""
    held = tuple(licence for licence in running(right.licences, case.today) if licence.licensee == asked.licensor)
    if not held:
        return Refused("not-owner")
    if case.law.value("licence.sublicence", right.kind) is False:
        return _by_licence_law("sublicence-not-recordable", "sublicence", case, right)
    parents = tuple(licence for licence in held if licence.may_sublicense)
    if not parents:
        return Refused("no-power-to-sublicense")
    for parent in parents:
        # Without a term or goods of its own, a sub-licence has those of the licence it is taken from.
        below = replace(
            asked,
            parent=parent.number,
            until=parent.until if asked.until is None else asked.until,
            goods=asked.goods or parent.goods,
        )
        if lies_within(below, parent):
            return below
    return Refused("beyond-parent-licence")


def _outlasts(licence: Licence, part: RegisterPart) -> bool:
    return licence.until is not None and part.ends_on is not None and licence.until > part.ends_on


def _against_others(licence: Licence, case: RuleContext, right: Right) -> Ruling:
    """Enter the licence, unless this register's law lets an exclusive one on its record stop it."""
    # Naming all goods, or none, means the right as it stands.
    licence = replace(licence, goods=() if licence.goods == right.scope else licence.goods)
    others = tuple(filter(_IS_EXCLUSIVE, right.licences))
    # A plain licence collides only with exclusive ones. The others matter as the parents of sub-licences.
    others = with_ends(right.licences if licence.exclusive or any(one.parent for one in (licence, *others)) else others)
    conflicts = collisions(licence, [one for one in others if one.until is None or one.begins < one.until])
    here = {other.number for other in others if other.office == case.office}
    if case.law.value("licence.exclusivity_blocks", right.kind) and not here.isdisjoint(conflicts):
        return _by_licence_law("exclusive-conflict", "exclusivity_blocks", case, right)
    return Entered(replace(right, licences=(*right.licences, replace(licence, conflicts=conflicts))))
