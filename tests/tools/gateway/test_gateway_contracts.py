"""`contract` at running offices, through the gateway and `ipchain node file`."""

import pytest

from ipchain.errors import UsageError
from tests.support.node.dated_gateway import file, registration, start
from tests.support.node.gateway_harness import gateway_of
from tests.support.node.node_network import open_network

pytestmark = pytest.mark.slow

DAY = "2026-03-02"
SALE = {"right": "mark", "assignor": "ann", "assignee": "bob", "share": "1/4", "contract": "sale-17"}
TYPED_SALE = "assign " + " ".join(f"{key}={value}" for key, value in SALE.items())


def test_a_named_sale_takes_effect_once(tmp_path):
    with open_network(tmp_path, ("EM",)) as network:
        start(network)
        file(network, "EM", registration("mark"), DAY)

        states = [file(network, "EM", TYPED_SALE, DAY, reference)["state"] for reference in ("a", "a", "b", "b")]
        assert states == ["final", "final", "repeated", "repeated"]

        with gateway_of(network, "EM") as gateway:
            assert gateway.file("a", "assign", SALE).json["state"] == "final"
            assert gateway.file("a", "assign", SALE | {"contract": "sale-18"}).code == (409, "key-reused")
            assert gateway.file("c", "assign", SALE).json["state"] == "repeated"
            assert gateway.file("d", "assign", SALE | {"share": "1/2"}).json["reason"] == "contract-differs"
            assert [owner["share"] for owner in gateway.get("/rights/mark").json["owners"]] == ["3/4", "1/4"]


def test_an_older_edition_is_reported_before_anything_is_filed(tmp_path):
    with open_network(tmp_path, ("EM",), law="2027-04") as network:
        start(network)

        with pytest.raises(UsageError, match="2027-05"):
            file(network, "EM", TYPED_SALE, DAY, "a")
        with gateway_of(network, "EM") as gateway:
            assert gateway.file("a", "assign", SALE).code == (400, "invalid")
            assert gateway.get("/filings/a").status == 404
