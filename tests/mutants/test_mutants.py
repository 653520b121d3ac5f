"""A slice of the kill table: mistakes that are found at once, and harmless changes that nobody may report."""

import json
import subprocess
import sys
from importlib import import_module

import pytest

from tests.campaigns import kill_table
from tests.campaigns.kill_table import HARMLESS, LISTS, RECORD, read_known_seeds, totals
from tests.support.mutants import law_mutants, settings_mutants
from tests.support.mutants.harnesses import HARNESSES
from tests.support.mutants.judges import JUDGES, hunted, shown
from tests.support.mutants.mutant import Mutant, edited
from tests.support.mutants.registry import ALL, BY_ID, CONTROLS, HELD_OUT, REPORTED
from tests.support.paths import ROOT

PAGE = ROOT / "docs/project/fuzzer-internals.md"

QUICKLY_FOUND = (
    "R31", "R30", "R33", "m33", "m39", "m48", "m60", "m61", "H20", "m73", "m84", "m88", "m93", "m95", "m96", "m97",
    "m92", "A02", "R28", "D01", "D03",
)  # fmt: skip
FIRST_SEEDS = {"m39": 31, "m60": 7, "R28": 4, "D01": 13}
"""If a change of the generator moves a mistake, the search goes on from there."""


@pytest.mark.sampled(11)
@pytest.mark.parametrize("mutant", [BY_ID[one] for one in QUICKLY_FOUND], ids=lambda one: one.says)
def test_a_planted_mistake_breaks_a_guarantee_that_forbids_it(mutant):
    with pytest.MonkeyPatch.context() as patches:
        mutant.plant(patches)
        # The audit may notice it in an earlier schedule, and must not stand in for the guarantee.
        first = FIRST_SEEDS.get(mutant.id, 0)
        results = (shown(mutant.judge, mutant.models[0], seed)[0] for seed in range(first, first + 20))
        assert any(set(broken) & set(mutant.fires) for broken in results)


MOVED_SEEDS = {
    "D02 hub": 18, "D04 hub": 82, "D05 hub": 39, "D06 hub": 63, "H05 tendermint": 102, "H28 tendermint": 2,
    "m06 raft": 19, "m17 raft": 1, "m39 pbft": 31, "m44 pbft": 4, "m55 hotstuff": 98,
}  # fmt: skip
"""Today's generator shows these mutants later than the stored table says."""


@pytest.mark.slow
@pytest.mark.parametrize("part", range(3))
def test_the_search_finds_every_mutant_within_a_thousand_schedules(part, tmp_path):
    """A search from seed 0 would end at the known seed or before it. There are three parts for workers to share."""
    ids = {mutant.id for mutant in ALL[part::3]}
    seeds = read_known_seeds(RECORD) | MOVED_SEEDS
    record = tmp_path / "record.json"
    starts = {key: {"finds": [], "survived": seed} for key, seed in seeds.items() if key.split()[0] in ids}
    record.write_text(json.dumps(starts), encoding="utf-8")
    options = ("--only", ",".join(ids), "--no-ablation", "--jobs", "1", "--record", record, "--go-on")

    search = subprocess.run(
        (sys.executable, "-m", kill_table.__name__, *options), capture_output=True, text=True, check=False
    )

    assert search.returncode == 0, search.stdout + search.stderr
    assert {entry["mutant"] for entry in json.loads(record.read_bytes()).values()} == ids


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize(
    ("control", "model"),
    [(one, model) for one in CONTROLS for model in one.models],
    ids=lambda value: getattr(value, "says", value),
)
def test_a_harmless_change_is_not_reported(control, model):
    assert hunted(control, model, most=2, finds=1).finds == ()


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3, "slow lines-1", "frames-2")
@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("judge", [*JUDGES, *HARNESSES])
def test_where_nothing_is_planted_no_judge_sees_anything(judge, seed):
    model = "raft" if judge in {"questions", "questions and clocks"} else "pbft"

    assert shown(judge, model, seed)[0] == ()


