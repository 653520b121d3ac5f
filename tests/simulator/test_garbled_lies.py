"""Byte corruption also applies to liars' messages and to evidence against them."""

import pytest

from ipchain.consensus.catalogue import MODELS
from ipchain.foundation.trace import Lost
from ipchain.node.wire.kinds import list_message_kinds
from ipchain.office.adversary.catalogue import is_possible_under
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

pytestmark = pytest.mark.slow

TEXT = """ipchain: 1
title: lies over noisy lines
duration: 20 s
offices:
  QM: {name: M, near: EM}
  QN: {name: N, near: RU}
  QP: {name: P, near: AU}
  QR: {name: R, near: KR}
  QS: {name: S, near: MA}
load: [{register: {kind: patent}, rate: 1 / s}]
faults:
  - {at: 1 s, for: 18 s, garble: {share: 50 %}}
"""


def garbled(model, behaviour):
    lies = [
        f"  - {{at: 1 s, for: 18 s, byzantine: {{office: {who}, behaviour: {behaviour}}}}}\n" for who in ("QR", "QS")
    ]
    scenario, problems = parse(f"{TEXT}{''.join(lies)}consensus: {model}\nseed: 1\n", "lies.ipchain.yaml")
    assert scenario is not None, problems
    return {event.kind for _, event in run(scenario).trace if type(event) is Lost and event.why == "garbled"}


@pytest.mark.sampled_in_ci(6)
@pytest.mark.parametrize("model", MODELS)
def test_whatever_an_office_says_has_its_place_on_a_line_that_changes_bytes(model):
    behaviour = "twins" if is_possible_under("twins", model) else "stale"
    seen = garbled(model, behaviour)
    placed = {kind.message.__name__ for kind in list_message_kinds(model, has_byzantine_faults=True)}

    assert seen
    assert seen <= placed
