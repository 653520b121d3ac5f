"""`ipchain import`: show what a scenario would take from the files of a register. Nothing is run."""

from collections import Counter
from collections.abc import Collection, Iterator, Sequence
from datetime import date
from pathlib import Path
from typing import Annotated, Final, Literal

import msgspec
from cyclopts import Parameter
from msgspec.structs import asdict

from ipchain.cli.exit_codes import Exit
from ipchain.cli.json_output import print_json
from ipchain.cli.options import PLAIN, Output, flag
from ipchain.errors import ComputerError, UsageError
from ipchain.names import OfficeId, PartyId, RightId
from ipchain.problems import InvalidValue, truncate
from ipchain.register_files.reading import Reading, open_points, read_register
from ipchain.register_files.records import (
    ENCODINGS,
    FIELDS,
    MOST_BYTES,
    NO_STATE,
    STATES,
    File,
    Hints,
    ParsedRight,
    UnreadableRegister,
)
from ipchain.rights.importing import part_of
from ipchain.rights.law import OfficeLaw, office_law
from ipchain.rights.legal_profile import Kind
from ipchain.rights.parts import as_of
from ipchain.scenario.completing.imported_names import holding_of, right_name
from ipchain.scenario.data.mapping_file import MAPPING, mapping_lines, with_mapping
from ipchain.scenario.data.offices import (
    INVENTED_CODES,
    invented_profile,
    known_codes,
    load_profile,
    names_of,
    real_codes,
)
from ipchain.scenario.files import data_files_in
from ipchain.scenario.reading.binding import write_fields
from ipchain.scenario.yaml.values import calendar_date
from ipchain.scenario.yaml.writing import format_inline_list, quoted
from ipchain.sentences.visible_text import escape_controls
from ipchain.suggestions import did_you_mean, format_short_list

_MOST_REFUSED: Final = 20
_EXAMPLES: Final = 3


def preview(
    *files: Annotated[str, Parameter(help="The tables, XML or JSON files, archives or folders of one register.")],
    office: Annotated[str, flag("--office", help="Whose register it is; its law gives the states.")] = "",
    calendar: Annotated[str, flag("--calendar", help="The legal date of the import (default: today).")] = "",
    column: Annotated[tuple[str, ...], flag("--column", help="FIELD=NAME: its column or path; repeatable.")] = (),
    ignore: Annotated[tuple[str, ...], flag("--ignore", help="A column that is not read; repeatable.")] = (),
    meaning: Annotated[tuple[str, ...], flag("--statuses", help="WORD=STATE: a status's meaning; repeatable.")] = (),
    dates: Annotated[Literal["day-first", "month-first"] | None, flag("--dates", help="The order in 01/02.")] = None,
    encoding: Annotated[str, flag("--encoding", help="Of text that is not Unicode, such as windows-1251.")] = "",
    owner: Annotated[str, flag("--owner", help="The owner of records that name none.")] = "",
    status: Annotated[str, flag("--status", help="The state of records that have no status.")] = "",
    kind: Annotated[str, flag("--kind", help="The kind of records that name none (default: trade-mark).")] = "",
    kinds: Annotated[tuple[str, ...], flag("--kinds", help="WORD=KIND: a kind's meaning; repeatable.")] = (),
    separator: Annotated[str, flag("--owner-separator", help="The text between owners in one cell, or none.")] = "",
    address: Annotated[Literal["yes", "no"] | None, flag("--owner-address", help="Cut addresses off names.")] = None,
    owners: Annotated[tuple[str, ...], flag("--owners", help="TEXT=NAME;NAME: whom a text means; repeatable.")] = (),
    unclear: Annotated[
        Literal["refuse", "take"] | None, flag("--unclear-owners", help="For records with unclear owners.")
    ] = None,
    records: Annotated[str, flag("--records", help="The path of the records in XML or JSON.")] = "",
    mapping: Annotated[str, flag("--mapping", help="A mapping file, or a shipped one such as euipo-trademarks.")] = "",
    write_mapping: Annotated[str, flag("--write-mapping", help="Write the guess into this new file, and stop.")] = "",
    output: Output = PLAIN,
) -> Exit:
    """Show which rights a scenario would take from the files of a register, and which not."""
    if not files:
        raise UsageError("name the files of a register: ipchain import marks.csv")
    own = Hints(
        columns=tuple(
            (_one_of("field", field, FIELDS), name) for field, name in _pairs("--column", column, first=True)
        ),
        ignore=ignore,
        statuses=tuple(
            (word, _one_of("state", state, (*STATES, NO_STATE))) for word, state in _pairs("--statuses", meaning)
        ),
        dates=dates or "",
        encoding=encoding and _one_of("encoding", encoding.lower(), ENCODINGS),
        owner=owner.strip(),
        status=status and _one_of("state", status, STATES),
        kind=kind and _one_of("kind", kind, [one.value for one in Kind]),
        kinds=tuple((word, _one_of("kind", one, [k.value for k in Kind])) for word, one in _pairs("--kinds", kinds)),
        records=records,
        owner_separator=separator.strip(),
        owner_address=None if address is None else address == "yes",
        owners=tuple((text, tuple(map(str.strip, names.split(";")))) for text, names in _pairs("--owners", owners)),
        unclear_owners=unclear or "",
    )
    hints = with_mapping(own, mapping, lambda name: next(_read([name]))[1]) if mapping else own
    today = calendar_date(calendar) if calendar else date.today()  # noqa: DTZ011 - the user's own day
    if isinstance(today, InvalidValue):
        raise UsageError(f"--calendar: {today.message}; {today.note}")
    code, law = _law(office)
    if write_mapping:
        _write(Path(write_mapping), mapping_lines(open_points(tuple(_read(files)), hints, law, today, code), hints))
        if output.json:
            print_json(msgspec.json.encode({"mapping": write_mapping}))
        elif not output.quiet:
            print(escape_controls(f"Wrote a guess. Correct it, then import with --mapping {write_mapping}"))
        return Exit.HELD
    reading = read_register(tuple(_read(files)), hints, law, today, office=code)
    states = [_state(taken, law, today) for taken in reading.taken]
    if output.json:
        print_json(_document(reading, states, code, today))
    elif not output.quiet or reading.refused:
        every = output.verbose > 0
        lines = _refused(reading, every=every) if output.quiet else _lines(reading, states, code, today, every=every)
        for line in (*lines, *(() if output.quiet else _next_steps(reading, files, own, mapping, code, today))):
            print(escape_controls(line))
    return Exit.NOT_HELD if reading.refused else Exit.HELD


