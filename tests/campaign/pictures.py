"""Draw the picture of scenarios for every question that they can answer, also for an earlier and a later day.

    python tests/campaign/pictures.py SCENARIO [...]

Prints the number of pictures, the largest and the slowest. The exit code is 1 if one fails or a bar leaves its track.
"""

import sys
import time
import traceback
from dataclasses import replace
from datetime import timedelta

from msgspec import structs

import ipchain
from ipchain.report.answers.standard_questions import list_further_questions, list_standard_questions
from ipchain.report.data.head import gather_scenario_names
from ipchain.report.data.picture import gather_picture
from ipchain.report.data.story import gather_story
from ipchain.report.page.picture import build_drawing, render_picture
from ipchain.report.page.scenes import PictureSource, SceneDescriber
from ipchain.report.summary import collect_run_inputs, summarise
from ipchain.scenario.completing.questions import list_questions
from ipchain.scenario.sections.questions import QUESTION_SLOTS
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.runner import run

MOST_OF_A_KIND = 3


def questions(facts):
    every = [*list_questions(facts.scenario), *list_standard_questions(facts), *list_further_questions(facts)]
    first = facts.scenario.calendar
    for kind, slots in QUESTION_SLOTS.items():
        some = [one for one in every if one.kind == kind][:MOST_OF_A_KIND]
        yield from some
        days = (first + (facts.end_date - first) / 2, facts.end_date + timedelta(4000)) if "as_of" in slots else ()
        yield from (structs.replace(one, as_of=day) for one in some[:1] for day in days)


def look(name):
    """The number of pictures that failed."""
    scenario = ipchain.load(name).value
    result = run(replace(scenario, ask=tuple(structs.replace(one, but_for=()) for one in list_questions(scenario))))
    facts = RunFacts(result)
    summary = summarise(result, collect_run_inputs(result, b""), None, facts)
    story, sizes, times, failed = gather_story(facts, summary), [0], [0], 0
    for question in list(questions(facts)):
        facts.scenario, began = replace(facts.scenario, ask=(question,)), time.process_time()
        try:
            told = PictureSource(
                gather_picture(facts, story, summary.answer), gather_scenario_names(scenario), story, summary.answer
            )
            sizes.append(len(render_picture(told, "zh", with_land=False)))
            times.append(time.process_time() - began)
            rows = build_drawing(SceneDescriber(told, "en")).bars.rows
            assert all(0 <= one.x < one.x + one.width <= 100.01 for row in rows for one in row.stretches)
        except Exception:  # noqa: BLE001 - every failure is counted
            failed += 1
            print(name, question, traceback.format_exc(limit=-3))
    print(f"{name:32}{len(sizes) - 1:4} pictures, up to {max(sizes):6} letters and {max(times):.2f} s")
    return failed


if __name__ == "__main__":
    sys.exit(min(1, sum(map(look, sys.argv[1:]))) if sys.argv[1:] else __doc__)
