"""Liars in the schedules of a user's Byzantine protocol, since draw 3.

Most bugs of such a protocol show only when one office has decided and the others change the round without knowing it.
So, time and again, a few honest offices hear everything and are not heard. The others then need the liar's vote, and
the liar chooses how far each round gets (`ipchain.adversary.by_type`).
"""

from collections.abc import Callable
from dataclasses import replace
from typing import Final

from ipchain.adversary.by_type import BY_TYPE
from ipchain.consensus.catalogue import MODELS
from ipchain.names import Micros
from ipchain.random_streams import RandomStream
from ipchain.scenario.completing.guarantees import byzantine_offices
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import Byzantine, Crash, Fault, Partition
from ipchain.search.fuzz.fault_kinds import FaultTargets, fault

_OFTEN: Final = {"withhold-votes": 7, "equivocate": 4, "no-proof": 4, "false-proof": 6, "campaign-early": 1}
"""In how many of eight liars. Every other behaviour is in three."""

_OLDER: Final = ("twins", "selective", "censor", "forge", "silent")
"""The behaviours that need no knowledge of messages. One liar in four has one of them."""


def with_own_liars(scenario: Scenario, targets: FaultTargets, storm_us: Micros) -> Scenario:
    """Give the liars behaviours for any protocol. In three schedules of four, unheard offices replace the storm."""
    chance = RandomStream(scenario.seed, "fuzz:own-liars")
    scenario = with_behaviours(scenario, lambda _drawn: _behaviours(chance))
    if not byzantine_offices(scenario) or not chance.happens(3, 4):
        return scenario
    kept = [one for one in scenario.faults if one.kind == "byzantine" or (one.from_us or 0) >= storm_us]
    return replace(scenario, faults=(*_unheard(scenario, chance, targets, storm_us), *kept))


def with_behaviours(scenario: Scenario, change: Callable[[tuple[str, ...]], tuple[str, ...]]) -> Scenario:
    """Change the behaviours of each liar."""
    faults = (
        replace(one, what=replace(one.what, behaviours=change(one.what.behaviours)))
        if isinstance(one.what, Byzantine)
        else one
        for one in scenario.faults
    )
    return replace(scenario, faults=tuple(faults))


def _behaviours(chance: RandomStream) -> tuple[str, ...]:
    chosen = [name for name in BY_TYPE if chance.happens(_OFTEN.get(name, 3), 8)]
    if not chosen or chance.happens(1, 4):
        chosen.append(chance.choose(_OLDER))
    return tuple(chosen)


def _unheard(scenario: Scenario, chance: RandomStream, targets: FaultTargets, until_us: Micros) -> list[Fault]:
    """Periods in which the offices that are heard are just a quorum. In some schedules these also restart.

    In some, the liars still hear everybody. Among five or more, some periods have two halves instead, and only a
    liar reaches both.
    """
    liars, timeout_us = byzantine_offices(scenario), targets.pace.timeout_us
    honest = [office for office in targets.offices if office not in liars]
    spare = len(targets.offices) - MODELS[scenario.consensus.model].quorum(len(targets.offices))
    restarts = chance.happens(1, 3)
    overhears = RandomStream(scenario.seed, "fuzz:own-liars:overhears").happens(1, 4)
    faults: list[Fault] = []
    begins = chance.below(timeout_us)
    while (lasts := min(chance.between(2 * timeout_us, 4 * timeout_us), until_us - begins)) > timeout_us:
        unheard = tuple(sorted(chance.sample(honest, min(max(1, spare), len(honest)))))
        cut = Partition(unheard=unheard, deaf=tuple(one for one in honest if one not in unheard) * overhears)
        cut = Partition(bridge=(min(liars),)) if len(honest) > 3 and chance.happens(1, 4) else cut
        faults.append(fault(f"unheard-{len(faults)}", "partition", cut, begins, lasts))
        heard = tuple(office for office in chance.choose((honest, list(targets.offices))) if office not in unheard)
        for at_us in range(begins, begins + lasts - timeout_us, timeout_us) if restarts else ():
            stops_us = at_us + chance.below(timeout_us * 3 // 4)
            faults.append(fault(f"restart-{len(faults)}", "crash", Crash(heard), stops_us, timeout_us // 20))
        begins += lasts + timeout_us // 4
    return faults
