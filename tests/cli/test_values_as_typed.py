"""Whole files with values as people type them: `check` takes them, and its advice means the same."""

import re
from pathlib import Path

import pytest

from ipchain.cli.app import main

INPUTS = Path(__file__).with_name("inputs")


@pytest.mark.parametrize(
    ("name", "advice"),
    [
        ("bandwidth-advice", ["10 Mbit/s"]),
        ("duration-advice", ["1 h 30 min", "2 min 30 s", "1 min 10 s"]),
        ("equal-weights", []),
    ],
)
def test_the_file_is_taken_with_advice_that_keeps_its_values(name, advice, capsys):
    assert main(["check", str(INPUTS / f"{name}.ipchain.yaml")]) == 0
    assert re.findall(r"write '(.*?)'", "".join(capsys.readouterr())) == advice
