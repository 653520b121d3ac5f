"""What the command makes of the events that the office tells while a change of a key is on its way."""

from ipchain.cli.offices.key_changes import KeyChangeWatcher
from ipchain.foundation.trace import AdmissionRefused, EntryExecuted, KeyChanged
from ipchain.node.control_messages import Happened, pack_event

MINE = "key/EM/0123456789abcdef"


def executed(reason="", reference=MINE):
    return EntryExecuted(
        "AU", 7, 0, "0a", b"", b"", "AU", reference, "rotate-key", "", "key", "refused" if reason else "committed",
        reason, "", "", (), (),
    )  # fmt: skip


def fate_of(*events):
    outcome = KeyChangeWatcher()
    outcome.reference = MINE
    for event in events:
        outcome(Happened(1, pack_event(event)))
    return outcome.finished_event.is_set(), outcome.height, outcome.refusal_reason


CHANGED = KeyChanged("AU", 7, "EM", "event", "0b", "0c", revoked=False)


def test_entries_that_waited_under_the_old_key_refuse_no_change_that_counts():
    """They leave the office's mempool right behind the change, often in one piece with it."""
    waited = AdmissionRefused("AU", "0d", "key-replaced")
    assert fate_of(executed(), CHANGED, waited) == (True, 7, "")
    assert fate_of(waited, executed(), CHANGED) == (True, 7, "")


def test_a_change_that_is_refused_is_told_with_its_reason():
    assert fate_of(AdmissionRefused("AU", "0a", "no-key")) == (False, 0, "no-key")
    assert fate_of(executed("not-authorised")) == (True, 7, "not-authorised")
    assert fate_of(executed("not-authorised", "another")) == (False, 0, "")
