"""Results print names and one label of failure, and store ids."""

import html
import json
import re

import msgspec
import pytest
from msgspec.structs import replace

import ipchain
from ipchain.foundation.vocabulary import TERMS
from ipchain.report.data.run import FILE, RunData
from ipchain.report.data.stored_names import name_stored_checks
from ipchain.report.markdown import format_run_markdown
from ipchain.report.summary import Summary
from ipchain.scenario.reading.translation import respell_override
from ipchain.sentences.catalogue import LANGUAGES, load_section
from ipchain.sentences.localized import in_every_language
from tests.support.cli.commands import ipchain as run_command
from tests.support.cli.commands import write
from tests.support.wording.sentences import load_catalogue, mentions, pattern, wording

UNAMBIGUOUS_IDS = {term.id for term in TERMS if re.search("[_-]", term.id)} - {term.name for term in TERMS}
FORMER_WORDS = (*UNAMBIGUOUS_IDS, "consensus.model", "DOES NOT HOLD", "NOT HELD")
FORMER_WORD = re.compile(rf"(?<![A-Za-z_-])(?:{'|'.join(map(re.escape, FORMER_WORDS))})(?![A-Za-z_-])")

SMALL = """\
ipchain: 1
title: Small
offices: 4
duration: 8 s
load: [{rate: 1/s, register: {kind: patent}, until: 6 s}]
"""
LIMITS = (
    SMALL
    + """\
expect:
  - limit: {metric: time_to_final, below: 1 ms}
  - limit: {metric: final_entries, above: 1000}
"""
)
FORK = """\
ipchain: 1
title: Fork
duration: 8 s
offices: {QM: {name: Meridia, near: EM}, QN: {name: Norland, near: RU}, QX: {name: Examplia, near: SG}}
parties: {lumen: {name: Lumen (invented), home: QX}}
consensus: {model: raft, first_leader: QX}
steps:
  - {id: filing, at: 3 s, register: {right: nova, kind: patent, at_office: QX, owner: lumen}}
faults:
  - {id: lie, at: 2 s, for: 2 s, byzantine: {office: QX, behaviour: equivocate}}
  - {id: lossy, at: 6 s, for: 1 s, lose: {share: 1 %}}
load: [{rate: 3/s, register: {kind: patent}, until: 4 s}]
ask:
  always: same-ledger
  but_for: [lossy.share=2 %, consensus.heartbeat=20 ms]
"""
COMPARISON = (
    LIMITS
    + """\
variants: {consensus: {raft: raft, pbft: pbft}}
compare: {axes: {consensus: [raft, pbft]}, seeds: 1-2, metrics: [time_to_everywhere.p95, wire_bytes_per_final]}
"""
)
PLUGINS = """\
def agreement(trace):
    return "the plugin objects"

def commit_latency(trace):
    return 7

def weakest_link(trace):
    return 3
"""


def find_former_words(text):
    return [text[max(0, match.start() - 40) : match.end() + 20] for match in FORMER_WORD.finditer(text)]


def read_visible_text(file):
    text = file.read_text(encoding="utf-8")
    if file.suffix == ".html":
        markup = re.sub(r"(?s)<(script|style).*?</\1>", "", text)
        return html.unescape(re.sub(r"<[^>]+>", " ", markup))
    return text


def run(folder, text, *options):
    write(folder, story=text)
    return run_command("run", "story.ipchain.yaml", "--jobs", "1", *options, cwd=folder)


def read_summary(folder):
    return json.loads((folder / "runs/latest/summary.json").read_text(encoding="utf-8"))


@pytest.mark.sampled(2)
@pytest.mark.parametrize("language", LANGUAGES)
def test_no_sentence_has_an_id(language):
    texts = (re.sub(r"\{[^{}]*\}", "", text) for text in load_catalogue(language).values())
    assert [context for text in texts for context in find_former_words(text)] == []


@pytest.mark.parametrize("section", ["measures", "measured", "word-figure"])
def test_every_label_of_a_renamed_metric_has_its_name(section):
    labels = load_section("en", section)
    names = {term.id: term.name for term in TERMS if term.scope == "metric" and term.name != term.id}
    assert [key for key in labels if key in names and names[key].replace("_", " ") not in labels[key].lower()] == []


