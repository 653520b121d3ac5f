"""`ipchain.what_changed(before, after)`: the answers in which two runs differ."""

from pathlib import Path

from ipchain.api.result import Result, reading_of
from ipchain.errors import UsageError
from ipchain.experiment.run_facts import RunFacts
from ipchain.report.answer import what_changed as changes
from ipchain.report.data.stored import StoredFacts


def what_changed(before: Result | str | Path, after: Result | str | Path) -> changes.WhatChanged:
    """The answers that differ, the most important first. Print it, or read `changed`, `new`, `gone` and `same`.

    Each run is a result or the folder of a stored run. One that was stored without its events is played again.
    Raises UsageError.
    """
    return changes.what_changed(_facts(before), _facts(after))


def _facts(run: object) -> RunFacts:
    if isinstance(run, str | Path):
        return StoredFacts(Path(run)).facts()
    if not isinstance(run, Result):
        raise UsageError(f"name the result of ipchain.run, or the folder of a run; a {type(run).__name__} is neither")
    facts = reading_of(run)[1]
    if facts.scenario.part_of is not None:
        raise UsageError("this is one of several ledgers; compare the whole runs")
    return facts
