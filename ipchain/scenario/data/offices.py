"""The offices and parties of a scenario: the files of `nodes/offices/`, the other codes of ST.3, and invented ones.

`load_profile("EM")` reads one file, `read_profile` the bytes of any such file, with all mistakes and their places.
`known_codes`, `names_of` and `place_of` read only the head of a file, up to its first empty line, because they need
no law. Profiles are illustrative models made from public sources, not statements by an office.
Invented offices have the codes QM to QY, which ISO 3166 leaves to users (QZ is taken: it is the CPVO in WIPO ST.3);
their law is one generic profile, `nodes/invented.yaml`. Codes: WIPO ST.3. Format: nodes/README.md.

Not here: the legal groups (`office_law`), and how far apart the offices are (`distances`).
"""

import re
from collections.abc import Iterator, Mapping, Sequence
from functools import cache
from importlib.resources.abc import Traversable
from string import ascii_uppercase, digits
from typing import Final, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from ipchain.errors import UsageError
from ipchain.names import Micros, OfficeId, PartyId
from ipchain.problems import Edit, InvalidValue, Position, Problem, ScenarioError, truncate
from ipchain.rights.legal_profile import (
    LegalProfile,
)
from ipchain.rights.unknown_law import unknown_profile
from ipchain.scenario.data.office_law import LAW_KEYS, legal_profile
from ipchain.scenario.data.st3 import former_name, listed_offices
from ipchain.scenario.files import shipped
from ipchain.scenario.reading.parsed import Leaf, ParsedList, ParsedMapping, ProblemReport
from ipchain.scenario.reading.scalars import MOST_COUNTED_OFFICES
from ipchain.scenario.yaml.forms import Form, form, make_choice_parser
from ipchain.scenario.yaml.tree import ListNode, MapNode, Node, ScalarNode, read_tree, tree_and_problems
from ipchain.scenario.yaml.values import degrees, free_text
from ipchain.structs import replaceable
from ipchain.suggestions import format_short_list as joined
from ipchain.suggestions import nearest


@replaceable
class OfficeProfile(Struct, frozen=True):
    """One office: who it is (`nodes/offices/XX.yaml`), or an invented one near a real city.

    Latitude and longitude are in millionths of a degree: whole numbers, so that delays are exact everywhere.
    `invented` offices (QM to QY) are the only ones that shipped examples may show lying.
    """

    code: OfficeId
    name: str
    names: Mapping[str, str]
    city: str
    latitude_udeg: int
    longitude_udeg: int
    time_zone: str
    legal: LegalProfile
    invented: bool = False
    weight: int = 1
    review_us: Micros = 0
    court_of: OfficeId | None = None
    """For a court: the office whose register its orders bind."""


@replaceable
class Party(Struct, frozen=True):
    """An invented applicant, owner or licensee."""

    id: PartyId
    name: str
    home: OfficeId | None = None
    """The office of the party's home state. None means unknown: no default stands in for it."""


class Place(NamedTuple):
    """The fields of a profile that say where the office is."""

    city: str
    latitude_udeg: int
    longitude_udeg: int
    time_zone: str


LANGUAGES: Final = ("en", "fr", "es", "ru", "ar", "zh")
"""The six languages in which an office is named."""

REGIONS: Final = ("africa", "asia", "europe", "latin-america", "north-america", "oceania", "international")

INVENTED_CODES: Final = tuple(OfficeId(f"Q{letter}") for letter in "MNOPQRSTUVWXY")

ALL_INVENTED_CODES: Final = (
    *INVENTED_CODES,
    *(OfficeId(f"{letter}{digit}") for letter in ascii_uppercase for digit in digits),
)[:MOST_COUNTED_OFFICES]
"""Further invented offices have a letter and a digit, which no real office has."""

