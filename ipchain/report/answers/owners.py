"""Formats the owners of a right, as text and as data."""

from collections.abc import Iterable
from datetime import date

from ipchain.foundation.names import OfficeId
from ipchain.report.answers.holder_names import name_holder
from ipchain.report.answers.register_modes import registers_clause
from ipchain.rights.legal_effects.standing import has_territory
from ipchain.rights.office_law.treaty_states import EPO
from ipchain.rights.records.right import Right
from ipchain.rights.view import Owners
from ipchain.sentences.clauses import answer_clause, join_with_and
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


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


def describe_owners_of_record(run: RunFacts, right: Right) -> Sentence:
    """Name the owners of record. If the registers differ, name the offices of each."""
    family = run.law.state.rights.values()
    offices = [office for office in right.list_registers() if office != EPO or has_territory(right, office, family)]
    offices_by_owners = group_offices_by_owners(right, offices)
    if len(offices_by_owners) < 2:
        return describe_owners(run, next(iter(offices_by_owners), right.title.list_owners()), right)
    return join_with_and(
        registers_clause(
            "owners-at", owners=describe_owners(run, owners, right, offices[0]), offices=run.names.offices(offices)
        )
        for owners, offices in offices_by_owners.items()
    )


def group_offices_by_owners(right: Right, offices: Iterable[OfficeId]) -> dict[Owners, list[OfficeId]]:
    """Group these offices by the owners that their registers show, in whichever order."""
    groups: dict[frozenset[object], tuple[Owners, list[OfficeId]]] = {}
    for office in offices:
        owners = right.get_title_at(office).list_owners()
        _, group = groups.setdefault(frozenset(owners), (owners, []))
        group.append(office)
    return dict(groups.values())


def format_shares(owners: Owners) -> dict[str, str]:
    """Map each owner to its share, as plain data: `{"alder": "1/1"}`."""
    return {party: f"{numerator}/{denominator}" for party, numerator, denominator in sorted(owners)}
