"""The question `portfolio`: what a party owns, what may be its own, and what is doubtful."""

import csv
import json
import re
from functools import partial
from unittest.mock import patch

import pytest

import ipchain
from ipchain.api.result import reading_of
from ipchain.cli.app import main
from ipchain.problems import ScenarioError
from tests.support.scenario.portfolios import find_disagreements

pytestmark = pytest.mark.slow

MUELLER = "Müller Foods GmbH"
HEADER = "Application number,Mark,Status,Filing date,Registration date,Expiry date,Owner,Owner country,Nice classes"
THREE_SPELLINGS = {
    "MT": [(101, MUELLER, "DE"), (102, MUELLER, "DE")],
    "EE": [(201, "MUELLER FOODS GMBH", "DE"), (202, "Drumil Tools", "EE")],
    "LT": [(301, "Mueller Foods, GmbH", "DE"), (302, MUELLER, "AT")],
}
EXPECTED = {"owned": ["MT-101", "MT-102", "LT-302"], "matched": ["EE-201", "LT-301"], "doubtful": ["LT-302"]}


@pytest.fixture
def write(tmp_path, monkeypatch):
    """Write a scenario with these records, each as number, owner and country."""
    monkeypatch.chdir(tmp_path)

    def write_scenario(records, more="", *, name=MUELLER, home="DE", holdings=""):
        for office, rows in records.items():
            with (tmp_path / f"{office}.csv").open("w", encoding="utf-8", newline="") as file:
                writer = csv.writer(file)
                writer.writerow(HEADER.split(","))
                for number, owner, country in rows:
                    dates = ("2019-02-07", "2019-08-19", "2029-02-07")
                    writer.writerow((number, f"KELVA {number}", "Registered", *dates, owner, country, "29;30"))
        mueller = json.dumps({"name": name, "home": home} if home else {"name": name}, ensure_ascii=False)
        holdings = holdings or f"holdings: {json.dumps({office: f'{office}.csv' for office in records})}"
        path = tmp_path / "story.ipchain.yaml"
        text = "ipchain: 1\ntitle: What does it own?\ncalendar: 2026-03-02\noffices: [MT, EE, LT]\n"
        text += f"parties: {{mueller: {mueller}, bob: {{}}}}\nask: {{portfolio: mueller}}\n{more}\n{holdings}\n"
        path.write_text(text, "utf-8")
        return path

    return write_scenario


def ask(path):
    return ipchain.run(ipchain.load(path)).answer.questions[0]


def test_three_spellings_on_the_terminal_the_page_and_in_a_stored_run(write, capsys):
    path = write(THREE_SPELLINGS)
    assert main(["run", str(path)]) == 0
    output = capsys.readouterr().out
    rows = [line.split()[:2] for line in output.splitlines() if re.match(r" *(owned|doubtful|matched)  .*KELVA", line)]
    assert "MT-101 KELVA" in " ".join(output.split())
    assert rows == [
        ["owned", "MT-101"], ["owned", "MT-102"], ["doubtful", "LT-302"], ["matched", "EE-201"], ["matched", "LT-301"],
    ]  # fmt: skip

    folder = path.with_name("runs") / "story-1"
    assert json.loads((folder / "summary.json").read_bytes())["answer"]["questions"][0]["value"] == EXPECTED
    page = (folder / "report.html").read_text("utf-8").partition('class="portfolio"')[2].partition("</details>")[0]
    assert all(text in page for text in ("KELVA 302", "Mueller Foods, GmbH", "owners: {"))
    assert "```text\nholdings:\n  MT:\n" in (folder / "summary.md").read_text("utf-8")

    for file in path.parent.glob("*.csv"):
        file.unlink()
    for party in ("mueller", MUELLER):
        assert main(["ask", "latest", "portfolio", party, "--json"]) == 0
        assert json.loads(capsys.readouterr().out)["value"] == EXPECTED
    assert main(["ask", "latest", "portfolio", "Drumil Tools", "--lang", "zh"]) == 0
    assert "拥有  EE-202" in capsys.readouterr().out
    assert main(["ask", "latest", "portfolio", "Drumil Tool"]) == 2
    assert "Drumil Tools" in capsys.readouterr().err


