"""The key `assume`: which facts it changes, its errors, and how a run under it answers."""

import json
import re
import shutil
import textwrap

import pytest

import ipchain
from ipchain.cli.app import main
from ipchain.errors import UsageError
from ipchain.node.keys.consortium import parse_consortium
from ipchain.problems import ScenarioError
from ipchain.rights.office_law.legal_profile import Confidence, Effect, Kind
from ipchain.scenario.completing.assumption_names import state_fact
from ipchain.scenario.completing.law_points import find_law_point
from ipchain.scenario.data.office_law import ALL_FACT_PATHS
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import load, parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.unsupported import refuse_for_real_offices
from ipchain.simulator.facts.run_facts import RunFacts
from tests.support.wording.sentences import pattern, wording

MARK = "under assumed law"
CITATION = "=Act <b>Cap. 506</b>, s. 28 {x}"
HEAD = "ipchain: 1\ntitle: Assumed law\noffices: [EM, JP, CN, KE]\nparties: [acacia, borealis, vesta]\n"
STORY = """steps:
  - {id: filing, at: 5 s, register: {right: nova, kind: trade-mark, at_office: EM, owner: acacia, words: NOVA}}
  - {id: extension, extend: {right: nova, at_office: EM, to: [JP, CN, KE], route: direct}}
  - {at: 20 s, jump: 2 years}
  - {id: sale, assign: {right: nova, from: acacia, to: borealis, at_office: EM}}
duration: 40 s
"""
SHARED = "assume: {all: {ledger.counts_as_recordal: yes}}\n"
KENYA = f"""code: KE
transfer:
  effect_by_kind:
    trade-mark: {{value: constitutive, source: "{CITATION}"}}
registers:
  trade-mark:
    opposition: {{mode: pre, window: 60 days}}
    protection: {{term: 10 years, renewable: yes}}
"""


def load_text(text, *overrides):
    scenario, problems = parse(HEAD + text, "assumed", overrides=overrides)
    assert scenario is not None, problems
    return scenario


def get_law(scenario, office):
    return next(profile.legal for profile in scenario.offices if profile.code == office)


def get_effect(scenario, office, kind=Kind.TRADE_MARK):
    return get_law(scenario, office).fact("transfer.effect", kind).value


def test_an_office_overrides_a_group_which_overrides_all():
    scenario = load_text(
        "assume:\n  JP: {transfer.effect: none}\n  CN+Japan: {transfer: {effect: declaratory}}\n"
        "  all: {transfer.effect: constitutive, transfer.effect_by_kind.patent: third_party}\n"
    )

    effects = [get_effect(scenario, office) for office in ("JP", "CN", "EM")]
    assert effects == [Effect.NONE, Effect.DECLARATORY, Effect.CONSTITUTIVE]
    assert get_effect(scenario, "JP", Kind.PATENT) is Effect.NONE
    assert get_effect(scenario, "KE", Kind.PATENT) is Effect.THIRD_PARTY
    fact = get_law(scenario, "JP").fact("transfer.effect", Kind.DESIGN)
    assert (fact.confidence, fact.borrowed_from) == (Confidence.ASSUMED, None)


def test_an_office_without_a_file_is_known_kind_by_kind():
    facts = "{opposition.mode: none, protection.term: 10 years, protection.renewable: yes}"
    law = get_law(load_text(f"assume: {{KE: {{registers.trade-mark: {facts}}}}}\n"), "KE")

    assert law.knows(Kind.TRADE_MARK)
    assert Kind.PATENT in law.kinds
    assert not law.knows(Kind.PATENT)


@pytest.mark.slow
def test_overrides_and_switches_address_single_facts():
    text = "assume: {JP: {transfer: {effect: {value: none, source: Draft}}, licence.effect: none}}\n"

    changed = load_text(text, "assume.JP.transfer.effect=declaratory")
    assert [(fact.value, fact.citation) for fact in changed.assumed_facts] == [("declaratory", ""), ("none", "")]
    switched = load_text(text + STORY + "switched_off: [assume.JP.transfer.effect]\n")
    assert [fact.path for fact in switched.assumed_facts] == ["licence.effect"]
    assert not load_text(text + STORY + "switched_off: [assume]\n").is_law_assumed
    assert not load_text(text, "assume={}").is_law_assumed


