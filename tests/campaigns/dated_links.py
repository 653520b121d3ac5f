"""Compare random scenarios with dates and two ledgers to the same scenarios in continuous time.

    python -m tests.campaigns.dated_links [--count 100] [--first 0]

Each story extends, licenses, assigns and moves a mark over a link within an hour, while relayers or offices fail.
Most cross a midnight. Some have heartbeats, or a vote that the other ledger follows. Both forms must give every step
the same outcome, reason, legal day and minute of decision, every packet the same fate, and the same invariants.

Races are treated as in `dated_stories.py`.
"""

import random
import sys
from datetime import datetime, timedelta
from typing import NamedTuple

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import MINUTE, SECOND
from ipchain.foundation.trace import TitleShown
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run
from tests.campaigns.dated_stories import FIRST_DAY, compare_forms, run_campaign

LENGTH_MINUTES = 60
MODELS = ("raft", "raft", "authority", "hub", "pbft", "tendermint", "hotstuff")
PROOFS = ("members", "notaries, notaries: [EM, MT, EE, JP, KR, SG]", "hash-lock", "hash-lock")
FAULTS = (
    "relay: {link: bridge, what: silent}",
    "relay: {link: bridge, what: silent}",
    "relay: {link: bridge, what: forging}",
    "relay: {link: bridge, what: slow, delay: 20 s}",
    "crash: all, ledger: east",
    "crash: all, ledger: west",
    "crash: JP",
    "partition: {isolate: EM}",
)
FAULT_OFFSET = timedelta(seconds=20)
"""Steps lie on whole minutes, and faults this much later, so that a packet seldom expires just as a fault ends."""


class Story(NamedTuple):
    """Steps are (date or None, action), and faults (start, end, kind). `model` names both protocols."""

    number: int
    model: str
    link: str
    steps: list[tuple[datetime | None, str]]
    faults: list[tuple[datetime, datetime, str]]


