"""A pytest plugin that prints, as JSON, the test functions of which CI runs no case, and how many it runs."""

import json

from tests.support.tiers.assignment import strip_parameters


def pytest_collection_finish(session):
    functions = {strip_parameters(item.nodeid) for item in session.items}
    in_ci = {strip_parameters(item.nodeid) for item in session.items if not item.get_closest_marker("broad")}
    print(json.dumps({"left_out": sorted(functions - in_ci), "count_in_ci": len(in_ci)}))
