"""Existing rights enter a register as they are, and go on under the office's law."""

from datetime import date

import pytest
from msgspec.structs import replace

from ipchain.rights.actions import Decide, HeldLicence, Holding, Import, Oppose, Renew, Surrender
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase
from ipchain.rights.office_law.law import LIFE_CYCLE_TABLES
from ipchain.rights.office_law.legal_profile import Kind, OppositionMode
from ipchain.rights.prosecution.importing import get_import_table
from tests.support.rights.rights_harness import DAY, RightsHarness, filing, licence, profile, sale


def day(text):
    return date.fromisoformat(text).toordinal()


MARK = Holding(
    "mark", "trade-mark", "100", "registered", ("aurora",), "AURORA", (30,),
    day("1999-05-04"), 0, day("2000-01-10"), day("2029-05-04"), (), (),
)  # fmt: skip


def holding(harness, office="EM", **changes):
    harness.must(office, Import((replace(MARK, **changes),)))
    return harness


@pytest.mark.sampled(7)
@pytest.mark.parametrize("mode", OppositionMode)
@pytest.mark.parametrize("kind", [Kind.TRADE_MARK, Kind.PATENT, Kind.DESIGN])
def test_every_state_stays_as_it_was_imported_and_only_live_rights_can_be_sold(kind, mode):
    for state in sorted(get_import_table(LIFE_CYCLE_TABLES[kind][mode]).importable_states, key=str):
        harness = RightsHarness(profile("EM", mode))
        holding(harness, kind=kind.value, state=state.value, expires_on=0)
        assert harness.status() == state.value
        sold = harness.do("EM", sale("aurora", "borealis"))
        assert sold.reason == ("life-cycle" if PHASE[state] is Phase.ENDED else ""), state
        assert harness.replayed().root == harness.registers.root


@pytest.mark.parametrize(
    ("expires", "state"), [("2026-01-01", "registered"), ("2025-07-01", "in-grace"), ("2025-06-30", "expired")]
)
def test_the_expiry_date_says_more_than_the_status(expires, state):
    assert holding(RightsHarness(profile("EM")), expires_on=day(expires)).status() == state


@pytest.mark.parametrize("expires_on", [day("2029-05-04"), 0], ids=["stated", "counted from the filing"])
def test_a_renewal_counts_from_the_end_of_the_paid_term(expires_on):
    harness = holding(RightsHarness(profile("EM")), expires_on=expires_on)
    harness.must("EM", Renew("mark"))
    part = harness.registers.right("mark").find_part("EM", DAY)
    assert part.to_stated_expiry(part.expires_on) == date(2039, 5, 4)


def test_an_old_registration_cannot_be_opposed():
    harness = holding(RightsHarness(profile("EM", OppositionMode.POST)))
    assert harness.refused("EM", Oppose("mark", "borealis", "")) == "window-closed"


def test_an_application_that_is_not_examined_waits_for_the_office():
    harness = holding(RightsHarness(profile("EM", OppositionMode.PRE)), state="filed", registered_on=0, expires_on=0)
    assert harness.must("EM", Decide("mark", upheld=False, grounds="")).status_after == "published"
    assert harness.must("EM", Surrender("mark", "")).status_after == "withdrawn"


def test_co_owners_have_equal_shares():
    harness = holding(RightsHarness(profile("EM")), owners=("aurora", "borealis", "cirrus"))
    assert harness.view().owners == (("aurora", 1, 3), ("borealis", 1, 3), ("cirrus", 1, 3))


def test_an_imported_exclusive_licence_blocks_another():
    held = HeldLicence("borealis", exclusive=True, begins_on=day("2020-01-01"), until=0, territory=())
    harness = holding(RightsHarness(profile("EM", blocks=True)), licences=(held,))
    assert harness.view().licensees == ("borealis",)
    assert harness.refused("EM", licence("aurora", "cirrus", ("EM",))) == "exclusive-conflict"


def test_imported_numbers_and_marks_stand_in_the_way_of_new_filings():
    harness = holding(RightsHarness(profile("EM", earlier_marks=True)))
    assert harness.refused("EM", replace(filing("other", "cirrus"), number="100")) == "number-taken"
    same = replace(filing("other", "cirrus"), words="Aurora", nice_classes=(30,))
    assert harness.refused("EM", same) == "earlier-mark"


def test_only_an_office_of_the_territory_adds_its_part():
    harness = holding(RightsHarness(profile("EM"), profile("JP"), profile("US")), territory=("JP",))
    assert harness.refused("US", Import((MARK,))) == "right-exists"
    holding(harness, "JP", owners=("somebody else",))
    assert harness.view().statuses == (("EM", "registered"), ("JP", "registered"))
    assert (harness.view().owners, harness.view().awaiting) == ((("aurora", 1, 1),), ())


@pytest.mark.parametrize(
    ("changes", "reason"),
    [
        ({"right": "mark"}, "right-exists"),
        ({"number": "100"}, "number-taken"),
        ({"kind": "song"}, "kind-not-kept"),
        ({"state": "in-force"}, "life-cycle"),
        ({"state": ""}, "life-cycle"),
        ({"owners": ()}, "name-missing"),
        ({"nice_classes": (3, 3)}, "class-unknown"),
        ({"expires_on": 10**9}, "date-impossible"),
        ({"filed_on": -1}, "date-impossible"),
        ({"territory": ("ZZ",)}, "unknown-office"),
        ({"territory": ("DE",)}, "already-extended"),
        ({"licences": (HeldLicence("b", exclusive=False, begins_on=0, until=0, territory=("JP",)),)},
         "territory-outside-right"),
    ],
)  # fmt: skip
def test_one_invalid_right_refuses_the_whole_entry(changes, reason):
    harness = RightsHarness(profile("DE"))
    second = replace(MARK, **{"right": "second", "number": "101", **changes})
    assert harness.refused("DE", Import((MARK, second))) == reason
    assert harness.registers.list_right_ids() == ()
