"""A running office says "not known" where the answer of a simulation would."""

import csv

import pytest

from tests.support.node.gateway_harness import gateway_of, mark_named
from tests.support.node.key_commands import typed
from tests.support.node.node_network import open_network

pytestmark = pytest.mark.slow


def sale(right, assignor, assignee):
    return {"right": right, "assignor": assignor, "assignee": assignee}


def read(network, gateway, office, right):
    """Return the lines of `node show`, and the gateway's state, owners in law and reasons."""
    shown = typed(network, "node", "show", office, right, "--data", network.data(office))
    assert shown.returncode == 0, shown.stderr
    document = gateway.get(f"/rights/{right}").json
    (register,), (in_law,) = document["registers"], document["owners_in_law"]
    return shown.stdout, register["state"], in_law["owners"], [row["reason"] for row in document["outside_scope"]]


def test_a_barred_sale_and_a_contested_one_leave_the_owner_unknown_also_after_a_restart(tmp_path):
    with open_network(tmp_path, ("DE",)) as network:
        network.start("DE")
        with gateway_of(network, "DE") as gateway:
            gateway.file("frozen", "register", mark_named("frozen"))
            gateway.file("order", "freeze", {"right": "frozen"})
            assert gateway.file("barred", "assign", sale("frozen", "ann", "bob")).json["reason"] == "frozen"
            gateway.file("sound", "register", mark_named("sound"))
            last_sound_block = gateway.file("stolen", "register", mark_named("stolen")).json["block"]
            gateway.file("forgery", "assign", sale("stolen", "ann", "fence"))
            gateway.file("forged-surrender", "surrender", {"right": "sound"})
            assert read(network, gateway, "DE", "stolen")[2] == [{"party": "fence", "share": "1/1"}]

            revocation = typed(
                network, "node", "revoke", "DE", "event", "--contested-after", str(last_sound_block),
                "--recovery", "keys/DE", "--test-keys", "--consortium", "consortium.yaml",
                "--at-window", network.data("DE"),
            )  # fmt: skip
            assert revocation.returncode == 0, revocation.stderr

            for right, reason in (("frozen", "sale-barred"), ("stolen", "title-contested")):
                lines, state, owners, reasons = read(network, gateway, "DE", right)
                assert (state, owners, reasons) == ("registered", None, [reason])
                assert "DE  owner in law not known. " in lines

        typed(network, "node", "export", "DE", "--out", tmp_path / "export", "--data", network.data("DE"))
        with (tmp_path / "export/rights.csv").open(encoding="utf-8-sig") as table:
            reasons = {row["right"]: row["not_known"] for row in csv.DictReader(table)}
        assert reasons == {"frozen": "", "sound": "register-not-shown", "stolen": ""}

        network.kill("DE")
        network.start("DE")
        shown = typed(network, "node", "show", "DE", "stolen", "--data", network.data("DE"))
        assert "DE  owner in law not known. " in shown.stdout


def test_a_status_is_not_known_at_an_office_without_a_file(tmp_path):
    with open_network(tmp_path, ("NZ",)) as network:
        network.start("NZ")
        with gateway_of(network, "NZ") as gateway:
            gateway.file("filing", "register", mark_named("nova"))
            lines, *facts = read(network, gateway, "NZ", "nova")

    assert facts == ["unknown", None, ["status-unknown"]]
    assert "NZ  status not known. " in lines
    assert "NZ  last on the ledger: filed since " in lines
