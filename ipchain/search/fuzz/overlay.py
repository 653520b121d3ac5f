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
from ipchain.scenario.parts import split_by_ledger
from ipchain.scenario.sections.expectations import Always, Expectation
from ipchain.scenario.sections.faults import Fault
from ipchain.search.fuzz.fault_kinds import FaultTargets, build_fault, draw_relay_fault, draw_storm
from ipchain.search.fuzz.tuning import ConsortiumTiming

DRAWN_FAULT_PREFIX: Final = "drawn-"
"""Id prefix of the added faults."""

_PACE: Final = ConsortiumTiming(50 * MILLISECOND, SECOND, SECOND, 500, has_minimal_limits=False)
"""The timing of a consortium with default settings."""

_CALM_US: Final[Micros] = MINUTE + SECOND
"""Fault-free time at the end, in which the registers must agree. Packets between ledgers get as much again."""


def with_random_faults(scenario: Scenario, seed: int) -> Scenario:
    """Return the scenario with this seed, random faults throughout, and a fault-free minute at the end."""
    rng = RandomStream(seed, "fuzz:overlay")
    until_us = scenario.duration_us
    random_faults: list[Fault] = []
    for ledger_scenario in split_by_ledger(scenario):
        ledger = ledger_scenario.ledger
        offices = tuple(office.code for office in ledger_scenario.offices)
        tolerated = MODELS[ledger_scenario.consensus.model].tolerated(len(ledger_scenario.consensus.members))
        for new_fault in draw_storm(rng, FaultTargets(offices, tolerated, _PACE), until_us):
            fault_id = f"{ledger}-{new_fault.id}".lstrip("-")
            random_faults.append(replace(new_fault, id=fault_id, ledger=ledger))

    for link in scenario.links:
        for number in range(rng.below(4)):
            start_us = rng.below(until_us)
            duration_us = 1 + rng.below(min(MINUTE, until_us - start_us))
            details = draw_relay_fault(rng, link)
            random_faults.append(build_fault(f"{link.id}-relay-{number}", "relay", details, start_us, duration_us))

    return replace(
        scenario,
        name=f"{scenario.name}-{seed}",
        seed=seed,
        budget=Budget(),  # a truncated schedule proves nothing, and the campaign has its own budget
        duration_us=until_us + _CALM_US * (2 if scenario.ledgers else 1),
        faults=(
            *scenario.faults,
            *(replace(new_fault, id=DRAWN_FAULT_PREFIX + new_fault.id) for new_fault in random_faults),
        ),
        expect=tuple(filter(_is_invariant, scenario.expect)),
    )


def list_dropped_expectations(scenario: Scenario) -> list[Expectation]:
    """List the scenario's expectations that are dropped under random faults."""
    return [expectation for expectation in scenario.expect if not _is_invariant(expectation)]


def _is_invariant(expectation: Expectation) -> bool:
    """Return whether the expectation must hold over the whole run, whatever goes wrong in it."""
    return isinstance(expectation.check, Always) and expectation.kind != "violates" and expectation.within_us is None
