"""A history in which one leader after the other is cut off, and the change to the next one is disturbed.

It knows no message of any protocol, and counts time in the protocol's own timeouts. Between the loss of a leader and
the next block, offices store only terms and votes, so a crash point falls on one of these. Each schedule has only some
of the disturbances (swarm testing, Groce and others 2012).

Not here: the consortium and its healing (`schedule.sometimes_with_leader_changes`).
"""

from collections.abc import Callable, Sequence
from dataclasses import replace
from fractions import Fraction
from typing import Final

from ipchain.consensus.catalogue import MODELS
from ipchain.names import Micros, OfficeId, RightId
from ipchain.random_streams import RandomStream
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.faults import (
    Boundary,
    Clog,
    Crash,
    Fault,
    FaultDetails,
    FaultKind,
    MessageFault,
    Partition,
    Pause,
    TargetRole,
)
from ipchain.scenario.sections.steps import Query, Step
from ipchain.search.fuzz.fault_kinds import FaultTargets, fault
from ipchain.search.fuzz.histories import filings_at

_LEADER: Final = TargetRole("leader")

_Cuts = tuple[tuple[FaultKind, FaultDetails], ...]

_CUTS: Final[_Cuts] = (
    ("partition", Partition(isolate=_LEADER)),
    ("crash", Crash(_LEADER)),
    ("clog", Clog(_LEADER)),
    ("lose", MessageFault(Fraction(1), _LEADER)),
    ("lose", MessageFault(Fraction(1), _LEADER)),
)
"""Unlike a partition, a loss spares the messages under way."""

_POINTS: Final[tuple[Boundary, ...]] = (
    "before-persist",
    "before-persist",
    "after-persist",
    "after-persist",
    "half-sent",
)

_TIMEOUTS: Final = 20
"""Only the last change begins after so many."""


