"""Generate the acts of a background load: filings, and later acts on them in the name of each right's last buyer."""

from collections.abc import Mapping
from typing import Final

from msgspec.structs import replace

from ipchain.foundation.names import OfficeId, PartyId, RightId
from ipchain.foundation.random_streams import RandomStream
from ipchain.interop.packets import SendPacket
from ipchain.ledger.interned import interned
from ipchain.office.state import Request
from ipchain.rights.actions import Action, Assign, Extend, License, Register, Renew, request_bytes
from ipchain.scenario.sections.load_shape import CROSS_OFFICE_ACTS
from ipchain.scenario.sections.steps import Load

_FRAMING_BYTES: Final = 3
"""The bytes that the encoding adds to a long text."""


def pad_filing(action: Request, min_bytes: int) -> Request:
    """Add a document to a filing so that it reaches `min_bytes`. Return other acts unchanged."""
    if min_bytes and isinstance(action, Register):
        missing_bytes = min_bytes - request_bytes(action) - _FRAMING_BYTES
        if missing_bytes > 0:
            return replace(action, documents=(*action.documents, "0" * missing_bytes))
    return action


class LoadActGenerator:
    """Builds the acts of one load. It does not learn of refusals, so every world gets the same acts.

    `server` is the only server of the run, if one keeps the rights of all offices. `links` has the link to each office
    of the load's `to` that belongs to a linked ledger, and an empty name for an office on this ledger.
    """

    def __init__(self, load: Load, server: OfficeId | None = None, links: Mapping[OfficeId, str] | None = None) -> None:
        self._load = load
        self._server = server
        self._links = links or {}
        self._owners: dict[RightId, PartyId] = {}
        self._extended: set[tuple[RightId, OfficeId]] = set()
        self._filed_rights: dict[OfficeId, list[RightId]] = {}

    def draw_act(self, office: OfficeId, count: int, stream: RandomStream) -> Action | SendPacket:
        """Draw the office's next act from the load's mix: a filing, or an act on one of its earlier filings."""
        load = self._load
        filed_rights = self._filed_rights.setdefault(office, [])
        verb = self._draw_verb(stream) if load.mix and filed_rights else "register"
        name = f"{load.id}-{office}-{count}"
        if verb in CROSS_OFFICE_ACTS:
            if act_abroad := self._draw_cross_office_act(verb, office, stream):
                return act_abroad
        elif verb != "register":
            return self.build_act(verb, office, stream.choose(filed_rights), f"party-{name}")

        if load.mix:
            filed_rights.append(RightId(name))
        return self.build_act("register", office, name, "")

    def _draw_cross_office_act(self, verb: str, office: OfficeId, stream: RandomStream) -> Extend | SendPacket | None:
        """Draw the extension of a right to another office, or its move to another ledger, which ends its acts here.

        Return None if there is no such office, or if the drawn right was already extended there.
        """
        candidates = [code for code, link in self._links.items() if code != office and (link or verb == "extend")]
        if not candidates:
            return None
        rights = self._filed_rights[office]
        destination = stream.choose(candidates)
        index = stream.below(len(rights))

        if verb == "move":
            rights[index], rights[-1] = rights[-1], rights[index]
            return SendPacket(self._links[destination], "title", rights.pop(), destination)
        if (rights[index], destination) in self._extended:
            return None
        self._extended.add((rights[index], destination))
        return Extend(rights[index], (destination,))

    def _draw_verb(self, stream: RandomStream) -> str:
        mix = sorted(self._load.mix)
        remainder = stream.below(sum(weight for _, weight in mix))
        for verb, weight in mix:
            remainder -= weight
            if remainder < 0:
                return verb
        raise AssertionError(mix)

    def build_act(self, verb: str, office: OfficeId, name: str, party: str) -> Action:
        """Build the act on the right `name`. `party` is the applicant, buyer or licensee; if empty, one is invented."""
        right = RightId(name)
        applicant = PartyId(f"applicant-{office}")
        owner = self._owners.get(right, applicant)
        if verb == "register":
            if party:
                self._owners.setdefault(right, PartyId(party))
            kind = self._load.find_kind(office)
            return Register(interned(right), kind.value, PartyId(party or applicant), "", (), (), "", (), RightId(""))
        if verb == "assign":
            default_buyer = "buyer-2" if owner == "buyer-1" else "buyer-1"
            buyer = PartyId(party or default_buyer)
            self._owners[right] = buyer
            return Assign(right, owner, buyer, 1, 1, (), ())
        if verb == "license":
            return License(right, owner, PartyId(party or "licensee"), (self._server or office,), False, 0, 0, 0, False)
        return Renew(right)
