"""A result names what limited it: disk, processor, full blocks, refused load or closed-loop clients."""

import json

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.foundation.names import SECOND
from ipchain.report.answers.compose import build_answer
from ipchain.simulator.facts.bottlenecks import list_bottlenecks
from ipchain.simulator.facts.lost_load import find_refused_load, measure_held_back_share
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.paths import ROOT
from tests.support.wording.sentences import as_clause, pattern, wording

INPUTS = ROOT / "tests/simulator/inputs"
MODELS = ("hub", "raft", "authority", "pbft", "tendermint", "hotstuff")
LAN = {"profile": "lan"}


def build_file(model, rate, seconds=12, consensus=(), load=(), **more):
    return {
        "ipchain": 1,
        "title": "What limits it?",
        "offices": 4,
        "duration": f"{seconds} s",
        "consensus": {"model": model, **dict(consensus)},
        "load": [{"register": {"kind": "trade-mark"}, "rate": f"{rate} / s", "share": "equal", **dict(load)}],
        **more,
    }


def run_facts(file):
    return RunFacts(run(ipchain.load(file).value, measured=False, keep_messages=False))


def find_resources(facts):
    return {bottleneck.resource for bottleneck in list_bottlenecks(facts)}


def read_outputs(folder):
    """Read the Markdown, HTML and JSON of a result, without the escapes of Markdown."""
    return [(folder / name).read_text().replace("\\", "") for name in ("summary.md", "report.html", "summary.json")]


def run_comparison(path, tmp_path):
    assert main(["run", str(path), "--jobs", "1", "--runs", str(tmp_path / "runs")]) == 0
    return tmp_path / "runs" / path.name.removesuffix(".ipchain.yaml")


def compare_protocols(file, tmp_path):
    variants = {"consensus": {model: {**file["consensus"], "model": model} for model in ("raft", "pbft")}}
    plan = {"axes": {"consensus": ["raft", "pbft"]}, "seeds": 1}
    path = tmp_path / "protocols.ipchain.yaml"
    path.write_text(json.dumps({**file, "variants": variants, "compare": plan}))
    return run_comparison(path, tmp_path)


# ---- processor and disk -------------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("interval", "delay", "resources"), [("0 s", "1 ms", {"disk"}), ("1 s", "1 ms", set()), ("0 s", "150 ms", set())]
)
def test_a_busy_disk_is_named_only_if_its_syncs_set_the_pace(interval, delay, resources):
    network = {"disk": "50 ms", "delay": delay}
    file = build_file("hub", 50, 4, {"block_interval": interval}, {"at_offices": ["QM"]}, network=network)
    assert find_resources(run_facts(file)) == resources


@pytest.mark.slow
def test_saturated_processors_are_named_in_the_overload():
    result = ipchain.run(INPUTS / "overload-without-bottleneck.ipchain.yaml")
    assert [bottleneck.resource for bottleneck in result.bottlenecks] == ["processor"] * 4
    assert result.answer.topic == "overload"
    assert result.bottlenecks[0].name.en[1:] in result.answer.sentences[1].en


@pytest.mark.slow
@pytest.mark.parametrize("costs", [{}, {"costs": {"execute": "1 ms"}}])
def test_a_slow_disk_is_named_in_the_overload(costs):
    """Tendermint decides one block at a time, so group commit cannot merge the syncs of several."""
    blocks = {"block_size": 1, "block_interval": "20 ms"}
    facts = run_facts(build_file("tendermint", 40, 12, blocks, network={**LAN, "disk": "100 ms"}, **costs))
    answer = build_answer(facts)

    assert find_resources(facts) == {"disk"}
    assert answer.topic == "overload"
    assert list_bottlenecks(facts)[0].name.en[1:] in answer.sentences[1].en


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_pipelined_blocks_share_the_syncs_of_a_slow_disk(model):
    blocks = {"block_size": 1, "block_interval": "20 ms"}
    facts = run_facts(build_file(model, 8, 20, blocks, network={**LAN, "disk": "100 ms"}))

    assert find_resources(facts) == {"disk"}
    assert build_answer(facts).topic != "overload"


@pytest.mark.slow
def test_only_the_disk_that_a_fault_slows_is_named():
    fault = {"at": "2 s", "for": "10 s", "disk": {"office": "QN", "what": "slow"}}
    facts = run_facts(build_file("pbft", 40, 15, network={"disk": "5 ms"}, faults=[fault]))
    assert [(bottleneck.resource, bottleneck.office) for bottleneck in list_bottlenecks(facts)] == [("disk", "QN")]


def test_a_sync_that_a_crash_aborts_saturates_no_disk():
    file = build_file("hub", 8, 6, network={"disk": "5 s"}, faults=[{"at": "1500 ms", "crash": "all"}])
    assert find_resources(run_facts(file)) == set()
    assert find_resources(run_facts({**file, "faults": []})) == {"disk"}


# ---- full blocks --------------------------------------------------------------------------------


@pytest.mark.sampled(6)
@pytest.mark.parametrize("model", MODELS)
def test_full_blocks_are_named_with_both_settings(model):
    (bottleneck,) = list_bottlenecks(run_facts(build_file(model, 4, 10, {"block_size": 1})))
    assert bottleneck.resource == "blocks"
    assert "block_size" in bottleneck.remedy.en
    assert "block_interval" in bottleneck.remedy.zh