_HEAD_KEYS: Final = (
    "code", "name", "names", "machine_made", "known_as", "city", "latitude", "longitude", "time_zone", "region",
)  # fmt: skip
_CODE: Final = re.compile(r"[A-Z]{2}")
_DEGREES: Final = re.compile(r"-?\d{1,3}\.\d{1,4}")
_ZONE: Final = re.compile(r"[A-Z][A-Za-z]+(?:/[A-Z][A-Za-z_]+)+")


@cache
def load_profile(code: str) -> OfficeProfile:
    """The office with this code, such as EM. Without a file its law is unknown. Raises UsageError for other codes."""
    if code in known_codes():
        return _checked_profile(law_tree(f"offices/{code}.yaml"))
    office = OfficeId(code)
    if (row := listed_offices().get(office)) is None:
        raise UsageError(f"there is no office code '{truncate(code)}'; see 'ipchain list offices'")
    latitude, longitude = (round(float(text) * 1_000_000) for text in (row.latitude, row.longitude))
    place = Place(row.city, latitude, longitude, row.time_zone)
    return OfficeProfile(office, row.name or row.en, {"en": row.en, "zh": row.zh}, *place, unknown_profile(office))


def is_real(code: str) -> bool:
    """True for the code of an office of ST.3, with a file or without."""
    return code in known_codes() or (code not in ALL_INVENTED_CODES and code in listed_offices())


def is_office_code(code: str) -> bool:
    """True for the code of a real or an invented office."""
    return code in ALL_INVENTED_CODES or is_real(code)


def real_codes() -> Mapping[OfficeId, str]:
    """The English name of every office of ST.3: first those with a file, then the others."""
    return {code: names[0] for code, names in _heads()}


@cache
def law_tree(file: str) -> Node:
    """Parse an installed file below `nodes/`. Raises ScenarioError."""
    return read_tree((shipped("nodes") / file).read_bytes(), f"nodes/{file}")


def read_profile(raw: bytes, name: str) -> OfficeProfile:
    """The office that a file describes; `name` is what messages call the file. Raises ScenarioError."""
    return _checked_profile(read_tree(raw, name))


def _checked_profile(tree: Node) -> OfficeProfile:
    problems: list[Problem] = []
    file = form(tree, "an office file", (*_HEAD_KEYS, *LAW_KEYS), problems)
    profile = _profile(file) if file else None
    if problems or profile is None:
        raise ScenarioError(problems)
    return profile


def known_codes() -> Mapping[OfficeId, str]:
    """The offices that have a file, by code, with their English names; sorted by code."""
    return _EnglishNames()


class _EnglishNames(Mapping[OfficeId, str]):
    """Most callers ask only for codes, so a file is read when its name is wanted."""

    def __getitem__(self, code: OfficeId) -> str:
        return _names_in(_head(code), code)[0]

    def __contains__(self, code: object) -> bool:
        return code in _files()

    def __iter__(self) -> Iterator[OfficeId]:
        return iter(_files())

    def __len__(self) -> int:
        return len(_files())


@cache
def names_of() -> Mapping[str, OfficeId]:
    """The code for each casefolded name of an office, in six languages and in short forms."""
    return {name.casefold(): code for code, head_names in _heads() for name in head_names}


@cache
def offices_called(name: str) -> tuple[OfficeId, ...]:
    """The offices that a name can mean. A short form also fits where it begins a name of two words: INPI Brazil."""
    wanted = " ".join(name.split()).casefold()
    if wanted not in names_of():
        return ()
    return tuple(
        code
        for code, names in _heads()
        if any(wanted == one.casefold() or [wanted] == one.casefold().split()[:-1] for one in names)
    )


def invented_profile(
    code: OfficeId, name: str, near: OfficeId, *, weight: int = 1, review_us: Micros = 0
) -> OfficeProfile:
    """An office that does not exist, in the city of one that does, with the generic law of `nodes/invented.yaml`.

    Every legal value of it is marked unverified. Raises UsageError unless the code is in `ALL_INVENTED_CODES`.
    """
    if code not in ALL_INVENTED_CODES:
        raise UsageError(
            f"'{truncate(code)}' is no code for an invented office; those are QM to QY, "
            f"and A0 to {ALL_INVENTED_CODES[-1]}"
        )
    return OfficeProfile(
        code,
        name,
        dict.fromkeys(LANGUAGES, name),
        *place_of(near),
        legal=replace(_invented_law(), office=code),
        invented=True,
        weight=weight,
        review_us=review_us,
    )


