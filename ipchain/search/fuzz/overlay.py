"""Add random faults to a written scenario.

Expectations about single steps are dropped, because faults may delay any step. Invariants remain, and the registers
must agree after the last fault.
"""

from dataclasses import replace
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.names import MILLISECOND, MINUTE, SECOND, Micros
from ipchain.random_streams import RandomStream
from ipchain.scenario.model import Budget, Scenario
from ipchain.scenario.parts import ledgers_of
from ipchain.scenario.sections.expectations import Always, Expectation
from ipchain.scenario.sections.faults import Fault
from ipchain.search.fuzz.fault_kinds import FaultTargets, fault, relay_trouble, storm
from ipchain.search.fuzz.tuning import Pace

DRAWN: Final = "drawn-"
"""Id prefix of the added faults."""

_PACE: Final = Pace(50 * MILLISECOND, SECOND, SECOND, 500, tiny=False)
"""The timing of a consortium with default settings."""

_CALM_US: Final[Micros] = MINUTE + SECOND
"""Fault-free time at the end, in which the registers must agree. Packets between ledgers get as much again."""


def with_random_faults(scenario: Scenario, seed: int) -> Scenario:
    """The scenario with this seed, random faults throughout, and a fault-free minute at the end."""
    chance, until_us = RandomStream(seed, "fuzz:overlay"), scenario.duration_us
    drawn: list[Fault] = []
    for part in ledgers_of(scenario):
        offices = tuple(office.code for office in part.offices)
        tolerated = MODELS[part.consensus.model].tolerated(len(part.consensus.members))
        faults = storm(chance, FaultTargets(offices, tolerated, _PACE), until_us)
        drawn += (replace(one, id=f"{part.ledger}-{one.id}".lstrip("-"), ledger=part.ledger) for one in faults)
    for link in scenario.links:
        for number in range(chance.below(4)):
            begins = chance.below(until_us)
            lasts = 1 + chance.below(min(MINUTE, until_us - begins))
            drawn.append(fault(f"{link.id}-relay-{number}", "relay", relay_trouble(chance, link), begins, lasts))
    return replace(
        scenario,
        name=f"{scenario.name}-{seed}",
        seed=seed,
        budget=Budget(),  # a truncated schedule proves nothing, and the campaign has its own budget
        duration_us=until_us + _CALM_US * (2 if scenario.ledgers else 1),
        faults=(*scenario.faults, *(replace(one, id=DRAWN + one.id) for one in drawn)),
        expect=tuple(one for one in scenario.expect if _is_promised(one)),
    )


def not_judged(scenario: Scenario) -> int:
    """How many of the scenario's expectations are dropped under random faults."""
    return sum(not _is_promised(one) for one in scenario.expect)


def _is_promised(one: Expectation) -> bool:
    """True for a guarantee over the whole run, whatever goes wrong in it."""
    return isinstance(one.check, Always) and one.kind != "violates" and one.within_us is None
