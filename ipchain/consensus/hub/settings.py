"""The central hub's settings. Times are microseconds; none affects safety.

Source: the defaults are ours, for offices on several continents.
"""

from dataclasses import dataclass

from ipchain.errors import invariant
from ipchain.foundation.names import SECOND, Micros, OfficeId


@dataclass(frozen=True, slots=True)
class HubSettings:
    """Every office of a consortium must have the same settings.

    `first_leader` is the hub; None means the first member. `block_interval_us` is the minimum time between blocks,
    `block_size` the most entries in one. `reminder_us` is the timeout for acknowledgements and requested decisions.
    """

    block_interval_us: Micros = 1 * SECOND
    block_size: int = 500
    reminder_us: Micros = 1 * SECOND
    first_leader: OfficeId | None = None

    def __post_init__(self) -> None:
        invariant(self.block_interval_us >= 0, "hub.block-interval", block_interval_us=self.block_interval_us)
        invariant(self.block_size >= 1, "hub.block-size", block_size=self.block_size)
        invariant(self.reminder_us >= 4, "hub.reminder", reminder_us=self.reminder_us)
