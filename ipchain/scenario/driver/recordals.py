"""Follow the requests that `recordal` and `recordal_time` concern, from their receipt to their submission.

An office receives and processes requests even while its computer is down. A step becomes due for the ledger only when
its office has processed it, so that time is no latency.
"""

from collections.abc import Callable
from datetime import date

from ipchain.foundation.names import Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.recordal_times import (
    add_recordal_time,
    is_forwarded_although_refused,
    is_requested_before_first_entry,
    needs_first_entry,
)
from ipchain.scenario.sections.steps import Jump, License, Step
from ipchain.scenario.sections.steps.interests import OfHolder

_Continuation = Callable[[Micros], None]


class RecordalRequests:
    """The requests of one run that wait at an office, are repeated at other offices, or are such repetitions."""

    def __init__(self, scenario: Scenario) -> None:
        self._scenario = scenario
        self._receipts: dict[str, tuple[Micros, date]] = {}
        self._refused_ids: set[str] = set()
        self._unrecorded_licences: set[tuple[str, OfficeId, str]] = set()
        """The right as it was filed, the office and the licensee of each licence that only other offices record."""
        self._deferred_jumps: dict[str, list[_Continuation]] = {}
        self._open_repetitions: dict[str, set[str]] = {}
        """By written step: the ids of its repetitions that are not decided yet."""
        for step in scenario.steps:
            if step.repeats:
                self._open_repetitions.setdefault(step.repeats, set()).add(step.id)

    def includes(self, step: Step) -> bool:
        """Return whether the step is one of these requests."""
        return bool(step.wait or step.repeats) or step.id in self._open_repetitions

    def is_first_entry_refused(self, step: Step) -> bool:
        """Return whether the entry that this step follows was refused or repeated, so that the step is not sent.

        A `record` names no assignment, so after a refusal it would record that of a rival.
        """
        return needs_first_entry(step, self._scenario) and step.repeats in self._refused_ids

    def receive(self, step: Step, due_us: Micros, today: date) -> Micros:
        """Note the day of the step's request, and return the time of the run at which its office has processed it."""
        is_requested_earlier = is_requested_before_first_entry(step, self._scenario)
        self._receipts[step.id] = self._receipts[step.repeats] if is_requested_earlier else (due_us, today)
        received_us, _ = self._receipts[step.id]

        clock = self._scenario.clock
        processed_us = add_recordal_time(clock.to_ledger_time(received_us), step, self._scenario)
        return max(due_us, clock.from_ledger_time(processed_us))

    def get_request_time(self, step: Step) -> Micros | None:
        """Return when the office received a delayed or added step. None for any other."""
        return self._receipts[step.id][0] if step.wait or step.repeats else None

    def get_request_day(self, step: Step) -> date | None:
        """Return the day of the request that the step's entry states. None if the entry is an ordinary one."""
        return self._receipts[step.id][1] if step.wait or step.repeats else None

    def defer_jump(self, step: Step, resume: _Continuation) -> bool:
        """Hold back a jump that follows a written step until its repetitions are decided. Return whether it waits.

        Otherwise they would be entered on the day after the jump.
        """
        if not isinstance(step.act, Jump) or step.after is None or step.reaches != "committed":
            return False
        if not self._open_repetitions.get(step.after):
            return False
        self._deferred_jumps.setdefault(step.after, []).append(resume)
        return True

    def note_outcome(self, step: Step, outcome: str, reason: str) -> list[_Continuation]:
        """Note that a step is decided, and return the continuations of the jumps that waited only for it."""
        is_forwarded = outcome == "refused" and is_forwarded_although_refused(step, reason, self._scenario)
        family = step.right.partition("/")[0]
        if isinstance(step.act, License) and outcome == "refused" and (is_forwarded or step.repeats):
            self._unrecorded_licences.add((family, step.office, step.act.licensee))
        elif isinstance(step.act, OfHolder) and is_forwarded:
            is_forwarded = (family, step.office, step.act.holder) in self._unrecorded_licences
        if outcome in {"refused", "repeated"} and step.id in self._open_repetitions and not is_forwarded:
            self._refused_ids.add(step.id)
        if not step.repeats:
            return []
        open_repetitions = self._open_repetitions[step.repeats]
        open_repetitions.discard(step.id)
        return [] if open_repetitions else self._deferred_jumps.pop(step.repeats, [])
