"""Adversarial schedules for bare cores: any order of messages and timers, and crashes between any two effects.

There is no clock, so only safety is checked. Laps are short, so that many end normally.
"""

from fractions import Fraction
from unittest.mock import patch

from one_table import Table

from ipchain.consensus.anti_entropy import STATUS
from ipchain.consensus.authority import rotation
from ipchain.consensus.authority.core import AuthorityCore
from ipchain.consensus.authority.settings import AuthoritySettings
from ipchain.random_streams import RandomStream


def ledgers_agree(table):
    """True when no two offices ever decided differently at one height."""
    ledgers = [table.ledger(office) for office in table.offices]
    return all(len(set(level)) == 1 for level in _levels(ledgers))


def _levels(ledgers):
    for height in range(max(map(len, ledgers))):
        yield [ledger[height] for ledger in ledgers if len(ledger) > height]


@patch.object(rotation, "LAP", 7)
def play(seed, offices=None, phases=15):
    """One schedule; stops early when two ledgers differ. Returns the table. Without `offices` their number is drawn."""
    chance = RandomStream(seed, "authority schedule")
    spacing = chance.choose((Fraction(0), Fraction(3, 10), Fraction(2, 3)))
    settings = AuthoritySettings(spacing=spacing, block_interval_us=0, block_size=2)
    table = Table(offices or chance.choose((3, 3, 3, 5)), lambda seat: AuthorityCore(seat, settings))
    table.start()
    for _ in range(phases):
        # Only these offices are connected from now on.
        enough = len(table.offices) // 2 + 1
        heard = chance.sample(
            table.offices, chance.between(enough, len(table.offices)) if chance.happens(1, 4) else enough
        )
        table.under_way = [one for one in table.under_way if chance.happens(1, 50)]
        table.file()
        for _ in range(chance.between(10, 60)):
            _step(table, chance, heard)
        if not ledgers_agree(table):
            break
    return table


def _step(table, chance, heard):
    office = chance.choose(table.offices)
    if table.places[office].core is None:
        if chance.happens(1, 3):
            table.start(office)
    elif chance.happens(1, 50):
        table.crash(office)
    elif chance.happens(1, 5):
        _ring(table, chance, office)
    if table.under_way:
        sender, receiver, message = table.under_way.pop(chance.below(min(len(table.under_way), 20)))
        core = table.places[receiver].core
        if core is None or sender not in heard or receiver not in heard:
            return
        effects = core.receive(table.now, sender, message)
        if effects and chance.happens(1, 60):
            # Crash between two effects.
            table.carry_out(receiver, effects, until=chance.below(len(effects)))
        else:
            table.carry_out(receiver, effects)


def _ring(table, chance, office):
    timers = sorted(timer for timer in table.places[office].timers if timer != STATUS or chance.happens(1, 5))
    if timers:
        table.ring(office, chance.choose(timers))
