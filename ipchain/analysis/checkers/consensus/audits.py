"""Turns the findings of the protocol auditors (`ipchain.consensus.audit`) into a verdict."""

from typing import Final

from ipchain.analysis.checkers.verdict import CheckTally, observation_sentence
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import BlockCommitted, Event, OfficeHalted
from ipchain.foundation.trace.events import AuditBegan, RuleBroken


class ProtocolAuditGuarantee:
    """Checks that no audited office breaks a protocol rule, or halts because it was about to.

    Each block that an audited office commits counts as one check.
    """

    __slots__ = ("_audited", "tally")
    name: Final = "messages-keep-rules"
    watches: Final[tuple[type[Event], ...]] = (AuditBegan, RuleBroken, OfficeHalted, BlockCommitted)

    def __init__(self) -> None:
        self.tally = CheckTally()
        self.tally.untested_reason = observation_sentence("audit.none")
        self._audited: set[OfficeId] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """Handle the start of an audit, a block, or a finding."""
        match event:
            case BlockCommitted():
                self.tally.evaluation_count += event.office in self._audited
            case AuditBegan():
                self._audited.add(event.office)
            case RuleBroken(office, rule, cause):
                self.tally.record_violation(
                    now, "audit.broken", (office,), ((now, event),), office=office, rule=rule, cause=cause, at=now
                )
            case OfficeHalted(office) if office in self._audited:
                self.tally.record_violation(now, "audit.halted", (office,), ((now, event),), office=office, at=now)
            case _:
                pass

    def close(self, end: Micros) -> None:
        """Do nothing: there is no final check."""
