"""`FirstReports` answers like a dictionary, in whatever order the places come."""

import random

from ipchain.analysis.checkers import first_shown
from ipchain.analysis.checkers.first_shown import FirstReports
from ipchain.foundation.trace import RunEnded


def test_it_finds_every_record_and_no_other(monkeypatch):
    monkeypatch.setattr(first_shown, "MAX_UNPACKED_RECORDS", 4)
    draw = random.Random(1)
    places = [-1, 1 << 70, *(step + draw.randrange(-20, 20) for step in range(0, 600, 2))]
    shown, expected = FirstReports(), {}

    for now, place in enumerate(places):
        assert shown[place] == expected.get(place)
        if place not in expected:
            expected[place] = (now, RunEnded(str(place)))
            shown.add(place, *expected[place])

    for place in (*range(-30, 700), 1 << 70):
        assert shown[place] == expected.get(place)
