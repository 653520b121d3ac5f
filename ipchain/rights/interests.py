"""Pledges, seizures and insolvency, and the consent that an owner needs to dispose of a right.

A seizure or an insolvency stops every disposal that its holder does not consent to. Whether co-owners, pledgees and
licensees must consent is the law of each register (`registers.KIND.consent`). Where that law is unknown, the entry is
taken and the missing fact is noted. An interest stays on the right when it is sold.

Not here: the rank of interests and rival deals (`ranking`).
"""

from collections.abc import Collection, Iterable, Iterator
from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from ipchain.names import OfficeId, PartyId
from ipchain.rights import clauses
from ipchain.rights.actions import Assign, Discharge, Insolvency, License, Pledge, Seize, Surrender
from ipchain.rights.calendar import is_ordinal
from ipchain.rights.items import Interest, MissingFact
from ipchain.rights.legal_profile import path_for
from ipchain.rights.licences import goods_overlap, running
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Right
from ipchain.rights.ruling import Entered, Refused, RuleContext, Ruling


def pledge(act: Pledge, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """An owner gives the right, or its share of it, to a creditor as security."""
    if not act.by or not act.to:
        return Refused("name-missing")
    if act.by == act.to:
        return Refused("same-party")
    if reason := refusal_of_contract(act.signed_on, case):
        return Refused(reason)
    if not set(act.part_of) <= set(right.classes_in(part)):
        return Refused("goods-outside-right")
    if is_frozen(act, case, (part,)):
        return Refused("frozen")
    if not right.title.share_of(act.by):
        return Refused("not-owner")
    consented = with_consent(act, Disposal("pledge", (act.by, act.to), (case.office,)), case, right)
    if isinstance(consented, Refused):
        return consented
    goods = tuple(sorted(set(act.part_of)))
    signed_on = date.fromordinal(act.signed_on) if act.signed_on else None
    interest = Interest(
        case.office, case.reference, "pledge", act.to, act.by, goods, case.today, signed_on, act.knew_of
    )
    return _entered(interest, consented)


def seize(act: Seize, case: RuleContext, right: Right, _part: RegisterPart) -> Ruling:
    """A creditor levies execution on the right."""
    if not act.by:
        return Refused("name-missing")
    if right.title.share_of(act.by) == 1:
        return Refused("same-party")
    return _entered(Interest(case.office, case.reference, "seizure", act.by, PartyId(""), (), case.today), right)


def insolvency(act: Insolvency, case: RuleContext, right: Right, _part: RegisterPart) -> Ruling:
    """An owner is insolvent, and an administrator has the power over what it owns."""
    if not act.of or not act.administrator:
        return Refused("name-missing")
    if act.of == act.administrator:
        return Refused("same-party")
    if not right.title.share_of(act.of):
        return Refused("not-owner")
    return _entered(
        Interest(case.office, case.reference, "insolvency", act.administrator, act.of, (), case.today), right
    )


def _entered(interest: Interest, right: Right) -> Ruling:
    def terms(one: Interest) -> tuple[object, ...]:
        return one.office, one.sort, one.holder, one.debtor, one.goods, one.ended_on

    if any(terms(other) == terms(interest) for other in right.items.interests):
        return Refused("already-entered")
    return Entered(right.with_items(interests=(*right.items.interests, interest)))


def discharge(act: Discharge, case: RuleContext, right: Right, _part: RegisterPart) -> Ruling:
    """End every interest that a party holds in this register."""
    interests = tuple(
        replace(one, ended_on=case.today)
        if (one.office, one.holder, one.ended_on) == (case.office, act.by, None)
        else one
        for one in right.items.interests
    )
    if interests == right.items.interests:
        return Refused("no-such-interest")
    return Entered(right.with_items(interests=interests))


# ---- what every disposal must pass --------------------------------------------------------------

OwnersAct = Assign | License | Pledge | Surrender


class Disposal(Struct, frozen=True):
    """What an owner does, in the word of the office files, and the registers that it concerns.

    `parties` take part in it, and so consent to it; the owner who acts is the first. Empty: all owners together.
    """

    word: str
    parties: tuple[PartyId, ...]
    offices: Collection[OfficeId]


def refusal_of_contract(signed_on: int, case: RuleContext) -> str:
    """Return why the contract date is invalid; empty if it is valid or absent."""
    if signed_on and not is_ordinal(signed_on):
        return "date-impossible"
    return "contract-later" if signed_on > case.today.toordinal() else ""


def is_frozen(act: OwnersAct, case: RuleContext, parts: Collection[RegisterPart]) -> bool:
    """True if an order stops dealings in one of these parts. A court passes the orders of the register it binds."""
    return any(part.frozen_by and not (act.ordered and part.office == case.office) for part in parts)


def with_consent(act: OwnersAct, disposal: Disposal, case: RuleContext, right: Right) -> Right | Refused:
    """Return the refusal for a missing consent, or the right with a note of each fact that the law lacks.

    A court's order takes the place of every consent in the register that it binds.
    """
    if not case.law.has(clauses.CONSENT):
        return right
    owners = {token.owner for token in right.title.tokens}
    licensees = {licence.licensee for licence in running(right.licences, case.today)} if act.consent else ()
    interests = right.standing_interests(case.today)
    if not set(act.consent) <= {*owners, *licensees, *(one.holder for one in interests), *disposal.parties}:
        return Refused("consent-by-stranger")
    given = {*act.consent, *(disposal.parties or owners)}
    offices = [office for office in sorted(disposal.offices) if not (act.ordered and office == case.office)]
    for one in interests:
        if one.office in offices and one.holder not in given:
            if one.sort == "seizure":
                return Refused("seized")
            if one.sort == "insolvency" and one.debtor in (disposal.parties[:1] or owners):
                return Refused("insolvent")
    missing, lacking, grounds = [], set[PartyId](), None
    for office in offices:
        for whose, parties in _concerned(act, disposal, case, right, office):
            path = path_for(f"registers.KIND.consent.{disposal.word}.{whose}", right.kind)
            law = case.laws[office]
            # What every licence needs, an exclusive one needs too.
            general = path.replace("exclusive_license", "license")
            is_needed = law.value(general) or law.value(path)
            if is_needed and (silent := set(parties) - given):
                lacking |= silent
                grounds = grounds or law.grounds(clauses.CONSENT, right.kind, general if law.value(general) else path)
            # No law that was read lets a licensee stop anything but a surrender.
            if is_needed is None and (whose != "licensees" or isinstance(act, Surrender)) and set(parties) - given:
                missing.append(MissingFact(office, case.reference, path))
    if lacking:
        return Refused("consent-missing", grounds, frozenset(lacking))
    return right.with_items(missing_facts=(*right.items.missing_facts, *missing)) if missing else right


def _concerned(
    act: OwnersAct, disposal: Disposal, case: RuleContext, right: Right, office: OfficeId
) -> Iterator[tuple[str, Iterable[PartyId]]]:
    """The parties whose consent the law of this register could ask for, by their word in the office files."""
    # The title is one for all registers, so only the entering one judges who may sell it.
    if not isinstance(act, Assign) or (office == case.office):
        yield "co_owners", set() if act.ordered else {token.owner for token in right.title.tokens}
    pledges = (
        one
        for one in right.standing_interests(case.today)
        if one.sort == "pledge" and one.office == office and goods_overlap(one.goods, act.part_of)
        # The pledge of a co-owner's share does not concern the other shares.
        if one.debtor in disposal.parties[:1] or not right.title.share_of(one.debtor) or isinstance(act, Surrender)
    )
    yield "pledgees", {one.holder for one in pledges}
    yield "licensees", _licensees(act, case, right, office)


def _licensees(act: OwnersAct, case: RuleContext, right: Right, office: OfficeId) -> Iterator[PartyId]:
    """Found only if the law asks for them: a right may have thousands."""
    for one in running(right.licences, case.today):
        if office in one.territory and goods_overlap(one.goods, act.part_of):
            yield one.licensee
