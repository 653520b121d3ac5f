"""Which register records a dealing, and until when: WIPO, a designated office or the EPO."""

import pytest

import ipchain
from ipchain.rights.dealings import dealing, interests
from tests.support.rights.office_stories import (
    answer_of,
    at_end,
    holds,
    international,
    licence,
    list_alarms,
    sale,
    text_of,
)
from tests.support.rights.rights_stories import act, filed


@pytest.mark.parametrize("kind", ["trade-mark", "design"])
def test_a_designated_office_records_no_new_holder_and_wipo_does(kind):
    steps = [
        *international(kind=kind),
        sale("US") + " => only-at-wipo",
        sale("US", "territory: [US]") + " => only-at-wipo",
        sale("DE", "territory: [US]") + " => only-at-wipo",
        sale("DE"),
        act("record", office="US") + " => only-at-wipo",
        act("record", office="IB"),
    ]
    holds("IB, DE, US", steps, at_end("owner: b"))


def test_wipo_records_designations_that_were_sold_with_the_basic_mark():
    steps = [*international("IB, US, JP"), sale("DE", "territory: [DE, US]"), act("record", office="IB", right="m/2")]
    holds("IB, DE, US, JP", steps, at_end("owner: a, at_offices: [JP]"), at_end("owner: b", "m/2"))


def test_wipo_records_a_sale_that_preceded_its_own_designation():
    steps = [
        *international("US"),
        sale("US") + " => only-at-wipo",
        sale("DE"),
        act("extend", "to: [IB]", "DE"),
        act("record", office="IB"),
    ]
    holds("IB, DE, US", steps)


@pytest.mark.slow
def test_a_court_moves_the_title_and_wipo_then_records_it():
    offices = "IB, DE, US"
    text = text_of(offices, [*international(), sale("QP", "ordered: yes"), act("record", office="IB")])
    text = text.replace(f"[{offices}]", "{IB: {}, DE: {}, US: {}, QP: {name: Court, role: court, near: US}}")
    result = ipchain.run(ipchain.load_text(f"{text}expect: [{{{at_end('owner: b')}}}]\n"), keep_messages=False)

    assert result.verdict == "holds"
    assert not any("refused" in step.became.en for step in result.answer.steps)


def test_a_direct_filing_abroad_is_assigned_at_its_own_office():
    holds("IB, DE, US", [*international("IB"), act("extend", "to: [US], route: direct", "DE"), sale("US")])


def test_without_wipo_the_designated_office_records_and_the_answer_says_so():
    def notes(office):
        return " ".join(note.en for note in answer_of("DE, US", [*international("US"), sale(office)]).remarks)

    rule = "only WIPO records a change in the ownership of an international registration (Madrid Protocol Art. 9)"
    assert rule in notes("US")
    assert "only WIPO" not in notes("DE")


@pytest.mark.slow
def test_wipo_on_a_linked_ledger_is_the_competent_register():
    ledgers = "\nledgers: {home: {offices: [DE, US]}, wipo: {offices: [IB]}}\nlinks: [{between: [home, wipo]}]"
    steps = [*international(), licence("US", office="US"), "id: sale, " + sale("US")]
    text = text_of("IB, DE, US", steps, ["outcome: {step: sale, is: refused}"], more=ledgers)
    result = ipchain.run(ipchain.load_text(text), keep_messages=False)

    assert result.verdict == "holds"
    assert "Madrid Protocol Art. 9" in result.answer.steps[-1].became.en


GRANTED = [filed("EP", kind="patent"), "jump: 2028-03-07", act("grant", office="EP")]


def test_the_epo_records_licences_pledges_and_seizures_until_the_grant():
    dealings = [licence("EP", office="EP"), act("pledge", "from: a, to: k", "EP"), act("seize", "by: v", "EP")]
    holds("EP", [GRANTED[0], *dealings])
    holds("EP", [*GRANTED, *(f"{step} => recordal-too-late" for step in dealings)])


def test_the_epo_records_assignments_until_opposition_has_ended():
    resale = sale("EP", parties="from: b, to: a") + " => recordal-too-late"
    holds("EP", [*GRANTED, "jump: 2028-12-07", sale("EP"), "jump: 2028-12-08", resale])
    opposed = [act("oppose", "by: k", "EP"), "jump: 2030-01-08", sale("EP"), act("decide", "upheld: no", "EP")]
    holds("EP", [*GRANTED, *opposed, resale])


@pytest.mark.slow
def test_the_second_reading_finds_a_sale_that_a_designated_office_records(monkeypatch):
    steps = [*international(), sale("US")]
    assert list_alarms("IB, DE, US", steps) == ""
    monkeypatch.setattr(dealing, "check_change_of_holder", lambda *_: None)
    assert "only-at-wipo" in list_alarms("IB, DE, US", steps)


@pytest.mark.slow
def test_the_second_reading_finds_a_pledge_that_the_epo_records_after_the_grant(monkeypatch):
    steps = [*GRANTED, act("pledge", "from: a, to: k", "EP")]
    assert list_alarms("EP", steps) == ""
    monkeypatch.setattr(interests, "check_register_open", lambda *_: None)
    assert "recordal-too-late" in list_alarms("EP", steps)
