"""Run the scenario steps that cross a link: `recognise`, `move`, and `extend` to an office of another ledger.

A recognition or move submits a `send` for the office abroad, that is, on another ledger. An extension is an ordinary
step of its own ledger, which creates the packets itself.

- A recognition is decided when the office that receives the licence has ruled on it.
- An extension is decided when the requesting office has all answers, because only then can it grant licences there.
- A move is decided when its office has the answer, or has reclaimed the title.
"""

from collections.abc import Callable, Mapping

from ipchain.foundation.names import Micros, OfficeId, RightId
from ipchain.foundation.trace import (
    EntryExecuted,
    Event,
    Listeners,
    PacketHeld,
    PacketSent,
    PacketSettled,
    PacketTaken,
    Requested,
    StepDecided,
)
from ipchain.governance.motions import ExpelOffice, SuspendOffice
from ipchain.interop.packets import SendPacket
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.scenario.driver.driver import ScenarioDriver
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import find_link_to_office, list_remote_offices
from ipchain.scenario.sections.ledgers import find_link_between
from ipchain.scenario.sections.steps import Extend, License, Move, Propose, Recognise, Step
from ipchain.simulator.linked_ledgers.lock_owner import HashLockOwner


class CrossLedgerSteps:
    """Runs all cross-ledger steps of one scenario run.

    `report_milestone` tells every ledger that a step has reached a milestone. `create_lock_owner` takes a step, its
    ledger and a link, and returns the owner who operates the hash lock, or None for a link that uses proofs.
    """

    def __init__(
        self,
        scenario: Scenario,
        drivers: Mapping[str, ScenarioDriver],
        record: Callable[[Micros, Event], None],
        report_milestone: Callable[[Micros, str, str], None],
        create_lock_owner: Callable[[str, str, str], HashLockOwner | None],
    ) -> None:
        self._create_lock_owner = create_lock_owner
        self._lock_owners: dict[str, HashLockOwner] = {}
        self._scenario = scenario
        self._drivers = drivers
        self._record = record
        self._report_milestone = report_milestone
        self._steps_by_id = {step.id: step for step in scenario.steps}

        crossing_steps = [step for step in scenario.steps if list_remote_offices(step, scenario)]
        self.steps = tuple(step for step in crossing_steps if not isinstance(step.act, Extend))
        """The steps that must be started with `run`. Their own ledger runs the others."""
        self._decided_ids: set[str] = set()

        self._licence_entries: dict[str, EntryExecuted] = {}
        """The digest of the entry of each licence step."""
        self._sends = {
            f"{step.id}/to/{office}": (step, office)
            for step in crossing_steps
            for office in list_remote_offices(step, scenario)
        }
        """The step and the addressed office of each packet, by the reference of its request."""
        self._packets: dict[str, tuple[Step, OfficeId]] = {}
        """The same, by the digest of the packet."""

    @property
    def listeners(self) -> Listeners:
        """The events to observe in the trace of every ledger."""
        kinds = (EntryExecuted, PacketSent, PacketHeld, PacketTaken, PacketSettled)
        return dict.fromkeys(kinds, (self._observe,))

    def run(self, step: Step, now: Micros) -> None:
        """Submit the packet of a step that is due."""
        act = step.act
        assert isinstance(act, Recognise | Move), act
        source = self._steps_by_id[act.source] if isinstance(act, Recognise) else step
        if isinstance(source.act, Propose):
            self._send_decision(step, act.at_office, source, now)
            return

        assert isinstance(source.act, License | Move), source
        right = source.act.right
        driver = self._drivers[source.ledger]
        self._record(now, Requested(step.id, True, act.at_office, step.verb, right, now))
        self._report_milestone(now, step.id, "submitted")

        (office,) = list_remote_offices(step, self._scenario)
        if isinstance(act, Recognise):
            link = self._find_link_between(source.ledger, step.ledger)
            right, entry = self._find_licence_entry(source)
            send = SendPacket(link, "licence", right, office, entry)
        else:
            link = self._find_link_to(step.ledger, office)
            if owner := self._create_lock_owner(step.id, step.ledger, link):
                self._lock_owners[step.id] = owner
            send = SendPacket(link, "title", right, office, hashlock=owner.hashlock if owner else b"")
        driver.submit(now, source.act.at_office, f"{step.id}/to/{office}", send, "send", right)

    def _send_decision(self, step: Step, office: OfficeId, proposal: Step, now: Micros) -> None:
        """Send the decision on a proposal to an office of another ledger.

        The proposer sends it. If the scenario has a motion to suspend or expel the proposer, another member does.
        """
        assert isinstance(proposal.act, Propose), proposal
        acts = (scenario_step.act for scenario_step in self._scenario.steps)
        motions = (act.content for act in acts if isinstance(act, Propose))
        accused_offices = {motion.office for motion in motions if isinstance(motion, SuspendOffice | ExpelOffice)}
        members = next(
            ledger.consensus.validators for ledger in self._scenario.ledgers if ledger.name == proposal.ledger
        )
        sender = min((proposal.act.at_office, *members), key=lambda member: member in accused_offices)

        self._record(now, Requested(step.id, True, office, step.verb, proposal.id, now))
        self._report_milestone(now, step.id, "submitted")
        link = self._find_link_between(proposal.ledger, step.ledger)
        send = SendPacket(link, "decision", to_office=office, entry=proposal.id)
        self._drivers[proposal.ledger].submit(now, sender, f"{step.id}/to/{office}", send, "send", "")

    def _find_licence_entry(self, step: Step) -> tuple[RightId, str]:
        """Find the right or division on which a licence step was entered, and the digest of its entry.

        The digest is empty if there is no entry yet, which the sending ledger refuses.
        """
        event = self._licence_entries.get(step.id)
        return (RightId(step.right), "") if event is None else (RightId(event.right), event.entry)

    def _find_link_between(self, ledger: str, peer: str) -> str:
        link = find_link_between(self._scenario.links, ledger, peer)
        assert link is not None, (ledger, peer)
        return link.id

    def _find_link_to(self, ledger: str, office: OfficeId) -> str:
        link = find_link_to_office(self._scenario, ledger, office)
        assert link is not None, (ledger, office)
        return link.id

    def _observe(self, now: Micros, event: Event) -> None:
        if type(event) is EntryExecuted:
            owner = self._find_lock_owner(event.reference) if event.verb == "open" else None
            if owner is not None:
                owner.on_open_executed(event)
            elif event.office == event.signer and event.outcome != "repeated" and event.reason not in KEY_FAULTS:
                self._on_own_entry_executed(now, event)
        elif type(event) is PacketSent:
            self._on_packet_sent(now, event)
        elif type(event) is PacketHeld and event.packet in self._packets:
            self._on_packet_held(now, *self._packets[event.packet])
        elif isinstance(event, PacketTaken | PacketSettled):
            self._on_packet_taken_or_settled(now, event)

    def _find_lock_owner(self, reference: str) -> HashLockOwner | None:
        step_id = reference.partition("/")[0]
        return self._lock_owners.get(step_id)

    def _on_own_entry_executed(self, now: Micros, event: EntryExecuted) -> None:
        """Handle an entry as reported by the office that signed it."""
        if event.verb == "license":
            # A resubmitted copy has the same reference, and may be refused.
            if event.outcome == "committed" or event.reference not in self._licence_entries:
                self._licence_entries[event.reference] = event
        elif event.verb == "lock":
            if owner := self._find_lock_owner(event.reference):
                owner.on_lock_executed(event)
        elif event.verb in {"send", "extend"} and event.outcome == "refused" and event.reference in self._sends:
            step, office = self._sends[event.reference]
            self._count_answer(now, step, office, event.reason)

    def _on_packet_sent(self, now: Micros, event: PacketSent) -> None:
        if event.reference not in self._sends:
            return
        step, office = self._sends[event.reference]
        self._packets[event.packet] = (step, office)

        self._report_milestone(now, step.id, "accepted")
        self._report_milestone(now, step.id, "sent")
        if owner := self._lock_owners.get(step.id):
            owner.begin(now, event)

    def _on_packet_held(self, now: Micros, step: Step, office: OfficeId) -> None:
        link = find_link_to_office(self._scenario, step.ledger, office)
        assert link is not None, (step.ledger, office)
        receiver = next(ledger for ledger in link.between if ledger != step.ledger)
        access = self._drivers[receiver].extension_waits.write_access
        self._drivers[step.ledger].extension_waits.note_foreign_review(now, step.id, office, access)

    def _on_packet_taken_or_settled(self, now: Micros, event: PacketTaken | PacketSettled) -> None:
        """Handle a packet that the receiving ledger has taken, or whose outcome the sending ledger has entered."""
        if event.packet not in self._packets:
            return
        step, office = self._packets[event.packet]
        act = step.act
        assert isinstance(act, Extend | Recognise | Move), act
        is_taken = isinstance(event, PacketTaken)
        owner = self._lock_owners.get(step.id)

        if is_taken:
            self._report_milestone(now, step.id, "taken")
        if owner is not None:
            if is_taken:
                owner.advance("declined" if event.reason else "opened")
            else:
                owner.advance("settled")

        # A recognition is decided on the receiving ledger, any other step on the sending ledger.
        is_deciding_event = is_taken if isinstance(act, Recognise) else not is_taken
        if event.office == act.at_office and is_deciding_event:
            lock_refusal = owner.refusal_reason if owner else ""
            self._count_answer(now, step, office, lock_refusal or event.reason)

    def _count_answer(self, now: Micros, step: Step, office: OfficeId, reason: str) -> None:
        """Count an office's answer, which decides a recognition or move. A `reason` means a refusal."""
        if isinstance(step.act, Extend):
            self._drivers[step.ledger].count_foreign_answer(now, step.id, office, reason)
            return
        if step.id in self._decided_ids:
            return  # an office that restarts may execute a block again

        self._decided_ids.add(step.id)
        self._record(now, StepDecided(step.id, "refused" if reason else "committed", reason, ()))
        self._report_milestone(now, step.id, "accepted")
        self._report_milestone(now, step.id, "committed")