def draw_story(number):
    rng = random.Random(number)
    model = f"{rng.choice(MODELS)}+{rng.choice(MODELS[:4])}"
    link = f"proof: {rng.choice(PROOFS)}, expires: {rng.choice((1, 2, 7, 15))} min, relayers: {rng.randint(1, 3)}"
    start = FIRST_DAY + timedelta(hours=23, minutes=30)
    if rng.random() < 0.25:
        link += f", heard_within: {rng.choice((12, 24, 40))} min"
        start = FIRST_DAY + timedelta(minutes=5)  # heartbeats begin at the first midnight

    def draw_moment():
        return start + timedelta(minutes=rng.randrange(3, LENGTH_MINUTES))

    faults = []
    for kind in rng.sample(FAULTS, rng.choice((1, 1, 2))):
        began = draw_moment() + FAULT_OFFSET
        faults.append((began, began + timedelta(minutes=rng.randint(2, 30)), kind))

    def draw_step_moment():
        began, ended, _ = rng.choice(faults)
        if rng.random() < 0.6:
            return began - FAULT_OFFSET + timedelta(minutes=rng.randint(1, (ended - began).seconds // 60))
        return draw_moment()

    steps = [
        (start, "register: {right: nova, kind: trade-mark, at_office: EM, owner: alder, nice_classes: [9]}"),
        (None, "extend: {right: nova, at_office: EM, to: [JP]}"),
    ]
    episodes = rng.sample(EPISODES, 3)
    for moment, episode in zip(sorted(draw_step_moment() for _ in episodes), episodes, strict=True):
        first_action, *later_actions = episode
        steps += [(moment, first_action), *((None, action) for action in later_actions)]
    return Story(number, model, link, steps, faults)


EPISODES = (
    ("extend: {right: nova, at_office: EM, to: [KR]}",),
    (
        "id: licence, license: {right: nova, at_office: EM, from: alder, to: cedar, territory: [JP]}",
        "recognise: {entry_of: licence, at_office: JP}",
    ),
    (
        "assign: {right: nova, at_office: EM, from: alder, to: birch, share: 1/4}",
        "reaches: known, record: {right: nova, at_office: JP}",
    ),
    (
        "register: {right: luna, kind: trade-mark, at_office: EM, owner: alder, nice_classes: [9]}",
        "move: {right: luna, at_office: EM, to_office: JP}",
        "move: {right: luna, at_office: EM, to_office: KR}",
    ),
    (
        "register: {right: sol, kind: trade-mark, at_office: JP, owner: birch, nice_classes: [9]}",
        "move: {right: sol, at_office: JP, to_office: MT}",
    ),
    (
        "id: motion, propose: {at_office: EM, decision: upgrade, version: '2', voting_period: 9 min}",
        "vote: {proposal: motion, ballots: {EM: yes, MT: yes}}",
        "recognise: {decision_of: motion, at_office: JP}",
    ),
)


def write_story(story, *, is_dated, duration_us=0):
    def format_time(moment):
        return str(moment) if is_dated else f"{int((moment - FIRST_DAY).total_seconds())} s"

    west, east = story.model.split("+")
    lines = [
        "ipchain: 1",
        f"title: Story {story.number}",
        "offices: [EM, MT, EE, LT, JP, KR, SG]",
        "parties: [alder, birch, cedar]",
        "ledgers:",
        f"  west: {{offices: [EM, MT, EE, LT], consensus: {west}}}",
        f"  east: {{offices: [JP, KR, SG], consensus: {east}}}",
        f"links: [{{id: bridge, between: [west, east], {story.link}}}]",
    ]
    if not is_dated:
        lines += [f"calendar: {FIRST_DAY.date()}", f"duration: {duration_us // SECOND} s", "skip_quiet: yes"]
    lines.append("steps:")
    for moment, action in story.steps:
        lines.append(f"  - {{at: {format_time(moment)}, {action}}}" if moment else f"  - {{{action}}}")
    lines.append("faults:")
    lines += [
        f"  - {{at: {format_time(start)}, until: {format_time(end)}, {kind}}}" for start, end, kind in story.faults
    ]
    return "\n".join(lines)


def load_story(story, *, is_dated):
    """Load one form of the story. The continuous form lasts as long as the dated one."""
    scenario, problems = parse(write_story(story, is_dated=True), "story")
    assert scenario is not None, problems
    if is_dated:
        return scenario

    duration_us = scenario.clock.to_ledger_time(scenario.duration_us)
    scenario, problems = parse(write_story(story, is_dated=False, duration_us=duration_us), "story")
    assert scenario is not None, problems
    return scenario


def observe(story, *, is_dated, seed=1):
    """Run one form of the story. Return what became of its steps, packets and titles, and the broken guarantees."""
    result = run(load_story(story, is_dated=is_dated), seed=seed, measured=False, keep_messages=False)
    assert result.is_complete, (story.number, result.ended)
    facts = RunFacts(result)

    def find_minute(time_us):
        return None if time_us is None else facts.clock.to_ledger_time(time_us) // MINUTE

    results = {}
    for step_id, step in facts.requests.step_results.items():
        results[step_id] = (step.outcome, step.reason, str(step.decided_on), find_minute(step.decided_us))
    results["packets"] = sorted(
        (journey.sent.reference, journey.reason, journey.settled_as) for journey in facts.requests.packet_journeys
    )
    results["titles"] = [(event.right, event.ledger, event.title) for _, event in facts.events.select(TitleShown)]

    broken = [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD]
    results["broken"] = broken
    # A hash lock can double a title. That is no bug if it happens in both forms.
    return results, [guarantee for guarantee in broken if guarantee != "one-title"]


def compare(story):
    """Return `same`, `race` or `differs`, and what differs under the first seed."""
    return compare_forms(story, observe)


if __name__ == "__main__":
    sys.exit(run_campaign(__doc__, draw_story, compare, write_story))
