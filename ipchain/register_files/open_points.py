"""Everything that the user must settle before a register is read, in one refusal.

A field that every right needs is missing, a name fits no place or several, or an unused place may change the reading.
"""

import re
from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import replace
from itertools import cycle, islice, product
from typing import Final

from ipchain.problems import shortened
from ipchain.register_files.cells import is_blank, yes_or_no
from ipchain.register_files.columns import folded, meaning_of
from ipchain.register_files.dates import order_shown
from ipchain.register_files.guessing import (
    OF_ANOTHER,
    is_ignored,
    kind_shown,
    may_hold,
    meaning_at,
    sign_of_patents,
    words_of,
)
from ipchain.register_files.owner_points import owner_points, owners_of, unclear_owners_point
from ipchain.register_files.parties import letters_of, names_in
from ipchain.register_files.paths import SPELLING, alternatives, conditions_in, fits
from ipchain.register_files.publications import code_of, holds_codes
from ipchain.register_files.records import (
    AND,
    NO_STATE,
    REFUSE,
    Hints,
    Names,
    Point,
    Refusal,
    Sheet,
    UnreadableRegister,
)
from ipchain.register_files.statuses import is_dead, is_ended, is_live, kind_of, state_for, state_of
from ipchain.register_files.tables import as_value
from ipchain.register_files.xml_codes import KINDS
from ipchain.rights.legal_profile import Kind
from ipchain.suggestions import did_you_mean, listed

_OWNER: Final = (
    "owner|holder|proprietor|titul|inhaber|patentee|assignee|applicant|anmelder|deposant|权.{0,2}人|申请人|владел"
    "|requerente|depositante|출원인|권리자|出願人|権利者"
)
_NAMES: Final = {
    "number": r"\b(?:n[or]|num\w*|id|serial)$|application number|nummer|号",
    "owner": _OWNER,
    "status": r"statu[st]|\bstato|estado|situa[ct]|\betat|stand\b|stage|phase|disposition|статус|状态"
    r"|^codigo$|despacho codigo|codigo despacho",
    "kind": r"(?:^|(?:right|ip|patent|application|document) )(?:kind|typ|tipo|categor|natur|art$)|类型|種別",
    "registered": r"(?<!without )grant|regist|issue|conce[sd]|erteil|eintrag|delivr|授权|登録",
    "ended": r"withdr|abandon|cancel|laps|revo[ck]|surrender|terminat|ceas",
    "expires": r"expir",
    "extension": r"term (?:ext|adj)|(?:extension|adjustment) (?:days|total|of term)|^extension$|\b(?:pt[ae]|spc)\b"
    "|(?:extended|adjusted) (?:expir|term|until|to)",
    "licensee": r"licensees?(?: name)?$",
}
_NOUNS: Final = {"registered": "date of grant", "ended": "date of an end", "expires": "expiry date"}
_FURTHER: Final = re.compile(rf"\b(?:co|joint|second|2nd|other|additional|further|mit|weitere) ?(?:{_OWNER})|共有|共同")
_HOLDER: Final = re.compile("assignee|owner|holder|proprietor|privilege")
_PRESENT_OWNER: Final = re.compile(
    r"(?i)(?:current|latest|present|new)?[ _-]?(?:owner|holder|assignee|proprietor)s?\W*(?:current|latest|as of|\d|$)"
)
_NO_NAME: Final = re.compile(
    r"add?r(?!ess ?book)|ender|street|city|state|countr|pais|post|zip|nation|mail|phone|type|code|ref|"
    r"kind|categor|role|residence|source|office|citizen|format|"
    r"\b(?:id\w*|uf|key|ur[il]|lang\w*)\b"
)
_DATE: Final = re.compile(r"\d{1,4}[-/.年 ]\w{1,9}[-/.月 ]\d|(?:19|20)\d\d[01]\d[0-3]\d$|\w{3,9} \d\d?, \d{4}")
_NUMBER: Final = re.compile(r"[A-Z]{2,3}\W?\d{5,14}\W?(?:[A-Z]\d?)?")
_OF_ONE_RECORD: Final = ("number", "registration_number", "kind", "office", "status", "filed", "words")
_KIND_CODES: Final = re.compile(r"(?=.*\d)A\d?(?: [ABCTUY]\d?)+")
_OF_A_NOTICE: Final = re.compile("publi|gazette|journal|bulletin|notice|status|update|change|as of|^dat[aeum]+$")
_OTHER_COUNTRY: Final = "addr|lang|desig|publi|origin|receiv|search|prio|first|validat|conflict|client"
_NO_SALE: Final = re.compile(r"(?i)security (?:interest|agreement)|mortgage|pledge|\blien\b|\blicen[cs]e\b")
_CONDITION: Final = re.compile(r"(?i)\d+|last(?:\(\))?|[^!<>]+=.*")
_OF_PARTIES: Final = {
    "role": "role$", "current": "(?:current|active)$", "until": r"^end\b|\bto\b|until",
    "first_name": "^(?:first|given|fore) ?names?$", "owner_rank": r"^(?:recorded|assignment|transfer|execution) date$",
}  # fmt: skip
_DOCUMENTS: Final = frozenset({"granted patent", "patent application"})
_ANY_ID: Final = re.compile(r"\bid\b|(?:figure|claim|page|\bp) (?:num|number|no)$")
_DISPENSABLE: Final = frozenset({"words", "classes", "territory", "published", "registered"})
_MOST_CAUSES: Final = 8
_MOST_CODES: Final = 12
_SAY_KIND: Final = f"say 'kind: KIND' with {listed(kind.value for kind in Kind)}"
_NEEDED: Final = {
    "number": ({"number", "registration_number"}, ""),
    "owner": ({"owner"}, ", add the table that has it, or say 'owner: NAME'"),
    "status": (
        {"status", "expires", "publication"},
        ", add the table that has it, or say 'status: registered' if all are",
    ),
}


