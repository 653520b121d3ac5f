"""Charts of governance and of comparisons, over plain data."""

from fractions import Fraction

import pytest

from ipchain.report.charts.formatting import format_rounded_amount
from ipchain.report.charts.plot import WIDTH
from ipchain.report.charts.power import OfficePower, draw_power_bars
from ipchain.report.charts.scatter import ScatterAxis, ScatterPoint, ValueWithInterval, draw_scatter
from ipchain.report.charts.share_bar import BarSegment, draw_share_bar
from ipchain.report.charts.svg import DESKTOP_FONT_SIZE, PHONE_FONT_SIZE, estimate_text_width
from ipchain.report.page.words import Localizer
from tests.support.report.drawings import elements, outside, places, touching
from tests.support.wording.sentences import pattern, wording

COMMUNITY = tuple(
    OfficePower(office, Fraction(votes, 17), Fraction(swings, 21), Fraction(shapley, 60))
    for office, votes, swings, shapley in (
        ("DE", 4, 5, 14),
        ("FR", 4, 5, 14),
        ("IT", 4, 5, 14),
        ("NL", 2, 3, 9),
        ("BE", 2, 3, 9),
        ("LU", 1, 0, 0),
    )
)
"""Council of the European Economic Community 1958."""

RATE, WAIT = ScatterAxis("Entries per second", "1/s"), ScatterAxis("Time until final " * 9, "us")
LINES = {
    "Raft": [
        ScatterPoint("a", "slow", ValueWithInterval(10, 5, 20), ValueWithInterval(1e6, 5e5, 2e6)),
        ScatterPoint("b", "fast", ValueWithInterval(40), ValueWithInterval(4e6)),
    ],
    "a very long name " * 6 + " · far": [
        ScatterPoint("c", "a long label " * 9, ValueWithInterval(10), ValueWithInterval(4e3), has_failed=True)
    ],
}


def every(words):
    return (
        draw_power_bars("p", "Power", COMMUNITY, words),
        draw_share_bar(
            "s",
            "Shares",
            [BarSegment("EM", 300, "300"), BarSegment("KR", 200, "200"), BarSegment("nobody", 1, "1")],
            words,
        ),
        draw_scatter("f", "Plot", RATE, WAIT, LINES, "load", words),
        draw_scatter("g", "Plot", RATE, ScatterAxis("Wait", "us", is_log=True), LINES, "load", words),
        draw_scatter(
            "z",
            "Zero",
            RATE,
            ScatterAxis("Wait", "us", is_log=True),
            {"": [ScatterPoint("a", "", ValueWithInterval(0), ValueWithInterval(0))]},
            "",
            words,
        ),
    )


@pytest.mark.slow
@pytest.mark.parametrize("letters", [DESKTOP_FONT_SIZE, PHONE_FONT_SIZE])
@pytest.mark.parametrize("language", ["en", "zh"])
@pytest.mark.parametrize("place", range(5))
def test_nothing_leaves_the_drawing_and_no_text_covers_another(language, place, letters):
    figure = every(Localizer(language))[place]
    assert outside(figure) == []
    assert touching(figure, letters) == []
    assert {len(row) for row in figure.table.rows} == {len(figure.table.headings)}
    assert figure.finding


def test_bars_are_as_long_as_the_shares():
    figure = draw_power_bars("p", "Power", COMMUNITY, Localizer("en"))
    bars = [float(one.get("width")) for one in elements(figure, "rect", "fill s0")[:6]]
    assert [round(bar / bars[0] * 5, 2) for bar in bars] == [5, 5, 5, 3, 3, pytest.approx(0, abs=0.01)]
    assert pattern("charts.power_less", office="LU", share="5.9\xa0%").match(figure.finding)
    assert figure.finding.endswith(wording("charts.power_dummies", offices="LU"))


