"""One real power cut for each way in which a broker can be out of reach; `broker_outages.py 50` plays fifty."""

import subprocess
import sys

import pytest

from tests.support.requirements import require


@pytest.mark.slow
@pytest.mark.sampled_in_ci(2)
@pytest.mark.parametrize(("rounds", "filings"), [(2, 9), (5, 27)])
def test_offices_that_start_before_their_broker_is_reachable_join_by_themselves(rounds, filings):
    for tool in ("mosquitto", "ip", "mount", "namespaces"):
        require(tool)
    command = [sys.executable, "-m", "tests.campaigns.broker_outages", str(rounds), "--outage", "0", "--within", "inf"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)

    assert done.returncode == 0, done.stdout + done.stderr
    assert f"; {filings} filings verified" in done.stdout
