"""Check that no step of a scenario file uses a right, a motion or a deposit before the step that creates it.

The same pass over the steps checks that a right is filed only once, and licensed only where it is registered.
`top` is the top-level mapping of the file.
"""

from collections.abc import Mapping, Sequence

from ipchain.foundation.suggestions import format_short_list
from ipchain.rights.office_law.treaty_states import EPO, EUROPEAN_PATENT_STATES
from ipchain.rights.records.licences import NO_REGIONS, Regions
from ipchain.scenario.reading.parsed import ParsedMapping, ParsedScalar, ProblemReport

_UNKNOWN_OFFICE = ""


def check_step_order(
    top: ParsedMapping,
    imported_rights: Mapping[str, Sequence[str]],
    report: ProblemReport,
    regions: Regions = NO_REGIONS,
) -> None:
    """Report steps that come too early. `imported_rights` gives the offices of each right from `holdings`."""
    steps = top.blocks("steps")
    _check_rights(steps, imported_rights, regions, report)
    _check_votes(steps, report)
    _check_deposits(steps, report)


def _check_rights(
    steps: Sequence[ParsedMapping],
    imported_rights: Mapping[str, Sequence[str]],
    regions: Regions,
    report: ProblemReport,
) -> None:
    """Report a right that is used before its filing (E403), filed twice (E408) or licensed too widely (E407)."""
    filing_indexes = {}
    for index, step in enumerate(steps):
        filed_right = _find_filed_right(step)
        if filed_right and not _is_noted_by_deposit(step):
            filing_indexes[filed_right] = index

    offices_by_right = {right: list(offices) for right, offices in imported_rights.items()}
    are_steps_valid = all(step.type_key and step.is_whole() for step in steps)
    for index, step in enumerate(steps):
        details = step.get_mapping(step.type_key)
        if details is None:
            continue

        for key in ("right", "priority_of"):
            leaf = details.get_scalar(key)
            if leaf is None or (step.type_key == "register" and key == "right"):
                continue
            filing_index = filing_indexes.get(leaf.text)
            if filing_index is not None and _comes_before(steps, index, filing_index):
                message = f"the right '{leaf.text}' is used before it exists"
                report.add("E403", leaf.position, message, f"it is filed in line {steps[filing_index].position.line}")

        right = details.get("right", str)
        if right is None:
            continue
        if step.type_key == "register":
            if right in offices_by_right:
                message = f"the right '{right}' is filed twice"
                report.add("E408", details.fields["right"].position, message, "give the second one another name")
            offices_by_right.setdefault(right, []).append(details.get("at_office", str) or _UNKNOWN_OFFICE)
        elif step.type_key == "extend":
            offices_by_right.setdefault(right, []).extend(details.get_values("to", str))
        elif step.type_key == "move":
            offices_by_right.setdefault(right, []).append(details.get("to_office", str) or _UNKNOWN_OFFICE)
        elif step.type_key == "license" and are_steps_valid and "/" not in right:  # a division inherits its offices
            _check_territory(details, right, offices_by_right.get(right, []), regions, report)


def _find_filed_right(step: ParsedMapping) -> str | None:
    details = step.get_mapping("register")
    return details.get("right", str) if details else None


def _is_noted_by_deposit(filing: ParsedMapping) -> bool:
    """Return whether a filing has the form in which a resolved file writes the first deposit of a work or secret.

    Earlier steps may name the right of such a deposit, so the resolved file must load with them too.
    """
    details = filing.get_mapping("register")
    return details is not None and details.get("kind", str) in {"work", "secret"} and "confidential" in filing.fields


def _check_territory(
    licence: ParsedMapping, right: str, offices: Sequence[str], regions: Regions, report: ProblemReport
) -> None:
    """Report each code in a licence's territory that is none of the right's `offices` or their states (E407)."""
    if not offices or _UNKNOWN_OFFICE in offices:
        return
    reached_codes = set(offices).union(*(states for office, states in regions.items() if office in offices))
    for leaf in licence.items("territory"):
        if isinstance(leaf, ParsedScalar) and leaf.text not in reached_codes:
            message = f"the right '{right}' does not reach {leaf.text}"
            advice = f"it reaches {format_short_list(offices)}; extend it first"
            if EPO in offices and leaf.text in EUROPEAN_PATENT_STATES:
                advice = "validate the granted patent first, with 'extend' at EP; to license the application, write EP"
            report.add("E407", leaf.position, message, advice)


def _check_votes(steps: Sequence[ParsedMapping], report: ProblemReport) -> None:
    """Report a vote on a motion that is not proposed yet (E403)."""
    proposal_indexes = {step.get("id", str): index for index, step in enumerate(steps) if step.type_key == "propose"}
    for index, step in enumerate(steps):
        details = step.get_mapping("vote")
        leaf = details.get_scalar("proposal") if details else None
        if leaf is None:
            continue
        proposal_index = proposal_indexes.get(leaf.text)
        if proposal_index is not None and _comes_before(steps, index, proposal_index):
            message = f"'{leaf.text}' is voted on before it is proposed"
            report.add("E403", leaf.position, message, f"it is proposed in line {steps[proposal_index].position.line}")


def _check_deposits(steps: Sequence[ParsedMapping], report: ProblemReport) -> None:
    """Report a text that is disclosed, erased, published or proved before it is deposited (E403)."""
    indexes = {step.get("id", str): index for index, step in enumerate(steps)}
    for index, step in enumerate(steps):
        if step.type_key not in {"disclose", "erase", "publish", "prove"}:
            continue
        details = step.get_mapping(step.type_key)
        leaf = details.get_scalar("contents_of") if details else None
        if leaf is None or leaf.text not in indexes:
            continue

        source_index = indexes[leaf.text]
        source_step = steps[source_index]
        if step.type_key == "disclose" and source_step.type_key != "deposit":
            continue
        if _comes_before(steps, index, source_index):
            message = f"nothing is deposited as '{leaf.text}' yet"
            report.add(
                "E403", leaf.position, message, f"put this step after the one in line {source_step.position.line}"
            )


def _comes_before(steps: Sequence[ParsedMapping], index: int, other_index: int) -> bool:
    """Return whether a step precedes another in the file, or by time if both have `at`."""
    if index < other_index:
        return True
    at_us = steps[index].get("at", int)
    other_at_us = steps[other_index].get("at", int)
    return at_us is not None and other_at_us is not None and at_us < other_at_us
