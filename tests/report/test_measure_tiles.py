"""A run's measures as tiles: what is marked, what is never 0, and that they follow the terminal's clauses."""

import pytest

import ipchain
from ipchain.report.measure_tiles import build_measure_tiles
from ipchain.scenario.loader import load
from ipchain.sentences.catalogue import load_section
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.support.wording.sentences import wording

pytestmark = pytest.mark.slow

BASE = {"ipchain": 1, "title": "Tiles", "offices": ["EM", "GB", "JP"], "consensus": "raft", "duration": "12 s"}
FILING = {"at": "3 s", "register": {"right": "nova", "kind": "trade-mark", "at_office": "JP", "owner": "Ann"}}
ONE_FILING = {"parties": ["Ann"], "steps": [FILING]}


def build_tiles(scenario):
    tiles = build_measure_tiles(RunFacts(run(scenario)))
    tiles_by_key = {(tile.ledger, tile.key) if tile.ledger else tile.key: tile for tile in tiles}
    assert len(tiles_by_key) == len(tiles)
    return tiles_by_key


def build_tiles_with(**keys):
    return build_tiles(ipchain.load(BASE | keys).value)


def test_the_demo_has_the_measures_of_all_three_topics():
    tiles = build_tiles(load("tour"))
    assert [(tile.value.en, tile.label.en) for tile in tiles.values()] == [
        ("4.4 s", wording("tile-label.time-of-few", metric="commit latency")),
        ("4.4 s", wording("tile-label.with-worst-office", label="downtime", office="CA", length="8 s")),
        ("1", wording("tile-label.leader-changes", count=1)),
        ("9 of 9", wording("tile-label.requests-committed")),
        (
            wording("tile-value.effective-targets", effective=3, total=5),
            wording("tile-label.effective-targets", total=5, count=3),
        ),
        ("0 days", wording("tile-label.slowest")),
        ("1 of 3", wording("tile-label.effective-at", office="UKIPO")),
        ("1 of 1", wording("tile-label.motions", count=1)),
        ("3 of 4 votes", wording("tile-label.needs")),
        ("2 offices", wording("tile-label.block-together")),
    ]
    assert all(tile.label.zh and not tile.label.zh.isascii() for tile in tiles.values())


def test_what_was_not_measured_has_no_number():
    tiles = build_tiles_with()
    for key in ("time_to_final", "requests", "effective_share", "motions"):
        assert not tiles[key].has_value
        assert not any(map(str.isdigit, tiles[key].value.en))


def test_a_wait_that_never_ended_is_a_lower_bound():
    tiles = build_tiles_with(**ONE_FILING, faults=[{"at": "2 s", "crash": ["EM", "GB"]}])
    assert tiles["time_to_final"].value.en == "at least 9 s"
    assert (tiles["requests"].value.en, tiles["requests"].label.en) == ("0 of 1", "committed, 1 pending")


def test_a_failed_limit_marks_only_the_tile_of_its_metric():
    limits = [
        {"id": "slow-enough", "limit": {"metric": "downtime", "below": "1 min"}},
        {"id": "instant", "limit": {"metric": "commit_latency", "stat": "max", "below": "1 ms"}},
    ]
    tiles = build_tiles_with(**ONE_FILING, expect=limits)
    assert {key: tile.failed_limit for key, tile in tiles.items() if tile.failed_limit} == {"time_to_final": "instant"}


def test_each_of_several_ledgers_has_its_own_tiles_and_the_links_have_theirs():
    tiles = build_tiles(load("stolen-signers"))
    assert (tiles["west", "motions"].value.en, tiles["east", "motions"].value.en) == ("No motions", "1 of 1")
    assert tiles["recognised"].label.en == "acts recognised, of 1 answered"


def test_one_of_several_ledgers_says_that_its_outcomes_cover_all():
    tiles = build_measure_tiles(RunFacts(run(load("stolen-signers"))).ledgers["west"])
    (outcomes,) = (tile for tile in tiles if tile.key == "effective_share")
    assert outcomes.label.en.endswith(", on all ledgers")


def test_each_tile_rewords_a_clause_of_the_terminal_or_is_known_as_its_own():
    clause_keys = {*load_section("en", "measures"), *load_section("en", "run-summary")}
    label_keys = set(load_section("en", "tile-label"))
    assert label_keys - clause_keys == {"warm-up", "effective-targets", "effective-at", "effect-unknown"}
    assert set(load_section("en", "tile-value")) <= label_keys
