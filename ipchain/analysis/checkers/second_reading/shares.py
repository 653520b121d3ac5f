"""Arithmetic on the co-owners' shares of a right, in the form in which trace events give them."""

from fractions import Fraction

from ipchain.rights.actions import Assign

Owners = tuple[tuple[str, int, int], ...]
"""Owners of record: (party, numerator, denominator) of each share."""


def are_shares_complete(owners: Owners) -> bool:
    """Return whether the shares are positive and sum to exactly one."""
    if len(owners) == 1:
        _party, numerator, denominator = owners[0]
        return numerator == denominator > 0

    total_numerator, total_denominator = 0, 1
    for _party, numerator, denominator in owners:
        if numerator <= 0 or denominator <= 0:
            return False
        total_numerator = total_numerator * denominator + numerator * total_denominator
        total_denominator *= denominator
    return total_numerator == total_denominator


def sum_shares_by_party(owners: Owners) -> dict[str, Fraction]:
    """Sum each party's shares. Denominators must be positive."""
    shares: dict[str, Fraction] = {}
    for party, numerator, denominator in owners:
        shares[party] = shares.get(party, Fraction(0)) + Fraction(numerator, denominator)
    return shares


def are_same_owners(first: Owners, second: Owners) -> bool:
    """Return whether every party has the same total share in both, whatever the order."""
    if first == second:
        return True
    return (
        are_shares_complete(first)
        and are_shares_complete(second)
        and sum_shares_by_party(first) == sum_shares_by_party(second)
    )


def find_owners_after_sale(owners: Owners, act: Assign) -> Owners | None:
    """Return the owners after an assignment, or None unless the assignor holds the share that it names."""
    if min(act.share_numerator, act.share_denominator) <= 0 or not are_shares_complete(owners):
        return None
    shares = sum_shares_by_party(owners)
    assigned_share = Fraction(act.share_numerator, act.share_denominator)
    if shares.get(act.assignor, 0) < assigned_share:
        return None

    shares[act.assignor] -= assigned_share
    shares[act.assignee] = shares.get(act.assignee, 0) + assigned_share
    return tuple((party, *share.as_integer_ratio()) for party, share in shares.items() if share)
