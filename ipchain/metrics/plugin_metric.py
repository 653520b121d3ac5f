"""A user's metric as a fold with a rule, and the events that a plugin sees after a run.

A class observes events, and each number that `observe` returns is a sample of that moment. A function gets all events,
and returns one number or several for the whole run.
"""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from fractions import Fraction
from numbers import Rational, Real
from operator import itemgetter
from typing import Any, cast

from ipchain.metrics.metric import MetricFold, SampleFilter, ValueAndCount, of_samples
from ipchain.names import Micros
from ipchain.plugins.mistakes import call_plugin, make_plugin_error
from ipchain.plugins.plugin import Plugin
from ipchain.trace import Event, Lost, Sent
from ipchain.trace.events import KINDS
from ipchain.trace.packed_messages import PackedMessages


class Recorded:
    """Keeps the events that a plugin watches. Messages may come after all others, and packed."""

    def __init__(self, plugin: Plugin) -> None:
        definition = plugin.definition()
        self._wanted = tuple(getattr(getattr(definition, "func", definition), "watches", KINDS))
        self.wants_messages = Sent in self._wanted or Lost in self._wanted
        messages = (Sent, PackedMessages) if self.wants_messages else ()
        self.watches: tuple[type[Event], ...] = tuple(dict.fromkeys((*self._wanted, *messages)))
        self._records: list[tuple[Micros, Event]] = []

    def observe(self, now: Micros, event: Event) -> None:
        """Keep one event."""
        self._records.append((now, event))

    def events(self) -> list[tuple[Micros, Event]]:
        """The events by time. At one moment, messages come last."""
        wanted = frozenset(self._wanted)
        found = [record for record in self._unpacked() if type(record[1]) in wanted]
        found.sort(key=lambda record: type(record[1]) in {Sent, Lost})
        return sorted(found, key=itemgetter(0))

    def _unpacked(self) -> Iterator[tuple[Micros, Event]]:
        for now, event in self._records:
            yield from event.unpack() if isinstance(event, PackedMessages) else ((now, event),)


def metric_from(plugin: Plugin, recorded: Recorded | None = None) -> MetricFold:
    """The metric of a plugin. Its code runs once, when the first figure is asked for."""
    fold = recorded or Recorded(plugin)
    found: list[list[tuple[Micros, Fraction]]] = []

    def rule(stat: str, cut: SampleFilter) -> ValueAndCount:
        if not found:
            found.append(_samples(plugin, fold.events()))
        inside = [value for at, value in found[0] if plugin.description.is_whole_run or cut.covers(at)]
        return of_samples(stat, cast("list[int]", inside))

    return MetricFold(rule, fold)


def _samples(plugin: Plugin, events: list[tuple[Micros, Event]]) -> list[tuple[Micros, Fraction]]:
    name, code = plugin.name, plugin.code()
    if plugin.description.is_whole_run:
        return [(0, value) for value in _numbers(name, call_plugin(name, code, events), code)]
    observe = call_plugin(name, code).observe
    return [
        (now, value)
        for now, event in events
        for value in _numbers(name, call_plugin(name, observe, now, event), observe)
    ]


def _numbers(name: str, given: Any, function: object) -> list[Fraction]:
    if given is None:
        return []
    is_several = isinstance(given, Iterable) and not isinstance(given, str | dict)
    return [_exact(name, one, function) for one in (call_plugin(name, list, given) if is_several else (given,))]


def _exact(name: str, value: object, function: object) -> Fraction:
    if isinstance(value, Rational):
        return Fraction(int(value.numerator), int(value.denominator))
    if isinstance(value, Real):
        with suppress(ValueError):  # not a number, or infinite
            return Fraction(repr(float(value)))
    raise make_plugin_error(name, f"a metric gives finite numbers or None, not {value!r}", function)
