"""PBFT's settings, and the timeouts derived from them. Times are microseconds; none affects safety.

Source: PBFT paper, sections 4.1 to 4.5 and 5.1.3. The defaults are ours, for offices on several continents.
"""

from dataclasses import dataclass
from typing import Final

from ipchain.errors import invariant
from ipchain.foundation.names import SECOND, Micros, OfficeId


@dataclass(frozen=True, slots=True)
class PbftSettings:
    """PBFT's settings, which must be the same at every replica of a consortium.

    - `view_change_timeout_us`: how long a replica waits for progress before it leaves a view (section 4.4). It doubles
      with every failed view, up to `view_change_timeout_cap_us` (section 4.5.2).
    - `block_interval_us`: the minimum time between two proposals of one primary; 0 for none.
    - `block_size`: the maximum number of entries in one proposal.
    - `checkpoint_interval`: K of section 4.3, in sequences. The window is 2K.
    - `status_interval_us`: the mean time between two STATUS messages.
    - `first_leader`: the primary of view 0. None means the first member.
    - `request_age_limit_us`: how long an entry may wait in one view while others are executed. The primary then counts
      as censoring or too slow and is replaced, but never sooner than a silent one.
    - `rotate_after`: the primary changes whenever the height is a multiple of this, so that none can do harm for long
      (SmartBFT, 2021). With None it changes only when it fails.
    """

    view_change_timeout_us: Micros = 4 * SECOND
    view_change_timeout_cap_us: Micros = 60 * SECOND
    block_interval_us: Micros = 1 * SECOND
    block_size: int = 500
    checkpoint_interval: int = 128
    status_interval_us: Micros = 5 * SECOND
    first_leader: OfficeId | None = None
    request_age_limit_us: Micros = 60 * SECOND
    rotate_after: int | None = None

    def __post_init__(self) -> None:
        invariant(
            2 <= self.view_change_timeout_us <= self.view_change_timeout_cap_us,
            "pbft.timeout-below-its-cap",
            timeout_us=self.view_change_timeout_us,
            cap_us=self.view_change_timeout_cap_us,
        )
        invariant(self.block_interval_us >= 0, "pbft.block-interval", block_interval_us=self.block_interval_us)
        invariant(self.block_size >= 1, "pbft.block-size", block_size=self.block_size)
        invariant(self.checkpoint_interval >= 1, "pbft.checkpoint-interval", interval=self.checkpoint_interval)
        invariant(self.request_age_limit_us >= 1, "pbft.request-age-limit", limit_us=self.request_age_limit_us)
        invariant(self.rotate_after is None or self.rotate_after >= 1, "pbft.rotate-after", after=self.rotate_after)
        invariant(self.status_interval_us >= 5, "pbft.status-interval", status_interval_us=self.status_interval_us)

    @property
    def window(self) -> int:
        """How many sequences lie between the low and the high watermark: 2K."""
        return 2 * self.checkpoint_interval


VIEW_CHANGE: Final = "view-change"
RESEND: Final = "resend"
CATCH_UP: Final = "catch-up"
GO_ON: Final = "go-on"


def view_change_wait_us(changes_since_progress: int, settings: PbftSettings) -> Micros:
    """Return how long a replica waits before it abandons a view: the timeout T, doubled for every failed view.

    `changes_since_progress` counts the view changes since a request was last executed; the first of them still
    waits T. The result lies between the timeout and its cap. Source: section 4.5.2.
    """
    doublings = min(max(0, changes_since_progress - 1), 40)
    return min(settings.view_change_timeout_us << doublings, settings.view_change_timeout_cap_us)


def resend_wait_us(repeats: int, changes_since_progress: int, settings: PbftSettings) -> Micros:
    """Return the pause before a VIEW-CHANGE or NEW-VIEW is resent, after this many repeats.

    It starts at half the view's timeout and doubles up to half the cap. These messages are large, so without backoff
    the copies could saturate a slow link.
    """
    wait_us = view_change_wait_us(changes_since_progress, settings)
    return max(1, min(wait_us << min(repeats, 40), settings.view_change_timeout_cap_us) // 2)


def catch_up_wait_us(settings: PbftSettings) -> Micros:
    """Return the timeout of a catch-up request, which is also the minimum pause between two requests for help."""
    return settings.status_interval_us // 5
