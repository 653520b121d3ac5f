"""Gives the remaining reasons why the owner in law is not known at an office.

For example, the office's law is unknown altogether, or a refused assignment may still have passed the title.
`missing_law` covers single missing facts, and `effects` the recorded assignments.
"""

from collections.abc import Iterator, Sequence

from ipchain.foundation.names import OfficeId
from ipchain.report.answers import effects
from ipchain.report.answers.legal_names import ground_clause, name_all, name_law, name_place
from ipchain.report.answers.owners_in_law import find_barred_assignment, list_assignment_effects, list_assignments
from ipchain.report.answers.refusals import describe_refusal_reason
from ipchain.report.answers.tags import Tag
from ipchain.rights.legal_effects.corrected_dealings import list_title_claimants
from ipchain.rights.legal_effects.legal_effect import INTERNATIONAL_BUREAU
from ipchain.rights.legal_effects.refused_sales import REFUSALS_OF_RECORDAL_ONLY
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.steps import Assign, Step
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def explain_unknown_owners(run: RunFacts, right: Right, offices: Sequence[OfficeId]) -> Iterator[Sentence]:
    """Explain why the owners of a right are not known under the law of these offices."""
    if INTERNATIONAL_BUREAU in offices:
        yield ground_clause("owner-at-wipo")
    offices = [office for office in offices if office != INTERNATIONAL_BUREAU]
    if not offices:
        return
    if right.title_place != "here" and not right.is_shared:
        yield ground_clause(f"owner-title-{right.title_place}", right=run.names.right(right.id))

    assignments = list_assignments(run, right)
    offices_with_law = {office for office in offices if run.all_profiles[office].legal.is_known}
    explained_offices = offices_with_law | {
        effect.office
        for step in assignments
        if effects.has_reportable_effect(run, step.id)
        for effect in run.law.effects[step.id]
        if effect.reason == "law-unknown"
    }
    if offices_without_law := [office for office in offices if office not in explained_offices]:
        yield ground_clause("law-unknown", laws=name_all(run, name_law, offices_without_law))

    for step in assignments:
        if run.law.get_contract_outcome(step.id) == "refused":
            yield from _explain_refused_assignment(run, right, step, offices_with_law)
    for office in sorted(offices_with_law):
        if effect := find_barred_assignment(run, right, office):
            step = run.steps[effect.act]
            reason = describe_refusal_reason(run, step, dict(effect.facts)["refusal"], office)
            names = {"act": run.names.act(step), "place": name_place(run, office)}
            yield ground_clause("barred-may-pass-title", reason=reason, tags=Tag.SHOWN_IN_ROWS, **names)
        for step in list_unrecorded_sales_of_classes(run, right, office):
            yield ground_clause("classes-unrecorded", act=run.names.act(step), office=run.names.office(office))


def list_unrecorded_sales_of_classes(run: RunFacts, right: Right, office: OfficeId) -> list[Step]:
    """List the assignments of only some Nice classes that are valid at this office, but not recorded there.

    The list is empty if all offices share one title, instead of each keeping its own.
    """
    if run.scenario.has_one_title:
        return []
    assignments = []
    for effect in list_assignment_effects(run, right, office):
        step = run.steps[effect.act]
        is_unrecorded = effect.validity in {"between-parties", "without-recordal"} and effect.right == right.id
        if is_unrecorded and isinstance(step.act, Assign) and step.act.part_of:
            assignments.append(step)
    return assignments


def _explain_refused_assignment(run: RunFacts, right: Right, step: Step, offices: set[OfficeId]) -> Iterator[Sentence]:
    """Say where a refused assignment has passed some classes, or may have passed the title."""
    assignment = step.act
    assert isinstance(assignment, Assign), step
    office_effects = [effect for effect in run.law.effects.get(step.id, ()) if effect.office in offices]
    act = run.names.act(step)

    prevailing_offices = [effect.office for effect in office_effects if effect.reason == "ranks-first"]
    if prevailing_offices and assignment.part_of:
        yield ground_clause("owners-differ-by-class", act=act, places=name_all(run, name_place, prevailing_offices))

    refusal = run.requests.step_results[step.id].reason
    is_by_stranger = refusal == "not-owner" and assignment.assignor not in list_title_claimants(right)
    open_effects = [effect for effect in office_effects if effect.has_effect == "unknown"]
    if open_effects and refusal in REFUSALS_OF_RECORDAL_ONLY and not is_by_stranger:
        places = name_all(run, name_place, (effect.office for effect in open_effects))
        yield ground_clause("refused-may-pass-title", act=act, places=places)
        if not effects.has_reportable_effect(run, step.id):  # otherwise the answer explains its effects anyway
            yield from effects.explain_effect(run, open_effects, step)
