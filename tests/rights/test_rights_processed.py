"""An entry that states the day since which its office has been processing the request."""

from datetime import date, timedelta

import pytest

from ipchain.foundation.encoding import encode
from ipchain.rights.actions import Processed, Renew, encode_action
from tests.support.rights.periods_harness import consortium
from tests.support.rights.rights_harness import RightsHarness, sale

ENTRY_DAY = date(2027, 6, 1)
SALE = sale("aurora", "borealis")


def enter(action, days_before):
    harness = RightsHarness(*consortium().profiles.values())
    harness.file("EM")
    verb, payload = encode_action(action)
    processed = Processed(verb, payload, (ENTRY_DAY - timedelta(days=days_before)).toordinal())
    (receipt,) = harness.submit(harness.raw("EM", verb, encode(processed), legal_date=ENTRY_DAY.toordinal()))
    return receipt


def test_processing_of_any_length_is_accepted_and_does_not_backdate_the_entry():
    receipt = enter(SALE, 300)

    assert (receipt.outcome, receipt.effective_on) == ("committed", None)


@pytest.mark.parametrize(
    ("action", "days_before", "reason"),
    [
        (SALE, -1, "date-impossible"),
        (Renew("mark"), 5, "unreadable"),
    ],
    ids=["future-request", "no-recordal"],
)
def test_an_impossible_statement_is_refused(action, days_before, reason):
    assert enter(action, days_before).reason == reason