@cache
def place_of(code: OfficeId) -> Place:
    """Where a real office is, without reading its law. Raises UsageError for a code that no office has."""
    file = form(_head(code), "an office file", _HEAD_KEYS, []) if code in _files() else None
    if file and (place := _place(file)):
        return place
    whole = load_profile(code)
    return Place(whole.city, whole.latitude_udeg, whole.longitude_udeg, whole.time_zone)


@cache
def _invented_law() -> LegalProfile:
    problems: list[Problem] = []
    file = form(law_tree("invented.yaml"), "the law of invented offices", LAW_KEYS, problems)
    law = legal_profile(INVENTED_CODES[0], file) if file else None
    if problems or law is None:
        raise ScenarioError(problems)
    return law


def _profile(file: Form) -> OfficeProfile | None:
    code = file.value("code", _code)
    name = file.value("name", free_text)
    names = _names(file)
    place = _place(file)
    file.value("region", make_choice_parser(REGIONS))
    file.values("machine_made", make_choice_parser(LANGUAGES))
    file.values("known_as", free_text)
    legal = legal_profile(code or OfficeId("??"), file)
    if code is None or name is None or names is None or place is None or legal is None:
        return None
    return OfficeProfile(code, name, names, *place, legal)


def _place(file: Form) -> Place | None:
    city = file.value("city", free_text)
    latitude = file.value("latitude", lambda text: _udeg(text, 90))
    longitude = file.value("longitude", lambda text: _udeg(text, 180))
    zone = file.value("time_zone", _zone)
    if city is None or latitude is None or longitude is None or zone is None:
        return None
    return Place(city, latitude, longitude, zone)


def _names(file: Form) -> Mapping[str, str] | None:
    group = file.part("names", LANGUAGES)
    if group is None:
        return None
    names = {language: group.value(language, free_text) for language in LANGUAGES}
    return {language: name for language, name in names.items() if name is not None}


def _code(text: str) -> OfficeId | InvalidValue:
    if _CODE.fullmatch(text):
        return OfficeId(text)
    return InvalidValue("E401", f"'{truncate(text)}' is no ST.3 code", "write two capital letters")


def _udeg(text: str, most: int) -> int | InvalidValue:
    """Degrees with one to four decimals, as millionths; at most `most` either way."""
    udeg = degrees(text, most)
    if isinstance(udeg, InvalidValue) or not _DEGREES.fullmatch(text):
        said = f"'{truncate(text)}' is not a place in degrees between -{most} and {most}"
        return InvalidValue("E302", said, "write one to four decimals, such as '38.3452'")
    return udeg


def _zone(text: str) -> str | InvalidValue:
    if _ZONE.fullmatch(text):
        return text
    return InvalidValue("E202", f"'{truncate(text)}' is no time zone of the IANA list", "write 'Europe/Madrid'")


@cache
def _heads() -> tuple[tuple[OfficeId, tuple[str, ...]], ...]:
    """Each office's code with its names, the English one first."""
    others = {code: (row.en, row.name or row.en, row.zh) for code, row in listed_offices().items()}
    with_file = [(code, _names_in(_head(code), code)) for code in _files()]
    return (*with_file, *((code, names) for code, names in others.items() if code not in _files()))


@cache
def _files() -> Mapping[OfficeId, Traversable]:
    files = (file for file in (shipped("nodes") / "offices").iterdir() if file.name.endswith(".yaml"))
    by_code = {OfficeId(file.name.removesuffix(".yaml")): file for file in files}
    return {code: by_code[code] for code in sorted(by_code)}


