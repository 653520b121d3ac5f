"""Runs of small scenarios with faults."""

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import Sent
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.paths import ROOT

INPUTS = ROOT / "tests/scenario/driver/fault_inputs"


def run_text(text, *overrides, **options):
    scenario, problems = parse(text, "faults", overrides=overrides)
    assert scenario is not None, problems
    return run(scenario, **options)


def run_input(name, *overrides, **options):
    return run_text((INPUTS / f"{name}.ipchain.yaml").read_text(), *overrides, **options)


def assert_holds(result):
    """No check fails, and each expectation of the scenario holds."""
    verdicts = result.verdicts
    assert [(verdict.id, verdict.observed) for verdict in verdicts if verdict.finding is Finding.DOES_NOT_HOLD] == []
    assert {verdict.finding for verdict in verdicts if not verdict.built_in} <= {Finding.HOLDS}


def list_sent(result, *kinds):
    return [(now, event) for now, event in result.trace if type(event) is Sent and event.kind in kinds]
