"""Checks, before a register is imported, whether its columns were understood, and yields issues for the user.

A *place* is a column of a table, or a path in an XML or JSON file. A *field* is what a place can hold, such as `owner`.
*Hints* are the user's settings for the import, such as `columns`. There is an issue if no place holds a field that
every right needs, if a hint fits no place or several, or if an unused place may change how the rights are read.

An issue either stops the import or is only a note. For unused places, `evidence` decides which.
"""

import re
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import date
from itertools import product
from typing import Final

from ipchain.foundation.suggestions import did_you_mean
from ipchain.problems import truncate
from ipchain.register_files.columns import find_column_meaning, normalise_words
from ipchain.register_files.dates import DateReader
from ipchain.register_files.evidence import downgrade_unless_evident, evidently_holds_field, values_match_field
from ipchain.register_files.guessing import normalise_column_name
from ipchain.register_files.offices import find_office_issues
from ipchain.register_files.owner_places import find_owner_column_issues
from ipchain.register_files.owner_points import find_owner_text_issues, join_row_owners
from ipchain.register_files.paths import list_path_conditions, split_alternatives
from ipchain.register_files.places import (
    DATE_FIELD_LABELS,
    DATE_PATTERN,
    FIELD_NAME_PATTERNS,
    ColumnOverview,
    format_ignore_alternative,
    format_ignore_remedy,
    guess_column_field,
)
from ipchain.register_files.plain_dealings import DEALING_COLUMNS
from ipchain.register_files.publications import find_kind_code
from ipchain.register_files.records import DAY_FIRST, MONTH_FIRST, NO_STATE, PLAIN, ImportIssue, InvalidField
from ipchain.register_files.statuses import (
    is_dead_status,
    is_ended_state,
    is_live_status,
    parse_status,
    translate_state,
)
from ipchain.register_files.tables import KIND_REMEDY, quote_for_scenario
from ipchain.rights.office_law.legal_profile import Kind

_KIND_CODES: Final = re.compile(r"(?=.*\d)A\d?(?: [ABCTUY]\d?)+")
_CONDITION: Final = re.compile(r"(?i)\d+|last(?:\(\))?|[^!<>]+=.*")
_FIELDS_JUDGED_BY_VALUES: Final = frozenset({"status", "kind", "owner"})
"""The fields for which a place is not guessed by its name alone."""
_REQUIRED_FIELDS: Final = {
    "number": ({"number", "registration_number"}, ""),
    "owner": ({"owner"}, ", add the table that has it, or set 'owner: NAME'"),
    "status": (
        {"status", "expires", "publication"},
        ", add the table that has it, or set 'status: registered' if all are (for applications, filed)",
    ),
}
"""For each required field: the fields of which any one suffices, and a further remedy if none is there."""


