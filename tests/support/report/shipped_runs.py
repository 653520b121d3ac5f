"""Runs of shipped scenarios, each made once for all the tests that only read it."""

from functools import cache

import ipchain
from ipchain.api.result import reading_of
from ipchain.report.data.run import collect_run_data


@cache
def run_shipped(name):
    """Return the result as the Python API gives it."""
    return ipchain.run(name)


def read_shipped_facts(name):
    _, facts = reading_of(run_shipped(name))
    return facts


@cache
def collect_shipped_data(name):
    """Return the page data of a run with one ledger."""
    summary, facts = reading_of(run_shipped(name))
    return collect_run_data(facts.result, summary, run=facts)
