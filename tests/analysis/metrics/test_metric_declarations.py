"""Every declared metric has its rule and its sentences, and nothing else has."""

import pytest

from ipchain.analysis.metrics import packets, table
from ipchain.scenario.sections.metric_words import ALL_METRICS, LINK_METRICS, METRICS, REGISTRY_METRICS, STATS
from ipchain.sentences.catalogue import load_section


def test_every_metric_has_a_rule_and_every_rule_a_metric():
    assert set(table.RULES) == set(METRICS)
    assert {*packets.RULES, *packets.PROPAGATION_RULES, *REGISTRY_METRICS} == set(LINK_METRICS)


@pytest.mark.parametrize("language", ["en", "zh"])
def test_every_metric_has_its_sentences(language):
    assert set(load_section(language, "metrics")) == set(ALL_METRICS)
    assert set(load_section(language, "word-figure")) == set(ALL_METRICS)
    assert set(METRICS) - set(load_section(language, "measured")) == set()
    bounded = {f"metric-{name}" for name in ALL_METRICS}
    assert {key for key in load_section(language, "required") if key.startswith("metric-")} == bounded


def test_the_statistics_of_every_metric_are_known():
    for metric in ALL_METRICS.values():
        assert set(metric.stats) <= set(STATS), metric.name
        assert len(metric.stats) == 1 or not metric.is_single_value, metric.name
