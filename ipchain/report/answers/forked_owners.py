"""Says whom the copies of a forked ledger show as the owners of a right at the end of the run."""

from ipchain.report.answers.owners import describe_owners
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def is_read_from_one_copy(run: RunFacts, right_id: str) -> bool:
    """Return whether the right is on a forked ledger, of which the answers follow only one branch."""
    steps = run.requests.list_steps_on(right_id.partition("/")[0])
    return any(run.law.step_flaws.get(step.id) == "ledgers-differ" for step in steps)


def do_copies_name_different_owners(run: RunFacts, right_id: str) -> bool:
    """Return whether two branches of a fork have the right, and disagree on its owners."""
    owners_by_copy = run.history.disputed_owners.get(right_id, {})
    return len({frozenset(owners) for owners in owners_by_copy.values() if owners}) > 1


def describe_differing_copies(run: RunFacts, right_id: str) -> Sentence | None:
    """Name the owners in each copy, as in "Ann at JPO and Bob at EUIPO". None unless the copies are seen to differ."""
    clauses = []
    for office, owners in run.history.disputed_owners.get(right_id, {}).items():
        # The run replays only one branch of the fork, so the others' changes of name are not known.
        names = describe_owners(run, owners, None) if owners else answer_clause("no-owner")
        clauses.append(answer_clause("right-at", right=names, office=run.names.office(office)))
    return join_with_and(clauses) if clauses else None
