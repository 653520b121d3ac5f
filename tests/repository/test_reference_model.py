"""Every name on the page of the reference model is one that ipchain knows."""

import re

import pytest

from ipchain.cli.app import main
from tests.support.paths import ROOT

pytestmark = pytest.mark.slow

PAGE = (ROOT / "docs/evidence/reference-model.md").read_text(encoding="utf-8")


def unknown_names(text):
    return [name for name in sorted(set(re.findall(r"(?<!`)`([a-z_-]+)`", text))) if main(["explain", name]) != 0]


def test_every_name_can_be_explained():
    assert PAGE.count("`") > 100
    assert unknown_names(PAGE) == []


def test_a_planted_name_cannot():
    assert unknown_names("`one-owner`, `two-owners-at-most`, `healthy` and `sickly`") == [
        "sickly",
        "two-owners-at-most",
    ]
