"""Tells what became of the existing rights that offices brought along."""

from collections.abc import Iterator

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.metrics.imports import Imports, OfficeImport
from ipchain.sentences.clauses import answer_clause, join_clauses, reason, round_duration
from ipchain.sentences.sentence import Count, Sentence


def import_clauses(run: RunFacts) -> Iterator[Sentence]:
    """One clause for each office with holdings."""
    if not run.scenario.holdings:
        return
    imports = run.folded(Imports())
    for holdings in run.scenario.holdings:
        one = imports.by_office.get(holdings.office)
        yield (
            answer_clause("import-not-begun", office=run.names.office(holdings.office))
            if one is None
            else _clause(run, one)
        )


def _clause(run: RunFacts, one: OfficeImport) -> Sentence:
    facts = {"office": run.names.office(one.office), "entered": Count(one.entered), "total": Count(one.records)}
    took = one.catch_up_us
    waiting = sum(one.waiting.values())
    clauses = (
        answer_clause("import-part", **facts)
        if took is None
        else answer_clause("import-done", took=round_duration(took, up=True), **facts),
        answer_clause("import-unreadable", count=Count(one.unreadable)) if one.unreadable else None,
        answer_clause("import-refused", count=Count(one.refused), reason=join_clauses(map(reason, one.reasons)))
        if one.refused
        else None,
        answer_clause("import-waiting", count=Count(waiting)) if waiting else None,
    )
    return join_clauses(clauses)
