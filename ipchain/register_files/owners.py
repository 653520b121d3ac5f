"""Determine the present owners of each record in a register.

Where a text leaves them unclear, the user can name them with the `owners` hint. The `unclear_owners` hint decides
whether a record whose owners remain unclear is refused or imported.
"""

import re
from collections.abc import Iterable, Sequence
from contextlib import suppress
from datetime import date
from fractions import Fraction
from typing import Final

from ipchain.foundation.suggestions import format_short_list
from ipchain.register_files.cells import is_placeholder, parse_country, parse_text
from ipchain.register_files.columns import normalise_words
from ipchain.register_files.dates import DateReader, infer_date_order
from ipchain.register_files.owner_points import (
    OwnerAmbiguity,
    build_unclear_owners_issue,
    find_ambiguities_across_records,
    find_ambiguity_in_record,
)
from ipchain.register_files.parties import (
    SHARE_SUFFIX,
    normalise_party_name,
    parse_party_names,
    split_owner_text,
    strip_address,
    strip_address_checked,
)
from ipchain.register_files.records import (
    REFUSE,
    TAKE,
    VALUE_SEPARATOR,
    Fields,
    Hints,
    InvalidField,
    Names,
    RegisterSheet,
)
from ipchain.register_files.tables import quote_for_scenario

_OWNER_ROLES: Final = frozenset(
    ("owner", "holder", "proprietor", "registrant", "current owner", "titulaire", "titular", "inhaber", "titolare",
     "правообладатель", "assignee", "patentee", "right holder", "权利人")
)  # fmt: skip
_APPLICANT_ROLES: Final = frozenset(
    ("applicant", "deposant", "solicitante", "anmelder", "richiedente", "заявитель", "申请人")
)
_ROLE_PREFIX: Final = re.compile("^(?:co|joint|second|additional|registered|present|current|mit|共同) ?")
_US_CORRESPONDENT: Final = "70"
"""The USPTO's party type of a correspondent. The types 10 to 69 are the owners in chronological order."""
_SERIALISED_DATA: Final = re.compile(r"""(?:\[?\{|\[)\s*u?["']""")
_COUNTRY: Final = r"\([A-Z]{2}\)"
_SHARE_SEPARATOR: Final = f"[;|{VALUE_SEPARATOR}]|(?<=%)[ ,/]+"
_MAX_KEY_LENGTH: Final = 1_000
"""The user must be able to write a text as a key in `owners`, and YAML limits the length of a key."""


