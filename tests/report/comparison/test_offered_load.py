"""A comparison says when its options differ in offered load, and then claims no gain in throughput."""

import json
import re

import pytest

import ipchain
from ipchain.cli.app import main
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

HEAD = "ipchain: 1\ntitle: Scale\noffices: 4\nconsensus: hub\nduration: 12 s\n"
LOAD = "load: {rate: 0.5/s, until: 10 s}\n"
NOTE, _ = wording("compared.loads-differ", rates="RATES").split("RATES")
GAIN = re.compile(r"throughput in entries per second (rose|fell)|factor")


def compare(lines, metrics="throughput"):
    return ipchain.compare(ipchain.load(f"{HEAD}{lines}\ncompare: {{seeds: 1-2, metrics: [{metrics}]}}\n"), jobs=1)


def list_sentences(answer):
    return " ".join(sentence.en for sentence in (*answer.sentences, *answer.differences, *answer.unknown))


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    "lines",
    [
        LOAD + "sweep: {offices: [10, 4]}",
        LOAD + "sweep: {offices: [4, 10]}\nask: {metric: throughput}",
        "load: {id: filings, rate: 1/s, until: 10 s}\nsweep: {load.filings.rate: [0.5/s, 2/s]}",
        "load: {id: filings, rate: 20/s, until: 3 s, clients: 1}\nsweep: {load.filings.clients: [1, 4]}",
    ],
    ids=["fewer offices", "question", "rate", "clients"],
)
def test_no_change_of_the_load_is_a_change_of_throughput(lines):
    answer = compare(lines).answer
    assert NOTE in str(answer)
    assert "no clear difference" not in str(answer)
    assert not GAIN.search(list_sentences(answer))


def test_different_loads_are_a_caveat_if_throughput_is_not_compared():
    answer = compare(LOAD + "sweep: {offices: [4, 10]}", "commit_latency").answer
    assert NOTE not in str(answer)
    assert NOTE in list_sentences(answer)


def test_a_shared_rate_is_the_same_load_although_the_arrivals_differ():
    comparison = compare("load: {rate: 2/s, share: equal, until: 10 s}\nsweep: {offices: [4, 10]}")
    assert len(set(comparison.summary()["offered_load"])) == 2
    assert NOTE not in list_sentences(comparison.answer)


def test_a_faster_ledger_gains_throughput_from_the_same_closed_loop_clients():
    lines = "load: {rate: 20/s, until: 5 s, clients: 1}\nsweep: {consensus.block_interval: [1 s, 100 ms]}"
    answer = compare(lines).answer
    assert NOTE not in list_sentences(answer)
    assert "throughput in entries per second rose" in str(answer)


def test_stored_runs_are_marked_too(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "scale.ipchain.yaml").write_text(HEAD + LOAD)
    for count in ("4", "10"):
        main(["run", "scale.ipchain.yaml", "--set", f"offices={count}", "--runs", count, "-q"])
    capsys.readouterr()

    folders = [str(path.parent) for count in ("4", "10") for path in (tmp_path / count).glob("scale*/summary.json")]
    assert main(["compare", *folders, "--metrics", "throughput,messages_per_block.OrderedBatch", "--json"]) == 0
    figures = json.loads(capsys.readouterr().out)["figures"]
    assert [figure["differences"][0]["offered_load_differs"] for figure in figures] == [True, False]
