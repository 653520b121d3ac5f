"""Read and write `outcomes.txt`: the step outcomes and verdicts of each released scenario under its law.

Releases under which a scenario has the same outcome share one section.
"""

from collections import defaultdict

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.trace import StepDecided
from ipchain.simulator.runner import run
from tests.support.released.releases import LAWS, RELEASED

SNAPSHOT = RELEASED / "outcomes.txt"
REWRITE = "pytest tests/released/test_released_outcomes.py --rewrite"
HEADER = f"Simulated, no legal effect. Written by `{REWRITE}`; review the diff."


def describe_step(decision):
    if decision is None:
        return "undecided"
    words = [decision.outcome]
    if decision.reason:
        words.append(f"({decision.reason})")
    words += (f"{office}={answer}" for office, answer in sorted(decision.by_office))
    return " ".join(words)


def describe_run(scenario):
    """Yield the lines of one run. A built-in check appears only if it fails, so that a new one changes no snapshot."""
    result = run(scenario, keep_messages=False, measured=False)
    decisions = {event.step: event for _, event in result.trace.only(StepDecided)}
    cell = "".join(f" {axis}={variant}" for axis, variant in scenario.cell)

    yield f"run{cell}: {result.finding.value}"
    for step in scenario.steps:
        if step.verb != "jump":
            yield f"  {step.verb} {step.id}: {describe_step(decisions.get(step.id))}"
    for verdict in result.verdicts:
        if not verdict.built_in or verdict.finding is Finding.DOES_NOT_HOLD:
            yield f"  check {verdict.id}: {verdict.finding.value}"


def describe_outcome(released):
    return "\n".join(line for scenario in released.runs for line in describe_run(scenario))


def read_snapshot():
    """Map each release to its outcomes by scenario name."""
    snapshot = {release: {} for release in LAWS}
    for section in SNAPSHOT.read_text(encoding="utf-8").split("\n## ")[1:]:
        heading, _, outcome = section.partition("\n")
        name, *releases = heading.split()
        for release in releases:
            snapshot[release][name] = outcome.strip()
    return snapshot


def write_snapshot(snapshot):
    sections = defaultdict(list)
    for release, outcomes in snapshot.items():
        for name, outcome in outcomes.items():
            sections[name, outcome].append(release)

    lines = [HEADER]
    for name, outcome in sorted(sections, key=lambda section: section[0]):
        lines += ("", f"## {name} {' '.join(sections[name, outcome])}", outcome)
    SNAPSHOT.write_text("\n".join(lines) + "\n", encoding="utf-8")
