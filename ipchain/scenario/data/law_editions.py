"""Pin the law of a ledger exactly, so that later changes to the office files cannot change its replay.

An edition, such as `2026-12`, is a frozen copy of all legal facts (`nodes/law-editions.csv`). A law is a text: an
edition, followed by its corrections, if any, as JSON. A correction is a fact that differs from the edition:

    2026-12 {"PL": {"licence.effect": ["third_party", "Source", "2027-01-01", "verified", "note"]}}

An empty list removes a fact. Resolved scenarios, consortium files, recordings and motions all carry this text.
If it has no fact about an office of `nodes/st3.csv`, that office's law is unknown, even once the office has a file.

The cited article of a statute is not frozen and reaches no trace. A fact takes its article from the installed office
file, if its value is the same there.
"""

import csv
import json
from collections.abc import Iterable, Iterator, Mapping
from datetime import date
from functools import cache, lru_cache
from typing import Any, Final, NamedTuple

import msgspec

from ipchain.errors import ComputerError, UsageError
from ipchain.foundation.names import OfficeId
from ipchain.problems import Position, Problem, ScenarioError, Source, truncate
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.office_law.clauses import (
    EDITION_2027,
    EDITIONS,
    ENTITLEMENT,
    FIRST_EDITION,
    NEWEST_EDITION,
    NO_BORROWED_FACTS,
)
from ipchain.rights.office_law.law import parse_law_version
from ipchain.rights.office_law.legal_profile import Confidence, Fact, LegalProfile
from ipchain.rights.office_law.unknown_law import build_unknown_profile
from ipchain.scenario.data.office_law import LAW_KEYS, is_new_in_2027, parse_legal_profile
from ipchain.scenario.data.offices import ALL_INVENTED_CODES, list_offices_with_file, read_law_tree
from ipchain.scenario.data.st3 import load_st3_offices
from ipchain.scenario.files import find_shipped_folder
from ipchain.scenario.yaml.forms import ARTICLE, FACT_KEYS, open_form
from ipchain.scenario.yaml.guard import MAX_NESTING_DEPTH
from ipchain.scenario.yaml.tree import Entry, MapNode, Node, ScalarNode, read_tree

INVENTED_OFFICES_KEY: Final = "invented"
"""The key under which all invented offices share their facts. The key of a real office is its code."""

_POSITION_IN_EDITION: Final = Position(Source("law", ("",)), 1, 1)

FactsByPath = Mapping[str, tuple[str, ...]]
"""One office's facts by dotted path. Each is (value, source, as_of, confidence, note), in the order of `FACT_KEYS`."""


class InvalidLaw(UsageError):
    """The corrections after an edition are malformed, or do not give a valid profile."""


class UnknownEdition(ComputerError):
    """The law is newer than this version of ipchain."""


class LawChange(NamedTuple):
    """A fact whose value differs between two laws. An empty value means that the law lacks the fact."""

    office: OfficeId
    path: str
    before: str
    after: str


def format_installed_law(offices: Iterable[OfficeId], edition: str = NEWEST_EDITION) -> str:
    """Write the law of these offices: the edition, corrected where their installed files state other values."""
    corrections_by_office = {}
    for office_key in sorted(set(map(_get_office_key, offices))):
        if changed_facts := _find_changed_values(office_key, edition):
            corrections_by_office[office_key] = changed_facts
    return f"{edition} {json.dumps(corrections_by_office)}" if corrections_by_office else edition


def _find_changed_values(office_key: str, edition: str) -> FactsByPath:
    """Find the corrections that change a value. A better source alone is no new law that a ledger must adopt."""
    frozen_facts = _read_frozen_facts(office_key, edition)
    changed_facts = {}
    for path, fact in find_installed_corrections(office_key, edition).items():
        general_path = path.partition("_by_kind")[0]
        frozen_fact = frozen_facts.get(path) or frozen_facts.get(general_path, ())
        if fact[:1] != frozen_fact[:1]:  # a slice, because an absent fact is empty
            changed_facts[path] = fact
    return changed_facts


