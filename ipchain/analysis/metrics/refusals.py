"""Tells the refusals that are the right answer to a request from those that are failures of interoperability.

A refusal is right if every office has its ground (`interop.layers`), unless the network has brought that ground about:
by a delay, or by entering two requests out of order. Otherwise a slower design would score better.

Not here: refusals for lack of title (`grantors`).
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import date
from functools import cached_property
from typing import Final, NamedTuple

from ipchain.analysis.metrics.grantors import LACK_OF_TITLE
from ipchain.analysis.metrics.law_at_end import LawAtEnd
from ipchain.analysis.metrics.legal_calendar import LegalCalendar
from ipchain.analysis.metrics.transactions import Request
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import CalendarJumped, EntryExecuted, Requested, StepDecided
from ipchain.interop.layers import LAYER_OF, ReasonFamily
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.scenario.sections.steps import VERBS_WITHOUT_ENTRY, Assign, License

_Moment = tuple[date, Micros]

_COMMON_GROUNDS: Final = frozenset(reason for reason, layer in LAYER_OF[ReasonFamily.RIGHTS].items() if layer is None)

_BARS_TO_THE_OFFICE: Final = frozenset({"office-suspended", *KEY_FAULTS})
"""The ledger refuses the office, although the holder's request may be in order."""

_NOT_FILED_THERE: Final = frozenset({"no-part-here", "territory-outside-right", "not-designated"})

_TIME_LIMITS: Final = frozenset({"priority-too-late", "route-closed", "licence-ended", "term-beyond-right"})


class _Submission(NamedTuple):
    """A request on a right that the ledger has not refused."""

    requested_at: _Moment
    position: tuple[Micros, int, int] | None
    """The time, height and index of its entry. None if it has none."""


class RefusalJudge:
    """Judges the refusals of the filings and dealings of one run."""

    def __init__(self, law: LawAtEnd) -> None:
        self._law = law

    def is_rightly_refused(self, request: Request) -> bool:
        """Return whether every office would have refused the request, even without any delay."""
        if request.step and request.step.by_thief:
            return request.outcome in {"", "refused"}
        reason = request.entry.reason if request.entry and request.outcome == "refused" else ""
        if reason not in _COMMON_GROUNDS or reason in LACK_OF_TITLE | _BARS_TO_THE_OFFICE:
            return False
        if reason in _NOT_FILED_THERE and request.step and not self._is_ever_filed(request):
            return True
        return not self._is_late(request, reason) and not self._is_out_of_order(request)

    def _is_ever_filed(self, request: Request) -> bool:
        """Return whether a step files the right at an office that lacked it, so that the order of entries matters."""
        act = request.step.act if request.step else None
        offices = {request.office, *(act.territory if isinstance(act, Assign | License) else ())}
        # A division inherits the filings of the rights from which it was split off.
        steps = (step for step in self._law.scenario.steps if f"{request.right}/".startswith(f"{step.right}/"))
        filings = (step for step in steps if step.verb in {"register", "extend"})
        return any(not offices.isdisjoint(getattr(step.act, "to", (step.office,))) for step in filings)

    def _is_late(self, request: Request, reason: str) -> bool:
        """Return whether a time limit, or the right itself, may have ended between the request and its entry."""
        if request.requested_on is None or request.entered_on is None:
            return False
        requested_on = min(request.requested_on, request.concluded_at[0])
        if requested_on >= request.entered_on:
            return False
        if reason != "life-cycle":
            return reason in _TIME_LIMITS
        part = self._law.find_part(request.right, request.office)
        return part is None or part.was_live_on(requested_on)

    def _is_out_of_order(self, request: Request) -> bool:
        """Return whether another request on the right has overtaken this one, or was overtaken by it."""
        assert request.entry is not None, request
        assert request.at_us is not None, request
        position = (request.at_us, request.entry.height, request.entry.index)
        concluded_at = min(request.concluded_at, (request.requested_on or date.max, request.requested_us))
        for other in self._submissions.get(request.right.partition("/")[0], ()):
            if other.requested_at == concluded_at:
                continue
            is_requested_first = other.requested_at < concluded_at
            is_entered_first = other.position is not None and other.position < position
            if is_requested_first != is_entered_first:
                return True
        return False

    @cached_property
    def _submissions(self) -> Mapping[str, Sequence[_Submission]]:
        """The requests of any verb that were not refused, by the right from which theirs descends."""
        submissions = defaultdict(list)
        for scenario, records in self._law.ledger_events:
            entries: dict[tuple[OfficeId, str], tuple[Micros, EntryExecuted]] = {}
            decided_steps = {event.step for _, event in records if type(event) is StepDecided}
            for now, event in records:
                if type(event) is EntryExecuted and event.outcome != "repeated":
                    entries.setdefault((event.signer, event.reference), (now, event))

            # A jump shares its timestamp with the steps around it, so only the order of the trace dates them.
            calendar = LegalCalendar(((0, scenario.calendar),))
            for now, event in records:
                if type(event) is CalendarJumped:
                    calendar = LegalCalendar(((now, date.fromisoformat(event.to)),))
                if type(event) is not Requested or event.verb in VERBS_WITHOUT_ENTRY:
                    continue
                entered_us, entry = entries.get((event.office, event.request), (0, None))
                is_pending = entry is None and event.request not in decided_steps
                if is_pending or (entry is not None and entry.outcome != "refused"):
                    position = (entered_us, entry.height, entry.index) if entry else None
                    submission = _Submission((calendar.date_at(now), now), position)
                    submissions[event.right.partition("/")[0]].append(submission)
        return submissions
