"""The sizes that simulations count with are those of real frames and stores."""

import sqlite3
from contextlib import closing

import pytest

from ipchain.foundation.encoding import encode
from ipchain.foundation.trace.meter import ByteMeter
from ipchain.ledger.transaction import SignedTransaction
from ipchain.node.mqtt.connection import build_topics
from ipchain.node.storage.tables import TABLES
from ipchain.office.footprint import FRAME_BYTES, PACKET_BYTES, PAGE_BYTES, StoreGrowthTracker
from ipchain.office.messages import SubmissionRecord
from ipchain.simulator.live.processes.mqtt_packets import encode_publish


def test_a_packet_has_the_frame_and_the_topic_of_a_broadcast():
    frame = bytes(FRAME_BYTES + 7)

    assert len(encode_publish(build_topics("run", "EM", ("EM", "JP")).broadcast_topic, frame)) == PACKET_BYTES + 7


@pytest.mark.slow
@pytest.mark.parametrize("sizes", [(1,), (300,), (2_000,), (3_900,), (4_100,), (9_000,), (30_000,), (2_100, 40, 5_000)])
def test_a_store_grows_as_sqlite_lays_out_its_pages(sizes):
    meter = ByteMeter()
    counted = StoreGrowthTracker(meter, "EM")
    with closing(sqlite3.connect(":memory:")) as database:
        database.execute(f"PRAGMA page_size = {PAGE_BYTES}")
        database.execute(TABLES["records"])
        database.execute(TABLES["seals"])
        for place in range(1, 2_000):
            record = SubmissionRecord(SignedTransaction(bytes(sizes[place % len(sizes)]), bytes(64)))
            counted.add(place, record)
            row = (place, 2, bytes(32), bytes(32))
            database.execute("INSERT INTO records VALUES (?, ?, ?, ?, ?)", (*row, encode(record)))
            database.execute("INSERT INTO seals VALUES (?, ?, ?, ?)", row)
        (pages,) = database.execute("PRAGMA page_count").fetchone()

    assert meter.sum_bytes("EM", [(0, 2_000)]) == pytest.approx(pages * PAGE_BYTES, rel=0.04)
    assert meter.sum_bytes("EM", [(0, 1)]) == meter.sum_bytes("JP", [(0, 2_000)]) == 0
