"""The owners of a right, as words and as data."""

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.rights.view import Owners
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Sentence


def owners_of(run: RunFacts, owners: Owners) -> Sentence:
    """Owners by name, each with its share where there are several."""
    if len(owners) == 1:
        return run.names.party(owners[0][0])
    return join_with_and(
        answer_clause("share", party=run.names.party(party), part=part, whole=whole) for party, part, whole in owners
    )


def shares_of(owners: Owners) -> dict[str, str]:
    """Owners as plain data: `{"alder": "1/1"}`."""
    return {party: f"{part}/{whole}" for party, part, whole in sorted(owners)}
