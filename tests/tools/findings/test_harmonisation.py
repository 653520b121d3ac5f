"""The harmonisation table follows the runs, and its words follow the table."""

import csv
import io
import re

import pytest
from msgspec.structs import replace

from ipchain.report.tables import Column, Table, encode_tsv
from ipchain.rights.legal_effects import ranking
from ipchain.sentences.catalogue import LANGUAGES, load_section
from ipchain.tools.findings.harmonisation.scenarios import list_table_offices
from ipchain.tools.findings.harmonisation.search import Cell, Trial, compute_shipped_table, compute_table
from ipchain.tools.findings.harmonisation.texts import encode_table_as_tsv, localize_table
from tests.support.wording.sentences import wording


def index_cells(table, language="en"):
    return {cell.name: cell for row in localize_table(table, language).rows for cell in row.cells if cell}


@pytest.mark.slow
def test_cells_have_the_amendment_that_their_law_calls_for():
    labels = {name: cell.label.rstrip("*") for name, cell in index_cells(compute_shipped_table()).items()}

    assert labels["jp-trade-mark-assign"] == "A", "recordal is constitutive"
    assert labels["gb-patent-assign"] == "A", "recordal decides against third parties"
    assert labels["de-trade-mark-assign"] == "✓ A + B", "the earlier contract prevails"
    assert labels["us-patent-assign"] == "A + B", "the earlier buyer has three months"
    assert labels["ep-patent-license"].endswith("not known"), "the law of each state decides"
    assert {"em-patent-assign", "ep-trade-mark-assign", "ib-trade-mark-assign"}.isdisjoint(labels)


@pytest.mark.slow
def test_a_cell_cites_todays_rule_and_shows_what_each_amendment_changes():
    cell = index_cells(compute_shipped_table())["us-trade-mark-assign"]

    assert "1060(a)(4)" in cell.rules[0].text
    assert [(trial.label, trial.is_assumed) for trial in cell.trials] == [
        ("Today", False),
        ("With A", True),
        ("With B", True),
        ("With A + B", True),
    ]
    assert cell.trials[1].outcome == wording("harmonisation.outcome-prevails-no")
    assert cell.trials[0].outcome == wording("harmonisation.outcome-outranked")
    assert cell.trials[3].outcome == wording("harmonisation.outcome-prevails-yes")


@pytest.mark.slow
def test_a_licence_that_prevails_cites_the_rule_by_which_the_secret_assignment_yields():
    cell = index_cells(compute_shipped_table())["in-trade-mark-license"]

    assert cell.category == "none"
    assert any("s. 45(4)" in rule.text for rule in cell.rules)


@pytest.mark.slow
@pytest.mark.parametrize("language", LANGUAGES)
def test_the_headline_the_legend_and_the_file_count_the_same_cells(language):
    table = compute_shipped_table()
    localized, cells = localize_table(table, language), index_cells(table, language).values()
    content = encode_table_as_tsv(table, language).decode("utf-8-sig")
    _, *lines = csv.reader(io.StringIO(content), delimiter="\t")
    clause_count = sum(cell.label.strip("✓ *") == "A" for cell in cells)

    assert set(re.findall(r"\d+", localized.headline)) == {str(clause_count), str(len(cells))}
    assert sum(entry.count for entry in localized.legend) == len(cells) == len(lines)
    assert sum(line[4] == "A" for line in lines) == clause_count
    assert all(cell.label.endswith("*") == any(rule.doubt for rule in cell.rules) for cell in cells)
    texts = [text for cell in cells for text in (cell.missing, *(rule.text for rule in cell.rules))]
    assert [text for text in texts if re.search(r"\b(rank|transfer|licence)\.\w", text)] == [], "a rule lacks its words"


@pytest.mark.slow
def test_a_planted_change_of_the_law_changes_the_table(monkeypatch):
    monkeypatch.setattr(ranking.RankingLaw, "_decide_by_time_limit", lambda _law, _earlier, later: later)

    assert index_cells(compute_table(["US"]))["us-patent-assign"].label == "A"


@pytest.mark.slow
@pytest.mark.parametrize(
    ("results", "category"),
    [
        ({"": "yes yes", "A": "yes yes"}, "none"),
        ({"": "no unknown", "A": "yes yes"}, "clause"),
        ({"": "yes unknown", "A": "yes yes"}, "unknown"),
        ({"": "no no", "A": "yes unknown", "B": "no no", "AB": "yes yes"}, "unknown"),
        ({"": "no no", "A": "yes unknown", "B": "yes yes"}, "more"),
        ({"": "no no", "A": "yes no", "B": "no yes", "AB": "yes no"}, "not-found"),
    ],
)
def test_an_amendment_is_named_only_if_all_smaller_ones_are_known_to_fail(results, category):
    cell = compute_shipped_table().cells[0]
    effect = cell.trials[0].binds
    trials = tuple(
        Trial(tuple(letters), *(replace(effect, has_effect=answer) for answer in answers.split()), rival=effect)
        for letters, answers in results.items()
    )

    assert Cell(cell.case, trials, None).category == category


def test_a_forgery_is_said_only_to_appear_effective():
    assert "would appear effective" in load_section("en", "harmonisation")["risk-forgery"]


def test_every_office_on_file_has_its_territory():
    assert set(list_table_offices()) == set(load_section("en", "territories"))


def test_a_spreadsheet_takes_no_text_of_a_tsv_file_for_a_formula_or_a_second_cell():
    table = Table("t", "", (Column("名", "text", ""),), (("=1+1",), ("a\tb",)))

    assert encode_tsv(table).decode() == '\ufeff名\r\n\'=1+1\r\n"a\tb"\r\n'
