"""Collect all the issues that the user must resolve before a register can be imported.

They are reported in one error, with a guessed mapping of the columns, so that the user need not fix them one by one.
"""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from typing import Final

from ipchain.foundation.suggestions import format_short_list
from ipchain.problems import truncate
from ipchain.register_files.dates import infer_date_order
from ipchain.register_files.doubts import (
    find_column_issues,
    find_misnamed_columns,
    find_missing_fields,
)
from ipchain.register_files.owner_places import find_party_list_issues
from ipchain.register_files.owner_points import build_unclear_owners_issue, find_owner_text_issues
from ipchain.register_files.parties import parse_party_names
from ipchain.register_files.places import ColumnOverview, format_ignore_remedy
from ipchain.register_files.records import (
    NO_STATE,
    REFUSE,
    Hints,
    ImportIssue,
    Names,
    Refusal,
    RegisterSheet,
    Skipped,
    UnreadableRegister,
)
from ipchain.register_files.statuses import NOT_IN_FORCE, is_dead_status, is_live_status
from ipchain.register_files.tables import quote_for_scenario

_OPTIONAL_FIELDS: Final = frozenset({"words", "classes", "territory", "published", "registered"})
_MAX_CAUSES: Final = 8


class UnresolvedImportIssues(UnreadableRegister):
    """The error that stops an import, with one line for each issue. `unread_columns` describes each unread column."""

    def __init__(self, survey: ImportSurvey) -> None:
        first_issue, *other_issues = survey.blocking_issues
        offer = "'ipchain import ... --write-mapping FILE' writes all columns and a guess into a file to correct"
        message = f"{survey.sheets[0].name}: {first_issue.message}"
        super().__init__(message, first_issue.remedy, (*map(str, other_issues), offer))
        self.unread_columns = tuple(survey.format_samples([column]) for column in survey.unused_columns)


