"""Apply a scenario's assumptions to the law of an office.

An assumed fact replaces the edition's, and has the confidence `assumed`. An office without a file gets a partial law:
each stated fact applies, and a kind of right has a life cycle once its opposition rule and its term are stated.

Not here: the key `assume` (`sections.assume`), and its errors (`completing.assumptions`).
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from functools import lru_cache
from typing import Final, NamedTuple

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import OfficeId
from ipchain.rights.office_law.calendar import add_term
from ipchain.rights.office_law.clauses import EDITION_2027_08
from ipchain.rights.office_law.legal_profile import UNCITED, Confidence, Kind, LegalProfile, Term
from ipchain.rights.office_law.unknown_law import build_unknown_profile
from ipchain.scenario.data.law_editions import (
    FactsByPath,
    find_uninstalled_corrections,
    get_edition,
    parse_facts,
    resolve_facts,
)
from ipchain.scenario.data.special_facts import find_general_paths
from ipchain.scenario.yaml.values import parse_legal_term

ALL_OFFICES: Final = "all"

_STAND_INS_FOR_REGISTER: Final = {
    "opposition.mode": "post",
    "opposition.window": "1 day",
    "protection.term": "1 year",
    "protection.renewable": "no",
}
_STAND_INS_FOR_DEALINGS: Final = {
    "licence.recordable": "yes",
    "licence.effect": "none",
    "licence.exclusivity_blocks": "no",
    "transfer.effect": "none",
    "transfer.partial_goods": "yes",
}
"""Stand-ins let the parser of office files check a partial law. They are removed again, so no answer rests on them."""

_PERIOD_GROUPS: Final = frozenset({"duties", "challenges", "restoration", "records_until", "application"})
"""Groups of facts whose periods run from the days of a life cycle, and so apply only once that is known."""


class Assumption(Struct, frozen=True):
    """One fact under `assume`. `offices` is `all`, a code, or codes joined by `+`. `citation` is the user's text."""

    offices: str
    path: str
    value: str
    citation: str = ""

    def concerns(self, office: OfficeId) -> bool:
        """Return whether the assumption names this office."""
        return self.offices == ALL_OFFICES or office in self.offices.split("+")


class AssumedFact(Struct, frozen=True):
    """A fact of one office's law that a run assumes. An empty `value` means that a correction has removed the fact."""

    office: OfficeId
    path: str
    value: str
    citation: str = ""


class Conflict(NamedTuple):
    """Why the assumed fact at `path` gives no valid law, although its value is valid by itself."""

    path: str
    message: str
    remedy: str


def select_assumed_facts(law: str, office: OfficeId, assumptions: Iterable[Assumption]) -> tuple[AssumedFact, ...]:
    """Select the assumptions that hold at an office. One for the office overrides one for a group, and that `all`."""
    registers = _list_registers(resolve_facts(law, office))
    facts: dict[str, AssumedFact] = {}
    for assumption in sorted(assumptions, key=rank_by_precedence):
        register = _get_register(assumption.path)
        lacks_register = bool(registers and register) and register not in registers
        if not assumption.concerns(office) or (lacks_register and assumption.offices == ALL_OFFICES):
            continue
        fact = AssumedFact(office, assumption.path, assumption.value, assumption.citation)
        facts = {path: earlier for path, earlier in facts.items() if not _displaces(fact, path, law)}
        facts[fact.path] = fact
    return tuple(facts.values())


def rank_by_precedence(assumption: Assumption) -> tuple[bool, int, int, int]:
    """Sort from the most offices to the fewest, and then from general rules to their exceptions."""
    path = assumption.path
    is_for_named_offices = assumption.offices != ALL_OFFICES
    depends_on_sibling = path.endswith(("ib_licence_opt_out", "opposition.window", "opposition_window"))
    depth = len(find_general_paths(path)) + depends_on_sibling
    return is_for_named_offices, -assumption.offices.count("+"), depth, path.count(".")


