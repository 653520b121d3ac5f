"""Framing on the control socket: messages are batched, complete and ordered."""

import asyncio

import pytest

from ipchain.node.control_messages import FrameReader, FrameWriter, TooLong


class Wire:
    """A transport that records each write."""

    def __init__(self):
        self.writes = []

    def write(self, data):
        self.writes.append(data)

    def is_closing(self):
        return False


def framed(*bodies):
    return b"".join(len(body).to_bytes(4, "big") + body for body in bodies)


def test_words_come_whole_wherever_the_bytes_are_cut():
    bodies = [b"one", b"", b"three" * 9]
    data = framed(*bodies)
    for cut in range(len(data) + 1):
        incoming = FrameReader(100)
        assert [*incoming.feed(data[:cut]), *incoming.feed(data[cut:])] == bodies


def test_a_word_that_is_too_long_is_refused_before_it_is_there():
    incoming, heard = FrameReader(5), []
    with pytest.raises(TooLong, match="at most 5 bytes, this one 6"):
        heard.extend(incoming.feed(framed(b"12345") + b"\0\0\0\6"))


def test_what_is_said_in_one_turn_leaves_together():
    async def play():
        wire = Wire()
        outgoing = FrameWriter(wire)
        outgoing.write(b"a")
        outgoing.write(b"b")
        assert wire.writes == []
        await asyncio.sleep(0)
        outgoing.write(b"c")
        outgoing.flush()
        await asyncio.sleep(0)
        return wire.writes

    assert asyncio.run(play()) == [b"ab", b"c"]
