"""`ipchain import`: preview which rights a scenario would import from the files of a register. Nothing is run."""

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
from ipchain.cli.options import DEFAULT_OUTPUT, OutputOptions, flag
from ipchain.errors import ComputerError, UsageError
from ipchain.names import OfficeId, PartyId, RightId
from ipchain.problems import InvalidValue, truncate
from ipchain.register_files.reading import ImportResult, read_register, survey_register
from ipchain.register_files.records import (
    ENCODINGS,
    FIELDS,
    MAX_REGISTER_BYTES,
    NO_STATE,
    STATES,
    File,
    Hints,
    ParsedRight,
    UnreadableRegister,
)
from ipchain.rights.importing import build_imported_part
from ipchain.rights.law import OfficeLaw, build_office_law
from ipchain.rights.legal_profile import Kind
from ipchain.rights.parts import advance_part
from ipchain.scenario.completing.imported_names import build_holding, name_imported_right
from ipchain.scenario.data.mapping_file import MAPPING, draft_mapping_file, with_mapping
from ipchain.scenario.data.offices import (
    INVENTED_CODES,
    build_invented_profile,
    index_office_names,
    list_offices_with_file,
    list_real_offices,
    load_profile,
)
from ipchain.scenario.files import list_data_files
from ipchain.scenario.reading.binding import write_fields
from ipchain.scenario.yaml.values import parse_date
from ipchain.scenario.yaml.writing import format_inline_list, quote_if_needed
from ipchain.sentences.visible_text import escape_controls
from ipchain.suggestions import did_you_mean, format_short_list

_MAX_REFUSALS_LISTED: Final = 20
_MAX_FILES_LISTED: Final = 10
_EXAMPLE_COUNT: Final = 3
_KIND_NAMES: Final = tuple(kind.value for kind in Kind)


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
    output: OutputOptions = DEFAULT_OUTPUT,
) -> Exit:
    """Show which rights a scenario would take from the files of a register, and which not."""
    if not files:
        raise UsageError("name the files of a register: ipchain import marks.csv")

    # The options are validated in this order, and the first invalid one is reported.
    option_hints = Hints(
        columns=_parse_columns(column),
        ignore=ignore,
        statuses=_parse_meanings("--statuses", meaning, "state", (*STATES, NO_STATE)),
        dates=dates or "",
        encoding=encoding and _require_one_of("encoding", encoding.lower(), ENCODINGS),
        owner=owner.strip(),
        status=status and _require_one_of("state", status, STATES),
        kind=kind and _require_one_of("kind", kind, _KIND_NAMES),
        kinds=_parse_meanings("--kinds", kinds, "kind", _KIND_NAMES),
        records=records,
        owner_separator=separator.strip(),
        owner_address=None if address is None else address == "yes",
        owners=_parse_owners(owners),
        unclear_owners=unclear or "",
    )
    hints = with_mapping(option_hints, mapping, _read_mapping_file) if mapping else option_hints
    today = parse_date(calendar) if calendar else date.today()  # noqa: DTZ011 - the user's own day
    if isinstance(today, InvalidValue):
        raise UsageError(f"--calendar: {today.message}; {today.note}")
    code, law = _find_office_law(office)

    if write_mapping:
        guess = survey_register(tuple(_read_files(files)), hints, law, today, code)
        _write_mapping_file(Path(write_mapping), draft_mapping_file(guess, hints))
        if output.json:
            print_json(msgspec.json.encode({"mapping": write_mapping}))
        elif not output.quiet:
            print(escape_controls(f"Wrote a guess. Correct it, then import with --mapping {write_mapping}"))
        return Exit.SUCCESS

    reading = read_register(tuple(_read_files(files)), hints, law, today, office=code)
    states = [_find_state(right, law, today) for right in reading.imported]
    list_all = output.verbose > 0
    lines: list[str] = []
    if output.json:
        print_json(_format_json(reading, states, code, today))
    elif not output.quiet:
        lines += _describe_reading(reading, states, code, today, list_all=list_all)
        lines += _format_scenario_snippet(reading, files, option_hints, mapping, code, today)
    elif reading.refused:
        lines += _describe_refusals(reading, list_all=list_all)
    for line in lines:
        print(escape_controls(line))
    return Exit.FAILURE if reading.refused else Exit.SUCCESS


