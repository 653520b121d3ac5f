"""The page of guarantees names invariants that runs check by default."""

import re

from ipchain.foundation.vocabulary import to_name
from ipchain.scenario.sections.guarantee_words import BUILT_IN_GUARANTEES
from tests.support.paths import ROOT

PAGE = "docs/concepts/guarantees.md"


def test_every_guarantee_has_assumptions_and_a_default_invariant():
    lines = (ROOT / PAGE).read_text(encoding="utf-8").splitlines()
    _header, _rule, *rows = (line.split(" | ") for line in lines if " | " in line)
    invariants = {invariant.strip("`") for _, _, invariant in rows}

    assert all(assumptions for _, assumptions, _ in rows)
    assert {"agreement", "office-order", "liveness"} <= invariants
    assert invariants <= {to_name("invariant", name) for name in BUILT_IN_GUARANTEES}


def test_the_readme_links_the_page():
    assert PAGE in re.findall(r"\]\(([^)#]+)", (ROOT / "README.md").read_text(encoding="utf-8"))
