"""A slice of `mutated_proofs.py`, and a planted fault in each check that it must find."""

import pytest

from ipchain.interop import certificate, proofs
from tests.campaigns import mutated_proofs
from tests.campaigns.mutated_proofs import ACCEPTED, verdicts


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("seed", [0, 1, 2, 3, 4, 7, 11, 19])
def test_no_mutated_proof_is_accepted(seed):
    found = verdicts(seed)

    assert (found.total(), found[ACCEPTED]) == (1000, 0)
    assert len(found) >= 7, "mutants get past the decoder, to every check"


@pytest.mark.slow
@pytest.mark.parametrize("check", ["signer_count", "signature", "merkle_path"])
def test_a_check_that_is_left_out_is_found(check, monkeypatch):
    ledgers = mutated_proofs.crossings.__wrapped__(False)  # not cached: the fault may write to them
    monkeypatch.setattr(mutated_proofs, "crossings", lambda _: ledgers)
    monkeypatch.setattr(proofs, f"find_{check}_fault", lambda *_: "")

    assert verdicts(0)[ACCEPTED]


def test_a_certificate_that_needs_only_its_issuers_word_is_found(monkeypatch):
    monkeypatch.setattr(certificate, "weak_certificate", lambda _: 1)

    assert verdicts(3, 10)[ACCEPTED]
