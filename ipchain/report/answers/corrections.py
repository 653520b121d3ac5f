"""Describes the corrections of a right's owners, and what they mean for the entries that they concern."""

from collections.abc import Iterator, Sequence

from msgspec.structs import replace

from ipchain.rights.acts import get_act_kind
from ipchain.rights.view import OwnerCorrectionView
from ipchain.scenario.sections.steps import Assign, Simple, Step
from ipchain.sentences.clauses import answer_clause, format_date, question_clause
from ipchain.sentences.sentence import Sentence
from ipchain.simulator.facts.run_facts import RunFacts


def describe_correction_step(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """Say what an accepted `correct` step changed, or that a later one has corrected this step's entry."""
    if run.requests.get_step_outcome(step.id) != "committed":
        return
    if step.verb == "correct" and isinstance(step.act, Simple) and not step.act.owner:
        yield answer_clause("line-remark-only")
    elif step.verb == "correct":
        for correction in run.law.state.list_owner_corrections(step.right):
            if correction.reference == step.id:
                yield answer_clause("line-corrects-owner", **_collect_arguments(run, correction))
    else:
        for correction in _list_corrections_of(run, step):
            yield answer_clause("line-owner-corrected", **_collect_arguments(run, correction))


def explain_corrections(run: RunFacts, right_id: str) -> Iterator[Sentence]:
    """Explain the corrections of a right's owners, the latest first, and name the grants that they put in doubt."""
    corrections = run.law.state.list_owner_corrections(right_id)
    for correction in reversed(corrections):
        yield question_clause("owner-corrected", **_collect_arguments(run, correction))
    if not corrections:
        return

    for step in run.requests.list_steps_on(right_id):
        if is_contested_grant(run, step):
            yield question_clause("grant-contested", act=run.names.act(step))


def is_contested_grant(run: RunFacts, step: Step) -> bool:
    """Return whether the step is a licence or pledge that derives from a wrongly recorded owner."""
    effects = run.law.effects.get(step.id, ())
    return step.verb != "assign" and any(effect.reason == "grantor-corrected" for effect in effects)


def explain_corrected_assignment(run: RunFacts, step: Step) -> Iterator[Sentence]:
    """Say that an assignment counts for another assignee than the one that its entry names."""
    for correction in _list_corrections_of(run, step)[-1:]:
        yield question_clause("owner-corrected", **_collect_arguments(run, correction))


def apply_corrected_assignee(run: RunFacts, step: Step) -> Step:
    """Return an assignment step with the assignee that it has after all corrections, and any other step as it is."""
    corrections = _list_corrections_of(run, step)
    if not corrections or not isinstance(step.act, Assign) or corrections[-1].owner == step.act.assignor:
        return step
    return replace(step, act=replace(step.act, assignee=corrections[-1].owner))


def _list_corrections_of(run: RunFacts, step: Step) -> Sequence[OwnerCorrectionView]:
    """List the corrections of a step's entry, in its right or in any right that was split off from the original."""
    request = run.requests.by_id.get(step.id)
    if not get_act_kind(step.verb).moves_title or request is None or request.entry is None:
        return ()
    family = run.law.right_families.get(step.right.partition("/")[0], ())
    corrected_rights = (right for right in family if right.corrections)
    corrections = dict.fromkeys(
        correction for right in corrected_rights for correction in run.law.state.list_owner_corrections(right.id)
    )
    return [correction for correction in corrections if correction.corrected_entry == request.entry.entry]


def _collect_arguments(run: RunFacts, correction: OwnerCorrectionView) -> dict[str, Sentence]:
    return {
        "office": run.names.office(correction.office),
        "day": format_date(correction.day),
        "wrong_owner": run.names.party(correction.wrong_owner),
        "owner": run.names.party(correction.owner),
    }
