"""Put assumed facts into a lawyer's words: "an assignment takes effect only on recordal"."""

from collections.abc import Iterable, Iterator
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.rights.office_law.legal_profile import Kind
from ipchain.scenario.completing.law_points import find_law_point
from ipchain.scenario.completing.run_names import RunNames
from ipchain.scenario.data.assumed_law import AssumedFact
from ipchain.sentences.sentence import Section, Sentence

assumed_clause: Final = Section("assumed")

_KINDS: Final = frozenset(kind.value for kind in Kind)


def describe_assumed_facts(facts: Iterable[AssumedFact], names: RunNames, limit: int) -> Iterator[Sentence]:
    """Describe each assumption once, with its offices and the user's citation. Beyond `limit`, only count them."""
    offices_by_fact: dict[tuple[str, str, str], list[OfficeId]] = {}
    for fact in facts:
        offices_by_fact.setdefault((fact.path, fact.value, fact.citation), []).append(fact.office)

    for (path, value, citation), offices in list(offices_by_fact.items())[:limit]:
        key = "ground-citing" if citation else "ground"
        yield assumed_clause(key, offices=names.offices(offices), fact=state_fact(path, value), text=citation)
    if len(offices_by_fact) > limit:
        yield assumed_clause("more", count=len(offices_by_fact) - limit)


def state_fact(path: str, value: str) -> Sentence:
    """State that the fact at this path of an office file has this value. An empty value means that it is not stated."""
    point = find_law_point(path)
    if point is None:
        key = path.rpartition(".")[2]
        text = value.replace("_", " ") or assumed_clause("not-stated")
        return assumed_clause(key if key in assumed_clause else "other", path=path, value=text)
    if not value:
        return assumed_clause("left-open", question=point.ask())
    return point.add_kind(point.state_value(value))


def find_kind_in_path(path: str) -> str:
    """Return the kind of right to which a fact is limited, or "" if it is general."""
    return next((key for key in path.split(".") if key in _KINDS), "")
