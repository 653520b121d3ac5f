"""Collects the requests of a run that file or deal in a right, and groups those that serve one transaction.

A transaction is a filing, an assignment or a licence. These requests serve the same one:

- assignments with the same `deal`, or licences with the same `deal`;
- licences with the same right, parties, exclusivity and classes;
- a licence and its `recognise` steps;
- a contract and the further requests that the ledger matched to it;
- a step and those that `recordal` adds for it;
- a `record` step and the latest unrefused assignment that it can record.
"""

from collections import defaultdict
from collections.abc import Hashable, Iterable, Mapping, Sequence
from datetime import date
from operator import attrgetter
from typing import Final

from msgspec import Struct

from ipchain.analysis.metrics.further_requests import is_resubmitted_copy
from ipchain.analysis.metrics.legal_calendar import LegalCalendar
from ipchain.analysis.metrics.step_effects import find_request_id
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import CalendarJumped, EntryExecuted, Event, Requested
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.metric_words import OUTCOME_VERBS
from ipchain.scenario.sections.steps import Assign, License, Recognise, Register, Simple, Step

REQUEST_EVENTS: Final[tuple[type[Event], ...]] = (CalendarJumped, EntryExecuted, Requested)
"""The events that `collect_requests` reads."""

_STEP_VERBS: Final = frozenset({*OUTCOME_VERBS, "register", "record", "recognise"})


class Request(Struct, gc=False):
    """A step, or a request of the load, with its first entry.

    `at_us` is the time of that entry, or else of the request. It is None for a step that never became due.
    """

    id: str
    verb: str
    right: str
    office: OfficeId
    step: Step | None = None
    at_us: Micros | None = None
    requested_us: Micros = 0
    requested_on: date | None = None
    entry: EntryExecuted | None = None
    entered_on: date | None = None
    position: int = 0
    """Its place among the requests of the run: by `at_us`, and then those that never became due."""
    first_request: str = ""
    """For a further request about a contract: the other written step by which the contract took effect."""

    @property
    def outcome(self) -> str:
        """The outcome of its entry; empty if it has none."""
        return self.entry.outcome if self.entry else ""

    @property
    def stated_day(self) -> date | None:
        """The day of the contract, or else of the receipt, if the step states one."""
        if self.step is None:
            return None
        signed_on = self.step.act.signed if isinstance(self.step.act, Assign | License) else None
        return signed_on or self.step.received_on

    @property
    def concluded_at(self) -> tuple[date, Micros]:
        """The start of the stated day, or else the day and time of the request. It is late if there was neither."""
        if self.stated_day:
            return self.stated_day, 0
        return self.requested_on or date.max, self.requested_us

    @property
    def is_repetition(self) -> bool:
        """Whether `recordal` added it."""
        return self.step is not None and bool(self.step.repeats)


class RequestGroup(Struct, frozen=True, gc=False):
    """The requests of one transaction. `acts` file, assign or license; `recordals` repeat, record or recognise them."""

    acts: list[Request]
    recordals: list[Request]

    @property
    def verb(self) -> str:
        """One of `OUTCOME_VERBS`. A filing that claims priority counts as an extension."""
        verb = self.acts[0].verb
        return "extend" if verb == "register" else verb


def can_have_transactions(scenario: Scenario) -> bool:
    """Return whether a step or the load can make a transaction. If not, the trace need not be read."""
    if any(map(_is_transaction_step, scenario.steps)):
        return True
    # A generated right reaches a second office only by an extension, which a plugin can make too.
    return any(
        scenario.plugins or "extend" in {*dict(load.mix), *(act.verb for act in load.acts)} for load in scenario.load
    )


def collect_requests(
    steps: Iterable[Step], ledgers: Iterable[tuple[Scenario, Iterable[tuple[Micros, Event]]]]
) -> dict[str, Request]:
    """Collect the filings, dealings and recordals of all ledgers, by ID and in the order of their `position`."""
    requests = {
        step.id: Request(step.id, step.verb, step.right, step.office, step)
        for step in steps
        if step.verb in _STEP_VERBS
    }
    step_ids = frozenset(requests)
    due_requests: dict[str, Request] = {}
    for scenario, records in ledgers:
        calendar = LegalCalendar(((0, scenario.calendar),))
        for now, event in records:
            if type(event) is EntryExecuted:
                request_id = find_request_id(event.reference, step_ids) if scenario.ledger else event.reference
                request = due_requests.get(request_id)
                if request is None or request.entry is not None or event.outcome == "repeated":
                    continue
                if not is_resubmitted_copy(event, request.step):
                    request.entry = event
                    if event.right.startswith(f"{request.right}/"):
                        request.right = event.right
                    request.at_us = now
                    request.entered_on = calendar.date_at(now)
            elif type(event) is Requested:
                request_id = find_request_id(event.request, step_ids) if scenario.ledger else event.request
                if request_id in due_requests:
                    continue
                if request := requests.pop(request_id, None) or _build_load_request(event):
                    request.at_us = request.requested_us = now
                    request.requested_on = calendar.date_at(now)
                    due_requests[request.id] = request
            elif type(event) is CalendarJumped:
                calendar = LegalCalendar(((now, date.fromisoformat(event.to)),))

    ordered_requests = [*sorted(due_requests.values(), key=attrgetter("at_us")), *requests.values()]
    for position, request in enumerate(ordered_requests):
        request.position = position
    return {request.id: request for request in ordered_requests}


