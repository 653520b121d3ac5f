"""PBFT's settings, and the timeouts derived from them. Times are microseconds; none affects safety.

Source: PBFT paper, sections 4.1 to 4.5 and 5.1.3. The defaults are ours, for offices on several continents.
"""

from dataclasses import dataclass
from typing import Final

from ipchain.errors import invariant
from ipchain.names import SECOND, Micros, OfficeId


@dataclass(frozen=True, slots=True)
class PbftSettings:
    """Every replica of a consortium must be given the same settings.

    `view_change_timeout_us` is how long a replica waits for progress before it leaves a view (section 4.4); it
    doubles with every view that fails, up to `view_change_timeout_cap_us` (section 4.5.2).
    `block_interval_us` is the minimum time between two proposals of one primary, 0 for none; `block_size` the
    most entries in one proposal. `checkpoint_interval` is K of section 4.3, in sequences; the window is 2K.
    `status_interval_us` is the mean time between two STATUS messages. `first_leader` is the primary of view 0;
    None means the first seat.
    `request_age_limit_us` is how long an entry may wait in one view although others are served: then its primary is
    left as one that censors, or is too slow, but never sooner than a silent one. With `rotate_after` the primary
    changes whenever the height is a multiple of it, so that none can do harm for long (SmartBFT, 2021); None means only
    when it fails.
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
    """How long a replica waits before it gives a view up: T, and for every view that failed twice as long.

    `changes_since_progress` counts the view changes since a request was last executed; the first of them still
    waits T. The result lies between the timeout and its cap. Source: section 4.5.2.
    """
    doublings = min(max(0, changes_since_progress - 1), 40)
    return min(settings.view_change_timeout_us << doublings, settings.view_change_timeout_cap_us)


def resend_wait_us(repeats: int, changes_since_progress: int, settings: PbftSettings) -> Micros:
    """The pause before a VIEW-CHANGE or NEW-VIEW is resent, after this many repeats.

    It starts at half the view's timeout and doubles up to half the cap. These messages are large, so without backoff
    the copies could saturate a slow link.
    """
    wait_us = view_change_wait_us(changes_since_progress, settings)
    return max(1, min(wait_us << min(repeats, 40), settings.view_change_timeout_cap_us) // 2)


def catch_up_wait_us(settings: PbftSettings) -> Micros:
    """The timeout of a catch-up request, and the minimum pause between two requests for help."""
    return settings.status_interval_us // 5
