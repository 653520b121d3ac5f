"""Format the output of `ipchain import`: the preview, its JSON, and the error for files that cannot be read."""

import re
import shlex
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from pathlib import Path
from typing import Final

import msgspec
from msgspec.structs import asdict

from ipchain.foundation.names import PartyId, RightId
from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import WRAP_WIDTH, truncate, wrap_message
from ipchain.register_files.garbled_names import MAX_NOTED_NAMES, describe_garbled_name
from ipchain.register_files.open_points import UnresolvedImportIssues
from ipchain.register_files.places import MAX_LISTED_COLUMNS
from ipchain.register_files.records import PLAIN, Hints, ImportResult, ParsedRight, Refusal, UnreadableRegister
from ipchain.register_files.row_counts import describe_possible_losses, describe_skipped
from ipchain.rights.life_cycles.lifecycle import PHASE, Phase, State
from ipchain.rights.office_law.law import OfficeLaw
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.rights.prosecution.importing import build_imported_part
from ipchain.rights.records.parts import advance_part
from ipchain.scenario.completing.imported_names import build_holding, name_imported_right
from ipchain.scenario.data.mapping_file import MAPPING
from ipchain.scenario.describing.portable import make_portable
from ipchain.scenario.reading.binding import write_fields
from ipchain.scenario.yaml.writing import format_inline_list, quote_if_needed
from ipchain.sentences.visible_text import escape_controls

_MAX_CAUSES_LISTED: Final = 20
_MAX_FILES_LISTED: Final = 10
_MAX_COLUMN_NAME_LENGTH: Final = 90
_EXAMPLE_COUNT: Final = 3
_YAML_ITEM: Final = re.compile(r'(?:"(?:\\.|[^"\\])*"|[^,])+,?')
"""The text up to and including the next comma outside quotes."""
_MAX_GARBLED_IN_JSON: Final = 1_000