def _displaces(fact: AssumedFact, path: str, law: str) -> bool:
    """Return whether the fact at `path` must go, because it would silently prevail over this one, or contradict it."""
    replaces_all = prevails_over_all_exceptions(law)
    if fact.path in find_general_paths(path):
        is_general_dealing_rule = fact.path.startswith(("licence.", "transfer.")) and "_by_kind." not in fact.path
        return replaces_all or is_general_dealing_rule or ".rank." in fact.path
    if (fact.path, fact.value) == ("madrid.ib_licence_effect", "yes"):
        return path == "madrid.ib_licence_opt_out"
    if fact.path.endswith(".opposition.mode") and fact.value == "none":
        window_path = f"{fact.path.removesuffix('mode')}window"
        return path == window_path or (replaces_all and window_path in find_general_paths(path))
    return False


def prevails_over_all_exceptions(law: str) -> bool:
    """Return whether every assumed fact does. In stored runs of older editions, only rules on dealings do."""
    return get_edition(law) >= EDITION_2027_08


def list_corrections_as_assumed(law: str, office: OfficeId) -> Iterator[AssumedFact]:
    """Yield the corrections in the text of a law that the office's installed file does not state."""
    for path, correction in find_uninstalled_corrections(law, office).items():
        value, citation = correction[:2] or ("", "")
        yield AssumedFact(office, path, value, citation)


@lru_cache(maxsize=256)
def build_assumed_profile(law: str, office: OfficeId, assumed_facts: tuple[AssumedFact, ...]) -> LegalProfile:
    """Build the profile of an office under a law and its assumed facts. Raises InvalidLaw."""
    parse = parse_facts if resolve_facts(law, office) else build_partial_profile
    return parse(office, _merge_facts(law, office, assumed_facts), get_edition(law))


def find_conflict(law: str, office: OfficeId, assumed_facts: Sequence[AssumedFact]) -> Conflict | None:
    """Find an assumed fact that needs another fact, or contradicts one."""
    facts = _merge_facts(law, office, assumed_facts)
    values = {path: fact[0] for path, fact in facts.items()}
    has_file = bool(resolve_facts(law, office))
    for fact in assumed_facts:
        path = fact.path
        register = _get_register(path)
        if (path, fact.value) == ("transfer.effect", "race_notice") and "transfer.record_within" not in facts:
            message = f"'race_notice' needs the time within which to record, and the law of {office} states none"
            return Conflict(path, message, "also assume it, like 'transfer.record_within: 3 months'")
        if path == "madrid.ib_licence_opt_out" and values.get("madrid.ib_licence_effect") != "no":
            message = f"{office} can opt out only if a licence recorded at WIPO has no effect there"
            return Conflict(path, message, "also assume 'madrid.ib_licence_effect: no'")
        if path.endswith(".opposition.window") and values.get(f"registers.{register}.opposition.mode") == "none":
            message = f"{office} has no opposition for this kind of right, and so no opposition period"
            return Conflict(path, message, f"also assume 'registers.{register}.opposition.mode', as 'pre' or 'post'")
        if register and has_file and (missing_paths := _list_missing_for_register(facts, register)):
            message = f"the law of {office} lacks facts that a register for '{register}' needs with this one"
            return Conflict(path, message, f"also assume {', '.join(map(repr, missing_paths))}")
    return None


def _merge_facts(law: str, office: OfficeId, assumed_facts: Sequence[AssumedFact]) -> FactsByPath:
    stated_facts = resolve_facts(law, office)
    facts = {
        path: fact
        for path, fact in stated_facts.items()
        if not any(_displaces(assumed_fact, path, law) for assumed_fact in assumed_facts)
    }
    assumed = {fact.path: _format_fact(fact.value, fact.citation, get_edition(law)) for fact in assumed_facts}
    if prevails_over_all_exceptions(law):
        for path, fact in assumed.items():
            facts |= dict.fromkeys(_list_following_paths(path, fact[0], stated_facts), fact)
    return facts | assumed


