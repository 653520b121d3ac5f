"""In scenarios that combine features, no output contradicts the trace or another output.

    python -m tests.campaigns.feature_combinations 0 300
    python -m tests.campaigns.feature_combinations 7 8 --keep FOLDER    FOLDER/7 has the scenario, output and run

The seeds run from FIRST up to LAST, which is left out. The features and the rules are in `tests/support/combinations/`.
"""

import argparse
import sys
from collections import Counter
from pathlib import Path
from tempfile import TemporaryDirectory

from tests.support.combinations.combination_judge import judge_seed
from tests.support.combinations.feature_pairs import PAIRS, draw_combination, find_covered_pairs, list_features


def report_seed(seed, kept_folder):
    """Print the seed's contradictions, and return the names of the rules that found them."""
    with TemporaryDirectory() as temporary:
        contradictions = judge_seed(seed, Path(kept_folder or temporary, str(seed)))
    if contradictions:
        features = " ".join(f"{factor}={value}" for factor, value in list_features(draw_combination(seed)))
        print(f"seed {seed}: {features}", *map(": ".join, contradictions), sep="\n  ", flush=True)
    return {rule for rule, _ in contradictions}


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("first", type=int)
    parser.add_argument("last", type=int)
    parser.add_argument("--keep", type=Path, metavar="FOLDER", help="keep each seed's files in a subfolder of this")
    options = parser.parse_args()
    seeds = range(options.first, options.last)
    if options.keep and any((options.keep / str(seed)).exists() for seed in seeds):
        parser.error(f"{options.keep} already has some of these seeds")

    failures = [rules for seed in seeds if (rules := report_seed(seed, options.keep))]
    for rule, count in Counter(rule for rules in failures for rule in rules).most_common():
        print(f"{rule}: {count} seeds")
    pair_count = len(find_covered_pairs(seeds))
    print(f"{len(seeds)} combinations with {pair_count} of {len(PAIRS)} pairs of features; {len(failures)} failed")
    return int(bool(failures))


if __name__ == "__main__":
    sys.exit(main())
