"""Keys by height: rotated, revoked, played again. What was signed in time stays valid; nothing else does."""

from dataclasses import replace

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.errors import InvariantViolation
from ipchain.identity.key_changes import RevokeKey, RotateKey, SignedKeyChange
from ipchain.identity.key_history import apply_key_change
from ipchain.identity.keys import Ed25519Signer
from tests.support.identity.key_changes import (
    CONSENSUS,
    EVENT,
    FIRST,
    NETWORK,
    RECOVERY,
    after,
    public,
    revocation,
    rotation,
    said,
    secret,
)


def reason(change, history=FIRST, height=10):
    same, why = apply_key_change(history, change, height, 20)
    assert same is history or not why
    return why


def signs(history, number, height, role=EVENT):
    purpose = {EVENT: "transaction", CONSENSUS: "pbft"}[role]
    signature = Ed25519Signer("EM", NETWORK, secret("EM", role, number).expose()).sign(purpose, b"said")
    return history.verifier_at(height).verify("EM", purpose, b"said", signature)


# ---- rotation -------------------------------------------------------------------------------------


def test_a_new_event_key_signs_from_the_next_block_on_and_the_old_one_until_then():
    history = after(rotation())

    assert [(signs(history, 0, height), signs(history, 1, height)) for height in (0, 10, 11, 999)] == [
        (True, False), (True, False), (False, True), (False, True),
    ]  # fmt: skip


def test_a_new_consensus_key_waits_for_the_next_epoch():
    """A quorum must not change while it forms."""
    history = after(rotation(role=CONSENSUS))

    assert [signs(history, 0, height, CONSENSUS) for height in (10, 11, 19, 20)] == [True, True, True, False]
    assert [signs(history, 1, height, CONSENSUS) for height in (10, 11, 19, 20)] == [False, False, False, True]


def test_nobody_else_is_touched_by_a_rotation():
    history = after(rotation())

    untouched = {place: one for place, one in FIRST.tenures.items() if place != ("EM", EVENT)}
    assert {place: one for place, one in history.tenures.items() if place != ("EM", EVENT)} == untouched


def test_a_lost_key_is_replaced_by_the_recovery_key():
    assert signs(after(rotation(by=("new", "recovery"))), 1, 11)


@pytest.mark.parametrize("by", [(), ("old",), ("new",), ("recovery",), ("old", "recovery")])
def test_a_rotation_lacks_a_signature(by):
    assert reason(rotation(by=by)) == ("new-key-did-not-sign" if "new" not in by else "not-authorised")


def test_the_recovery_key_replaces_itself():
    history = after(rotation(role=RECOVERY))

    assert history.key_at("EM", RECOVERY, 11) == public("EM", RECOVERY, 1)
    assert reason(rotation(by=("new", "recovery")), history, 11) == "not-authorised", "the old one has no power left"


def test_a_rotation_played_again_brings_no_old_key_back():
    there, back = rotation(0, 1), rotation(1, 0)
    history = after(there)

    assert reason(there, history, 11) == "key-replaced-before"
    assert reason(back, history, 11) == "key-known-before"


def test_a_key_of_another_office_or_role_is_not_taken_as_a_new_one():
    change = RotateKey("EM", EVENT, public("EM", EVENT), public("EM", CONSENSUS))
    signed = SignedKeyChange(change, by_old=said(change), by_new=said(change, role=CONSENSUS))

    assert reason(signed) == "key-known-before"


def test_signatures_for_one_rotation_do_not_count_for_another():
    signed = rotation()
    other = replace(signed, change=replace(signed.change, new=public("EM", EVENT, 2)))

    assert reason(other) == "new-key-did-not-sign"


def test_a_rotation_of_another_network_does_not_count():
    change = rotation().change
    signatures = {
        "by_old": said(change, network="atlantic"),
        "by_new": said(change, number=1, network="atlantic"),
    }

    assert reason(SignedKeyChange(change, **signatures)) == "new-key-did-not-sign"


def test_a_thief_who_rotates_is_rotated_away_by_the_recovery_key():
    history = after(rotation(0, 1), rotation(1, 2, by=("new", "recovery")))

    assert [signs(history, 1, height) for height in (10, 11, 12)] == [False, True, False]
    assert signs(history, 2, 12)


def test_a_consensus_key_that_is_replaced_before_its_epoch_never_signs():
    history = after(rotation(0, 1, CONSENSUS), rotation(1, 2, CONSENSUS, by=("new", "recovery")))

    assert not any(signs(history, 1, height, CONSENSUS) for height in (10, 11, 19, 20, 21))
    assert [signs(history, number, 20, CONSENSUS) for number in (0, 2)] == [False, True]


# ---- revocation -----------------------------------------------------------------------------------


@pytest.mark.parametrize(("role", "last"), [(EVENT, 10), (CONSENSUS, 19)])
def test_a_revoked_key_signs_nothing_later_and_what_it_signed_stays(role, last):
    history = after(revocation(role=role))

    assert [signs(history, 0, height, role) for height in (0, last, last + 1, 999)] == [True, True, False, False]
    assert "EM" not in history.keys_at(role, last + 1)


