"""Registers leave as ST.96 and come back. `tests/campaigns/st96_schema.py` holds the same files against the schema."""

import json
import re
from collections import Counter
from datetime import date

import pytest
from msgspec.structs import replace

import ipchain
from ipchain.api.export import export, table
from ipchain.cli.app import main
from ipchain.register_files import st96
from ipchain.register_files.reading import read_register
from ipchain.register_files.records import Hints
from ipchain.register_files.st96 import export_st96
from ipchain.rights.actions import Challenge, Decide, Holding, Import, Oppose, Particulars, Pledge, encode_action
from ipchain.rights.legal_effects.extracts import list_extracts
from ipchain.rights.office_law.law import build_office_law, build_office_laws
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.rights.periods_harness import POST, consortium
from tests.support.rights.rights_harness import RightsHarness, filing, licence, profile
from tests.support.rights.st96_round_trip import drawn_story, round_trip
from tests.support.wording.sentences import mentions


def trip(harness):
    day = max(harness.today, harness.registers.today)
    return round_trip(
        list(harness.registers.build_extracts(harness.profiles, day)), day, {}, build_office_laws(harness.profiles)
    )


@pytest.mark.slow
def test_drawn_registers_come_back_equal_but_for_what_is_listed():
    met = Counter()
    for seed in range(25):
        _, wrong, seen = trip(drawn_story(seed))
        assert wrong == [], seed
        met += seen
    assert {"design", "patent", "utility-model", "licences", "pledges", "priority", "basic mark", "shares"} <= set(met)


@pytest.mark.slow
def test_extracts_say_what_queries_say():
    for seed in range(10):
        registers = (harness := drawn_story(seed)).registers
        day = max(harness.today, registers.today)
        extracts = list(registers.build_extracts(harness.profiles, day))
        for name in registers.list_right_ids():
            view, own = registers.build_view(name, day), [one for one in extracts if one.right == name]
            assert [(one.office, one.state, one.owners) for one in own] == [(*it, view.owners) for it in view.statuses]
            running = {it.licensee for one in own for it, ended_on in one.licences if not ended_on}
            assert running == set(view.licensees), (seed, name)
            assert {it for one in own for it in one.interests} == {it for it, _ in view.interests}


@pytest.fixture
def licensed():
    harness = consortium()
    harness.must("DE", filing("a-b"))
    harness.must("DE", licence("aurora", "cirrus", ("DE",), exclusive=True, right="a-b", goods=(29,)))
    harness.must("DE", Pledge("a-b", "aurora", "bank"))
    return harness


@pytest.mark.parametrize(
    ("planted", "field"),
    [((">Exclusive<", ">NonExclusive<"), "licences"), (("Security interest", "LOR"), "pledges"),
     (("2036", "2037"), "end")],
)  # fmt: skip
def test_a_planted_mistake_of_the_writer_is_seen(licensed, planted, field, monkeypatch):
    leaf = st96._leaf
    monkeypatch.setattr(st96, "_leaf", lambda tag, value: leaf(tag, value).replace(*planted))
    assert [line.split()[2] for line in trip(licensed)[1]] == [field]


def test_names_that_read_alike_and_control_characters_give_a_sound_file(licensed):
    licensed.must("DE", filing("a/b", words="bell\a"))
    (file,), wrong, seen = trip(licensed)
    assert (file.name, wrong, seen["characters"]) == ("DE-trade-mark.xml", [], 1)


def test_extracts_show_the_registers_as_they_were_when_they_were_asked_for(licensed):
    extracts = licensed.registers.build_extracts(("DE",), licensed.today)
    licensed.must("DE", filing("later"))
    (one,) = extracts
    assert (one.right, one.state, one.classes, one.last_day) == ("a-b", "registered", (29, 30), date(2036, 1, 13))


def status_in(content):
    return tuple(re.findall(r"<tmk:MarkCurrentStatus(?:Code|Date)>([^<]*)", content.decode()))


