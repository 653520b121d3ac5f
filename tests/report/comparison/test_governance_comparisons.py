"""Comparisons of constitutions show the voting power before and at the end, under the file's own keys."""

import re
from fractions import Fraction
from pathlib import Path

import pytest

import ipchain
from ipchain.report.charts.scatter import ScatterAxis, ScatterPoint, ValueWithInterval, draw_scatter
from ipchain.report.comparison.build_summary import summarize_comparison
from ipchain.report.comparison.overview import build_metric_column
from ipchain.report.document.blocks import ComparisonGrid, GridRow
from ipchain.report.page.words import Localizer
from ipchain.scenario.sections.comparison import Compared
from ipchain.simulator.comparisons.comparison import compare
from ipchain.simulator.comparisons.estimates import BootstrapSettings, compute_differences
from ipchain.simulator.comparisons.swept import find_written_settings, name_setting
from ipchain.simulator.comparisons.workers import WorkerPool
from tests.support.cli import commands
from tests.support.wording.sentences import wording

GUIDE = (Path(ipchain.__file__).parent.parent / "docs/guides/governance.md").read_text(encoding="utf-8")
VETO = re.search(r"ipchain: 1\ntitle: Under which rule.*?(?=```)", GUIDE, re.DOTALL)[0]
ENGLISH = Localizer("en")
HEAD = "ipchain: 1\ntitle: Power\noffices: 4\n"
QUICK = f"{HEAD}duration: 8 s\nconsensus: {{protocol: hub, first_leader: QM}}\n"
WEIGHTED = "governance: {model: weighted, weights: {QM: 4, QN: 2, QO: 1, QP: 1}, rule: majority}\n"
SWEEP = "sweep: {governance.rule: [majority, unanimity]}\n"
POWER = "compare: {metrics: [banzhaf]}\n"


def load(text):
    return ipchain.load_text(text).value


def run(folder, text, *words):
    (folder / "case.ipchain.yaml").write_text(text, encoding="utf-8")
    output = commands.ipchain("run", "case.ipchain.yaml", "--jobs", "1", *words, cwd=folder, COLUMNS="200")
    assert output.code == 0, output.all
    return " ".join(output.out.split())


def adopt(decision, voters="QM: yes, QN: yes, QO: yes"):
    return (
        f"steps:\n  - {{id: motion, propose: {{at_office: QM, {decision}}}}}\n"
        f"  - vote: {{proposal: motion, ballots: {{{voters}}}}}\n"
    )


def vote_at(time, period):
    return (
        f"governance: {{voting_period: {period}}}\n"
        "steps:\n  - {id: motion, at: 2027-06-01, propose: {at_office: QM, decision: upgrade, version: 2}}\n"
        f"  - {{at: {time}, vote: {{proposal: motion, ballots: {{QM: yes}}}}}}\n"
    )


UPGRADE = adopt("decision: upgrade, version: 2")


@pytest.mark.slow
def test_the_veto_example_of_the_guide(tmp_path):
    output = run(tmp_path, VETO)

    assert "3 options \N{MULTIPLICATION SIGN} 2 seeds" in output
    assert wording("compared.no-chance") in output
    assert f"{wording('measured.banzhaf')} (US) 47.8 % 29.4 % 20 %" in output
    assert f"{wording('measured.banzhaf_after')} (US) 25 % 25 % 25 %" in output
    assert f"{wording('measured.banzhaf_after')} (KR) 0 % 0 % 0 %" in output
    assert "~" not in output
    for text in (output, *((tmp_path / "runs/case" / name).read_text() for name in ("summary.md", "report.html"))):
        assert wording("word-option.two-thirds") in text
        assert "governance.quota" not in text


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("text", "rows"),
    [
        # QM swings in 7 coalitions and the others in 1; with 2, 2, 1, 1 the swings are 4, 4, 2, 2.
        (
            WEIGHTED + adopt("decision: change-weight, office: QM, weight: 2"),
            "Office QM 70.0 % 33.3 % Office QN 10.0 % 33.3 % Office QO, Office QP 10.0 % 16.7 %",
        ),
        (
            "consensus: {protocol: raft, validators: [QM, QN, QO]}\n" + adopt("decision: admit-office, office: QP"),
            "Office QO 33.3 % 25.0 % Office QP not a member 25.0 %",
        ),
        ("steps: [{withdraw: {office: QP}}]\n", "Office QO 25.0 % 33.3 % Office QP 25.0 % not a member"),
        # Of the four coalitions of three, the one without QP loses: QP swings in 4 coalitions, the others in 2.
        (
            "governance: majority\n" + adopt("decision: change-rules, becomes: {veto: [QP]}"),
            "Office QO 25.0 % 20.0 % Office QP 25.0 % 40.0 %",
        ),
    ],
    ids=["weight", "admission", "withdrawal", "veto"],
)
def test_a_single_run_shows_the_power_before_and_after(tmp_path, text, rows):
    assert rows in run(tmp_path, (HEAD if "consensus" in text else QUICK) + text)

    folder = tmp_path / "runs/case-1"
    assert rows in " ".join((folder / "summary.md").read_text().replace("|", "").split())
    page = (folder / "report.html").read_text()
    assert ", at the start</h4>" in page
    assert ", at the end</h4>" in page


@pytest.mark.slow
def test_a_rejected_amendment_changes_no_power(tmp_path):
    output = run(tmp_path, QUICK + WEIGHTED + adopt("decision: change-weight, office: QM, weight: 2", "QM: no"))
    assert "AMENDMENTS" not in output


