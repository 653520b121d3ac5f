"""Every name that the output gives a metric leads to the metric's key."""

import pytest

from ipchain.cli.app import main
from ipchain.scenario.describing.explain import explain
from ipchain.scenario.sections.metric_words import ALL_METRICS
from ipchain.sentences.catalogue import LANGUAGES, load_section

pytestmark = pytest.mark.slow


def list_names(language):
    """List the key and the name of each metric in each part of the output: terminal, report and comparison."""
    sections = (load_section(language, section) for section in ("measures", "measured", "word-figure"))
    return [(key, name) for section in sections for key, name in section.items() if key in ALL_METRICS]


def test_the_list_of_metrics_has_each_name_in_the_line_of_its_key(capsys):
    assert main(["list", "metrics"]) == 0
    lines = {line.split()[0]: line.casefold() for line in capsys.readouterr().out.splitlines()}

    assert {key for key, _ in list_names("en")} == set(ALL_METRICS)
    assert [(key, name) for key, name in list_names("en") if name.casefold() not in lines[key]] == []


@pytest.mark.parametrize("language", LANGUAGES)
def test_explain_leads_from_each_name_to_the_key(language):
    assert [(key, name) for key, name in list_names(language) if f"{key}  (metric" not in explain(name)] == []


def test_explain_leads_from_the_key_to_the_name():
    assert '"commit latency"' in explain("time_to_final")


def test_explain_relates_the_check_of_accusations_to_accountability():
    assert "accountability" in explain("only-liars-accused")
    assert "only-liars-accused" in explain("accountability")
