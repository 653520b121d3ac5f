"""Any text gives a scenario or typed problems, never an exception."""

import random
from itertools import islice

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from ipchain.problems import ScenarioError, has_errors
from ipchain.scenario.describing.error_pages import load_error_pages
from ipchain.scenario.describing.explain import explain_scenario
from ipchain.scenario.describing.lexicon import build_lexicon
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.files import list_shipped_scenarios
from ipchain.scenario.loader import parse
from ipchain.scenario.yaml.tree import parse_tree
from tests.support.paths import ROOT
from tests.support.scenario.small_scenario import EVERYTHING, whole

pytestmark = pytest.mark.slow

DATA = ROOT / "tests/scenario/inputs"
SAMPLES = [
    EVERYTHING,
    *(path.read_text(encoding="utf-8") for path in sorted(DATA.glob("*.ipchain.yaml"))),
    *(file.read_bytes().decode() for _, file in list_shipped_scenarios()),
]
WORDS = [
    *build_lexicon(),
    *("0", "-1", "1e9", "NO", "yes", "true", "~", "null", ".inf", "12:30", "2 min", "5 years", "75 %", "2/3", "1/0"),
    *("EM", "RU", "XX", "QX", "all", "leader", "random 9", "aurora", "cable-cut", "cable-cut ends", "[", "]", "{", "}"),
    *("[[EM], [AU]]", "{a: 1}", "&a", "*a", "<<", "!!x", "- ", ": ", "#", '"', "'", "|", ">", "\t", "\u00a0", "\uff1a"),
    *("9" * 30, "x" * 300, "\0", "\ud7ff", "\U0001f600", "\u2028", "? ", "---", "...", "%", "@", "`", ""),
]


def damaged(text, stream):
    """One sample with a few lines lost, doubled, moved, or with words exchanged."""
    lines = text.split("\n")
    for _ in range(stream.randrange(1, 4)):
        at = stream.randrange(len(lines))
        match stream.randrange(7):
            case 0:
                del lines[at]
                lines = lines or [""]
            case 1:
                lines.insert(at, lines[stream.randrange(len(lines))])
            case 2:
                lines[at] = " " * stream.randrange(5) + lines[at]
            case 3:
                key, colon, _ = lines[at].partition(":")
                lines[at] = f"{key}{colon} {stream.choice(WORDS)}"
            case 4:
                head, _, rest = lines[at].partition(":")
                indent = head[: len(head) - len(head.lstrip(" -"))]
                lines[at] = f"{indent}{stream.choice(WORDS)}:{rest}"
            case 5:
                place = stream.randrange(len(lines[at]) + 1)
                lines[at] = lines[at][:place] + stream.choice(WORDS) + lines[at][place + stream.randrange(3) :]
            case _:
                words = lines[at].split(" ")
                words[stream.randrange(len(words))] = stream.choice(WORDS)
                lines[at] = " ".join(words)
    return "\n".join(lines)


def judge(text):
    scenario, problems = parse(text, "x.yaml")
    assert (scenario is None) == has_errors(problems)
    for problem in problems:
        assert problem.code in load_error_pages()
        assert problem.line >= 1
        assert problem.column >= 1
        assert problem.length >= 1
        assert problem.text()
        assert problem.json()
        assert problem.github()
    if scenario is not None:
        assert explain_scenario(scenario)
        assert parse(dump_resolved_yaml(scenario), "again")[0] is not None
    else:
        assert str(ScenarioError(problems))
    return scenario


def test_damaged_samples_give_a_scenario_or_typed_problems():
    """The search ends with the fourth sample that still loads."""
    stream = random.Random(4711)
    scenarios = (judge(damaged(stream.choice(SAMPLES), stream)) for _ in range(150))

    assert len(list(islice(filter(None, scenarios), 4))) == 4, "the fuzz never reaches the later passes"


@settings(max_examples=100, deadline=None)
@given(st.binary(max_size=120))
def test_no_bytes_make_the_tree_fail(raw):
    _, problems = parse_tree(raw, "x")
    assert all(one.code in load_error_pages() for one in problems)


def as_flow(value):
    match value:
        case list():
            return f"[{', '.join(map(as_flow, value))}]"
        case dict():
            return "{" + ", ".join(f'"{key}": {as_flow(one)}' for key, one in value.items()) + "}"
        case _:
            return '"' + value.replace("\\", "").replace('"', "") + '"'


@settings(max_examples=40, deadline=None)
@given(st.lists(st.text("abcdefconsensus.model=[]{}:, 0123456789\"'&", max_size=30), max_size=3))
def test_no_override_makes_the_loader_fail(overrides):
    _, problems = parse(whole("seed: 1"), "x", overrides=tuple(overrides))
    assert all(one.code in load_error_pages() for one in problems)
