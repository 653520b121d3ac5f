"""Compare random scenarios with dates and votes to the same scenarios in continuous time.

    python -m tests.campaigns.dated_votes [--count 50] [--first 0]

Each story has one or two motions with a stated period of minutes to hours, around a midnight. Ballots come early, late
or never. Filings and the second motion may wait for a vote, and an outage may postpone a proposal or a ballot.
Both forms must give every step the same outcome, reason and days, and every motion the same result, ballots and
deadline. Any difference, or a violated guarantee, ends the campaign with exit code 1.
"""

import argparse
import random
import sys
import time
from datetime import datetime, timedelta
from typing import NamedTuple

from ipchain.analysis.checkers.verdict import Finding
from ipchain.foundation.names import SECOND
from ipchain.report.answers.replays import find_submission_days
from ipchain.scenario.loader import parse
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

FIRST_DAY = datetime(2026, 7, 13)  # noqa: DTZ001 - scenarios have no time zones
MIDNIGHT = FIRST_DAY + timedelta(days=1)
MODELS = ("raft", "pbft", "tendermint", "hotstuff", "authority")
MEMBERS = ("AU", "JP", "CN", "EM")
OFFICES = (*MEMBERS, "GB")
MOTIONS = (
    "admit-office, office: GB",
    "expel-office, office: CN",
    "suspend-office, office: JP",
    "upgrade, version: schema 2",
    "change-rules, becomes: {quota: 100 %, voting_period: 1300 s}",
)
RULES = ("quota: 2/3", "quota_of: cast", "veto: [JP]", "model: rotating-chair, turn: 1 h")

# Steps lie on a grid, and deadlines and the ends of outages between its points, so that no result is a race.
TICK = timedelta(minutes=5)
PERIOD_OFFSET = timedelta(seconds=100)
OUTAGE_OFFSET = timedelta(seconds=20)
TOLERANCE_US = 30 * SECOND
"""The two forms may take this much more or less time to elect a leader after an outage."""


class Story(NamedTuple):
    """Steps are (date or None, keys), and faults (start, end, kind)."""

    number: int
    model: str
    governance: str
    steps: list[tuple[datetime | None, str]]
    faults: list[tuple[datetime, datetime, str]]
    end: datetime


def draw_story(number):
    rng = random.Random(number)
    period_ticks = rng.choice((1, 3, 6, 12, 30))
    period = period_ticks * TICK + PERIOD_OFFSET
    start = MIDNIGHT - rng.randint(1, period_ticks + 1) * TICK
    free_ticks = rng.sample(range(1, period_ticks + 6), 4)

    def draw_vote(motion, voters):
        ballots = ", ".join(f"{office}: {rng.choice(('yes',) * 5 + ('no', 'abstain'))}" for office in voters)
        return f"vote: {{proposal: {motion}, ballots: {{{ballots}}}}}"

    def draw_filing(right):
        return f"register: {{right: {right}, kind: trade-mark, at_office: {rng.choice(OFFICES)}, owner: alder}}"

    steps = []
    for index, decision in enumerate(rng.sample(MOTIONS, rng.choice((1, 2)))):
        motion = f"motion{index}"
        earlier, later = sorted(start + free_ticks.pop() * TICK for _ in range(2))
        proposed_at = start if index == 0 else rng.choice((None, earlier))
        own_period = f", voting_period: {format_seconds(TICK + PERIOD_OFFSET)}" if rng.random() < 0.25 else ""
        steps.append((proposed_at, f"id: {motion}, propose: {{at_office: EM, decision: {decision}{own_period}}}"))

        voters = rng.sample(MEMBERS, len(MEMBERS))
        early_count = rng.randint(1, 3)
        early_vote = draw_vote(motion, voters[:early_count])
        steps.append((None, f"id: early{index}, {early_vote}"))
        if rng.random() < 0.8:
            steps.append((later, draw_vote(motion, voters[early_count:])))
        steps.append((None, f"after: early{index}, {draw_filing(f'mark{index}')}"))

    faults = []
    if rng.random() < 0.6:
        fault_start = rng.choice([start, *(moment for moment, _ in steps if moment)]) - OUTAGE_OFFSET
        kind = rng.choice(("crash: EM", "partition: {isolate: EM}", "partition: [[AU, JP], [CN, EM, GB]]"))
        faults.append((fault_start, fault_start + rng.randint(1, 2) * TICK + 2 * OUTAGE_OFFSET, kind))

    governance = f"{{{rng.choice(RULES)}, voting_period: {format_seconds(period)}}}"
    end = start + 3 * period + 16 * TICK
    return Story(number, MODELS[number % len(MODELS)], governance, steps, faults, end)


