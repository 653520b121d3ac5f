"""Answers the control socket's requests for rights, filings and blocks.

No answer takes longer on a longer ledger. A filing or a block is told only once it is on disk, so a crash changes no
answer.
"""

import asyncio
from collections.abc import Callable
from datetime import date
from typing import Final, assert_never

from msgspec import Struct

from ipchain.names import Height, OfficeId, RightId
from ipchain.node.control_messages import (
    BlocksTold,
    BlockTold,
    EntryTold,
    FilingTold,
    ReadBlocks,
    ReadExtracts,
    ReadFiling,
    Reading,
    ReadRight,
    ReadRights,
    RegisterPage,
    RightsTold,
    RightTold,
)
from ipchain.node.host import AsyncOfficeHost
from ipchain.office.office import Office
from ipchain.rights.right import Right
from ipchain.trace import BlockCommitted, EntryExecuted, Event, OfficeStarted

MOST_ITEMS: Final = 500
"""Rights or blocks in one reply."""

ENOUGH_BYTES: Final = 256 * 1024
"""No further block joins a reply whose entries are so long."""

LONGEST_WAIT_MS: Final = 60_000

MOST_WAITING: Final = 10_000
"""Further requests are answered at once, as if their wait were over."""

Reply = Callable[[Struct], None]


class Readings:
    """The requests that wait for an entry or a block. `notice` must get every event of the office."""

    def __init__(self) -> None:
        self._durable: Height = 0
        self._waiting: dict[str | Height, dict[Callable[[], None], asyncio.TimerHandle]] = {}
        """By the reference or the height that they wait for, each with the timer that ends its wait."""
        self._count = 0

    def notice(self, event: Event) -> None:
        """Answer those who wait for this event. An office reports its events when they are durable."""
        if isinstance(event, BlockCommitted | OfficeStarted):
            self._durable = event.height
            self._wake(event.height)
        elif isinstance(event, EntryExecuted) and event.signer == event.office:
            self._wake(event.reference)

    def answer(self, me: OfficeId, host: AsyncOfficeHost, asked: Reading, reply: Reply) -> None:
        """Reply now, or when the wait is over."""
        office = host.office
        match asked:
            case ReadRight(call, name, day):
                reply(right_told(call, office, name, nearest(day)))
            case ReadRights(call, day, first, count, text):
                names, following = office.registers.page(first, min(count, MOST_ITEMS), text)
                reply(RightsTold(call, tuple(right_told(call, office, one, nearest(day)) for one in names), following))
            case ReadExtracts(call, day, rights):
                on = max(nearest(day), office.registers.today)
                reply(RegisterPage(call, on, tuple(office.registers.extracts_named(rights[:MOST_ITEMS], me, on))))
            case ReadFiling(_, reference, wait_ms):
                is_pending = office.outcome(reference) is None
                self._after(reference, wait_ms if is_pending else 0, lambda: self._tell_filing(host, asked, reply))
            case ReadBlocks(_, first, _, wait_ms):
                self._after(first, wait_ms if first > self._durable else 0, lambda: reply(self._blocks(office, asked)))
            case _:
                assert_never(asked)

    def _tell_filing(self, host: AsyncOfficeHost, asked: ReadFiling, reply: Reply) -> None:
        told = FilingTold(asked.call, host.office.filed(asked.reference))
        if told.entry is not None and 0 < told.entry.height <= self._durable:
            reply(told)
        else:
            host.when_durable(lambda _at: reply(told))

    def _blocks(self, office: Office, asked: ReadBlocks) -> BlocksTold:
        blocks: list[BlockTold] = []
        size_bytes = 0
        for height in range(max(1, asked.first), self._durable + 1)[: min(asked.count, MOST_ITEMS)]:
            block = office.decisions.chain.at(height)
            entries = tuple(office.listed(height, *one) for one in enumerate(block.batch.entries))
            blocks.append(BlockTold(block.header, entries))
            if (size_bytes := size_bytes + sum(len(one.body) for one in entries)) > ENOUGH_BYTES:
                break
        return BlocksTold(asked.call, self._durable, tuple(blocks))

    def _after(self, awaited: str | Height, wait_ms: int, then: Callable[[], None]) -> None:
        def give_up() -> None:
            self._count -= 1
            del self._waiting[awaited][then]
            if not self._waiting[awaited]:
                del self._waiting[awaited]
            then()

        if wait_ms and self._count < MOST_WAITING:
            self._count += 1
            timer = asyncio.get_running_loop().call_later(min(wait_ms, LONGEST_WAIT_MS) / 1000, give_up)
            self._waiting.setdefault(awaited, {})[then] = timer
        else:
            then()

    def _wake(self, awaited: str | Height) -> None:
        for then, timer in self._waiting.pop(awaited, {}).items():
            self._count -= 1
            timer.cancel()
            then()


def nearest(day: int) -> date:
    """The date with this ordinal, or the nearest that there is."""
    return date.fromordinal(min(max(1, day), date.max.toordinal()))


def right_told(call: int, office: Office, name: RightId, asked: date) -> RightTold:
    """The right by the office's own copy, on the day asked for or on the registers' own, whichever is later."""
    on = max(asked, office.registers.today)
    right, view = office.registers.right(name), office.view(name, on)
    entries = () if right is None else tuple(_entry(right, part.office, on) for part in right.parts_on(on))
    return RightTold(call, office.height, on, view, entries)


def _entry(right: Right, office: OfficeId, on: date) -> EntryTold:
    part = right.part(office, on)
    assert part is not None
    return EntryTold(
        office, part.state.value, part.stays[-1].since, part.filed_on, part.opposable_until, part.expires_on
    )
