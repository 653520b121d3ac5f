"""Find the steps that the ledger will match to an earlier contract, by executing the scenario on bare registers.

The forecast is that of one ledger without faults, on which every office answers a designation at once. The law changes
where the ballots in the file adopt another, unless the scenario has several ledgers.
"""

import dataclasses
from collections.abc import Iterator, Mapping, Sequence
from typing import TYPE_CHECKING, Final

from msgspec import Struct
from msgspec.structs import replace

from ipchain.foundation.names import DAY, Micros, OfficeId
from ipchain.governance.motions import Upgrade
from ipchain.rights.actions import Import
from ipchain.rights.calendar import add_term
from ipchain.rights.contract_terms import ContractAct, digest_terms
from ipchain.rights.law import parse_law_version
from ipchain.rights.legal_profile import Term
from ipchain.rights.receipt import name_outcome
from ipchain.scenario.checking.step_dates import find_earliest_step_times
from ipchain.scenario.data.law_editions import load_profiles_under
from ipchain.scenario.deadlines import StepMoments
from ipchain.scenario.describing.vote_forecast import LawChange, forecast_votes
from ipchain.scenario.model import Scenario
from ipchain.scenario.recordal_times import is_forwarded_although_refused, needs_first_entry
from ipchain.scenario.sections.steps import STEP_VERBS, Extend, Propose, Step, Vote

if TYPE_CHECKING:
    from ipchain.scenario.standalone_registers import StandaloneRegisters

_VERBS_THAT_COUNT_ONCE: Final = frozenset({"assign", "license", "pledge", "pay"})


class ContractMatch(Struct, frozen=True):
    """A written step about the contract of `first_step`. `contract` is empty if it was matched by its terms."""

    step: str
    line: int
    office: OfficeId
    first_step: str
    contract: str
    outcome: str
    reason: str

    def describe(self) -> str:
        """Say what was matched, and what the ledger will make of the step."""
        subject = f"Step '{self.step}' (line {self.line})"
        if self.reason == "contract-differs":
            return (
                f"{subject} names the contract '{self.contract}' of '{self.first_step}', but has other terms: refused."
            )

        basis = f"contract '{self.contract}'" if self.contract else "equal terms"
        results = {"committed": f"a further recordal, at {self.office}", "refused": f"refused ({self.reason})"}
        return f"{subject} matches '{self.first_step}' ({basis}): {results.get(self.outcome, self.outcome)}."


def can_have_matches(scenario: Scenario) -> bool:
    """Return whether two written steps on one right have equal terms, or name the same contract."""
    keys = [key for step in scenario.written_steps for key in _list_contract_keys(step)]
    return len(set(keys)) < len(keys)


def list_contract_matches(scenario: Scenario) -> list[ContractMatch]:
    """List the matches in the order of execution."""
    if not can_have_matches(scenario):
        return []

    ledger = _execute_steps(scenario, _forecast_law_changes(scenario))
    contracts_by_entry = {act.entry: act.contract for act in ledger.registers.list_all_dealings()}
    steps = {step.id: step for step in scenario.steps if step.verb in _VERBS_THAT_COUNT_ONCE}
    first_steps: dict[tuple[str, str], str] = {}
    matches = []
    for _, receipt in ledger.executed_entries:
        step = steps.get(receipt.reference)
        if step is None:
            continue
        name = getattr(step.act, "contract", "")
        contract = name or contracts_by_entry.get(receipt.entry)
        if not contract:
            continue

        key = (step.right.partition("/")[0], contract)
        if receipt.outcome == "committed":
            first_steps.setdefault(key, step.repeats or step.id)
        first_step = first_steps.get(key, step.id)
        if first_step != step.id and not step.repeats:
            outcome = name_outcome(receipt.outcome, receipt.reason)
            matches.append(ContractMatch(step.id, step.line, step.office, first_step, name, outcome, receipt.reason))
    return matches


def find_further_recordals(scenario: Scenario) -> set[str]:
    """Find the written steps that only record or repeat an earlier contract."""
    return {match.step for match in list_contract_matches(scenario) if match.outcome != "refused"}


def map_further_requests(scenario: Scenario) -> dict[str, str]:
    """Map each written step that only asks for the recordal of an earlier dealing to that dealing's step."""
    verbs = {step.id: step.verb for step in scenario.written_steps}
    matches = (match for match in list_contract_matches(scenario) if match.reason != "contract-differs")
    return {match.step: match.first_step for match in matches if verbs[match.step] != "pay"}


