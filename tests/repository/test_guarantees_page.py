"""The pages on guarantees and invariants name real invariants, and their examples show what the text says."""

import re

import pytest

from ipchain.cli.app import main
from ipchain.scenario.loader import parse
from ipchain.scenario.sections.guarantee_words import BUILT_IN_GUARANTEES, GUARANTEES, LINK_GUARANTEES
from ipchain.simulator.runner import run
from tests.support.paths import ROOT

PAGE = "docs/concepts/guarantees.md"
INVARIANT_OF_A_RULE = r"\(`([a-z-]+)`\)"


def read_page(path):
    return (ROOT / path).read_text(encoding="utf-8")


def list_blocks(path, language):
    return re.findall(rf"```{language}\n(.*?)```", read_page(path), re.DOTALL)


OPENING_LINES, *SHOWN_EXAMPLES = list_blocks(PAGE, "yaml")
EXAMPLES = SHOWN_EXAMPLES + read_page("tests/repository/guarantee_examples.yaml").split("---\n")[1:]
TIMELINE_OF_LIVENESS = """
TIME  EM GB JP US  * leads  o follows  . down                 OUTCOME    AFTER
0:00  *  o  o  o   EUIPO is the leader in view 0
0:05  .  o  o  o   EUIPO, the leader, crashes
0:10  .  o  o  o   Ann files an application for the trade     waiting
                   mark nova at JPO
0:14  .  *  o  o   View change: UKIPO becomes the leader in view 1
0:14  .  *  o  o   Ann files an application for the trade     committed  4.4 s
                   mark nova at JPO
"""


@pytest.fixture
def print_run(tmp_path, monkeypatch, capsys):
    def run_scenario(text):
        monkeypatch.chdir(tmp_path)
        monkeypatch.setenv("COLUMNS", "80")
        (tmp_path / "example.ipchain.yaml").write_text(text, encoding="utf-8")
        assert main(["run", "example.ipchain.yaml"]) == 0
        return capsys.readouterr().out

    return run_scenario


def test_every_guarantee_has_a_default_invariant_and_an_example_that_expects_it():
    invariants = set(re.findall(INVARIANT_OF_A_RULE, read_page(PAGE)))
    expected_invariants = set(re.findall(r"(?m)^  - ([a-z-]+)$", "".join(EXAMPLES)))

    assert {"agreement", "office-order", "liveness"} <= invariants
    assert invariants <= set(BUILT_IN_GUARANTEES)
    assert invariants == expected_invariants


@pytest.mark.slow
@pytest.mark.parametrize("example", EXAMPLES, ids=lambda example: re.search(r"expect:\n  - (.*)", example)[1])
def test_the_example_holds_without_warnings(example):
    scenario, problems = parse(OPENING_LINES + example, "example.ipchain.yaml")

    assert list(problems) == []
    assert run(scenario, strict=True, measured=False).ok


def test_the_reference_lists_every_invariant_and_details_no_other():
    generated_part, written_part = read_page("docs/reference/verdicts.md").split("<!-- end -->")
    listed = re.findall(r"(?m)^\| `([a-z-]+)`", generated_part)
    detailed = re.findall(r"(?m)^`([a-z-]+)` \|", written_part.partition("\n### Liveness")[0])

    assert sorted(listed) == sorted((*GUARANTEES, *LINK_GUARANTEES))
    assert "linearizability" in detailed
    assert set(detailed) <= set(listed)


@pytest.mark.slow
def test_the_example_of_liveness_prints_its_timeline(print_run):
    output = print_run(OPENING_LINES + SHOWN_EXAMPLES[-1])

    assert " ".join(TIMELINE_OF_LIVENESS.split()) in " ".join(output.split())


@pytest.mark.slow
def test_the_example_of_requests_prints_its_account(print_run):
    output = print_run(OPENING_LINES + SHOWN_EXAMPLES[0])

    assert "\n  COMMITTED  REFUSED  PENDING " in output
    assert "\n  2 of 4     1        1 " in output


def test_the_readme_links_the_page():
    assert PAGE in re.findall(r"\]\(([^)#]+)", read_page("README.md"))