def find_missing_fields(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Yield an issue for each field that every right needs and no column holds."""
    unused_details = f"; not used: {places.format_samples(places.unused_columns)}" if places.unused_columns else ""
    is_status_known = _is_status_known(places)
    for field, (sufficient_fields, further_remedy) in _REQUIRED_FIELDS.items():
        if field == "status" and is_status_known:
            continue
        available_fields = (*places.mapped_fields, *dict(places.hints.columns))
        fixed_value = getattr(places.hints, field, "")
        if fixed_value or not sufficient_fields.isdisjoint(available_fields):
            continue

        candidates = places.list_likely_columns(field)
        if candidates:
            details = f"; likely: {places.format_samples(candidates)}"
        else:
            details = unused_details
            unused_details = ""  # list the unused places only once
        places.mapped_fields.add(field)
        remedy = "" if candidates else further_remedy
        yield places.ask_for_column(f"no column holds the {field}{details}", field, candidates, remedy)


def _is_status_known(places: ColumnOverview) -> bool:
    """Return whether the rows have a status, or show by their grant dates or kind codes which rights are granted."""
    if any(sheet.rows and all("registered" in row.fields for row in sheet.rows) for sheet in places.sheets):
        return True
    if all(sheet.rows and all("status" in row.fields for row in sheet.rows) for sheet in places.sheets):
        return True
    if "registered" in dict(places.hints.columns):
        return True
    if _has_kind(places, Kind.TRADE_MARK):
        return False

    for sheet in places.sheets:
        for row in sheet.rows:
            if "registered" in row.fields or "publication" in row.fields:
                return True
            if find_kind_code(row.fields) and not places.hints.old_reading:
                return True
    return False


def _has_kind(places: ColumnOverview, kind: Kind) -> bool:
    """Return whether the register has any right of this kind."""
    return kind in map(places.resolve_kind, places.kinds)


def find_column_issues(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Yield an issue for everything that may change how the rights are read. Version 0.2 checked none of it."""
    yield from _check_unread_fields(places)
    yield from _check_conditions(places)
    yield from _check_alternatives(places)
    yield from _check_missing_numbers(places)
    yield from _check_further_grant_dates(places)
    yield from find_owner_column_issues(places)
    yield from _check_other_statuses(places)
    yield from _check_misspelt_hints(places)
    yield from _check_unread_kind_codes(places)
    yield from _check_family_kind_codes(places)
    yield from _check_restorations(places)
    yield from _check_unread_dealings(places)
    yield from _check_shared_design_numbers(places)
    yield from _check_owner_texts(places)
    if places.kinds == {""} and "kind" not in places.candidates_by_field:
        yield ImportIssue("nothing shows the kind of right", KIND_REMEDY)
    if not places.hints.is_old_run:
        yield from find_office_issues(places)
        yield from _check_renewal_date(places)
        yield from _check_future_dates(places)


def _check_unread_fields(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report each field that is not read, although an unused place seems to hold it."""
    filled_fields: set[str] = set()
    for sheet in places.sheets:
        for row in sheet.rows:
            filled_fields.update(row.fields, *row.subrecords)

    empty_fields = set(places.field_by_column.values()) - filled_fields
    if "state" in filled_fields:
        empty_fields.discard("status")
    if "registration_number" in filled_fields:
        empty_fields.discard("number")

    covered_fields = places.mapped_fields - empty_fields
    if _needs_default_status(places):
        covered_fields.discard("status")
    covered_fields.update(dict(places.hints.columns))

    for field in FIELD_NAME_PATTERNS:
        if field in covered_fields:
            continue
        if field == "number" and field not in empty_fields:
            continue
        if issue := _build_unread_field_issue(places, field, covered_fields, filled_fields):
            yield issue


def _needs_default_status(places: ColumnOverview) -> bool:
    """Return whether the hinted default status applies to a row of a table that has a status column."""
    if not places.hints.status:
        return False
    rows = (row.fields for sheet in places.sheets if "status" in sheet.field_by_column.values() for row in sheet.rows)
    return any("status" not in row and "state" not in row for row in rows)


def _build_unread_field_issue(
    places: ColumnOverview, field: str, covered_fields: set[str], filled_fields: set[str]
) -> ImportIssue | None:
    """Build the issue about the unused places that may hold this field; None if none is worth reporting."""
    candidates = [
        name
        for name in places.list_likely_columns(field)
        if not _is_redundant(places, field, places.unused_columns[name])
    ]
    if not candidates:
        return None

    candidates.sort(key=lambda name: not evidently_holds_field(places, field, name))  # a long list is cut off
    message = f"not read, but perhaps the {DATE_FIELD_LABELS.get(field, field)}: {places.format_samples(candidates)}"
    issue = places.ask_for_column(message, field, candidates, format_ignore_alternative(candidates))
    if field != "number":  # a missing number always stops the import, because no record could be read
        issue = downgrade_unless_evident(issue, places, field, candidates)

    if _needs_user_decision(places, field, candidates, covered_fields):
        # For a field that has values, a guess would replace what is read.
        return issue._replace(guessed_columns=()) if field in filled_fields else issue

    del places.candidates_by_field[field]
    is_date = field in DATE_FIELD_LABELS
    if not is_date or field == "expires" or "registered" in map(guess_column_field, candidates):
        return issue._replace(guessed_columns=(), is_blocking=False)
    return None


def _needs_user_decision(
    places: ColumnOverview, field: str, candidates: Sequence[str], covered_fields: set[str]
) -> bool:
    """Return whether the user should be asked to choose among the candidates, rather than get at most a note."""
    if field == "licensee":
        return False
    if field in _FIELDS_JUDGED_BY_VALUES and not any(values_match_field(places, field, name) for name in candidates):
        return False
    if field == "registered" and _is_state_decided_by_dates(places):
        return True

    # An expiry date makes the length of an extension unnecessary, and a status the dates of grant, end and expiry.
    values = [text for name in candidates for text in places.unused_columns[name]]
    if field == "extension" and not any(map(DATE_PATTERN.match, values)):
        return "expires" not in covered_fields
    if field in DATE_FIELD_LABELS:
        return "status" not in covered_fields
    return True


def _is_state_decided_by_dates(places: ColumnOverview) -> bool:
    """Return whether the user has declared that some status says nothing about a right's state."""
    return NO_STATE in dict(places.hints.statuses).values()


def _is_redundant(places: ColumnOverview, field: str, values: Sequence[str]) -> bool:
    """Return whether the values of an unused place only confirm what is read anyway."""
    if field == "status":
        default_state = translate_state(Kind.TRADE_MARK, places.hints.status or "registered")
        is_registered = default_state == "registered"
        return all(
            places.resolve_state(text) == default_state or (is_live_status(text) and is_registered) for text in values
        )
    if field == "kind":
        return len(set(map(places.resolve_kind, (*values, *places.kinds)))) == 1
    return set(map(normalise_words, values)) <= {normalise_words(places.hints.owner), "0", "no", "false"}


def _check_owner_texts(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report what is unclear in the owners' names, in the files that follow no standard."""
    owner_cells = (join_row_owners(row) for sheet in places.sheets if not sheet.is_standard for row in sheet.rows)
    rows = (row for sheet in places.sheets for row in sheet.rows)
    has_owner_lists = any(sum("owner" in part for part in row.subrecords) > 1 for row in rows)
    yield from find_owner_text_issues(dict.fromkeys(filter(None, owner_cells)), places.hints, has_items=has_owner_lists)


def _check_missing_numbers(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report unused places with numbers, if some records have no number."""
    rows = (row.fields for sheet in places.sheets for row in sheet.rows)
    numbers = (row.get("number", row.get("registration_number", "")) for row in rows)
    if all(number.strip("0") for number in numbers) or "number" in places.candidates_by_field:
        return
    candidates = places.list_likely_columns("number")
    if not candidates:
        return

    message = f"some records have no number; not read: {places.format_samples(candidates, 4)}"
    complete_places = [
        name
        for name in candidates
        if "application" in normalise_column_name(name) and name not in places.columns_with_gaps
    ]
    guess = (("number", places.build_exact_path(complete_places[0])),) if len(complete_places) == 1 else ()
    yield ImportIssue(message, "name a better column for 'number' in 'columns'", guess, is_blocking=False)


def _check_unread_kind_codes(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report unused places with patent kind codes. Under any heading, `A1` and `B4` tell applications from grants."""
    candidates = [
        name for name, values in places.unused_columns.items() if _KIND_CODES.fullmatch(" ".join(sorted(values)))
    ]
    lacks_state = (
        places.mapped_fields.isdisjoint(("status", "publication", "registered"))
        and "status" not in places.candidates_by_field
    )
    if candidates and lacks_state and not _has_kind(places, Kind.TRADE_MARK):
        message = f"not read, but perhaps the kind code: {places.format_samples(candidates)}"
        issue = places.ask_for_column(message, "publication", candidates, format_ignore_alternative(candidates))
        yield downgrade_unless_evident(issue, places, "publication", candidates)


def _check_family_kind_codes(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report a place that lists the kind codes of a whole patent family.

    A WO application is never granted, so a grant among its kind codes is that of another right.
    """
    rows = (row.fields for sheet in places.sheets for row in sheet.rows if "status" not in row.fields)
    for row in rows:
        number = row.get("number", "")
        has_several_codes = len(row.get("publication", "")) > 3
        if number.startswith("WO") and has_several_codes and find_kind_code(row) in {"B", "B2", "C"}:
            names = places.list_columns_for("publication")
            message = f"{truncate(number)} has the kind codes of its whole family in {places.format_samples(names)}"
            remedy = f"name the right's own code as 'publication' in 'columns', or {format_ignore_remedy(names)}"
            yield ImportIssue(message, remedy)
            return


def _check_other_statuses(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report unused places with other statuses than those that are read.

    This stops the import only if such a place ends rights, and the place that is read was guessed.
    """
    status_places = [name for name, field in places.field_by_column.items() if field == "status"]
    statuses = {status for name in status_places for status in places.samples_by_column.get(name, ())}
    if not statuses:
        return
    known_states = {places.resolve_state(status) or status for status in statuses}

    other_places = []
    for name in places.list_likely_columns("status"):
        values = places.unused_columns[name]
        if not any(map(places.resolve_state, values)):
            continue
        if not all(value.isdecimal() or (places.resolve_state(value) or value) in known_states for value in values):
            other_places.append(name)
    if not other_places:
        return

    ending_places = []
    for name in other_places:
        if re.search("(?i)/|prior|simple|group", name):  # not the right's own current status
            continue
        if any(is_ended_state(parse_status(value, places.office)) for value in places.unused_columns[name]):
            ending_places.append(name)

    samples = places.format_samples(other_places, 4)
    message = f"not read, but with other statuses than {truncate(status_places[0], 200)}: {samples}"
    is_guessed = any("status" in dict(sheet.guessed_paths) for sheet in places.sheets)
    issue = ImportIssue(message, "name the one that counts as 'status' in 'columns'", is_blocking=is_guessed)
    yield downgrade_unless_evident(issue, places, "status", ending_places)


def _check_renewal_date(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report a column `Renewal date` whose past dates may be those of the last renewal, and so end live rights."""
    for sheet in places.sheets:
        column = next((name for name, field in sheet.field_by_column.items() if field == "expires"), "")
        if find_column_meaning(column) != find_column_meaning("renewal date") or "expires" in dict(
            places.hints.columns
        ):
            continue

        cells = {(row.fields.get("expires", ""), row.fields.get("status", "")) for row in sheet.rows}
        days = [(day, status) for text, status in cells if (day := _try_parse_date(text, places.today))]
        past_statuses = {status for day, status in days if day < places.today}
        have_ended = all(is_dead_status(word) or is_ended_state(places.resolve_state(word)) for word in past_statuses)
        if past_statuses and not (have_ended and max(days)[0] > places.today):
            message = f"{places.format_samples([column])} may give the next renewal or the last"
            setting = f"'columns: {{expires: {quote_for_scenario(column)}}}'"
            yield ImportIssue(message, f"for the next, set {setting}; for the last, {format_ignore_remedy([column])}")


def _check_future_dates(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report unused columns with future dates if no expiry is read. Under any heading, they may be the expiry."""
    if "expires" in {*places.mapped_fields, *places.candidates_by_field} or not places.sheets[0].is_table:
        return
    candidates = [
        name
        for name in places.list_unused_date_columns()
        if not re.search("fee|annuit|deadline|action|adjust|exten", normalise_column_name(name))
        and any(
            (_try_parse_date(text, places.today) or date.min) > places.today for text in places.unused_columns[name]
        )
    ]
    if candidates:
        message = f"not read, but perhaps the expiry date: {places.format_samples(candidates)}"
        yield places.ask_for_column(message, "expires", candidates, format_ignore_alternative(candidates))


def _check_unread_dealings(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report unused columns that only a plain table can have, and those with different percentages for one right."""
    for name, values in places.unused_columns.items():
        alternative = format_ignore_alternative([name])
        if normalise_words(name).replace(" ", "_") in DEALING_COLUMNS and any("(" in text for text in values):
            message = f"only a plain table has {places.format_samples([name])}"
            yield ImportIssue(message, f"set 'mapping: {PLAIN}'{alternative}")
        elif all(text.endswith("%") for text in values) and any(
            name in sheet.multi_valued_columns for sheet in places.sheets
        ):
            message = f"not read, but perhaps the share of each owner: {places.format_samples([name])}"
            yield places.ask_for_column(message, "share", [name], alternative)


def _check_restorations(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report unused dates of restoration. Without a status, the date of its lapse would end a restored right."""
    restoration = "(?:restor|reinstat|reviv)(?!.*(?:deadline|due))"
    candidates = [
        name for name in places.list_unused_date_columns() if re.search(restoration, normalise_column_name(name))
    ]
    if candidates and "ended" in places.mapped_fields and "status" not in places.mapped_fields:
        message = f"not read, but a right may have been restored: {places.format_samples(candidates)}"
        issue = ImportIssue(message, f"add a column with the status, or {format_ignore_remedy(candidates)}")
        yield downgrade_unless_evident(issue, places, "restored", candidates)


def _try_parse_date(text: str, today: date) -> date | None:
    for order in (DAY_FIRST, MONTH_FIRST):
        with suppress(InvalidField):
            return DateReader(order, today, is_stated=True).read("expires", text)
    return None


def _check_further_grant_dates(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report unused dates of grant, if the dates decide the state and some records lack the one that is read."""
    grant_places = [name for name, field in places.field_by_column.items() if field == "registered"]
    if not (_is_state_decided_by_dates(places) and grant_places and places.columns_with_gaps.issuperset(grant_places)):
        return
    candidates = places.list_likely_columns("registered")
    if not candidates:
        return

    path = " | ".join(map(places.build_exact_path, (*grant_places, candidates[0])))
    message = f"not read, but perhaps a further date of grant: {places.format_samples(candidates)}"
    remedy = f"set 'columns: {{registered: {quote_for_scenario(path)}}}'{format_ignore_alternative(candidates)}"
    guess = (("registered", path),) if len(candidates) == 1 else ()
    issue = ImportIssue(message, remedy, guess, topic="further grant")
    yield downgrade_unless_evident(issue, places, "registered", candidates)


def _check_shared_design_numbers(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report unused places that may number each design, since several designs can share one application number."""
    rows = (row.fields for sheet in places.sheets if sheet.is_xml and not sheet.is_standard for row in sheet.rows)
    pair_counts = Counter((row.get("number"), row.get("registration_number")) for row in rows)
    shared_pairs = [pair for pair, count in pair_counts.most_common(100) if count > 1]
    shared_numbers = tuple(number for pair in shared_pairs for number in pair if number)

    candidates = []
    for name, values in places.unused_columns.items():
        longer_numbers = [text for text in values if text.startswith(shared_numbers) and text not in shared_numbers]
        if len(longer_numbers) > 1:
            candidates.append(name)

    if candidates and _has_kind(places, Kind.DESIGN):
        message = f"not read, but perhaps the number of each design: {places.format_samples(candidates)}"
        issue = places.ask_for_column(message, "number", candidates, format_ignore_alternative(candidates))
        yield issue._replace(is_blocking=False)


def find_misnamed_columns(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Yield an issue for each name in the `columns` hint that matches no column, or several."""
    matches_by_path = {
        path: list(dict.fromkeys(names)) for sheet in places.sheets for path, names in sheet.columns_by_path.items()
    }
    all_names = [name for sheet in places.sheets for name in (*sheet.field_by_column, *sheet.unused_columns)]
    accepted_names = all_names if places.hints.old_reading else places.field_by_column
    known_keys = set(map(_build_name_key, (*accepted_names, *matches_by_path)))

    for field, column in places.hints.columns:
        paths = split_alternatives(column)
        is_optional = column.endswith("?")
        if not is_optional and known_keys.isdisjoint(map(_build_name_key, (column, *paths))):
            remedy = did_you_mean(column, all_names) or f"the columns are {places.format_samples(all_names, 30)}"
            yield ImportIssue(f"it has no column '{truncate(column, 200)}'", str(remedy))

        for path in paths:
            matches = matches_by_path.get(path, [])
            if len(matches) > 1 and "*" not in path:
                message = f"'{truncate(path)}' matches several paths: {places.format_samples(matches)}"
                candidates = [name for name in matches if name == path or guess_column_field(name) == field]
                yield places.ask_for_column(message, field, candidates, "; './' means the record")


def _build_name_key(name: str) -> str:
    return normalise_words(name).replace(" ", "")


def _check_conditions(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report conditions in hints, such as `[role=holder]`, that have no effect or that nothing meets.

    They would otherwise change the reading silently.
    """
    if all(sheet.is_xml for sheet in places.sheets):
        for path in (places.hints.records, *places.hints.ignore):
            if any(map(_CONDITION.fullmatch, list_path_conditions(path))):
                message = f"'{truncate(path, 200)}' has a condition"
                yield ImportIssue(message, "only 'columns' can have one; remove it")

    for sheet, (field, column) in product(places.sheets, places.hints.columns):
        paths = split_alternatives(column)
        conditions = list_path_conditions(column)
        matches = [place for path in paths for place in sheet.columns_by_path.get(path, ())]
        if not conditions or not matches:
            continue

        name = truncate(column, 200)
        if "0" in conditions or not all(map(_CONDITION.fullmatch, conditions)):
            remedy = "write [key=value], [1] for the first item, or [last]"
            yield ImportIssue(f"'{name}' has an unknown condition", remedy)
        elif sheet.matched_paths.isdisjoint(paths) and not column.endswith("?"):
            message = f"nothing meets the condition of '{name}': {places.format_samples(matches)}"
            yield ImportIssue(message, "correct it, or write '?' after the path if the files may lack it")
        elif field == "owner" and (len(paths) > 1 or any("=" not in condition for condition in conditions)):
            message = f"'{name}' may leave out other items of its list"
            yield ImportIssue(message, "remove the condition if they are co-owners", is_blocking=False)


def _check_alternatives(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report a hint whose first alternative finds nothing: with the typo in `Buyr | Seller`, the seller is read."""
    found_names = set(map(normalise_words, places.field_by_column))
    found_names.update(normalise_words(path) for sheet in places.sheets for path in sheet.matched_paths)
    headings = [
        name
        for sheet in places.sheets
        if not sheet.is_xml
        for name in sheet.unused_columns
        if name in places.unused_columns
    ]

    for _, column in places.hints.columns:
        first_choice, *fallbacks = split_alternatives(column)
        if column.endswith("?") or normalise_words(first_choice) in found_names:
            continue
        if found_names.isdisjoint(map(normalise_words, fallbacks)):
            continue
        suggestion = str(did_you_mean(first_choice, headings))
        message = f"there is no value at '{truncate(first_choice, 200)}', so its alternative is used"
        yield ImportIssue(
            message, suggestion or "check its spelling, or write '?' at the end", is_blocking=bool(suggestion)
        )


def _check_misspelt_hints(places: ColumnOverview) -> Iterator[ImportIssue]:
    """Report likely typos in the keys of `statuses` and `kinds`. The intended word would keep its usual meaning."""
    for field, hint_name in (("status", "statuses"), ("kind", "kinds")):
        values = [value for name in places.list_columns_for(field) for value in places.samples_by_column.get(name, ())]
        hinted_words = {normalise_words(word): word for word, _ in getattr(places.hints, hint_name)}
        unhinted_values = [
            value for value in values if normalise_words(value) not in hinted_words and not re.search(r"\d", value)
        ]

        for normalised_word, word in hinted_words.items():
            if normalised_word in map(normalise_words, values):
                continue
            if suggestion := str(did_you_mean(word, unhinted_values)):
                yield ImportIssue(f"no record has '{truncate(word)}' of '{hint_name}'", suggestion, is_blocking=False)
