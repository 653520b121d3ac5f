"""Writes two remarks on contracts that do more than the scenario's author may expect.

- An assignment at WIPO that names no territory also passes the basic mark: the national mark on which the international
  registration is based.
- Older editions of the simulated law count the term of a licence from its ledger entry, not from its signature.
"""

from collections.abc import Iterator
from datetime import date

from ipchain.foundation.names import OfficeId
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.clauses import LICENCE_TERM
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.steps import Assign, License, Step
from ipchain.sentences.clauses import answer_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def describe_contract_reach(run: RunFacts) -> Iterator[Sentence]:
    """Note an assignment at WIPO that includes the basic mark, and a licence term that counts from the entry."""
    for ledger in run.ledgers.values() or (run,):
        for changes in ledger.law.state.changes.values():
            for change in changes:
                step = run.steps.get(change.entry.reference)
                if step is None or change.before is None:
                    continue
                right = run.names.right(change.after.id)
                origin = _find_office_of_assigned_basic_mark(step, change.before, change.day)
                if origin and run.scenario.has_one_title:
                    yield answer_clause("basic-mark-sold", right=right, office=run.names.office(origin))
                elif _has_earlier_start(step, change.day) and not LICENCE_TERM.is_in_version(run.scenario.law):
                    yield answer_clause("term-from-entry", right=right)


def _find_office_of_assigned_basic_mark(step: Step, right: Right, day: date) -> OfficeId | None:
    """Find the office of origin, if this is an assignment at WIPO that passes the basic mark without naming it."""
    if not isinstance(step.act, Assign) or step.act.territory or step.office != INTERNATIONAL_BUREAU:
        return None
    if right.international is None or right.international.route != "madrid" or step.office in right.unrecorded_at:
        return None
    part = right.find_part(right.international.basic_mark_office, day)
    return part.office if part and part.is_live else None


def _has_earlier_start(step: Step, entered_on: date) -> bool:
    """Return whether this is a licence with a term or royalty that was signed before its entry."""
    act = step.act
    if not isinstance(act, License) or act.signed is None:
        return False
    return act.signed < entered_on and bool(act.term or act.royalty)
