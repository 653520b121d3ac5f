"""Checks `assume` on random legal stories, which are executed without consensus.

    python -m tests.campaigns.assumed_law [--first 0] [--count 500]

Each story is executed three times: as drawn, with each kind's own known values assumed, and under random assumptions.
The second must differ from the first only in the sources of its grounds. The third must raise no alarm of the second
reading. In every third story, one office also loses its file and keeps a random part of its facts.
"""

import argparse
import random
import sys
import time
from collections import Counter, defaultdict
from dataclasses import replace
from functools import cache

from msgspec import structs

from ipchain.foundation.trace import EffectShown, ItemsShown, LifeShown
from ipchain.problems import Position, Source
from ipchain.rights.legal_effects.dealing_law import find_rule
from ipchain.rights.legal_effects.legal_effect import COUNTS_AS_RECORDAL
from ipchain.rights.office_law.clauses import NEWEST_EDITION
from ipchain.rights.office_law.legal_profile import Confidence, Effect, Kind
from ipchain.scenario.completing.assumption_names import find_kind_in_path
from ipchain.scenario.completing.assumptions import apply_assumed_law
from ipchain.scenario.data.assumed_law import Assumption, build_partial_profile
from ipchain.scenario.data.law_editions import InvalidLaw, resolve_facts
from ipchain.scenario.data.office_law import ALL_FACT_PATHS
from ipchain.scenario.data.offices import list_offices_with_file
from ipchain.scenario.reading.parsed import ProblemReport
from ipchain.scenario.sections.steps import Register
from ipchain.tools.search.fuzz.campaign import play_alone
from ipchain.tools.search.fuzz.law import execute_story
from ipchain.tools.search.fuzz.schedule import draw_story_schedule

POSITION = Position(Source("campaign", ("",)), 1, 1)


def assume(scenario, assumptions):
    """Apply the assumptions as the loader does. An office whose assumptions contradict each other keeps its law."""
    report = ProblemReport()
    return apply_assumed_law(scenario, dict.fromkeys(assumptions, POSITION), report), report.problems


def list_kinds(scenario):
    return sorted({Kind(step.act.kind).value for step in scenario.steps if isinstance(step.act, Register)})


def list_known_values(scenario):
    """Assume for each kind of right in the story every value that is known for it."""
    kinds = list_kinds(scenario)
    for office in scenario.offices:
        for path, (value, *_) in resolve_facts(scenario.law, office.code).items():
            if find_kind_in_path(path) in kinds or path == "madrid.opposition_window":
                yield Assumption(office.code, path, value)
            for kind in kinds:
                kind_path = f"{path}_by_kind.{kind}"
                if kind_path in ALL_FACT_PATHS and find_rule(office.legal, Kind(kind), path).path == path:
                    yield Assumption(office.code, kind_path, value)


@cache
def collect_values():
    """Collect for each path the values that some office's file gives it, and every class of effect."""
    values = defaultdict(set)
    for office in list_offices_with_file():
        for path, (value, *_) in resolve_facts(NEWEST_EDITION, office).items():
            values[path].add(value)
    for path in ("transfer.effect", "licence.effect"):
        values[path].update(effect.value for effect in Effect)
    return {path: sorted(choices) for path, choices in sorted(values.items()) if not path.endswith("non_members")}


def draw_assumptions(scenario, rng):
    values = collect_values()
    kinds = {"", *list_kinds(scenario)}
    codes = [office.code for office in scenario.offices]
    groups = ["all", "+".join(rng.sample(codes, 2)), *codes]
    paths = rng.sample([path for path in values if find_kind_in_path(path) in kinds], 6)
    paths += rng.sample(["transfer.effect", "licence.effect"], rng.randrange(3))

    assumptions = [Assumption(rng.choice(groups), path, rng.choice(values[path])) for path in paths]
    assumptions.append(Assumption("all", "transfer.record_within", "3 months"))
    if rng.random() < 0.6:
        assumptions.append(Assumption(rng.choice(groups[:2]), COUNTS_AS_RECORDAL, "yes"))
    return assumptions


def with_partial_law(scenario, rng):
    """Leave one office only a random part of its facts, as if it had no file and they were assumed."""
    office = rng.choice(scenario.offices)
    facts = {
        path: (value, source, as_of, Confidence.ASSUMED.value, "")
        for path, (value, source, as_of, *_) in resolve_facts(scenario.law, office.code).items()
        if rng.random() < 0.85
    }
    try:
        profile = build_partial_profile(office.code, facts, NEWEST_EDITION)
    except InvalidLaw:  # a fact has lost another that it needs
        return scenario
    non_members = {path: fact for path, fact in office.legal.facts.items() if path.endswith(".non_members")}
    profile = structs.replace(profile, facts={**profile.facts, **non_members}).with_settings_of(office.legal)
    offices = tuple(replace(office, legal=profile) if other is office else other for other in scenario.offices)
    return replace(scenario, offices=offices)


def strip_sources(event):
    if isinstance(event, EffectShown):
        return structs.replace(event, grounds=tuple(value for _, value, *_ in event.grounds))
    if isinstance(event, ItemsShown):
        # A general fact that was restated for one kind is named by that kind's path.
        facts = tuple((*offices, path.partition("_by_kind.")[0]) for *offices, path in event.missing_for_owners)
        return structs.replace(event, missing_for_owners=facts)
    return structs.replace(event, source="", confidence="") if isinstance(event, LifeShown) else event


def check_story(seed):
    """Return what is wrong in the story of this seed, and counts of what it has exercised."""
    rng = random.Random(seed)
    scenario = draw_story_schedule(seed)
    events = list(map(strip_sources, execute_story(scenario)))
    failures = []

    restated, problems = assume(scenario, list_known_values(scenario))
    failures += (f"known values are refused: {problem.message}" for problem in problems)
    if not restated.is_law_assumed:
        failures.append("known values are not marked as assumed")
    restated_events = list(map(strip_sources, execute_story(restated)))
    if restated_events != events:
        difference = next((pair for pair in zip(events, restated_events, strict=False) if pair[0] != pair[1]), "")
        failures.append(f"known values change the result: {difference}")

    reformed, _ = assume(scenario, draw_assumptions(scenario, rng))
    if seed % 3 == 0:
        reformed = with_partial_law(reformed, rng)
    result = play_alone(reformed)
    failures += (f"alarm under random assumptions: {breach}" for breach in result.breaches)

    counts = Counter(dict(result.counts))
    counts["facts restated"] = len(restated.assumed_facts)
    counts["stories with partial law"] = int(any(not office.legal.is_known for office in reformed.offices))
    counts["stories with shared recordal"] = int(any(COUNTS_AS_RECORDAL in o.legal.facts for o in reformed.offices))
    return failures, counts


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--first", type=int, default=0)
    parser.add_argument("--count", type=int, default=500)
    options = parser.parse_args()

    totals = Counter()
    failed_count = 0
    for seed in range(options.first, options.first + options.count):
        failures, counts = check_story(seed)
        totals.update(counts)
        failed_count += bool(failures)
        for failure in failures:
            print(f"seed {seed}: {failure}", flush=True)

    print(f"{options.count} stories, {failed_count} failed; {dict(totals)}; {time.process_time():.0f} s of CPU")
    return int(failed_count > 0)


if __name__ == "__main__":
    sys.exit(main())
