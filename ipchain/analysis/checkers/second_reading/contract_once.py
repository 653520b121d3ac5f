"""The guarantee `contract-once`: no contract takes effect twice, however often it is recorded.

After a contract's first recordal, a further request must not change the owners, divide the right, add a royalty, count
as a payment, or be accepted once the contract has ended. `contracts` decides which requests are one contract. So are
all entries with the reference of one step or load request, even if the client gave them no identity.
"""

from typing import Final

from ipchain.analysis.checkers.second_reading.contract_history import list_contracts
from ipchain.analysis.checkers.second_reading.contract_records import Contract, Dealing, OwnerChange, RequestId
from ipchain.analysis.checkers.second_reading.contracts import has_ended
from ipchain.analysis.checkers.second_reading.record import EntryContext
from ipchain.analysis.checkers.second_reading.shares import are_same_owners
from ipchain.analysis.checkers.second_reading.tracker import RightsTracker, TrackedGuarantee
from ipchain.analysis.checkers.verdict import TimedEvent, observation_sentence
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import DecisionEnacted, DutyShown, EntryExecuted, Event, RegisterShown
from ipchain.rights.actions import Assign, License, Pay, Pledge
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.load_shape import parse_load_id

_TimedEntry = tuple[Micros, EntryExecuted]


class ContractOnce(TrackedGuarantee):
    """Checks each accepted dealing and payment, and the royalties and divisions that offices report at the end."""

    name: Final = "contract-once"
    report_types = (DutyShown, RegisterShown)

    def __init__(self, scenario: Scenario) -> None:
        profiles = {office.code: office.legal for office in scenario.offices}
        self.contract_rights = frozenset(step.right.partition("/")[0] for step in scenario.whole.steps)
        super().__init__(RightsTracker(profiles), DecisionEnacted, *self.report_types)
        self._step_ids = {step.id for step in scenario.whole.steps}
        self._contract_keys: dict[str, str] = {}
        """The contract of each accepted request of the scenario, by reference."""
        self._royalties: dict[tuple[OfficeId, str], tuple[_TimedEntry, bool]] = {}
        """Each accepted licence that states a royalty, and whether an earlier entry has created that royalty."""
        self._partial_sales: dict[str, _TimedEntry] = {}
        """By right: the last further recordal of a sale of some classes or offices."""
        self._own_assignments: set[RequestId] = set()
        """The scenario's assignments that registers with their own title have entered."""
        self._duties: list[tuple[Micros, DutyShown]] = []
        self._divisions: dict[str, TimedEvent] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """Keep the final reports for `close`, since a shared tracker may not have had all entries yet."""
        if type(event) is DutyShown:
            if event.duty == "royalty":
                self._duties.append((now, event))
        elif type(event) is RegisterShown:
            if "/" in event.right:
                self._divisions[event.right] = (now, event)
        else:
            self.tracker.observe(now, event)

    def check_before_entry(self, now: Micros, case: EntryContext) -> None:
        """Check that a request for a contract that has taken effect adds nothing but a recordal."""
        event = case.event
        if self._partial_sales and event.owners and "/" in event.right:
            self._divisions.setdefault(event.right, (now, event))
        act = case.reading.request
        if act is None or not case.is_accepted:
            return

        self.tally.evaluation_count += 1
        if case.reading.change:
            if not case.first_slice:
                self._check_own_assignment(now, case.reading.change, case)
            return
        earlier_key = "" if case.first_slice else self._note_request(act, case)
        contract = case.reading.contract
        if earlier_key and contract is None:
            contract = next((contract for contract in list_contracts(case) if contract.key == earlier_key), None)

        if isinstance(act, License) and act.royalty and not case.first_slice:
            is_owed_already = bool(contract.whole_recordals if contract else earlier_key)
            self._royalties[case.office, event.reference] = ((now, event), is_owed_already)
        if not (contract or earlier_key):
            return
        if isinstance(act, Assign) and (act.part_of or act.territory):
            self._partial_sales[event.right] = (now, event)
        if violation := _find_second_effect(act, contract, case):
            self._report(violation, (now, event))

    def _check_own_assignment(self, now: Micros, change: OwnerChange, case: EntryContext) -> None:
        """Check that a register with its own title enters each assignment once."""
        request = (case.office, case.event.reference)
        if case.office in change.recorded_at or request in self._own_assignments:
            self._report("share", (now, case.event))
        if case.event.reference in self._step_ids or parse_load_id(case.event.reference):
            self._own_assignments.add(request)

    def _note_request(self, act: Dealing, case: EntryContext) -> str:
        """Return the key of the contract for which a request of the scenario was accepted before, if it was."""
        reference = case.event.reference
        is_fee = isinstance(act, Pay) and act.duty != "royalty"  # each office charges its own
        if is_fee or not (reference in self._step_ids or parse_load_id(reference)):
            return ""
        if reference in self._contract_keys:
            return self._contract_keys[reference]
        self._contract_keys[reference] = case.contract_key
        return ""

    def close(self, end: Micros) -> None:
        """Check that each royalty is owed on one recordal and one right, and that no recordal made a division."""
        book = self.tracker.book
        self.tally.untested_reason = observation_sentence("contract-once.no-contract")

        charged_rights: dict[tuple[OfficeId, str], str] = {}
        for now, duty in self._duties:
            request = (duty.office, duty.reference)
            if request not in self._royalties:
                continue
            self.tally.evaluation_count += 1
            entry, is_owed_already = self._royalties[request]
            if is_owed_already or charged_rights.setdefault(request, duty.right) != duty.right:
                self._report("royalty", entry, (now, duty))

        for name, evidence in self._divisions.items():
            recordal = self._partial_sales.get(name.rpartition("/")[0])
            if recordal and not book.get_or_create_record(name).parent_name:
                self._report("share", recordal, evidence)

    def _report(self, violation: str, entry: _TimedEntry, *evidence: TimedEvent) -> None:
        at, event = entry
        facts = {"at": at, "office": event.register, "right": event.right, "reference": event.reference}
        self.tally.record_violation(at, f"contract-once.{violation}", (event.register,), (entry, *evidence), **facts)


def _find_second_effect(act: Dealing, contract: Contract | None, case: EntryContext) -> str:
    """Name the effect that an accepted further request has had again. Empty if it has had none."""
    if isinstance(act, Pay):
        return "payment"
    if isinstance(act, License | Pledge):
        return "revived" if contract and has_ended(act, contract, case, case.book.ledger_day) else ""

    event = case.event
    is_new_sale = case.reading.contract is None
    has_lost_part = event.status_before and not event.status_after
    has_made_division = any(name not in case.book.records for name in event.rights)
    has_moved_title = not are_same_owners(event.owners, case.record.owners)
    return "share" if is_new_sale or has_lost_part or has_made_division or has_moved_title else ""
