"""Warns about an `at_end` that ignores a part which was sold, as it does before the edition 2027-06."""

from ipchain.foundation.names import OfficeId
from ipchain.governance.motions import Upgrade
from ipchain.rights import clauses
from ipchain.rights.law import parse_law_version
from ipchain.rights.legal_effect import INTERNATIONAL_BUREAU
from ipchain.scenario.model import Scenario
from ipchain.scenario.reading.parsed import ParsedMapping, ProblemReport
from ipchain.scenario.sections.expectations import AtEnd, Outcome, checks_divisions_by_name
from ipchain.scenario.sections.steps import Assign, Extend, Propose, Register


def may_resolve_scope(scenario: Scenario) -> bool:
    """Return whether the scenario starts under an edition that follows all divisions, or proposes one."""
    motions = (step.act.content for step in scenario.whole.steps if isinstance(step.act, Propose))
    proposed_laws = (parse_law_version(motion.version) for motion in motions if isinstance(motion, Upgrade))
    return any(map(clauses.RESOLVED_SCOPE.is_in_version, (scenario.law, *proposed_laws)))


def warn_of_ignored_divisions(top: ParsedMapping, scenario: Scenario, report: ProblemReport) -> None:
    """Warn about each `at_end` that the edition 2027-06 would also check on a division."""
    if clauses.RESOLVED_SCOPE.is_in_version(scenario.law):
        return

    edition = clauses.RESOLVED_SCOPE.first_edition
    condition = f", unless the members adopt {edition}" if may_resolve_scope(scenario) else ""
    blocks_by_line = {block.position.line: block for block in top.blocks("expect")}
    checks = [(expectation.line, expectation.check) for expectation in scenario.expect]
    refused_ids = {check.step for _, check in checks if isinstance(check, Outcome) and check.outcome == "refused"}
    sales = [step.act for step in scenario.steps if isinstance(step.act, Assign) and step.id not in refused_ids]
    for line, check in checks:
        if not isinstance(check, AtEnd) or line not in blocks_by_line:
            continue
        if any(sale.right == check.right and _ignores_sale(check, sale, scenario) for sale in sales):
            message = f"this edition of the law checks only what is left of '{check.right}', and ignores the sold part"
            advice = f"Write 'law: {edition}', or check the division by its name, such as '{check.right}/2'."
            report.add("W676", blocks_by_line[line].position, message + condition, "", advice)


def _ignores_sale(check: AtEnd, sale: Assign, scenario: Scenario) -> bool:
    """Return whether the sale splits off a part that the check concerns, and that an older edition does not read."""
    offices, classes = _find_extent(sale.right, scenario)
    sold_offices = offices.intersection(sale.territory) if sale.territory else offices
    is_for_all_offices = set(check.at_offices) >= {office.code for office in scenario.offices}
    if sold_offices.isdisjoint(check.at_offices) and not (is_for_all_offices and sold_offices):
        return False

    means_remainder = checks_divisions_by_name(scenario.whole.expect, sale.right)
    if sale.part_of and not classes.issubset(sale.part_of):
        concerns_sold_class = not check.classes or not set(check.classes).isdisjoint(sale.part_of)
        return concerns_sold_class and not means_remainder
    if sold_offices == offices:
        return False
    # A selected office with its own title is followed into its division.
    return not means_remainder if is_for_all_offices else scenario.has_one_title


def _find_extent(right: str, scenario: Scenario) -> tuple[set[OfficeId], set[int]]:
    """Find the offices and classes that the steps and imports give to a right as it was filed."""
    filed_right = right.partition("/")[0]
    offices: set[OfficeId] = set()
    classes: set[int] = set()
    for step in scenario.whole.steps:
        if isinstance(step.act, Register) and step.right == filed_right:
            offices.add(step.office)
            classes.update(step.act.nice_classes)
        elif isinstance(step.act, Extend) and step.right == filed_right:
            offices.update(step.act.to)
    for holdings in scenario.whole.holdings:
        for imported in holdings.rights if filed_right in holdings.named else ():
            if imported.right == filed_right:
                offices.update((holdings.office, *imported.territory))
                classes.update(imported.nice_classes)
    return offices - {INTERNATIONAL_BUREAU}, classes
