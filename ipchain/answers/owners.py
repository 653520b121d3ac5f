"""Formats the owners of a right, as text and as data."""

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.rights.view import Owners
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Sentence


def describe_owners(run: RunFacts, owners: Owners) -> Sentence:
    """Name the owners, each with its share if there are several."""
    if len(owners) == 1:
        return run.names.party(owners[0][0])
    return join_with_and(
        answer_clause("share", party=run.names.party(party), part=numerator, whole=denominator)
        for party, numerator, denominator in owners
    )


def format_shares(owners: Owners) -> dict[str, str]:
    """Map each owner to its share, as plain data: `{"alder": "1/1"}`."""
    return {party: f"{numerator}/{denominator}" for party, numerator, denominator in sorted(owners)}