class ImportReport:
    """Describes one reading as of `today`. Its lines are escaped and wrapped; with `list_all`, no list is shortened."""

    def __init__(self, reading: ImportResult, law: OfficeLaw, office: str, today: date, *, list_all: bool) -> None:
        self._reading = reading
        self._office = office
        self._today = today
        self._list_all = list_all
        self._rights_and_states = [(right, _find_state(right, law, today)) for right in reading.imported]
        self._assumed_count = sum(map(reading.is_state_assumed, reading.imported))

    def format_json(self, table: str) -> bytes:
        """Format the whole reading as JSON. `table` is the plain table that was written, if any."""
        reading = self._reading
        rights = [
            {
                **asdict(right),
                "state": state,
                "right": name_imported_right(self._office, right) if self._office else None,
                "state_assumed": reading.is_state_assumed(right),
                "past_stated_expiry": self._is_past_expiry(right, state),
            }
            for right, state in self._rights_and_states
        ]
        garbled_names = reading.garbled if self._list_all else reading.garbled[:_MAX_GARBLED_IN_JSON]
        lists = {"refused": reading.refused, "repeated": reading.duplicates, "taken": rights}
        document = {
            "office": self._office or None,
            "calendar": self._today,
            "records": sum(map(len, lists.values())),
            **{f"{name}_count": len(rows) for name, rows in lists.items()},
            "rows": {"total": reading.row_counts.total, **asdict(reading.row_counts)},
            "skipped": reading.skipped,
            "state_assumed_count": self._assumed_count,
            "files": reading.files,
            "notes": reading.notes,
            "assumptions": reading.assumption_counts,
            "table": {"file": escape_controls(table)} if table else None,
            "garbled_count": len(reading.garbled),
            "garbled": garbled_names,
        }
        return msgspec.json.encode(document | lists)

    def describe_reading(self) -> Iterator[str]:
        """Yield the preview: totals, columns, rights, notes, skipped rows and refusals."""
        yield from _wrap((*self._describe_totals(), *self._describe_columns()))
        if self._reading.imported:
            yield from _wrap(self._describe_rights())
        if notes := list(self._describe_notes()):
            yield from _wrap(("", "Check", *notes))
        if self._reading.skipped:
            yield from ("", "Skipped", *self._describe_skipped())
        if self._reading.refused:
            yield from ("", "Refused", *self.describe_refusals())

    def describe_left_out(self) -> Iterator[str]:
        """Yield the counts of rows with what is skipped and refused; nothing if every row is imported."""
        if self._reading.has_rows_left_out:
            yield from (f"{self._reading.row_counts}.", *self._describe_skipped(), *self.describe_refusals())

    def _describe_skipped(self) -> Iterator[str]:
        skipped = self._reading.skipped
        groups = [(item,) for item in skipped] if self._list_all else [skipped]
        return _wrap(f"  {line}" for group in groups for line in describe_skipped(group))

    def describe_refusals(self) -> Iterator[str]:
        """Yield one entry for each cause of refusal, the most frequent first; with `list_all`, one for each record."""
        refusals = self._reading.refused
        if self._list_all:
            yield from _wrap(f"  {refusal}" for refusal in refusals)
            return

        refusals_by_cause: dict[tuple[str, str], list[Refusal]] = {}
        for refusal in refusals:
            refusals_by_cause.setdefault(refusal.cause, []).append(refusal)
        groups = sorted(refusals_by_cause.values(), key=len, reverse=True)[:_MAX_CAUSES_LISTED]
        yield from _wrap(f"  {_describe_cause(group)}" for group in groups)
        if len(groups) < len(refusals):
            yield f"  -v or --json lists all {len(refusals):,} records"

    def describe_table(self, table: str) -> Iterator[str]:
        """Yield what the written table holds and how to go on. Without a table, say how to get one."""
        reading = self._reading
        if not table:
            if reading.imported and not reading.is_plain:
                yield from (
                    "",
                    "Import guesses. To compare every right with your file and correct it, add --write-table FILE.csv",
                )
            return

        contents = _format_count(len(reading.imported), "right", "rights")
        if reading.refused:
            contents += f" and {_format_count(len(reading.refused), 'refused record', 'refused records')}"
        office_option = f" --office {self._office}" if self._office else ""
        yield from _wrap(
            (
                "",
                f"Wrote {contents} to {table}",
                "  Import guesses. Compare the table with your file, correct it, and read it back:",
            )
        )
        # A wrapped command could not be pasted.
        command = f"ipchain import {shlex.quote(table)} --mapping {PLAIN}{office_option} --calendar {self._today}"
        yield f"  {escape_controls(command)}"

    def format_scenario_snippet(
        self, files: Sequence[str], hints: Hints, mapping: str, *, skips_refused: bool
    ) -> Iterator[str]:
        """Yield the YAML lines with which a scenario imports these files in the same way."""
        fields = {
            "files": format_inline_list([_format_scenario_path(Path(name)) for name in files]),
            "mapping": mapping and quote_if_needed(_format_scenario_path(Path(mapping))),
            **write_fields(MAPPING.fields, hints),
            "unreadable": "skip" if skips_refused else "",
        }
        yield from ("", "In a scenario beside the files")
        lines = [f"  calendar: {self._today}", "  holdings:", f"    {self._office or 'OFFICE'}:"]
        lines += [escape_controls(f"      {key}: {text}") for key, text in fields.items() if text]
        for line in make_portable("\n".join(lines)).split("\n"):
            yield from _wrap_yaml(line)

    def _is_past_expiry(self, right: ParsedRight, state: str) -> bool:
        """Return whether the right keeps its state beyond its expiry date, as it does where the law is not known."""
        is_in_force = PHASE[State(state)] is Phase.PROTECTED and state != State.IN_GRACE.value
        return is_in_force and right.expires is not None and right.expires < self._today

    def _describe_totals(self) -> Iterator[str]:
        imported_count = len(self._reading.imported)
        refused_count = len(self._reading.refused)
        duplicate_count = len(self._reading.duplicates)
        total = imported_count + refused_count

        line = f"{imported_count:,} of {total:,} records would be imported"
        line += f", {refused_count:,} refused ({refused_count / total:.1%})." if refused_count else "."
        if duplicate_count:
            line += f" {_format_count(duplicate_count, 'duplicate is', 'duplicates are')} left out."
        yield line

        assumed_states = _format_count(self._assumed_count, "assumed state", "assumed states")
        yield (
            f"{assumed_states}: no status in the file gives the state." if self._assumed_count else f"{assumed_states}."
        )
        yield f"{self._reading.row_counts}."

    def _describe_columns(self) -> Iterator[str]:
        files = self._reading.files
        listed_files = files if self._list_all else files[:_MAX_FILES_LISTED]
        for file in listed_files:
            yield from ("", f"Columns of {file.name}")
            rows = [(truncate(name, _MAX_COLUMN_NAME_LENGTH), field) for name, field in file.columns.items()]
            width = max((len(name) for name, _ in rows), default=0)
            yield from (f"  {name:<{width}}  {field}" for name, field in rows)
            if file.unused:
                limit = len(file.unused) if self._list_all else MAX_LISTED_COLUMNS
                names = format_short_list((truncate(name, _MAX_COLUMN_NAME_LENGTH) for name in file.unused), limit)
                yield f"  not read: {names}{'; -v lists all' if len(file.unused) > limit else ''}"
        if len(files) > len(listed_files):
            yield from ("", f"-v lists the columns of all {len(files):,} files")

    def _describe_rights(self) -> Iterator[str]:
        rights = self._reading.imported
        yield from ("", f"Imported, as of {self._today}")
        yield from self._describe_states()
        kind_counts = Counter(right.kind for right in rights).most_common()
        yield f"  by kind: {', '.join(f'{count:,} {kind}' for kind, count in kind_counts)}"
        if len(rights) > _EXAMPLE_COUNT:
            yield from _describe_owners(rights)

        yield from ("", "Rights" if self._list_all else "For example")
        examples = self._rights_and_states if self._list_all else self._rights_and_states[:_EXAMPLE_COUNT]
        for right, state in examples:
            yield f"  {_describe_right(right, self._label_state(right, state), self._office)}"

    def _label_state(self, right: ParsedRight, state: str) -> str:
        return f"{state}, past the stated expiry" if self._is_past_expiry(right, state) else state

    def _describe_states(self) -> Iterator[str]:
        """Yield the number of rights in each state, with the status words that they have in the files."""
        rights_by_label: dict[str, list[ParsedRight]] = {}
        for right, state in self._rights_and_states:
            rights_by_label.setdefault(self._label_state(right, state), []).append(right)

        width = max(map(len, rights_by_label))
        for label, rights in sorted(rights_by_label.items(), key=lambda item: -len(item[1])):
            statuses = [right.status for right in rights if not self._reading.is_state_assumed(right)]
            origins = []
            if statuses:
                origins.append(f"from {_format_values(statuses)}")
            if len(statuses) < len(rights):
                origins.append(f"{len(rights) - len(statuses):,} assumed")
            yield f"  {len(rights):>7,}  {label:<{width}}  {'; '.join(origins)}"

    def _describe_notes(self) -> Iterator[str]:
        """Yield the doubts, then the assumptions with the number of rights behind each."""
        counts = self._reading.assumption_counts
        listed_elsewhere = {*counts, *describe_possible_losses(self._reading.skipped)}
        yield from (f"  {note}" for note in self._reading.notes if note not in listed_elsewhere)
        further_names = self._reading.garbled[MAX_NOTED_NAMES:]
        if self._list_all:
            yield from (f"  {describe_garbled_name(name)}" for name in further_names)
        elif further_names:
            yield f"  -v lists all {len(self._reading.garbled):,} garbled names"
        for note, count in Counter(counts).most_common():
            yield f"  {_format_count(count, 'right', 'rights')}: {note}"


