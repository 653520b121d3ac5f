"""Options, Hypothesis settings and test order for the whole suite."""

import gc
from itertools import groupby, islice

import pytest
from hypothesis import settings

# How long an example takes depends on the computer, and no test judges that.
settings.register_profile("ipchain", deadline=None)
settings.load_profile("ipchain")

# A worker holds a million objects. With Python's defaults it spends a tenth of its time scanning them.
gc.set_threshold(5_000, 20, 100)

collect_ignore_glob = ["*.ipchain.yaml"]
"""Scenarios below here are material, some of it damaged; as tests of their own they would cost minutes."""


def pytest_addoption(parser):
    parser.addoption(
        "--rewrite", action="store_true", help="write the answers of tests/interaction anew; then read the diff"
    )


@pytest.hookimpl(trylast=True)
def pytest_collection_modifyitems(config, items):
    """Every worker begins with its share of the long tests, so that none is left with them when the others have ended.

    `--dist worksteal` gives each worker one stretch of the list, all equally long. Tests of one file stay together:
    they may share what took long to make.
    """
    workers = getattr(config, "workerinput", {"workercount": 1})["workercount"]
    shares = [[] for _ in range(workers)]
    for _, together in groupby((item for item in items if item.get_closest_marker("slow")), key=lambda item: item.path):
        min(shares, key=len).extend(together)
    short = iter([item for item in items if not item.get_closest_marker("slow")])
    left = len(items)
    ordered = []
    for number, share in enumerate(shares):
        stretch = left // (workers - number)
        left -= stretch
        ordered += share
        ordered += islice(short, max(0, stretch - len(share)))
    items[:] = [*ordered, *short]
