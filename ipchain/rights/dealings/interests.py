"""Rules for pledges, seizures and insolvency, and for the consent that an owner needs to dispose of a right.

A seizure or an insolvency blocks every disposal to which the creditor or administrator does not consent. Whether
co-owners, pledgees and licensees must consent depends on each register's law (`registers.KIND.consent`). Where that law
is unknown, the entry is accepted and the missing fact is noted. An interest stays on the right when it is sold.

Not here: the rank of interests and rival deals (`ranking`).
"""

from collections.abc import Collection, Iterable, Iterator
from datetime import date

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId
from ipchain.rights.actions import Assign, Discharge, Insolvency, License, Pledge, Seize, Surrender
from ipchain.rights.dealings.barred_dealings import is_barred_pledge
from ipchain.rights.dealings.competent_register import check_register_open
from ipchain.rights.dealings.contract_matching import find_recordals_to_end
from ipchain.rights.office_law import clauses
from ipchain.rights.office_law.calendar import is_ordinal
from ipchain.rights.office_law.legal_profile import resolve_fact_path
from ipchain.rights.records.family import find_encumbered_classes
from ipchain.rights.records.items import Interest, MissingFact
from ipchain.rights.records.licences import clip_sublicences, goods_overlap
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.rights.records.ruling import Entered, Refused, RuleContext, Ruling

_FURTHER_PLEDGE = "registers.KIND.consent.pledge.pledgees"


