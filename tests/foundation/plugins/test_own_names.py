"""An author's check or plugin with a built-in name is called `own-NAME`, and the built-in one still runs."""

import json
from html import unescape

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.cli.app import main
from ipchain.consensus.pbft.core import PbftCore
from ipchain.foundation.trace.events import Lied
from ipchain.scenario.files import CodeAccess
from ipchain.scenario.loader import load
from ipchain.simulator.runner import run
from tests.support.wording.sentences import wording

SCENARIO = """\
ipchain: 1
title: Own names
offices: 4
duration: 3 s
load: {rate: 1/s, until: 2 s}
"""
PLUGINS = '''\
def check(trace):
    """Offices start alphabetically."""
    raise AssertionError("planted")


def downtime(trace):
    """Our own count."""
    return [2, 4]


def delay(transmission, rng):
    """It takes a millisecond."""
    return 1000


class Silent:
    """It sends nothing."""

    def __init__(self, context):
        pass

    def send(self, now, to, message):
        return ()
'''
DECLARED_METRIC = "plugins: {{{0}: {{metric: own.py:downtime}}}}\nexpect: [limit: {{metric: {0}.p95, exactly: 4}}]"
UNMET_LIMIT = "limit: {metric: leader_changes, exactly: 9}"
COMPARED = (
    "variants: {consensus: {shared: raft, central: hub}}\ncompare: {axes: {consensus: [shared, central]}, seeds: 1-2}"
)


@pytest.fixture
def write_scenario(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "own.py").write_text(PLUGINS)

    def write(keys):
        path = tmp_path / "own.ipchain.yaml"
        path.write_text(SCENARIO + keys)
        return path

    return write


def poisson(context):
    return [1]


def run_file(path):
    return run(load(path, code=CodeAccess(allows_all=True)))


def index_verdicts(result):
    verdicts = {verdict.id: verdict for verdict in result.verdicts}
    assert len(verdicts) == len(result.verdicts)
    return verdicts


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("keys", "name"),
    [
        (f"expect: [{{id: durability, {UNMET_LIMIT}}}]", "durability"),
        (f"expect: [{{id: office-order, {UNMET_LIMIT}}}]", "office-order"),
        ("plugins: {agreement: {check: own.py:check}}", "agreement"),
        ("plugins: {office_order: {check: own.py:check}}", "office-order"),
        ("plugins: {agreement: {check: own.py:check}}\nexpect: [{id: agreement, always: agreement}]", "agreement"),
    ],
)
def test_a_check_with_the_name_of_an_invariant_runs_beside_it(write_scenario, keys, name):
    result = run_file(write_scenario(keys))

    verdicts = index_verdicts(result)
    assert (verdicts[f"own-{name}"].built_in, verdicts[f"own-{name}"].finding) == (False, Finding.DOES_NOT_HOLD)
    assert (verdicts[name].built_in, verdicts[name].finding) == (True, Finding.HOLDS)
    assert "alphabetically" not in verdicts[name].required
    assert "W687" in {warning.code for warning in result.scenario.warnings}


@pytest.mark.parametrize(
    ("expectations", "own_ids"),
    [
        ("{id: durability, always: durability}", ["durability"]),
        ("{id: durability, never: lost-entry}", ["durability"]),
        ("{id: durability, always: durability, outside_faults: yes}", ["own-durability"]),
        ("{id: liveness, always: liveness, within: 2 s, severity: should}", ["own-liveness"]),
        ("{id: nothing-lost, always: one-owner}", ["nothing-lost"]),
        (
            "{id: durability, always: one-owner}, {id: own-durability, always: agreement}",
            ["own-own-durability", "own-durability"],
        ),
    ],
)
def test_an_id_gets_the_prefix_only_if_two_checks_would_have_it(write_scenario, expectations, own_ids):
    verdicts = index_verdicts(run_file(write_scenario(f"expect: [{expectations}]")))

    assert [name for name, verdict in verdicts.items() if not verdict.built_in] == own_ids
    assert {"durability", "liveness"} <= verdicts.keys()


def test_an_id_gets_the_prefix_beside_several_ledgers(write_scenario):
    path = write_scenario(
        "ledgers: {a: {offices: [QM, QN]}, b: {offices: [QO, QP]}}\n"
        "expect:\n"
        "  - {id: durability, always: durability, ledger: b}\n"
        "  - {id: agreement, always: agreement}\n"
        "  - {id: own-durability, always: one-owner, ledger: a}\n"
    )
    scenario = load(path)

    assert [expectation.id for expectation in scenario.expect] == ["own-own-durability", "agreement", "own-durability"]
    assert [warning.code for warning in scenario.warnings].count("W687") == 1


def test_an_id_gets_the_prefix_if_other_options_have_the_built_in_check(write_scenario):
    path = write_scenario(
        f"expect: [{{id: agreement, violates: agreement, where: {{consensus: central}}}}]\n{COMPARED}"
    )
    cells = ipchain.load(path).cells.values()
    assert [[expectation.id for expectation in cell.value.expect] for cell in cells] == [[], ["own-agreement"]]


