"""Find the columns that the import does not read, but that may change who owns a right.

Examples are a second owner, an assignee beside the applicant, and a role that makes a party an agent. Each finding is
an `ImportIssue` for the user. "Column" includes the path of a value in XML or JSON.
"""

import re
from collections.abc import Iterator, Sequence
from itertools import cycle, islice, product
from typing import Final

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import truncate
from ipchain.register_files.cells import parse_yes_or_no
from ipchain.register_files.columns import find_column_meaning, normalise_words
from ipchain.register_files.evidence import downgrade_unless_evident, evidently_holds_field, values_match_field
from ipchain.register_files.guessing import (
    UNRELATED_SUBJECT,
    normalise_column_name,
)
from ipchain.register_files.owner_points import ASSIGNMENT_DATE_SUFFIX, join_row_owners
from ipchain.register_files.parties import normalise_party_name
from ipchain.register_files.paths import SPELLING_KEY, list_path_conditions, path_matches
from ipchain.register_files.places import (
    OWNER_PATTERN,
    ColumnOverview,
    format_ignore_alternative,
    format_ignore_remedy,
    guess_column_field,
    may_hold_party_names,
)
from ipchain.register_files.records import (
    VALUE_SEPARATOR,
    ImportIssue,
    RegisterSheet,
)
from ipchain.register_files.tables import quote_for_scenario

_CO_OWNER: Final = re.compile(
    rf"\b(?:co|joint|second|2nd|other|additional|further|mit|weitere) ?(?:{OWNER_PATTERN})|共有|共同"
)
_HOLDER: Final = re.compile("assignee|owner|holder|proprietor|privilege")
_PRESENT_OWNER: Final = re.compile(
    r"(?i)(?:current|latest|present|new)?[ _-]?(?:owner|holder|assignee|proprietor)s?\W*(?:current|latest|as of|\d|$)"
)
_IDENTIFYING_FIELDS: Final = ("number", "registration_number", "kind", "office", "status", "filed", "words")
_NOTICE_DATE: Final = re.compile("publi|gazette|journal|bulletin|notice|status|update|change|as of|^dat[aeum]+$")
_NOT_AN_ASSIGNMENT: Final = re.compile(r"(?i)security (?:interest|agreement)|mortgage|pledge|\blien\b|\blicen[cs]e\b")
_PARTY_DETAIL_PATTERNS: Final = {
    "role": "role$", "current": "(?:current|active)$", "until": r"^end\b|\bto\b|until",
    "first_name": "^(?:first|given|fore) ?names?$", "owner_rank": r"^(?:recorded|assignment|transfer|execution) date$",
}  # fmt: skip


def find_owner_column_issues(source: ColumnOverview) -> Iterator[ImportIssue]:
    """Yield issues about co-owners and later owners that are not read, and about parties that may not be owners."""
    yield from _check_unread_owners(source)
    yield from find_party_list_issues(source, _list_owner_columns(source))
    yield from _check_omitted_roles(source)
    yield from _check_creditors_as_owners(source)
    yield from _check_later_notices(source)


def _list_owner_columns(source: ColumnOverview) -> list[str]:
    """List the columns that are read as the owner."""
    return [column for column, field in source.field_by_column.items() if field == "owner"]


def _list_mapped_owner_paths(source: ColumnOverview) -> list[str]:
    """List the paths that the user has given for the owner, as written."""
    return [path for field, path in source.hints.columns if field == "owner"]


def _selects_owners_by_condition(source: ColumnOverview) -> bool:
    return any("=" in path for path in _list_mapped_owner_paths(source))


def _suggest_owner_paths(paths: Sequence[str]) -> str:
    return f"set 'columns: {{owner: [{', '.join(map(quote_for_scenario, paths))}]}}'"


