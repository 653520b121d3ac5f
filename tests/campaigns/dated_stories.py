"""Compare random scenarios with dates to the same scenarios in continuous time.

    python -m tests.campaigns.dated_stories [--count 100] [--first 0]

Each story has filings, rival assignments and undated steps, under partitions and crashes that may take the quorum.
It lasts up to three days under Raft, and 40 minutes around a midnight under PBFT. Some steps lie within seconds of
midnight or of a fault's edge. Both forms must give every step the same outcome, reason and legal days,
and every mark the same rank and owner.

A difference is a race if it depends on the seed: some seed must give both forms the same results. Races are listed.
Any other difference, or a violated guarantee, ends the campaign with exit code 1.
"""

import argparse
import random
import sys
import time
from datetime import datetime, timedelta
from typing import NamedTuple

from ipchain.analysis.checkers.verdict import Finding
from ipchain.report.answers.replays import find_submission_days
from ipchain.report.answers.replies import reply_to
from ipchain.scenario.loader import parse
from ipchain.scenario.sections.questions import Question
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

FIRST_DAY = datetime(2026, 7, 13)  # noqa: DTZ001 - scenarios have no time zones
START = FIRST_DAY + timedelta(hours=23, minutes=40)
LENGTHS = {"raft": timedelta(days=3), "pbft": timedelta(minutes=40)}
OFFICES = ("AU", "JP", "CN", "EM")
FAULTS = (
    "partition: {isolate: JP}",
    "partition: {isolate: CN}",
    "partition: [[AU, JP], [CN, EM]]",
    "crash: AU",
    "crash: JP",
)
RACE_SEEDS = 6


class Story(NamedTuple):
    """Steps are (date or None, action), and faults (start, end, kind)."""

    number: int
    model: str
    dated_by: str
    steps: list[tuple[datetime | None, str]]
    faults: list[tuple[datetime, datetime, str]]


def draw_story(number):
    rng = random.Random(number)
    model = "pbft" if number % 2 else "raft"
    length = LENGTHS[model]

    def draw_moment():
        return START + timedelta(seconds=rng.randrange(60, int(length.total_seconds())))

    faults = []
    for kind in rng.sample(FAULTS, rng.choice((1, 2))):
        start, end = sorted((draw_moment(), draw_moment()))
        faults.append((start, end + timedelta(seconds=1), kind))

    midnights = [FIRST_DAY + timedelta(days=day) for day in range(1, 2 + length.days)]
    edges = [*midnights, *(edge for fault in faults for edge in fault[:2])]

    def draw_step_moment():
        if rng.random() < 0.25:
            return rng.choice(edges) + timedelta(seconds=rng.randint(-3, 3))
        return draw_moment()

    def file(right, office):
        return f"register: {{right: {right}, kind: trade-mark, at_office: {office}, owner: alder, words: {right}}}"

    steps = [(START, file("nova", "EM"))]
    for index, moment in enumerate(sorted(draw_step_moment() for _ in range(4))):
        office = rng.choice(OFFICES)
        if rng.random() < 0.4:
            buyer = rng.choice(("birch", "cedar"))
            steps.append((moment, f"assign: {{right: nova, at_office: {office}, from: alder, to: {buyer}}}"))
        else:
            steps.append((moment, file(f"mark{index}", office)))
        if rng.random() < 0.3:
            steps.append((None, file(f"follower{index}", rng.choice(OFFICES))))
    return Story(number, model, rng.choice(("order", "receipt")), steps, faults)


def write_story(story, *, is_dated):
    def format_time(moment):
        return str(moment) if is_dated else f"{int((moment - FIRST_DAY).total_seconds())} s"

    lines = [
        "ipchain: 1",
        f"title: Story {story.number}",
        f"offices: [{', '.join(OFFICES)}]",
        "parties: [alder, birch, cedar]",
        f"consensus: {story.model}",
        f"dated_by: {story.dated_by}",
    ]
    if not is_dated:
        lines += [f"calendar: {FIRST_DAY.date()}", "skip_quiet: yes"]
    lines.append("steps:")
    for moment, action in story.steps:
        lines.append(f"  - {{at: {format_time(moment)}, {action}}}" if moment else f"  - {{{action}}}")
    lines.append("faults:")
    lines += [
        f"  - {{at: {format_time(start)}, until: {format_time(end)}, {kind}}}" for start, end, kind in story.faults
    ]
    return "\n".join(lines)


def observe(story, *, is_dated, seed=1):
    """Run one form of the story. Return each step's outcome and days, and the guarantees that were violated."""
    scenario, problems = parse(write_story(story, is_dated=is_dated), "story")
    assert scenario is not None, problems
    result = run(scenario, seed=seed, measured=False, keep_messages=False)
    assert result.is_complete, (story.number, result.ended)

    facts = RunFacts(result)
    submission_days = find_submission_days(facts)
    steps = {}
    for step_id, step in facts.requests.step_results.items():
        days = (submission_days.get(step_id), step.decided_on)
        steps[step_id] = (step.outcome, step.reason, *map(str, days))
    for right in facts.names.filings:
        steps[right] = reply_to(facts, Question("priority_date", right=right)).value
    steps["owner"] = reply_to(facts, Question("owner", right="nova")).value
    violations = [verdict.id for verdict in result.verdicts if verdict.finding is Finding.DOES_NOT_HOLD]
    return steps, violations


def compare(story):
    """Return `same`, `race` or `differs`, and the steps that differ under the first seed."""
    return compare_forms(story, observe)


def compare_forms(story, observe):
    """Compare the two forms of a story by what `observe` returns for each."""
    dated, violations = observe(story, is_dated=True)
    continuous, _ = observe(story, is_dated=False)
    if violations:
        return "differs", [f"violated: {violations}"]
    if dated == continuous:
        return "same", []

    differences = [
        f"{step_id}: with dates {dated[step_id]}, in continuous time {continuous[step_id]}"
        for step_id in dated
        if dated[step_id] != continuous[step_id]
    ]
    dated_results, continuous_results = [dated], [continuous]
    for seed in range(2, RACE_SEEDS + 1):
        dated_results.append(observe(story, is_dated=True, seed=seed)[0])
        if dated_results[-1] not in continuous_results:
            continuous_results.append(observe(story, is_dated=False, seed=seed)[0])
        if any(steps in continuous_results for steps in dated_results):
            return "race", differences
    return "differs", differences


def run_campaign(description, draw_story, compare, write_story):
    """Compare the stories that the command line asks for, and return the exit code."""
    parser = argparse.ArgumentParser(description=description.splitlines()[0])
    parser.add_argument("--count", type=int, default=100)
    parser.add_argument("--first", type=int, default=0)
    options = parser.parse_args()

    findings = []
    for number in range(options.first, options.first + options.count):
        story = draw_story(number)
        finding, differences = compare(story)
        findings.append(finding)
        if differences:
            print(f"story {number} ({story.model}): {finding}", *differences, sep="\n  ")
            print(write_story(story, is_dated=True).partition("steps:\n")[2], flush=True)

    counts = ", ".join(f"{findings.count(finding)} {finding}" for finding in ("same", "race", "differs"))
    print(f"{len(findings)} stories: {counts}; {time.process_time():.0f} s of CPU")
    return int("differs" in findings)


if __name__ == "__main__":
    sys.exit(run_campaign(__doc__, draw_story, compare, write_story))
