"""`offices`, `split-brain`, `victim` and `delay` under `byzantine`: the textbook attacks, one line each."""

from pathlib import Path

import pytest

import ipchain
from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import FaultBegan
from ipchain.foundation.trace.events import Lied
from ipchain.scenario.changes import apply_change, parse_change
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.driver.random_faults import expand_random_faults
from ipchain.scenario.loader import parse
from ipchain.scenario.loading.edits import reread
from ipchain.simulator.runner import run
from tests.campaigns.attack_table import Cell, list_cells, observe_outcome
from tests.support.scenario.applied_edits import load_valid
from tests.support.wording.sentences import wording

INPUTS = Path(__file__).parent / "inputs" / "attacks"
MIXED = "{EM: {}, GB: {}, QM: {name: M, near: EM}, QN: {name: N, near: GB}}"


def write_attack(
    details, offices=MIXED, consensus="{protocol: pbft, first_leader: QN}", load="{rate: 2/s, until: 3 s}"
):
    return (
        f"ipchain: 1\ntitle: An attack\nduration: 6 s\noffices: {offices}\nconsensus: {consensus}\nload: {load}\n"
        f"faults:\n  - {{id: attack, at: 0 s, for: 5 s, byzantine: {{{details}}}}}\n"
    )


def list_problems(text):
    return parse(text, "story")[1]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize("name", ["one-of-four", "two-of-four", "two-silent-of-four", "censor", "slow-leader"])
def test_the_expectations_of_a_textbook_experiment_hold(name):
    path = INPUTS / f"{name}.ipchain.yaml"
    if "sweep:" in path.read_text():
        result = ipchain.compare(ipchain.load(path, overrides=["compare.seeds=1"]), jobs=1)
    else:
        result = ipchain.run(path)
    assert result.ok


@pytest.mark.slow
@pytest.mark.sampled_in_ci(11)
@pytest.mark.parametrize("cell", [*list_cells(4), *list_cells(6)], ids=lambda cell: "-".join(map(str, cell)))
def test_a_sample_of_the_table_of_attacks(cell):
    """Six is the size at which Tendermint's quorum differs from PBFT's. `what-breaks-it` covers seven."""
    assert observe_outcome(cell, seed=1) == cell.expected


@pytest.mark.slow
def test_the_table_sees_a_quorum_that_is_too_small(monkeypatch):
    monkeypatch.setattr("ipchain.consensus.pbft.committee.byzantine_quorum", lambda members: members // 2)
    assert observe_outcome(Cell("pbft", 4, "split-brain", 1, "works"), seed=1) == "forks"


def test_a_number_takes_the_first_leader_and_then_the_invented_validators_by_code():
    text = write_attack("offices: 3, behaviour: silent", offices="7", consensus="{protocol: pbft, first_leader: QP}")
    (fault,) = load_valid(text).faults
    assert fault.target == ("QP", "QM", "QN")


@pytest.mark.parametrize(("count", "side"), [(1, ("QN", "QO")), (3, ("QP", "QQ")), (5, ("QR",))])
def test_a_side_is_half_of_the_honest_validators_or_leaves_the_rest_a_quorum(count, side):
    scenario = load_valid(write_attack(f"offices: {count}, behaviour: split-brain", offices="7", consensus="pbft"))
    expanded = expand_random_faults(scenario)
    attack, partition = expanded.faults
    assert (partition.id, partition.what.side, partition.what.bridge) == ("attack-sides", side, attack.target)
    assert expand_random_faults(expanded) == expanded


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("details", "behaviour"),
    [
        ("offices: 2, behaviour: split-brain", "split-brain"),
        ("offices: [QN], behaviour: censor, target: GB", "censor"),
        ("office: QN, behaviour: just-in-time, delay: 1/3", "just-in-time"),
        ("office: QN, behaviour: just-in-time, delay: 300 ms", "just-in-time"),
    ],
)
def test_the_resolved_scenario_gives_the_same_trace(details, behaviour):
    result = run(load_valid(write_attack(details)))
    assert {event.how for _, event in result.trace.only(Lied)} == {behaviour}
    assert run(load_valid(dump_resolved_yaml(result.scenario))).digest == result.digest


