"""A difference is "not tested" if the seeds are too few, and needs no test if the story leaves nothing to chance."""

import json
from html import unescape

import pytest

import ipchain
from ipchain.scenario.sections.comparison import Compared
from tests.support.cli import commands
from tests.support.report.comparison_story import summarize_planted
from tests.support.wording.sentences import pattern, wording

CRASH = """\
ipchain: 1
title: The leader crashes
duration: 12 s
offices: [EM, GB, JP]
load: {rate: 1/s, share: equal, until: 10 s}
faults: [{at: 3 s, for: 6 s, crash: leader}]
sweep: {consensus.protocol: [hub, raft]}
compare: {seeds: 1-3, metrics: [downtime, messages_per_entry]}
"""
SALE = """\
ipchain: 1
title: A sale
offices: {EM: {recordal_time: 14 days}, IB: {recordal_time: 45 days}, JP: {}}
steps:
  - {at: 2020-01-13, register: {right: nova, kind: trade-mark, at_office: EM, owner: Alder}}
  - {at: 2020-06-10, extend: {right: nova, at_office: EM, to: [JP]}}
  - {at: 2027-03-11, assign: {right: nova, at_office: EM, from: Alder, to: Birch}}
"""
RECORDAL = "sweep: {recordal: [one-office, forwarded]}\n"
OUTCOMES = "compare: {metrics: [effective_share of assign]}\n"
RESALE = "  - {at: 2027-03-25, assign: {right: nova, at_office: JP, from: Alder, to: Cedar}}\n"
RACE = """\
ipchain: 1
offices: [EM, GB, JP]
duration: 12 s
network: {delay: 50 ms, jitter: 30 %}
steps:
  - {at: 1 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: Alder}}
  - {at: 3 s, extend: {right: nova, at_office: EM, to: [GB, JP]}}
  - {at: 8 s, assign: {right: nova, at_office: GB, from: Alder, to: Birch}}
  - {at: 8 s, assign: {right: nova, at_office: JP, from: Alder, to: Cedar}}
sweep: {consensus.protocol: [hub, raft]}
ask: {owner: nova}
"""
CLOSE_BALLOT = """\
ipchain: 1
offices: [EM, GB, JP]
duration: 14 s
network: {delay: 50 ms, jitter: 30 %}
governance: {rule: majority, voting_period: 5 s}
steps:
  - {id: motion, at: 4 s, propose: {at_office: EM, decision: suspend-office, office: JP}}
  - {at: 5 s, vote: {proposal: motion, ballots: {EM: yes}}}
  - {at: 8990 ms, vote: {proposal: motion, ballots: {GB: yes}}}
sweep: {consensus.protocol: [hub, raft]}
compare: {seeds: 1, metrics: [banzhaf at_office EM]}
"""
DOUBTS = ("comparison.perhaps", "comparison-view.not-significant", "compared.doubt")


def run(folder, text, *options):
    """Return the terminal's output, the Markdown and the page, and the summary."""
    (folder / "case.ipchain.yaml").write_text(text)
    output = commands.ipchain("run", "case.ipchain.yaml", "--jobs", "1", "-v", *options, cwd=folder, COLUMNS="400")
    assert output.code == 0, output.all
    files = [unescape((folder / "runs/case" / name).read_text("utf-8")) for name in ("summary.md", "report.html")]
    return [output.out, *files], json.loads((folder / "runs/case/summary.json").read_bytes())


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("ask", "language"), [("", "en"), ("ask: {metric: downtime}", "zh")])
def test_too_few_seeds_read_not_tested_in_every_output(tmp_path, ask, language):
    outputs, summary = run(tmp_path, CRASH + ask, "--lang", language)

    for text in (*outputs, summary["answer"]["sentences"][-1][language]):
        assert wording("compared.not-tested", language, what="", needed=7) in text
        for key in ("compared.tentative", "compared.none-significant"):
            assert wording(key, language, what="") not in text
        assert not any(pattern(key, language).search(text) for key in DOUBTS[1:])
    assert all(wording("comparison.title-untested", language) in text for text in outputs[:2])
    assert "n/t" in outputs[0]
    assert "~" not in outputs[0]

    (difference,) = summary["figures"][0]["differences"]
    (row,) = ipchain.compare(tmp_path / "runs/case").difference("downtime")
    assert (difference["significance"], difference["seeds_needed"]) == ("not-tested", 7)
    assert (row["significance"], row["seeds_needed"]) == ("not-tested", 6)  # its table has only one test
    assert summary["answer"]["untested"] == summary["answer"]["tentative"] != []


