"""A value that no option uses is refused, unless a later change or a generator is the cause."""

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.problems import ScenarioError
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import ScenarioText, examine, parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.stored import load_stored
from ipchain.simulator.plan import RunSelection, plan_runs
from ipchain.tools.workbench.loading import load_edited

FOUR = "offices: [EM, GB, JP, US]\n"
LOAD = FOUR + "load: {rate: 1 / s}\n"
WEIGHTS = "offices: {CN: {weight: 40}, EM: {}, GB: {}, JP: {}, US: {}}\n"
MOTION = """\
steps:
  - {id: motion, propose: {at_office: EM, decision: upgrade, version: schema 2}}
  - vote: {proposal: motion, ballots: {EM: yes, GB: yes, JP: yes, US: yes, CN: no}}
"""
WEIGHTED = WEIGHTS + "governance: {model: weighted, quota: 3/4}\n" + MOTION
TABLE = "offices: [EM, GB, JP]\nnetwork: {profile: measured, delays: delays.csv%s}\n"
LINKED = """\
offices: {EM: {}, GB: {}, JP: {%s}, US: {}}
ledgers: {west: {offices: [EM, US]%s}, east: {offices: [GB, JP]}}
links: [{id: bridge, between: [west, east]%s}]
"""
BLOC = FOUR + (
    "duration: 40 s\ngovernance: {voting_period: 4 s}\nmotions: {rate: 1 / s}\n"
    "voters: {blocs: {west: {offices: [EM, GB]%s}}, offices: {EM: {%s}}}\n"
)
SWEPT_SETTING = FOUR + "consensus: raft\nsweep: {consensus.protocol: [%s, pbft], consensus.pre_vote: [no, yes]}\n"
BYZANTINE = "offices: 4\nfaults: [{id: lie, at: 1 s, byzantine: {office: QM, behaviour: silent%s}}]\n"


@pytest.fixture
def write(tmp_path):
    (tmp_path / "delays.csv").write_text("from,to,one_way_ms\nEM,GB,15\nEM,JP,120\nGB,JP,110\n")

    def write_scenario(text, name="file"):
        path = tmp_path / f"{name}.ipchain.yaml"
        path.write_text(f"ipchain: 1\n{text}")
        return path

    return write_scenario


def list_errors(path, *overrides):
    _, problems = examine(path, overrides=overrides)
    return [(problem.code, problem.spot.marked) for problem in problems if problem.severity == "error"]


UNUSED = {
    "weight": "offices: {CN: {⟦weight: 40⟧}, EM: {weight: 1}, GB: {}, JP: {}, US: {}}\ngovernance: {quota: 3/4}\n",
    "weight beside weights": "offices: {CN: {⟦weight: 40⟧}, EM: {}}\ngovernance: {model: weighted, weights: {CN: 2}}",
    "weight on another ledger": LINKED
    % ("⟦weight: 3⟧", ", governance: {model: weighted, weights: {EM: 2, US: 1}}", ""),
    "review": "offices: {EM: {}, JP: {⟦review: 10 s⟧}}\nload: {rate: 1 / s}\n",
    "support in a bloc": BLOC % ("", "⟦support: 0 %⟧"),
    "delay beside a table": TABLE % "⟦, delay: 10 ms⟧",
    "delay beside links": "offices: [EM, GB]\nnetwork: {links: [{between: [EM, GB], delay: 5 ms}]⟦, delay: 1 s⟧}\n",
    "jitter beside samples": TABLE % ", shape: measured⟦, jitter: 40 %⟧",
    "shape without jitter": FOUR + "network: {profile: ideal⟦, shape: exponential⟧}\n",
    "table of another profile": FOUR + "network: {profile: lan⟦, delays: delays.csv⟧}\n",
    "clients without load": FOUR + "⟦clients: {delay: 1 s}⟧\n",
    "sent requests": LOAD + "costs: {messages: {Request: {receive: 1 ms⟦, send: 1 ms⟧}}}\n",
    "received replies": LOAD + "costs: {messages: {Reply: {send: 1 ms⟦, receive_byte: 1 us⟧}}}\n",
    "another protocol's message": LOAD + "costs: {send: 1 ms, messages: {⟦Prepare: {send: 2 ms}⟧}}\n",
    "quorum of a lead": FOUR + "governance: {model: lead-office, lead: EM⟦, participation_quorum: 100 %⟧}\n",
    "base of a chair": FOUR + "governance: {model: rotating-chair, decisions: {upgrade: {⟦quota_of: cast⟧}}}\n",
    "relaying among validators": FOUR + "consensus: {protocol: raft⟦, relay_to: members⟧}\n",
    "relaying on one ledger": LINKED % ("", ", consensus: {protocol: raft⟦, relay_to: members⟧}", ""),
    "destinations": FOUR + "load: {rate: 1 / s⟦, to: [JP]⟧}\n",
    "notaries": LINKED % ("", "", "⟦, notaries: [EM, JP]⟧"),
    "victim": BYZANTINE % "⟦, victim: QN⟧",
    "disk delay": FOUR + "faults: [{at: 1 s, disk: {office: EM, what: slow⟦, delay: 1 s⟧}}]\n",
    "uneven factor": FOUR + "faults: [{at: 1 s, latency: {delay: x 5⟦, uneven: yes⟧}}]\n",
    "seed of a comparison": FOUR + "⟦seed: 7⟧\nsweep: {duration: [5 s, 6 s]}\n",
}


