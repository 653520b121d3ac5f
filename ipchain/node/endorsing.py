"""Gathers the endorsements (other offices' signatures) that a request needs, and endorses the requests of peers.

A deployed office asks all peers, again at every tick, until the next block would accept the request. If too few sign,
the request is refused before it is stored, so its reference stays free.

A request gets its number only afterwards. So some later requests wait behind it (see
`ipchain.office.request_queues`). None waits longer than `TIMEOUT_TICKS`, because those before it time out first.

Not here: counting the signatures (`ipchain.office.endorsements`), and runs of a scenario, whose clients gather them
(`ipchain.scenario.driver.endorsing`).
"""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from typing import Final

from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode, digest
from ipchain.foundation.names import Digest, OfficeId
from ipchain.node.host import Port
from ipchain.office.endorsements import Endorsed, EndorsementGiven, EndorsementWanted, encode_endorsed_statement
from ipchain.office.mempool import MAX_BODY_BYTES
from ipchain.office.office import Office
from ipchain.office.request_queues import FILING, RequestQueues, list_rights
from ipchain.office.state import find_endorsable_act

TIMEOUT_TICKS: Final = 10

_FILINGS: Final = "/filings"
"""The subject that all filings share. No name from `list_rights` has a slash."""

OnGathered = Callable[[Endorsed | str], None]
"""Gets the request with its endorsements, or why it has too few."""


@dataclass(slots=True)
class _PendingRequest:
    reference: str
    request: Endorsed
    peer_request: EndorsementWanted
    callbacks: list[OnGathered] = field(default_factory=list)
    tick_count: int = 0


class PeerEndorsementCollector:
    """The requests of one office that wait for endorsements, or behind a request that does."""

    def __init__(self, me: OfficeId, office: Office, port: Port) -> None:
        self._me = me
        self._office = office
        self._port = port
        self._pending_requests: dict[Digest, _PendingRequest] = {}
        self._queues = RequestQueues[Digest]()

    def must_wait(self, reference: str, request: Endorsed) -> bool:
        """Return whether a new request has to go through `gather`. One that is too long is refused at once."""
        if len(reference) + len(request.payload) > MAX_BODY_BYTES:
            return False
        if self._pending_requests and self._queues.has_any(self._list_subjects(request)):
            return True
        return self._office.state.awaits_endorsements(self._me, reference, request)

    def gather(self, reference: str, request: Endorsed, done: OnGathered) -> None:
        """Queue a request that `must_wait`, and ask the peers. `done` is called once. A retry keeps its place."""
        wanted = EndorsementWanted(encode_endorsed_statement(self._me, reference, request.verb, request.payload))
        statement_digest = digest(wanted.statement)
        gathering = self._pending_requests.get(statement_digest)
        if gathering is None:
            gathering = _PendingRequest(reference, request, wanted)
            self._pending_requests[statement_digest] = gathering
            self._queues.add(statement_digest, self._list_subjects(request))

        gathering.callbacks.append(done)
        if self._lacks_endorsements(gathering):
            self._port.broadcast(wanted)

    def renew_outdated(self, submit: Callable[[str, Endorsed], None]) -> None:
        """Call periodically. Gather new endorsements for accepted requests whose endorser has changed its key."""

        def on_gathered(reference: str, result: Endorsed | str) -> None:
            if isinstance(result, Endorsed):
                submit(reference, result)

        gathering_references = {gathering.reference for gathering in self._pending_requests.values()}
        for reference, request in self._office.list_outdated_requests():
            if reference not in gathering_references:
                self.gather(reference, request, partial(on_gathered, reference))

    def tick(self) -> None:
        """Call periodically. Asks again, or gives up."""
        for statement_digest, gathering in tuple(self._pending_requests.items()):
            gathering.tick_count += 1
            if not self._lacks_endorsements(gathering):
                if self._queues.is_first(statement_digest):
                    self._finish(statement_digest, gathering.request)
            elif gathering.tick_count < TIMEOUT_TICKS:
                self._port.broadcast(gathering.peer_request)
            else:
                self._finish(statement_digest, self._describe_shortfall(gathering.request))

    def receive(self, peer: OfficeId, message: EndorsementWanted | EndorsementGiven) -> None:
        """Sign a peer's request, or take its signature."""
        if isinstance(message, EndorsementWanted):
            self._sign(peer, message.statement)
            return
        gathering = self._pending_requests.get(message.statement)
        if gathering and self._lacks_endorsements(gathering):
            gathering.request = gathering.request.with_signature(peer, message.signature)
            self._release_from(message.statement)

    def _lacks_endorsements(self, gathering: _PendingRequest) -> bool:
        return self._office.state.awaits_endorsements(self._me, gathering.reference, gathering.request)

    def _list_subjects(self, request: Endorsed) -> tuple[str, ...]:
        rights = list_rights(request)
        if request.verb == FILING and self._office.state.settings.signatures_for(FILING) > 1:
            return (*rights, _FILINGS)
        return rights

    def _release_from(self, first_digest: Digest) -> None:
        """Release this request if it is ready, and then those that waited only for it."""
        candidates = deque((first_digest,))
        while candidates:
            statement_digest = candidates.popleft()
            gathering = self._pending_requests.get(statement_digest)
            if gathering and self._queues.is_first(statement_digest) and not self._lacks_endorsements(gathering):
                candidates += self._finish(statement_digest, gathering.request)

    def _sign(self, peer: OfficeId, encoded_statement: bytes) -> None:
        """Endorse a peer's statement. A peer gets signatures only for entries that it makes itself."""
        try:
            _, reference, verb, payload = decode(encoded_statement, tuple[OfficeId, str, str, bytes])
        except EncodingError:
            return
        if find_endorsable_act(verb, payload) and (
            signature := self._office.certifier.endorse(peer, reference, verb, payload)
        ):
            self._port.send(peer, EndorsementGiven(digest(encoded_statement), signature))

    def _finish(self, statement_digest: Digest, result: Endorsed | str) -> list[Digest]:
        """Answer a request, and return those whose turn has come."""
        gathering = self._pending_requests.pop(statement_digest)
        successors = self._queues.remove(statement_digest)
        for callback in gathering.callbacks:
            callback(result)
        return successors

    def _describe_shortfall(self, request: Endorsed) -> str:
        act = find_endorsable_act(request.verb, request.payload)
        answered = {self._me, *dict(request.endorsements)}
        silent = sorted(set(self._office.state.council.constitution.members) - answered)
        return (
            f"{self._office.state.settings.signatures_for(act)} offices must sign '{act}', and too few did"
            + (f" (no answer from {', '.join(silent)})" if silent else "")
            + ". Nothing is entered; repeat it when enough offices run"
        )
