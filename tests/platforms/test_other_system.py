"""Without the names that only POSIX has, a run has the same hash. The campaign tries the other commands."""

import sys

import pytest

import ipchain
from tests.campaigns.other_system import System


@pytest.mark.slow
def test_a_run_needs_no_posix(tmp_path):
    system = System([sys.executable], tmp_path, is_stripped=True)

    code, output = system.run("ipchain run one.ipchain.yaml")

    assert code == 0, output
    assert system.hashes() == {ipchain.run(system.folder / "one.ipchain.yaml").trace_hash}
