"""The guarantees of a registry, the ledger that manages keys and holders' identifiers for the other ledgers.

`revoked-everywhere` and `one-identifier` check that the registry sends the packets that it must, and that each receiver
applies them. `nothing-lost-between` checks that the packets arrive in time. All read the combined trace of all ledgers.
"""

from typing import Final

from ipchain.analysis.checkers.entries import EFFECTIVE_OUTCOMES
from ipchain.analysis.checkers.verdict import CheckTally, observation_sentence
from ipchain.analysis.metrics.identities import IdentityMetrics
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.trace import EntryExecuted, Event, HolderNamed, KeyChanged, OnLedger, PacketSent, PacketTaken
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import KeyedTransaction, decode_transaction
from ipchain.scenario.model import Scenario


class KeyRevocationGuarantee:
    """Checks that a key revocation is sent to every ledger of its office, and takes effect there on arrival.

    The revoked key must sign nothing more on that ledger. No other ledger may change an event key of the registry's
    offices on its own.
    """

    name: Final = "revoked-everywhere"
    watches: Final[tuple[type[Event], ...]] = (OnLedger,)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckTally()
        self.tally.untested_reason = observation_sentence("revoked.none")
        self._registry = scenario.registry
        self._links = {link.id: link for link in scenario.links}
        self._offices_by_ledger = {ledger.name: ledger.offices for ledger in scenario.ledgers}
        self._identities = IdentityMetrics(scenario)
        self._first_key: dict[OfficeId, str] = {}
        self._issued: set[str] = {""}
        self._retired_keys: set[str] = set()
        self._last_change: KeyChanged | None = None
        self._revocation_by_packet: dict[str, KeyChanged] = {}
        self._unsent: dict[tuple[str, str], tuple[Micros, OnLedger]] = {}
        """By ledger and key: the revocations that the registry has yet to send."""
        self._revoked_at_height: dict[tuple[str, str], Height] = {}
        """By ledger and key: the height of the block that received the revocation."""
        self._unapplied: dict[tuple[str, str], tuple[Micros, OnLedger]] = {}
        """By ledger and key: the revocations that have arrived but have not taken effect."""

    def observe(self, now: Micros, event: Event) -> None:
        """Handle a key change, a packet, or an entry that a key has signed."""
        assert type(event) is OnLedger
        self._identities.observe(now, event)
        ledger_event = event.seen
        ledger = event.ledger

        if type(ledger_event) is KeyChanged and ledger_event.role == KeyRole.EVENT.value:
            self._on_key_changed(now, event, ledger_event)
        elif type(ledger_event) is PacketSent and ledger_event.kind == "key":
            change = self._last_change
            if change and change.revoked:
                self._revocation_by_packet[ledger_event.packet] = change
                receiver = self._links[ledger_event.link].get_peer(ledger)
                self._unsent.pop((receiver, change.old), None)
        elif type(ledger_event) is PacketTaken:
            if revocation := self._revocation_by_packet.get(ledger_event.packet):
                self.tally.evaluation_count += 1
                self._revoked_at_height.setdefault((ledger, revocation.old), ledger_event.height)
                self._unapplied[ledger, revocation.old] = (now, event)
        elif type(ledger_event) is EntryExecuted and ledger_event.outcome in EFFECTIVE_OUTCOMES:
            signer = ledger_event.signer
            if signer not in self._first_key:
                return
            self.tally.evaluation_count += 1
            transaction = decode_transaction(ledger_event.body)
            key = transaction.key.hex() if isinstance(transaction, KeyedTransaction) else self._first_key[signer]
            if ledger_event.height > self._revoked_at_height.get((ledger, key), ledger_event.height):
                self._report(now, "revoked.took-effect", event, ledger, signer)

    def _on_key_changed(self, now: Micros, event: OnLedger, change: KeyChanged) -> None:
        """Record a key change on the registry, or check that a change on another ledger copies one."""
        if event.ledger == self._registry:
            self._first_key.setdefault(change.owner, change.old)
            self._issued.add(change.new)
            self._retired_keys.add(change.old)
            self._last_change = change
            for ledger, offices in self._offices_by_ledger.items():
                if change.revoked and ledger != self._registry and change.owner in offices:
                    self._unsent[ledger, change.old] = (now, event)
        elif change.owner in self._offices_by_ledger.get(self._registry, ()):
            self.tally.evaluation_count += 1
            if change.revoked:
                self._unapplied.pop((event.ledger, change.old), None)
            matches_registry = change.old in self._retired_keys and change.new in self._issued
            if not matches_registry or (event.ledger, change.new) in self._revoked_at_height:
                self._report(now, "revoked.other-key", event, event.ledger, change.owner)

    def close(self, end: Micros) -> None:
        """Report revocations that were never sent or applied. One still in transit leaves the guarantee untested."""
        for sentence_key, revocations in (("revoked.not-sent", self._unsent), ("revoked.not-ended", self._unapplied)):
            for (ledger, public_key), (at, event) in revocations.items():
                self._report(at, sentence_key, event, ledger, self._identities.revocations[public_key].office)
        self.tally.coverage_gap = _describe_pending_revocation(self._identities)

    def _report(self, now: Micros, key: str, event: OnLedger, ledger: str, owner: OfficeId) -> None:
        self.tally.record_violation(now, key, (event.seen.office,), ((now, event),), ledger=ledger, owner=owner, at=now)


