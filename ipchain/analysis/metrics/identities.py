"""Metrics of an identity registry: how long a revoked key stays valid, and how well holders' names were resolved.

Precision and recall count pairs of records, as usual in record linkage. The ground truth is each enrolment's `party`.
"""

from collections import Counter
from collections.abc import Hashable, Iterable, Mapping, Sequence
from fractions import Fraction
from functools import partial
from math import comb
from typing import Final

from msgspec import Struct

from ipchain.analysis.metrics.metric import (
    Measurement,
    MetricFold,
    Reading,
    Sample,
    SampleFilter,
    ValueAndCount,
    build_measurement,
)
from ipchain.analysis.metrics.waits import Waits, read_waits
from ipchain.foundation.names import Height, Micros, OfficeId
from ipchain.foundation.run_clock import CONTINUOUS, RunClock
from ipchain.foundation.trace import Event, HolderNamed, KeyChanged, MembersBelieved, MembersListed, OnLedger, RunEnded
from ipchain.identity.purposes import KeyRole
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.metric_words import REGISTRY_METRICS


class LinkagePairs(Struct, frozen=True):
    """Counts of pairs of records: joined under one identifier, truly of one holder, and both (`correct_count`)."""

    joined_count: int
    true_count: int
    correct_count: int

    @property
    def precision(self) -> Fraction | None:
        """The share of joined pairs that are correct; None if nothing was joined."""
        return Fraction(self.correct_count, self.joined_count) if self.joined_count else None

    @property
    def recall(self) -> Fraction | None:
        """The share of true pairs that were joined; None if no holder has two records."""
        return Fraction(self.correct_count, self.true_count) if self.true_count else None


def count_linkage_pairs(records: Iterable[tuple[Hashable, Hashable]]) -> LinkagePairs:
    """Count the pairs in linear time, from the identifier and the true holder of each record."""
    labels = list(records)
    return LinkagePairs(
        joined_count=_count_equal_pairs(identifier for identifier, _ in labels),
        true_count=_count_equal_pairs(holder for _, holder in labels),
        correct_count=_count_equal_pairs(labels),
    )


def _count_equal_pairs(values: Iterable[Hashable]) -> int:
    return sum(comb(size, 2) for size in Counter(values).values())


class RevocationProgress(Struct, frozen=True):
    """An event key that the registry revoked, and when each ledger stopped accepting it (None: not yet).

    `entry_cutoffs` has the ledgers of its office. `proof_cutoffs` has their neighbours, which accept the key's
    signature on a proof until they have the next list of signers.
    """

    office: OfficeId
    revoked_at: Micros
    entry_cutoffs: Mapping[str, Micros | None]
    proof_cutoffs: Mapping[str, Micros | None]
    clock: RunClock = CONTINUOUS

    @property
    def accepting_ledgers(self) -> tuple[str, ...]:
        """The ledgers that still accept the key."""
        endings = (*self.entry_cutoffs.items(), *self.proof_cutoffs.items())
        return tuple(sorted({ledger for ledger, ended_at in endings if ended_at is None}))

    @property
    def completed_at(self) -> Micros | None:
        """When the last ledger stopped accepting the key; None while one still does."""
        if self.accepting_ledgers:
            return None
        moments = (*self.entry_cutoffs.values(), *self.proof_cutoffs.values())
        return max(moment or 0 for moment in moments)

    @property
    def duration_us(self) -> Micros | None:
        """The time until no ledger accepted the key; None while one still does."""
        completed_at = self.completed_at
        return None if completed_at is None else self.clock.measure(self.revoked_at, completed_at)


