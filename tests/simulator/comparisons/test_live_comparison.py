"""A comparison whose runs are live is never taken for the same as another."""

from datetime import UTC, datetime

import pytest

from ipchain.report.comparison.folder import read_comparison, save_comparison
from ipchain.report.provenance import Invocation
from ipchain.simulator.comparisons.comparison import compare
from ipchain.simulator.comparisons.finished_runs import RunCache
from tests.support.simulator.small_comparison import small

pytestmark = pytest.mark.slow


@pytest.fixture(scope="module")
def cache(tmp_path_factory):
    return RunCache(tmp_path_factory.mktemp("shelf") / "runs.jsonl")


@pytest.fixture(scope="module")
def cells():
    return [cell.choice for cell in small().compare.cells if "near" in cell.name]


def played(cells, cache, **how):
    return compare(small(), cells=cells, seeds=[1], cache=cache, transport="memory", speed="max", **how)


def test_it_is_filed_as_live_and_another_one_goes_beside_it(cells, cache, tmp_path):
    def file(comparison):
        return save_comparison(
            comparison, tmp_path, Invocation(("ipchain",), datetime.now(UTC), 1), "ipchain run small"
        )

    first = file(played(cells, cache))
    assert first.summary.made_from.transport == "memory"
    assert "not reproducible" in first.summary.note
    assert b"not reproducible bit by bit" in (first.folder / "report.html").read_bytes()
    assert read_comparison(first.folder).transport == "memory"
    assert file(played(cells, cache)).folder == first.folder
    assert file(played(cells, cache, fresh=True)).folder != first.folder
