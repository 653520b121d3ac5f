"""Heartbeats for a link that falls asleep without a proof within `heard_within`.

One ledger sends an empty packet and the other replies, so both receive a recent proof.
"""

from functools import partial

from ipchain.foundation.names import Micros
from ipchain.interop.packets import SendPacket
from ipchain.scenario.driver.host import Calendar
from ipchain.scenario.sections.ledgers import HEARTBEATS_PER_TIMEOUT
from ipchain.simulator.linked_ledgers.ends import LinkEnd


def send_heartbeat(end: LinkEnd, legal_date: Calendar, number: int, now: Micros) -> None:
    """Send the heartbeat with this number, and schedule the next. The offices take turns to send."""
    world = end.world
    link = end.link
    clock = world.scenario.clock
    next_ledger_time = clock.to_ledger_time(now) + link.max_proof_age_us // HEARTBEATS_PER_TIMEOUT
    world.at(clock.from_ledger_time(next_ledger_time), partial(send_heartbeat, end, legal_date, number + 1))
    if office := end.pick_writer(number):
        world.submit(
            now, office, f"{link.id}/heartbeat/{number}", SendPacket(link.id, "heartbeat"), legal_date, _ignore
        )


def _ignore(*_: object) -> None:
    """Ignore the response: a lost heartbeat is not sent again."""
