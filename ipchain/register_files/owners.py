"""The present owners of each record. Where a text leaves them unclear, the user's `owners` say who they are."""

import re
from collections.abc import Iterable, Sequence
from datetime import date
from typing import Final

from ipchain.problems import truncate
from ipchain.register_files.cells import country_in, is_blank, text_in
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.dates import DateReader, order_shown
from ipchain.register_files.owner_points import Doubt, doubts_in, evident_doubt, unclear_owners_point
from ipchain.register_files.parties import SHARE, checked_name, letters_of, names_in, owners_in, without_address
from ipchain.register_files.records import AND, REFUSE, TAKE, Fields, Hints, InvalidField, Names, ParsedRight, Sheet
from ipchain.register_files.tables import quote_for_scenario
from ipchain.suggestions import format_short_list

_OWNERS: Final = frozenset(
    ("owner", "holder", "proprietor", "registrant", "current owner", "titulaire", "titular", "inhaber", "titolare",
     "правообладатель", "assignee", "patentee", "right holder", "权利人")
)  # fmt: skip
_APPLICANTS: Final = frozenset(
    ("applicant", "deposant", "solicitante", "anmelder", "richiedente", "заявитель", "申请人")
)
_BEFORE_A_ROLE: Final = re.compile("^(?:co|joint|second|additional|registered|present|current|mit|共同) ?")
_US_CORRESPONDENT: Final = "70"
"""The USPTO's other party types, 10 to 69, are the owners in the order of time."""
_STRUCTURE: Final = re.compile(r"""(?:\[?\{|\[)\s*u?["']""")
_COUNTRY: Final = r"\([A-Z]{2}\)"
_LONGEST_KEY: Final = 1_000
"""YAML allows no longer one."""


