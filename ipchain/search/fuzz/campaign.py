"""Run random schedules, and count violations and coverage.

`find_violations` is `ipchain fuzz` as a function; tests with planted bugs call it. A campaign passes only if
it reached every situation listed in `coverage`.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import chain
from typing import Final, cast, get_args

from ipchain.checkers.second_reading.register_rules import RegisterRules
from ipchain.checkers.verdict import Finding, Verdict
from ipchain.consensus.catalogue import MODELS
from ipchain.experiment.runner import Signatures, run_through
from ipchain.names import SECOND, Micros
from ipchain.scenario.completing.guarantees import is_within_fault_bound, links_promise, refounds
from ipchain.scenario.loader import cell_of, load, text_of
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import ledgers_of
from ipchain.scenario.plugins.reference import names_plugin, scenario_under
from ipchain.scenario.sections.comparison import CellCoordinates
from ipchain.scenario.sections.expectations import is_needed
from ipchain.scenario_driver.gc_pause import gc_afterwards
from ipchain.search.fuzz.coverage import (
    PROBES,
    SINCE_DRAW_4,
    Pair,
    never_refused,
    pairs_reached,
    situations_reached,
)
from ipchain.search.fuzz.guidance import Lineage, varied
from ipchain.search.fuzz.law import LAW, events_of, second_reading
from ipchain.search.fuzz.ledgers import LEDGERS, drawn_ledgers, has_known_hole
from ipchain.search.fuzz.overlay import DRAWN, with_random_faults
from ipchain.search.fuzz.schedule import (
    NEWEST,
    Draw,
    drawn,
    drawn_story,
    is_at_least,
    law_of,
    sometimes_with_history,
    sometimes_with_leader_changes,
    sometimes_with_non_validators,
)
from ipchain.search.fuzz.settings import sometimes_with_settings
from ipchain.search.fuzz.tuning import ModelName
from ipchain.search.shrinking.reproduction import kind_of
from ipchain.trace import EntryExecuted, LedgerShown
from ipchain.version import VERSION

_NEED_ONE_TITLE: Final = frozenset({"one-title", "same-record"})


@dataclass(frozen=True, slots=True)
class Breach:
    """A violated check: its id, the observation, and the sentence keys that classify it."""

    check: str
    observed: str
    kind: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Played:
    """The result of one schedule, as picklable values.

    `digest` is the trace hash and `lasted_us` the simulated time. `tested` lists the exercised checks, `reached` the
    situations of `coverage`, and `uncounted` the failed checks that the model does not guarantee. `pairs` are
    those of state and event, and `sent` the kinds of message. `counts` are the entries and rights of a story without
    consensus, and how many of them the second reading has judged. `excuses` say why each of `uncounted` is no alarm.
    """

    seed: int
    digest: str
    messages: int
    lasted_us: Micros
    tested: tuple[str, ...]
    reached: tuple[str, ...]
    breaches: tuple[Breach, ...]
    uncounted: tuple[str, ...] = ()
    pairs: frozenset[Pair] = frozenset()
    sent: frozenset[str] = frozenset()
    counts: tuple[tuple[str, int], ...] = ()
    excuses: tuple[str, ...] = ()

    @property
    def broken(self) -> tuple[str, ...]:
        """The ids of the checks that must hold and do not, in the order of reports."""
        return tuple(breach.check for breach in self.breaches)


def is_model(target: str) -> bool:
    """True for a protocol, built in or a plugin, and for `ledgers` and `law`; false for a scenario."""
    return target in {*MODELS, LEDGERS, LAW} or names_plugin(target)


def schedule_of(
    target: str, seed: int, cells: Sequence[CellCoordinates] = (), *, liars: bool = False, draw: Draw = NEWEST
) -> Scenario:
    """The schedule of a seed: drawn for a model, a plugin, `ledgers` or `law`, or a scenario with random faults added.

    Seeds rotate through the `cells` of a comparison; empty means all. With `liars`, every generated schedule has
    Byzantine offices if the model tolerates them.
    """
    if target in MODELS:
        return _drawn(target, seed, liars=liars, draw=draw)
    if target == LEDGERS:
        return drawn_ledgers(seed, law_of(draw))
    if target == LAW:
        return drawn_story(seed, draw)
    if names_plugin(target):
        own = scenario_under(target)
        schedule = _drawn(own.consensus.model, seed, liars=liars, draw=draw)
        return replace(
            schedule,
            name=schedule.name.replace(own.consensus.model, own.consensus.name, 1),
            consensus=replace(schedule.consensus, plugin=own.consensus.plugin),
            plugins=own.plugins,
            beside=own.beside,
        )
    scenario = load(target)
    if scenario.compare is not None:
        choices = cells or [cell.choice for cell in scenario.compare.cells]
        scenario = cell_of(text_of(scenario), choices[seed % len(choices)])
    return with_random_faults(scenario, seed)


def _drawn(name: str, seed: int, *, liars: bool, draw: Draw) -> Scenario:
    """Settings change only under the built-in protocols, whose time bounds are known, and their variants."""
    model = cast("ModelName", name)
    may_change = is_at_least(draw, 3) and not liars and name in get_args(ModelName)
    return (
        (sometimes_with_settings(model, seed, law_of(draw)) if may_change else None)
        or (sometimes_with_history(model, seed, liars=liars, draw=draw) if is_at_least(draw, 3) else None)
        or (sometimes_with_non_validators(model, seed, liars=liars, draw=draw) if is_at_least(draw, 5) else None)
        or (sometimes_with_leader_changes(model, seed, draw) if is_at_least(draw, 6) and not liars else None)
        or drawn(model, seed, liars=liars, draw=draw)
    )


def variant_of(
    target: str, lineage: Lineage, cells: Sequence[CellCoordinates] = (), *, liars: bool = False, draw: Draw = NEWEST
) -> Scenario:
    """The schedule of the first seed, varied by each further one."""
    schedule = schedule_of(target, lineage[0], cells, liars=liars, draw=draw)
    for seed in lineage[1:]:
        schedule = varied(schedule, seed, "" if is_model(target) and target != LEDGERS else DRAWN)
    return schedule


@gc_afterwards()
def play(scenario: Scenario, signatures: Signatures = "ideal") -> Played:
    """Play one schedule and judge it."""
    result = run_through(scenario, signatures=signatures)
    broken = [one for one in result.verdicts if one.finding is Finding.DOES_NOT_HOLD]
    counted = [one for one in broken if is_needed(one.severity)]
    if has_known_hole(result):
        counted = [one for one in counted if one.id not in _NEED_ONE_TITLE]
    traces = [result.trace, *(part.trace for part in result.parts.values())]
    return Played(
        seed=scenario.seed,
        digest=result.digest,
        messages=sum(result.trace.counts.values()),
        lasted_us=result.ended_at_us,
        tested=tuple(one.id for one in result.verdicts if one.finding is not Finding.NOT_TESTED),
        reached=situations_reached(LEDGERS if result.parts else scenario.consensus.model, chain.from_iterable(traces)),
        breaches=tuple(Breach(one.id, str(one.observed), kind_of(one.observed)) for one in counted),
        uncounted=tuple(one.id for one in broken if one not in counted),
        pairs=frozenset().union(*(pairs_reached(trace.compact) for trace in traces)),
        sent=frozenset(result.trace.counts),
        excuses=tuple(_excuse(scenario, one) for one in broken if one not in counted),
    )


def _excuse(scenario: Scenario, broken: Verdict) -> str:
    if is_needed(broken.severity):
        return "a fault delayed a hash lock, which is known to double a title then (docs/several-ledgers.md)"
    if not all(map(is_within_fault_bound, ledgers_of(scenario))):
        return "more offices lied than the protocol tolerates"
    if not links_promise(scenario):
        return "lying relayers held as many keys as their link asks for"
    if refounds(scenario) and broken.id in {"same-ledger", "nothing-lost"}:
        return "the schedule has the emergency clause, which gives up this guarantee to go on without a quorum"
    return "the scenario says that it should hold, not that it must"


@gc_afterwards()
def play_alone(scenario: Scenario) -> Played:
    """Execute a legal story without consensus, and let the second reading judge it. The digest is the state root."""
    guarantees, records = second_reading(scenario), [(0, event) for event in events_of(scenario)]
    for now, event in records:
        for one in guarantees:
            if type(event) in one.watches:
                one.observe(now, event)
    for one in guarantees:
        one.close(0)
    entries = [event for _, event in records if isinstance(event, EntryExecuted)]
    alarms = ((one.name, one.tally.breach.observed) for one in guarantees if one.tally.breach)
    return Played(
        seed=scenario.seed,
        digest=next(event.state_root for _, event in records if isinstance(event, LedgerShown)),
        messages=0,
        lasted_us=0,
        tested=tuple(one.name for one in guarantees if one.tally.checks and not one.tally.missed),
        reached=situations_reached(LAW, records),
        breaches=tuple(Breach(name, str(observed), kind_of(observed)) for name, observed in alarms),
        pairs=pairs_reached(records),
        counts=(
            ("entries", len(entries)),
            ("entries_judged", sum(one.judged for one in guarantees if isinstance(one, RegisterRules))),
            ("rights", len({one.right for one in entries if one.kind})),
            ("rights_not_tested", len({right for one in guarantees for right in one.left})),
        ),
    )


def play_for(target: str, scenario: Scenario, signatures: Signatures = "ideal") -> Played:
    """Play a schedule as the search for this target does."""
    return play_alone(scenario) if target == LAW else play(scenario, signatures)


def find_violations(
    target: str,
    seeds: Iterable[int],
    *,
    stop_at_first: bool = False,
    signatures: Signatures = "ideal",
    cells: Sequence[CellCoordinates] = (),
    liars: bool = False,
    draw: Draw = NEWEST,
) -> Iterator[Played]:
    """Play the schedules of these seeds in order; with `stop_at_first`, none after the first in which a check broke.

    `target` is a consensus model, or a scenario by its name or path. Raises ScenarioError for a wrong one.
    """
    for seed in seeds:
        try:
            played = play_for(target, schedule_of(target, seed, cells, liars=liars, draw=draw), signatures)
        except Exception as error:
            error.add_note(f"In the schedule of seed {seed} for {target}{', with liars' * liars}, draw {draw}.")
            raise
        yield played
        if stop_at_first and played.breaches:
            return


ENOUGH: int = 1_000
"""A campaign of this many schedules must reach every listed situation; a smaller one may miss rare ones."""


class Campaign:
    """Totals over schedules. `target` is a consensus model or a scenario."""

    def __init__(self, target: str, draw: Draw = NEWEST) -> None:
        self.target = target
        self._situations = [name for name in PROBES.get(target, ()) if is_at_least(draw, 4) or name not in SINCE_DRAW_4]
        self.seeds: list[int] = []
        self.violating: list[int] = []
        self.tested: Counter[str] = Counter()
        self.broken: Counter[str] = Counter()
        self.uncounted: Counter[str] = Counter()
        self.excuses: dict[str, Counter[str]] = {}
        self.reached: Counter[str] = Counter()
        self.pairs: Counter[Pair] = Counter()
        self.counts: Counter[str] = Counter()
        self.last_new = 0
        """The number of schedules after which no new pair came."""
        self._sent: set[str] = set()
        self.messages = 0
        self._simulated_us: Micros = 0

    def add(self, played: Played) -> None:
        """One more schedule."""
        self.seeds.append(played.seed)
        if played.breaches:
            self.violating.append(played.seed)
        self.tested.update(played.tested)
        self.broken.update(played.broken)
        self.uncounted.update(played.uncounted)
        for name, why in zip(played.uncounted, played.excuses, strict=False):
            self.excuses.setdefault(name, Counter())[why] += 1
        self.reached.update(played.reached)
        if not played.pairs <= self.pairs.keys():
            self.last_new = len(self.seeds)
        self.pairs.update(played.pairs)
        self.counts.update(dict(played.counts))
        self._sent |= played.sent
        self.messages += played.messages
        self._simulated_us += played.lasted_us

    @property
    def unreached(self) -> tuple[str, ...]:
        """The situations of this model that never occurred, in their order; none for a scenario."""
        return tuple(name for name in self._situations if not self.reached[name])

    @property
    def never_sent(self) -> tuple[str, ...]:
        """The kinds of message in this model's table that no office sent; none for a scenario."""
        kinds = MODELS[self.target].message_table.kinds if self.target in MODELS else ()
        return tuple(sorted({kind.__name__ for kind in kinds} - self._sent))

    @property
    def never_refused(self) -> tuple[str, ...]:
        """The reasons for which no office of this model refused a message; none for a scenario."""
        return never_refused(self.target, self.pairs) if self.target in MODELS else ()

    @property
    def is_tested(self) -> bool:
        """False if a large campaign missed a situation, no schedule ran, or no check was exercised."""
        return bool(self.tested) and (len(self.seeds) < ENOUGH or not self.unreached)

    def record(self, wall_us: Micros) -> dict[str, object]:
        """Everything as plain values, fit for JSON."""
        return {
            "ipchain": VERSION,
            "model": self.target,
            "seeds": [min(self.seeds, default=0), max(self.seeds, default=0)],
            "schedules": len(self.seeds),
            "messages": self.messages,
            "simulated_s": self._simulated_us // SECOND,
            "violating_seeds": self.violating,
            "tested": dict(sorted(self.tested.items())),
            "broken": dict(sorted(self.broken.items())),
            "broken_uncounted": dict(sorted(self.uncounted.items())),
            "reached": {name: self.reached[name] for name in self._situations},
            "pairs": len(self.pairs),
            "last_new_pair_in": self.last_new,
            "never_sent": self.never_sent,
            "never_refused": self.never_refused,
            "wall_s": wall_us // SECOND,
            **self.counts,
        }
