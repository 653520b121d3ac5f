"""Rate limits per peer: token buckets with integer arithmetic.

Each traffic class has a bucket. Another one counts the time spent checking the peer's frames, so that no mix of frames
takes more than its share of a processor.

Not here: muting after invalid signatures (`checks`), queues (`inbox`).
"""

from dataclasses import dataclass
from typing import Final

from ipchain.errors import invariant
from ipchain.foundation.names import SECOND, Micros
from ipchain.node.wire.limits import MAX_FRAME_BYTES, MIB
from ipchain.office.send_queue import Traffic

SIGNATURE_CHECK_US: Final[Micros] = 120
BYTES_DIGESTED_PER_US: Final = 256
VALUE_CHECK_US: Final[Micros] = 1
"""The assumed costs of checking: one signature, the bytes hashed per microsecond, and scanning and checking one value.

Measured on one shared core, with the order of magnitude that any core of today has: a vote 0.17 ms, a batch of
500 entries 2.4 ms, one entry of 184 KB 1.0 ms, 1,900 small entries 7.2 ms.
"""


@dataclass(frozen=True, slots=True)
class Rate:
    """The refill rate of a token bucket, and its capacity (`burst`)."""

    per_second: int
    burst: int

    def __post_init__(self) -> None:
        invariant(self.per_second >= 1 and self.burst >= 1, "wire.rate", per_second=self.per_second, burst=self.burst)


@dataclass(frozen=True, slots=True)
class Budgets:
    """The rate limits of each peer: `consensus` and `client` in frames, `sync` in bytes, `checking` in microseconds.

    The burst of `sync` is the capacity of one of its queues, so a page of decisions is not cut off; that of `checking`
    is one second's allowance. Raises InvariantViolation when a burst would not admit the largest frame.
    """

    consensus: Rate = Rate(500, 1_000)
    sync: Rate = Rate(2 * MIB, 8 * MIB)
    client: Rate = Rate(100, 500)
    checking: Rate = Rate(SECOND * 40 // 100, SECOND * 40 // 100)

    def __post_init__(self) -> None:
        invariant(self.sync.burst >= MAX_FRAME_BYTES, "wire.burst-admits-a-frame", burst=self.sync.burst)
        max_cost_us = estimate_checking_us(MAX_FRAME_BYTES)
        invariant(self.checking.burst >= max_cost_us, "wire.burst-admits-a-check", burst=self.checking.burst)


def estimate_checking_us(size_bytes: int) -> Micros:
    """Estimate the cost of checking a frame of this size, up to and including its signature."""
    return SIGNATURE_CHECK_US + size_bytes // BYTES_DIGESTED_PER_US


class PeerBuckets:
    """All buckets of one peer."""

    __slots__ = ("_bucket_by_traffic", "_checking_bucket")

    def __init__(self, budgets: Budgets) -> None:
        self._checking_bucket = TokenBucket(budgets.checking)
        self._bucket_by_traffic = {
            Traffic.CONSENSUS: TokenBucket(budgets.consensus),
            Traffic.SYNC: TokenBucket(budgets.sync),
            Traffic.CLIENT: TokenBucket(budgets.client),
        }

    def try_charge(self, traffic: Traffic, size_bytes: int, now_us: Micros) -> bool:
        """Charge a frame to its traffic class and to the checking time. False, and no charge, if either is short."""
        bucket = self._bucket_by_traffic[traffic]
        tokens = size_bytes if traffic is Traffic.SYNC else 1
        cost_us = estimate_checking_us(size_bytes)
        if not (bucket.has_tokens(tokens, now_us) and self._checking_bucket.has_tokens(cost_us, now_us)):
            return False
        bucket.take(tokens)
        self._checking_bucket.take(cost_us)
        return True

    def charge_scan(self, values: int) -> None:
        """Charge for scanning this many values. The count is known only afterwards, so the bucket may go negative."""
        self._checking_bucket.take(values * VALUE_CHECK_US)


class TokenBucket:
    """Tokens of one kind. Counts in millionths of a token, so that no microsecond is lost to rounding."""

    __slots__ = ("_capacity", "_filled_at", "_level", "_refill_per_us")

    def __init__(self, rate: Rate) -> None:
        self._refill_per_us = rate.per_second  # millionths of a token in each microsecond
        self._capacity = self._level = rate.burst * SECOND
        self._filled_at: Micros | None = None

    def has_tokens(self, tokens: int, now_us: Micros) -> bool:
        """Refill the bucket, and return whether it has this many tokens. An earlier time than the last adds none."""
        if self._filled_at is None:
            self._filled_at = now_us
        elif now_us > self._filled_at:
            self._level = min(self._capacity, self._level + (now_us - self._filled_at) * self._refill_per_us)
            self._filled_at = now_us
        return self._level >= tokens * SECOND

    def take(self, tokens: int) -> None:
        """Remove tokens, even if the bucket goes negative."""
        self._level -= tokens * SECOND


DEFAULT_BUDGETS: Final = Budgets()
"""The default limits."""
