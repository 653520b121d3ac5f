"""V9: growth of the number of signatures sent with the number of offices (HotStuff paper, table 1).

Every message carries its sender's signature, and perhaps others. A certificate counts as one where the paper assumes
threshold signatures. Our certificates list each signature, which costs up to one more power of n; the row's remark
gives that exponent.

The exponent is the slope of a log-log fit over 16 to 64 offices; below that, n - 1 grows visibly faster than n. As in
the paper, "leader fails" counts all messages from the crash to the next decision, including catch-up requests.

A protocol is responsive if a new leader decides at network speed, regardless of timeouts.

Not measured: bytes and verification time.
"""

from collections.abc import Callable, Iterator, Sequence
from functools import partial
from typing import Final

from msgspec import Struct

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import Message
from ipchain.foundation.names import MILLISECOND, SECOND, Micros
from ipchain.foundation.portable_math import ln
from ipchain.tools.validation.decisions import decisions
from ipchain.tools.validation.failing_leader import weigh_messages_until_decision
from ipchain.tools.validation.rows import (
    Extent,
    PublishedMeasurement,
    ValidationRow,
    compare_between,
    compare_near,
)
from ipchain.tools.validation.running import Running, usual
from ipchain.tools.validation.seats import Lines

NORMAL_CASE_EXPONENTS: Final = {"pbft": (2, 0.1), "tendermint": (2, 0.1), "hotstuff": (1, 0.1)}
"""The published exponent under a correct leader, and the tolerance."""

LEADER_FAILURE_EXPONENTS: Final = {"pbft": (3, 0.2), "hotstuff": (1, 0.1)}
"""The published exponent after a leader failure, and the tolerance."""

THRESHOLD_SIGNATURE_PROTOCOLS: Final = frozenset({"hotstuff"})
"""Protocols whose paper counts a certificate as one signature."""

TIMEOUTS: Final = {"pbft": "view_change_timeout_us", "hotstuff": "pacemaker_timeout_us"}
"""Timeouts that must not delay the new leader of a responsive protocol."""

_SIZES: Final = (16, 32, 64)
_LINKS: Final = Lines(40 * MILLISECOND)


Weigh = Callable[[Message], int]


def count_authenticators(message: Message, *, threshold: bool) -> int:
    """Count the signatures in a message, including its sender's. With `threshold`, a certificate counts as one."""
    return 1 + _count_nested_signatures(message, threshold)


def _count_nested_signatures(part: object, threshold: bool) -> int:  # noqa: FBT001 - handed on
    if isinstance(part, tuple):
        return sum(_count_nested_signatures(element, threshold) for element in part)
    if not isinstance(part, Struct):
        return 0
    count = 0
    for name in part.__struct_fields__:
        value = getattr(part, name)
        if name == "signatures":
            count += 1 if threshold else len(value)
        elif name == "signature":
            count += 1
        elif name != "batch":  # the filing office signs entries, not the protocol
            count += _count_nested_signatures(value, threshold)
    return count


def fit_exponent(sizes: Sequence[int], counts: Sequence[float]) -> float:
    """Fit `count = c * size ** exponent` by least squares on log-log axes, and return the exponent."""
    log_sizes = [ln(size) for size in sizes]
    log_counts = [ln(count) for count in counts]
    mean_x = sum(log_sizes) / len(log_sizes)
    mean_y = sum(log_counts) / len(log_counts)
    cross_products = sum((x - mean_x) * (y - mean_y) for x, y in zip(log_sizes, log_counts, strict=True))
    return cross_products / sum((x - mean_x) ** 2 for x in log_sizes)


def weigh_one_decision(model: str, members: int, weigh: Weigh) -> int:
    """Sum the weights of the messages for one decision under a correct leader."""
    return decisions(model, members, _LINKS, 2, weigh=weigh)[1].said.total()


def measure_next_leader_latency(model: str, timeout_us: Micros) -> Micros:
    """Crash the first leader, and measure the time from the election of its successor to the first decision."""
    cluster = Running(usual(model, **{TIMEOUTS[model]: timeout_us}), 4, _LINKS)
    cluster.crash(0, cluster.places[0])
    cluster.file(1 * SECOND, 1)
    cluster.run(60 * SECOND)
    elected_us, _ = cluster.leaders[-1]
    return cluster.decisions[0].at - elected_us


def rerun(_extent: Extent) -> Iterator[ValidationRow]:
    """Measure correct leaders, failing leaders and responsiveness. This takes seconds, so a quick run does it all."""
    for model, (published, tolerance) in NORMAL_CASE_EXPONENTS.items():
        if model in MODELS:
            yield _compare_exponent(f"{model}, correct leader", model, weigh_one_decision, published, tolerance)
    for model, (published, tolerance) in LEADER_FAILURE_EXPONENTS.items():
        yield _compare_exponent(f"{model}, leader fails", model, weigh_messages_until_decision, published, tolerance)
    for model in TIMEOUTS:
        short_timeout_ms = measure_next_leader_latency(model, 2 * SECOND) / MILLISECOND
        long_timeout_ms = measure_next_leader_latency(model, 20 * SECOND) / MILLISECOND
        yield compare_near(
            f"{model}, next leader, timeouts ten times as long", short_timeout_ms, long_timeout_ms, "ms", 1
        )


def _compare_exponent(
    label: str, model: str, count: Callable[[str, int, Weigh], int], published: float, tolerance: float
) -> ValidationRow:
    def measure_exponent(*, threshold: bool) -> float:
        weigh = partial(count_authenticators, threshold=threshold)
        return fit_exponent(_SIZES, [count(model, members, weigh) for members in _SIZES])

    exponent = measure_exponent(threshold=model in THRESHOLD_SIGNATURE_PROTOCOLS)
    listed_exponent = measure_exponent(threshold=False)
    remark = f"signatures listed one by one: {listed_exponent:.2f}" if model in THRESHOLD_SIGNATURE_PROTOCOLS else ""
    bounds = (published - tolerance, published + tolerance)
    return compare_between(label, published, exponent, "", bounds, f"+-{tolerance}", remark)


AUTHENTICATORS: Final = PublishedMeasurement(
    "V9",
    "How the number of signatures grows with the consortium",
    "Yin et al., HotStuff, PODC 2019, table 1",
    "signatures sent for one decision, and after a leader has failed, as a power of n from 16 to 64 offices",
    rerun,
)
