"""A scenario or plugin that used a name before ipchain did keeps its meaning."""

from html import unescape

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.cli.app import main
from ipchain.foundation.trace.events import Lied
from ipchain.scenario.files import CodeAccess
from ipchain.scenario.loader import load
from ipchain.simulator.runner import run
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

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


class Silent:
    """It sends nothing."""

    def __init__(self, context):
        pass

    def send(self, now, to, message):
        return ()
'''


@pytest.fixture
def write_scenario(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "own.py").write_text(PLUGINS)

    def write(keys):
        path = tmp_path / "own.ipchain.yaml"
        path.write_text(SCENARIO + keys)
        return path

    return write


def find_order_verdict(path):
    result = ipchain.run(ipchain.load(path, allow_code=True))
    (verdict,) = (verdict for verdict in result.verdicts if verdict.id == "office-order")
    return verdict


@pytest.mark.parametrize("name", ["office-order", "office_order"])
def test_a_plugins_check_replaces_the_invariant_only_in_its_own_scenario(write_scenario, name):
    own = find_order_verdict(write_scenario(f"plugins: {{{name}: {{check: own.py:check}}}}"))
    namesake = ipchain.load(write_scenario("plugins: {other: {check: own.py:check}}"), allow_code=True)
    assert (own.finding, own.required) == (Finding.DOES_NOT_HOLD, ipchain.run(namesake).verdicts[0].required)

    built_in = find_order_verdict(write_scenario(""))
    assert (built_in.built_in, built_in.finding) == (True, Finding.HOLDS)
    assert "alphabetically" not in built_in.required


def test_a_plugin_of_another_kind_leaves_the_invariant_alone(write_scenario):
    path = write_scenario("plugins: {office-order: {liar: own.py:Silent}}")
    assert find_order_verdict(path).finding is Finding.HOLDS


def test_an_optional_expectation_with_the_invariants_id_fails_no_comparison(write_scenario):
    path = write_scenario(
        "expect: [{id: office-order, severity: should, limit: {metric: leader_changes, exactly: 9}}]\n"
        "variants: {consensus: {shared: raft, central: hub}}\n"
        "compare: {axes: {consensus: [shared, central]}, seeds: 1-2}"
    )
    assert main(["run", str(path), "--jobs", "1"]) == 0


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
    result = run(load(path, code=CodeAccess(allows_all=True)))
    assert [fault.kind for fault in result.scenario.faults] == ["byzantine", "byzantine"]
    assert all(event.kind for _, event in result.trace.only(Lied)), "only a second copy starts without a message"
