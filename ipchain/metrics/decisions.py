"""The figures that papers on consensus give: how long a decision takes, and what it costs in messages and bytes.

A decision is a block with entries. Its proposal is the block's ledger time, which the proposer takes from its clock. So
blocks that are committed after a clock was set wrong or an office began to lie give no times.
"""

from collections.abc import Mapping, Sequence
from fractions import Fraction
from functools import partial
from typing import Final

from msgspec import Struct

from ipchain.metrics.entries import MESSAGES, PAYLOADS, WIRE_BYTES, Traffic, Weight, count_inside, traffic_per
from ipchain.metrics.metric import (
    BulkFold,
    MakeRule,
    Sample,
    SampleFilter,
    ValueAndCount,
    bind_to_fold,
    chosen,
    of_samples,
)
from ipchain.names import Micros, OfficeId
from ipchain.scenario.sections.faults import FAULT_WORDS
from ipchain.trace import BlockCommitted, Event, FaultBegan, RunStarted

_FALSE_TIMES: Final = frozenset(kind for kind, word in FAULT_WORDS.items() if word.falsifies_times)


class _Decision(Struct):
    proposed_at: Micros
    waiting: set[OfficeId]


class Decisions(BulkFold):
    """When each block with entries was proposed, first committed, and committed by the last office."""

    __slots__ = ("_blocks", "_has_true_times", "_offices", "to_first", "to_last")
    watches: Final[tuple[type[Event], ...]] = (RunStarted, FaultBegan, BlockCommitted)

    def __init__(self) -> None:
        self._offices: tuple[OfficeId, ...] = ()
        self._blocks: dict[str, _Decision | None] = {}
        """By the block's digest; None once it needs no more watching."""
        self._has_true_times = True
        self.to_first: list[Sample] = []
        self.to_last: list[Sample] = []

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Note commits, the offices, and faults that make ledger times false."""
        for now, event in records:
            if type(event) is BlockCommitted:
                if event.entries:
                    self._committed(now, event)
            elif type(event) is RunStarted:
                self._offices = event.offices
            elif type(event) is FaultBegan and event.kind in _FALSE_TIMES:
                self._has_true_times = False

    def _committed(self, now: Micros, event: BlockCommitted) -> None:
        if event.block not in self._blocks:
            # Ledger time grows strictly, so blocks of one instant are a microsecond apart.
            proposed_at = min(event.ledger_time, now)
            self._blocks[event.block] = _Decision(proposed_at, set(self._offices)) if self._has_true_times else None
            if self._has_true_times:
                self.to_first.append(Sample(proposed_at, now, now - proposed_at))
        decision = self._blocks[event.block]
        if decision is not None:
            decision.waiting.discard(event.office)
            if not decision.waiting:
                self.to_last.append(Sample(decision.proposed_at, now, now - decision.proposed_at))
                self._blocks[event.block] = None


def proposal_to_first_commit(decisions: Decisions, stat: str, cut: SampleFilter) -> ValueAndCount:
    """Microseconds from a proposal until the first office commits it."""
    return of_samples(stat, chosen(decisions.to_first, cut))


def proposal_to_last_commit(decisions: Decisions, stat: str, cut: SampleFilter) -> ValueAndCount:
    """Microseconds from a proposal until all offices have committed it. A block that one never commits is left out."""
    return of_samples(stat, chosen(decisions.to_last, cut))


class FirstCommits(BulkFold):
    """When each block with entries was first committed."""

    __slots__ = ("_height", "at")
    watches: Final[tuple[type[Event], ...]] = (BlockCommitted,)

    def __init__(self) -> None:
        self.at: list[Micros] = []
        self._height = 0

    def read(self, records: Sequence[tuple[Micros, Event]]) -> None:
        """Note the first commit of each height."""
        for now, event in records:
            if type(event) is BlockCommitted and event.height > self._height:
                self._height = event.height
                self.at += [now] * bool(event.entries)


def per_decision(traffic: Traffic, commits: FirstCommits, cut: SampleFilter, weight: Weight) -> ValueAndCount:
    """Messages or bytes sent inside the windows for each decision there; only the mean."""
    return traffic.per(commits.at, cut, weight)


def per_decision_by_kind(
    traffic: Traffic, commits: FirstCommits, cut: SampleFilter, weight: Weight
) -> dict[str, Fraction]:
    """The same for each kind of message, sorted by name."""
    decided = sum(count_inside(commits.at, cut.windows))
    sent = traffic.sent_by_kind(cut.windows, weight) if decided else {}
    return {kind: Fraction(sent[kind], decided) for kind in sorted(sent) if sent[kind]}


WEIGHTS: Final = {
    "messages_per_decision": MESSAGES,
    "bytes_per_decision": PAYLOADS,
    "wire_bytes_per_decision": WIRE_BYTES,
}

RULES: Final[Mapping[str, MakeRule]] = {
    "proposal_to_first_commit": bind_to_fold(Decisions, proposal_to_first_commit),
    "proposal_to_last_commit": bind_to_fold(Decisions, proposal_to_last_commit),
    **{name: traffic_per(FirstCommits, partial(per_decision, weight=weight)) for name, weight in WEIGHTS.items()},
}
