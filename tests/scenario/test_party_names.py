"""A file may call a party by its name, and no correction replaces a name by a position."""

from unicodedata import normalize

import pytest

from ipchain.cli.app import main
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import load, parse
from ipchain.scenario.loading.cells import load_all_cells
from ipchain.scenario.loading.questions import build_question

pytestmark = pytest.mark.slow

SALE = """\
ipchain: 1
offices: [DE]
parties: [SELLER, BUYER]
steps:
  - register: {right: nova, kind: trade-mark, at_office: DE, owner: SELLER}
  - {id: sale, assign: {right: nova, at_office: DE, from: SELLER, to: BUYER}}
expect:
  - at_end: {right: nova, owner: BUYER, licensees: []}
"""
PAIRS = [
    ("Müller", "Dupré"),
    ("华为", "小米"),
    ("삼성", "현대"),
    ("Иванов", "Петров"),
    ("Acme Ltd", "Acme Ltd."),
    ("Émile", "ÉMILE"),
]


def format_sale(seller="Müller", buyer="Dupré"):
    return SALE.replace("SELLER", seller).replace("BUYER", buyer)


def name_buyer(scenario):
    return {party.id: party.name for party in scenario.parties}[scenario.steps[1].act.assignee]


@pytest.fixture
def fix(tmp_path):
    def fix_text(text):
        file = tmp_path / "sale.ipchain.yaml"
        file.write_text(text, encoding="utf-8")
        main(["check", "--fix", "-q", str(file)])
        return file.read_text(encoding="utf-8")

    return fix_text


@pytest.mark.sampled_in_ci(3)
@pytest.mark.parametrize(("seller", "buyer"), PAIRS)
def test_a_declared_name_gets_no_warning_and_no_rewriting_and_survives_a_new_order(fix, seller, buyer):
    text = format_sale(seller, buyer)
    scenario, problems = parse(fix(text).replace(f"[{seller}, {buyer}]", f"[Åberg, {buyer}, {seller}]"), "x")

    assert fix(text) == text
    assert (name_buyer(scenario), problems) == (buyer, ())


def test_a_name_without_its_accents_is_not_declared_as_another_party(fix):
    text = format_sale(buyer="Société Générale").replace("to: Société Générale", "to: Societe Generale")
    _, (error,) = parse(text, "x")

    assert "Société Générale" in error.note
    assert "parties: [Müller, Société Générale]" in fix(text)


def test_a_name_may_be_composed_in_another_way():
    text = format_sale().replace("to: Dupré", normalize("NFD", "to: Dupré"))
    scenario, problems = parse(text, "x")

    assert (name_buyer(scenario), problems) == ("Dupré", ())


@pytest.mark.parametrize(
    ("right", "wrong"),
    [
        ("to: Dupré", "to: dupré"),
        ("to: Dupré", "to: Dupre"),
        ("to: Dupré", "to: party-2"),
        ("licensees: [Müller, Dupré]", 'licensees: "Müller, Dupré"'),
    ],
)
def test_a_correction_writes_the_name(fix, right, wrong):
    text = format_sale().replace("licensees: []", "licensees: [Müller, Dupré]")

    assert fix(text.replace(right, wrong)).replace('"', "") == text


def test_a_resolved_file_keeps_its_numbered_ids():
    resolved = dump_resolved_yaml(parse(format_sale(), "x")[0])
    scenario, problems = parse(resolved, "x")

    assert "to: party-2" in resolved
    assert (name_buyer(scenario), problems) == ("Dupré", ())


def test_a_name_means_the_same_party_in_every_variant():
    variants = "variants: {parties: {a: [Müller, Dupré], b: [Åberg, Dupré, Müller]}}\ncompare: {seeds: 1}\n"
    scenario, problems = parse(format_sale().replace("parties: [Müller, Dupré]\n", variants), "x")
    assert scenario is not None, problems

    assert [name_buyer(cell) for cell in load_all_cells(scenario)] == ["Dupré", "Dupré"]


def test_an_extending_file_uses_the_names_of_its_base(tmp_path):
    (tmp_path / "base.ipchain.yaml").write_text(format_sale(), encoding="utf-8")
    child = tmp_path / "child.ipchain.yaml"
    text = "ipchain: 1\nextends: base.ipchain.yaml\nparties: [Åberg]\nsteps: [{id: sale, assign: {to: Åberg}}]\n"
    child.write_text(text, encoding="utf-8")

    assert (name_buyer(load(child)), load(child).warnings) == ("Åberg", ())


def test_an_override_and_a_question_use_names():
    scenario, problems = parse(format_sale(), "x", overrides=["parties.Dupré.home=DE"])
    assert scenario is not None, problems

    assert [(party.name, party.home) for party in scenario.parties] == [("Müller", None), ("Dupré", "DE")]
    assert build_question({"portfolio": {"party": "Dupré"}}, scenario).party == "party-2"


def test_a_fault_is_not_moved_if_that_would_renumber_one_that_the_file_names(fix):
    text = format_sale().replace("expect:\n", "  - {at: 9 s, for: 1 s, pause: DE}\nexpect:\n")
    text += "faults:\n  - {at: 20 s, for: 1 s, crash: DE}\n"

    assert fix(text) != text
    assert fix(text + "switched_off: [fault-1]\n") == text + "switched_off: [fault-1]\n"


def test_a_name_is_not_corrected_to_the_number_of_a_step(fix):
    text = format_sale().replace("{id: sale,", "{id: sale, after: step-a,")

    assert fix(text) == text
