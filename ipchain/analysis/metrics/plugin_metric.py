"""Runs a metric that a user wrote as a plugin, on the events recorded during a run.

The plugin is a class or a function. A class observes events, and each number that `observe` returns is a sample at that
time. A function gets all events, and returns one number or several for the whole run.
"""

from collections.abc import Iterable, Iterator
from contextlib import suppress
from fractions import Fraction
from numbers import Rational, Real
from operator import itemgetter
from typing import Any, cast

from ipchain.analysis.metrics.metric import MetricFold, SampleFilter, ValueAndCount, compute_sample_statistic
from ipchain.foundation.names import Micros
from ipchain.foundation.plugins.mistakes import call_plugin, make_plugin_error
from ipchain.foundation.plugins.plugin import Plugin
from ipchain.foundation.trace import Event, Lost, Sent
from ipchain.foundation.trace.events import KINDS
from ipchain.foundation.trace.packed_messages import PackedMessages


class PluginEventLog:
    """Records the events that a plugin watches. Message events may arrive packed, and after all others."""

    def __init__(self, plugin: Plugin) -> None:
        definition = plugin.definition()
        unwrapped = getattr(definition, "func", definition)
        self._wanted = tuple(getattr(unwrapped, "watches", KINDS))
        self.wants_messages = Sent in self._wanted or Lost in self._wanted
        message_types = (Sent, PackedMessages) if self.wants_messages else ()
        self.watches: tuple[type[Event], ...] = tuple(dict.fromkeys((*self._wanted, *message_types)))
        self._records: list[tuple[Micros, Event]] = []

    def observe(self, now: Micros, event: Event) -> None:
        """Record one event."""
        self._records.append((now, event))

    def list_events(self) -> list[tuple[Micros, Event]]:
        """Return the events in order of time. Among simultaneous events, messages come last."""
        wanted = frozenset(self._wanted)
        records = [record for record in self._unpack_records() if type(record[1]) in wanted]
        records.sort(key=lambda record: type(record[1]) in {Sent, Lost})
        return sorted(records, key=itemgetter(0))

    def _unpack_records(self) -> Iterator[tuple[Micros, Event]]:
        for now, event in self._records:
            yield from event.unpack() if isinstance(event, PackedMessages) else ((now, event),)


def build_plugin_metric(plugin: Plugin, event_log: PluginEventLog | None = None) -> MetricFold:
    """Build the metric of a plugin. The plugin's code runs once, when the first statistic is requested."""
    fold = event_log or PluginEventLog(plugin)
    cached_samples: list[list[tuple[Micros, Fraction]]] = []

    def rule(stat: str, sample_filter: SampleFilter) -> ValueAndCount:
        if not cached_samples:
            cached_samples.append(_collect_samples(plugin, fold.list_events()))
        values = [
            value
            for time_us, value in cached_samples[0]
            if plugin.description.is_whole_run or sample_filter.covers(time_us)
        ]
        return compute_sample_statistic(stat, cast("list[int]", values))

    return MetricFold(rule, fold)


def _collect_samples(plugin: Plugin, events: list[tuple[Micros, Event]]) -> list[tuple[Micros, Fraction]]:
    name, code = plugin.name, plugin.code()
    if plugin.description.is_whole_run:
        return [(0, value) for value in _parse_samples(name, call_plugin(name, code, events), code)]
    observe = call_plugin(name, code).observe
    return [
        (now, value)
        for now, event in events
        for value in _parse_samples(name, call_plugin(name, observe, now, event), observe)
    ]


def _parse_samples(name: str, result: Any, function: object) -> list[Fraction]:
    if result is None:
        return []
    is_several = isinstance(result, Iterable) and not isinstance(result, str | dict)
    values = call_plugin(name, list, result) if is_several else (result,)
    return [_to_fraction(name, value, function) for value in values]


def _to_fraction(name: str, value: object, function: object) -> Fraction:
    if isinstance(value, Rational):
        return Fraction(int(value.numerator), int(value.denominator))
    if isinstance(value, Real):
        with suppress(ValueError):  # not a number, or infinite
            return Fraction(repr(float(value)))
    raise make_plugin_error(name, f"a metric gives finite numbers or None, not {value!r}", function)
