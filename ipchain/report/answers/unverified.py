"""Decides whether an answer rests on a legal fact that the office's profile marks as unverified."""

from ipchain.foundation.names import OfficeId
from ipchain.foundation.trace import EffectShown
from ipchain.report.answers.grounds import find_refusal_grounds
from ipchain.rights.legal_effects.dealing_law import find_effect_rule
from ipchain.rights.life_cycles.lifecycle import State
from ipchain.rights.office_law.law import build_office_law
from ipchain.rights.office_law.legal_profile import Confidence
from ipchain.rights.records import periods
from ipchain.rights.records.parts import RegisterPart
from ipchain.rights.records.right import Right
from ipchain.scenario.sections.steps import Step
from ipchain.simulator.facts.run_facts import RunFacts


def effect_is_unverified(effect: EffectShown) -> bool:
    """Return whether any ground of an office's ruling on the legal effect is unverified."""
    return any(confidence == Confidence.UNVERIFIED.value for _, _, _, _, confidence, _ in effect.grounds)


def refusal_is_unverified(run: RunFacts, step: Step, office: OfficeId, code: str) -> bool:
    """Return whether a fact that this office read to decide the step is unverified or missing."""
    grounds = find_refusal_grounds(run, step, office, code)
    return grounds is not None and grounds.is_unverified


def state_is_unverified(run: RunFacts, right: Right, part: RegisterPart) -> bool:
    """Return whether a fact behind the part's state is unverified: on its end, its term or its opposition period."""
    law = build_office_law(run.all_profiles[part.office].legal)
    if right.kind not in law.kinds:
        return False

    if not part.is_live:
        grounds = periods.cite_end_of_part(right, part, law)
    elif part.state is State.IN_GRACE:
        grounds = periods.cite_paid_term(right.kind, part, law)
    else:
        grounds = periods.find_opposition_period(right.kind, part, law)
    return any(fact.confidence is Confidence.UNVERIFIED for fact in grounds.stated_facts)


def fact_is_unverified(run: RunFacts, office: OfficeId, right: str, path: str) -> bool:
    """Return whether the office's profile has the fact at `path` for the right's kind, and marks it as unverified."""
    fact = run.all_profiles[office].legal.fact(f"registers.KIND.{path}", run.law.state.rights[right].kind)
    return fact is not None and fact.confidence is Confidence.UNVERIFIED


def owner_is_unverified(run: RunFacts, office: OfficeId, right: str) -> bool:
    """Return whether a fact by which this office's law ranks competing assignments is unverified."""
    profile = run.all_profiles[office].legal
    fact = find_effect_rule(profile, run.law.state.rights[right].kind, "assign").fact
    for effects in run.law.effects.values():
        for effect in effects:
            is_assignment_here = effect.verb == "assign" and effect.office == office and effect.right == right
            if is_assignment_here and effect_is_unverified(effect):
                return True
    return not profile.is_known if fact is None else fact.confidence is Confidence.UNVERIFIED
