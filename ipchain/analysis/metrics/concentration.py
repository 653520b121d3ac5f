"""Measures the concentration of power in a run: which offices proposed its blocks, and how long each was leader.

Shares are exact, and `ipchain.governance.concentration` measures their inequality. An office that never led or proposed
counts with a share of zero.
"""

from collections.abc import Iterable, Sequence
from fractions import Fraction

from msgspec import Struct

from ipchain.analysis.metrics.leadership import Leadership
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import BlockCommitted, Event
from ipchain.governance.concentration import (
    HALF,
    THIRD,
    effective_number,
    entropy_bits,
    evenness,
    gini,
    hhi,
    max_share,
    nakamoto_coefficient,
)


class ShareConcentration(Struct, frozen=True):
    """The amount that each holder has, in the order given, and measures of how unequal the amounts are.

    `nakamoto_half` and `nakamoto_third` are the fewest holders with more than 1/2 and 1/3 of the total. `gini` ranges
    from 0 to (n - 1) / n, `hhi` from 10,000 / n to 10,000, `effective_number` from 1 to n. `entropy_bits` and
    `evenness` are floats for display; `evenness` is None for a single holder.
    """

    amounts: tuple[tuple[str, int], ...]
    nakamoto_half: int
    nakamoto_third: int
    largest_share: Fraction
    gini: Fraction
    hhi: Fraction
    effective_number: Fraction
    entropy_bits: float
    evenness: float | None


def measure_share_concentration(amounts: Sequence[tuple[str, int]]) -> ShareConcentration | None:
    """Measure the concentration of these amounts (>= 0); None if their total is zero."""
    counts = [amount for _, amount in amounts]
    if not sum(counts):
        return None
    return ShareConcentration(
        amounts=tuple(amounts),
        nakamoto_half=nakamoto_coefficient(counts, HALF),
        nakamoto_third=nakamoto_coefficient(counts, THIRD),
        largest_share=max_share(counts),
        gini=gini(counts),
        hhi=hhi(counts),
        effective_number=effective_number(counts),
        entropy_bits=entropy_bits(counts),
        evenness=evenness(counts),
    )


def count_blocks_proposed(
    offices: Sequence[OfficeId], events: Iterable[tuple[Micros, Event]]
) -> tuple[tuple[str, int], ...]:
    """Count the non-empty blocks that each office proposed, each height once.

    Empty blocks, such as a new leader's first entry or a null request, belong to the protocol and are left out.
    """
    proposer_by_height: dict[Height, OfficeId] = {}
    for _, event in events:
        if type(event) is BlockCommitted and event.entries:
            proposer_by_height.setdefault(event.height, event.proposer)
    counts = dict.fromkeys(offices, 0)
    for office in proposer_by_height.values():
        counts[office] = counts.get(office, 0) + 1
    return tuple(counts.items())


def sum_time_led_us(offices: Sequence[OfficeId], leadership: Leadership, end: Micros) -> tuple[tuple[str, int], ...]:
    """Sum the microseconds for which each office was leader before `end`."""
    totals_us = dict.fromkeys(offices, 0)
    for reign in leadership.tenures:
        until = end if reign.until is None else min(reign.until, end)
        totals_us[reign.office] = totals_us.get(reign.office, 0) + max(0, until - reign.since)
    return tuple(totals_us.items())
