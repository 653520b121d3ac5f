"""Each period is judged on its last day and on the day after, for a register that is right and for one that is not."""

from datetime import date, timedelta

import pytest
from msgspec.structs import replace

from ipchain.analysis.checkers.second_reading.legal_days import add_term
from ipchain.analysis.checkers.verdict import Finding
from ipchain.rights.office_law.legal_profile import Term
from ipchain.rights.replica import executor
from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run

STORY = """\
ipchain: 1
title: A boundary day
calendar: 2026-01-01
duration: 5 s
offices: {{QM: {{name: M, near: EM}}, QN: {{name: N, near: RU}}}}
consensus: hub
parties: {{ann: {{name: Ann, home: QM}}, bob: {{name: Bob, home: QM}}, cat: {{name: Cat, home: QM}}}}
steps:
  - register: {{right: mark, kind: trade-mark, at_office: QM, owner: ann}}
  - license: {{right: mark, at_office: QM, from: ann, to: bob, territory: [QM], exclusive: yes, term: 1 month}}
  - jump: {days} days
  - {{id: asked, {act}}}
expect:
  - {{id: dates, always: due-dates}}
"""

LAST_DAYS = {
    "oppose: {right: mark, at_office: QM, by: cat}": date(2026, 4, 1),
    "register: {right: later, kind: trade-mark, at_office: QM, owner: ann, priority_of: mark}": date(2026, 7, 1),
    "license: {right: mark, at_office: QM, from: ann, to: cat, territory: [QM]}": date(2026, 1, 31),
    "renew: {right: mark, at_office: QM}": date(2036, 7, 1),
    "correct: {right: mark, at_office: QM}": date(2036, 1, 1),
}


def finding(act, day):
    scenario, problems = parse(STORY.format(days=(day - date(2026, 1, 1)).days, act=act), "boundary")
    assert scenario is not None, problems
    return next(one.finding for one in run(scenario, measured=False).verdicts if one.id == "dates")


@pytest.mark.slow
@pytest.mark.parametrize("after", [0, 1])
@pytest.mark.parametrize("act", LAST_DAYS, ids=lambda act: act.partition(":")[0])
def test_a_register_that_is_one_day_off_is_caught(act, after, monkeypatch):
    day = LAST_DAYS[act] + timedelta(days=after)
    assert finding(act, day) is Finding.HOLDS
    honest, wrong = executor.parse_entry, -1 if after else 1

    def misread(entry):
        parsed = honest(entry)
        return replace(parsed, legal_date=parsed.legal_date + wrong * (parsed.reference == "asked"))

    monkeypatch.setattr(executor, "parse_entry", misread)
    assert finding(act, day) is Finding.DOES_NOT_HOLD


@pytest.mark.parametrize(
    ("start", "term", "end"),
    [
        (date(2026, 8, 31), Term(months=6), date(2027, 2, 28)),
        (date(2027, 11, 30), Term(months=3), date(2028, 2, 29)),
        (date(2028, 2, 29), Term(years=10, days=1), date(2038, 3, 1)),
        (date(9990, 1, 1), Term(years=20), date.max),
    ],
)
def test_a_day_that_the_month_lacks_becomes_its_last(start, term, end):
    assert add_term(start.toordinal(), term) == end.toordinal()


@pytest.mark.parametrize(("opposed", "later_days"), [(3652, 0), (1461, 2557)])
def test_a_mark_that_was_registered_late_and_lives_can_be_extended(opposed, later_days):
    """Canada counts the term from registration, and the international term runs from the first filing."""
    story = f"""\
ipchain: 1
title: A long opposition
offices: [CA, CH]
consensus: hub
parties: {{ann: {{name: Ann, home: CA}}, bob: {{name: Bob, home: CA}}}}
steps:
  - register: {{right: mark, kind: trade-mark, at_office: CA, owner: ann}}
  - oppose: {{right: mark, at_office: CA, by: bob}}
  - jump: {opposed} days
  - decide: {{right: mark, at_office: CA, upheld: no}}
  - jump: {later_days + 1} days
  - extend: {{right: mark, at_office: CA, to: [CH]}}
expect:
  - at_end: {{right: mark, at_offices: [CH], status: registered}}
"""
    scenario, problems = parse(story, "late")
    assert scenario is not None, problems
    assert run(scenario, measured=False).ok


@pytest.mark.parametrize(("kind", "extended", "renewed"), [("design", 1835, 1), ("trade-mark", 1830, 1832)])
def test_a_surrender_that_was_received_before_a_late_renewal_follows_it(kind, extended, renewed):
    """It was received while the designation still depended on its basis, and the renewal came after that."""
    story = f"""\
ipchain: 1
title: A surrender behind a renewal
calendar: 2026-01-01
offices: {{QM: {{name: M, near: EM}}, QN: {{name: N, near: US}}}}
consensus: hub
parties: {{ann: {{name: Ann, home: QM}}}}
steps:
  - register: {{right: it, kind: {kind}, at_office: QM, owner: ann}}
  - jump: {extended} days
  - extend: {{right: it, at_office: QM, to: [QN]}}
  - jump: {renewed} days
  - renew: {{right: it, at_office: QM}}
  - surrender: {{right: it, at_office: QM}}
    received_on: {date(2026, 1, 1) + timedelta(extended + renewed - 7)}
  - correct: {{right: it, at_office: QN}}
expect:
  - always: due-dates
  - at_end: {{right: it, at_offices: [QN], status: registered}}
"""
    scenario, problems = parse(story, "behind")
    assert scenario is not None, problems
    assert run(scenario, measured=False).ok
