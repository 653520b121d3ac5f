"""A running office says "not known" where the answer of a simulation would."""

import pytest

from tests.support.node.gateway_harness import gateway_of, mark_named
from tests.support.node.key_commands import typed
from tests.support.node.node_network import open_network

pytestmark = pytest.mark.slow


def read(network, gateway, office, right):
    """Return the lines of `node show`, and the gateway's state, owners in law and reasons."""
    shown = typed(network, "node", "show", office, right, "--data", network.data(office))
    assert shown.returncode == 0, shown.stderr
    document = gateway.get(f"/rights/{right}").json
    (register,), (in_law,) = document["registers"], document["owners_in_law"]
    return shown.stdout, register["state"], in_law["owners"], [row["reason"] for row in document["outside_scope"]]


def test_a_status_is_not_known_at_an_office_without_a_file(tmp_path):
    with open_network(tmp_path, ("NZ",)) as network:
        network.start("NZ")
        with gateway_of(network, "NZ") as gateway:
            gateway.file("filing", "register", mark_named("nova"))
            lines, *facts = read(network, gateway, "NZ", "nova")

    assert facts == ["unknown", None, ["status-unknown"]]
    assert "NZ  status not known. " in lines
    assert "NZ  last on the ledger: filed since " in lines
