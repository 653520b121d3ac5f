"""How late a live run was. A world measures it, and the checkers take it into account."""

from dataclasses import dataclass
from fractions import Fraction
from typing import Final

from ipchain.names import SECOND, Micros

BEYOND_REPAIR_US: Final = 5 * SECOND
"""Real time. A computer that was busy with something else for a moment catches up; one so late has too much to do."""


@dataclass(frozen=True, slots=True)
class Lateness:
    """What came latest in a live run came `worst_us` late, at the moment `worst_at`; `allowed_us` would be in order."""

    worst_us: Micros
    worst_at: Micros
    allowed_us: Micros

    @property
    def is_too_much(self) -> bool:
        """True when the times of the scenario mean nothing any more."""
        return self.worst_us > self.allowed_us

    def is_beyond_repair(self, speed: Fraction) -> bool:
        """True when it is no use to play on, at so many seconds of the run in a real one."""
        return self.is_too_much and self.worst_us > BEYOND_REPAIR_US * speed