def _describe_pending_revocation(identities: IdentityMetrics) -> str:
    """Describe the first revoked key that some ledger still accepts. Return an empty string if there is none."""
    for revocation in identities.revocations.values():
        if revocation.accepting_ledgers:
            return observation_sentence(
                "revoked.on-the-way",
                owner=revocation.office,
                at=revocation.revoked_at,
                ledgers=revocation.accepting_ledgers,
            )
    return ""


class SingleIdentifierGuarantee:
    """Checks that other ledgers give a holder only identifiers that the registry issued, and end with its latest.

    The registry may merge or split holders only at the request of two offices.
    """

    name: Final = "one-identifier"
    watches: Final[tuple[type[Event], ...]] = (OnLedger,)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckTally()
        self.tally.untested_reason = observation_sentence("identifier.none")
        self._registry = scenario.registry
        self._links = {link.id: link for link in scenario.links}
        self._steps = {step.id: step for step in scenario.steps}
        self._namings: dict[str, dict[str, tuple[Micros, OnLedger, HolderNamed]]] = {
            ledger.name: {} for ledger in scenario.ledgers
        }
        """By ledger and record: the latest assignment of an identifier."""
        self._issued: set[tuple[str, int, int]] = set()
        self._in_transit: dict[str, str] = {}
        """The receiving ledger of each packet that has not arrived."""
        self._requesters: dict[tuple[str, frozenset[str]], set[OfficeId]] = {}
        """By pending correction (verb and enrolments): the offices that have requested it."""
        self._requesters_by_entry: dict[str, set[OfficeId]] = {}
        """By the entry that completed a correction: the offices that had requested it."""

    def observe(self, now: Micros, event: Event) -> None:
        """Handle an assigned identifier, a packet, or a request to merge or split holders."""
        assert type(event) is OnLedger
        ledger_event = event.seen
        if type(ledger_event) is HolderNamed:
            self._on_named(now, event, ledger_event)
        elif type(ledger_event) is PacketSent and ledger_event.kind == "holder":
            self._in_transit[ledger_event.packet] = self._links[ledger_event.link].get_peer(event.ledger)
        elif type(ledger_event) is PacketTaken:
            self._in_transit.pop(ledger_event.packet, None)
        elif type(ledger_event) is EntryExecuted and ledger_event.verb in {"merge", "split"}:
            if ledger_event.outcome not in EFFECTIVE_OUTCOMES:
                return
            enrolments = getattr(self._steps[ledger_event.reference].act, "enrolments", ())
            correction = (ledger_event.verb, frozenset(enrolments))
            self._requesters.setdefault(correction, set()).add(ledger_event.signer)
            if ledger_event.outcome == "committed":
                self._requesters_by_entry[ledger_event.entry] = self._requesters.pop(correction)

    def _on_named(self, now: Micros, event: OnLedger, naming: HolderNamed) -> None:
        self.tally.evaluation_count += 1
        previous = self._namings[event.ledger].get(naming.record)
        self._namings[event.ledger][naming.record] = (now, event, naming)
        identifier = (naming.record, naming.version, naming.holder)
        if event.ledger == self._registry:
            self._issued.add(identifier)
            if previous is not None and len(self._requesters_by_entry.get(naming.entry, ())) < 2:
                self._report(now, "identifier.alone", event, event.ledger, naming.record)
        elif identifier not in self._issued or (previous is not None and naming.version < previous[2].version):
            self._report(now, "identifier.other", event, event.ledger, naming.record)

    def close(self, end: Micros) -> None:
        """Compare each ledger that has received all its packets with the registry."""
        waiting_ledgers = set(self._in_transit.values())
        for ledger, namings in self._namings.items():
            if ledger in waiting_ledgers:
                continue
            for record, (_, event, registry_naming) in self._namings.get(self._registry, {}).items():
                copy = namings.get(record)
                if copy is None or copy[2].holder != registry_naming.holder:
                    self._report(end, "identifier.behind", event, ledger, record)

        self.tally.coverage_gap = ""
        if waiting_ledgers:
            self.tally.coverage_gap = observation_sentence(
                "identifier.on-the-way", ledgers=tuple(sorted(waiting_ledgers))
            )

    def _report(self, now: Micros, key: str, event: OnLedger, ledger: str, record: str) -> None:
        self.tally.record_violation(
            now, key, (event.seen.office,), ((now, event),), ledger=ledger, record=record, at=now
        )
