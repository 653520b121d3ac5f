"""Flow control between two offices, on a simulated line."""

from collections import deque
from random import Random

import pytest

from ipchain.node.mqtt import pacing
from ipchain.node.mqtt.pacing import HEADER, MAGIC, PIECE, Pacer
from ipchain.node.wire.kinds import CLIENT, CONSENSUS
from ipchain.node.wire.limits import MAX_FRAME_BYTES

LARGE = Random(1).randbytes(MAX_FRAME_BYTES)


class Line:
    """From AU to EM, which has announced a slow line. `busy_s` is how long each packet occupied it."""

    def __init__(self, kbit=256, delay_s=0.05):
        self.bytes_per_s, self.delay_s = kbit * 125, delay_s
        self.now, self.packets, self.arrived, self.busy_s = 0, deque(), [], []
        self.au = Pacer(lambda _, packet: self.packets.append((self.em, "AU", packet)))
        self.em = Pacer(lambda _, packet: self.packets.append((self.au, "EM", packet)))
        self.em.tick(0, is_slow=True)
        self.deliver()

    def put(self, frame, traffic=CONSENSUS):
        self.au.put("EM", traffic, frame, {frame}, self.now)

    def deliver(self):
        while self.packets:
            assert len(self.packets) == 1
            receiver, sender, packet = self.packets.popleft()
            self.busy_s.append(len(packet) / self.bytes_per_s)
            self.now += self.busy_s[-1] + self.delay_s
            self.arrived += filter(None, [receiver.receive(sender, packet, self.now)])


@pytest.mark.parametrize("kbit", [64, 256, 2000])
@pytest.mark.parametrize("delay_s", [0.001, 0.1])
def test_large_frames_use_half_of_the_line_or_more_and_never_block_it_for_long(kbit, delay_s):
    line = Line(kbit, delay_s)
    frames = [LARGE[cut:] for cut in range(4)] * 2
    for half in (frames[:4], frames[4:]):
        for frame in half:
            line.put(frame)
        line.deliver()

    assert line.arrived == frames
    assert max(line.busy_s) < 0.5
    assert sum(line.busy_s) > 0.45 * line.now


def test_consensus_overtakes_relayed_entries_and_small_frames_share_a_piece():
    line = Line()
    line.put(LARGE, CLIENT)
    line.put(b"one")
    line.put(b"two")
    line.deliver()

    assert line.arrived == [b"onetwo", LARGE]


def test_a_retransmission_is_sent_only_after_the_original_has_arrived():
    line = Line()
    for _ in range(2):
        line.put(LARGE)
        line.put(LARGE)
        line.deliver()

    assert line.arrived == [LARGE, LARGE]


def test_a_full_queue_drops_the_newest_frames():
    line = Line()
    for cut in range(6):
        line.put(LARGE[cut:])
    line.deliver()

    assert (line.arrived, line.au.dropped_count) == ([LARGE[cut:] for cut in range(4)], 2)


def test_a_lost_piece_costs_the_queue_but_does_not_block_later_frames():
    line = Line()
    line.put(LARGE)
    line.packets.clear()
    line.au.tick(line.now + pacing.ACK_TIMEOUT_S + 1, is_slow=False)
    assert not line.au.is_sending("EM", CONSENSUS)
    line.put(LARGE)
    line.deliver()

    assert (line.arrived, line.au.dropped_count) == ([LARGE], 1)


def test_only_peers_that_answered_lately_are_sent_pieces():
    line = Line()
    assert (line.em.is_paced("AU"), line.em.is_paced("RU")) == (True, False)
    line.em.tick(line.now + pacing.AGREEMENT_LASTS_S + 1, is_slow=True)
    assert not line.em.is_paced("AU")


@pytest.mark.parametrize(
    "packet",
    [
        MAGIC,
        HEADER.pack(MAGIC, 9, 0, 0, 1) + b"x",
        HEADER.pack(MAGIC, pacing.ACK, 0, 0, 0),
        HEADER.pack(MAGIC, PIECE, 3, 0, 1) + b"x",
        HEADER.pack(MAGIC, PIECE, 0, 1, 2) + b"x",
        HEADER.pack(MAGIC, PIECE, 0, 0, 1) + b"xx",
        HEADER.pack(MAGIC, PIECE, 0, 0, len(LARGE) + 1) + LARGE + b"x",
    ],
    ids=["short", "type", "unasked", "class", "gap", "overlong", "too large"],
)
def test_a_malformed_packet_delivers_nothing_and_harms_nothing(packet):
    line = Line()
    assert line.em.receive("AU", packet, 0) == b""
    line.deliver()
    line.put(LARGE)
    line.deliver()

    assert line.arrived == [LARGE]


def test_only_frames_of_several_pieces_make_a_line_busy():
    line = Line()
    line.put(b"small")
    line.deliver()
    assert max(line.au.last_transfer_at, line.em.last_transfer_at) < 0
    line.put(LARGE)
    line.deliver()
    assert line.now - 1 < line.em.last_transfer_at < line.au.last_transfer_at == line.now
