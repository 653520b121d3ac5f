"""What works with one ledger works with several: comparisons, tables, moments, holdings and fuzzing."""

import csv

import pytest

import ipchain
from ipchain.api.errors import NoSuchName
from ipchain.api.export import table
from ipchain.foundation.trace import CertificateIssued, EntryExecuted
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import examine, parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.simulator.comparisons.workers import WorkerPool
from ipchain.simulator.runner import run
from ipchain.tools.search.fuzz.campaign import play, variant_of
from ipchain.tools.search.shrinking.shrink import shrink
from tests.support.cli import commands
from tests.support.interop.title_moves import MOVED, MOVES, broken, faults, halt, link, motion, sale
from tests.support.interop.two_ledgers import EXTENDED, FILED, INPUTS, outcomes, scenario_of, steps, text_of
from tests.support.wording.sentences import mentions

MARKS = """\
Application number,Mark,Status,Filing date,Expiry date,Owner,Territory,Nice classes
7,AURORA,Registered,2020-01-01,2030-01-01,Ann,MT,29
"""
SHARED = "ledgers: {west: {offices: [EM, MT, EE]}, east: {offices: [JP, KR, SG, EE], consensus: authority}}"


@pytest.mark.slow
def test_a_comparison_over_consensus_has_two_cells(tmp_path):
    code, said, _ = commands.ipchain(
        "run", str(INPUTS / "compare-consensus-crashes.ipchain.yaml"), "--seeds", "1", "--jobs", "1", cwd=tmp_path
    )
    (folder,) = (tmp_path / "runs").glob("compare-*")

    assert code == 0, said
    assert "same trace hash" in commands.ipchain("run", str(folder), "--jobs", "1", cwd=tmp_path).out
    assert commands.ipchain("export", str(folder), "--out", "tables", cwd=tmp_path).code == 0
    with (tmp_path / "tables" / "runs.csv").open(encoding="utf-8") as rows:
        assert [row["consensus"] for row in csv.DictReader(rows)] == ["raft", "hub"]


@pytest.mark.slow
@pytest.mark.parametrize(
    "variants",
    [
        {"consensus": "{a: {model: raft, heartbeat: 100 ms}, b: hub}"},
        {"governance": "{a: {quota: 51 %}, b: rotating-chair}"},
        {
            "consensus": "{a: raft, b: hub}",
            "ledgers": "{a: {west: {offices: [EM, MT, EE]}, east: {offices: [JP, KR, SG]}}}",
        },
    ],
    ids="+".join,
)
def test_the_resolved_file_of_a_comparison_has_the_same_cells(variants):
    written = ", ".join(f"{key}: {value}" for key, value in variants.items())
    axes = ", ".join(f"{key}: [a{', b' * ('b:' in value)}]" for key, value in variants.items())
    scenario = scenario_of(SHARED, f"variants: {{{written}}}", f"compare: {{axes: {{{axes}}}, seeds: 1-2}}")
    again, problems = parse(dump_resolved_yaml(scenario), scenario.name)

    assert again is not None, [one.text() for one in problems]
    assert [cell.ledgers for cell in load_all_cells(again)] == [cell.ledgers for cell in load_all_cells(scenario)]


