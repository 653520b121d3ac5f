"""Enter existing rights at a running office, through its control socket.

An interrupted import is resumed by repeating it, and keeps no state of its own:

- Rights that the office's register already has are left out.
- An entry's reference is a digest of its contents, so one that is still pending is not submitted twice.
- The ledger refuses a whole entry if one of its rights exists. A refused entry is therefore split until each right is
  either in the register, or refused by itself.

A file with the import's progress would be wrong after a lost disk or an edited register.
"""

import asyncio
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from datetime import UTC, date, datetime
from itertools import count
from typing import Final

from ipchain.foundation.encoding import digest_of
from ipchain.foundation.names import OfficeId, RightId
from ipchain.node.control_client import ControlClient, RequestRefused
from ipchain.node.control_messages import RequestAccepted
from ipchain.node.control_readings import MAX_ITEMS
from ipchain.office.import_entries import ENTRY_BYTES, MAX_IN_FLIGHT_BYTES, pack_entries
from ipchain.office.obligations import SUSPENDED
from ipchain.rights.actions import Holding, Import, Particulars

NOT_DESIGNATED: Final = "not-designated"
"""The reason for a part whose right is not on the ledger, or does not await this office."""

_MAX_ENTRIES_IN_FLIGHT: Final = MAX_IN_FLIGHT_BYTES // ENTRY_BYTES
_RETRY_S: Final = 0.5


class LiveImport:
    """One import at the office of `client`.

    `on_progress` is called whenever the counts change. An entry may take `timeout_s`, after which `run` raises
    TimeoutError.
    """

    def __init__(
        self,
        client: ControlClient,
        particulars: Mapping[RightId, Particulars],
        on_progress: Callable[[LiveImport], None],
        timeout_s: int,
    ) -> None:
        self._client = client
        self._particulars = particulars
        self._on_progress = on_progress
        self._timeout_s = timeout_s
        self._waiting: deque[Import] = deque()
        self.entered_count = 0
        self.present_count = 0
        """The rights that another import has entered or submitted."""
        self.refusals: dict[RightId, str] = {}
        """The reason code for each right that was refused."""

    async def run(self, holdings: Sequence[Holding], per_entry: int | None, designated: OfficeId | None = None) -> None:
        """Enter the rights that the register lacks. With `designated`, they are that office's parts of other rights."""
        missing = await self._drop_present(holdings)
        if designated is not None:
            missing = [holding for holding in missing if await self._awaits_part(holding.right, designated)]
        self._waiting.extend(self._pack(missing, per_entry or len(missing)))
        self._on_progress(self)

        senders = [asyncio.create_task(self._send_waiting()) for _ in range(_MAX_ENTRIES_IN_FLIGHT)]
        try:
            await asyncio.gather(*senders)
        finally:
            for sender in senders:
                sender.cancel()
            await asyncio.gather(*senders, return_exceptions=True)

    async def _drop_present(self, holdings: Sequence[Holding]) -> list[Holding]:
        """Count the rights that the register has under their name, kind and number, and return the others."""
        present: set[tuple[RightId, str, str]] = set()
        for start in range(0, len(holdings), MAX_ITEMS):
            names = [holding.right for holding in holdings[start : start + MAX_ITEMS]]
            async with asyncio.timeout(self._timeout_s):
                page = await self._client.read_extracts(_get_today(), names)
            present.update((extract.right, extract.kind, extract.number) for extract in page.extracts)

        missing = [holding for holding in holdings if (holding.right, holding.kind, holding.number) not in present]
        self.present_count += len(holdings) - len(missing)
        return missing

    async def _awaits_part(self, right: RightId, office: OfficeId) -> bool:
        """Return whether the right awaits this office. If it were unknown, the part would become a right of its own."""
        async with asyncio.timeout(self._timeout_s):
            view = (await self._client.read(right, _get_today())).view
        if view is not None and office in view.awaiting:
            return True
        self.refusals[right] = NOT_DESIGNATED
        return False

    def _pack(self, holdings: Sequence[Holding], max_rights: int) -> list[Import]:
        return [entry for entry, _ in pack_entries(holdings, self._particulars, max_rights)] if holdings else []

    async def _send_waiting(self) -> None:
        while self._waiting:
            entry = self._waiting.popleft()
            async with asyncio.timeout(self._timeout_s):
                reason, was_submitted = await self._enter(entry)
            if reason == SUSPENDED:
                raise RequestRefused(reason, "it was suspended or expelled during the import")
            if reason:
                await self._split_refused(entry, reason)
            elif was_submitted:
                self.present_count += len(entry.holdings)
            else:
                self.entered_count += len(entry.holdings)
            self._on_progress(self)

    async def _split_refused(self, entry: Import, reason: str) -> None:
        missing = await self._drop_present(entry.holdings)
        if len(entry.holdings) == len(missing) == 1:
            self.refusals[missing[0].right] = reason
        else:
            self._waiting.extend(self._pack(missing, (len(missing) + 1) // 2))

    async def _enter(self, entry: Import) -> tuple[str, bool]:
        """Submit the entry and wait for its block.

        Return the reason code of a refusal or an empty string, and whether another import had submitted the entry.
        """
        fingerprint = digest_of(entry).hex()[:32]
        attempts = count(1)
        while True:
            reference = f"import/{fingerprint}/{next(attempts)}"
            receipt = await self._submit(reference, entry)
            # A reference keeps its first result, but the cause of an earlier refusal may be gone.
            if not (receipt.is_other or (receipt.was_in and receipt.refusal)):
                break
        if not receipt.is_in:
            return receipt.refusal, receipt.was_in

        while True:
            filing = await self._client.read_filing(reference, self._timeout_s)
            if filing is not None and filing.outcome != "pending":
                reason = filing.reason if filing.outcome == "refused" else ""
                return reason, receipt.was_in
            await asyncio.sleep(_RETRY_S)

    async def _submit(self, reference: str, entry: Import) -> RequestAccepted:
        """Submit the entry once the office has room for it."""
        while True:
            try:
                receipt = await self._client.hand_in(_get_today(), reference, entry, is_date_stated=False)
            except RequestRefused as refusal:
                if refusal.reason != "overloaded":
                    raise
            else:
                if receipt.refusal == "no-key":
                    raise RequestRefused(receipt.refusal, "it does not hold its valid event key")
                if receipt.refusal != "mempool-full":
                    return receipt
            await asyncio.sleep(_RETRY_S)


def _get_today() -> date:
    return datetime.now(UTC).date()