@pytest.mark.sampled_in_ci(4)
@pytest.mark.parametrize(
    ("name", "spelling", "source"),
    [
        ('O\'Neil & "Sons": #1 <b>[x]</b> {y}', "ONEIL 'SONS' #1: <B> {X} B Y", ""),
        (MUELLER, "Муллер Foods GmbH", ""),
        (MUELLER, "Drumil Tools; MUELLER FOODS", ""),
        (MUELLER, "Mueller Foods GmbH\u200e", ""),
        (MUELLER, "Mueller Foods GmbH, Hafenweg 12, 20457 Hamburg", "owner_address: yes"),
        (MUELLER, "MF", "owners: {MF: [Mueller Foods]}"),
        (MUELLER, "", "owner: Mueller Foods"),
        (MUELLER, "Mueller Foods, GmbH", ""),
    ],
)
def test_the_printed_holdings_load_and_unite_the_matches(write, capsys, name, spelling, source):
    records = {"MT": [(101, name, "DE")], "EE": [(201, spelling, "DE"), (202, "Zimgra Print", "EE")]}
    holdings = f"holdings: {{MT: MT.csv, EE: {{files: EE.csv, {source}}}}}"
    assert main(["run", str(write(records, name=name, holdings=holdings))]) == 0
    lines = capsys.readouterr().out.splitlines()
    block = lines[lines.index("holdings:") :]
    block = block[: block.index("")]

    result = ipchain.run(ipchain.load(write(records, name=name, holdings="\n".join(block))))
    (answer,) = result.answer.questions
    assert answer.value == {"owned": ["MT-101", "EE-201"], "matched": [], "doubtful": []}
    assert not answer.holdings_yaml
    assert ("Drumil" in spelling) == any(row.share == "1/2" for row in answer.portfolio)


@pytest.mark.parametrize(
    ("home", "matched", "doubtful"),
    [
        ("DE", [2, 4, 7], [8, 9]),
        ("EM", [2, 3, 4, 7], [9]),
        ("CH", [4], [1, 8]),
        ("", [2, 3, 4, 7], []),
    ],
)
def test_countries_and_legal_forms(write, home, matched, doubtful):
    rows = [
        (1, MUELLER, "Germany"),
        (2, "Mueller Foods", "DE"),
        (3, "Mueller Foods", "AT"),
        (4, "Foods Mueller", ""),
        (5, "Müller Foods AG", "DE"),
        (6, f"Zimgra Print; {MUELLER}", "US"),
        (7, "Zimgra Print; Mueller Foods", "US"),
        (8, MUELLER, "AT"),
        (9, MUELLER, "CH"),
    ]
    expected = {"owned": [1, 6, 8, 9], "matched": matched, "doubtful": doubtful}
    value = ask(write({"MT": rows}, home=home)).value
    assert value == {group: [f"MT-{number}" for number in numbers] for group, numbers in expected.items()}


def test_sales_ends_dates_and_reruns(write):
    steps = """steps:
      - {id: part, at: 2026-06-01, assign: {right: LT-302, at_office: LT, from: mueller, to: bob, part_of: [29]}}
      - {id: sale, at: 2026-07-01, assign: {right: "101", at_office: MT, from: mueller, to: bob}}
      - {id: end, at: 2026-08-03, surrender: {right: MT-102, at_office: MT}}
    """
    result = ipchain.run(ipchain.load(write(THREE_SPELLINGS, steps)))
    portfolio = partial(result.ask, "portfolio")

    assert portfolio("mueller").value == EXPECTED | {"owned": ["LT-302"]}
    assert portfolio("bob").value == {"owned": ["101", "LT-302/2"], "matched": [], "doubtful": []}
    assert [row.classes for row in portfolio("bob").portfolio] == [(29, 30), (29,)]
    assert portfolio("bob", at_office="LT").value["owned"] == ["LT-302/2"]
    assert portfolio("mueller", as_of="2026-06-30").value["owned"] == ["101", "MT-102", "LT-302"]
    assert portfolio("mueller", as_of="2031-01-01").value == {"owned": [], "matched": [], "doubtful": []}
    causes = {cause.change: cause for cause in portfolio("bob", why=True).but_for}
    assert (causes["sale"].finding, causes["sale"].value["owned"]) == ("decides", ["LT-302/2"])
    deciding_steps = {cause.change for cause in portfolio("mueller", why=True).but_for if cause.finding == "decides"}
    assert deciding_steps == {"sale", "end"}
    assert not list(find_disagreements(reading_of(result)[1]))


def test_no_owners_lines_for_a_plain_table_that_is_known_by_its_header(write, capsys):
    write(THREE_SPELLINGS)
    assert main(["import", "EE.csv", "--office", "EE", "--calendar", "2026-03-02", "--write-table", "table.csv"]) == 0
    path = write(THREE_SPELLINGS, holdings="holdings: {MT: MT.csv, EE: table.csv}")
    assert main(["run", str(path)]) == 0
    capsys.readouterr()
    assert main(["ask", "latest", "portfolio", "mueller", "--json"]) == 0
    answer = json.loads(capsys.readouterr().out)
    assert (answer["value"]["matched"], answer["holdings_yaml"]) == (["EE-201"], "")