class ImportSurvey(ColumnOverview):
    """The issues found in a register's files. `blocking_issues` stop the import; `minor_issues` alone are notes."""

    def __init__(self, sheets: Sequence[RegisterSheet], hints: Hints, office: str, today: date) -> None:
        super().__init__(sheets, hints, office, today)
        self.likely_owners: dict[str, Names] = {}
        """The likely owners for each ambiguous text. It is filled once the records have been read."""
        self.notes: Sequence[str] = ()
        self.unread: Sequence[Skipped] = ()
        """The files and tables that are not among the sheets."""
        self._refused_statuses: list[str] = []

        issues = [*find_misnamed_columns(self), *find_missing_fields(self)]
        if not hints.old_reading:
            issues += find_column_issues(self)
        self.blocking_issues = [issue for issue in issues if issue.is_blocking]
        if not self.blocking_issues and {"number", "registration_number"}.isdisjoint(self.field_by_column.values()):
            self.blocking_issues.append(
                ImportIssue("no column is left for the number", "name one, and for no other field")
            )
        self.minor_issues = [issue for issue in issues if not issue.is_blocking]

    @property
    def guessed_columns(self) -> tuple[tuple[str, str], ...]:
        """The (field, column) pairs for the fields that have exactly one likely column."""
        by_field = {
            issue.guessed_columns[0][0]: issue.guessed_columns
            for issue in self.blocking_issues
            if issue.guessed_columns
        }
        return tuple(pair for guess in by_field.values() for pair in guess)

    def build_guessed_hints(self) -> Hints | None:
        """Return the hints that would apply if the user accepted every guess, or None if they give no number."""
        guess = self.guessed_columns
        for field in ("number", "owner"):
            if field not in dict(guess) and self.candidates_by_field.get(field):
                guess += ((field, self.build_exact_path(self.candidates_by_field[field][0])),)
        guessed_fields = dict(guess)
        if {"number", "registration_number"}.isdisjoint((*self.field_by_column.values(), *guessed_fields)):
            return None

        user_columns = [(field, column) for field, column in self.hints.columns if field not in guessed_fields]
        # An unknown status would hide the other faults of its record.
        statuses = (*self.hints.statuses, *((word, NO_STATE) for word in self.list_unknown_values("status")))
        default_status = self.hints.status
        if not default_status and not self.columns_with_gaps.isdisjoint(self.list_columns_for("status")[:1]):
            default_status = "registered"
        return replace(
            self.guess_owner_hints(),
            columns=(*user_columns, *guess),
            statuses=statuses,
            status=default_status,
            unclear_owners=self.hints.unclear_owners or REFUSE,
        )

    def guess_owner_hints(self) -> Hints:
        """Return the user's hints, completed with the likely `owner_separator` and `owner_address`."""
        candidates = [self.hints, *(issue.likely_hints for issue in self.blocking_issues if issue.likely_hints)]
        separator = next((hints.owner_separator for hints in candidates if hints.owner_separator), "")
        has_address = next((hints.owner_address for hints in candidates if hints.owner_address is not None), None)
        return replace(self.hints, owner_separator=separator, owner_address=has_address)

    def add_minor_issues(self) -> None:
        """Add the issues that would not stop an import alone, also for the columns that the user may still choose."""
        self.blocking_issues += self.minor_issues
        if "number" in self.candidates_by_field and self.sheets[0].records_path and not self.hints.records:
            message = f"the records are assumed to be those at {truncate(self.sheets[0].records_path, 200)}"
            self.blocking_issues.append(ImportIssue(message, "if they are not, set 'records: PATH'"))
        self._add_status_issues()
        self._add_date_order_issue()
        self._add_owner_issues()

    def _add_status_issues(self) -> None:
        if words := self.list_unknown_values("status"):
            message = f"the statuses {format_short_list(map(quote_for_scenario, words), 30)} are unknown"
            remedy = (
                f"say what each means: 'statuses: {{{quote_for_scenario(words[0])}: STATE}}', "
                f"with '{NO_STATE}' where the dates and the kind code are to decide"
            )
            self.blocking_issues.append(ImportIssue(message, remedy))

        columns_with_gaps = [column for column in self.list_columns_for("status") if column in self.columns_with_gaps]
        if columns_with_gaps and not self.hints.status:
            message = f"some records have nothing in {format_short_list(columns_with_gaps)}"
            self.blocking_issues.append(ImportIssue(message, "set 'status: STATE' for these"))

    def _add_date_order_issue(self) -> None:
        texts = (text for values in self.samples_by_column.values() for text in values)
        dates = [text for text in texts if re.match(r"\d\d?[-/]\d\d?[-/]\d\d", text)]
        if dates and not (self.hints.dates or self.sheets[0].date_order or infer_date_order(dates)):
            remedy = "set 'dates: day-first' or 'dates: month-first'"
            self.blocking_issues.append(ImportIssue("day or month may come first", remedy))

    def _add_owner_issues(self) -> None:
        """Add the issues that each candidate column would raise, if the user has yet to choose the owner's column."""
        candidate_columns: Iterable[str] = ()
        if "owner" in self.candidates_by_field:
            candidate_columns = self.candidates_by_field["owner"] or self.unused_columns
        self.add_issues(
            issue._replace(guessed_columns=())
            for issue in find_party_list_issues(self, self.candidates_by_field.get("owner", ()))
        )

        for column in candidate_columns:
            texts = [
                parse_party_names(text, self.hints.owner_separator) for text in self.samples_by_column.get(column, ())
            ]
            issues = (
                issue
                for issue in find_owner_text_issues(texts, self.hints)
                if issue.is_blocking or self.candidates_by_field["owner"]
            )
            prefix = f"among the first values of {truncate(column, 200)}, "
            self.add_issues(issue._replace(message=prefix + issue.message) for issue in issues)

    def add_issues(self, issues: Iterable[ImportIssue]) -> None:
        """Add the issues whose topic, or else whose remedy, has not been raised yet."""
        raised_topics = {issue.topic or issue.remedy for issue in self.blocking_issues}
        self.blocking_issues += [issue for issue in issues if (issue.topic or issue.remedy) not in raised_topics]

    def add_refusals(self, refusals: Sequence[Refusal], trial: ImportSurvey) -> None:
        """Add the most frequent causes for which a `trial` import refused records, unless they are already raised."""
        raised_remedies = {issue.remedy for issue in self.blocking_issues}
        raised_statuses = {"", *self.list_unknown_values("status")}
        by_cause: dict[tuple[str, str], list[Refusal]] = {}
        for refusal in refusals:
            if refusal.field in trial.candidates_by_field or refusal.remedy in raised_remedies:
                continue
            if refusal.field == "status" and refusal.value in raised_statuses:
                continue
            by_cause.setdefault(refusal.cause, []).append(refusal)

        self.likely_owners = trial.likely_owners
        self._refused_statuses = [
            refusal.value for group in by_cause.values() for refusal in group if "'statuses:" in refusal.remedy
        ]
        for group in sorted(by_cause.values(), key=len, reverse=True)[:_MAX_CAUSES]:
            self.blocking_issues.append(_summarise_refusals(group, trial))
        if self.likely_owners:
            self.blocking_issues.append(build_unclear_owners_issue(len(self.likely_owners)))

    def list_unknown_values(self, field: str) -> list[str]:
        """List the words for the status or the kind (`field`) that have no known meaning."""
        words = dict.fromkeys(
            word for column in self.list_columns_for(field) for word in self.samples_by_column.get(column, ())
        )
        if field == "kind":
            return [word for word in words if not self.resolve_kind(word)]

        row_statuses = {row.fields.get("status") for sheet in self.sheets for row in sheet.rows}
        is_yes_no_column = "status" not in self.candidates_by_field and row_statuses <= {None, "live", NOT_IN_FORCE}
        if is_yes_no_column:
            words = {}
        unknown_words = (
            word for word in words if not (self.resolve_state(word) or is_dead_status(word) or is_live_status(word))
        )
        return list(dict.fromkeys((*unknown_words, *self._refused_statuses)))


def _summarise_refusals(refusals: Sequence[Refusal], trial: ImportSurvey) -> ImportIssue:
    """Build one issue from refusals that have the same cause."""
    first = refusals[0]
    values = format_short_list(dict.fromkeys(f"'{truncate(refusal.value)}'" for refusal in refusals), 5)
    message = f"{len(refusals):,} would be refused, first row {first.row}: {first.field} {values}: {first.why}"

    ignorable = [
        column for column, field in trial.field_by_column.items() if field == first.field and field in _OPTIONAL_FIELDS
    ]
    alternative = f", or {format_ignore_remedy(ignorable)}" if ignorable else ""
    if first.field == "number" and (other_columns := trial.list_likely_columns("number")):
        alternative = f", or name another column: {trial.format_samples(other_columns, 4)}"
    return ImportIssue(message, first.remedy + alternative)
