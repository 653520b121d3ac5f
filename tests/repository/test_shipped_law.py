"""Shipped scenarios show the law that users get, so they name no edition."""

import re

import pytest

from ipchain.rights.office_law.clauses import EDITIONS
from tests.support.paths import ROOT
from tests.support.repository.documents import FENCE

# The lookahead spares dates such as 2027-01-13.
EDITION = re.compile(rf"\b(?:{'|'.join(EDITIONS)})\b(?!-\d)")


def find_editions(text):
    return EDITION.findall(text)


@pytest.mark.parametrize("folder", ["cases", "scenarios", "examples", "tests/wording/scenarios"])
def test_no_shipped_file_names_an_edition(folder):
    paths = [path for path in (ROOT / folder).rglob("[!.]*") if path.suffix in {".yaml", ".toml", ".md", ".py"}]
    editions = {path.relative_to(ROOT).as_posix(): find_editions(path.read_text("utf-8")) for path in paths}
    assert editions
    assert {name: found for name, found in editions.items() if found} == {}


def test_no_scenario_in_the_manual_names_an_edition():
    pages = [ROOT / "README.md", *ROOT.glob("docs/**/[!.]*.md")]
    snippets = [
        (page, code) for page in pages for _, kind, code in FENCE.findall(page.read_text("utf-8")) if kind == "yaml"
    ]
    assert snippets
    assert [(page.name, find_editions(code)) for page, code in snippets if find_editions(code)] == []


def test_an_edition_is_found_as_a_setting_and_in_a_motion_but_not_in_a_date():
    text = "law: 2027-01\ncalendar: 2027-02-13\nsteps: [{propose: {decision: upgrade, version: law 2027-03}}]"
    assert find_editions(text) == ["2027-01", "2027-03"]
