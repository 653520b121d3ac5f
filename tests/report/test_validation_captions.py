"""The caption of a step that validates a European patent says so, whether or not the step names that route."""

import re

import pytest

import ipchain
from ipchain.report.captions import caption_finished_step
from ipchain.report.measure_tiles import build_measure_tiles
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.wording.sentences import wording

PATENT = {"right": "pump", "at_office": "EP"}
FILING = {"register": PATENT | {"kind": "patent", "owner": "Ann"}}
GRANT = [{"jump": "3 years"}, {"grant": PATENT}]


def run_extension(earlier_steps, **step):
    steps = [FILING, *earlier_steps, {"extend": PATENT | {"to": ["DE"]}} | step]
    scenario = {"ipchain": 1, "title": "Pump", "offices": ["EP", "DE"], "parties": ["Ann"], "steps": steps}
    return RunFacts(run(ipchain.load(scenario).value))


def caption_extension(earlier_steps, **step):
    facts = run_extension(earlier_steps, **step)
    return caption_finished_step(facts, facts.scenario.steps[-1])


@pytest.mark.parametrize("language", ["en", "zh"])
def test_only_an_extension_after_the_grant_is_a_validation(language):
    plain = caption_extension([]).in_language(language)
    assert caption_extension(GRANT).in_language(language) == wording("caption.by-validation", language, step=plain)


@pytest.mark.parametrize("language", ["en", "zh"])
def test_the_tile_of_a_validation_says_so(language):
    (tile,) = (tile for tile in build_measure_tiles(run_extension(GRANT)) if tile.key == "effect_extend")
    assert tile.label.in_language(language) == wording("run-measures.validation", language)


@pytest.mark.slow
def test_protection_from_before_the_request_leaves_a_gap_of_no_days():
    html = ipchain.run("european-patent-sale").report().html
    assert not re.search(r">[-\u2212]\d+<", html)


def test_the_label_of_the_author_stays():
    assert caption_extension(GRANT, label="Ann goes to Munich").en == "Ann goes to Munich"
