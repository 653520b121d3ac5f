"""Schedules per processor second, for each model and each draw of `ipchain fuzz`. One process; about a minute.

python tests/bench/bench_schedules.py [SCHEDULES]
"""

import sys
import time
from typing import get_args

from ipchain.search.fuzz.campaign import find_violations
from ipchain.search.fuzz.schedule import Draw
from ipchain.search.fuzz.tuning import ModelName


def rate(model, draw, schedules):
    begun = time.process_time()
    played = sum(1 for _ in find_violations(model, range(schedules), draw=draw))
    return played / (time.process_time() - begun)


def main():
    schedules = int(sys.argv[1]) if len(sys.argv) > 1 else 100
    print("| Model | Draw 1 | Draw 2 |\n| --- | --- | --- |")
    for model in get_args(ModelName):
        rate(model, 2, 2)  # loads the model and the offices
        print(f"| {model} |", *(f"{rate(model, draw, schedules):.0f} |" for draw in get_args(Draw)), flush=True)


if __name__ == "__main__":
    main()
