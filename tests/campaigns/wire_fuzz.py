"""Hostile frames by the million, against the wire of a listening office.

    python -m tests.campaigns.wire_fuzz 1000000
    python -m tests.campaigns.wire_fuzz 100000 --first 300000

Input number i is always the same bytes, so a finding is repeated with `1 --first i`. Five sources take turns:

structure   a message drawn from the wire's own ranges, then altered in one to three places: hostile values of every
            type, missing and doubled places, other tags, longer forms than needed; signed by a member
golden      a golden frame with bytes changed, cut, doubled or moved; signed again in one of two cases
resealed    a golden payload with bytes changed, signed by a member, so that it passes the signature
raw         random bytes, some behind a right magic or a right header
elsewhere   a right frame under another member's topic, or signed by the same key for another network

Held against every input: nothing is raised past `Opener.open`; the answer is an envelope or an error of the closed
list; no input takes 50 ms of processor time; what the office is and holds is unchanged unless the message was let
through; what was decoded is harmless by another decoder's word; what is let through is canonical, within its ranges,
and its sender's own, said here. Let-through messages go on to a replica of each
protocol, which must not raise either. Memory may grow by less than 20 MB from the first tenth of the run on.

Exit code 0 when all of it held. Coverage-guided fuzzing is not here.
"""

import argparse
import gc
import json
import os
import subprocess
import sys
import time
from collections import Counter
from contextlib import contextmanager
from copy import deepcopy
from pathlib import Path
from random import Random

import msgpack

from ipchain.consensus.catalogue import MODELS, core_factory
from ipchain.consensus.core import CoreContext
from ipchain.foundation.encoding import encode
from ipchain.foundation.random_streams import RandomStream
from ipchain.identity.roster import Roster
from ipchain.node.wire.fields import (
    FIELDS,
    ArrayRange,
    BooleanRange,
    BytesRange,
    IntegerRange,
    OfficeCodeRange,
    StructRange,
)
from ipchain.node.wire.frame import HEADER_BYTES, MAGIC, MIN_FRAME_BYTES, unpack
from ipchain.node.wire.inbox import Envelope
from ipchain.node.wire.kinds import list_message_kinds
from ipchain.node.wire.reasons import Reason, WireError
from ipchain.office.history import DecidedBlocks
from ipchain.office.mempool import Mempool
from ipchain.office.messages import Relay
from tests.support.node.wire_harness import EPOCH, INSTANCE, KIND_OF, LIAR, ME, OFFICES, PEER, WireHarness, signers
from tests.support.node.wire_samples import SAMPLES, frame_of, plain

MOST_US = 50_000
"""Of processor time, on a processor that takes `YARDSTICK_US` for the yardstick."""
YARDSTICK_US = 4_000
MOST_GROWTH = 20_000_000
STEP_US = 200_000
"""Between two inputs, so that neither budgets nor muting hide what lies behind them: 50 inputs in ten seconds."""
DEEPEST = 16
MOST_VALUES = 8_192
"""Of a payload that may be decoded, as docs/reference/wire.md promises."""
SEED = "wire-fuzz/1"


class Finding(Exception):
    """Something that should hold did not."""


def yardstick():
    """A fixed piece of work that measures the processor's current speed."""
    for _ in range(100_000):
        pass


def too_slow(took_us):
    """More than the limit, also when the processor is no faster than it is at this moment."""
    if took_us <= MOST_US:
        return False
    begun = time.thread_time_ns()
    yardstick()
    slowness = (time.thread_time_ns() - begun) / 1_000 / YARDSTICK_US
    return took_us > MOST_US * max(1, slowness)


# ---- messages from the ranges -------------------------------------------------------------------


def drawn(allowed, dice):
    """A value this range admits, as nested lists; ends more often than chance would have it."""
    match allowed:
        case IntegerRange(least, most):
            return dice.choice((least, most, dice.randint(least, min(most, 200)), dice.randint(least, most)))
        case BooleanRange():
            return dice.random() < 0.5
        case OfficeCodeRange():
            return dice.choice(OFFICES)
        case BytesRange(least, most):
            return dice.randbytes(min(most, max(least, dice.randint(0, 90))))
        case ArrayRange(OfficeCodeRange(), _, _, True):
            return sorted(dice.sample(OFFICES, dice.randint(0, len(OFFICES))))
        case ArrayRange(each, least, _):
            return [drawn(each, dice) for _ in range(max(least, dice.randint(0, 3)))]
        case StructRange(kind, ranges):
            values = {name: drawn(inner, dice) for name, inner in ranges.items()}
            if allowed.has_paired_signatures:
                values["signatures"] = [dice.randbytes(64) for _ in values["signers"]]
            return [kind.__struct_config__.tag, *values.values()]


