"""A slice of `random_disk_faults.py`: disk faults within the bound lose no final entry, under every model."""

import pytest
from random_disk_faults import play

from ipchain.consensus.catalogue import MODELS


@pytest.mark.parametrize("seed", range(3))
@pytest.mark.parametrize("model", MODELS)
def test_ill_disks_within_the_bound_break_no_promise(model, seed):
    assert play(model, seed) == []
