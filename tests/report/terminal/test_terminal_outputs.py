"""What `ipchain run` prints fits a pipe, and its numbers are those of `summary.json`."""

import pytest

from ipchain.report.document import terminal_layout
from ipchain.report.terminal import measures
from tests.campaigns.terminal_outputs import (
    Output,
    check_random,
    check_shipped,
    find_layout_faults,
)

pytestmark = pytest.mark.slow

LOAD_SEED = 5
"""All offices crash under load, so there are lower bounds, pending requests and failed limits."""

REGRESSION_SEEDS = (3, 8, 13, 18, 28)
"""These draw the fuzzer's schedules, and have failed. Each other generator has one seed."""


@pytest.mark.sampled_in_ci(9)
@pytest.mark.parametrize("seed", [7, 0, 1, 4, *REGRESSION_SEEDS])
def test_the_numbers_of_a_random_run_are_those_of_its_summary(seed, tmp_path):
    assert check_random(seed, tmp_path) == []


def test_a_lower_bound_that_is_printed_as_exact_would_be_found(tmp_path, monkeypatch):
    format_wait = measures.format_wait
    monkeypatch.setattr(measures, "format_wait", lambda time_us, language, **_: format_wait(time_us, language))
    assert {fault.partition(":")[0] for fault in check_random(LOAD_SEED, tmp_path)} == {"wrong number"}


def test_a_layout_that_is_too_wide_or_splits_numbers_would_be_found(tmp_path, monkeypatch):
    wrap = terminal_layout._wrap
    monkeypatch.setattr(terminal_layout, "_wrap", lambda text, width, indent: wrap(text, width + 20, indent))
    assert {fault.partition(":")[0] for fault in check_shipped("tour", tmp_path)} >= {"too wide"}

    assert find_layout_faults(Output(0, "latency 1\n3.2 s\n", "", "latency 13.2 s\n")) == ["split: 13.2 s"]
    assert find_layout_faults(Output(0, "latency 13.2\ns\n", "", "latency 13.2 s\n")) == ["split: 13.2 s"]
    assert find_layout_faults(Output(0, "", "a timeout of 200\n  ms\n", "")) != []
