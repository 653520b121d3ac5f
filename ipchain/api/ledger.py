"""One office's replica of the ledger at the end of a run: `result.ledger("AU").entries()`.

For what the entries did to a right, see `ipchain.api.right`; for a replica at an earlier time, `ipchain.api.moment`.
"""

from collections.abc import Iterator, Sequence
from datetime import date
from typing import Final

from markupsafe import Markup

from ipchain.api.table import Table
from ipchain.errors import EncodingError
from ipchain.foundation.names import Micros, OfficeId
from ipchain.foundation.trace import EntryExecuted, EntrySkipped, Event
from ipchain.foundation.trace.copies import expand_copies
from ipchain.ledger.transaction import SignedTransaction
from ipchain.office.messages import BlockRecord
from ipchain.report import tables
from ipchain.report.tables import Column, Value
from ipchain.rights.records.entry_reader import parse_entry

_BLOCK_COLUMNS: Final = (
    Column("height", "whole", "block height, from 1"),
    Column("block", "text", "SHA-256 of the header"),
    Column("proposer", "text", "the office that proposed it"),
    Column("ledger_time_us", "whole", "ledger time of the block"),
    Column("entries", "whole", "how many entries it has"),
    Column("state_root", "text", "digest of the registers after it"),
    Column("certified", "yes-no", "it has a quorum certificate"),
)
_ENTRY_COLUMNS: Final = (
    Column("height", "whole", "block height, from 1"),
    Column("index", "whole", "index in the block, from 0"),
    Column("office", "text", "who signed it"),
    Column("number", "whole", "the office's own number for it"),
    Column("verb", "text", "register, assign, propose, ..."),
    Column("reference", "text", "the step's id, or load/office/number"),
    Column("right", "text", "the right or motion it is about"),
    Column("outcome", "text", "final, refused, pending, repeated, skipped; empty: never executed here within the run"),
    Column("reason", "text", "code of the refusal"),
    Column("legal_date", "text", "the legal date it was signed with, ISO 8601"),
    Column("entry", "text", "SHA-256 of the entry"),
    Column("rights", "text", "the divisions that it wrote, with '; ' between them; empty: at most `right`"),
)


class Ledger:
    """The blocks on one office's disk at the end of the run, as `Result.ledger` returns them."""

    __slots__ = ("_blocks", "_executed", "_office")

    def __init__(
        self, office: OfficeId, blocks: Sequence[BlockRecord], records: Sequence[tuple[Micros, Event]]
    ) -> None:
        """Combine the office's blocks with the outcomes of their entries from the trace.

        Args:
            office: The code of the office.
            blocks: Its blocks, in order.
            records: The events of the run, each with its time.
        """
        self._office = office
        self._blocks = blocks
        self._executed = {
            (event.height, event.index): event
            for _, event in expand_copies(records, (office,))
            if isinstance(event, EntryExecuted | EntrySkipped) and event.office == office
        }

    @property
    def office(self) -> str:
        """The code of the office that holds this replica."""
        return self._office

    @property
    def height(self) -> int:
        """The number of blocks."""
        return len(self._blocks)

    @property
    def head(self) -> str:
        """The SHA-256 digest of the newest block's header, in hexadecimal; empty if there are no blocks."""
        return self._blocks[-1].header.digest.hex() if self._blocks else ""

    def blocks(self) -> Table:
        """Tabulate the blocks, one row each."""
        rows = tuple(
            (
                block.header.height,
                block.header.digest.hex(),
                block.batch.proposer,
                block.header.time,
                len(block.batch.entries),
                block.header.state_root.hex(),
                block.proof is not None,
            )
            for block in self._blocks
        )
        return Table(tables.Table("blocks", f"block of {self.office}'s copy", _BLOCK_COLUMNS, rows))

    def entries(self) -> Table:
        """Tabulate the entries, one row each, in the order of the ledger."""
        rows = tuple(self._build_entry_rows())
        return Table(tables.Table("entries", f"entry of {self.office}'s copy", _ENTRY_COLUMNS, rows))

    def _build_entry_rows(self) -> Iterator[tuple[Value, ...]]:
        for block in self._blocks:
            for index, entry in enumerate(block.batch.entries):
                height = block.header.height
                event = self._executed.get((height, index))
                outcome = _describe_outcome(entry, event)
                rights = "; ".join(event.rights) if isinstance(event, EntryExecuted) else ""
                office, number, verb, reference, legal_date = _decode_entry(entry)
                yield (height, index, office, number, verb, reference, *outcome, legal_date, entry.digest.hex(), rights)

    def __len__(self) -> int:
        return len(self._blocks)

    def __dir__(self) -> list[str]:
        return ["blocks", "entries", "head", "height", "office"]

    def __repr__(self) -> str:
        entry_count = sum(len(block.batch.entries) for block in self._blocks)
        return f"Ledger({self.office}: {self.height} blocks, {entry_count} entries, head {self.head[:12]})"

    def _repr_html_(self) -> Markup:
        return self.entries()._repr_html_()


def _describe_outcome(entry: SignedTransaction, event: EntryExecuted | EntrySkipped | None) -> tuple[str, str, str]:
    """Return the right, outcome and reason. All are empty if the office has not reported this position."""
    if event is None:
        return "", "", ""
    if isinstance(event, EntrySkipped):
        return parse_entry(entry).right, "skipped", ""
    return event.right, event.outcome, event.reason


def _decode_entry(entry: SignedTransaction) -> tuple[str, int | None, str, str, str]:
    """Return the office, number, verb, reference and legal date. All are empty if the entry cannot be decoded."""
    try:
        content = entry.content
    except EncodingError:
        return "", None, "", "", ""

    ordinal = content.legal_date
    is_valid_date = date.min.toordinal() <= ordinal <= date.max.toordinal()
    legal_date = date.fromordinal(ordinal).isoformat() if is_valid_date else ""
    return content.office, content.number, content.kind, content.reference, legal_date