def find_installed_corrections(office_key: str, edition: str = NEWEST_EDITION) -> FactsByPath:
    """Find the facts in which an installed file differs from an edition. Facts newer than the edition are ignored."""
    frozen_facts = _read_frozen_facts(office_key, edition)
    installed_facts = _read_installed_facts(office_key)
    comparable_facts = installed_facts if edition >= EDITION_2027 else _without_facts_of_2027(installed_facts)
    paths = sorted({*frozen_facts, *comparable_facts})
    return {
        path: installed_facts.get(path, ()) for path in paths if frozen_facts.get(path) != installed_facts.get(path)
    }


def parse_corrections(law: str, office: OfficeId) -> FactsByPath:
    """Parse the corrections that a law states for one office. Raises InvalidLaw."""
    corrections_json = law.partition(" ")[2] or "{}"
    try:
        corrections_by_office = msgspec.json.decode(corrections_json, type=dict[str, dict[str, tuple[str, ...]]])
    except msgspec.MsgspecError as error:
        raise InvalidLaw(f"the corrections after the edition cannot be read: {error}") from error
    return corrections_by_office.get(_get_office_key(office), {})


def find_uninstalled_corrections(law: str, office: OfficeId) -> FactsByPath:
    """Find the corrections of a law whose values the office's installed file does not state. Raises InvalidLaw."""
    corrections = parse_corrections(law, office)
    for path, fact in corrections.items():
        _check_correction(path, fact, get_edition(law))
    installed_facts = _read_installed_facts(_get_office_key(office)) if corrections else {}
    return {path: fact for path, fact in corrections.items() if fact[:1] != installed_facts.get(path, ())[:1]}


def load_profiles_under(law: str, offices: Iterable[OfficeId]) -> dict[OfficeId, LegalProfile]:
    """Return the profile of each office under a law. Raises UnknownEdition and InvalidLaw."""
    return {office: with_non_members(_build_profile(law, office), law) for office in offices}


def with_non_members(profile: LegalProfile, law: str) -> LegalProfile:
    """Add the states outside the Madrid and Hague systems. WIPO's file lists them, and every register needs them."""
    if not profile.has(ENTITLEMENT):
        return profile
    wipo_facts = _build_profile(law, INTERNATIONAL_BUREAU).facts
    non_member_facts = {path: fact for path, fact in wipo_facts.items() if path.endswith(".non_members")}
    return msgspec.structs.replace(profile, facts={**profile.facts, **non_member_facts})


def find_treaty_non_members(profile: LegalProfile) -> frozenset[OfficeId]:
    """Find the states that are outside the Madrid or the Hague system."""
    return frozenset().union(*(fact.value for path, fact in profile.facts.items() if path.endswith(".non_members")))


def load_adopted_profiles(version: str, offices: Iterable[OfficeId]) -> dict[OfficeId, LegalProfile] | None:
    """Return the profiles that an `upgrade` adopts; None if its version is no valid law. Raises UnknownEdition."""
    try:
        law = parse_law_version(version)
        return load_profiles_under(law, offices) if law else None
    except InvalidLaw:
        return None


def compare_laws(before: str, after: str, offices: Iterable[OfficeId]) -> Iterator[LawChange]:
    """Yield the values that differ between two laws. Raises UnknownEdition and InvalidLaw."""
    for office in offices:
        old_values = {path: fact[0] for path, fact in resolve_facts(before, office).items()}
        new_values = {path: fact[0] for path, fact in resolve_facts(after, office).items()}
        for path in sorted({*old_values, *new_values}):
            if old_values.get(path) != new_values.get(path):
                yield LawChange(office, path, old_values.get(path, ""), new_values.get(path, ""))


def format_cited_facts(office: OfficeId) -> Iterator[str]:
    """Yield each fact of an installed office file as one line: its citation, its confidence and what was read."""
    for path, (value, source, as_of, word, _, article) in _read_installed_facts_with_articles(office).items():
        fact = Fact(value, source, date.fromisoformat(as_of), Confidence(word), article=article)
        yield f"{path}: {value}  ({_describe_provenance(fact)})"


def _describe_provenance(fact: Fact[str]) -> str:
    from ipchain.sentences.citation import cite_fact  # noqa: PLC0415 - a run cites nothing

    citation = cite_fact(fact)
    details = [str(citation)]
    if not citation.startswith(fact.confidence.value):
        details.append(fact.confidence.value)
    if fact.confidence is not Confidence.UNVERIFIED and fact.source not in citation:
        details.append(f"read in: {fact.source}")
    return "; ".join(details)


