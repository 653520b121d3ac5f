"""Schedules that no test has pinned, for each model: the alarms, and schedules and messages per processor second.

    python -m tests.campaigns.fresh_schedules 700000-700999 [MODEL ...]

It also runs with the Python of an earlier release, and then plays that release's newest draw.
Draws differ in the size of their schedules, so compare releases by messages.
"""

import sys
import time
from typing import get_args

from ipchain.tools.search.fuzz.campaign import find_violations
from ipchain.tools.search.fuzz.tuning import ModelName


def main():
    first, last = map(int, sys.argv[1].split("-"))
    seeds, alarms = range(first, last + 1), 0
    for model in sys.argv[2:] or get_args(ModelName):
        list(find_violations(model, range(1, 3)))  # loads the model and the offices
        begun = time.process_time()
        broken, messages = {}, 0
        for played in find_violations(model, seeds):
            messages += played.messages
            if played.broken:
                broken[played.seed] = played.broken
        took_s = time.process_time() - begun
        rates = f"{len(seeds) / took_s:.1f} a second, {messages / took_s:,.0f} messages a second"
        print(f"{model}: {len(seeds)} schedules, {rates}, alarms: {broken or 'none'}", flush=True)
        alarms += len(broken)
    return int(alarms > 0)


if __name__ == "__main__":
    sys.exit(main())
