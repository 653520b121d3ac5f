"""The part of MQTT that the proxy parses (MQTT 3.1.1, sections 2.2, 3.1 and 3.3)."""

import pytest

from ipchain.simulator.live.processes.mqtt_packets import (
    CONNECT,
    PUBLISH,
    MalformedPacket,
    MqttPacket,
    PacketReader,
    disable_keep_alive,
    encode_puback,
    encode_publish,
    parse_publish,
)


@pytest.mark.parametrize("length", [0, 100, 127, 128, 16_383, 16_384, 300_000])
def test_a_stream_is_cut_into_its_packets_wherever_the_network_cut_it(length):
    stream = encode_publish("run/from/EM/all", bytes(length)) + encode_puback(7) + encode_publish("run/to/RU/EM", b"x")
    whole = list(PacketReader().feed(stream))
    packets, pieces = PacketReader(), []
    step = max(1, len(stream) // 97)
    for start in range(0, len(stream), step):
        pieces += packets.feed(stream[start : start + step])
    assert pieces == whole
    assert b"".join(packet.header + packet.body for packet in pieces) == stream
    assert [packet.type for packet in whole] == [PUBLISH, 4, PUBLISH]
    assert parse_publish(whole[0]) == ("run/from/EM/all", bytes(length), 0)


def test_a_numbered_publish_tells_its_number():
    # Quality 1, 17 bytes: topic `a/b`, number 258, payload.
    packet = MqttPacket(b"\x32\x11", b"\x00\x03a/b\x01\x02ten bytes.")
    assert parse_publish(packet) == ("a/b", b"ten bytes.", 258)
    assert encode_puback(258) == b"\x40\x02\x01\x02"


def test_the_keep_alive_of_a_connect_is_turned_off():
    # MQTT, level 4, a clean session, 60 seconds, the name `EM`.
    connect = MqttPacket(b"\x10\x0e", b"\x00\x04MQTT\x04\x02\x00\x3c\x00\x02EM")
    assert connect.type == CONNECT
    assert disable_keep_alive(connect) == b"\x10\x0e\x00\x04MQTT\x04\x02\x00\x00\x00\x02EM"


def test_what_is_no_mqtt_is_refused():
    with pytest.raises(MalformedPacket):
        list(PacketReader().feed(b"G\xff\xff\xff\xff\xff"))
    with pytest.raises(MalformedPacket):
        parse_publish(MqttPacket(b"\x30\x03", b"\x00\x09a"))
