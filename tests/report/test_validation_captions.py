"""The caption of a step that validates a European patent says so, whether or not the step names that route."""

import pytest

import ipchain
from ipchain.report.captions import caption_finished_step
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.wording.sentences import wording

PATENT = {"right": "pump", "at_office": "EP"}
FILING = {"register": PATENT | {"kind": "patent", "owner": "Ann"}}
GRANT = [{"jump": "3 years"}, {"grant": PATENT}]


def caption_extension(earlier_steps, **step):
    steps = [FILING, *earlier_steps, {"extend": PATENT | {"to": ["DE"]}} | step]
    scenario = {"ipchain": 1, "title": "Pump", "offices": ["EP", "DE"], "parties": ["Ann"], "steps": steps}
    facts = RunFacts(run(ipchain.load(scenario).value))
    return caption_finished_step(facts, facts.scenario.steps[-1])


@pytest.mark.parametrize("language", ["en", "zh"])
def test_only_an_extension_after_the_grant_is_a_validation(language):
    plain = caption_extension([]).in_language(language)
    assert caption_extension(GRANT).in_language(language) == wording("caption.by-validation", language, step=plain)


def test_the_label_of_the_author_stays():
    assert caption_extension(GRANT, label="Ann goes to Munich").en == "Ann goes to Munich"