class OpenPoints(UnreadableRegister):
    """A refusal with a line for each point."""

    def __init__(self, name: str, points: Sequence[Point]) -> None:
        further = map(str, points[1:])
        offer = "'ipchain import ... --write-mapping FILE' writes all columns and a guess into a file to correct"
        super().__init__(f"{name}: {points[0].said}", points[0].remedy, (*further, offer))


class Survey:
    """The `points` that stop the import of a register, and the `lesser` ones."""

    def __init__(self, sheets: Sequence[Sheet], hints: Hints, office: str) -> None:
        self.sheets, self.hints, self._office = sheets, hints, office
        self.values = {name: values for sheet in sheets for name, values in sheet.values.items()}
        self.used = {name: field for sheet in sheets for name, field in sheet.columns.items()}
        self.gaps = {name for sheet in sheets for name in sheet.gaps}
        self._fields = set(self.used.values())
        self._kinds = {row.fields.get("kind") or hints.kind or "mark" for sheet in sheets for row in sheet.rows}
        self._unused = {
            name: values
            for sheet in sheets
            for name in sheet.unused
            if not is_ignored(name, hints) and (values := [v for v in sheet.values.get(name, ()) if not is_blank(v)])
        }
        self.choices: dict[str, Sequence[str]] = {}
        """The likely places of each field that is asked for."""
        self.likely_owners: dict[str, Names] = {}
        """Once the records are read: the likely owners for each unclear text."""
        self._refused_statuses: list[str] = []
        found = [*self._misnamed(), *self._missing(), *(() if hints.old_reading else self._doubts())]
        self.points = [point for point in found if point.stops]
        if not self.points and {"number", "registration_number"}.isdisjoint(self.used.values()):
            self.points.append(Point("no column is left for the number", "name one, and for no other field"))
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
                guess += ((field, self._exact(self.choices[field][0])),)
        if {"number", "registration_number"}.isdisjoint((*self.used.values(), *dict(guess))):
            return None
        columns = (*(one for one in self.hints.columns if one[0] not in dict(guess)), *guess)
        kind = self.hints.kind or ("patent" if sign_of_patents(self.sheets) else "")
        # An unknown status would hide the other faults of its record.
        statuses = (*self.hints.statuses, *((word, NO_STATE) for word in self.unknown("status")))
        unclear = self.hints.unclear_owners or REFUSE
        return replace(self.likely_hints(), columns=columns, kind=kind, statuses=statuses, unclear_owners=unclear)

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
            said = f"the records are taken to be those at {shortened(self.sheets[0].records, 200)}"
            points.append(Point(said, "if they are not, say 'records: PATH'"))
        if words := self.unknown("status"):
            said = f"the statuses {listed(map(as_value, words), 30)} are unknown"
            remedy = f"say what each means: 'statuses: {{{as_value(words[0])}: STATE}}'"
            points.append(Point(said, f"{remedy}, with '{NO_STATE}' where the dates and the kind code are to decide"))
        if not self.hints.status and (gaps := [name for name in self._places("status") if name in self.gaps]):
            points.append(
                Point(f"some records have nothing in {listed(gaps)}", "say 'status: STATE' for these", topic="status")
            )
        days = [text for values in self.values.values() for text in values if re.match(r"\d\d?[-/]\d\d?[-/]\d\d", text)]
        if days and not (self.hints.dates or self.sheets[0].date_order or order_shown(days)):
            points.append(Point("day or month may come first", "say 'dates: day-first' or 'dates: month-first'"))
        if self._kinds == {"mark"} and "kind" not in self.choices and not any(map(kind_shown, self.sheets)):
            self.add([Point("nothing shows the kind of right", _SAY_KIND)])
        possible_owners = (self.choices["owner"] or self._unused) if "owner" in self.choices else ()
        self.add(one._replace(guess=()) for one in self._parties(self.choices.get("owner", ())))
        for name in possible_owners:
            texts = [names_in(text, self.hints.owner_separator) for text in self.values.get(name, ())]
            found = (one for one in owner_points(texts, self.hints) if one.stops or self.choices["owner"])
            self.add(
                one._replace(said=f"among the first values of {shortened(name, 200)}, {one.said}") for one in found
            )

    def add(self, points: Iterable[Point]) -> None:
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
            first, values = same[0], listed(dict.fromkeys(f"'{shortened(one.value)}'" for one in same), 5)
            said = f"{len(same):,} would not be taken, first row {first.row}: {first.field} {values}: {first.why}"
            names = [name for name, field in trial.used.items() if field == first.field and field in _DISPENSABLE]
            otherwise = f", or {_say_ignore(names)}" if names else ""
            if first.field == "number" and (others := trial.likely("number")):
                otherwise = f", or name another place: {trial.samples(others, 4)}"
            self.points.append(Point(said, first.remedy + otherwise))
        if self.likely_owners:
            self.points.append(unclear_owners_point(len(self.likely_owners)))

    def unknown(self, field: str) -> list[str]:
        """The words for the status or the kind that have no meaning yet."""
        words = dict.fromkeys(word for name in self._places(field) for word in self.values.get(name, ()))
        if field == "kind":
            return [word for word in words if not self._kind(word)]
        unknown = (word for word in words if not (self._state(word) or is_dead(word) or is_live(word)))
        return list(dict.fromkeys((*unknown, *self._refused_statuses)))

    def _places(self, field: str) -> Sequence[str]:
        return self.choices.get(field) or [name for name, one in self.used.items() if one == field][:1]

    def samples(self, names: Iterable[str], most: int = 12, values: int = 3) -> str:
        """Places with their first values, and how to choose among the items of a list."""

        def sample(name: str) -> str:
            texts = ", ".join(f"'{shortened(text, 30 + values)}'" for text in self.values.get(name, ())[:values])
            choice = next((f"; to choose, write {self._conditions(one)}" for one in self._selectors(name)), "")
            return f"{shortened(name, 200)} ({texts}{choice})"

        return listed(map(sample, names), most)

    def _selectors(self, name: str) -> list[str]:
        found = (one for sheet in self.sheets for one in sheet.selectors[:100] if one != name)
        return [one for one in found if f"{name}/".startswith(one.rpartition("/")[0] + "/")]

    def _conditions(self, selector: str) -> str:
        *_, parent, key = selector.split("/")
        return parent + " or ".join(f"[{key}={shortened(value)}]" for value in self.values[selector][:8])

    def _exact(self, name: str) -> str:
        return f"./{name}" if name[0] != "." and any(f"/{name}/" in f"{one}/" for one in self.values) else name

    def _point(self, said: str, field: str, likely: Sequence[str], otherwise: str = "") -> Point:
        self.choices[field] = likely
        name = self._exact(likely[0]) if len(likely) == 1 else ""
        remedy = f"name it with 'columns: {{{field}: {as_value(name) if name else 'NAME'}}}'{otherwise}"
        return Point(said, remedy, ((field, name),) if name else (), field)

    def _misnamed(self) -> Iterator[Point]:
        met = {path: list(dict.fromkeys(places)) for sheet in self.sheets for path, places in sheet.met.items()}
        names = [name for sheet in self.sheets for name in (*sheet.columns, *sheet.unused)]
        known = {folded(name).replace(" ", "") for name in (*(names if self.hints.old_reading else self.used), *met)}
        for field, column in self.hints.columns:
            paths = alternatives(column)
            if not column.endswith("?") and known.isdisjoint(folded(one).replace(" ", "") for one in (column, *paths)):
                remedy = did_you_mean(column, names) or f"the columns are {self.samples(names, 30)}"
                yield Point(f"it has no column '{shortened(column, 200)}'", remedy)
            for path in (path for path in paths if met.get(path, [])[1:] and "*" not in path):
                said = f"'{shortened(path)}' fits several places: {self.samples(met[path])}"
                likely = [name for name in met[path] if name == path or _field_at(name) == field]
                yield self._point(said, field, likely, "; './' stands for the record")

    def _misplaced_conditions(self) -> Iterator[Point]:
        """A condition without effect, or one that nothing meets, would change the reading in silence."""
        for path in (self.hints.records, *self.hints.ignore) if all(one.is_xml for one in self.sheets) else ():
            if any(map(_CONDITION.fullmatch, conditions_in(path))):
                yield Point(f"'{shortened(path, 200)}' has a condition", "only 'columns' can have one; take it away")
        for sheet, (field, column) in product(self.sheets, self.hints.columns):
            paths, conditions, name = alternatives(column), conditions_in(column), shortened(column, 200)
            places = [place for path in paths for place in sheet.met.get(path, ())]
            if not (conditions and places):
                continue
            if "0" in conditions or not all(map(_CONDITION.fullmatch, conditions)):
                yield Point(
                    f"'{name}' has an unknown condition", "write [key=value], [1] for the first item, or [last]"
                )
            elif sheet.found.isdisjoint(paths) and not column.endswith("?"):
                said = f"nothing meets the condition of '{name}': {self.samples(places)}"
                yield Point(said, "correct it, or write '?' after the path if the files may lack it")
            elif field == "owner" and (paths[1:] or any("=" not in one for one in conditions)):
                said = f"'{name}' may leave out other items of its list"
                yield Point(said, "take the condition away if they are co-owners", stops=False)

    def _missing_alternatives(self) -> Iterator[Point]:
        """After a slip in `Buyr | Seller`, the seller would count."""
        found = {*map(folded, self.used), *(folded(path) for sheet in self.sheets for path in sheet.found)}
        headings = [name for sheet in self.sheets if not sheet.is_xml for name in sheet.unused if name in self._unused]
        for _, column in self.hints.columns:
            first, *others = alternatives(column)
            if folded(first) not in found and not found.isdisjoint(map(folded, others)) and not column.endswith("?"):
                similar = did_you_mean(first, headings)
                said = f"nothing stands at '{shortened(first, 200)}', so its alternative counts"
                yield Point(said, similar or "check its spelling, or write '?' at the end", stops=bool(similar))

    def _missing(self) -> Iterator[Point]:
        rest = f"; not used: {self.samples(self._unused, 30)}" if self._unused else ""
        are_granted = any(one.rows and all("registered" in row.fields for row in one.rows) for one in self.sheets)
        have_statuses = all(one.rows and all("status" in row.fields for row in one.rows) for one in self.sheets)
        shows_grants = "registered" in dict(self.hints.columns) or (
            Kind.TRADE_MARK not in map(self._kind, self._kinds)
            and any(
                "registered" in row.fields
                or "publication" in row.fields
                or (code_of(row.fields) and not self.hints.old_reading)
                for one in self.sheets
                for row in one.rows
            )
        )
        for field, (enough, otherwise) in _NEEDED.items():
            if field == "status" and (are_granted or shows_grants or have_statuses):
                continue
            if enough.isdisjoint((*self._fields, *dict(self.hints.columns))) and not getattr(self.hints, field, ""):
                likely = self.likely(field)
                where, rest = (f"; likely: {self.samples(likely)}", rest) if likely else (rest, "")
                self._fields.add(field)
                yield self._point(f"no column holds the {field}{where}", field, likely, "" if likely else otherwise)

    def _doubts(self) -> Iterator[Point]:
        filled = {
            field for sheet in self.sheets for row in sheet.rows for part in (row.fields, *row.more) for field in part
        }
        empty = set(self.used.values()) - filled - ({"status"} if "state" in filled else set())
        rows = (row.fields for sheet in self.sheets if "status" in sheet.columns.values() for row in sheet.rows)
        has_gaps = self.hints.status and any("status" not in row and "state" not in row for row in rows)
        empty -= {"number"} if "registration_number" in filled else set()
        fields = (self._fields - empty - ({"status"} if has_gaps else set())) | dict(self.hints.columns).keys()
        for field in (field for field in _NAMES if field not in fields and (field != "number" or field in empty)):
            if likely := [name for name in self.likely(field) if not self._agrees(field, self._unused[name])]:
                said = f"not read, but perhaps the {_NOUNS.get(field, field)}: {self.samples(likely)}"
                point = self._point(said, field, likely, _or_ignore(likely))
                texts = [text for name in likely for text in self._unused[name]]
                is_length = field == "extension" and not any(map(_DATE.match, texts))
                settled_by = "expires" if is_length else "status" if field in _NOUNS else ""
                is_vague = field == "kind" and not any(len(text) < 4 or self._kind(text) for text in texts)
                decides = field == "registered" and NO_STATE in dict(self.hints.statuses).values()
                if (settled_by in fields and not decides) or field == "licensee" or is_vague:
                    del self.choices[field]
                    if field not in _NOUNS or field == "expires" or "registered" in map(_field_at, likely):
                        yield point._replace(guess=(), stops=False)
                else:
                    yield point
        yield from self._misplaced_conditions()
        yield from self._missing_alternatives()
        yield from self._further_numbers()
        yield from self._further_owners()
        yield from self._parties([name for name, field in self.used.items() if field == "owner"])
        yield from self._other_roles()
        yield from self._creditors_as_owners()
        yield from self._later_notices()
        yield from self._other_statuses()
        yield from self._other_offices()
        yield from self._misspelt_words()
        yield from self._unnamed_kind_codes()
        yield from self._unnamed_codes()
        yield from self._codes_of_families()
        yield from self._restorations()
        yield from self._unnamed_dates()
        yield from self._repeated_designs()
        cells = (owners_of(row) for sheet in self.sheets if not sheet.is_standard for row in sheet.rows)
        has_items = any(sum("owner" in part for part in row.more) > 1 for sheet in self.sheets for row in sheet.rows)
        yield from owner_points(dict.fromkeys(filter(None, cells)), self.hints, has_items=has_items)
        if self._kinds == {"mark"} and "kind" not in self.choices and (sign := sign_of_patents(self.sheets)):
            yield Point(f"the rights may be no trade marks, since the file has {self.samples([sign])}", _SAY_KIND)

    def _further_numbers(self) -> Iterator[Point]:
        rows = (row.fields for sheet in self.sheets for row in sheet.rows)
        has_gaps = any(not row.get("number", row.get("registration_number", "")).strip("0") for row in rows)
        if has_gaps and "number" not in self.choices and (likely := self.likely("number")):
            said = f"some records have no number; not read: {self.samples(likely, 4)}"
            whole = [name for name in likely if "application" in words_of(name) and name not in self.gaps]
            guess = (("number", self._exact(whole[0])),) if len(whole) == 1 else ()
            yield Point(said, "name a better place for 'number' in 'columns'", guess, stops=False)

    def _further_owners(self) -> Iterator[Point]:
        owners = [name for name, field in self.used.items() if field == "owner"]
        stems = {_stem(name) for name in owners}
        named = {text for name in owners for text in self.values.get(name, ())}
        others = [name for name, values in self._unused.items() if owners and _has_names(name, values)]
        further = [name for name in others if _FURTHER.search(words_of(name)) or _stem(name) in stems]
        new = [name for name in others if not named.issuperset(self._unused[name])]
        if further := [name for name in further if name in new or "first" not in words_of(name)]:
            every = [*([name for field, name in self.hints.columns if field == "owner"] or owners), *further]
            remedy = f"say 'columns: {{owner: [{', '.join(map(as_value, every))}]}}'{_or_ignore(further)}"
            said = f"not read, but perhaps a further owner: {self.samples(further)}"
            yield Point(said, remedy, tuple(("owner", name) for name in every))
        yield from self._later_owners(owners, [name for name in others if name not in further])
        for names in (sheet.conflicting_owners for sheet in self.sheets if sheet.conflicting_owners):
            remedy = f"say 'columns: {{owner: {as_value(' | '.join(names))}}}', or write [A, B] if they add up"
            yield Point(f"two columns give the owner: {self.samples(names)}", remedy, (("owner", " | ".join(names)),))

    def _later_owners(self, owners: Sequence[str], others: Sequence[str]) -> Iterator[Point]:
        """An applicant may have sold the right. `Case owner` is a clerk, so only a clear name stops a table."""
        later = [name for name in others if _HOLDER.search(words_of(name))]
        empty = {name.partition("/")[0] for name in later} - self.values.keys()  # they only hold other elements
        owners = [name for name in owners if name not in empty]
        known = {letters_of(text) for name in owners for text in self.values.get(name, ())}
        new = [name for name in later if not known.issuperset(map(letters_of, self._unused[name]))]
        are_applicants = all(
            "applicant" in words_of(one) or meaning_of(one) == meaning_of("applicant") for one in owners
        )
        is_open = owners and are_applicants and "owner" not in dict(self.hints.columns)
        plain = [sheet for sheet in self.sheets if not sheet.is_standard]
        if present := [name for name in later if plain and is_open and not OF_ANOTHER.search(words_of(name))]:
            clear = [name for name in present if _PRESENT_OWNER.match(name) or _field_at(name) == "owner"]
            holders = clear or present
            places = _holders_before_applicants(holders, owners)
            said = f"the applicants count as owners, and '{shortened(holders[0], 200)}' is not read"
            yield Point(
                f"{said}; see {self.samples(later)}",
                f"say 'columns: {{owner: [{', '.join(map(as_value, places))}]}}'{_or_ignore(later)}",
                tuple(("owner", place) for place in places if clear),
                stops=any(name in new for name in (present if self.sheets[0].records else clear)),
            )
        elif new and any(sheet.is_xml for sheet in plain):
            said = f"not read, but perhaps an owner: {self.samples(new)}"
            yield Point(said, f"name it in 'columns'{_or_ignore(new)}", stops=False)

    def _unnamed_codes(self) -> Iterator[Point]:
        """In any language, a status has few values, which repeat."""
        most = min(_MOST_CODES, sum(len(sheet.rows) for sheet in self.sheets) // 2)
        coded = [
            name
            for name, values in self._unused.items()
            if 1 < len(values) <= most and not (_DATE.match(values[0]) or _field_at(name))
            if not (OF_ANOTHER.search(words_of(name)) or re.search(_OWNER, words_of(name)))
        ]
        if coded and {"status", "publication"}.isdisjoint(self.choices) and "status" not in self._fields:
            said = f"not read, but with few values, as a status has: {self.samples(coded, 6)}"
            yield Point(said, "name the status in 'columns' if it is there", stops=False)

    def _unnamed_kind_codes(self) -> Iterator[Point]:
        """Under any heading, `A1` beside `B4` tells applications from grants."""
        kind_codes = [name for name, values in self._unused.items() if _KIND_CODES.fullmatch(" ".join(sorted(values)))]
        is_open = self._fields.isdisjoint(("status", "publication", "registered")) and "status" not in self.choices
        if kind_codes and is_open and Kind.TRADE_MARK not in map(self._kind, self._kinds):
            said = f"not read, but perhaps the kind code: {self.samples(kind_codes)}"
            yield self._point(said, "publication", kind_codes, _or_ignore(kind_codes))

    def _codes_of_families(self) -> Iterator[Point]:
        """No WO application is granted, so a grant among its kind codes is that of another right."""
        rows = (row.fields for sheet in self.sheets for row in sheet.rows if "status" not in row.fields)
        several = (
            row for row in rows if row.get("number", "").startswith("WO") and len(row.get("publication", "")) > 3
        )
        if number := next((row["number"] for row in several if code_of(row) in {"B", "B2", "C"}), ""):
            names = self._places("publication")
            said = f"{shortened(number)} has the kind codes of its whole family in {self.samples(names)}"
            yield Point(said, f"name the right's own code as 'publication' in 'columns', or {_say_ignore(names)}")

    def _unused_dates(self) -> list[str]:
        """The unused places with dates of the right itself."""
        dated = (name for name, values in self._unused.items() if all(map(_DATE.match, values[:5])))
        return [name for name in dated if not OF_ANOTHER.search(words_of(name))]

    def _later_notices(self) -> Iterator[Point]:
        """Rows of one number add co-owners, unless they are notices of different days."""
        if not self._fields.isdisjoint(("published", *_OF_PARTIES)):
            return
        for sheet in self.sheets:
            dated = [
                name for name in self._unused_dates() if name in (sheet.unused if sheet.is_xml else sheet.repeating)
            ]
            if not (sheet.is_table and dated) or {"status", "filed"}.isdisjoint(sheet.columns.values()):
                continue
            owners = {(tuple(map(row.fields.get, _OF_ONE_RECORD)), owners_of(row)) for row in sheet.rows}
            said = f"records with one number differ, and this may show which is the newest: {self.samples(dated)}"
            adds_owners = len(owners) > len(dict(owners))
            if adds_owners and (likely := [name for name in dated if _OF_A_NOTICE.search(words_of(name))]):
                yield self._point(said, "published", likely, _or_ignore(likely))
            elif adds_owners or not sheet.is_xml:
                yield Point(said, "name it as 'published' in 'columns' if it does", stops=False)

    def _other_statuses(self) -> Iterator[Point]:
        """Another place is only named, unless it ends rights and the one that counts is a guess."""
        read = [name for name, field in self.used.items() if field == "status"]
        words = {word for name in read for word in self.values.get(name, ())}
        same = {self._state(word) or word for word in words}
        others = [
            name
            for name in (self.likely("status") if words else ())
            if any(map(self._state, values := self._unused[name]))
            if not all(word.isdecimal() or (self._state(word) or word) in same for word in values)
        ]
        if others:
            said = f"not read, but with other statuses than {shortened(read[0], 200)}: {self.samples(others, 4)}"
            is_guess = any("status" in dict(sheet.guessed) for sheet in self.sheets)
            own = (name for name in others if not re.search("(?i)/|prior|simple|group", name))
            ends = any(is_ended(state_of(word, self._office)) for name in own for word in self._unused[name])
            yield Point(said, "name the one that counts as 'status' in 'columns'", stops=is_guess and ends)

    def _other_offices(self) -> Iterator[Point]:
        """A firm's list has the rights of many registers. A code that is no country cannot be that of an owner."""
        for name, values in self._unused.items() if self._office and "office" not in self._fields else ():
            codes, words = {text for text in values if re.fullmatch("[A-Z]{2}", text)}, words_of(name)
            is_of_another = OF_ANOTHER.search(words) or re.search(f"{_OWNER}|{_OTHER_COUNTRY}", words)
            is_list = any(name in sheet.repeating for sheet in self.sheets if sheet.is_xml)
            if self._office in codes and len(codes) > max(1, len(values) // 2) and not (is_of_another or is_list):
                said = f"not read, but perhaps the office of each right: {self.samples([name])}"
                is_named = re.search("country|ctry|region|office|regist|jurisd", words) is not None
                point = self._point(said, "office", [name], _or_ignore([name]))
                yield point._replace(guess=(), stops=is_named and not codes.isdisjoint(("EM", "EP", "WO")))

    def _misspelt_words(self) -> Iterator[Point]:
        """After a slip in a key of `statuses` or `kinds`, the usual meaning of the word would count."""
        for field, key in (("status", "statuses"), ("kind", "kinds")):
            words = [word for name in self._places(field) for word in self.values.get(name, ())]
            said = {folded(word): word for word, _ in getattr(self.hints, key)}
            others = [word for word in words if folded(word) not in said and not re.search(r"\d", word)]
            for word in (word for one, word in said.items() if one not in map(folded, words)):
                if similar := did_you_mean(word, others):
                    yield Point(f"no record has '{shortened(word)}' of '{key}'", similar, stops=False)

    def _other_roles(self) -> Iterator[Point]:
        """`party[role=applicant]` would lose a `co-applicant`."""
        columns = [column for field, column in self.hints.columns if field == "owner"]
        named = {folded(one.partition("=")[2]) for column in columns for one in conditions_in(column)}
        for column, (name, values) in product(columns, self._unused.items()):
            for step, key, role in re.findall(r"([^][/. ]+)\[([^]=]+)=([^]]+)\]", column):
                roles = values if fits(f"{step}/{key}", tuple(name.split("/"))) else ()
                roles = [one for one in roles if folded(one) not in named and re.search(_OWNER, folded(one))]
                if roles := [one for one in roles if not OF_ANOTHER.search(folded(one))]:
                    every = [*columns, *(column.replace(f"={role}]", f"={one}]") for one in roles)]
                    said = f"'{shortened(column, 200)}' leaves out the parties that are {listed(map(as_value, roles))}"
                    remedy = f"say 'columns: {{owner: [{', '.join(map(as_value, every))}]}}'{_or_ignore([name])}"
                    stops = any(_FURTHER.search(folded(one)) for one in roles)
                    yield Point(said, remedy, tuple(("owner", one) for one in every if stops), stops=stops)

    def _creditors_as_owners(self) -> Iterator[Point]:
        """The USPTO records a security interest as an assignment, with the creditor as the assignee."""
        owners = (name for name, field in self.used.items() if field == "owner")
        assignees = [name for name in owners if re.search("(?<!current )assignee", words_of(name))]
        if not assignees or any("=" in path for field, path in self.hints.columns if field == "owner"):
            return
        for name, values in self._unused.items():
            is_beside = any(one.startswith(name.rpartition("/")[0]) for one in assignees)
            if is_beside and "conveyance" in words_of(name) and (text := next(filter(_NO_SALE.search, values), "")):
                said = (
                    f"an assignee may be a creditor or licensee, since {shortened(name, 200)} has '{shortened(text)}'"
                )
                remedy = "leave only the sales in the file, or choose them with [key=value] in the owner's path"
                yield Point(said, f"{remedy}, or {_say_ignore([name])}")

    def _restorations(self) -> Iterator[Point]:
        """Without a status, the date of an end would end a right that was restored."""
        dated = self._unused_dates()
        restored = [
            name for name in dated if re.search("(?:restor|reinstat|reviv)(?!.*(?:deadline|due))", words_of(name))
        ]
        if restored and "ended" in self._fields and "status" not in self._fields:
            said = f"not read, but a right may live again after its end: {self.samples(restored)}"
            yield Point(said, f"add a column with the status, or {_say_ignore(restored)}")

    def _unnamed_dates(self) -> Iterator[Point]:
        """A mark can expire after its status was written. Without a status, only the dates can end any right."""
        wanted = "expires" if Kind.TRADE_MARK in map(self._kind, self._kinds) else "filed"
        dated = self._unused_dates()
        enough = {"expires"} if wanted == "expires" else {"status", "expires", "filed"}
        named_already = self.likely("expires")
        dated = [name for name in dated if _field_at(name) in {"", wanted} and name not in named_already]
        if dated and enough.isdisjoint((*self.used.values(), *self.choices.keys() - {"status"})):
            said = f"not read, but with dates that may show the term: {self.samples(dated, 6)}"
            yield Point(said, f"name '{wanted}' in 'columns' if it is there", stops=False)

    def _repeated_designs(self) -> Iterator[Point]:
        """Several designs can share the number of their application."""
        rows = (row.fields for sheet in self.sheets if sheet.is_xml and not sheet.is_standard for row in sheet.rows)
        numbers = Counter((row.get("number"), row.get("registration_number")) for row in rows)
        shared = tuple(number for both, count in numbers.most_common(100) if count > 1 for number in both if number)
        longer = [
            name
            for name, values in self._unused.items()
            if sum(text.startswith(shared) and text not in shared for text in values) > 1
        ]
        if longer and Kind.DESIGN in map(self._kind, self._kinds):
            said = f"not read, but perhaps the number of each design: {self.samples(longer)}"
            yield self._point(said, "number", longer, _or_ignore(longer))

    def _parties(self, places: Sequence[str]) -> Iterator[Point]:
        """A list of parties may have agents, former owners, and one name in two languages."""
        if any("=" in path for field, path in self.hints.columns if field == "owner"):
            return
        plain = (
            name
            for sheet in self.sheets
            if sheet.is_xml and not (sheet.is_standard or sheet.records)
            for name in sheet.values
        )
        owners = [*places, *(name for name in plain if name not in self._unused and _field_at(name) == "owner")]
        for name in dict.fromkeys(one for owner in owners for one in self._selectors(owner) if one in self._unused):
            if SPELLING.search(words_of(name.rpartition("/")[2])):
                said = f"not read, but it may be one owner in several spellings: {self.samples([name])}"
                remedy = f"write {self._conditions(name)} in the owner's path{_or_ignore([name])}"
                have_several = [AND in owners_of(row) for sheet in self.sheets for row in sheet.rows]
                yield Point(
                    said, remedy, stops=bool(self.sheets[0].records) or sum(have_several) * 2 > len(have_several)
                )
        beside = {*owners, *(name.rpartition("/")[0] for name in owners)} - {""}
        beside |= {
            one for name in owners if re.search(_OWNER, words_of((one := name.rsplit("/", 2)[0]).rpartition("/")[2]))
        }
        for name, values in self._unused.items():
            parent, _, key = name.rpartition("/")
            named = (field for field, pattern in _OF_PARTIES.items() if re.search(pattern, words_of(key)))
            field = next(named, "role" if any(OF_ANOTHER.fullmatch(folded(text)) for text in values) else "")
            if parent not in beside or not field or field in self._fields:
                continue
            if (
                all(_field_at(text) == "owner" if field == "role" else yes_or_no(text) for text in values)
                and not values[1:]
            ):
                continue  # all are present owners
            if field == "owner_rank" and any(_is_one_date(sheet, name, owners) for sheet in self.sheets):
                continue
            if field == "first_name" and any(
                folded(values[0]) in folded(" ".join(self.values.get(one, ()))) for one in owners
            ):
                continue  # the name is whole already
            said = f"not read, but it may say which parties own the right: {self.samples([name])}"
            needs_records = field == "owner_rank" and not self.sheets[0].records
            yield self._point(said, field, [name], " and 'records: PATH'" * needs_records + _or_ignore([name]))

    def likely(self, field: str) -> list[str]:
        """The unused places with a usual name of the field; else those whose name or values look like it."""
        names = [name for name in self._unused if not OF_ANOTHER.search(words_of(name)) or field == "licensee"]
        if field == "status" and not any(self._looks_like(field, name, self._unused[name]) for name in names):
            names += [name for name in self._unused if re.search("(?:event|histor).*status$", words_of(name))]
        names = [name for name in names if may_hold(field, name, self._unused[name])]
        usual = [name for name in names if _field_at(name) == field and not _ANY_ID.search(words_of(name))]
        return usual or [name for name in names if self._looks_like(field, name, self._unused[name])]

    def _looks_like(self, field: str, name: str, values: Sequence[str]) -> bool:
        words, are_dates = words_of(name), sum(bool(_DATE.match(text)) for text in values) * 2 > len(values)
        is_named = re.search(_NAMES[field], words) is not None
        if field == "status":
            stands_for_date = _field_at(name) in _NOUNS and "expires" not in self._fields  # `Expired: yes`
            is_flag = stands_for_date or re.search(f"{_NAMES['ended']}|granted|active|valid", words)
            says_end = is_flag and yes_or_no(values[0]) is not None
            known = sum(not text.isdecimal() and bool(self._state(text) or is_dead(text)) for text in values)
            return not (are_dates or (holds_codes(name, values) and "publication" in self._fields)) and bool(
                is_named or _DOCUMENTS.issubset(map(folded, values)) or says_end or known * 3 >= len(values)
            )
        are_marks = set(map(self._kind, self._kinds)) == {Kind.TRADE_MARK}
        if field == "kind":
            kinds = [kind for text in values if (kind := self._kind(text))]
            if are_marks:  # `Design` is a mark with a picture
                return len(kinds) * 2 >= len(values) and set(kinds) not in ({Kind.DESIGN}, {Kind.TRADE_MARK})
            has_codes = "publication" in self._fields or holds_codes(name, values)
            return len(kinds) * 3 >= len(values) or (is_named and len(values) > 1 and not has_codes)
        if field == "number":
            has_digits = any(re.search(r"\d", text) for text in values)
            return (is_named and has_digits) or all(map(_NUMBER.fullmatch, values[:5]))
        if field == "owner":
            return is_named and _has_names(name, values)
        if field == "extension":  # the day on which it was filed or granted says nothing of its length
            return (
                is_named and not are_marks and not (are_dates and re.search(r"(?<!if )\b(?:fil|applicat|grant)", words))
            )
        return is_named and (field not in _NOUNS or are_dates)

    def _agrees(self, field: str, values: Sequence[str]) -> bool:
        """True if the place says what is read anyway."""
        if field == "status":
            said = state_for(Kind.TRADE_MARK, self.hints.status or "registered")
            return all(self._state(text) == said or (is_live(text) and said == "registered") for text in values)
        if field == "kind":
            return len(set(map(self._kind, (*values, *self._kinds)))) == 1
        return set(map(folded, values)) <= {folded(self.hints.owner), "0", "no", "false"}

    def _state(self, word: str) -> str:
        said = (state for one, state in self.hints.statuses if folded(one) == folded(word))
        return next(said, "") or state_of(word, self._office)

    def _kind(self, word: str) -> Kind | None:
        return kind_of(dict(self.hints.kinds).get(word) or KINDS.get(folded(word), word))


def _is_one_date(sheet: Sheet, date: str, owners: Sequence[str]) -> bool:
    """True if the co-owners of each right have the same date."""
    places = sheet.counts.keys() & owners
    if len(places) != 1 or date not in sheet.counts:
        return False
    (owner,) = places
    return owner not in sheet.repeating or (date not in sheet.repeating and sheet.counts[date] == sheet.counts[owner])


def _field_at(name: str) -> str:
    return meaning.field if (meaning := meaning_at(tuple(name.split("/")))) else ""


def _stem(name: str) -> str:
    return (
        re.sub(
            r"(?<!\d)\d\d?(?!\d)(?:st|nd|rd|th)?|\b(?:first(?! name)|second(?! name)|[abc]|i+)\b| ", "", words_of(name)
        )
        or name
    )


def _holders_before_applicants(holders: Sequence[str], applicants: Sequence[str]) -> list[str]:
    """The places for a mapping: `Holder 1 | Applicant 1`, `Holder 2 | Applicant 2`, and so on."""
    holders, numbered = _numbered_alike(holders), _numbered_alike(applicants)
    rest = [name for name in applicants if name not in numbered]
    pairs = islice(zip(cycle(holders), cycle(numbered)), max(len(holders), len(numbered)))
    return [" | ".join((*pair, *rest)) for pair in pairs]


def _numbered_alike(names: Sequence[str]) -> list[str]:
    """The first name and those that add up with it, as `Applicant 2` does with `Applicant 1`."""
    return [name for name in names if _stem(name) == _stem(names[0])]


def _has_names(name: str, values: Iterable[str]) -> bool:
    is_name = (re.search(r"[^\W\d]", text) and yes_or_no(text) is None for text in values)
    return not _NO_NAME.search(words_of(name)) and any(is_name)


def _or_ignore(names: Sequence[str]) -> str:
    return f", or {_say_ignore(names)} if it is not"


def _say_ignore(names: Sequence[str]) -> str:
    return f"say 'ignore: [{', '.join(map(as_value, names[:30]))}]'"
