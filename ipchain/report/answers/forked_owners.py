"""Says on what the copies of a forked ledger differ, and whom each shows as the owners of a right."""

from typing import Final

from ipchain.report.answers.owners import describe_owners
from ipchain.sentences.clauses import answer_clause, join_with_and, question_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_VERBS_ON_TITLE: Final = frozenset({"assign", "pledge", "discharge"})
_VERBS_OF_DEALINGS: Final = _VERBS_ON_TITLE | {"license", "end-licence"}


def is_read_from_one_copy(run: RunFacts, right_id: str) -> bool:
    """Return whether the right is on a forked ledger, of which the answers follow only one branch."""
    steps = run.requests.list_steps_on(right_id.partition("/")[0])
    return any(run.law.step_flaws.get(step.id) == "ledgers-differ" for step in steps)


def is_status_disputed(run: RunFacts, right_id: str) -> bool:
    """Return whether the copies differ on an entry that may bear on the right's status, as any but a dealing may."""
    return not _VERBS_OF_DEALINGS.issuperset(run.history.get_disputed_verbs(right_id))


def are_licensees_disputed(run: RunFacts, right_id: str) -> bool:
    """Return whether the copies differ on a licence of the right, or on its status."""
    return not _VERBS_ON_TITLE.issuperset(run.history.get_disputed_verbs(right_id))


def is_own_register_disputed(run: RunFacts, right_id: str) -> bool:
    """Return whether each register has its own title, and the copies differ on an assignment in one of them."""
    return not run.scenario.has_one_title and "assign" in run.history.get_disputed_verbs(right_id)


def describe_dispute(run: RunFacts, right_id: str) -> Sentence:
    """Say that the copies differ on a right."""
    return question_clause("copies-differ-on", right=run.names.right(right_id))


def do_copies_name_different_owners(run: RunFacts, right_id: str) -> bool:
    """Return whether two branches of a fork have the right, and disagree on its owners or those of a division."""
    owners_by_copy = run.history.disputed_owners.get(right_id, {})
    return sum(map(bool, owners_by_copy.values())) > 1


def describe_differing_copies(run: RunFacts, right_id: str) -> Sentence | None:
    """Name the owners in each copy, as in "Ann at JPO and Bob at EUIPO". None unless the copies are seen to differ."""
    clauses = []
    for office, owners in run.history.disputed_owners.get(right_id, {}).items():
        # The run replays only one branch of the fork, so the others' changes of name are not known.
        names = describe_owners(run, owners, None) if owners else answer_clause("no-owner")
        for division, copies in run.history.disputed_owners.items():
            if division.startswith(f"{right_id}/") and copies.get(office):
                buyers = describe_owners(run, copies[office], None)
                names = question_clause(
                    "with-division", owners=names, division=run.names.right(division), buyers=buyers
                )
        clauses.append(answer_clause("right-at", right=names, office=run.names.office(office)))
    return join_with_and(clauses) if clauses else None