def _list_following_paths(path: str, value: str, stated_facts: FactsByPath) -> Iterator[str]:
    """Yield the stated facts that take this assumed value, because their absence would mean something else.

    Without its own fact, the consent to an exclusive licence is unknown, and the number of renewals is unlimited.
    """
    exclusive_path = path.replace(".consent.license.", ".consent.exclusive_license.")
    if exclusive_path != path and exclusive_path in stated_facts:
        yield exclusive_path

    longest_path = path.replace(".protection.term", ".protection.most")
    if path.endswith(".protection.term") and longest_path in stated_facts:
        term = parse_legal_term(value)
        longest = parse_legal_term(stated_facts[longest_path][0])
        if (
            isinstance(term, Term)
            and isinstance(longest, Term)
            and add_term(date.min, longest) < add_term(date.min, term)
        ):
            yield longest_path


def _format_fact(value: str, citation: str, edition: str) -> tuple[str, ...]:
    return value, citation or UNCITED, f"{edition}-01", Confidence.ASSUMED.value, ""


def build_partial_profile(office: OfficeId, facts: FactsByPath, edition: str) -> LegalProfile:
    """Add the stated facts to the profile of an office without a file."""
    stand_ins = {path: value for path, value in _STAND_INS_FOR_DEALINGS.items() if path not in facts}
    incomplete_kinds = set()
    for register in _list_registers(facts) or [Kind.TRADE_MARK.value]:
        for path in _list_missing_for_register(facts, register):
            stand_ins[path] = _STAND_INS_FOR_REGISTER[path.split(".", 2)[2]]
            incomplete_kinds.add(Kind(register))
    stand_in_facts = {path: _format_fact(value, "", edition) for path, value in stand_ins.items()}
    parsed = parse_facts(office, {**facts, **stand_in_facts}, edition)

    # The facts of an incomplete register are kept by their paths, so that an answer can tell which are still missing.
    optional_facts = dict(parsed.facts)
    for path in facts:
        is_incomplete = any(kind.value == _get_register(path) for kind in incomplete_kinds)
        if is_incomplete and not _PERIOD_GROUPS.isdisjoint(path.split(".")):
            del optional_facts[path]
        elif is_incomplete and (fact := parsed.fact(path)):
            optional_facts[path] = fact

    unknown = build_unknown_profile(office, edition)
    dealing_rules = {"licence": parsed.licence, "transfer": parsed.transfer}
    for path in stand_ins.keys() & _STAND_INS_FOR_DEALINGS.keys():
        group, _, key = path.partition(".")
        dealing_rules[group] = replace(dealing_rules[group], **{key: unknown.fact(path)})
    return replace(
        parsed,
        kinds=unknown.kinds,
        opposition={kind: rules for kind, rules in parsed.opposition.items() if kind not in incomplete_kinds},
        protection={kind: rules for kind, rules in parsed.protection.items() if kind not in incomplete_kinds},
        facts=optional_facts,
        transitions=tuple(rule for rule in parsed.transitions if rule.kind not in incomplete_kinds),
        is_known=False,
        **dealing_rules,
    )


def _list_missing_for_register(facts: FactsByPath, register: str) -> list[str]:
    """List the paths of the facts that the register for this kind of right needs, and that are not among `facts`."""
    prefix = f"registers.{register}"
    has_no_opposition = facts.get(f"{prefix}.opposition.mode", ())[:1] == ("none",)
    needs_window = not has_no_opposition and f"{prefix}.kept_by" not in facts
    keys = (key for key in _STAND_INS_FOR_REGISTER if needs_window or key != "opposition.window")
    return [f"{prefix}.{key}" for key in keys if f"{prefix}.{key}" not in facts]


def _list_registers(paths: Iterable[str]) -> Sequence[str]:
    return list(dict.fromkeys(filter(None, map(_get_register, paths))))


def _get_register(path: str) -> str:
    """Return the kind of right of a path under `registers`, and "" for any other path."""
    return path.split(".")[1] if path.startswith("registers.") else ""
