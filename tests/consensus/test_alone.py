"""A sole member is a quorum by itself, and must make progress without any message."""

from dataclasses import replace

import pytest
from timed_table import MS, TimedTable

from ipchain.consensus.catalogue import MODELS

LATE = 120_000 * MS


@pytest.mark.parametrize("records", range(1, 8))
@pytest.mark.parametrize("model", MODELS)
def test_the_only_member_goes_on_after_a_crash_behind_any_record(model, records):
    """Found by drawn schedule 58098: under Tendermint a vote was counted only when another one came."""
    table = TimedTable(1, replace(MODELS[model].settings(), block_size=1))
    (office,) = table.offices
    table.start()
    table.records_left[office] = records
    entries = [table.file() for _ in range(8)]
    table.run(LATE, until=lambda: not table.places[office].up)
    assert not table.places[office].up
    table.start()
    for entry in entries:
        table.file(entry=entry)

    assert table.run(LATE, until=lambda: table.all_done(*entries))
