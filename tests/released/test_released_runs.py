"""A stored run opens with its own verdict and results, also where today's version would play its scenario differently.

`make_runs.py` wrote the samples. Those of 0.2.0 and 0.6.0 need an old ruling outside `rights`.
"""

import html
import json
from pathlib import Path

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.report.outcomes import compare_outcomes
from ipchain.report.run_folder import read_summary
from ipchain.scenario.own_names import OWN_PREFIX
from ipchain.tools.archive.inputs import find_register_files
from tests.support.released.releases import LAWS, RELEASED, unpack
from tests.support.released.stored_runs import read_printed_json, read_results

pytestmark = pytest.mark.slow

RUNS_OF_0_8 = (
    "admitted-outsider-1",
    "answers-1",
    "bare-seed",
    "guessed-code-page-1",
    "guessed-column-1",
    "guessed-date-1",
    "guessed-kind-1",
    "jump-during-vote-1",
    "ledger-section-1",
    "lone-pay-1",
    "lone-server-1",
    "lone-server-compared",
    "own-durability-1",
    "own-durability-compared",
    "own-nothing-lost-1",
    "own-nothing-lost-compared",
    "plugin-1",
    "skip-quiet-1",
    "stall-1",
    "variant-drops-key",
    "variants-without-compare-1",
)
RUNS_OF_0_9 = ("co-owner-1", "execution-1", "extends-1", "forked-faults", "register-1", "resale-1", "unnamed-party-1")
"""`execution-1` also has a report that was made `--for engineer`."""
RUNS = [
    ("02b1c81b", "thief-1"),
    ("11b76aa3", "goods-1"),
    *(("733657130", name) for name in RUNS_OF_0_8),
    *(("b37da4834", name) for name in RUNS_OF_0_9),
]
RENAMED_CHECKS = {"durability": f"{OWN_PREFIX}durability"}
"""An author's id that is now that of an invariant."""


@pytest.fixture
def open_run(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)

    def unpack_run(name, release="733657130"):
        unpack(RELEASED / release / "runs.tar.xz", tmp_path)
        return Path("runs", name)

    return unpack_run


def read_json(*path):
    return json.loads(Path(*path).read_bytes())


def read_page():
    return html.unescape(Path("page.html").read_text(encoding="utf-8"))


def read_files(folder):
    return {file: file.read_bytes() for file in folder.rglob("*") if file.is_file()}


@pytest.mark.parametrize(("release", "name"), RUNS)
def test_a_stored_run_opens_with_its_results_and_stays_unchanged(open_run, release, name):
    run = open_run(name, release)
    files = read_files(run)
    stored = read_json("results", f"{name}.json")
    stored["own_checks"] = [[RENAMED_CHECKS.get(check, check), verdict] for check, verdict in stored["own_checks"]]

    results = read_results(run, stored["answers"])
    if LAWS[release] < "2027-08":
        for right in results["tables"].get("rights", ()):
            del right["not_known"]  # a column since 0.9.0

    assert results == stored
    assert main(["report", str(run), "--output", "page.html"]) == 0
    assert read_json(run, "summary.json")["title"] in read_page()
    assert read_files(run) == files


@pytest.mark.parametrize(("release", "name"), [(release, name) for release, name in RUNS if not name.endswith("-1")])
def test_a_stored_comparison_keeps_its_options_and_means(open_run, release, name):
    run = open_run(name, release)
    figure = read_json(run, "summary.json")["figures"][0]
    figure_name = figure.get("term") or figure["name"]  # 0.9.0 has no `term`
    comparison = ipchain.compare(run)

    assert comparison.made == 0
    assert list(comparison.summary(figure_name)["estimate"]) == [cell["mean"]["value"] for cell in figure["cells"]]


def test_a_certificate_that_has_an_id_for_its_owner_verifies(open_run):
    folder = open_run("certificates", "b37da4834")
    (certificate,) = folder.glob("*.certificate.txt")

    verification = ipchain.verify(certificate, folder / "unnamed-party.keys.json")

    assert verification.verdict == "demonstration"
    assert "party-1" in json.dumps(verification.facts)


def test_a_stored_stall_stays_a_stall(open_run):
    assert main(["report", str(open_run("stall-1")), "--output", "page.html"]) == 0
    assert "The ledger stalled" in read_page()


def test_a_stored_stall_keeps_its_verdict_and_repeats_although_a_new_run_does_not_pass(open_run):
    run = open_run("stall-1")
    stored = read_summary(run)

    assert (stored.verdict, main(["run", str(run), "--runs", "again"])) == ("holds", 3)
    assert compare_outcomes(stored, read_summary(Path("again/latest"))) == ()


def test_the_key_answers_of_a_stored_run_is_its_question_under_todays_name(open_run):
    run = open_run("answers-1")
    (stored,) = read_json(run, "summary.json")["answer"]["questions"]
    offer = read_printed_json("ask", str(run), "--json")["questions"][0]
    answer = read_printed_json("ask", str(run), "metric", "commit_latency", "--stat", "max", "--json")

    assert stored["slots"] == {"name": "time_to_final", "stat": "max"}
    assert offer["slots"] == {"name": "commit_latency", "stat": "max"}
    assert answer["value"] == stored["value"]


def test_the_metric_of_a_plugin_opens_without_its_code(open_run):
    run = open_run("plugin-1")
    (stored,) = read_json(run, "summary.json")["answer"]["questions"]

    assert read_printed_json("ask", str(run), "metric", "block_size", "--json")["value"] == stored["value"]


@pytest.mark.parametrize("name", ["guessed-date-1", "guessed-kind-1"])
def test_a_run_whose_warnings_quote_no_cell_may_be_archived(open_run, name):
    assert len(find_register_files(open_run(name))) == 1