@pytest.mark.sampled(7)
@pytest.mark.parametrize(
    ("text", "code", "marked", "remedy"),
    [
        ("assume: {CN+US: {transfer.effect: none}}", "E401", "CN+US", "offices here"),
        ("assume: {JP: {transfer.efect: none}}", "E205", "transfer.efect", "transfer.effect"),
        ("assume: {JP: {transfer.effect: thirdparty}}", "E205", "thirdparty", "third_party"),
        ("assume: {all: {transfer.effect: race_notice}}", "E205", "race_notice", "transfer.record_within"),
        ("assume: {EM: {registers.patent.protection.term: 9 years}}", "E205", "9 years", "opposition.mode"),
        ("assume: {KE: KE.yaml}", "E103", "KE.yaml", "name a file"),
        (
            f"{SHARED}steps: [{{at: 5 s, propose: {{at_office: EM, decision: upgrade, version: 'law {{}}'}}}}]",
            "E209",
            "'law {}'",
            "remove 'assume'",
        ),
    ],
)
def test_a_mistake_is_reported_with_its_place_and_remedy(text, code, marked, remedy):
    _, problems = parse(f"{HEAD}{text}\n", "assumed")

    (problem,) = (problem for problem in problems if problem.severity == "error")
    assert (problem.code, problem.spot.marked) == (code, marked)
    assert remedy in problem.note


@pytest.mark.slow
def test_a_cell_does_not_inherit_the_reform_of_the_baseline():
    scenario = load_text(
        "variants:\n  assume:\n    reform: {JP: {transfer.effect: none}}\n    today: {}\n"
        "compare: {axes: {assume: [reform, today]}, seeds: 1}\n" + STORY
    )
    resolved, problems = parse(dump_resolved_yaml(scenario), "assumed")

    assert resolved is not None, problems
    assert [cell.is_law_assumed for cell in load_all_cells(resolved)] == [True, False]


@pytest.mark.slow
def test_a_correction_under_law_is_marked_unless_the_office_file_states_it():
    def correct(value):
        corrections = {"JP": {"transfer.effect": [value, "Draft", "2027-01-01", "verified", ""]}}
        return load_text(f"law: '{json.dumps(corrections)}'\n")

    assert correct("declaratory").is_law_assumed
    assert not correct("constitutive").is_law_assumed


def test_real_offices_refuse_assumptions():
    with pytest.raises(UsageError, match="remove 'assume'"):
        refuse_for_real_offices(load_text(SHARED))


def test_a_consortium_file_with_assumptions_is_refused():
    scenario = textwrap.indent(dump_resolved_yaml(load_text(SHARED)), "  ")
    text = f"ipchain-consortium: 1\nnetwork: test\nepoch: 1\nmembers: {{}}\nname: assumed\nscenario: |\n{scenario}"

    with pytest.raises(ScenarioError) as caught:
        parse_consortium(text.encode(), "consortium.yaml")

    assert ("E209", "remove 'assume'") in [(problem.code, problem.note) for problem in caught.value.problems]


@pytest.mark.sampled(4)
@pytest.mark.parametrize(
    "template", ["assume: {KE: NAME}\n", STORY + "ask: {legal_effect: sale, but_for: [assume.KE=NAME]}\n"]
)
@pytest.mark.parametrize("name", ["../KE.yaml", "link.yaml", ".hidden.yaml", "missing.yaml"])
def test_an_office_file_must_be_a_plain_file_in_the_folder_of_the_scenario(tmp_path, template, name):
    folder = tmp_path / "study"
    folder.mkdir()
    (tmp_path / "KE.yaml").write_text(KENYA)
    (folder / ".hidden.yaml").write_text(KENYA)
    (folder / "link.yaml").symlink_to(tmp_path / "KE.yaml")
    (folder / "a.yaml").write_text(HEAD + template.replace("NAME", name))

    with pytest.raises(ScenarioError) as caught:
        load(str(folder / "a.yaml"))

    assert any(name in problem.message for problem in caught.value.problems if problem.severity == "error")


