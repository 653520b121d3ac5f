"""A small scenario with two linked ledgers, to which a test adds its own keys."""

import re

from ipchain.foundation.trace import OnLedger, StepDecided
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.paths import ROOT

FILED = "{id: file, at: 3 s, register: {right: mark, kind: trade-mark, at_office: EM, owner: ann, nice_classes: [9]}}"
EXTENDED = "{id: extend, extend: {right: mark, at_office: EM, to: [JP]}}"
LICENSED = "{id: licence, license: {right: mark, at_office: EM, from: ann, to: ben, territory: [JP]}}"
SHOWN = "{id: show, recognise: {entry_of: licence, at_office: JP}}"


def steps(*entries):
    return "steps:\n" + "".join(f"  - {entry}\n" for entry in entries)


BASE = {
    "ipchain": "ipchain: 1",
    "title": "title: Does it cross?",
    "duration": "duration: 40 s",
    "offices": "offices: [EM, MT, EE, JP, KR, SG]",
    "parties": "parties: {ann: {name: Ann, home: EM}, ben: {name: Ben, home: JP}}",
    "ledgers": "ledgers: {west: {offices: [EM, MT, EE]}, east: {offices: [JP, KR, SG]}}",
    "links": "links: [{id: bridge, between: [west, east]}]",
    "steps": steps(FILED, EXTENDED, LICENSED, SHOWN),
}


def text_of(*pieces):
    """The pieces, with the base's text for every key that they do not have."""
    own = "\n".join(pieces)
    keys = re.findall(r"^⟦?([a-z_]+)⟧?:", own, re.MULTILINE)
    return "\n".join([*(text for key, text in BASE.items() if key not in keys), own]) + "\n"


def scenario_of(*pieces, overrides=()):
    scenario, problems = parse(text_of(*pieces), "two-ledgers", overrides=overrides)
    assert scenario is not None, [one.text() for one in problems]
    return scenario


def played(*pieces, **how):
    return run(scenario_of(*pieces), **how)


def outcomes(result):
    return {one.step: (one.outcome, one.reason) for _, one in result.trace if type(one) is StepDecided}


def seen(result, kind):
    """The events of this kind at the borders, each with its moment and its ledger."""
    return [(at, one.ledger, one.seen) for at, one in result.trace if type(one) is OnLedger and type(one.seen) is kind]


INPUTS = ROOT / "tests/simulator/linked_ledgers/inputs"