@pytest.mark.parametrize(
    ("grounds", "status"),
    [(("invalidity",), "Invalidity proceeding pending"), (("non-use",), "Revocation proceeding pending"),
     (("opposition",), "Opposition pending"), (("opposition", "non-use"), "Revocation proceeding pending")],
)  # fmt: skip
def test_a_registered_mark_has_the_status_of_its_challenge_until_that_is_decided(licensed, grounds, status):
    licensed.today = date(2026, 2, 3)
    for ground in grounds:
        licensed.must("DE", Challenge("a-b", "rival", ground))
    (file,), wrong, seen = trip(licensed)
    assert (status_in(file.content), wrong, seen["unknown-ground"]) == ((status, "2026-02-03"), [], 0)
    for _ in grounds:
        licensed.must("DE", Decide("a-b", False, ""))
    assert status_in(trip(licensed)[0][0].content)[0] == "Registration published"


def test_an_opposition_under_an_earlier_law_is_still_called_one():
    harness = RightsHarness(profile("DE", POST).under("2026-12"))  # as in a stored ledger
    harness.file("DE")
    harness.must("DE", Oppose("mark", "rival", ""))
    assert not harness.registers.right("mark").items.challenges
    assert status_in(trip(harness)[0][0].content)[0] == "Opposition pending"


def test_an_imported_mark_under_attack_is_not_called_opposed_and_has_its_classes_in_both_places(tmp_path):
    (tmp_path / "a.csv").write_text(
        "Number,Status,Filed,Registration date,Expires,Owner,Classes\n"
        "99001/2019,Cancellation pending,2019-01-02,2019-06-01,2029-01-02,Drumil Tools,7;9\n"
    )
    story = "ipchain: 1\ntitle: A\ncalendar: 2026-03-23\nduration: 20 s\noffices: [CH, EE, LT]\nholdings: {CH: a.csv}"
    (tmp_path / "a.ipchain.yaml").write_text(story)
    (path,), notes = export(ipchain.run(tmp_path / "a.ipchain.yaml"), tmp_path / "out", to="st96")
    assert status_in(path.read_bytes())[0] == "Invalidity proceeding pending"
    assert st96.NOT_CARRIED["unknown-ground"] in notes[0]
    for bag in ("GoodsServicesClassificationBag", "ClassDescriptionBag"):
        assert re.findall(r"<tmk:ClassNumber>(\d+)", path.read_text().split(bag)[1]) == ["7", "9"]


HOLDING = Holding("a", "trade-mark", "1", "registered", ("ann",), "", (), 735_000, 0, 0, 0, (), ())


def test_an_import_without_particulars_keeps_its_bytes():
    assert encode_action(Import((HOLDING,)))[1].startswith(b"\x92\x55\x91")


@pytest.mark.parametrize(
    ("changed", "reason"),
    [({"priority_date": -1}, "date-impossible"), ({"basic_mark": "a"}, "route-not-offered"),
     ({"licence_goods": ((46,),)}, "class-unknown")],
)  # fmt: skip
def test_impossible_particulars_are_refused(changed, reason):
    assert consortium().refused("DE", Import((HOLDING,), (replace(Particulars("a"), **changed),))) == reason


FIRST = """\
ipchain: 1
title: A mark goes abroad
calendar: 2026-01-13
duration: 2 min
offices: {DE: {}, JP: {}, QM: {name: Meridia, near: DE}}
parties:
  ann: {name: Ann & Co, home: DE}
  ben: {name: Ben, home: JP}
  bank: {name: Bank, home: DE}
steps:
  - {at: 5 s, register: {right: first, kind: trade-mark, at_office: QM, owner: ann, words: Nova, nice_classes: [9, 25]}}
  - {jump: 1 month}
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: ann, words: Nova, nice_classes: [9, 25],
               number: "301", priority_of: first}
  - extend: {right: nova, at_office: DE, to: [JP]}
  - license: {right: nova, at_office: DE, from: ann, to: ben, territory: [DE], part_of: [9]}
  - pledge: {right: nova, at_office: DE, from: ann, to: bank}
"""
SECOND = """\
ipchain: 1
title: The exported registers go on
calendar: 2026-06-01
duration: 1 min
offices: [DE, JP, EM]
parties:
  ann: {name: Ann & Co, home: DE}
  bank: {name: Bank, home: DE}
  ben: {name: Ben, home: JP}
holdings: {DE: out/DE-trade-mark.xml, JP: out/JP-trade-mark.xml}
steps:
  - {at: 20 s, query: {right: DE-301, at_office: EM}}
"""


