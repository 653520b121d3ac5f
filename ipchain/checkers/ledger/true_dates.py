"""`true-dates`: a run that skips quiet time dates its blocks and entries as a run that plays it.

All other checks read dates from the ledger, so they would agree with offices whose clocks had missed a skip. This one
compares the ledger with the clock of the run. It leaves out offices that lie or have a wrong clock by a fault.
"""

from datetime import date
from typing import Final

from ipchain.checkers.verdict import CheckCount, observation_sentence
from ipchain.ledger.transaction import transaction_of
from ipchain.names import SECOND, Micros, OfficeId
from ipchain.rights.calendar import latest_day
from ipchain.scenario.checking.times import latest_start
from ipchain.scenario.completing.guarantees import TRUE_DATES
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import Byzantine, Skew
from ipchain.sentences.sentence import Sentence
from ipchain.trace import BlockCommitted, EntryExecuted, Event, FaultBegan, Requested


def skip_notices(skipped_us: Micros | None, end_us: Micros) -> tuple[Sentence, ...]:
    """How much a run with `skip_quiet` has skipped."""
    if skipped_us is None:
        return ()
    share = f"{skipped_us * 10_000 // max(1, end_us) / 100:g}"
    return (observation_sentence("quiet.skipped", share=share) if skipped_us else observation_sentence("quiet.none"),)


class TrueDates:
    """Judges each request when its own office executes it."""

    name: Final = TRUE_DATES
    watches: Final[tuple[type[Event], ...]] = (Requested, BlockCommitted, EntryExecuted, FaultBegan)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckCount()
        self.tally.untested = observation_sentence("true-dates.no-entry")
        self._start = latest_start(scenario)
        self._faults = {fault.id for fault in scenario.faults if isinstance(fault.what, Skew | Byzantine)}
        self._left_out: set[OfficeId] = set()
        self._requests: dict[tuple[OfficeId, str], tuple[Micros, Event]] = {}
        self._blocks: dict[OfficeId, BlockCommitted] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Note requests, blocks and faults; judge entries."""
        if type(event) is BlockCommitted:
            self._blocks[event.office] = event
        elif type(event) is EntryExecuted:
            if event.office == event.signer and (request := self._requests.pop((event.office, event.reference), None)):
                self._judge(now, event, request)
        elif type(event) is Requested:
            self._requests.setdefault((event.office, event.request), (now, event))
        elif type(event) is FaultBegan and event.fault in self._faults:
            self._left_out.update(event.targets)

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def _judge(self, now: Micros, entry: EntryExecuted, request: tuple[Micros, Event]) -> None:
        block = self._blocks.get(entry.office)
        if block is None or block.height != entry.height or {block.proposer, entry.signer} & self._left_out:
            return
        self.tally.checks += 1
        filed, evidence = transaction_of(entry.body).legal_date, (request, (now, block), (now, entry))
        dated = filed if self._start is None else min(filed, latest_day(self._start, block.ledger_time))
        facts = {"at": now, "office": entry.office, "reference": entry.reference}
        if dated < filed:
            days = {"filed": date.fromordinal(filed).isoformat(), "dated": date.fromordinal(dated).isoformat()}
            self.tally.break_(now, "true-dates.day", (entry.office,), evidence, **facts, **days)
        elif block.ledger_time < request[0] - SECOND:  # live offices start their clocks a little apart
            times = {"filed": request[0], "dated": block.ledger_time}
            self.tally.break_(now, "true-dates.time", (entry.office,), evidence, **facts, **times)
