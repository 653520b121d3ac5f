"""A comparison in the workbench is one sentence and a table with bars."""

import pytest

from tests.support.workbench.checks import accessibility_findings, is_wider_than_the_screen
from tests.support.workbench.users import PHONE, resize

FIRST_COLUMN = """() => [...document.querySelectorAll('.comparison tbody td:nth-child(2)')].map((field) => [
  parseFloat(field.textContent), parseFloat(field.querySelector('rect').getAttribute('width')),
])"""


@pytest.fixture
def reader(without_python):
    without_python.go("a-third-stays-away")
    without_python.see(".comparison table")
    return without_python


def test_each_option_has_a_row_whose_bar_is_as_long_as_its_number(reader):
    options = reader.read(".comparison tbody th").splitlines()
    shares, widths = zip(*reader.run(FIRST_COLUMN), strict=True)

    assert options == [
        "a two-thirds majority of all offices",
        "unanimity of all offices",
        "a simple majority of the votes cast",
        "a two-thirds majority of the votes cast",
        "the rule of WIPO's General Assembly",
        "one office deciding alone",
    ]
    assert widths == pytest.approx([100 * share / max(shares) for share in shares], abs=0.5)
    assert "a simple majority" in reader.read("#answer .now")
    assert not reader.read(".measures, .network"), "the table takes their place"
    assert accessibility_findings(reader.page) == []


def test_the_table_does_not_widen_the_page_of_a_phone(reader):
    resize(reader.page, PHONE)

    assert not is_wider_than_the_screen(reader)
