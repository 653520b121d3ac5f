"""Derives whether a formal refusal has a cause: one for an entry's signer, key, number or date, not for its content.

A bug could hide behind such a refusal, so each reason needs an earlier event that explains it: a refusal as
`key-revoked` fails the run if no block has revoked that key. `explains_entry` has the cause of each reason on the
ledger, and `explains_admission` of each for which an office keeps an entry out of its mempool.

Not here: refusals on the merits (`second_reading`), those of motions and ballots (`governance`), and the recount of
endorsements (`endorsed-as-required`).
"""

from collections import defaultdict
from typing import Final

from ipchain.analysis.checkers.entries import find_fingerprint, try_decode_action
from ipchain.analysis.checkers.governance.settings import SettingsByBlock
from ipchain.analysis.checkers.ledger.lost_records import LostRecords
from ipchain.errors import EncodingError
from ipchain.foundation.encoding import decode
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import AdmissionRefused, EntryExecuted, Event, FaultBegan, KeyChanged, Requested
from ipchain.identity.purposes import KeyRole
from ipchain.interop.packets import Packet, Reply, SendPacket, SettlePacket, TakePacket
from ipchain.interop.proofs import Proof
from ipchain.ledger.transaction import KeyedTransaction, Transaction, decode_transaction
from ipchain.office import ordered_mempool
from ipchain.office.endorsements import REFOUND, Refounding
from ipchain.office.new_day import NEW_DAY
from ipchain.office.state import find_endorsable_act
from ipchain.rights import actions as acts
from ipchain.rights.office_law.calendar import is_ordinal
from ipchain.scenario.completing.guarantees import find_acts_needing_endorsement, has_byzantine_faults
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import KeyFault


class RefusalCauses:
    """The facts that can justify a formal refusal. Feed it the events in `watches`, and each entry once."""

    watches: Final[tuple[type[Event], ...]] = (*SettingsByBlock.watches, FaultBegan, KeyChanged, Requested)

    def __init__(self, scenario: Scenario, lost_records: LostRecords) -> None:
        self._scenario = scenario
        self._lost_records = lost_records
        self._settings = SettingsByBlock(scenario)
        self._offices = frozenset(office.code for office in scenario.offices)
        self._endorsed_acts = find_acts_needing_endorsement(scenario)
        self._key_faults = {fault.id: fault.what for fault in scenario.faults if isinstance(fault.what, KeyFault)}

        self._used_numbers: defaultdict[OfficeId, set[int]] = defaultdict(set)
        self._key_changes: defaultdict[OfficeId, list[KeyChanged]] = defaultdict(list)
        """The changes of each office's event key, as every replica has reported them."""
        self._may_lack_key_from: dict[OfficeId, Micros] = {}
        if scenario.registry:  # the ledgers share each event key, but only the registry's trace has its faults
            for fault in scenario.whole.faults:
                if isinstance(fault.what, KeyFault) and fault.id not in self._key_faults:
                    self._note_key_fault(fault.from_us or 0, fault.what)
        self._has_key_change_begun = False
        self._request_count = 0

    def observe(self, now: Micros, event: Event) -> None:
        """Note a request, a key fault, a change of key or a decision."""
        match event:
            case Requested():
                self._request_count += 1
                self._has_key_change_begun |= event.verb in {"rotate-key", "new-store"}
            case FaultBegan() if fault := self._key_faults.get(event.fault):
                self._has_key_change_begun = True
                self._note_key_fault(now, fault)
            case KeyChanged():
                self._on_key_changed(now, event)
            case _:
                self._settings.observe(event)

    def _note_key_fault(self, since: Micros, fault: KeyFault) -> None:
        if fault.role is KeyRole.EVENT and fault.event == "lost":
            self._note_missing_key(since, fault.office)

    def _note_missing_key(self, since: Micros, office: OfficeId) -> None:
        self._may_lack_key_from[office] = min(since, self._may_lack_key_from.get(office, since))

    def _on_key_changed(self, now: Micros, change: KeyChanged) -> None:
        self._has_key_change_begun = True
        if change.role != "event":
            return
        self._key_changes[change.owner].append(change)
        if not change.new:
            self._note_missing_key(now, change.owner)

    def apply_entry(self, entry: EntryExecuted) -> None:
        """Note the number that an entry has used, and the members after a refounding."""
        transaction = decode_transaction(entry.body)
        self._used_numbers[entry.signer].add(transaction.number)
        if entry.verb == REFOUND and entry.outcome == "committed":
            self._settings.apply_refounding(decode(transaction.payload, Refounding).members)

    def _is_barred(self, office: OfficeId) -> bool:
        """Return whether the office is suspended or no member, after the decisions so far."""
        return office not in self._settings.eligible_endorsers

    def explains_entry(self, entry: EntryExecuted, *, is_settled: bool) -> bool:
        """Return False if a refused entry lacks a cause. `is_settled` if an earlier entry has settled its request."""
        office = entry.signer
        transaction = decode_transaction(entry.body)
        if entry.verb == "settle" and entry.reason == _find_peer_refusal(transaction):
            return True  # the other ledger answers for it

        match entry.reason:
            case "number-used":
                is_used = transaction.number in self._used_numbers[office]
                is_barred_note = entry.verb == NEW_DAY and self._is_barred(office)  # judged as an entry numbered 0
                return is_used and (is_barred_note or self._lost_records.may_have_forgotten(office))
            case "reference-used":
                return is_settled and self._lost_records.may_have_forgotten(office)
            case "office-suspended":
                addressees = _list_addressees(transaction) if entry.verb == "take" else ()
                return any(map(self._is_barred, (office, *addressees)))
            case "unknown-office":
                named_offices = (office, self._scenario.courts.get(office, office), *_list_named_offices(entry))
                return not self._offices.issuperset(named_offices)
            case "not-endorsed":
                return find_endorsable_act(transaction.kind, transaction.payload) in self._endorsed_acts
            case "endorsement-outdated":
                return bool(self._endorsed_acts) and any(owner != office for owner in self._key_changes)
            case "key-replaced" | "key-revoked" | "key-unknown" | "key-too-early":
                return self._explains_key_fault(entry, transaction)
            case "date-impossible":
                return _may_have_impossible_date(entry, transaction)
            case _:
                return True

    def _explains_key_fault(self, entry: EntryExecuted, transaction: Transaction) -> bool:
        changes = [change for change in self._key_changes.get(entry.signer, ()) if change.height < entry.height]
        key = transaction.key.hex() if isinstance(transaction, KeyedTransaction) else ""  # empty: the initial key
        if entry.reason in {"key-unknown", "key-too-early"}:
            return bool(key) and all(change.new != key for change in changes)

        is_revoked = entry.reason == "key-revoked"
        return any(change.revoked == is_revoked and key in {"", change.old} for change in changes)

    def explains_admission(self, now: Micros, refusal: AdmissionRefused) -> bool:
        """Return False if an office has no cause to keep an entry out of its mempool.

        The trace has only the entry's digest, so its size and, if it was relayed, its signer are unknown.
        """
        scenario = self._scenario
        if refusal.reason == "no-key":
            return self._may_lack_key_from.get(refusal.office, now + 1) <= now
        if refusal.reason == "too-long" or has_byzantine_faults(scenario):
            return True
        if refusal.reason == "mempool-full":
            # A request makes at most one entry at each office, but those of a linked ledger are not counted here.
            max_entries = self._request_count * len(self._offices)
            return bool(scenario.whole.links) or max_entries >= ordered_mempool.CAPACITY
        if refusal.reason == "known":
            return self._lost_records.may_have_forgotten(refusal.office)
        return self._has_key_change_begun  # the other reasons concern a signature, a key or a change of key