def list_error_details(error: UnreadableRegister, *, list_all: bool) -> list[str]:
    """List the lines that follow the message of an error."""
    further_lines = list(error.further_lines)
    unread_columns = error.unread_columns if isinstance(error, UnresolvedImportIssues) else ()
    if list_all:
        further_lines += [f"not read: {column}" for column in unread_columns]
    elif len(unread_columns) > MAX_LISTED_COLUMNS:
        further_lines.append(f"-v lists all {len(unread_columns):,} columns that are not read")
    return further_lines


def _wrap(lines: Iterable[str]) -> Iterator[str]:
    """Escape the lines, and wrap the long ones with a hanging indent."""
    for line in map(escape_controls, lines):
        if len(line) <= WRAP_WIDTH:
            yield line
            continue
        indent = " " * (len(line) - len(line.lstrip(" ")) + 2)
        yield from wrap_message(line, WRAP_WIDTH, indent)


def _wrap_yaml(line: str) -> Iterator[str]:
    """Wrap a line of YAML between the items of a list or mapping. A text is never broken."""
    is_collection = line.partition(": ")[2].startswith(("[", "{"))
    current_line, *parts = _YAML_ITEM.findall(line) if is_collection else [line]
    for part in parts:
        if len(current_line) + len(part) <= WRAP_WIDTH:
            current_line += part
        else:
            yield current_line
            current_line = f"        {part.lstrip()}"
    yield current_line


