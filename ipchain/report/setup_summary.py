"""The entry in `summary.json` on how a run was set up: the quorum of each ledger, the law, and the expectations.

The law is "assumed" if the scenario states legal facts in place of those in ipchain's files on the offices.
"""

from typing import Annotated

from msgspec import Meta, Struct

from ipchain.report.answers.expected import list_expectation_remarks
from ipchain.report.answers.faults import describe_missed_faults
from ipchain.report.costs import describe_costs
from ipchain.report.timeline.wording import get_protocol_name
from ipchain.rights.office_law.legal_profile import RegisterMode
from ipchain.scenario.model import Scenario
from ipchain.scenario.parts import split_by_ledger
from ipchain.scenario.tolerance import build_initial_tolerance
from ipchain.sentences.clauses import as_sentence
from ipchain.sentences.localized import LocalizedText
from ipchain.simulator.facts.run_facts import RunFacts


class LedgerSetup(Struct, frozen=True, kw_only=True):
    """The consensus of one ledger when the run began."""

    name: Annotated[str, Meta(description="empty for one ledger")]
    protocol: Annotated[str, Meta(description="as its paper spells it")]
    hub: Annotated[str, Meta(description="the office that alone orders the entries; else empty")]
    nodes: int
    validators: int
    quorum: Annotated[int, Meta(description="validators, or votes if they are weighted, that commit a block")]
    total_votes: Annotated[int | None, Meta(description="null unless the validators are weighted")]
    validator_codes: tuple[str, ...] = ()


class RunSetup(Struct, frozen=True, kw_only=True):
    """The settings that a reader of the results must know."""

    ledgers: tuple[LedgerSetup, ...]
    law: Annotated[str, Meta(description="the edition of the law")]
    is_law_assumed: bool
    has_load: bool
    warm_up_us: Annotated[int, Meta(description="the time that the metrics leave out")]
    expectation_remarks: Annotated[
        tuple[LocalizedText, ...], Meta(description="which expectations are suspended, or hold under an older law")
    ]
    missed_faults: Annotated[tuple[LocalizedText, ...], Meta(description="remarks on faults that hit nothing")] = ()
    assumed_costs: Annotated[tuple[LocalizedText, ...], Meta(description="the assumed CPU times and clients")] = ()
    registers: Annotated[RegisterMode, Meta(description="by which title an office judges a dealing")] = "one-title"


def summarise_setup(run: RunFacts) -> RunSetup:
    """Summarise the settings of a run."""
    scenario = run.scenario
    return RunSetup(
        ledgers=tuple(map(_summarise_ledger_setup, split_by_ledger(scenario))),
        law=scenario.law,
        is_law_assumed=scenario.whole.is_law_assumed,
        has_load=bool(scenario.load),
        warm_up_us=scenario.warm_up_us,
        expectation_remarks=tuple(map(as_sentence, list_expectation_remarks(run))),
        missed_faults=tuple(map(as_sentence, describe_missed_faults(run))),
        assumed_costs=tuple(sentence.localize() for sentence in describe_costs(run.result)),
        registers=scenario.registers,
    )


def _summarise_ledger_setup(scenario: Scenario) -> LedgerSetup:
    tolerance = build_initial_tolerance(scenario)
    return LedgerSetup(
        name=scenario.ledger,
        protocol=get_protocol_name(scenario),
        hub=(tolerance.hub or "") if scenario.consensus.name == "hub" else "",  # a plugin keeps its own name
        nodes=len(scenario.offices),
        validators=len(tolerance.powers),
        quorum=tolerance.quorum if tolerance.is_weighted else tolerance.min_to_commit,
        total_votes=tolerance.total_power if tolerance.is_weighted else None,
        validator_codes=tuple(sorted(tolerance.powers)),
    )
