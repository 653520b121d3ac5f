"""Gathers the endorsements (other offices' signatures) that a request needs, and endorses the requests of peers.

A deployed office asks all peers, again at every tick, until the next block would accept the request. If too few sign,
the request is refused before it is stored, so its reference stays free.

A request gets its number only afterwards. So later requests on the same right wait behind it, whether or not they need
endorsements themselves. None waits longer than `TIMEOUT_TICKS`, because those before it time out first.

Not here: counting the signatures (`ipchain.office.endorsements`), and runs of a scenario, whose clients gather them
(`ipchain.scenario_driver.endorsing`).
"""

from collections import deque
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Final

from ipchain.encoding import decode, digest
from ipchain.errors import EncodingError
from ipchain.names import Digest, OfficeId
from ipchain.node.host import Port
from ipchain.node.wire.node_messages import EndorsementGiven, EndorsementWanted
from ipchain.office.endorsements import Endorsed, encode_endorsed_statement
from ipchain.office.mempool import MAX_BODY_BYTES
from ipchain.office.office import Office
from ipchain.office.state import decode_request, find_endorsable_act
from ipchain.rights.actions import ALL_VERBS, Assign, Import, Register, decode_action

TIMEOUT_TICKS: Final = 10

OnGathered = Callable[[Endorsed | str], None]
"""Gets the request with its endorsements, or why it has too few."""


def list_rights(request: Endorsed) -> frozenset[str]:
    """List the rights that a valid request changes or relies on. A division counts as the right that it came from."""
    decode_act = decode_action if request.verb in ALL_VERBS else decode_request
    act = decode_act(request.verb, request.payload)
    rights: list[str] = [getattr(act, "right", "")]
    if isinstance(act, Assign):
        rights += act.together
    elif isinstance(act, Register):
        rights += (act.priority_of, act.transforms)
    elif isinstance(act, Import):
        rights += (holding.right for holding in act.holdings)
    return frozenset(right.partition("/")[0] for right in rights if right)


@dataclass(slots=True)
class _PendingRequest:
    reference: str
    request: Endorsed
    peer_request: EndorsementWanted
    rights: frozenset[str]
    callbacks: list[OnGathered] = field(default_factory=list)
    tick_count: int = 0


class PeerEndorsementCollector:
    """The requests of one office that wait for endorsements, or behind a request that does."""

    def __init__(self, me: OfficeId, office: Office, port: Port) -> None:
        self._me = me
        self._office = office
        self._port = port
        self._pending_requests: dict[Digest, _PendingRequest] = {}
        self._queues: dict[str, deque[Digest]] = {}
        """The pending requests on each right, the oldest first."""

    def must_wait(self, reference: str, request: Endorsed) -> bool:
        """Return whether a new request has to go through `gather`. One that is too long is refused at once."""
        if len(reference) + len(request.payload) > MAX_BODY_BYTES:
            return False
        if self._queues and not self._queues.keys().isdisjoint(list_rights(request)):
            return True
        return self._office.state.awaits_endorsements(self._me, reference, request)

    def gather(self, reference: str, request: Endorsed, done: OnGathered) -> None:
        """Queue a request that `must_wait`, and ask the peers. `done` is called once. A retry keeps its place."""
        wanted = EndorsementWanted(encode_endorsed_statement(self._me, reference, request.verb, request.payload))
        statement_digest = digest(wanted.statement)
        gathering = self._pending_requests.get(statement_digest)
        if gathering is None:
            gathering = _PendingRequest(reference, request, wanted, list_rights(request))
            self._pending_requests[statement_digest] = gathering
            for right in gathering.rights:
                self._queues.setdefault(right, deque()).append(statement_digest)

        gathering.callbacks.append(done)
        if self._lacks_endorsements(gathering):
            self._port.broadcast(wanted)

    def tick(self) -> None:
        """Call periodically. Asks again, or gives up."""
        for statement_digest, gathering in tuple(self._pending_requests.items()):
            gathering.tick_count += 1
            if not self._lacks_endorsements(gathering):
                if self._is_first(statement_digest):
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

    def _is_first(self, statement_digest: Digest) -> bool:
        rights = self._pending_requests[statement_digest].rights
        return all(self._queues[right][0] == statement_digest for right in rights)

    def _release_from(self, first_digest: Digest) -> None:
        """Release this request if it is ready, and then those that waited only for it."""
        candidates = deque((first_digest,))
        while candidates:
            statement_digest = candidates.popleft()
            gathering = self._pending_requests.get(statement_digest)
            if gathering and self._is_first(statement_digest) and not self._lacks_endorsements(gathering):
                self._finish(statement_digest, gathering.request)
                candidates += (self._queues[right][0] for right in gathering.rights if right in self._queues)

    def _sign(self, peer: OfficeId, encoded_statement: bytes) -> None:
        """Endorse a peer's statement. A peer gets signatures only for entries that it makes itself."""
        try:
            _, reference, verb, payload = decode(encoded_statement, tuple[OfficeId, str, str, bytes])
        except EncodingError:
            return
        if find_endorsable_act(verb, payload) and (signature := self._office.endorse(peer, reference, verb, payload)):
            self._port.send(peer, EndorsementGiven(digest(encoded_statement), signature))

    def _finish(self, statement_digest: Digest, result: Endorsed | str) -> None:
        gathering = self._pending_requests.pop(statement_digest)
        for right in gathering.rights:
            self._queues[right].remove(statement_digest)
            if not self._queues[right]:
                del self._queues[right]
        for callback in gathering.callbacks:
            callback(result)

    def _describe_shortfall(self, request: Endorsed) -> str:
        act = find_endorsable_act(request.verb, request.payload)
        answered = {self._me, *dict(request.endorsements)}
        silent = sorted(set(self._office.state.council.constitution.members) - answered)
        return (
            f"{self._office.state.settings.signatures_for(act)} offices must sign '{act}', and too few did"
            + (f" (no answer from {', '.join(silent)})" if silent else "")
            + ". Nothing is entered; repeat it when enough offices run"
        )
