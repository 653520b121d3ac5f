"""Situations that single random faults almost never produce, each as a change to a schedule before its healing.

Not here: which schedule gets which (`schedule`), and legal acts (`acts`).
"""

from dataclasses import replace
from fractions import Fraction
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.names import Micros, OfficeId, RightId
from ipchain.random_streams import RandomStream
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import (
    Clog,
    Crash,
    Fault,
    FaultDetails,
    FaultKind,
    Insist,
    MessageFault,
    Partition,
    Pause,
    TargetRole,
)
from ipchain.scenario.sections.network import Jitter
from ipchain.scenario.sections.steps import Query, Step
from ipchain.search.fuzz.fault_kinds import FaultTargets, fault

_LEADER: Final = TargetRole("leader")


def deafness(office: OfficeId, offices: tuple[OfficeId, ...]) -> Partition:
    """The office's messages arrive, and it receives none."""
    return Partition(unheard=tuple(other for other in offices if other != office), deaf=(office,))


def with_deaf_office(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """One office is deaf for several timeouts, up to the rest of the storm."""
    begins = chance.below(scenario.duration_us // 2)
    lasts = min(targets.pace.timeout_us * chance.between(3, 20), scenario.duration_us - begins)
    cut = deafness(chance.choose(targets.offices), targets.offices)
    return _adding(scenario, fault("deaf", "partition", cut, begins, lasts))


def with_late_replies(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """Messages come again, or only, some timeouts later: in a later election or view. Clients repeat their requests."""
    timeout_us, storm_us = targets.pace.timeout_us, scenario.duration_us
    spread_us = timeout_us * chance.between(2, 4)
    kinds: tuple[FaultKind, ...] = ("reorder", "duplicate")
    late = [
        fault(f"late-{kind}", kind, MessageFault(Fraction(chance.between(3, 8), 10), spread_us=spread_us), 0, storm_us)
        for kind in chance.choose((kinds, kinds, kinds[:1]))
    ]
    again = Insist((chance.choose(targets.offices),), timeout_us * chance.between(1, 3), chance.happens(1, 2))
    return _adding(scenario, *late, fault("asked-again", "insist", again, 0, storm_us))


def with_deposed_leaders(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """In place of the storm, one leader after the other is held up until it is replaced, and every office is asked.

    Its messages are mostly kept back, so the replies to its last heartbeats arrive after the question.
    """
    timeout_us, storm_us = targets.pace.timeout_us, scenario.duration_us
    faults: list[Fault] = []
    reads: list[Step] = []
    begins = chance.between(2 * timeout_us, 3 * timeout_us)
    while begins + (lasts := chance.between(2 * timeout_us, 4 * timeout_us)) < storm_us:
        kind, what = chance.choose(_HELD_UP)
        faults.append(fault(f"deposed-{len(faults)}", kind, what, begins, lasts))
        asked_us = begins + lasts - chance.between(1, timeout_us)
        for office in targets.offices:
            read = Query(RightId("contested"), office, latest=True)
            reads.append(Step(f"deposed-look-{len(reads)}", "query", read, asked_us, None, "final", "", "", 0))
        begins += lasts + chance.between(timeout_us // 2, 2 * timeout_us)
    return replace(scenario, faults=tuple(faults), steps=(*scenario.steps, *reads)) if faults else scenario


_HELD_UP: Final[tuple[tuple[FaultKind, FaultDetails], ...]] = (
    ("clog", Clog(_LEADER)),
    ("clog", Clog(_LEADER)),
    ("clog", Clog(_LEADER)),
    ("pause", Pause(_LEADER)),
    ("partition", Partition(isolate=_LEADER)),
)

_DELAYS_IN_A_TIMEOUT: Final = 16


def with_calm_network(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """Links so fast that no timeout needs to expire. Half of these schedules keep their storm.

    In the others nothing fails, except that under Raft one office may be away for a while.
    """
    settings = scenario.consensus.settings
    timeout_us = MODELS[scenario.consensus.model].message_table.leader_timeout_us(settings)
    delay_us = min(targets.pace.delay_us, timeout_us // _DELAYS_IN_A_TIMEOUT)
    jitter = Jitter(absolute_us=delay_us // 4)
    calm = replace(scenario, network=replace(scenario.network, delay_us=delay_us, jitter=jitter, shape="uniform"))
    if chance.happens(1, 2):
        return calm
    if scenario.consensus.model != "raft":
        return replace(calm, faults=())
    office, begins = (chance.choose(targets.offices),), scenario.duration_us // 2
    absences: tuple[tuple[FaultKind, FaultDetails], ...] = (
        ("partition", Partition(isolate=office)),
        ("pause", Pause(office)),
        ("crash", Crash(office)),
    )
    lasts: Micros = chance.between(begins // 2, begins)
    return replace(calm, faults=(fault("away", *chance.choose(absences), begins, lasts),))


def _adding(scenario: Scenario, *faults: Fault) -> Scenario:
    return replace(scenario, faults=(*scenario.faults, *faults))
