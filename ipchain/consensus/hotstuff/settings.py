"""HotStuff's settings, and the timeouts derived from them. Times are microseconds; only `variant` affects safety.

Source: HotStuff paper, section 4.4 (pacemaker). The defaults are ours, for offices on several continents.
"""

from dataclasses import dataclass
from typing import Final, Literal

from ipchain.consensus.backoff import backoff_us
from ipchain.errors import invariant
from ipchain.foundation.names import SECOND, Micros, OfficeId

Variant = Literal["three-chain", "two-chain"]

LEAST_WINDOW: Final = 4
"""A leader needs enough views for a whole chain; otherwise one silent member in four could prevent finality."""


@dataclass(frozen=True, slots=True)
class HotStuffSettings:
    """Every replica of a consortium must be given the same settings.

    - `variant`: how many consecutive views make a node final: three (the paper) or two (Jolteon, DiemBFT v4).
    - `pacemaker_timeout_us`: how long a replica waits for progress before it times out its leader. It grows by half
      with every failure, up to `pacemaker_timeout_cap_us`.
    - `leader_window`: the number of consecutive views that one office leads.
    - `block_interval_us`: the minimum time between proposals with entries, 0 for none. Empty proposals follow at once.
    - `block_size`: the maximum number of entries in one proposal.
    - `status_interval_us`: the mean time between two STATUS messages.
    - `first_leader`: the leader of the first views; None means the first member.
    """

    variant: Variant = "three-chain"
    pacemaker_timeout_us: Micros = 2 * SECOND
    pacemaker_timeout_cap_us: Micros = 30 * SECOND
    leader_window: int = 12
    block_interval_us: Micros = 1 * SECOND
    block_size: int = 500
    status_interval_us: Micros = 5 * SECOND
    first_leader: OfficeId | None = None

    def __post_init__(self) -> None:
        invariant(
            2 <= self.pacemaker_timeout_us <= self.pacemaker_timeout_cap_us,
            "hotstuff.timeout-below-its-cap",
            timeout_us=self.pacemaker_timeout_us,
            cap_us=self.pacemaker_timeout_cap_us,
        )
        invariant(self.leader_window >= LEAST_WINDOW, "hotstuff.leader-window", leader_window=self.leader_window)
        invariant(self.block_interval_us >= 0, "hotstuff.block-interval", block_interval_us=self.block_interval_us)
        invariant(self.block_size >= 1, "hotstuff.block-size", block_size=self.block_size)
        invariant(self.status_interval_us >= 5, "hotstuff.status-interval", status_interval_us=self.status_interval_us)


VIEW: Final = "view"
RESEND: Final = "resend"
CATCH_UP: Final = "catch-up"
GO_ON: Final = "go-on"


def progress_timeout_us(failures: int, settings: HotStuffSettings) -> Micros:
    """The progress timeout: T, multiplied by 1.5 for each failed leader since the last decision, up to the cap."""
    return backoff_us(settings.pacemaker_timeout_us, settings.pacemaker_timeout_cap_us, failures)


def resend_wait_us(repeats: int, failures: int, settings: HotStuffSettings) -> Micros:
    """The pause before a TIMEOUT is resent, after this many repeats.

    It starts at a quarter of the timeout, because the next leader may be down too. It doubles up to half the cap, so
    that the copies cannot saturate a slow link.
    """
    wait_us = progress_timeout_us(failures, settings) // 2 << min(repeats, 40)
    return max(1, min(wait_us, settings.pacemaker_timeout_cap_us) // 2)


def catch_up_wait_us(settings: HotStuffSettings) -> Micros:
    """The timeout of a catch-up request, and the minimum pause between two requests for help."""
    return max(settings.status_interval_us // 5, settings.pacemaker_timeout_us // 2)