def _check_unread_owners(source: ColumnOverview) -> Iterator[ImportIssue]:
    """Report unused columns that may name a co-owner or a later owner, and owner columns that conflict."""
    owner_columns = _list_owner_columns(source)
    owner_stems = {_strip_ordinal(column) for column in owner_columns}
    owner_names = {text for column in owner_columns for text in source.samples_by_column.get(column, ())}
    party_columns = [
        column
        for column, values in source.unused_columns.items()
        if owner_columns and may_hold_party_names(column, values)
    ]

    def may_name_co_owner(column: str) -> bool:
        if not _CO_OWNER.search(normalise_column_name(column)) and _strip_ordinal(column) not in owner_stems:
            return False
        repeats_first_owner = "first" in normalise_column_name(column) and owner_names.issuperset(
            source.unused_columns[column]
        )
        return not repeats_first_owner

    def evidently_names_owner(column: str) -> bool:
        if _strip_ordinal(column) in owner_stems:  # `Partner 2` needs no better name if the owner is in `Partner`
            return values_match_field(source, "owner", column)
        return evidently_holds_field(source, "owner", column)

    co_owner_columns = list(filter(may_name_co_owner, party_columns))
    if co_owner_columns:
        paths = [*(_list_mapped_owner_paths(source) or owner_columns), *co_owner_columns]
        remedy = _suggest_owner_paths(paths) + format_ignore_alternative(co_owner_columns)
        message = f"not read, but perhaps a further owner: {source.format_samples(co_owner_columns)}"
        stops = any(map(evidently_names_owner, co_owner_columns))
        guess = tuple(("owner", path) for path in paths) if stops else ()
        yield ImportIssue(message, remedy, guess, is_blocking=stops)

    other_party_columns = [column for column in party_columns if column not in co_owner_columns]
    yield from _check_later_owners(source, owner_columns, other_party_columns)

    for sheet in source.sheets:
        if sheet.conflicting_owner_columns:
            path = " | ".join(sheet.conflicting_owner_columns)
            message = f"two columns give the owner: {source.format_samples(sheet.conflicting_owner_columns)}"
            remedy = f"set 'columns: {{owner: {quote_for_scenario(path)}}}', or write [A, B] if they add up"
            yield ImportIssue(message, remedy, (("owner", path),))


def _check_later_owners(
    source: ColumnOverview, owner_columns: Sequence[str], party_columns: Sequence[str]
) -> Iterator[ImportIssue]:
    """Report unused columns that may name a holder, since the applicant may have assigned the right.

    A `Case owner` is a clerk, so only an unambiguous column name stops the import of a table.
    """
    holder_columns = [column for column in party_columns if _HOLDER.search(normalise_column_name(column))]
    containers = {column.partition("/")[0] for column in holder_columns} - source.samples_by_column.keys()
    owner_columns = [column for column in owner_columns if column not in containers]
    known_owners = {
        normalise_party_name(text) for column in owner_columns for text in source.samples_by_column.get(column, ())
    }

    def has_new_names(column: str) -> bool:
        return not known_owners.issuperset(
            normalise_party_name(ASSIGNMENT_DATE_SUFFIX.sub("", text)) for text in source.unused_columns[column]
        )

    columns_with_new_names = list(filter(has_new_names, holder_columns))
    non_standard_sheets = [sheet for sheet in source.sheets if not sheet.is_standard]
    reads_applicants = bool(owner_columns) and all(map(_is_applicant_column, owner_columns))
    candidates = []
    if non_standard_sheets and reads_applicants and not _list_mapped_owner_paths(source):
        candidates = [
            column for column in holder_columns if not UNRELATED_SUBJECT.search(normalise_column_name(column))
        ]

    if candidates:
        clear_columns = _find_clear_holder_columns(source, candidates)
        best_columns = clear_columns or candidates
        paths = _pair_holders_with_applicants(best_columns, owner_columns)
        message = f"the applicants count as owners, and '{truncate(best_columns[0], 200)}' is not read"
        suspects = candidates if source.sheets[0].records_path else clear_columns
        yield ImportIssue(
            f"{message}; see {source.format_samples(holder_columns)}",
            _suggest_owner_paths(paths) + format_ignore_alternative(holder_columns),
            tuple(("owner", path) for path in paths) if clear_columns else (),
            is_blocking=any(
                column in columns_with_new_names and evidently_holds_field(source, "owner", column)
                for column in suspects
            ),
        )
    elif columns_with_new_names and any(sheet.is_xml for sheet in non_standard_sheets):
        message = f"not read, but perhaps an owner: {source.format_samples(columns_with_new_names)}"
        yield ImportIssue(
            message, f"name it in 'columns'{format_ignore_alternative(columns_with_new_names)}", is_blocking=False
        )


