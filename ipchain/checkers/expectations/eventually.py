"""`eventually`: checks that a condition becomes true between the start of the check and `within`.

The check starts at `after`. Without it, `entry` starts when its step is due, `leader` with the run, and `same_ledger`
when the last fault ended, or with the run.

- `same_ledger`: all named offices reach the greatest height that any of them had at the start (at least 1), with equal
  blocks.
- `entry`: the step's entry took effect, and all named offices hold its block.
- `evidence`: enough offices hold evidence of the offence against the accused office.
- `leader`: one of the offices leads. An office that already leads at the start must continue until `within` or its turn
  ends, because a fault may just have cut off its followers. A target of the fault in `after ... starts` does not count.

The condition must last until the next fault begins or the run ends. Blocks that an office loses in a restart count only
from when it has them again. Under `same_ledger`, no office may by then lag by more than `within` (60 s without it). A
new leader must stay until `within` is over or its turn ends.
"""

from collections.abc import Collection, Sequence
from typing import Final

from ipchain.checkers.entries import TAKES_EFFECT
from ipchain.checkers.guarantees import when_of
from ipchain.checkers.ledger.ledgers import SameLedger
from ipchain.checkers.ledger.liveness import BOUND_US
from ipchain.checkers.timeline import Heights, Timeline
from ipchain.checkers.verdict import (
    CheckResult,
    Finding,
    FirstBreak,
    Handlers,
    TimedEvent,
    Verdict,
    observation_sentence,
    untested,
    verdict_on,
)
from ipchain.metrics.leadership import Leadership
from ipchain.metrics.metric import BulkFold, Folds
from ipchain.names import Micros, OfficeId
from ipchain.scenario.sections.expectations import Eventually, Expectation
from ipchain.sentences.sentence import Sentence
from ipchain.trace import BlockCommitted, EntryExecuted, Event, FaultBegan, FaultEnded, OfficeStarted, StoreOpened
from ipchain.trace.events import NEW_STORE, EvidenceHeld

Reached = tuple[Micros | None, tuple[OfficeId, ...]]
"""When it became true, None for never; and the offices that were last, or that still lack it."""


class Course(Timeline):
    """A timeline that also has each moment at which the offices were disturbed, or a fault ended."""

    __slots__ = ("disturbed_at", "healed_at", "targets")
    watches = (*Timeline.watches, StoreOpened)

    def __init__(self) -> None:
        super().__init__()
        self.disturbed_at: list[Micros] = []
        self.healed_at: list[Micros] = []
        self.targets: dict[str | None, tuple[OfficeId, ...]] = {}
        """By fault."""

    def observe(self, now: Micros, event: Event) -> None:
        """Note what begins and ends."""
        super().observe(now, event)
        if type(event) is FaultBegan:
            self.disturbed_at.append(now)
            self.targets[event.fault] = event.targets
        elif type(event) is FaultEnded:
            self.healed_at.append(now)
        elif type(event) is StoreOpened and event.row == NEW_STORE:
            self.disturbed_at.append(now)


class Ledgers(BulkFold):
    """The heights and blocks of all offices."""

    __slots__ = ("_forks", "_records", "heights")
    watches: Final = Heights.watches

    def __init__(self) -> None:
        self.heights = Heights()
        self._records: list[TimedEvent] = []
        self._forks: dict[frozenset[OfficeId], FirstBreak | None] = {}

    def read(self, records: Sequence[TimedEvent]) -> None:
        """Offices committed or started."""
        self._records += records
        self._forks.clear()
        for now, event in records:
            assert type(event) is BlockCommitted or type(event) is OfficeStarted
            self.heights.observe(now, event)

    def fork(self, offices: Collection[OfficeId]) -> FirstBreak | None:
        """The first two blocks of these offices that differ at one height."""
        among = frozenset(offices)
        if among not in self._forks:
            same = SameLedger()
            for now, event in self._records:
                if type(event) is BlockCommitted and event.office in among:
                    same.observe(now, event)
            self._forks[among] = same.tally.breach
        return self._forks[among]


