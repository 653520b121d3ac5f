"""Who may revoke another office's key, and how an office treats a key change that the ledger would refuse."""

from itertools import count

import pytest

from ipchain.consensus.core import Persist
from ipchain.foundation.trace import AdmissionRefused
from ipchain.governance.constitution import Constitution
from ipchain.governance.motions import AdmitOffice, Ballot, ExpelOffice, Motion, SuspendOffice, Upgrade
from ipchain.identity.key_changes import to_signed_change
from ipchain.identity.key_history import KeyRenewal
from ipchain.identity.purposes import KeyRole
from ipchain.node.keys.changes import state_members
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from tests.support.office import office_harness
from tests.support.office.key_harness import KeyHarness, observed, revocation, rotation
from tests.support.office.office_harness import DAY, OFFICES, A, B, C, filing, of_kind, read_law

WITH_OBSERVER = Constitution((A, B), observers=(C,))


class Ledger(KeyHarness):
    """The ledger at B, which numbers the entries of each office."""

    def __init__(self, **more):
        super().__init__(B, read_law=read_law, **more)
        self.numbers = {office: count(1) for office in OFFICES}

    def execute(self, office, request):
        (result,), _ = self.enter(self.signed(office, next(self.numbers[office]), request))
        return result

    def adopt(self, content):
        self.execute(A, Motion("motion", content))
        for office in (A, B):
            self.execute(office, Ballot("motion", "yes"))
        self.enter()

    def revoke_by(self, *signers):
        return self.execute(C, revocation(A, others=signers))


@pytest.fixture
def under(monkeypatch):
    def build(law=NEWEST_EDITION, **more):
        monkeypatch.setattr(office_harness, "PROFILES", read_law(law).profiles)
        return Ledger(**more)

    return build


def test_an_observer_counts_neither_as_signer_nor_in_the_base(under):
    ledger = under(constitution=WITH_OBSERVER)
    assert [ledger.revoke_by(C), ledger.revoke_by(B)] == ["not-authorised", "committed"]


def test_all_members_count_for_the_key_of_an_observer(under):
    ledger = under(constitution=WITH_OBSERVER)
    results = [ledger.execute(B, revocation(C, others=signers)) for signers in ((A,), (A, B))]
    assert results == ["not-authorised", "committed"]


def test_an_expelled_office_no_longer_counts(under):
    ledger = under()
    assert ledger.revoke_by(B) == "not-authorised"
    ledger.adopt(ExpelOffice(C))
    assert [ledger.revoke_by(C), ledger.revoke_by(B)] == ["not-authorised", "committed"]


@pytest.mark.parametrize(("constitution", "motion"), [(WITH_OBSERVER, AdmitOffice(C)), (None, SuspendOffice(C))])
def test_an_admitted_or_suspended_office_counts(under, constitution, motion):
    ledger = under(constitution=constitution)
    ledger.adopt(motion)
    assert [ledger.revoke_by(B), ledger.revoke_by(B, C)] == ["not-authorised", "committed"]


def test_all_offices_count_until_the_members_adopt_the_edition(under):
    ledger = under("2027-04", constitution=WITH_OBSERVER)
    assert ledger.revoke_by(B) == "not-authorised"
    ledger.adopt(Upgrade("law 2027-05"))
    assert ledger.revoke_by(B) == "committed"


@pytest.mark.parametrize(("after", "is_revoked"), [(0, False), (1, False), (4, True)])
def test_a_change_in_the_file_is_judged_by_the_members_of_its_block(under, after, is_revoked):
    """Neither the members that the file states, nor those of the time when the office first looks at the change."""
    signed = state_members(to_signed_change(revocation(A, others=(B,))), (A, B))
    ledger = under(renewals=(KeyRenewal(after, signed),))
    ledger.adopt(ExpelOffice(C))
    assert ledger.office.state.keys.get_current_history().has_revoked_key(A, KeyRole.EVENT) == is_revoked


@pytest.mark.parametrize("has_filed", [False, True])
def test_an_office_refuses_at_once_what_its_peers_would_drop(under, has_filed):
    ledger = under()
    if has_filed:
        ledger.office.submit(10, DAY, "filed", filing())

    def submit(reference, change):
        effects = ledger.office.submit(20, DAY, reference, change)
        reasons = [event.reason for event in observed(effects, AdmissionRefused)]
        assert bool(reasons) != bool(of_kind(effects, Persist))
        return reasons

    assert submit("too-few", revocation(others=(B,))) == ["not-authorised"]
    assert submit("future", revocation(contested_after=9)) == ["contested-in-future"]
    ledger.execute(C, revocation(C))
    assert submit("again", revocation(C, contested_after=0)) == ["key-revoked-before"]
    assert submit("by-revoked-key", rotation(C)) == ["not-authorised"]
    assert submit("valid", revocation()) == []


def test_a_waiting_change_that_another_overtakes_reports_why(under):
    ledger = under()
    ledger.office.submit(10, DAY, "mine", revocation(contested_after=0))
    assert ledger.office.find_refusal_reason("mine") is None
    ledger.execute(C, revocation())
    assert ledger.office.find_refusal_reason("mine") == "key-revoked-before"


def test_a_waiting_revocation_is_dropped_if_an_admission_leaves_it_too_few_signers(under):
    ledger = under(constitution=WITH_OBSERVER)
    next(ledger.numbers[B])
    ledger.office.state.order.is_enforced = False
    ledger.office.submit(10, DAY, "mine", revocation(others=(B,)))
    ledger.adopt(AdmitOffice(C))
    assert (ledger.office.find_refusal_reason("mine"), ledger.office.count_pending_entries()) == ("not-authorised", 0)
