"""The two ends of each link, as the offices are configured with them and as outsiders reach them."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Protocol

from ipchain.consensus.catalogue import MODELS
from ipchain.identity.keys import Verifier
from ipchain.interop.link import Link
from ipchain.names import Micros, OfficeId
from ipchain.office.queries import Question
from ipchain.office.state import Request
from ipchain.scenario.ledgers import LedgerLink
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.host import Action, Calendar, OnAccepted, OnAnswer
from ipchain.scenario_driver.office_keys import simulated_network


class Offices(Protocol):
    """The offices of one ledger as a client reaches them: the part of `DriverHost` that a relayer may use."""

    @property
    def scenario(self) -> Scenario:
        """The scenario of the ledger."""

    def at(self, moment: Micros, action: Action) -> None:
        """Schedule an action."""

    def is_up(self, office: OfficeId) -> bool:
        """False between a crash and the restart."""

    def is_free(self, office: OfficeId) -> bool:
        """True if the office can be asked now."""

    def ask(self, now: Micros, office: OfficeId, question: Question, answered: OnAnswer, /) -> None:
        """Send a query to an office that is free."""

    def submit(
        self, now: Micros, office: OfficeId, reference: str, request: Request, on: Calendar, accepted: OnAccepted, /
    ) -> None:
        """Submit a request to a running office."""


@dataclass(frozen=True, slots=True)
class End:
    """One ledger at a link: its world, and the link as its offices have it."""

    world: Offices
    link: Link


def links_of(ledger: str, parts: Mapping[str, Scenario], verifiers: Mapping[str, Verifier]) -> tuple[Link, ...]:
    """The links of one ledger, each with what it must know of its peer."""
    return tuple(
        Link(
            id=link.id,
            here=ledger,
            peer=peer.ledger,
            members=tuple(sorted(peer.governance.constitution.members)),
            needed=_needed(link, peer),
            verifier=verifiers[peer.ledger],
            network=simulated_network(peer),
            expires_us=link.expires_us,
            follows=link.followed_by(ledger),
            registry=peer.registry if peer.registry in link.between else "",
            registered=tuple(one.code for one in peer.offices if one in parts[ledger].offices),
        )
        for link in parts[ledger].whole.links
        if ledger in link.between
        for peer in (parts[link.peer_of(ledger)],)
    )


def _needed(link: LedgerLink, sender: Scenario) -> Callable[[int], int]:
    quorum = MODELS[sender.consensus.model].quorum
    return lambda members: link.signatures or quorum(members)
