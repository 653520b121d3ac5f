"""Finds the decisions on the title that do not count under an office's law, from the edition 2027-05 on.

An *award* is an upheld claim to the title. It moves the ledger's one title, but the right in each country is
independent of the others (for marks, Paris Convention Art. 6(3)). So it changes the legal owner at another office only
once that office records it, or decides for the same claimant. For a designation, WIPO's entries count as the office's,
but from 2027-06 its `record` does not carry one designated office's award to the others.

Not here: what follows for later deals (`deal_history`), and for earlier ones (`overturned_deals`).
"""

from collections.abc import Sequence

from ipchain.foundation.names import Digest, OfficeId, PartyId
from ipchain.rights.actions import Challenge, Extend, Record
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.clauses import GOVERNING_REGISTRATION
from ipchain.rights.office_law.legal_profile import LegalProfile
from ipchain.rights.records.recorded_act import RecordedAct
from ipchain.rights.records.right import Right


def find_upheld_claim(right: Right, decision: Digest) -> Challenge | None:
    """Find the claim to the title that this entry upheld, for the classes that it won."""
    for challenge in right.items.challenges:
        if challenge.decision == decision and challenge.ground == "title" and challenge.is_upheld:
            return Challenge(right.id, challenge.by, "title", challenge.lost)
    return None


def has_won_only_abroad(party: PartyId, right: Right, office: OfficeId) -> bool:
    """Return whether another office has upheld the party's claim to the title, and this one has not."""
    claims = (claim for claim in right.items.challenges if claim.ground == "title" and claim.by == party)
    offices = {claim.office for claim in claims if claim.is_upheld}
    return bool(offices) and office not in offices


def is_award_of_designation(act: RecordedAct, right: Right) -> bool:
    """Return whether a designated office has decided on the title, which concerns its own designation alone."""
    if act.awards_designation:
        return True  # a sale may since have moved that designation to another division
    return act.is_award and act.register != INTERNATIONAL_BUREAU and not right.is_national_at(act.register)


def find_foreign_awards(right: Right, acts: Sequence[RecordedAct], profile: LegalProfile) -> set[Digest]:
    """Find the entries of the awards that do not count at this office. `acts` are the right's, in ledger order."""
    if not any(act.is_award for act in acts):
        return set()
    office = profile.office
    own_registers = {office} if right.is_national_at(office) else {office, INTERNATIONAL_BUREAU}

    foreign_awards: dict[Digest, PartyId] = {}
    overruled_awards: set[Digest] = set()
    awards_of_designations: set[Digest] = set()
    for act in acts:
        action = act.action
        if act.refusal or act.splits_off_other_than(right.id):
            continue
        if isinstance(action, Extend) and office in action.to:
            foreign_awards.clear()  # the applicant here is the owner of record
            overruled_awards.clear()
        elif act.register not in own_registers:
            if isinstance(action, Challenge):
                foreign_awards[act.entry] = action.by
                if is_award_of_designation(act, right) and profile.has(GOVERNING_REGISTRATION):
                    awards_of_designations.add(act.entry)
        elif isinstance(action, Challenge):
            overruled_awards.update(entry for entry, claimant in foreign_awards.items() if claimant != action.by)
            foreign_awards.clear()
        elif isinstance(action, Record) and not act.recorded_sales and act.recorded_on is not None:
            unrecorded_awards = awards_of_designations if act.register == INTERNATIONAL_BUREAU else set()
            foreign_awards = {entry: party for entry, party in foreign_awards.items() if entry in unrecorded_awards}
    return overruled_awards.union(foreign_awards)
