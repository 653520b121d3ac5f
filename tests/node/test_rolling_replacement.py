"""The rolling restart of `docs/operate/backup-and-recovery.md`, with real offices under load.

`test_rolling_upgrade` plants the bugs that `find_faults` must find.
"""

import pytest

from tests.campaigns.rolling_replacement import DEFAULT_OFFICE_COUNTS, OFFICES, run_replacement
from tests.campaigns.rolling_upgrade import find_faults
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow


@pytest.mark.sampled_in_ci(2)
@pytest.mark.usefixtures("forked_starts")
@pytest.mark.parametrize("model", ["raft", "pbft"])
def test_the_guide_replaces_a_lost_disk_under_load_and_loses_no_filing(model, tmp_path):
    offices = OFFICES[: DEFAULT_OFFICE_COUNTS[model]]
    outcome, _ = run_replacement(tmp_path, ROOT, model, offices, "EM", has_backup=True)

    assert outcome.retries > 0
    assert find_faults(outcome) == []