def with_leader_changes(scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> Scenario:
    """Add faults and steps, and set the duration. It ends during a change, which the core must then complete."""
    return _Changes(scenario, chance, targets).drawn()


class _Changes:
    """The faults and steps so far. A disturbance begins at `_now`, and returns how long it lasts."""

    def __init__(self, scenario: Scenario, chance: RandomStream, targets: FaultTargets) -> None:
        self._scenario, self._chance, self._offices = scenario, chance, targets.offices
        self._timeout_us, self._delay_us = targets.pace.timeout_us, targets.pace.delay_us
        self._victims, self._tolerated = targets.offices, targets.tolerated
        self._has_reads = MODELS[scenario.consensus.model].confirms and chance.happens(1, 2)
        self._has_repeats = chance.happens(3 if self._has_reads else 1, 4)
        self._faults: list[Fault] = []
        self._steps: list[Step] = []
        self._now: Micros = 0

    def drawn(self) -> Scenario:
        """Some changes follow the one before at once, when an office lags and the new leader has just begun."""
        chance = self._chance
        # A read is stale only if the others go on, which restarts mostly prevent.
        mild = (self._nothing, self._quick_restart, *[self._bad_links] * 3)
        harsh = (self._crash_points, self._restart_unheard) * 2 + (self._restart_between_steps, self._bad_links)
        kinds = mild if self._has_reads and chance.happens(3, 4) else harsh
        disturbances = chance.sample((*kinds, self._another_cut), chance.between(1, 2))
        has_rivals = kinds is harsh and chance.happens(1, 2)
        self._file(self._offices[:1], 0)
        while self._now < _TIMEOUTS * self._timeout_us:
            if not self._now or chance.happens(2, 3):
                self._now += self._timeouts(2, 4)
            if has_rivals and chance.happens(2, 3):
                self._rival_quorums()
            else:
                self._change([chance.choose(disturbances) for _ in range(chance.between(1, 2))])
        self._last_change()
        return replace(self._scenario, faults=tuple(self._faults), steps=tuple(self._steps), duration_us=self._now)

    def _last_change(self) -> None:
        """It hits the first offices, which may have to go on alone afterwards. The others may be down already."""
        chance, size = self._chance, len(self._offices) - self._tolerated
        self._victims, others = self._offices[:size], self._offices[size:]
        self._now, self._has_reads = self._now + self._timeouts(3, 5), False
        if not others or chance.happens(1, 2):
            # The old leader keeps a log that nobody has, and the others store terms that nobody hears of.
            self._change([lambda: self._failed_elections(self._victims, "after-persist")], _CUTS[:1])
            return
        self._file(self._victims, self._now)
        lasts_us = chance.choose((self._restart_unheard, self._restart_unheard, self._restart_between_steps))()
        self._add("crash", Crash(others), self._now, lasts_us)
        self._now += lasts_us

    def _change(self, disturbances: Sequence[Callable[[], Micros]], cuts: _Cuts = _CUTS) -> None:
        """Cut the leader off at one of the steps of a block. Its last messages may all come again much later."""
        chance, begins_us = self._chance, self._now
        if self._has_reads:
            self._read(self._offices * 2, self._delay_us)
            self._now += 4 * self._delay_us
        self._file(self._offices, self._now)
        kind, what = chance.choose(cuts)
        # Often it gets the first replies, and nobody hears what it makes of them. A partition takes a step more.
        self._now += chance.choose((self._delays(1, 1), self._delays(0, 3))) + self._delay_us * (kind == "partition")
        cut_us = self._now
        for disturb in disturbances:
            lasts_us = disturb()
            if self._has_reads:
                self._read(self._offices * 2, lasts_us)
            self._now += lasts_us
        if kind != "crash" and self._has_reads and chance.happens(2, 3):
            # A leader that was paused does not know that its time is over.
            self._add("pause", Pause(_LEADER), cut_us + self._delay_us, self._now - cut_us - self._delay_us)
            self._read(self._offices, self._delay_us)
            self._now += self._timeouts(1, 3)
        self._add(kind, what, cut_us, self._now - cut_us)
        if self._has_repeats:
            repeats = MessageFault(Fraction(1), spread_us=self._now - begins_us)
            self._add("duplicate", repeats, begins_us, chance.choose((cut_us, self._now)) - begins_us)

    def _rival_quorums(self) -> None:
        """One bare quorum after the other chooses a leader. The offices that are in both crash as they vote."""
        order = self._chance.sample(self._offices, len(self._offices))
        spare = len(order) - MODELS[self._scenario.consensus.model].quorum(len(order))
        spare = max(1, min(spare, (len(order) - 1) // 2))
        first, second, shared = (tuple(sorted(one)) for one in (order[:spare], order[-spare:], order[spare:-spare]))
        self._add("crash", Crash(_LEADER), self._now, self._delay_us)
        self._file(self._offices, self._now + self._delay_us)
        swap_us = self._now + self._timeout_us // 2
        swap_us += self._crash_point(shared, self._chance.choose(_POINTS), swap_us)
        ends_us = swap_us + self._timeouts(3, 4)
        self._add("partition", Partition(isolate=first), self._now, swap_us - self._now)
        self._add("partition", Partition(isolate=second), swap_us, ends_us - swap_us)
        self._now = ends_us

    def _nothing(self) -> Micros:
        return self._timeouts(2, 4)

    def _quick_restart(self) -> Micros:
        """Replies reach an office that has forgotten its questions."""
        self._add("crash", Crash(self._some()), self._now + self._delays(0, 3), self._delay_us)
        return self._timeouts(2, 4)

    def _bad_links(self) -> Micros:
        """The next leader needs long for its first block, and later messages overtake those about it."""
        chance, lasts_us = self._chance, self._timeouts(3, 5)
        self._add("reorder", MessageFault(Fraction(1, 2), spread_us=self._timeout_us // 2), self._now, lasts_us)
        if chance.happens(1, 2):
            self._add("lose", MessageFault(Fraction(chance.between(1, 3), 10)), self._now, lasts_us)
        return lasts_us

    def _another_cut(self) -> Micros:
        """One more office misses what the others decide, or they cannot decide without it."""
        lasts_us, office = self._timeouts(2, 3), (self._chance.choose(self._offices),)
        cut = self._chance.choose((Partition(isolate=office), Partition(bridge=office)))
        self._add("partition", cut, self._now, lasts_us)
        self._file(self._offices, self._now + self._chance.below(lasts_us))
        return lasts_us

    def _crash_points(self) -> Micros:
        return self._failed_elections(self._some(), self._chance.choose(_POINTS))

    def _failed_elections(self, offices: tuple[OfficeId, ...], point: Boundary) -> Micros:
        """Elections fail at the same point, so that terms grow while logs do not."""
        lasts_us = self._timeout_us // 2
        for _ in range(self._chance.between(2, 4)):
            lasts_us += self._crash_point(offices, point, self._now + lasts_us)
        return lasts_us

    def _crash_point(self, offices: tuple[OfficeId, ...], point: Boundary, from_us: Micros) -> Micros:
        """These offices crash at their next record. Half a timeout after the last block, that is a term or a vote."""
        lasts_us = self._timeouts(2, 3)
        self._add("crash", Crash(offices, point), from_us + self._delay_us, lasts_us - self._delay_us)
        return lasts_us

    def _restart_between_steps(self) -> Micros:
        """Messages wait until all have timed out, so that rivals begin together. A few steps later, offices restart."""
        waits_us = self._timeouts(2, 3)
        self._add("clog", Clog(self._offices), self._now, waits_us)
        late = self._chance.choose(self._offices)
        self._add("clog", Clog((late,)), self._now + waits_us + self._delays(0, 1), self._delays(1, 3))
        waits_us += self._delays(0, 3)
        self._add("crash", Crash(self._some()), self._now + waits_us, self._delay_us // 4)
        return waits_us + self._delays(1, 6)

    def _restart_unheard(self) -> Micros:
        """An office hears the others and is not heard, so it alone gets ahead. Then it restarts, or all do."""
        lasts_us, office = self._timeouts(4, 12), (self._chance.choose(self._victims),)
        self._add("partition", Partition(unheard=office), self._now, lasts_us)
        self._add("crash", Crash(self._chance.choose((office, self._offices))), self._now + lasts_us, self._delay_us)
        return lasts_us + self._delay_us

    def _some(self) -> tuple[OfficeId, ...]:
        """One office, half of them or all."""
        count = self._chance.choose((1, max(1, len(self._victims) // 2), len(self._victims)))
        return tuple(sorted(self._chance.sample(self._victims, count)))

    def _timeouts(self, least: int, most: int) -> Micros:
        return self._chance.between(least * self._timeout_us, most * self._timeout_us)

    def _delays(self, least: int, most: int) -> Micros:
        """So many steps and a half: the messages of the next step are under way."""
        return self._chance.between(least, most) * self._delay_us + self._delay_us // 2

    def _file(self, offices: Sequence[OfficeId], at_us: Micros) -> None:
        self._steps += filings_at(self._scenario, offices, at_us, len(self._steps))

    def _read(self, offices: Sequence[OfficeId], within_us: Micros) -> None:
        for office in offices:
            read, at_us = Query(RightId(self._steps[0].right), office, latest=True), self._chance.below(within_us)
            self._steps.append(
                Step(f"look-{len(self._steps)}", "query", read, self._now + at_us, None, "final", "", "", 0)
            )

    def _add(self, kind: FaultKind, what: FaultDetails, from_us: Micros, for_us: Micros) -> None:
        self._faults.append(fault(f"change-{len(self._faults)}", kind, what, from_us, for_us))
