"""Collects the remarks on a run: what a reader should know, whatever the scenario asked."""

from collections.abc import Iterator

from ipchain.answers import deadlines, deposits, duties, failures, faults, items, members, moves, rights, window
from ipchain.answers.diagnosis import prefix_with_ledger
from ipchain.answers.entitlement import describe_unknown_entitlement
from ipchain.answers.imports import import_clauses
from ipchain.answers.open_periods import period_remarks
from ipchain.answers.rewrites import witness_remarks
from ipchain.answers.settings import setting_remarks
from ipchain.answers.steps import refused_load
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.sentences.clauses import answer_clause
from ipchain.sentences.sentence import Count, Sentence


def collect_remarks(run: RunFacts) -> Iterator[Sentence]:
    """Yield every remark, in the order in which they are shown."""
    yield from setting_remarks(run)
    if sizes := run.scenario.signature_sizes:
        yield answer_clause("signature-sizes", signature=Count(sizes.signature), frame=Count(sizes.frame_signature))

    yield from items.item_remarks(run)
    yield from duties.describe_most_urgent(run)
    yield from deposits.erasures(run)
    yield from deposits.without_filing(run)
    if not run.parts:
        yield from members.fewer_liars(run)

    yield from period_remarks(run)
    yield from deadlines.unverified_weekends(run)
    yield from deadlines.open_to_absolute_grounds(run)
    yield from deadlines.earlier_receipts(run)
    yield from deadlines.awaiting_grant(run)
    yield from deadlines.terms_run_out(run)

    yield from describe_unknown_entitlement(run)
    yield from rights.identical_marks(run)
    if run.split is not None and len(run.split.sides) > 1:
        yield failures.law_of_split(run, run.split)

    if run.parts:
        yield from _remark_on_linked_ledgers(run)
    else:
        yield from _remark_on_single_ledger(run)


def _remark_on_single_ledger(run: RunFacts) -> Iterator[Sentence]:
    for statement in (members.of_theft(run), members.of_membership(run), faults.of_lost_vote(run)):
        if statement:
            yield statement.first
    yield from _list_ledger_remarks(run)


def _remark_on_linked_ledgers(run: RunFacts) -> Iterator[Sentence]:
    yield from window.crossings(run)
    for _, clause in window.disagreements(run):
        yield clause
    yield from moves.titles_in_transit(run)
    yield from moves.dealings_in_transit(run)
    yield from moves.remarks_on_links(run)

    for ledger, ledger_run in run.parts.items():
        for clause in _list_ledger_remarks(ledger_run):
            yield prefix_with_ledger(ledger, clause)


def _list_ledger_remarks(run: RunFacts) -> tuple[Sentence, ...]:
    """List the remarks that apply to any ledger, whether it stands alone or is linked to others."""
    return (*refused_load(run), *import_clauses(run), *witness_remarks(run))
