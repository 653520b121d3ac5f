from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ipchain.errors import InvariantViolation
from ipchain.rights.records.title import ShareToken, Title, build_sole_title, transfer_share

HALF = Fraction(1, 2)


def test_a_sale_of_the_whole_makes_the_next_version_of_the_token():
    sold = transfer_share(build_sole_title("aurora"), "aurora", "borealis", Fraction(1))
    assert sold.tokens == (ShareToken(1, 2, "borealis", Fraction(1)),)
    assert sold.list_owners() == (("borealis", 1, 1),)


def test_a_sale_of_a_share_leaves_the_rest_under_a_new_version():
    sold = transfer_share(build_sole_title("aurora"), "aurora", "borealis", Fraction(1, 3))
    assert sold.tokens == (ShareToken(1, 2, "aurora", Fraction(2, 3)), ShareToken(2, 1, "borealis", Fraction(1, 3)))
    assert sold.list_owners() == (("aurora", 2, 3), ("borealis", 1, 3))


def test_what_somebody_does_not_own_cannot_be_sold():
    sold = transfer_share(build_sole_title("aurora"), "aurora", "borealis", HALF)
    assert transfer_share(sold, "aurora", "carpathia", Fraction(2, 3)) is None
    assert transfer_share(sold, "carpathia", "aurora", Fraction(1, 100)) is None


def test_shares_of_several_tokens_are_sold_together():
    title = transfer_share(build_sole_title("aurora"), "aurora", "borealis", HALF)
    title = transfer_share(title, "borealis", "carpathia", Fraction(1, 4))
    title = transfer_share(title, "aurora", "carpathia", HALF)
    sold = transfer_share(title, "carpathia", "daintree", Fraction(5, 8))
    assert sold.share_of("daintree") == Fraction(5, 8)
    assert sold.share_of("carpathia") == Fraction(1, 8)
    assert sold.share_of("borealis") == Fraction(1, 4)


def test_shares_that_do_not_add_up_to_one_cannot_exist():
    with pytest.raises(InvariantViolation, match="add-up-to-one"):
        Title((ShareToken(1, 1, "aurora", HALF),), last_token_number=1)
    with pytest.raises(InvariantViolation, match="add-up-to-one"):
        Title((ShareToken(1, 1, "aurora", HALF), ShareToken(2, 1, "borealis", Fraction(2, 3))), last_token_number=2)


def test_an_empty_share_cannot_exist():
    with pytest.raises(InvariantViolation, match="no-empty-share"):
        Title((ShareToken(1, 1, "aurora", Fraction(1)), ShareToken(2, 1, "borealis", Fraction(0))), last_token_number=2)


def test_two_versions_of_one_token_cannot_live_together():
    with pytest.raises(InvariantViolation, match="one-version-live"):
        Title((ShareToken(1, 1, "aurora", HALF), ShareToken(1, 2, "borealis", HALF)), last_token_number=1)


PARTIES = st.sampled_from(["aurora", "borealis", "carpathia", "daintree"])
SHARES = st.fractions(min_value=Fraction(1, 60), max_value=1, max_denominator=60)


@pytest.mark.slow
@given(st.lists(st.tuples(PARTIES, PARTIES, SHARES), max_size=30))
def test_no_sequence_of_sales_loses_or_doubles_a_share(sales):
    """The sum stays one, and each version of each token is spent once."""
    title = build_sole_title("aurora")
    spent = set()
    for assignor, assignee, share in sales:
        if assignor == assignee:
            continue
        had = title.share_of(assignor), title.share_of(assignee)
        after = transfer_share(title, assignor, assignee, share)
        if after is None:
            assert had[0] < share
            continue
        assert (after.share_of(assignor), after.share_of(assignee)) == (had[0] - share, had[1] + share)
        assert sum(Fraction(n, d) for _, n, d in after.list_owners()) == 1
        gone = {(t.number, t.version) for t in title.tokens} - {(t.number, t.version) for t in after.tokens}
        assert not gone & spent
        spent |= gone
        versions = {t.number: t.version for t in title.tokens}
        for token in after.tokens:
            assert token.version in {1, versions.get(token.number, 0), versions.get(token.number, 0) + 1}
            assert (token.number, token.version) not in spent
        title = after
