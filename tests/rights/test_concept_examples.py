"""The scenarios that open the concept pages on law and governance do what the pages say."""

import re

import pytest

from ipchain.scenario.loader import parse
from ipchain.simulator.runner import run
from tests.support.paths import ROOT

CONCEPTS = ROOT / "docs/concepts"


def read_example(page):
    text = (CONCEPTS / f"{page}.md").read_text(encoding="utf-8")
    (example,) = re.findall(r"```yaml\n(ipchain: 1\n.*?)```", text, re.DOTALL)
    return example


def assert_holds(example):
    scenario, problems = parse(example, "example.ipchain.yaml")

    assert list(problems) == []
    assert run(scenario, strict=True, measured=False).ok


@pytest.mark.slow
@pytest.mark.parametrize("page", ["rights", "legal-effect", "governance"])
def test_the_example_holds_without_warnings(page):
    assert_holds(read_example(page))


def test_recordal_in_japan_makes_the_assignment_effective_there():
    example = read_example("legal-effect").replace("ask:", "  - record: {right: nova, at_office: JP}\nask:")

    assert_holds(example.replace("in: [EM, DE], not_in: [JP]", "in: [EM, DE, JP]"))
