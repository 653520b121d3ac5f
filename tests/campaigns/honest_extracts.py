"""Certify every right after every entry of a run, and check that no verifier calls it contradictory or outdated.

    python -m tests.campaigns.honest_extracts [STORIES] [--seed SEED] [--divided] [--files PATH ...]

Each seed gives two random scenarios. With `--divided`, it gives a story about a divided mark and a variation of it,
under each value of `registers`. Every office issues certificates. Only the rules on the extract are checked, so no real
signatures are needed.
"""

import argparse
import json
import random
import sys
from collections import Counter
from copy import deepcopy
from datetime import timedelta
from functools import partial
from pathlib import Path
from types import SimpleNamespace

from msgpack import unpackb

from ipchain.foundation.encoding import encode
from ipchain.foundation.trace import EntryExecuted
from ipchain.interop.extract_check import find_contradiction
from ipchain.rights.actions import Assign
from ipchain.rights.records.entry_reader import parse_entry
from ipchain.scenario.driver.random_faults import expand_random_faults
from ipchain.scenario.loader import load, parse
from ipchain.simulator.transports import build_worlds
from tests.campaigns.damaged_certificates import example
from tests.support.answers.dealing_stories import draw_dealing_story
from tests.support.answers.drawn_stories import story_of
from tests.support.rights.owner_stories import FAMILIES, MODES, Story

DELAYS = (timedelta(0), timedelta(days=400), timedelta(days=4_000))


def draw_scenarios(seed):
    for story in (draw_dealing_story(seed), story_of(seed, with_faults=False)):
        yield parse_story(story, f"seed-{seed}")


def draw_divided_scenarios(seed):
    family = list(FAMILIES)[seed % len(FAMILIES)]
    for mode in MODES:
        story = Story(family, seed).build_scenario(mode)
        yield parse_story(story, f"{family}-{seed}-{mode}")
        yield parse_story(vary_story(story, random.Random(seed)), f"{family}-{seed}-{mode}-varied")


def vary_story(story, rng):
    """Let some requests name a division, or lose their date or scope. They may then be refused."""
    steps = deepcopy(story["steps"])
    is_divided = False
    for step in steps[2:-1]:
        (act,) = (value for value in step.values() if isinstance(value, dict))
        if not is_divided:
            is_divided = "assign" in step and ("territory" in act or "part_of" in act)
            continue
        if rng.random() < 0.4:
            act["right"] += rng.choice(("/2", "/2", "/3"))
        if rng.random() < 0.2:
            act.pop("signed", None)
        if rng.random() < 0.2 and "assign" in step:
            act.pop(rng.choice(("territory", "part_of")), None)
    return story | {"steps": steps, "expect": [{"always": "agreement"}]}


def parse_story(story, name):
    scenario, problems = parse(json.dumps({"ipchain": 1, **story}, indent=1), f"{name}.ipchain.yaml")
    assert scenario is not None, problems
    return scenario


def find_reason_of_example(file, *, of_a_run):
    certificate = file.certificate
    header = SimpleNamespace(height=certificate.header.height, count=certificate.header.entry_count)
    parsed = SimpleNamespace(header=header, place=certificate.index, proposed_at=certificate.proposed_at)
    extract = example.any_extract(unpackb(encode(file.extract)))
    try:
        example.check_extract(
            extract, parsed, example.decode(certificate.entry.body, example.BODIES, "?"), of_a_run=of_a_run
        )
        example.check_extract_itself(extract, of_a_run=of_a_run)
    except example.Refused as refusal:
        return refusal.reason
    return ""


def depends_on_own_title(file):
    """Return whether the rules differ for a run: the entry names another division, or assigns only some offices."""
    entry = parse_entry(file.certificate.entry)
    is_territorial_sale = isinstance(entry.action, Assign) and bool(entry.action.territory)
    return is_territorial_sale or not f"{file.extract.right}/".startswith(f"{entry.right}/")


def check_extracts(scenario):
    """Return the number of checked extracts by verb, and those that a verifier refuses.

    Whatever real offices could issue must pass their stricter rules. They have neither links nor titles of their own.
    """
    simulation, worlds = build_worlds(
        "simulated",
        expand_random_faults(scenario),
        watchers=lambda *_: (),
        signatures="ideal",
        keep_messages=False,
        speed="max",
    )
    counts = Counter()
    refused = []
    checked_heights = Counter()

    def check(ledger, now, event):
        office = worlds[ledger].get_ledger_copies().get(event.office)
        if office is None or office.height <= checked_heights[ledger, event.office]:
            return
        checked_heights[ledger, event.office] = office.height
        today = worlds[ledger].driver.calendar.legal_date(now)
        for right in office.registers.list_right_ids()[-20:]:
            certificate = office.certifier.certify(right, today)
            if certificate is None:
                continue
            # An issuer could make any extract consistent by certifying an old entry.
            if office.registers.find_outdated_reason(certificate.entry, event.office, today, right) == "owner-changed":
                refused.append((scenario.name, "outdated", certificate.entry.content, right))
            for delay in DELAYS:
                file = office.certifier.attach_extract("honest", certificate, right, today + delay)
                counts[certificate.entry.content.kind] += 1
                of_a_run = len(worlds) > 1 or (not scenario.has_one_title and depends_on_own_title(file))
                reasons = find_contradiction(file, of_a_run=of_a_run), find_reason_of_example(file, of_a_run=of_a_run)
                if any(reasons):
                    refused.append((scenario.name, reasons, certificate.entry.content, file.extract))

    for ledger, world in worlds.items():
        world.listen({EntryExecuted: (partial(check, ledger),)})
    simulation.run()
    return counts, refused


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("stories", nargs="?", type=int, default=200)
    parser.add_argument("--seed", type=int, default=0)
    parser.add_argument("--divided", action="store_true")
    parser.add_argument("--files", nargs="*", type=Path, default=[])
    arguments = parser.parse_args()

    seeds = range(arguments.seed, arguments.seed + arguments.stories)
    draw = draw_divided_scenarios if arguments.divided else draw_scenarios
    scenarios = [*map(load, arguments.files), *(scenario for seed in seeds for scenario in draw(seed))]
    totals = Counter()
    refused_count = 0
    for scenario in scenarios:
        counts, refused = check_extracts(scenario)
        totals += counts
        refused_count += len(refused)
        if refused:
            print(*refused[0], flush=True)
    print(f"{totals.total():,} extracts from {len(scenarios)} runs, {refused_count} refused: {dict(totals)}")
    return bool(refused_count)


if __name__ == "__main__":
    sys.exit(main())
