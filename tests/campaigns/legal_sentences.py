"""Put drawn questions to drawn stories, and check each value, its sentence and every legal claim against a model.

    python -m tests.campaigns.legal_sentences --seeds 1-2000            stories with thefts, crashes and partitions
    python -m tests.campaigns.legal_sentences --seeds 1-200 --planted   the first seed that finds each planted mistake
    python -m tests.campaigns.legal_sentences --cases                   the worked cases in place of drawn stories
    python -m tests.campaigns.legal_sentences --seeds 7 --show          the steps of a story

The exit code is 1 if an answer or a claim is contradicted, or a planted mistake is not found.
"""

import argparse
import sys
from collections import Counter

from ipchain.simulator.plan import parse_seeds
from ipchain.simulator.runner import run
from tests.support.answers.answer_model import JUDGES
from tests.support.answers.drawn_stories import story_of
from tests.support.answers.legal_model import CHECKS
from tests.support.answers.legal_properties import (
    MISTAKES,
    WRONG_ANSWERS,
    WRONG_WORDS,
    falsehoods_in,
    falsehoods_of,
    finds,
)
from tests.support.paths import ROOT

CASES = ROOT / "cases"


def print_kinds(seen):
    print("kind | judged | not judged | with as_of: judged | not judged")
    for kind in JUDGES:
        counts = (seen[word, one] for one in (kind, f"{kind} as_of") for word in ("judged", "not judged"))
        print(kind, *(f"{count:,}" for count in counts), sep=" | ")
    reasons = [f"{count:,} {key[1]}" for key, count in seen.most_common() if key[0] == "why not"]
    print("not judged:", "; ".join(reasons))


def planted(seeds):
    found = {}
    for name, mistake in (WRONG_ANSWERS | WRONG_WORDS | MISTAKES).items():
        with mistake():
            found[name] = next((seed for seed in seeds if finds(name, seed)), None)
        print(f"{name}: {'NOT FOUND' if found[name] is None else f'found by seed {found[name]}'}", flush=True)
    return None in found.values()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", type=parse_seeds, default="1-200")
    parser.add_argument("--planted", action="store_true")
    parser.add_argument("--cases", action="store_true")
    parser.add_argument("--show", action="store_true")
    asked = parser.parse_args()
    if asked.planted:
        return planted(asked.seeds)
    seen, wrong = Counter(), 0
    stories = sorted(CASES.rglob("*.ipchain.yaml")) if asked.cases else asked.seeds
    for one in stories:
        if asked.show:
            story = story_of(one)
            print(*story["steps"], *story["faults"], sep="\n")
        found = falsehoods_in(run(one, measured=False), seen) if asked.cases else falsehoods_of(one, seen)
        found = list(dict.fromkeys(found))
        wrong += bool(found)
        for falsehood in found[:3]:
            print(f"{one}: {falsehood}", flush=True)
    checked = sum(seen[key] for key in CHECKS)
    print(*(f"{count:,} {key}" for key, count in seen.items() if key[0] == "("), sep="\n")
    print_kinds(seen)
    answers = sum(count for key, count in seen.items() if key[0] == "judged")
    print("never said:", " ".join(sorted(CHECKS.keys() - seen.keys())))
    clauses = f"{checked:,} clauses of {len(CHECKS.keys() & seen.keys())} keys"
    print(f"{len(stories):,} stories, {answers:,} answers, {clauses}; {wrong} stories with something wrong")
    return bool(wrong)


if __name__ == "__main__":
    sys.exit(main())
