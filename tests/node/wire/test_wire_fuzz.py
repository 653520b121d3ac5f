"""A fixed slice of the fuzzing campaign, and proof that the campaign sees what it looks for.

The whole of it: python -m tests.campaigns.wire_fuzz 1000000
"""

import time
import tracemalloc
from random import Random

import msgpack
import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.node.wire import checks, prescan
from ipchain.node.wire.fields import FIELDS
from ipchain.node.wire.frame import MAX_PAYLOAD_BYTES
from ipchain.node.wire.inbox import Envelope
from ipchain.node.wire.reasons import Reason, WireError
from ipchain.node.wire.replay_window import ReplayWindow
from tests.campaigns import wire_fuzz
from tests.support.node.wire_harness import INSTANCE, KIND_OF, PEER, WireHarness
from tests.support.node.wire_samples import SAMPLES, plain
from tests.support.node.wire_strategies import ANY_MESSAGE


def held(seen):
    assert seen["findings"] == []
    assert seen["growth_bytes"] < wire_fuzz.MOST_GROWTH
    return seen


@pytest.mark.slow
def test_ten_thousand_frames_find_nothing():
    """Each fault that is planted below shows within a thousand."""
    seen = held(wire_fuzz.fuzz(10_000))

    assert set(seen["sources"]) == {"structure", "golden", "resealed", "raw", "elsewhere"}
    assert seen["answers"]["let through"] > 200, "also what is right must come by, or nothing is tested"
    unreached = {str(reason) for reason in Reason} - set(seen["answers"])
    # These need a past, which the campaign takes care not to have; the depth of 17 arrays is rarely hit by chance.
    assert unreached <= {
        "muted", "budget", "duplicate", "old-sequence", "own-frame", "own-key-elsewhere", "epoch", "depth",
    }  # fmt: skip
    assert set(seen["through"]) >= {kind.name for kind in KIND_OF.values()} - {"new-view", "decided"}


@pytest.mark.slow
def test_an_input_is_the_same_whatever_came_before_it():
    """So that a finding can be repeated alone."""

    def inputs(numbers):
        target = wire_fuzz.Target("pbft")
        drawn = (wire_fuzz.frame_for(target, Random(f"{wire_fuzz.SEED}:{number}"), number) for number in numbers)
        return dict(zip(numbers, drawn, strict=True))

    alone, after_others = inputs(range(900, 1_000)), inputs(range(1_000))
    assert alone == {number: after_others[number] for number in alone}
    assert alone == inputs(range(999, 899, -1))


# ---- the campaign sees what it looks for --------------------------------------------------------


def raises(*_, **_named):
    raise ValueError("planted")


