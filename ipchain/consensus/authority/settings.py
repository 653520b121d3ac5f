"""The settings and timeouts of authority rotation. Times are microseconds; none affects safety.

MultiChain and Aura sign by the clock; here timers run only while work is pending.
Source: MultiChain's `mining-diversity` with its default (white paper, 2015). The other defaults are ours, for offices
on several continents.
"""

from dataclasses import dataclass
from fractions import Fraction
from typing import Final

from ipchain.consensus.backoff import backoff_us
from ipchain.errors import invariant
from ipchain.foundation.names import SECOND, Micros, OfficeId


@dataclass(frozen=True, slots=True)
class AuthoritySettings:
    """Every office of a consortium must be given the same settings.

    - `spacing`: the share of the offices, 0 to 1, that must sign in a row without repeating. Of 10 offices at 3/10,
      each may sign one block in three. The higher it is, the fewer offices may be down.
    - `turn_timeout_us`: how long to wait for progress before the current signer is skipped. It grows by half with every
      failure, up to `turn_timeout_cap_us`.
    - `block_interval_us`: the minimum time between blocks with entries, 0 for none. Empty blocks follow at once.
    - `block_size`: the maximum number of entries in one block.
    - `status_interval_us`: the mean time between two STATUS messages.
    - `first_leader`: the office with the first turn; None means the first member.
    """

    spacing: Fraction = Fraction(3, 10)
    turn_timeout_us: Micros = 2 * SECOND
    turn_timeout_cap_us: Micros = 15 * SECOND
    block_interval_us: Micros = 1 * SECOND
    block_size: int = 500
    status_interval_us: Micros = 5 * SECOND
    first_leader: OfficeId | None = None

    def __post_init__(self) -> None:
        invariant(0 <= self.spacing <= 1, "authority.spacing", spacing=self.spacing)
        invariant(
            4 <= self.turn_timeout_us <= self.turn_timeout_cap_us,
            "authority.timeout-below-its-cap",
            timeout_us=self.turn_timeout_us,
            cap_us=self.turn_timeout_cap_us,
        )
        invariant(self.block_interval_us >= 0, "authority.block-interval", block_interval_us=self.block_interval_us)
        invariant(self.block_size >= 1, "authority.block-size", block_size=self.block_size)
        invariant(self.status_interval_us >= 5, "authority.status-interval", status_interval_us=self.status_interval_us)


TURN: Final = "turn"
RESEND: Final = "resend"
CATCH_UP: Final = "catch-up"
GO_ON: Final = "go-on"


def progress_timeout_us(failures: int, settings: AuthoritySettings) -> Micros:
    """The progress timeout, multiplied by 1.5 for each failure since the last decision, up to the cap."""
    return backoff_us(settings.turn_timeout_us, settings.turn_timeout_cap_us, failures)


def answer_wait_us(settings: AuthoritySettings) -> Micros:
    """Return the timeout of a catch-up request, which is also how long to wait for a gap to close by itself."""
    return settings.turn_timeout_us // 4