def test_pasting_takes_no_right_from_a_namesake_or_from_another_party(write):
    records = {
        "MT": [(101, "Mueller Foods", "DE"), (102, "Mueller Foods", "AT")],
        "EE": [(201, "Mueller Foods", "DE"), (202, "Bob", "DE")],
    }
    assert ask(write(records, holdings=ask(write(records)).holdings_yaml)).value["owned"] == ["EE-201"]
    answer = ask(write(records, name="Bob GmbH"))
    assert (answer.value["matched"], answer.holdings_yaml) == (["EE-202"], "")


def test_a_part_of_an_imported_right_is_sold_and_bought_back(write):
    steps = """steps:
      - {at: 2026-06-01, assign: {right: MT-101, at_office: MT, from: mueller, to: bob, part_of: [29]}}
      - {at: 2026-07-01, assign: {right: MT-101/2, at_office: MT, from: bob, to: mueller}}
    """
    assert ask(write(THREE_SPELLINGS, steps)).value["owned"] == ["MT-101", "MT-101/2", "MT-102", "LT-302"]
    with pytest.raises(ScenarioError, match="there is no right 'MT-102/2'"):
        ipchain.load(write(THREE_SPELLINGS, steps.replace("MT-101/2", "MT-102/2")))


def test_the_calendar_waits_for_the_imports_of_every_ledger(write):
    records = {"MT": [(101, MUELLER, "DE")], "EE": [(201, MUELLER, "DE")]}
    more = """ledgers: {one: {offices: [MT]}, two: {offices: [EE, LT]}}
steps: [{at: 2026-07-01, assign: {right: MT-101, at_office: MT, from: mueller, to: bob}}]"""
    result = ipchain.run(ipchain.load(write(records, more)))
    assert result.ask("portfolio", "mueller", as_of="2026-05-01").value["owned"] == ["MT-101", "EE-201"]
    assert result.ask("portfolio", "mueller").value["owned"] == ["EE-201"]


def test_separate_registers_each_have_their_own_owner():
    nova = {"right": "nova", "at_office": "EM"}
    steps = [
        {"register": nova | {"kind": "trade-mark", "owner": "Ann", "nice_classes": [9]}},
        {"extend": nova | {"to": ["JP"], "route": "direct"}},
        {"assign": nova | {"from": "Ann", "to": "Bob"}},
    ]
    scenario = {"offices": ["EM", "GB", "JP"], "parties": ["Ann", "Bob"], "registers": "separate", "steps": steps}
    result = ipchain.run(ipchain.load(scenario))
    offices = {party: [row.offices for row in result.ask("portfolio", party).portfolio] for party in ("Ann", "Bob")}
    assert offices == {"Ann": [("JP",)], "Bob": [("EM",)]}


REGISTRY = """
ipchain: 1
title: What does a wrong match do?
duration: 1 min
offices: [EM, DE, JP, GB]
parties: [Ann, Namesake, Branch, Other]
ledgers:
  marks: {offices: [EM, DE, JP], consensus: raft}
  registry: {offices: [EM, DE, GB], consensus: raft, role: registry}
links: [{id: link, between: [registry, marks]}]
steps:
  - {id: own, at: 5 s, enrol: {party: Ann, at_office: EM, name: Alder GmbH, country: DE}}
  - {id: wrong, enrol: {party: Namesake, at_office: DE, name: ALDER, country: DE}}
  - {id: missed, enrol: {party: Branch, at_office: GB, name: AG Nord, country: DE}}
  - {merge: {enrolments: [own, missed], at_office: EM}}
  - {id: merged, merge: {enrolments: [own, missed], at_office: DE}}
  - {split: {enrolments: [wrong], at_office: EM}}
  - {id: split, split: {enrolments: [wrong], at_office: DE}}
  - {register: {right: a, kind: patent, at_office: JP, owner: Ann}}
  - {register: {right: n, kind: patent, at_office: JP, owner: Namesake}}
  - {register: {right: b, kind: patent, at_office: JP, owner: Branch}}
ask: {portfolio: Ann, but_for: [merged, split]}
"""


def test_with_a_registry_matches_follow_its_identifiers():
    result = ipchain.run(ipchain.load_text(REGISTRY, "registry"))
    (answer,) = result.answer.questions

    assert (answer.value, answer.holdings_yaml) == ({"owned": ["a"], "matched": ["b"], "doubtful": []}, "")
    reruns = [(cause.finding, cause.value["matched"]) for cause in answer.but_for]
    assert reruns == [("decides", []), ("decides", ["b", "n"])]
    assert result.ask("portfolio", "Namesake").value["matched"] == []
    assert "no identifier" in result.ask("portfolio", "Other").because[1].en


def test_the_comparison_finds_a_portfolio_that_keeps_ended_rights():
    result = ipchain.run("office-joins")
    with patch("ipchain.simulator.facts.portfolios.Phase", ENDED=None):
        assert "Drumil Tools" in find_disagreements(reading_of(result)[1])
