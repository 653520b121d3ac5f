"""Tells what became of the existing rights that offices brought along."""

from collections.abc import Iterator

from ipchain.metrics.imports import Imports, OfficeImport
from ipchain.report.answer.facts import RunFacts
from ipchain.report.answer.words import Text, Told, joined, reason, rounded, say


def of_imports(run: RunFacts) -> Told | None:
    """What each office entered, and how long it took; None without holdings."""
    clauses = tuple(import_clauses(run))
    return Told("figure", joined(clauses), None, "ImportBegan, EntryExecuted import") if clauses else None


def import_clauses(run: RunFacts) -> Iterator[Text]:
    """One clause for each office with holdings."""
    if not run.scenario.holdings:
        return
    imports = Imports()
    for at, event in run.records:
        if type(event) in imports.watches:
            imports.observe(at, event)
    for holdings in run.scenario.holdings:
        one = imports.by_office.get(holdings.office)
        yield say("import-not-begun", office=run.office(holdings.office)) if one is None else _clause(run, one)


def _clause(run: RunFacts, one: OfficeImport) -> Text:
    facts = {"office": run.office(one.office), "entered": f"{one.entered:,}", "total": f"{one.records:,}"}
    took = one.catch_up_us
    waiting = sum(one.waiting.values())
    clauses = (
        say("import-part", **facts) if took is None else say("import-done", took=rounded(took, up=True), **facts),
        say("import-unreadable", count=f"{one.unreadable:,}") if one.unreadable else None,
        say("import-refused", count=f"{one.refused:,}", reason=joined(map(reason, one.reasons)))
        if one.refused
        else None,
        say("import-waiting", count=f"{waiting:,}") if waiting else None,
    )
    return joined(clauses)
