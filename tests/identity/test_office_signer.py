"""One office, several keys: each signs its own kind of work, and nothing else."""

import ast
import copy
import json
import logging
import pickle

import pytest

from ipchain.errors import InvariantViolation
from ipchain.identity.keys import Ed25519Signer, Ed25519Verifier
from ipchain.identity.office_signer import MembersVerifier, OfficeSigner, PublicKeys
from ipchain.identity.purposes import (
    PUBLIC_KEYS_PURPOSE,
    REVOKE_PURPOSE,
    ROLE_OF_PURPOSE,
    ROTATE_PURPOSE,
    KeyRole,
    get_key_role,
)
from ipchain.identity.secret import Secret
from tests.support.identity.signed_purposes import purposes_in_the_tree

NETWORK = "pacific"
SEEDS = {"EM": (b"c" * 32, b"e" * 32), "AU": (b"C" * 32, b"E" * 32)}
HANDS = {office: OfficeSigner(office, NETWORK, Secret(seeds[0]), Secret(seeds[1])) for office, seeds in SEEDS.items()}
VERIFIER = MembersVerifier(
    NETWORK,
    consensus={office: signer.get_public_key(KeyRole.CONSENSUS) for office, signer in HANDS.items()},
    event={office: signer.get_public_key(KeyRole.EVENT) for office, signer in HANDS.items()},
)


@pytest.mark.parametrize("purpose", ROLE_OF_PURPOSE)
def test_what_a_signer_signs_the_verifier_accepts(purpose):
    signature = HANDS["EM"].sign(purpose, b"said")

    assert VERIFIER.verify("EM", purpose, b"said", signature)
    assert VERIFIER.forged(purpose, b"said", ["EM", "AU"], [signature, signature]) == (1,)


@pytest.mark.parametrize("purpose", ROLE_OF_PURPOSE)
def test_the_other_key_of_the_same_office_does_not_sign_for_a_purpose(purpose):
    """A thief of the event key cannot vote, and a thief of the consensus key cannot sell a mark."""
    consensus, event = SEEDS["EM"]
    other = event if get_key_role(purpose) is KeyRole.CONSENSUS else consensus
    signature = Ed25519Signer("EM", NETWORK, other).sign(purpose, b"said")

    assert not VERIFIER.verify("EM", purpose, b"said", signature)


@pytest.mark.parametrize("purpose", ROLE_OF_PURPOSE)
def test_a_signature_counts_for_no_other_purpose(purpose):
    signature = HANDS["EM"].sign(purpose, b"said")

    assert [one for one in ROLE_OF_PURPOSE if VERIFIER.verify("EM", one, b"said", signature)] == [purpose]


@pytest.mark.slow
def test_every_purpose_that_is_signed_anywhere_has_its_key():
    found = purposes_in_the_tree()

    assert len(found) >= 4
    assert found == {*ROLE_OF_PURPOSE, PUBLIC_KEYS_PURPOSE, ROTATE_PURPOSE, REVOKE_PURPOSE}


def test_a_planted_purpose_is_found():
    source = 'from typing import Final\nNEW_PURPOSE: Final = "new"\nsigner.sign("bare", b"")\n'

    assert purposes_in_the_tree([ast.parse(source)]) == {"new", "bare"}


def test_a_purpose_without_a_key_is_our_own_bug():
    with pytest.raises(InvariantViolation, match="purpose='vote'"):
        HANDS["EM"].sign("vote", b"said")
    with pytest.raises(InvariantViolation, match="purpose='vote'"):
        VERIFIER.verify("EM", "vote", b"said", bytes(64))


def test_one_key_never_has_two_roles():
    with pytest.raises(InvariantViolation, match="one-key-one-role"):
        OfficeSigner("EM", NETWORK, Secret(b"c" * 32), Secret(b"c" * 32))
    with pytest.raises(InvariantViolation, match="one-key-one-role"):
        PublicKeys(b"a" * 32, b"b" * 32, b"c" * 32, b"a" * 32)


def test_a_signer_signs_like_the_single_key_behind_it():
    signer = HANDS["EM"]
    single = Ed25519Verifier(NETWORK, {"EM": signer.get_public_key(KeyRole.CONSENSUS)})

    assert single.verify("EM", "frame", b"said", signer.sign("frame", b"said"))


# ---- secrets -------------------------------------------------------------------------------------

CANARY = b"canary-canary-canary-canary-1234"
FORMS = (CANARY.decode(), CANARY.hex(), repr(list(CANARY))[1:-1], "Y2FuYXJ5")


def leaks(text):
    return [form for form in FORMS if form in text]


HOLDERS = {
    "a secret": lambda: Secret(CANARY),
    "a hand": lambda: OfficeSigner("EM", NETWORK, Secret(CANARY), Secret(b"x" * 32)),
    "a signer": lambda: Ed25519Signer("EM", NETWORK, CANARY),
}
HOLDER = pytest.mark.parametrize("holder", HOLDERS.values(), ids=HOLDERS)


@HOLDER
def test_no_way_of_writing_it_down_shows_a_secret(holder, caplog):
    held = holder()
    with caplog.at_level(logging.DEBUG):
        logging.getLogger("ipchain").warning("%s %r %s", held, held, {"key": [held]})
    said = [str(held), repr(held), f"{held}", f"{held!r:>80}", "%s" % held, "{}".format(held), caplog.text]  # noqa: UP031, UP032

    assert [leaks(one) for one in said] == [[]] * len(said)
    assert "not shown" in caplog.text


@HOLDER
@pytest.mark.parametrize("leak", [pickle.dumps, copy.copy, copy.deepcopy], ids=["pickle", "copy", "deepcopy"])
def test_a_secret_is_neither_pickled_nor_copied(holder, leak):
    with pytest.raises(TypeError, match="never pickled"):
        leak(holder())


@pytest.mark.parametrize("use", [bytes, hash, json.dumps, len, iter, memoryview], ids=lambda use: use.__name__)
def test_a_secret_is_no_bytes(use):
    with pytest.raises(TypeError) as refused:
        use(Secret(CANARY))

    assert leaks(str(refused.value)) == []


def test_secrets_are_equal_by_their_bytes_and_only_to_secrets():
    assert Secret(CANARY) == Secret(bytes(CANARY))
    assert Secret(CANARY) != Secret(CANARY[:-1])
    assert Secret(CANARY) != CANARY
