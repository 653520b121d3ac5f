"""Measures how unevenly votes, proposed blocks, endorsements or keys are distributed over offices or regions.

Every measure takes one non-negative integer per holder, and is exact. The two entropy measures are floats that may
differ in the last bit between platforms, so they are shown in reports but never written to a trace.

Sources: Nakamoto coefficient and tau-decentralisation after the Edinburgh Decentralisation Index; Gini 1912;
Herfindahl and Hirschman as used by competition authorities (shares in percent); Shannon 1948; Pielou 1966 for evenness.

The amounts come from `ipchain.analysis.metrics`. Voting power, which is not proportional to votes, is computed in
`power`.
"""

from collections.abc import Sequence
from fractions import Fraction
from math import fsum, log2

from ipchain.governance.errors import NegativeWeight, NoPositiveWeight, ThresholdOutOfRange

HALF = Fraction(1, 2)
THIRD = Fraction(1, 3)


def compute_shares(amounts: Sequence[int]) -> tuple[Fraction, ...]:
    """Return each amount as a share of the total, largest first. The shares sum to 1.

    Raises NegativeWeight for an amount below 0, and NoPositiveWeight if the total is 0.
    """
    for position, amount in enumerate(amounts, start=1):
        if amount < 0:
            raise NegativeWeight(f"holder {position}", amount)
    total = sum(amounts)
    if total == 0:
        raise NoPositiveWeight("the amounts", len(amounts))
    return tuple(Fraction(amount, total) for amount in sorted(amounts, reverse=True))


def nakamoto_coefficient(amounts: Sequence[int], threshold: Fraction = HALF) -> int:
    """Count the fewest holders whose combined share strictly exceeds the threshold (0 <= threshold < 1).

    Use 1/2 for majority control, and 1/3 for halting a protocol that tolerates up to a third of Byzantine members.
    """
    if not 0 <= threshold < 1:
        raise ThresholdOutOfRange(threshold)
    combined_share = Fraction(0)
    for count, share in enumerate(compute_shares(amounts), start=1):
        combined_share += share
        if combined_share > threshold:
            return count
    raise AssertionError(combined_share)  # shares sum to 1, which is above every threshold


def max_share(amounts: Sequence[int]) -> Fraction:
    """Return the largest share, which is above 0 and at most 1."""
    return compute_shares(amounts)[0]


def gini(amounts: Sequence[int]) -> Fraction:
    """Compute the Gini coefficient: 0 if all have the same amount, and at most (n - 1) / n.

    It is the mean absolute difference of all pairs over twice the mean. With sorted shares, rank 1 being the largest,
    that is the sum of (n + 1 - 2 * rank) * share / n.
    """
    sorted_shares = compute_shares(amounts)
    n = len(sorted_shares)
    return sum(((n + 1 - 2 * rank) * share for rank, share in enumerate(sorted_shares, start=1)), Fraction(0)) / n


def hhi(amounts: Sequence[int]) -> Fraction:
    """Compute the Herfindahl-Hirschman index: the sum of squared percentage shares, from 10,000 / n to 10,000."""
    return sum((share * share for share in compute_shares(amounts)), Fraction(0)) * 10_000


def effective_number(amounts: Sequence[int]) -> Fraction:
    """Compute how many equal holders would be as concentrated: 1 over the sum of squared shares, from 1 to n."""
    return 10_000 / hhi(amounts)


def entropy_bits(amounts: Sequence[int]) -> float:
    """Compute the Shannon entropy in bits, from 0 for one holder of everything to log2 n. Not for a trace."""
    return fsum(-float(share) * log2(share) for share in compute_shares(amounts) if share) + 0.0


def evenness(amounts: Sequence[int]) -> float | None:
    """Compute the entropy relative to its maximum, from 0 to 1; None for a single holder. Not for a trace."""
    bits = entropy_bits(amounts)
    return None if len(amounts) == 1 else bits / log2(len(amounts))
