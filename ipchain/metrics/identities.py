"""The measures of a registry: how long a revoked key lives on, and how well spellings were resolved.

Precision and recall count pairs of records, as usual in record linkage. The truth is the `party` of each enrolment.
"""

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from fractions import Fraction
from functools import partial
from math import comb
from typing import Final

from msgspec import Struct

from ipchain.identity.purposes import KeyRole
from ipchain.metrics.metric import (
    Measurement,
    MetricFold,
    Sample,
    SampleFilter,
    ValueAndCount,
    chosen,
    measured,
    of_samples,
)
from ipchain.names import Height, Micros, OfficeId
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.metric_words import REGISTRY_METRICS
from ipchain.trace import Event, HolderNamed, KeyChanged, MembersBelieved, MembersListed, OnLedger, RunEnded


class Pairs(Struct, frozen=True):
    """Pairs of records: those under one identifier, those of one holder, and those that are both."""

    joined: int
    true: int
    right: int

    @property
    def precision(self) -> Fraction | None:
        """None where nothing was joined."""
        return Fraction(self.right, self.joined) if self.joined else None

    @property
    def recall(self) -> Fraction | None:
        """None where no holder has two records."""
        return Fraction(self.right, self.true) if self.true else None


def pairs_of(records: Iterable[tuple[Hashable, Hashable]]) -> Pairs:
    """Count from the identifier and the true holder of each record, in linear time."""
    both = list(records)
    groups = ([one[0] for one in both], [one[1] for one in both], both)
    return Pairs(*(sum(comb(size, 2) for size in Counter[Hashable](group).values()) for group in groups))


class Revocation(Struct, frozen=True):
    """An event key that the registry revoked at `at`. By ledger, when it stopped counting there; None if it has not.

    `for_entries` has the ledgers of its office. `for_proofs` has their neighbours, which take the key's signature on a
    proof until they have the next list of signers.
    """

    office: OfficeId
    at: Micros
    for_entries: Mapping[str, Micros | None]
    for_proofs: Mapping[str, Micros | None]

    @property
    def counts_on(self) -> tuple[str, ...]:
        """The ledgers on which the key still counts."""
        return tuple(sorted({name for name, at in (*self.for_entries.items(), *self.for_proofs.items()) if at is None}))

    @property
    def took_us(self) -> Micros | None:
        """Until it counted nowhere; None while it does."""
        moments = (*self.for_entries.values(), *self.for_proofs.values())
        return None if self.counts_on else max(at or 0 for at in moments) - self.at


class Identities:
    """The fold of revocations, and of each ledger's newest word on each record."""

    watches: Final[tuple[type[Event], ...]] = (OnLedger, RunEnded)

    def __init__(self, scenario: Scenario, records: Iterable[tuple[Micros, Event]] = ()) -> None:
        self.named: dict[str, dict[str, HolderNamed]] = {ledger.name: {} for ledger in scenario.ledgers}
        self.end: Micros = 0
        self._scenario = scenario
        self._links = {link.id: link for link in scenario.links}
        self._revoked: dict[str, tuple[OfficeId, Micros]] = {}
        self._ended: dict[tuple[str, str], Micros] = {}
        """By ledger and key. A key may be replaced before it is revoked."""
        self._ended_in: dict[tuple[str, Height], list[KeyChanged]] = {}
        self._handovers: dict[str, list[tuple[str, str, int]]] = {}
        """By key: link, receiver and epoch of each first list of signers without it."""
        self._believed: dict[tuple[str, str], list[tuple[int, Micros]]] = {}
        for now, event in records:
            self.observe(now, event)

    def observe(self, now: Micros, event: Event) -> None:
        """One event of a ledger."""
        if type(event) is RunEnded:
            self.end = now
        if type(event) is not OnLedger:
            return
        seen, ledger = event.seen, event.ledger
        if type(seen) is HolderNamed:
            self.named[ledger][seen.record] = seen
        elif type(seen) is KeyChanged and seen.role == KeyRole.EVENT.value:
            if seen.revoked and ledger == self._scenario.registry:
                self._revoked.setdefault(seen.old, (seen.owner, now))
            if (ledger, seen.old) not in self._ended:
                self._ended[ledger, seen.old] = now
                self._ended_in.setdefault((ledger, seen.height), []).append(seen)
        elif type(seen) is MembersListed:
            handover = (seen.link, self._links[seen.link].peer_of(ledger), seen.epoch)
            for one in self._ended_in.get((ledger, seen.height), ()):
                if one.owner in seen.members:
                    self._handovers.setdefault(one.old, []).append(handover)
        elif type(seen) is MembersBelieved:
            self._believed.setdefault((seen.link, ledger), []).append((seen.epoch, now))

    @property
    def revocations(self) -> dict[str, Revocation]:
        """By the key in hexadecimal, in order."""
        return {key: self._revocation(key, office, at) for key, (office, at) in self._revoked.items()}

    def _revocation(self, key: str, office: OfficeId, at: Micros) -> Revocation:
        def last(moments: Sequence[Micros | None]) -> Micros | None:
            return None if None in moments else max(at, *(one or 0 for one in moments))

        seats = (one.name for one in self._scenario.ledgers if office in one.offices)
        heard: dict[str, list[Micros | None]] = {}
        for link, receiver, epoch in self._handovers.get(key, ()):
            later = (when for believed, when in self._believed.get((link, receiver), ()) if believed >= epoch)
            heard.setdefault(receiver, []).append(next(later, None))
        for_entries = {name: last([self._ended.get((name, key))]) for name in seats}
        return Revocation(office, at, for_entries, {name: last(moments) for name, moments in heard.items()})

    @property
    def pairs(self) -> Pairs:
        """How the registry's identifiers compare with the truth now."""
        return pairs_of((one.holder, one.party) for one in self.named.get(self._scenario.registry, {}).values())

    def figure(self, metric: str, stat: str, cut: SampleFilter) -> ValueAndCount:
        """A revocation that has not reached every ledger counts with the time until the end of the run."""
        if metric == "revocation_time":
            took = (
                (one, cut.end - one.at if one.took_us is None else one.took_us) for one in self.revocations.values()
            )
            return of_samples(
                stat, chosen([Sample(one.at, one.at + us, us, office=one.office) for one, us in took], cut)
            )
        pairs = self.pairs
        return (pairs.precision, pairs.joined) if metric == "holder_precision" else (pairs.recall, pairs.true)

    def gauge(self, metric: str) -> MetricFold:
        """The metric for the checker of a limit."""
        return MetricFold(lambda stat, cut: self.figure(metric, stat, cut), self)


def measure_registry(scenario: Scenario, records: Iterable[tuple[Micros, Event]]) -> tuple[Measurement, ...]:
    """Nothing without a registry."""
    if not scenario.registry:
        return ()
    fold = Identities(scenario, records)
    cut = SampleFilter(((scenario.warm_up_us, fold.end + 1),), fold.end)
    return tuple(measured(one, partial(fold.figure, name, cut=cut), {}) for name, one in REGISTRY_METRICS.items())