@pytest.mark.slow
def test_a_metric_that_few_runs_measured_is_not_tested_although_the_others_are():
    messages, latency = Compared("messages_per_entry", "mean"), Compared("commit_latency", "p95")

    def find_value(metric, cell, seed):
        return None if metric == latency and seed > 3 else (100 + seed) * (3 if "pbft" in cell else 1)

    summary = summarize_planted([messages, latency], find_value, seeds=20)

    significances = [{difference.significance for difference in metric.differences} for metric in summary.metrics]
    assert significances == [{"significant"}, {"not-tested"}]
    assert pattern("compared.some-untested").fullmatch(summary.answer.caveat.en)


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("options", [("--seeds", "1"), ()])
def test_a_story_without_chance_states_its_differences_without_a_test(tmp_path, options):
    outputs, summary = run(tmp_path, SALE + RECORDAL + OUTCOMES, *options)

    assert summary["made_from"]["seeds"] == ([1] if options else [1, 2])
    assert summary["answer"]["differences"] != summary["answer"]["tentative"] == []
    for text in outputs:
        assert wording("compared.no-chance") in text
        assert not any(pattern(key).search(text) for key in (*DOUBTS, "comparison.title-untested"))
    (row,) = ipchain.compare(tmp_path / "runs/case").difference("effective_share of assign")
    assert row["significance"] == summary["figures"][0]["differences"][0]["significance"] == "exact"


@pytest.mark.sampled(3)
@pytest.mark.parametrize(
    ("text", "seed_count"),
    [
        (RECORDAL + OUTCOMES, 2),
        (RECORDAL + "ask: {owner: nova}", 2),
        (RECORDAL + "compare: {metrics: [commit_latency]}", 30),
        (RESALE + RECORDAL + OUTCOMES, 30),  # it arrives just when the first sale is recorded
        (RESALE.replace("03-25", "03-26") + RECORDAL + OUTCOMES, 2),
        (RECORDAL + OUTCOMES + "network: {loss: 1 %}", 30),
    ],
)
def test_a_story_runs_two_seeds_only_if_none_can_differ(text, seed_count):
    assert len(ipchain.load_text(SALE + text).value.compare.seeds) == seed_count


@pytest.mark.parametrize(
    "wait",
    [
        "costs: {execute: 20 s}",
        "consensus: {relay_window: 25 s}",
        "consensus: {protocol: raft, offices: {EM: {election_timeout: [30 s, 60 s]}}}",
    ],
)
def test_any_wait_that_could_reorder_steps_leaves_a_story_to_chance(wait):
    assert len(ipchain.load_text(SALE + RECORDAL + OUTCOMES + wait).value.compare.seeds) == 30


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("seeds", "caveat"), [("1", "compared.one-seed"), ("3-4", "compared.few-seeds")])
def test_the_winner_of_a_race_is_not_stated_as_certain(tmp_path, seeds, caveat):
    (tmp_path / "race.ipchain.yaml").write_text(RACE)
    terminal = commands.ipchain("run", "race.ipchain.yaml", "--jobs", "1", "--seeds", seeds, cwd=tmp_path).out
    summary = json.loads((tmp_path / "runs/race/summary.json").read_bytes())

    assert len(summary["questions"][0]["replies"]) == 2  # the runs of each option agree, by luck
    assert pattern(caveat).search(" ".join(terminal.split()))


@pytest.mark.slow
def test_the_power_after_a_close_ballot_is_not_exact_in_few_runs(tmp_path):
    _, summary = run(tmp_path, CLOSE_BALLOT)
    significances = {metric["metric"]: metric["differences"][0]["significance"] for metric in summary["figures"]}

    assert significances == {"banzhaf": "exact", "banzhaf_after": "not-tested"}


@pytest.mark.slow
def test_a_missing_p99_says_how_many_samples_it_needs(tmp_path):
    outputs, _ = run(tmp_path, CRASH.replace("1-3", "1").replace("messages_per_entry", "commit_latency.p99"))

    assert "p99 needs 1,000 samples" in outputs[0]
