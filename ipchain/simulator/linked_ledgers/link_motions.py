"""Complete the draft motions `reopens` and `releases` of a scenario at the time when they are proposed.

`reopens` reopens a link with the signers that the other ledger has at that moment; real offices would learn them by
letter. `releases` lets a ledger stop waiting for the reply to a packet; once it is enacted, the release is submitted.
"""

from collections.abc import Mapping
from dataclasses import replace
from functools import partial

from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import DecisionEnacted, Event, KeyChanged, Listeners, MembersListed, PacketSent
from ipchain.governance.motions import Upgrade
from ipchain.identity.purposes import KeyRole
from ipchain.interop.link import format_release_version, format_signers_version
from ipchain.interop.packets import ReleasePacket
from ipchain.scenario.driver.driver import ScenarioDriver
from ipchain.scenario.sections.link_motions import parse_link_draft
from ipchain.scenario.sections.steps import Propose, Step
from ipchain.simulator.linked_ledgers.ends import LinkEnd


class LinkMotions:
    """Completes the link motions of one run. The keys of `ends` are pairs of a link and a ledger."""

    def __init__(self, ends: Mapping[tuple[str, str], LinkEnd], drivers: Mapping[str, ScenarioDriver]) -> None:
        self._ends = ends
        self._drivers = drivers
        self._latest_members: dict[tuple[str, str], MembersListed] = {}
        """The newest signers, by link and ledger."""
        self._latest_keys: dict[tuple[str, OfficeId], KeyChanged] = {}
        """The newest event key, by ledger and office."""
        self._title_packets: dict[str, PacketSent] = {}
        """The packet of each `move`, by step."""
        self._releases: dict[str, tuple[OfficeId, PacketSent]] = {}
        """The proposer and the packet of each `releases` motion, by motion."""

    def complete_motion(self, step: Step, act: Propose) -> Propose:
        """Fill in a draft motion. A draft that names no known move or link stays as it is, and has no effect."""
        kind, name = parse_link_draft(act.content)
        if kind == "releases" and name in self._title_packets:
            packet = self._title_packets[name]
            self._releases[step.id] = (act.at_office, packet)
            return replace(act, content=Upgrade(format_release_version(packet.link, packet.number)))
        if kind == "reopens" and (name, step.ledger) in self._ends:
            return replace(act, content=Upgrade(self._format_peer_signers(name, step.ledger)))
        return act

    def _format_peer_signers(self, link_id: str, ledger: str) -> str:
        """Format the version string that names the current signers of the other ledger, with their changed keys."""
        link = self._ends[link_id, ledger].link
        listing = self._latest_members.get((link_id, link.peer_ledger))
        epoch = listing.epoch if listing else 0
        members = listing.members if listing else link.peer_signers

        keys = []
        for office in members:
            key_change = self._latest_keys.get((link.peer_ledger, office))
            if key_change is not None:
                keys.append((office, bytes.fromhex(key_change.new)))
        return format_signers_version(link_id, epoch, members, keys)

    def build_listeners(self, ledger: str) -> Listeners:
        """Return the listeners for the events of this ledger."""
        kinds = (MembersListed, KeyChanged, PacketSent, DecisionEnacted)
        return dict.fromkeys(kinds, (partial(self._observe, ledger),))

    def _observe(self, ledger: str, now: Micros, event: Event) -> None:
        """Track signers, keys and moves. A lagging office reports old changes late, so the newest change wins."""
        if type(event) is MembersListed:
            previous = self._latest_members.get((event.link, ledger), event)
            self._latest_members[event.link, ledger] = max(previous, event, key=lambda listing: listing.epoch)
        elif type(event) is KeyChanged and event.role == KeyRole.EVENT.value:
            if event.height >= self._latest_keys.get((ledger, event.owner), event).height:
                self._latest_keys[ledger, event.owner] = event
        elif type(event) is PacketSent and event.kind == "title":
            step_id = event.reference.partition("/")[0]
            self._title_packets[step_id] = event
        elif type(event) is DecisionEnacted and not event.obstacle and event.motion in self._releases:
            self._schedule_release(ledger, now, event.motion)

    def _schedule_release(self, ledger: str, now: Micros, motion: str) -> None:
        proposer, packet = self._releases.pop(motion)
        release = ReleasePacket(packet.link, packet.number)

        def submit(submitted_at: Micros) -> None:
            self._drivers[ledger].submit(submitted_at, proposer, f"{motion}/release", release, "release", packet.right)

        self._ends[packet.link, ledger].world.at(now, submit)