def list_mutants():
    """Find them in their modules, so that a new list cannot be forgotten."""
    mutants = list(BY_ID.values())
    for file in sorted(ROOT.glob("tests/support/mutants/*_mutants.py")):
        for value in vars(import_module(f"tests.support.mutants.{file.stem}")).values():
            if isinstance(value, tuple):
                mutants += [mutant for mutant in value if isinstance(mutant, Mutant)]
    return list({mutant.plant: mutant for mutant in mutants}.values())


@pytest.mark.slow
def test_every_mutant_still_applies_to_the_code():
    mutants = list_mutants()
    assert {"F01", "G01", "W01"} <= {mutant.id for mutant in mutants}

    stale = []
    for mutant in mutants:
        with pytest.MonkeyPatch.context() as patches:
            try:
                mutant.plant(patches)
            except (AssertionError, AttributeError) as error:
                stale.append(f"{mutant.id}: {error}")
            else:
                assert patches._setattr or patches._setitem, mutant.id
    assert stale == []


@pytest.mark.parametrize(("right", "wrong"), [("no such text", ""), ("return", "return no_such_name,")])
def test_a_mutant_whose_text_or_names_are_gone_does_not_apply(right, wrong, monkeypatch):
    with pytest.raises(AssertionError, match="no longer"):
        edited(list_mutants, right, wrong)(monkeypatch)


def test_every_mutant_has_an_id_of_its_own_and_guarantees_to_break():
    assert len(BY_ID) == len(ALL) + len(CONTROLS) + len(REPORTED) + len(HELD_OUT)
    assert all(one.fires and one.models for one in ALL)


def test_every_mutant_was_tested_and_the_documentation_gives_the_result():
    record = json.loads(RECORD.read_text(encoding="utf-8"))

    assert set(record) == {f"{one.id} {model}" for one in (*ALL, *CONTROLS) for model in one.models}
    tested, found, _, _ = totals(record)
    assert found == tested
    page = PAGE.read_text(encoding="utf-8")
    assert f"There are {len(ALL)} mutants" in page
    assert f"all {found} searches succeed" in page
    assert [key for key, entry in record.items() if entry["mutant"] in HARMLESS and entry["finds"]] == []


def test_the_reported_mutants_come_from_thirty_different_reports():
    mutants, record = LISTS[2]
    tested, _, _, _ = totals(json.loads(record.read_text(encoding="utf-8")))

    assert tested == len({mutant.origin for mutant in mutants}) == 30


SEEDS_OF_LAW_MUTANTS = {
    "W02": 24, "W03": 21, "W05": 0, "W06": 16, "W07": 12, "W12": 2, "W14": 32, "W31": 47, "W32": 21, "W33": 7,
    "W34": 2, "W41": 24, "W51": 0, "W52": 0,
}  # fmt: skip
"""The first seed that shows each. If a change of the generator moves it, the search goes on from there."""


@pytest.mark.slow
@pytest.mark.parametrize(("name", "known_seed"), SEEDS_OF_LAW_MUTANTS.items(), ids=SEEDS_OF_LAW_MUTANTS)
def test_a_mistake_of_law_is_found_in_a_story_that_holds_without_it(name, known_seed):
    mutant = next(one for one in law_mutants.MUTANTS if one.id == name)
    with pytest.MonkeyPatch.context() as patches:
        mutant.plant(patches)
        seed, broken = law_mutants.first_seed(range(known_seed, 300), mutant.fires, *mutant.models)

    assert set(broken) & set(mutant.fires)
    assert law_mutants.first_seed([seed], None, *mutant.models) is None


@pytest.mark.slow
@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize("mutant", settings_mutants.MUTANTS, ids=lambda one: one.says)
def test_a_mistake_about_settings_is_found_in_a_schedule_that_holds_without_it(mutant):
    with pytest.MonkeyPatch.context() as patches:
        mutant.plant(patches)
        seed, broken = settings_mutants.first_seed(range(settings_mutants.MOST_SEEDS))

    assert set(broken) & set(mutant.fires)
    assert settings_mutants.first_seed([seed]) is None


@pytest.mark.slow
def test_a_mutant_is_taken_out_again():
    hunted(BY_ID["R31"], "raft", most=1, finds=1)

    assert hunted(CONTROLS[0], "raft", most=2, finds=1).finds == ()
