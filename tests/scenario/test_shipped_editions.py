"""A pinned edition would keep corrected law from the scenarios that users run first."""

import re

import pytest

from tests.support.paths import ROOT

PINNED_EDITION = re.compile(r"""\blaw(?:: *|=)["']?\d{4}-\d\d""")
VOTE_ON_EDITION = re.compile(r"version: law \d{4}-\d\d")


@pytest.mark.parametrize("folder", ["scenarios", "examples", "workbench/starters"])
def test_a_shipped_scenario_pins_an_edition_only_to_vote_on_another(folder):
    texts = {file: file.read_text(encoding="utf-8") for file in (ROOT / folder).rglob("*.yaml")}

    assert texts
    assert [
        file for file, text in texts.items() if PINNED_EDITION.search(text) and not VOTE_ON_EDITION.search(text)
    ] == []
