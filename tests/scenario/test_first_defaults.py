"""A first scenario needs no hidden rule: the title, the load, the seeds and a candidate for admission."""

import pytest

import ipchain
from ipchain.errors import UsageError
from ipchain.foundation.trace import EntryExecuted
from ipchain.scenario.loader import parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.edits import reread

FOUR_PROTOCOLS = """ipchain: 1
title: Four protocols under the same load
offices: [EP, US, JP, KR, CN]
duration: 30 s
load: {rate: 1/s}
seeds: 1-3
sweep: {consensus: [raft, pbft, hotstuff, tendermint]}
expect:
  - agreement
"""
ADMISSION_STEPS = """parties: [Min]
steps:
  - {id: join, propose: {at_office: JP, decision: admit-office, office: KR}}
  - vote: {proposal: join, ballots: {EM: yes, GB: yes, JP: yes, US: abstain}}
"""
FILING_IN_KOREA = """  - register: {right: hana, kind: trade-mark, at_office: KR, owner: Min}
    expect: committed
"""
MEMBERS = "offices: [EM, GB, JP, US]\n"


def read(text):
    scenario, problems = parse(f"ipchain: 1\n{text}", "first")
    assert scenario is not None, problems
    return scenario


def list_codes(text):
    return [problem.code for problem in parse(text, "first")[1]]


def load_file(tmp_path, text, name="first"):
    path = tmp_path / f"{name}.ipchain.yaml"
    path.write_text(f"ipchain: 1\n{text}", encoding="utf-8")
    return ipchain.load(path)


# ---- the title -------------------------------------------------------------------------------------


def test_a_file_without_a_title_is_named_after_the_file_also_in_its_resolved_form(tmp_path):
    scenario = load_file(tmp_path, "offices: [EM, GB, JP]\n", "my-sale")
    assert scenario.title == "my-sale"
    assert parse(scenario.resolved(), "another-name")[0].title == "my-sale"


def test_a_written_title_stays():
    assert read("title: A sale\noffices: [EM]\n").title == "A sale"


# ---- the default load ------------------------------------------------------------------------------


def describe_load(scenario):
    return {office: load.find_kind(office).value for load in scenario.load for office in load.at_offices}


COURT = "offices: {EM: {}, JP: {}, QM: {name: A court, near: JP, role: court}}\n"
TWO_LEDGERS = "offices: [EP, EM, JP, US]\nledgers: {west: {offices: [EP, EM]}, east: {offices: [JP, US]}}\n"


@pytest.mark.sampled(5)
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(
    ("text", "kinds"),
    [
        ("offices: [EP, JP]\nload: {rate: 1/s}", {"EP": "patent", "JP": "trade-mark"}),
        ("offices: [EP, JP]\nload: {rate: 1/s, at_offices: [EP]}", {"EP": "patent"}),
        (f"{COURT}load: {{rate: 1/s}}", {"EM": "trade-mark", "JP": "trade-mark"}),
        (f"{TWO_LEDGERS}load: {{rate: 1/s}}", {"EP": "patent"} | dict.fromkeys(("EM", "JP", "US"), "trade-mark")),
        (f"{TWO_LEDGERS}load: {{rate: 1/s, ledger: west}}", {"EP": "patent", "EM": "trade-mark"}),
    ],
)
def test_the_default_load_files_what_each_office_registers(tmp_path, text, kinds):
    scenario = load_file(tmp_path, text)
    assert describe_load(scenario.value) == kinds
    assert describe_load(parse(scenario.resolved(), "resolved")[0]) == kinds
    assert "W632" not in list_codes(f"ipchain: 1\n{text}")


@pytest.mark.parametrize(
    "text",
    [
        "offices: [EP, JP]\nload: {rate: 1/s, register: {kind: trade-mark}}",
        f"{COURT}load: {{rate: 1/s, at_offices: [JP, QM]}}",
    ],
)
def test_a_written_kind_or_office_of_a_load_is_kept_and_warned_of(text):
    assert set(describe_load(read(text)).values()) == {"trade-mark"}
    assert "W632" in list_codes(f"ipchain: 1\n{text}")


def test_a_default_load_that_every_office_accepts_is_the_load_of_trade_marks():
    (default,) = read(f"{MEMBERS}load: {{rate: 1/s}}").load
    (written,) = read(f"{MEMBERS}load: {{rate: 1/s, register: {{kind: trade-mark}}}}").load
    assert default == written


