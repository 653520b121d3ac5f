"""The results of earlier releases are read with today's names, and their authors' words stay.

The author of the stored runs `names-1` and `compared` used old ids for a step, a fault, a right, a check and the
variants, and today's names for checks and plugins.
"""

import csv
import json
import re

import pytest

from ipchain.foundation.trace.events import ConstitutionChanged, FaultBegan, StepDecided
from ipchain.report.comparison.data import ComparisonPageData
from ipchain.report.comparison.folder import read_comparison
from ipchain.report.data.run import RunData
from ipchain.report.migration.documents import Migration
from ipchain.report.migration.first_release import find_invariant_in_requirement
from ipchain.report.migration.names import INVARIANTS, METRICS, Names, has_old_names
from ipchain.report.result_folder import ResultFolder
from ipchain.report.run_folder import read_run, read_summary
from ipchain.version import VERSION
from tests.support.cli.commands import ipchain
from tests.support.report.stored_runs import unpack_stored_runs


@pytest.fixture(scope="module")
def runs(tmp_path_factory):
    return unpack_stored_runs(tmp_path_factory.mktemp("runs"))


def read_files(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def migrate(file, document, names=None):
    return json.loads(Migration(names or Names({}, {})).convert(file, json.dumps(document).encode()))


def test_every_release_up_to_0_8_is_migrated_and_no_later_one():
    assert [has_old_names(version) for version in ("0.1.0", "0.8.0", VERSION, "0.10.0")] == [True, True, False, False]


def test_the_authors_words_stay_although_they_are_old_ids(runs):
    run = read_run(runs / "names-1")

    (step,) = run.summary.steps
    assert (step.id, step.label, step.outcome) == ("same-ledger", "same-ledger is my word", "committed")
    assert run.summary.title == "nothing-lost and time_to_final are my words"
    assert [fault.id for fault in run.summary.faults] == ["one-leader"]
    assert [right.id for right in run.summary.final_rights.rights] == ["true-dates"]
    assert [(event.step, event.outcome) for _, event in run.timed_events if type(event) is StepDecided] == [
        ("same-ledger", "committed")
    ]


def test_each_check_has_its_own_id_and_that_of_the_stored_scenario(runs):
    run = read_run(runs / "names-1")

    verdicts = {check.id: check.verdict for check in run.summary.checks}
    own_ids = [check.id for check in run.summary.checks if not check.built_in]
    assert len(verdicts) == len(run.summary.checks)
    assert own_ids == [expectation.id for expectation in run.scenario.expect]
    assert own_ids == [
        "nothing-lost",
        "own-durability",
        "authenticity",
        "own-office-order",
        "own-votes-once",
        "own-agreement",
    ]
    assert (verdicts["nothing-lost"], verdicts["durability"]) == ("does-not-hold", "holds")
    assert (verdicts["own-agreement"], verdicts["agreement"]) == ("does-not-hold", "holds")


def test_an_invariant_that_was_shown_under_its_old_id_gets_its_name(runs):
    page = ResultFolder(runs / "names-1").json("data/dossier.json", RunData)

    subjects = {check.id: check.values.subject.en for check in page.must_hold.checks if check.built_in}
    assert (subjects["agreement"], subjects["durability"]) == ("agreement", "durability")


def test_a_plugins_metric_is_kept_apart_from_the_built_in_one(runs):
    summary = read_summary(runs / "names-1")

    units = {metric.name: metric.unit for metric in summary.metrics}
    assert (units["commit_latency"], units["own-commit_latency"], units["own-downtime"]) == ("us", "count", "count")
    assert {tile.key: tile.failed_limit for tile in summary.tiles}["commit_latency"] == "nothing-lost"


def test_a_name_that_its_author_began_with_own_leaves_the_built_in_one_alone(runs):
    (run,) = read_comparison(runs / "own-words").runs
    assert (run.figure("availability.mean"), run.figure("own-availability.mean")) == (1, 7)


def test_a_run_of_several_ledgers_opens_although_a_check_has_the_name_of_an_invariant(runs):
    run = read_run(runs / "own-ledgers-1")
    assert [check.id for check in run.summary.checks if not check.built_in] == ["own-durability"]
    assert [expectation.id for expectation in run.scenario.expect] == ["own-durability"]


def test_a_comparison_keeps_its_cells_and_tells_an_expectation_from_the_invariant(runs):
    comparison = read_comparison(runs / "compared")
    page = ResultFolder(runs / "compared").json("data/comparison.json", ComparisonPageData)

    verdicts = {check.id: check.verdict for check in comparison.checks}
    assert list(comparison.cells) == list(page.summary.made_from.cells) == ["one-order", "taken-once"]
    assert (verdicts["nothing-lost"], verdicts["durability"]) == ("does-not-hold", "holds")
    assert verdicts.keys() == {check.id for check in page.summary.checks}
    assert all(run.figure("own-commit_latency.max") == 4 < run.figure("commit_latency.max") for run in comparison.runs)
    assert (page.plots[0].x, page.plots[0].y) == ("messages_per_entry.mean", "commit_latency.max")
    assert [question.slots for question in page.summary.questions] == [
        {"invariant": "durability"}, {"name": "commit_latency"}, {"right": "true-dates"},
    ]  # fmt: skip


def test_messages_have_todays_names(runs):
    summary = read_summary(runs / "fork-1")
    page = ResultFolder(runs / "fork-1").json("data/dossier.json", RunData)

    (per_block,) = (metric for metric in summary.metrics if metric.name == "messages_per_block")
    for kinds in (summary.messages, per_block.detail, page.messages.kinds):
        assert "Commit" in kinds
        assert "CommitVote" not in kinds


def test_a_plugins_protocol_keeps_the_names_of_its_messages():
    summary = {"title": "Held by Ann", "messages": {"Held": 3}}
    assert migrate("summary.json", summary) == {"title": "Held by Ann", "messages": {"Ack": 3}}
    assert migrate("summary.json", summary, Names({}, {}, has_protocol_plugin=True)) == summary


def test_faults_rules_and_questions_have_todays_names(runs):
    run = read_run(runs / "faults-1")
    page = ResultFolder(runs / "faults-1").json("data/dossier.json", RunData)

    events = [event for _, event in run.timed_events]
    kinds = ["loss", "latency", "corrupt", "retry_storm", "clock_skew", "disk"]
    assert [event.kind for event in events if type(event) is FaultBegan] == kinds
    assert [fault.kind for fault in page.story.faults] == kinds
    rule_keys = {key for event in events if type(event) is ConstitutionChanged for _, key, _ in event.rules}
    assert rule_keys & {"present", "participation_quorum"} == {"participation_quorum"}
    assert run.summary.answer.questions[0].kind == run.summary.checks[1].kind == "priority_date"


def test_swept_settings_have_todays_names(runs):
    page = ResultFolder(runs / "sweep").json("data/comparison.json", ComparisonPageData)
    assert set(page.focus.settings) == {"consensus.heartbeat_interval", "consensus.resend_timeout"}


def test_a_stored_sentence_gets_its_new_key_or_yields_to_its_english_text():
    def migrate_sentence(sentence):
        record = {"findings": [{"id": "mine", "built_in": False, "told": sentence}]}
        return migrate("data/records.jsonl", record)["findings"][0]["told"]

    assert migrate_sentence({"say": "same-ledger.shared", "facts": {}})["say"] == "agreement.shared"
    assert migrate_sentence({"say": "observed:outcome", "facts": {"word": "final"}})["facts"] == {"word": "committed"}
    assert migrate_sentence({"say": "no-longer-worded", "facts": {}}) is None


def test_the_pending_requests_of_an_early_record_make_its_latencies_lower_bounds():
    record = {"figures": {"time_to_final.p95": "1", "throughput.mean": "2"}, "pending_requests": {"time_to_final": 1}}
    assert migrate("data/records.jsonl", record)["lower_bounds"] == ["commit_latency.p95"]


@pytest.mark.parametrize(
    ("requirement", "invariant"),
    [
        ("At every moment, at every office, what was final stays on the ledger.", "durability"),
        ("It never happens that two honest offices hold different entries in one place.", "agreement"),
        ("It never happens that an entry is final that too few offices confirmed.", "commit-quorum"),
        ("The offices behave.", ""),
    ],
)
def test_a_requirement_of_the_first_release_gives_its_invariant(requirement, invariant):
    assert find_invariant_in_requirement(requirement) == invariant


@pytest.mark.slow
@pytest.mark.parametrize("name", ["names-1", "compared"])
def test_the_commands_read_such_a_folder_and_leave_its_files(runs, name, tmp_path):
    files = read_files(runs / name)
    commands = [("report", "-o", "page.html"), ("export", "--out", "tables")]
    commands.append(("compare",) if name == "compared" else ("ask", "metric", "own-downtime"))

    for command, *words in commands:
        output = ipchain(command, str(runs / name), *words, cwd=tmp_path)
        assert output.code == (1 if command == "compare" else 0), output.all  # the plugin's check fails

    with (tmp_path / "tables/runs.csv").open(encoding="utf-8") as file:
        columns = next(csv.reader(file))
    assert {"commit_latency.max", "own-commit_latency.max"} <= set(columns)
    assert not any("time_to_final" in column for column in columns)
    assert read_files(runs / name) == files


@pytest.mark.slow
def test_a_new_result_has_the_names_that_the_terminal_prints(tmp_path):
    (tmp_path / "new.ipchain.yaml").write_text("ipchain: 1\noffices: 3\nduration: 3 s\nload: {rate: 2/s, until: 2 s}\n")
    output = ipchain("run", "new.ipchain.yaml", "-vv", cwd=tmp_path).out + ipchain("list", "metrics", cwd=tmp_path).out
    files = read_files(tmp_path / "runs/new-1")

    summary = json.loads(files[tmp_path / "runs/new-1/summary.json"])
    names = [check["id"] for check in summary["checks"]] + [m["name"] for m in summary["metrics"] if m["stats"]]
    assert {"agreement", "commit_latency"} <= set(names)
    assert [name for name in names if name not in output] == []
    old_ids = re.compile(rf"\b({'|'.join((*METRICS, *INVARIANTS))})\b".encode())
    assert [path.name for path, content in files.items() if old_ids.search(content)] == []