def _write_mapping_file(path: Path, lines: Iterator[str]) -> None:
    if not path.suffix or path.exists():
        raise UsageError(f"--write-mapping needs a new file such as marks.mapping.yaml, not '{truncate(str(path))}'")
    try:
        path.write_text("".join(f"{escape_controls(line)}\n" for line in lines), encoding="utf-8")
    except OSError as error:
        raise ComputerError(f"{path}: {error.strerror or 'cannot be written'}") from error


def _parse_columns(values: Sequence[str]) -> tuple[tuple[str, str], ...]:
    pairs = _split_pairs("--column", values, at_first=True)
    return tuple((_require_one_of("field", field, FIELDS), name) for field, name in pairs)


def _parse_meanings(
    option: str, values: Sequence[str], noun: str, choices: Collection[str]
) -> tuple[tuple[str, str], ...]:
    """Parse WORD=MEANING pairs, in which each meaning must be one of `choices`."""
    return tuple((word, _require_one_of(noun, meaning, choices)) for word, meaning in _split_pairs(option, values))


def _parse_owners(values: Sequence[str]) -> tuple[tuple[str, tuple[str, ...]], ...]:
    return tuple((text, tuple(map(str.strip, names.split(";")))) for text, names in _split_pairs("--owners", values))


def _split_pairs(option: str, values: Sequence[str], *, at_first: bool = False) -> Iterator[tuple[str, str]]:
    """Split each value at its last `=`, or with `at_first` at its first, if the right side may contain `=` too."""
    for value in values:
        left, _, right = value.partition("=") if at_first else value.rpartition("=")
        if not left.strip() or not right.strip():
            raise UsageError(f"{option}: '{truncate(value)}' needs a text on both sides of '='")
        yield left.strip(), right.strip()


def _require_one_of(noun: str, word: str, choices: Collection[str]) -> str:
    if word not in choices:
        hint = did_you_mean(word, choices) or format_short_list(choices, 30)
        raise UsageError(f"there is no {noun} '{truncate(word)}'; {hint}")
    return word


def _find_office_law(office: str) -> tuple[str, OfficeLaw]:
    """Return the office's code and law. Without an office, the law of the invented offices applies."""
    code = index_office_names().get(office.strip().casefold()) or office.strip().upper()
    if not code or code in INVENTED_CODES:
        profile = build_invented_profile(INVENTED_CODES[0], "", min(list_offices_with_file()))
    else:
        profile = load_profile(OfficeId(_require_one_of("office", code, list_real_offices())))
    return code, build_office_law(profile.legal)


def _read_mapping_file(name: str) -> bytes:
    _, content = next(_read_files([name]))
    return content


def _read_files(names: Sequence[str]) -> Iterator[File]:
    """Yield the path and content of each named file, and of the data files in each named folder."""
    remaining_bytes = MAX_REGISTER_BYTES
    for name in dict.fromkeys(names):
        paths_in_folder = [Path(name, relative_path) for relative_path in list_data_files(Path(name))]
        for path in paths_in_folder or [Path(name)]:
            if not path.is_file():
                missing = "table or XML file in" if path.is_dir() else "file"
                raise UsageError(f"there is no {missing} '{truncate(name)}'")
            remaining_bytes -= path.stat().st_size
            if remaining_bytes < 0:
                raise UnreadableRegister(
                    f"the register has more than {MAX_REGISTER_BYTES >> 20} MiB", "take a part of it"
                )
            try:
                yield path.as_posix().encode(errors="replace").decode(), path.read_bytes()
            except OSError as error:
                raise ComputerError(f"{path}: {error.strerror or 'cannot be read'}") from error


