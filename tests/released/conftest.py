from functools import cache

import pytest

from tests.support.released.stored_ledgers import open_release


@pytest.fixture(scope="session")
def scenarios_of(tmp_path_factory):
    """Give the scenarios of a release by name. Tests share them, because loading costs more than replaying."""
    return cache(lambda release: open_release(release, tmp_path_factory.mktemp(release)))
