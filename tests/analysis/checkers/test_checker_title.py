from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ipchain.analysis.checkers.second_reading.shares import are_shares_complete, sum_shares_by_party
from ipchain.analysis.checkers.second_reading.title import OneOwner
from tests.support.checkers.made_events import AURORA, BOREALIS, HALVES, executed, filing, licence, sale, tally_of

FILED = executed(filing(), AURORA)


def after_filing(*events):
    return tally_of(OneOwner(), FILED, *events)


def test_a_filing_a_sale_and_a_licence_hold_at_every_office():
    story = [
        executed(act, owners, office=office, height=height, number=height)
        for height, act, owners in ((1, filing(), AURORA), (2, licence(), AURORA), (3, sale(), BOREALIS))
        for office in ("AU", "EM")
    ]
    tally = tally_of(OneOwner(), *story)
    assert tally.first_violation is None
    assert tally.evaluation_count == 6


def test_a_run_without_entries_is_no_test():
    assert tally_of(OneOwner()).evaluation_count == 0


def test_two_offices_that_name_different_owners_at_one_position_are_flagged_at_that_moment():
    tally = after_filing(executed(filing(), BOREALIS, office="AU"))
    assert tally.first_violation.at == 2
    assert tally.first_violation.offices == ("AU", "EM")
    assert len(tally.first_violation.evidence) == 2


def test_entries_on_different_rights_at_one_position_are_reported_with_both_rights():
    tally = after_filing(executed(filing("logo"), AURORA, office="AU"))
    assert "logo" in tally.first_violation.observed
    assert "mark" in tally.first_violation.observed


@pytest.mark.parametrize(
    "owners",
    [
        (("aurora", 1, 2),),
        (("aurora", 2, 1),),
        (("aurora", 1, 2), ("borealis", 1, 2), ("carpathia", 1, 2)),
        (("aurora", 1, 1), ("borealis", 0, 1)),
        (("aurora", 3, 2), ("borealis", -1, 2)),
        (),
    ],
)
def test_shares_that_are_no_whole_are_flagged(owners):
    tally = after_filing(executed(sale(share=(1, 2)), owners, height=2, number=2))
    assert tally.first_violation is not None
    assert tally.first_violation.at == 2


def test_a_sale_by_a_party_that_owns_nothing_is_flagged():
    theft = executed(sale("carpathia", "borealis"), BOREALIS, height=2, number=2)
    assert "did not own" in after_filing(theft).first_violation.observed


def test_a_second_sale_of_what_is_gone_is_flagged():
    first = executed(sale(), BOREALIS, height=2, number=2)
    second = executed(sale("aurora", "carpathia"), (("carpathia", 1, 1),), height=3, number=3)
    assert after_filing(first, second).first_violation.at == 3


def test_a_second_sale_that_is_refused_is_in_order():
    first = executed(sale(), BOREALIS, height=2, number=2)
    second = executed(sale("aurora", "carpathia"), BOREALIS, height=3, number=3, outcome="refused")
    assert after_filing(first, second).first_violation is None


def test_a_sale_of_half_leaves_the_other_half():
    half = executed(sale(share=(1, 2)), HALVES, height=2, number=2)
    assert after_filing(half).first_violation is None
    too_much = executed(sale(share=(1, 2)), BOREALIS, height=2, number=2)
    assert after_filing(too_much).first_violation is not None


def test_title_that_moves_by_a_licence_or_by_a_refused_entry_is_flagged():
    assert after_filing(executed(licence(), BOREALIS, height=2, number=2)).first_violation is not None
    refused = executed(sale(), BOREALIS, height=2, number=2, outcome="refused")
    assert after_filing(refused).first_violation is not None


def test_a_right_registered_a_second_time_is_flagged():
    again = executed(filing(owner="borealis"), BOREALIS, height=2, number=2)
    assert "although aurora 1/1 owned it" in after_filing(again).first_violation.observed


def test_a_right_split_off_by_a_sale_of_some_goods_belongs_to_the_buyer():
    split = executed(sale(part_of=(29,)), AURORA, height=2, number=2)
    resale = executed(sale("borealis", "carpathia", "mark/2"), (("carpathia", 1, 1),), height=3, number=3)
    assert after_filing(split, resale).first_violation is None
    theft = executed(sale("aurora", "carpathia", "mark/2"), (("carpathia", 1, 1),), height=3, number=3)
    assert after_filing(split, theft).first_violation is not None


def test_a_right_nobody_filed_is_flagged_when_it_is_sold():
    assert tally_of(OneOwner(), executed(sale(right="ghost"), BOREALIS)).first_violation is not None


PARTIES = ("aurora", "borealis", "carpathia")


@pytest.mark.slow
@given(st.lists(st.tuples(st.sampled_from(PARTIES), st.integers(-2, 9), st.integers(1, 9)), min_size=1, max_size=4))
def test_a_whole_is_what_fractions_say(owners):
    shares = [Fraction(part, whole) for _, part, whole in owners]
    assert are_shares_complete(tuple(owners)) == (sum(shares) == 1 and min(shares) > 0)
    assert sum(sum_shares_by_party(tuple(owners)).values()) == sum(shares)
