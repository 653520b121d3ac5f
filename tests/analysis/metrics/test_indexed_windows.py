"""What the metrics find by bisection or in one sweep, against a plain scan of random windows and samples."""

from itertools import pairwise
from random import Random
from unittest.mock import create_autospec

import pytest

from ipchain.analysis.metrics import entries
from ipchain.analysis.metrics.entries import MESSAGES, Traffic, _MessageBatch
from ipchain.analysis.metrics.metric import (
    Sample,
    SampleFilter,
    intersect_windows,
    measure_overlap,
    select_sample_values,
)
from ipchain.analysis.metrics.recovery import _find_completion, _iter_last_decision_times, _Recovery
from ipchain.analysis.metrics.requests import RequestTimeline
from ipchain.foundation.names import DAY
from ipchain.foundation.trace import QuietSkipped, Sent

END = 30
OFFICES = ("EM", "GB", "JP")
SEEDS = range(100)


def draw_windows(rng):
    """Draw sorted, disjoint windows. Some touch, and some are empty."""
    edges = sorted(rng.choices(range(END), k=rng.randrange(12)))
    return [window for window in pairwise(edges) if rng.random() < 0.7]


def list_moments(windows):
    return [moment for first, last in windows for moment in range(first, last)]


def build_message(moment):
    return moment, Sent(sender="EM", receivers=("JP",), kind="Vote", size_bytes=10, arrivals=[moment + 1])


def test_overlap_cover_and_intersection_are_those_of_the_moments():
    for seed in SEEDS:
        rng = Random(seed)
        windows = draw_windows(rng)
        other_windows = draw_windows(rng)
        moments = list_moments(windows)

        assert list(filter(SampleFilter(windows, END).covers, range(-1, END + 1))) == moments, seed
        common_moments = [moment for moment in list_moments(other_windows) if moment in moments]
        assert list_moments(intersect_windows(windows, other_windows)) == common_moments, seed
        for _ in range(5):
            first, last = rng.choices(range(END), k=2)
            assert measure_overlap(first, last, windows) == sum(first <= moment < last for moment in moments), seed


@pytest.mark.parametrize("requires_containment", [False, True])
def test_unsorted_samples_are_selected_window_by_window(requires_containment):
    for seed in SEEDS:
        rng = Random(seed)
        windows = draw_windows(rng)
        starts = rng.choices(range(END), k=20)
        samples = [Sample(since, since + rng.randrange(4), value) for value, since in enumerate(starts)]
        expected = [
            sample.value
            for first, last in windows
            for sample in samples
            if first <= sample.since < last and (sample.until <= last or not requires_containment)
        ]

        sample_filter = SampleFilter(windows, END, requires_containment=requires_containment)
        assert select_sample_values(samples, sample_filter) == expected, seed


def test_traffic_counts_the_messages_sent_inside_the_windows():
    for seed in SEEDS:
        rng = Random(seed)
        windows = draw_windows(rng)
        send_times = sorted(rng.choices(range(END), k=12))
        traffic = Traffic()
        for start in range(0, len(send_times), 3):
            traffic.read([build_message(moment) for moment in send_times[start : start + 3]])

        # The second query finds half of its windows in the cache.
        for queried_windows in (windows[::2], windows):
            moments = list_moments(queried_windows)
            expected = sum(moment in moments for moment in send_times)
            assert traffic.sum_by_kind(queried_windows, MESSAGES).total() == expected, seed


def test_a_batch_of_messages_is_unpacked_once_for_all_windows():
    unpacked = []

    def unpack():
        unpacked.append(True)
        return [build_message(moment) for moment in range(END)]

    traffic = Traffic()
    traffic._batches.append(_MessageBatch(0, END - 1, (), (), unpack))

    assert traffic.sum_by_kind([(1, 3), (5, 6), (9, 12)], MESSAGES).total() == 6
    assert len(unpacked) == 1


def scan_recovery(recovery, requests):
    deadline = END if recovery.interrupted_at is None else recovery.interrupted_at
    decision_times = [
        request.decided_at
        for request in requests
        if request.submitted_at < recovery.since and request.office not in recovery.stopped
    ]
    if any(decided_at is None or decided_at > deadline for decided_at in decision_times):
        return None
    return max([recovery.caught_up_at, *decision_times]) - recovery.since


def test_a_recovery_waits_for_the_earlier_requests_of_running_offices():
    for seed in SEEDS:
        rng = Random(seed)
        requests = []
        for submitted_at in rng.choices(range(END), k=8):
            decided_at = None if rng.random() < 0.1 else submitted_at + rng.randrange(6)
            office = rng.choice(OFFICES)
            requests.append(RequestTimeline(office, "register", 0, decided_at=decided_at, submitted_at=submitted_at))
        recoveries = []
        for since in sorted(rng.choices(range(END), k=5)):
            stopped = set(rng.sample(OFFICES, rng.randrange(3)))
            interrupted_at = rng.choice((None, since + rng.randrange(6)))
            recoveries.append(
                _Recovery(since, since + rng.randrange(3), 0, frozenset(), set(), stopped, interrupted_at)
            )

        for recovery, decided_at in zip(recoveries, _iter_last_decision_times(recoveries, requests), strict=True):
            completed_at = _find_completion(recovery, decided_at, END)
            duration_us = None if completed_at is None else completed_at - recovery.since
            assert duration_us == scan_recovery(recovery, requests), seed


def test_skipped_time_is_estimated_only_for_the_windows_that_it_overlaps(monkeypatch):
    """Each recurring fault adds a window, and changes the daily traffic of the skips."""
    estimate_traffic = create_autospec(entries._SkippedPeriods.estimate_traffic)
    estimate_traffic.side_effect = entries._SkippedPeriods.estimate_traffic
    monkeypatch.setattr(entries._SkippedPeriods, "estimate_traffic", estimate_traffic)
    days = range(50)
    traffic = Traffic()
    traffic.read([(day * DAY, QuietSkipped((day + 1) * DAY, (("EM", "Ping", 2 * day, 0),), (), 0)) for day in days])

    mornings = [(day * DAY, day * DAY + DAY // 2) for day in days]

    assert traffic.sum_by_kind(mornings, MESSAGES) == {"Ping": sum(days)}
    assert estimate_traffic.call_count == len(days)
