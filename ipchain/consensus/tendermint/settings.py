"""Tendermint's settings. Times are microseconds; none affects safety.

Source: arXiv 1807.04938, section 3.1 (timeouts that grow with the round); the defaults are CometBFT's.
"""

from dataclasses import dataclass
from typing import Literal

from ipchain.errors import invariant
from ipchain.foundation.names import MILLISECOND, SECOND, Micros, OfficeId

VotingPower = Literal["equal", "weights"]


@dataclass(frozen=True, slots=True)
class TendermintSettings:
    """Every validator of a consortium must have the same settings.

    In round r the timeouts are `propose_timeout_us` and `vote_timeout_us`, each plus r * `timeout_step_us`.
    `block_interval_us` is the minimum time between proposals, `block_size` the most entries in one.
    `status_interval_us` is the mean time between status messages. `first_leader` proposes first at height 1; None
    leaves it to the rotation. `voting_power` says whether the roster gives each office one vote or its weight.
    """

    propose_timeout_us: Micros = 3 * SECOND
    vote_timeout_us: Micros = 1 * SECOND
    timeout_step_us: Micros = 500 * MILLISECOND
    block_interval_us: Micros = 1 * SECOND
    block_size: int = 500
    status_interval_us: Micros = 5 * SECOND
    first_leader: OfficeId | None = None
    voting_power: VotingPower = "equal"

    def __post_init__(self) -> None:
        invariant(self.propose_timeout_us >= 1, "tendermint.propose-timeout", timeout_us=self.propose_timeout_us)
        invariant(self.vote_timeout_us >= 1, "tendermint.vote-timeout", timeout_us=self.vote_timeout_us)
        # Without growth no round need ever be long enough (section 3.1, the assumption of lemma 7).
        invariant(self.timeout_step_us >= 1, "tendermint.timeouts-grow", timeout_step_us=self.timeout_step_us)
        invariant(self.block_interval_us >= 0, "tendermint.block-interval", block_interval_us=self.block_interval_us)
        invariant(self.block_size >= 1, "tendermint.block-size", block_size=self.block_size)
        invariant(self.status_interval_us >= 5, "tendermint.status-interval", interval_us=self.status_interval_us)