def _format_count(count: int, singular: str, plural: str) -> str:
    return f"{count:,} {singular if count == 1 else plural}"


def _format_values(values: Iterable[str]) -> str:
    return format_short_list((f"'{truncate(value)}'" for value in dict.fromkeys(values)), 5)


def _describe_cause(refusals: Sequence[Refusal]) -> str:
    """Describe the refusals that have one cause, with the reason and remedy of the first."""
    first = refusals[0]
    if len(refusals) == 1:
        return str(first)
    values = _format_values(refusal.value for refusal in refusals)
    location = f"{len(refusals):,} records, first {first.file}, row {first.row}"
    return f"{location}: {first.field} {values}: {first.why}; {first.remedy}"


def _find_state(right: ParsedRight, law: OfficeLaw, today: date) -> str:
    """Return the right's state on this day. An expiry date that has passed can override the status in the file."""
    if right.expires and right.expires > today:
        return right.state
    holding = build_holding(right, RightId(""), PartyId)
    part = build_imported_part(holding, law.office, law.kinds[Kind(right.kind)], today)
    return advance_part(part, today).state.value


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
    details.append(f"owned by {' and '.join(map(truncate, right.owners))}")
    if right.classes:
        noun = "class" if len(right.classes) == 1 else "classes"
        details.append(f"{noun} {' '.join(map(str, right.classes))}")

    dates = {"filed": right.filed, "registered": right.registered, "expires": right.expires, "fee due": right.fee_due}
    details += [f"{label} {day}" for label, day in dates.items() if day]
    if right.state_since not in {None, *dates.values()}:
        details.append(f"{right.state} since {right.state_since}")
    if right.territory:
        details.append(f"also at {' '.join(right.territory)}")
    details += [f"licensed to {truncate(licence.licensee)}" for licence in right.licences]
    details += [f"pledged to {truncate(pledge.pledgee)}" for pledge in right.pledges]
    details += [f"priority {claim.filed}" for claim in right.priorities]
    details += [f"based on {mark.office} {truncate(mark.number)}" for mark in right.basic_marks]

    name = name_imported_right(office, right) if office else right.number
    return f"{name}  {', '.join(details)}"


def _format_scenario_path(path: Path) -> str:
    """Return the path as a scenario would write it: relative if it is below the working folder, else only the name."""
    if path.is_absolute() or ".." in path.parts:
        return path.resolve().name
    return path.as_posix()
