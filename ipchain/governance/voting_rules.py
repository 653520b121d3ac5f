"""The built-in governance models in the form of a plugin: from the members' weights to the chambers that must agree.

Not here: their keys in a scenario, and how amendments change them (`constitution`, `amendment`).
"""

from collections.abc import Mapping
from fractions import Fraction

from ipchain.foundation.names import OfficeId
from ipchain.governance.electorate import Chamber, assign_one_vote_each, votes

Members = Mapping[OfficeId, int]
"""The weight of each member, in the order in which they joined."""


def one_office_one_vote(weights: Members) -> tuple[Chamber, ...]:
    """Every member has one vote.

    Args:
        weights: The weight of each member by office code, in the order in which they joined.
    """
    return (Chamber("offices", assign_one_vote_each(tuple(weights))),)


def weighted(weights: Members) -> tuple[Chamber, ...]:
    """Every member has as many votes as its weight.

    Args:
        weights: The weight of each member by office code, in the order in which they joined.
    """
    return (Chamber("weights", votes(weights)),)


def two_chamber(weights: Members) -> tuple[Chamber, ...]:
    """Enough offices and enough of the weights must agree.

    Args:
        weights: The weight of each member by office code, in the order in which they joined.
    """
    return (*one_office_one_vote(weights), *weighted(weights))


def lead_office(weights: Members, lead: str = "", *, alone: bool = True) -> tuple[Chamber, ...]:
    """Nothing is adopted without the yes of the lead, by default the first member.

    Args:
        weights: The weight of each member by office code, in the order in which they joined.
        lead: The code of the lead office. If empty, it is the first member.
        alone: Whether the lead decides alone. If false, the members must agree too, with one vote each.
    """
    lead_chamber = _build_single_office_chamber("lead", OfficeId(lead or next(iter(weights))))
    return (lead_chamber,) if alone else (*one_office_one_vote(weights), lead_chamber)


def rotating_chair(weights: Members, turn: int) -> tuple[Chamber, ...]:
    """The members take turns in deciding.

    Args:
        weights: The weight of each member by office code, in the order in which they joined.
        turn: The index of the member that decides alone, from 0 to the number of members less one.
    """
    return (_build_single_office_chamber("chair", list(weights)[turn]),)


def _build_single_office_chamber(name: str, office: OfficeId) -> Chamber:
    """Build a chamber whose only office must vote yes, whatever the rule's quota."""
    return Chamber(name, ((office, 1),), Fraction(1))