@pytest.mark.parametrize(
    ("with_ids", "with_names"),
    [
        ("consensus.model=pbft", "consensus.protocol=pbft"),
        ("governance.model=weighted", "governance.model=weighted"),
        ("consensus={model: raft, heartbeat: 1 s}", "consensus={protocol: raft, heartbeat_interval: 1 s}"),
        ("faults.slow.slow.by=1 s", "faults.slow.latency.by=1 s"),
        (
            "faults=[{id: lose, say: lose, lose: {share: 1 %}}]",
            "faults=[{id: lose, label: lose, loss: {probability: 1 %}}]",
        ),
        ("consensus={model", "consensus={model"),
    ],
)
def test_an_override_is_respelled_in_place(with_ids, with_names):
    assert respell_override(with_ids) == with_names
    assert respell_override(with_names) == with_names


@pytest.mark.slow
@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("language", LANGUAGES)
@pytest.mark.parametrize("text", [LIMITS, FORK, COMPARISON], ids=["limits", "fork", "comparison"])
def test_no_result_shows_an_id(tmp_path, text, language):
    options = ("--lang", language, "--set", "governance.open_for=5 s", *(("--strict",) if text == FORK else ()))
    write(tmp_path, story=text)
    result = run_command(
        "run", "story.ipchain.yaml", "--jobs", "1", "-vv", *options, cwd=tmp_path, GITHUB_ACTIONS="true"
    )
    assert result.code == 1, result.all
    assert re.search(r"\n  FAILED +\S.*report.html\n", result.out)

    outputs = [result.all, run(tmp_path, text, "--dry-run").all]
    if text != COMPARISON:
        outputs.append(run_command("ask", "latest", "-v", cwd=tmp_path).all)
    files = [file for file in (tmp_path / "runs").rglob("*") if file.suffix in {".md", ".html"}]
    assert len(files) >= 2
    assert find_former_words("\n".join((*outputs, *map(read_visible_text, files)))) == []


@pytest.mark.slow
def test_python_shows_no_id(tmp_path):
    write(tmp_path, story=FORK + "expect: [{limit: {metric: time_to_final, below: 1 ms}}]\n")
    result = ipchain.run(tmp_path / "story.ipchain.yaml")
    with pytest.raises(AssertionError, match=r"check-1 does not hold: commit_latency\.p95: expected") as failure:
        result.assert_holds()
    assert "FAILED" in repr(result)
    assert "failed (should)  agreement" in str(failure.value)
    assert 'With "probability: 2 %"' in result.answer.questions[0].but_for[0].said.en

    texts = (repr(result), result._repr_html_(), repr(result.metrics), repr(result.metrics["time_to_final"]))
    assert find_former_words("\n".join((*texts, repr(result.ask())))) == []


@pytest.mark.slow
def test_the_line_after_failed_names_the_metric(tmp_path):
    output = run(tmp_path, LIMITS).out
    assert re.findall(r"(?m)^  FAILED +(\S+) +story.ipchain.yaml:", output) == [
        "commit_latency.p95",
        "committed_entries",
    ]
    assert "HOLDS" not in output


@pytest.mark.slow
def test_a_failed_outcome_is_observed_in_chinese(tmp_path):
    text = SMALL + (
        "parties: {lumen: {name: Lumen (invented), home: EM}}\n"
        "steps: [{id: filing, at: 5 s, register: {right: nova, kind: trade-mark, words: NOVA, nice_classes: [9], "
        "at_office: EM, owner: lumen}}]\n"
        "expect: [{outcome: {step: filing, is: refused}}]\n"
    )
    output = run(tmp_path, text.replace("offices: 4", "offices: [EM, JP, US]"), "--lang", "zh").out
    outcome = pattern("check-observed.observed:outcome", "zh", word=wording("word-outcome.final", "zh"))
    assert outcome.search(output)
    assert "confirmed after" not in output


@pytest.mark.slow
def test_a_summary_stores_ids_and_ends_with_terms_and_one_without_terms_is_shown_with_names(tmp_path):
    run(tmp_path, LIMITS)
    summary = read_summary(tmp_path)
    assert {metric["name"]: metric["term"] for metric in summary["metrics"]}["time_to_final"] == "commit_latency"
    terms = {check["id"]: check["term"] for check in summary["checks"]}
    assert (terms["same-ledger"], terms["one-owner"], terms["check-1"]) == ("agreement", "one-owner", "")

    for row in (*summary["metrics"], *summary["checks"]):
        row.pop("values", None)
        row.pop("outcome", None)
        row.pop("gave_up", None)
        row.pop("until_us", None)
        assert row.popitem()[0] == "term"
        row.pop("failure", None)
    markdown = format_run_markdown(msgspec.convert(summary, Summary), "story.ipchain.yaml")
    assert "| agreement |" in markdown
    assert find_former_words(markdown) == []