def _write(path: Path, lines: Iterator[str]) -> None:
    if not path.suffix or path.exists():
        raise UsageError(f"--write-mapping needs a new file such as marks.mapping.yaml, not '{truncate(str(path))}'")
    try:
        path.write_text("".join(f"{escape_controls(line)}\n" for line in lines), encoding="utf-8")
    except OSError as error:
        raise ComputerError(f"{path}: {error.strerror or 'cannot be written'}") from error


def _pairs(name: str, texts: Sequence[str], *, first: bool = False) -> Iterator[tuple[str, str]]:
    """`first`: split at the first `=`, because the text after it is the user's."""
    for text in texts:
        left, _, right = text.partition("=") if first else text.rpartition("=")
        if not left.strip() or not right.strip():
            raise UsageError(f"{name}: '{truncate(text)}' needs a text on both sides of '='")
        yield left.strip(), right.strip()


def _one_of(noun: str, word: str, known: Collection[str]) -> str:
    if word not in known:
        raise UsageError(
            f"there is no {noun} '{truncate(word)}'; {did_you_mean(word, known) or format_short_list(known, 30)}"
        )
    return word


def _law(office: str) -> tuple[str, OfficeLaw]:
    """Without an office, the law of the invented ones counts."""
    code = names_of().get(office.strip().casefold()) or office.strip().upper()
    if not code or code in INVENTED_CODES:
        return code, office_law(invented_profile(INVENTED_CODES[0], "", min(known_codes())).legal)
    return code, office_law(load_profile(OfficeId(_one_of("office", code, real_codes()))).legal)


def _read(names: Sequence[str]) -> Iterator[File]:
    left = MOST_BYTES
    for name in dict.fromkeys(names):
        for path in [Path(name, inner) for inner in data_files_in(Path(name))] or [Path(name)]:
            if not path.is_file():
                raise UsageError(
                    f"there is no {'table or XML file in' if path.is_dir() else 'file'} '{truncate(name)}'"
                )
            left -= path.stat().st_size
            if left < 0:
                raise UnreadableRegister(f"the register has more than {MOST_BYTES >> 20} MiB", "take a part of it")
            try:
                yield path.as_posix().encode(errors="replace").decode(), path.read_bytes()
            except OSError as error:
                raise ComputerError(f"{path}: {error.strerror or 'cannot be read'}") from error


def _state(taken: ParsedRight, law: OfficeLaw, today: date) -> str:
    """The state that the register shows on this day: an expiry date can say more than the status."""
    if taken.expires and taken.expires > today:
        return taken.state
    holding = holding_of(taken, RightId(""), PartyId, law.office, ())
    return as_of(part_of(holding, law.office, law.kinds[Kind(taken.kind)], today), today).state.value


def _document(reading: Reading, states: Sequence[str], office: str, today: date) -> bytes:
    taken = [
        {**asdict(one), "state": state, "right": right_name(office, one) if office else None}
        for one, state in zip(reading.taken, states, strict=True)
    ]
    lists = {"refused": reading.refused, "repeated": reading.repeated, "taken": taken}
    head = {"office": office or None, "calendar": today, "records": sum(map(len, lists.values()))}
    counts = {f"{name}_count": len(rows) for name, rows in lists.items()}
    return msgspec.json.encode({**head, **counts, "files": reading.files, "notes": reading.notes, **lists})


