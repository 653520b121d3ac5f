"""Answers the control socket's requests for rights, filings and blocks.

No answer takes longer on a longer ledger. A filing or a block is reported only once it is on disk, so a crash changes
no answer.
"""

import asyncio
from collections.abc import Callable
from datetime import date
from typing import Final, assert_never

from msgspec import Struct

from ipchain.foundation.names import Height, OfficeId, RightId
from ipchain.foundation.trace import BlockCommitted, EntryExecuted, Event, OfficeStarted
from ipchain.node.control_messages import (
    BlockInfo,
    BlocksReply,
    FilingReply,
    ReadBlocks,
    ReadExtracts,
    ReadFiling,
    ReadRequest,
    ReadRight,
    ReadRights,
    RegisterEntryInfo,
    RegisterPage,
    RightsReply,
    RightTold,
)
from ipchain.node.host import AsyncOfficeHost
from ipchain.office.office import Office
from ipchain.office.state import ReplicatedState
from ipchain.office.used_references import ListedEntry
from ipchain.rights.records.family import walk_family
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.rights.records.status import find_known_start, find_status

MAX_ITEMS: Final = 500
"""The limit of rights or blocks in one reply."""

FULL_REPLY_BYTES: Final = 256 * 1024
"""No further block is added once a reply's entries exceed this size."""

MAX_WAIT_MS: Final = 60_000

MAX_WAITING: Final = 10_000
"""Further requests are answered at once, as if their wait were over."""

Reply = Callable[[Struct], None]


class ReadRequestHandler:
    """Answers read requests, which may wait for an entry or a block.

    `handle_event` must get every event of the office.
    """

    def __init__(self, restored_heights: tuple[Height, ...] = ()) -> None:
        self._restored_heights = restored_heights
        self._durable_height: Height = 0
        self._pending_replies: dict[str | Height, dict[Callable[[], None], asyncio.TimerHandle]] = {}
        """By the reference or the height that they wait for, each with the timer that ends its wait."""
        self._pending_count = 0

    def handle_event(self, event: Event) -> None:
        """Answer the requests that wait for this event. An office reports its events when they are durable."""
        if isinstance(event, BlockCommitted | OfficeStarted):
            self._durable_height = event.height
            self._wake(event.height)
        elif isinstance(event, EntryExecuted) and event.signer == event.office:
            self._wake(event.reference)

    def answer(self, me: OfficeId, host: AsyncOfficeHost, request: ReadRequest, reply: Reply) -> None:
        """Reply now, or when the wait is over."""
        office = host.office
        match request:
            case ReadRight(call, name, day):
                reply(build_right_reply(call, office.state, office.height, name, clamp_to_date(day)))
            case ReadRights(call, day, first, count, text):
                names, following = office.registers.list_page(first, min(count, MAX_ITEMS), text)
                on = clamp_to_date(day)
                page = tuple(build_right_reply(call, office.state, office.height, name, on) for name in names)
                reply(RightsReply(call, page, following))
            case ReadExtracts(call, day, rights):
                on = max(clamp_to_date(day), office.registers.today)
                absences = office.state.doubts.list_gaps(rights[:MAX_ITEMS])
                extracts = office.registers.build_named_extracts(rights[:MAX_ITEMS], me, on, absences)
                reply(RegisterPage(call, on, tuple(extracts)))
            case ReadFiling(_, reference, wait_ms):
                is_pending = office.find_refusal_reason(reference) is None
                self._wait_for(
                    reference, wait_ms if is_pending else 0, lambda: self._reply_with_filing(host, request, reply)
                )
            case ReadBlocks(_, first, _, wait_ms):
                self._wait_for(
                    first,
                    wait_ms if first > self._durable_height else 0,
                    lambda: reply(self._read_blocks(office, request)),
                )
            case _:
                assert_never(request)

    def _reply_with_filing(self, host: AsyncOfficeHost, request: ReadFiling, reply: Reply) -> None:
        response = FilingReply(request.call, host.office.find_filed_entry(request.reference))
        if response.entry is not None and 0 < response.entry.height <= self._durable_height:
            reply(response)
        else:
            host.call_when_durable(lambda _at: reply(response))

    def _read_blocks(self, office: Office, request: ReadBlocks) -> BlocksReply:
        blocks: list[BlockInfo] = []
        size_bytes = 0
        for height in range(max(1, request.first), self._durable_height + 1)[: min(request.count, MAX_ITEMS)]:
            block = _build_block_info(office, height)
            blocks.append(block)
            size_bytes += sum(len(entry.body) for entry in block.entries)
            if size_bytes > FULL_REPLY_BYTES:
                break
        return BlocksReply(request.call, self._durable_height, tuple(blocks), self._restored_heights)

    def _wait_for(self, awaited: str | Height, wait_ms: int, callback: Callable[[], None]) -> None:
        def give_up() -> None:
            self._pending_count -= 1
            del self._pending_replies[awaited][callback]
            if not self._pending_replies[awaited]:
                del self._pending_replies[awaited]
            callback()

        if wait_ms and self._pending_count < MAX_WAITING:
            self._pending_count += 1
            timer = asyncio.get_running_loop().call_later(min(wait_ms, MAX_WAIT_MS) / 1000, give_up)
            self._pending_replies.setdefault(awaited, {})[callback] = timer
        else:
            callback()

    def _wake(self, awaited: str | Height) -> None:
        for callback, timer in self._pending_replies.pop(awaited, {}).items():
            self._pending_count -= 1
            timer.cancel()
            callback()


def _build_block_info(office: Office, height: Height) -> BlockInfo:
    block = office.decisions.chain.get_block(height)
    entries = []
    skipped_indexes = []
    for index, entry in enumerate(block.batch.entries):
        listed_entry = office.results.build_listed_entry(height, index, entry)
        if listed_entry.outcome == "skipped":
            listed_entry = ListedEntry(entry.body)
            skipped_indexes.append(index)
        entries.append(listed_entry)
    return BlockInfo(block.header, tuple(entries), tuple(skipped_indexes))


def clamp_to_date(day: int) -> date:
    """Return the date with this ordinal, clamped to the range of valid dates."""
    return date.fromordinal(min(max(1, day), date.max.toordinal()))


def build_right_reply(call: int, state: ReplicatedState, height: Height, name: RightId, day: date) -> RightTold:
    """Describe a right as of this day, or the registers' current day if that is later."""
    registers = state.registers
    on = max(day, registers.today)
    right = registers.right(name)
    entries = () if right is None else tuple(_build_register_entry(right, part) for part in right.list_parts_on(on))
    divisions = tuple(member.id for member in walk_family(name, registers.right) if member.id != name)
    return RightTold(call, height, on, state.doubts.build_view(name, on), entries, divisions)


def _build_register_entry(right: Right, part: RegisterPart) -> RegisterEntryInfo:
    status = find_status(right, part)
    return RegisterEntryInfo(
        office=part.office,
        state=status.state.value,
        since=find_known_start(part),
        filed_on=part.known_filing_date,
        opposable_until=status.last_day_to_oppose,
        expires_on=status.last_day_of_term,
        grace_until=status.last_day_of_grace,
        last_day=status.last_day,
        classes=status.classes,
        number=part.number,
    )
