"""A sample of the campaign that runs each cell of the harmonisation table as a file of its own."""

from functools import cache

import pytest

from tests.campaigns.harmonisation_cells import find_faults, list_cells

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
