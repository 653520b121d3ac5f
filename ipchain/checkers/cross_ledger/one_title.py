"""The guarantee `one-title`: at every moment a title is on one ledger, or on its way to exactly one.

It follows the packets in the trace of the ecosystem, and holds against them what the ledgers enter and show.
"""

from typing import Final

from msgspec import Struct

from ipchain.checkers.entries import TAKES_EFFECT
from ipchain.checkers.verdict import CheckCount, TimedEvent
from ipchain.names import Height, Micros
from ipchain.scenario.model import Scenario
from ipchain.trace import EntryExecuted, Event, ItemsKept, OnLedger, PacketSent, PacketSettled, PacketTaken, TitleShown

_DEALINGS: Final = frozenset({"assign", "license", "surrender", "extend"})


class _Title(Struct):
    """Where one title is. Either `holder` is a ledger, or `packet` is on its way."""

    filed_on: str
    holder: str
    since: TimedEvent
    packet: str = ""
    awaited: dict[str, str] = {}
    """By ledger: the packet with which the title last left it, until that is settled or the title is back."""
    sent: set[str] = set()
    heights: dict[str, Height] = {}
    """By ledger: the height at which the title last came or left."""


class OneTitle:
    """Only the ledger with the title enters a sale or sends it on, and a sender enters no dealing meanwhile."""

    name: Final = "one-title"
    watches: tuple[type[Event], ...] = (OnLedger, TitleShown)

    def __init__(self, scenario: Scenario) -> None:
        self.tally = CheckCount()
        self._by_lock = {link.id for link in scenario.links if link.proof == "hash-lock"}
        self._titles: dict[str, _Title] = {}
        self._held: dict[str, str] = {right: one.ledger for one in scenario.holdings for right in one.named}
        """The ledger of each existing right."""

    def close(self, end: Micros) -> None:
        """No final check is needed."""

    def observe(self, now: Micros, event: Event) -> None:
        """A filing, a dealing, a packet with a title, or what a ledger says of a title at the end."""
        if type(event) is TitleShown:
            self._shown(now, event)
            return
        assert type(event) is OnLedger
        seen = event.seen
        if type(seen) is EntryExecuted and seen.outcome in TAKES_EFFECT:
            self._entered(now, event, seen)
        elif type(seen) is ItemsKept and "/" in seen.right:
            # Only the ledger that has split a right off writes its first items.
            self._titles.setdefault(seen.right, _Title(event.ledger, event.ledger, (now, event)))
        elif isinstance(seen, PacketSent | PacketTaken | PacketSettled) and seen.kind == "title":
            self.tally.checks += 1
            title = self._title(seen.right, now, event)
            title.heights[event.ledger], place = seen.height, (title.holder, title.packet)
            if key := self._follow(title, event.ledger, seen):
                self._break(now, key, event, seen.right, title)
            if place != (title.holder, title.packet):
                title.since = (now, event)

    def _title(self, right: str, now: Micros, event: OnLedger) -> _Title:
        """A right that was split off another begins on the ledger where that one was filed."""
        whole = self._titles.get(right.partition("/")[0])
        ledger = self._held.get(right.partition("/")[0], event.ledger) if whole is None else whole.filed_on
        return self._titles.setdefault(right, _Title(ledger, ledger, (now, event)))

    def _entered(self, now: Micros, event: OnLedger, seen: EntryExecuted) -> None:
        if seen.verb != "register" and seen.verb not in _DEALINGS:
            return
        title = self._title(seen.right, now, event)
        is_on_its_way = bool(title.packet) and title.awaited.get(event.ledger) == title.packet
        if is_on_its_way or seen.verb in {"register", "assign"}:
            self.tally.checks += 1
            if title.holder != event.ledger:
                self._break(now, "two" if title.holder else "dealt", event, seen.right, title)

    def _follow(self, title: _Title, ledger: str, seen: PacketSent | PacketTaken | PacketSettled) -> str:
        """Move the title as the event says. Returns the key of the breach, if it is one."""
        if isinstance(seen, PacketSent):
            if title.holder != ledger:
                return "two" if title.holder else "second"
            title.holder, title.packet, title.awaited[ledger] = "", seen.packet, seen.packet
            title.sent.add(seen.packet)
            return ""
        is_on_its_way = title.packet == seen.packet
        if isinstance(seen, PacketTaken):
            if seen.reason:
                return ""
            title.awaited.pop(ledger, None)
        elif title.awaited.get(ledger) != seen.packet:
            return ""  # the title has come back before this answer
        else:
            del title.awaited[ledger]
            if not seen.reason:
                return "none" if is_on_its_way else ""
        if is_on_its_way:
            title.holder, title.packet = ledger, ""
            return ""
        if seen.packet not in title.sent:
            return "false"
        if seen.link in self._by_lock:
            return "lock"
        return "released" if seen.reason == "released" else "two" if title.holder else "second"

    def _shown(self, now: Micros, event: TitleShown) -> None:
        title = self._titles.get(event.right)
        if title is None or event.height < title.heights.get(event.ledger, 0):
            return  # the offices that have seen the title's last move are down
        self.tally.checks += 1
        if (event.title == "here") != (event.ledger == title.holder):
            key = "none" if event.ledger == title.holder else "two" if title.holder else "second"
            facts = {"right": event.right, "ledger": event.ledger, "holder": title.holder, "at": now}
            self.tally.break_(now, f"one-title.{key}", (event.office,), (title.since, (now, event)), **facts)

    def _break(self, now: Micros, key: str, event: OnLedger, right: str, title: _Title) -> None:
        facts = {"right": right, "ledger": event.ledger, "holder": title.holder, "at": now}
        self.tally.break_(now, f"one-title.{key}", (event.seen.office,), (title.since, (now, event)), **facts)
