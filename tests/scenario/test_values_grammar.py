"""The grammar of values: what is read, exactly; what is refused, with what to write instead."""

from datetime import date
from fractions import Fraction

import pytest
from hypothesis import given
from hypothesis import strategies as st

from ipchain.foundation.random_streams import RandomStream
from ipchain.problems import InvalidValue
from ipchain.rights.office_law.legal_profile import Term
from ipchain.scenario.reading import figures, scalars
from ipchain.scenario.reading.scalars import EventBoundary, RandomOffices, Slowdown
from ipchain.scenario.yaml import values


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("read", "text", "value"),
    [
        (values.parse_duration, "250 ms", 250_000),
        (values.parse_duration, "30s", 30_000_000),
        (values.parse_duration, "2 min 30 s", 150_000_000),
        (values.parse_duration, "1h", 3_600_000_000),
        (values.parse_duration, "5 days", 5 * 86_400_000_000),
        (values.parse_duration, "1.5 s", 1_500_000),
        (values.parse_duration, "0 s", 0),
        (values.parse_duration, "7 us", 7),
        (values.parse_legal_term, "5 years", Term(years=5)),
        (values.parse_legal_term, "1 year 6 months", Term(years=1, months=6)),
        (values.parse_legal_term, "30 days", Term(days=30)),
        (values.parse_rate, "20 / min", Fraction(1, 3)),
        (values.parse_rate, "2/s", Fraction(2)),
        (values.parse_rate, "0.5 / h", Fraction(1, 7_200)),
        (values.parse_share, "75 %", Fraction(3, 4)),
        (values.parse_share, "2/3", Fraction(2, 3)),
        (values.parse_share, "0.1%", Fraction(1, 1_000)),
        (values.parse_size, "2 KB", 2_000),
        (values.parse_size, "1 MiB", 1 << 20),
        (values.parse_bandwidth, "10 Mbit/s", 10_000_000),
        (values.parse_bool, "no", False),
        (values.parse_non_negative_integer, "0", 0),
        (values.parse_date, "2028-02-29", date(2028, 2, 29)),
        (values.parse_name, "cable-cut", "cable-cut"),
        (values.parse_free_text, "  \u201cquoted\u201d \u2013 text ", "\u201cquoted\u201d \u2013 text"),
        (scalars.parse_jitter, "10 %", Fraction(1, 10)),
        (scalars.parse_jitter, "20 ms", 20_000),
        (scalars.parse_slowdown, "+200 ms", Slowdown(added_delay_us=200_000)),
        (scalars.parse_slowdown, "x 5", Slowdown(factor=Fraction(5))),
        (scalars.parse_slowdown, "\u00d7 1.5", Slowdown(factor=Fraction(3, 2))),
        (scalars.parse_moment, "cable-cut ends", EventBoundary("cable-cut", "ends")),
        (scalars.parse_seed_range, "1-30", range(1, 31)),
        (scalars.parse_seed_range, "7", range(7, 8)),
        (scalars.parse_office_selection, "random 2", RandomOffices(2)),
        (scalars.parse_office_selection, "AU", "AU"),
        (scalars.parse_clock_offset, "-3 s", -3_000_000),
        (scalars.parse_clock_drift, "100 ppm", 100),
        (scalars.parse_run_quota, "at least 95 %", "at least 95 %"),
        (scalars.parse_office_quota, "at least 5 offices", "at least 5 offices"),
    ],
)
def test_a_value_is_read_exactly(read, text, value):
    assert read(text) == value


