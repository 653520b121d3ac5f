"""Measures the latency and the messages of successive decisions under any protocol.

Each entry is given to all offices at once, so any leader can propose it. The next entry comes when the network is quiet
again. Unrelated timers are set too long to fire.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from typing import Final

from ipchain.consensus.catalogue import MODELS, Settings
from ipchain.consensus.core import Broadcast, Commit, Core, Effect, Message, Send
from ipchain.foundation.names import SECOND, Micros, OfficeId
from ipchain.tools.validation.core_simulation import CoreWorld, ExternalEffect, WriteTime
from ipchain.tools.validation.seats import Lines, Papers, Seats, entry, numbers

_FAR_US: Final[Micros] = 10_000_000 * SECOND
"""A timeout that never fires."""


VARIANTS: Final[Mapping[str, tuple[str, Mapping[str, object]]]] = {
    "raft, no commit notice": ("raft", {"commit_notice": False}),
    "hotstuff, two chains": ("hotstuff", {"variant": "two-chain"}),
    "hotstuff, busy": ("hotstuff", {}),
}
"""Named variants of a protocol: its model, and the settings that differ from the defaults."""

_RARE_PERIODIC_WORK: Final[Mapping[str, int]] = {"checkpoint_interval": 1_000_000, "leader_window": 1_000_000}
"""Settings that make periodic work, such as checkpoints, too rare to occur."""


def is_here(name: str) -> bool:
    """Return whether this protocol or variant is implemented. Published results for others are skipped."""
    model, _ = VARIANTS.get(name, (name, {}))
    return model in MODELS


def quiet(name: str, leader: OfficeId, **chosen: object) -> Settings:
    """Build settings without timeouts, block interval or periodic work, and with one entry per block."""
    model, variant_settings = VARIANTS.get(name, (name, {}))
    settings_class = MODELS[model].settings
    values: dict[str, object] = {
        "first_leader": leader,
        "block_interval_us": 0,
        "block_size": 1,
        **variant_settings,
        **chosen,
    }
    for setting in fields(settings_class):
        if setting.name.endswith("_us") and setting.name not in values:
            is_range = isinstance(setting.default, tuple)
            values[setting.name] = (2 * _FAR_US, 3 * _FAR_US) if is_range else _FAR_US
        elif setting.name in _RARE_PERIODIC_WORK:
            values[setting.name] = _RARE_PERIODIC_WORK[setting.name]

    settings: Settings = settings_class(**values)
    return settings


@dataclass(frozen=True, slots=True)
class Decided:
    """The measurements of one decision.

    `after_us` is the commit latency at each office, in the order in which they committed. `said` counts the messages
    sent until the next entry arrives, by type and once per receiver.
    """

    after_us: dict[OfficeId, Micros] = field(default_factory=dict)
    said: Counter[str] = field(default_factory=Counter)


def decisions(
    name: str,
    members: int,
    lines: Lines,
    count: int,
    *,
    at_once: int = 1,
    down: int = 0,
    seed: int = 1,
    write_us: WriteTime | None = None,
    weigh: Callable[[Message], int] = lambda _message: 1,
) -> list[Decided]:
    """Run `count` decisions. The last `down` members never start.

    With random delays use a few hundred at most: timers are off, so a replica that misses a message does not catch up.
    With several entries `at_once`, a decision ends when its last entry is committed. `weigh` gives the weight of a
    message in `said`.
    """
    seats = Seats(members, seed)
    gap_us = 100 * (lines.mean_us + lines.spread_us)
    live_offices = seats.offices[: members - down]
    stores = {office: Papers(office) for office in live_offices}
    settings = quiet(name, live_offices[0])
    cores = {office: seats.core(office, settings, papers=stores[office]) for office in live_offices}
    results = [Decided() for _ in range(count)]

    def watch(now: Micros, office: OfficeId, effect: ExternalEffect, arrivals: Sequence[Micros]) -> None:
        if isinstance(effect, Commit):
            stores[office].enter(effect)
            for number in numbers(effect.batch):
                index = (number - 1) // at_once
                results[index].after_us[office] = now - (index + 1) * gap_us
        elif isinstance(effect, Broadcast | Send) and now >= gap_us:
            results[now // gap_us - 1].said[type(effect.message).__name__] += len(arrivals) * weigh(effect.message)

    def build_submission(office: OfficeId) -> Callable[[Core, Micros], Sequence[Effect]]:
        def submit(core: Core, now: Micros) -> Sequence[Effect]:
            earlier_entries = (now // gap_us - 1) * at_once
            for offset in range(at_once):
                stores[office].file(now, entry(earlier_entries + offset + 1))
            return core.request(now)

        return submit

    world = CoreWorld(seats.offices, cores, seats.network(lines), watch, write_us, processing_us=lines.processing_us)
    for number in range(1, count + 1):
        for office in live_offices:
            world.schedule_input(number * gap_us, office, build_submission(office))
    world.run((count + 1) * gap_us - 1)
    return results
