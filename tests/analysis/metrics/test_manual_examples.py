"""The worked examples on metrics and statistics have the values that the manual derives."""

import re

import pytest

import ipchain
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

JAPANESE_RECORDAL = "  - at: 2027-03-31\n    record: {right: nova, at_office: JP}\n"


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


def test_each_change_to_the_sale_gives_its_row_of_the_table():
    sale = read_sale()
    without_japan = sale.replace(JAPANESE_RECORDAL, "")
    with_uk = add_step(sale, "record: {right: nova, at_office: GB}")

    rows = []
    for text in (sale, with_uk, without_japan, f"{without_japan}recordal: forwarded\n"):
        metrics = run_text(text).metrics
        values = (100 * metrics["effective_share"].value, metrics["days_to_effect"].value)
        rows.append(tuple(f"{value:g}" for value in (*values, metrics["holder_requests"].value)))

    page = read_page("concepts/interoperability.md")
    assert rows == re.findall(r"\| ([\d.]+) % \| (\d+) days \| (\d+)$", page, re.MULTILINE)


def test_a_surrendered_mark_loses_one_field_on_each_trip():
    metrics = run_text(add_step(read_sale(), "surrender: {right: nova, at_office: EM}")).metrics

    assert (metrics["round_trip_loss"].value, metrics["round_trip_loss"].samples) == (4 / 252, 252)


def test_the_limits_on_the_sale_fail_and_hold_as_their_comments_say():
    sale, limits = read_examples("concepts/interoperability.md")
    failing, holding = re.findall(r"  - limit: .*\n", limits)

    assert not run_text(sale + limits.replace(holding, "")).ok
    assert run_text(sale + limits.replace(failing, "")).ok


def test_the_example_of_the_statistics_has_the_samples_that_the_page_shows():
    (example,) = read_examples("reference/statistics.md")
    single_run = example[: example.index("sweep:")]
    rows = re.findall(r"^(\d+ m?s) \| (.*)$", read_page("reference/statistics.md"), re.MULTILINE)

    assert [interval for interval, _ in rows] == ["1 s", "100 ms"]
    for interval, samples in rows:
        texts = [f"{single_run}consensus: {{block_interval: {interval}}}\nseed: {seed}\n" for seed in range(1, 7)]
        medians_us = [run_text(text).metrics["commit_latency"].median for text in texts]
        assert " | ".join(str(round(median_us / 1000)) for median_us in medians_us) == samples


def test_the_example_of_the_costs_has_the_values_of_its_table():
    (example,) = read_examples("concepts/costs.md")
    comparison = ipchain.compare(ipchain.load(example), jobs=1)

    response_times_ms = [round(row["estimate"] / 1000) for row in comparison.summary("response_time.median")]
    utilisations = [round(row["estimate"] * 100) for row in comparison.summary("cpu_utilisation")]

    rows = re.findall(r"\| (\d+) ms \| (\d+) %$", read_page("concepts/costs.md"), re.MULTILINE)
    assert list(zip(response_times_ms, utilisations, strict=True)) == [(int(ms), int(share)) for ms, share in rows]