def _find_state(right: ParsedRight, law: OfficeLaw, today: date) -> str:
    """Return the right's state on this day. An expiry date that has passed can override the status in the file."""
    if right.expires and right.expires > today:
        return right.state
    holding = build_holding(right, RightId(""), PartyId, law.office, ())
    part = build_imported_part(holding, law.office, law.kinds[Kind(right.kind)], today)
    return advance_part(part, today).state.value


def _format_json(reading: ImportResult, states: Sequence[str], office: str, today: date) -> bytes:
    rights = [
        {**asdict(right), "state": state, "right": name_imported_right(office, right) if office else None}
        for right, state in zip(reading.imported, states, strict=True)
    ]
    lists = {"refused": reading.refused, "repeated": reading.duplicates, "taken": rights}
    header = {"office": office or None, "calendar": today, "records": sum(map(len, lists.values()))}
    counts = {f"{name}_count": len(rows) for name, rows in lists.items()}
    return msgspec.json.encode({**header, **counts, "files": reading.files, "notes": reading.notes, **lists})


def _describe_reading(
    reading: ImportResult, states: Sequence[str], office: str, today: date, *, list_all: bool
) -> Iterator[str]:
    yield _describe_totals(reading)

    listed_files = reading.files if list_all else reading.files[:_MAX_FILES_LISTED]
    for file in listed_files:
        yield from ("", f"Columns of {file.name}")
        width = max((len(truncate(name, 100)) for name in file.columns), default=0)
        yield from (f"  {truncate(name, 100):<{width}}  {field}" for name, field in file.columns.items())
        if file.unused:
            yield f"  not used: {format_short_list(map(truncate, file.unused), 30)}"

    if reading.imported:
        yield from ("", f"Taken, as of {today}")
        yield from _describe_states(reading.imported, states)
        kind_counts = Counter(right.kind for right in reading.imported).most_common()
        yield f"  by kind: {', '.join(f'{count:,} {kind}' for kind, count in kind_counts)}"
        if len(reading.imported) > _EXAMPLE_COUNT:
            yield from _describe_owners(reading.imported)

        yield from ("", "Rights" if list_all else "For example")
        rights_and_states = list(zip(reading.imported, states, strict=True))
        examples = rights_and_states if list_all else rights_and_states[:_EXAMPLE_COUNT]
        for right, state in examples:
            yield f"  {_describe_right(right, state, office)}"

    if reading.notes:
        yield from ("", "Check")
        yield from (f"  {note}" for note in reading.notes)

    if reading.refused:
        yield from ("", "Not taken")
        yield from _describe_refusals(reading, list_all=list_all)


def _describe_totals(reading: ImportResult) -> str:
    imported_count = len(reading.imported)
    refused_count = len(reading.refused)
    duplicate_count = len(reading.duplicates)
    total = imported_count + refused_count

    line = f"{imported_count:,} of {total:,} records would be taken"
    line += f", {refused_count:,} not ({refused_count / total:.1%})." if refused_count else "."
    if duplicate_count:
        verb = "repeats" if duplicate_count == 1 else "repeat"
        line += f" {duplicate_count:,} more only {verb} an earlier one."
    return line


def _describe_states(rights: Sequence[ParsedRight], states: Sequence[str]) -> Iterator[str]:
    """Yield the number of rights in each state, with the status labels that they have in the files."""
    labels_by_state: dict[str, dict[str, None]] = {}  # the inner dicts are ordered sets
    for right, state in zip(rights, states, strict=True):
        labels_by_state.setdefault(state, {})[right.status] = None

    for state, count in Counter(states).most_common():
        labels = format_short_list((f"'{truncate(label)}'" for label in labels_by_state[state] if label), 5)
        origin = f"from {labels}" if labels else ""
        yield f"  {count:>7,}  {state:<12} {origin}".rstrip()


