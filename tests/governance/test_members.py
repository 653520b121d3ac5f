"""Who belongs to the consortium: what admitting and expelling an office make of its constitution."""

from dataclasses import replace
from fractions import Fraction

import pytest

from ipchain.foundation.names import SECOND, OfficeId
from ipchain.governance.amendment import amend_constitution
from ipchain.governance.constitution import (
    Constitution,
    LeadOffice,
    OneOfficeOneVote,
    RotatingChair,
    TwoChamber,
    Weighted,
)
from ipchain.governance.electorate import Chamber, Rule, assign_one_vote_each, votes
from ipchain.governance.errors import DuplicateName, GovernanceError
from ipchain.governance.motions import AdmitOffice, Ballot, ExpelOffice, Motion, ReadmitOffice, SuspendOffice
from tests.support.governance.council_ledger import EQUAL, A, B, C, D, Ledger

THREE = (A, B, C)
GUESTS = (D,)


def under(model, rule=None):
    return Constitution(THREE, model, rule or Rule(), observers=GUESTS)


# ---- the constitution ---------------------------------------------------------------------------


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (OneOfficeOneVote(), OneOfficeOneVote()),
        (Weighted(votes({A: 2, B: 2, C: 2})), Weighted(votes({A: 2, B: 2, C: 2, D: 2}))),
        (Weighted(votes({A: 2, B: 1, C: 1})), Weighted(votes({A: 2, B: 1, C: 1}))),
        (LeadOffice(A), LeadOffice(A)),
        (RotatingChair(THREE, SECOND), RotatingChair((*THREE, D), SECOND)),
        (RotatingChair((A, B), SECOND), RotatingChair((A, B), SECOND)),
        (
            TwoChamber(Chamber("offices", assign_one_vote_each(THREE)), Chamber("people", votes({A: 5, B: 1, C: 1}))),
            TwoChamber(
                Chamber("offices", assign_one_vote_each((*THREE, D))), Chamber("people", votes({A: 5, B: 1, C: 1}))
            ),
        ),
    ],
)
def test_a_new_member_has_what_all_members_have_alike(before, after):
    changed = amend_constitution(under(before), AdmitOffice(D))

    assert (changed.members, changed.observers, changed.model) == ((*THREE, D), (), after)


@pytest.mark.parametrize(
    ("before", "after"),
    [
        (OneOfficeOneVote(), OneOfficeOneVote()),
        (Weighted(votes({A: 2, B: 1, C: 1})), Weighted(votes({A: 2, B: 1}))),
        (LeadOffice(A, alone=False), LeadOffice(A, alone=False)),
        (RotatingChair((C, A), SECOND), RotatingChair((A,), SECOND)),
        (
            TwoChamber(Chamber("offices", assign_one_vote_each(THREE)), Chamber("people", votes({A: 5, C: 1}))),
            TwoChamber(Chamber("offices", assign_one_vote_each((A, B))), Chamber("people", votes({A: 5}))),
        ),
    ],
)
def test_who_is_expelled_loses_votes_turn_and_veto_and_reads_on(before, after):
    rule = Rule(veto=(B, C))
    constitution = replace(under(before, rule), rules=(("upgrade", rule),))
    changed = amend_constitution(constitution, ExpelOffice(C))

    assert (changed.members, changed.observers, changed.model) == ((A, B), (D, C), after)
    assert changed.default.veto == changed.rule_for("upgrade").veto == (B,)


@pytest.mark.parametrize(
    ("constitution", "office"),
    [
        (under(LeadOffice(A)), A),
        (under(RotatingChair((A,), SECOND)), A),
        (under(Weighted(votes({A: 1}))), A),
        (Constitution((A,)), A),
    ],
)
def test_nobody_is_expelled_without_whom_nothing_could_be_decided(constitution, office):
    with pytest.raises(GovernanceError):
        amend_constitution(constitution, ExpelOffice(office))


def test_who_takes_no_part_is_admitted_and_expelled_on_record_only():
    stranger = OfficeId("QY")

    assert amend_constitution(EQUAL, AdmitOffice(stranger)) is EQUAL
    assert amend_constitution(EQUAL, ExpelOffice(stranger)) is EQUAL


@pytest.mark.parametrize("observers", [(A,), (D, D)])
def test_an_office_is_either_a_member_or_an_observer(observers):
    with pytest.raises(DuplicateName):
        Constitution(THREE, observers=observers)


# ---- on the ledger ------------------------------------------------------------------------------


def ledger():
    return Ledger(
        Constitution(THREE, default=Rule(Fraction(1, 2), more_than=True, period_us=10 * SECOND), observers=GUESTS)
    )


def test_an_observer_may_not_write_until_it_is_admitted():
    book = ledger()
    assert book.council.suspended_offices == (D,)

    book.adopt(Motion("in", AdmitOffice(D)))

    assert book.council.suspended_offices == ()
    assert book.council.constitution.members == (*THREE, D)


def test_who_is_expelled_may_neither_write_nor_vote_nor_be_readmitted_as_if_it_were_suspended():
    book = ledger()
    book.block((A, Motion("open", SuspendOffice(B))), (A, Motion("back", ReadmitOffice(C))))
    book.adopt(Motion("out", ExpelOffice(C)), A, B)

    assert book.council.suspended_offices == (C, D)
    assert book.block((C, Ballot("open", "yes")), (C, Motion("mine", SuspendOffice(A)))) == ["not-a-member"] * 2
    book.block((A, Ballot("back", "yes")), (B, Ballot("back", "yes")))
    assert book.council.get_poll("back").status == "adopted"
    assert book.council.suspended_offices == (C, D)


def test_an_expelled_office_comes_back_by_being_admitted():
    book = ledger()
    book.adopt(Motion("out", ExpelOffice(C)), A, B)
    book.adopt(Motion("in-again", AdmitOffice(C)), A, B)

    assert book.council.suspended_offices == (D,)
    assert book.council.constitution.members == THREE


@pytest.mark.parametrize(
    ("content", "reason"),
    [
        (AdmitOffice(D), ""),
        (AdmitOffice(A), "office-is-member"),
        (ExpelOffice(C), ""),
        (ExpelOffice(D), "office-unknown"),
        (ExpelOffice(OfficeId("QY")), "office-unknown"),
    ],
)
def test_a_motion_about_members_says_what_can_be(content, reason):
    first, *_ = ledger().block((A, Motion("m", content)))

    assert (first if isinstance(first, str) else "") == reason


def test_the_only_lead_cannot_be_proposed_for_expulsion():
    book = Ledger(under(LeadOffice(A)))

    assert book.block((A, Motion("m", ExpelOffice(A)))) == ["amendment-impossible"]
