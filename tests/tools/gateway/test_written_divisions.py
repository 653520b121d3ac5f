"""The gateway and `ipchain node file` name every division that an entry wrote."""

import pytest
from msgspec import Struct, json, msgpack

from ipchain.office.used_references import ListedEntry
from ipchain.tools.gateway.answers import Entry
from tests.support.node.dated_gateway import file, registration, start
from tests.support.node.gateway_harness import gateway_of
from tests.support.node.node_network import open_network

DAY = "2026-03-02"
PARTIAL_SALE = "assign right=nova assignor=ann assignee=bob part_of=25"


def sell(seller, buyer, **scope):
    return {"right": "nova", "assignor": seller, "assignee": buyer, **scope}


@pytest.mark.slow
def test_every_reply_lists_the_written_divisions_also_after_a_restart(tmp_path):
    with open_network(tmp_path, ("EM",)) as network:
        start(network)
        filed = file(network, "EM", f"{registration('nova')} nice_classes=9,25", DAY)
        divided = file(network, "EM", PARTIAL_SALE, DAY, "divided")
        with gateway_of(network, "EM") as gateway:
            bought_back = gateway.file("back", "assign", sell("bob", "ann", part_of=[25])).json
            refused = gateway.file("refused", "assign", sell("bob", "cem", part_of=[25])).json
            sold = gateway.file("sold", "assign", sell("ann", "cem")).json

            network.kill("EM")
            network.start("EM")
            gateway.until_healthy()
            entries = [entry for block in gateway.get("/blocks?from=1").json["items"] for entry in block["entries"]]
            assert gateway.get("/filings/sold").json == sold
            assert "nova, nova/2" in gateway.ask("GET", "/").text
            assert [right["divisions"] for right in gateway.get("/rights").json["items"]] == [["nova/2"], []]
        retried = file(network, "EM", PARTIAL_SALE, DAY, "divided", as_json=False)

    assert "rights" not in filed
    assert divided["rights"] == sold["rights"] == ["nova", "nova/2"]
    assert (bought_back["right"], bought_back["rights"]) == ("nova", ["nova/2"])
    assert (refused["state"], "rights" in refused) == ("refused", False)
    assert entries[-3:] == [bought_back, refused, sold]
    assert "nova, nova/2" in retried


def test_version_0_6_and_this_one_read_each_others_entries():
    class Released(Struct, array_like=True):
        body: bytes
        outcome: str
        reason: str
        height: int
        index: int
        counted_day: int

    released = Released(b"body", "final", "", 3, 1, 739_000)
    listed = ListedEntry(b"body", "final", "", 3, 1, 739_000, ("nova", "nova/2"))
    from_released_office = msgpack.decode(msgpack.encode(released), type=ListedEntry)

    assert msgpack.decode(msgpack.encode(listed), type=Released) == released
    assert b"rights" not in json.encode(Entry.from_listing(from_released_office))