class IdentityMetrics:
    """Collects key revocations, and the latest holder identifier of each record on each ledger."""

    watches: Final[tuple[type[Event], ...]] = (OnLedger, RunEnded)

    def __init__(self, scenario: Scenario, records: Iterable[tuple[Micros, Event]] = ()) -> None:
        self.holder_identifiers: dict[str, dict[str, HolderNamed]] = {ledger.name: {} for ledger in scenario.ledgers}
        self.end: Micros = 0
        self._scenario = scenario
        self._links = {link.id: link for link in scenario.links}
        self._revoked: dict[str, tuple[OfficeId, Micros]] = {}
        self._key_ended_at: dict[tuple[str, str], Micros] = {}
        """By ledger and key. A key may be replaced before it is revoked."""
        self._keys_ended_by_block: dict[tuple[str, Height], list[KeyChanged]] = {}
        self._handovers: dict[str, list[tuple[str, str, int]]] = {}
        """By key: the link, receiver and epoch of each first list of signers without it."""
        self._accepted_epochs: dict[tuple[str, str], list[tuple[int, Micros]]] = {}
        """By link and receiving ledger: the epoch of each list of signers that it accepted, and when."""
        for now, event in records:
            self.observe(now, event)

    def observe(self, now: Micros, event: Event) -> None:
        """Process one event of a ledger."""
        if type(event) is RunEnded:
            self.end = now
        if type(event) is not OnLedger:
            return

        ledger_event = event.seen
        ledger = event.ledger
        if type(ledger_event) is HolderNamed:
            self.holder_identifiers[ledger][ledger_event.record] = ledger_event
        elif type(ledger_event) is KeyChanged and ledger_event.role == KeyRole.EVENT.value:
            old_key = ledger_event.old
            if ledger_event.revoked and ledger == self._scenario.registry:
                self._revoked.setdefault(old_key, (ledger_event.owner, now))
            if (ledger, old_key) not in self._key_ended_at:
                self._key_ended_at[ledger, old_key] = now
                self._keys_ended_by_block.setdefault((ledger, ledger_event.height), []).append(ledger_event)
        elif type(ledger_event) is MembersListed:
            receiver = self._links[ledger_event.link].get_peer(ledger)
            handover = (ledger_event.link, receiver, ledger_event.epoch)
            for key_change in self._keys_ended_by_block.get((ledger, ledger_event.height), ()):
                if key_change.owner in ledger_event.members:
                    self._handovers.setdefault(key_change.old, []).append(handover)
        elif type(ledger_event) is MembersBelieved:
            self._accepted_epochs.setdefault((ledger_event.link, ledger), []).append((ledger_event.epoch, now))

    @property
    def revocations(self) -> dict[str, RevocationProgress]:
        """The revocations in order, by the key in hexadecimal."""
        return {
            key: self._build_revocation(key, office, revoked_at) for key, (office, revoked_at) in self._revoked.items()
        }

    def _build_revocation(self, key: str, office: OfficeId, revoked_at: Micros) -> RevocationProgress:
        def find_latest(moments: Sequence[Micros | None]) -> Micros | None:
            """Return the latest moment, but not one before the revocation; None if one is still missing."""
            if None in moments:
                return None
            return max(revoked_at, *(moment or 0 for moment in moments))

        own_ledgers = (ledger.name for ledger in self._scenario.ledgers if office in ledger.offices)
        for_entries = {name: find_latest([self._key_ended_at.get((name, key))]) for name in own_ledgers}

        handover_times: dict[str, list[Micros | None]] = {}
        for link, receiver, handover_epoch in self._handovers.get(key, ()):
            accepted = self._accepted_epochs.get((link, receiver), ())
            accepted_at = next((moment for epoch, moment in accepted if epoch >= handover_epoch), None)
            handover_times.setdefault(receiver, []).append(accepted_at)
        for_proofs = {name: find_latest(moments) for name, moments in handover_times.items()}
        return RevocationProgress(office, revoked_at, for_entries, for_proofs, self._scenario.clock)

    @property
    def linkage_pairs(self) -> LinkagePairs:
        """How the registry's current identifiers compare with the ground truth."""
        enrolments = self.holder_identifiers.get(self._scenario.registry, {}).values()
        return count_linkage_pairs((enrolment.holder, enrolment.party) for enrolment in enrolments)

    def compute_statistic(self, metric: str, stat: str, sample_filter: SampleFilter) -> ValueAndCount | Reading:
        """Compute a statistic of one metric of the registry. A revocation is unfinished until every ledger has it."""
        if metric == "revocation_time":
            finished: list[Sample] = []
            unfinished: list[Sample] = []
            for revocation in self.revocations.values():
                since = revocation.revoked_at
                completed_at = revocation.completed_at
                until = sample_filter.end if completed_at is None else completed_at
                samples = unfinished if completed_at is None else finished
                samples.append(Sample(since, until, revocation.clock.measure(since, until), office=revocation.office))
            return read_waits(stat, Waits(finished, unfinished), sample_filter)

        pairs = self.linkage_pairs
        if metric == "holder_precision":
            return pairs.precision, pairs.joined_count
        return pairs.recall, pairs.true_count

    def build_metric_fold(self, metric: str) -> MetricFold:
        """Build the metric for the checker of a limit."""
        return MetricFold(lambda stat, sample_filter: self.compute_statistic(metric, stat, sample_filter), self)


def measure_registry(scenario: Scenario, records: Iterable[tuple[Micros, Event]]) -> tuple[Measurement, ...]:
    """Measure all metrics of the registry; empty if the scenario has none."""
    if not scenario.registry:
        return ()
    fold = IdentityMetrics(scenario, records)
    sample_filter = SampleFilter(((scenario.warm_up_us, fold.end + 1),), fold.end)
    return tuple(
        build_measurement(metric, partial(fold.compute_statistic, name, sample_filter=sample_filter), {})
        for name, metric in REGISTRY_METRICS.items()
    )
