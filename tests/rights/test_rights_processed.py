"""An entry that states the day since which its office has been processing the request."""

from datetime import date, timedelta

import pytest
from msgspec.structs import replace

from ipchain.foundation.encoding import encode
from ipchain.rights.actions import Processed, Renew, encode_action
from ipchain.rights.clauses import EDITION_2027_03, EDITION_2027_04
from tests.support.rights.periods_harness import consortium
from tests.support.rights.rights_harness import RightsHarness, sale

ENTRY_DAY = date(2027, 6, 1)
SALE = sale("aurora", "borealis")


def enter(action, days_before, edition=EDITION_2027_04):
    profiles = consortium().profiles.values()
    harness = RightsHarness(*(replace(profile, since_2027=True, edition=edition) for profile in profiles))
    harness.file("EM")
    verb, payload = encode_action(action)
    processed = Processed(verb, payload, (ENTRY_DAY - timedelta(days=days_before)).toordinal())
    (receipt,) = harness.submit(harness.raw("EM", verb, encode(processed), legal_date=ENTRY_DAY.toordinal()))
    return receipt


def test_processing_of_any_length_is_accepted_and_does_not_backdate_the_entry():
    receipt = enter(SALE, 300)

    assert (receipt.outcome, receipt.effective_on) == ("committed", None)


@pytest.mark.parametrize(
    ("action", "days_before", "edition", "reason"),
    [
        (SALE, -1, EDITION_2027_04, "date-impossible"),
        (Renew("mark"), 5, EDITION_2027_04, "unreadable"),
        (SALE, 5, EDITION_2027_03, "unreadable"),
    ],
    ids=["future-request", "no-recordal", "closed-edition"],
)
def test_an_impossible_statement_is_refused(action, days_before, edition, reason):
    assert enter(action, days_before, edition).reason == reason