@pytest.mark.parametrize(("offices", "is_valid"), [("JP", False), ("JP+CN", False), ("Kenya", True), ("JP+KE", True)])
def test_an_office_file_must_not_be_that_of_another_office(tmp_path, offices, is_valid):
    (tmp_path / "KE.yaml").write_text(KENYA)
    (tmp_path / "a.yaml").write_text(f"{HEAD}assume: {{{offices}: KE.yaml}}\n")

    if is_valid:
        assert load(str(tmp_path / "a.yaml")).is_law_assumed
        return
    with pytest.raises(ScenarioError) as caught:
        load(str(tmp_path / "a.yaml"))
    assert f"'KE.yaml' states the law of KE, not of {offices}" in [problem.message for problem in caught.value.problems]


@pytest.mark.slow
def test_every_fact_has_words_in_both_languages():
    for path in ALL_FACT_PATHS:
        point = find_law_point(path)
        statement = state_fact(path, point.values.offered[0] if point else "3 months")

        assert not re.search(r"\w[._]\w", statement), path
        assert re.search(r"[\u4e00-\u9fff]{3}", statement.text("zh")), path


def run(tmp_path, text):
    path = tmp_path / "assumed.ipchain.yaml"
    path.write_text(HEAD + text)
    return ipchain.run(str(path))


@pytest.mark.slow
def test_a_timeline_row_is_marked_once_and_has_the_law_in_a_footnote(tmp_path):
    run(tmp_path, "assume: {JP: {transfer.effect: constitutive}}\n" + STORY).save(tmp_path / "runs")

    timeline = json.loads((tmp_path / "runs/assumed-1/summary.json").read_bytes())["timeline"]
    texts = re.findall(r'"en": "(.*?)"', json.dumps(timeline))
    assert any(text.endswith(f"committed ({MARK}).") for text in texts)
    assert any(text.startswith("As of") and MARK in text for text in texts)
    assert [text for text in texts if text.count("(as of") > 1 or text.count(MARK) > 1] == []


@pytest.mark.slow
def test_the_shared_entry_ranks_as_an_own_recordal(tmp_path):
    rival = "  - {id: rival, assign: {right: nova, from: acacia, to: vesta, at_office: JP, signed: 2027-06-01}}\n"
    story = STORY.replace("duration", f"{rival}duration") + "ask: {owner: {right: nova, at_office: JP}}\n"

    today = run(tmp_path, story).answer.questions[0]
    reformed = run(tmp_path, SHARED + story).answer.questions[0]

    assert "acacia" in today.answer.en.lower()
    assert MARK not in today.answer.en
    owner = wording("ask.full-owner-alike", owners="borealis", owner_count=1, right="NOVA", where=" in Japan")
    assert reformed.answer.en.startswith(owner)


@pytest.mark.slow
def test_a_shared_entry_does_no_more_than_an_own_recordal(tmp_path):
    licence = "  - {id: licence, license: {right: nova, from: borealis, to: vesta, at_office: EM, territory: [CN]}}\n"
    story = STORY.replace("duration", f"{licence}duration")
    question = "ask: {legal_effect: licence, but_for: [assume.CN.licence.recordable=no]}\n"

    (asked,) = run(tmp_path, SHARED + story + question).answer.questions

    assert asked.value == {"CN": "in-effect"}
    assert asked.but_for[0].value == {"CN": "unknown"}