@pytest.mark.slow
def test_the_epo_accepts_all_of_the_default_load():
    result = ipchain.run(ipchain.load({"offices": ["EP", "JP", "US"], "duration": "8 s", "load": {"rate": "1/s"}}))
    entries = {(event.signer, event.kind, event.outcome) for _, event in result.trace if type(event) is EntryExecuted}
    assert {(office, kind) for office, kind, _ in entries} == {
        ("EP", "patent"),
        ("JP", "trade-mark"),
        ("US", "trade-mark"),
    }
    assert "refused" not in {outcome for *_, outcome in entries}


# ---- seeds -----------------------------------------------------------------------------------------


def test_seeds_without_a_comparison_lead_to_the_option():
    (problem,) = parse("ipchain: 1\noffices: 3\nseeds: 3\n", "first")[1]
    assert "--seeds 1-3" in problem.note


def test_python_says_how_to_get_three_seeds():
    with pytest.raises(UsageError, match=r"range\(1, 4\)"):
        ipchain.load({"offices": 3}).sweep(seeds=3)


# ---- a candidate for admission ---------------------------------------------------------------------


def describe_members(scenario):
    consensus = [ledger.consensus for ledger in scenario.ledgers] or [scenario.consensus]
    governance = [ledger.governance for ledger in scenario.ledgers] or [scenario.governance]
    return [office.code for office in scenario.offices], consensus, governance


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    ("written", "by_hand"),
    [
        (MEMBERS, "consensus: {validators: [EM, GB, JP, US]}\n"),
        (f"{MEMBERS}consensus: pbft\n", "consensus: {protocol: pbft, validators: [EM, GB, JP, US]}\n"),
        (
            "offices: {EM: {}, GB: {}, JP: {}, US: {}}\nconsensus: {protocol: hotstuff, first_leader: GB}\n",
            "consensus: {protocol: hotstuff, first_leader: GB, validators: [EM, GB, JP, US]}\n",
        ),
        (
            f"{MEMBERS}consensus: {{validators: [EM, GB, JP]}}\ngovernance: {{members: all}}\n",
            "consensus: {validators: [EM, GB, JP]}\ngovernance: {members: [EM, GB, JP, US]}\n",
        ),
    ],
)
def test_a_candidate_is_inferred_as_if_it_were_declared(written, by_hand):
    inferred = read(written + ADMISSION_STEPS + FILING_IN_KOREA)
    declared = read("offices: [EM, GB, JP, US, KR]\n" + by_hand + ADMISSION_STEPS + FILING_IN_KOREA)
    assert describe_members(inferred) == describe_members(declared)
    assert inferred.governance.constitution.observers == ("KR",)


def test_a_candidate_is_inferred_in_every_cell_of_a_sweep():
    scenario = read(f"{MEMBERS}sweep: {{consensus: [raft, pbft]}}\n{ADMISSION_STEPS}{FILING_IN_KOREA}")
    assert [cell.governance.constitution.observers for cell in load_all_cells(scenario)] == [("KR",), ("KR",)]


def test_a_candidate_joins_the_ledger_of_its_motion():
    ledgers = "offices: [EM, GB, JP, US, CN]\nledgers: {west: {offices: [EM, GB, JP, US]}, east: {offices: [CN]}}\n"
    west, east = read(ledgers + ADMISSION_STEPS + FILING_IN_KOREA).ledgers
    assert (west.offices, west.consensus.validators) == (("EM", "GB", "JP", "US", "KR"), ("EM", "GB", "JP", "US"))
    assert east.offices == ("CN",)


def test_a_candidate_of_an_expectation_stays_in_a_counterfactual_run():
    scenario = read(f"{MEMBERS}{ADMISSION_STEPS}expect:\n  - eventually: {{member: KR}}\n")
    assert describe_members(reread(scenario)) == describe_members(scenario)
    assert scenario.offices[-1].code == "KR"


def test_no_candidate_is_inferred_where_the_validators_cannot_change():
    assert "E401" in list_codes(f"ipchain: 1\n{MEMBERS}consensus: hub\n{ADMISSION_STEPS}{FILING_IN_KOREA}")
