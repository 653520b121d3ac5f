"""The guarantee `same-record`: two linked ledgers end with the same items of a right, as far as their link shares them.

It compares the versions that each has written or copied, and what each shows of the right at the end. News that is
still on its way excuses a difference only within the quiet span of `nothing-lost-between`.

On the way there, news of a right comes in order and brings no older version. Divisions have their parent's links.

Two titles are the matter of `one-title`, so the owners of such a right are not compared.
"""

from typing import Final

from ipchain.checkers.verdict import CheckCount, Guarantee, observation_sentence
from ipchain.metrics.news import Spread
from ipchain.names import Height, Micros
from ipchain.rights.record_items import shared_as
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.ledgers import LedgerLink
from ipchain.trace import Event, FaultBegan, FaultEnded, ItemsCopied, ItemsKept, MembersBelieved, OnLedger, RecordShown


class SameRecord:
    """`waits` is a `nothing-lost-between` of its own, which says whether a packet has waited too long."""

    name: Final = "same-record"
    watches: tuple[type[Event], ...] = (OnLedger, FaultBegan, FaultEnded, RecordShown)

    def __init__(self, scenario: Scenario, waits: Guarantee) -> None:
        self.tally = CheckCount()
        self._links = {link.id: link for link in scenario.links}
        self._spread, self._waits = Spread(scenario), waits
        self._shown: dict[tuple[str, str], RecordShown] = {}
        self._heights: dict[tuple[str, str], Height] = {}
        """By ledger and right: the height of its last change."""
        self._last_news: dict[tuple[str, str, str], int] = {}
        """By ledger, link and undivided right: the number of the last news that came."""
        self._reopened: set[str] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """Follow the items and the packets, or note what a ledger shows at the end."""
        if type(event) is RecordShown:
            if event.height >= self._heights.get((event.ledger, event.right), 0):
                self._shown[event.ledger, event.right] = event
            return
        if type(event) is OnLedger and type(event.seen) is ItemsCopied:
            self._check_order(now, event, event.seen)
        elif type(event) is OnLedger and type(event.seen) is MembersBelieved and not event.seen.signers:
            self._reopened.add(event.seen.link)
        self._spread.observe(now, event)
        self._waits.observe(now, event)
        if type(event) is OnLedger and isinstance(event.seen, ItemsKept | ItemsCopied):
            self._heights[event.ledger, event.seen.right] = event.seen.height

    def _check_order(self, now: Micros, event: OnLedger, seen: ItemsCopied) -> None:
        """What a reopened link brings again replaces whatever it brought before."""
        about, held = (event.ledger, seen.link, seen.right.partition("/")[0]), self._spread.held
        is_stale = any(version < held.get((event.ledger, seen.right), {}).get(key, 0) for key, version in seen.newer)
        if seen.number < self._last_news.get(about, 0) or (is_stale and seen.link not in self._reopened):
            facts = {"right": seen.right, "ledger": event.ledger, "at": now}
            self.tally.break_(now, "same-record.stale", (seen.office,), ((now, event),), **facts)
        self._last_news[about] = seen.number

    def _published(self) -> list[tuple[str, str]]:
        """The pairs of a right and a link on which it is published, or its parent is."""
        crossed = self._spread.crossed_links
        divisions = [(right, link) for _, right in self._spread.held for link in self._links if "/" in right]
        inherited = [(right, link) for right, link in divisions if (right.rpartition("/")[0], link) in crossed]
        return list(dict.fromkeys((*crossed, *inherited)))

    def close(self, end: Micros) -> None:
        """Compare the two ends of each link that a right has crossed."""
        self._waits.close(end)
        for right, name in self._published():
            link = self._links[name]
            shown = [one for ledger in link.between if (one := self._shown.get((ledger, right)))]
            is_excused = self._spread.is_on_its_way(right) and self._waits.tally.breach is None
            if is_excused or len({one.filing for one in shown}) > 1:
                continue  # two ledgers may have filed different rights under one name
            self.tally.checks += 1
            if differing := self._differing(right, link, shown):
                what = tuple(observation_sentence(f"same-record.{word}") for word in differing)
                facts = {"right": right, "first": link.between[0], "second": link.between[1], "what": what}
                evidence = tuple((end, one) for one in shown)
                self.tally.break_(end, "same-record.differ", tuple(one.office for one in shown), evidence, **facts)

    def _differing(self, right: str, link: LedgerLink, shown: list[RecordShown]) -> list[str]:
        first, second = (self._spread.held.get((ledger, right), {}) for ledger in link.between)
        words = {shared_as(key[0]) for key, _ in first.items() ^ second.items() if key[0] != "filing"}
        if len(shown) == len(link.between):
            # What is shown of an interest depends on whether its part lives.
            rows = {word for word, _ in set(shown[0].rows) ^ set(shown[1].rows)}
            words |= rows if {"title", "parts"} <= set(link.shares) else rows - {"interests", "parts"}
        if sum(one.title == "here" for (_, name), one in self._shown.items() if name == right) > 1:
            return []
        return [word for word in link.shares if word in words]
