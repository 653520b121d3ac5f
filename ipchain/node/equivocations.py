"""Reports the equivocation that an office's detector has proven: in its log, its status and its metrics.

The store holds no evidence, so the status covers the time since the office started. The log line has the whole proof.

Not here: detection (`ipchain.office.equivocation_detector`), and sanctions, which the members decide.
"""

from msgspec import Struct

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace.events import EvidenceHeld
from ipchain.node.log import Log


class Equivocation(Struct, frozen=True, array_like=True):
    """An office that has signed two conflicting statements. `offence` is `equivocation` or `double-vote`."""

    office: OfficeId
    offence: str


def report_evidence(log: Log, evidence: EvidenceHeld) -> Equivocation:
    """Log the evidence, and return its entry for the status."""
    log.note(
        "equivocation",
        peer=evidence.against,
        offence=evidence.offence,
        subject=evidence.question,
        proof=evidence.proof.hex(),
    )
    return Equivocation(evidence.against, evidence.offence)