class OwnerReader:
    """Reads the owners record by record. After the last one, `find_unclear_owners` compares them all.

    `notes` is an ordered set, to which the reader adds what concerns the whole register.
    """

    def __init__(self, sheets: Sequence[RegisterSheet], hints: Hints, today: date, notes: dict[str, None]) -> None:
        self._hints = hints
        self._notes = notes

        column_by_field = {field: column for sheet in sheets for column, field in sheet.field_by_column.items()}
        samples = [
            text for sheet in sheets for text in sheet.samples_by_column.get(column_by_field.get("owner", ""), ())
        ]
        share_count = sum(SHARE_SUFFIX.search(text) is not None for text in samples)
        two_country_count = sum(bool(re.search(f"{_COUNTRY} ?{_COUNTRY}$", text)) for text in samples)
        self._has_shares = share_count > max(1, len(samples) // 2)
        self._may_have_shares = not (hints.is_old_run or all(sheet.is_standard for sheet in sheets))
        self._has_two_countries = two_country_count * 2 > len(samples)
        self._has_country_column = "country" in column_by_field
        self._is_nested = sheets[0].is_xml
        self._has_element_per_owner = False

        date_order = hints.dates
        if not date_order and "owner_rank" in column_by_field:
            parts = (part for sheet in sheets for row in sheet.rows for part in (row.fields, *row.subrecords))
            date_order = infer_date_order(part["owner_rank"] for part in parts if "owner_rank" in part)
        self._dates = DateReader(date_order, today, is_stated=bool(hints.dates))
        self._policy = _choose_policy(sheets, hints)

        self._overrides = _index_overrides(hints)
        self._unused_overrides = dict(hints.owners)
        self._confirmed_owners: set[Names] = {(hints.owner,)}
        self._all_owners: dict[Names, None] = {}
        self._foreign_owners: dict[Names, None] = {}
        """The owners of other offices' records in the same files."""
        self._split_owners: set[Names] = set()
        """The co-owners that came from splitting one text at a separator."""
        self.likely_owners: dict[str, Names] = {}
        """The likely owners for each unclear text."""

    def read(self, parts: Sequence[Fields], fallback_owners: Names = ()) -> tuple[Names, str]:
        """Return the present owners of a record, and the country of the first. Raises InvalidField.

        `fallback_owners` apply if the record names none.
        """
        parties = [part for part in parts if "owner" in part]
        if not self._hints.old_reading:
            parties = [_normalise_party(party, self._dates) for party in parties]
        present_parties = self._select_present_owners(parties)
        self._has_element_per_owner |= self._is_nested and len(present_parties) > 1

        texts = tuple(text for party in present_parties for text in _list_full_names(party))
        if any("is_below" in party for party in present_parties) and not self._find_override(texts):
            doubt = OwnerAmbiguity("a row without a number follows it, and may name a co-owner", texts)
            raise self._build_fault(texts, doubt)

        if self._hints.old_reading:
            owners = _clean_names(texts)
        else:
            owners = self._find_override(texts) or self._parse_names(texts)
        owners = owners or fallback_owners or self._require_default_owner(parties)
        self._all_owners[owners] = None
        if len({"current" in party for party in present_parties}) > 1 and not self._hints.is_old_run:
            raise InvalidField("current", "", "a party may be a co-owner or a former owner", "write yes or no")
        shares = [share for party in present_parties for share in re.split(_SHARE_SEPARATOR, party.get("share", ""))]
        self._check_shares("share", shares, owners)

        country = next((part["country"] for part in (*present_parties, parts[0]) if "country" in part), "")
        name_ends_with_country = country and not self._has_country_column
        if len(owners) > 1 and len(texts) > len(present_parties) and not name_ends_with_country:
            self._split_owners.add(owners)
        return self._unwrap_lines(owners), parse_country(country.partition(";")[0])

    def _check_shares(self, field: str, shares: Sequence[str], owners: Names) -> None:
        """Raise InvalidField unless all stated shares are equal and complete, because an import carries no others."""
        stated_shares = [share.strip(" -()") for share in shares if re.search(r"\d", share)]
        if not self._hints.is_old_run and not all(_is_equal_share(share, len(owners)) for share in stated_shares):
            remedy = "remove the shares, and restore them by an assignment after the import"
            raise InvalidField(field, "; ".join(stated_shares), "an import gives all owners equal shares", remedy)

    def list_owner_texts(self, parts: Sequence[Fields]) -> list[str]:
        """List the unparsed texts of a record's present owners; of all its parties, if their ranks are unreadable."""
        parties = [part for part in parts if "owner" in part]
        with suppress(InvalidField):
            parties = self._select_present_owners([_normalise_party(party, self._dates) for party in parties])
        return [text for party in parties for text in _list_full_names(party) if text]

    def _select_present_owners(self, parties: Sequence[Fields]) -> list[Fields]:
        """Select the parties with the highest rank."""
        ranked_parties = [(_rank_party(party), party) for party in parties]
        best_rank = max((rank for rank, _ in ranked_parties), default=0)
        return [party for rank, party in ranked_parties if rank == best_rank > 0]

    def _require_default_owner(self, parties: Sequence[Fields]) -> Names:
        """Return the user's default for a record without an owner. Raises InvalidField if there is none."""
        if self._hints.owner:
            return (self._hints.owner,)
        remedy = "write it, or set 'owner: NAME'"
        if roles := "; ".join(party["role"] for party in parties if "role" in party and party["owner"]):
            raise InvalidField("role", roles, "no party has the role of an owner", remedy)
        raise InvalidField("owner", "", "the record has no owner", remedy)

    def add_foreign_owners(self, parts: Sequence[Fields]) -> None:
        """Remember the owners of another office's record. They help to judge other names, but are not checked."""
        texts = (
            name
            for part in parts
            for text in part.get("owner", "").split(VALUE_SEPARATOR)
            for name in split_owner_text(text)
        )
        if names := _clean_names(map(strip_address, texts) if self._hints.owner_address else texts):
            self._foreign_owners[_merge_spellings(names)] = None

    def find_unclear_owners(self) -> dict[Names, InvalidField]:
        """Return the error for each list of owners whose records must be refused as unclear.

        Unless the policy is to refuse them, the result is empty.
        """
        if self._unused_overrides:
            unused_texts = format_short_list(map(quote_for_scenario, self._unused_overrides), 5)
            self._notes[f"'owners' has texts that no record has: {unused_texts}"] = None
        if self._policy != REFUSE:
            return {}

        owner_lists = self._all_owners | self._foreign_owners
        unconfirmed = self._all_owners.keys() - self._confirmed_owners
        doubts = find_ambiguities_across_records(
            owner_lists, self._hints, self._split_owners, has_items=self._has_element_per_owner
        )
        faults = {
            self._unwrap_lines(owners): self._build_fault(owners, doubt)
            for owners, doubt in doubts
            if owners in unconfirmed
        }
        if len(self.likely_owners) > 1:
            self._notes[str(build_unclear_owners_issue(len(self.likely_owners)))] = None
        return faults

    def _unwrap_lines(self, owners: Names) -> Names:
        """Put each name on one line, since XML and JSON files wrap long names."""
        is_wrapped = self._is_nested and not self._hints.old_reading and any("\n" in name for name in owners)
        return _clean_names(" ".join(name.split()) for name in owners) if is_wrapped else owners

    def _parse_names(self, texts: Names) -> Names:
        """Extract the distinct owners from a record's texts. Raises InvalidField if they are evidently unclear."""
        entries = [entry for text in texts for entry in split_owner_text(text)]
        entries = [entry for entry in entries if not re.fullmatch(_COUNTRY, entry)]  # split off by a stray separator
        if len(entries) > 1:
            entries[-1] = entries[-1].removeprefix("and ")
        has_shares = self._has_shares or (len(entries) > 1 and self._may_have_shares)
        owners = _clean_names(name for entry in entries for name in self._strip_additions(entry, has_share=has_shares))
        if len(owners) > 1:
            owners = _merge_spellings(owners)

        if override := self._find_override(owners):
            return override
        if has_shares:
            self._check_shares("owner", [share for entry in entries for share in SHARE_SUFFIX.findall(entry)], owners)
        if owners and _SERIALISED_DATA.match(owners[0]):
            raise InvalidField("owner", owners[0], "this is a program's data, not a name", "export the names, or JSON")
        if self._policy != TAKE and (doubt := find_ambiguity_in_record(texts, owners)):
            raise self._build_fault(texts, doubt)
        return owners

    def _strip_additions(self, text: str, *, has_share: bool) -> Names:
        """Remove the share, the address and a second country from one owner's text, unless the user overrides it."""
        if override := self._find_override((text,)):
            return override

        if has_share:
            text = SHARE_SUFFIX.sub("", text).strip()
        name = strip_address_checked(text) if self._hints.owner_address else text
        if name is None:
            raise self._build_fault((text,), OwnerAmbiguity("names and addresses cannot be told apart"))
        if self._has_two_countries:
            name = re.sub(rf"(?<=.){_COUNTRY}$", "", name)
        return (name.rstrip(", ") or name,)

    def _find_override(self, texts: Names) -> Names:
        """Return the owners that the user's `owners` hint gives for these texts, or none. Mark that entry as used."""
        override = self._overrides.get(_join_texts(texts)) if self._overrides else None
        if override is None:
            return ()

        key, names = override
        self._unused_overrides.pop(key, None)
        owners = _clean_names(names)
        self._confirmed_owners.add(owners)
        return owners

    def _build_fault(self, texts: Names, doubt: OwnerAmbiguity) -> InvalidField:
        """Build the fault for unclear owners, and keep the guess if the text can be a key in `owners`."""
        text = _join_texts(texts)
        key = quote_for_scenario(text, _MAX_KEY_LENGTH)
        if len(key) > _MAX_KEY_LENGTH:
            return InvalidField("owner", text, doubt.reason, "write only the names, with ';' between them")
        self.likely_owners[text] = doubt.likely_owners
        return InvalidField("owner", text, doubt.reason, f"say who they are: 'owners: {{{key}: [NAMES]}}'")


def _choose_policy(sheets: Sequence[RegisterSheet], hints: Hints) -> str:
    """Return `TAKE` or `REFUSE` for records with unclear owners, or "" to refuse only the evident ones."""
    if hints.old_reading or all(sheet.is_standard for sheet in sheets):
        return TAKE
    if hints.unclear_owners:
        return hints.unclear_owners
    return "" if hints.is_old_run and not (hints.owner_separator or hints.owner_address or hints.owners) else REFUSE


def _is_equal_share(text: str, owner_count: int) -> bool:
    """Return whether a share, such as `50 %`, `1/2` or `0.5`, is one of so many equal ones, apart from rounding."""
    try:
        share = Fraction(text.rstrip("% ").replace(",", ".")) if "e" not in text.lower() else Fraction(0)
    except ValueError, ZeroDivisionError:
        return False
    percent = share if "%" in text or share > 1 else share * 100
    return abs(percent - Fraction(100, owner_count)) < Fraction(1, 2)


def _index_overrides(hints: Hints) -> dict[str, tuple[str, Names]]:
    """Index the entries of the `owners` hint by their text, both as written and as it would be split in a cell."""
    overrides = {}
    for text, names in hints.owners:
        split_text = parse_party_names(text, hints.owner_separator).split(VALUE_SEPARATOR)
        overrides[_join_texts(split_text)] = (text, names)
    for text, names in hints.owners:
        overrides[_join_texts((text,))] = (text, names)
    overrides.pop("", None)
    return overrides


def _list_full_names(party: Fields) -> list[str]:
    """List the names in a party's `owner` field, with any `first_name` put before them."""
    first_name = party.get("first_name", "").replace(VALUE_SEPARATOR, " ")
    return [name.strip() for name in f"{first_name} {party['owner']}".split(VALUE_SEPARATOR)]


def _merge_spellings(names: Names) -> Names:
    """Keep the last spelling of names that differ only in case, spaces, full stops and commas."""
    return tuple({normalise_party_name(name): name for name in names}.values())


def _join_texts(texts: Iterable[str]) -> str:
    return " ".join("; ".join(texts).split())


def _clean_names(names: Iterable[str]) -> Names:
    return tuple(dict.fromkeys(parse_text("owner", name) for name in names if not is_placeholder("owner", name)))


def _normalise_party(party: Fields, dates: DateReader) -> Fields:
    """Reduce a role such as `Joint owner` to `owner`, and a date in `owner_rank` to YYYYMMDD. Raises InvalidField."""
    if "role" in party and party["role"] not in _OWNER_ROLES:
        role = _ROLE_PREFIX.sub("", normalise_words(party["role"]))
        if role in _OWNER_ROLES or role in _APPLICANT_ROLES:
            party = party | {"role": role}

    rank = party.get("owner_rank", "")
    if re.match(r"\d\d\W\d\d\W9999", rank):  # databases give this date to the present owner
        rank = "9999-12-31"
    if iso_date := re.match(r"(\d{4})[-/.](\d\d)[-/.](\d\d)", rank):
        return party | {"owner_rank": "".join(iso_date.groups())}
    if not re.match(r"\w+\W+\w+\W+\d", rank[:40]):
        return party
    day = dates.read("owner_rank", rank.partition(VALUE_SEPARATOR)[0])
    return party | {"owner_rank": f"{day:%Y%m%d}" if day else ""}


def _rank_party(party: Fields) -> int:
    """Rank a party by its `owner_rank`, then by its role. Those with the highest rank own the right; 0 never does."""
    role = party.get("role", "owner")
    if role not in _OWNER_ROLES:
        role = normalise_words(role)

    if role in _OWNER_ROLES:
        role_rank = 2
    elif role in _APPLICANT_ROLES:
        # In a table that says which rows are current, a current applicant is an owner.
        role_rank = 2 if "current" in party else 1
    else:
        return 0

    stated_rank = party.get("owner_rank", "").partition(",")[0].partition(".")[0]
    if stated_rank == _US_CORRESPONDENT:
        return 0
    if stated_rank.isdecimal() and len(stated_rank) < 9:
        return 10 * int(stated_rank) + role_rank
    return role_rank
