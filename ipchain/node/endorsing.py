"""Gathers the endorsements (other offices' signatures) that a request needs, and endorses the requests of peers.

A deployed office asks all peers, again at every tick, until the next block would accept the request. If too few sign,
the request is refused before it is stored, so its reference stays free.

Not here: counting the signatures (`ipchain.office.endorsements`), and runs of a scenario, whose clients gather them
(`ipchain.scenario_driver.endorsing`).
"""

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
from ipchain.office.state import find_endorsable_act

TIMEOUT_TICKS: Final = 10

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
    """The requests of one office that wait for endorsements."""

    def __init__(self, me: OfficeId, office: Office, port: Port) -> None:
        self._me = me
        self._office = office
        self._port = port
        self._pending_requests: dict[Digest, _PendingRequest] = {}

    def is_needed(self, reference: str, request: Endorsed) -> bool:
        """True if the request lacks signatures that members could give. One that is too long is refused anyway."""
        fits = len(reference) + len(request.payload) <= MAX_BODY_BYTES
        return fits and self._office.state.awaits_endorsements(self._me, reference, request)

    def gather(self, reference: str, request: Endorsed, done: OnGathered) -> None:
        """Ask the peers. `done` is called once."""
        wanted = EndorsementWanted(encode_endorsed_statement(self._me, reference, request.verb, request.payload))
        self._pending_requests.setdefault(
            digest(wanted.statement), _PendingRequest(reference, request, wanted)
        ).callbacks.append(done)
        self._port.broadcast(wanted)

    def tick(self) -> None:
        """Call periodically. Asks again, or gives up."""
        for statement_digest, gathering in tuple(self._pending_requests.items()):
            gathering.tick_count += 1
            if not self.is_needed(gathering.reference, gathering.request):
                self._finish(statement_digest, gathering.request)
            elif gathering.tick_count < TIMEOUT_TICKS:
                self._port.broadcast(gathering.peer_request)
            else:
                self._finish(statement_digest, self._describe_shortfall(gathering.request))

    def receive(self, peer: OfficeId, message: EndorsementWanted | EndorsementGiven) -> None:
        """Sign a peer's request, or take its signature."""
        if isinstance(message, EndorsementWanted):
            self._sign(peer, message.statement)
        elif gathering := self._pending_requests.get(message.statement):
            gathering.request = gathering.request.with_signature(peer, message.signature)
            if not self.is_needed(gathering.reference, gathering.request):
                self._finish(message.statement, gathering.request)

    def _sign(self, peer: OfficeId, encoded_statement: bytes) -> None:
        """Endorse a peer's statement. A peer gets signatures only for entries that it makes itself."""
        try:
            _, reference, verb, payload = decode(encoded_statement, tuple[OfficeId, str, str, bytes])
        except EncodingError:
            return
        if find_endorsable_act(verb, payload) and (signature := self._office.endorse(peer, reference, verb, payload)):
            self._port.send(peer, EndorsementGiven(digest(encoded_statement), signature))

    def _finish(self, statement_digest: Digest, result: Endorsed | str) -> None:
        for callback in self._pending_requests.pop(statement_digest).callbacks:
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
