"""Decide what a ledger publishes on each link: the items of a right's record that the peer lacks, in order.

A right is published on every link that it has crossed, and so are its basis and its divisions. What arrived over one
link is forwarded over the others. An update that does not fit into one packet is split into pieces, and takes effect
when the last piece has arrived.

Not here: the items themselves (`ipchain.rights.linked_ledgers.shared_record`), and applying received items
(`exchange`).
"""

from collections.abc import Iterable, Iterator
from typing import Final

from ipchain.foundation.names import OfficeId, RightId
from ipchain.interop.packets import News
from ipchain.rights.linked_ledgers.record_items import INTERNATIONAL, TITLE, Key, RecordItem, encode_items, is_shared
from ipchain.rights.linked_ledgers.shared_record import WrittenItems
from ipchain.rights.register import Registers

PIECE_BYTES: Final = 8 * 1024
"""Half the size limit of a packet. The other half is for the request."""


class Publisher:
    """Tracks which record items the peer of each link already has."""

    __slots__ = ("_last_numbers", "_peer_ranks", "_registers")

    def __init__(self, registers: Registers) -> None:
        self._registers = registers
        links = (registers.neighbours.after_upgrade or registers.neighbours).shared_groups_by_link
        self._peer_ranks: dict[str, dict[RightId, dict[Key, tuple[int, str]]]] = {link: {} for link in links}
        """By link and right: the rank of each item that the peer has, or that has been sent to it."""
        self._last_numbers: dict[tuple[str, str], int] = {}
        """By link and undivided right: the outbox number of the latest update about it."""

    def start_publishing(self, link: str, right_id: RightId) -> list[RightId]:
        """Publish a right on this link from now on. Return the related rights that are newly published with it."""
        published = self._peer_ranks[link]
        published.setdefault(right_id, {})
        queue = [right_id]
        for current_id in queue:  # breadth-first: the queue grows during the loop
            for relative in self._registers.list_relatives(current_id):
                if relative not in published and relative in self._registers.shared_records:
                    published[relative] = {}
                    queue.append(relative)
        return queue[1:]

    def iter_links(self, right_id: RightId) -> Iterator[str]:
        """Yield the links on which a right's record is published.

        They include the link to the office that renews it and, if it has deposits, the links that carry deposits.
        """
        record = self._registers.shared_records[right_id]
        right = self._registers.right(right_id)
        neighbours = self._registers.neighbours
        international = record.value(INTERNATIONAL)
        renewal_link = neighbours.link_by_office.get(international.renewing_office) if international else None
        deposit_links = neighbours.deposit_links if right is None or right.items.deposits else ()

        for link, published in self._peer_ranks.items():
            is_published = right_id in published or (right is not None and right.divided_from in published)
            if is_published or link == renewal_link or link in deposit_links:
                yield link

    def list_foreign_designations(self, kept_items: WrittenItems) -> Iterator[tuple[str, OfficeId]]:
        """Yield the link and office of each designation in these items that an office on another ledger must answer."""
        right = self._registers.right(kept_items.right)
        link_to = self._registers.neighbours.link_by_office
        for item in kept_items.items:
            if item.item_type != "designation" or not item.value:
                continue
            designation = item.content.designation
            if not designation or right is None:
                continue
            if designation.office in link_to and designation in right.pending_designations and not designation.inherits:
                yield link_to[designation.office], designation.office

    def mark_known_to_peer(self, link: str, right_id: RightId, items: Iterable[RecordItem]) -> None:
        """Record that the peer has these items."""
        ranks = self._peer_ranks[link].setdefault(right_id, {})
        ranks.update({item.key: max(item.precedence, ranks.get(item.key, item.precedence)) for item in items})

    def reset_peer_state(self, link: str) -> list[RightId]:
        """Assume that the peer has lost all items. Return the rights that are published on the link."""
        for ranks in self._peer_ranks[link].values():
            ranks.clear()
        return list(self._peer_ranks[link])

    def list_missing_items(self, link: str, right_id: RightId, addressee: OfficeId | None = None) -> list[RecordItem]:
        """List the items that the link shares and the peer lacks.

        A request to the office `addressee` also carries the title, its contracts and that office's designation.
        """
        ranks = self._peer_ranks[link][right_id]
        shares = self._registers.neighbours.shared_groups_by_link[link]

        def should_send(item: RecordItem) -> bool:
            if is_shared(item.item_type, shares):
                return True
            if item.key == TITLE and (addressee is not None or TITLE not in ranks):
                return True
            if item.item_type == "recordals":
                return addressee is not None
            if item.item_type != "designation":
                return False
            return item.key in ranks or (bool(item.value) and item.content.designation.office == addressee)

        items = self._registers.shared_records[right_id].items.values()
        return [item for item in items if item.precedence > ranks.get(item.key, (0, "")) and should_send(item)]

    def split_into_updates(
        self, link: str, right_id: RightId, items: list[RecordItem], first_number: int, *, again: bool
    ) -> list[News]:
        """Split these items into one or more updates, which must get the outbox numbers from `first_number` on."""
        self.mark_known_to_peer(link, right_id, items)
        encoded = encode_items(items)
        chunks = [encoded[start : start + PIECE_BYTES] for start in range(0, len(encoded), PIECE_BYTES)] or [b""]

        # Each update names the previous one about the same undivided right, so that they are applied in order.
        undivided_id = right_id.partition("/")[0]
        previous_number = self._last_numbers.get((link, undivided_id), -1)
        updates = []
        for index, chunk in enumerate(chunks):
            updates.append(News(right_id, previous_number, index, len(chunks), chunk, again))
            previous_number = first_number + index
        self._last_numbers[link, undivided_id] = previous_number
        return updates


class PieceAssembler:
    """Reassembles record updates that were split into pieces. The pieces arrive in order."""

    __slots__ = ("_incomplete",)

    def __init__(self) -> None:
        self._incomplete: dict[tuple[str, RightId], list[bytes]] = {}

    def add(self, link: str, update: News) -> bytes | None:
        """Add a piece. Return the encoded items if it is the last one, otherwise None."""
        earlier_chunks = self._incomplete.pop((link, update.right), [])
        chunks = [*earlier_chunks, update.items] if update.piece else [update.items]
        if update.piece + 1 >= update.pieces:
            return b"".join(chunks)
        self._incomplete[link, update.right] = chunks
        return None