@pytest.mark.slow
def test_export_writes_the_rows_of_every_ledger_and_the_packets(tmp_path):
    result = ipchain.run(scenario_of(MOVES))
    code, said, _ = commands.ipchain("export", str(result.save(tmp_path)), "--out", "tables", cwd=tmp_path)

    def column(table, name):
        with (tmp_path / "tables" / f"{table}.csv").open(encoding="utf-8") as rows:
            return [row[name] for row in csv.DictReader(rows)]

    assert code == 0, said
    assert column("offices", "ledger") == ["west"] * 3 + ["east"] * 3
    assert set(column("events", "ledger")) == {"", "west", "east"}
    assert (column("packets", "kind")[0], column("packets", "receiver")[0]) == ("title", "east")
    assert (len(column("requests", "ledger")), len(column("packets", "kind"))) == (
        len(result.requests),
        len(table(result, "packets")),
    )


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("signatures", ["ideal", "ed25519"])
def test_a_moment_shows_where_the_title_was(signatures):
    story = steps(FILED, "{rotate-key: {at_office: MT}}", MOVED.replace("id: out", "id: out, at: 10 s"))
    forged = faults("{at: 9 s, for: 4 s, relay: {link: bridge, what: forging}}")
    result = ipchain.run(scenario_of(SHARED, story, forged), signatures=signatures)

    def title(moment, office):
        return result.at(moment).office(office).state.right("mark").title

    assert [title(moment, "EM") for moment in ("9 s", "12 s", "39 s")] == ["here", "moving", "elsewhere"]
    assert title("39 s", "east/EE") == result.parts["east"].at("39 s").office("EE").state.right("mark").title == "here"
    assert (
        list(result.at("1 s").offices) == list(result.ledgers) == ["EM", "MT", "west/EE", "east/EE", "JP", "KR", "SG"]
    )
    assert len(result.ledger("JP")) == len(result.parts["east"].ledgers["JP"])
    assert (set(result.right("mark").statuses), len(result.right("mark").history) > 0) == ({"EM", "JP"}, True)
    assert len(result.scorecard) == sum(len(part.scorecard) for part in result.parts.values())
    with pytest.raises(NoSuchName, match="west/EE"):
        result.ledger("EE")


def with_marks(folder, *pieces, marks=MARKS):
    (folder / "marks.csv").write_text(marks, encoding="utf-8")
    (folder / "held.ipchain.yaml").write_text(text_of(*pieces), encoding="utf-8")
    return examine(folder / "held.ipchain.yaml")


@pytest.mark.slow
@pytest.mark.parametrize(
    ("holdings", "country", "codes", "facts"),
    [
        ("{EE: marks.csv}", "MT", ["E413"], ("EE", "several ledgers")),
        ("{EE: {files: marks.csv, ledger: west}}", "MT", [], ()),
        ("{EM: {files: marks.csv, ledger: east}}", "EE", ["E413"], ("EM", "not", "member", "'east'")),
        ("{EM: {files: marks.csv, ledger: north}}", "MT", ["E412"], ("north",)),
        ("{EM: marks.csv}", "JP", ["W630"], ("JP", "outside", "'west'")),
    ],
)
def test_holdings_belong_to_one_ledger(holdings, country, codes, facts, tmp_path):
    _, problems = with_marks(tmp_path, SHARED, f"holdings: {holdings}", marks=MARKS.replace("MT", country))

    assert [one.code for one in problems] == codes
    assert all(mentions(problem.message, *facts) for problem in problems)


@pytest.mark.slow
def test_shrinking_keeps_only_the_ledgers_and_links_that_the_failure_needs():
    scenario = scenario_of(
        "duration: 30 s",
        "ledgers: {west: {offices: [EM, MT]}, east: {offices: [JP, KR]}, north: {offices: [EE, SG]}}",
        link("hash-lock").replace("}]", "}, {id: spare, between: [west, north]}]"),
        steps(FILED, MOVED, *motion("idle", "at: 4 s", "decision: upgrade, reopens: spare", "EE", "SG")),
        faults(halt("west", "taken"), "{at: 2 s, for: 3 s, relay: {link: spare, what: silent}}"),
    )
    small = shrink(scenario, where=WorkerPool(1))
    again, _ = parse(small.body, "small")

    assert (small.check, small.shrunk_size.steps, small.shrunk_size.faults) == ("one-title", 2, 1)
    assert ([one.name for one in again.ledgers], len(again.links)) == (["west", "east"], 1)
    assert broken(run(again))["one-title"] == "one-title.lock"


LOAD = "load: [{{id: work, register: {{kind: design}}, rate: 1/s, until: 15 s, {}}}]"