@pytest.mark.slow
def test_a_share_is_one_of_the_leader_timeout():
    def find_digest(delay):
        return run(load_valid(write_attack(f"office: QN, behaviour: just-in-time, delay: {delay}"))).digest

    assert find_digest("25 %") == find_digest("1 s") != find_digest("2 s")


@pytest.mark.slow
def test_the_report_states_the_delay_and_not_the_default(tmp_path):
    path = tmp_path / "slow.ipchain.yaml"
    path.write_text(write_attack("office: QN, behaviour: just-in-time, delay: 10 %"))
    page = ipchain.run(path).report().html
    assert wording("caption.delays-by-share", share="10 %") in page.replace("\N{NO-BREAK SPACE}", " ")
    assert wording("behaviours.just-in-time") not in page


@pytest.mark.slow
def test_two_of_four_fork_a_live_run_in_memory():
    text = write_attack("offices: 2, behaviour: split-brain")
    result = run(load_valid(text + "expect: [{id: one-ledger, always: agreement}]\n"), transport="memory", speed="max")
    assert {event.fault for _, event in result.trace.only(FaultBegan)} == {"attack", "attack-sides"}
    assert next(verdict.finding for verdict in result.verdicts if verdict.id == "one-ledger") is Finding.DOES_NOT_HOLD


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("details", "code", "message"),
    [
        ("offices: 3, behaviour: silent", "E302", "the ledger has 2 invented validators"),
        ("offices: [QM, EM], behaviour: silent", "E605", "EM is a real office"),
        ("office: QM, offices: 2, behaviour: silent", "E208", "exclude each other"),
        ("behaviour: silent", "E203", "needs the key 'office'"),
        ("offices: 2, behaviour: censor, victim: QM", "E302", "QM is Byzantine itself"),
        ("offices: 2, behaviour: silent, victim: EM", "E209", "only 'censor' uses it"),
        ("offices: 2, behaviour: silent, delay: 1 s", "E209", "only 'just-in-time' uses it"),
        ("offices: 2, behaviour: equivocate", "W616", "offices: [QM, QN], behaviour: split-brain"),
    ],
)
def test_a_mistake_is_named(details, code, message):
    (problem,) = list_problems(write_attack(details))
    assert problem.code == code
    assert message in problem.text()


def test_split_brain_is_refused_on_the_leader_and_in_a_second_fault():
    on_leader = write_attack("office: leader, behaviour: split-brain", offices="4")
    second_fault = "  - {at: 1 s, byzantine: {office: QM, behaviour: split-brain}}\n"
    for text in (on_leader, write_attack("office: QN, behaviour: split-brain") + second_fault):
        assert [problem.code for problem in list_problems(text)] == ["E209"]


def test_a_side_without_a_request_is_warned_of():
    details = "offices: 2, behaviour: split-brain"
    (problem,) = list_problems(write_attack(details, load="{rate: 1/s, at_offices: [GB, QM]}"))
    assert "no request reaches EM" in problem.text()
    assert not list_problems(write_attack(details, load="{rate: 1/s, at_offices: [EM, QM]}"))


@pytest.mark.parametrize(
    ("change", "lengths"),
    [("attack", []), ("faults.attack.byzantine.behaviour=silent", [5]), ("faults.attack.for=1 s", [1, 1])],
)
def test_the_partition_follows_its_attack_in_a_counterfactual(change, lengths):
    text = write_attack("offices: 2, behaviour: split-brain") + "ask: {always: agreement}\n"
    scenario = expand_random_faults(load_valid(text))

    changed = apply_change(scenario, parse_change(change, scenario, scenario.ask[0], reread))

    assert [fault.for_us for fault in expand_random_faults(changed).faults] == [length * SECOND for length in lengths]


def test_a_split_brain_that_leaves_one_honest_validator_is_warned_of():
    (problem,) = list_problems(write_attack("offices: 3, behaviour: split-brain", offices="4"))
    assert "two honest validators" in problem.text()


@pytest.mark.slow
def test_an_office_that_turns_byzantine_later_does_not_prevent_the_fork():
    """QP and QQ are one side, which needs both of them for a quorum."""
    text = write_attack("offices: 3, behaviour: split-brain", offices="7", consensus="pbft")
    text += "  - {at: 5.5 s, byzantine: {office: QP, behaviour: silent}}\n"
    ledgers = run(load_valid(text)).ledgers
    assert ledgers["QP"][0].header == ledgers["QQ"][0].header != ledgers["QR"][0].header
