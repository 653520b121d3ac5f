"""Membership decisions on the ledger become consensus epochs."""

from functools import partial

import pytest

from ipchain.consensus.core import Persist
from ipchain.errors import InvariantViolation
from ipchain.governance.constitution import Constitution
from ipchain.governance.motions import AdmitOffice, Ballot, ExpelOffice, Motion
from ipchain.identity.roster import Member, Membership
from ipchain.interop.certificate import ISSUER_UNKNOWN, issue_certificate
from ipchain.office.epochs import Epochs
from ipchain.office.messages import BlockRecord
from tests.support.office.office_harness import OFFICES, A, B, C, OfficeHarness, batch, filing

ALL = Membership(tuple(Member(office) for office in OFFICES))
IN_TWO = partial(int.__add__, 2)
"""Members decided in block h agree on block h + 2 first, as under protocols without a pipeline."""


def adopted(harness, turn, motion):
    """A block in which A and B adopt this motion, which is their first or second."""
    ballot = Ballot(motion.name, "yes")
    return harness.decide(
        batch(
            harness.signed(A, 2 * turn - 1, motion),
            harness.signed(A, 2 * turn, ballot),
            harness.signed(B, turn, ballot),
        )
    )


def sits(harness, *heights):
    """The members for these heights, as the core sees them."""
    return [harness.core.context.roster.at(height - 1).offices for height in heights]


def test_the_members_of_the_next_epoch_follow_from_the_ledger():
    harness = OfficeHarness(next_epoch=IN_TWO)
    adopted(harness, 1, Motion("out", ExpelOffice(C)))

    assert sits(harness, 1, 2, 3, 99) == [OFFICES, OFFICES, (A, B), (A, B)]
    assert harness.core.context.roster.newest.everyone == OFFICES


def test_a_core_is_asked_when_other_members_are_to_agree_and_only_then():
    harness = OfficeHarness(next_epoch=IN_TWO)
    adopted(harness, 1, Motion("out", ExpelOffice(C)))
    assert harness.core.asked[-1] == ("request", 50)

    harness.core.asked.clear()
    adopted(harness, 2, Motion("of-a-stranger", AdmitOffice("QY")))
    assert harness.core.asked == [("timeout", 50, "core")]


def test_who_comes_back_sits_in_a_new_epoch():
    """Votes of the old epoch are another member's, although the office has the same name."""
    harness = OfficeHarness(next_epoch=IN_TWO)
    adopted(harness, 1, Motion("out", ExpelOffice(C)))
    adopted(harness, 2, Motion("in", AdmitOffice(C)))
    roster = harness.core.context.roster

    assert sits(harness, 2, 3, 4) == [OFFICES, (A, B), OFFICES]
    assert [roster.epoch_at(height - 1) for height in (2, 3, 4)] == [0, 1, 2]


def test_an_office_finds_its_members_again_on_its_own_disk():
    harness = OfficeHarness(next_epoch=IN_TWO)
    effects = adopted(harness, 1, Motion("out", ExpelOffice(C)))
    blocks = [one.record for one in effects if type(one) is Persist and isinstance(one.record, BlockRecord)]

    harness.reopen(blocks)

    assert sits(harness, 2, 3) == [OFFICES, (A, B)]


def test_a_protocol_without_epochs_keeps_its_first_members():
    harness = OfficeHarness()
    adopted(harness, 1, Motion("out", ExpelOffice(C)))

    assert sits(harness, 99) == [OFFICES]


def test_a_certificate_of_an_office_that_was_expelled_since_proves_nothing():
    harness = OfficeHarness(next_epoch=IN_TWO)
    harness.decide(batch(harness.signed(C, 1, filing())))
    certificate = issue_certificate(
        harness.office.decisions.chain.get_block(1), None, 0, harness.ideal.create_signer(C)
    )
    assert harness.office.certifier.verify(certificate) == ""

    adopted(harness, 1, Motion("out", ExpelOffice(C)))
    assert harness.office.certifier.verify(certificate) == ISSUER_UNKNOWN


def test_an_epoch_begins_above_the_block_that_brings_it():
    seating = Epochs(ALL, lambda height: height)

    with pytest.raises(InvariantViolation, match="epochs-begin-later"):
        seating.record_membership(3, (A, B))


def test_two_changes_before_one_epoch_begins_are_one():
    seating = Epochs(ALL, lambda height: 10 * (height // 10 + 1) + 1)
    assert seating.record_membership(3, (A, B))
    assert seating.record_membership(7, (A, C))
    assert not seating.record_membership(8, (C, A))

    assert [seating.roster.at(height - 1).offices for height in (10, 11)] == [OFFICES, (A, C)]
    assert seating.roster.epoch_at(10) == 1


def test_the_first_block_is_executed_under_the_rule_that_observers_may_not_write():
    harness = OfficeHarness(constitution=Constitution((A, B), observers=(C,)))
    _, receipt = harness.decide(batch(harness.signed(C, 1, Motion("mine", ExpelOffice(A)))))[1:3]

    assert receipt.event.reason == "not-a-member"