@pytest.fixture
def exported(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "first.ipchain.yaml").write_text(FIRST)
    result = ipchain.run("first.ipchain.yaml")
    return result, export(result, "out", to="st96")


@pytest.mark.slow
def test_the_command_writes_what_python_writes(exported, tmp_path, capsys):
    result, (paths, notes) = exported
    assert [path.name for path in paths] == [f"{office}-trade-mark.xml" for office in ("DE", "JP", "QM")]
    assert mentions(notes[0], "2 rights", st96.NOT_CARRIED["invented-office"])
    assert "XX" in notes[0]
    assert main(["export", str(result.save()), "--to", "st96", "--out", "again"]) == 0
    assert notes[0] in capsys.readouterr().out
    assert all(path.read_bytes() == (tmp_path / "again" / path.name).read_bytes() for path in paths)
    assert main(["import", "out/DE-trade-mark.xml", "--office", "DE", "--calendar", "2026-06-01", "--json"]) == 0
    assert json.loads(capsys.readouterr().out)["taken"][0]["owners"] == ["Ann & Co"]
    assert table(result, "rights")["basic_mark"] == ("", "", "DE 301")
    assert [(row["licensee"], row["classes"]) for row in table(result, "licences")] == [("Ben", "9")]
    interests = table(result, "interests")
    assert [(row["office"], row["sort"], row["holder"]) for row in interests] == [("DE", "pledge", "Bank")]


@pytest.mark.slow
@pytest.mark.usefixtures("exported")
def test_priorities_pledges_and_basic_marks_count_in_the_next_scenario(tmp_path):
    more = """\
  - {id: gone, surrender: {right: DE-301, at_office: DE, consent: [bank, ben]}}
expect:
  - priority_date: {right: DE-301, day: 2026-01-13}
  - at_end: {right: JP-NOVA, status: cancelled, at_offices: [JP]}
"""
    (tmp_path / "second.ipchain.yaml").write_text(SECOND)
    kept = ipchain.run("second.ipchain.yaml")
    kept.assert_holds()
    assert (table(kept, "interests")["holder"], table(kept, "licences")["classes"]) == (("Bank",), ("9",))
    assert "Bank" in kept.report().html
    assert main(["export", str(kept.save()), "--to", "st96", "--out", "again"]) == 0
    assert all(part in (tmp_path / "again/DE-trade-mark.xml").read_text() for part in (">Bank<", ">2026-01-13<"))
    (tmp_path / "second.ipchain.yaml").write_text(SECOND + more)
    fallen = ipchain.run("second.ipchain.yaml")
    fallen.assert_holds()
    assert fallen.report().html


@pytest.mark.slow
def test_an_export_gives_the_date_of_expiry_that_an_import_reads():
    filing = {"right": "m", "kind": "trade-mark", "at_office": "DE", "owner": "a", "words": "M", "nice_classes": [9]}
    scenario = {"ipchain": 1, "title": "Expiry", "consensus": "hub", "offices": ["DE"]}
    steps = [{"register": filing}, {"jump": "2 years"}]
    run = RunFacts(ipchain.run({**scenario, "parties": {"a": {"name": "A", "home": "DE"}}, "steps": steps})._played)
    right = run.law.state.rights["m"]
    office_law = build_office_law(run.all_profiles["DE"].legal)

    (extract,) = list_extracts({"m": right}, {"DE": office_law}, run.end_date, {})
    (file,) = export_st96([extract], run.end_date, {}).files
    (record,) = read_register(((file.name, file.content),), Hints(), office_law, run.end_date, office="DE").imported
    assert office_law.kinds[right.kind].from_stated_expiry(record.expires) == right.parts[0].expires_on
