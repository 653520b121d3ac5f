"""The scenarios on the pages about law and governance do what the pages say."""

import re

import pytest

from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.paths import ROOT

LAW_PAGES = (
    "concepts/rights",
    "concepts/legal-effect",
    "concepts/registers",
    "concepts/scope",
    "reference/acts",
    "reference/contracts",
    "reference/dealings",
)
CUT = "  # The other examples replace the lines below.\n"


def read_blocks(page):
    text = (ROOT / "docs" / f"{page}.md").read_text(encoding="utf-8")
    return re.findall(r"```yaml\n(.*?)```", text, re.DOTALL)


def read_examples(page):
    """List the page's scenarios. A block that is not a whole one continues the first block from its cut."""
    blocks = read_blocks(page)
    opening = blocks[0].partition(CUT)[0]
    return [block if block.startswith("ipchain: 1\n") else opening + block for block in blocks]


def find_example(page, text):
    (example,) = [example for example in read_examples(page) if text in example]
    return example


def assert_holds(example):
    scenario, problems = parse(example, "example.ipchain.yaml")

    assert list(problems) == []
    assert run(scenario, strict=True, measured=False).ok


@pytest.mark.slow
@pytest.mark.parametrize(
    "example",
    [
        pytest.param(example, id=f"{page}-{number}")
        for page in LAW_PAGES
        for number, example in enumerate(read_examples(page), 1)
    ],
)
def test_the_example_holds_without_warnings(example):
    assert_holds(example)


@pytest.mark.slow
def test_the_example_on_governance_holds_without_warnings():
    (example,) = [block for block in read_blocks("concepts/governance") if block.startswith("ipchain: 1\n")]

    assert_holds(example)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("page", "text", "changes"),
    [
        (
            "concepts/legal-effect",
            "# bought without notice",
            {"to: Cy}": "to: Cy, notice_of: sale}", "owner_in_law: Cy": "owner_in_law: Bob"},
        ),
        (
            "concepts/legal-effect",
            "# without the assumption, Cy",
            {"assume:\n  all: {ledger.counts_as_notice: yes}\n": "", "owner_in_law: Bob": "owner_in_law: Cy"},
        ),
        ("concepts/registers", "id: bridge", {": separate": ": cross-checked", "is: committed": "is: refused"}),
        ("concepts/registers", "id: bridge", {": separate": ": one-title", "is: committed": "is: refused"}),
        (
            "reference/dealings",
            "# committed under `separate`",
            {": cross-checked": ": separate", "is: refused": "is: committed"},
        ),
    ],
    ids=["notice", "no-shared-notice", "bridge-cross-checked", "bridge-one-title", "seizure-separate"],
)
def test_a_variation_that_the_page_describes_holds(page, text, changes):
    example = find_example(page, text)
    for old, new in changes.items():
        assert example.count(old) == 1
        example = example.replace(old, new)

    assert_holds(example)