def _lines(reading: Reading, states: Sequence[str], office: str, today: date, *, every: bool) -> Iterator[str]:
    taken, refused, repeated = len(reading.taken), len(reading.refused), len(reading.repeated)
    yield (
        f"{taken:,} of {taken + refused:,} records would be taken"
        + (f", {refused:,} not ({refused / (taken + refused):.1%})." if refused else ".")
        + (f" {repeated:,} more only repeat{'s' if repeated == 1 else ''} an earlier one." if repeated else "")
    )
    for file in reading.files[: None if every else 10]:
        yield from ("", f"Columns of {file.name}")
        width = max((len(truncate(name, 100)) for name in file.columns), default=0)
        yield from (f"  {truncate(name, 100):<{width}}  {field}" for name, field in file.columns.items())
        if file.unused:
            yield f"  not used: {format_short_list(map(truncate, file.unused), 30)}"
    if taken:
        yield from ("", f"Taken, as of {today}")
        words: dict[str, dict[str, None]] = {}
        for one, state in zip(reading.taken, states, strict=True):
            words.setdefault(state, {})[one.status] = None
        for state, count in Counter(states).most_common():
            said = format_short_list((f"'{truncate(word)}'" for word in words[state] if word), 5)
            yield f"  {count:>7,}  {state:<12} {f'from {said}' if said else ''}".rstrip()
        kinds = Counter(one.kind for one in reading.taken).most_common()
        yield f"  by kind: {', '.join(f'{count:,} {kind}' for kind, count in kinds)}"
        yield from _owners(reading.taken) if taken > _EXAMPLES else ()
        yield from ("", "Rights" if every else "For example")
        for one, state in list(zip(reading.taken, states, strict=True))[: None if every else _EXAMPLES]:
            yield f"  {_right(one, state, office)}"
    if reading.notes:
        yield from ("", "Check")
        yield from (f"  {note}" for note in reading.notes)
    if refused:
        yield from ("", "Not taken")
        yield from _refused(reading, every=every)


def _owners(taken: Sequence[ParsedRight]) -> Iterator[str]:
    """The extremes, which show a wrong column, a name that is cut in two, and a list that is taken for one name."""

    def names(texts: Sequence[str]) -> str:
        return format_short_list((f"'{truncate(text, 100)}'" for text in texts), 6)

    counts = Counter(name for one in taken for name in one.owners)
    by_length = sorted(counts, key=len)
    yield from ("", f"Owners: {len(counts):,}")
    yield f"  most rights  {', '.join(f'{names([name])} ({count:,})' for name, count in counts.most_common(_EXAMPLES))}"
    if len(counts) > _EXAMPLES:
        yield f"  shortest     {names(by_length[:_EXAMPLES])}"
        yield f"  longest      {names(by_length[-1:])}"
    if shared := [one for one in taken if one.owners[1:]]:
        most = max(shared, key=lambda one: len(one.owners))
        yield f"  co-owned     {len(shared):,}, such as {most.number} by {names(most.owners)}"


def _right(one: ParsedRight, state: str, office: str) -> str:
    days = {"filed": one.filed, "registered": one.registered, "expires": one.expires, "fee due": one.fee_due}
    facts = (
        f"'{truncate(one.words)}'" if one.words else "",
        f"{one.kind}, {state}",
        f"of {' and '.join(map(truncate, one.owners))}",
        f"classes {' '.join(map(str, one.classes))}" if one.classes else "",
        *(f"{name} {day}" for name, day in days.items() if day),
        f"also at {' '.join(one.territory)}" if one.territory else "",
        *(f"licensed to {truncate(licence.licensee)}" for licence in one.licences),
        *(f"pledged to {truncate(pledge.pledgee)}" for pledge in one.pledges),
        *(f"priority {claim.filed}" for claim in one.priorities),
        *(f"based on {mark.office} {truncate(mark.number)}" for mark in one.basic_marks),
    )
    return f"{right_name(office, one) if office else one.number}  {', '.join(filter(None, facts))}"


def _refused(reading: Reading, *, every: bool) -> Iterator[str]:
    """The first rows of each cause come first, so that one cause does not hide the others."""
    seen: Counter[tuple[str, str]] = Counter()
    order = []
    for at, one in enumerate(reading.refused):
        cause = (one.field, one.why if one.field == "owner" else one.remedy)
        seen[cause] += 1
        order.append((seen[cause], at))
    shown = sorted(at for _, at in sorted(order)[: None if every else _MOST_REFUSED])
    yield from (f"  {reading.refused[at]}" for at in shown)
    if len(order) > len(shown):
        yield f"  and {len(order) - len(shown):,} more; -v or --json lists all"


def _beside(path: Path) -> str:
    """How a scenario names a file: from the working folder if it lies below that, else from the file's own."""
    return path.resolve().name if path.is_absolute() or ".." in path.parts else path.as_posix()


def _next_steps(
    reading: Reading, files: Sequence[str], hints: Hints, mapping: str, office: str, today: date
) -> Iterator[str]:
    said = {
        "files": format_inline_list([_beside(Path(name)) for name in files]),
        "mapping": mapping and quoted(_beside(Path(mapping))),
        **write_fields(MAPPING.fields, hints),
        "unreadable": "skip" if reading.refused else "",
    }
    yield from ("", "In a scenario beside the files")
    yield from (f"  calendar: {today}", "  holdings:", f"    {office or 'OFFICE'}:")
    yield from (f"      {key}: {text}" for key, text in said.items() if text)
