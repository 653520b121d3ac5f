"""A sample of the campaign that runs each cell of the harmonisation table as a file of its own."""

from functools import cache

import pytest
from msgspec.structs import replace

from tests.campaigns.harmonisation_cells import find_faults, keep_assumptions, list_cells, read_assumptions

pytestmark = pytest.mark.slow


@cache
def index_cells(office):
    return {cell.name: cell for cell in list_cells([office])}


@pytest.mark.sampled_in_ci(5)
@pytest.mark.parametrize(
    "name", ["jp-patent-license", "us-trade-mark-assign", "au-trade-mark-license", "ep-patent-license"]
)
def test_a_cells_amendment_is_enough_and_no_part_of_it_is(name):
    assert list(find_faults(index_cells(name[:2].upper())[name])) == []


def test_a_planted_amendment_that_is_too_small_or_too_large_is_found():
    american = index_cells("US")["us-trade-mark-assign"]
    japanese = index_cells("JP")["jp-trade-mark-assign"]
    both = read_assumptions(american.scenario)
    too_small = replace(american, label="A", scenario=keep_assumptions(american.scenario, both[:1]))
    too_large = replace(japanese, label="A + B", scenario=keep_assumptions(japanese.scenario, both))

    assert list(find_faults(too_small)) == ["us-trade-mark-assign: its file is not enough"]
    assert list(find_faults(too_large)) == [f"jp-trade-mark-assign: the part {(both[0],)} is enough"]