class EventuallyChecker:
    """Finds the time from which the condition stays true. Without shared `folds` it feeds its own."""

    __slots__ = (
        "_check", "_entry", "_expectation", "_heights", "_holds_proof", "_leadership", "_ledgers", "_refused",
        "_timeline", "_when", "handlers", "id", "watches",
    )  # fmt: skip

    def __init__(self, expectation: Expectation, folds: Folds | None = None) -> None:
        assert isinstance(expectation.check, Eventually)
        self.id = expectation.id
        self._expectation = expectation
        self._check = expectation.check
        self._when = when_of(expectation)
        own, what = Folds(), self._check.what
        folds = folds or own
        self._timeline = folds.of(Course)
        self._ledgers = folds.of(Ledgers) if what in {"same_ledger", "entry"} else Ledgers()
        self._heights = self._ledgers.heights
        self._leadership = folds.of(Leadership) if what == "leader" else Leadership()
        self._holds_proof: dict[OfficeId, Micros] = {}
        self._entry: TimedEvent | None = None
        self._refused: TimedEvent | None = None
        wanted: dict[str, Handlers] = {
            "entry": {EntryExecuted: self._on_entry},
            "evidence": {EvidenceHeld: self._on_evidence},
        }
        self.handlers: Handlers = {
            **{kind: fold.observe for fold in own for kind in fold.watches},
            **wanted.get(what, {}),
        }
        self.watches: tuple[type[Event], ...] = tuple(self.handlers)

    def observe(self, now: Micros, event: Event) -> None:
        """Record the events that the condition depends on."""
        self.handlers[type(event)](now, event)

    def _on_evidence(self, now: Micros, event: EvidenceHeld) -> None:
        if event.against == self._check.against and self._check.offence in {"equivocation", event.offence}:
            self._holds_proof.setdefault(event.office, now)

    def _on_entry(self, now: Micros, event: EntryExecuted) -> None:
        if event.reference == self._check.entry and self._entry is None:
            if event.outcome in TAKES_EFFECT:
                self._entry = (now, event)
            elif self._refused is None and event.outcome != "repeated":
                self._refused = (now, event)

    def verdict(self, end: Micros) -> Verdict:
        """Compare that time with the deadline."""
        return verdict_on(self._expectation, self._result(end))

    def _result(self, end: Micros) -> CheckResult:
        missing = self._timeline.missing(self._when)
        since = None if missing else self._since()
        if since is None:
            return untested(observation_sentence("never-happened", name=missing or self._check.entry))
        if fork := self._ledgers.fork(self._check.offices):
            return CheckResult(Finding.DOES_NOT_HOLD, fork.observed, 1, fork.at, fork.offices, fork.evidence)
        if self._check.what == "entry" and self._entry is None and self._refused is not None:
            at, refused = self._refused
            assert isinstance(refused, EntryExecuted)
            observed = observation_sentence("observed:eventually.refused", reason=refused.reason, at=at)
            return CheckResult(Finding.DOES_NOT_HOLD, observed, 1, at, (refused.office,), (self._refused,))
        if self._check.what == "same_ledger" and not self._heights.greatest_at(end):
            return untested(observation_sentence("never-committed"))
        reached, offices = self._reached(since, end)
        within = self._expectation.within_us
        bound = None if within is None else since + within
        if reached is not None and (bound is None or reached <= bound):
            holds = CheckResult(Finding.HOLDS, self._seen(reached, since), len(self._check.offices))
            return self._fell_behind(since, reached, end) or holds
        if bound is not None and end < bound:
            return untested(observation_sentence("too-early", end=end))
        if bound is None and not self._timeline.completed:
            return untested(
                observation_sentence("run.cut-short", why=self._timeline.ended_why or "interrupted", end=end)
            )
        if reached is not None:
            observed = self._seen(reached, since)
        elif self._check.what == "leader":
            observed = observation_sentence("observed:eventually.nobody-leads", end=end)
        else:
            observed = observation_sentence(
                "observed:eventually.never", offices=offices, what=self._check.what, end=end
            )
        bad_at = end if bound is None else bound
        return CheckResult(Finding.DOES_NOT_HOLD, observed, len(self._check.offices), bad_at, offices)

    def _since(self) -> Micros | None:
        """When the check begins; None when it never does."""
        anchor = self._timeline.anchor(self._when)
        if anchor is not None:
            return anchor
        if self._check.what == "entry":
            return self._timeline.began(self._check.entry)
        if self._check.what == "same_ledger":
            return self._timeline.last_fault_end() or 0
        return 0

    def _reached(self, since: Micros, end: Micros) -> Reached:
        """The first moment from `since` on at which it was true and stayed so."""
        if self._check.what == "leader":
            return self._leads(since, end)
        if self._check.what == "evidence":
            return self._is_proven(since)
        if self._check.what == "same_ledger":
            height = max(1, *(self._heights.of_office(office, since) for office in self._check.offices))
        elif self._entry is not None:
            executed = self._entry[1]
            assert isinstance(executed, EntryExecuted)
            height = executed.height
        else:
            return None, self._check.offices
        first, offices = self._all_hold(height, since, since)
        return (None, offices) if first is None else self._all_hold(height, since, self._lasts_until(since, first, end))

    def _lasts_until(self, since: Micros, reached: Micros, end: Micros) -> Micros:
        """The last moment before the next fault. After the deadline its end counts too: that may restart an office."""
        deadline = max(reached, since + (self._expectation.within_us or 0))
        later = [at for at in self._timeline.disturbed_at if at > reached]
        later += [at for at in self._timeline.healed_at if at > deadline]
        return min(later, default=end + 1) - 1

    def _fell_behind(self, since: Micros, reached: Micros, end: Micros) -> CheckResult | None:
        """The failure of `same_ledger` if an office agreed at first, and then did not follow the others."""
        until = self._lasts_until(since, reached, end)
        then = until - (self._expectation.within_us or BOUND_US)
        if self._check.what != "same_ledger" or then < reached:
            return None
        offices, heights = self._check.offices, self._heights
        height = max(heights.of_office(office, then) for office in offices)
        behind = tuple(sorted(office for office in offices if heights.of_office(office, until) < height))
        if not behind:
            return None
        observed = observation_sentence(
            "observed:eventually.did-not-last", took=reached - since, offices=behind, height=height
        )
        return CheckResult(Finding.DOES_NOT_HOLD, observed, len(offices), until, behind)

    def _all_hold(self, height: int, since: Micros, until: Micros) -> Reached:
        """When all offices got this height without losing it again by `until`."""
        times = {office: self._heights.reached_at(office, height, until) for office in self._check.offices}
        lacking = tuple(sorted(office for office, at in times.items() if at is None))
        if lacking:
            return None, lacking
        last = max(at for at in times.values() if at is not None)
        return max(last, since), tuple(sorted(office for office, at in times.items() if at == last))

    def _is_proven(self, since: Micros) -> Reached:
        """When the required number of offices held the evidence."""
        holders = sorted((at, office) for office, at in self._holds_proof.items() if office in self._check.offices)
        if len(holders) < self._check.least:
            return None, tuple(office for office in self._check.offices if office not in self._holds_proof)
        at, last = holders[self._check.least - 1]
        return max(at, since), (last,)

    def _leads(self, since: Micros, end: Micros) -> Reached:
        bound = since + (self._expectation.within_us or 0)
        hit = self._timeline.targets.get(self._when.after, ()) if self._when.after_edge == "starts" else ()
        for reign in self._leadership.reigns:
            if reign.until is not None and reign.until <= since:
                continue
            leads_on = reign.until is None or reign.until > bound or reign.is_over
            if reign.since > since:
                stays = reign.until is None or reign.until > self._lasts_until(since, reign.since, end)
                counts = stays or reign.is_over or (leads_on and bound > since)
            else:
                counts = leads_on and reign.office not in hit
            if counts and reign.office in self._check.offices:
                return max(reign.since, since), (reign.office,)
        return None, ()

    def _seen(self, reached: Micros, since: Micros) -> Sentence:
        within = self._expectation.within_us
        return observation_sentence(
            f"observed:eventually.{self._check.what}",
            took=reached - since,
            at=reached,
            allowed="" if within is None else observation_sentence("allowed", within=within),
        )
