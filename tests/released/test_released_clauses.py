"""Planted bugs: without any one clause of a released edition, a stored ledger or one of its answers differs."""

from contextlib import contextmanager

import pytest
from msgspec.structs import force_setattr

from ipchain.rights.office_law import clauses
from tests.support.released.releases import LAWS
from tests.support.released.stored_ledgers import find_divergences

CLAUSES = {clause.name: clause for clause in vars(clauses).values() if isinstance(clause, clauses.Clause)}

DETECTED_BY_LEDGER = {
    # 2027-01
    "certificates": "drawn/law-13/schedule",
    "challenges": "cases/challenges/br-invalidity-five-years",
    "consent": "cases/challenges/gb-order-to-transfer",
    "deposits": "cases/deposits/ch-deferment-lifted",
    "duties": "cases/deposits/de-deferment-extended",
    "end-of-licence": "drawn/law-12/schedule",
    "examination": "cases/challenges/de-nullity-during-opposition-period",
    "interests": "cases/deposits/de-work-pledged",
    "last-day-counts": "cases/challenges/br-invalidity-five-years",
    "orders": "cases/challenges/fr-title-claimed",
    "partial-refusal": "cases/challenges/gb-partial-surrender",
    "rank": "cases/deposits/de-work-inherited",
    "receipt": "cases/periods/ch-renewal-received",
    "routes": "cases/challenges/gb-use-abroad",
    "settings": "scenarios/governance/more-signatures",
    "shared-records": "clauses/restoration-of-priority",
    "term-from-death": "cases/deposits/cn-work-fifty-years",
    "transformation": "cases/routes/gb-transformation-last-day",
    "use": "cases/challenges/de-non-use-one-class",
    # 2027-02
    "entitlement": "cases/interests/madrid-buyer-not-entitled",
    "first-application": "cases/routes/not-the-first-application",
    "fresh-part": "clauses/fresh-part",
    "joint-renewal": "clauses/joint-renewal",
    "ledger-day": "clauses/ledger-day",
    "no-basic-design": "cases/routes/hague-falls-with-national-design",
    "own-end": "clauses/own-end",
    "restoration": "cases/periods/gb-mark-restored",
    "restoration-of-priority": "clauses/restoration-of-priority",
    "stated-days": "cases/duties/us-declaration-lapse-day",
    "transitional-law": "cases/periods/ca-mark-registered-in-2010",
    # 2027-03
    "change-of-name": "cases/interests/madrid-change-of-name",
    "correction-of-owner": "cases/interests/de-applicant-corrected",
    "international-register": "cases/interests/us-designation-sold-at-uspto",
    "joint-priority": "cases/routes/gb-priority-of-one-co-owner",
    "opposition-to-designation": "cases/periods/em-designation-opposed",
    "recordal-period": "cases/interests/ep-pledge-after-grant",
    "restoration-under-unknown-law": "cases/restoration/withdrawn-application-not-restored",
    "sublicence-survival": "cases/interests/de-exclusive-sublicence-survives",
    "succession-without-consent": "cases/interests/jp-co-owner-dies",
    "transformation-after-assignment": "cases/routes/sold-class-falls-with-basic-mark",
    "unitary-right": "cases/interests/em-licence-for-one-state",
    # 2027-04
    "international-term-start": "cases/routes/madrid-term-without-wipo",
    "recordal-day": "clauses/processed",
    # 2027-05
    "contract-once": "cases/interests/cn-title-from-entry",
    "divisions": "stories/misjudged/sold-in-japan-one-title",
    "licence-ends-with-right": "drawn/law-4/schedule",
    "licence-term": "cases/registers/cn-bridging-licence",
    "members-revoke": "stories/keys/members-revoke",
    "named-changes": "scenarios/governance/one-ballot",
    "office-order": "drawn/pbft-1/schedule",
    "outdated-endorsements": "stories/keys/endorser-rotates",
    "related-licences": "drawn/law-10/schedule",
    "requests-at-wipo": "cases/routes/madrid-buyer-designates-at-wipo",
    "separate-freezes": "scenarios/use-cases/court-order",
    "territorial-decision": "stories/misjudged/french-award-at-wipo-separate",
    "treaty-membership": "cases/routes/hague-australia",
    # 2027-06
    "governing-registration": "cases/routes/hague-never-renewed",
    "import-as-stated": "scenarios/use-cases/office-joins",
    "last-class": "clauses/last-class",
    "resolved-scope": "cases/registers/fr-award-of-designation",
    "royalty-by-contract": "drawn/law-9/schedule",
    "severability": "clauses/severability",
    # 2027-07
    "awaited-refusal": "cases/challenges/kr-partial-refusal",
    "central-revocation": "cases/challenges/ep-revoked-in-every-state",
    "provisional-refusal": "cases/routes/madrid-provisional-refusal",
    "publication-day": "drawn/law-3/schedule",
    "validation": "cases/challenges/ep-revoked-in-every-state",
}
"""A ledger of the clause's release. Every other clause has one of its own name in an archive `rulings/clauses`."""

NOT_PLANTED = {
    "dependency": "only names the grounds of a ruling",
    "earlier-marks": "only names the grounds of a ruling",
    "international-term": "only names the grounds of a ruling",
    "lapse": "only names the grounds of a ruling",
    "national-phase": "only names the grounds of a ruling",
    "particulars": "decides what an import submits, not how it is executed",
    "time-to-refuse": "decides what a client submits, not how it is executed",
    "unique-references": "no stored ledger repeats a reference",
    "central-change-of-name": "only names the grounds of a ruling",
    "missing-royalty-facts": "decides the answer of a stored run, not that of its registers",
    "own-titles": "decides the answer of a stored run, not that of its registers",
    "new-offices": "only real offices have it, as in the sample `joined`",
}
PLANTED = [
    name
    for name, clause in CLAUSES.items()
    if clause.first_edition in set(LAWS.values()) - {clauses.FIRST_EDITION} and name not in NOT_PLANTED
]


def find_release(clause, oldest_edition):
    """Name the release that stored a ledger for the clause. That of `oldest_edition` did so for all earlier ones."""
    edition = max(CLAUSES[clause].first_edition, oldest_edition)
    return next(release for release, law in LAWS.items() if law == edition)


@contextmanager
def disabled(name):
    clause = CLAUSES[name]
    edition = clause.first_edition
    force_setattr(clause, "first_edition", "9999-12")
    try:
        yield
    finally:
        force_setattr(clause, "first_edition", edition)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(62)
@pytest.mark.parametrize("clause", PLANTED)
def test_a_stored_ledger_needs_the_clause(scenarios_of, rulings_of, clause):
    if clause in DETECTED_BY_LEDGER:
        release = find_release(clause, clauses.EDITION_2027_02)
        witness = {clause: scenarios_of(release)[DETECTED_BY_LEDGER[clause]]}
    else:
        release = find_release(clause, clauses.EDITION_2027_07)
        witness = {clause: rulings_of(f"{release}/clauses")[clause]}
    assert list(find_divergences(witness)) == []

    with disabled(clause):
        assert list(find_divergences(witness))
