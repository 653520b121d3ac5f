"""One real power cut for each way in which a broker can be out of reach; `broker_outages.py 50` plays fifty."""

import subprocess
import sys

import pytest

from tests.support.requirements import require


@pytest.mark.slow
def test_offices_that_start_before_their_broker_is_reachable_join_by_themselves():
    for tool in ("mosquitto", "ip", "mount", "namespaces"):
        require(tool)
    command = [sys.executable, "-m", "tests.campaigns.broker_outages", "5", "--outage", "0", "--within", "inf"]
    done = subprocess.run(command, capture_output=True, text=True, check=False)

    assert done.returncode == 0, done.stdout + done.stderr
    assert "27 filings verified" in done.stdout
