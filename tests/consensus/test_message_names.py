"""A message has one name. The names of 0.8.0 are synonyms, unless a plugin has a message of that name."""

import pytest

import ipchain
from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import Observe
from ipchain.foundation.trace.events import Rejected
from ipchain.foundation.vocabulary import TERMS
from ipchain.node import failpoints
from ipchain.node.recording import digest_effects
from ipchain.node.replay import _find_first_difference
from ipchain.node.wire.kinds import KINDS
from ipchain.tools.search.exploration.story_file import SavedStep, _is_same_step

SCENARIO = """\
ipchain: 1
title: Names
offices: 4
load: {rate: 2/s, until: 2 s}
"""

OWN_HUB = """\
from ipchain.extend import Value
from ipchain.consensus.raft.core import RaftCore

class Held(Value):
    height: int

class Own(RaftCore):
    messages = (Held,)
"""


def test_every_synonym_stands_for_a_message_and_is_none_itself():
    names = {kind.message.__name__ for kind in KINDS}
    terms = [term for term in TERMS if term.scope == "message"]
    assert len(terms) == 18
    for term in terms:
        assert term.name in names
        assert names.isdisjoint(term.synonyms)


def test_a_failpoint_names_a_record_by_its_class():
    for model in MODELS.values():
        for record in model.safety_records:
            assert f"after-keep-{record.__name__}" in failpoints.FAILPOINT_NAMES


@pytest.mark.parametrize("name", ["Commit", "CommitVote"])
@pytest.mark.parametrize("limit", ["metric: messages_per_block.NAME", "metric: messages_per_decision, stat: NAME"])
def test_a_scenario_names_a_message_by_its_name_or_synonym(tmp_path, name, limit):
    (tmp_path / "costs.yaml").write_text(f"messages: {{{name}: {{receive: 2 ms}}}}\n")
    text = f"""{SCENARIO}consensus: pbft
costs: {{file: costs.yaml, messages: {{NAME: {{send: 1 ms}}}}}}
expect: [{{limit: {{{limit}, at_least: 12}}}}]
"""
    (file := tmp_path / "names.ipchain.yaml").write_text(text.replace("NAME", name))

    scenario = ipchain.load(file)
    result = ipchain.run(scenario)

    assert "CommitVote" not in scenario.resolved()
    assert "Commit: {send: 1 ms, receive: 2 ms}" in scenario.resolved()
    assert result.ok
    assert result.metrics[f"messages_per_block.{name}"].value == 12


def test_a_plugin_keeps_a_message_that_is_named_like_a_synonym(tmp_path):
    (tmp_path / "own.py").write_text(OWN_HUB)
    costs = "costs: {messages: {Held: {send: 1 ms}, StandNow: {send: 2 ms}}}"
    (file := tmp_path / "own.ipchain.yaml").write_text(f"{SCENARIO}consensus: own.py:Own\n{costs}\n")

    text = ipchain.load(file, allow_code=True).resolved()

    assert "Held: {send: 1 ms}" in text
    assert "TimeoutNow: {send: 2 ms}" in text


def test_a_recorded_refusal_replays_under_the_new_name():
    recorded = digest_effects([Observe(Rejected("QM", "QN", "CommitVote", "stale"))])
    assert _find_first_difference(recorded, [Observe(Rejected("QM", "QN", "Commit", "stale"))]) is None
    assert _find_first_difference(recorded, [Observe(Rejected("QM", "QN", "Prepare", "stale"))]) == 1
    assert _find_first_difference(recorded, []) == 1


def test_a_saved_step_finds_its_message_under_the_new_name():
    saved = SavedStep(1, 0, "0>1 CommitVote 00ff")
    assert _is_same_step(SavedStep(1, 0, "0>1 Commit 00ff"), saved)
    assert not _is_same_step(SavedStep(1, 0, "0>1 Commit 00fe"), saved)
    assert not _is_same_step(SavedStep(1, 0, "2>1 Commit 00ff"), saved)
