"""Computes the harmonisation table: runs each case under sets of amendments, the smallest first.

Nothing is stored, so the table always follows the office files and the rules of the installed version.
"""

from collections.abc import Iterator, Mapping, Sequence
from datetime import date
from functools import cache
from itertools import combinations
from typing import Final, Literal

from msgspec import Struct

from ipchain.errors import InvariantViolation
from ipchain.foundation.names import OfficeId, RightId
from ipchain.foundation.trace import EffectShown
from ipchain.rights.records.settling import find_first_protected_day
from ipchain.scenario.driver.gc_pause import gc_paused
from ipchain.scenario.files import ScenarioText
from ipchain.scenario.loader import load_text
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run_without_metrics
from ipchain.tools.findings.harmonisation.scenarios import (
    SECRETLY_SIGNED_ON,
    Amendment,
    Case,
    Test,
    format_batch_scenario,
    list_cases,
    list_table_offices,
    name_probe,
    name_rival,
)

Amendments = tuple[Amendment, ...]

Category = Literal["clause", "more", "none", "not-found", "unknown"]
"""What a case needs: amendment A alone, B or C too, no amendment, more than was tried, or that this is not known."""

CLAUSE: Final[Amendments] = ("A",)

_Effects = Mapping[str, EffectShown]
"""The effects at the office under test, by step."""


class Trial(Struct, frozen=True):
    """The effect of a dealing under a set of amendments, without and with a secret earlier assignment.

    `rival` is the effect of that assignment.
    """

    amendments: Amendments
    binds: EffectShown
    prevails: EffectShown
    rival: EffectShown

    @property
    def is_outranked(self) -> bool:
        """Whether the secret earlier buyer prevails. Where title passes only on recordal, neither may."""
        return self.prevails.has_effect == "no" and self.rival.has_effect == "yes"

    @property
    def is_enough(self) -> bool:
        """Whether the dealing passes both tests."""
        return self.binds.has_effect == self.prevails.has_effect == "yes"

    @property
    def is_undecided(self) -> bool:
        """Whether a missing fact leaves it open if the dealing passes both tests."""
        return not self.is_enough and "no" not in {self.binds.has_effect, self.prevails.has_effect}


class Cell(Struct, frozen=True):
    """A case with its trials, in the order in which they were run. The first is under today's law.

    `madrid` is today's effect of one entry at WIPO; None if the right cannot be a Madrid designation.
    """

    case: Case
    trials: tuple[Trial, ...]
    madrid: EffectShown | None

    @property
    def sufficient_trial(self) -> Trial | None:
        """The smallest trial that is known to be enough, if any."""
        return next((trial for trial in self.trials if trial.is_enough), None)

    @property
    def deciding_trial(self) -> Trial | None:
        """The smallest trial that has not failed. None if all have.

        An undecided trial precedes a larger one that is enough: the larger may not be needed, or may only fill a gap in
        the office's file.
        """
        open_trials = [trial for trial in self.trials if trial.is_enough or trial.is_undecided]
        return min(open_trials, key=lambda trial: (len(trial.amendments), trial.is_undecided), default=None)

    @property
    def category(self) -> Category:
        """What the case needs."""
        trial = self.deciding_trial
        if trial is None:
            return "not-found"
        if trial.is_undecided:
            return "unknown"
        if not trial.amendments:
            return "none"
        return "clause" if trial.amendments == CLAUSE else "more"

    def get_trial(self, amendments: Amendments) -> Trial:
        """Return the trial under these amendments. Every cell has one for today's law and one for `CLAUSE`."""
        return next(trial for trial in self.trials if trial.amendments == amendments)


class HarmonisationTable(Struct, frozen=True):
    """All cells, by office and column, and the number of runs that they took."""

    cells: tuple[Cell, ...]
    run_count: int


@cache
def compute_shipped_table() -> HarmonisationTable:
    """Compute the table for all offices whose law is on file. Takes some seconds."""
    return compute_table(list_table_offices())


def compute_table(offices: Sequence[OfficeId]) -> HarmonisationTable:
    """Compute the rows of these offices."""
    cells: list[Cell] = []
    run_count = 0
    for office in offices:
        row = _search_office(office)
        cells += row
        run_count += len({trial.amendments for cell in row for trial in cell.trials})
    return HarmonisationTable(tuple(cells), run_count)


def list_subsets(amendments: Amendments) -> Iterator[Amendments]:
    """Yield every subset, the smallest first, from the empty one to the whole."""
    for size in range(len(amendments) + 1):
        yield from combinations(amendments, size)


def _search_office(office: OfficeId) -> list[Cell]:
    """Run each set of amendments once, for those of the office's cases that still need it."""
    cells = {case: Cell(case, (), None) for case in list_cases(office)}
    for amendments in list_subsets(("A", "B", "C")):
        cases = [case for case, cell in cells.items() if _needs_trial(cell, amendments)]
        if not cases:
            continue

        probes: list[tuple[Case, Test]] = [(case, test) for case in cases for test in ("binds", "prevails")]
        if not amendments:
            probes += ((case, "madrid") for case in cases if case.has_madrid_route)
        effects = _run_probes(probes, amendments)

        for case in cases:
            steps = (name_probe(case, "binds"), name_probe(case, "prevails"), name_rival(case))
            trial = Trial(amendments, *(effects[step] for step in steps))
            madrid = effects.get(name_probe(case, "madrid"), cells[case].madrid)
            cells[case] = Cell(case, (*cells[case].trials, trial), madrid)
    return list(cells.values())


def _needs_trial(cell: Cell, amendments: Amendments) -> bool:
    """Return whether these amendments can still change the cell. `CLAUSE` is always tried, to measure its risk."""
    if amendments in {(), CLAUSE}:
        return True
    return cell.sufficient_trial is None and set(amendments) <= set(cell.case.candidates)


def _run_probes(probes: Sequence[tuple[Case, Test]], amendments: Amendments) -> _Effects:
    """Run the tests of one office. Raises InvariantViolation unless each dealing was entered after the grant."""
    office = probes[0][0].office
    text = format_batch_scenario(probes, amendments)
    scenario = load_text(ScenarioText("harmonisation", "harmonisation.ipchain.yaml", text.encode()))
    with gc_paused():
        facts = RunFacts(run_without_metrics(scenario, signatures="ideal"))

    for case, test in probes:
        step = name_probe(case, test)
        if not facts.result.is_complete or facts.requests.get_step_outcome(step) != "committed":
            raise InvariantViolation("harmonisation.dealing-entered", step=step, amendments=amendments)
        if not _was_granted_before_dealings(facts, RightId(step), office):
            raise InvariantViolation("harmonisation.right-granted", step=step, amendments=amendments)
    return {step: row for step, rows in facts.law.effects.items() for row in rows if row.office == office}


def _was_granted_before_dealings(facts: RunFacts, right: RightId, office: OfficeId) -> bool:
    part = facts.law.state.rights[right].find_part(office, facts.end_date)
    granted_on = find_first_protected_day(part) if part else None
    return granted_on is not None and granted_on < date.fromisoformat(SECRETLY_SIGNED_ON)