def get_edition(law: str) -> str:
    """Return the edition that a law builds on."""
    return law.partition(" ")[0]


@lru_cache(maxsize=256)
def _build_profile(law: str, office: OfficeId) -> LegalProfile:
    facts = resolve_facts(law, office)
    if not facts and office in load_st3_offices():
        return build_unknown_profile(office, get_edition(law))
    return parse_facts(office, facts, get_edition(law), is_trusted=law in EDITIONS)


def parse_facts(office: OfficeId, facts: FactsByPath, edition: str, *, is_trusted: bool = True) -> LegalProfile:
    """Build a profile by reading the facts as an office file, so that both pass the same checks. Raises InvalidLaw."""
    installed_facts = _read_installed_facts_with_articles(_get_office_key(office))
    document = _nest_facts(facts, installed_facts)

    problems: list[Problem] = []
    try:
        # Corrections come from outside, so their text must also pass the guards of the parser.
        tree = _convert_to_tree(document) if is_trusted else read_tree(msgspec.json.encode(document), "law")
        file = open_form(tree, "the law", LAW_KEYS, problems)
    except ScenarioError as error:
        file = None
        problems = list(error.problems)
    profile = parse_legal_profile(office, file, edition) if file else None
    if problems or profile is None:
        raise InvalidLaw(f"the law of {office} is invalid: {problems[0].message}")
    if profile.has(NO_BORROWED_FACTS):
        # Here a borrowed fact counts as missing, which no later change of the installed file may undo.
        return profile
    return msgspec.structs.replace(profile, articles_by_kind=_find_articles_by_kind(facts, installed_facts))


def _find_articles_by_kind(facts: FactsByPath, installed_facts: FactsByPath) -> dict[str, str]:
    """Find the articles of the installed facts for one kind of right whose value is this law's general one."""
    articles = {}
    for path, (value, *_, article) in installed_facts.items():
        general_fact = facts.get(path.partition("_by_kind")[0], ())
        if article and path not in facts and general_fact[:1] == (value,):
            articles[path] = article
    return articles


def _nest_facts(facts: FactsByPath, installed_facts: FactsByPath) -> dict[str, Any]:
    """Turn dotted paths into the nested groups of an office file, and add the articles of `installed_facts`."""
    document: dict[str, Any] = {}
    for path, fact in facts.items():
        group = document
        for key in path.split("."):
            group = group.setdefault(key, {})
        group.update((key, text) for key, text in zip(FACT_KEYS, fact, strict=True) if text)

        installed_fact = installed_facts.get(path, ())
        has_same_value = installed_fact[:1] == fact[:1]
        if has_same_value and installed_fact[-1] and fact[3] != Confidence.ASSUMED.value:
            group[ARTICLE] = installed_fact[-1]
    return document


def _convert_to_tree(value: str | Mapping[str, Any]) -> Node:
    """Build the tree that the parser would read from this value as JSON."""
    if isinstance(value, str):
        return ScalarNode(_POSITION_IN_EDITION, value, quoted=True)
    entries = [
        Entry(ScalarNode(_POSITION_IN_EDITION, key, quoted=True), _convert_to_tree(child))
        for key, child in value.items()
    ]
    return MapNode(_POSITION_IN_EDITION, tuple(entries))


def resolve_facts(law: str, office: OfficeId) -> FactsByPath:
    """Apply a law's corrections to its edition, for one office. Raises UnknownEdition and InvalidLaw."""
    edition = get_edition(law)
    if edition not in EDITIONS:
        known_editions = ", ".join(EDITIONS)
        raise UnknownEdition(
            f"this version of ipchain has no law edition '{truncate(edition)}', only {known_editions}; upgrade it"
        )

    corrected_facts = parse_corrections(law, office)
    for path, fact in corrected_facts.items():
        _check_correction(path, fact, edition)

    office_key = _get_office_key(office)
    facts = {**_read_frozen_facts(office_key, edition), **corrected_facts}
    if facts:
        return {path: fact for path, fact in facts.items() if fact}

    # Data of the first release may name an office that its user added, and records nothing about it.
    if edition == FIRST_EDITION and (installed_facts := _read_installed_facts(office_key)):
        return _without_facts_of_2027(installed_facts)
    if office not in load_st3_offices():
        raise InvalidLaw(f"the law {edition} does not know the office {office}")
    return {}