def _list_contract_keys(step: Step) -> Iterator[tuple[str, str | bytes]]:
    """Yield the step's terms and its contract's name. Steps that match share one of these."""
    build_action = STEP_VERBS[step.verb].build_action
    if step.verb not in _VERBS_THAT_COUNT_ONCE or build_action is None:
        return
    action = build_action(step.act)
    assert isinstance(action, ContractAct), step

    family = step.right.partition("/")[0]
    yield family, digest_terms(action)
    if name := getattr(step.act, "contract", ""):
        yield family, name


def _forecast_law_changes(scenario: Scenario) -> Sequence[LawChange]:
    motions = (step.act.content for step in scenario.steps if isinstance(step.act, Propose))
    proposes_law = any(isinstance(motion, Upgrade) and parse_law_version(motion.version) for motion in motions)
    if not proposes_law or scenario.ledgers:
        return ()
    return forecast_votes(scenario).law_changes


def _count_law_changes(
    steps: Sequence[Step], entered_us: Mapping[str, Micros], law_changes: Sequence[LawChange]
) -> dict[str, int]:
    """Count the changes of the law before each step's entry. An entry that takes time can be overtaken by a vote."""
    counts = dict.fromkeys(entered_us, 0)
    for change in law_changes:
        vote_ids = (step.id for step in steps if isinstance(step.act, Vote) and step.act.proposal == change.motion)
        times_us = (entered_us.get(step_id, 0) for step_id in (change.motion, *vote_ids))
        changed_us = max(change.at_us, *times_us)
        for step_id, step_us in entered_us.items():
            if step_id not in change.earlier_steps or step_us > changed_us:
                counts[step_id] += 1
    return counts


def _execute_steps(scenario: Scenario, law_changes: Sequence[LawChange]) -> "StandaloneRegisters":
    """Execute the steps in the order, and on the days, in which their offices would submit them."""
    from ipchain.scenario.standalone_registers import StandaloneRegisters  # noqa: PLC0415 - few scenarios have a match

    ledger = StandaloneRegisters(scenario, [office.code for office in scenario.offices])
    _import_named_rights(scenario, ledger)

    steps = {
        step.id: replace(step, at_us=step.at_us and scenario.clock.to_ledger_time(step.at_us))
        for step in scenario.steps
    }
    scenario = dataclasses.replace(scenario, steps=tuple(steps.values()))
    moments = StepMoments(scenario, (), 0)
    entered_us = {step_id: min(moments.get_moments(step_id)) for step_id in find_earliest_step_times(scenario.steps)}

    change_counts = _count_law_changes(scenario.steps, entered_us, law_changes)
    laws = (scenario.law, *(change.law for change in law_changes))
    laws_by_step = {step_id: laws[count] for step_id, count in change_counts.items()}

    law = scenario.law
    elapsed_days = 0
    forwarded_ids: set[str] = set()
    for step_id in sorted(entered_us, key=lambda step_id: (change_counts[step_id], entered_us[step_id])):
        if laws_by_step[step_id] != law:
            law = laws_by_step[step_id]
            ledger.registers.change_law(load_profiles_under(law, (office.code for office in scenario.offices)))

        days = max(elapsed_days, entered_us[step_id] // DAY)
        ledger.today = add_term(ledger.today, Term(days=days - elapsed_days))
        elapsed_days = days

        step = steps[step_id]
        if needs_first_entry(step, scenario) and step.repeats not in forwarded_ids:
            continue
        if scenario.ledgers and isinstance(step.act, Extend):
            right = ledger.registers.right(step.act.right)
            if right is not None:  # only links let other offices extend it
                step = replace(step, act=replace(step.act, at_office=right.origin))
        entry_count = len(ledger.executed_entries)
        ledger.execute_step(step if step.is_deposit else replace(step, confidential=None))
        for _, receipt in ledger.executed_entries[entry_count:]:
            if receipt.outcome == "committed" or is_forwarded_although_refused(step, receipt.reason, scenario):
                forwarded_ids.add(step_id)
    return ledger


def _import_named_rights(scenario: Scenario, ledger: "StandaloneRegisters") -> None:
    for holdings in scenario.holdings:
        for right in holdings.rights:
            if right.right not in holdings.named:
                continue
            ledger.execute(holdings.office, "", Import((right,)))
            for office in right.territory:
                ledger.execute(office, "", Import((replace(right, number="", territory=(), licences=()),)))
