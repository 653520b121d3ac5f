"""The guarantees of a registry: `revoked-everywhere` and `one-identifier`. They read the trace of the ecosystem.

That each packet arrives in time is `nothing-lost-between`. These two check that the registry sends what it must, and
that the receiver does what the packet says.
"""

from dataclasses import replace
from typing import Final

from ipchain.checkers.entries import TAKES_EFFECT
from ipchain.checkers.expectations.limit import LimitChecker
from ipchain.checkers.verdict import CheckCount, Finding, Verdict, observation_sentence
from ipchain.identity.purposes import KeyRole
from ipchain.ledger.transaction import KeyedTransaction, transaction_of
from ipchain.metrics.identities import Identities
from ipchain.names import Height, Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Expectation, Limit
from ipchain.trace import EntryExecuted, Event, HolderNamed, KeyChanged, OnLedger, PacketSent, PacketTaken


class RevokedEverywhere:
    """A revocation leaves for every ledger of its office. There the key ends with that packet, and signs nothing more.

    An event key of the registry's offices changes on no other ledger by itself.
    """

    name: Final = "revoked-everywhere"
    watches: Final[tuple[type[Event], ...]] = (OnLedger,)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckCount()
        self.tally.untested = observation_sentence("revoked.none")
        self._registry = scenario.registry
        self._links = {link.id: link for link in scenario.links}
        self._seats = {ledger.name: ledger.offices for ledger in scenario.ledgers}
        self._fold = Identities(scenario)
        self._first_key: dict[OfficeId, str] = {}
        self._issued: set[str] = {""}
        self._ended: set[str] = set()
        self._last_change: KeyChanged | None = None
        self._revokes: dict[str, KeyChanged] = {}
        """By packet: the revocation that it brings."""
        self._unsent: dict[tuple[str, str], tuple[Micros, OnLedger]] = {}
        self._ends_after: dict[tuple[str, str], Height] = {}
        """By ledger and key: the block with the packet."""
        self._not_ended: dict[tuple[str, str], tuple[Micros, OnLedger]] = {}

    def observe(self, now: Micros, event: Event) -> None:
        """One event of a ledger."""
        assert type(event) is OnLedger
        self._fold.observe(now, event)
        seen, ledger = event.seen, event.ledger
        if type(seen) is KeyChanged and seen.role == KeyRole.EVENT.value:
            self._changed(now, event, seen)
        elif type(seen) is PacketSent and seen.kind == "key" and (change := self._last_change) and change.revoked:
            self._revokes[seen.packet] = change
            self._unsent.pop((self._links[seen.link].peer_of(ledger), change.old), None)
        elif type(seen) is PacketTaken and (change := self._revokes.get(seen.packet)):
            self.tally.checks += 1
            self._ends_after.setdefault((ledger, change.old), seen.height)
            self._not_ended[ledger, change.old] = (now, event)
        elif type(seen) is EntryExecuted and seen.outcome in TAKES_EFFECT and seen.signer in self._first_key:
            self.tally.checks += 1
            content = transaction_of(seen.body)
            key = content.key.hex() if isinstance(content, KeyedTransaction) else self._first_key[seen.signer]
            if seen.height > self._ends_after.get((ledger, key), seen.height):
                self._break(now, "revoked.took-effect", event, ledger, seen.signer)

    def _changed(self, now: Micros, event: OnLedger, seen: KeyChanged) -> None:
        if event.ledger == self._registry:
            self._first_key.setdefault(seen.owner, seen.old)
            self._issued.add(seen.new)
            self._ended.add(seen.old)
            self._last_change = seen
            for name, offices in self._seats.items():
                if seen.revoked and name != self._registry and seen.owner in offices:
                    self._unsent[name, seen.old] = (now, event)
        elif seen.owner in self._seats.get(self._registry, ()):
            self.tally.checks += 1
            if seen.revoked:
                self._not_ended.pop((event.ledger, seen.old), None)
            is_registrys = seen.old in self._ended and seen.new in self._issued
            if not is_registrys or (event.ledger, seen.new) in self._ends_after:
                self._break(now, "revoked.other-key", event, event.ledger, seen.owner)

    def close(self, end: Micros) -> None:
        """A revocation that is still on its way leaves the guarantee untested."""
        for key, found in (("revoked.not-sent", self._unsent), ("revoked.not-ended", self._not_ended)):
            for (ledger, public), (at, event) in found.items():
                self._break(at, key, event, ledger, self._fold.revocations[public].office)
        self.tally.missed = _still_counts(self._fold)

    def _break(self, now: Micros, key: str, event: OnLedger, ledger: str, owner: OfficeId) -> None:
        self.tally.break_(now, key, (event.seen.office,), ((now, event),), ledger=ledger, owner=owner, at=now)