def _describe_owners(rights: Sequence[ParsedRight]) -> Iterator[str]:
    """Yield the most frequent, shortest and longest owner names, and the right with the most co-owners.

    These extremes reveal a wrong column, a name that was cut in two, or a list that was read as one name.
    """

    def format_names(names: Sequence[str]) -> str:
        return format_short_list((f"'{truncate(name, 100)}'" for name in names), 6)

    counts = Counter(name for right in rights for name in right.owners)
    yield from ("", f"Owners: {len(counts):,}")
    top_owners = (f"{format_names([name])} ({count:,})" for name, count in counts.most_common(_EXAMPLE_COUNT))
    yield f"  most rights  {', '.join(top_owners)}"

    if len(counts) > _EXAMPLE_COUNT:
        names_by_length = sorted(counts, key=len)
        yield f"  shortest     {format_names(names_by_length[:_EXAMPLE_COUNT])}"
        yield f"  longest      {format_names(names_by_length[-1:])}"

    co_owned = [right for right in rights if len(right.owners) > 1]
    if co_owned:
        example = max(co_owned, key=lambda right: len(right.owners))
        yield f"  co-owned     {len(co_owned):,}, such as {example.number} by {format_names(example.owners)}"


def _describe_right(right: ParsedRight, state: str, office: str) -> str:
    details = []
    if right.words:
        details.append(f"'{truncate(right.words)}'")
    details.append(f"{right.kind}, {state}")
    details.append(f"of {' and '.join(map(truncate, right.owners))}")
    if right.classes:
        details.append(f"classes {' '.join(map(str, right.classes))}")

    dates = {"filed": right.filed, "registered": right.registered, "expires": right.expires, "fee due": right.fee_due}
    details += [f"{label} {day}" for label, day in dates.items() if day]
    if right.territory:
        details.append(f"also at {' '.join(right.territory)}")
    details += [f"licensed to {truncate(licence.licensee)}" for licence in right.licences]
    details += [f"pledged to {truncate(pledge.pledgee)}" for pledge in right.pledges]
    details += [f"priority {claim.filed}" for claim in right.priorities]
    details += [f"based on {mark.office} {truncate(mark.number)}" for mark in right.basic_marks]

    name = name_imported_right(office, right) if office else right.number
    return f"{name}  {', '.join(details)}"


def _describe_refusals(reading: ImportResult, *, list_all: bool) -> Iterator[str]:
    """Yield the refused records in file order.

    A shortened list takes the first records of each cause, so that a frequent cause does not hide the others.
    """
    counts_by_cause: Counter[tuple[str, str]] = Counter()
    ranking = []
    for index, refusal in enumerate(reading.refused):
        cause = (refusal.field, refusal.why if refusal.field == "owner" else refusal.remedy)
        counts_by_cause[cause] += 1
        ranking.append((counts_by_cause[cause], index))
    ranking.sort()

    selected = ranking if list_all else ranking[:_MAX_REFUSALS_LISTED]
    for index in sorted(index for _, index in selected):
        yield f"  {reading.refused[index]}"
    if len(ranking) > len(selected):
        yield f"  and {len(ranking) - len(selected):,} more; -v or --json lists all"


def _format_scenario_path(path: Path) -> str:
    """Return the path as a scenario would write it: relative if it is below the working folder, else only the name."""
    if path.is_absolute() or ".." in path.parts:
        return path.resolve().name
    return path.as_posix()


def _format_scenario_snippet(
    reading: ImportResult, files: Sequence[str], hints: Hints, mapping: str, office: str, today: date
) -> Iterator[str]:
    """Yield the YAML lines with which a scenario imports the files in the same way."""
    fields = {
        "files": format_inline_list([_format_scenario_path(Path(name)) for name in files]),
        "mapping": mapping and quote_if_needed(_format_scenario_path(Path(mapping))),
        **write_fields(MAPPING.fields, hints),
        "unreadable": "skip" if reading.refused else "",
    }
    yield from ("", "In a scenario beside the files")
    yield from (f"  calendar: {today}", "  holdings:", f"    {office or 'OFFICE'}:")
    yield from (f"      {key}: {text}" for key, text in fields.items() if text)
