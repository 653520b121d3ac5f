"""Find the expectations that state an invariant. Their results have their own ids, not the invariant's."""

from ipchain.foundation.vocabulary import to_id
from ipchain.scenario.model import Scenario
from ipchain.scenario.sections.expectations import Always, Expectation


def find_invariant_expectations(scenario: Scenario, invariant: str) -> list[Expectation]:
    """Find the expectations that this invariant, given by its name or a synonym, holds or is violated."""
    checks = (Always(invariant), Always(to_id("invariant", invariant)))
    return [expectation for expectation in scenario.expect if expectation.check in checks]
