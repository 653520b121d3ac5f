"""The examples and figures of the README, and of the guide that continues it, show what their text says."""

import re
import runpy

import pytest

import ipchain
from ipchain.consensus.catalogue import MODELS
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from ipchain.tools.findings.file import load_shipped_findings
from tests.support.paths import ROOT

README = (ROOT / "README.md").read_text(encoding="utf-8")
GUIDE = (ROOT / "docs/guides/governance.md").read_text(encoding="utf-8")


def list_blocks(page, language):
    return re.findall(rf"```{language}\n(.*?)```", page, re.DOTALL)


(SALE,) = list_blocks(README, "yaml")
ADMISSION, SUSPENSION, VETO = list_blocks(GUIDE, "yaml")


def assert_holds(text):
    scenario, problems = parse(text, "example.ipchain.yaml")

    assert list(problems) == []
    assert run(scenario, strict=True, measured=False).ok


@pytest.mark.sampled(5)
@pytest.mark.parametrize("text", [SALE, ADMISSION, SUSPENSION], ids=["sale", "admission", "suspension"])
def test_an_example_holds_without_advice(text):
    assert_holds(text)


@pytest.mark.slow
def test_both_dealings_of_the_sale_wait_for_a_new_leader():
    scenario, _ = parse(SALE, "sale.ipchain.yaml")
    _, assignment, licence = RunFacts(run(scenario, measured=False)).requests.step_results.values()

    assert 5e6 < assignment.due_us < 9e6 < assignment.decided_us < 25e6
    assert 30e6 < licence.due_us < 35e6 < licence.decided_us


def test_the_benchmark_times_the_scenario_of_the_readme():
    assert (ROOT / "tests/bench/inputs/sale.ipchain.yaml").read_text(encoding="utf-8") == SALE


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("rule", "status"), [("majority", "adopted"), ("two-thirds", "adopted"), ("unanimity", "rejected")]
)
def test_the_voting_rules_decide_as_stated(rule, status):
    single_run = VETO[: VETO.index("sweep:")].replace("rule: majority", f"rule: {rule}")

    assert list(parse(VETO, "veto.ipchain.yaml")[1]) == []
    assert_holds(f"{single_run}expect: [{{decision: {{proposal: end-veto, is: {status}}}}}]")


@pytest.mark.slow
def test_the_amendment_lowers_the_voting_power_as_stated(tmp_path):
    file = tmp_path / "veto.ipchain.yaml"
    file.write_text(VETO[: VETO.index("sweep:")], encoding="utf-8")
    metrics = ipchain.run(ipchain.load(file)).metrics

    before, after = (100 * float(metrics[f"{name} at_office US"].value) for name in ("banzhaf", "banzhaf_after"))
    assert f"from {before:.1f} % to {after:.0f} %" in GUIDE


@pytest.mark.slow
def test_the_program_prints_what_the_readme_shows(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "sale.ipchain.yaml").write_text(SALE, encoding="utf-8")
    (program,) = list_blocks(README, "python")
    (tmp_path / "program.py").write_text(program, encoding="utf-8")

    runpy.run_path("program.py")

    assert [capsys.readouterr().out] == list_blocks(README, "text")


@pytest.mark.parametrize(
    ("finding_id", "names"),
    [
        ("central-database", ["offices", "uptime", "down_database", "down_standby", "down_raft"]),
        ("global-assignment", ["today", "notice"]),
        ("quotas", ["turnout", "of_all", "quota", "with_quorum"]),
    ],
)
def test_the_figures_of_a_finding_are_its_checked_values(finding_id, names):
    findings = load_shipped_findings()
    (finding,) = (finding for finding in findings.findings if finding.id == finding_id)
    (bullet,) = re.findall(rf"(?m)^- (.*) \(`ipchain findings {findings.numbers[finding_id]}`\)", README)

    assert re.findall(r"\d+(?:[./]\d+)?(?: %| [hs]\b)?", bullet) == [finding.stated_values[name] for name in names]
    assert f"[{findings.total} findings]" in README


def test_every_protocol_is_named_as_it_is_typed():
    assert [name for name in MODELS if f"`{name}`" not in README] == []