def _may_have_impossible_date(entry: EntryExecuted, transaction: Transaction) -> bool:
    """Return whether a date of the entry is no day. Those of an import, and a day of receipt, are not examined."""
    action = try_decode_action(entry.body)
    stated_days = filter(None, (getattr(action, "day", 0), getattr(action, "signed_on", 0)))
    if not all(map(is_ordinal, (transaction.legal_date, *stated_days))):
        return True
    if action is None:
        return False
    payload = transaction.payload
    states_receipt = payload.startswith(acts.RECEIVED_PREFIX) or acts.find_request_day(payload) is not None
    return states_receipt or isinstance(action, acts.Import)


def _find_peer_refusal(settlement: Transaction) -> str:
    """Return the reason for which the other ledger refused the packet that this entry settles; empty if none."""
    try:
        item = decode(decode(settlement.payload, SettlePacket).proof, Proof).item
    except EncodingError:
        return ""
    return item.reason if isinstance(item, Reply) else ""


def _list_addressees(transaction: Transaction) -> tuple[OfficeId, ...]:
    """List the office to which a `send` or `take` addresses its packet, if any."""
    try:
        if transaction.kind == "send":
            return (decode(transaction.payload, SendPacket).to_office,)
        item = decode(decode(transaction.payload, TakePacket).proof, Proof).item
    except EncodingError:
        return ()
    return (item.to_office,) if isinstance(item, Packet) else ()


def _list_named_offices(entry: EntryExecuted) -> list[OfficeId]:
    """List the offices that an entry designates, addresses, or lets read a deposit."""
    action = try_decode_action(entry.body)
    if action is None:
        return list(_list_addressees(decode_transaction(entry.body)))

    offices: list[OfficeId] = []
    if isinstance(action, acts.Extend | acts.HandOut):
        offices += action.to
    elif isinstance(action, acts.Import):
        offices += (office for holding in action.holdings for office in holding.territory)
    if fingerprint := find_fingerprint(entry.body):
        offices += fingerprint.readers
    return offices
