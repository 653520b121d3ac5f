"""Print what runs say first, and check each answer against its run.

    python tests/campaign/answers.py                  each shipped scenario: title, answer, and where it comes from
    python tests/campaign/answers.py --varied 1-3     shipped scenarios under every model and under random faults
    python tests/campaign/answers.py --drawn 1-50     drawn fault schedules under every model, also with too many liars

A comparison is played with two seeds. Of several ledgers, the answer of each ledger alone is checked.
The exit code is 1 if an answer is false.
"""

import argparse
import sys
from collections import Counter
from dataclasses import replace
from pathlib import Path

sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "answers"))
sys.path.insert(0, str(Path(__file__).resolve().parents[1] / "sentences"))

from answer_oracle import falsehoods

from ipchain.consensus.catalogue import MODELS
from ipchain.office.adversary.catalogue import is_possible_under
from ipchain.report.answers.compose import build_answer
from ipchain.report.comparison.build_summary import summarize_comparison
from ipchain.report.comparison.questions import build_short_reply
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import examine, load
from ipchain.scenario.sections.faults import Byzantine, Fault
from ipchain.simulator.comparisons.comparison import compare
from ipchain.simulator.comparisons.workers import WorkerPool
from ipchain.simulator.facts.run_facts import RunFacts
from ipchain.simulator.plan import parse_seeds
from ipchain.simulator.runner import run
from ipchain.tools.search.fuzz.overlay import with_random_faults
from ipchain.tools.search.fuzz.schedule import draw_schedule


def shipped():
    for name, _ in list_shipped_scenarios():
        scenario = load(name)
        yield scenario.name, scenario


def print_comparison(scenario, language):
    made = compare(scenario, seeds=(1, 2), where=WorkerPool(1, None), reader=build_short_reply)
    print(f"{scenario.name}: {scenario.title}\n  {summarize_comparison(made).answer.text(language)}")
    print("  from: the checks and figures of every cell, seeds 1 and 2", flush=True)


def varied(seeds):
    for seed in seeds:
        for number, (name, _) in enumerate(list_shipped_scenarios()):
            model = list(MODELS)[(number + seed) % len(MODELS)]
            scenario, _ = examine(name, overrides=(f"consensus.model={model}",))
            if scenario is not None and scenario.compare is None:
                yield f"{scenario.name} {model} {seed}", replace(scenario, seed=seed)
                # The file's own expectations stay, so that some of them fail.
                stormy = replace(with_random_faults(scenario, seed), expect=scenario.expect)
                yield f"{scenario.name} {model} {seed} with random faults", stormy


def drawn_schedules(seeds):
    for seed in seeds:
        for model in MODELS:
            scenario = draw_schedule(model, seed)
            yield f"{model} {seed}", scenario
            if MODELS[model].trust != "may lie" and is_possible_under("equivocate", model):
                # More liars than the model tolerates, so that some registers split.
                what = Byzantine(scenario.offices[seed % len(scenario.offices)].code, ("equivocate",))
                lie = Fault("lie", "byzantine", what, 0, None, scenario.duration_us, "", 0)
                yield f"{model} {seed} with a liar", replace(scenario, faults=(*scenario.faults, lie))


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--drawn", type=parse_seeds, metavar="SEEDS")
    parser.add_argument("--varied", type=parse_seeds, metavar="SEEDS")
    parser.add_argument("--lang", default="en")
    parser.add_argument("--print", action="store_true", help="print the true answers of --drawn and --varied too")
    asked = parser.parse_args()
    scenarios = varied(asked.varied) if asked.varied else shipped()
    if asked.drawn:
        scenarios = drawn_schedules(asked.drawn)
    topics, false = Counter(), 0
    for name, scenario in scenarios:
        if scenario.compare is not None:
            print_comparison(scenario, asked.lang)
            continue
        result = run(scenario, measured=False)
        answer = build_answer(RunFacts(result))
        judged = [(part, build_answer(RunFacts(part))) for part in result.parts.values()] or [(result, answer)]
        wrong = [falsehood for part, one in judged for falsehood in falsehoods(part, one)]
        topics[answer.topic] += 1
        false += bool(wrong)
        if wrong or asked.print or not (asked.drawn or asked.varied):
            print(f"{name}: {scenario.title}\n  {answer.text(asked.lang)}")
            print(f"  law:  {answer.law.in_language(asked.lang)}\n  file: {answer.expected.in_language(asked.lang)}")
            print(f"  from: {answer.source}", *(f"  FALSE: {one}" for one in wrong), sep="\n", flush=True)
    print(f"{topics.total()} answers, {false} false; topics: {dict(topics.most_common())}")
    return int(bool(false))


if __name__ == "__main__":
    sys.exit(main())