@pytest.mark.parametrize(("others", "why"), [(("AU",), "not-authorised"), (("AU", "RU"), ""), (("AU", "RU", "US"), "")])
def test_two_thirds_of_the_others_revoke_a_key(others, why):
    assert reason(revocation(others=others)) == why


def test_the_office_itself_is_none_of_the_others():
    assert reason(revocation(others=("EM", "AU"))) == "not-authorised"


def test_an_office_whose_own_key_is_revoked_does_not_count_among_the_others():
    change = RevokeKey("AU", EVENT, public("AU", EVENT))
    history = after(SignedKeyChange(change, by_recovery=said(change, "AU", RECOVERY)))

    assert reason(revocation(others=("AU", "RU")), history, 11) == "not-authorised"


def test_neither_the_stolen_key_nor_the_other_one_revokes():
    change = revocation().change

    assert reason(SignedKeyChange(change, by_old=said(change))) == "not-authorised"
    assert reason(SignedKeyChange(change, by_recovery=said(change))) == "not-authorised"
    assert reason(SignedKeyChange(change, by_recovery=said(change, role=CONSENSUS))) == "not-authorised"


def test_a_revocation_played_again_changes_nothing():
    assert reason(revocation(), after(revocation()), 11) == "key-revoked-before"


def test_a_revoked_key_does_not_rotate_itself_and_the_recovery_key_replaces_it():
    history = after(revocation())

    assert reason(rotation(), history, 11) == "not-authorised"
    assert signs(after(rotation(by=("new", "recovery")), history=history), 1, 11)


def test_entries_of_the_contested_window_are_known_and_keep_their_signatures():
    """A thief's entries are listed and can be contested; none is erased."""
    history = after(revocation(contested_after=5))

    assert [history.is_contestable_at("EM", height) for height in (5, 6, 10, 11)] == [False, True, True, False]
    assert signs(history, 0, 6)
    assert not history.is_contestable_at("AU", 6)
    assert reason(revocation(contested_after=11)) == "contested-in-future"


def test_a_key_that_was_replaced_can_still_be_revoked_for_what_it_signed():
    history = after(rotation(), revocation(0, contested_after=3))

    assert history.is_contestable_at("EM", 7)
    assert signs(history, 1, 12)


def list_contested_heights(history):
    return [height for height in range(1, 18) if history.is_contestable_at("EM", height)]


def recovery(old):
    return rotation(old, old + 1, by=("new", "recovery"))


def test_a_theft_contests_the_entries_under_every_key_until_the_revocation():
    history = after(rotation(), rotation(1, 2), revocation(2, contested_after=7), recovery(2))
    assert list_contested_heights(history) == [8, 9, 10, 11, 12]


def test_a_second_theft_has_its_own_window():
    first_theft = (revocation(contested_after=8), recovery(0))
    history = after(*first_theft, rotation(1, 2), rotation(2, 3), revocation(3, contested_after=12), recovery(3))
    assert list_contested_heights(history) == [9, 10, 13, 14]


def test_keys_that_a_stolen_key_authorised_are_contested_until_the_recovery_key_replaces_them():
    changes = (rotation(), revocation(0, contested_after=8), rotation(1, 2))
    assert list_contested_heights(after(*changes)) == list(range(9, 18))
    assert list_contested_heights(after(*changes, recovery(2))) == [9, 10, 11, 12, 13]
    assert list_contested_heights(after(*changes, revocation(2, contested_after=12))) == [9, 10, 11, 12, 13]


def test_the_theft_of_an_older_key_spares_the_one_that_the_recovery_key_set():
    assert list_contested_heights(after(recovery(0), revocation(0, contested_after=8))) == [9, 10]


def test_a_change_of_a_stranger_or_an_unknown_key_is_refused():
    change = revocation().change

    assert reason(SignedKeyChange(replace(change, office="JP"))) == "no-such-key"
    assert reason(SignedKeyChange(replace(change, old=bytes(32)))) == "no-such-key"


def test_an_epoch_that_has_begun_is_our_own_bug():
    with pytest.raises(InvariantViolation, match="epochs-begin-later"):
        apply_key_change(FIRST, rotation(), 10, 10)


@pytest.mark.slow
@settings(max_examples=60, deadline=None)
@given(st.lists(st.tuples(st.booleans(), st.integers(0, 3), st.integers(0, 3), st.integers(0, 3)), max_size=6))
def test_at_every_height_an_office_has_at_most_one_key_of_each_role(drawn):
    """Whatever is tried in whatever order; and what was valid at a height stays so."""
    history, height = FIRST, 10
    for rotates, old, new, gap in drawn:
        height += gap
        change = rotation(old, new, by=("new", "recovery")) if rotates else revocation(old)
        before = [history.key_at("EM", EVENT, one) for one in range(height + 1)]
        history, _ = apply_key_change(history, change, height, height + 5)
        assert [history.key_at("EM", EVENT, one) for one in range(height + 1)] == before
        for one in range(height + 3):
            assert sum(tenure.is_valid_at(one) for tenure in history.tenures["EM", EVENT]) <= 1
