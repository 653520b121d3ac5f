"""Names the law of a ledger exactly, so that later changes of the office files cannot change its replay.

An edition, such as `2026-12`, is a frozen copy of all legal facts (`nodes/law-editions.csv`). A law is written as an
edition, followed by the facts that differ from it, if any, as JSON:

    2026-12 {"PL": {"licence.effect": ["third_party", "Source", "2027-01-01", "verified", "note"]}}

An office of `nodes/st3.csv` without any fact has unknown law, also after it has got a file.
An empty list removes a fact. Resolved scenarios, consortium files, recordings and motions all carry this text.

Articles are not frozen and reach no trace: a fact has that of the installed file, if value and source are the same.
"""

import csv
import json
from collections.abc import Iterable, Iterator, Mapping
from functools import cache, lru_cache
from typing import Any, Final, NamedTuple

import msgspec

from ipchain.errors import ComputerError, UsageError
from ipchain.names import OfficeId
from ipchain.problems import Problem, ScenarioError, truncate
from ipchain.rights.clauses import EDITION_2027, EDITIONS, ENTITLEMENT, FIRST_EDITION, NEWEST_EDITION
from ipchain.rights.law import law_in
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_profile import LegalProfile
from ipchain.rights.unknown_law import unknown_profile
from ipchain.scenario.data.office_law import LAW_KEYS, came_with_2027, legal_profile
from ipchain.scenario.data.offices import ALL_INVENTED_CODES, known_codes, law_tree
from ipchain.scenario.data.st3 import listed_offices
from ipchain.scenario.files import shipped
from ipchain.scenario.yaml.forms import ARTICLE, FACT_KEYS, form
from ipchain.scenario.yaml.guard import MOST_DEPTH
from ipchain.scenario.yaml.tree import MapNode, Node, ScalarNode, read_tree
from ipchain.sentences.citation import with_article

INVENTED: Final = "invented"
"""The name under which all invented offices share their facts."""

Facts = Mapping[str, tuple[str, ...]]
"""One office's facts by path, each with the texts of `FACT_KEYS`."""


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


def installed_law(offices: Iterable[OfficeId], edition: str = NEWEST_EDITION) -> str:
    """Return an edition, corrected by the values that the installed files of these offices state."""
    found = {name: facts for name in sorted(set(map(_name, offices))) if (facts := _other_values(name, edition))}
    return f"{edition} {json.dumps(found)}" if found else edition


def _other_values(name: str, edition: str) -> Facts:
    """A better source for the same value is no new law, and asks no ledger to adopt one."""
    frozen = _editions()[edition].get(name, {})
    return {
        path: fact
        for path, fact in corrections(name, edition).items()
        if fact[:1] != (frozen.get(path) or frozen.get(path.partition("_by_kind")[0], ()))[:1]
    }


def corrections(name: str, edition: str = NEWEST_EDITION) -> Facts:
    """Return the facts in which an installed file differs from an edition, as far as that has such facts."""
    frozen, installed = _editions()[edition].get(name, {}), _installed(name)
    paths = sorted({*frozen, *(installed if edition >= EDITION_2027 else _before_2027(installed))})
    return {path: installed.get(path, ()) for path in paths if frozen.get(path) != installed.get(path)}


def corrections_in(law: str, office: OfficeId) -> Facts:
    """Return the facts of an office that a law states after its edition. Raises InvalidLaw."""
    try:
        stated = msgspec.json.decode(law.partition(" ")[2] or "{}", type=dict[str, dict[str, tuple[str, ...]]])
    except msgspec.MsgspecError as error:
        raise InvalidLaw(f"the corrections after the edition cannot be read: {error}") from error
    return stated.get(_name(office), {})


def profiles_under(law: str, offices: Iterable[OfficeId]) -> dict[OfficeId, LegalProfile]:
    """Return the profile of each office under a law. Raises UnknownEdition and InvalidLaw."""
    return {office: with_non_members(_profile(law, office), law) for office in offices}


def with_non_members(profile: LegalProfile, law: str) -> LegalProfile:
    """Add the states outside the Madrid and Hague systems. WIPO's file lists them, and every register needs them."""
    if not profile.has(ENTITLEMENT):
        return profile
    listed = _profile(law, INTERNATIONAL_BUREAU).facts
    shared = {path: fact for path, fact in listed.items() if path.endswith(".non_members")}
    return msgspec.structs.replace(profile, facts={**profile.facts, **shared})


def non_members(profile: LegalProfile) -> frozenset[OfficeId]:
    """The states that are outside the Madrid or the Hague system."""
    return frozenset().union(*(fact.value for path, fact in profile.facts.items() if path.endswith(".non_members")))


def adopted_profiles(version: str, offices: Iterable[OfficeId]) -> dict[OfficeId, LegalProfile] | None:
    """Return the profiles that an `upgrade` adopts; None if its version is no valid law. Raises UnknownEdition."""
    try:
        return profiles_under(law, offices) if (law := law_in(version)) else None
    except InvalidLaw:
        return None


def changes(before: str, after: str, offices: Iterable[OfficeId]) -> Iterator[LawChange]:
    """Yield the values that differ between two laws. Raises UnknownEdition and InvalidLaw."""
    for office in offices:
        old, new = ({path: fact[0] for path, fact in _facts(law, office).items()} for law in (before, after))
        for path in sorted({*old, *new}):
            if old.get(path) != new.get(path):
                yield LawChange(office, path, old.get(path, ""), new.get(path, ""))