@pytest.mark.slow
def test_what_the_author_named_is_not_translated_or_confused_with_a_built_in(tmp_path):
    (tmp_path / "own.py").write_text(PLUGINS, encoding="utf-8")
    text = SMALL + (
        "plugins:\n"
        "  agreement: {check: own.py:agreement}\n"
        "  commit_latency: {metric: own.py:commit_latency}\n"
        "  weakest_link: {metric: own.py:weakest_link}\n"
        "expect:\n"
        "  - {id: nothing-lost, limit: {metric: weakest_link, below: 1}}\n"
        "  - {id: authenticity, limit: {metric: time_to_final, below: 1 ms}}\n"
    )
    output = run(tmp_path, text, "--allow-code", "-v").out
    rows = {(name, verdict) for verdict, name in re.findall(r"(?m)^  (HOLDS|FAILED) +(\S+)", output)}
    assert {("agreement", "FAILED"), ("nothing-lost", "FAILED"), ("authenticity", "FAILED")} <= rows
    assert {("same-ledger", "HOLDS"), ("durability", "HOLDS"), ("signed-by-its-office", "HOLDS")} <= rows
    assert re.search(r"· weakest_link\.mean .*\n.*\n +observed +3\n", output)
    assert "· time_to_final.p95 " in output

    terms = [metric["term"] for metric in read_summary(tmp_path)["metrics"]]
    assert len(terms) == len(set(terms))
    assert {"time_to_final", "commit_latency", "weakest_link"} <= set(terms)


@pytest.mark.slow
def test_a_dry_run_states_the_warm_up_that_the_comparison_will_have(tmp_path):
    assert "no 'measure.warm_up'" in run(tmp_path, COMPARISON, "--dry-run").out
    long_comparison = COMPARISON.replace("duration: 8 s", "duration: 70 s").replace("until: 6 s", "until: 60 s")
    assert mentions(run(tmp_path, long_comparison, "--dry-run").out, "first 6 s", "metrics")


@pytest.mark.slow
def test_the_sentences_that_an_earlier_release_stored_are_shown_with_names(tmp_path):
    run(tmp_path, FORK.partition("ask:")[0], "--strict")
    data = msgspec.json.decode((tmp_path / "runs/latest" / FILE).read_bytes(), type=RunData)
    old_text = in_every_language(lambda _: "not held: same-ledger and own-same-ledger.")
    old_data = replace(
        data,
        answer=replace(data.answer, expected=old_text),
        diagram=replace(data.diagram, title=old_text),
        must_hold=replace(data.must_hold, checks=tuple(replace(check, term="") for check in data.must_hold.checks)),
    )
    named_data = name_stored_checks(old_data)
    assert named_data.answer.expected.zh == named_data.diagram.title.en == "not held: agreement and own-same-ledger."
    assert name_stored_checks(data) is data


@pytest.mark.parametrize(
    ("expectation", "observed"),
    [
        ("violates: agreement", "the invariant was never violated"),
        ("limit: {metric: commit_latency, stat: p99, below: 1 s}", "too few for p99, which needs 1000"),
    ],
)
def test_an_unmet_expectation_says_what_was_missing(expectation, observed):
    text = f"ipchain: 1\ntitle: Unmet\noffices: 3\nduration: 5 s\nload: {{rate: 1/s}}\nexpect:\n  - {expectation}\n"
    (row,) = (row for row in ipchain.run(text).expectations if row["id"] == "check-1")
    assert observed in row["observed"]


@pytest.mark.slow
def test_compared_runs_keep_the_ids_in_json_and_a_baseline_takes_either_spelling(tmp_path):
    write(tmp_path, small=SMALL)
    run_command("run", "small", cwd=tmp_path)
    run_command("run", "small", "--set", "consensus.protocol=pbft", cwd=tmp_path)
    for key in ("model", "protocol"):
        baseline = f"small consensus.{key}=pbft"
        result = run_command("compare", "small-1", "small-1-2", "--baseline", baseline, "--json", cwd=tmp_path)
        assert json.loads(result.out)["baseline"] == "small consensus.model=pbft"
        assert "consensus.protocol" not in result.out
        assert "minus small consensus.protocol=pbft" in result.err
        assert "consensus.model" not in result.err
