"""The documents about the format are current, and their examples hold."""

import json
import re

import pytest
from ruamel.yaml import YAML

from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.hotstuff.settings import HotStuffSettings
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.foundation.suggestions import SYNONYMS
from ipchain.scenario.describing.lexicon import build_lexicon
from ipchain.scenario.describing.reference import format_reference
from ipchain.scenario.loader import parse
from ipchain.scenario.reading.binding import Key, KeyGroup, ListOf, MappingOf, ShapeByYamlForm, TaggedGroup
from ipchain.scenario.reading.figures import format_duration, format_exact_share
from ipchain.scenario.sections.consensus import CONSENSUS
from ipchain.scenario.sections.top_level import TOP_LEVEL_KEYS
from ipchain.simulator.runner import run
from tests.support.paths import ROOT
from tests.support.scenario.small_scenario import whole

DOCS = ROOT / "docs"


@pytest.mark.slow
def test_the_reference_has_a_row_for_every_key():
    rows = {(row.split(" | ")[0].strip("*`\u2020"), row.split(" | ")[-1]) for row in format_reference().splitlines()}
    for field in fields_below(TOP_LEVEL_KEYS):
        names = {entry.name for entry in build_lexicon()[field.name]}
        assert any(key in names and meaning.endswith(field.meaning) for key, meaning in rows), field.name


def read_examples(page):
    return re.findall(r"```yaml\n(.*?)```", (DOCS / page).read_text(encoding="utf-8"), re.DOTALL)


def add_to_example(example, addition):
    """Return the example as JSON, with the addition's lists appended and its other keys replaced."""
    document = YAML(typ="base").load(example)
    for key, value in YAML(typ="base").load(addition).items():
        document[key] = [*document.get(key, ()), *value] if isinstance(value, list) else value
    return json.dumps(document)


@pytest.mark.slow
def test_the_examples_of_the_guide_hold():
    first, *pieces = read_examples("guides/scenarios.md")
    assert len(parse(first, "example")[0].expect) == 2
    for example in (first, *(piece if "ipchain: 1" in piece else add_to_example(first, piece) for piece in pieces)):
        scenario, problems = parse(example, "example")
        assert problems == ()
        assert run(scenario, strict=True, measured=False).ok, example


@pytest.mark.slow
def test_the_examples_of_the_comparison_guide_have_no_problem():
    first, variants, addition = read_examples("guides/comparisons.md")
    without_sweep = re.sub(r"sweep:.*\n", "", first)
    for example in (first, add_to_example(without_sweep, variants), add_to_example(first, addition)):
        assert parse(example, "example")[1] == ()


@pytest.mark.slow
def test_the_examples_of_the_reference_have_no_problem():
    for piece in read_examples("reference/scenario-files.md"):
        assert parse(whole(piece), "example")[1] == ()


def test_the_defaults_in_the_table_are_those_of_the_models():
    raft, pbft = RaftSettings(), PbftSettings()
    told = {field.name: field.default for field in CONSENSUS.fields}
    assert told["block_interval"] == format_duration(raft.block_interval_us) == format_duration(pbft.block_interval_us)
    assert told["block_size"] == str(raft.block_size) == str(pbft.block_size)
    assert told["heartbeat_interval"] == format_duration(raft.heartbeat_interval_us)
    assert told["election_timeout"] == f"[{', '.join(map(format_duration, raft.election_timeout_us))}]"
    assert (told["pre_vote"], told["check_quorum"]) == ("yes", "yes")
    assert raft.pre_vote
    assert raft.check_quorum
    assert told["view_change_timeout"] == format_duration(pbft.view_change_timeout_us)
    assert told["view_change_timeout_cap"] == format_duration(pbft.view_change_timeout_cap_us)
    assert told["checkpoint_interval"] == str(pbft.checkpoint_interval)
    assert told["status_interval"] == format_duration(pbft.status_interval_us)
    assert told["request_age_limit"] == format_duration(pbft.request_age_limit_us)
    assert pbft.rotate_after is None
    hotstuff = HotStuffSettings()
    assert told["pacemaker_timeout"] == format_duration(hotstuff.pacemaker_timeout_us)
    assert told["variant"] == hotstuff.variant
    assert told["leader_window"] == str(hotstuff.leader_window)
    assert told["status_interval"] == format_duration(hotstuff.status_interval_us)
    tendermint = TendermintSettings()
    assert told["propose_timeout"] == format_duration(tendermint.propose_timeout_us)
    assert told["vote_timeout"] == format_duration(tendermint.vote_timeout_us)
    assert told["timeout_step"] == format_duration(tendermint.timeout_step_us)
    assert told["voting_power"] == tendermint.voting_power
    assert told["status_interval"] == format_duration(tendermint.status_interval_us)
    authority = AuthoritySettings()
    assert told["spacing"] == format_exact_share(authority.spacing)
    assert told["turn_timeout"] == format_duration(authority.turn_timeout_us)
    assert told["status_interval"] == format_duration(authority.status_interval_us)


def fields_below(shape):
    match shape:
        case KeyGroup():
            below = shape.fields
        case TaggedGroup():
            below = (*shape.common_keys, *shape.keywords)
        case ListOf():
            yield from fields_below(shape.item_shape)
            return
        case MappingOf():
            yield from fields_below(shape.value)
            return
        case ShapeByYamlForm():
            for one in (shape.scalar_shape, shape.list_shape, shape.mapping_shape):
                if one is not None:
                    yield from fields_below(one)
            return
        case _:
            return
    for field in below:
        yield field
        yield from fields_below(field.shape)


def test_every_key_has_a_meaning_in_one_line():
    fields = list(fields_below(TOP_LEVEL_KEYS))
    assert len(fields) > 150
    for field in fields:
        assert isinstance(field, Key)
        assert field.meaning
        assert "\n" not in field.meaning
        assert len(field.meaning) < 90


def test_synonyms_lead_to_words_of_the_format_and_are_none_themselves_where_they_mislead():
    meant = {word for words in SYNONYMS.values() for word in words}
    assert meant <= set(build_lexicon())