def cited_values(office: OfficeId) -> Iterator[str]:
    """Yield each fact of an installed office file as one line, with its source."""
    for path, (value, source, _, confidence, _, article) in _with_articles(office).items():
        yield f"{path}: {value}  ({with_article(source, article)}; {confidence})"


def edition_of(law: str) -> str:
    """Return the edition that a law builds on."""
    return law.partition(" ")[0]


@lru_cache(maxsize=256)
def _profile(law: str, office: OfficeId) -> LegalProfile:
    """Write the facts as an office file and read that, so that both pass the same checks."""
    if not (facts := _facts(law, office)) and office in listed_offices():
        return unknown_profile(office, edition_of(law))
    groups: dict[str, Any] = {}
    installed = _with_articles(_name(office))
    for path, fact in facts.items():
        group = groups
        for key in path.split("."):
            group = group.setdefault(key, {})
        group.update((key, text) for key, text in zip(FACT_KEYS, fact, strict=True) if text)
        if (cited := installed.get(path, ()))[:2] == fact[:2] and cited[-1]:
            group[ARTICLE] = cited[-1]
    problems: list[Problem] = []
    try:
        file = form(read_tree(msgspec.json.encode(groups), "law"), "the law", LAW_KEYS, problems)
    except ScenarioError as error:
        file, problems = None, list(error.problems)
    profile = legal_profile(office, file, edition_of(law)) if file else None
    if problems or profile is None:
        raise InvalidLaw(f"the law of {office} is invalid: {problems[0].message}")
    return profile


def _facts(law: str, office: OfficeId) -> Facts:
    edition = edition_of(law)
    if edition not in EDITIONS:
        known = ", ".join(EDITIONS)
        raise UnknownEdition(
            f"this version of ipchain has no law edition '{truncate(edition)}', only {known}; upgrade it"
        )
    name = _name(office)
    corrected = corrections_in(law, office)
    for path, fact in corrected.items():
        keys = path.split(".")
        if len(fact) not in {0, len(FACT_KEYS)} or len(keys) > MOST_DEPTH or set(keys) & {*FACT_KEYS, ARTICLE}:
            raise InvalidLaw(f"'{truncate(path)}' must be the path of a fact, with {', '.join(FACT_KEYS)}")
        if came_with_2027(path) and edition < EDITION_2027:
            raise InvalidLaw(f"the law {edition} has no fact '{path}'; it came with {EDITION_2027}")
    facts = {**_editions()[edition].get(name, {}), **corrected}
    # Data of the first release may name an office that its user added, and records nothing about it.
    if not facts and edition == FIRST_EDITION and (installed := _installed(name)):
        return _before_2027(installed)
    if not facts and office not in listed_offices():
        raise InvalidLaw(f"the law {edition} does not know the office {office}")
    return {path: fact for path, fact in facts.items() if fact}


def _before_2027(facts: Facts) -> Facts:
    """Without the facts of the edition 2027-01, and the kinds of right that came with it: those that say `kept_by`."""
    kinds = {path.split(".")[1] for path in facts if path.endswith(".kept_by")}
    return {path: one for path, one in facts.items() if not came_with_2027(path) and kinds.isdisjoint(path.split("."))}


def _name(office: OfficeId) -> str:
    return INVENTED if office in ALL_INVENTED_CODES else office


@cache
def _editions() -> Mapping[str, Mapping[str, Facts]]:
    """Read the facts by edition and office. A row also holds for later editions; one without a value removes.

    A text `=` is that of the edition before.
    """
    editions: dict[str, dict[str, dict[str, tuple[str, ...]]]] = {edition: {} for edition in EDITIONS}
    _, *rows = csv.reader((shipped("nodes") / "law-editions.csv").read_text(encoding="utf-8").splitlines())
    for since, name, path, *fact in rows:
        for edition in EDITIONS[EDITIONS.index(since) :]:
            facts = editions[edition].setdefault(name, {})
            if "=" in fact:
                facts[path] = tuple(old if new == "=" else new for old, new in zip(facts[path], fact, strict=True))
            elif any(fact):
                facts[path] = tuple(fact)
            else:
                del facts[path]
    return editions


def _installed(name: str) -> Facts:
    return {path: fact[:-1] for path, fact in _with_articles(name).items()}


@cache
def _with_articles(name: str) -> Facts:
    if name != INVENTED and name not in known_codes():
        return {}
    tree = law_tree("invented.yaml" if name == INVENTED else f"offices/{name}.yaml")
    return dict(fact for key in LAW_KEYS if isinstance(tree, MapNode) for fact in _flattened(key, tree.get(key)))


def _flattened(path: str, node: Node | None) -> Iterator[tuple[str, tuple[str, ...]]]:
    if isinstance(node, MapNode) and node.get("value") is not None:
        texts = map(node.get, (*FACT_KEYS, ARTICLE))
        yield path, tuple(one.text if isinstance(one, ScalarNode) else "" for one in texts)
    elif isinstance(node, MapNode):
        for entry in node.entries:
            yield from _flattened(f"{path}.{entry.key.text}", entry.value)
