"""Coverage guidance: keep the schedules that reached something new, and draw variants of them.

A variant has the seed, settings and steps of its parent, and a few of the storm's faults moved, repeated, removed or
added. It therefore runs like its parent up to the first change. Source: the corpus of AFL (Zalewski 2014), with pairs
of protocol state and event in place of branches (`coverage.pairs_reached`).
"""

from collections import Counter
from collections.abc import Collection
from dataclasses import replace
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.names import MILLISECOND, SECOND, Micros
from ipchain.random_streams import RandomStream
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of
from ipchain.scenario.sections.faults import Fault
from ipchain.search.fuzz.coverage import Pair
from ipchain.search.fuzz.fault_kinds import FaultTargets, storm
from ipchain.search.fuzz.histories import LOST_DISK
from ipchain.search.fuzz.schedule import OUT_OF_THE_CORE, STEADY
from ipchain.search.fuzz.settings import WORKS
from ipchain.search.fuzz.tuning import Pace

Lineage = tuple[int, ...]
"""The seed of a schedule, then the seed of each variation of it."""

_RAREST: Final = 32
_DEEPEST: Final = 8


class Corpus:
    """For each pair, the schedule that reached it first. The choices depend only on what was added, in order."""

    def __init__(self) -> None:
        self._first: dict[Pair, Lineage] = {}
        self._times: Counter[Pair] = Counter()

    def add(self, lineage: Lineage, pairs: Collection[Pair]) -> None:
        """Note what a schedule reached."""
        self._times.update(pairs)
        for pair in pairs:
            self._first.setdefault(pair, lineage)

    def planned(self, seeds: Collection[int]) -> list[Lineage]:
        """One schedule for each seed: its own, or for every second one a variant of one that reached a rare pair."""
        rare = sorted((self._times[pair], lineage) for pair, lineage in self._first.items() if len(lineage) < _DEEPEST)
        parents = list(dict.fromkeys(lineage for _, lineage in rare))[:_RAREST]
        plan: list[Lineage] = []
        for seed in seeds:
            chance = RandomStream(seed, "fuzz:parent")
            plan.append((*chance.choose(parents), seed) if parents and chance.happens(1, 2) else (seed,))
        return plan


def varied(schedule: Scenario, seed: int, prefix: str = "") -> Scenario:
    """A variant. Only the faults whose id has this prefix change, and none ends later than the last of them did."""
    chance = RandomStream(seed, "fuzz:variant")
    free = [
        one
        for one in schedule.faults
        if one.id.startswith(prefix)
        and one.after is None
        and one.kind != "byzantine"
        and not one.id.startswith(OUT_OF_THE_CORE)
    ]
    fixed = [one for one in schedule.faults if one not in free]
    until_us = max([SECOND, *((one.from_us or 0) + one.for_us for one in free)])
    part = chance.choose(ledgers_of(schedule)) if schedule.ledgers else schedule
    fresh = [replace(one, ledger=part.ledger) for one in storm(chance, _targets(part), until_us)]
    loses_disk = any(one.id == LOST_DISK for one in free)
    for number in range(chance.between(1, 4)):
        name, roll = f"{prefix}near-{seed}-{number}", chance.below(5)
        if loses_disk:  # with other faults, the loss is beyond what the model tolerates
            free = [_moved(one, chance, until_us) for one in free]
        elif roll < 2 or not free:
            free.append(replace(chance.choose(fresh), id=name))
        elif roll == 2:
            free.append(replace(_moved(chance.choose(free), chance, until_us), id=name))
        elif roll == 3:
            place = chance.below(len(free))
            free[place] = _moved(free[place], chance, until_us)
        elif not prefix or len(free) > 1:
            del free[chance.below(len(free))]
    return replace(
        schedule,
        name=f"{schedule.name.partition('-near-')[0]}-near-{seed}",
        faults=(*free, *fixed),
        expect=tuple(
            one for one in schedule.expect if prefix or one.id not in {STEADY, WORKS}
        ),  # they presume the faults
    )


def _moved(fault: Fault, chance: RandomStream, until_us: Micros) -> Fault:
    """The fault a little earlier or later, and up to twice as long or short."""
    begins = (fault.from_us or 0) + chance.between(-fault.for_us, fault.for_us)
    begins = max(0, min(begins, until_us - MILLISECOND))
    lasts = chance.between(fault.for_us // 2 + 1, 2 * fault.for_us)
    return replace(fault, from_us=begins, for_us=min(lasts, until_us - begins))


def _targets(schedule: Scenario) -> FaultTargets:
    model = MODELS[schedule.consensus.model]
    timeout_us = max(100 * MILLISECOND, model.message_table.leader_timeout_us(schedule.consensus.settings))
    pace = Pace(timeout_us // 15, timeout_us, 0, 1, tiny=False)
    offices = tuple(office.code for office in schedule.offices)
    return FaultTargets(offices, model.tolerated(len(schedule.consensus.members)), pace)
