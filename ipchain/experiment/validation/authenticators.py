"""V9: growth of the number of signatures sent with the number of offices (HotStuff paper, table 1).

Every message carries its sender's signature, and perhaps others. A certificate counts as one where the paper assumes
threshold signatures. Ours list each signature, which costs up to one more power of n; the row's remark gives that
figure.

The exponent is the slope of a log-log fit over 16 to 64 offices; below that, n - 1 grows visibly faster than n. As in
the paper, "leader fails" counts all messages from the crash to the next decision, including catch-up requests.

A protocol is responsive if a new leader decides at network speed, regardless of timeouts.

Not here: bytes, and verification time.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import Message
from ipchain.experiment.validation.decisions import decisions
from ipchain.experiment.validation.failing_leader import until_the_next_decision
from ipchain.experiment.validation.rows import Extent, Measurement, Row, between, near
from ipchain.experiment.validation.running import Running, usual
from ipchain.experiment.validation.seats import Lines
from ipchain.names import MILLISECOND, SECOND, Micros
from ipchain.portable_math import ln

NORMAL: Final = {"pbft": (2, 0.1), "tendermint": (2, 0.1), "hotstuff": (1, 0.1)}
"""The published exponent under a correct leader, and the tolerance."""

FAILURE: Final = {"pbft": (3, 0.2), "hotstuff": (1, 0.1)}
"""The same for a leader failure."""

THRESHOLD: Final = frozenset({"hotstuff"})
"""Protocols whose paper counts a certificate as one signature."""

TIMEOUTS: Final = {"pbft": "view_change_timeout_us", "hotstuff": "pacemaker_timeout_us"}
"""Timeouts that must not delay the new leader of a responsive protocol."""

_SIZES: Final = (16, 32, 64)
_LINE: Final = Lines(40 * MILLISECOND)


Weigh = Callable[[Message], int]


def authenticators(message: Message, *, threshold: bool) -> int:
    """The signatures in a message, its sender's included; with threshold signatures a certificate is one."""
    return 1 + _inside(message, threshold)


def _inside(part: object, threshold: bool) -> int:  # noqa: FBT001 - handed on
    if isinstance(part, tuple):
        return sum(_inside(one, threshold) for one in part)
    if not isinstance(part, Struct):
        return 0
    found = 0
    for name in part.__struct_fields__:
        value = getattr(part, name)
        if name == "signatures":
            found += 1 if threshold else len(value)
        elif name == "signature":
            found += 1
        elif name != "batch":  # the filing office signs entries, not the protocol
            found += _inside(value, threshold)
    return found


def power(sizes: Sequence[int], counts: Sequence[float]) -> float:
    """The least-squares slope of these points on log-log axes."""
    across, up = [ln(size) for size in sizes], [ln(count) for count in counts]
    middle, height = sum(across) / len(across), sum(up) / len(up)
    rise = sum((x - middle) * (y - height) for x, y in zip(across, up, strict=True))
    return rise / sum((x - middle) ** 2 for x in across)


def in_a_decision(model: str, members: int, weigh: Weigh) -> int:
    """What one decision under a correct leader sends."""
    return decisions(model, members, _LINE, 2, weigh=weigh)[1].said.total()


def under_the_next(model: str, timeout_us: Micros) -> Micros:
    """How long the leader after a crashed one takes for its first decision."""
    running = Running(usual(model, **{TIMEOUTS[model]: timeout_us}), 4, _LINE)
    running.crash(0, running.places[0])
    running.file(1 * SECOND, 1)
    running.run(60 * SECOND)
    return running.decisions[0].at - running.leaders[-1][0]


def rerun(_extent: Extent) -> Iterator[Row]:
    """Correct leaders, failing leaders, and responsiveness; it takes seconds, so the quick slice is the whole."""
    for model, (published, room) in NORMAL.items():
        if model in MODELS:
            yield _power_of_n(f"{model}, correct leader", model, in_a_decision, published, room)
    for model, (published, room) in FAILURE.items():
        yield _power_of_n(f"{model}, leader fails", model, until_the_next_decision, published, room)
    for model in TIMEOUTS:
        short, long = (under_the_next(model, timeout_us) / MILLISECOND for timeout_us in (2 * SECOND, 20 * SECOND))
        yield near(f"{model}, next leader, timeouts ten times as long", short, long, "ms", 1)


def _power_of_n(what: str, model: str, count: Callable[[str, int, Weigh], int], published: float, room: float) -> Row:
    ours, listed = (
        power(_SIZES, [count(model, members, partial(authenticators, threshold=threshold)) for members in _SIZES])
        for threshold in (model in THRESHOLD, False)
    )
    remark = f"signatures listed one by one: {listed:.2f}" if model in THRESHOLD else ""
    return between(what, published, ours, "", (published - room, published + room), f"+-{room}", remark)


AUTHENTICATORS: Final = Measurement(
    "V9",
    "How the number of signatures grows with the consortium",
    "Yin et al., HotStuff, PODC 2019, table 1",
    "signatures sent for one decision, and after a leader has failed, as a power of n from 16 to 64 offices",
    rerun,
)
