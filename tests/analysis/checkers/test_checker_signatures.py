from hashlib import sha256

import pytest
from msgspec.structs import replace

from ipchain.analysis.checkers.ledger.signatures import CertificateValidityGuarantee, EntrySignatureGuarantee
from ipchain.foundation.trace import CertificateChecked, CertificateIssued, KeyChanged
from ipchain.identity.keys import Ed25519Signer, Ed25519Verifier
from ipchain.ledger.transaction import PURPOSE
from tests.support.checkers.made_events import AURORA, NOTARY, block, executed, filing, tally_of

FILED = executed(filing(), AURORA)


class TestSignedByItsOffice:
    def test_a_signed_entry_holds_at_every_office(self):
        tally = tally_of(EntrySignatureGuarantee(NOTARY), FILED, replace(FILED, office="AU"))
        assert tally.first_violation is None
        assert tally.evaluation_count == 2

    def test_no_entry_is_no_test(self):
        assert tally_of(EntrySignatureGuarantee(NOTARY)).evaluation_count == 0

    def test_a_refused_entry_may_write_nothing(self):
        refused = executed(filing(), (), outcome="refused")
        assert tally_of(EntrySignatureGuarantee(NOTARY), refused).first_violation is None

    @pytest.mark.parametrize(
        "forged",
        [
            replace(FILED, signature=bytes(64)),
            replace(FILED, signer="AU"),
            replace(FILED, entry=sha256(b"other").hexdigest()),
            replace(FILED, body=FILED.body + b"\x00"),
            replace(FILED, body=b"junk", entry=sha256(b"junk").hexdigest()),
            replace(FILED, verb="assign"),
            replace(FILED, reference="another-step"),
            replace(FILED, changed=("AU",)),
            replace(FILED, changed=("EM", "AU")),
        ],
    )
    def test_anything_but_the_signed_entry_is_flagged(self, forged):
        tally = tally_of(EntrySignatureGuarantee(NOTARY), forged)
        assert tally.first_violation.at == 1
        assert tally.first_violation.offices == ("EM",)

    @pytest.mark.parametrize(
        "forged", [replace(FILED, office="AU", signature=bytes(64)), replace(FILED, office="AU", signer="AU")]
    )
    def test_a_forgery_that_follows_the_true_entry_is_flagged_as_well(self, forged):
        assert tally_of(EntrySignatureGuarantee(NOTARY), FILED, forged).first_violation.at == 2

    def test_a_signature_for_another_purpose_is_flagged(self):
        body = FILED.body
        vote = NOTARY.create_signer("EM").sign("vote", body)
        assert tally_of(EntrySignatureGuarantee(NOTARY), replace(FILED, signature=vote)).first_violation is not None

    def test_real_signatures_are_checked_the_same_way(self):
        hand = Ed25519Signer("EM", "test", bytes(32))
        verifier = Ed25519Verifier("test", {"EM": hand.public_key})
        true = replace(FILED, signature=hand.sign(PURPOSE, FILED.body))
        assert tally_of(EntrySignatureGuarantee(verifier), true).first_violation is None
        assert tally_of(EntrySignatureGuarantee(verifier), FILED).first_violation is not None

    def test_each_signature_is_verified_once(self):
        asked = []

        class Counting:
            def verify(self, *question):
                asked.append(question)
                return NOTARY.verify(*question)

        tally_of(EntrySignatureGuarantee(Counting()), *(replace(FILED, office=office) for office in ("AU", "EM", "RU")))
        assert len(asked) == 1


ISSUED = CertificateIssued("certificate", "RU", "mark", "e1", 1, 500)
VALID = CertificateChecked("check", "AU", "mark", True, "")
INVALID = CertificateChecked("check", "AU", "mark", False, "no-quorum")


def certificates():
    return CertificateValidityGuarantee({"check": "certificate"})


class TestCertificatesVerify:
    def test_only_an_office_that_has_not_seen_the_issuers_new_key_may_refuse_it(self):
        at_issuer, at_checker = (KeyChanged(office, 1, "RU", "event", "old", "new", False) for office in ("RU", "AU"))
        refused = CertificateChecked("check", "AU", "mark", False, "issuer-signature-wrong")
        assert tally_of(certificates(), at_issuer, ISSUED, refused).first_violation is None
        assert tally_of(certificates(), at_issuer, at_checker, ISSUED, refused).first_violation is not None

    def test_an_issued_certificate_that_verifies_holds(self):
        tally = tally_of(certificates(), block("RU", 1, entries=("e1",)), ISSUED, VALID)
        assert tally.first_violation is None
        assert tally.evaluation_count == 1

    def test_an_issued_certificate_that_does_not_verify_is_flagged_with_the_reason(self):
        tally = tally_of(certificates(), ISSUED, INVALID)
        assert tally.first_violation.at == 2
        assert "no-quorum" in tally.first_violation.observed

    def test_a_certificate_that_nobody_issued_must_not_verify(self):
        assert tally_of(certificates(), VALID).first_violation is not None
        assert tally_of(certificates(), INVALID).first_violation is None

    def test_a_certificate_of_an_entry_that_the_block_does_not_hold_is_flagged(self):
        assert tally_of(certificates(), block("RU", 1, entries=("e2",)), ISSUED).first_violation.offices == ("RU",)

    def test_a_certificate_that_nobody_checked_is_no_test(self):
        tally = tally_of(certificates(), ISSUED)
        assert tally.evaluation_count == 0
        assert tally.untested_reason == "no certificate was verified"
        assert tally_of(certificates()).untested_reason == "no certificate was issued"
