"""Judges an exchange by its time limits and its answer, by one rule within a ledger and between ledgers."""

from typing import Final

from ipchain.analysis.metrics.ordinary_latency import LONG_WAIT_US
from ipchain.foundation.names import Micros
from ipchain.interop import layers
from ipchain.interop.layers import Layer, ReasonFamily, get_layer

Stop = tuple[Layer | None, str]
"""The layer that stopped an exchange and the reason code; (None, "") if it passed."""

PASSED: Final[Stop] = (None, "")


def judge_refusal(reason: str, *families: ReasonFamily) -> Stop:
    """Judge an answer by its reason, which is empty for an acceptance. A refusal that every office makes passes."""
    layer = get_layer(reason, *families) if reason else None
    return PASSED if layer is None else (layer, reason)


def judge_exchange(
    sent_at: Micros, delivered_at: Micros | None, answer: tuple[Micros, str] | None, review_us: Micros, end: Micros
) -> Stop | None:
    """Judge the delivery to an office, then its answer: a time and a reason. None if it is too early to tell."""
    if delivered_at is None:
        return None if end - sent_at < LONG_WAIT_US else (Layer.TECHNICAL, layers.NOT_DELIVERED)
    if delivered_at - sent_at > LONG_WAIT_US:
        return Layer.TECHNICAL, layers.DELIVERED_LATE

    allowed_us = review_us + LONG_WAIT_US
    if answer is None:
        return None if end - delivered_at < allowed_us else (Layer.ORGANISATIONAL, layers.NOT_ANSWERED)

    answered_at, reason = answer
    layer, reason = judge_refusal(reason, ReasonFamily.RIGHTS)
    is_late = answered_at - delivered_at > allowed_us
    if is_late and layer in {None, Layer.LEGAL}:
        return Layer.ORGANISATIONAL, layers.ANSWERED_LATE
    return layer, reason