@pytest.mark.sampled(13)
@pytest.mark.parametrize("text", UNUSED.values(), ids=UNUSED)
def test_an_unused_value_is_refused_at_its_key_and_the_file_loads_without_it(write, text):
    before, _, rest = text.partition("⟦")
    entry, _, after = rest.partition("⟧")

    assert list_errors(write(before + entry + after)) == [("E209", entry.lstrip(", ").partition(":")[0])]
    assert list_errors(write(before + after)) == []


USED = {
    "weighted model": WEIGHTED,
    "weights on blocks": WEIGHTS + "consensus: {protocol: tendermint, voting_power: weights}\n",
    "weights in one option": WEIGHTS + MOTION + "sweep: {governance.model: [one-office-one-vote, weighted]}\n",
    "table in one option": TABLE % "" + "sweep: {network.profile: [measured, geographic]}\n",
    "message of one option": LOAD
    + "costs: {messages: {Prepare: {send: 2 ms}}}\nsweep: {consensus.protocol: [raft, pbft]}\n",
    "victim of one option": BYZANTINE % ", victim: QN" + "sweep: {faults.lie.byzantine.behaviour: [silent, censor]}\n",
    "defaults": "offices: {EM: {weight: 1, review: 0 s}, GB: {}}\nconsensus: {relay_to: all}\n",
    "review in a real network": "offices: {EM: {}, JP: {review: 10 s}}\n",
    "seed beside seeds": FOUR + "seed: 7\nseeds: 1-30\nsweep: {duration: [5 s, 6 s]}\n",
    "swept setting of one protocol": SWEPT_SETTING % "raft",
    "loose bloc": BLOC % (", cohesion: 50 %", "support: 0 %"),
    "turnout in a bloc": BLOC % ("", "turnout: 50 %"),
    "quorum with a veto": FOUR
    + "governance: {model: lead-office, lead: EM, veto: [JP], participation_quorum: 100 %}\n",
    "switched-off load": FOUR + "load: {id: work, rate: 1 / s}\nclients: {delay: 1 s}\nswitched_off: [work]\n",
    "switched-off model": WEIGHTED + "switched_off: [governance.model]\n",
}


@pytest.mark.sampled(2)
@pytest.mark.parametrize("text", USED.values(), ids=USED)
def test_a_default_and_a_value_that_an_option_uses_load(write, text):
    assert list_errors(write(text)) == []


@pytest.mark.slow
def test_a_link_has_notaries_only_in_the_option_that_uses_them(write):
    text = LINKED % ("", "", ", notaries: [EM, JP]") + "sweep: {links.bridge.proof: [notaries, hash-lock]}\n"
    scenario, _ = examine(write(text))
    assert [cell.links[0].notaries for cell in load_all_cells(scenario)] == [("EM", "JP"), ()]


def test_a_swept_setting_that_no_protocol_has_is_refused(write):
    assert set(list_errors(write(SWEPT_SETTING % "hub"))) == {("E209", "no"), ("E209", "yes")}


def test_a_sweep_over_an_unused_value_is_refused_in_the_file_and_in_python(write):
    path = write(TABLE % "" + "sweep: {network.delay: [10 ms, 500 ms]}\n")
    assert [(problem.code, problem.line) for problem in examine(path)[1]] == [("E209", 4)]
    with pytest.raises(ScenarioError, match="'delay' has no effect"):
        ipchain.load(write(TABLE % "")).sweep({"network.delay": ["10 ms", "500 ms"]})


