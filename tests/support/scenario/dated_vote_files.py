"""Write and load scenarios with dates and votes."""

from ipchain.scenario.loader import parse


def write(*steps, **keys):
    keys = {"offices": "[EM, GB, JP, DE]", "parties": "[Ann]", "ask": "{decision: motion}"} | keys
    lines = ["ipchain: 1", "title: A vote", *(f"{key}: {value}" for key, value in keys.items()), "steps:"]
    return "\n".join([*lines, *(f"  - {{{step}}}" for step in steps)])


def load(text):
    scenario, problems = parse(text, "vote")
    assert scenario is not None, problems
    return scenario


def find_error(text):
    scenario, problems = parse(text, "vote")
    assert scenario is None
    (error,) = (problem for problem in problems if problem.severity == "error")
    return error