HOSTILE = (
    None, True, False, 0, -1, 1, 127, 128, 255, 256, 65_535, 65_536, 2**31, 2**32 - 1, 2**32, 2**53, 2**53 + 1,
    2**62, 2**62 + 1, 2**63 - 1, 2**63, 2**64 - 1, -(2**63), 0.0, 1.5, float("nan"), float("inf"), "", "AU", "au",
    "\u00e9\u00e9", "A" * 40, b"", b"x" * 31, b"x" * 32, b"x" * 63, b"x" * 64, b"x" * 65, [], [[]], [[[[[]]]]],
    {}, {None: 1}, {"a": 1}, {1: 2}, [None] * 20, [0] * 300, [b""] * 5, msgpack.ExtType(5, b"abc"),
    msgpack.Timestamp(1), b"y" * 5_000,
)  # fmt: skip


def places(value, path=()):
    yield path
    if isinstance(value, list):
        for place, part in enumerate(value):
            yield from places(part, (*path, place))


def altered(value, dice):
    """A copy of the nested lists with one place changed."""
    value = deepcopy(value)
    hostile = deepcopy(dice.choice(HOSTILE))
    path = dice.choice(list(places(value)))
    if not path:
        return dice.choice((value[1:], [*value, hostile], [value], hostile, value[::-1]))
    inside = value
    for place in path[:-1]:
        inside = inside[place]
    place = path[-1]
    match dice.randrange(6):
        case 0:
            del inside[place]
        case 1:
            inside.insert(place, deepcopy(inside[place]))
        case 2:
            other = dice.randrange(len(inside))
            inside[place], inside[other] = inside[other], inside[place]
        case 3 if type(inside[place]) is int:
            inside[place] += dice.choice((-1, 1, 1 << 31, 1 << 53))
        case 4:
            inside[place] = [deepcopy(inside[place]) for _ in range(dice.choice((1, 2, 17)))]
        case _:
            inside[place] = hostile
    return value


def packed(value, dice):
    """MessagePack of it; now and then with a number or length in a longer form than needed."""
    try:
        raw = bytearray(msgpack.packb(value))
    except OverflowError:
        return dice.randbytes(20)
    if dice.random() < 0.1 and raw:
        place = dice.randrange(len(raw))
        if raw[place] < 0x80:
            raw[place : place + 1] = bytes((0xCC, raw[place]))
        elif 0x90 <= raw[place] < 0xA0:
            raw[place : place + 1] = bytes((0xDC, 0, raw[place] & 15))
    return bytes(raw)


def mutilated(raw, dice):
    """Bytes changed, cut out, put in, doubled or moved."""
    data = bytearray(raw)
    for _ in range(dice.choice((1, 1, 2, 4, 8))):
        if not data:
            break
        place = dice.randrange(len(data))
        match dice.randrange(7):
            case 0:
                data[place] ^= 1 << dice.randrange(8)
            case 1:
                data[place] = dice.randrange(256)
            case 2:
                del data[place : place + dice.choice((1, 2, 8, 64))]
            case 3:
                data[place:place] = dice.randbytes(dice.choice((1, 2, 8, 300)))
            case 4:
                data[place:place] = data[place : place + dice.choice((1, 8, 64))]
            case 5:
                data[place] = dice.choice(
                    (0x00, 0x7F, 0x80, 0x90, 0x9F, 0xC0, 0xC1, 0xC7, 0xCB, 0xCF, 0xD3, 0xDD, 0xDF)
                )
            case 6:
                data[place : place + 4] = dice.choice((b"\xff" * 4, bytes(4), b"\x7f\xff\xff\xff", b"\xdd\xff\xff\xff"))
    return bytes(data)


# ---- one protocol's ear and what stands behind it -------------------------------------------------