@pytest.mark.slow
def test_every_output_is_marked_and_the_office_file_travels(tmp_path, monkeypatch, capsys):
    def command(*words):
        assert main(list(words)) in {0, 1}, capsys.readouterr()
        return capsys.readouterr().out

    monkeypatch.chdir(tmp_path)
    (tmp_path / "KE.yaml").write_text(KENYA)
    (tmp_path / "a.yaml").write_text(
        f"{HEAD}{STORY}assume: {{all: {{ledger.counts_as_recordal: yes}}, KE: KE.yaml}}\n"
        'ask: {legal_effect: sale, but_for: ["assume={}"]}\n'
    )

    terminal = command("run", "a.yaml", "--junit", "junit.xml")
    assert wording("assumed.marked", what="?") in terminal
    assert terminal.count(wording("case-note.assumed") + ")") > 2, "the values are marked too"
    rerun = terminal.partition(wording("assumed.without"))[2]
    assert wording("case-note.in-places", places="Japan and China", what=wording("case-note.no")) in rerun
    rule = wording("law-statements.transfer-effect", value=wording("law-values.effect-constitutive"))
    fact = wording("law-statements.of-kind", kind="trade mark", what=rule)
    assert pattern("assumed.ground-citing", fact=fact, text=CITATION).search(terminal)
    assert wording("law-statements.ledger-counts_as_recordal", value=wording("law-values.counts-yes")) in terminal
    assert MARK in command("run", "a.yaml", "-q")

    (tmp_path / "KE.yaml").unlink()
    folder = shutil.copytree("runs/a-1", "elsewhere")
    assert pattern("assumed.marked", "zh").search(command("ask", folder, "status", "nova", "--lang", "zh"))
    command("export", folder, "--out", "tables")
    command("export", folder, "--to", "st96", "--out", "tables")
    assert MARK in command("certify", folder, "--right", "nova", "--out", "certificates")
    files = ("summary.json", "summary.md", "report.html", "ledger/EM.jsonl")
    for name in ("junit.xml", "tables/rights.csv", "tables/KE-trade-mark.xml", *(f"elsewhere/{f}" for f in files)):
        assert MARK in (tmp_path / name).read_text(), name
    page = (tmp_path / "elsewhere/report.html").read_text()
    assert "&lt;b&gt;Cap. 506" in page
    assert "<b>Cap. 506" not in page


@pytest.mark.slow
def test_a_comparison_is_marked_if_any_cell_assumes_law(tmp_path, monkeypatch, capsys):
    monkeypatch.chdir(tmp_path)
    (tmp_path / "a.yaml").write_text(
        f"{HEAD}{STORY}variants:\n  assume:\n    today: {{}}\n    reform: {{JP: {{transfer.effect: none}}}}\n"
        "compare: {axes: {assume: [today, reform]}, seeds: 1}\n"
    )

    assert main(["run", "a.yaml", "--jobs", "1"]) == 0

    assert MARK in capsys.readouterr().out
    folder = tmp_path / "runs/a"
    for name in ("report.html", "summary.json", "summary.md", "junit.xml", "data/runs.csv"):
        assert MARK in (folder / name).read_text(), name
    rows = (folder / "data/runs.csv").read_text().splitlines()[1:]
    assert {row.partition(",")[0]: MARK in row for row in rows} == {"today": False, "reform": True}


@pytest.mark.slow
def test_a_mark_that_was_imported_as_expired_is_restored_where_its_law_is_not_known(tmp_path):
    (tmp_path / "marks.csv").write_text(
        "number,mark,owner,classes,filing date,expiry date,status\n7,NOVA,Acacia,9,2010-03-01,2020-03-01,expired\n"
    )
    story = "holdings: {KE: marks.csv}\nsteps: [{id: back, at: 5 s, restore: {right: KE-7, at_office: KE}}]\n"
    checks = "expect: [{outcome: {step: back, is: committed}}, {at_end: {right: KE-7, status: registered}}]\n"

    result = run(tmp_path, story + checks)

    (extract,) = RunFacts(result._played).law.registers.extracts
    assert (extract.state, extract.unknown_reason) == ("registered", "status-unknown")
    assert [row["verdict"] for row in result.expectations][:2] == ["holds", "not-tested"]