def _still_counts(fold: Identities) -> str:
    one = next((one for one in fold.revocations.values() if one.counts_on), None)
    return (
        ""
        if one is None
        else observation_sentence("revoked.on-the-way", owner=one.office, at=one.at, ledgers=one.counts_on)
    )


class RegistryLimit:
    """A limit on a measure of the registry. None on `revocation_time` holds while a revoked key still counts."""

    def __init__(self, expectation: Expectation, scenario: Scenario) -> None:
        assert isinstance(expectation.check, Limit)
        self._check = expectation.check
        self._fold = Identities(scenario)
        self._limit = LimitChecker(expectation, self._fold.gauge(self._check.metric))
        self.id, self.watches, self.observe = self._limit.id, self._limit.watches, self._limit.observe

    def verdict(self, end: Micros) -> Verdict:
        """The time until the end of the run is only a lower bound."""
        verdict, waiting = self._limit.verdict(end), _still_counts(self._fold)
        is_upper = self._check.metric == "revocation_time" and self._check.high is not None
        if waiting and is_upper and verdict.finding is Finding.HOLDS:
            return replace(verdict, finding=Finding.NOT_TESTED, observed=waiting)
        return verdict


class OneIdentifier:
    """Another ledger names a holder only as the registry did, and ends with the registry's newest word.

    A holder is merged or split only when two offices have asked.
    """

    name: Final = "one-identifier"
    watches: Final[tuple[type[Event], ...]] = (OnLedger,)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckCount()
        self.tally.untested = observation_sentence("identifier.none")
        self._registry = scenario.registry
        self._links = {link.id: link for link in scenario.links}
        self._steps = {step.id: step for step in scenario.steps}
        self._named: dict[str, dict[str, tuple[Micros, OnLedger, HolderNamed]]] = {
            ledger.name: {} for ledger in scenario.ledgers
        }
        self._issued: set[tuple[str, int, int]] = set()
        self._on_the_way: dict[str, str] = {}
        """By packet: its receiver."""
        self._asked: dict[tuple[str, frozenset[str]], set[OfficeId]] = {}
        self._asked_in: dict[str, set[OfficeId]] = {}
        """By entry: the offices that had asked for its correction."""

    def observe(self, now: Micros, event: Event) -> None:
        """One event of a ledger."""
        assert type(event) is OnLedger
        seen = event.seen
        if type(seen) is HolderNamed:
            self._on_named(now, event, seen)
        elif type(seen) is PacketSent and seen.kind == "holder":
            self._on_the_way[seen.packet] = self._links[seen.link].peer_of(event.ledger)
        elif type(seen) is PacketTaken:
            self._on_the_way.pop(seen.packet, None)
        elif type(seen) is EntryExecuted and seen.verb in {"merge", "split"} and seen.outcome in TAKES_EFFECT:
            correction = (seen.verb, frozenset(getattr(self._steps[seen.reference].act, "enrolments", ())))
            self._asked.setdefault(correction, set()).add(seen.signer)
            if seen.outcome == "final":
                self._asked_in[seen.entry] = self._asked.pop(correction)

    def _on_named(self, now: Micros, event: OnLedger, seen: HolderNamed) -> None:
        self.tally.checks += 1
        before = self._named[event.ledger].get(seen.record)
        self._named[event.ledger][seen.record] = (now, event, seen)
        word = (seen.record, seen.version, seen.holder)
        if event.ledger == self._registry:
            self._issued.add(word)
            if before is not None and len(self._asked_in.get(seen.entry, ())) < 2:
                self._break(now, "identifier.alone", event, event.ledger, seen.record)
        elif word not in self._issued or (before is not None and seen.version < before[2].version):
            self._break(now, "identifier.other", event, event.ledger, seen.record)

    def close(self, end: Micros) -> None:
        """Compare each ledger that has had all its packets with the registry."""
        waiting = set(self._on_the_way.values())
        for ledger in (name for name in self._named if name not in waiting):
            for record, (_, event, seen) in self._named.get(self._registry, {}).items():
                copy = self._named[ledger].get(record)
                if copy is None or copy[2].holder != seen.holder:
                    self._break(end, "identifier.behind", event, ledger, record)
        self.tally.missed = (
            observation_sentence("identifier.on-the-way", ledgers=tuple(sorted(waiting))) if waiting else ""
        )

    def _break(self, now: Micros, key: str, event: OnLedger, ledger: str, record: str) -> None:
        self.tally.break_(now, key, (event.seen.office,), ((now, event),), ledger=ledger, record=record, at=now)
