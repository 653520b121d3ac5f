"""Tracks when each change of a shared record reached the other ledgers, from the trace of the whole ecosystem.

A shared record consists of versioned items. A ledger sends the items that it changes ("news") over its links.
"""

from collections.abc import Iterator

from msgspec import Struct

from ipchain.foundation.names import Micros
from ipchain.foundation.trace import Event, ItemsCopied, ItemsKept, ItemsListed, OnLedger
from ipchain.rights.linked_ledgers.record_items import Key, decode_items, get_share_group
from ipchain.scenario.model import Scenario


class RecordChange(Struct):
    """The items of one right that one request wrote on one ledger, with the version of each."""

    ledger: str
    right: str
    at: Micros
    versions: dict[Key, int] = {}

    @property
    def relevant_versions(self) -> dict[Key, int]:
        """Its items without the list of dealings, which no rule reads, unless that is all it has."""
        relevant = {key: version for key, version in self.versions.items() if get_share_group(key[0]) != "dealings"}
        return relevant or self.versions


class ChangePropagation:
    """Collects the changes of shared records, and their copies on other ledgers.

    `changes` are by ledger, right and reference. `item_versions` has the version of each item, by ledger and right.
    """

    __slots__ = ("_copies", "_first_seen_at", "_in_transit", "_links", "changes", "item_versions", "published_links")

    def __init__(self, scenario: Scenario) -> None:
        self._links = {link.id: link for link in scenario.links}
        self.changes: dict[tuple[str, str, str], RecordChange] = {}
        self.item_versions: dict[tuple[str, str], dict[Key, int]] = {}
        self.published_links: dict[tuple[str, str], None] = {}
        """The pairs of a right and a link on which it is published."""
        self._first_seen_at: dict[str, dict[str, Micros]] = {}
        """By right and ledger: when that ledger first had the right."""
        self._copies: dict[tuple[str, str, Key], list[tuple[int, Micros]]] = {}
        """By ledger, right and item: each version that was copied, and when."""
        self._in_transit: dict[str, dict[tuple[str, str], int]] = {}
        """By undivided right, then by link and receiver: the number of the last update that is in transit."""

    def observe(self, now: Micros, event: Event) -> None:
        """Note that items were written, sent or copied."""
        if type(event) is not OnLedger:
            return
        update = event.seen
        if not isinstance(update, ItemsKept | ItemsListed | ItemsCopied):
            return

        ledger = event.ledger
        right = update.right
        in_transit = self._in_transit.setdefault(right.partition("/")[0], {})
        versions = self.item_versions.setdefault((ledger, right), {})
        self._first_seen_at.setdefault(right, {}).setdefault(ledger, now)

        if isinstance(update, ItemsKept):
            written = {item.key: item.version for item in decode_items(update.items)}
            change = self.changes.setdefault((ledger, right, update.reference), RecordChange(ledger, right, now))
            change.versions |= written
            versions |= written
        elif isinstance(update, ItemsListed):
            self.published_links[right, update.link] = None
            receiver = self._links[update.link].get_peer(ledger)
            in_transit[update.link, receiver] = update.number
        else:
            versions.update(update.newer)
            for key, version in update.newer:
                self._copies.setdefault((ledger, right, key), []).append((version, now))
            last_sent = in_transit.get((update.link, ledger))
            if last_sent is not None and last_sent <= update.number:
                del in_transit[update.link, ledger]

    def is_in_transit(self, right: str) -> bool:
        """Return whether an update of the right, or of its divisions, has left a ledger and not reached the next."""
        return bool(self._in_transit.get(right.partition("/")[0]))

    def find_arrival_time(self, change: RecordChange, ledger: str) -> Micros | None:
        """Return when the ledger had all items of the change that rules read; None if it does not have them."""
        moments = [self._find_item_arrival(change, ledger, key) for key in change.relevant_versions]
        if None in moments:
            return None
        return max(filter(None, moments), default=None)

    def _find_item_arrival(self, change: RecordChange, ledger: str, key: Key) -> Micros | None:
        copies = self._copies.get((ledger, change.right, key), ())
        return next((copied_at for version, copied_at in copies if version >= change.versions[key]), None)

    def iter_last_copies(self) -> Iterator[tuple[RecordChange, Micros | None]]:
        """Yield each published change, and when the last ledger that had the right copied it.

        A change that is still in transit has no such time.
        """
        for change in self.changes.values():
            first_seen_at = self._first_seen_at[change.right]
            receivers = [
                ledger for ledger, since in first_seen_at.items() if since <= change.at and ledger != change.ledger
            ]
            moments = [self._find_item_arrival(change, ledger, key) for ledger in receivers for key in change.versions]
            if None in moments and self.is_in_transit(change.right):
                yield change, None
            elif any(moments):
                yield change, max(filter(None, moments))