class Target:
    """A listening office of one protocol, and a replica that takes what it lets through."""

    def __init__(self, protocol):
        self.wire = WireHarness(protocol)
        self.protocol = protocol
        self.kinds = list_message_kinds(protocol)
        self.samples = [name for name, message in SAMPLES.items() if KIND_OF[type(message)] in self.kinds]
        self.frames = {name: frame_of(name) for name in self.samples}
        self.settle()

    def settle(self):
        """Replace the replica, so that one message does not mask later ones.

        The receiver stays, because its memory must be bounded over the whole run.
        """
        wire = self.wire
        verifier = wire.epoch_members.verifier.inner
        self.mempool = Mempool(ME, verifier)
        seat = CoreContext(
            me=ME,
            roster=Roster(wire.epoch_members.membership),
            pending=self.mempool,
            history=DecidedBlocks(None),
            signer=wire.keys[ME],
            verifier=verifier,
            dice=RandomStream(1, "fuzz"),
            recovered=(),
        )
        self.core = core_factory(MODELS[self.protocol].settings())(seat)
        self.core.start(0)

    def deliver(self, envelope, now):
        """What was let through is for the office: relayed entries to the mempool, the rest to the core."""
        if type(envelope.message) is Relay:
            for entry in envelope.message.entries:
                self.mempool.admit(now, entry)
        else:
            self.core.receive(now, envelope.sender, envelope.message)


def frame_for(target, dice, number):
    """The input with this number: where it came from, the topic, and the bytes."""
    wire = target.wire
    # Each input has its own start number, so it is never rejected as a replay.
    header = {"instance": INSTANCE + number, "sequence": dice.choice((1, 2**64 - 1, dice.randrange(1, 10_000)))}
    match dice.choices(("structure", "golden", "resealed", "raw", "elsewhere"), (40, 20, 20, 15, 5))[0]:
        case "structure":
            kind = dice.choice(target.kinds)
            value = drawn(FIELDS[kind.message], dice)
            for _ in range(dice.randint(0, 3)):
                value = altered(value, dice) if isinstance(value, list) and value else value
            payload = packed(value, dice) or b"\xc0"
            return "structure", PEER, wire.frame(payload=payload, kind=kind, **header)
        case "golden":
            frame = target.frames[dice.choice(target.samples)]
            if dice.random() < 0.5:
                frame = wire.frame(payload=frame[HEADER_BYTES:-64], kind=dice.choice(target.kinds), **header)
            return "golden", dice.choice((PEER, PEER, PEER, LIAR, "XX")), mutilated(frame, dice)
        case "resealed":
            name = dice.choice(target.samples)
            payload = mutilated(target.frames[name][HEADER_BYTES:-64], dice) or b"\xc0"
            return "resealed", PEER, wire.frame(payload=payload, kind=KIND_OF[type(SAMPLES[name])], **header)
        case "elsewhere":
            message = SAMPLES[dice.choice(target.samples)]
            if dice.random() < 0.5:
                return "elsewhere", LIAR, wire.frame(message, **header)
            return "elsewhere", PEER, wire.frame(message, signer=signers("elsewhere")[PEER], **header)
        case _:
            raw = dice.randbytes(dice.choice((0, 1, 43, 107, 108, 200, 400, dice.randrange(3_000))))
            front = dice.choice((b"", MAGIC, wire.frame(SAMPLES["relay"], **header)[:HEADER_BYTES]))
            return "raw", PEER, front + raw


# ---- the run ------------------------------------------------------------------------------------


def resident_bytes():
    """What this process holds of the machine's memory now."""
    statistics = Path("/proc/self/statm")
    if not statistics.exists():
        return int(subprocess.check_output(["ps", "-o", "rss=", "-p", str(os.getpid())])) * 1024
    pages = int(statistics.read_text(encoding="ascii").split()[1])
    return pages * 4096


DECODED = (Reason.SHAPE, Reason.NOT_CANONICAL, Reason.RANGE, Reason.VIEW_AHEAD, Reason.EPOCH)
"""Answers that imply a decoded payload."""


def is_harmless(payload):
    """True when another decoder finds neither too much in it, nor what messages never hold."""
    try:
        front = [(msgpack.unpackb(payload, raw=True, strict_map_key=False), 0)]
    except Exception:  # noqa: BLE001 - whatever it dislikes should not have come so far
        return False
    values = 0
    while front:
        value, depth = front.pop()
        values += 1
        if isinstance(value, float | dict | msgpack.ExtType | msgpack.Timestamp) or depth > DEEPEST:
            return False
        if isinstance(value, list):
            front += [(part, depth + 1) for part in value]
    return values <= MOST_VALUES


