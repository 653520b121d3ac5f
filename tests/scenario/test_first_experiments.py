"""Experiments written from the README alone run after one round of corrections, and their verdicts say what to do."""

import json
import re

import pytest

import ipchain
from ipchain.api.errors import NoSuchName
from ipchain.cli.app import main
from ipchain.problems import render
from ipchain.scenario.loader import parse
from tests.support.scenario.pasted_corrections import paste_corrections
from tests.support.wording.sentences import pattern

HOLDS, FAILED, NOT_TESTED = 0, 1, 3
HEAD = "ipchain: 1\ntitle: An experiment\nparties: [Ada, Ben, Cleo]\n"
PBFT = "offices: [EM, GB, JP, US]\nconsensus: pbft\n"
MARK = "register: {right: orbit, kind: trademark, at_office: JP, owner: Ada}"
LICENCE = "license: {right: orbit, at_office: JP, from: Ada, to: %s, territory: [JP], exclusive: true%s}"

EXPERIMENTS = {
    "admission": f"""{PBFT}duration: 1 min
steps:
  - {{id: entry, propose: {{at_office: GB, decision: admit-office, office: KR}}}}
  - vote: {{proposal: entry, ballots: {{GB: yes, JP: yes, US: no, EM: yes}}}}
  - at: 30 s
    {MARK.replace("JP", "KR")}
expect:
  - at_end: {{right: orbit, owner: Ada}}
  - at_end: {{members: [EM, GB, JP, US, KR]}}
""",
    "byzantine-primary": f"""{PBFT}duration: 1 min
steps:
  - {MARK}
  - {{at: 10 s, assign: {{right: orbit, at_office: JP, from: Ada, to: Ben}}}}
faults:
  - {{at: 5 s, byzantine: primary, behavior: equivocate}}
expect:
  - at_end: {{right: orbit, owner: Ben}}
  - limit: {{metric: view_changes, above: 0}}
""",
    "compare-protocols": """offices: [EM, GB, JP, US]
consensus: [raft, pbft]
duration: 10 s
workload: {rate: 2/s}
metrics: [commit_latency, throughput, messages]
""",
    "crash-restart": f"""offices: [EUIPO, UKIPO, JPO]
consensus: raft
duration: 40 s
steps:
  - {{at: 10 s, {MARK}}}
faults:
  - {{at: 5 s, crash: UKIPO}}
  - {{at: 20 s, restart: UKIPO}}
expect:
  - at_end: {{converged: true}}
  - check: durability
""",
    "double-sale": f"""{PBFT}duration: 30 s
steps:
  - {MARK}
  - {{at: 10 s, transfer: {{right: orbit, at_office: JP, from: Ada, to: Ben}}}}
  - {{at: 10 s, transfer: {{right: orbit, at_office: US, from: Ada, to: Cleo}}}}
expect:
  - at_end: {{right: orbit, owner: {{one_of: [Ben, Cleo]}}}}
  - invariant: no-double-spend
""",
    "election-timeout": """offices: [EM, GB, JP]
consensus: {protocol: raft, election_timeout: 1 s, heartbeat_interval: 100 ms}
duration: 30 s
workload: {rate: 2/s}
faults:
  - {at: 10 s, crash: leader}
expect:
  - limit: {metric: recovery_time, stat: max, below: 3 s}
  - limit: {metric: elections, below: 4}
""",
    "equivocating-leader": f"""{PBFT}duration: 40 s
steps:
  - {{at: 6 s, {MARK}}}
faults:
  - {{at: 5 s, for: 20 s, byzantine: {{office: leader, behaviour: equivocate}}}}
expect:
  - invariant: agreement
  - invariant: liveness
""",
    "exclusive-licence": f"""{PBFT}duration: 30 s
steps:
  - {MARK}
  - {LICENCE % ("Ben", "")}
  - {LICENCE % ("Cleo", "")}
    expect: rejected
expect:
  - at_end: {{right: orbit, licensees: [Ben]}}
""",
    "licence": f"""offices: [EM, GB, JP, US, CN]
consensus: raft
duration: 1 min
steps:
  - {MARK}
  - {{at: 10 s, {LICENCE % ("Ben", ", term: 5 years, royalty: 5%")}}}
faults:
  - {{at: 10 s, for: 20 s, crash: leader}}
ask: {{licensees: orbit}}
expect:
  - at_end: {{right: orbit, licensee: Ben}}
  - limit: {{metric: commit_latency, stat: p99, below: 10 s}}
""",
    "packet-loss": """offices: [EM, GB, JP, US, CA]
consensus: raft
duration: 30 s
workload: {rate: 2/s}
faults:
  - {at: 5 s, for: 15 s, packet_loss: 10%}
expect:
  - limit: {metric: commit_latency, stat: p95, below: 5 s}
""",
    "patent-sale": """offices: [EPO, USPTO, JPO, KIPO]
consensus: pbft
duration: 2 min
steps:
  - register: {right: valve, kind: patent, at_office: USPTO, owner: Ada}
  - {at: 20 s, transfer: {right: valve, at_office: JPO, from: Ada, to: Ben}}
faults:
  - {at: 15 s, for: 30 s, partition: [[EPO, USPTO], [JPO, KIPO]]}
expect:
  - at_end: {right: valve, owner: Ben}
""",
    "quorum-loss": f"""{PBFT}duration: 30 s
steps:
  - at: 10 s
    {MARK}
    expect: pending
faults:
  - {{at: 5 s, crash: [EM, GB]}}
expect:
  - at_end: {{right: orbit, exists: false}}
  - limit: {{metric: committed_transactions, below: 1}}
""",
    "renewal": """offices: [EM, GB, JP, US]
consensus: raft
start_date: 2026-01-01
duration: 12 years
steps:
  - register: {right: orbit, kind: trade-mark, at_office: EM, owner: Ada, classes: [9, 42]}
  - register: {right: comet, kind: trade-mark, at_office: EM, owner: Ada, classes: [25]}
  - at: 2035-10-01
    renew: {right: orbit, at_office: EM}
expect:
  - at_end: {right: orbit, status: registered}
  - at_end: {right: comet, status: expired}
""",
    "throughput": """offices: [EM, GB, JP, US]
consensus: [raft, pbft]
duration: 10 s
workload: {rate: 5/s}
expect:
  - limit: {metric: throughput, above: 4/s}
""",
    "vote-fails": """offices: [EM, GB, JP, US, CA]
consensus: raft
governance: {threshold: 2/3}
duration: 1 min
steps:
  - {id: removal, propose: {at_office: GB, decision: remove-office, office: CA}}
  - vote: {proposal: removal, ballots: {GB: yes, JP: yes, EM: yes, US: no, CA: no}}
expect:
  - at_end: {proposal: removal, outcome: rejected}
""",
}

