"""Lists the faults that hit nothing, among those that do not count their own hits.

The scenario driver reports the faults of each ledger. Those of relayers are judged here, from the packets and proofs.
"""

from ipchain.experiment.facts.records import FaultSpan
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.scenario.sections.faults import RelayFault
from ipchain.trace import FaultMissed, MembersListed, OnLedger, ProofCarried


def list_missed_faults(run: RunFacts) -> tuple[str, ...]:
    """List the ids of the faults that hit nothing, in the order of the scenario file."""
    if not run.scenario.faults:
        return ()
    ledgers = run.ledgers.values() or (run,)
    missed_ids = {event.fault for ledger in ledgers for _, event in ledger.list_events(FaultMissed)}

    if run.ledgers and run.result.is_complete:
        spans = {span.fault.id: span for span in run.faults}
        for fault in run.scenario.faults:
            if not isinstance(fault.what, RelayFault):
                continue
            if fault.id not in spans or not _has_relay_fault_hit(run, spans[fault.id], fault.what):
                missed_ids.add(fault.id)
    return tuple(fault.id for fault in run.scenario.faults if fault.id in missed_ids)


def _has_relay_fault_hit(run: RunFacts, span: FaultSpan, fault: RelayFault) -> bool:
    """Return whether the relayers submitted a false or repeated proof, or had anything to carry during the fault."""
    proofs = [(at_us, proof) for at_us, proof in run.list_events(ProofCarried) if proof.link == fault.link]
    if any(at_us >= span.from_us and proof.how != "true" for at_us, proof in proofs):
        return True
    if any(span.is_active_at(at_us) for at_us, _ in proofs):
        return True

    for journey in run.packet_journeys:
        settled_us = run.end_us if journey.settled_at is None else journey.settled_at
        if journey.sent.link == fault.link and journey.sent_at < span.until_us and settled_us > span.from_us:
            return True

    # A handover of signers has no journey, and may wait for a relayer for any length of time.
    return any(
        type(event.seen) is MembersListed and event.seen.link == fault.link and at_us < span.until_us
        for at_us, event in run.list_events(OnLedger)
    )
