"""An upgrade from the last release in the order of `docs/operate/upgrade.md`: a slice of `rolling_upgrade`."""

import subprocess

import pytest

from tests.campaigns.rolling_upgrade import LAST_RELEASE, extract_commit, find_faults, run_upgrade
from tests.support.paths import ROOT
from tests.support.requirements import require

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def old_release(tmp_path_factory):
    lookup = subprocess.run((require("git"), "cat-file", "-e", LAST_RELEASE), cwd=ROOT, check=False)
    if lookup.returncode:
        pytest.skip("needs the repository's history")
    return extract_commit(LAST_RELEASE, tmp_path_factory.mktemp("old"))


@pytest.mark.usefixtures("forked_starts")
def test_an_upgrade_under_load_loses_no_filing_and_keeps_the_order_after_the_vote(tmp_path, old_release):
    outcome = run_upgrade(tmp_path, old_release, "raft", filings=3)
    assert (outcome.retries > 0, find_faults(outcome)) == (True, [])

    blocks = outcome.ledgers["EM"]
    lost = outcome._replace(acknowledged={**outcome.acknowledged, "lost": {"state": "pending"}})
    moved = outcome._replace(acknowledged={"EM-0": {"state": "final", "block": 0}})
    doubled = outcome._replace(ledgers=dict.fromkeys(outcome.ledgers, blocks * 2))
    forked = outcome._replace(ledgers={**outcome.ledgers, "EM": [*blocks, {"entries": []}]})
    reordered = outcome._replace(ledgers=dict.fromkeys(outcome.ledgers, blocks[::-1]))
    assert all(map(find_faults, (lost, moved, doubled, forked, reordered)))
