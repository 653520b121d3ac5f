"""The guarantee `office-order`: the entries of an honest office are executed in the order in which it accepted them.

An office numbers an entry when it accepts it, so the numbers on the ledger must ascend. Key changes and date notes are
not ordered, and an attempt that the office signs again does not count. Neither does an entry that was already overtaken
when the members adopted an edition with this rule.
"""

from collections.abc import Collection
from typing import Final

from ipchain.analysis.checkers.verdict import CheckTally, Handlers, observation_sentence
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import DecisionEnacted, EntryExecuted, Event
from ipchain.identity.key_changes import VERBS as KEY_VERBS
from ipchain.ledger.key_registry import KEY_FAULTS
from ipchain.ledger.transaction import decode_transaction, find_sequence_start
from ipchain.office.endorsements import REFOUND
from ipchain.office.new_day import NEW_DAY
from ipchain.office.used_references import NUMBER_USED, REFERENCE_USED
from ipchain.rights.clauses import OFFICE_ORDER
from ipchain.rights.law import parse_law_version
from ipchain.scenario.completing.guarantees import find_byzantine_offices
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.steps import NewStore

_UNORDERED_VERBS: Final = frozenset({*KEY_VERBS, NEW_DAY, REFOUND})
_VOID_REASONS: Final = frozenset({*KEY_FAULTS, NUMBER_USED, REFERENCE_USED, "unreadable"})


class OfficeOrderGuarantee:
    """Checks each entry when the first office executes it. `forged` are the references of a thief.

    Entries are told apart by digest, because after a fork one may have a different position on each branch.
    """

    name: Final = "office-order"
    watches: Final[tuple[type[Event], ...]] = (EntryExecuted, DecisionEnacted)

    def __init__(self, scenario: Scenario, forged: Collection[str]) -> None:
        self.tally = CheckTally()
        self._byzantine = find_byzantine_offices(scenario)
        self._forged = forged
        self._offices_with_new_store = {step.act.at_office for step in scenario.steps if isinstance(step.act, NewStore)}
        self.handlers: Handlers = {EntryExecuted: self._on_entry, DecisionEnacted: self._on_decision}
        self._seen_entries: set[str] = set()
        self._latest: dict[tuple[OfficeId, int], tuple[int, Micros, EntryExecuted]] = {}
        """The highest number so far, with its time and entry."""
        self._unenforced_up_to: dict[OfficeId, int] = {}
        """The highest number that was executed under an edition without this rule."""
        self._law_from: Height = 0
        self._is_enforced = OFFICE_ORDER.is_in_version(scenario.law)

    def observe(self, now: Micros, event: Event) -> None:
        """Follow the ledger's law, and check its entries."""
        self.handlers[type(event)](now, event)

    def _on_decision(self, _now: Micros, decision: DecisionEnacted) -> None:
        if decision.kind != "upgrade" or decision.obstacle or decision.height < self._law_from:
            return
        if law := parse_law_version(decision.concerns):
            self._law_from = decision.height
            self._is_enforced = OFFICE_ORDER.is_in_version(law)

    def _on_entry(self, now: Micros, entry: EntryExecuted) -> None:
        if entry.entry in self._seen_entries:
            return
        self._seen_entries.add(entry.entry)
        office = entry.signer
        if entry.outcome == "repeated" or entry.reason in _VOID_REASONS or entry.verb in _UNORDERED_VERBS:
            return
        if office in self._byzantine or entry.reference in self._forged:
            return

        number = decode_transaction(entry.body).number
        if number < self._unenforced_up_to.get(office, 0):
            return
        if not self._is_enforced:
            self._unenforced_up_to[office] = number
            return

        self.tally.evaluation_count += 1
        # An office that has lost its disk cannot wait for its earlier entries, so each sequence is checked alone.
        scope = (office, find_sequence_start(number) if office in self._offices_with_new_store else 0)
        latest = self._latest.get(scope)
        if latest is None or latest[0] <= number:
            self._latest[scope] = (number, now, entry)
            return

        _, overtaken_at, overtaker = latest
        if (entry.height, entry.index) < (overtaker.height, overtaker.index):
            return  # only its report is late, as after a crash
        facts = {"at": now, "office": office, "first": entry.reference, "second": overtaker.reference}
        evidence = ((overtaken_at, overtaker), (now, entry))
        self.tally.record_violation(now, "office-order.overtaken", (office,), evidence, **facts)

    def close(self, end: Micros) -> None:
        """Give the reason that applies if no entry was checked."""
        key = "office-order.no-entry" if self._is_enforced else "office-order.old-law"
        self.tally.untested_reason = observation_sentence(key)
