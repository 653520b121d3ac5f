"""libyaml gives the same events as the YAML 1.2 parser, or leaves the text to it."""

import random

import pytest

from ipchain.problems import Source
from ipchain.scenario.yaml.parser import NeedsFullParser, YamlSyntaxError, parse_with_libyaml, parse_with_ruamel
from ipchain.scenario.yaml.tree import read_tree
from tests.support.paths import ROOT

SHIPPED = sorted([*ROOT.glob("scenarios/**/*.yaml"), *ROOT.glob("nodes/*/**/*.yaml"), ROOT / "nodes/invented.yaml"])
FRAMES = ["%s", "k: %s\n", "k: [%s]\n", "k: {x: %s}", "k: {%s}\n", "k:\n- %s\n", "k: >\n  a%s\n", 'k: "%s"']
TOKENS = [*"a:,[]{}\n-?\"'#|> \\%é😀", "b c", ": ", ", ", "\n  ", "\r\n", "- ", "? ", '"x"', " #c", "---", "\nj: "]


def nodes(parser, text):
    events = parser(Source.of("x", text), text)
    return [event.kind if event.kind in {"document", "end"} else event for event in events]


@pytest.mark.slow
@pytest.mark.sampled_in_ci(33)
@pytest.mark.parametrize("path", SHIPPED, ids=lambda path: path.name)
def test_libyaml_reads_a_shipped_file_to_the_same_nodes_and_positions(path):
    text = path.read_text(encoding="utf-8")
    assert nodes(parse_with_libyaml, text) == nodes(parse_with_ruamel, text)


@pytest.mark.slow
def test_the_parsers_agree_on_random_texts_that_both_accept():
    stream = random.Random(1)
    compared = 0
    for _ in range(1_200):
        text = stream.choice(FRAMES) % "".join(stream.choices(TOKENS, k=stream.randint(1, 6)))
        try:
            fast, full = nodes(parse_with_libyaml, text), nodes(parse_with_ruamel, text)
        except NeedsFullParser, YamlSyntaxError:
            continue
        assert fast == full, text
        compared += 1
    assert compared > 300


@pytest.mark.parametrize(("text", "value"), [('{a: "\\ud83d\\ude00"}', "😀"), ("{a: :b}", ":b"), ("{a: b:}", "b:")])
def test_yaml_1_2_that_libyaml_refuses_is_read(text, value):
    assert read_tree(text, "x").get("a").text == value
