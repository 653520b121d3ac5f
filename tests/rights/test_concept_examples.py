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
    "reference/acts",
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


def read_unshown_examples():
    """Map the title of each scenario that no page shows to its text."""
    _, *examples = (ROOT / "tests/rights/law_examples.yaml").read_text(encoding="utf-8").split("---\n")
    return {re.search(r"title: (.*)", example)[1]: example for example in examples}


EXAMPLES = {
    f"{page}-{number}": example for page in LAW_PAGES for number, example in enumerate(read_examples(page), 1)
} | read_unshown_examples()


def find_example(text):
    (example,) = [example for example in EXAMPLES.values() if text in example]
    return example


def assert_holds(example):
    scenario, problems = parse(example, "example.ipchain.yaml")

    assert list(problems) == []
    assert run(scenario, strict=True, measured=False).ok


@pytest.mark.slow
@pytest.mark.parametrize("example", EXAMPLES.values(), ids=EXAMPLES)
def test_the_example_holds_without_warnings(example):
    assert_holds(example)


@pytest.mark.slow
def test_the_example_on_governance_holds_without_warnings():
    (example,) = [block for block in read_blocks("concepts/governance") if block.startswith("ipchain: 1\n")]

    assert_holds(example)


@pytest.mark.slow
@pytest.mark.parametrize(
    ("text", "changes"),
    [
        (
            "# bought without notice",
            {"to: Cy}": "to: Cy, notice_of: sale}", "owner_in_law: Cy": "owner_in_law: Bob"},
        ),
        (
            "# without the assumption, Cy",
            {"assume:\n  all: {ledger.counts_as_notice: yes}\n": "", "owner_in_law: Bob": "owner_in_law: Cy"},
        ),
        ("id: bridge", {": separate": ": cross-checked", "is: committed": "is: refused"}),
        ("id: bridge", {": separate": ": one-title", "is: committed": "is: refused"}),
        (
            "# committed under `separate`",
            {": cross-checked": ": separate", "is: refused": "is: committed"},
        ),
    ],
    ids=["notice", "no-shared-notice", "bridge-cross-checked", "bridge-one-title", "seizure-separate"],
)
def test_a_variation_of_an_example_holds(text, changes):
    example = find_example(text)
    for old, new in changes.items():
        assert example.count(old) == 1
        example = example.replace(old, new)

    assert_holds(example)
