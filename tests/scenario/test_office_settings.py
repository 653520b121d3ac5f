"""An office can have a disk, an uplink and timeouts of its own."""

from statistics import mean

import pytest

from ipchain.foundation.names import MILLISECOND, SECOND
from ipchain.foundation.trace import LeaderChosen, Saturated
from ipchain.problems import ScenarioError
from ipchain.report.data.run import collect_run_data
from ipchain.report.page.render import render_run_page
from ipchain.scenario.completing.chance import is_free_of_chance
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import load
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.timers import find_first_timeout
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

# The leader's fastest quorum is itself and GB.
TEXT = """
ipchain: 1
title: Offices differ
duration: 20 s
offices: [EM, GB, JP]
consensus: {protocol: raft, first_leader: EM, block_interval: 0 s}
network: {jitter: 0 %, loss: 0 %, disk: 1 ms}
load: [{register: {kind: design}, rate: 1/s, at_offices: [EM], arrivals: evenly-spaced, from: 2 s, until: 18 s}]
"""


@pytest.fixture
def loaded(tmp_path):
    def load_with(*overrides, text=TEXT):
        (path := tmp_path / "offices.ipchain.yaml").write_text(text)
        return load(path, overrides=overrides)

    return load_with


def measure_latency_us(scenario):
    return mean(request.decided_us - request.due_us for request in RunFacts(run(scenario)).requests.by_id.values())


@pytest.mark.slow
def test_the_report_names_the_offices_that_differ(loaded):
    result = run(loaded("network.offices.JP.disk=21 ms", "consensus.offices.GB.election_timeout=[5 s, 6 s]"))

    page = render_run_page(collect_run_data(result), "en", "researcher").decode()
    assert "JP: {disk: 21 ms}" in page
    assert "election_timeout: [5 s, 6 s]" in page


@pytest.mark.slow
def test_a_slow_disk_delays_others_only_within_the_fastest_quorum(loaded):
    usual_us = measure_latency_us(loaded())
    assert measure_latency_us(loaded("network.offices.JP.disk=21 ms")) == usual_us
    assert measure_latency_us(loaded("network.offices.GB.disk=21 ms")) - usual_us in {
        20 * MILLISECOND,
        40 * MILLISECOND,
    }


@pytest.mark.slow
def test_a_narrow_uplink_limits_only_its_office(loaded):
    assert measure_latency_us(loaded("network.offices.JP.uplink=100 kbit/s")) == measure_latency_us(loaded())
    result = run(loaded("network.offices.EM.uplink=20 kbit/s", text=TEXT.replace("1/s", "20/s")))
    assert {(event.resource, event.office) for _, event in result.trace.only(Saturated)} == {("uplink", "EM")}


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("general", "override"),
    [
        ("network.disk=1 ms", "network.offices.GB.disk=1 ms"),
        ("network.uplink=1 Mbit/s", "network.offices.GB.uplink=1 Mbit/s"),
        ("consensus.election_timeout=[2 s, 3 s]", "consensus.offices.GB.election_timeout=[2 s, 3 s]"),
    ],
)
def test_the_general_value_as_an_override_changes_no_event(loaded, general, override):
    common = (general, "network.jitter=10 %", "faults=[{at: 5 s, for: 5 s, crash: EM}]")
    assert list(run(loaded(*common, override)).trace) == list(run(loaded(*common)).trace)


@pytest.mark.slow
def test_the_office_with_the_shortest_timeout_wins_every_first_election(loaded):
    text = "ipchain: 1\ntitle: Favoured\nduration: 8 s\noffices: [EM, GB, JP, KR, US]\n"
    scenario = loaded(
        "consensus.election_timeout=[5 s, 6 s]", "consensus.offices.KR.election_timeout=[1 s, 2 s]", text=text
    )
    leaders = {event.office for seed in range(8) for _, event in run(scenario, seed=seed).trace.only(LeaderChosen)}
    assert leaders == {"KR"}


def test_liveness_allows_for_the_longest_timeout(loaded):
    assert find_first_timeout(loaded("consensus.offices.JP.election_timeout=[80 s, 90 s]")) == 90 * SECOND


def test_warnings_consider_the_shortest_timeout(loaded):
    short = ("consensus.heartbeat_interval=10 ms", "consensus.offices.JP.election_timeout=[20 ms, 40 ms]")
    (warning,) = loaded(*short).warnings
    assert warning.code == "W603"


def test_a_change_of_protocol_drops_the_timeouts_of_the_other(loaded):
    text = TEXT.replace("JP]", "JP, KR]").replace("0 s}", "0 s, offices: {JP: {election_timeout: [3 s, 4 s]}}}")
    raft, pbft = load_all_cells(loaded(text=text + "sweep: {consensus.protocol: [raft, pbft]}\n"))
    assert raft.consensus.get_settings("JP") != raft.consensus.settings
    assert pbft.consensus.get_settings("JP") == pbft.consensus.settings


def test_own_timeouts_leave_a_story_to_chance(loaded):
    story = "ipchain: 1\ntitle: A story\noffices: [EM, GB, JP]\n"
    assert is_free_of_chance([loaded(text=story)])
    assert not is_free_of_chance([loaded("consensus.offices.GB.election_timeout=[300 ms, 400 ms]", text=story)])


def test_timeouts_of_an_office_that_never_orders_are_refused(loaded):
    text = TEXT.replace("0 s}", "0 s, validators: [EM, GB], offices: {JP: {election_timeout: [3 s, 4 s]}}}")
    with pytest.raises(ScenarioError, match=r"E209.*JP is no validator"):
        loaded(text=text)


@pytest.mark.slow
def test_the_resolved_file_keeps_them(loaded):
    scenario = loaded(
        "network.offices.JP={disk: 20 ms, uplink: 10 Mbit/s}", "consensus.offices.GB.election_timeout=[3 s, 4 s]"
    )
    reloaded = loaded(text=dump_resolved_yaml(scenario))
    assert (reloaded.network, reloaded.consensus) == (scenario.network, scenario.consensus)


@pytest.mark.parametrize(
    ("override", "code"),
    [
        ("network.offices.US.disk=2 ms", "E401"),
        ("network.offices={EM: {disk: 2 ms}, GB: {disk: 2 ms}, JP: {disk: 2 ms}}", "E209"),
        ("consensus.offices.US.election_timeout=[3 s, 4 s]", "E401"),
        ("consensus.offices.GB.block_size=3", "E201"),
        ("consensus.offices.GB.view_change_timeout=3 s", "E201"),
        ("consensus.offices.GB.election_timeout=[100 ms, 200 ms]", "E603"),
    ],
)
def test_what_an_office_cannot_have_is_refused(loaded, override, code):
    key, _, value = override.partition("=")
    section, *path = key.split(".")
    for name in reversed(path[1:]):
        value = f"{{{name}: {value}}}"
    with pytest.raises(ScenarioError, match=code):
        loaded(
            text=TEXT.replace("disk: 1 ms", "disk: 3 ms").replace(f"{section}: {{", f"{section}: {{offices: {value}, ")
        )
