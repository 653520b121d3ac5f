"""A slice of the runs of each release gives its trace hash under that release's law. `trace_hashes.py` plays all."""

import pytest
from msgspec.structs import replace
from trace_hashes import PINNED, RELEASED, listed, scenario_files, trace_hash

from ipchain.encoding import size_bytes
from ipchain.interop.certificate import Certificate

CHOSEN = {
    "e59e4f6": (
        "leader-crash raft 1",
        "members-change pbft 2",
        "stolen-key hotstuff 3",
        "forgetful-disk tendermint 4",
        "two-votes authority 5",
        "opposition-mix hub 1",
    ),
    "1de8584b": (
        "leader-crash pbft 1",
        "cross-office-transfer hub 1",
        "licence-record-matrix hub 1",
        "priority-race hub 1",
        "office-joins raft 1",
        "title-in-transit members+sender 1",
    ),
    "02b1c81b": ("priority-race hub 1", "draw-3 hub 3", "draw-3 pbft 2", "draw-3 ledgers 2"),
    "2027-02": ("priority-race hub 1", "late-refusal hub 1"),
}


@pytest.fixture(scope="module")
def files(tmp_path_factory):
    return {release: scenario_files(release, tmp_path_factory.mktemp(release)) for release in PINNED}


def changed(release, runs, files):
    known = listed(release)
    return [run for run in runs if trace_hash(run, files[release], release) != known[run]]


@pytest.mark.parametrize(("release", "run"), [(release, run) for release in PINNED for run in CHOSEN[release]])
def test_a_run_has_its_released_hash(files, release, run):
    assert not changed(release, [tuple(run.split())], files)


@pytest.mark.parametrize(("release", "every"), [("02b1c81b", 8), ("2027-02", 16)])
def test_a_slice_of_the_cases_has_its_released_hashes(files, release, every):
    cases = {name for name, file in files[release].items() if file.parts[-3] == "cases"}
    runs = [run for run in listed(release) if run[0] in cases]
    assert len(runs) == len(cases) > 200
    assert not changed(release, runs[::every], files)


def test_every_twenty_fifth_drawn_story_has_its_released_hash(files):
    runs = [run for run in listed("02b1c81b") if run[0] == "story"]
    assert len(runs) == 250
    assert not changed("02b1c81b", runs[::25], files)


def test_a_planted_change_of_the_law_is_found(files, monkeypatch):
    monkeypatch.setitem(PINNED, "02b1c81b", "2026-12")
    run = ("priority-race", "hub", "1")
    found = trace_hash(run, files["02b1c81b"], "02b1c81b")
    assert found.isalnum(), found
    assert found not in listed("02b1c81b").values()


def test_cable_cut_differs_from_the_first_release_only_in_the_size_of_its_certificate(files, monkeypatch):
    run = ("cable-cut", "raft", "1")
    released = (RELEASED / "e59e4f6" / "hashes.txt").read_text(encoding="utf-8")
    assert not changed("e59e4f6", [run], files)

    monkeypatch.setattr(Certificate, "size_bytes", property(lambda one: size_bytes(replace(one, vouchers=())) - 1))
    assert " ".join((*run, trace_hash(run, files["e59e4f6"], "e59e4f6"))) in released.splitlines()
