"""Adapts a check that a user has written as a plugin to the `Guarantee` interface.

A check is a class or a function. A class observes each event, and may judge the end of the run in `close`. A function
gets all events after the run. Either reports a violation by a failed `assert`, or by returning False or a message. Any
other exception is treated as a bug in the plugin.

`budget.wall_time` cannot interrupt a plugin's check.
"""

import inspect
import linecache
from collections.abc import Callable, Sequence
from typing import Any

from ipchain.analysis.checkers.verdict import CheckTally, TimedEvent, observation_sentence
from ipchain.analysis.metrics.plugin_metric import PluginEventLog
from ipchain.foundation.names import Micros
from ipchain.foundation.plugins.mistakes import call_plugin, find_user_line, format_source_location, make_plugin_error
from ipchain.foundation.plugins.plugin import Plugin
from ipchain.foundation.trace import Event, Sent


class PluginCheck:
    """Passes a run's events to a plugin's check, and keeps the first violation."""

    def __init__(self, plugin: Plugin) -> None:
        self.name = plugin.name
        self.tally = CheckTally()
        self._recorded = PluginEventLog(plugin)
        self.watches: tuple[type[Event], ...] = self._recorded.watches
        self._runs_at_end = plugin.description.is_whole_run
        self._code = plugin.code()
        definition = plugin.definition()
        definition = getattr(definition, "func", definition)  # unwrap a `functools.partial`
        self._needs_messages = Sent in getattr(definition, "watches", ())
        self._observer = call_plugin(self.name, self._code) if inspect.isclass(definition) else None
        self._is_closed = False

    def observe(self, now: Micros, event: Event) -> None:
        """Check one event now, or record it for a check that runs at the end."""
        if self._runs_at_end:
            self._recorded.observe(now, event)
        else:
            self._pass_to_observer(now, event)

    def close(self, end: Micros) -> None:
        """Run the check on the recorded events, and call its `close`. Further calls do nothing."""
        if self._is_closed:
            return
        self._is_closed = True

        events = self._recorded.list_events()
        if self._needs_messages and not any(type(event) is Sent for _, event in events):
            self.tally.untested_reason = observation_sentence("plugin.no-messages")
        elif self._observer is None:
            self.tally.evaluation_count += bool(events)
            self._run_check(end, (), self._code, events)
        else:
            for now, event in events:
                self._pass_to_observer(now, event)
            if hasattr(self._observer, "close"):
                self._run_check(end, (), self._observer.close, end)

    def _pass_to_observer(self, now: Micros, event: Event) -> None:
        assert self._observer is not None
        self.tally.evaluation_count += 1
        self._run_check(now, ((now, event),), self._observer.observe, now, event)

    def _run_check(
        self, now: Micros, evidence: Sequence[TimedEvent], function: Callable[..., Any], *arguments: object
    ) -> None:
        """Call a function of the plugin and record the violation that it reports, unless there already is one."""
        if self.tally.first_violation is not None:
            return
        message = call_plugin(self.name, self._find_violation, function, arguments)
        if message is None:
            return

        if evidence:
            event_offices = (getattr(event, "office", None) for _, event in evidence)
            offices = [office for office in event_offices if office]
            self.tally.record_violation(now, "plugin.broken", offices, evidence, at=now, said=message)
        else:
            self.tally.record_violation(now, "plugin.broken-run", (), (), said=message)

    def _find_violation(self, function: Callable[..., Any], arguments: tuple[object, ...]) -> str | None:
        """Call the function and return the message of the violation that it reports, or None if the check passes."""
        try:
            result = function(*arguments)
            if inspect.isgenerator(result):
                result = next(result, None)
        except AssertionError as error:
            file, line = find_user_line(error)
            return str(error) or f"{linecache.getline(file, line).strip()} ({format_source_location(file, line)})"

        if hasattr(result, "item"):  # a NumPy boolean
            result = result.item()
        if result is None or result is True:
            return None
        if result is False:
            return f"{self.name} returned False"
        if isinstance(result, str) and result:
            return result
        raise make_plugin_error(self.name, f"a check returns None, True, False or a sentence, not {result!r}", function)
