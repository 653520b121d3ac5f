"""Check on drawn stories that no two outputs of one run disagree on a status, an owner, a day or a legal effect.

    python -m tests.campaigns.contradictions --seeds 1-2000             about 5 minutes on one core
    python -m tests.campaigns.contradictions --seeds 1-200 --planted    the first seed that finds each planted bug
    python -m tests.campaigns.contradictions --seeds 7 --show           the story, as a scenario file

The exit code is 1 if outputs contradict each other, or a planted bug is not found.
"""

import argparse
import json
import sys
from collections import Counter

from ipchain.simulator.plan import parse_seeds
from tests.support.answers.dealing_stories import draw_dealing_story
from tests.support.answers.drawn_stories import played
from tests.support.answers.legal_statements import find_contradictions
from tests.support.answers.planted_contradictions import PLANTED_BUGS, finds_planted_bug


def report_planted_bugs(seeds):
    first_seeds = {name: next((seed for seed in seeds if finds_planted_bug(name, seed)), None) for name in PLANTED_BUGS}
    for name, seed in first_seeds.items():
        print(f"{name}: {'NOT FOUND' if seed is None else f'found by seed {seed}'}")
    return None in first_seeds.values()


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seeds", type=parse_seeds, default="1-200")
    parser.add_argument("--planted", action="store_true")
    parser.add_argument("--show", action="store_true")
    options = parser.parse_args()
    if options.planted:
        return report_planted_bugs(options.seeds)

    comparisons = Counter()
    failed_count = 0
    for seed in options.seeds:
        story = draw_dealing_story(seed)
        if options.show:
            print(json.dumps({"ipchain": 1, **story}))
        contradictions = find_contradictions(played(story), comparisons)
        failed_count += bool(contradictions)
        for contradiction in contradictions[:3]:
            print(f"{seed}: {contradiction}", flush=True)

    counts_by_output = Counter()
    for (output, _), count in comparisons.items():
        counts_by_output[output] += count
    print("statements compared:", ", ".join(f"{output} {count:,}" for output, count in counts_by_output.most_common()))
    print(f"{len(options.seeds):,} stories; {failed_count} with a contradiction")
    return bool(failed_count)


if __name__ == "__main__":
    sys.exit(main())
