"""An office that signs with the year 9999 ends no term, neither its own nor anybody else's."""

from datetime import date

import pytest

from ipchain.analysis.metrics.interoperability import Interoperability
from ipchain.analysis.metrics.licence_conflicts import find_licence_conflicts
from ipchain.analysis.metrics.priority import list_priority_claims
from ipchain.foundation.trace import EntryExecuted, RegisterShown
from ipchain.office.own_entries import OwnEntries
from ipchain.scenario.checking.step_dates import find_latest_start_date
from ipchain.scenario.driver import office_setup as furnishing
from tests.support.office.liars import broken, play

STORY = """\
ipchain: 1
title: A wrong year
duration: 20 s
calendar: 2026-12-31
offices:
  QM: {name: Meridia,  near: EM}
  QN: {name: Norland,  near: RU}
  QP: {name: Pacifica, near: AU}
  QX: {name: Examplia, near: KR}
consensus: {model: MODEL}
parties: {ann: {name: Ann, home: QM}, bob: {name: Bob, home: QX}, carl: {name: Carl, home: QM}}
steps:
  - {id: honest, at: 1 s, register: {right: mark, kind: trade-mark, at_office: QM, owner: ann}}
  - {id: wrong, after: honest, register: {right: other, kind: trade-mark, at_office: QX, owner: bob}}
  - {id: sold, after: wrong, assign: {right: mark, at_office: QM, from: ann, to: carl}}
"""
MEASURED = (
    STORY.split("steps:", maxsplit=1)[0].replace("MODEL", "pbft")
    + """\
steps:
  - {id: first, at: 1 s, register: {right: mark, kind: trade-mark, at_office: QM, owner: ann}}
  - {id: given, at: 3 s, license: {right: mark, at_office: QM, from: ann, to: bob, exclusive: yes, territory: [QM]}}
  - {id: wrong, at: 5 s, register: {right: other, kind: trade-mark, at_office: QX, owner: bob}}
  - {id: renewed, at: 6 s, renew: {right: other, at_office: QX}}
  - {id: claim, at: 7 s, register: {right: third, kind: trade-mark, at_office: QM, owner: ann, priority_of: mark}}
  - {id: again, at: 9 s, license: {right: mark, at_office: QM, from: ann, to: carl, exclusive: yes, territory: [QM]}}
"""
)


@pytest.fixture
def misdate(monkeypatch):
    """Let QX sign everything with this day; with `unasked` under references that no step has."""
    sign = OwnEntries.sign

    def begin(day, *, unasked=False):
        def signed(self, legal_date, reference, *rest):
            if self.signer.office == "QX":
                legal_date, reference = day, f"{reference}{'-unasked' if unasked else ''}"
            return sign(self, legal_date, reference, *rest)

        monkeypatch.setattr(OwnEntries, "sign", signed)

    return begin


@pytest.fixture
def misdated(misdate):
    """QX signs everything with the calendar's last day."""
    misdate(date.max.toordinal())


def states(result):
    """What the honest offices show at the end, and the dates that entries had on the ledger."""
    assert broken(result) == []
    assert all(event.outcome == "committed" for _, event in result.trace if type(event) is EntryExecuted)
    return {
        (event.right, state)
        for _, event in result.trace
        if type(event) is RegisterShown and event.office != "QX"
        for _, state in event.statuses
    }


@pytest.mark.slow
@pytest.mark.parametrize("model", ["pbft", "hotstuff", "tendermint"])
@pytest.mark.usefixtures("misdated")
def test_one_wrong_year_ends_no_term(model):
    shown = states(play(STORY.replace("MODEL", model)))
    assert {right for right, _ in shown} == {"mark", "other"}
    assert "expired" not in {state for _, state in shown}


@pytest.mark.usefixtures("misdated")
def test_it_would_where_nobody_looks_at_the_time_of_the_block(monkeypatch):
    monkeypatch.setattr(furnishing, "find_latest_start_date", lambda _scenario: None)
    result = play(STORY.replace("MODEL", "pbft"))
    seen = [event for _, event in result.trace if type(event) is RegisterShown and event.office == "QM"]
    assert ("QM", "expired") in {state for event in seen if event.right == "mark" for state in event.statuses}


@pytest.mark.slow
@pytest.mark.parametrize("day", [0, date.max.toordinal()])
def test_measures_date_entries_as_the_registers_did(misdate, day):
    misdate(day, unasked=True)
    result = play(MEASURED)
    start, records = find_latest_start_date(result.scenario), result.trace.records

    (claim,) = list_priority_claims(records, start, {office.code: office.legal for office in result.scenario.offices})
    assert (claim.judged_on - result.scenario.calendar).days <= 1
    assert find_licence_conflicts(records, start).false_rejections == ()
    assert find_licence_conflicts(records, start).refused_requests == ("again",)
    claims = Interoperability(result.scenario, records).claims
    assert {found.due_on for found in claims} <= {date(2026, 12, 31), date(2027, 1, 1)}
