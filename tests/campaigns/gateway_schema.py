"""Schemathesis with all its checks, against a gateway that this script starts on loopback.

    pip install schemathesis
    python -m tests.campaigns.gateway_schema --max-examples 50 --seed 1

Every flag is one of `schemathesis run`. It fails too if an office has ended, or the gateway has logged an error.
"""

import subprocess
import sys
import tempfile
from pathlib import Path

from tests.support.node.gateway_harness import API, TOKEN, gateway_of, list_logged_errors, mark_named
from tests.support.node.node_network import open_network

OFFICES = ("AU", "EM", "RU")

if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch, open_network(Path(scratch), OFFICES) as network:
        for office in OFFICES:
            network.start(office)
        with gateway_of(network, "EM") as gateway:
            gateway.file("first", "register", mark_named("0"))
            words = ("run", f"{gateway.address}{API}/openapi.json", "--checks", "all")
            command = (Path(sys.executable).with_name("schemathesis"), *words, "-H", f"Authorization: Bearer {TOKEN}")
            code = subprocess.run([*command, *sys.argv[1:]], cwd=scratch, check=False).returncode
            errors = list_logged_errors(gateway)
            errors += [f"{office} has ended" for office in OFFICES if network.processes[office].poll() is not None]
    print(*errors, sep="\n")
    sys.exit(code or bool(errors))
