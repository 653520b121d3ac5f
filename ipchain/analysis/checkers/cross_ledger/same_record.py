"""The guarantee `same-record`: two linked ledgers end with the same items of a right, as far as their link shares them.

It compares the item versions that each ledger has written or copied, and the record that each reports at the end. An
update that is still in transit excuses a difference only as long as `nothing-lost-between` allows it to wait, and
its right counts as not tested.

During the run, updates of a right must arrive in order and bring no older version. A division has its parent's links.

A right with two titles violates `one-title`, and is not compared here.
"""

from typing import Final

from ipchain.analysis.checkers.verdict import CheckTally, Guarantee, observation_sentence
from ipchain.analysis.metrics.news import ChangePropagation
from ipchain.foundation.names import Height, Micros
from ipchain.foundation.trace import (
    Event,
    FaultBegan,
    FaultEnded,
    ItemsCopied,
    ItemsKept,
    MembersBelieved,
    OnLedger,
    RecordShown,
)
from ipchain.rights.linked_ledgers.record_items import get_share_group
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.ledgers import LedgerLink


class SameRecordGuarantee:
    """Checks `same-record`. `delivery` is a private `nothing-lost-between`, which says whether a packet is overdue."""

    name: Final = "same-record"
    watches: tuple[type[Event], ...] = (OnLedger, FaultBegan, FaultEnded, RecordShown)

    def __init__(self, scenario: Scenario, delivery: Guarantee) -> None:
        self.tally = CheckTally()
        self._links = {link.id: link for link in scenario.links}
        self._propagation = ChangePropagation(scenario)
        self.delivery: Final = delivery
        self._final_records: dict[tuple[str, str], RecordShown] = {}
        self._heights: dict[tuple[str, str], Height] = {}
        """By ledger and right: the height of its last change."""
        self._last_update: dict[tuple[str, str, str], int] = {}
        """By ledger, link and undivided right: the number of the last update that arrived."""
        self._reopened_links: set[str] = set()

    def observe(self, now: Micros, event: Event) -> None:
        """Track the items and the packets, or note the record that a ledger reports at the end."""
        if type(event) is RecordShown:
            if event.height >= self._heights.get((event.ledger, event.right), 0):
                self._final_records[event.ledger, event.right] = event
            return
        if type(event) is OnLedger and type(event.seen) is ItemsCopied:
            self._check_order(now, event, event.seen)
        elif type(event) is OnLedger and type(event.seen) is MembersBelieved and not event.seen.signers:
            self._reopened_links.add(event.seen.link)
        self._propagation.observe(now, event)
        self.delivery.observe(now, event)
        if type(event) is OnLedger and isinstance(event.seen, ItemsKept | ItemsCopied):
            self._heights[event.ledger, event.seen.right] = event.seen.height

    def _check_order(self, now: Micros, event: OnLedger, update: ItemsCopied) -> None:
        """Check that an update is not older than what the ledger has. Only a reopened link may lower versions."""
        stream = (event.ledger, update.link, update.right.partition("/")[0])
        is_out_of_order = update.number < self._last_update.get(stream, 0)
        versions = self._propagation.item_versions.get((event.ledger, update.right), {})
        is_stale = any(version < versions.get(key, 0) for key, version in update.newer)
        if is_out_of_order or (is_stale and update.link not in self._reopened_links):
            facts = {"right": update.right, "ledger": event.ledger, "at": now}
            self.tally.record_violation(now, "same-record.stale", (update.office,), ((now, event),), **facts)
        self._last_update[stream] = update.number

    def _list_published(self) -> list[tuple[str, str]]:
        """List the pairs of a right and a link on which the right, or its parent, is published."""
        crossed = self._propagation.published_links
        divisions = [
            (right, link) for _, right in self._propagation.item_versions for link in self._links if "/" in right
        ]
        inherited = [(right, link) for right, link in divisions if (right.rpartition("/")[0], link) in crossed]
        return list(dict.fromkeys((*crossed, *inherited)))

    def close(self, end: Micros) -> None:
        """Compare the two ends of each link that a right has crossed."""
        self.delivery.close(end)
        skipped_rights: dict[str, None] = {}
        for right, link_id in self._list_published():
            link = self._links[link_id]
            records = [
                self._final_records[ledger, right] for ledger in link.between if (ledger, right) in self._final_records
            ]
            if self._propagation.is_in_transit(right) and self.delivery.tally.first_violation is None:
                skipped_rights[right] = None
                continue
            if len({record.filing for record in records}) > 1:
                continue  # two ledgers have filed different rights under one name

            self.tally.evaluation_count += 1
            if categories := self._find_differences(right, link, records):
                differences = tuple(observation_sentence(f"same-record.{category}") for category in categories)
                facts = {"right": right, "first": link.between[0], "second": link.between[1], "what": differences}
                offices = tuple(record.office for record in records)
                evidence = tuple((end, record) for record in records)
                self.tally.record_violation(end, "same-record.differ", offices, evidence, **facts)

        if skipped_rights:
            self.tally.omission = observation_sentence("same-record.in-transit", count=len(skipped_rights))
            if self.delivery.tally.coverage_gap:  # a packet is overdue
                self.tally.coverage_gap = self.tally.omission
                self.tally.is_gap_excused = True

    def _find_differences(self, right: str, link: LedgerLink, records: list[RecordShown]) -> list[str]:
        """List the categories of items, among those that the link shares, in which the two ledgers differ."""
        first_versions, second_versions = (
            self._propagation.item_versions.get((ledger, right), {}) for ledger in link.between
        )
        differing_versions = first_versions.items() ^ second_versions.items()
        categories = {get_share_group(key[0]) for key, _ in differing_versions if key[0] != "filing"}

        if len(records) == len(link.between):
            row_categories = {category for category, _ in set(records[0].rows) ^ set(records[1].rows)}
            if not {"title", "parts"} <= set(link.shares):
                # What a ledger reports of an interest depends on whether its part is in force.
                row_categories -= {"interests", "parts"}
            categories |= row_categories

        title_count = sum(record.title == "here" for (_, name), record in self._final_records.items() if name == right)
        if title_count > 1:
            return []
        return [category for category in link.shares if category in categories]