def pledge(act: Pledge, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Record an owner's pledge of the right, or of its share, to a creditor as security."""
    if not act.by or not act.to:
        return Refused("name-missing")
    if act.by == act.to:
        return Refused("same-party")
    if reason := check_contract_date(act.signed_on, case):
        return Refused(reason)
    if not set(act.part_of) <= set(right.list_remaining_classes(part)):
        return Refused("goods-outside-right")
    if is_frozen(act, case, (part,)):
        return Refused("frozen")
    if not right.title.share_of(act.by):
        return Refused("not-owner")
    if case.law.value(_FURTHER_PLEDGE, right.kind) == "barred" and _is_pledged(act.part_of, case, right):
        return Refused("already-pledged", case.law.build_grounds(clauses.INTERESTS, right.kind, _FURTHER_PLEDGE))
    consent = check_consent(act, Disposal("pledge", (act.by, act.to), (case.office,)), case, right)
    if isinstance(consent, Refused):
        return consent
    updated_right = consent
    if refusal := check_register_open("pledge", case, right, part):
        return refusal

    interest = Interest(
        office=case.office,
        reference=case.reference,
        sort="pledge",
        holder=act.to,
        debtor=act.by,
        goods=tuple(sorted(set(act.part_of))),
        entered_on=case.today,
        signed_on=date.fromordinal(act.signed_on) if act.signed_on else None,
        notice_of=act.notice_of,
    )
    return _add_interest(interest, case, updated_right)


def _is_pledged(goods: tuple[int, ...], case: RuleContext, right: Right) -> bool:
    """Return whether a pledge of these goods stands in this register. A barred pledge of the application does not."""
    return any(
        (interest.sort, interest.office) == ("pledge", case.office)
        and goods_overlap(interest.goods, goods)
        and not is_barred_pledge(interest, right, case.law.profile, case.today)
        for interest in right.list_active_interests(case.today)
    )


def seize(act: Seize, case: RuleContext, right: Right, part: RegisterPart) -> Ruling:
    """Record a creditor's levy of execution on the right."""
    if not act.by:
        return Refused("name-missing")
    if right.title.share_of(act.by) == 1:
        return Refused("same-party")
    if refusal := check_register_open("seize", case, right, part):
        return refusal
    interest = Interest(case.office, case.reference, "seizure", act.by, PartyId(""), (), case.today)
    return _add_interest(interest, case, right)


def record_insolvency(act: Insolvency, case: RuleContext, right: Right, _part: RegisterPart) -> Ruling:
    """Record that an owner is insolvent, and that an administrator controls its share."""
    if not act.of or not act.administrator:
        return Refused("name-missing")
    if act.of == act.administrator:
        return Refused("same-party")
    if not right.title.share_of(act.of):
        return Refused("not-owner")
    interest = Interest(case.office, case.reference, "insolvency", act.administrator, act.of, (), case.today)
    return _add_interest(interest, case, right)


def _add_interest(interest: Interest, case: RuleContext, right: Right) -> Ruling:
    """Enter an interest, unless the same one is already standing. A barred pledge can be repeated after the grant."""

    def is_barred(candidate: Interest) -> bool:
        return is_barred_pledge(candidate, right, case.law.profile, case.today)

    # Two names are two contracts, such as the pledges for two loans.
    is_named_loan = interest.sort == "pledge" and case.identity.contract and case.law.has(clauses.NAMED_PLEDGES)
    for existing in () if is_named_loan else right.items.interests:
        if _get_terms(existing) == _get_terms(interest) and is_barred(existing) == is_barred(interest):
            return Refused("already-entered")
    return Entered(right.with_items(interests=(*right.items.interests, interest)))


def _get_terms(interest: Interest) -> tuple[object, ...]:
    return interest.office, interest.sort, interest.holder, interest.debtor, interest.goods, interest.ended_on


def discharge(act: Discharge, case: RuleContext, right: Right, _part: RegisterPart) -> Ruling:
    """End every interest that a party holds in this register, or only the pledge that the request identifies."""
    ending_interests = {
        interest
        for interest in right.items.interests
        if (interest.office, interest.holder, interest.ended_on) == (case.office, act.by, None)
    }
    if (recordals := find_recordals_to_end(case, right)) is not None:
        references = {recordal.reference for recordal in recordals if recordal.office == case.office}
        ending_interests = {interest for interest in ending_interests if interest.reference in references}
    for interest in tuple(ending_interests) if act.part_of else ():
        classes = find_encumbered_classes(interest.goods, (case.office,), right, case.today)
        if classes.isdisjoint(act.part_of):
            ending_interests.remove(interest)
        elif not classes.issubset(act.part_of):
            return Refused("partial-release")

    interests = tuple(
        replace(interest, ended_on=case.today) if interest in ending_interests else interest
        for interest in right.items.interests
    )
    if interests == right.items.interests:
        return Refused("no-such-interest")
    return Entered(right.with_items(interests=interests))


# ---- checks that every disposal must pass -------------------------------------------------------

OwnersAct = Assign | License | Pledge | Surrender


class Disposal(Struct, frozen=True):
    """An owner's disposal of a right, and the offices whose registers it concerns.

    `consent_key` is its key under `consent` in the office files, such as "pledge". `parties` take part in it, and so
    consent to it; the acting owner comes first. Without parties, all owners act together.
    """

    consent_key: str
    parties: tuple[PartyId, ...]
    offices: Collection[OfficeId]


def check_contract_date(signed_on: int, case: RuleContext) -> str:
    """Return the reason code for an invalid contract date, or "" if the date is valid or absent."""
    if signed_on and not is_ordinal(signed_on):
        return "date-impossible"
    return "contract-later" if signed_on > case.today.toordinal() else ""


def is_frozen(act: OwnersAct, case: RuleContext, parts: Collection[RegisterPart]) -> bool:
    """Return whether any of these parts is frozen. A court's order overrides a freeze in the register that it binds."""
    frozen_offices = (part.office for part in parts if part.frozen_by and case.checks(part.office))
    return any(not (act.ordered and office == case.office) for office in frozen_offices)


def check_consent(act: OwnersAct, disposal: Disposal, case: RuleContext, right: Right) -> Right | Refused:
    """Check the consents to a disposal. Return a refusal, or the right with a note of each fact that the law lacks.

    A court's order replaces every consent in the register that it binds.
    """
    if not case.law.has(clauses.CONSENT):
        return right
    owners = {token.owner for token in right.title.tokens}
    # An office that sees only its own register cannot tell a stranger from a pledgee or co-owner abroad.
    if case.looks_abroad and act.consent:
        # A further recordal is judged with the owners at the grant, whose administrators no division may have now.
        known_parties = collect_interested_parties(right, case).union(disposal.parties)
        if case.slice is not None:
            known_parties |= case.slice.parties
        if not known_parties.issuperset(act.consent):
            return Refused("consent-by-stranger")

    interests = right.list_active_interests(case.today)
    consenting_parties = {*act.consent, *(disposal.parties or owners)}
    offices = [office for office in sorted(disposal.offices) if not (act.ordered and office == case.office)]
    for interest in interests:
        if interest.office in offices and interest.holder not in consenting_parties:
            if interest.sort == "seizure":
                return Refused("seized")
            binds_grantor = interest.sort == "insolvency" and interest.debtor in (disposal.parties[:1] or owners)
            if binds_grantor and not _has_left_register(interest, case, right):
                return Refused("insolvent")

    missing_facts = []
    missing_parties: set[PartyId] = set()
    grounds = None
    for office in offices:
        for role, parties in _list_consent_groups(act, disposal, case, right, office):
            law = case.laws[office]
            path = resolve_fact_path(f"registers.KIND.consent.{disposal.consent_key}.{role}", right.kind)
            # A consent that every licence needs is needed for an exclusive one too.
            general_path = path.replace("exclusive_license", "license")
            is_required = law.value(general_path) or law.value(path)
            if is_required:
                if silent_parties := set(parties) - consenting_parties:
                    missing_parties |= silent_parties
                    if grounds is None:
                        deciding_path = general_path if law.value(general_path) else path
                        grounds = law.build_grounds(clauses.CONSENT, right.kind, deciding_path)
            elif is_required is None:
                # None of the laws consulted lets a licensee block anything but a surrender.
                could_be_required = role != "licensees" or isinstance(act, Surrender)
                if could_be_required and set(parties) - consenting_parties:
                    missing_facts.append(MissingFact(office, case.reference, path))

    if missing_parties:
        return Refused("consent-missing", grounds, frozenset(missing_parties))
    if missing_facts:
        return right.with_items(missing_facts=(*right.items.missing_facts, *missing_facts))
    return right


def _has_left_register(insolvency: Interest, case: RuleContext, right: Right) -> bool:
    """Return whether the debtor is no longer an owner in the register of its insolvency, which has its own title."""
    if case.find_stored is None or not case.law.has(clauses.INSOLVENCY_IN_OWN_REGISTER):
        return False
    stored_right = case.find_stored(right.id)
    return stored_right is not None and not stored_right.get_title_at(insolvency.office).share_of(insolvency.debtor)


def collect_interested_parties(right: Right, case: RuleContext) -> set[PartyId]:
    """Collect the parties whose consent to a disposal is no stranger's."""
    parties = {token.owner for token in right.title.tokens}
    # The licensee of an ended part is no stranger while its contract runs, although its consent is not needed.
    licences = clip_sublicences(right.licences)
    parties.update(licence.licensee for licence in licences if licence.is_running_on(case.today))
    parties.update(interest.holder for interest in right.list_active_interests(case.today))
    if not case.has_one_title:  # the debtor may still be an owner in the register of its insolvency
        insolvencies = (interest for interest in right.items.interests if interest.sort == "insolvency")
        parties.update(interest.holder for interest in insolvencies if interest.ended_on is None)
    return parties


def _list_consent_groups(
    act: OwnersAct, disposal: Disposal, case: RuleContext, right: Right, office: OfficeId
) -> Iterator[tuple[str, Iterable[PartyId]]]:
    """Yield each group whose consent this register's law may require: its key in the office files, and its members."""
    if isinstance(act, Assign) and act.inherited and case.law.has(clauses.SUCCESSION_WITHOUT_CONSENT):
        return  # a succession is no disposal

    # Only the office that enters a sale judges who may sell. A division without a part there follows its own offices.
    is_abroad = case.slice is not None and right.id not in case.slice.local_rights
    if not isinstance(act, Assign) or office == case.office or is_abroad:
        yield "co_owners", set() if act.ordered else {token.owner for token in right.title.tokens}

    pledgees = set()
    for interest in right.list_active_interests(case.today):
        if interest.sort != "pledge" or interest.office != office or not goods_overlap(interest.goods, act.part_of):
            continue
        # The pledge of a co-owner's share does not concern the other shares. A former owner's pledge concerns all.
        concerns_share = interest.debtor in disposal.parties[:1] or not right.title.share_of(interest.debtor)
        if concerns_share or isinstance(act, Surrender):
            pledgees.add(interest.holder)
    yield "pledgees", pledgees

    yield "licensees", _find_licensees(act, case, right, office)


def _find_licensees(act: OwnersAct, case: RuleContext, right: Right, office: OfficeId) -> Iterator[PartyId]:
    """Yield the licensees whom the act affects at this office. This is lazy, because a right may have thousands."""
    for licence in right.list_running_licences(case.today):
        is_visible = case.looks_abroad or case.has_recorded(licence, right)
        if is_visible and office in licence.territory and goods_overlap(licence.goods, act.part_of):
            yield licence.licensee