@pytest.mark.slow
def test_blocks_that_are_full_in_bytes_do_not_ask_for_a_larger_block_size():
    (bottleneck,) = list_bottlenecks(run_facts(build_file("pbft", 20, load={"size": "20 KB"})))
    assert "160 KiB" in bottleneck.name.en
    assert "block_interval" in bottleneck.remedy.en
    assert "block_size" not in bottleneck.remedy.en


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("pace", "rate", "settings"),
    [
        ("network", 20, {}),
        ("disk", 8, {"network": {**LAN, "disk": "100 ms"}}),
        ("processor", 30, {"network": LAN, "costs": {"sign": "10 ms", "execute": "10 ms"}}),
    ],
)
def test_full_blocks_behind_slow_rounds_name_the_slowest_part_of_a_round(pace, rate, settings):
    facts = run_facts(build_file("hotstuff", rate, 12, {"block_size": 1, "block_interval": "0 s"}, **settings))
    (remedy,) = (bottleneck.remedy.en for bottleneck in list_bottlenecks(facts) if bottleneck.resource == "blocks")
    assert pattern(f"answer.blocks-pace-{pace}").search(remedy)


@pytest.mark.slow
def test_an_outage_is_not_counted_as_a_time_of_full_blocks():
    outage = [{"at": "8 s", "for": "15 s", "crash": ["QO", "QP"]}]
    (bottleneck,) = list_bottlenecks(run_facts(build_file("pbft", 4, 50, {"block_size": 1}, faults=outage)))
    assert bottleneck.periods == 2
    assert bottleneck.saturated_us < 35 * SECOND


@pytest.mark.slow
def test_a_run_names_full_blocks_in_every_output(tmp_path):
    result = ipchain.run(build_file("pbft", 25, consensus={"block_size": 10}))
    assert result.bottlenecks[0].remedy.en in result.answer.sentences[1].en
    assert all("consensus.block_size" in text for text in read_outputs(result.save(tmp_path)))


@pytest.mark.slow
def test_a_comparison_names_full_blocks_in_every_output(tmp_path, capsys):
    folder = compare_protocols(build_file("pbft", 6, 8, {"block_size": 2}, ask={"metric": "throughput"}), tmp_path)
    assert all("consensus.block_size" in text for text in (capsys.readouterr().out, *read_outputs(folder)))


# ---- closed loops and refusals ------------------------------------------------------------------


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("client_link", [{}, {"clients": {"delay": "1 ms"}}])
def test_the_held_back_share_is_that_of_the_requests_that_were_not_sent(client_link):
    outage = [{"at": "10 s", "for": "40 s", "crash": ["QO", "QP"]}]
    blocks = {"block_interval": "10 ms"}
    facts = run_facts(build_file("raft", 8, 70, blocks, {"clients": 1}, faults=outage, network=LAN, **client_link))

    assert measure_held_back_share(facts) == pytest.approx(1 - len(facts.requests.by_id) / (8 * 70), abs=0.05)
    assert measure_held_back_share(facts) > 0.5
    assert any(pattern("answer.load-held-back").search(remark.en) for remark in build_answer(facts).remarks)


@pytest.mark.slow
def test_a_comparison_says_that_clients_held_back_requests(tmp_path):
    markdown, page, summary = read_outputs(compare_protocols(build_file("raft", 20, load={"clients": 1}), tmp_path))
    assert "load.clients" in markdown
    assert "load.clients" in page
    assert all(cell["held_back_load"]["share"] > 0.5 for cell in json.loads(summary)["cells"])


@pytest.mark.slow
def test_the_refused_share_and_its_reason_are_found():
    load = {"register": {"kind": "patent"}, "model": "evenly-spaced", "until": "1 s"}
    refusal = find_refused_load(run_facts(build_file("hub", 4, 3, load=load, offices=["EM", "GB", "JP", "US"])))
    assert (refusal.share, refusal.code, refusal.offices.en) == (0.25, "kind-not-kept", "EUIPO")


@pytest.mark.slow
def test_a_comparison_names_the_refused_load_in_every_output(tmp_path, capsys):
    folder = run_comparison(INPUTS / "refused-load.ipchain.yaml", tmp_path)
    assert pattern("compared.load-refused").search(" ".join(capsys.readouterr().out.split()))
    assert all(as_clause(wording("reasons.kind-not-kept")) in text for text in read_outputs(folder))


# ---- healthy runs -------------------------------------------------------------------------------

HEALTHY = {
    "a light load": (2, 6, {}, {}, {}),
    "near the capacity of the blocks": (8, 30, {"block_size": 10}, {}, {}),
    "blocks of one entry": (1, 40, {"block_size": 1, "block_interval": "0 s"}, {}, {}),
    "a disk with time to spare": (4, 12, {}, {}, {"network": {"disk": "50 ms"}, "costs": {"execute": "5 ms"}}),
    "clients that seldom wait": (4, 20, {}, {"clients": 50}, {}),
}


@pytest.mark.sampled_in_ci(5)
@pytest.mark.sampled(30)
@pytest.mark.parametrize("model", MODELS)
@pytest.mark.parametrize("case", HEALTHY)
def test_a_healthy_run_names_nothing(model, case):
    rate, seconds, consensus, load, more = HEALTHY[case]
    facts = run_facts(build_file(model, rate, seconds, consensus, load, **more))
    assert (list_bottlenecks(facts), find_refused_load(facts), measure_held_back_share(facts)) == ((), None, 0)


@pytest.mark.slow
def test_a_healthy_comparison_names_nothing(tmp_path):
    summary = json.loads((compare_protocols(build_file("raft", 4), tmp_path) / "summary.json").read_text())
    limits = [cell[key] for cell in summary["cells"] for key in ("bottleneck", "refused_load", "held_back_load")]
    assert limits == [None] * 6
