"""Delta debugging of scenarios (Zeller and Hildebrandt, "Simplifying and isolating failure-inducing input", 2002).

The search removes large chunks first, then smaller ones. Candidates run in parallel, and the first failing one in order
wins, so the result does not depend on the number of processors.

Removing a part shifts later random draws, which may hide the bug. So at the end each remaining part is removed again
under other seeds.

Not here: the candidates (`reductions`), and what counts as the same failure (`reproduction`).
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from itertools import islice
from typing import Final, TypeVar

from ipchain.experiment.comparisons.workers import WorkerPool
from ipchain.experiment.processes import Processes
from ipchain.experiment.runner import run
from ipchain.names import MILLISECOND, SECOND, Micros
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.search.shrinking.plain_data import ScenarioData, YamlValue, file_of, items, named, text_of
from ipchain.search.shrinking.reductions import (
    ROUND_TO,
    STORY,
    abbreviations,
    begun,
    behaviours,
    ended,
    filed,
    harmless,
    length,
    optional,
    rounded,
    short_names,
    times,
    without,
    without_behaviours,
    without_keys,
)
from ipchain.search.shrinking.reproduction import CRASH, PLUGIN_CRASH, Broken, Goal, breaks, read
from ipchain.trace import Requested

OTHER_SEEDS: Final = range(1, 11)
"""The seeds under which the removal of a remaining part is retried."""

_SEEDS_FOR_LIES: Final = range(1, 41)
_AFTER_THE_BREAK_US: Final = 2 * SECOND

MOST_STEPS_FOR_LOAD: Final = 10
"""More steps than these are harder to read than the load that they replace."""

Part = TypeVar("Part")
TimeLeft = Callable[[], Micros | None]
"""How much real time there still is, at least 0; None: no limit."""


def endless() -> None:
    """No limit."""


class TimeIsOver(Exception):
    """The time budget is spent."""


class Search:
    """A file that breaks, and ever smaller ones that still do. `file` is the smallest so far.

    Search inside `with search.workers`.
    """

    def __init__(self, goal: Goal, file: ScenarioData, first: Broken, left: TimeLeft, where: WorkerPool) -> None:
        self.file = file
        self.broken = first
        self.played = 0
        self._with_load: ScenarioData | None = None
        self._goal = goal
        self._left = left
        self.workers = Processes(partial(_broken, goal), where.processes)
        self._rejected: set[str] = set()

    def shrink(self) -> bool:
        """Make the file as small as it goes; False when the time was over before."""
        try:
            self._shorten_lies()
            before = ""
            while before != (before := text_of(self.file)):
                self._story()
                self._settings()
            while self._under_other_seeds():
                self._story()
            self._settings()
            self._take({**self.file, "seed": str(seed)} for seed in OTHER_SEEDS if seed < self._seed)
        except TimeIsOver:
            return False
        finally:
            self._left = endless
        return True

    def results(self) -> Iterator[ScenarioData]:
        """The smallest file, tidied; then the smallest one that still had its load, which may be shorter."""
        files = [self.file]
        if self._with_load is not None:
            added = len(items(self.file, "steps")) - len(items(self._with_load, "steps"))
            files = [self._with_load] if added > MOST_STEPS_FOR_LOAD else [self.file, self._with_load]
        for file in files:
            self.file = file
            self._tidy()
            yield self.file

    @property
    def _seed(self) -> int:
        return int(str(self.file.get("seed", "1")))

    def _shorten_lies(self) -> None:
        """Begin with the last faults before the break, and with fewer behaviours.

        A liar's choices depend on all that came before, so most such files break only under another seed.
        """
        if self._goal.is_timed or self.broken.at_us is None or len(behaviours(self.file)) < 2:
            return
        self._minimise(partial(named, section="expect"), partial(_left_out, "expect"))
        file, at_us = self.file, self.broken.at_us or 0
        starts = sorted({length(one.get("at", "")) for one in items(file, "faults")})
        short = ended(file, min(length(file["duration"]), at_us + _AFTER_THE_BREAK_US))
        for start in [one for one in starts if 0 < one < at_us][:-4:-1]:
            if self._take({**begun(short, start), "seed": str(seed)} for seed in _SEEDS_FOR_LIES):
                break
        else:
            self._take([short])
        for one in reversed(behaviours(self.file)):
            fewer = without_behaviours(self.file, [one])
            self._take({**fewer, "seed": str(seed)} for seed in (self._seed, *OTHER_SEEDS))

    def _story(self) -> None:
        """Remove events and participants. Shorten the run first, which speeds up all later attempts."""
        self._end_early()
        for section in ("expect", "faults", "load", "steps", "ledgers", "links", "holdings"):
            self._minimise(partial(named, section=section), partial(_left_out, section))
        self._minimise(behaviours, without_behaviours)
        self._end_early()
        self._load_as_steps()
        for section in ("steps", "offices", "faults", "parties"):
            self._minimise(partial(named, section=section), partial(_left_out, section))

    def _settings(self) -> None:
        """Reset settings to their defaults, except those that a deadline depends on."""
        if self._goal.is_timed:
            self._minimise(harmless, _without_paths)
            return
        self._minimise(optional, _without_paths)
        for to_us in ROUND_TO:
            self._take([rounded(self.file, times(self.file), to_us)])
            for path in times(self.file):
                self._take([rounded(self.file, [path], to_us)])

    def _tidy(self) -> None:
        """Tidy the file, and let it pass once the bug is fixed: give it enough time and name the check."""
        self._take([{key: value for key, value in self.file.items() if value not in ([], {})}])
        self._take([short_names(self.file)])
        if not self._goal.is_timed:
            now_us = length(self.file["duration"])
            self._take({**self.file, "duration": f"{end} s"} for end in (30, 10, 5, 2) if end * SECOND > now_us)
        if self._goal.check not in {CRASH, *named(self.file, "expect")}:
            # A built-in guarantee passes when it has nothing to check. A named one is NOT TESTED instead.
            asked: YamlValue = {"id": self._goal.check, "always": self._goal.check}
            self._take([{**self.file, "expect": [*items(self.file, "expect"), asked]}])
        self._without_defaults()

    def _without_defaults(self) -> None:
        """Remove whatever the loader would fill in by itself. This needs no run."""

        def meaning(file: ScenarioData) -> ScenarioData | None:
            scenario = read(self._goal, text_of(file))
            return None if scenario is None else file_of(dump_resolved_yaml(scenario))

        wanted = meaning(self.file)
        for shorten in abbreviations(self.file):
            file = shorten(self.file)
            if file != self.file and meaning(file) == wanted:
                self.file = file

    def _end_early(self) -> None:
        """End the run soon after the break."""
        # A crash has no time, so halve the run while it still crashes.
        while self._goal.check in {CRASH, PLUGIN_CRASH} and (half_s := length(self.file["duration"]) // SECOND // 2):
            if not self._take([ended(self.file, half_s * SECOND)]):
                break
        if self._goal.is_timed or self.broken.at_us is None:
            return
        ends = [self.broken.at_us // unit * unit + unit for unit in (100 * MILLISECOND, SECOND)]
        self._take(ended(self.file, end) for end in ends if end < length(self.file["duration"]))

    def _load_as_steps(self) -> None:
        scenario = read(self._goal, text_of(self.file))
        if scenario is None or not scenario.load or self._goal.check in {CRASH, PLUGIN_CRASH}:
            return
        self._left_us()
        before = self.file
        result = run(scenario, signatures=self._goal.signatures, keep_messages=False, measured=False)
        events = (event for part in result.parts.values() or (result,) for _, event in part.trace)
        if self._take([filed(self.file, [event for event in events if isinstance(event, Requested)])]):
            self._with_load = before

    def _under_other_seeds(self) -> bool:
        """Try to remove one more part under other seeds; False if none can go."""
        return self._take(
            {**_left_out(section, self.file, [name]), "seed": str(seed)}
            for section in ("offices", *STORY[:2])
            for name in named(self.file, section)
            for seed in OTHER_SEEDS
        )

    def _minimise(
        self,
        parts_of: Callable[[ScenarioData], Sequence[Part]],
        left_out: Callable[[ScenarioData, Sequence[Part]], ScenarioData],
    ) -> None:
        """Leave out as many of these parts as possible, half of them first, then a quarter, at last one by one."""
        size = len(parts_of(self.file))
        while size:
            begin = 0
            while begin < len(parts := parts_of(self.file)):
                pieces = [parts[at : at + size] for at in range(begin, len(parts), size)]
                found = self._first(left_out(self.file, piece) for piece in pieces)
                if found is None:
                    break
                begin += found * size
            size //= 2

    def _take(self, candidates: Iterable[ScenarioData]) -> bool:
        """Go on with the first of these that still breaks."""
        return self._first(candidates) is not None

    def _first(self, candidates: Iterable[ScenarioData]) -> int | None:
        """Adopt the first candidate that still fails, and return its index."""
        waiting = enumerate(candidates)
        while batch := list(islice(self._new(waiting), self.workers.most)):
            left_us = self._left_us()
            self.played += len(batch)
            results = list(self.workers.map([(text, left_us) for _, _, text in batch]))
            for (place, file, text), broken in zip(batch, results, strict=True):
                if broken is not None:
                    self.file, self.broken = file, broken
                    return place
                self._rejected.add(text)
        return None

    def _new(self, candidates: Iterator[tuple[int, ScenarioData]]) -> Iterator[tuple[int, ScenarioData, str]]:
        now = text_of(self.file)
        for place, file in candidates:
            text = text_of(file)
            if text != now and text not in self._rejected:
                yield place, file, text

    def _left_us(self) -> Micros | None:
        left_us = self._left()
        if left_us == 0:
            raise TimeIsOver
        return left_us


def _left_out(section: str, file: ScenarioData, names: Sequence[str]) -> ScenarioData:
    return without(file, section, names) if section in file else file


def _without_paths(file: ScenarioData, paths: Sequence[tuple[str | int, ...]]) -> ScenarioData:
    return without_keys(file, paths)


def _broken(goal: Goal, text_and_time: tuple[str, Micros | None]) -> Broken | None:
    return breaks(goal, *text_and_time)
