"""What a division keeps of the challenges, lost classes and contracts of the mark that it was split off."""

import pytest

from ipchain.analysis.checkers.second_reading.lifecycle import LifeCycleGuarantee
from ipchain.foundation.trace import EntryExecuted, LastDayShown
from ipchain.scenario.loader import parse
from ipchain.tools.search.fuzz.law import execute_story
from tests.support.rights.office_stories import holds, text_of
from tests.support.rights.rights_stories import act, decided, filed, named

pytestmark = pytest.mark.slow

SEPARATE = {"more": "\nregisters: separate"}
SALE_OF_25 = "from: a, to: b, part_of: [25]"


def test_a_class_that_wipo_revoked_ends_on_the_same_day_in_a_division():
    steps = [
        filed("KR"),
        act("extend", "to: [IB, IN], route: direct", "KR"),
        "jump: 7 years",
        named("c", act("challenge", "by: k, ground: non-use, part_of: [25]", "IB")),
        "jump: 5 days",
        decided("c", office="IB"),
        act("assign", SALE_OF_25, "IN"),
    ]
    result = holds("KR, IB, IN", steps, "always: register-rules", **SEPARATE)
    last_days = {(event.office, event.right): event.day for _, event in result.trace.only(LastDayShown)}
    assert last_days["IB", "m/2"] == "2033-01-17"


def test_an_expired_mark_without_a_class_cannot_be_restored():
    steps = [
        filed("EM"),
        "jump: 30 days",
        named("c", act("oppose", "by: b, part_of: [25]", "EM")),
        "jump: 11 years",
        act("extend", "to: [CH], route: direct", "EM"),
        decided("c", office="EM"),
        act("assign", "from: a, to: b, part_of: [9]", "CH"),
        act("restore", office="EM") + " => nothing-to-restore",
    ]
    holds("EM, CH", steps, "always: register-rules")


def test_a_licence_of_two_divisions_is_not_ended_by_its_own_recordal():
    licence = "from: a, to: k, territory: [AU], term: 1 month"
    steps = [
        filed("AU"),
        act("extend", "to: [KR], route: direct", "AU"),
        "jump: 2 years",
        act("assign", SALE_OF_25, "AU"),
        act("assign", "from: b, to: a, part_of: [25]", "AU"),
        "jump: 1 year",
        act("license", licence, "KR"),
        act("license", f"{licence}, signed: 2028-06-01", "AU"),
    ]
    holds("AU, KR", steps, "always: register-rules", "always: contract-once", **SEPARATE)


@pytest.mark.parametrize("upheld", ["yes", "no"])
def test_an_untracked_division_may_decide_an_inherited_challenge(upheld):
    steps = [
        filed(),
        "jump: 2 years",
        act("challenge", "by: k, ground: invalidity"),
        act("assign", SALE_OF_25),
        act("decide", f"upheld: {upheld}", right="m/2"),
    ]
    scenario, _ = parse(text_of("DE, CH", steps, **SEPARATE), "story")
    checker = LifeCycleGuarantee({office.code: office.legal for office in scenario.offices})
    entries = [event for event in execute_story(scenario) if type(event) is EntryExecuted]
    for entry in entries:
        checker.observe(0, entry)
    assert (entries[-1].right, entries[-1].outcome) == ("m/2", "committed")
    assert checker.tally.first_violation is None


def test_one_recordal_at_wipo_follows_a_designation_out_of_its_right_and_on():
    steps = [
        filed("EM"),
        act("extend", "to: [IB, BR, CH], route: madrid", "EM"),
        "jump: 2 years",
        act("assign", "from: a, to: b, territory: [EM, BR]", "EM"),
        act("assign", "from: b, to: a", "EM", "m/2"),
        act("assign", SALE_OF_25, "EM"),
        act("record", office="IB"),
    ]
    holds("EM, IB, BR, CH", steps, "always: register-rules", **SEPARATE)


def test_a_register_that_joins_an_untracked_division_has_its_own_title():
    sale = f"{SALE_OF_25}, signed: 2028-01-01"
    steps = [
        filed("DE"),
        act("extend", "to: [CH, GB], route: direct"),
        "jump: 2 years",
        act("surrender", office="GB"),
        act("assign", sale),
        act("assign", "from: b, to: v, share: 25 %, part_of: [25]"),
        "received_on: 2028-01-05, " + act("assign", sale, "CH"),  # whether GB was live then is not tracked
        act("assign", "from: b, to: k, part_of: [25]", "CH"),
    ]
    holds("DE, CH, GB", steps, **SEPARATE)


def test_a_correction_waits_for_the_division_that_now_has_the_part():
    sale = f"{SALE_OF_25}, signed: 2028-01-01"
    correction = "owner: k, in_place_of: a"
    steps = [
        filed("DE"),
        act("extend", "to: [CH], route: direct"),
        "jump: 2 years",
        act("assign", sale, "CH"),
        act("assign", sale),
        act("assign", "from: b, to: v, territory: [DE]", right="m/2"),
        act("correct", correction) + " => division-not-corrected",
        act("correct", correction, right="m/2/2"),
        act("correct", correction),
    ]
    holds("DE, CH", steps, "always: register-rules", **SEPARATE)


def test_a_licence_for_abroad_is_recorded_although_a_class_was_sold_at_home():
    steps = [
        filed("AU", classes="[9, 25, 42]"),
        act("extend", "to: [CH], route: direct", "AU"),
        "jump: 2 years",
        act("assign", "from: a, to: b, part_of: [42], territory: [AU]", "AU"),
        act("assign", "from: a, to: b, part_of: [9]", "AU"),
        act("assign", "from: b, to: a, part_of: [9]", "AU"),
        act("license", "from: a, to: k, territory: [CH], part_of: [9, 42]", "AU"),
    ]
    holds("AU, CH", steps, "always: register-rules", **SEPARATE)
