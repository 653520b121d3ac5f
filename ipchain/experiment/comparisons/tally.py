"""Verdicts of a comparison's checks, per cell and over all cells.

A check that must hold in every run is judged per cell. One that must hold in some runs (`runs: at least 1`) is judged
over all its cells together. Seeds that were not played make a check NOT TESTED only if they could have changed its
verdict.

Not here: verdicts of single runs (`ipchain.checkers`), and intervals of counts (`ipchain.metrics`).
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, replace
from typing import Final, Literal

from ipchain.experiment.comparisons.finished_runs import Finding, FinishedRun, Word
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import ALL_RUNS, Runs, is_needed

VerdictWord = Literal[Word, "nothing-to-judge"]

_WORST_FIRST: Final[tuple[VerdictWord, ...]] = ("does-not-hold", "not-tested", "holds", "nothing-to-judge")


@dataclass(frozen=True, slots=True)
class InCell:
    """One check in one cell: the seeds whose runs held, broke, found nothing to check, or were never played.

    `idle` are runs in which a built-in guarantee had nothing to look at: they are not counted against it.
    `example` is the seed of the first run that broke, or that was not tested, and what was found; None where all held.
    """

    cell: str
    word: Word
    held: tuple[int, ...]
    broke: tuple[int, ...]
    untested: tuple[int, ...]
    idle: tuple[int, ...]
    left_over: tuple[int, ...]
    example: tuple[int, Finding] | None

    @property
    def tested(self) -> int:
        """In how many runs it could be judged."""
        return len(self.held) + len(self.broke)

    @property
    def is_idle(self) -> bool:
        """True for a guarantee that found nothing to check in any run."""
        return bool(self.idle) and not (self.held or self.broke or self.untested or self.left_over)


@dataclass(frozen=True, slots=True)
class Asked:
    """An expectation of the scenario file for a cell. `needed`: the verdict depends on it."""

    id: str
    needed: bool
    runs: Runs = ALL_RUNS


@dataclass(frozen=True, slots=True)
class Check:
    """One check over all its cells. `built_in`: a guarantee that the file does not list."""

    id: str
    built_in: bool
    needed: bool
    runs: Runs
    word: Word
    cells: tuple[InCell, ...]

    def cell(self, name: str) -> InCell | None:
        """Its result in this cell; None if it does not apply."""
        return next((one for one in self.cells if one.cell == name), None)


def asked_of(scenario: Scenario, *, strict: bool) -> tuple[Asked, ...]:
    """The expectations of a cell, in file order. `strict` treats `should` as `must`."""
    return tuple(Asked(one.id, is_needed(one.severity, strict=strict), one.runs) for one in scenario.expect)


def checks_of(
    cells: Mapping[str, Sequence[Asked]],
    seeds: Sequence[int],
    runs: Iterable[FinishedRun],
    order: Sequence[str] = (),
    *,
    strict: bool = False,
    own_seeds: Mapping[str, Sequence[int]] | None = None,
) -> tuple[Check, ...]:
    """All checks: the expectations in the given order, then the built-in guarantees.

    `cells` maps cell names to their expectations. If some cells have more liars than their model tolerates, a guarantee
    becomes two checks: one needed, one not. `own_seeds` replace `seeds` in single cells.
    """
    planned = {**dict.fromkeys(cells, seeds), **(own_seeds or {})}
    by_cell: dict[str, dict[int, FinishedRun]] = {name: {} for name in cells}
    for run in runs:
        by_cell[run.cell][run.seed] = run
    written = {one.id: one for asked in cells.values() for one in asked}
    found: list[Check] = []
    for name in dict.fromkeys((*(name for name in order if name in written), *written)):
        where = [cell for cell, asked in cells.items() if any(one.id == name for one in asked)]
        parts = tuple(_in_cell(name, cell, by_cell[cell], planned[cell]) for cell in where)
        found.append(_check(written[name], parts, built_in=False))
    # Where the file lists a guarantee as an expectation, that expectation replaces it.
    guarantees: dict[str, dict[bool, dict[str, None]]] = {}
    for cell in cells:
        for finding in (one for run in by_cell[cell].values() for one in run.findings if one.built_in):
            needed = is_needed(finding.severity, strict=strict)
            guarantees.setdefault(finding.id, {}).setdefault(needed, {})[cell] = None
    for name, by_need in guarantees.items():
        for needed, among in sorted(by_need.items(), reverse=True):
            parts = tuple(_in_cell(name, cell, by_cell[cell], planned[cell]) for cell in among)
            found.append(_check(Asked(name, needed), parts, built_in=True))
    return tuple(found)


def word_of_cell(checks: Iterable[Check], cell: str) -> VerdictWord:
    """The verdict over everything that must hold in this cell."""
    every = [(check, part) for check in checks if (part := check.cell(cell)) is not None]
    judged = [part.word for check, part in every if check.needed and not part.is_idle]
    if not every:
        return "nothing-to-judge"
    return worst(judged) if judged else "not-tested"


def needed_in(run: FinishedRun, asked: Iterable[Asked], *, strict: bool = False) -> tuple[Finding, ...]:
    """The findings of the checks that must hold in every run."""
    every_run = {one.id: one.needed and one.runs.is_all for one in asked}
    return tuple(one for one in run.findings if every_run.get(one.id, is_needed(one.severity, strict=strict)))


def word_of_run(run: FinishedRun, asked: Iterable[Asked], *, strict: bool = False) -> Word:
    """The verdict of one run over everything that must hold in every run."""
    words = [finding.word for finding in needed_in(run, asked, strict=strict) if not finding.is_idle]
    if "does-not-hold" in words:
        return "does-not-hold"
    return "holds" if words and "not-tested" not in words else "not-tested"


def worst(words: Iterable[VerdictWord]) -> VerdictWord:
    """The strongest of several verdicts; nothing to judge where there is none."""
    said = set(words)
    return next((word for word in _WORST_FIRST if word in said), "nothing-to-judge")


def _in_cell(check: str, cell: str, runs: Mapping[int, FinishedRun], seeds: Sequence[int]) -> InCell:
    seen: dict[str, list[int]] = {"held": [], "broke": [], "untested": [], "idle": [], "left_over": []}
    first: dict[str, tuple[int, Finding]] = {}
    for seed in seeds:
        found = runs[seed].finding(check) if seed in runs else None
        kind = _kind(found)
        seen[kind].append(seed)
        if found is not None:
            first.setdefault(kind, (seed, found))
    word: Word = "holds"
    if seen["broke"]:
        word = "does-not-hold"
    elif seen["untested"] or seen["left_over"] or not seen["held"]:
        word = "not-tested"
    return InCell(
        cell,
        word,
        held=tuple(seen["held"]),
        broke=tuple(seen["broke"]),
        untested=tuple(seen["untested"]),
        idle=tuple(seen["idle"]),
        left_over=tuple(seen["left_over"]),
        example=first.get("broke") or first.get("untested"),
    )


def _kind(found: Finding | None) -> str:
    if found is None:
        return "left_over"
    if found.is_idle:
        return "idle"
    return {"holds": "held", "does-not-hold": "broke", "not-tested": "untested"}[found.word]


def _check(asked: Asked, parts: tuple[InCell, ...], *, built_in: bool) -> Check:
    if not asked.runs.is_all:
        word = _over_all(asked.runs, parts)
        parts = tuple(replace(part, word=word, example=None if word == "holds" else part.example) for part in parts)
        return Check(asked.id, built_in, asked.needed, asked.runs, word, parts)
    said = worst(part.word for part in parts if not part.is_idle)
    word = "not-tested" if said == "nothing-to-judge" else said
    return Check(asked.id, built_in, asked.needed, asked.runs, word, parts)


def _over_all(runs: Runs, parts: Sequence[InCell]) -> Word:
    """Whether enough runs held, could still hold, or cannot."""
    held = sum(len(part.held) for part in parts)
    unknown = sum(len(part.untested) + len(part.left_over) for part in parts)
    needed = runs.needed(held + unknown + sum(len(part.broke) for part in parts))
    if held >= needed:
        return "holds"
    return "not-tested" if held + unknown >= needed else "does-not-hold"