@pytest.mark.sampled(5)
@pytest.mark.parametrize(
    ("keys", "more", "code"),
    [
        ("mix: {register: 1, extend: 1}", "", "E203"),
        ("to: [JP]", "", "E209"),
        ("ledger: west, mix: {register: 1, extend: 1}, to: [JP]", "links: []", "E412"),
        ("ledger: west, mix: {register: 1, move: 1}, to: [JP]", link("hash-lock"), "E412"),
        ("ledger: west, mix: {register: 1, move: 1}, to: [MT]", "", "E412"),
    ],
)
def test_a_load_that_cannot_cross_gets_one_error(keys, more, code):
    assert [one.code for one in parse(text_of("steps: []", LOAD.format(keys), more), "load")[1]] == [code]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize("varied", [(), (7,)])
def test_fuzz_adds_faults_to_every_ledger_and_link_of_a_scenario(varied, tmp_path):
    (tmp_path / "two.ipchain.yaml").write_text(text_of(MOVES), encoding="utf-8")
    schedules = [variant_of(str(tmp_path / "two.ipchain.yaml"), (seed, *varied)) for seed in range(3)]

    assert {fault.ledger for one in schedules for fault in one.faults} == {"west", "east", ""}
    for one in schedules:
        played = play(one)
        assert (played.breaches, "one-title" in played.tested) == ((), True)
        assert play(parse(dump_resolved_yaml(one), one.name)[0]).digest == played.digest


# ---- what the fuzzer found ----------------------------------------------------------------------


@pytest.mark.slow
def test_an_office_that_two_ledgers_designate_at_once_answers_both():
    first = "{at: 10 s, extend: {right: mark, at_office: JP, to: [SG]}}"
    second = (sale("sale", "EM", "at: 10 s"), "{extend: {right: mark, at_office: EM, to: [SG]}}")
    circle = "links: [{id: bridge, between: [west, east]}, {between: [east, north]}, {between: [west, north]}]"
    silent = faults("{at: 9 s, for: 10 s, relay: {link: bridge, what: silent}}")
    ledgers = "ledgers: {west: {offices: [EM, MT]}, east: {offices: [JP, KR]}, north: {offices: [EE, SG]}}"

    assert broken(run(scenario_of(ledgers, circle, steps(FILED, EXTENDED, first, *second), silent))) == {}


@pytest.mark.slow
def test_a_designation_that_came_too_late_is_withdrawn_although_years_of_silence_had_protected_it():
    story = steps(FILED, EXTENDED, "{at: 8 s, jump: 6 years}", sale("sale", "JP", "at: 30 s"))
    result = run(scenario_of(link(), story, faults("{at: 1 s, for: 15 s, relay: {link: bridge, what: silent}}")))

    assert (broken(result), outcomes(result)["extend"][0]) == ({}, "refused")


@pytest.mark.slow
def test_a_certificate_for_goods_that_two_ledgers_hand_on_at_once_is_of_its_own_ledgers_entry():
    """The news from `west` stands in one block with the entry of KR, and behind it."""
    certify = "{{id: {0}, at: 21 s, certify: {{right: mark, at_office: {0}, goods: batch, to: ben}}}}"
    slow = "ledgers: {west: {offices: [EM, MT, EE]}, east: {offices: [JP, KR, SG], consensus: {block_interval: 5 s}}}"
    block = "{at: 20 s, register: {right: other, kind: design, at_office: JP, owner: ben}}"
    story = steps(FILED, EXTENDED.replace("JP", "KR"), block, *map(certify.format, ("EM", "KR")))
    east = run(scenario_of(story, slow)).parts["east"].trace
    ((_, issued),) = east.only(CertificateIssued)

    assert {one.reference for _, one in east.only(EntryExecuted) if one.entry == issued.entry} == {"KR"}


@pytest.mark.slow
def test_a_title_that_is_back_before_the_news_of_its_arrival_gets_a_new_version():
    assert play(variant_of("ledgers", (100126,))).broken == ()


@pytest.mark.slow
def test_a_relayer_does_not_try_an_expelled_office_again_and_again():
    assert play(variant_of("ledgers", (202165,))).broken == ()
