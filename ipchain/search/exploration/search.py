"""Search all orders of events, fewest surprises first, and check the safety rules in each state.

The search visits all states that need no surprise (`global_state`), then those with one, with two, and so on. The first
violation therefore needs the fewest surprises, and the search reaches long stories that a breadth-first search never
sees. States with equal offices and equal messages in flight are visited once.

Source: delay-bounded scheduling (Emmi, Qadeer, Rakamaric, POPL 2011).

Not here: printing a story (`diagram`).
"""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass

from ipchain.search.exploration.global_state import GlobalState, NextSteps, Step
from ipchain.search.exploration.transitions import Transition, Transitions

# The safety rules run only after a decision or a new leader. `bare_office` detects conflicting votes.


Rule = Callable[[Transitions, tuple[int, ...], int], str]
"""Takes the states of all offices and the one that changed. Returns the violation, rule name first, if any."""


def one_ledger(transitions: Transitions, office_states: tuple[int, ...], changed: int) -> str:
    """Of any two ledgers, one is a prefix of the other."""
    mine = transitions.office_states[office_states[changed]].ledger
    for other, number in enumerate(office_states):
        theirs = transitions.office_states[number].ledger
        if any(one != two for one, two in zip(mine, theirs, strict=False)):
            return f"same-ledger: the ledgers of offices {changed} and {other} part"
    return ""


def one_leader(transitions: Transitions, office_states: tuple[int, ...], changed: int) -> str:
    """No round has two leaders, ever."""
    mine = transitions.office_states[office_states[changed]].led
    for other, number in enumerate(office_states):
        shared = mine & transitions.office_states[number].led if other != changed else frozenset()
        if shared:
            return f"one-leader: offices {changed} and {other} both led round {min(shared)}"
    return ""


@dataclass(frozen=True, slots=True)
class Progress:
    """The number of states seen, the surprises of the newest, and the steps of the longest story."""

    worlds: int
    surprises: int
    longest: int


@dataclass(frozen=True, slots=True)
class Found:
    """The result of a search. `story` leads to the first violation; both are empty if there is none.

    `whole` is True when all states within the allowed surprises were visited.
    """

    progress: Progress
    whole: bool
    broken: str = ""
    story: tuple[Step, ...] = ()


class NoLongerApplies(Exception):
    """A step of a story cannot happen: the code has changed since, or the story is not whole. `at` counts from 0."""

    def __init__(self, at: int) -> None:
        super().__init__(f"the story no longer applies at step {at + 1}")
        self.at = at


class Search:
    """One search. `watch` gets its progress, and ends it by returning False."""

    def __init__(self, next_steps: NextSteps, rules: Sequence[Rule]) -> None:
        self._next_steps = next_steps
        self._rules = rules
        self._seen: dict[GlobalState, int] = {}
        self._came_from: list[int] = []
        self._by: list[Step | None] = []
        self._steps: list[int] = []
        self._longest = 0

    def run(self, surprises: int, worlds: int, watch: Callable[[Progress], bool]) -> Found:
        """Visit all states within this number of surprises, at most `worlds` of them."""
        newest: list[GlobalState] = []
        broken = self._follow(self._next_steps.first, -1, None, newest)
        for level in range(1, surprises + 1):
            if broken:
                return self._found(level - 1, broken)
            following: list[GlobalState] = []
            for number, world in enumerate(newest):
                if not number % 1024 and not watch(Progress(len(self._seen), level, self._longest)):
                    return self._found(level)
                broken = self._surprise(world, following)
                if broken or len(self._seen) >= worlds:
                    return self._found(level, broken)
            newest = following
        return self._found(surprises, broken, whole=not broken)

    def replay(self, story: Sequence[Step]) -> str:
        """Replay a story and return its violation, or an empty text. Raises NoLongerApplies."""
        world = self._next_steps.first
        for at, step in enumerate(story):
            if step not in self._next_steps.possible(world):
                raise NoLongerApplies(at)
            world, transition = self._next_steps.after(world, step)
            broken = self._broken(world, step, transition)
            if broken:
                return broken
        return ""

    def shortened(self, story: Sequence[Step], broken: str) -> tuple[Step, ...]:
        """A story that violates the same rule and from which no single step can be removed."""
        rule = broken.partition(":")[0]
        kept = list(story)
        shorter = True
        while shorter:
            shorter = False
            for place in reversed(range(len(kept))):
                without = kept[:place] + kept[place + 1 :]
                try:
                    same = self.replay(without).partition(":")[0] == rule
                except NoLongerApplies:
                    continue
                if same:
                    kept, shorter = without, True
        return tuple(kept)

    # ---- one world -------------------------------------------------------------------------------

    def _surprise(self, world: GlobalState, following: list[GlobalState]) -> str:
        """Follow every step from this state except the default one."""
        next_steps, came_from = self._next_steps, self._seen[world]
        usual = next_steps.usual(world)
        for step in next_steps.possible(world):
            if step == usual:
                continue
            after, transition = next_steps.after(world, step)
            if transition is None or not transition.news:
                if after in self._seen:
                    continue
                broken = ""
            else:
                broken = self._broken(after, step, transition)
            broken = self._note(after, came_from, step, broken) or self._follow(after, came_from, step, following)
            if broken:
                return broken
        return ""

    def _follow(self, world: GlobalState, came_from: int, by: Step | None, following: list[GlobalState]) -> str:
        """Visit this state and its default successors, until one is already known."""
        while world not in self._seen:
            came_from = self._keep(world, came_from, by)
            following.append(world)
            by = self._next_steps.usual(world)
            if by is None:
                return ""
            world, transition = self._next_steps.after(world, by)
            broken = self._note(world, came_from, by, self._broken(world, by, transition))
            if broken:
                return broken
        return ""

    def _note(self, world: GlobalState, came_from: int, by: Step, broken: str) -> str:
        """Keep the violating state, even if it was seen before: the story ends here."""
        if broken:
            self._keep(world, came_from, by)
        return broken

    def _keep(self, world: GlobalState, came_from: int, by: Step | None) -> int:
        number = len(self._came_from)
        self._seen[world] = number
        self._came_from.append(came_from)
        self._by.append(by)
        self._steps.append(self._steps[came_from] + 1 if came_from >= 0 else 0)
        self._longest = max(self._longest, self._steps[-1])
        return number

    def _broken(self, world: GlobalState, step: Step, transition: Transition | None) -> str:
        if transition is None or not transition.news:
            return ""
        if transition.broken:
            return transition.broken
        told = (rule(self._next_steps.transitions, world.office_states, step.office) for rule in self._rules)
        return next((one for one in told if one), "")

    # ---- the end ---------------------------------------------------------------------------------

    def _found(self, surprises: int, broken: str = "", *, whole: bool = False) -> Found:
        progress = Progress(len(self._seen), surprises, self._longest)
        if not broken:
            return Found(progress, whole)
        story = self.shortened(tuple(self._last_story())[::-1], broken)
        return Found(progress, whole, self.replay(story), story)

    def _last_story(self) -> Iterator[Step]:
        number = len(self._came_from) - 1
        while (by := self._by[number]) is not None:
            yield by
            number = self._came_from[number]
