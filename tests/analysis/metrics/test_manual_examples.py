"""The worked examples on metrics and statistics have the values that the manual derives."""

import re

import pytest

import ipchain
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow


def read_page(page):
    return (ROOT / "docs" / page).read_text(encoding="utf-8")


def read_examples(page):
    return re.findall(r"```yaml\n(.*?)```", read_page(page), re.DOTALL)


def read_sale():
    return read_examples("concepts/interoperability.md")[0]


def run_text(text):
    return ipchain.run(ipchain.load(text))


def add_step(text, step):
    return text.replace("faults:", f"  - {step}\nfaults:")


def test_the_sale_has_the_values_that_the_page_derives():
    metrics = run_text(read_sale()).metrics
    values_and_samples = {
        "effective_share": (6 / 8, 8),
        "unknown_effect_share": (0, 8),
        "days_to_effect": (30, 6),
        "days_to_effect at_office EM": (10, 2),
        "days_to_effect_or_notice": (30, 6),
        "holder_requests": (3, 2),
        "divergence": (0, 2),
        "deadlines_met": (1, 1),
        "technical_pass_rate": (1, 6),
        "semantic_pass_rate": (1, 6),
        "organisational_pass_rate": (1, 6),
        "legal_pass_rate": (5 / 6, 6),
        "strict_score": (5 / 6, 6),
        "lowest_pass_rate": (5 / 6, 6),
        "round_trip_loss": (0, 63 * 4),
        "status_contradictions": (3, 3),
        "sourced_status_agreement": (-2 / 7, 2),
        "sourced_mapping_coverage": (0, 20),
        "mapping_coverage": (6 / 10, 20),
        "status_agreement": (7 / 13, 20),
    }

    assert {name: (metrics[name].value, metrics[name].samples) for name in values_and_samples} == values_and_samples
    assert metrics["disagreement_time"].value == pytest.approx(2 * 3600 * 10**6, abs=10**6)


def test_a_surrendered_mark_loses_one_field_on_each_trip():
    metrics = run_text(add_step(read_sale(), "surrender: {right: nova, at_office: EM}")).metrics

    assert (metrics["round_trip_loss"].value, metrics["round_trip_loss"].samples) == (4 / 252, 252)
