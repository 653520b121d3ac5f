"""Accepting a key after its end is a violation; accepting it in its last block is not."""

import pytest
from msgspec.structs import replace

from ipchain.analysis.checkers.ledger.ended_keys import KeyValidityGuarantee
from ipchain.foundation.encoding import encode
from ipchain.foundation.trace import KeyChanged, VotesCounted
from ipchain.identity.key_changes import KeyRevocation, KeyRotation, encode_key_act
from ipchain.ledger.key_registry import KEY_REPLACED, KEY_REVOKED
from ipchain.ledger.transaction import KeyedTransaction, Transaction
from tests.support.checkers.made_events import AURORA, executed, filing, tally_of

OLD, NEW, OTHER = (bytes([one]) * 32 for one in (1, 2, 3))
REPLACED = KeyRotation("EM", "event", OLD, NEW, b"", b"", b"")
REVOKED = KeyRevocation("EM", "event", OLD, None, b"", ())


def entered(key=None, height=2, outcome="committed", reason="", office="AU", signer="EM"):
    """An entry of EM, executed at AU: under its first key, or under the one that it names."""
    event = executed(filing(), AURORA, office=office, signer=signer, height=height, outcome=outcome)
    said = (signer, height, 739_000, "step", "register", b"")
    body = Transaction(*said) if key is None else KeyedTransaction(*said, "test", key)
    return replace(event, body=encode(body), reason=reason)


def change(act, height=2, outcome="committed", office="AU"):
    kind, payload = encode_key_act(act)
    event = executed(filing(), (), office=office, signer="RU", height=height, outcome=outcome, kind="key")
    return replace(event, verb=kind, body=encode(Transaction("RU", 1, 739_000, "change", kind, payload)))


@pytest.mark.parametrize("act", [REPLACED, REVOKED])
def test_the_block_of_the_change_is_the_last_of_the_old_key(act):
    at_the_boundary = tally_of(KeyValidityGuarantee(), change(act), entered(height=2))
    one_later = tally_of(KeyValidityGuarantee(), change(act), entered(height=3))

    assert at_the_boundary.first_violation is None
    assert one_later.first_violation.observed.key == "keys.took-effect"
    assert one_later.first_violation.offices == ("AU",)


@pytest.mark.parametrize(
    "events",
    [
        [change(REPLACED), entered(NEW, 2)],
        [change(REPLACED), entered(OTHER, 3)],
        [change(REPLACED), change(KeyRotation("EM", "event", NEW, OTHER, b"", b"", b""), 3), entered(NEW, 4)],
        [change(REVOKED), entered(OTHER, 3)],
        [entered(OTHER, 3)],
    ],
    ids=["too early", "unknown", "replaced twice", "after a revocation", "without any change"],
)
def test_an_entry_under_any_other_key_that_takes_effect_is_flagged(events):
    assert tally_of(KeyValidityGuarantee(), *events).first_violation.observed.key == "keys.took-effect"


@pytest.mark.parametrize(
    "events",
    [
        [change(REPLACED), entered(NEW, 3)],
        [change(REPLACED), entered(height=3, outcome="refused", reason=KEY_REPLACED)],
        [change(REVOKED), entered(height=3, outcome="refused", reason=KEY_REVOKED)],
        [change(REPLACED), change(REVOKED, 3), entered(NEW, 4)],
        [change(REPLACED, outcome="refused"), entered(height=3)],
        [change(REPLACED, office="CN"), entered(height=3)],
        [change(KeyRotation("EM", "recovery", OLD, NEW, b"", b"", b"")), entered(height=3)],
    ],
    ids=[
        "new key", "refused: replaced", "refused: revoked", "the old one revoked too", "refused change",
        "another office's copy", "another key",
    ],
)  # fmt: skip
def test_what_the_ledger_allows_is_not_flagged(events):
    assert tally_of(KeyValidityGuarantee(), *events).first_violation is None


def test_an_entry_that_is_turned_away_although_its_key_counts_is_flagged():
    wrongly = entered(NEW, 3, outcome="refused", reason=KEY_REPLACED)
    assert (
        tally_of(KeyValidityGuarantee(), change(REPLACED), wrongly).first_violation.observed.key == "keys.turned-away"
    )


def test_entries_of_offices_whose_keys_stay_test_nothing():
    tally = tally_of(KeyValidityGuarantee(), change(REPLACED), entered(signer="RU", height=3))
    assert tally.evaluation_count == 0
    assert tally.untested_reason.key == "keys.none-ended"


def turned(old, new="", height=4, office="AU", role="consensus"):
    return KeyChanged(office, height, "EM", role, old, new, revoked=not new)


def counted(key, height, office="AU"):
    return VotesCounted(office, height, (("EM", key), ("RU", "77")))


@pytest.mark.parametrize(
    "events",
    [
        [turned("01", "02"), counted("01", 5)],
        [turned("01", "02"), counted("02", 4)],
        [turned("01"), counted("01", 5)],
        [turned("01"), turned("01", "02", 9), counted("01", 10)],
        [turned("01", "02"), turned("02", "03"), counted("02", 5)],
    ],
    ids=["after its end", "too early", "revoked", "revoked and replaced", "never in force"],
)
def test_a_vote_that_counts_under_any_other_key_than_that_of_its_block_is_flagged(events):
    breach = tally_of(KeyValidityGuarantee(), *events).first_violation
    assert (breach.observed.key, breach.offices) == ("keys.vote-counted", ("AU",))


@pytest.mark.parametrize(
    "events",
    [
        [turned("01", "02"), counted("01", 4), counted("02", 5)],
        [turned("01", "02"), turned("01"), counted("02", 5)],
        [turned("01", "02", office="CN"), counted("01", 5)],
        [turned("01", "02", role="event"), counted("01", 5)],
    ],
    ids=["its last block", "the old one revoked too", "another office's copy", "another key"],
)
def test_a_vote_under_the_key_of_its_block_is_not_flagged(events):
    assert tally_of(KeyValidityGuarantee(), *events).first_violation is None
