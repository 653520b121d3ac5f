"""A network keeps its edition of the law until its members vote, and the vote leaves earlier rights as they are.

Only real networks and stored ledgers have an older edition, so these tests call the registers themselves.
"""

from datetime import timedelta

import pytest

from ipchain.foundation.encoding import encode
from ipchain.office.state import encode_request
from ipchain.rights.actions import (
    Challenge,
    ContractIdentity,
    Correct,
    Decide,
    Extend,
    HandOver,
    Oppose,
    Pay,
    Pledge,
    Processed,
    Received,
    Record,
    Renew,
    Use,
    attach_identity,
    encode_action,
)
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.legal_profile import Effect
from ipchain.scenario.data.law_editions import load_profiles_under
from tests.support.rights.periods_harness import transformation
from tests.support.rights.rights_harness import DAY, RightsHarness, filing, sale

SALE = sale("aurora", "borealis")


def open_registers(edition, *offices):
    return RightsHarness(*load_profiles_under(edition, offices).values())


def adopt_newest_edition(harness):
    harness.registers.change_law(load_profiles_under(NEWEST_EDITION, harness.profiles))


def encode_dated(envelope, action):
    verb, payload = encode_action(action)
    return verb, encode(envelope(verb, payload, DAY.toordinal()))


NEW_REQUESTS = {
    "transformation": ("2026-12", encode_action(transformation())),
    "route": ("2026-12", encode_action(Extend("mark", ("JP",), "direct"))),
    "hand-over": ("2026-12", encode_action(HandOver("mark", "a", "b", ""))),
    "challenge": ("2026-12", encode_action(Challenge("mark", "carpathia", "title"))),
    "decision on a challenge": ("2026-12", encode_action(Decide("mark", upheld=True, grounds="", challenge="attack"))),
    "use": ("2026-12", encode_action(Use("mark", "aurora"))),
    "pledge": ("2026-12", encode_action(Pledge("mark", "aurora", "bank"))),
    "payment": ("2026-12", encode_action(Pay("mark", "renewal-fee"))),
    "day of receipt": ("2026-12", encode_dated(Received, Renew("mark"))),
    "correction of a co-owner": ("2027-02", encode_action(Correct("mark", "", "owner", "borealis", "", "aurora"))),
    "change of name": ("2027-02", encode_action(Record("mark", "New"))),
    "day of the request": ("2027-03", encode_dated(Processed, SALE)),
    "name of a contract": ("2027-04", encode_request(attach_identity(SALE, ContractIdentity("x")))),
}
"""Each request with the last edition that lacks it."""


@pytest.mark.sampled(7)
@pytest.mark.parametrize(("edition", "request_"), NEW_REQUESTS.values(), ids=NEW_REQUESTS)
def test_a_new_request_is_unreadable_until_the_vote(edition, request_):
    harness = open_registers(edition, "DE", "JP")
    harness.file("DE")

    (before,) = harness.submit(harness.raw("DE", *request_))
    adopt_newest_edition(harness)
    (after,) = harness.submit(harness.raw("DE", *request_))

    assert before.reason == "unreadable"
    assert after.reason != "unreadable"


def test_an_owner_is_corrected_only_after_the_vote():
    harness = open_registers("2027-02", "DE")
    harness.file("DE")
    correction = Correct("mark", "", "owner", "borealis", "")

    assert harness.refused("DE", correction) == "field-not-correctable"
    adopt_newest_edition(harness)
    harness.must("DE", correction)


def test_new_law_applies_to_later_entries_only():
    harness = open_registers("2026-11", "PL", "JP")
    harness.file("PL", "old", kind="design")
    harness.file("JP")
    harness.must("JP", filing("copy", "borealis", words="MARK"))
    harness.must("JP", sale("aurora", "cato"))
    adopt_newest_edition(harness)

    harness.file("PL", "new", kind="design")
    assert [harness.do("PL", Oppose(name, "cato", "")).outcome for name in ("old", "new")] == ["refused", "pending"]
    assert harness.registers.build_status_history("old", "PL", DAY).settled_on == DAY
    assert harness.status("JP", "copy") == "registered"
    assert harness.refused("JP", filing("third", "dora", words="MARK")) == "earlier-mark"
    harness.must("JP", sale("cato", "dora"))
    effects = [row.effect.effect for row in harness.registers.list_effects("JP", DAY)]
    assert effects == [Effect.THIRD_PARTY, Effect.CONSTITUTIVE]


def test_a_right_from_before_the_vote_neither_lapses_nor_owes_past_fees():
    harness = open_registers("2026-12", "DE")
    harness.file("DE", "drill", kind="patent", classes=())
    harness.must("DE", Decide("drill", upheld=False, grounds=""))
    harness.today += timedelta(days=8 * 365)
    adopt_newest_edition(harness)
    harness.today += timedelta(days=3 * 365 + 30)

    assert harness.status("DE", "drill") == "in-force"
    assert not harness.registers.list_accounts("drill", "DE", harness.today)

    harness.must("DE", Pay("drill", "annual-fee"))
    (account,) = harness.registers.list_accounts("drill", "DE", harness.today)
    assert (account.paid, account.owed, str(account.due_on)) == (680, (("DE", 0),), "2038-01-31")
