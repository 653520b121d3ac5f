"""Find the changes of one need that would alter a choice, and the needs that conflict if nothing fits.

Bisection with cheap estimates finds where to look. The choice that a change names comes from the whole decision
procedure, for the value as it is printed, so it comes true when the change is written into the needs file.
"""

from bisect import bisect_left
from collections.abc import Callable, Iterator, Sequence
from fractions import Fraction
from typing import Protocol

from ipchain.sentences.amounts import truncate_metric_value
from ipchain.tools.advice.model import Change, Value
from ipchain.tools.advice.needs.model import Needs, NeedValue
from ipchain.tools.advice.needs.table import NEEDS, Need, WitnessNeed


class Chooser(Protocol):
    """The decision procedure for one of the two questions."""

    def choose(self, needs: Needs) -> str:
        """Return the name of the choice that a file with these needs would get; empty if nothing fits."""
        ...

    def may_change(self, needs: Needs, choice: str, *, is_harder: bool) -> bool:
        """Estimate whether these needs lead to another choice. `is_harder` compares them with those of the file."""
        ...


def find_changes(needs: Needs, name: str, chooser: Chooser, choice: str, *, is_harder: bool) -> Iterator[Change]:
    """Yield each harder, or each easier, value of the need `name` at which the choice changes, the nearest first.

    Bisection assumes that a candidate which meets a need also meets an easier one.
    """

    def may_change(value: NeedValue) -> bool:
        return chooser.may_change(_change_need(needs, name, value), choice, is_harder=is_harder)

    values = _list_alternative_values(needs, NEEDS[name], is_harder=is_harder)
    while choice or not is_harder:  # once nothing fits, harder values change nothing
        index = bisect_left(values, 1, key=may_change)
        if index == len(values):
            return
        value, *values = values[index:]

        changed_needs = _change_need(needs, name, value)
        new_choice = chooser.choose(changed_needs)
        if new_choice != choice:
            remaining_needs = {name, *changed_needs.requirements}
            also_dropped = tuple(need for need in needs.requirements if need not in remaining_needs)
            yield Change(name, to_json_value(value), new_choice, also_dropped)
            choice = new_choice


def _change_need(needs: Needs, name: str, value: NeedValue) -> Needs:
    """Set a need, and drop those that a file cannot state without it, such as `at_once` without `down`."""
    needs = needs.with_need(name, value)
    for orphan in _list_contradicted_needs(needs):
        needs = needs.with_need(orphan, 0)
    return needs


def _list_contradicted_needs(needs: Needs) -> list[str]:
    return [name for name in needs.requirements if NEEDS[name].find_contradiction(needs)]


def _list_alternative_values(needs: Needs, need: Need, *, is_harder: bool) -> list[NeedValue]:
    """List the harder or the easier values of a need that a file could state, the nearest first.

    Counts vary in steps of one, and amounts up to a factor of four. Any other need can only be dropped.
    """
    current = needs.requirements.get(need.name, 0)
    unit = need.unit
    if isinstance(current, tuple) or unit == "offices" or unit == "switch" or isinstance(need, WitnessNeed):  # noqa: PLR1714
        return [0] if current and not is_harder else []

    is_rising = is_harder == (need.stricter_direction == "greater")
    values: list[NeedValue] = []
    if unit == "count":
        values += range(int(current) + 1, len(needs.members) + 1) if is_rising else range(int(current) - 1, -1, -1)
    else:
        for twentieths in range(22, 81, 2) if is_rising else range(19, 4, -1):
            amount = type(current)(truncate_metric_value(current * Fraction(twentieths, 20), unit))
            if amount and amount not in (current, *values) and (unit != "share" or amount <= 1):
                values.append(amount)
    return [value for value in values if not value or not _list_contradicted_needs(needs.with_need(need.name, value))]


def find_conflict(needs: Needs, names: Sequence[str], choose: Callable[[Needs], str]) -> tuple[str, ...]:
    """Find a minimal set of needs that no candidate meets: drop each need without which still nothing fits."""
    for name in reversed(names):
        if name not in needs.requirements:
            continue
        fewer_needs = needs.with_need(name, 0)
        if not choose(fewer_needs):
            needs = fewer_needs
    return tuple(name for name in names if name in needs.requirements)


def to_json_value(value: NeedValue) -> Value:
    """Convert the value of a need for `data/advice.json`."""
    return float(value) if isinstance(value, Fraction) else value
