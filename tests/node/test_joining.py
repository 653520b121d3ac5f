"""A slice of the campaign `joining`.

`test_rolling_upgrade` plants the bugs that `find_faults` must find.
"""

import pytest

from tests.campaigns.joining import FOUNDERS, run_joining

pytestmark = [pytest.mark.slow, pytest.mark.usefixtures("forked_starts")]


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(
    ("model", "founders", "options"),
    [
        ("raft", FOUNDERS[:1], {"up_options": "--program nats"}),
        ("raft", FOUNDERS[:1], {"is_full_member": True}),
        ("pbft", FOUNDERS, {"is_late": True}),
    ],
    ids=["through nats", "as full members", "a founder has the old file"],
)
def test_two_offices_join_under_load(model, founders, options, tmp_path):
    _, faults = run_joining(tmp_path, model, founders, **options)
    assert faults == []
