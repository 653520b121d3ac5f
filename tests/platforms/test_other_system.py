"""Without the names that only POSIX has, everything but real offices works, with the same hashes."""

import pytest

from tests.campaigns.other_system import QUICK, differences


@pytest.mark.slow
def test_runs_comparisons_and_the_pytest_plugin_need_no_posix(tmp_path):
    assert list(differences([], tmp_path, QUICK)) == []