@cache
def _head(code: OfficeId) -> Node:
    raw, name = _files()[code].read_bytes(), f"nodes/offices/{code}.yaml"
    return tree_and_problems(raw.partition(b"\n\n")[0], name)[0] or read_tree(raw, name)


def _names_in(head: Node, code: str) -> tuple[str, ...]:
    if not isinstance(head, MapNode):
        return (code,)
    named = (head.get("names"), head.get("name"), head.get("known_as"))
    return tuple(text for node in named for text in _texts(node)) or (code,)


def _texts(node: Node | None) -> Iterator[str]:
    if isinstance(node, ScalarNode):
        yield node.text
    elif isinstance(node, ListNode):
        for item in node.items:
            yield from _texts(item)
    elif isinstance(node, MapNode):
        for entry in node.entries:
            yield from _texts(entry.value)


MOST_OFFICES: Final = 128


def parse_offices(top: ParsedMapping, report: ProblemReport) -> tuple[OfficeProfile, ...]:
    """The offices in the order of the file; those that are wrong are reported and left out."""
    found = top.fields.get("offices")
    profiles: dict[OfficeId, OfficeProfile] = {}
    if isinstance(found, ParsedList):
        invented = [item for item in found.items if isinstance(item, Leaf) and item.text in ALL_INVENTED_CODES]
        if invented:
            _want_names(invented, report)
        for item in found.items:
            if isinstance(item, Leaf):
                if item.text in profiles:
                    report.add("E408", item.spot, f"the office '{item.text}' stands twice", "take one of the two away")
                elif item.text not in ALL_INVENTED_CODES and (profile := _listed(item.text, item.spot, report)):
                    profiles[profile.code] = profile
    elif isinstance(found, ParsedMapping):
        for code, details in found.fields.items():
            if isinstance(details, ParsedMapping) and (
                profile := _detailed(code, found.key_positions[code], details, report)
            ):
                profiles[profile.code] = profile
        if not found.key_positions:
            report.add(
                "E206", top.position_of("offices"), "'offices' needs at least one entry", "write 'offices: [EM]'"
            )
    return tuple(profiles.values())


def check_courts(top: ParsedMapping, profiles: Sequence[OfficeProfile], report: ProblemReport) -> None:
    """A court shares its ledger with the office whose register it binds."""
    codes, written = {profile.code for profile in profiles}, top.block("offices")
    for court in profiles:
        details = written.block(court.code) if written else None
        if details is not None and court.court_of is not None and court.court_of not in codes:
            said = f"the court {court.code} binds the register of {court.court_of}, which is not on its ledger"
            report.add("E401", details.fields["near"].spot, said, f"add {court.court_of} to the same 'offices'")


def parties_of(top: ParsedMapping) -> tuple[Party, ...]:
    """The parties in the order of the file. One without a `name` is called by its id."""
    parties = []
    group = top.block("parties")
    for name, details in group.fields.items() if group else ():
        if isinstance(details, ParsedMapping):
            display_name, home = details.get("name", str), details.get("home", str)
            display_name = name if display_name is None else display_name
            parties.append(Party(PartyId(name), display_name, None if home is None else OfficeId(home)))
    return tuple(parties)


def unknown_office(text: str, spot: Position, report: ProblemReport) -> None:
    """Report a code that no office has, with the office that was probably meant."""
    said = f"there is no office code '{truncate(text)}'"
    if former := former_name(text.upper()):
        said = f"WIPO ST.3 has given up the code {text.upper()} ({former})"
        report.add("E401", spot, said, "write the code of today's office", "'ipchain list offices' shows all codes.")
        return
    if len(several := offices_called(text)) > 1:
        report.add(
            "E401", spot, said, f"write {' or '.join(f'{code} ({load_profile(code).city})' for code in several)}"
        )
        return
    meant = names_of().get(text.strip().casefold())
    if meant is None and is_real(text.upper()):
        meant = OfficeId(text.upper())
    if meant is not None:
        report.add("E401", spot, said, f"{truncate(text)} has the code {meant} (WIPO ST.3)")
        return
    if close := nearest(text, names_of()) if len(text) > 3 else None:
        code = names_of()[close]
        edits = [Edit(spot, code)] if spot.marked == text else []
        report.add("E401", spot, said, f"did you mean {code}, {real_codes()[code]}?", edits=edits)
        return
    report.add(
        "E401",
        spot,
        said,
        "",
        "'ipchain list offices' shows all codes; QM to QY are free for invented offices.",
        "A number, such as 'offices: 4', gives that many invented offices.",
    )


