"""Evidence is valid only with two conflicting statements signed by one office."""

import pytest
from msgspec.structs import replace

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.evidence import Evidence, asked, proven
from ipchain.consensus.pbft.statements import COMMIT, PREPARE, PURPOSE, checkpoint_statement, vote_statement
from ipchain.foundation.encoding import encode
from ipchain.identity.keys import Ed25519Signer, Ed25519Verifier, IdealSignatures, derive_simulated_seed

NOTARY = IdealSignatures("evidence")
QX, QM = NOTARY.create_signer("QX"), NOTARY.create_signer("QM")
ONE, OTHER = b"1" * 32, b"2" * 32


def evidence(first, second, hand=QX, against="QX"):
    return Evidence(against, PURPOSE, first, hand.sign(PURPOSE, first), second, hand.sign(PURPOSE, second))


def test_two_votes_in_one_ballot_prove_a_double_vote():
    found = proven(evidence(vote_statement(PREPARE, 3, 7, ONE), vote_statement(PREPARE, 3, 7, OTHER)), NOTARY)
    assert found is not None
    assert (found.kind, found.fields, found.offence) == (PREPARE, (3, 7), "double-vote")


@pytest.mark.parametrize(
    ("first", "second"),
    [
        (vote_statement(PREPARE, 3, 7, ONE), vote_statement(PREPARE, 3, 7, ONE)),
        (vote_statement(PREPARE, 3, 7, ONE), vote_statement(PREPARE, 4, 7, OTHER)),
        (vote_statement(PREPARE, 3, 7, ONE), vote_statement(PREPARE, 3, 8, OTHER)),
        (vote_statement(PREPARE, 3, 7, ONE), vote_statement(COMMIT, 3, 7, OTHER)),
        (checkpoint_statement(0, 4, ONE), checkpoint_statement(1, 4, OTHER)),
        (encode(("a word nobody knows", 3, 7, ONE)), encode(("a word nobody knows", 3, 7, OTHER))),
        (encode((PREPARE,)), encode((PREPARE,))),
        (b"", b"\xc1"),
    ],
    ids=[
        "the same twice",
        "another view",
        "another sequence",
        "another kind",
        "another epoch",
        "no kind",
        "short",
        "no",
    ],
)
def test_near_misses_prove_nothing(first, second):
    assert proven(evidence(first, second), NOTARY) is None


@pytest.mark.parametrize("view", [[3], {"view": 3}, 3.0, None, True])
def test_a_statement_whose_subject_is_no_scalar_is_malformed(view):
    assert asked(PURPOSE, encode((PREPARE, view, 7, ONE))) is None


def test_no_office_can_be_accused_with_the_hand_of_another():
    said = vote_statement(PREPARE, 3, 7, ONE), vote_statement(PREPARE, 3, 7, OTHER)
    assert proven(evidence(*said, hand=QM), NOTARY) is None
    half = evidence(*said)
    assert proven(replace(half, second_signature=QM.sign(PURPOSE, said[1])), NOTARY) is None
    assert proven(replace(half, against="QM"), NOTARY) is None


def test_evidence_stands_alone_with_real_keys():
    """The keys of the offices are all that is needed, and no run."""
    hand = Ed25519Signer("QX", "somewhere", derive_simulated_seed(1, "QX"))
    said = vote_statement(PREPARE, 3, 7, ONE), vote_statement(PREPARE, 3, 7, OTHER)
    whole = evidence(*said, hand=hand)
    assert proven(whole, Ed25519Verifier("somewhere", {"QX": hand.public_key})) is not None
    assert proven(whole, Ed25519Verifier("elsewhere", {"QX": hand.public_key})) is None


def test_every_protocol_that_signs_says_which_statements_ask_the_same():
    for model in MODELS.values():
        message_table = model.message_table
        assert bool(message_table.questions) == any(word.signs for word in message_table.kinds.values())
        for kind, question in message_table.questions.items():
            parts = tuple(range(max(question.fields) + 2))
            found = asked(message_table.purpose, encode((kind, *parts[1:])))
            assert found is not None
            assert found.fields == question.fields
