"""Tracks how deals end. A deal is a group of steps that should take effect together.

A deal is completed when all its steps are final and failed when none is; both endings are atomic. It is half-done as
soon as one step is final and another was refused. Otherwise it is open while a step is undecided.

This module only observes. Nothing makes a deal atomic: the offices of a run decide its steps one by one.
"""

from collections.abc import Mapping
from typing import Final, Literal

from msgspec import Struct

from ipchain.foundation.names import Micros
from ipchain.foundation.trace import DealAnnounced, Event, StepDecided

Ending = Literal["completed", "failed", "half-done", "open"]


class DealStatus(Struct, frozen=True):
    """The state of one deal.

    `steps` has the id, outcome and reason of each step; the last two are empty while it is undecided. `decided_at` is
    the time of the latest decision.
    """

    deal: str
    ending: Ending
    steps: tuple[tuple[str, str, str], ...]
    decided_at: Micros | None


class DealTracker:
    """Collects the deals of a run and the decisions on their steps."""

    __slots__ = ("_deals", "_decisions")
    watches: Final[tuple[type[Event], ...]] = (DealAnnounced, StepDecided)

    def __init__(self) -> None:
        self._deals: dict[str, tuple[str, ...]] = {}
        self._decisions: dict[str, tuple[Micros, StepDecided]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Process one event."""
        if type(event) is DealAnnounced:
            self._deals[event.deal] = event.steps
        elif type(event) is StepDecided:
            self._decisions.setdefault(event.step, (now, event))

    @property
    def decisions(self) -> Mapping[str, tuple[Micros, StepDecided]]:
        """The first decision of every step, with its moment."""
        return self._decisions

    def get_status(self, deal: str) -> DealStatus | None:
        """Return the state of the deal; None if it was not announced."""
        steps = self._deals.get(deal)
        if steps is None:
            return None

        step_results = []
        decision_times = []
        for step in steps:
            if step in self._decisions:
                decided_at, decision = self._decisions[step]
                step_results.append((step, decision.outcome, decision.reason))
                decision_times.append(decided_at)
            else:
                step_results.append((step, "", ""))

        ending = _classify_ending([outcome for _, outcome, _ in step_results])
        return DealStatus(deal, ending, tuple(step_results), max(decision_times, default=None))

    def list_statuses(self) -> tuple[DealStatus, ...]:
        """Return the state of every deal, in the order of the scenario file."""
        statuses = map(self.get_status, self._deals)
        return tuple(status for status in statuses if status is not None)


def _classify_ending(outcomes: list[str]) -> Ending:
    final_count = outcomes.count("committed") + outcomes.count("repeated")
    if final_count and "refused" in outcomes:
        return "half-done"
    if "" in outcomes:
        return "open"
    return "completed" if final_count == len(outcomes) else "failed"
