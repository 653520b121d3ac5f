"""Read measured delays between offices, as a list of pairs or as a matrix.

    from,to,one_way_ms          ,EM,JP
    EM,JP,121.5                 EM,0,121.5
                                JP,121.5,0

Columns are found by name, in any order, and others are ignored. The name of the delay column, or the corner or title
of a matrix, gives the unit (default: milliseconds) and says whether the values are round trips, which are halved.
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from fractions import Fraction
from typing import Final, NamedTuple
from unicodedata import normalize

from ipchain.names import MILLISECOND, MINUTE, SECOND, Micros, OfficeId
from ipchain.problems import InvalidValue, Position, Problem, ScenarioError, Source, truncate
from ipchain.register_files.delimited import NumberReader, Table, TableRow, header_words, read_table
from ipchain.scenario.data.offices import names_of
from ipchain.scenario.yaml.guard import SCENARIO

_HEADER: Final = "from,to,one_way_ms"
_CODE: Final = re.compile(r"[A-Za-z]{2}|[A-Z][0-9]")
_FROM: Final = frozenset({"from", "source", "src", "origin", "sender"})
_TO: Final = frozenset({"to", "destination", "dest", "dst", "target", "receiver"})
_ROUND_TRIP: Final = re.compile(r"\b(?:rtts?|round ?trips?|pings?|two ?way)\b")
_ONE_WAY: Final = re.compile(r"\b(?:one ?way|owd)\b")
_AVERAGES: Final = frozenset({"avg", "average", "mean"})
_MEDIANS: Final = frozenset({"median", "p50"})
_NO_DELAY: Final = re.compile(
    r"\b(?:min(?:imum)?|max(?:imum)?|best|worst|p(?!50)\d+|m?dev|std?(?:dev)?|sd|var\w*|jitter|loss|count|samples|sent)\b"
)
_UNITS_NS: Final[Mapping[str, int]] = {
    **dict.fromkeys(("ms", "msec", "millis", "milliseconds"), 1_000 * MILLISECOND),
    **dict.fromkeys(("us", "\u03bcs", "usec", "micros", "microseconds"), 1_000),
    **dict.fromkeys(("ns", "nsec", "nanoseconds"), 1),
    **dict.fromkeys(("s", "sec", "secs", "seconds"), 1_000 * SECOND),
}
_NOT_MEASURED: Final = frozenset({"", "-", "--", "\u2013", "\u2014", "x", "na", "n/a", "#n/a", "nan", "null"})
_LOST: Final = frozenset({"lost", "timeout", "timed out", "*"})
_SAMPLES: Final = "With 'shape: measured', all rows of a pair are its samples."


class Samples(NamedTuple):
    """All measurements of one direction: the one-way delays in ascending order, and how many messages were lost."""

    delays_us: tuple[Micros, ...]
    lost: int

    @property
    def median_us(self) -> Micros:
        """The middle delay."""
        return self.delays_us[len(self.delays_us) // 2]

    @property
    def loss(self) -> Fraction:
        """The share of messages that was lost."""
        return Fraction(self.lost, self.lost + len(self.delays_us))


class _Measurement(NamedTuple):
    """One cell of delay. `label` holds the words that give its unit and direction."""

    row: TableRow
    sender: str
    receiver: str
    cell: str
    label: str


def read_delays(raw: bytes, name: str) -> Mapping[tuple[OfficeId, OfficeId], Micros]:
    """One-way delays by (sender, receiver). Raises ScenarioError with all errors; they call the table `name`."""
    table = _table(raw, name)
    numbers = NumberReader(table)
    problems: list[Problem] = []
    delays: dict[tuple[OfficeId, OfficeId], Micros] = {}
    for one in _measurements(table, problems):
        pair = OfficeId(one.sender.upper()), OfficeId(one.receiver.upper())
        read = _invalid_code(one.sender, table) or _invalid_code(one.receiver, table) or _delay_us(one, numbers)
        if isinstance(read, int) and delays.setdefault(pair, read) != read:
            said = f"the way from {pair[0]} to {pair[1]} stands twice"
            read = InvalidValue("E104", said, "take one of the two away", (_SAMPLES,))
        if isinstance(read, InvalidValue):
            problems.append(table.problem(one.row, read))
    if problems:
        raise ScenarioError(problems)
    return delays


def read_samples(raw: bytes, name: str) -> Mapping[tuple[OfficeId, OfficeId], Samples]:
    """Like `read_delays`, but a pair may have many rows, and a cell may say `lost`."""
    table = _table(raw, name)
    numbers = NumberReader(table)
    problems: list[Problem] = []
    delays: dict[tuple[OfficeId, OfficeId], list[Micros]] = {}
    lost: dict[tuple[OfficeId, OfficeId], list[TableRow]] = {}
    for one in _measurements(table, problems):
        pair = OfficeId(one.sender.upper()), OfficeId(one.receiver.upper())
        invalid, text = _invalid_code(one.sender, table) or _invalid_code(one.receiver, table), one.cell.casefold()
        if invalid is None and (text in _LOST or text.rpartition(" ")[0] in _LOST):
            lost.setdefault(pair, []).append(one.row)
        elif isinstance(read := invalid or _delay_us(one, numbers), InvalidValue):
            problems.append(table.problem(one.row, read))
        elif read is not None:
            delays.setdefault(pair, []).append(read)
    for pair, rows in lost.items():
        if pair not in delays:
            said = f"every message from {pair[0]} to {pair[1]} was lost, so that way has no delay"
            problems.append(table.problem(rows[0], InvalidValue("E302", said, "add a row with a delay")))
    if problems:
        raise ScenarioError(problems)
    return {pair: Samples(tuple(sorted(found)), len(lost.get(pair, ()))) for pair, found in delays.items()}


def _table(raw: bytes, name: str) -> Table:
    if len(raw) > SCENARIO.size_bytes:
        said = f"the table is too large: {len(raw):,} bytes; {SCENARIO.size_bytes >> 20} MiB are allowed"
        raise ScenarioError([Problem("E107", Position(Source(name, ()), 1, 1), said)])
    return read_table(raw, name, _pair_columns, _is_matrix, example=_HEADER)


def _measurements(table: Table, problems: list[Problem]) -> Iterator[_Measurement]:
    columns = _pair_columns(table.header.cells)
    return _list(table, *columns, problems) if columns else _matrix(table, problems)


def _pair_columns(header: Sequence[str]) -> tuple[int, int] | None:
    """The columns of sender and receiver: `from` or `source office`, but not `source ip`."""
    names = [
        " ".join(word for word in header_words(cell) if word not in {"office", "code", "node", "site"})
        for cell in header
    ]
    sender, receiver = (next((at for at, name in enumerate(names) if name in known), None) for known in (_FROM, _TO))
    return None if sender is None or receiver is None else (sender, receiver)


def _is_matrix(header: Sequence[str]) -> bool:
    codes = sum(bool(_CODE.fullmatch(cell)) for cell in header)
    others = [cell for cell in header if cell and not _CODE.fullmatch(cell)]
    return codes >= max(2, len(others)) and not any(cell[0].isdigit() for cell in others)


def _units_row(table: Table) -> TableRow | None:
    """The row under the header, if it holds only units."""
    first = table.rows[0] if table.rows else None
    return first if first and all(cell.strip("[]()%") in {*_UNITS_NS, "", "-"} for cell in first.cells) else None


def _data_rows(table: Table) -> list[TableRow]:
    """The rows without comments, and without the notes and totals below the last row that names an office."""
    rows = [row for row in table.rows[1 if _units_row(table) else 0 :] if not row.cells[0].startswith("#")]
    named = [at for at, row in enumerate(rows) if any(map(_CODE.fullmatch, row.cells))]
    return rows[: named[-1] + 1] if named else rows


def _list(table: Table, sender: int, receiver: int, problems: list[Problem]) -> Iterator[_Measurement]:
    units = _units_row(table) or TableRow(0, ())
    labels = [" ".join(header_words(f"{cell} {units.cell(at)}")) for at, cell in enumerate(table.header.cells)]
    delay = _delay_column(labels, table)
    unit = next((at for at, label in enumerate(labels) if label in {"unit", "units"}), len(labels))
    for row in _data_rows(table):
        if len(row.cells) > len(labels) or (len(row.cells) <= delay and row.cell(sender) != row.cell(receiver)):
            problems.append(_wrong_length(table, row, len(labels)))
        else:
            cell = row.cell(delay) and f"{row.cell(delay)} {row.cell(unit)}".strip()
            yield _Measurement(row, _plain(row.cell(sender)), _plain(row.cell(receiver)), cell, labels[delay])


def _delay_column(labels: Sequence[str], table: Table) -> int:
    """The best column of delays: one way before round trip, then a plain value before a mean before a median."""
    ranks = {}
    for at, label in enumerate(labels):
        words = set(label.split())
        if not _NO_DELAY.search(label) and (_ONE_WAY.search(label) or _ROUND_TRIP.search(label) or "delay" in words):
            ranks[at] = (
                not _ONE_WAY.search(label),
                not _ROUND_TRIP.search(label),
                bool(words & _MEDIANS),
                bool(words & _AVERAGES),
            )
    first = min(ranks.values(), default=None)
    best = [at for at, rank in ranks.items() if rank == first]
    if len(best) == 1:
        return best[0]
    if best:
        one, other = (truncate(table.header.cells[at]) for at in best[:2])
        invalid = InvalidValue("E208", f"both '{one}' and '{other}' can be the delay", "take one of the two away")
    else:
        said = "no column says whether it holds one-way delays or round trips"
        invalid = InvalidValue("E203", said, "name the column 'one_way_ms' or 'rtt_ms'")
    raise ScenarioError([table.problem(table.header, invalid)])


def _matrix(table: Table, problems: list[Problem]) -> Iterator[_Measurement]:
    """Rows are senders, unless the corner reads "to/from". The diagonal is ignored, and one triangle is enough."""
    rows, header = _data_rows(table), table.header.cells
    names = next((at for row in rows for at, cell in enumerate(row.cells) if _CODE.fullmatch(cell) and cell != "NA"), 0)
    if names >= len(header) or any(row.cell(names) == header[names] != "" for row in rows):
        header = (*header[:names], "", *header[names:])  # R leaves out the corner cell
    words = header_words(header[names])
    # In a title, "US" is an office and the "s" of "Monday's" no unit.
    titles = re.sub(
        r"\bUS\b|['\u2019]s\b",
        "",
        " ".join(cell for row in (*table.titles, _units_row(table)) if row for cell in row.cells),
    )
    label = " ".join((*words, *header_words(titles)))
    if _ONE_WAY.search(label) and _ROUND_TRIP.search(label):
        said = "the title speaks of one-way delays and of round trips"
        problems.append(table.problem(table.header, InvalidValue("E208", said, "take one of the two away")))
    is_transposed = bool(words) and words[0] in _TO and not _FROM.isdisjoint(words)
    for row in rows:
        if len(row.cells) > len(header):
            problems.append(_wrong_length(table, row, len(header)))
            continue
        office = row.cell(names)
        for at, (column, cell) in enumerate(zip(header, row.cells, strict=False)):
            if at != names and _CODE.fullmatch(column) and column.upper() != office.upper():
                ends = (column, office) if is_transposed else (office, column)
                yield _Measurement(row, *ends, cell, label)


def _wrong_length(table: Table, row: TableRow, columns: int) -> Problem:
    said = f"a line has {columns} values, this one {len(row.cells)}"
    return table.problem(
        row, InvalidValue("E203", said, f"write one value for each column of line {table.header.line}")
    )


def _plain(code: str) -> str:
    """A code in full-width letters, as East Asian keyboards type it, in ASCII."""
    plain = normalize("NFKC", code)
    return plain if _CODE.fullmatch(plain) else code


def _invalid_code(cell: str, table: Table) -> InvalidValue | None:
    if _CODE.fullmatch(cell):
        return None
    if table.is_encoding_guessed and not cell.isascii():
        return InvalidValue("E108", "this line is not UTF-8 text", "save the file as 'UTF-8'")
    code = names_of().get(cell.casefold())
    note = f"write '{code}'" if code else "write two capital letters"
    return InvalidValue("E401", f"'{truncate(cell)}' is no ST.3 code", note)


def _delay_us(one: _Measurement, numbers: NumberReader) -> Micros | InvalidValue | None:
    """The one-way delay, rounded to microseconds; None for a gap, and for an office's loopback."""
    text = one.cell.casefold()
    if text in _NOT_MEASURED:
        return None
    own_unit = max((unit for unit in _UNITS_NS if text.endswith(unit)), key=len, default="")
    number = numbers.read(text.removesuffix(own_unit).strip() or text)
    if isinstance(number, InvalidValue):
        return number
    unit = own_unit or next((unit for unit in _UNITS_NS if unit in one.label.split()), "ms")
    trips = 2 if _ROUND_TRIP.search(one.label) and not _ONE_WAY.search(one.label) else 1
    delay_us = round(number * _UNITS_NS[unit] / 1_000 / trips)
    if one.sender.upper() == one.receiver.upper():
        invalid = InvalidValue("E302", "an office has no delay to itself", "take the line away")
        return None if 0 <= delay_us < MILLISECOND else invalid
    return delay_us if 0 < delay_us <= MINUTE else InvalidValue("E302", "a delay is above 0 and at most 60 seconds")
