"""Deliver the clients' requests to their offices in the order of submission, across restarts and refusals.

An office cannot accept a request while it is down, lacks its key, fills a new store, has a full mempool, or is excluded
for its clock. Only the oldest such request is retried, and later ones wait behind it, or the phase of a retry timer
would decide a title.

Not here: requests that wait for endorsements (`endorsing`).
"""

from collections.abc import Callable
from functools import partial
from typing import Final

from ipchain.foundation.names import Micros, OfficeId
from ipchain.identity.key_changes import KeyAct
from ipchain.office.confidential_request import ConfidentialRequest
from ipchain.office.mempool import MAX_BODY_BYTES
from ipchain.office.messages import ReadBarrier
from ipchain.office.state import Request, encode_request
from ipchain.scenario.completing.guarantees import changes_keys
from ipchain.scenario.driver.host import Calendar, DriverHost
from ipchain.scenario.driver.queries import RETRY_AFTER_US

_MAX_ORDERED_BYTES: Final = MAX_BODY_BYTES // 2
"""With its envelope, a longer request may exceed the size limit of an entry, and would block the others for ever."""


class RequestDelivery:
    """The requests to one office that it has not executed yet. `open_requests` is read-only.

    `find_calendar` gives the source of a reference's legal date. `on_accepted` may be called more than once for it.
    """

    def __init__(
        self,
        world: DriverHost,
        office: OfficeId,
        find_calendar: Callable[[OfficeId, str], Calendar],
        on_accepted: Callable[[Micros, OfficeId, str], None],
    ) -> None:
        self._world = world
        self._office = office
        self._find_calendar = find_calendar
        self._on_accepted = on_accepted
        self._may_lack_key = changes_keys(world.scenario)
        self.open_requests: Final[dict[str, Request | ConfidentialRequest]] = {}
        self._unaccepted: dict[str, Request | ConfidentialRequest] = {}
        self._blocker: str | None = None
        """The reference that the office must accept before it is sent later requests."""
        self.is_clock_wrong = False
        self._scheduled_retries: set[str] = set()
        self._has_stopped = False
        """Whether the office may have lost requests that are not resubmitted yet."""

    def is_queued(self, reference: str) -> bool:
        """Return whether sending this request now could let it overtake an earlier one."""
        return self._has_stopped or (self._blocker is not None and reference in self._unaccepted)

    def add(self, now: Micros, reference: str, request: Request | ConfidentialRequest) -> None:
        """Send a request, or queue it. It stays open until `close`."""
        if self._has_stopped:
            self.resubmit_lost(now)  # an office takes requests during its recovery, before it has started
        self.open_requests[reference] = request
        self._unaccepted[reference] = request
        self._send_in_turn(now, reference, request)

    def close(self, now: Micros, reference: str) -> bool:
        """Forget an executed request. Return whether it was open."""
        if self._unaccepted.pop(reference, None) is not None:  # a crash may have lost the answer
            self._report_acceptance(now, reference)
        return self.open_requests.pop(reference, None) is not None

    def note_stop(self) -> None:
        """Note that the office has stopped."""
        self._has_stopped = True

    def resubmit_lost(self, now: Micros) -> None:
        """After a restart, resubmit the open requests that the office does not know."""
        if not self._world.is_up(self._office):
            return
        self._has_stopped = False
        for reference in self._unaccepted:
            if self._world.has_request(self._office, reference):  # it stopped between the write and its answer
                self._report_acceptance(now, reference)
        self._unaccepted = {
            reference: request
            for reference, request in self.open_requests.items()
            if not self._world.has_request(self._office, reference)
        }
        self._send_unaccepted(now)

    def _send_unaccepted(self, now: Micros) -> None:
        self._blocker = None
        for reference, request in tuple(self._unaccepted.items()):
            self._send_in_turn(now, reference, request)

    def _send_in_turn(self, now: Micros, reference: str, request: Request | ConfidentialRequest) -> None:
        if self._blocker is not None and _is_ordered(request):
            return
        # A paused office could refuse this request, then learn of its new key, and accept the next one in its inbox.
        if self._may_lack_key and self._world.is_paused(self._office) and _may_block(request):
            self._blocker = reference
        self._send(now, reference, request)

    def _send(self, now: Micros, reference: str, request: Request | ConfidentialRequest) -> None:
        if self.is_clock_wrong:
            self._handle_answer(reference, request, now, is_accepted=False)
        elif self._world.is_up(self._office):
            calendar = self._find_calendar(self._office, reference)
            on_answer = partial(self._handle_answer, reference, request)
            # An office may get its key or fill its store between two requests in its inbox.
            is_in_turn = partial(self._is_in_turn, reference) if self._may_lack_key and _is_ordered(request) else None
            self._world.submit(now, self._office, reference, request, calendar, on_answer, is_in_turn)

    def _is_in_turn(self, reference: str) -> bool:
        return self._find_next_in_turn(reference) == reference

    def _find_next_in_turn(self, reference: str) -> str:
        """Find the oldest request that the office must accept before this one; otherwise return this one."""
        if reference in self._unaccepted:
            for earlier_reference, request in self._unaccepted.items():
                if earlier_reference == reference:
                    break
                # The answer to a request that the office has may still wait for its disk.
                if not self._world.has_request(self._office, earlier_reference) and _may_block(request):
                    return earlier_reference
        return reference

    def _handle_answer(
        self,
        reference: str,
        request: Request | ConfidentialRequest,
        now: Micros,
        is_accepted: bool,  # noqa: FBT001 - the signature of `OnAccepted`
    ) -> None:
        if is_accepted:
            self._unaccepted.pop(reference, None)
            if reference == self._blocker:
                self._world.at(now, partial(self._unblock, reference))
            self._report_acceptance(now, reference)
            return

        if self._blocker is None and _may_block(request):
            # This refusal may be from before a resubmission of earlier requests.
            self._blocker = self._find_next_in_turn(reference)
            self._schedule_retry(now, self._blocker)
        self._schedule_retry(now, reference)

    def _report_acceptance(self, now: Micros, reference: str) -> None:
        self._world.at(now, lambda then: self._on_accepted(then, self._office, reference))

    def _schedule_retry(self, now: Micros, reference: str) -> None:
        if reference not in self._scheduled_retries:
            self._scheduled_retries.add(reference)
            self._world.at(now + RETRY_AFTER_US, partial(self._retry, reference))

    def _retry(self, reference: str, now: Micros) -> None:
        self._scheduled_retries.discard(reference)
        request = self._unaccepted.get(reference)
        if self._has_stopped:
            self.resubmit_lost(now)
        elif request is None:  # the ledger had it from an earlier store
            self._unblock(reference, now)
        elif reference == self._blocker:
            self._send(now, reference, request)
        else:
            self._send_in_turn(now, reference, request)

    def _unblock(self, reference: str, now: Micros) -> None:
        if reference == self._blocker and not self._has_stopped:
            self._send_unaccepted(now)


def _is_ordered(request: Request | ConfidentialRequest) -> bool:
    """Return whether the request waits its turn. A read needs no key, and a key change may be what the others await."""
    return not isinstance(request, KeyAct | ReadBarrier)


def _may_block(request: Request | ConfidentialRequest) -> bool:
    return _is_ordered(request) and len(encode_request(request)[1]) <= _MAX_ORDERED_BYTES