def format_seconds(duration):
    return f"{int(duration.total_seconds())} s"


def write_story(story, *, is_dated):
    def format_time(moment):
        return str(moment) if is_dated else format_seconds(moment - FIRST_DAY)

    lines = [
        "ipchain: 1",
        f"title: Story {story.number}",
        f"offices: [{', '.join(OFFICES)}]",
        "parties: [alder]",
        f"consensus: {{model: {story.model}, members: [{', '.join(MEMBERS)}]}}",
        f"governance: {story.governance}",
    ]
    if not is_dated:
        lines += [f"calendar: {FIRST_DAY.date()}", "skip_quiet: yes", f"duration: {format_time(story.end)}"]
    lines.append("steps:")
    for moment, keys in story.steps:
        lines.append(f"  - {{at: {format_time(moment)}, {keys}}}" if moment else f"  - {{{keys}}}")
    if story.faults:
        lines.append("faults:")
    for start, end, kind in story.faults:
        lines.append(f"  - {{at: {format_time(start)}, until: {format_time(end)}, {kind}}}")
    return "\n".join(lines)


def observe(story, *, is_dated):
    """Run one form of the story. Return the results of its steps and motions, and the deadlines in ledger time."""
    scenario, problems = parse(write_story(story, is_dated=is_dated), "story")
    assert scenario is not None, problems
    result = run(scenario, seed=1, measured=False, keep_messages=False)
    assert result.is_complete, (story.number, result.ended)

    facts = RunFacts(result)
    submission_days = find_submission_days(facts)
    results = {"violations": [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD]}
    for step_id, step in facts.requests.step_results.items():
        results[step_id] = (step.outcome, step.reason, str(submission_days.get(step_id)), str(step.decided_on))
    for name, motion in facts.motions.by_id.items():
        decision = motion.decided and (motion.decided.outcome, motion.decided.ended)
        results[f"vote on {name}"] = (decision, motion.opened.entitled, sorted(motion.choices.items()))
    return results, {name: motion.opened.closes_at for name, motion in facts.motions.by_id.items()}


def list_differences(story):
    dated, dated_deadlines = observe(story, is_dated=True)
    continuous, continuous_deadlines = observe(story, is_dated=False)

    differences = [f"violated: {name}" for name in dated["violations"]]
    differences += [
        f"{name}: with dates {dated.get(name)}, in continuous time {continuous.get(name)}"
        for name in dated | continuous
        if dated.get(name) != continuous.get(name)
    ]
    for name in dated_deadlines.keys() & continuous_deadlines.keys():
        shift_us = dated_deadlines[name] - continuous_deadlines[name]
        if abs(shift_us) > TOLERANCE_US:
            differences.append(f"{name}: with dates, the vote closes {shift_us / SECOND:.0f} s later")
    return differences


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--count", type=int, default=50)
    parser.add_argument("--first", type=int, default=0)
    options = parser.parse_args()

    different_count = 0
    for number in range(options.first, options.first + options.count):
        story = draw_story(number)
        if differences := list_differences(story):
            different_count += 1
            print(f"story {number} differs", *differences, sep="\n  ")
            print(write_story(story, is_dated=True), flush=True)

    print(f"{options.count} stories: {different_count} differ; {time.process_time():.0f} s of CPU")
    return int(different_count > 0)


if __name__ == "__main__":
    sys.exit(main())