def _check_correction(path: str, fact: tuple[str, ...], edition: str) -> None:
    """Raise InvalidLaw for a correction that is malformed, or whose fact the edition cannot have."""
    keys = path.split(".")
    has_valid_length = len(fact) in {0, len(FACT_KEYS)}
    uses_reserved_key = any(key in FACT_KEYS or key == ARTICLE for key in keys)
    if not has_valid_length or len(keys) > MAX_NESTING_DEPTH or uses_reserved_key:
        raise InvalidLaw(f"'{truncate(path)}' must be the path of a fact, with {', '.join(FACT_KEYS)}")
    if is_new_in_2027(path) and edition < EDITION_2027:
        raise InvalidLaw(f"the law {edition} has no fact '{path}'; it came with {EDITION_2027}")


def _without_facts_of_2027(facts: FactsByPath) -> FactsByPath:
    """Drop the facts that edition 2027-01 introduced, and the kinds of right that it added: those with `kept_by`."""
    new_kinds = {path.split(".")[1] for path in facts if path.endswith(".kept_by")}
    return {
        path: fact for path, fact in facts.items() if not is_new_in_2027(path) and new_kinds.isdisjoint(path.split("."))
    }


def _get_office_key(office: OfficeId) -> str:
    return INVENTED_OFFICES_KEY if office in ALL_INVENTED_CODES else office


@cache
def _read_frozen_facts(office_key: str, edition: str) -> FactsByPath:
    """Read an office's frozen facts under an edition. Empty if the edition lacks the office.

    A row also holds for all later editions. A row with empty cells removes its fact, and a cell `=` repeats the text
    of the previous edition.
    """
    facts: dict[str, tuple[str, ...]] = {}
    for earlier_edition in EDITIONS[: EDITIONS.index(edition) + 1]:
        for _, _, path, *cells in csv.reader(_read_edition_lines().get((earlier_edition, office_key), ())):
            if "=" in cells:
                facts[path] = tuple(old if new == "=" else new for old, new in zip(facts[path], cells, strict=True))
            elif any(cells):
                facts[path] = tuple(cells)
            else:
                del facts[path]
    return facts


@cache
def _read_edition_lines() -> Mapping[tuple[str, str], list[str]]:
    """Group the lines of the editions' file by edition and office key. A run parses only those of its offices."""
    _header, *lines = (find_shipped_folder("nodes") / "law-editions.csv").read_text(encoding="utf-8").splitlines()
    grouped_lines: dict[tuple[str, str], list[str]] = {}
    for line in lines:
        edition, office_key, _ = line.split(",", 2)
        grouped_lines.setdefault((edition, office_key), []).append(line)
    return grouped_lines


def _read_installed_facts(office_key: str) -> FactsByPath:
    """Read the facts of an installed office file, without their articles."""
    return {path: fact[:-1] for path, fact in _read_installed_facts_with_articles(office_key).items()}


@cache
def _read_installed_facts_with_articles(office_key: str) -> FactsByPath:
    """Read the facts of an installed office file, each with its article appended. Empty if there is no file."""
    if office_key != INVENTED_OFFICES_KEY and office_key not in list_offices_with_file():
        return {}
    tree = read_law_tree("invented.yaml" if office_key == INVENTED_OFFICES_KEY else f"offices/{office_key}.yaml")
    if not isinstance(tree, MapNode):
        return {}

    facts: dict[str, tuple[str, ...]] = {}
    for key in LAW_KEYS:
        facts.update(_flatten_facts(key, tree.get(key)))
    return facts


def _flatten_facts(path: str, node: Node | None) -> Iterator[tuple[str, tuple[str, ...]]]:
    """Yield the facts at or below a node, with their dotted paths. A mapping with a `value` is a fact."""
    if not isinstance(node, MapNode):
        return
    if node.get("value") is not None:
        fields = map(node.get, (*FACT_KEYS, ARTICLE))
        yield path, tuple(field.text if isinstance(field, ScalarNode) else "" for field in fields)
        return
    for entry in node.entries:
        yield from _flatten_facts(f"{path}.{entry.key.text}", entry.value)