class OwnerReader:
    """Reads the owners record by record. Only all of them together show which are `unclear`."""

    def __init__(self, sheets: Sequence[Sheet], hints: Hints, today: date, notes: dict[str, None]) -> None:
        self._hints, self._notes = hints, notes
        named = {field: name for sheet in sheets for name, field in sheet.columns.items()}
        texts = [text for sheet in sheets for text in sheet.values.get(named.get("owner", ""), ())]
        self._has_shares = sum(SHARE.search(text) is not None for text in texts) > max(1, len(texts) // 2)
        self._has_two_countries = sum(bool(re.search(f"{_COUNTRY} ?{_COUNTRY}$", text)) for text in texts) * 2 > len(
            texts
        )
        self._has_country_column = "country" in named
        ranks = (
            part["owner_rank"]
            for one in sheets
            for row in one.rows
            for part in (row.fields, *row.more)
            if "owner_rank" in part
        )
        order = hints.dates or ("owner_rank" in named and order_shown(ranks)) or ""
        self._dates = DateReader(order, today, is_stated=bool(hints.dates))
        self._is_nested, self._has_items = sheets[0].is_xml, False
        # Without these keys, version 0.2 may have read the files right.
        default = REFUSE if hints.owner_separator or hints.owner_address or hints.owners else ""
        self._policy = hints.unclear_owners or default
        if hints.old_reading or all(sheet.is_standard for sheet in sheets):
            self._policy = TAKE
        as_cells = {_joined(names_in(one[0], hints.owner_separator).split(AND)): one for one in hints.owners}
        self._answers = as_cells | {_joined(one[:1]): one for one in hints.owners}
        self._answers.pop("", None)
        self._unused = dict(hints.owners)
        self._settled: set[Names] = {(hints.owner,)}
        self._every: dict[Names, None] = {}
        self._elsewhere: dict[Names, None] = {}
        self._cut: set[Names] = set()
        self.guesses: dict[str, Names] = {}
        """The likely owners for each unclear text."""

    def read(self, parts: Sequence[Fields], otherwise: Names = ()) -> tuple[Names, str]:
        """The present owners, and the country of the first. `otherwise` stands in for none. Raises InvalidField."""
        parties = (part if self._hints.old_reading else _plain(part, self._dates) for part in parts if "owner" in part)
        found = [(_rank(part), part) for part in parties]
        best = max((rank for rank, _ in found), default=0)
        present = [part for rank, part in found if rank == best > 0]
        if any(0 < rank < best and len(part.get("owner_rank", "")) == len("YYYYMMDD") for rank, part in found):
            self._notes["an owner with an earlier date is left out as a former one, but may be a co-owner"] = None
        if len({"current" in part for part in present}) > 1 and not self._hints.old_reading:
            self._notes["a party with nothing in 'current' counts as a co-owner, but may be a former one"] = None
        self._has_items |= self._is_nested and len(present) > 1
        texts = tuple(
            name.strip()
            for part in present
            for name in f"{part.get('first_name', '').replace(AND, ' ')} {part['owner']}".split(AND)
        )
        if any("is_below" in part for part in present) and not self._answer(texts):
            raise self._fault(texts, Doubt("a row without a number stands below it, and may name a co-owner", texts))
        owners = _distinct(texts) if self._hints.old_reading else self._answer(texts) or self._names(texts)
        owners = owners or otherwise
        if not owners and not self._hints.owner:
            roles = "; ".join(part["role"] for _, part in found if "role" in part and part["owner"])
            why = "no party has the role of an owner" if roles else "the record has no owner"
            raise InvalidField("role" if roles else "owner", roles, why, "write it, or say 'owner: NAME'")
        owners = owners or (self._hints.owner,)
        self._every[owners] = None
        country = next((part["country"] for part in (*present, parts[0]) if "country" in part), "")
        ends_with_country = country and not self._has_country_column
        if owners[1:] and len(texts) > len(present) and not ends_with_country:
            self._cut.add(owners)
        return self._on_one_line(owners), country_in(country.partition(";")[0])

    def add_evidence(self, parts: Sequence[Fields]) -> None:
        """Count the owners of another office's record as evidence, and ask nothing about them."""
        texts = (name for part in parts for text in part.get("owner", "").split(AND) for name in owners_in(text))
        if names := _distinct(map(without_address, texts) if self._hints.owner_address else texts):
            self._elsewhere[tuple({letters_of(name): name for name in names}.values())] = None

    def unclear(self, taken: Sequence[ParsedRight]) -> dict[Names, InvalidField]:
        """The owners whose records are refused after all."""
        if self._unused:
            self._notes[
                f"'owners' has texts that no record has: {format_short_list(map(quote_for_scenario, self._unused), 5)}"
            ] = None
        if self._policy == TAKE:
            return {}
        doubts = doubts_in(self._every | self._elsewhere, self._hints, self._cut, has_items=self._has_items)
        unsettled = self._every.keys() - self._settled
        faults = {self._on_one_line(one): self._fault(one, doubt) for one, doubt in doubts if one in unsettled}
        if self._policy == REFUSE:
            if len(self.guesses) > 1:
                self._notes[str(unclear_owners_point(len(self.guesses)))] = None
            return faults
        if found := [faults[one.owners] for one in taken if one.owners in faults]:
            said = f"{len(found):,} taken with unclear owners, first '{truncate(found[0].value, 100)}': {found[0].why}"
            self._notes[f"{said}; say 'unclear_owners: {REFUSE}' to see each, or '{TAKE}' if they are right"] = None
        return {}

    def _on_one_line(self, owners: Names) -> Names:
        """XML and JSON wrap long names."""
        is_wrapped = self._is_nested and not self._hints.old_reading and any("\n" in name for name in owners)
        return _distinct(" ".join(name.split()) for name in owners) if is_wrapped else owners

    def _names(self, texts: Names) -> Names:
        names = [name for text in texts for name in owners_in(text)]
        names = [name for name in names if not re.fullmatch(_COUNTRY, name)]  # cut off by a stray separator
        if names[1:]:
            names[-1] = names[-1].removeprefix("and ")
        owners = _distinct(name for one in names for name in self._without_additions(one))
        if owners[1:]:
            owners = tuple({letters_of(name): name for name in owners}.values())
        if answer := self._answer(owners):
            return answer
        if owners and _STRUCTURE.match(owners[0]):
            raise InvalidField("owner", owners[0], "this is a program's data, not a name", "export the names, or JSON")
        if self._policy != TAKE and (doubt := evident_doubt(texts, owners)):
            raise self._fault(texts, doubt)
        return owners

    def _without_additions(self, text: str) -> Names:
        if answer := self._answer((text,)):
            return answer
        if self._has_shares:
            self._notes["the share after an owner's name is left out"] = None
            text = SHARE.sub("", text).strip()
        name = checked_name(text) if self._hints.owner_address else text
        if name is None:
            raise self._fault((text,), Doubt("names and addresses cannot be told apart"))
        name = re.sub(rf"(?<=.){_COUNTRY}$", "", name) if self._has_two_countries else name
        return (name.rstrip(", ") or name,)

    def _answer(self, texts: Names) -> Names:
        """What `owners` says of these texts, if anything."""
        if not self._answers or (found := self._answers.get(_joined(texts))) is None:
            return ()
        self._unused.pop(found[0], None)
        self._settled.add(owners := _distinct(found[1]))
        return owners

    def _fault(self, texts: Names, doubt: Doubt) -> InvalidField:
        text = _joined(texts)
        key = quote_for_scenario(text, _LONGEST_KEY)
        if len(key) > _LONGEST_KEY:
            return InvalidField("owner", text, doubt.why, "write only the names, with ';' between them")
        self.guesses[text] = doubt.guess
        return InvalidField("owner", text, doubt.why, f"say who they are: 'owners: {{{key}: [NAMES]}}'")


def _joined(texts: Iterable[str]) -> str:
    return " ".join("; ".join(texts).split())


def _distinct(names: Iterable[str]) -> Names:
    return tuple(dict.fromkeys(text_in("owner", name) for name in names if not is_blank(name)))


def _plain(party: Fields, dates: DateReader) -> Fields:
    """The party with `owner` for a role such as `Joint owner`, and a date as a number. Raises InvalidField."""
    if "role" in party and party["role"] not in _OWNERS:
        role = _BEFORE_A_ROLE.sub("", normalise_words(party["role"]))
        party = party | {"role": role} if role in _OWNERS or role in _APPLICANTS else party
    rank = party.get("owner_rank", "")
    if re.match(r"\d\d\W\d\d\W9999", rank):  # databases give it to the present owner
        rank = "9999-12-31"
    if found := re.match(r"(\d{4})[-/.](\d\d)[-/.](\d\d)", rank):
        return party | {"owner_rank": "".join(found.groups())}
    if not re.match(r"\w+\W+\w+\W+\d", rank[:40]):
        return party
    day = dates.read("owner_rank", rank.partition(AND)[0])
    return party | {"owner_rank": f"{day:%Y%m%d}" if day else ""}


def _rank(party: Fields) -> int:
    """Of the parties of a right, those with the highest rank above 0 own it."""
    role = party.get("role", "owner")
    role = role if role in _OWNERS else normalise_words(role)
    # In a table that says which rows are current, a current applicant is an owner.
    rank = 2 if role in _OWNERS else (2 if "current" in party else 1) if role in _APPLICANTS else 0
    written = party.get("owner_rank", "").partition(",")[0].partition(".")[0]
    if written == _US_CORRESPONDENT:
        return 0
    return rank and rank + (10 * int(written) if written.isdecimal() and len(written) < 9 else 0)
