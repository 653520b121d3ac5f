"""Finds where an unrecorded dealing binds third parties who have notice of it, and says why notice may not matter.

Trade Marks Act 1994 s. 25(3)(a) and EUTMR Art. 27(1) are such rules; Japan's Trademark Act Art. 31(4) has none.
"""

from typing import Final, cast

from ipchain.foundation.trace import EffectShown
from ipchain.report.answers.used_law import REASONS_FOR_LACK_OF_RECORDAL
from ipchain.rights.legal_effects.dealing_law import DealingVerb, is_notice_decisive
from ipchain.rights.office_law import clauses
from ipchain.scenario.changes import CounterfactualChange
from ipchain.scenario.sections.questions import Question
from ipchain.scenario.sections.steps import Assign, License, Pledge, Step
from ipchain.sentences.clauses import describe_reason_code
from ipchain.sentences.sentence import Section, Sentence
from ipchain.simulator.facts.run_facts import RunFacts

_but_for_clause: Final = Section("but-for")


def binds_those_with_notice(run: RunFacts, effect: EffectShown) -> bool:
    """Return whether a dealing lacks only recordal, under a law that protects only acquirers without notice."""
    lacks_only_recordal = effect.validity == "between-parties" and effect.reason in REASONS_FOR_LACK_OF_RECORDAL
    if not lacks_only_recordal or effect.act not in run.steps:
        return False
    act = run.steps[effect.act].act
    profile = run.all_profiles[effect.office].legal
    if not isinstance(act, Assign | License | Pledge) or not profile.has(clauses.RANK):
        return False

    kind = run.law.state.rights[effect.right].kind
    return is_notice_decisive(
        profile,
        kind,
        cast("DealingVerb", effect.verb),
        is_exclusive=isinstance(act, License) and act.exclusive,
        is_succession=isinstance(act, Assign) and act.inherited,
    )


def has_lost_for_lack_of_notice(run: RunFacts, effect: EffectShown) -> bool:
    """Return whether a dealing yields to a later one only because that one's acquirer had no notice of it."""
    if effect.validity != "between-parties" or effect.reason != "outranked":
        return False
    rival = dict(effect.facts).get("rival")
    return any(
        notice.is_decisive and not notice.had_notice
        for notice in run.law.state.list_notices(effect.right, {effect.act})
        if (notice.office, notice.earlier, notice.later) == (effect.office, effect.act, rival)
    )


def explain_irrelevant_notice(run: RunFacts, question: Question, change: CounterfactualChange) -> Sentence | None:
    """Say why adding or removing `notice_of` does not change an answer.

    `notice_of` states that the acquirer in a later dealing had notice of an earlier one. Return None if the change is
    of another key, or if the reason is not known.
    """
    later = run.steps.get(change.named_ids[0]) if change.key == "notice_of" and change.named_ids else None
    if later is None or not isinstance(later.act, Assign | License | Pledge):
        return None
    earlier = run.steps.get(change.value or later.act.notice_of)
    if earlier is None:
        return None

    if question.kind in {"outcome", "status", "holder_name", "licensees"}:
        return _but_for_clause("notice-not-on-record")
    if question.kind == "owner" and earlier.verb != "assign":
        return _but_for_clause("notice-not-on-title")
    if run.requests.get_step_outcome(earlier.id) != "refused" or _is_competing_claim(run, earlier):
        return None

    if _was_concluded_after(run, earlier, later):
        return _but_for_clause("notice-of-later", act=run.names.act(earlier), later=run.names.act(later))
    refusal = describe_reason_code(run.requests.step_results[earlier.id].reason, earlier.verb)
    return _but_for_clause("notice-of-refused", act=run.names.act(earlier), reason=refusal)


def _is_competing_claim(run: RunFacts, step: Step) -> bool:
    """Return whether a refused dealing is still ranked in law against the recorded ones."""
    right_items = run.law.registered_items.get(step.right)
    return right_items is not None and any(reference == step.id for _, reference, *_ in right_items.rival_deals)


def _was_concluded_after(run: RunFacts, step: Step, other: Step) -> bool:
    """Return whether the contract of `step` was concluded after that of `other`.

    If both have the same date, compare when the steps were decided. Return False if either is not known.
    """
    moments = []
    for dealing in (step, other):
        effects = run.law.effects.get(dealing.id)
        decided_us = run.requests.step_results[dealing.id].decided_us
        if not effects or decided_us is None:
            return False
        moments.append((effects[0].contract_on, decided_us))
    step_moment, other_moment = moments
    return step_moment > other_moment
