"""A story skips quiet time by itself. That changes no verdict, and sampled traffic is named as such."""

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.foundation.trace import QuietSkipped, Sent
from ipchain.report.data import stored
from ipchain.report.run_folder import read_run
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.scenario.loader import parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.simulator.runner import run
from tests.campaigns.skipping import MODELS, facts_of

pytestmark = pytest.mark.slow

STORY = """
ipchain: 1
offices: 4
parties: [Ann]
steps:
  - register: {right: a, kind: design, at_office: QM, owner: Ann}
  - {at: 5 min, id: late, register: {right: b, kind: design, at_office: QM, owner: Ann}}
"""
DATED_STORY = STORY.replace(
    "- register: {right: a, kind: design, at_office: QM, owner: Ann}",
    "- {at: 2026-01-05, register: {right: a, kind: design, at_office: QM, owner: Ann}}",
).replace("5 min", "2027-01-05 09:30")


def load(text):
    scenario, problems = parse(text, "story")
    assert scenario is not None, problems
    return scenario


def list_skips(text):
    return run(load(text), measured=False).trace.only(QuietSkipped)


@pytest.mark.parametrize("story", [STORY, DATED_STORY], ids=["undated", "dated"])
def test_a_story_skips_unless_it_says_otherwise(story):
    assert list_skips(story)
    assert not list_skips(story + "skip_quiet: no\n")
    assert not list_skips(story + "measure: {idle_tail: yes}\n")


@pytest.mark.parametrize("more", ["duration: 6 min\n", "load: [{register: {kind: design}, rate: 1 / h}]\n"])
def test_a_duration_or_a_load_is_simulated_in_full(more):
    assert not list_skips(STORY + more)


@pytest.mark.parametrize("fault", ["loss: {probability: 0.1 %}", "latency: {office: QN, delay: +10 ms}", "pause: QN"])
def test_no_time_is_skipped_in_which_a_fault_acts_on_heartbeats(fault):
    skips = list_skips(f"{STORY}faults: [{{at: 100 s, for: 100 s, {fault}}}]\n")
    assert skips
    assert all(skip.until <= 100_000_000 or now >= 200_000_000 for now, skip in skips)


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("protocol", MODELS)
@pytest.mark.parametrize("fault", ["crash: leader", "partition: {isolate: leader}", "crash: [QN, QO]"])
def test_a_fault_in_quiet_time_has_the_verdicts_of_a_full_run(protocol, fault):
    text = f"""{STORY}consensus: {protocol}
faults: [{{id: outage, at: 100 s, for: 100 s, {fault}}}]
expect: [{{eventually: {{entry: late}}, within: 30 s}}, {{always: steady-leader}}]
"""
    assert facts_of(run(load(text))) == facts_of(run(load(text + "skip_quiet: no\n")))


@pytest.mark.parametrize(("metric", "is_sampled"), [("messages_per_entry", True), ("leader_changes", False)])
def test_a_limit_on_traffic_gets_a_notice(metric, is_sampled):
    result = run(load(f"{STORY}expect: [{{limit: {{metric: {metric}, at_most: 100000}}}}]\n"))
    summary = summarise(result, collect_run_inputs(result, b""), None)
    assert summary.skipped_us
    assert any("counted from samples" in notice for notice in summary.notices) is is_sampled


@pytest.mark.parametrize(("second_step_at", "is_sampled"), [("5 min", True), ("5 s", False)])
def test_an_answer_on_traffic_says_if_it_rests_on_samples(second_step_at, is_sampled):
    result = ipchain.run(ipchain.load_text(STORY.replace("5 min", second_step_at)))
    grounds = result.ask("metric", "messages_per_entry").because
    assert any("counted from samples" in ground.en for ground in grounds) is is_sampled


def test_cells_that_are_compared_on_traffic_do_not_skip():
    comparison = "sweep: {consensus: [raft, pbft]}\n"
    assert not any(cell.skips_quiet_time for cell in load_all_cells(load(STORY + comparison)))
    assert all(cell.skips_quiet_time for cell in load_all_cells(load(DATED_STORY + comparison)))


@pytest.mark.parametrize(("fault", "codes"), [("crash: QN", []), ("latency: {office: QN, delay: +10 ms}", ["W627"])])
def test_only_a_long_fault_that_is_simulated_in_full_is_called_slow(fault, codes):
    _, problems = parse(f"{STORY}faults: [{{at: 10 s, for: 1 day, {fault}}}]\n", "story")
    assert [problem.code for problem in problems] == codes


def test_a_stored_run_can_be_read_without_its_messages(tmp_path):
    folder = ipchain.run(ipchain.load_text(DATED_STORY)).save(tmp_path / "run")
    all_events = read_run(folder).timed_events
    assert any(type(event) is Sent for _, event in all_events)
    other_events = [(now, event) for now, event in all_events if type(event) is not Sent]
    assert read_run(folder, reads_messages=False).timed_events == other_events


LOSSY_LOAD = """ipchain: 1
offices: [EM, GB, JP]
duration: 20 s
network: {loss: 5 %}
load: [{register: {kind: design}, rate: 1 / s}]
faults: [{at: 5 s, for: 5 s, crash: leader}]
"""


def test_a_question_on_a_latency_gets_the_same_answer_without_the_messages(tmp_path, monkeypatch, capsys):
    result = ipchain.run(ipchain.load_text(LOSSY_LOAD))
    folder = result.save(tmp_path / "run")
    choices = []

    def ask(metric, *, forces_messages):
        def read(folder, *, reads_messages):
            choices.append(reads_messages)
            return read_run(folder, reads_messages=reads_messages or forces_messages)

        monkeypatch.setattr(stored, "read_run", read)
        assert main(["ask", str(folder), "metric", metric, "--json"]) == 0
        return capsys.readouterr().out

    for metric in ("time_to_final.p95", "replication_latency", "proposal_to_last_commit", "recovery_time"):
        assert ask(metric, forces_messages=False) == ask(metric, forces_messages=True)
    assert not any(choices)
    ask("messages_per_entry", forces_messages=False)
    assert choices[-1]
