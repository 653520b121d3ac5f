"""The two ends of each link, as the offices are configured with them and as outsiders reach them."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from ipchain.consensus.catalogue import MODELS
from ipchain.identity.keys import Verifier
from ipchain.interop.link import Link
from ipchain.scenario.ledgers import LedgerLink
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.host import DriverHost
from ipchain.scenario_driver.office_keys import simulated_network


@dataclass(frozen=True, slots=True)
class End:
    """One ledger at a link: its world, and the link as its offices have it."""

    world: DriverHost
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