def _is_applicant_column(column: str) -> bool:
    return "applicant" in normalise_column_name(column) or find_column_meaning(column) == find_column_meaning(
        "applicant"
    )


def _find_clear_holder_columns(source: ColumnOverview, columns: Sequence[str]) -> list[str]:
    """Find the columns whose name clearly means the present owner, or nearly so while their values are dated."""
    if clearly_named := [
        column for column in columns if _PRESENT_OWNER.match(column) or guess_column_field(column) == "owner"
    ]:
        return clearly_named
    dated_columns = (
        column for column in columns if all(map(ASSIGNMENT_DATE_SUFFIX.search, source.unused_columns[column][:5]))
    )
    return [column for column in dated_columns if _PRESENT_OWNER.match(column.partition("(")[0])]  # `Owners (US)`


def _check_omitted_roles(source: ColumnOverview) -> Iterator[ImportIssue]:
    """Report owners' roles that a condition in the user's path omits: `party[role=applicant]` loses `co-applicant`."""
    paths = _list_mapped_owner_paths(source)
    conditions = (condition for path in paths for condition in list_path_conditions(path))
    selected_roles = {normalise_words(condition.partition("=")[2]) for condition in conditions}

    def is_omitted_owner_role(role: str) -> bool:
        words = normalise_words(role)
        return (
            words not in selected_roles
            and bool(re.search(OWNER_PATTERN, words))
            and not UNRELATED_SUBJECT.search(words)
        )

    for path, (column, values) in product(paths, source.unused_columns.items()):
        for step, key, selected_role in re.findall(r"([^][/. ]+)\[([^]=]+)=([^]]+)\]", path):
            if not path_matches(f"{step}/{key}", tuple(column.split("/"))):
                continue
            omitted_roles = list(filter(is_omitted_owner_role, values))
            if not omitted_roles:
                continue

            all_paths = [*paths, *(path.replace(f"={selected_role}]", f"={role}]") for role in omitted_roles)]
            role_list = format_short_list(map(quote_for_scenario, omitted_roles))
            message = f"'{truncate(path, 200)}' leaves out the parties that are {role_list}"
            remedy = _suggest_owner_paths(all_paths) + format_ignore_alternative([column])
            stops = any(_CO_OWNER.search(normalise_words(role)) for role in omitted_roles)
            guess = tuple(("owner", owner_path) for owner_path in all_paths) if stops else ()
            yield ImportIssue(message, remedy, guess, is_blocking=stops)


def _check_creditors_as_owners(source: ColumnOverview) -> Iterator[ImportIssue]:
    """Report assignees that may be creditors or licensees.

    The USPTO records a security interest as an assignment, with the creditor as the assignee.
    """
    owner_columns = _list_owner_columns(source)
    assignee_columns = [
        column for column in owner_columns if re.search("(?<!current )assignee", normalise_column_name(column))
    ]
    if not assignee_columns or _selects_owners_by_condition(source):
        return

    for column, values in source.unused_columns.items():
        parent = column.rpartition("/")[0]
        is_beside_assignee = any(assignee.startswith(parent) for assignee in assignee_columns)
        if not is_beside_assignee or "conveyance" not in normalise_column_name(column):
            continue
        if text := next(filter(_NOT_AN_ASSIGNMENT.search, values), ""):
            message = f"an assignee may be a creditor or licensee, since {truncate(column, 200)} has '{truncate(text)}'"
            remedy = "keep only the assignments in the file, or choose them with [key=value] in the owner's path"
            yield ImportIssue(message, f"{remedy}, or {format_ignore_remedy([column])}")


