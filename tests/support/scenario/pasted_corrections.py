"""Follow the printed corrections of a scenario as its author would."""

import re

from ipchain.problems import render
from ipchain.scenario.describing.writer import dump_resolved_yaml
from ipchain.scenario.loader import parse

CORRECTION = re.compile(
    r"^  (?:Replace|Delete) lines? (\d+)(?: to (\d+))?(?: with:|\.)\n((?:(?!  (?:Replace|Delete) line).+\n)*)",
    re.MULTILINE,
)


def paste_corrections(text, problems=None):
    """Do what the printed messages say, from the bottom up. By default, these are all the messages on the text."""
    lines = text.splitlines()
    corrections = CORRECTION.findall(render(problems or parse(text, "x")[1]))
    for first, last, replacement in sorted(corrections, key=lambda correction: -int(correction[0])):
        lines[int(first) - 1 : int(last or first)] = replacement.splitlines()
    return "\n".join(lines) + "\n"


def meaning_of(text, *overrides):
    scenario, problems = parse(text, "x", overrides=overrides)
    assert scenario is not None, render(problems)
    return [line.partition(" #")[0].rstrip() for line in dump_resolved_yaml(scenario).splitlines() if line[:1] != "#"]
