"""A filing on a past day: offices with test keys honour it, and every reply names the day that counted."""

import asyncio
import json
from datetime import UTC, date, datetime

import pytest
from msgspec import Struct, msgpack

from ipchain.office.used_references import ListedEntry
from tests.support.node.dated_gateway import file, registration, start, until_healthy
from tests.support.node.gateway_harness import API, BEARER, gateway_of, mark_named
from tests.support.node.node_network import open_network


@pytest.mark.slow
def test_an_opposition_six_months_after_a_past_filing_is_late(tmp_path):
    with open_network(tmp_path, ("EM",)) as network:
        start(network)

        filed = file(network, "EM", registration("mark-1"), "2026-03-02")
        opposed = file(network, "EM", "oppose right=mark-1 by=bob", "2026-09-01")
        late = file(network, "EM", registration("mark-2"), "2026-04-01", as_json=False)
        within_receipt = file(network, "EM", registration("mark-3"), "2026-08-25")

    assert list(filed.items())[-1] == ("on", "2026-03-02")
    assert (opposed["state"], opposed["reason"], opposed["on"]) == ("refused", "window-closed", "2026-09-01")
    assert "The legal date that counted is 2026-09-01, not 2026-04-01." in late
    assert within_receipt["on"] == "2026-08-25"


@pytest.mark.slow
@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize("law", ["", "2026-12", "2027-01"])
def test_the_gateway_names_the_day_that_counted_also_after_a_restart(tmp_path, law):
    with open_network(tmp_path, ("US",), law=law) as network:
        network.start("US")
        with gateway_of(network, "US") as gateway:
            days = []
            for key, day in (("first", "2026-03-02"), ("second", "2025-03-02")):
                headers = {**BEARER, "Idempotency-Key": key, "Prefer": "wait=30"}
                answer = gateway.ask("POST", f"{API}/acts/register?on={day}", json.dumps(mark_named(key)), headers)
                days.append(answer.json["on"])
            assert days == ["2026-03-02", "2026-03-02"]
            file(network, "US", registration("third"), "2026-06-01")

            network.kill("US")
            network.start("US")
            gateway.until_healthy()

            assert gateway.get("/filings/second").json["on"] == "2026-03-02"
            assert file(network, "US", registration("second"), "2025-03-02", "second")["on"] == "2026-03-02"


@pytest.mark.slow
def test_an_office_that_notes_the_day_names_today(tmp_path):
    """`notes_day` is what real keys give."""

    async def file_in_the_past(network):
        async with network.run_in_process("EM", notes_day=True):
            await until_healthy(network)
            return await asyncio.to_thread(file, network, "EM", registration("mark-1"), "2020-03-02")

    before = datetime.now(UTC).date()
    with open_network(tmp_path, ("EM",)) as network:
        reply = asyncio.run(file_in_the_past(network))

    assert before <= date.fromisoformat(reply["on"]) <= datetime.now(UTC).date()


def test_version_0_3_and_this_one_read_each_others_entries():
    class Released(Struct, array_like=True):
        body: bytes
        outcome: str
        reason: str
        height: int
        index: int

    released = Released(b"body", "final", "", 3, 1)
    assert msgpack.decode(msgpack.encode(released), type=ListedEntry).counted_on is None
    assert msgpack.decode(msgpack.encode(ListedEntry(b"body", "final", "", 3, 1, 739_000)), type=Released) == released
