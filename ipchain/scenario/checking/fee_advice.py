"""Warn about the renewal of a right that is kept by annual fees."""

from ipchain.rights.office_law.legal_profile import Kind, LegalProfile
from ipchain.rights.prosecution.routes import DIRECT
from ipchain.rights.records.items import ANNUAL_FEE, RENEWAL_FEE
from ipchain.scenario.checking.story import StepIndex
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.expectations import Outcome
from ipchain.scenario.sections.steps import Extend, Pay, Step, assign_ids


def advise_on_annual_fees(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about each such renewal, unless it is expected to be refused."""
    if not any(step.verb in {"renew", "pay"} for step in scenario.steps):
        return

    story = StepIndex(scenario.whole, None, {})
    profiles = {office.code: office.legal for office in scenario.offices}
    blocks = dict(assign_ids(top.blocks("steps"), "step"))
    refused_ids = {check.step for check in story.checks if isinstance(check, Outcome) and check.outcome == "refused"}
    for step in scenario.steps:
        if step.id not in blocks or step.id in refused_ids or step.office not in profiles:
            continue

        position = blocks[step.id].position
        duty = step.act.duty if isinstance(step.act, Pay) else ""
        if (step.verb == "renew" or duty == RENEWAL_FEE) and _is_kept_by_annual_fees(
            step, story, profiles[step.office]
        ):
            message = f"'{step.right}' is kept by annual fees at {step.office}, and has no term to renew"
            payment = f"pay: {{right: {step.right}, at_office: {step.office}, for: annual-fee}}"
            advice = f"To pay one, write '{payment}'."
            report.add("W677", position, message, "", advice)


def _is_kept_by_annual_fees(step: Step, story: StepIndex, profile: LegalProfile) -> bool:
    """Return whether the step's right has a single term at this office, and is not known to be free of annual fees."""
    kind = story.kind_by_right.get(step.right)
    if kind is None or kind in {Kind.WORK, Kind.SECRET} or not profile.knows(kind):
        return False

    acts = (other_step.act for other_step in story.steps_by_right[step.right])
    if kind is Kind.DESIGN and any(isinstance(act, Extend) and act.route != DIRECT for act in acts):
        return False  # the step may renew an international registration

    protection = profile.protection.get(kind)
    due = profile.fact(f"registers.KIND.duties.{ANNUAL_FEE}.due", kind)
    return protection is not None and not protection.renewable.value and (due is None or bool(due.value))