def judged(target, topic, frame, now):
    """Open one frame and hold the answer against what was promised. Returns it and the microseconds it took."""
    opener = target.wire.opener
    standing = opener._receiver
    held = (standing.consortium, standing.current_view, opener._peers.keys() == set(OFFICES), target.core.status)
    begun = time.thread_time_ns()
    answer = opener.open(topic, frame, now)
    took_us = (time.thread_time_ns() - begun) // 1_000
    if isinstance(answer, WireError):
        if not isinstance(answer.reason, Reason) or answer.peer not in {*OFFICES, None}:
            raise Finding(f"an error outside the closed list: {answer}")
        if answer.reason in DECODED and not is_harmless(frame[HEADER_BYTES:-64]):
            raise Finding(f"decoded before it was looked at: {answer.reason}")
    elif isinstance(answer, Envelope):
        payload = frame[HEADER_BYTES:-64]
        if len(frame) < MIN_FRAME_BYTES or encode(answer.message) != payload:
            raise Finding("let through, but not canonical")
        if msgpack.unpackb(payload, strict_map_key=False) != plain(answer.message):
            raise Finding("let through, but another decoder reads something else")
        if not FIELDS[type(answer.message)].admits(answer.message) or unpack(frame).epoch != EPOCH:
            raise Finding("let through, but out of its range")
        if answer.sender != topic:
            raise Finding("let through under another office's topic")
    else:
        raise Finding(f"neither an envelope nor an error: {answer!r}")
    after = (standing.consortium, standing.current_view, opener._peers.keys() == set(OFFICES), target.core.status)
    if after != held or opener._receiver is not standing:
        raise Finding("opening changed what the office is")
    return answer, took_us


@contextmanager
def settled_heap():
    """Freeze the heap, so that garbage collection does not count as the wire's time."""
    gc.freeze()
    try:
        yield
    finally:
        gc.unfreeze()


@settled_heap()
def fuzz(count, first=0, settle_every=2_000):
    """Run so many inputs. Returns what was seen, as plain values; `findings` is empty when all held."""
    targets = tuple(Target(protocol) for protocol in MODELS)
    answers, sources, through, findings = Counter(), Counter(), Counter(), []
    slowest_us, slowest_at, baseline, peak = 0, first, None, 0
    begun = time.monotonic()
    for number in range(first, first + count):
        dice = Random(f"{SEED}:{number}")
        target = targets[number % len(targets)]
        done = number - first
        if done % settle_every == 0:
            for each in targets:
                each.settle()
        if done % 1_000 == 0 or done == count - 1:
            resident = resident_bytes()
            if baseline is None and done >= count // 10:
                baseline = resident
            peak = max(peak, resident if baseline is not None else 0)
        try:
            source, topic, frame = frame_for(target, dice, number)
            sources[source] += 1
            now = number * STEP_US
            answer, took_us = judged(target, topic, frame, now)
            if took_us > slowest_us:
                slowest_us, slowest_at = took_us, number
            if too_slow(took_us):
                findings.append({"input": number, "what": f"took {took_us} us"})
            if isinstance(answer, WireError):
                answers[str(answer.reason)] += 1
            elif source == "elsewhere":
                findings.append({"input": number, "what": "let through, but signed for another network"})
            else:
                answers["let through"] += 1
                through[answer.kind] += 1
                target.deliver(answer, now)
        except Exception as error:  # noqa: BLE001 - whatever it is, it is what this program looks for
            findings.append({"input": number, "what": f"{type(error).__name__}: {error}"})
    return {
        "inputs": count,
        "first": first,
        "findings": findings,
        "slowest_us": slowest_us,
        "slowest_at": slowest_at,
        "growth_bytes": max(0, peak - (baseline or peak)),
        "answers": dict(sorted(answers.items())),
        "sources": dict(sorted(sources.items())),
        "through": dict(sorted(through.items())),
        "seconds": round(time.monotonic() - begun, 1),
    }


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("count", nargs="?", type=int, default=100_000)
    parser.add_argument("--first", type=int, default=0, help="number of the first input")
    chosen = parser.parse_args()
    seen = fuzz(chosen.count, chosen.first)
    for finding in seen["findings"][:20]:
        print(f"input {finding['input']}: {finding['what']}")
        print(f"  repeat: python -m tests.campaigns.wire_fuzz 1 --first {finding['input']}")
    print(json.dumps(seen["answers"]))
    held = not seen["findings"] and seen["growth_bytes"] < MOST_GROWTH
    print(
        f"{'held' if held else 'BROKEN'}: {seen['inputs']} frames from {seen['first']}, "
        f"{len(seen['findings'])} findings, slowest {seen['slowest_us'] / 1000:.1f} ms, "
        f"memory grew by {seen['growth_bytes'] / 1e6:.1f} MB, {seen['seconds']} s"
    )
    return 0 if held else 1


if __name__ == "__main__":
    sys.exit(main())