@pytest.mark.sampled(3)
@pytest.mark.parametrize(
    ("read", "text", "code", "note"),
    [
        (values.parse_duration, "2", "E303", "write '2 s' or '2 min'"),
        (values.parse_duration, "2:30", "E303", "write '2 min 30 s'"),
        (values.parse_duration, "1:02:00", "E303", "write '1 h 2 min'"),
        (values.parse_duration, "1m", "E305", "write '1 min'"),
        (values.parse_duration, "5 sec", "E305", "write '5 s'"),
        (values.parse_duration, "2 mn", "E305", "write '2 min'"),
        (values.parse_duration, "3 minuets", "E305", "write '3 min'"),
        (values.parse_legal_term, "3 yeers", "E305", "write '3 years'"),
        (values.parse_duration, "5 years", "E305", "to move the legal calendar, use the step 'jump'"),
        (values.parse_duration, "5 parsec", "E305", "known units: ms, s, min, h, days"),
        (values.parse_duration, "30 s 2 min", "E305", "write '2 min 30 s'"),
        (values.parse_duration, "1 s 1 s", "E305", "write each unit once"),
        (values.parse_duration, "0.0000001 s", "E305", "write fewer digits"),
        (values.parse_duration, "soon", "E305", "write it like '30 s' or '2 min 30 s'"),
        (values.parse_duration, "-5 s", "E305", "write it like '30 s' or '2 min 30 s'"),
        (values.parse_duration, "1e3 s", "E305", "known units: ms, s, min, h, days"),
        (values.parse_duration, "1001 days", "E302", "write at most '1000 days'"),
        (values.parse_duration, "999999999999999999 days", "E302", "write at most '1000 days'"),
        (values.parse_duration, "nan", "E305", "write it like '30 s' or '2 min 30 s'"),
        (values.parse_duration, "\u0665 s", "E305", "write it like '30 s' or '2 min 30 s'"),
        (values.parse_legal_term, "5", "E303", "write '5 years' or '5 months'"),
        (values.parse_legal_term, "6m", "E305", "write '6 months'"),
        (values.parse_legal_term, "0 days", "E302", "write at least '1 day'"),
        (values.parse_legal_term, "1.5 years", "E305", "write whole years, months and days, each once"),
        (values.parse_legal_term, "20000 years", "E302", "write at most 10000 years, months or days"),
        (values.parse_rate, "20", "E303", "write '20 / min' or '20 / s'"),
        (values.parse_rate, "20 per minute", "E311", "write it like '20 / min'"),
        (values.parse_positive_rate, "0 / s", "E302", "leave the load out instead"),
        (values.parse_rate, "1000001 / s", "E302", "write at most '1000000 / s'"),
        (values.parse_share, "0.75", "E303", "write '75 %' or a fraction such as '2/3'"),
        (values.parse_share, "75", "E303", "write '75 %' or a fraction such as '2/3'"),
        (values.parse_share, "120 %", "E306", "write at most '100 %'"),
        (values.parse_share, "4/3", "E306", "write at most '100 %'"),
        (values.parse_share, "1/0", "E310", "write it like '2/3'"),
        (values.parse_share, "half", "E310", "write it like '75 %' or '2/3'"),
        (values.parse_size, "2k", "E312", "known units: B, KB, MB, GB, TB, KiB, MiB, GiB"),
        (values.parse_size, "2 kb", "E312", "write '2 KB'"),
        (values.parse_size, "2", "E303", "write it like '2 KB' or '1 MiB'"),
        (values.parse_bandwidth, "0 Mbit/s", "E302", "write '10 Mbit/s'"),
        (values.parse_bool, "off", "E307", "write 'yes' or 'no'"),
        (values.parse_non_negative_integer, "4.2", "E301", "write digits only, such as 42"),
        (values.parse_non_negative_integer, "1e3", "E301", "write digits only, such as 42"),
        (values.parse_non_negative_integer, "042", "E301", "write 42"),
        (values.parse_non_negative_integer, "9" * 19, "E302", "write at most 18 digits"),
        (values.parse_date, "31.12.2026", "E304", "write year-month-day, such as 2026-01-31"),
        (values.parse_date, "2026-02-30", "E304", "write year-month-day"),
        (values.parse_name, "cable cut!", "E308", "write 'cable-cut'"),
        (values.parse_name, "x" * 65, "E308", "write a shorter name"),
        (values.parse_free_text, "  ", "E313", "write some words, or remove the key"),
        (values.parse_free_text, "x" * 2_001, "E313", "shorten it to 2,000 characters"),
        (scalars.parse_nice_class, "46", "E302", "classes go from 1 to 45"),
        (scalars.parse_format_version, "2", "E102", "get a newer ipchain"),
        (scalars.parse_jitter, "10", "E303", "write '10 %' or '10 ms'"),
        (scalars.parse_slowdown, "x 0.5", "E302", "write 'x 2' or more"),
        (scalars.parse_slowdown, "5", "E303", "write '+5 s' or '5 min'"),
        (scalars.parse_moment, "cable-cut", "E205", "write 'cable-cut ends'"),
        (scalars.parse_seed_range, "30-1", "E309", "write '1-30'"),
        (scalars.parse_office_selection, "random 0", "E302", "write 'random 1'"),
        (scalars.parse_run_quota, "often", "E205", "write 'all' or 'at least 1'"),
        (scalars.parse_office_quota, "5", "E205", "write 'at least 3 offices'"),
        (scalars.parse_metric_name, "troughput", "E205", "did you mean 'throughput'?"),
        (scalars.parse_metric_name, "throughput.meann", "E205", "did you mean 'mean'?"),
        (scalars.parse_metric_name, "throughput.", "E205", ""),
        (scalars.parse_clock_drift, "100", "E303", "write it like '100 ppm'"),
    ],
)
def test_a_wrong_value_is_refused_with_what_to_write(read, text, code, note):
    invalid = read(text)
    assert isinstance(invalid, InvalidValue)
    assert (invalid.code, invalid.note) == (code, note)


def test_a_number_without_a_unit_is_reported_as_written():
    assert values.parse_duration("2").message == "'2' has no unit"


def test_every_length_of_time_that_can_be_written_can_be_drawn():
    # From a whole length too early to two too late: wider than any wait or delay that offices and networks draw.
    longest = values.MAX_DURATION_US
    assert -longest <= RandomStream(1, "wait").between(-longest, 2 * longest) <= 2 * longest


@pytest.mark.slow
@given(st.integers(0, values.MAX_DURATION_US))
def test_a_length_of_time_written_out_reads_as_itself(us):
    assert values.parse_duration(figures.format_duration(us)) == us


@pytest.mark.slow
@given(st.fractions(0, 1, max_denominator=10_000))
def test_a_share_written_out_reads_as_itself(share):
    assert values.parse_share(figures.format_exact_share(share)) == share


@pytest.mark.slow
@given(st.integers(1, 10**6), st.sampled_from([1, 10, 100]), st.sampled_from([1, 60, 3_600, 86_400]))
def test_a_rate_written_out_reads_as_itself(count, tenths, seconds):
    rate = Fraction(count, tenths * seconds)
    assert values.parse_rate(figures.format_exact_rate(rate)) == rate


@pytest.mark.slow
@given(st.builds(Term, st.integers(0, 99), st.integers(0, 99), st.integers(1, 99)))
def test_a_legal_term_written_out_reads_as_itself(term):
    assert values.parse_legal_term(figures.format_legal_term(term)) == term


READERS = [kind.read for kind in scalars.SCALARS.values()]


@pytest.mark.slow
@given(st.sampled_from(READERS), st.text(max_size=40) | st.text("0123456789.:/%- smhinday", max_size=24))
def test_no_text_makes_a_reader_fail(read, text):
    assert read(text) is not None
