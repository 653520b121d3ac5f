"""Sort the events that one office reports for a block into the order of the block's entries.

An office first reports all entries of a block, and then its border events: the packets that it exchanged with other
ledgers. A checker that follows a title must see a packet before a sale that comes later in the same block.
"""

from typing import Final

from ipchain.foundation.trace import (
    EntryExecuted,
    Event,
    PacketHeld,
    PacketSent,
    PacketSettled,
    PacketTaken,
    ProofRefused,
)

CROSS_LEDGER_VERBS: Final = frozenset({"send", "take", "settle", "open", "release"})
"""The verbs of the entries that are followed by a border event of their own."""


class BlockEventOrderer:
    """Replaces each cross-ledger entry with its border event, and holds back later entries until that event arrives."""

    def __init__(self) -> None:
        self._waiting: list[EntryExecuted] = []

    def push(self, event: Event) -> list[Event]:
        """Add an event, and return the events that can now be passed on, in order.

        Push an `EntryExecuted` only if it concerns a right.
        """
        waiting = self._waiting
        if type(event) is EntryExecuted:
            if event.verb not in CROSS_LEDGER_VERBS and not waiting:
                return [event]
            if event.verb not in CROSS_LEDGER_VERBS or event.outcome not in {"refused", "repeated"}:
                waiting.append(event)
            return []

        ready: list[Event] = [event]
        if (
            waiting
            and isinstance(event, PacketSent | PacketHeld | PacketTaken | PacketSettled | ProofRefused)
            and event.entry == waiting[0].entry
        ):
            del waiting[0]
            while waiting and waiting[0].verb not in CROSS_LEDGER_VERBS:
                ready.append(waiting.pop(0))
        return ready
