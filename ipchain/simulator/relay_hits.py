"""Finds out which faults of relayers hit something, from the packets and proofs in the trace between the ledgers."""

from ipchain.analysis.metrics.packets import PacketJourneys
from ipchain.foundation.names import Micros
from ipchain.foundation.trace import (
    Event,
    FaultBegan,
    FaultEnded,
    FaultMissed,
    MembersBelieved,
    MembersListed,
    OnLedger,
    ProofCarried,
    Trace,
)
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import RelayFault


def list_relay_fault_events(scenario: Scenario, trace: Trace) -> list[tuple[Micros, Event]]:
    """List the starts and misses of the `relay` faults, as a ledger would record them for a fault on all offices."""
    links = {fault.id: fault.what.link for fault in scenario.faults if isinstance(fault.what, RelayFault)}
    if not links:
        return []

    end_us, _ = trace.compact[-1]
    began_us = {event.fault: at_us for at_us, event in trace.only(FaultBegan) if type(event) is FaultBegan}
    ended_us = {event.fault: at_us for at_us, event in trace.only(FaultEnded) if type(event) is FaultEnded}
    offices = tuple(office.code for office in scenario.offices)

    events: list[tuple[Micros, Event]] = []
    for fault_id, link in links.items():
        if fault_id in began_us:
            events.append((began_us[fault_id], FaultBegan(fault_id, "relay", offices)))
            if _has_hit(trace, link, began_us[fault_id], ended_us.get(fault_id, end_us + 1)):
                continue
        events.append((end_us, FaultMissed(fault_id)))
    return events


def _has_hit(trace: Trace, link: str, from_us: Micros, until_us: Micros) -> bool:
    """Return whether the relayers submitted a false or repeated proof, or had anything to carry during the fault."""
    for at_us, event in trace.only(ProofCarried):
        assert type(event) is ProofCarried, event
        if event.link == link and at_us >= from_us and (at_us < until_us or event.how != "true"):
            return True
    if _has_pending_handover(trace, link, from_us, until_us):
        return True

    for journey in PacketJourneys(trace.compact).by_packet.values():
        is_settled_before = journey.settled_at is not None and journey.settled_at <= from_us
        if journey.sent.link == link and journey.sent_at < until_us and not is_settled_before:
            return True
    return False


def _has_pending_handover(trace: Trace, link: str, from_us: Micros, until_us: Micros) -> bool:
    """Return whether a change of signers, which is no packet, waited for a relayer at some time during the fault."""
    pending: set[tuple[str, int]] = set()
    for at_us, event in trace.only(OnLedger):
        match event:
            case OnLedger(sender, MembersListed() as handover) if handover.link == link and at_us < until_us:
                pending.add((sender, handover.epoch))
            case OnLedger(receiver, MembersBelieved() as accepted) if accepted.link == link and at_us <= from_us:
                pending = {(sender, epoch) for sender, epoch in pending if sender == receiver or epoch > accepted.epoch}
    return bool(pending)