def find_party_list_issues(source: ColumnOverview, columns: Sequence[str]) -> Iterator[ImportIssue]:
    """Yield issues about unread details of the parties in these owner columns.

    A list of parties may include agents, former owners, and the same name in two languages.
    """
    if _selects_owners_by_condition(source):
        return

    owner_columns = list(columns)
    for sheet in source.sheets:
        if sheet.is_xml and not sheet.is_standard and not sheet.records_path:
            owner_columns += [
                path
                for path in sheet.samples_by_column
                if path not in source.unused_columns and guess_column_field(path) == "owner"
            ]
    yield from _check_spelling_variants(source, owner_columns)
    yield from _check_party_details(source, owner_columns)


def _check_spelling_variants(source: ColumnOverview, owner_columns: Sequence[str]) -> Iterator[ImportIssue]:
    """Report an unread key, such as `@lang`, which suggests that a list spells one owner in several ways."""
    selectors = dict.fromkeys(selector for column in owner_columns for selector in source.list_selectors(column))
    for selector in selectors:
        if selector not in source.unused_columns or not SPELLING_KEY.search(
            normalise_column_name(selector.rpartition("/")[2])
        ):
            continue
        message = f"not read, but it may be one owner in several spellings: {source.format_samples([selector])}"
        remedy = (
            f"write {source.format_conditions(selector)} in the owner's path{format_ignore_alternative([selector])}"
        )
        has_co_owners = [VALUE_SEPARATOR in join_row_owners(row) for sheet in source.sheets for row in sheet.rows]
        most_have_co_owners = sum(has_co_owners) * 2 > len(has_co_owners)
        yield ImportIssue(message, remedy, is_blocking=bool(source.sheets[0].records_path) or most_have_co_owners)


def _check_party_details(source: ColumnOverview, owner_columns: Sequence[str]) -> Iterator[ImportIssue]:
    """Report an unread role, date, flag or first name beside an owner's name."""
    party_elements = {*owner_columns, *(column.rpartition("/")[0] for column in owner_columns)} - {""}
    for column in owner_columns:
        grandparent = column.rsplit("/", 2)[0]
        if re.search(OWNER_PATTERN, normalise_column_name(grandparent.rpartition("/")[2])):
            party_elements.add(grandparent)

    for column, values in source.unused_columns.items():
        parent, _, key = column.rpartition("/")
        field = _guess_detail_field(key, values)
        if parent not in party_elements or not field or field in source.mapped_fields:
            continue
        if _is_redundant_detail(source, field, column, owner_columns):
            continue

        message = f"not read, but it may say which parties own the right: {source.format_samples([column])}"
        needs_records = field == "owner_rank" and not source.sheets[0].records_path
        remedy_suffix = (" and 'records: PATH'" if needs_records else "") + format_ignore_alternative([column])
        issue = source.ask_for_column(message, field, [column], remedy_suffix)
        yield downgrade_unless_evident(issue, source, field, [column])


def _guess_detail_field(key: str, values: Sequence[str]) -> str:
    """Guess which detail of a party an element holds. Return an empty string if it seems to hold none."""
    for field, pattern in _PARTY_DETAIL_PATTERNS.items():
        if re.search(pattern, normalise_column_name(key)):
            return field
    return "role" if any(UNRELATED_SUBJECT.fullmatch(normalise_words(text)) for text in values) else ""


