"""Everything that the user must settle before a register is read, in one refusal and with a guess."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import date
from typing import Final

from ipchain.problems import truncate
from ipchain.register_files.dates import order_shown
from ipchain.register_files.doubts import SAY_KIND, doubts, misnamed, missing
from ipchain.register_files.guessing import (
    kind_shown,
    sign_of_patents,
)
from ipchain.register_files.owner_places import parties
from ipchain.register_files.owner_points import owner_points, unclear_owners_point
from ipchain.register_files.parties import names_in
from ipchain.register_files.places import SourceFields, say_ignore
from ipchain.register_files.records import (
    NO_STATE,
    REFUSE,
    Hints,
    ImportIssue,
    Names,
    Refusal,
    Sheet,
    UnreadableRegister,
)
from ipchain.register_files.statuses import NOT_IN_FORCE, is_dead, is_live
from ipchain.register_files.tables import quote_for_scenario
from ipchain.suggestions import format_short_list

_DISPENSABLE: Final = frozenset({"words", "classes", "territory", "published", "registered"})
_MOST_CAUSES: Final = 8


class OpenPoints(UnreadableRegister):
    """A refusal with a line for each point."""

    def __init__(self, name: str, points: Sequence[ImportIssue]) -> None:
        further = map(str, points[1:])
        offer = "'ipchain import ... --write-mapping FILE' writes all columns and a guess into a file to correct"
        super().__init__(f"{name}: {points[0].said}", points[0].remedy, (*further, offer))


class Survey(SourceFields):
    """The `points` that stop the import of a register, and the `lesser` ones."""

    def __init__(self, sheets: Sequence[Sheet], hints: Hints, office: str, today: date) -> None:
        super().__init__(sheets, hints, office, today)
        self.likely_owners: dict[str, Names] = {}
        """Once the records are read: the likely owners for each unclear text."""
        self._refused_statuses: list[str] = []
        found = [*misnamed(self), *missing(self), *(() if hints.old_reading else doubts(self))]
        self.points = [point for point in found if point.stops]
        if not self.points and {"number", "registration_number"}.isdisjoint(self.used.values()):
            self.points.append(ImportIssue("no column is left for the number", "name one, and for no other field"))
        self.lesser = [point for point in found if not point.stops]

    @property
    def guess(self) -> tuple[tuple[str, str], ...]:
        """The fields that have one likely place, with that place."""
        by_field = {point.guess[0][0]: point.guess for point in self.points if point.guess}
        return tuple(pair for guess in by_field.values() for pair in guess)

    def agreed(self) -> Hints | None:
        """The hints with the guess, and with any likely number and owner. None if there is no number even so."""
        guess = self.guess
        for field in ("number", "owner"):
            if field not in dict(guess) and self.choices.get(field):
                guess += ((field, self.exact(self.choices[field][0])),)
        if {"number", "registration_number"}.isdisjoint((*self.used.values(), *dict(guess))):
            return None
        columns = (*(one for one in self.hints.columns if one[0] not in dict(guess)), *guess)
        kind = self.hints.kind or ("patent" if sign_of_patents(self.sheets) else "")
        # An unknown status would hide the other faults of its record.
        statuses = (*self.hints.statuses, *((word, NO_STATE) for word in self.unknown("status")))
        status = self.hints.status or ("" if self.gaps.isdisjoint(self.of("status")[:1]) else "registered")
        hints = replace(self.likely_hints(), columns=columns, kind=kind, statuses=statuses, status=status)
        return replace(hints, unclear_owners=self.hints.unclear_owners or REFUSE)

    def likely_hints(self) -> Hints:
        """The hints with the likely separator and address of the owners."""
        likely = [self.hints, *(point.likely for point in self.points if point.likely)]
        separator = next((one.owner_separator for one in likely if one.owner_separator), "")
        address = next((one.owner_address for one in likely if one.owner_address is not None), None)
        return replace(self.hints, owner_separator=separator, owner_address=address)

    def add_lesser_points(self) -> None:
        """What stops no import alone, for each place that the user may choose."""
        points = self.points
        points += self.lesser
        if "number" in self.choices and self.sheets[0].records and not self.hints.records:
            said = f"the records are taken to be those at {truncate(self.sheets[0].records, 200)}"
            points.append(ImportIssue(said, "if they are not, say 'records: PATH'"))
        if words := self.unknown("status"):
            said = f"the statuses {format_short_list(map(quote_for_scenario, words), 30)} are unknown"
            remedy = f"say what each means: 'statuses: {{{quote_for_scenario(words[0])}: STATE}}'"
            points.append(
                ImportIssue(said, f"{remedy}, with '{NO_STATE}' where the dates and the kind code are to decide")
            )
        if not self.hints.status and (gaps := [name for name in self.of("status") if name in self.gaps]):
            points.append(
                ImportIssue(f"some records have nothing in {format_short_list(gaps)}", "say 'status: STATE' for these")
            )
        days = [text for values in self.values.values() for text in values if re.match(r"\d\d?[-/]\d\d?[-/]\d\d", text)]
        if days and not (self.hints.dates or self.sheets[0].date_order or order_shown(days)):
            points.append(ImportIssue("day or month may come first", "say 'dates: day-first' or 'dates: month-first'"))
        if self.kinds == {"mark"} and "kind" not in self.choices and not any(map(kind_shown, self.sheets)):
            self.add([ImportIssue("nothing shows the kind of right", SAY_KIND)])
        possible_owners = (self.choices["owner"] or self.unused) if "owner" in self.choices else ()
        self.add(one._replace(guess=()) for one in parties(self, self.choices.get("owner", ())))
        for name in possible_owners:
            texts = [names_in(text, self.hints.owner_separator) for text in self.values.get(name, ())]
            found = (one for one in owner_points(texts, self.hints) if one.stops or self.choices["owner"])
            self.add(one._replace(said=f"among the first values of {truncate(name, 200)}, {one.said}") for one in found)

    def add(self, points: Iterable[ImportIssue]) -> None:
        """Add those that are not asked yet."""
        asked = {point.topic or point.remedy for point in self.points}
        self.points += [one for one in points if (one.topic or one.remedy) not in asked]

    def add_refusals(self, refused: Sequence[Refusal], trial: "Survey") -> None:
        """Add the causes for which records would not be taken, but for those that are asked for already."""
        asked, known = {point.remedy for point in self.points}, {"", *self.unknown("status")}
        causes: dict[tuple[str, str], list[Refusal]] = {}
        for one in refused:
            if not (
                one.field in trial.choices or one.remedy in asked or (one.field == "status" and one.value in known)
            ):
                causes.setdefault((one.field, re.sub(r"\d+", "", one.why)), []).append(one)
        self.likely_owners = trial.likely_owners
        self._refused_statuses = [one.value for same in causes.values() for one in same if "'statuses:" in one.remedy]
        for same in sorted(causes.values(), key=len, reverse=True)[:_MOST_CAUSES]:
            first, values = same[0], format_short_list(dict.fromkeys(f"'{truncate(one.value)}'" for one in same), 5)
            said = f"{len(same):,} would not be taken, first row {first.row}: {first.field} {values}: {first.why}"
            names = [name for name, field in trial.used.items() if field == first.field and field in _DISPENSABLE]
            otherwise = f", or {say_ignore(names)}" if names else ""
            if first.field == "number" and (others := trial.likely("number")):
                otherwise = f", or name another place: {trial.samples(others, 4)}"
            self.points.append(ImportIssue(said, first.remedy + otherwise))
        if self.likely_owners:
            self.points.append(unclear_owners_point(len(self.likely_owners)))

    def unknown(self, field: str) -> list[str]:
        """The words for the status or the kind that have no meaning yet."""
        words = dict.fromkeys(word for name in self.of(field) for word in self.values.get(name, ()))
        if field == "kind":
            return [word for word in words if not self.kind(word)]
        read = {row.fields.get("status") for sheet in self.sheets for row in sheet.rows}
        if "status" not in self.choices and read <= {None, "live", NOT_IN_FORCE}:  # from a column of yes and no
            words = {}
        unknown = (word for word in words if not (self.state(word) or is_dead(word) or is_live(word)))
        return list(dict.fromkeys((*unknown, *self._refused_statuses)))