def test_a_synonym_still_names_the_invariant_whose_name_a_plugin_has(write_scenario):
    path = write_scenario("plugins: {agreement: {check: own.py:check}}\nexpect: [{id: mine, always: no-fork}]")
    assert index_verdicts(run_file(path))["mine"].finding is Finding.HOLDS


def test_a_plugin_of_another_kind_leaves_the_invariant_alone(write_scenario):
    path = write_scenario("plugins: {office-order: {liar: own.py:Silent}}")
    assert index_verdicts(run_file(path))["office-order"].finding is Finding.HOLDS


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("keys", "name"),
    [
        ("expect: [limit: {metric: own.py:downtime, stat: max, exactly: 4}]", "downtime"),
        *((DECLARED_METRIC.format(name), name) for name in ("downtime", "commit_latency", "leader_changes")),
    ],
)
def test_a_metric_with_a_built_in_name_is_measured_beside_it(write_scenario, keys, name):
    result = run_file(write_scenario(keys))

    metrics = {metric.name: metric for metric in result.measurements}
    assert result.finding is Finding.HOLDS
    assert (metrics[f"own-{name}"].stats["mean"], metrics[f"own-{name}"].definition) == (3, "Our own count.")
    assert "own.py" not in metrics[name].source


@pytest.mark.parametrize(
    ("name", "kind", "mention"),
    [
        ("Raft", "protocol: ipchain.consensus.pbft.core:PbftCore", "consensus: Raft"),
        ("Uniform", "delay: own.py:delay", "network: {shape: Uniform}"),
        ("front_run", "liar: own.py:Silent", "faults: [{at: 1 s, byzantine: {office: QN, behaviour: front_run}}]"),
    ],
)
def test_the_name_of_a_plugin_is_not_corrected_to_the_built_in_spelling(write_scenario, name, kind, mention):
    scenario = ipchain.load(write_scenario(f"plugins: {{{name}: {{{kind}}}}}\n{mention}"), allow_code=True)

    assert scenario.resolved().count(f"own-{name}") > 1, "it is declared, and also used"
    assert "W607" not in {warning.code for warning in scenario.warnings}


def test_a_model_from_python_replaces_the_default_whose_name_it_has(write_scenario):
    scenario = ipchain.load(write_scenario(""), models={"raft": PbftCore}, loads=[poisson]).value
    assert (scenario.consensus.name, scenario.load[0].arrivals) == ("own-raft", "own-poisson")


def test_a_question_in_the_file_is_about_the_plugin(write_scenario):
    path = write_scenario("plugins: {downtime: {metric: own.py:downtime}}\nask: {metric: downtime}")
    (question,) = load(path, code=CodeAccess(allows_all=True)).ask
    assert question.name == "own-downtime"


@pytest.mark.slow
def test_a_comparison_keeps_the_authors_check_and_metric_apart_from_the_built_in_ones(write_scenario, tmp_path):
    path = write_scenario(
        "plugins: {downtime: {metric: own.py:downtime}}\n"
        f"expect: [{{id: office-order, severity: should, {UNMET_LIMIT}}}]\n{COMPARED}"
    )
    assert main(["run", str(path), "--jobs", "1", "--allow-code"]) == 0
    assert main(["compare", "latest"]) == 0

    summary = json.loads((tmp_path / "runs/latest/summary.json").read_bytes())
    verdicts = {check["id"]: check["verdict"] for check in summary["checks"]}
    assert (verdicts["own-office-order"], verdicts["office-order"]) == ("does-not-hold", "holds")
    assert {metric["metric"]: metric["definition"] for metric in summary["figures"]}["own-downtime"] == "Our own count."


@pytest.mark.slow
def test_a_plugins_behaviour_is_not_described_as_the_built_in_one(write_scenario):
    def is_described_as_built_in(plugins):
        path = write_scenario(plugins + "faults: [{at: 1 s, byzantine: {office: QN, behaviour: front-run}}]")
        page = ipchain.run(ipchain.load(path, allow_code=True)).report().html
        return wording("behaviours.front-run") in unescape(page)

    assert not is_described_as_built_in("plugins: {front-run: {liar: own.py:Silent}}\n")
    assert is_described_as_built_in("")


def test_a_plugin_called_split_brain_gets_no_partition_and_no_limits(write_scenario):
    path = write_scenario(
        "plugins: {split-brain: {liar: own.py:Silent}}\n"
        "faults:\n"
        "  - {at: 0 s, for: 1 s, byzantine: {office: QN, behaviour: split-brain}}\n"
        "  - {at: 1 s, for: 1 s, byzantine: {office: QN, behaviour: split-brain}}"
    )
    result = run_file(path)
    assert [fault.kind for fault in result.scenario.faults] == ["byzantine", "byzantine"]
    assert all(event.kind for _, event in result.trace.only(Lied)), "only a second copy starts without a message"
