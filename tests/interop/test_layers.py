"""Every reason code has exactly one layer or is a ground that every office has, and the rates count what they say."""

from collections import Counter
from fractions import Fraction

import pytest

from ipchain.consensus.authority import refusals as authority
from ipchain.consensus.hotstuff import refusals as hotstuff
from ipchain.consensus.hub import refusals as hub
from ipchain.consensus.pbft import refusals
from ipchain.consensus.raft import reasons
from ipchain.consensus.tendermint import refusals as tendermint
from ipchain.errors import InvariantViolation
from ipchain.governance.reasons import REASONS as GOVERNANCE
from ipchain.interop import certificate as proof
from ipchain.interop import layers
from ipchain.interop.layers import (
    HARMLESS_REASONS,
    LAYER_OF,
    ExchangeOutcome,
    Layer,
    LayerCounts,
    ReasonFamily,
    compute_interoperability_score,
    count_passes_by_layer,
    get_layer,
)
from ipchain.office import mempool
from ipchain.rights.office_law.reasons import REASONS as RIGHTS

TECHNICAL, SEMANTIC, ORGANISATIONAL, LEGAL = Layer

CERTIFICATE = {
    proof.ISSUER_UNKNOWN, proof.ISSUER_NOT_SIGNED, proof.ENTRY_NOT_SIGNED, proof.NOT_IN_BLOCK,
    proof.BATCH_NOT_IN_HEADER, proof.NOT_DECIDED, proof.OTHER_LEDGER, proof.NOT_PROVEN, proof.VOUCHER_WRONG,
}  # fmt: skip

CLOSED = {
    ReasonFamily.RIGHTS: set(RIGHTS),
    ReasonFamily.GOVERNANCE: set(GOVERNANCE),
    ReasonFamily.ADMISSION: {
        mempool.KNOWN, mempool.UNREADABLE, mempool.NOT_SIGNED, mempool.TOO_LONG, mempool.FULL, mempool.NO_KEY,
    },
    ReasonFamily.CERTIFICATE: CERTIFICATE | {"no-certificate"},
    ReasonFamily.PROTOCOL: set().union(
        reasons.SUSPICIOUS, reasons.ORDINARY, refusals.ALL, hub.ALL, hotstuff.ALL, tendermint.ALL, authority.ALL
    ),
    ReasonFamily.NETWORK: {"lost", "partition", "stopped"},
    ReasonFamily.MEASURED: {
        layers.NOT_DELIVERED, layers.NO_FIELD_IN_FORM, layers.NO_STATUS_CODE, layers.STATUS_MISREAD,
        layers.ANSWERED_LATE,
        layers.DELIVERED_LATE, layers.NOT_ANSWERED,
    },
}  # fmt: skip
"""The lists that codes come from, gathered where they are made."""


@pytest.mark.parametrize("family", ReasonFamily)
def test_every_code_of_the_list_is_classified_and_no_other_code_is(family):
    assert set(LAYER_OF[family]) == CLOSED[family]


@pytest.mark.parametrize("family", ReasonFamily)
def test_no_code_stands_under_two_layers(family):
    counted = Counter(code for codes in layers._CODES_BY_LAYER[family].values() for code in codes)
    assert [code for code, times in counted.items() if times > 1] == []


def test_a_planted_code_without_a_layer_is_seen():
    assert set(LAYER_OF[ReasonFamily.RIGHTS]) != CLOSED[ReasonFamily.RIGHTS] | {"planted"}
    with pytest.raises(InvariantViolation, match=r"layers\.code-known"):
        get_layer("planted", ReasonFamily.RIGHTS)


def test_one_word_of_two_lists_means_what_its_list_means():
    assert "name-missing" in RIGHTS
    assert "name-missing" in GOVERNANCE
    assert get_layer("too-late", ReasonFamily.GOVERNANCE, ReasonFamily.RIGHTS) is None
    assert get_layer("too-late", ReasonFamily.RIGHTS) is ORGANISATIONAL
    assert get_layer("number-used", ReasonFamily.GOVERNANCE, ReasonFamily.RIGHTS) is TECHNICAL


@pytest.mark.parametrize(
    ("code", "layer"),
    [
        ("unreadable", TECHNICAL),
        ("kind-not-kept", SEMANTIC),
        ("link-stopped", ORGANISATIONAL),
        ("not-owner", None),
        ("priority-too-late", None),
        ("exclusive-conflict", LEGAL),
    ],
)
def test_where_some_codes_belong(code, layer):
    assert get_layer(code, ReasonFamily.RIGHTS) is layer


def test_refusals_in_the_ordinary_course_are_harmless_and_the_others_are_not():
    assert HARMLESS_REASONS >= reasons.ORDINARY
    assert not HARMLESS_REASONS & reasons.SUSPICIOUS
    assert refusals.BAD_SIGNATURE not in HARMLESS_REASONS
    assert mempool.KNOWN in HARMLESS_REASONS


class TestRates:
    def test_what_is_stopped_does_not_reach_the_layers_above(self):
        handed = [
            ExchangeOutcome(TECHNICAL),
            ExchangeOutcome(SEMANTIC),
            ExchangeOutcome(ORGANISATIONAL),
            ExchangeOutcome(LEGAL),
            ExchangeOutcome(None),
            ExchangeOutcome(None),
        ]
        rates = count_passes_by_layer(handed)
        assert [(one.reached, one.passed) for one in rates] == [(6, 5), (5, 4), (4, 3), (3, 2)]
        assert compute_interoperability_score(rates).strict == Fraction(2, 6), (
            "the product is the share that got through"
        )
        assert (
            compute_interoperability_score(rates).lowest_rate,
            compute_interoperability_score(rates).weakest_layer,
        ) == (
            Fraction(2, 3),
            LEGAL,
        )

    def test_what_nobody_can_tell_is_counted_apart_and_goes_on(self):
        rates = count_passes_by_layer([ExchangeOutcome(None, frozenset({SEMANTIC})), ExchangeOutcome(LEGAL)])
        assert [(one.reached, one.passed, one.unjudged) for one in rates] == [
            (2, 2, 0),
            (1, 1, 1),
            (2, 2, 0),
            (2, 1, 0),
        ]

    def test_nothing_handed_over_gives_no_rate_and_no_score(self):
        rates = count_passes_by_layer([])
        assert {one.pass_rate for one in rates} == {None}
        assert compute_interoperability_score(rates) == layers.InteroperabilityScore(None, None, None)

    def test_a_layer_that_judged_nothing_leaves_no_score(self):
        rates = count_passes_by_layer([ExchangeOutcome(None, frozenset({SEMANTIC}))])
        assert compute_interoperability_score(rates).strict is None

    def test_a_layer_that_stopped_everything_makes_the_score_zero(self):
        rates = count_passes_by_layer([ExchangeOutcome(TECHNICAL)])
        assert rates[0].pass_rate == 0
        assert rates[1].pass_rate is None
        assert compute_interoperability_score(rates) == layers.InteroperabilityScore(0, 0, TECHNICAL)

    def test_the_lowest_of_equally_weak_layers_is_named(self):
        assert compute_interoperability_score([LayerCounts(layer, 2, 1) for layer in Layer]).weakest_layer is TECHNICAL
