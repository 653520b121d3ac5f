"""The registers of a finished run, made again from its ledger: all rights, also those of holdings and loads."""

from collections import deque
from collections.abc import Mapping, Sequence
from datetime import date
from typing import NamedTuple

from ipchain.checkers.verdict import TimedEvent
from ipchain.metrics.replayed_registers import replay
from ipchain.rights.extracts import Extract
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import neighbours_of


class RunRegisters(NamedTuple):
    """The extracts as of `day`, and the names of the scenario's parties by their ids.

    The rights in `unknown` have no extract, because their entries cannot be judged again as the run judged them.
    """

    day: date
    extracts: tuple[Extract, ...]
    names: Mapping[str, str]
    unknown: tuple[str, ...]


def run_registers(scenario: Scenario, records: Sequence[TimedEvent], day: date) -> RunRegisters:
    """The registers of one ledger on a day, or on the ledger's own if that is later."""
    profiles = {office.code: office.legal for office in scenario.offices}
    run = replay(records, profiles, latest_start(scenario), scenario.courts, neighbours_of(scenario))
    deque(run, maxlen=0)
    day = max(day, run.registers.today)
    extracts = tuple(one for one in run.registers.extracts(profiles, day) if one.right not in run.judged_otherwise)
    names: dict[str, str] = {party.id: party.name for party in scenario.whole.parties}
    return RunRegisters(day, extracts, names, tuple(sorted(run.judged_otherwise)))


def of_several_ledgers(parts: Sequence[RunRegisters]) -> RunRegisters:
    """An office that has a right on several ledgers gives it once: from the one with the title, else the first."""
    extracts: dict[tuple[str, str], Extract] = {}
    for one in (one for part in parts for one in part.extracts):
        if (one.office, one.right) not in extracts or "title-elsewhere" not in one.remarks:
            extracts[one.office, one.right] = one
    unknown = tuple(dict.fromkeys(name for part in parts for name in part.unknown))
    return RunRegisters(max(part.day for part in parts), tuple(extracts.values()), parts[0].names, unknown)
