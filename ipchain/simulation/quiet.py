"""Skips quiet time: while only heartbeats are due, the clock jumps to whatever else comes next (`skip_quiet`).

A ledger is first played through a sample of quiet time. The sample shows that nothing happens, which timers repeat and
what is sent. A skip postpones these timers and messages, and records their traffic. All else keeps its time, and all
clocks stay true, so blocks, votes and dates are those of a run that is played in full.

A sample counts for one situation: the same offices running, the same links, members and faults.

Not here: adding skipped traffic to the figures (`ipchain.metrics.entries`), and the check of dates (`true-dates`).
"""

from collections import Counter, defaultdict
from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from typing import Final, NamedTuple

from ipchain.consensus.catalogue import MODELS
from ipchain.consensus.core import SKIPPED
from ipchain.names import DAY, SECOND, Height, Micros, OfficeId
from ipchain.office.relay import RELAY_TIMER
from ipchain.scenario.model import Scenario
from ipchain.scenario_driver.host import Routine
from ipchain.scenario_driver.network import Network
from ipchain.simulation.office_host import OfficeHost, Timers
from ipchain.simulation.processor import Processor
from ipchain.simulation.scheduler import Entry, HeapScheduler, Scheduler
from ipchain.trace import NEVER, Event, FaultBegan, FaultEnded, Lost, ProofCarried, QuietSkipped, Sent, Trace, Worked

SAMPLE_PERIODS: Final = 12
"""A sample lasts so many heartbeats or leader timeouts, whichever is longer: no protocol waits longer to act."""

SHORTEST_SAMPLE_US: Final[Micros] = 30 * SECOND

AGEING: Final = 4
"""A sample is renewed when its situation is so many times as old, because the counters in messages grow longer."""

Records = Sequence[tuple[Micros, Event]]


class _Sample(NamedTuple):
    """A sample that is being played, with the timers that ran at its start."""

    since: Micros
    timers: Mapping[Timers, Mapping[str, int]]
    records: Records


class _Pace(NamedTuple):
    """What a sample has shown. `traffic` and `work` are those of one day."""

    situation: object
    began_at: Micros
    valid_until: Micros
    timers: Mapping[Timers, frozenset[str]]
    kinds: frozenset[str]
    traffic: QuietSkipped
    work: Mapping[OfficeId, Sequence[int]]