def _is_redundant_detail(source: ColumnOverview, field: str, column: str, owner_columns: Sequence[str]) -> bool:
    """Return whether reading this detail of the parties would leave the owners as they are."""
    values = source.unused_columns[column]
    if len(values) == 1:
        are_all_owners = guess_column_field(values[0]) == "owner" if field == "role" else parse_yes_or_no(values[0])
        if are_all_owners:
            return True
    if field == "owner_rank":
        return any(_co_owners_share_date(sheet, column, owner_columns) for sheet in source.sheets)
    if field == "first_name":  # the owners' names may already include it
        owner_texts = (" ".join(source.samples_by_column.get(owner_column, ())) for owner_column in owner_columns)
        return any(normalise_words(values[0]) in normalise_words(text) for text in owner_texts)
    return False


def _check_later_notices(source: ColumnOverview) -> Iterator[ImportIssue]:
    """Report an unread date that differs among the rows of one number.

    Such rows are read as co-owners, which is wrong if they are notices of different days.
    """
    if not source.mapped_fields.isdisjoint(("published", *_PARTY_DETAIL_PATTERNS)):
        return

    for sheet in source.sheets:
        varying_columns = sheet.unused_columns if sheet.is_xml else sheet.multi_valued_columns
        date_columns = [column for column in source.list_unused_date_columns() if column in varying_columns]
        if not sheet.is_table or not date_columns or {"status", "filed"}.isdisjoint(sheet.field_by_column.values()):
            continue

        rights_and_owners = {
            (tuple(map(row.fields.get, _IDENTIFYING_FIELDS)), join_row_owners(row)) for row in sheet.rows
        }
        rows_add_owners = len(rights_and_owners) > len({right for right, _ in rights_and_owners})
        notice_dates = [column for column in date_columns if _NOTICE_DATE.search(normalise_column_name(column))]
        samples = source.format_samples(date_columns)
        message = f"records with one number differ, and this may show which is the newest: {samples}"
        if rows_add_owners and notice_dates:
            issue = source.ask_for_column(message, "published", notice_dates, format_ignore_alternative(notice_dates))
            yield downgrade_unless_evident(issue, source, "published", notice_dates)
        elif rows_add_owners or not sheet.is_xml:
            yield ImportIssue(message, "name it as 'published' in 'columns' if it does", is_blocking=False)


def _co_owners_share_date(sheet: RegisterSheet, date_column: str, owner_columns: Sequence[str]) -> bool:
    """Return whether all co-owners of each right have the same date in this column."""
    filled_columns = sheet.value_counts.keys() & owner_columns
    if len(filled_columns) != 1 or date_column not in sheet.value_counts:
        return False

    (owner_column,) = filled_columns
    if owner_column not in sheet.multi_valued_columns:
        return True
    return (
        date_column not in sheet.multi_valued_columns
        and sheet.value_counts[date_column] == sheet.value_counts[owner_column]
    )


def _strip_ordinal(column: str) -> str:
    """Remove ordinals and spaces from a column's name, so that `Owner 2`, `Owner B` and `Second owner` are equal."""
    ordinal_or_space = r"(?<!\d)\d\d?(?!\d)(?:st|nd|rd|th)?|\b(?:first(?! name)|second(?! name)|[abc]|i+)\b| "
    return re.sub(ordinal_or_space, "", normalise_column_name(column)) or column


def _pair_holders_with_applicants(holders: Sequence[str], applicants: Sequence[str]) -> list[str]:
    """Build paths that prefer the holder: `Holder 1 | Applicant 1`, `Holder 2 | Applicant 2`, and so on."""
    holder_series = _find_numbered_series(holders)
    applicant_series = _find_numbered_series(applicants)
    other_applicants = [column for column in applicants if column not in applicant_series]
    pair_count = max(len(holder_series), len(applicant_series))
    pairs = islice(zip(cycle(holder_series), cycle(applicant_series)), pair_count)
    return [" | ".join((*pair, *other_applicants)) for pair in pairs]


def _find_numbered_series(columns: Sequence[str]) -> list[str]:
    """Return the first column and those that differ from it only by an ordinal: `Applicant 1`, `Applicant 2`."""
    return [column for column in columns if _strip_ordinal(column) == _strip_ordinal(columns[0])]