@pytest.mark.parametrize("names", [("EM", "RU", "AU"), ("EUIPO", "Rospatent", "IP Australia"), ("EM", "RU", "W" * 60)])
def test_names_of_offices_stand_beside_their_bars_or_above_them(names):
    third = Fraction(1, 3)
    figure = draw_power_bars("p", "Power", [OfficePower(name, third, third, third) for name in names], Localizer("en"))
    bars = [one for one in elements(figure, "rect") if float(one.get("height")) == 10]
    assert len(bars) == 9
    for number, said in enumerate(elements(figure, "text", "name")):
        first = bars[3 * number]
        beside = estimate_text_width(said.text) <= float(first.get("x"))
        above = float(said.get("y")) + PHONE_FONT_SIZE / 2 <= float(first.get("y"))
        assert beside or above, said.text
        assert estimate_text_width(said.text) <= WIDTH


def test_power_equal_to_votes_is_said():
    even = [OfficePower(office, *(Fraction(1, 3),) * 3) for office in ("EM", "RU", "AU")]
    assert draw_power_bars("p", "Power", even, Localizer("en")).finding == wording("charts.power_as_votes")


def test_shares_fill_the_bar_and_half_is_counted():
    figure = draw_share_bar(
        "s",
        "Shares",
        [BarSegment("a", 1, ""), BarSegment("b", 2, ""), BarSegment("c", 2, ""), BarSegment("d", 0, "")],
        Localizer("en"),
    )
    wide = [float(one.get("width")) for one in elements(figure, "rect")][:3]
    assert wide == [256, 256, 128]
    assert figure.finding == wording("charts.shares_several", names="b, c", share="40.0\xa0%", count=2)


@pytest.mark.parametrize(
    ("value", "unit", "said"),
    [
        (1_620_000, "us", "1.6 s"),
        (687_000, "us", "0.69 s"),
        (34_000, "us", "34 ms"),
        (313_400_000, "us", "313 s"),
        (999_900, "bytes", "1.0 MB"),
        (9.96, "messages", "10"),
        (12_345.6, "messages", "12,346"),
        (3, "changes", "3"),
        (0.9996, "share", "99.96 %"),
        (0.065, "share", "6.5 %"),
        (1, "share", "100 %"),
        (0, "us", "0"),
        (-0.25, "", "\N{MINUS SIGN}0.25"),
        (-1e-12, "", "0.000000"),
    ],
)
def test_an_amount_is_rounded_for_reading_and_nearly_all_is_never_all(value, unit, said):
    assert format_rounded_amount(Localizer("en"), value, unit, 2).replace("\xa0", " ") == said


@pytest.mark.parametrize(
    ("amounts", "said"),
    [
        ((1, 1, 1), wording("charts.shares_even", share="33.3\xa0%", count=2)),
        ((1, 3, 0), wording("charts.shares_finding", name="b", share="75.0\xa0%", count=1)),
        ((4,), wording("charts.shares_finding", name="a", share="100.0\xa0%", count=1)),
    ],
)
def test_nobody_has_the_greatest_share_where_all_are_equal(amounts, said):
    parts = [BarSegment(name, amount, "") for name, amount in zip("abc", amounts, strict=False)]
    assert draw_share_bar("s", "Shares", parts, Localizer("en")).finding == said


def test_points_and_intervals_of_a_plot_stand_at_their_amounts():
    figure = draw_scatter("f", "Plot", RATE, WAIT, LINES, "load", Localizer("en"))
    (x10, y1), (x40, y4) = places(elements(figure, "path", "line s0")[0].get("d"))
    across, up = (places(one.get("d")) for one in elements(figure, "path", "interval s0")[:2])
    assert [10 + 30 * (x - x10) / (x40 - x10) for x, _ in across] == pytest.approx([5, 20], abs=0.02)
    assert [1 + 3 * (y - y1) / (y4 - y1) for _, y in up] == pytest.approx([0.5, 2], abs=0.02)
    assert x10 < x40
    assert y4 < y1