CHOICES = {
    "compare-protocols": [("messages", "messages_per_entry")],
    "double-sale": [("at_end: {right: orbit, owner: {one_of: [Ben, Cleo]}}", "always: one-owner")],
    "election-timeout": [("election_timeout: 1 s", "election_timeout: [1 s, 2 s]")],
    "licence": [("royalty: 5%", "royalty: {amount: 1000 USD, every: 1 year}")],
    "quorum-loss": [
        ("expect: pending", "expect: not-committed"),
        ("at_end: {right: orbit, exists: false}", "limit: {metric: committed_entries, exactly: 0}"),
    ],
    "vote-fails": [("remove-office", "expel-office")],
}
"""For each error without an edit: what was written, and which of the message's offers its author takes."""


def correct(name):
    """Follow one round of messages: paste the corrected lines, and make the choices."""
    text = HEAD + EXPERIMENTS[name]
    problems = parse(text, "x")[1]
    choices = CHOICES.get(name, [])
    assert all(f"'{offer}'" in render(problems) for _, offer in choices if offer)

    text = paste_corrections(text, problems)
    for written, offer in choices:
        assert written in text
        text = text.replace(written, offer)
    return text


def save(text, folder):
    path = folder / "experiment.ipchain.yaml"
    path.write_text(text, encoding="utf-8")
    return path


def run_command(text, folder, capsys, *options):
    """Run the scenario, and return its exit code and its output on one line."""
    exit_code = main(["run", str(save(text, folder)), "--runs", str(folder / "runs"), *options])
    return exit_code, " ".join(capsys.readouterr().out.split())


@pytest.mark.sampled(15)
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("name", EXPERIMENTS)
def test_an_experiment_loads_after_one_round(name):
    scenario, problems = parse(correct(name), "x")
    assert scenario is not None, render(problems)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(14)
@pytest.mark.parametrize(
    ("name", "verdict", "holding", "explanation"),
    [
        ("admission", HOLDS, "2 of 2", r"admit KIPO.* [Aa]dopted"),
        # Three offices commit the same proposal, so the equivocation forces no view change.
        ("byzantine-primary", FAILED, "1 of 2", "detects equivocation"),
        ("crash-restart", HOLDS, "2 of 2", pattern("timeline.restart", offices="UKIPO", count=1)),
        ("double-sale", HOLDS, "2 of 2", "refused"),
        ("election-timeout", NOT_TESTED, "1 of 2", pattern("check-hint.limit.no-fault-end")),
        ("equivocating-leader", HOLDS, "2 of 2", r"COMMITTED .* 1 of 1 "),
        ("exclusive-licence", FAILED, "0 of 2", pattern("law.line-outranked")),
        ("licence", NOT_TESTED, "1 of 2", pattern("check-hint.limit.too-few-for-p99")),
        ("packet-loss", HOLDS, "1 of 1", pattern("settings.network-loss", value="10 %")),
        ("patent-sale", FAILED, "0 of 1", pattern("law-refusals.no-part-here")),
        ("quorum-loss", HOLDS, "3 of 3", r"COMMITTED .* 0 of 1 "),
        ("renewal", HOLDS, "2 of 2", pattern("ask.full-in-force", where="", day="1 January 2046")),
        ("vote-fails", HOLDS, "1 of 1", r"4 needed"),
    ],
)
def test_a_corrected_experiment_has_its_result_and_explains_it(name, verdict, holding, explanation, tmp_path, capsys):
    exit_code, output = run_command(correct(name), tmp_path, capsys, *(["-v"] if name == "renewal" else []))
    assert exit_code == verdict, output
    summary = json.loads(next(tmp_path.glob("runs/*-1/summary.json")).read_bytes())
    verdicts = [check["verdict"] for check in summary["checks"] if not check["built_in"]]
    assert f"{verdicts.count('holds')} of {len(verdicts)}" == holding
    assert re.search(explanation, output)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("name", "written", "advised"),
    [
        ("election-timeout", "crash: leader", "for: 5 s, crash: leader"),
        ("election-timeout", "recovery_time", "time_without_leader"),
        ("election-timeout", "recovery_time", "downtime"),
    ],
)
def test_the_advice_of_an_untested_check_gets_it_tested(name, written, advised, tmp_path):
    assert ipchain.run(save(correct(name).replace(written, advised), tmp_path)).ok


@pytest.mark.slow
def test_python_finds_a_check_by_its_name_and_suggests_names(tmp_path):
    result = ipchain.run(save(correct("crash-restart"), tmp_path))
    assert ipchain.explain(result, "agreement") is None
    with pytest.raises(NoSuchName, match="did you mean 'agreement'"):
        ipchain.explain(result, "agrement")
