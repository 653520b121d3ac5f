"""The comparison of two commits sees a planted difference, and passes over what it says it ignores."""

import pytest

from tests.campaigns.two_outputs import LONGEST_DIFFED, difference

PAGE = '<style>p {color: red}</style><p class="law">Entered at <b>EUIPO</b></p>'
LONG = "line\n" * LONGEST_DIFFED


@pytest.mark.parametrize(
    ("name", "old", "new", "shown"),
    [
        ("report.html", PAGE, PAGE.replace("Entered", "Refused"), "+Refused at"),
        ("report.html", PAGE, PAGE.replace("b>", "i>"), "+<i>"),
        ("summary.json", '{"a":1,"b":2}', '{"a":1,"b":3}', '+"b":3}'),
        ("summary.json", '{"a":1,"b":2}', '{"a":1,\n"b":2}', "differs in line breaks"),
        ("runs.csv", "a,b\r\n", "a,b\n", "+a,b"),
        ("events.csv", f"{LONG}old", f"{LONG}new", "+new"),
        ("summary.md", "text", None, "only on the older side"),
    ],
    ids=lambda value: str(value)[:20],
)
def test_a_planted_difference_is_shown(name, old, new, shown):
    assert shown in difference(name, old, new)


@pytest.mark.parametrize("new", [PAGE.replace("law", "fact"), PAGE.replace(": red", ": blue")])
def test_classes_and_styles_count_only_if_asked_for(new):
    assert not difference("report.html", PAGE, new)
    assert difference("report.html", PAGE, new, attributes=True)