def group_requests(requests: Mapping[str, Request]) -> list[RequestGroup]:
    """Group the requests by transaction. A recordal of nothing, and a first filing, belong to none."""
    step_requests = [request for request in requests.values() if request.step]
    groups = _group_acts(step_requests)
    groups_by_act = {act.id: group for group in groups for act in group.acts}

    assignments_by_family: defaultdict[str, list[Request]] = defaultdict(list)
    for request in step_requests:
        assert request.step is not None, request
        assignments = assignments_by_family[request.right.partition("/")[0]]
        is_further_request = request.is_repetition or bool(request.first_request)
        if request.verb == "assign" and request.outcome != "refused" and not is_further_request:
            assignments.append(request)
        elif group := groups_by_act.get(request.first_request or _find_recorded_act(request.step, assignments)):
            group.recordals.append(request)
            groups_by_act.setdefault(request.id, group)
            if request.verb == "assign" and request.outcome == "committed" and group.acts[0].outcome == "refused":
                assignments.append(request)  # only another office has refused it, so a `record` can follow
    return groups + [RequestGroup([request], []) for request in requests.values() if not request.step]


def _build_load_request(event: Requested) -> Request | None:
    if event.step or event.verb not in OUTCOME_VERBS:
        return None
    return Request(event.request, event.verb, event.right, event.office)


def _is_transaction_step(step: Step) -> bool:
    if isinstance(step.act, Register):
        return bool(step.act.priority_of)
    return step.verb in OUTCOME_VERBS and not step.repeats


def _group_acts(requests: Iterable[Request]) -> list[RequestGroup]:
    """Group the steps that share a key. A licence has two keys, so it can join two groups."""
    groups: dict[str, RequestGroup] = {}
    merged_into: dict[str, str] = {}
    first_step_by_key: dict[Hashable, str] = {}

    def find_group(step_id: str) -> str:
        while step_id in merged_into:
            step_id = merged_into[step_id]
        return step_id

    for request in requests:
        if request.step is None or request.first_request or not _is_transaction_step(request.step):
            continue
        groups[request.id] = RequestGroup([request], [])
        for key in _list_keys(request.step):
            earlier_id = find_group(first_step_by_key.setdefault(key, request.id))
            own_id = find_group(request.id)
            if earlier_id != own_id:
                groups[earlier_id].acts.extend(groups.pop(own_id).acts)
                merged_into[own_id] = earlier_id
    return list(groups.values())


def _list_keys(step: Step) -> list[Hashable]:
    keys: list[Hashable] = [(step.verb, step.deal)] if step.deal else []
    if isinstance(act := step.act, License):
        keys.append((act.right, act.licensor, act.licensee, act.exclusive, frozenset(act.part_of)))
    return keys


def _find_recorded_act(step: Step, earlier_assignments: Sequence[Request]) -> str:
    """Find the step that this one repeats, recognises or records. Return "" if there is none."""
    if step.repeats:
        return step.repeats
    if isinstance(step.act, Recognise):
        return step.act.entry_of
    if not isinstance(step.act, Simple) or step.act.new_name:
        return ""
    return next((request.id for request in reversed(earlier_assignments) if _can_record(step, request)), "")


def _can_record(recordal: Step, assignment: Request) -> bool:
    """Return whether the assignment covers the recordal's office, and its right or the one that it was split off."""
    assert assignment.step is not None, assignment
    assert isinstance(assignment.step.act, Assign), assignment
    territory = assignment.step.act.territory
    covers_office = not territory or recordal.office in {*territory, INTERNATIONAL_BUREAU}
    return covers_office and f"{recordal.right}/".startswith(f"{assignment.right}/")
