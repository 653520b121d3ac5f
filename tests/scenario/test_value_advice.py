"""A suggested spelling is read back, and must have the value of the text that it replaces."""

import re
from datetime import date
from fractions import Fraction

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.problems import InvalidValue
from ipchain.rights.office_law.legal_profile import Term
from ipchain.scenario.reading import scalars
from ipchain.scenario.yaml import values

TIME_UNITS = {
    86_400_000_000: "d days Day",
    3_600_000_000: "h hr hours Hour H",
    60_000_000: "min m mins minutes Minute minuets",
    1_000_000: "s sec seconds S secnds",
    1_000: "ms msec milliseconds miliseconds",
    1: "us \u00b5s microseconds microsecnds",
}
TERM_UNITS = {"years": "y yr Years yeers", "months": "m mo months Months", "days": "d days DAYS"}
BITS = {
    "bps": 1, "kbps": 10**3, "Kb/s": 10**3, "Kbit/s": 10**3, "Mb/s": 10**6, "Mbps": 10**6, "mbit/s": 10**6,
    "Gb/s": 10**9, "B/s": 8, "kB/s": 8_000, "MBps": 8 * 10**6, "GB/s": 8 * 10**9, "MiB/s": 8 << 20, "Mibit/s": 1 << 20,
}  # fmt: skip


def read_back(parse, text):
    """The value of the text, or the values of all spellings that its error suggests."""
    read = parse(text)
    if not isinstance(read, InvalidValue):
        return {read}
    found = re.findall(r"write '([^']+)'(?: or '([^']+)')?", " ".join((read.note, *read.advice)))
    return {parse(one) for one in (read.correction, *(one for pair in found for one in pair)) if one}


@st.composite
def spelled(draw, units):
    counts = draw(st.dictionaries(st.sampled_from(list(units)), st.integers(1, 99), min_size=1))
    gap, between = draw(st.sampled_from(["", " "])), draw(st.sampled_from(["", " "]))
    return counts, between.join(f"{n}{gap}{draw(st.sampled_from(units[unit].split()))}" for unit, n in counts.items())


@pytest.mark.slow
@settings(max_examples=30)
@given(spelled(TIME_UNITS))
def test_advice_on_a_time_keeps_every_part(case):
    counts, text = case
    total = sum(size * count for size, count in counts.items())
    assert read_back(values.parse_duration, text) == read_back(scalars.parse_jitter, text) == {total}
    assert read_back(scalars.parse_slowdown, f"+{text}") == {scalars.Slowdown(total)}
    assert read_back(scalars.parse_clock_offset, f"-{text}") <= {-total}


@pytest.mark.slow
@settings(max_examples=30)
@given(spelled(TERM_UNITS))
def test_advice_on_a_legal_term_keeps_every_part(case):
    counts, text = case
    assert read_back(values.parse_legal_term, text) == {Term(**counts)}


@pytest.mark.slow
@given(st.integers(1, 10**6), st.sampled_from(list(BITS)))
def test_advice_on_a_bandwidth_keeps_bits_and_bytes_apart(count, unit):
    assert read_back(values.parse_bandwidth, f"{count} {unit}") == {count * BITS[unit]}


@pytest.mark.slow
@given(st.dates(date(1900, 1, 1)), st.sampled_from(["%d.%m.%Y", "%m/%d/%Y", "%Y/%m/%d", "%d %B %Y", "%b %d, %Y"]))
def test_the_date_that_was_written_is_among_the_suggested_ones(day, layout):
    assert day in read_back(values.parse_date, day.strftime(layout))


PIECES = [
    *"0157.,:/%+- ",
    "000",
    "30",
    "m",
    "h",
    "sec",
    "weeks",
    "y",
    "Mb",
    "B",
    "/s",
    " per ",
    " and ",
    "x",
    "percent",
]


@pytest.mark.slow
@settings(max_examples=30)
@given(st.lists(st.sampled_from(PIECES), max_size=7).map("".join))
def test_a_spelling_that_counts_as_meant_is_valid(text):
    for kind in scalars.SCALARS.values():
        read = kind.read(text)
        if isinstance(read, InvalidValue) and read.correction:
            assert not isinstance(kind.read(read.correction), InvalidValue)


@pytest.mark.parametrize(
    ("parse", "text", "spelling"),
    [
        (values.parse_bandwidth, "10 Mb/s", "10 Mbit/s"),
        (values.parse_duration, "1h 30m", "1 h 30 min"),
        (values.parse_duration, "2 minutes 30 seconds", "2 min 30 s"),
        (values.parse_duration, "1m10s", "1 min 10 s"),
        (values.parse_duration, "10 s 5 min", "5 min 10 s"),
        (values.parse_duration, "1 hour and 5 minutes", "1 h 5 min"),
        (values.parse_duration, "1,5 s", "1.5 s"),
        (values.parse_legal_term, "6 weeks", "42 days"),
        (values.parse_share, "0,5 per cent", "0.5 %"),
    ],
)
def test_a_text_with_one_meaning_gets_that_spelling(parse, text, spelling):
    assert (parse(text).note, parse(text).correction) == (f"write '{spelling}'", spelling)


@pytest.mark.parametrize(
    ("parse", "text", "meanings"),
    [
        (values.parse_duration, "2:30", {150_000_000, 9_000_000_000}),
        (values.parse_duration, "1,500 ms", {1_500_000, 1_500}),
        (values.parse_bandwidth, "10 mb/s", {10**7, 8 * 10**7}),
        (values.parse_size, "8 Mb", {8 * 10**6, 10**6}),
        (values.parse_share, "0.1234567", {Fraction("0.1234567"), Fraction("0.001234567")}),
        (values.parse_date, "01/02/2026", {date(2026, 1, 2), date(2026, 2, 1)}),
        (values.parse_duration, "5 nanoseconds", set()),
        (values.parse_duration, "5 mon", set()),
        (values.parse_legal_term, "2:30", set()),
        (values.parse_legal_term, "5 minutes", set()),
        (values.parse_rate, "20 / week", set()),
        (values.parse_share, "150", set()),
    ],
)
def test_a_text_with_two_meanings_or_none_is_not_guessed(parse, text, meanings):
    assert read_back(parse, text) == meanings
    assert not parse(text).correction
