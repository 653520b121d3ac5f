"""Count how well the effects of assignments and licences are sourced, for marks and patents.

python -m tests.campaigns.verified_effects

There is one effect for each office with a territory, each of the two kinds that it registers, and each dealing.
"""

from collections import Counter

from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.legal_profile import Confidence, Effect, Kind
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.data.offices import list_offices_with_file

GRADES = ("verified", "secondary or inferred", "unverified", "borrowed or missing")


def grade_fact(fact):
    if fact.borrowed_from or fact.value is Effect.NATIONAL:
        return "borrowed or missing"
    if fact.confidence in {Confidence.SECONDARY, Confidence.INFERRED}:
        return "secondary or inferred"
    return fact.confidence.value


def count_effects():
    offices = [office for office in list_offices_with_file() if office != INTERNATIONAL_BUREAU]
    return Counter(
        grade_fact(profile.fact(path, kind))
        for profile in load_profiles_under(NEWEST_EDITION, offices).values()
        for kind in (Kind.TRADE_MARK, Kind.PATENT)
        if kind in profile.kinds
        for path in ("transfer.effect", "licence.effect")
    )


if __name__ == "__main__":
    counts = count_effects()
    print(f"of {counts.total()} effects, " + ", ".join(f"{counts[grade]} {grade}" for grade in GRADES))
