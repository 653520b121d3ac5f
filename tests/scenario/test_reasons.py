"""Every reason that the result of a step can give is listed, and explained."""

from typing import get_args

import pytest

from ipchain.governance.reasons import REASONS as OF_VOTES
from ipchain.identity.confidential import UnreadableReason
from ipchain.interop import certificate as proof
from ipchain.office.disclosure import NO_CONTENTS
from ipchain.rights.evidence.certificates import OUTDATED_REASONS
from ipchain.rights.legal_effects.legal_effect import EFFECT_REASONS
from ipchain.rights.office_law.reasons import REASONS as OF_REGISTERS
from ipchain.scenario.describing.explain import explain
from ipchain.scenario.describing.lexicon import collect_reason_texts
from ipchain.scenario.driver.office_keys import NO_KEY

OF_CERTIFICATES = {
    value for name, value in vars(proof).items() if name.isupper() and isinstance(value, str) and "PURPOSE" not in name
}
OF_REFOUNDING = {"quorum-exists", "too-soon", "too-few-signers", "member-absent"}
PRINTED = {
    *OF_REGISTERS,
    *EFFECT_REASONS,
    *OF_VOTES,
    *get_args(UnreadableReason),
    *OF_CERTIFICATES,
    *OUTDATED_REASONS,
    *OF_REFOUNDING,
    "another-text",
    "wrong-code",
    "not-held",
    NO_CONTENTS,
    NO_KEY,
}


def test_the_list_is_whole():
    assert set(collect_reason_texts()) == {*PRINTED, "no-certificate", "day-passed"}


@pytest.mark.sampled(32)
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize("code", sorted(PRINTED))
def test_each_is_explained_with_its_sentences(code):
    told = explain(code)
    assert all(said.rstrip(".").lower() in told.lower() for said in collect_reason_texts()[code])


def test_a_wish_is_explained():
    assert "severity: should" in explain("wish")


def test_a_list_too_long_for_a_message_is_a_page_of_its_own():
    assert "equivocate" in explain("dishonest behaviour")