def _want_names(invented: Sequence[Leaf], report: ProblemReport) -> None:
    """One problem for all of them, since all need the same: a group in the place of the list."""
    code, others = invented[0].text, len(invented) - 1
    also = f"; so do {joined(leaf.text for leaf in invented[1:])}" if others else ""
    said = f"'{code}' is free for an invented office, which needs a name and a place{also}"
    report.add("E203", invented[0].spot, said, f"write 'offices: {{{code}: {{name: Meridia, near: EM}}, EM: {{}}}}'")


def _listed(code: str, spot: Position, report: ProblemReport) -> OfficeProfile | None:
    if not is_real(code):
        unknown_office(code, spot, report)
        return None
    return load_profile(code)


def _detailed(code: str, spot: Position, details: ParsedMapping, report: ProblemReport) -> OfficeProfile | None:
    weight = details.get("weight", int)
    if weight == 0:
        report.add("E302", details.fields["weight"].spot, "an office has a weight of at least 1", "write 1 or more")
    review_us: Micros = details.get("review", int) or 0
    if code not in ALL_INVENTED_CODES:
        if profile := _listed(code, spot, report):
            for key in ("name", "near", "role"):
                if key in details.key_positions:
                    said = f"'{key}' is for invented offices (QM to QY); {code} is {profile.name}"
                    report.add("E209", details.key_positions[key], said, "take it away")
            return _placed(replace(profile, weight=weight or 1, review_us=review_us), details, report)
        return None
    has_place = any(key in details.key_positions for key in _COORDINATES) and "role" not in details.key_positions
    missing = [key for key in ("name", *(() if has_place else ("near",))) if key not in details.key_positions]
    for key in missing:
        said = f"the invented office '{code}' needs the key '{key}'"
        report.add("E203", spot, said, "write 'name: Meridia'" if key == "name" else "write 'near: EM'")
    name, near = details.get("name", str), details.leaf("near")
    if near is not None and not is_real(near.text):
        unknown_office(near.text, near.spot, report)
    elif name is not None and (near is not None or has_place):
        beside = OfficeId(near.text) if near else min(known_codes())
        profile = invented_profile(OfficeId(code), name, beside, weight=weight or 1, review_us=review_us)
        return _placed(replace(profile, court_of=beside if details.get("role", str) else None), details, report)
    return None


_COORDINATES: Final = ("latitude", "longitude")


def _placed(profile: OfficeProfile, details: ParsedMapping, report: ProblemReport) -> OfficeProfile:
    """The office at the place that the file writes, if it writes one."""
    written = [key for key in (*_COORDINATES, "city") if key in details.key_positions]
    missing = [key for key in _COORDINATES if key not in written]
    if written and missing:
        said = f"the place of {profile.code} needs {joined(map(repr, missing))}"
        report.add("E203", details.key_positions[written[0]], said, "write 'latitude: -4.05, longitude: 39.67'")
    latitude, longitude = (details.get(key, int) for key in _COORDINATES)
    if latitude is None or longitude is None:
        return profile
    city = details.get("city", str) or f"{latitude / 1e6:g}, {longitude / 1e6:g}"
    return replace(profile, city=city, latitude_udeg=latitude, longitude_udeg=longitude, time_zone="Etc/UTC")
