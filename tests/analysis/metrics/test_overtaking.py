"""`overtaken_by` agrees with a comparison of all pairs of requests, and can be limited."""

import pytest

import ipchain
from ipchain.foundation.names import MILLISECOND
from ipchain.foundation.trace import EntryExecuted, EntrySkipped, Requested
from tests.support.metrics.metric_calibrations import BASE_SCENARIO, format_race

LOST_PROPOSAL = (
    "duration=25 s",
    "measure.warm_up=0 s",
    "network.jitter=5 ms",
    "load={rate: 8 / s, from: 2 s, until: 4 s}",
    "faults=[{at: 2.5 s, for: 400 ms, partition: {from: [EM], to: [JP, US, AU]}}, {at: 3.5 s, for: 8 s, crash: EM}]",
)


def run(*overrides):
    return ipchain.run(ipchain.load_text(BASE_SCENARIO, overrides=overrides))


def compare_all_pairs(events):
    """Compute the value of each request from the positions on the ledger of one office."""
    due = {(event.office, event.request): event.due for event in events if type(event) is Requested}
    positions = {
        (event.signer, event.reference): (event.height, event.index)
        for event in events
        if type(event) is EntryExecuted and event.office == "US" and event.outcome != "repeated"
    }
    return {
        request: max(due[other] - due[request] for other in due if positions[other] <= positions[request])
        for request in due
    }


@pytest.mark.slow
@pytest.mark.parametrize(
    "protocol",
    ["pbft", *(pytest.param(name, marks=pytest.mark.broad) for name in ("raft", "hotstuff", "tendermint", "hub"))],
)
def test_it_equals_the_comparison_of_all_pairs(protocol):
    overrides = (*LOST_PROPOSAL, f"consensus.protocol={protocol}")
    result = run(*overrides)
    events = [event for _, event in result.trace]
    values = compare_all_pairs(events)
    metric = result.metrics["overtaken_by"]

    assert protocol != "pbft" or EntrySkipped in map(type, events)
    assert metric.samples == len(values)
    assert metric.stats["mean"] == sum(values.values()) / len(values) > 0
    for office in ("EM", "JP", "US", "AU"):
        assert metric.detail[office] == max(value for (signer, _), value in values.items() if signer == office)
    assert run(*overrides, "trace=short").metrics["overtaken_by"].stats == metric.stats


@pytest.mark.parametrize(("office", "verdict"), [("EM", "holds"), ("JP", "does-not-hold")])
def test_a_limit_selects_the_office_that_is_overtaken(office, verdict):
    limit = f"expect=[{{limit: {{metric: overtaken_by, at_office: {office}, below: 3 ms}}}}]"

    assert run(format_race(3), limit).verdict == verdict


def test_a_request_that_never_reaches_the_ledger_gives_a_lower_bound():
    metric = run(format_race(700), "faults=[{at: 1 s, partition: {isolate: JP}}]").metrics["overtaken_by"]

    assert (metric.max, metric.unfinished) == (700 * MILLISECOND, 1)
    assert "max" in metric.lower_bounds
