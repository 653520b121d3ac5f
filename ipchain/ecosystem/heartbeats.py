"""Keeps a link with `heard_within` awake: one ledger sends an empty packet, and the other's answer comes back."""

from functools import partial
from typing import Final

from ipchain.ecosystem.ends import End
from ipchain.interop.packets import Send
from ipchain.names import Micros
from ipchain.scenario_driver.host import Calendar

BEATS: Final = 4
"""So many are sent within `heard_within`."""


def beat(end: End, legal_date: Calendar, count: int, now: Micros) -> None:
    """Send the heartbeat number `count` and schedule the next. The offices take turns."""
    world, link = end.world, end.link
    world.at(now + link.heard_within_us // BEATS, partial(beat, end, legal_date, count + 1))
    if office := end.free_office(count):
        world.submit(now, office, f"{link.id}/heartbeat/{count}", Send(link.id, "heartbeat"), legal_date, _ignore)


def _ignore(*_: object) -> None:
    """A heartbeat that is lost is not sent again."""