def test_a_power_that_differs_between_seeds_is_tested_like_any_sample():
    metric = Compared("banzhaf_after", "max")
    values = {(metric, "a"): {1: Fraction(1, 4), 2: Fraction(1, 4)}, (metric, "b"): {1: Fraction(1, 4), 2: Fraction(1)}}
    (difference,) = compute_differences(values, [(metric, "b", "a")], BootstrapSettings(1, Fraction(95, 100), 100))
    assert difference.paired.test is not None


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("text", "seed_count"),
    [
        (POWER, 2),
        (POWER + UPGRADE + "ask: {decision: motion}", 2),
        ("compare: {metrics: [banzhaf], seeds: 1-30}", 30),
        ("compare: {metrics: [banzhaf, commit_latency]}", 30),
        ("", 30),
        (POWER + "network: {loss: 1 %}", 30),
        (POWER + "faults: [{at: 1 s, crash: leader}]", 30),
        (POWER + "motions: {rate: 1/s, until: 5 s}", 30),
        (POWER + "steps: [{at: 1 s, withdraw: {office: QO}}, {at: 1 s, withdraw: {office: QP}}]", 30),
        ("compare: {metrics: [losing_share]}\n" + UPGRADE, 30),
        (POWER + UPGRADE + "governance: {voting_period: 2 s}", 30),
        (POWER + UPGRADE + "duration: 3 s", 30),
        (POWER + UPGRADE + "network: {delay: 900 ms}", 30),
        (POWER + UPGRADE + "consensus: {protocol: raft, block_interval: 50 s}", 30),
        (POWER + UPGRADE + "consensus: pbft", 2),
        (POWER + UPGRADE + "expect: [{decision: {proposal: motion, is: adopted}}]", 2),
        (POWER + vote_at("2027-06-01", "1 day"), 2),
        (POWER + vote_at("2027-06-01 12:30", "1 h"), 2),
        (POWER + vote_at("2027-06-01 12:00", "1 h"), 30),
        (POWER + vote_at("2027-06-01 13:00", "1 h"), 30),
        (POWER + vote_at("2027-06-03 00:00", "1 day"), 30),
    ],
)
def test_few_seeds_are_the_default_only_if_none_can_differ(text, seed_count):
    assert len(load(HEAD + SWEEP + text).compare.seeds) == seed_count


@pytest.mark.parametrize(("time", "seed_count"), [("61 s", 2), ("59.9 s", 30), ("119.9 s", 30)])
def test_a_motion_near_a_change_of_chair_needs_all_seeds(time, seed_count):
    chair = "governance: {model: rotating-chair, turn: 1 min, voting_period: 1 day}\nduration: 9 min\n"
    steps = UPGRADE.replace("id: motion", f"id: motion, at: {time}")
    compared = "sweep: {consensus: [raft, pbft]}\ncompare: {metrics: [motions_adopted]}\n"
    assert len(load(HEAD + chair + steps + compared).compare.seeds) == seed_count


@pytest.mark.parametrize(
    ("text", "path", "spelling"),
    [
        ("governance: {rule: majority}\nsweep: {governance.quota: [1/2, 2/3]}", "governance.quota", "governance.quota"),
        ("sweep: {governance: {threshold: [1/2, 2/3]}}", "governance.quota", "governance.threshold"),
        ("governance: {rule: [majority, unanimity]}", "governance.quota", "governance.rule"),
        (
            "compare: {axes: {governance.voting_period: [1 s, 2 s]}}",
            "governance.voting_period",
            "governance.voting_period",
        ),
        ("sweep: {governance.voting_period: [1 s, 2 s]}", "governance.voting_period", "governance.voting_period"),
    ],
)
def test_a_setting_is_spelt_as_the_file_varies_it(text, path, spelling):
    assert name_setting(path, find_written_settings(load(HEAD + text))) == spelling


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("where", ["governance.quota=60 %", "governance.rule=60 %", "governance=60"])
def test_a_cell_is_selected_by_its_name_or_its_label(tmp_path, where):
    output = run(tmp_path, f"{QUICK}sweep: {{governance.rule: [60 %, unanimity]}}\n{POWER}", "--where", where)
    assert "1 option \N{MULTIPLICATION SIGN} 2 seeds" in output


def test_a_chart_cuts_off_no_label():
    values = ("majority", "two-thirds", "three-quarters", "unanimity", "the largest office decides alone")
    labels = {position: f"governance.rule = {value}" for position, value in enumerate(values)}
    points = [ScatterPoint("US", "", ValueWithInterval(position), ValueWithInterval(0.2)) for position in labels]
    x_axis = ScatterAxis("governance", "", setting_values=labels, is_categorical=True)
    chart = draw_scatter("chart", "Power", x_axis, ScatterAxis("Power", "share"), {"US": points}, "", ENGLISH)

    assert " ".join((*values, "governance.rule")) in " ".join(re.findall(r">([^<]+)</text>", chart.svg))


@pytest.mark.slow
def test_a_share_is_drawn_on_a_scale_to_100_per_cent():
    summary = summarize_comparison(compare(load(QUICK + SWEEP + POWER), where=WorkerPool(jobs=1)))
    heading, fields = build_metric_column(summary.metrics[0], summary, {}, ENGLISH)
    grid = ComparisonGrid("cells", "", [heading], [GridRow(cell, [field]) for cell, field in fields.items()])

    assert {field.bar.value for field in fields.values()} == {0.25}
    assert grid.find_scale_maximum(0) == 1
