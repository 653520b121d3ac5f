"""After a fork and healing, every honest office holds evidence. A sample of `tests.campaigns.fork_evidence`."""

import pytest

from ipchain.office.equivocation_detector import EquivocationDetector
from tests.campaigns.fork_evidence import PROTOCOLS, find_failures

pytestmark = pytest.mark.slow


@pytest.mark.parametrize(("partition_s", "load_s"), [(12, 8), (6, 4)])
@pytest.mark.parametrize("protocol", PROTOCOLS)
def test_every_honest_office_holds_evidence_after_healing(protocol, partition_s, load_s):
    assert find_failures(protocol, 4, 1, partition_s, load_s) == []


def test_the_check_fails_if_missed_notes_are_not_resent(monkeypatch):
    monkeypatch.setattr(EquivocationDetector, "_resend_missed", lambda *_: ())

    assert find_failures("pbft", 4, 1) == ["QO holds no evidence", "QP holds no evidence"]
