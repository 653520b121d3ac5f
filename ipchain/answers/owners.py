"""Formats the owners of a right, as text and as data."""

from datetime import date

from ipchain.answers.holder_names import name_holder
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.rights.right import Right
from ipchain.rights.view import Owners
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Sentence


def describe_owners(
    run: RunFacts, owners: Owners, right: Right | None, office: str = "", day: date | None = None
) -> Sentence:
    """Name the owners as `name_holder` does, each with its share if there are several."""
    if len(owners) == 1:
        return name_holder(run, owners[0][0], right, office, day)
    return join_with_and(
        answer_clause("share", party=name_holder(run, party, right, office, day), part=numerator, whole=denominator)
        for party, numerator, denominator in owners
    )


def format_shares(owners: Owners) -> dict[str, str]:
    """Map each owner to its share, as plain data: `{"alder": "1/1"}`."""
    return {party: f"{numerator}/{denominator}" for party, numerator, denominator in sorted(owners)}
