"""Random protocol settings, in proportion to the message delay.

All times derive from the leader timeout. It is a few message delays, so that many failures fit into a few simulated
seconds. Some schedules also have tiny limits (one entry per block or message, a checkpoint every other block), which
reach rarely used code. FoundationDB calls this "buggify".
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from fractions import Fraction
from typing import Final, Literal

from msgspec import Struct, structs

from ipchain.consensus.authority.rotation import in_a_row
from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.consensus.catalogue import MODELS, Settings
from ipchain.consensus.hotstuff.settings import HotStuffSettings
from ipchain.consensus.hub.settings import HubSettings
from ipchain.consensus.pbft.settings import PbftSettings
from ipchain.consensus.raft.settings import RaftSettings
from ipchain.consensus.tendermint.settings import TendermintSettings
from ipchain.names import MILLISECOND, Micros
from ipchain.random_streams import RandomStream

ModelName = Literal["raft", "pbft", "hotstuff", "tendermint", "authority", "hub"]


class Pace(Struct, frozen=True):
    """The timing of a consortium: message delay, initial leader timeout, block interval and block size.

    With `tiny`, all other limits are minimal.
    """

    delay_us: Micros
    timeout_us: Micros
    block_interval_us: Micros
    block_size: int
    tiny: bool


def pace(chance: RandomStream) -> Pace:
    """Draw a delay of 2 to 30 ms, and a leader timeout of 6 to 15 delays but at least 100 ms."""
    delay_us = chance.between(2, 30) * MILLISECOND
    timeout_us = max(100 * MILLISECOND, delay_us * chance.between(6, 15))
    interval_us = chance.choose((0, 0, 10, timeout_us // 4000)) * MILLISECOND
    return Pace(
        delay_us=delay_us,
        timeout_us=timeout_us,
        block_interval_us=interval_us,
        block_size=chance.choose((1, 3, 500)) if interval_us <= 10 * MILLISECOND else 500,
        tiny=chance.happens(1, 3),
    )


def own_pace(model: str, drawn: Pace) -> Pace:
    """A protocol that is not built in keeps its own timeout. It may tick once in each block interval."""
    if model in _TUNED:
        return drawn
    timeout_us = max(drawn.timeout_us, MODELS[model].message_table.leader_timeout_us(None))
    return structs.replace(
        drawn, timeout_us=timeout_us, block_interval_us=max(drawn.block_interval_us, timeout_us // 10)
    )


def settings(model: ModelName, pace: Pace, chance: RandomStream) -> Settings:
    """The settings of this protocol at this pace."""
    if model not in _TUNED:
        own: Settings = MODELS[model].settings(block_interval_us=pace.block_interval_us, block_size=pace.block_size)
        return own
    return _TUNED[model](pace, chance)


def with_other_guards(settings: Settings, chance: RandomStream) -> Settings:
    """Sometimes switch off Raft's guards against disruptive offices, as users may.

    Forks and stale reads stay forbidden. A permanently faulty office could then block all others, so this is only for
    schedules without one.
    """
    if not isinstance(settings, RaftSettings) or chance.happens(2, 3):
        return settings
    return replace(settings, pre_vote=chance.happens(1, 2), check_quorum=chance.happens(1, 4))


def may_be_away(settings: Settings, model: ModelName, members: int) -> int:
    """How many of so many members may stay broken for ever while the others go on."""
    tolerated = MODELS[model].tolerated(members)
    if isinstance(settings, AuthoritySettings):
        return min(tolerated, members - in_a_row(members, settings.spacing))
    return tolerated


def _raft(pace: Pace, chance: RandomStream) -> RaftSettings:
    # With one entry per message, a new leader's own entry arrives after those of earlier terms.
    return RaftSettings(
        heartbeat_us=pace.timeout_us // 2,
        election_timeout_us=(pace.timeout_us, 2 * pace.timeout_us),
        block_interval_us=pace.block_interval_us,
        block_size=pace.block_size,
        max_append_bytes=1 if pace.tiny else chance.choose((2_000, 196_608)),
        max_in_flight_entries=chance.choose((1, 4, 256)) if pace.tiny else 256,
        kept_entries=chance.choose((0, 1, 5)) if pace.tiny else 1_000,
    )


def _pbft(pace: Pace, chance: RandomStream) -> PbftSettings:
    return PbftSettings(
        view_change_timeout_us=pace.timeout_us,
        view_change_timeout_cap_us=8 * pace.timeout_us,
        block_interval_us=pace.block_interval_us,
        block_size=pace.block_size,
        # Membership changes take effect at a checkpoint, so checkpoints must be frequent.
        checkpoint_interval=chance.choose((1, 2, 4)) if pace.tiny else 8,
        status_interval_us=4 * pace.timeout_us,
        rotate_after=chance.choose((None, None, 1, 5)),
    )


def _hotstuff(pace: Pace, chance: RandomStream) -> HotStuffSettings:
    return HotStuffSettings(
        variant=chance.choose(("three-chain", "two-chain")),
        pacemaker_timeout_us=pace.timeout_us,
        pacemaker_timeout_cap_us=8 * pace.timeout_us,
        leader_window=4 if pace.tiny else chance.choose((5, 12, 60)),
        block_interval_us=pace.block_interval_us,
        block_size=pace.block_size,
        status_interval_us=4 * pace.timeout_us,
    )


def _tendermint(pace: Pace, chance: RandomStream) -> TendermintSettings:
    # Short waits make rounds fail that only were slow, long ones let a lost vote stop a height for longer.
    return TendermintSettings(
        propose_timeout_us=pace.timeout_us // chance.choose((1, 1, 4)),
        vote_timeout_us=pace.timeout_us // chance.choose((2, 4, 8)),
        timeout_step_us=pace.timeout_us // 4,
        block_interval_us=pace.block_interval_us,
        block_size=pace.block_size,
        status_interval_us=4 * pace.timeout_us,
    )


def _authority(pace: Pace, chance: RandomStream) -> AuthoritySettings:
    return AuthoritySettings(
        spacing=chance.choose((Fraction(0), Fraction(3, 10), Fraction(1, 2), Fraction(1))),
        turn_timeout_us=pace.timeout_us,
        turn_timeout_cap_us=8 * pace.timeout_us,
        block_interval_us=pace.block_interval_us,
        block_size=pace.block_size,
        status_interval_us=4 * pace.timeout_us,
    )


def _hub(pace: Pace, _chance: RandomStream) -> HubSettings:
    return HubSettings(
        block_interval_us=pace.block_interval_us, block_size=pace.block_size, reminder_us=pace.timeout_us
    )


_TUNED: Final[Mapping[ModelName, Callable[[Pace, RandomStream], Settings]]] = {
    "raft": _raft,
    "pbft": _pbft,
    "hotstuff": _hotstuff,
    "tendermint": _tendermint,
    "authority": _authority,
    "hub": _hub,
}
"""Each protocol's own settings, drawn."""
