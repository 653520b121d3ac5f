"""An office's requests keep their order in live runs too."""

from fractions import Fraction

import pytest

from ipchain.analysis.checkers.verdict import Finding
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

INPUTS = ROOT / "tests/office/order_inputs"
NAMES = (
    "healthy-network",
    "sale-at-restart",
    "sale-overtakes-endorsed-filing",
    "sales-without-key",
    "same-office-order",
    "filing-then-sale",
)


@pytest.mark.parametrize("transport", ["memory", pytest.param("mqtt", marks=pytest.mark.broad)])
@pytest.mark.parametrize(
    "name", ["pbft-dropped-proposal", *(pytest.param(name, marks=pytest.mark.broad) for name in NAMES)]
)
def test_the_earlier_request_comes_first(name, transport):
    # Only a simulation can place a crash between two writes.
    text = (INPUTS / f"{name}.ipchain.yaml").read_text().replace("{office: JP, when: before-persist}", "JP")
    scenario, problems = parse(text, name)
    assert scenario is not None, problems

    result = run(scenario, measured=False, transport=transport, speed="max" if transport == "memory" else Fraction(1))
    findings = [verdict.finding for verdict in result.verdicts if verdict.id == "office-order" or not verdict.built_in]
    assert findings == [Finding.HOLDS] * 2
