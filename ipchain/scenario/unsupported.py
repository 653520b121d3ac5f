"""Refuse a scenario that uses a feature which the chosen tool, or a network of real offices, does not support."""

from ipchain.errors import UsageError
from ipchain.scenario.loading.trees import parse_written_tree
from ipchain.scenario.model import Scenario
from ipchain.scenario.modes.table import refuse
from ipchain.scenario.modes.uses import find_consortium_uses


def refuse_several_ledgers(scenario: Scenario, tool: str) -> None:
    """Raise UsageError if the scenario has several ledgers. `tool` names what can handle only one."""
    if scenario.whole.ledgers:
        raise UsageError(
            f"'{scenario.name}' has {len(scenario.whole.ledgers)} ledgers, and {tool} works with one only; "
            "'ipchain run' simulates it"
        )


def refuse_dates(scenario: Scenario, tool: str) -> None:
    """Raise UsageError if the scenario has dates. `tool` names what moves faults to other times of the run."""
    if scenario.clock.is_dated:
        raise UsageError(
            f"'{scenario.name}' has dates, and {tool} needs continuous time; "
            "write times of the run, such as 'at: 2 min', or try other seeds with 'ipchain run --seeds'"
        )


def refuse_simulated_only(scenario: Scenario) -> None:
    """Raise UsageError if live or real offices would rely on a feature that exists only in the simulation."""
    refuse(find_consortium_uses(scenario), "live")


def refuse_for_real_offices(scenario: Scenario) -> None:
    """Raise UsageError for a scenario that a network of real offices cannot run."""
    refuse_several_ledgers(scenario, "a network of real offices")
    refuse_simulated_only(scenario)
    if scenario.governance.constitution.non_validators:
        raise UsageError(
            f"'{scenario.name}' has members that do not order the ledger, and real offices all order; "
            "remove 'consensus.validators' and 'governance.members', or run it with 'ipchain run'"
        )
    if scenario.assume:
        raise UsageError(
            f"'{scenario.name}' assumes law, and real offices apply only the law of their office files; "
            "remove 'assume', or simulate it with 'ipchain run'"
        )
    if states_own_titles(scenario):
        raise UsageError(
            f"'{scenario.name}' has 'registers: {scenario.registers}', and a network of real offices keeps one title; "
            "remove 'registers', or simulate it with 'ipchain run'"
        )
    if scenario.witness is not None:
        raise UsageError(
            f"'{scenario.name}' has a witness, which only a run computes: nobody would watch real offices; "
            "remove 'witness', or simulate it with 'ipchain run'"
        )


def states_own_titles(scenario: Scenario) -> bool:
    """Return whether the key `registers` gives each office its own title. `recordal: each-office` only implies it."""
    return not scenario.has_one_title and parse_written_tree(scenario).get("registers") is not None


def refuse_signature_sizes(scenario: Scenario) -> None:
    """Raise UsageError if the scenario sets the size of signatures, which is fixed for real ones."""
    refuse((use for use in find_consortium_uses(scenario) if use.feature == "costs.signature"), "live")
