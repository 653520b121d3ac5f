"""Divergence and staleness on synthetic traces, against values derived independently."""

from collections import Counter
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ipchain.analysis.metrics.replicas import (
    DIVERGENCE_BOUND_US,
    _compute_percentile,
    measure_divergence,
    measure_staleness,
)
from ipchain.foundation.names import SECOND
from ipchain.foundation.trace import EntryExecuted, OfficePaused, OfficeResumed, OfficeStarted, OfficeStopped, RunEnded

OFFICES = ("AU", "EM")
ENDED = (100, RunEnded("completed"))


def compute_ramp_percentile(ramps, per_cent):
    """A ramp is a pair of ages, and spends one microsecond at each age between them."""
    deltas = Counter(low for low, _ in ramps)
    deltas.subtract(high for _, high in ramps)
    return _compute_percentile(deltas, per_cent)


def run(*records, offices=OFFICES):
    """(second, event) pairs, all offices up from the start, in order of time."""
    up = [(0, OfficeStarted(office, 0, "b0", again=False)) for office in offices]
    return [(round(at * SECOND), event) for at, event in sorted([*up, *records], key=lambda record: record[0])]


def wrote(at, office, height, after="registered", before="", signer="EM", right="mark"):
    event = EntryExecuted(
        office, height, 0, f"entry {height}", b"", b"", signer, "step", "register", right, "trade-mark", "committed",
        "", before, after, (), (signer,),
    )  # fmt: skip
    return (at, event)


class TestDivergence:
    def test_a_copy_that_is_behind_for_longer_than_the_bound_diverges(self):
        found = measure_divergence(run(wrote(10, "EM", 1), wrote(20.1, "AU", 1), ENDED), OFFICES)
        assert (found.lagging_offices_by_right, found.right_count, found.share) == ({"mark": ("AU",)}, 1, 1)

    def test_one_that_is_behind_for_just_the_bound_does_not(self):
        found = measure_divergence(run(wrote(10, "EM", 1), wrote(20, "AU", 1), ENDED), OFFICES)
        assert found.lagging_offices_by_right == {}
        assert found.share == 0

    def test_the_bound_is_a_choice(self):
        records = run(wrote(10, "EM", 1), wrote(11, "AU", 1), ENDED)
        assert measure_divergence(records, OFFICES, SECOND).share == 0
        assert measure_divergence(records, OFFICES, SECOND - 1).share == 1
        assert DIVERGENCE_BOUND_US == 10 * SECOND

    def test_a_copy_that_never_gets_there_is_behind_until_the_end(self):
        assert measure_divergence(run(wrote(10, "EM", 1), ENDED), OFFICES).lagging_offices_by_right == {"mark": ("AU",)}
        assert measure_divergence(run(wrote(90, "EM", 1), ENDED), OFFICES).lagging_offices_by_right == {}

    @pytest.mark.parametrize(
        ("gone", "back"),
        [
            (OfficeStopped("AU", 0), OfficeStarted("AU", 0, "b0", again=True)),
            (OfficePaused("AU"), OfficeResumed("AU", 3)),
        ],
    )
    def test_an_office_that_shows_nothing_is_not_compared(self, gone, back):
        away = run(wrote(10, "EM", 1), (11, gone), (80, back), wrote(85, "AU", 1), ENDED)
        assert measure_divergence(away, OFFICES).lagging_offices_by_right == {}
        late = run(wrote(10, "EM", 1), (11, gone), (80, back), wrote(91, "AU", 1), ENDED)
        assert measure_divergence(late, OFFICES).lagging_offices_by_right == {"mark": ("AU",)}

    def test_what_was_written_before_a_crash_is_held_after_it(self):
        """Height 1 reached the disk of AU, which did not live to show it."""
        records = run(
            wrote(10, "EM", 1), (10.1, OfficeStopped("AU", 0)), (30, OfficeStarted("AU", 1, "b1", again=True)), ENDED
        )
        assert measure_divergence(records, OFFICES).lagging_offices_by_right == {}

    def test_equal_words_are_equal_however_they_came_about(self):
        """AU misses a freeze in and out of grace: it shows the status that holds again."""
        records = run(
            wrote(10, "EM", 1), wrote(10.1, "AU", 1),
            wrote(20, "EM", 2, "in-grace", "registered"), wrote(25, "EM", 3, "registered", "in-grace"), ENDED,
        )  # fmt: skip
        assert measure_divergence(records, OFFICES).lagging_offices_by_right == {}

    def test_rights_without_a_status_are_none(self):
        assert measure_divergence(run(ENDED), OFFICES).share is None

    def test_each_right_counts_once(self):
        records = run(wrote(1, "EM", 1, right="a"), wrote(1, "EM", 2, right="b"), wrote(1, "AU", 1, right="a"), ENDED)
        found = measure_divergence(records, OFFICES)
        assert (found.share, tuple(found.lagging_offices_by_right)) == (Fraction(1, 2), ("b",))


class TestStaleness:
    def test_the_age_grows_until_the_next_entry_arrives(self):
        """AU reads at 12 what became final at 10, and at 32 what did at 31; the run ends at 52.
        Ages 2 to 22 for 20 s, then 1 to 21 for 20 s: 95 % of 40 s have ages up to 20 (19 + 19 s) and no more."""
        records = run(
            wrote(10, "EM", 1), wrote(12, "AU", 1), wrote(31, "EM", 2), wrote(32, "AU", 2), (52, RunEnded("completed"))
        )
        found = measure_staleness(records, OFFICES)
        expected = compute_ramp_percentile([(2 * SECOND, 22 * SECOND), (1 * SECOND, 21 * SECOND)], 95)
        assert found.p95_us == expected == found.by_reader["AU"]
        assert expected == Fraction(41 * SECOND, 2)
        assert "EM" not in found.by_reader

    def test_nothing_read_is_no_age(self):
        assert measure_staleness(run(wrote(10, "EM", 1), ENDED), OFFICES).p95_us is None

    def test_time_in_which_the_reader_is_stopped_does_not_count(self):
        records = run(
            wrote(10, "EM", 1), wrote(10, "AU", 1), (20, OfficeStopped("AU", 0)),
            (90, OfficeStarted("AU", 1, "b1", again=True)), ENDED,
        )  # fmt: skip
        ramps = [(0, 10 * SECOND), (80 * SECOND, 90 * SECOND)]
        assert measure_staleness(records, OFFICES).p95_us == compute_ramp_percentile(ramps, 95) == 89 * SECOND

    @pytest.mark.slow
    @given(
        st.lists(
            st.tuples(st.integers(0, 40), st.integers(1, 40)).map(lambda ramp: (ramp[0], ramp[0] + ramp[1])),
            min_size=1,
            max_size=6,
        ),
        st.integers(1, 100),
    )
    def test_percentiles_of_ramps_against_the_definition(self, ramps, per_cent):
        """The time spent at ages up to the percentile is the share asked for, to the last fraction."""
        age = compute_ramp_percentile(ramps, per_cent)
        spent = sum(min(max(age - low, 0), high - low) for low, high in ramps)
        whole = sum(high - low for low, high in ramps)
        assert spent == Fraction(per_cent * whole, 100)
        below = age - Fraction(1, 1000)
        assert sum(min(max(below - low, 0), high - low) for low, high in ramps) < spent