@pytest.mark.parametrize("later_overrides", [(), ("duration=50 s",)])
def test_an_override_is_refused_if_it_has_no_effect(write, later_overrides):
    _, (problem,) = examine(write(FOUR), overrides=("clients.delay=1 s", *later_overrides))
    assert (problem.code, problem.file) == ("E209", "--set")


def test_an_unrelated_change_does_not_excuse_the_file(write):
    assert list_errors(write(WEIGHTS, "base"), "seed=3") == [("E209", "weight")]
    assert list_errors(write("extends: base.ipchain.yaml\nseed: 3\n")) == [("E209", "weight")]


@pytest.mark.slow
def test_a_change_that_takes_the_effect_away_is_no_error(write):
    base = write(WEIGHTED.replace("EM: {}", "EM: {weight: 2}"), "base")
    derived = write("extends: base.ipchain.yaml\ngovernance: {model: one-office-one-vote}\n")

    for scenario, problems in (examine(base, overrides=["governance.model=one-office-one-vote"]), examine(derived)):
        assert scenario.governance.model == "one-office-one-vote"
        assert [problem.code for problem in problems] == ["W621"]


@pytest.mark.slow
def test_resolved_and_stored_files_load(write):
    scenario, _ = examine(write(WEIGHTED), overrides=["governance.model=one-office-one-vote"])
    resolved, problems = parse(dump_resolved_yaml(scenario), "resolved")
    stored = load_stored(ScenarioText("old", "old", f"ipchain: 1\n{WEIGHTS}".encode()))

    assert (resolved.offices[0].weight, stored.offices[0].weight) == (40, 40)
    assert "W621" not in [problem.code for problem in (*problems, *stored.warnings)]


@pytest.mark.sampled(2)
@pytest.mark.parametrize("sweep", ["", "sweep: {duration: [5 s, 6 s]}\n"])
def test_a_resolved_file_is_checked_after_an_edit(write, capsys, sweep):
    path = write(FOUR + sweep)
    assert main(["explain", str(path), "--resolved"]) == 0

    for resolved in (capsys.readouterr().out, ipchain.load(path).resolved()):
        with pytest.raises(ScenarioError, match="'weight' has no effect"):
            ipchain.load_text(resolved.replace("EM: {weight: 1", "EM: {weight: 40"))


@pytest.mark.slow
def test_a_resolved_file_loads_although_a_change_left_a_value_without_effect(write):
    scenario = ipchain.load(write(WEIGHTED)).set("governance.model", "one-office-one-vote")
    assert ipchain.load_text(scenario.resolved()).value.offices[0].weight == 40


def test_a_comparison_with_a_seed_takes_the_seeds_of_the_command(write):
    path = write(FOUR + "seed: 7\nseeds: 1-5\nsweep: {duration: [5 s, 6 s]}\n")
    _, (comparison,) = plan_runs([str(path)], RunSelection(seeds=(2, 3)))
    assert comparison.seeds == ipchain.load(path).with_seeds([2, 3]).seeds == (2, 3)


@pytest.mark.slow
def test_the_remedy_for_a_seed_that_is_set_on_a_comparison_loads(write):
    path = write(FOUR + "seeds: 1-5\nsweep: {duration: [5 s, 6 s]}\n")
    (error,) = [problem for problem in examine(path, overrides=["seed=7"])[1] if problem.severity == "error"]
    scenario, _ = examine(path, overrides=[error.note.split("'")[1]])
    assert scenario.compare.seeds == (7,)


@pytest.mark.slow
def test_a_cell_takes_the_seed_that_is_set(write):
    comparison = ipchain.load(write(FOUR + "sweep: {consensus.protocol: [raft, pbft]}\n"))
    cell = comparison.cells["pbft"].set("seed", 7).set("duration", "5 s")
    assert (cell.seed, cell.value.consensus.protocol) == (7, "pbft")


def test_the_workbench_refuses_an_unused_value():
    with pytest.raises(ScenarioError, match="'weight' has no effect"):
        load_edited("file", f"ipchain: 1\n{WEIGHTS}", {})


@pytest.mark.slow
def test_a_rerun_for_but_for_may_leave_a_value_without_effect(write, tmp_path, capsys):
    path = write(WEIGHTED + "ask: {decision: motion, but_for: [governance.model=one-office-one-vote]}\n")

    assert main(["run", str(path), "--strict", "--runs", str(tmp_path / "runs")]) == 0
    output = "".join(capsys.readouterr())
    assert "rejected" in output
    assert "adopted" in output
    assert "W621" not in output
