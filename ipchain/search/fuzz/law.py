"""The quick search of the law: the second reading judges a story that the registers execute alone.

It sees the events that a run of the same scenario gives it, except those of certificates and of deposited texts.
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Final

from msgspec import structs

from ipchain.checkers.second_reading.due_dates import DueDates
from ipchain.checkers.second_reading.lifecycle import LifeCycleRespected
from ipchain.checkers.second_reading.register_rules import RegisterRules
from ipchain.checkers.second_reading.title import OneOwner
from ipchain.checkers.second_reading.tracker import share_tracker
from ipchain.names import Height
from ipchain.office.trace_events import executed
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import parse
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import Register, Step
from ipchain.scenario_driver.end_state import deposit_shown, own_register_shown, right_shown
from ipchain.search.fuzz.alone import RegistersAlone
from ipchain.trace import BlockCommitted, CalendarJumped, Event, LedgerShown

LAW: Final = "law"
"""The target of `ipchain fuzz` that makes this search."""


def second_reading(scenario: Scenario) -> tuple[OneOwner | LifeCycleRespected | DueDates | RegisterRules, ...]:
    """Its guarantees. Show each event to every one that watches its type, `close` them, and read their `tally`."""
    profiles = {office.code: office.legal for office in scenario.offices}
    dates = DueDates(profiles, latest_start(scenario), courts=scenario.courts)
    readers = (OneOwner(), LifeCycleRespected(profiles), dates, RegisterRules(scenario))
    share_tracker(readers)
    return readers


def events_of(scenario: Scenario) -> Iterator[Event]:
    """The entries of a story, and what the offices show at its end."""
    offices = [one.code for one in scenario.offices]
    alone = RegistersAlone(scenario, offices)
    for step in scenario.steps:
        alone.take(step)
    registers, first, last = alone.registers, offices[0], Height(len(alone.executed))
    for height, (entry, receipt) in enumerate(alone.executed, 1):
        yield executed(receipt.signer, Height(height), 0, entry, receipt)
        yield BlockCommitted(first, Height(height), entry.name, "", "", "", first, (entry.name,), 0, ())
    yield CalendarJumped("", alone.today.isoformat())
    yield from (LedgerShown(office, True, last, "", registers.root.hex()) for office in offices)
    rights = sorted(step.act.right for step in scenario.steps if isinstance(step.act, Register))
    for view in filter(None, (registers.view(right, alone.today) for right in rights)):
        yield from right_shown(first, view)
    for office in offices:
        yield from own_register_shown(office, registers, rights, alone.today)
    yield from (deposit_shown(first, one) for one in registers.deposits.values())


def smallest(scenario: Scenario, still_fails: Callable[[Scenario], bool]) -> Scenario:
    """The story without the steps that its failure does not need. Halves are tried first, single steps last."""
    size = len(scenario.steps)
    while size := size // 2:
        for start in reversed(range(0, len(scenario.steps), size)):
            kept = _in_a_row((*scenario.steps[:start], *scenario.steps[start + size :]))
            shorter, _ = parse(dump_resolved_yaml(replace(scenario, steps=kept)), scenario.name)
            if shorter is not None and still_fails(shorter):
                scenario = shorter
    return scenario


def _in_a_row(steps: Sequence[Step]) -> tuple[Step, ...]:
    return tuple(
        structs.replace(step, at_us=None if place else 0, after=steps[place - 1].id if place else None, say="")
        for place, step in enumerate(steps)
    )
