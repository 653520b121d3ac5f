"""Lists the faults that hit nothing, among those that do not count their own hits.

The scenario driver reports the faults of each ledger. Those of relayers are judged in `experiment.relay_hits`.
"""

from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.experiment.relay_hits import find_relay_hits
from ipchain.scenario.sections.faults import RelayFault
from ipchain.trace import FaultMissed


def list_missed_faults(run: RunFacts) -> tuple[str, ...]:
    """List the ids of the faults that hit nothing, in the order of the scenario file."""
    if not run.scenario.faults:
        return ()
    ledgers = run.ledgers.values() or (run,)
    missed_ids = {event.fault for ledger in ledgers for _, event in ledger.list_events(FaultMissed)}

    if run.ledgers and run.result.is_complete:
        relay_ids = {fault.id for fault in run.scenario.faults if isinstance(fault.what, RelayFault)}
        missed_ids |= relay_ids - find_relay_hits(run.scenario, run.trace)
    return tuple(fault.id for fault in run.scenario.faults if fault.id in missed_ids)
