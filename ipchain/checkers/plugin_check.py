"""A user's check as a `Guarantee`.

A class observes the run as it goes, and may judge its end in `close`. A function gets all events afterwards. Either
finds a violation by a failed `assert`, or by returning False or a sentence. Any other exception is its own mistake.
"""

import inspect
import linecache
from collections.abc import Callable, Sequence
from typing import Any

from ipchain.checkers.verdict import CheckCount, TimedEvent, observation_sentence
from ipchain.metrics.plugin_metric import Recorded
from ipchain.names import Micros
from ipchain.plugins.mistakes import call_plugin, line_of, make_plugin_error, place_of
from ipchain.plugins.plugin import Plugin
from ipchain.trace import Event, Sent


class PluginCheck:
    """Shows a plugin its events, and keeps the first violation."""

    def __init__(self, plugin: Plugin) -> None:
        self.name = plugin.name
        self.tally = CheckCount()
        self._recorded = Recorded(plugin)
        self.watches: tuple[type[Event], ...] = self._recorded.watches
        self._is_afterwards = plugin.description.is_whole_run
        self._code = code = plugin.code()
        inner = plugin.definition()
        inner = getattr(inner, "func", inner)
        self._needs_messages = Sent in getattr(inner, "watches", ())
        self._observer = call_plugin(self.name, code) if inspect.isclass(inner) else None
        self._is_closed = False

    def observe(self, now: Micros, event: Event) -> None:
        """Judge one event, or keep it for the end."""
        if self._is_afterwards:
            self._recorded.observe(now, event)
        else:
            self._show(now, event)

    def close(self, end: Micros) -> None:
        """Run what waits for the end, once."""
        if self._is_closed:
            return
        self._is_closed = True
        events = self._recorded.events()
        if self._needs_messages and not any(type(event) is Sent for _, event in events):
            self.tally.untested = observation_sentence("plugin.no-messages")
        elif self._observer is None:
            self.tally.checks += bool(events)
            self._judge(end, (), self._code, events)
        else:
            for now, event in events:
                self._show(now, event)
            if hasattr(self._observer, "close"):
                self._judge(end, (), self._observer.close, end)

    def _show(self, now: Micros, event: Event) -> None:
        assert self._observer is not None
        self.tally.checks += 1
        self._judge(now, ((now, event),), self._observer.observe, now, event)

    def _judge(
        self, now: Micros, evidence: Sequence[TimedEvent], function: Callable[..., Any], *arguments: object
    ) -> None:
        if self.tally.breach is not None:
            return
        said = call_plugin(self.name, self._objection, function, arguments)
        if said is not None:
            offices = [office for _, event in evidence if (office := getattr(event, "office", None))]
            if evidence:
                self.tally.break_(now, "plugin.broken", offices, evidence, at=now, said=said)
            else:
                self.tally.break_(now, "plugin.broken-run", (), (), said=said)

    def _objection(self, function: Callable[..., Any], arguments: tuple[object, ...]) -> str | None:
        """What the check objects to; None if it has no objection."""
        try:
            answer = function(*arguments)
            if inspect.isgenerator(answer):
                answer = next(answer, None)
        except AssertionError as failed:
            file, line = line_of(failed)
            return str(failed) or f"{linecache.getline(file, line).strip()} ({place_of(file, line)})"
        answer = answer.item() if hasattr(answer, "item") else answer  # NumPy's truth values
        if answer is None or answer is True:
            return None
        if answer is False or (isinstance(answer, str) and answer):
            return answer or f"{self.name} returned False"
        raise make_plugin_error(self.name, f"a check returns None, True, False or a sentence, not {answer!r}", function)
