"""Detects equivocation: two conflicting statements signed by one office.

An equivocating office sends different statements to different peers. So offices periodically broadcast the signed
statements they received. An office that finds two conflicting ones broadcasts them as evidence, once per offender and
offence, which bounds the traffic that an offender can cause.

The exchange costs messages, so it runs only in scenarios with Byzantine offices. An office keeps the newest
`MOST_NOTES` statements and sends at most `MOST_TOLD` in one message.

Not here: what counts as evidence (`ipchain.consensus.evidence`), and sanctions, which the members decide.
"""

from collections import OrderedDict
from collections.abc import Sequence
from datetime import date
from typing import Final

from msgspec import Struct

from ipchain.consensus.catalogue import Settings, model_of
from ipchain.consensus.core import NOTHING, Broadcast, Effect, Message, Observe, SetTimer
from ipchain.consensus.evidence import Asked, Evidence, Heard, asked, proven
from ipchain.consensus.message_table import MembersRef, field_of
from ipchain.encoding import encode
from ipchain.identity.keys import Verifier
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.office.office import Office
from ipchain.office.state import Request
from ipchain.trace import Rejected
from ipchain.trace.events import EvidenceHeld

COMPARE: Final = "vigilance:compare"
COMPARE_US: Final[Micros] = 5 * SECOND

MOST_NOTES: Final = 20_000
MOST_TOLD: Final = 1_000

PROVES_NOTHING: Final = "proves-nothing"


class Notes(Struct, frozen=True, array_like=True, gc=False, tag=17):
    """The signed statements that the sender received since its last broadcast."""

    heard: tuple[Heard, ...]


def current_members(settings: Settings, office: Office) -> MembersRef:
    """Return the members that decide this office's next block, as signed statements refer to them."""
    roster, height = office.roster, office.height
    return MembersRef(
        roster.epoch_at(height), model_of(settings).message_table.members_digest(settings, roster.at(height))
    )


class EquivocationDetector:
    """Wraps an office and has the same four inputs."""

    def __init__(self, office: Office, me: OfficeId, settings: Settings, verifier: Verifier) -> None:
        self._office = office
        self._me = me
        self._settings = settings
        self._message_table = model_of(settings).message_table
        self._verifier = verifier
        self._members = (office.height, current_members(settings, office))
        self._notes: OrderedDict[tuple[OfficeId, Asked], Heard] = OrderedDict()
        self._new: list[Heard] = []
        self._accused: set[tuple[OfficeId, str]] = set()

    @property
    def has_new_notes(self) -> bool:
        """True if its next timeout sends notes."""
        return bool(self._new)

    # ---- inputs ----------------------------------------------------------------------------------

    def start(self, now: Micros) -> Sequence[Effect]:
        """Start or restart. Notes are not persisted."""
        return [*self._office.start(now), SetTimer(COMPARE, COMPARE_US)]

    def receive(self, now: Micros, sender: OfficeId, message: Message) -> Sequence[Effect]:
        """Handle notes and evidence; inspect other messages and pass them to the office."""
        if type(message) is Notes:
            return [effect for heard in message.heard[:MOST_TOLD] for effect in self._note(heard)]
        if type(message) is Evidence:
            return self._receive_evidence(sender, message)
        found = self._inspect(sender, message)
        effects = self._office.receive(now, sender, message)
        return [*effects, *found] if found else effects

    def submit(self, now: Micros, legal_date: date, reference: str, request: Request) -> Sequence[Effect]:
        """Accept a client's request."""
        return self._office.submit(now, legal_date, reference, request)

    def timeout(self, now: Micros, timer: str) -> Sequence[Effect]:
        """Broadcast the new notes, or pass the timer to the office."""
        if timer != COMPARE:
            return self._office.timeout(now, timer)
        again = SetTimer(COMPARE, COMPARE_US)
        if not self._new:
            return (again,)
        told, self._new = tuple(self._new[:MOST_TOLD]), []
        return (Broadcast(Notes(told)), again)

    # ---- notes -----------------------------------------------------------------------------------

    def _inspect(self, sender: OfficeId, message: Message) -> Sequence[Effect]:
        kind = self._message_table.kinds.get(type(message))
        if kind is None or kind.signs is None:
            return NOTHING
        if self._members[0] != self._office.height:
            self._members = (self._office.height, current_members(self._settings, self._office))
        try:
            statement = kind.signs(message, self._members[1])
        except (TypeError, ValueError, OverflowError):
            return NOTHING  # the numbers cannot be encoded; the core rejects them too
        return self._note(Heard(sender, statement, field_of(message, kind.signature)), is_from_signer=True)

    def _note(self, heard: Heard, *, is_from_signer: bool = False) -> Sequence[Effect]:
        """Store a statement, or compare it with the signer's earlier one. A new one from its signer is passed on."""
        question = asked(self._message_table.purpose, heard.statement)
        if question is None or heard.office == self._me:
            return NOTHING
        place = (heard.office, question)
        if is_from_signer and place not in self._notes:
            self._new.append(heard)
        before = self._notes.setdefault(place, heard)
        if len(self._notes) > MOST_NOTES:
            self._notes.popitem(last=False)
        if before.statement == heard.statement or self._already_proven(heard.office, question):
            return NOTHING
        evidence = Evidence(
            heard.office,
            self._message_table.purpose,
            before.statement,
            before.signature,
            heard.statement,
            heard.signature,
        )
        if proven(evidence, self._verifier) is not None:
            return self._publish(evidence, question)
        if self._verifier.verify(heard.office, self._message_table.purpose, heard.statement, heard.signature):
            self._notes[place] = heard  # the stored statement was forged
        return NOTHING

    def _receive_evidence(self, sender: OfficeId, evidence: Evidence) -> Sequence[Effect]:
        question = proven(evidence, self._verifier)
        if question is None:
            return (Observe(Rejected(self._me, sender, type(evidence).__name__, PROVES_NOTHING)),)
        return NOTHING if self._already_proven(evidence.against, question) else self._publish(evidence, question)

    def _already_proven(self, against: OfficeId, question: Asked) -> bool:
        return (against, question.offence) in self._accused

    def _publish(self, evidence: Evidence, question: Asked) -> Sequence[Effect]:
        self._accused.add((evidence.against, question.offence))
        told = " ".join(part.hex()[:12] if isinstance(part, bytes) else str(part) for part in question.fields)
        event = EvidenceHeld(self._me, evidence.against, question.offence, f"{question.kind} {told}", encode(evidence))
        return (Observe(event), Broadcast(evidence))