class QuietLedger:
    """Finds out whether one ledger is quiet, and what it does then."""

    def __init__(
        self,
        scenario: Scenario,
        hosts: Mapping[OfficeId, OfficeHost],
        processors: Mapping[OfficeId, Processor],
        network: Network,
        trace: Trace,
    ) -> None:
        settings, self._model = scenario.consensus.settings, MODELS[scenario.consensus.model]
        assert self._model.heartbeat_us is not None
        self.heartbeat_us: Final = self._model.heartbeat_us(settings)
        self.timeout_us: Final = self._model.message_table.leader_timeout_us(settings)
        self.pace: _Pace | None = None
        self.unchanged_since: Micros = 0
        self._hosts, self._processors, self._network, self._trace = hosts, processors, network, trace
        # Relayers ask one office a second, in turn. A sample has whole turns.
        turn_us = len(hosts) * SECOND if scenario.whole.links else 1
        least_us = max(SHORTEST_SAMPLE_US, SAMPLE_PERIODS * max(self.heartbeat_us, self.timeout_us))
        self._sample_us = -(-least_us // turn_us) * turn_us
        self._sample: _Sample | None = None
        self._state: object = None
        self._heights: dict[OfficeId, Height] = dict.fromkeys(hosts, 0)
        self._changes = 0
        self._skipped_until: Micros = 0
        self._clocks: list[Micros] = []
        self.follow_changes(trace)

    def follow_changes(self, trace: Trace) -> None:
        """In this trace, each fault makes a new situation, and so does each carried proof: relayers hear of it."""
        trace.listen(dict.fromkeys((FaultBegan, FaultEnded, ProofCarried), (self._count_change,)))

    def _count_change(self, _now: Micros, _event: Event) -> None:
        self._changes += 1

    def is_quiet(self, now: Micros) -> bool:
        """True if `pace` says what the ledger does from now on. Otherwise this begins or ends a sample."""
        situation = self._situation()
        state = (situation, [len(host.disk.durable) for host in self._hosts.values()])
        if situation is None or state != self._state:
            self._state, self.unchanged_since, self._sample, self._trace.copy = state, now, None, None
        if situation is None:
            return False
        if self._sample is not None:
            return now >= self._sample.since + self._sample_us and self._end_sample(now, self._sample, situation)
        # If it could not skip for long, a timer may repeat that did not in the last sample.
        if self._has_pace(now, situation) and now < max(self.unchanged_since, self._skipped_until) + self._sample_us:
            return True
        if now >= self.unchanged_since + self.timeout_us:
            self._begin_sample(now)
        return False

    def _situation(self) -> object:
        """All that decides what a quiet ledger sends. None while its time must be played."""
        hosts, heights = self._hosts, self._heights
        running = {code: host.office for code, host in hosts.items() if host.office is not None}
        waiting = [office.waiting() for office in running.values()]
        # Where members may lie, a waiting entry makes them change leaders after longer and longer waits.
        if (any(waiting) and self._model.trust == "may lie") or not self._network.is_steady:
            return None
        if not all(host.can_skip for host in hosts.values()):
            return None
        heights.update((code, office.height) for code, office in running.items())
        top = max(heights.values())
        behind = [height if height < top else None for height in heights.values()]
        starts = [(code, hosts[code].start_number) for code in running]
        members = [(office.roster.at(office.height), office.roster.newest, office.keys) for office in running.values()]
        return self._changes, self._network.changes, starts, behind, waiting, members

    def _has_pace(self, now: Micros, situation: object) -> bool:
        pace = self.pace
        if pace is None or pace.situation != situation or now >= pace.valid_until:
            return False
        return all(names <= timers.running.keys() for timers, names in pace.timers.items())

    def _begin_sample(self, now: Micros) -> None:
        self._report_work(now)
        timers = {host.timers: dict(host.timers.running) for host in self._hosts.values() if host.office is not None}
        self._sample = _Sample(now, timers, self._trace.begin_copy())

    def _end_sample(self, now: Micros, sample: _Sample, situation: object) -> bool:
        """True if nothing happened in the sample. Its pace then counts."""
        self._report_work(now)
        self._trace.end_copy()
        self._sample, self._skipped_until, before, self.pace = None, now, self.pace, None
        if any(type(event) not in {Sent, Lost, Worked} for _, event in sample.records):
            return False
        repeating = {
            timers: frozenset(name for name, serial in timers.running.items() if first.get(name, serial) != serial)
            for timers, first in sample.timers.items()
        }
        is_same = before is not None and (before.situation, before.timers) == (situation, repeating)
        began_at = before.began_at if before is not None and is_same else sample.since
        window = ((sample.since, sample.since + self._sample_us),)
        relayed = {code: self._trace.relayed.inside(code, window) * DAY // self._sample_us for code in self._hosts}
        traffic = _traffic(sample.records, now - sample.since, self.heartbeat_us, relayed)
        kinds = frozenset(kind for _, kind, _, _ in traffic.sent)
        valid_until = began_at + AGEING * (now - began_at)
        self.pace = _Pace(
            situation, began_at, valid_until, repeating, kinds, traffic, _work(sample.records, now - sample.since)
        )
        return True

    def _report_work(self, now: Micros) -> None:
        for processor in self._processors.values():
            self._trace.record(now, processor.report(now))

    def skip(self, now: Micros, until: Micros) -> None:
        """Count what the ledger would send and work in this time."""
        assert self.pace is not None
        self._skipped_until = until
        traffic = self.pace.traffic
        self._trace.record(now, skipped := QuietSkipped(until, traffic.sent, traffic.by_office, traffic.lost))
        for office, work in self.pace.work.items():
            self._processors[office].add_skipped(*(skipped.part_of(now, per_day) for per_day in work))
        if self._model.hears_of_skips:
            self._clocks = [host.local_time(now) for host in self._hosts.values()]

    def resume(self, now: Micros) -> None:
        """Tell the cores that count the time since the last heartbeat how far their clocks have jumped."""
        for host, before in zip(self._hosts.values(), self._clocks, strict=False):
            if host.office is not None:
                local_time = host.local_time(now)
                host.office.timeout(local_time, f"{SKIPPED}{local_time - before}")


class QuietSkipper:
    """Skips for all ledgers of one clock. `is_carried` says whether the relayers have had nothing to do since then."""

    def __init__(
        self,
        scheduler: Scheduler,
        ledgers: Sequence[QuietLedger],
        is_carried: Callable[[Micros], bool] = lambda _since: True,
    ) -> None:
        assert isinstance(scheduler, HeapScheduler)
        self._scheduler, self._ledgers, self._is_carried = scheduler, ledgers, is_carried
        self._heartbeat_us = max(one.heartbeat_us for one in ledgers)
        self._shortest_us = 2 * max(self._heartbeat_us, *(one.timeout_us for one in ledgers))
        # Looks in step with the heartbeats could find an office at work every time.
        self._look_us = min(min(one.heartbeat_us, one.timeout_us) for one in ledgers) * 7 // 8 + 1
        self._paces: list[_Pace] = []
        scheduler.at(self._look_us, self._look)

    def _look(self, now: Micros) -> None:
        scheduler, ledgers = self._scheduler, self._ledgers
        self._paces = [one.pace for one in ledgers if one.is_quiet(now) and one.pace is not None]
        if len(self._paces) == len(ledgers) and self._is_carried(max(one.unchanged_since for one in ledgers)):
            due = min(scheduler.first_time(self._ends_skip), *(pace.valid_until for pace in self._paces))
            if due - now >= self._shortest_us:
                # By whole heartbeats, so that what comes next meets them as it would in a full run.
                by_us = (due - now - 1) // self._heartbeat_us * self._heartbeat_us
                scheduler.postpone(self._repeats, due, by_us)
                for ledger in ledgers:
                    ledger.skip(now, now + by_us)
                scheduler.at(now + by_us - 1, self._resume)
                return
        scheduler.at(now + self._look_us, self._look)

    def _resume(self, now: Micros) -> None:
        for ledger in self._ledgers:
            ledger.resume(now)
        self._scheduler.at(now + self._look_us, self._look)

    def _repeats(self, entry: Entry) -> bool:
        """True for the timers, messages and actions of quiet time."""
        _, host, what, message = entry
        if type(host) is Timers:
            is_set = host.running.get(what) == message
            return is_set and any(what in pace.timers.get(host, ()) for pace in self._paces)
        if host is self._scheduler:
            return type(what) is Routine and not what.keeps_time
        return any(type(message).__name__ in pace.kinds for pace in self._paces)

    def _ends_skip(self, entry: Entry) -> bool:
        """False for what is postponed, and for what has no effect and so may come while time is skipped."""
        _, host, what, message = entry
        if type(host) is Timers:
            office = host.host.office
            if office is None or host.running.get(what) != message or (what == RELAY_TIMER and not office.waiting()):
                return False
        return type(what) is not Routine and not self._repeats(entry)


def _traffic(records: Records, sample_us: Micros, status_us: Micros, relayed: Mapping[OfficeId, int]) -> QuietSkipped:
    """The traffic of a day, from a sample. Each series of messages counts by the time between them."""
    series: dict[tuple[object, ...], list[tuple[Micros, Sent]]] = defaultdict(list)
    lost = Fraction(sum(type(event) is Lost for _, event in records) * DAY, sample_us)
    for now, event in records:
        if type(event) is Sent:
            series[event.sender, event.kind, frozenset(event.receivers)].append((now, event))
    copies: Counter[tuple[OfficeId, str]] = Counter()
    sizes: Counter[tuple[OfficeId, str]] = Counter()
    packets: Counter[OfficeId] = Counter()
    line_bytes: Counter[OfficeId] = Counter(relayed)
    for sent in series.values():
        (first_us, one), count = sent[0], len(sent)
        # Statuses leave at random times, so few of them would not tell their mean interval.
        span_us = sent[-1][0] - first_us
        is_regular = 2 * span_us > sample_us
        every_us = Fraction(span_us, count - 1) if is_regular else Fraction(sample_us, count)
        if one.kind == "Status" and 3 * status_us <= 4 * every_us <= 5 * status_us:
            every_us = Fraction(status_us)
        times = round(DAY / every_us / count)
        for _, event in sent:
            copies[one.sender, one.kind] += times * len(event.receivers)
            sizes[one.sender, one.kind] += times * len(event.receivers) * event.size_bytes
            lost += times * event.arrivals.count(NEVER)
            reached = (to for to, arrival in zip(event.receivers, event.arrivals, strict=True) if arrival != NEVER)
            for office in (one.sender, *reached):
                packets[office] += times
                line_bytes[office] += times * event.size_bytes
    rows = tuple((*key, count, sizes[key]) for key, count in copies.items())
    return QuietSkipped(0, rows, tuple((code, packets[code], size) for code, size in line_bytes.items()), round(lost))


def _work(records: Records, sample_us: Micros) -> dict[OfficeId, list[int]]:
    """Each processor's busy time, and its signatures made and checked, in a day."""
    reports: dict[OfficeId, list[tuple[int, int, int]]] = defaultdict(list)
    for _, event in records:
        if type(event) is Worked:
            reports[event.office].append((event.busy_us, event.signed, event.verified))
    return {
        office: [sum(column) * DAY // sample_us for column in zip(*rows, strict=True)]
        for office, rows in reports.items()
    }
