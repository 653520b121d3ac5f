"""Decides whether an effect or a refusal rests on a fact that the office's file marks as unverified."""

from ipchain.answers.grounds import grounds_at
from ipchain.experiment.facts.run_facts import RunFacts
from ipchain.names import OfficeId
from ipchain.rights import periods
from ipchain.rights.law import office_law
from ipchain.rights.legal_effect import class_of
from ipchain.rights.legal_profile import Confidence
from ipchain.rights.lifecycle import State
from ipchain.rights.parts import RegisterPart
from ipchain.rights.right import Right
from ipchain.scenario.sections.steps import Step
from ipchain.trace import EffectShown


def effect_is_unverified(row: EffectShown) -> bool:
    """True if any ground of the office's answer is unverified."""
    return any(confidence == Confidence.UNVERIFIED.value for _, _, _, _, confidence, _ in row.grounds)


def refusal_is_unverified(run: RunFacts, step: Step, office: OfficeId, code: str) -> bool:
    """True if a fact that this office read to decide the step is unverified or missing."""
    grounds = grounds_at(run, step, office, code)
    return grounds is not None and grounds.is_unverified


def state_is_unverified(run: RunFacts, right: Right, part: RegisterPart) -> bool:
    """True if a fact that brought a part into its state is unverified: that of its end, its term or its window."""
    law = office_law(run.files[part.office].legal)
    if right.kind not in law.kinds:
        return False
    if not part.is_live:
        grounds = periods.of_end(right, part, law)
    else:
        grounds = (periods.of_term if part.state is State.IN_GRACE else periods.to_oppose)(right.kind, part, law)
    return any(fact.confidence is Confidence.UNVERIFIED for fact in grounds.stated)


def fact_is_unverified(run: RunFacts, office: OfficeId, right: str, path: str) -> bool:
    """True if the office's file has this fact on the right's kind, without a source."""
    fact = run.files[office].legal.fact(f"registers.KIND.{path}", run.law.rights[right].kind)
    return fact is not None and fact.confidence is Confidence.UNVERIFIED


def owner_is_unverified(run: RunFacts, office: OfficeId, right: str) -> bool:
    """True if a fact by which this office's law ranks sales is unverified."""
    _, fact = class_of("assign", run.law.rights[right].kind, run.files[office].legal)
    rows = (row for rows in run.effects.values() for row in rows if (row.office, row.right) == (office, right))
    return fact.confidence is Confidence.UNVERIFIED or any(
        effect_is_unverified(row) for row in rows if row.verb == "assign"
    )
