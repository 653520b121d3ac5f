"""Measure latency and messages of successive decisions under any protocol.

Each entry is given to all offices at once, so any leader can propose it. The next entry comes when the network is quiet
again. Unrelated timers are set too long to fire.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, fields
from typing import Final

from ipchain.consensus.catalogue import MODELS, Settings
from ipchain.consensus.core import Broadcast, Commit, Core, Effect, Message, Send
from ipchain.experiment.validation.core_simulation import CoreWorld, Outward, WriteTime
from ipchain.experiment.validation.seats import Lines, Papers, Seats, entry, numbers
from ipchain.names import SECOND, Micros, OfficeId

_FAR_US: Final[Micros] = 10_000_000 * SECOND
"""A timeout that never fires."""


VARIANTS: Final[Mapping[str, tuple[str, Mapping[str, object]]]] = {
    "raft, no commit notice": ("raft", {"commit_notice": False}),
    "hotstuff, two chains": ("hotstuff", {"variant": "two-chain"}),
    "hotstuff, busy": ("hotstuff", {}),
}
"""Names for a protocol with other settings, or under other conditions."""

_RARELY: Final[Mapping[str, int]] = {"checkpoint_interval": 1_000_000, "leader_window": 1_000_000}
"""Settings of periodic work, such as checkpoints."""


def is_here(name: str) -> bool:
    """True when the catalogue has this protocol. Figures of others are left out."""
    model, _ = VARIANTS.get(name, (name, {}))
    return model in MODELS


def quiet(name: str, leader: OfficeId, **chosen: object) -> Settings:
    """Settings without timeouts, block interval or periodic work, and with one entry per block."""
    model, changes = VARIANTS.get(name, (name, {}))
    kind = MODELS[model].settings
    chosen = {"first_leader": leader, "block_interval_us": 0, "block_size": 1, **changes, **chosen}
    for one in fields(kind):
        if one.name.endswith("_us") and one.name not in chosen:
            chosen[one.name] = (2 * _FAR_US, 3 * _FAR_US) if isinstance(one.default, tuple) else _FAR_US
        elif one.name in _RARELY:
            chosen[one.name] = _RARELY[one.name]
    made: Settings = kind(**chosen)
    return made


@dataclass(frozen=True, slots=True)
class Decided:
    """One decision. `after_us` is how long each office took to have it, in the order in which they had it.

    `said` counts all messages until the next entry comes, once for each receiver, by kind.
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
    up = seats.offices[: members - down]
    papers = {office: Papers(office) for office in up}
    settings = quiet(name, up[0])
    cores = {office: seats.core(office, settings, papers=papers[office]) for office in up}
    found = [Decided() for _ in range(count)]

    def watch(now: Micros, office: OfficeId, effect: Outward, arrivals: Sequence[Micros]) -> None:
        if isinstance(effect, Commit):
            papers[office].enter(effect)
            for number in numbers(effect.batch):
                place = (number - 1) // at_once
                found[place].after_us[office] = now - (place + 1) * gap_us
        elif isinstance(effect, Broadcast | Send) and now >= gap_us:
            found[now // gap_us - 1].said[type(effect.message).__name__] += len(arrivals) * weigh(effect.message)

    def file_at(office: OfficeId) -> Callable[[Core, Micros], Sequence[Effect]]:
        def file(core: Core, now: Micros) -> Sequence[Effect]:
            for one in range(at_once):
                papers[office].file(now, entry((now // gap_us - 1) * at_once + one + 1))
            return core.request(now)

        return file

    world = CoreWorld(seats.offices, cores, seats.network(lines), watch, write_us, processing_us=lines.processing_us)
    for number in range(1, count + 1):
        for office in up:
            world.ask(number * gap_us, office, file_at(office))
    world.run((count + 1) * gap_us - 1)
    return found
