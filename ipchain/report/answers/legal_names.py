"""Names what a statement of law refers to: the country or region of an office, its law, and other acts.

Law belongs to a country ("in Japan", "under Japanese law"), and acts to an office ("recorded at JPO"). Like the names
of `RunNames`, a place or a law carries the code of its office.
"""

from collections import Counter
from collections.abc import Callable, Iterable
from typing import Final

from ipchain.foundation.names import OfficeId
from ipchain.scenario.completing.country_names import find_country_name
from ipchain.scenario.data.st3 import St3Office, load_st3_offices
from ipchain.scenario.sections.steps import License
from ipchain.sentences.clauses import answer_clause, format_date, join_with_and, make_literal_clause
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

ground_clause: Final = Section("law-grounds")

_PLACES: Final = Section("word-place")
_LEGAL_SYSTEMS: Final = Section("word-legal-system")

Namer = Callable[[RunFacts, str], Sentence]
"""`name_place` or `name_law`."""


def name_place(run: RunFacts, office: str) -> Sentence:
    """Name the country or region whose law an office applies, as it follows "in"."""
    return answer_clause("plain", text=describe_place(run, office), office=office)


def name_law(run: RunFacts, office: str) -> Sentence:
    """Name the law that an office applies, as it follows "under"."""
    if office in _LEGAL_SYSTEMS:
        law = _LEGAL_SYSTEMS[office]
    elif (row := _find_st3_row(run, office)) and row.name:
        law = ground_clause("regional-law", name=run.names.office(office).localize())
    else:
        law = ground_clause("law-of", place=describe_place(run, office))
    return answer_clause("plain", text=law, office=office)


def name_all(run: RunFacts, name: Namer, offices: Iterable[str]) -> Sentence:
    """Name the places or laws of several offices, without repeating any."""
    return join_with_and(name(run, office) for office in dict.fromkeys(offices))


def name_with_caveat(run: RunFacts, name: Namer, office: OfficeId, *, unverified: bool) -> Sentence:
    """Name an office's place or law, and mark it if the statement rests on an unverified or invented fact."""
    profile = run.all_profiles[office]
    if not unverified or not profile.legal.is_known:
        return name(run, office)
    return answer_clause("invented-law" if profile.invented else "unverified", what=name(run, office))


def name_act(run: RunFacts, reference: str) -> Sentence:
    """Name the act of a step. An entry that belongs to no step is named by its reference."""
    if reference in run.steps:
        return run.names.written_act(run.steps[reference])
    return make_literal_clause(reference)


def name_acts(run: RunFacts, references: Iterable[str]) -> Sentence:
    """Name several acts. Those that would read alike are told apart by their offices."""
    acts = {reference: name_act(run, reference) for reference in map(run.requests.get_written_step_id, references)}
    counts = Counter(acts.values())
    return join_with_and(
        ground_clause("act-at", act=act, office=run.names.office(run.steps[reference].office))
        if counts[act] > 1
        else act
        for reference, act in acts.items()
    )


def name_right_or_division(run: RunFacts, right_id: str) -> Sentence:
    """Name a right. A division has only an id such as `nova/2`, so it is named after the right that it came from."""
    parent_id, separator, _ = right_id.partition("/")
    if not separator:
        return run.names.right(right_id)
    return answer_clause("plain", text=ground_clause("division", right=run.names.right(parent_id)), right=right_id)


def describe_place(run: RunFacts, office: str) -> Sentence:
    """Name the country or region with this ST.3 code, which need not take part in the run."""
    if office in _PLACES:
        return _PLACES[office]
    row = _find_st3_row(run, office)
    if row is None:  # an invented office, whose name stands for its country too
        return make_literal_clause(run.names.office(office).localize())
    return find_country_name(office) or ground_clause("member-states", name=run.names.office(office).localize())


def is_regional_office(run: RunFacts, office: OfficeId) -> bool:
    """Return whether an office grants rights for several states. In ST.3, no other office has a short name."""
    profile = run.all_profiles[office]
    if profile.legal.member_states or office == "EP":
        return True
    row = None if profile.invented else load_st3_offices().get(office)
    return row is not None and bool(row.name)


def _find_st3_row(run: RunFacts, office: str) -> St3Office | None:
    profile = run.all_profiles.get(OfficeId(office))
    if office in _PLACES or (profile is not None and profile.invented):
        return None
    return load_st3_offices().get(OfficeId(office))


def add_licence_date(run: RunFacts, clause: Sentence, step_id: str) -> Sentence:
    """Add the date of the licence to a clause on it, if its licensee has had another licence of the same right."""
    step = run.steps.get(step_id)
    if step is None or not isinstance(step.act, License):
        return clause
    family = run.law.list_with_divisions(step.right.partition("/")[0])
    contract_ids = {
        run.law.get_contract_step_id(other.id)
        for other in run.requests.list_steps_on_any(right.id for right in family)
        if isinstance(other.act, License) and other.act.licensee == step.act.licensee
        if run.requests.get_step_or_entry_outcome(other.id) == "committed"
    }
    day = step.act.signed or run.requests.step_results[step.id].decided_on
    if len(contract_ids) < 2 or day is None:
        return clause
    return answer_clause("licence-dated", what=clause, day=format_date(day))