def slow(*_):
    """Three times the limit: in work on a slow processor, in processor time on a fast one."""
    until_ns = time.thread_time_ns() + 3 * wire_fuzz.MOST_US * 1_000
    for _ in range(3 * wire_fuzz.MOST_US // wire_fuzz.YARDSTICK_US):
        wire_fuzz.yardstick()
    while time.thread_time_ns() < until_ns:
        wire_fuzz.yardstick()


def bare_decode(standing, look):
    """As `checks.decode`, but what the decoder raises goes on upwards."""
    look.message = standing.decoders[look.kind.message].decode(look.payload)


def with_instead(check, *instead):
    """The checks with one of them replaced, or left out."""
    place = checks.CHECKS.index(check)
    return (*checks.CHECKS[:place], *instead, *checks.CHECKS[place + 1 :])


@pytest.mark.slow
@pytest.mark.sampled_in_ci(7)
@pytest.mark.parametrize(
    ("where", "name", "instead", "inputs", "told"),
    [
        (prescan, "count_payload_values", raises, 300, "ValueError: planted"),
        (ReplayWindow, "mark_used", raises, 300, "ValueError: planted"),
        (checks, "CHECKS", with_instead(checks.decode, bare_decode), 300, "ValidationError"),
        (checks, "CHECKS", with_instead(checks.canonical), 1_000, "not canonical"),
        (checks, "CHECKS", with_instead(checks.ranges), 1_000, "out of its range"),
        (checks, "CHECKS", (*checks.CHECKS, slow), 40, "took"),
        (checks, "CHECKS", (*checks.CHECKS, lambda *_: "because"), 300, "closed list"),
    ],
    ids=["scan raises", "memory raises", "decoder raises", "not canonical", "no ranges", "slow", "other reason"],
)
def test_a_planted_fault_is_found_at_once(monkeypatch, where, name, instead, inputs, told):
    monkeypatch.setattr(where, name, instead)
    seen = wire_fuzz.fuzz(inputs)

    assert any(told in finding["what"] for finding in seen["findings"])


@pytest.mark.slow
def test_a_planted_leak_is_seen(monkeypatch):
    kept = []
    seen_before = ReplayWindow.check_replay

    def hoard(self, header, frame, **named):
        kept.append(b"x" * 1_000_000)
        return seen_before(self, header, frame, **named)

    monkeypatch.setattr(ReplayWindow, "check_replay", hoard)
    assert wire_fuzz.fuzz(1_100)["growth_bytes"] > wire_fuzz.MOST_GROWTH


# ---- attacks with a right signature: a member of the consortium is hostile ----------------------

ROOM = MAX_PAYLOAD_BYTES
BOMBS = {
    "a tower of arrays": b"\x91" * ROOM,
    "a tower of wide arrays": b"\xdd\x00\x03\x00\x00" * (ROOM // 5),
    "doubling arrays": b"\x92" * ROOM,
    "a quarter of a million zeros": b"\xdd" + (ROOM - 5).to_bytes(4) + bytes(ROOM - 5),
    "a quarter of a million empty maps": b"\xdd" + (ROOM - 5).to_bytes(4) + b"\x80" * (ROOM - 5),
    "a quarter of a million empty arrays": b"\xdd" + (ROOM - 5).to_bytes(4) + b"\x90" * (ROOM - 5),
    "as many values as are allowed": b"\xdc\x1f\xff" + bytes(8_191),
    "as many empty binaries as are allowed": b"\xdc\x1f\xff" + b"\xc4\x00" * 8_191,
    "four billion elements": b"\xdd\xff\xff\xff\xff" + bytes(1_000),
    "one long binary": b"\xc6\x00\x03\x00\x00" + bytes(196_608),
    "one text that is not UTF-8": b"\xdb\x00\x03\x00\x00" + b"\xff" * 196_608,
    "a relay of as many entries as are allowed, all empty": msgpack.packb([10, [[2, b"", b""]] * 2_000]),
    "a batch of floats": msgpack.packb([10, [1.5] * 8_000]),
}


def timed(wire, frame):
    """The answer, and the microseconds of processor time it took."""
    with wire_fuzz.settled_heap():
        begun = time.thread_time_ns()
        answer = wire.open(frame)
        return answer, (time.thread_time_ns() - begun) // 1_000


@pytest.mark.sampled(13)
@pytest.mark.parametrize("name", BOMBS)
def test_a_members_bomb_is_refused_within_its_limits(name):
    """These attacks cost 0.08 to 5.7 s and up to 76 MB where nothing scans first. Here: under 50 ms and 2 MB."""
    wire = WireHarness()
    frame = wire.frame(payload=BOMBS[name], kind=KIND_OF[type(SAMPLES["relay"])])
    answer, took_us = timed(wire, frame)
    tracemalloc.start()
    WireHarness(keys=wire.keys).open(frame)
    _, peak = tracemalloc.get_traced_memory()
    tracemalloc.stop()

    assert isinstance(answer, WireError)
    assert not wire_fuzz.too_slow(took_us)
    assert peak < 2_000_000


def test_the_attacks_at_their_full_size_do_not_pass_the_first_check():
    """A mebibyte of nested arrays, as measured against the reference decoder: no frame is that long."""
    wire = WireHarness()
    for attack in (b"\xdd\x00\x00\xff\xff" * 209_715, b"\xdd\x00\x0f\xff\xfb" + b"\x80" * (1 << 20)):
        assert wire.reason(wire.frame(payload=attack, kind=KIND_OF[type(SAMPLES["relay"])])) is Reason.LENGTH
        assert wire.verified == 0


@pytest.mark.parametrize("protocol", ["raft", "pbft"])
def test_the_dearest_honest_frame_stays_below_the_limit(protocol):
    wire = WireHarness(protocol)
    entries = [[2, b"e" * 20, bytes(64)]] * 2_000
    frame = wire.frame(payload=msgpack.packb([10, entries]), kind=KIND_OF[type(SAMPLES["relay"])])
    answer, took_us = timed(wire, frame)

    assert isinstance(answer, Envelope)
    assert not wire_fuzz.too_slow(took_us)


# ---- structure-aware, with shrinking ------------------------------------------------------------

HOSTILE = st.sampled_from([value for value in wire_fuzz.HOSTILE if not isinstance(value, list | dict)])


@pytest.mark.slow
@settings(max_examples=40, deadline=None)
@given(ANY_MESSAGE, st.data())
def test_any_message_with_any_place_made_hostile_is_refused_or_is_a_right_one(message, data):
    fields = plain(message)
    path = data.draw(st.sampled_from(list(wire_fuzz.places(fields))[1:]))
    inside = fields
    for place in path[:-1]:
        inside = inside[place]
    inside[path[-1]] = data.draw(HOSTILE)
    kind = KIND_OF[type(message)]
    wire = WireHarness(kind.protocol or "pbft")
    wire.opener.current_view = 2**53
    answer = wire.open(wire.frame(payload=msgpack.packb(fields), kind=kind), PEER)

    if isinstance(answer, Envelope):
        assert plain(answer.message) == fields
        assert FIELDS[kind.message].admits(answer.message)
        assert answer.instance == INSTANCE
    else:
        assert isinstance(answer, WireError)
